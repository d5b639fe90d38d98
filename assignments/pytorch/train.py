"""Data-parallel training with a ring all-reduce. The task is in statement.md.

Run this file with: torchrun --standalone --nproc-per-node 4 train.py
"""

import torch
import torch.distributed as dist
from torch import nn


def ring_allreduce(tensor: torch.Tensor) -> None:
    """Replace `tensor` by its element-wise sum over all ranks, in place."""
    raise NotImplementedError


def average_gradients(model: nn.Module) -> None:
    """Replace the gradient of each parameter by its mean over all ranks."""
    raise NotImplementedError


def main() -> None:
    dist.init_process_group("gloo")
    torch.manual_seed(0)  # the same initial weights on every rank
    model = nn.Sequential(nn.Linear(10, 32), nn.ReLU(), nn.Linear(32, 1))
    torch.manual_seed(1 + dist.get_rank())  # but different data
    inputs = torch.randn(64, 10)
    targets = inputs.sum(dim=1, keepdim=True)

    nn.functional.mse_loss(model(inputs), targets).backward()
    average_gradients(model)
    # Turn these two lines into a training loop, and show that the replicas stay identical.

    dist.destroy_process_group()


if __name__ == "__main__":
    main()
