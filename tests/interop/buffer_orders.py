"""Generated rings: the orders of posting, waiting, adding and handing over a buffer, and a model of MPI's rules.

Each ring passes whole inputs around. A rank sends `out`, receives into `got`, adds it, and hands it over to `out`.
"""

import itertools
import random
from typing import NamedTuple

import pytest
from ring_variants import HEADS
from test_homework import needs

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction

LIBRARIES = ["mpi4py", pytest.param("torch", marks=needs("torch"))]
START = """\
    left, right = (rank - 1) % size, (rank + 1) % size
    result[:] = data
    out, got = copy(data), blank(data)
    for k in range(size - 1):
"""
CALLS = {
    "mpi4py": {
        "isend": "s = comm.Isend(out, right)",
        "irecv": "r = comm.Irecv(got, left)",
        "barrier": "comm.Barrier()",
    },
    "torch": {"isend": "s = isend(out, right)", "irecv": "r = irecv(got, left)", "barrier": "dist.barrier()"},
}
STATEMENTS = {
    "sent": "s.wait()",
    "received": "r.wait()",
    "add": "result += got",
    "fill": "got[:] = -1",
    "fresh": "got = blank(data)",
    "alias": "out = got",
    "clone": "out = copy(got)",
    "store": "out[:] = got",
    "swap": "out, got = got, out",
}
HANDOVERS = ("alias", "clone", "store", "swap")
EXTRAS = ((), ("fresh",), ("fill",), ("barrier",), ("fill", "barrier"))


def orders():
    for handover, extra in itertools.product(HANDOVERS, EXTRAS):
        for order in itertools.permutations(("isend", "irecv", "sent", "received", "add", handover, *extra)):
            at = order.index
            if max(at("isend"), at("irecv")) < min(at("sent"), at("received")):  # the others hang or lack a handle
                yield order


def source_of(order, library):
    statements = STATEMENTS | CALLS[library]
    return HEADS[library] + START + "".join(f"        {statements[step]}\n" for step in order)


def adapted(folder, source, library, **options):
    path = folder / "answer.py"
    path.write_text(source)
    return getattr(rl.interop, f"from_{library}")(LearnerFunction.read(str(path), "ring"), **options)


class Outcome(NamedTuple):
    sums: bool  # if each message arrives in its wait
    reads_early: bool  # from a buffer that a message may be filling
    writes_early: bool  # into a buffer that a message may be filling or reading


def outcome_of(order, ranks):
    """Follow one rank. All run the same steps, so a buffer holds the distances to the ranks whose inputs it has."""
    at = order.index

    def barrier_between(first, second):
        return "barrier" in order[at(first) : at(second)]

    out, got, total = [0], [], [0]
    sending = receiving = None
    reads_early = writes_early = False
    for step in order * (ranks - 1):
        filling = None if barrier_between(step, "isend") else receiving
        if step == "isend":
            sending, message = out, [distance + 1 for distance in out]
        elif step == "irecv":
            receiving = got
        elif step == "sent" or (step == "barrier" and at("received") < at(step)):
            sending = None
        elif step == "received":
            receiving[:], receiving = message, None
        elif step == "add":
            total += got
        elif step in ("fill", "store"):
            target, value = (got, [-100]) if step == "fill" else (out, got)
            writes_early |= target is not value and (target is filling or target is sending)
            target[:] = value
        elif step == "fresh":
            got = []
        elif step == "alias":
            out = got
        elif step == "clone":
            out = list(got)
        elif step == "swap":
            out, got = got, out
        reads_early |= step in ("add", "clone", "store") and got is filling
        writes_early |= sending is not None and sending is receiving
    return Outcome(sorted(total) == list(range(ranks)), reads_early, writes_early)


CORRECT, MISUSE, EARLY_READ = Outcome(True, False, False), Outcome(True, False, True), Outcome(False, True, False)
ORDERS = list(orders())
random.Random(0).shuffle(ORDERS)


def sample(outcome, in_ci, weekly):
    """Return test parameters: a seeded sample of the orders that have this outcome on three ranks."""
    chosen = itertools.islice((order for order in ORDERS if outcome_of(order, 3) == outcome), weekly)
    return [
        pytest.param(order, id=" ".join(order), marks=[] if number < in_ci else [pytest.mark.night])
        for number, order in enumerate(chosen)
    ]
