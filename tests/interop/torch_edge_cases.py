"""Calls of every process group method with unusual tensors, lists and options, to be run on both backends.

A case is a line of Python. `t(*shape)` makes a tensor with values that differ between ranks and between tensors, and
the result of a case is the final contents of all of them, so that a write to the wrong place shows too.
"""

import datetime
import warnings

import torch
import torch.distributed as dist

REFUSED = "refused"
# Each method with its usual arguments. `v` and `w` are tensors that it reads and writes, of 4 or 4P elements.
CALLS = [
    "allreduce([w(4)])",
    "allreduce_coalesced([w(4), w(6)])",
    "broadcast([w(4)], o('Broadcast', rootRank=1))",
    "reduce([w(4) if rank == 1 else scratch(w(4))], o('Reduce', rootRank=1))",
    "allgather([[w(4) for _ in ranks]], [v(4)])",
    "allgather_coalesced([[w(4), w(6)] for _ in ranks], [v(4), v(6)])",
    "all_gather_single(w(4 * P), v(4))",
    "all_gather_single_coalesced([w(4 * P), w(6 * P)], [v(4), v(6)])",
    "gather(at(1, [[w(4) for _ in ranks]]), [v(4)], o('Gather', rootRank=1))",
    "scatter([w(4)], at(1, [[v(4) for _ in ranks]]), o('Scatter', rootRank=1))",
    "reduce_scatter([w(4)], [[v(4) for _ in ranks]])",
    "reduce_scatter([w(2 * rank + 2)], [[v(2 * r + 2) for r in ranks]])",
    "reduce_scatter_single(w(4), v(4 * P))",
    "reduce_scatter_single_coalesced([w(4), w(6)], [v(4 * P), v(6 * P)])",
    "alltoall([w(4) for _ in ranks], [v(4) for _ in ranks])",
    "all_to_all_single(w(4 * P), v(4 * P), [], [])",
]
# The same values, stored in other ways. Gloo ignores the strides of some, so it gets the plain layout instead.
LAYOUTS = {
    "plain": lambda x: x,
    "offset": lambda x: torch.cat([x, x])[len(x) :],
    "leaf": lambda x: x.requires_grad_(),
    "strided": lambda x: torch.stack([x, x], -1)[..., 0],
    "transposed": lambda x: x.T.contiguous().T,
    "negative": lambda x: torch._neg_view(-x),
}
ALIASED = [
    "allreduce_coalesced([x := t(4), x])",
    "allreduce_coalesced([x := t(4), t(2), x, x], o('AllreduceCoalesced', reduceOp=Op.PRODUCT))",
    "allreduce_coalesced([x := t(4), x], o('AllreduceCoalesced', reduceOp=Op.MAX))",
    "allreduce_coalesced([(x := t(6))[:4], x[2:]])",
    "allreduce_coalesced([x := t(2, 3), x.T, x[1]])",
    "allreduce_coalesced([(x := t(6))[::2], x[1::2]])",
    "allreduce_coalesced([x := t(300_000), x[5:]])",
    "allreduce_coalesced([t(1).expand(4)])",
    "allgather([[t(4)] * P], [t(4)])",
    "allgather([x := [t(4) for _ in ranks]], [x[rank]])",
    "allgather([x := [t(4) for _ in ranks]], [x[0]])",
    "allgather([[t(4) for _ in ranks]], [t(1).expand(4)])",
    "allgather([[t(1).expand(4) for _ in ranks]], [t(4)])",
    "allgather([[x[r : r + 4] for x in [t(8)] for r in ranks]], [t(4)])",
    "allgather_coalesced([[t(4), t(4)] for _ in ranks], [x := t(4), x])",
    "allgather_coalesced(x := [[t(4), t(4)] for _ in ranks], [x[0][1], x[0][0]])",
    "allgather_coalesced([[t(4), t(4)] for _ in range(P - 2)] + [[t(4), x := t(4)], [x, t(4)]], [t(4), t(4)])",
    "all_gather_single(x := t(4 * P), x.chunk(P)[rank])",
    "all_gather_single(x := t(4 * P), x[1:5])",
    "all_gather_single(x := t(200_000 * P), x[1:200_001])",
    "all_gather_single_coalesced([x := t(4 * P), t(4 * P)], [t(4), x[:4]])",
    "all_gather_single_coalesced([(x := t(4 * P + 4))[4:], x[:-4]], [t(4), t(4)])",
    "all_gather_single_coalesced([t(200_000 * P), t(200_000 * P)], [t(200_000), t(200_000)])",
    "gather(at(0, [[t(4)] * P]), [t(4)])",
    "gather(at(0, [x := [t(4) for _ in ranks]]), [x[1]])",
    "scatter([t(4)], at(0, [[t(4)] * P]))",
    "scatter([(x := [t(4) for _ in ranks])[0]], at(0, [x]))",
    "reduce_scatter([t(4)], [[t(4)] * P])",
    "reduce_scatter([(x := [t(4) for _ in ranks])[rank]], [x])",
    "reduce_scatter_single((x := t(4 * P)).chunk(P)[rank], x)",
    "reduce_scatter_single((x := t(4 * P))[1:5], x)",
    "reduce_scatter_single((x := t(200_000 * P))[1:200_001], x)",
    "reduce_scatter_single_coalesced([t(4), t(4)], [x := t(4 * P), x])",
    "reduce_scatter_single_coalesced([(x := t(4 * P))[:4], t(4)], [t(4 * P), x])",
    "reduce_scatter_single_coalesced([t(200_000), t(200_000)], [t(200_000 * P), t(200_000 * P)])",
    "alltoall(x := [t(4) for _ in ranks], x)",
    "alltoall(x := [t(200_000) for _ in ranks], x[::-1])",
    "alltoall(x := [t(4) for _ in ranks], x[::-1])",
    "alltoall([t(4) for _ in ranks], [t(4)] * P)",
]
LISTS = [
    "allreduce([])",
    "allreduce([t(4), t(3)])",
    "allreduce_coalesced([])",
    "allreduce_coalesced([t(0), t(), t(2, 0, 3), t(2)])",
    "allreduce_coalesced([t(r % 3) for r in range(40)])",
    "allreduce_coalesced([t(4), t(4, dtype=torch.int64)])",
    "allreduce_coalesced([t(4, sparse=True)])",
    "allreduce([t(4, sparse=True)])",
    "broadcast([])",
    "broadcast([t(4, sparse=True)])",
    "reduce([])",
    "reduce([t(4), t(4)])",
    "reduce([t(4, sparse=True)])",
    "allgather([], [])",
    "allgather([[t(4) for _ in range(P - 1)]], [t(4)])",
    "allgather([[t(4) for _ in range(P + 1)]], [t(4)])",
    "allgather([[t(4) for _ in ranks]], [t(4), t(4)])",
    "allgather([[t(4) for _ in ranks] for _ in 'ab'], [t(4), t(4)])",
    "allgather([[t(2, 2) for _ in ranks]], [t(4)])",
    "allgather([[t(r + 1) for r in ranks]], [t(rank + 1)])",
    "allgather([[t(4, dtype=torch.int32) for _ in ranks]], [t(4)])",
    "allgather([[t() for _ in ranks]], [t()])",
    "allgather([[t(0) for _ in ranks]], [t(0)])",
    "allgather_coalesced([], [])",
    "allgather_coalesced([[] for _ in ranks], [])",
    "allgather_coalesced([[t(4)]], [t(4)])",
    "allgather_coalesced([[t(4), t(4)] for _ in ranks], [t(4)])",
    "allgather_coalesced([[t(2, 2)] for _ in ranks], [t(4)])",
    "allgather_coalesced([[t(4), t(2, dtype=torch.int64)] for _ in ranks], [t(4), t(2, dtype=torch.int64)])",
    "all_gather_single(t(4 * P + 1), t(4))",
    "all_gather_single(t(2 * P, 3), t(2, 3))",
    "all_gather_single(t(2, 3 * P), t(2, 3))",
    "all_gather_single(t(4 * P, dtype=torch.int32), t(4))",
    "all_gather_single_coalesced([], [])",
    "all_gather_single_coalesced([t(4 * P)], [t(4), t(4)])",
    "gather([[t(4) for _ in range(P - 1)]], [t(4)])",
    "gather([[t(4) for _ in ranks]] * 2, [t(4)])",
    "gather(at(0, [[t(4) for _ in ranks]]), [t(4), t(4)])",
    "gather(at(0, [[t(4) for _ in ranks]]), [])",
    "gather([[t(4) for _ in ranks]] * (rank != 0), [t(4)])",
    "scatter([t(4)], [[t(4) for _ in range(P + 1)]])",
    "scatter([t(4)], [[t(4)] for _ in ranks])",
    "scatter([t(4), t(4)], at(0, [[t(4) for _ in ranks]]))",
    "scatter([], at(0, [[t(4) for _ in ranks]]))",
    "scatter([t(4)], [[t(4) for _ in ranks]] * (rank != 0))",
    "reduce_scatter([], [])",
    "reduce_scatter([t(4)], [[t(2) for _ in range(2 * P)]])",
    "reduce_scatter([t(4)], [[t(4 * P)]])",
    "reduce_scatter([t(rank + 1)], [[t(r + 1) for r in range(P + 1)]])",
    "reduce_scatter([t(4), t(4)], [[t(4) for _ in ranks] for _ in 'ab'])",
    "reduce_scatter([t(2, 2)], [[t(4) for _ in ranks]])",
    "reduce_scatter_single(t(4), t(4 * P + 1))",
    "reduce_scatter_single(t(2, 3), t(2 * P, 3))",
    "reduce_scatter_single(t(2, 3), t(2, 3 * P))",
    "reduce_scatter_single(t(4, dtype=torch.float64), t(4 * P))",
    "reduce_scatter_single_coalesced([], [])",
    "reduce_scatter_single_coalesced([t(4)], [t(4 * P), t(4 * P)])",
    "reduce_scatter_single_coalesced([t(4), t(2, dtype=torch.int64)], [t(4 * P), t(2 * P, dtype=torch.int64)])",
    "alltoall([], [])",
    "alltoall([t(4) for _ in range(P + 1)], [t(4) for _ in ranks])",
    "alltoall([t(4) for _ in ranks], [t(4) for _ in range(P - 1)])",
    "alltoall([t(rank + 1) for _ in ranks], [t(r + 1) for r in ranks])",
    "alltoall([t(2, 2) for _ in ranks], [t(4) for _ in ranks])",
    "all_to_all_single(t(P + 1), t(P + 1), [], [])",
    "all_to_all_single(t(2 * P), t(2 * P), [2] * P, [])",
    "all_to_all_single(t(2 * P), t(2 * P), [2 * P], [2 * P])",
    "all_to_all_single(t(2 * P), t(2 * P), [1] * P, [1] * P)",
    "all_to_all_single(t(2 * P), t(2 * P), [2] * P + [0], [2] * P + [0])",
    "all_to_all_single(t(P, 2), t(2 * P), [], [])",
    "all_to_all_single(t(), t(), [], [])",
    "all_to_all_single(t(0, 2), t(0, 2), [], [])",
    "send([], (rank + 1) % P, 0)",
    "send([t(4), t(4)], (rank + 1) % P, 0)",
    "send([t(4, 2).T], (rank + 1) % P, 0)",
    "send([t(4)], (rank + 1) % P, -1)",
    "recv([], (rank + 1) % P, 0)",
    "recv([t(4), t(4)], (rank + 1) % P, 0)",
    "recv([t(8)[::2]], (rank + 1) % P, 0)",
    "recv([t(4)], (rank + 1) % P, -1)",
    "recv_anysource([t(4), t(4)], 0)",
    "recv_anysource([t(8)[::2]], 0)",
    "recv_anysource([t(4)], -1)",
]
REDUCTIONS = [
    "allreduce([t(5)], o('Allreduce', reduceOp=op))",
    "allreduce_coalesced([t(5), t(2)], o('AllreduceCoalesced', reduceOp=op))",
    "reduce([t(5) if rank == 1 else scratch(t(5))], o('Reduce', rootRank=1, reduceOp=op))",
    "reduce_scatter([t(2)], [[t(2) for _ in ranks]], o('ReduceScatter', reduceOp=op))",
    "reduce_scatter_single(t(2), t(2 * P), o('ReduceScatter', reduceOp=op))",
]
OPTIONS = [
    "broadcast([t(4)], o('Broadcast', rootTensor=1))",
    "broadcast([t(4)], o('Broadcast', rootTensor=-1))",
    "reduce([t(4)], o('Reduce', rootTensor=1))",
    *(
        call.format(root)
        for root in ("-1", "P")
        for call in (
            "broadcast([t(4)], o('Broadcast', rootRank={}))",
            "reduce([t(4)], o('Reduce', rootRank={}))",
            "gather([], [t(4)], o('Gather', rootRank={}))",
            "scatter([t(4)], [], o('Scatter', rootRank={}))",
        )
    ),
    "allreduce([t(4)], o('Allreduce', asyncOp=False, timeout=minute))",
    "allreduce([t(4)], o('Allreduce', reduceOp=dist._make_nccl_premul_sum(2.0)))",
    "allreduce([t(4, sparse=True)], o('Allreduce', reduceOp=Op.MAX))",
    # The overloads that take a single tensor, and PyTorch's names for the arguments.
    "allreduce(t(4), Op.MAX, minute)",
    "allreduce([t(4)], op=Op.MIN, timeout=minute)",
    "allreduce(tensors=[t(4)], opts=o('Allreduce', reduceOp=Op.MAX))",
    "broadcast(t(4), 1, minute)",
    "broadcast(t(4), root=1)",
    "reduce(t(4) if rank == 1 else scratch(t(4)), 1, Op.MAX)",
    "reduce(t(4) if rank == 1 else scratch(t(4)), root=1, op=Op.MIN)",
    "allgather([t(4) for _ in ranks], t(4), minute)",
    "gather(at(1, [t(4) for _ in ranks]), t(4), 1)",
    "scatter(t(4), at(1, [t(4) for _ in ranks]), root=1)",
    "reduce_scatter(t(4), [t(4) for _ in ranks], Op.MAX)",
    "reduce_scatter(t(4), [t(4) for _ in ranks], op=Op.MIN)",
    "all_to_all_single(t(P), t(P), [], [], minute)",
]
# These run first. Gloo's barrier may raise the error of an earlier call on one rank, and the others then time out.
BARRIERS = [
    "barrier(o('Barrier', asyncOp=False, timeout=minute, device=torch.device('cpu')))",
    "barrier(minute)",
]
# Gloo accepts these, or crashes on them. Most have no well-defined result.
REFUSED_ONLY_HERE = [
    "allreduce([x := t(4), x])",
    "allreduce([t(1).expand(4)])",
    "allreduce([t(5).unfold(0, 3, 1)])",
    "broadcast([x := t(4), x])",
    "broadcast([t(1).expand(4)])",
    "reduce_scatter([(x := [t(4) for _ in ranks])[rank - 1]], [x])",
    "reduce_scatter([(x := t(9))[: rank + 1]], [[x[: r + 1] for r in ranks]])",
    "allreduce([t(4), t(4)])",
    "broadcast([t(4), t(4)], o('Broadcast', rootRank=1, rootTensor=1))",
    "allgather([[t(4) for _ in range(2 * P)] for _ in 'ab'], [t(4), t(4)])",
    "reduce_scatter([t(4)], [[t(4, dtype=torch.int32 if r else None) for r in ranks]])",
    "allreduce(tensor=t(4))",
    "split_group(list(ranks))",
    "merge_remote_group(None, P, minute)",
    "allreduce([t(4, dtype=torch.complex64).conj()])",
    "recv([t(4, dtype=torch.complex64).conj()], (rank + 1) % P, 0)",
]
# The stacked form that PyTorch documents but Gloo lacks, and the call that gives the same values there.
STACKED = {
    "all_gather_single(t(P, 4), t(4))": "all_gather_single(t(P, 4).view(-1), t(4))",
    "all_gather_single(t(P), t())": "all_gather_single(t(P), t().view(1))",
    "reduce_scatter_single(t(4), t(P, 4))": "reduce_scatter_single(t(4), t(P, 4).view(-1))",
    "reduce_scatter_single(t(), t(P))": "reduce_scatter_single(t().view(1), t(P))",
}
OPS = ["SUM", "AVG", "PRODUCT", "MIN", "MAX", "BAND", "BOR", "BXOR"]
# (call, settings of `run`)
CASES = [(call, {}) for call in [*BARRIERS, *ALIASED, *LISTS, *OPTIONS, *REFUSED_ONLY_HERE, *STACKED]]
CASES += [(call, {side: layout}) for call in CALLS for layout in LAYOUTS for side in "vw" if f"{side}(" in call]
CASES.remove((next(call for call in CALLS if call.startswith("gather")), {"w": "negative"}))  # only its root refuses
CASES += [
    (call, {"op": op, "dtype": dtype})
    for call in REDUCTIONS
    for op in OPS
    for dtype in ("float64", "int32", "bool", "complex64")
]


