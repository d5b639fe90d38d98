#!/bin/bash
# The ring on two nodes of a Slurm cluster: sbatch cluster/ring.sbatch, from the folder of ringlab.
# That folder, with its .venv (pip install '.[mpi]'), must be on a disk that all nodes see.
#SBATCH --job-name=ring
#SBATCH --nodes=2
#SBATCH --ntasks=8
#SBATCH --time=00:10:00
#SBATCH --output=ring-%j.txt

set -e
source .venv/bin/activate
# export RINGLAB_MPIEXEC="srun --mpi=pmi2"    # if your site wants its own launcher

ringlab run --wire mpi --ranks "$SLURM_NTASKS" --json ring-trace.json

# alpha and beta between two nodes: one rank on each
scontrol show hostnames "$SLURM_JOB_NODELIST" > "hosts-$SLURM_JOB_ID"
ringlab fit --wire mpi --hosts "hosts-$SLURM_JOB_ID" --ranks 2

ringlab bench --wires mpi --ranks "$SLURM_NTASKS" --sizes 64KiB,1MiB,16MiB --against none
