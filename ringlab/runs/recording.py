"""From what ranks recorded and the probe foretold to a Trace."""

import dataclasses
import functools

import numpy as np

from ..ranks.progress import Progress
from ..trace._assessment import Assessment
from ..trace._memory import EVENT_BYTES, need_memory
from ..trace._numbers import UNKNOWN
from ..trace.events import Event
from ..trace.trace import Trace
from ..verdicts import locations
from ..wires.record import RECV, SEND, More
from ..wires.virtual.rounds import connected, rounds_of
from ._contradicted import is_contradicted, without_terms
from ._holdings import holdings_of
from ._recorded import Recorded

KINDS = {SEND: "send", RECV: "recv"}
SEEN = 1e-3  # a share of a number that shows where it is written with four digits


def counted(programs, more=()):
    """(bytes sent, bytes received, sends), each per rank, of recorded programs and the More that was not kept."""
    if hasattr(programs, "counted"):  # `in_step.Steps`
        return programs.counted()
    counts = []
    for program, beyond in zip(programs, more or [More()] * len(programs), strict=True):
        sent = [event[3] for event in program if event[0] == SEND]
        received = sum(event[3] for event in program if event[0] == RECV)
        counts.append((sum(sent) + beyond.sent, received + beyond.received, len(sent) + beyond.sends))
    return tuple(zip(*counts, strict=True))


def build(probe, programs, more=(), ended=None, logs=None, wrong="", assessment=None, **about):
    """A Trace from recorded programs, with provenance from the probe when it made the same calls.

    programs: per rank a list of (kind, peer, line, nbytes, start, end) in program order, kind SEND or RECV.  more: per
    rank the More that was not kept; then the trace is the beginning of the run.  ended: as the trace's values, what the
    chunks began with at the end. Where adding the values does not lead there, the trace goes without them.
    logs: the `Logs` of the values that the ranks recorded.  wrong: what the run says of its result, if that is wrong.
    """
    count = sum(map(len, programs))
    need_memory(count, EVENT_BYTES, "building the trace")
    with Progress("building the trace", 2 * count, "steps") as progress:
        trace = _build(probe, programs, more, ended, logs, wrong, about, progress)
    trace._wrong, trace._assessment = wrong, assessment or Assessment()
    trace._with_progress = with_progress
    return trace


def with_progress(items, what, unit):
    """Yield the items of a sequence, with a bar if they take long. The `trace` package cannot show one by itself."""
    with Progress(what, len(items), unit) as progress:
        for done, item in enumerate(items):
            progress.reach(done)
            yield item


def _build(probe, programs, more, ended, logs, wrong, about, progress):
    """`progress` counts each event twice: when its round is found, and when it is built."""
    missing = sum(beyond.events for beyond in more)
    if missing:
        whole = sum(map(len, programs)) + missing
        ends = connected(*([[event[i] for event in program] for program in programs] for i in range(2)))
        programs = [program[:end] for program, end in zip(programs, ends, strict=True)]
        missing = whole - sum(ends)
    kinds = [[event[0] for event in program] for program in programs]
    peers = [[event[1] for event in program] for program in programs]
    ranks = len(programs)
    foretold = made_the_calls_of(probe, kinds, peers)
    if foretold:
        starts, rounds = probe.starts, probe.rounds
    else:
        starts, rounds = rounds_of(kinds, peers, progress.reach)
    done = sum(map(len, programs))
    built, decode = [], functools.cache(locations.decode)
    holdings = holdings_of(probe) if foretold else []
    chunks: tuple
    changes: tuple
    for rank, program in enumerate(programs):
        rows = []
        for i, (kind, peer, line, nbytes, start, end) in enumerate(program):
            chunks, terms, changes = (), None, ()
            if holdings:
                _, chunks, terms = holdings[rank].messages[i]
                changes = tuple(holdings[rank].changes[i].items())
            event = Event(rank, KINDS[kind], peer, chunks, terms, nbytes, starts[rank][i], decode(line), start, end)
            rows.append((event, changes))
        built.append(rows)
        done += len(rows)
        progress.reach(done)
    if missing:
        rounds = 1 + max((event.round for program in built for event, _ in program), default=-1)
    trace = Trace(built, ranks, rounds, **about, nchunks=probe.chunks if foretold else None, missing=missing)
    if ended and trace.provenance and not missing and not _lead_to(trace, ended):
        trace.values = None
    if logs is not None:
        if missing:  # the results belong to a later round
            logs = dataclasses.replace(logs, returned=[UNKNOWN] * ranks, outputs=[UNKNOWN] * ranks)
        followed = probe if foretold and trace.provenance else None
        recorded = Recorded(logs, followed, holdings, programs, trace.nchunks)
        if not missing and recorded.omits_elements():
            return _build(None, programs, (), None, logs, wrong, about, progress)
        if wrong and not missing and is_contradicted(recorded):
            if not all(event.chunks for event in trace.events):  # the dry run has lost track of the chunks too
                return _build(None, programs, (), None, logs, wrong, about, progress)
            built = [list(map(without_terms, rows)) for rows in built]
            trace = Trace(built, ranks, rounds, **(about | {"values": None}), nchunks=probe.chunks)
        trace._attach(recorded, logs.plan.ranks)
    return trace


def _lead_to(trace, ended):
    """Whether the values of a trace, put together as it says, give what came out.

    They do not where a sum was rounded away or wrapped around, and where code scales its chunks.
    """
    last = trace.holds(trace.rounds - 1)
    terms = [[np.bincount(held or (), minlength=trace.ranks) for held in row] for row in last]
    counts, values = np.array(terms), np.array(trace.values).T
    if trace.op in ("max", "min"):
        nobody = -np.inf if trace.op == "max" else np.inf
        found = getattr(np, trace.op)(np.where(counts, values, nobody), axis=-1)
    else:
        with np.errstate(all="ignore"):
            found = np.where(counts, counts * values, 0).sum(axis=-1)
    return bool((np.isclose(found, ended, rtol=SEEN, atol=0, equal_nan=True) | ~counts.any(axis=-1)).all())


def made_the_calls(probe, programs):
    """Whether recorded programs made the calls that the probe foretold."""
    if probe is None:
        return False
    kinds, peers = ([[event[i] for event in program] for program in programs] for i in range(2))
    return made_the_calls_of(probe, kinds, peers)


def made_every_call(probe, programs, more=()):
    """Whether the ranks also went on to the end of the probe's calls. more: per rank the More that was not kept."""
    if not made_the_calls(probe, programs):
        return False
    counts = [len(mine) + beyond.events for mine, beyond in zip(programs, more or [More()] * len(programs))]
    return counts == [len(mine) for mine in probe.kinds]


def made_the_calls_of(probe, kinds, peers):
    """Whether programs, or their beginnings, made the calls that the probe foretold."""
    return probe is not None and all(
        foretold[rank][: len(mine)] == mine
        for foretold, programs in ((probe.kinds, kinds), (probe.peers, peers))
        for rank, mine in enumerate(programs)
    )
