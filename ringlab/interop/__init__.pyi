from .homework.adapter import from_mpi4py as from_mpi4py
from .homework.adapter import from_torch as from_torch
from .pytorch.launcher import launch_torch as launch_torch
