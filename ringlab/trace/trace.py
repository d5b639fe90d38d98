"""The record of a run: a plain list of events, and what can be read from it."""

import bisect
import functools
import operator
from typing import Any

from ..utils import validate
from ..utils.entry_point import door
from ..utils.name_suggestions import TRACE_NAMES, suggests
from ..utils.wording import plural
from ..verdicts import BadInput
from . import _tables, order
from ._assessment import Assessment
from ._memory import DICT_BYTES, PERFETTO_BYTES, SAVED_BYTES, TABLE_BYTES, need_memory
from ._messages import Totals, index_messages
from .events import chunk_name
from .phases import phase_names


@suggests(TRACE_NAMES)
class Trace:
    """The record of one run, from `run.trace` or `rl.load`. A chunk's terms are the ranks whose data it holds.

    Attributes
    ----------
    events
        The sends and receives, ordered by round, rank and program order.
    ranks, rounds, nchunks
        The numbers of ranks, rounds and chunks. An algorithm that halves its chunks has 2P of them.
    algorithm, op
        The names of the algorithm and of the reduction.
    changes
        For each event, the (chunk, terms) pairs that changed in the rank's buffer after it. The terms are None if
        they are not known.
    values
        `values[r][c]` is the first element of chunk c of rank r's input. May be None.
    source
        The algorithm's code, as (line, text) pairs.
    failure
        For a run that did not finish, a dict of verdict, rank, round, text and waiting. Otherwise None.
    clock, clock_error
        "real" or "virtual" (None in old files), and the seconds by which the hosts' clocks may disagree.
    missing
        The number of later events that were counted but not kept.
    collectives, regions
        For a launched program, its `Collective`s in order and its `Region`s by rank.
    """

    _recorded: Any = None  # has the attributes `numbers` and `sampled`
    _wrong = ""  # what the run says of its result, if that is wrong
    _assessment = Assessment()

    def __init__(
        self,
        programs,
        ranks,
        rounds,
        algorithm,
        op="sum",
        values=None,
        source=None,
        failure=None,
        nchunks=None,
        clock="real",
        missing=0,
        clock_error=0.0,
    ):
        self._programs = programs  # per rank the (event, changes) pairs in program order
        rows = sorted((row for program in programs for row in program), key=lambda row: (row[0].round, row[0].rank))
        self.events, self.changes = tuple(event for event, _ in rows), tuple(changes for _, changes in rows)
        self.collectives: tuple = ()
        self.regions: tuple = ()
        self.schedules = None
        self.ranks, self.nchunks = ranks, ranks if nchunks is None else nchunks
        self.rounds, self.algorithm, self.op = rounds, algorithm, op
        self.values, self.source, self.failure, self.clock = values, source, failure, clock
        self.missing, self.clock_error = missing, clock_error

    @staticmethod
    def _with_progress(items, what, unit):
        """Return the items of a long loop. `runs` replaces this by a function that also shows a bar."""
        return items

    @functools.cached_property
    def _totals(self):
        sent = [event.nbytes for event in self.events if event.kind == "send"]
        return Totals(len(self.events), len(sent), sum(sent))

    def _span_of(self, round):
        """Where the events of a round are in `events`."""
        key = operator.attrgetter("round")
        return slice(bisect.bisect_left(self.events, round, key=key), bisect.bisect_right(self.events, round, key=key))

    def _rows_in(self, round):
        """The (event, changes) pairs of a round."""
        span = self._span_of(round)
        return list(zip(self.events[span], self.changes[span], strict=True))

    def _messages(self):
        need_memory(self._totals.events, TABLE_BYTES, "the table")
        return index_messages(self._programs)

    def _attach(self, recorded, ranks):
        """Attach the values that the first `ranks` ranks recorded."""
        self._recorded = recorded
        for program in self._programs[:ranks]:
            for place, (event, _) in enumerate(program):
                event._recorded = recorded, place

    def label(self, labels, collectives, regions, schedules):
        """Attach the collectives and regions of a launched program. Used while a trace is built or loaded.

        `labels` holds a (call, group, tag) for each rank and event. `schedules` holds a `Trace` of the rounds and
        chunks of each collective.
        """
        self.collectives, self.regions, self.schedules = tuple(collectives), tuple(regions), schedules
        names = {None: ("", 0)} | {call: (one.name, one.number) for call, one in enumerate(collectives)}
        self._by_call = {}
        for program, mine in zip(self._programs, labels, strict=True):
            for (event, _), label in zip(program, mine, strict=True):
                event.call, event.group, event.tag = label
                event.collective, event.number = names[event.call]
                self._by_call.setdefault((event.call, event.rank), []).append(event)

    def events_of(self, which):
        """The events of one collective (see `collective`): a list for each rank of its group."""
        index = self._find(which)
        return [self._by_call.get((index, rank), []) for rank in self.collectives[index].group]

    def collective(self, which):
        """Return one collective of a program as a trace of its own, for `rl.show` and `rl.timeline`.

        Its ranks are numbered within its group, and its times start at 0.

        Parameters
        ----------
        which
            An item of `trace.collectives`, its index there, or a name, which selects the last collective so named.
        """
        index = self._find(which)
        whole, plan = self.collectives[index], self.schedules[index]

        def measured(planned, event):
            times = {"start": event.start - whole.start, "end": event.end - whole.start}
            return planned._replace(nbytes=event.nbytes, line=event.line, **times)

        programs = [
            [(measured(step, event), changes) for (step, changes), event in zip(plan.by_rank(rank), mine, strict=True)]
            for rank, mine in enumerate(self.events_of(index))
        ]
        name = f"{whole.name} by {whole.algorithm}" if whole.kind == "allreduce" else whole.name
        about = {"source": plan.source, "nchunks": plan.nchunks, "clock": self.clock, "clock_error": self.clock_error}
        trace = Trace(programs, plan.ranks, plan.rounds, name, plan.op, **about)
        if not plan.failure:  # or it may have been cut short
            trace._assessment = Assessment(promise=whole.kind)
        return trace

    def _find(self, which):
        """The index of a collective."""
        count, index = len(self.collectives), validate.as_count(which)
        if index is not None and -count <= index < count:
            return index % count
        for index in reversed(range(count)) if isinstance(which, (str, tuple)) else ():
            if which in (self.collectives[index], self.collectives[index].name):
                return index
        names = ", ".join(map(repr, list(dict.fromkeys(one.name for one in self.collectives))[:8]))
        advice = f"use an index from 0 to {count - 1}, or a name such as {names}"
        text = f"this trace has no collective {validate.shown(which)}"
        raise BadInput(text, advice if count else "only traces of programs that call collectives have any")

    def __repr__(self):
        sends = self._totals.sends
        counts = [plural(*each) for each in ((self.ranks, "rank"), (self.rounds, "round"), (sends, "message"))]
        text = f"trace of {self.algorithm}: {', '.join(counts)}"
        if self._recorded is not None and self._recorded.sampled:
            text += ", a sample of the values"
        return f"{text} ({self.lacks})" if self.missing else text

    def __str__(self):
        return str(self.table())

    @property
    def lacks(self):
        """A description of what is missing from this trace, or '' if it is complete."""
        return f"the beginning: {self.missing} more events were not kept" if self.missing else ""

    def need_whole(self):
        """Raise `BadInput` if the trace holds only the beginning of its run."""
        if self.missing:
            raise BadInput(f"this trace is {self.lacks}", "look at a run with fewer messages, or on wire='virtual'")

    @functools.cached_property
    def provenance(self):
        """Whether it is known, for every message, which ranks' data it carries."""
        return all(event.terms is not None for event in self.events)

    @property
    def initial(self):
        """The terms of each rank and chunk at the start: only that rank's own data."""
        return tuple(tuple((rank,) for _ in range(self.nchunks)) for rank in range(self.ranks))

    def name_of(self, chunk):
        """Return a chunk's name: 'c2', or 'c2a' if the algorithm works on half chunks."""
        return chunk_name(chunk, self.nchunks // max(1, self.ranks))

    def by_rank(self, rank):
        """Return the (event, changes) pairs of one rank, in program order."""
        return tuple(self._programs[self._check_rank(rank)])

    def holds(self, round):
        """Return the terms of each rank and chunk after all messages of `round`, or at the start for -1.

        A rank receives in program order, so a message that arrives early counts only after those requested before it.
        Terms are None where the algorithm keeps a sum outside `chunks` and the run does not show it.
        """
        self.need_provenance()
        round = self._check("round", round, self.rounds, first=-1)
        held = [list(row) for row in self.initial]
        for rank, program in enumerate(self._programs):
            landed = 0
            for event, changes in program:
                landed = max(landed, event.round)
                if landed <= round:
                    for chunk, terms in changes:
                        held[rank][chunk] = terms
        return tuple(tuple(row) for row in held)

    def buffers(self, round):
        """Return what each rank held after a round, as recorded on the ranks by `rl.run`.

        A sum that the algorithm keeps outside `chunks` is given only if what the rank sends, stores or returns
        confirms it. Otherwise it is masked.

        Parameters
        ----------
        round
            The round, counted from 0, or -1 for the start.

        Returns
        -------
        list of arrays
            One flat array per rank, in the dtype of the sums. Elements that were not recorded are masked: a run with
            more than 64 ranks, or more than 4,096 elements on all ranks together, keeps only a sample.

        Raises
        ------
        BadInput
            If the trace has no such round, or no recorded values.
        """
        round = self._check("round", round, self.rounds, first=-1)
        if self._recorded is None:
            advice = "rl.run records them; programs, checks and files from ringlab 0.5 or earlier have none"
            raise BadInput("this trace has no recorded values", advice)
        numbers = self._recorded.numbers
        recorded = range(len(numbers.ranks))
        buffers = [numbers.buffer(numbers.held(rank, self._programs[rank], round)) for rank in recorded]
        if len(recorded) < self.ranks:  # the other ranks are all masked alike
            masked = numbers.buffer(numbers.held(len(recorded), (), round))
            buffers += [masked.copy() for _ in range(len(recorded), self.ranks)]
        return buffers

    def phase(self, round):
        """Return what the receivers do in a round: "adding", "copying", "mixed", or "moving" if no buffer changes."""
        kinds, round = set(), validate.whole("round", round, None)
        span = self._span_of(round)
        for event, changes in zip(self.events[span], self._effects[span], strict=True):
            if event.kind == "recv" and event.terms is not None:
                came = dict(zip(event.chunks, event.terms, strict=True))
                discarded = self._discarded(event)
                for chunk, terms in changes:
                    if chunk not in discarded:
                        kinds.add("copying" if came.get(chunk) == terms else "adding")
        return kinds.pop() if len(kinds) == 1 else "mixed" if kinds else "moving"

    @functools.cached_property
    def _has_unknown(self):
        """Whether the terms of some chunk are not known at some time."""
        return any(terms is None for changes in self.changes for _, terms in changes)

    @functools.cached_property
    def _effects(self):
        """`changes`, without unknown terms and without those that become known by other means than their message."""
        if not self._has_unknown:
            return self.changes
        effects = {}
        for program in self._programs:
            unknown = set()
            for event, changes in program:
                came = dict(zip(event.chunks or (), event.terms or ())) if event.kind == "recv" else {}
                mine = effects[id(event)] = []
                for chunk, terms in changes:
                    if terms is None:
                        unknown.add(chunk)
                    elif chunk not in unknown or (chunk in came and set(came[chunk]) <= set(terms)):
                        unknown.discard(chunk)
                        mine.append((chunk, terms))
        return [effects[id(event)] for event in self.events]

    def _discarded(self, event):
        """If this is a rank's last event: the chunks that it returns with fewer terms than it has had."""
        program = self._programs[event.rank]
        if event is not program[-1][0]:
            return set()
        before = dict(change for _, changes in program[:-1] for change in changes if change[1] is not None)
        came = list(zip(event.chunks or (), event.terms or ()))
        others = [change for change in program[-1][1] if change not in came]
        return {chunk for chunk, terms in others if terms and set(terms) < set(before.get(chunk, ()))}

    @functools.cached_property
    def phase_names(self):
        """The standard names of this run's phases, such as {"adding": "reduce-scatter", "copying": "all-gather"}."""
        return phase_names(self)

    @door
    def table(self, round=None, values=False, *, chunk=None):
        """Return the messages of the run as text, round by round.

        Parameters
        ----------
        round
            The round to show, counted from 0, or -1 for the start, which has no messages. By default, all rounds.
        values
            If true, each message gets a line with its recorded numbers. In
            `rank 0 -> rank 1  chunk 0  [4] + [1] = [5]`, rank 1 had [4], received [1] and now has [5]. A sum that was
            rounded is marked, and `?` is a value that the trace cannot confirm. Long chunks are abbreviated, and so
            are tables of over 500 messages; `buffers` gives the arrays. A notebook displays fewer digits than `print`,
            and above 16 bits marks only the roundings that show.

            Otherwise each rank gets a column, which shows whose inputs it sends, gets and then holds. `c3 0··3` is
            chunk 3 with the inputs of ranks 0 and 3, and a dot for each missing rank. `*` marks a complete chunk,
            `r1x2` means that rank 1 is counted twice, and `?` is unknown. Above 8 ranks, `2 of 9` counts the inputs.
        chunk
            Keep only the messages that carry this chunk; one that also carries others is shown from its first element.
            Half chunks are numbered as for `owner`: 0 is `c0a`, 1 is `c0b`.
        """
        if round is not None:
            round = self._check("round", round, max(1, self.rounds), first=-1)
        if chunk is not None:
            self.need_provenance()
            chunk = self._check_chunk(chunk)
            if not any(chunk in event.chunks and round in (None, event.round) for event in self.events):
                where = "this trace" if round is None else f"round {round}"
                return _tables.Table(f"{where}: no messages with chunk {self.name_of(chunk).removeprefix('c')}")
        if round == -1:
            return _tables.Table("before round 0: no messages")
        if values:
            return _tables.values_table(self, round, chunk)
        return _tables.terms_table(self, round, chunk)

    def state(self, round):
        """Return a text table of whose data each chunk holds on each rank, in the notation of `table`.

        Parameters
        ----------
        round
            The round after which to look, counted from 0, or -1 for the start.
        """
        return _tables.state_table(self, round)

    def owner(self, chunk):
        """Return the rank that first holds the complete chunk, or None. Raises `BadInput` for an unknown chunk."""
        chunk = self._check_chunk(chunk)
        self.need_provenance()
        everybody = tuple(range(self.ranks))
        if self.ranks == 1:
            return 0
        for event, changes in zip(self.events, self._effects, strict=True):
            if event.kind == "recv" and (chunk, everybody) in [(c, tuple(sorted(t))) for c, t in changes]:
                if self._has_unknown and (chunk, everybody) in zip(event.chunks, event.terms):
                    return None  # a copy, from a rank whose sum did not show
                return event.rank
        self.need_whole()
        return None

    def order(self, chunk, rank=None):
        """Return the order in which a chunk was summed, as a parenthesized expression.

        '((2 + 3) + 0) + 1' means that rank 2 sent its data to rank 3, which added its own, and so on. The result is
        'not known' if the trace does not determine it.

        Parameters
        ----------
        chunk
            The number of the chunk.
        rank
            The rank whose final copy to describe. By default, the chunk's `owner`.
        """
        chunk = self._check_chunk(chunk)
        self.need_provenance()
        self.need_whole()
        rank = self._check_rank(rank) if rank is not None else self.owner(chunk)
        return order.sums(self._programs, [chunk])[chunk][0 if rank is None else rank]

    def to_dict(self):
        """Return the trace as the plain data that `save` writes."""
        from . import _saved_numbers, saved, saved_calls  # the file format loads only when it is needed

        need_memory(self._totals.events, DICT_BYTES, "converting the trace")
        return {
            "version": saved.VERSION,
            "algorithm": self.algorithm,
            "op": self.op,
            "ranks": self.ranks,
            "nchunks": self.nchunks,
            "rounds": self.rounds,
            "programs": [
                [[list(event), [[chunk, list(terms or ())] for chunk, terms in changes]] for event, changes in program]
                for program in self._with_progress(self._programs, "converting the trace", "ranks")
            ],
            **({"unknown": saved.unknown_changes(self._programs)} if self._has_unknown else {}),
            "values": self.values,
            "source": self.source,
            "failure": self.failure,
            **({"wrong": self._wrong} if self._wrong else {}),
            **self._assessment.to_data(),
            "clock": self.clock,
            "missing": self.missing,
            "clock_error": self.clock_error,
            **({} if self.schedules is None else {"calls": saved_calls.to_data(self)}),
            **({} if self._recorded is None else {"numbers": _saved_numbers.to_data(self._recorded.numbers)}),
        }

    @classmethod
    def from_dict(cls, data):
        """Build a trace from the result of `to_dict`. Raises `BadInput` if the data is not a valid trace."""
        from . import _saved_numbers, saved, saved_calls

        fields = saved.fields(data)
        if data.get("calls") is not None:
            saved_calls.restore_sites(fields["programs"], data["calls"])
        trace = cls(**fields)
        trace._wrong = str(data.get("wrong") or "")
        trace._assessment = Assessment.from_data(data)
        if data.get("calls") is not None:
            saved_calls.attach(trace, data["calls"])
        if data.get("numbers") is not None:
            numbers = _saved_numbers.from_data(data["numbers"], trace._programs, trace.nchunks)
            trace._attach(numbers, len(numbers.ranks))
        return trace

    def save(self, path):
        """Write the trace as JSON; `rl.load(path)` reads it."""
        from . import saved

        need_memory(self._totals.events, SAVED_BYTES, "saving the trace")
        saved.write(path, self.to_dict())

    def to_perfetto(self, path):
        """Write the trace for ui.perfetto.dev or chrome://tracing: every rank on one clock, an arrow per message."""
        from . import saved
        from .perfetto import trace_events

        need_memory(self._totals.events, PERFETTO_BYTES, "writing the trace for Perfetto")
        saved.write(path, trace_events(self))

    def need_provenance(self):
        """Raise `BadInput` unless it is known which ranks' data each message carries."""
        if not self.provenance:
            raise BadInput(
                "this trace does not know whose terms its messages carry",
                "the probe covers all-reduces of up to 64 ranks that make the same calls for any data, and send whole "
                "chunks; for one that halves them, say so: my_ring.pieces = 2",
            )

    def _check_chunk(self, chunk):
        return self._check("chunk", chunk, self.nchunks)

    def _check_rank(self, rank):
        return self._check("rank", rank, self.ranks)

    def _check(self, what, number, end, first=0):
        """A number of something in this run as an int, or BadInput that says which there are."""
        found = validate.as_count(number)
        if found is None or not first <= found < max(end, first + 1):
            text = f"{what} {validate.shown(number)} is not in this run"
            raise BadInput(text, f"{what}s are {first} to {end - 1}" if end > first else f"it has no {what}s")
        return found


def trace_of(thing, who="rl.show"):
    """The trace of a run, of an error that a run ended in, or the trace itself; `who` needs it."""
    trace = getattr(thing, "trace", thing)
    if trace is None:
        raise BadInput(
            f"this {type(thing).__name__} has no run to show",
            "its ranks left no record: it ended before they began, or they were one process (wire='virtual')",
        )
    if not isinstance(trace, Trace):
        raise BadInput(f"{who} needs a run or a trace, not {type(thing).__name__}", "give it what rl.run returned")
    return trace


def run_of(thing, who="this"):
    """A run with its outputs, as `rl.run` returns it; `who` needs it."""
    if not hasattr(thing, "outputs") or not isinstance(getattr(thing, "trace", None), Trace):
        raise BadInput(f"{who} needs a run, not {type(thing).__name__}", "give it what rl.run returned")
    return thing


def load(path):
    """Read a trace written by `trace.save(path)`. Raises `BadInput` if the file is not a valid trace."""
    from . import saved

    return Trace.from_dict(saved.read(path))
