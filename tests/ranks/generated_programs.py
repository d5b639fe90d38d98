"""Random communication programs, with one interpreter for `Comm` and one for mpi4py.

Run under mpiexec as `generated_programs.py FIRST_SEED LAST_SEED FILE`, it saves the results of MPI.
"""

import json
import random
import sys
import zlib

import numpy as np

KINDS = "allreduce iallreduce reduce reduce_scatter all_gather broadcast gather scatter all_to_all barrier split"
KINDS = [*KINDS.split(), "messages", "messages", "sendrecv", "allreduce", "wait"]


def steps(seed, count=30):
    draw = random.Random(seed)
    for _ in range(count):
        dtype = draw.choice(["float32", "float64", "int32", "int64"])
        step = {
            "kind": draw.choice(KINDS),
            "dtype": dtype,
            "op": draw.choice(["sum", "sum", "max", "min", "prod"] + ["band", "bor", "bxor"] * dtype.startswith("int")),
            "length": draw.choices([0, 1, 7, 64, 20_001, 700_001], [3, 5, 10, 10, 4, 0.5])[0],
            "group": draw.choice([0, draw.randrange(100)]),
            "root": draw.randrange(100),
            "in_place": draw.random() < 0.5,
            "algorithm": draw.choice(["ring", "ring", "auto", "tree", "doubling"]),
            "seed": draw.randrange(2**30),
        }
        yield from [step] * (3 if step["kind"] == "allreduce" else 1)  # repeats take the replay path


def execute(world, seed):
    """The checksums of all results on this rank. Values are small integers, so that every order of sums is exact."""
    groups, requests, results = [world], [], []
    for step in steps(seed):
        kind, group = step["kind"], groups[step["group"] % len(groups)]
        rng = np.random.default_rng([step["seed"], world.rank])
        if kind == "split":
            color, key = [0, 0, 0, 1, 1, None][rng.integers(6)], int(rng.integers(-1, 2))
            groups.append(group and group.split(color, key))
            results.append(groups[-1] and [groups[-1].rank, groups[-1].size])
        elif kind == "wait":
            results += [requests.pop()() for _ in range(len(requests))]
        elif group is not None:
            x = rng.choice([-2, -1, 1, 2, 3], step["length"]).astype(step["dtype"])
            right, left = (group.rank + step["root"]) % group.size, (group.rank - step["root"]) % group.size
            if kind == "messages":  # received in another order, and usually after further collectives
                tags = [0, 7, 7, 32_000]
                requests += [group.isend(x + i, right, tag) for i, tag in enumerate(tags)]
                requests += [group.irecv(np.empty_like(x), left, int(tag)) for tag in rng.permutation(tags)]
            elif kind == "iallreduce":
                requests.append(group.iallreduce(x, step["op"]))
            elif kind == "sendrecv":
                results.append(group.sendrecv(x, right, left))
            else:
                results.append(group.collective(kind, x, step["op"], step["root"] % group.size, step))
    return checksum(results + [wait() for wait in requests])


def checksum(value):
    if isinstance(value, np.ndarray):
        return f"{value.dtype} {value.shape} {zlib.crc32(value.tobytes())}"
    return [checksum(item) for item in value] if isinstance(value, list) else value


class Ours:
    def __init__(self, comm):
        self.comm, self.rank, self.size = comm, comm.rank, comm.size

    def split(self, color, key):
        comm = self.comm.split(color, key)
        return comm and Ours(comm)

    def isend(self, x, dst, tag):
        return self.comm.isend(x, dst, tag).wait

    def irecv(self, out, src, tag):
        return self.comm.irecv(src, tag, out).wait

    def iallreduce(self, x, op):
        return self.comm.iallreduce(x, op).wait

    def sendrecv(self, x, dst, src):
        return self.comm.sendrecv(x, dst, src, tag=7)

    def collective(self, kind, x, op, root, step):
        comm, out, parts = self.comm, x if step["in_place"] else None, np.array_split(x, self.size)
        return {
            "allreduce": lambda: comm.allreduce(x, op, step["algorithm"], out),
            "reduce": lambda: comm.reduce(x, op, root),
            "reduce_scatter": lambda: comm.reduce_scatter(x, op=op, order="rank"),
            "all_gather": lambda: comm.all_gather(parts[self.rank], order="rank", out=out),
            "broadcast": lambda: comm.broadcast(x, root, out),
            "gather": lambda: comm.gather(parts[self.rank], root),
            "scatter": lambda: comm.scatter(parts, root),
            "all_to_all": lambda: comm.all_to_all(parts),
            "barrier": comm.barrier,
        }[kind]()


class Theirs:
    def __init__(self, mpi, comm):
        self.mpi, self.comm, self.rank, self.size = mpi, comm, comm.rank, comm.size

    def split(self, color, key):
        comm = self.comm.Split(self.mpi.UNDEFINED if color is None else color, key)
        return None if color is None else Theirs(self.mpi, comm)

    def isend(self, x, dst, tag):
        return self.later(self.comm.Isend(x, dst, tag), None)

    def irecv(self, out, src, tag):
        return self.later(self.comm.Irecv(out, src, tag), out)

    def iallreduce(self, x, op):
        return self.later(self.comm.Iallreduce(self.mpi.IN_PLACE, x, getattr(self.mpi, op.upper())), x)

    def later(self, request, result):
        return lambda: (request.Wait(), result)[1]

    def sendrecv(self, x, dst, src):
        self.comm.Sendrecv_replace(x, dst, 7, src, 7)
        return x

    def collective(self, kind, x, op, root, step):
        comm, out, parts = self.comm, np.empty_like(x), np.array_split(x, self.size)
        op, counts = getattr(self.mpi, op.upper()), [len(part) for part in parts]
        own = out[: counts[self.rank]]
        return {
            "allreduce": lambda: comm.Allreduce(x, out, op) or out,
            "reduce": lambda: comm.Reduce(x, out, op, root) or (out if self.rank == root else None),
            "reduce_scatter": lambda: comm.Reduce_scatter(x, own, counts, op) or own,
            "all_gather": lambda: comm.Allgatherv(parts[self.rank], [out, counts]) or out,
            "broadcast": lambda: comm.Bcast(x, root) or x,
            "gather": lambda: comm.gather(parts[self.rank], root),
            "scatter": lambda: comm.scatter(parts, root),
            "all_to_all": lambda: comm.alltoall(parts),
            "barrier": comm.Barrier,
        }[kind]()


def program(comm, first, last):
    return [execute(Ours(comm), seed) for seed in range(first, last)]


if __name__ == "__main__":
    from mpi4py import MPI

    mine = [execute(Theirs(MPI, MPI.COMM_WORLD), seed) for seed in range(int(sys.argv[1]), int(sys.argv[2]))]
    if everyone := MPI.COMM_WORLD.gather(mine):
        with open(sys.argv[3], "w", encoding="utf-8") as file:
            json.dump(everyone, file)
