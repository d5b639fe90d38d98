"""Record NCCL's own sums, which tests/numerics/test_nccl_sums.py compares with ringlab's.

    NCCL_ALGO=Ring NCCL_PROTO=Simple NCCL_MAX_NCHANNELS=1 python tools/record_nccl.py tests/numerics/nccl_ring.npz

It needs PyTorch and one GPU with fp8, such as an H100. Without these variables, NCCL chooses its own algorithm.
All ranks share the GPU, so the file shows NCCL's arithmetic and not its speed. Its keys read ranks/data/format/op,
and hold rank 0's result as float32. The key "about" has the versions, the settings and the inputs' checksums as JSON.
"""

import argparse
import hashlib
import json
import os
import tempfile
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

GRADIENTS = Path(__file__).resolve().parents[1] / "ringlab" / "numerics" / "data" / "gpt2.npz"
RANKS = (2, 3, 4, 8, 16)
SHAPE = (max(RANKS), 3072)  # NCCL and ringlab cut this length into the same chunks
FORMATS = {"fp32": "float32", "fp16": "float16", "bf16": "bfloat16", "e4m3": "float8_e4m3fn"}
CASES = [
    *(("normal", name, "sum") for name in FORMATS),
    *(("gpt2", name, "sum") for name in ("fp32", "fp16", "bf16")),  # in e4m3, most of them underflow
    ("tour", "fp16", "sum"),
    ("large", "fp16", "sum"),
    ("large", "fp16", "avg"),
    ("hundreds", "e4m3", "sum"),
]
SETTINGS = ("NCCL_ALGO", "NCCL_PROTO", "NCCL_MAX_NCHANNELS")
LOOPBACK = {
    "GLOO_SOCKET_IFNAME": "lo",
    "NCCL_SOCKET_IFNAME": "lo",
    "NCCL_NET": "Socket",
    "NCCL_NET_PLUGIN": "none",
    "NCCL_IB_DISABLE": "1",
    "NCCL_RAS_ENABLE": "0",
}


def inputs() -> dict[str, NDArray[np.float32]]:
    """Return each data set, with one row per rank."""
    tour = np.full(SHAPE, 1.5, np.float32)
    tour[0] = 4096
    with np.load(GRADIENTS) as stored:
        gradients = stored["blocks"][0][: SHAPE[0], : SHAPE[1]]
    return {
        "normal": np.random.default_rng(0).standard_normal(SHAPE).astype(np.float32),
        "gpt2": gradients.astype(np.float32),
        "tour": tour,
        "large": np.full(SHAPE, 30_000, np.float32),
        "hundreds": np.full(SHAPE, 256, np.float32),
    }


def checksums() -> dict[str, str]:
    """Return the SHA-256 of each data set."""
    return {name: hashlib.sha256(rows.astype("<f4").tobytes()).hexdigest() for name, rows in inputs().items()}


def about() -> str:
    import torch

    facts = {
        "gpu": torch.cuda.get_device_name(),
        "nccl": ".".join(map(str, torch.cuda.nccl.version())),
        "cuda": torch.version.cuda,
        "torch": torch.__version__,
        "numpy": np.__version__,
        "settings": {name: os.environ.get(name) for name in SETTINGS},
        "checksums": checksums(),
    }
    return json.dumps(facts)


def record(rank: int, store: str, output: str) -> None:
    """Run every case as one rank. Rank 0 saves the results."""
    import torch
    import torch.distributed as dist

    os.environ.update(LOOPBACK, NCCL_HOSTID=f"host{rank}")  # NCCL refuses two ranks of one host on one GPU
    torch.cuda.set_device(0)
    dist.init_process_group("gloo", init_method=f"file://{store}", rank=rank, world_size=max(RANKS))
    data = inputs()
    results = {}
    for ranks in RANKS:
        group = dist.new_group(list(range(ranks)), backend="nccl")
        if rank < ranks:
            for name, dtype, op in CASES:
                tensor = torch.tensor(data[name][rank]).to(getattr(torch, FORMATS[dtype])).cuda()
                dist.all_reduce(tensor, op=getattr(dist.ReduceOp, op.upper()), group=group)
                results[f"{ranks}/{name}/{dtype}/{op}"] = tensor.cpu().float().numpy()
        dist.barrier()
        if rank == 0:
            print(f"Recorded {ranks} ranks.", flush=True)
    if rank == 0:
        np.savez_compressed(output, about=about(), allow_pickle=False, **results)
    dist.destroy_process_group()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("output", help="the .npz file to write")
    options = parser.parse_args()
    from torch.multiprocessing.spawn import spawn

    with tempfile.TemporaryDirectory() as folder:
        store = os.path.join(folder, "store")
        spawn(record, args=(store, options.output), nprocs=max(RANKS))


if __name__ == "__main__":
    main()
