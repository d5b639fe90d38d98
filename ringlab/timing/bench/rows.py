"""`ringlab bench`: our all-reduce beside MPI and Gloo, side by side in one run.

Everything that is measured takes turns, a measurement each, so that a machine that is slower for a while is slower for
all. Same data, same dtype, same check of the results, all in place; a core for every process when there are enough, and
else what suits each best: cores dealt out to ours and to Open MPI's, MPICH and Gloo left to the system. Times are
medians over the turns, of the slowest rank. How ours compares is said as a ratio, turn by turn, which a busy machine
changes less.
"""

import contextlib
import functools
import statistics
from collections.abc import Callable
from html import escape
from typing import NamedTuple

from ...backends.mpi import mpi_group, mpiexec
from ...runs.arguments import resolve
from ...trace.source import name_of
from ...utils import machine, validate
from ...utils.format_units import size_text, time_text
from ...utils.parse_units import read_size
from ...verdicts import BadInput, NoResource
from ...wires.choice import AUTO
from ..cost import algbw, busbw
from . import table as bench_table
from .stopwatch import in_a_row, warm_ups

__all__ = ["Row", "Table", "compare", "parse_size"]
RANKS = (2, 4, 8)
SIZES = ("256", "4KiB", "64KiB", "1MiB", "16MiB", "64MiB")
WIRES = ("shm", "pipe")  # what is measured when nobody says
ALL_WIRES = (*WIRES, "mpi")
OWN_RING = "own_ring"
BUFFERS = ("resident", "private")
# up to so many bytes: all-reduces in a row in one measurement, at least; turns
EFFORTS = ((2**16, 20, 15), (2**20, 10, 11), (2**24, 3, 7), (2**63, 2, 5))


class Row(NamedTuple):
    """One row of a benchmark table.

    Attributes
    ----------
    who
        A ringlab wire, or another library.
    buffers
        "resident" (in shared memory from the start) or "private" (copied in and out if the wire requires it, with the
        copies included in the time).
    seconds
        The slowest rank's time, as the median over the repetitions.
    spread
        The interquartile range of that time.
    algbw, busbw
        The algorithm bandwidth and the bus bandwidth, in bytes per second.
    limit_share
        The fraction achieved of the limit that this machine's memory sets for a ring.
    right
        Whether every result was correct.
    turns
        The time of each repetition.
    """

    who: str
    ranks: int
    nbytes: int
    buffers: str
    seconds: float
    spread: float
    algbw: float
    busbw: float
    limit_share: float
    algorithm: str
    right: bool
    oversubscribed: bool
    turns: tuple[float, ...] = ()

    def over(self, other):
        """Return the median, over the repetitions, of this row's time divided by that of `other`.

        Both are measured in each repetition, so a temporary slowdown of the machine cancels. In a ratio of two medians
        it might not.
        """
        if len(self.turns) != len(other.turns) or not self.turns:
            return self.seconds / other.seconds
        return statistics.median(ours / theirs for ours, theirs in zip(self.turns, other.turns))


class Table(list):
    """The rows of a benchmark and its notes. Print it to see them."""

    def __init__(self, rows=(), notes=()):
        super().__init__(rows)
        self.notes = list(notes)
        self._hosts: dict[int, list[str]] = {}  # for each number of ranks: `OurJob.other_hosts`

    def __str__(self):
        return "\n".join([*bench_table.text(self, self._hosts), *self.notes])

    __repr__ = __str__

    def _repr_html_(self):
        """For notebooks: in a narrow one the table is scrolled, since columns whose lines are broken cannot be read."""
        return f'<pre style="margin: 0; font-size: 12px; white-space: pre; overflow-x: auto">{escape(str(self))}</pre>'

    def row(self, who, ranks, nbytes, buffers=None, algorithm=None):
        """Return the first matching row, or None."""
        for row in self:
            if (row.who, row.ranks, row.nbytes) == (who, ranks, read_size(nbytes)):
                if buffers in (None, row.buffers) and algorithm in (None, row.algorithm):
                    return row
        return None


