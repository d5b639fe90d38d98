"""Run the commands of docs/clusters.md and cluster/ring.sbatch on Debian's Slurm, munge and sshd. Needs root.

Three hosts, login, node1 and node2, are namespaces on a bridge that has no link to this machine's network. Packages
that are missing here are unpacked into a temporary folder and laid over /usr for these hosts only, so nothing is
installed. This script is process 1 of login: when it ends, the kernel ends every daemon and job.
"""

import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

import psutil
from common import ROOT, TOOL_MISSING, require

PACKAGES = "slurmctld slurmd slurm-client munge openssh-server openssh-client openmpi-bin iproute2"
NAMESPACES = "unshare --net --uts --ipc --mount --pid --mount-proc --fork --kill-child".split()
SECONDS = 300  # after which a step counts as hanging
LAUNCHERS = {"MPICH": "mpiexec", "Open MPI": "mpirun.openmpi", "srun": "srun --mpi=pmi2"}
RIGHT = "every rank holds the sum"
FILES = {
    "hosts": "127.0.0.1 localhost\n10.77.0.10 login\n10.77.0.11 node1\n10.77.0.12 node2\n",
    "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
    "passwd": "root:*:0:0::{home}:/bin/sh\nsshd:*:100:65534::/run/sshd:/bin/false\n",
    "shadow": "",
    "ssh/ssh_config": "StrictHostKeyChecking accept-new\nLogLevel ERROR\n",
    "ssh/sshd_config": "HostKey /etc/ssh/test_key\nPasswordAuthentication no\nStrictModes no\nSetEnv TMPDIR=/run\n",
    "slurm/cgroup.conf": "CgroupPlugin=cgroup/v1\n",  # stops the detection; no plugin below uses cgroups
    "slurm/plugstack.conf": "",
    "slurm/slurm.conf": """ClusterName=test
SlurmctldHost=login
StateSaveLocation=/run/slurm
SlurmdSpoolDir=/run/slurm
ProctrackType=proctrack/linuxproc
MailProg=/bin/true
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
NodeName=node[1-2] CPUs=4
PartitionName=class Nodes=ALL Default=YES
""",
}
HOST = """
hostname {name}
mount -t tmpfs -o mode=755 tmpfs /run
mount -t tmpfs tmpfs /dev/shm
mount -t sysfs -o ro sysfs /sys
mkdir /run/munge /run/sshd /run/slurm
ip link set lo up
ip address add 10.77.0.1{number}/24 dev eth0
ip link set eth0 up
munged --log-file /run/munge/log --seed-file /run/munge/seed
"""
SECOND_JOB = """
import socket, ringlab as rl
print(rl.run("ring", ranks=2, wire="mpi"))
with rl.World(2, "mpi", hosts=["node2:2"]) as world:
    print(world.launch(lambda comm: socket.gethostname()))
print(rl.measure("mpi", 4, seconds=0, largest=64_000, hosts=["node1:4", "node2:4"]))
"""


def shell(script: str, code: int = 0) -> str:
    """Run a script, check its exit code, and return all that it printed."""
    print("$", script.strip(), flush=True)
    with tempfile.TemporaryFile("w+") as log:  # a daemon would keep a pipe open
        words = ["bash", "-ec", script]
        done = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log, timeout=SECONDS)
        log.seek(0)
        said = log.read()
    assert done.returncode == code, said
    return said


def expect(said: str, *parts: str) -> None:
    for part in parts:
        assert part in said, f"{part!r} is not in:\n{said}"


def wait_until(condition: Callable[[], bool]) -> None:
    end = time.monotonic() + SECONDS
    while not condition():
        assert time.monotonic() < end, "waited in vain"
        time.sleep(0.2)


def unpack(folder: Path) -> None:
    """Put the files of the packages that this machine lacks into `folder`."""
    shell(f"""
        cd {folder}
        mkdir -p debs/partial usr
        apt-get -qq update
        apt-get -qq install --download-only --no-install-recommends -o Dir::Cache::Archives=$PWD/debs {PACKAGES}
        find debs -name '*.deb' -exec dpkg-deb --extract {{}} . ';'
        for daemon in usr/sbin/slurm*-wlm; do [ ! -e $daemon ] || ln $daemon ${{daemon%-wlm}}; done
    """)


def start_hosts(folder: Path) -> None:
    """Make this process login, with two nodes. They share the home folder, and each has its own /run."""
    home = folder / "home"
    shell(f"""
        cd {folder}
        mkdir -p home/.ssh changes
        mount -t tmpfs tmpfs changes
        mkdir changes/etc changes/work
        mount -t overlay overlay -o lowerdir=$PWD/usr:/usr /usr
        mount -t overlay overlay -o lowerdir=/etc,upperdir=changes/etc,workdir=changes/work /etc
        for own in /etc/slurm /etc/munge /etc/ssh; do mount --mkdir -t tmpfs -o mode=700 tmpfs $own; done
        mungekey
        ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/test_key
        ssh-keygen -q -t ed25519 -N '' -f home/.ssh/id_ed25519
        cp home/.ssh/id_ed25519.pub home/.ssh/authorized_keys
        ln -s {sys.prefix} home/.venv
        ln -s {ROOT}/cluster home/cluster
        ip link add eth0 type bridge
    """)
    for name, text in FILES.items():
        Path("/etc", name).unlink(missing_ok=True)  # it may be a link to a file outside the overlay
        Path("/etc", name).write_text(text.format(home=home))
    os.chdir(home)
    os.environ.clear()
    os.environ.update(PATH=f"{sys.prefix}/bin:/usr/sbin:/usr/bin", HOME=str(home), LANG="C.UTF-8", TMPDIR="/run")
    shell(HOST.format(name="login", number=0) + "slurmctld")
    for number in (1, 2):
        clock = ["--time", "--monotonic", str(1000 * number)]
        node = subprocess.Popen(
            [*NAMESPACES, *clock, "sh", "-c", "echo; sleep infinity & wait"], stdout=subprocess.PIPE
        )
        assert node.stdout and node.stdout.readline()
        first = psutil.Process(node.pid).children()[0].pid
        daemons = HOST.format(name=f"node{number}", number=number) + "/usr/sbin/sshd\nslurmd"
        shell(f"""
            ip link add port{number} type veth peer name eth0 netns {first}
            ip link set port{number} master eth0 up
            nsenter --target {first} --all sh -ec '{daemons}'
        """)
    wait_until(lambda: subprocess.getoutput("sinfo -h -t idle -o %D") == "2")


