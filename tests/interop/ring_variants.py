"""Generated all-reduces for torch.distributed and mpi4py: every exchange, right or wrong, in every algorithm."""

import itertools
from typing import NamedTuple

HEADS = {
    "torch": """\
import torch, torch.distributed as dist
from torch.distributed import P2POp, irecv, isend
copy, blank, split = torch.clone, torch.zeros_like, torch.tensor_split
def ring(data, result):
    rank, size = dist.get_rank(), dist.get_world_size()
""",
    "mpi4py": """\
import numpy as np
from mpi4py import MPI
copy, blank, split = np.copy, np.zeros_like, np.array_split
def ring(data, result, comm):
    rank, size = comm.rank, comm.size
""",
}
START = """\
    left, right, kept = (rank - 1) % size, (rank + 1) % size, []
    result[:] = data
"""
CHUNKED = """\
    parts = split(result, size)
    for k in range(2 * size - 2):
        out, into = parts[(rank - k) % size], parts[(rank - k - 1) % size]
        got = blank(into)
        EXCHANGE
        into[:] = into + got if k < size - 1 else got
"""
WHOLE = """\
    out = copy(data)
    for k in range(size - 1):
        got = blank(out)
        EXCHANGE
        result += got
        out = got
"""
MIRRORED = CHUNKED.replace("rank - k - 1", "rank + k + 1").replace("- k", "+ k")
ALGORITHMS = {
    "chunked": CHUNKED,
    "leftward": "    left, right = right, left\n" + MIRRORED,
    "whole": WHOLE,
    "direct": WHOLE.replace("out = got", "left, right = (left - 1) % size, (right + 1) % size"),
    "one step short": CHUNKED.replace("2 * size - 2", "2 * size - 3"),
}
EXCHANGES = {
    "torch": {
        "isend": "w = isend(out, right); dist.recv(got, left); w.wait()",
        "irecv": "w = irecv(got, left); dist.send(out, right); w.wait()",
        "both": "a, b = isend(out, right, tag=k), irecv(got, left, tag=k); a.wait(); b.wait()",
        "batch": "[w.wait() for w in dist.batch_isend_irecv([P2POp(isend, out, right), P2POp(irecv, got, left)])]",
        "rank 0 first": "rank and dist.recv(got, left); dist.send(out, right); rank or dist.recv(got, left)",
        "any source": "w = isend(out, right, tag=k); dist.recv(got, None if len(got) else left, tag=k); w.wait()",
        "temporary": "w = isend(copy(out), right); dist.recv(got, left); w.wait()",
        "barrier for wait": "w = isend(out, right); dist.recv(got, left); dist.barrier()",
        "longer buffer": "w = isend(out, right); x = blank(data); dist.recv(x, left); w.wait(); got = x[: len(got)]",
        "send first": "dist.send(out, right); dist.recv(got, left)",
        "recv first": "dist.recv(got, left); dist.send(out, right)",
        "dropped isend": "isend(out, right); dist.recv(got, left)",
        "no wait": "w = isend(out, right); dist.recv(got, left)",
        "dropped irecv": "irecv(got, left); dist.send(out, right)",
        "second wait": "kept += [isend(out, right), irecv(got, left)]; [w.wait() for w in kept]",
        "other tag": "w = isend(out, right, tag=rank); dist.recv(got, left, tag=rank); w.wait()",
        "no modulo": "w = isend(out, right); dist.recv(got, rank - 1); w.wait()",
        "strided": "w = isend(out.repeat_interleave(2)[::2], right); dist.recv(got, left); w.wait()",
        "changed": "x = copy(out); w = isend(x, right); x[:] = 0; dist.recv(got, left); w.wait()",
        "short buffer": "w = isend(out, right); dist.recv(got[1:], left); w.wait()",
        "blocking op": "[w.wait() for w in dist.batch_isend_irecv([P2POp(dist.send, out, right)])]",
    },
    "mpi4py": {
        "Sendrecv": "comm.Sendrecv(out, right, k, got, left, k)",
        "Isend": "r = comm.Isend([out, MPI.DOUBLE], right); comm.Recv([got, len(got), MPI.DOUBLE], left); r.Wait()",
        "Irecv": "r = comm.Irecv(got, left); comm.Send(out, right); r.Wait(); r.Wait()",
        "Waitall": "MPI.Request.Waitall([comm.Irecv(got, left), comm.Issend(copy(out), right)])",
        "sendrecv": "got = comm.sendrecv(out, right, source=left)",
        "isend": "r = comm.isend(out, right); got = comm.recv(source=left); r.wait()",
        "rank 0 first": "rank and comm.Recv(got, left); comm.Send(out, right); rank or comm.Recv(got, left)",
        "any source": "r = comm.Isend(out, right, k); comm.Recv(got, MPI.ANY_SOURCE, k); r.Wait()",
        "polling": "r = comm.Irecv(got, left); comm.Send(out, right); all(not done for done in iter(r.Test, True))",
        "barrier for wait": "comm.Isend(out, right); comm.Recv(got, left); comm.Barrier()",
        "send first": "comm.Send(out, right); comm.Recv(got, left)",
        "dropped Isend": "comm.Isend(out, right); comm.Recv(got, left)",
        "dropped temporary": "comm.Isend(copy(out), right); x = blank(out); comm.Recv(got, left)",
        "one Test": "r = comm.Irecv(got, left); s = comm.Isend(out, right); r.Test(); got = copy(got); s.Wait()",
        "Isend to recv": "r = comm.Isend(out, right); got = comm.recv(source=left); r.Wait()",
        "isend to Recv": "r = comm.isend(out, right); comm.Recv(got, left); r.wait()",
        "irecv": "r = comm.irecv(source=left); comm.send(out, right); got = r.wait()",
        "no modulo": "r = comm.Isend(out, right); comm.Recv(got, rank - 1); r.Wait()",
        "changed": "x = copy(out); r = comm.Isend(x, right); x[:] = 0; comm.Recv(got, left); r.Wait()",
        "short buffer": "comm.Sendrecv(out, right, k, got[1:], left, k)",
    },
}


class Variant(NamedTuple):
    library: str
    algorithm: str
    exchange: str

    def __str__(self):
        return ", ".join(self)

    def write(self, folder):
        """Save the variant, whose function is called `ring`, and return its path."""
        body = ALGORITHMS[self.algorithm].replace("EXCHANGE", EXCHANGES[self.library][self.exchange])
        path = folder / f"{VARIANTS.index(self)}.py"
        path.write_text(HEADS[self.library] + START + body, encoding="utf-8")
        return str(path)


VARIANTS = [
    Variant(library, *pair) for library in EXCHANGES for pair in itertools.product(ALGORITHMS, EXCHANGES[library])
]