def run(group, call, v="plain", w="plain", op="SUM", dtype="float32"):
    """The contents of the call's tensors afterwards, or REFUSED."""
    rank, size, made = group.rank(), group.size(), []
    dtype = getattr(torch, dtype)

    def tensor(*shape, dtype=dtype, sparse=False, layout="plain"):
        values = torch.randint(0, 6, shape, generator=torch.Generator().manual_seed(size * len(made) + rank))
        values = (values % 2 if dtype == torch.bool else values * size).to(dtype or torch.float32)  # AVG is exact
        values = values * (1 + 2j) if values.is_complex() else values
        made.append(values.to_sparse() if sparse else LAYOUTS[layout](values))
        return made[-1]

    def options(kind, **values):
        options = getattr(dist.distributed_c10d, f"{kind}Options")()
        for name, value in values.items():
            setattr(options, name, value)
        return options

    names = {"torch": torch, "dist": dist, "Op": dist.ReduceOp, "op": getattr(dist.ReduceOp, op), "group": group}
    names |= {"rank": rank, "P": size, "ranks": range(size), "minute": datetime.timedelta(minutes=1)}
    names |= {"t": tensor, "o": options, "at": lambda root, tensors: tensors if rank == root else []}
    names |= {"v": lambda n: tensor(n // 2, 2, layout=v), "w": lambda n: tensor(n // 2, 2, layout=w)}
    names["scratch"] = lambda _: made.pop()  # Gloo's reduce leaves partial sums on the other ranks
    try:
        with warnings.catch_warnings(action="ignore"):
            eval(f"group.{call}", names).wait()
    except (ValueError, TypeError, RuntimeError):
        return REFUSED
    except IndexError:  # how Gloo refuses a scalar in PyTorch 2.15
        if group.name() != "gloo":
            raise
        return REFUSED
    return [x.detach().to_dense().resolve_conj().resolve_neg().flatten()[:: 1 + x.numel() // 99].tolist() for x in made]


def results(backend):
    """The result of each case. For Gloo, that is the result which ringlab's backend must give."""
    found, group = {}, dist.group.WORLD
    for call, settings in CASES:
        name = f"{call} {settings}"
        if backend == "ringlab":
            found[name] = run(group, call, **settings)
        elif call in REFUSED_ONLY_HERE or settings.get("w") == "negative":
            found[name] = REFUSED
        else:
            plain = {key: value for key, value in settings.items() if key not in ("v", "w")}
            found[name] = run(group, STACKED.get(call, call), **plain)
    return found