def check_ssh() -> None:
    blocks = re.findall(r"```bash\n(.*?)```", (ROOT / "docs/clusters.md").read_text(encoding="utf-8"), re.S)
    (commands,) = [block for block in blocks if "--hosts" in block]
    for launcher in (LAUNCHERS["MPICH"], LAUNCHERS["Open MPI"]):
        os.environ["RINGLAB_MPIEXEC"] = launcher
        expect(shell(commands), RIGHT, "hosts used: node1 (4 ranks), node2 (4 ranks)\n", "measured on node1, node2:")
        expect(shell("ringlab run --wire mpi --hosts hosts --ranks 3"), RIGHT, "hosts used: node1 (3 ranks)\n")
        unshared = "mkdir -p /run/own; cp hosts /run/own; cd /run/own; ringlab run --wire mpi --hosts hosts --ranks 2"
        expect(shell(unshared, code=1), "node1 does not see the folder")
        expect(shell(f"export RINGLAB_MPI_FOLDER=$HOME; {unshared}"), RIGHT)
        wrong = "printf 'node1:1\\nnowhere:1\\n' > wrong; ringlab run --wire mpi --hosts wrong --ranks 2"
        expect(shell(wrong, code=1), "a host does not answer", "Could not resolve hostname nowhere")
    del os.environ["RINGLAB_MPIEXEC"]


def check_batch_file() -> None:
    submit = "sbatch --wait --ntasks=4 --output=ring.txt cluster/ring.sbatch"  # 8 polling ranks crowd a small machine
    said = shell(f"{submit} || {{ cat ring.txt; false; }}; cat ring.txt")
    expect(said, RIGHT, "measured on node1, node2:", "4 ranks on node1, node2,", "MPI_Allreduce")
    assert "oversubscribed" not in said and "no ring takes less" not in said, said
    assert json.loads(Path("ring-trace.json").read_text())


def check_allocation() -> None:
    Path("second_job.py").write_text(SECOND_JOB)
    for launcher in LAUNCHERS.values():
        inside = f"RINGLAB_MPIEXEC='{launcher}' salloc --quiet --nodes=2 --ntasks=2"
        said = shell(f"{inside} python second_job.py")
        expect(said, RIGHT, "['node2', 'node2']", "measured on node1, node2:")
        said = shell(f"{inside} ringlab run --wire mpi --hosts wrong --ranks 2", code=1)
        assert "did not come up" not in said and "err.full()" not in said, said
        expect(said, "nowhere" if launcher == LAUNCHERS["Open MPI"] else "srun: error: Unable to create step")


def check_pending_job() -> None:
    blocker = shell("sbatch --parsable --exclusive --nodes=2 --wrap 'sleep infinity'").strip()
    wait_until(lambda: subprocess.getoutput("squeue -h -o %T") == "RUNNING")
    words = ["ringlab", "run", "--wire", "mpi", "--launcher", LAUNCHERS["srun"]]
    with subprocess.Popen(words, stderr=subprocess.PIPE, text=True) as run:
        assert run.stderr
        expect(run.stderr.readline(), "pending", "srun: ")
        run.send_signal(signal.SIGINT)
        run.communicate(timeout=60)  # less than a start may take
    assert subprocess.getoutput("squeue -h -o %i") == blocker
    shell(f"scancel {blocker}")


def job_processes() -> list[psutil.Process]:
    return [one for one in psutil.process_iter(["cmdline"]) if "mpi_job" in " ".join(one.info["cmdline"] or ())]


def check() -> None:
    for step in (check_ssh, check_batch_file, check_allocation, check_pending_job):
        step()
        wait_until(lambda: not job_processes())
        assert not list(Path.home().glob("ringlab-mpi-*"))


def main() -> int:
    if sys.argv[1:2] == ["--login"] and os.getpid() == 1:
        signal.signal(signal.SIGINT, signal.default_int_handler)  # or a background job's children would ignore it
        start_hosts(Path(sys.argv[2]))
        check()
        print("passed")
        return 0
    require("apt-get", "unshare", "nsenter", f"{sys.prefix}/bin/mpiexec")
    if subprocess.call([*NAMESPACES, "--time", "true"]):
        print("This check needs root, and the right to make namespaces.")
        return TOOL_MISSING
    with tempfile.TemporaryDirectory() as folder:
        unpack(Path(folder))
        return subprocess.call([*NAMESPACES, sys.executable, sys.argv[0], "--login", folder])


if __name__ == "__main__":
    sys.exit(main())
