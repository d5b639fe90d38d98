"""`cured_ring(chunks, rank, send, recv)`: a ring that does not deadlock when every send waits for its receiver.

Judged on the virtual wire with `eager=0` for 2 to 9 ranks: the sum is right, no cycle of waits, and a round of the ring
takes at most 2 sub-rounds (3 for an odd number of ranks). A sub-round is the time of one message. In it a rank is
either sending or receiving, because a send that waits keeps it busy; so the arrows of a ring have to take turns, and
two arrows that touch cannot go together: two turns are enough for a ring of even length, an odd one needs three. (Over
many rounds an odd ring needs 2P / (P - 1) on average: a round is no barrier, and the next one begins early.)
"""

import numpy as np

from ...algorithms.chunks import Chunks
from ...programs.launch import launch
from ...ranks.supervision.reports import UNCHANGED
from ...runs.run import run
from ...trace import source
from ...trace._values import snapshot
from ...verdicts import Deadlock, RinglabError
from ...views.figures.turns import turns as draw_turns
from ...wires._keywords import with_keywords
from ...wires.network import ROUNDS, Network
from ..feedback import recorder
from ..feedback.example import Example, Words, literal
from ..harness.attempt_reports import Attempt, choose, point_to, program_job, register
from ..harness.call_function import _told
from ..harness.failure import Diagnosis
from ..harness.list_answers import _as_list
from ..harness.outcome import Failed, Outcome, judged, not_written
from ..harness.run_program import ended_by, takes

RANKS = range(2, 10)
MILESTONES = {"even rings": RANKS[::2], "odd rings": RANKS[1::2]}
AS_IT_IS = "An exchange sends `x` to the right and returns what arrives from the left, both unchanged."
RENDEZVOUS = Network(alpha=1, beta=0, eager=0)


def hang(algorithm, **options):
    """Run an all-reduce and return its `Deadlock` instead of raising it, or None if the run finishes.

    Parameters
    ----------
    algorithm
        A function `f(chunks, rank, send, recv)` or a name from `rl.ALGORITHMS`.
    **options
        Passed to `rl.run`. For example, `eager=0` makes every send wait for its receiver.
    """
    try:
        run(algorithm, **options)
    except Deadlock as stuck:
        return stuck
    return None


