from .pytorch.launcher import launch_torch as launch_torch