def parse_size(text):
    """Convert a size such as "256", "64KB" (64,000) or "64KiB" (65,536) to bytes, rounded down to whole float32s.

    >>> parse_size("64KB"), parse_size("64KiB"), parse_size(1000)
    (64000, 65536, 1000)
    """
    word = str(validate.as_count(text) or text).strip().upper()
    if word.rstrip("KMGIB ").isdecimal():
        with contextlib.suppress(BadInput):
            return read_size(word) // 4 * 4
    advice = "write 4096, 64KiB (65,536 bytes) or 64KB (64,000)"
    raise BadInput(f"size {validate.shown(text)} is not a valid number of bytes", advice)


def compare(
    algorithms=("ring",),
    ranks=RANKS,
    sizes=SIZES,
    wires=WIRES,
    against=(),
    turns=None,
    say=lambda text: None,
    hosts=None,
):
    """Benchmark all-reduces on ringlab's wires and in other libraries, and return a `Table`.

    Parameters
    ----------
    algorithms
        Names from `rl.ALGORITHMS`, "auto", "own_ring" (a ring as a learner writes it), or your own functions.
    ranks, sizes, wires
        Lists of the numbers of ranks, buffer sizes and transports.
    against
        Any of "mpich", "openmpi" and "gloo". One that is missing gets a note with the command that installs it.
    turns
        The number of repetitions. By default from 15 down to 5, depending on the size.
    say
        A function that is called with each progress message.
    hosts
        For the "mpi" wire, as for `rl.run`. MPI_Allreduce and, if installed, torch.distributed are measured in the same
        job.
    """
    from .peers import check_peers

    ranks = [validate.ranks(p) for p in validate.several("ranks", _listed(ranks))]
    sizes = [
        validate.whole("size", parse_size(size), 0, EFFORTS[-1][0])
        for size in validate.several("sizes", _listed(sizes))
    ]
    turns = None if turns is None else validate.whole("turns", turns)
    wires = [validate.choice("wire", wire, ALL_WIRES, f"use some of {', '.join(ALL_WIRES)}") for wire in _listed(wires)]
    if hosts is not None and "mpi" not in wires:
        raise BadInput("hosts are for the mpi wire only", "measure it, too: wires=['mpi'], or --wires mpi")
    algorithms = [_measured(algorithm) for algorithm in validate.several("algorithms", _listed(algorithms))]
    here, notes = _those_here(check_peers(against))
    table = Table(notes=notes)
    if here or set(wires) != {"mpi"} or not mpi_group._place(mpiexec.chosen(), hosts):  # some ranks run here
        needed = 2 * max(ranks) * max(sizes)  # at least: a rank's buffer, and a copy while it checks the result
        validate.room(needed, f"buffers of {max(ranks)} x {max(sizes) / 1e9:,.2f} GB and their copies")
    for p in ranks:
        found, more, table._hosts[p] = _with_ranks(p, sizes, algorithms, wires, here, turns, say, hosts)
        table.extend(found)
        table.notes += [note for note in more if note not in table.notes]
    return table


def _listed(value):
    return list(value) if isinstance(value, (list, tuple, range)) else [value]


def _measured(algorithm):
    """(name, what a program calls it by)."""
    if isinstance(algorithm, str) and algorithm == AUTO:
        return AUTO, AUTO
    if isinstance(algorithm, str) and algorithm == OWN_RING:
        from .ours import own_ring

        return OWN_RING, own_ring
    function = resolve(algorithm)
    return name_of(function), algorithm if isinstance(algorithm, str) else function


def _those_here(names):
    from .peers import PEERS, missing

    here, notes = [], []
    for name in names:
        lacking = missing(name)
        if lacking is None:
            here.append(name)
        else:
            notes.append(f"{name} is not measured, {lacking}: {PEERS[name]}")
    return here, notes