def ring_of(exchange):
    """The ring all-reduce whose every round is `exchange(x, rank, p, send, recv)`.

    exchange sends x to rank + 1 and returns what rank - 1 has sent; in which order is its own affair.
    """

    def swap(x, *others):
        came = exchange(x.copy(), *others)  # it may use its argument as a buffer
        if came is None:
            raise TypeError("the exchange returned None: return what recv gave")
        return came

    def ring(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(p - 1):
            chunks[(rank - k - 1) % p] += swap(chunks[(rank - k) % p], rank, p, send, recv)
        for k in range(p - 1):
            chunks[(rank - k) % p] = swap(chunks[(rank - k + 1) % p], rank, p, send, recv)
        return chunks

    ring.__name__ = getattr(exchange, "__name__", "ring")
    ring.__wrapped__ = exchange  # type: ignore[attr-defined]  # its source is what a verdict shows
    return ring


def turns(*exchanges, ranks=8, eager=0, title=None):
    """A figure of one round of a ring for each of `exchanges`: which message travels in which sub-round, or "hangs"."""
    return draw_turns({source.name_of(exchange): _travels(exchange, ranks, eager) for exchange in exchanges}, title)


def _one_round(exchange, ranks, eager):
    def one_round(comm):
        exchange(np.ones(1), comm.rank, comm.size, comm.send, comm.recv)

    network = Network(alpha=1, beta=0, eager=eager)
    return launch(one_round, ranks, "virtual", timeout=10.0, network=network, progress=False)


def _travels(exchange, ranks, eager):
    """(sender, receiver, start, end) of every message of one round, which takes 1 each; None when it hangs."""
    try:
        events = _one_round(exchange, ranks, eager).trace.events
    except Deadlock:
        return None
    return [(event.rank, event.peer, event.end - 1, event.end) for event in events if event.kind == "send"]


def fresh(rng):
    """Numbers of ranks that can flag a graded answer, by milestone."""
    return {"even rings": [2, 4, int(rng.choice([6, 8, 10]))], "odd rings": [3, 5, int(rng.choice([7, 9, 11]))]}


@judged
def check(cured_ring, questions=RANKS):
    """An Outcome: whether the ring is right, free of cycles, and quick enough, for P = 2 to 9, or as `questions`."""
    exchange = getattr(cured_ring, "__wrapped__", None)
    alone = exchange and takes(exchange, "x", "rank", "p", "send", "recv") is None and choose(False, True)
    for p in questions:
        try:
            problem = _exchange_problem(exchange, p) if alone else _ring_problem(cured_ring, p)
        except Deadlock as stuck:
            point_to(fix="A synchronous send returns only when its receiver calls `recv` for it.")
            sending = sum(wait.sending for wait in stuck.waits)
            call = "send" if sending == p else "recv" if len(stuck.waits) - sending == p else ""
            problem = stuck.lines[0] + f"\nEvery rank is blocked in `{call}`." * bool(call)
            return ended_by(stuck, f"P = {p}: {problem}", lead="")
        except RinglabError as error:
            told = "\n".join(line for line in error.lines[:3] if not line.startswith(UNCHANGED))
            return ended_by(error, Diagnosis(f"P = {p}: {error.verdict}: {told}", f"P = {p}: {told}"), lead="")
        if problem:
            return Outcome(False, f"P = {p}: {problem}")
    return Outcome(True, "passed: no deadlock for P = 2 to 9, and no more than 2 sub-rounds per round (3 for odd P)")


def _ring_problem(ring, p):
    for elements, network in ((2 * p, ROUNDS), (2 * p + 1, ROUNDS), (2 * p, RENDEZVOUS)):
        inputs = _inputs(p, elements)
        case = _register(ring, inputs, network, np.sum(inputs, axis=0), whole=True)
        done = run(ring, inputs, wire="virtual", network=network)
        if network is RENDEZVOUS:
            break
        if not any(done.messages):
            raise Failed(not_written(f"0 of {2 * p * (p - 1)} messages with {p} ranks"))
        if done.verdict is not None:
            _first_wrong(case, [np.sum(inputs, axis=0)] * p, done.outputs)
            return f"wrong result, even with buffered sends: {done.words}"
        if elements % 2 and (counts := set(done.messages) - {2 * (p - 1)}):
            point_to(example=Example(case, [2 * (p - 1)] * p, list(done.messages), "messages by rank"))
            return (
                f"correct, but not a ring: a ring sends {2 * (p - 1)} messages from each rank, this one {max(counts)}"
            )
    return _too_slow(case, p, done.seconds / (2 * (p - 1)))


def _exchange_problem(exchange, p):
    """For the report: what is wrong with a single round."""
    inputs = [np.array([10.0, 11.0]) + 10 * rank for rank in range(p)]
    case = _register(exchange, inputs, RENDEZVOUS, inputs[-1], whole=False)
    done = launch(
        _noted, p, "virtual", args=(exchange, inputs, False), timeout=10.0, network=RENDEZVOUS, progress=False
    )
    if (rank := _first_wrong(case, np.roll(inputs, 1, axis=0), done)) is not None:
        point_to(fix=AS_IT_IS)
        return f"wrong result: rank {rank} does not return the `x` of rank {(rank - 1) % p}, its left neighbour"
    return _too_slow(case, p, done.seconds)


def _register(function, inputs, network, expected, whole):
    """Register a run of a whole ring or of one exchange, and return its description."""
    p, sends = len(inputs), "synchronous" if network is RENDEZVOUS else "buffered"
    what, name = ("An all-reduce", "the buffer") if whole else ("One exchange", "`x`")
    case = f"{what} on {p} ranks, with {sends} sends. By rank, {name} is `{literal(inputs)}`"
    example = Example(case, expected, what="result on rank 0")
    register(Attempt(program_job, [(_noted, (function, inputs, whole), p, network)], p, 10.0, example=example))
    return case


def _noted(comm, function, inputs, whole):
    def send(x, dst):
        comm.send(x, dst)
        recorder.note("send", peer=dst, value=x)

    def recv(src):
        note = recorder.note("recv", peer=src)
        note["value"] = snapshot(x := comm.recv(src))
        return x

    x = inputs[comm.rank].copy()
    arguments = (Chunks(x, comm.size), comm.rank) if whole else (x, comm.rank, comm.size)
    return _told(_as_list(function(*arguments, *with_keywords(send, recv))))


def _first_wrong(case, expected, results):
    for rank, (right, result) in enumerate(zip(expected, results)):
        if _as_list(result) != right.tolist():
            point_to(rank=rank, example=Example(case, right, result, f"result on rank {rank}"))
            return rank
    return None


def _too_slow(case, p, took):
    if took <= (allowed := 3 if p % 2 else 2):
        return None
    example = Example(case, Words(f"at most {allowed}"), took, "sub-rounds per round")
    point_to(example=example, fix="While one pair of ranks communicates, which other pairs could?")
    many = f"{took:g}" if took % 1 == 0 else f"more than {int(took)}"  # an average: the next round begins early
    return f"correct and deadlock-free, but {many} sub-rounds per round where {allowed} are enough"


def _inputs(p, elements):
    """Whole numbers with no pattern across ranks, so that no mix of some ranks' chunks equals the sum of all."""
    return list(np.random.default_rng(p).integers(1, 1000, (p, elements)).astype(float))