def _with_ranks(p, sizes, algorithms, wires, peers, turns, say, hosts):
    """(rows, notes, the MPI job's hosts if it ran elsewhere) of all sizes with p ranks."""
    from .ours import OurJob
    from .peers import PeerJob

    others, rows, notes = [], [], []
    ours = OurJob(p, wires, hosts)
    try:
        elsewhere = ours.other_hosts()
        for name in peers:
            say(f"starting {p} processes of {name}")
            others.append(PeerJob(name, p))
        for nbytes in sizes:
            say(f"{p} ranks, {size_text(nbytes)}")
            found, more = _with_size(p, nbytes, ours, algorithms, wires, others, turns, elsewhere)
            rows += found
            notes += more
        notes += [f"{job.name} with {p} ranks {job.failed}" for job in others if job.failed]
    finally:
        ours.close()
        for job in others:
            job.close()
    for i, row in enumerate(rows):
        if elsewhere and row.who in bench_table.IN_JOB:  # this machine's cores and memory say nothing about these
            rows[i] = row._replace(limit_share=None, oversubscribed=False)
    return rows, notes, elsewhere


class Contender(NamedTuple):
    """An implementation to time. `measure(nbytes, count, warm)` returns seconds and whether the results were right."""

    who: str
    buffers: str
    algorithm: str
    measure: Callable


def _contenders(ours, algorithms, wires, others):
    mine = [
        Contender(wire, buffers, name, functools.partial(ours.measure, wire, buffers == "resident", algorithm))
        for name, algorithm in algorithms
        for wire in wires
        for buffers in (BUFFERS if wire != "mpi" else BUFFERS[1:])
    ]
    mine += [Contender(name, "private", name, found) for name, found in ours.natives().items()]
    return mine + [Contender(job.name, "private", job.name, job.measure) for job in others]


def _with_size(p, nbytes, ours, algorithms, wires, others, turns, elsewhere):
    """(rows, notes) of one size: all contenders in turn, the first turn not counted."""
    from .ours import limit_seconds

    count, usual = next((count, times) for most, count, times in EFFORTS if nbytes <= most)
    contenders = _contenders(ours, algorithms, wires, others)
    found: dict = {contender: [] for contender in contenders}
    limits, notes = [], []
    for turn in range(1 + (turns or usual)):
        if not elsewhere or set(wires) != {"mpi"}:
            with contextlib.suppress(NoResource):
                limits.append(ours.memory(nbytes, count))
        first = turn % len(contenders) if contenders else 0
        for contender in contenders[first:] + contenders[:first]:
            before = found[contender]
            try:
                seconds = before[-1][0] if before else None
                measured = contender.measure(nbytes, in_a_row(count, seconds), warm_ups(seconds))
            except NoResource as error:
                notes.append(f"{contender.who} with {p} ranks of {size_text(nbytes)}: {error.lines[0]}")
                contenders.remove(contender)
                continue
            if measured is not None:
                before.append(measured)
    limit = None
    if len(limits) > 1 and p > 1 and nbytes:
        copy, add = (statistics.median(rate[k] for rate in limits[1:]) for k in (0, 1))
        limit = limit_seconds(p, nbytes, copy, add)
        notes.append(
            f"{p} ranks, {size_text(nbytes)}: no ring takes less than {time_text(limit)} here, "
            f"where memory copies {copy / 1e9:.1f} and adds {add / 1e9:.1f} GB/s"
        )
    return [_row(contender, p, nbytes, all_[1:], limit) for contender, all_ in found.items() if all_[1:]], notes


def _row(contender, p, nbytes, measured, limit):
    times = sorted(seconds for seconds, _ in measured)
    seconds = statistics.median(times)
    quartiles = statistics.quantiles(times, n=4, method="inclusive") if len(times) > 1 else [seconds] * 3
    return Row(
        who=contender.who,
        ranks=p,
        nbytes=nbytes,
        buffers=contender.buffers,
        seconds=seconds,
        spread=quartiles[2] - quartiles[0],
        algbw=algbw(nbytes, seconds),
        busbw=busbw("allreduce", p, nbytes, seconds),
        limit_share=limit / seconds if limit else None,
        algorithm=contender.algorithm,
        right=all(right for _, right in measured),
        oversubscribed=p > machine.cpus(),
        turns=tuple(seconds for seconds, _ in measured),
    )
