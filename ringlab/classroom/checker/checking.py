"""`rl.check`: a learner's all-reduce, judged on marks and then on real processes."""

import functools
import inspect
import os
import time
from typing import TYPE_CHECKING, cast

from ...interop.homework.unsupported import NeedsTopLevel
from ...ranks.reduction import check_op
from ...ranks.serialization.shipping import ship
from ...ranks.supervision.reports import Story
from ...runs.arguments import builtin_name, check_options, resolve
from ...runs.foreign_code import adapter_advice
from ...runs.probe import probe_in_worker
from ...runs.tracer import trace_provenance
from ...runs.warm import single_world
from ...trace import source
from ...trace.traits import traits_of
from ...utils import validate
from ...utils.entry_point import door
from ...verdicts import BadInput, RankExited, RankKilled, RinglabError
from ..feedback.rerun import capturing_prints
from ..harness.failure import line_of
from ..harness.hint_requests import remembered
from . import efficiency, numeric_runs, progress_credit
from .compressors import check_pair
from .diagnosis import diagnose
from .experiments import CARDS, check_experiment
from .finding import Finding
from .global_rank import global_rank_note
from .hint_texts import FAMILIES, REQUESTS
from .observed_steps import Seen
from .round_numbers import with_report_rounds
from .unfinished_runs import ignored_return, line_in_own_file, not_checked, own_frames, without_result
from .verdict_text import tell

if TYPE_CHECKING:
    from ...interop.homework.adapter import Adapter

WHATS = ("allreduce", "mean", "reduce_scatter", "all_gather")
REDUCTIONS = ("allreduce", "reduce_scatter")  # the collectives that take an `op`
MAIN = 4  # the number of ranks that is looked at first, as in the lessons
LAST = ("NOT_WRITTEN", "KILLED", "EXITED", "STALL")  # after these no other number of ranks is tried
POST_FIRST = "Start a non-blocking send, then receive, and then wait for the send. Blocking sends would deadlock too."


@door
def check(
    f,
    ranks=(1, 2, 3, 4, 5, 8),
    what="allreduce",
    at_most=None,
    wire="pipe",
    shift=0,
    timeout=5.0,
    same_bits=False,
    seed=None,
    confirm=None,
    op="sum",
):
    """Test a collective and report where it first goes wrong.

    The function runs only on ranks: first on symbolic data that shows whose input went where, then on real
    processes with numbers and several buffer sizes. If it fails, that case is repeated on readable numbers, to show
    your code with its values round by round. What the function prints is shown too, labelled by rank.

    Parameters
    ----------
    f
        A function `f(chunks, rank, send, recv)`, which may come from a notebook cell, or a name in `rl.ALGORITHMS`.
        It can also be a pair `(compress, decompress)`, or an experiment of lesson 16 (a function without arguments).
    ranks
        The numbers of ranks to try.
    what
        "allreduce", "mean", "reduce_scatter" (any one-to-one assignment of chunks to ranks passes) or "all_gather".
        For an experiment, the claim that it tests.
    at_most
        A limit on communication: the name of an algorithm, such as "ring", whose busiest rank sets the limit on bytes,
        or a dict of "bytes" (per rank and direction, in buffer sizes), "rounds" and "messages" (per rank). For a
        compressor, `{"bytes": 0.25}` allows a quarter of the uncompressed size.
    wire
        The transport for the runs with numbers.
    shift
        In an all-gather, rank r starts with the complete chunk r + 1 - shift.
    timeout
        Seconds that a rank may go without sending or receiving. It also sets each run's deadline, as in `rl.run`.
    same_bits
        Require bitwise identical results on all ranks. Otherwise a difference is only noted.
    seed
        Selects different test data, as used for grading. The values in the code are then not shown.
    confirm
        Whether a function from `rl.interop.from_torch` or `from_mpi4py` that passes is also run on real Gloo or MPI.
        By default it is, unless the environment variable RINGLAB_CONFIRM is "off", as it is during grading.
    op
        The reduction, as in `rl.run`: "sum", "max", "min" or "mean". With "max" and "min", `+` on chunks performs that
        operation, and homework with a parameter `op` receives it. With "mean", ringlab divides the function's sum;
        to check a function that divides by itself, use `what="mean"`.

    Returns
    -------
    Verdict
        True if the function passed. `rl.show(verdict)` replays the run up to the first mistake.

    Raises
    ------
    BadInput
        If an argument is invalid or `f` cannot be sent to the ranks.

    Examples
    --------
    ::

        print(rl.check(rl.ring_allreduce, at_most="ring"))
    """
    if check_op(op) != "sum" and validate.choice("what", what, (*WHATS, *CARDS)) not in (*REDUCTIONS, op):
        raise BadInput(f"op={op!r} does not go with what={validate.shown(what)}", "leave one of them out")
    if isinstance(what, str) and what in CARDS:
        verdict = check_experiment(f, what, timeout := check_options(wire, timeout))
        if verdict:
            progress_credit.record(verdict.name, verdict, timeout, verdict.name == what)
        return verdict
    if isinstance(f, (tuple, list)):
        asked = {"ranks": ranks, "what": what, "wire": wire, "shift": shift, "same_bits": same_bits, "op": op}
        for name, value in asked.items():
            if validate.shown(value) != validate.shown(inspect.signature(check).parameters[name].default):
                raise BadInput(f"{name}={validate.shown(value)} does not go with a pair", "leave it out")
        verdict = check_pair(f, at_most, timeout := check_options(wire, timeout), seed)
        if source.name_of(f[0]) == progress_credit.COMPRESSOR and at_most:
            progress_credit.record(
                progress_credit.COMPRESSOR, verdict, timeout, at_most["bytes"] <= progress_credit.COMPRESSED_SHARE
            )
        return verdict
    function, sizes = resolve(f, plain=False), _sizes(ranks)  # what a generator gives is judged
    validate.choice("what", what, (*WHATS, *CARDS))
    traits = traits_of(function)
    timeout = check_options(wire, timeout) + traits.startup_seconds
    shift = validate.whole("shift", shift, None)
    at_most = builtin_name(at_most) or at_most
    efficiency.check_at_most(at_most)
    confirm = os.environ.get("RINGLAB_CONFIRM") != "off" if confirm is None else validate.truth("confirm", confirm)
    seed = None if seed is None else validate.whole("seed", seed, 0)
    if traits.adapted:
        adapter = cast("Adapter", traits.function)
        function = adapter.reducing(op) if op in numeric_runs.EXTREMES else adapter
    judged = Check(function, sizes, what, shift, at_most, same_bits, seed, op)
    with single_world().keeping():
        judged.judge(wire, timeout)
        judged.assumption = _assumption(judged, wire, timeout)
        if confirm and not judged.wrong and judged.is_homework:
            judged.confirm(timeout - traits.startup_seconds)
        verdict = remembered(tell(judged, record=seed is None))
    timeout -= traits.startup_seconds
    if verdict.family != "not_checked":
        progress_credit.record(verdict.name, verdict, timeout, _as_in_lesson(judged, wire))
    return verdict


def _as_in_lesson(judged, wire):
    """Whether the check in the lesson that asks for this function would end as this one did."""
    if judged.name not in progress_credit.ALLREDUCES or (judged.what, judged.op) != ("allreduce", "sum"):
        return False
    sizes, at_most = progress_credit.ALLREDUCES[judged.name]
    if judged.wrong:
        return True
    return wire != "virtual" and not any(ranks not in judged.grades or judged.over(ranks, at_most) for ranks in sizes)


def _assumption(judged, wire, timeout):
    """For adapted homework that fails, what its assignment may have allowed and would make it pass; else ''."""
    wrong = [(ranks, found) for ranks, found in judged.findings.items() if found and ranks > 1]
    if wrong and judged.op == "mean" and wrong[0][1].family == "mean_not_sum":
        return 'op="mean" divides the sum for it, as in rl.run; if it is to divide by itself, use what="mean"'
    if not wrong or not judged.is_homework or wrong[0][1].verdict in (*LAST, "OVER_BOUND"):
        return ""
    if wrong[0][1].family in ("not_checked", *REQUESTS):
        return ""
    if note := global_rank_note(judged.function.function):
        return note
    mean = 'computes the mean; if that is the task, use what="mean" (--what mean)'
    if wrong[0][1].family == "mean_not_sum":
        return f"it {mean}"
    sizes = sorted({wrong[0][0], wrong[-1][0]})  # enough for a note, and a failing check stays quick
    for function, words in judged.function.narrower():
        for what in (judged.what, "mean"):
            other = Check(function, sizes, what, judged.shift, seed=judged.seed, op=judged.op)
            other.judge(wire, timeout)
            if not other.wrong:
                return f"it works if the length is {words}" + f". It also {mean}" * (what != judged.what)
            if not any(found and found.family == "mean_not_sum" for found in other.findings.values()):
                break
    is_unexplained = wrong[0][1].verdict == "WRONG_RESULT" and wrong[0][1].family != "no_result"
    ignored = is_unexplained and ignored_return(judged.seen[wrong[0][0]])
    return f"it returns {ignored}" if ignored else ""


def _sizes(ranks):
    """The numbers of ranks in the order in which they are looked at."""
    numbers = [ranks] if not hasattr(ranks, "__iter__") else validate.several("ranks", ranks, "numbers of ranks")
    numbers = sorted({validate.ranks(number) for number in numbers})
    main = MAIN if MAIN in numbers else numbers[-1]
    return [main, *(number for number in numbers if number != main)]


class Check:
    """One judgement as data: what was seen, and what was found, at each number of ranks.

    sizes: the numbers of ranks, the main one first.  seen: dict to Seen.  findings: dict to a Finding or None (right),
    for the numbers that were tried.  drifting: dict to the Finding of ranks that are right and differ in their last
    bits, when that is allowed.  marked: the numbers at which the marks came out right.  grades: dict to Grade, when all
    is right.  pattern: what the wrong numbers have in common, in words.  seconds: how long it took.  real: what the
    real library said of adapted homework, if it was asked.
    """

    def __init__(self, function, sizes, what="allreduce", shift=0, at_most=None, same_bits=False, seed=None, op="sum"):
        self.function, self.sizes, self.what, self.shift, self.at_most = function, sizes, what, shift, at_most
        self.name = source.name_of(function)
        self.traits = traits_of(function)
        self.is_homework = self.traits.adapted
        self.same_bits, self.drifting, self.seed, self.op = same_bits, {}, seed, op
        self.seen, self.findings, self.marked, self.grades = {}, {}, set(), {}
        self._traced = {}  # as `seen`, but with the trace's rounds, which are the ones that a cost counts
        self.excess = {}  # by number of ranks, the Finding of a right result that is over the limit
        self.pattern = self.assumption = ""
        self.seconds, self.real = 0.0, None
        self.timeout, self.printed = 5.0, ""

    @property
    def wrong(self):
        """Whether something was found."""
        return any(self.findings.values())

    def judge(self, wire="pipe", timeout=5.0):
        """Find what is wrong: in its signature, on marks, with numbers, in its requests, in its costs; stop there."""
        start = time.monotonic()
        found = signature_finding(self.function, self.name)
        if found is not None:
            self.findings[self.sizes[0]] = found
        with capturing_prints() as printed:
            for stage in (self._on_marks, self._with_numbers, self._check_requests, self._grade):
                if not self.wrong:
                    stage(wire, timeout)
            self._look_for_a_race(timeout)
            if self.op in numeric_runs.EXTREMES and self.wrong and not self.grades:
                self._try_the_others(wire, timeout)
            known = {ranks: one for ranks, one in self.findings.items() if not one or one.family != "not_checked"}
            if any(known.values()):  # it is wrong, whatever else could not run
                self.findings = known
            if self.at_most is not None and not self.grades:
                self._find_excess(wire, timeout)
        self.timeout, self.printed = timeout, printed.getvalue()
        self.seconds = time.monotonic() - start

    def confirm(self, timeout):
        """Let the real library judge homework that has passed."""
        start = time.monotonic()
        real = self.real = self.function.confirm(self.sizes, self.what, timeout)
        if report := real.report:
            place = {"file": report.file, "line": report.line, "where": f"Look at the calls of rank {report.rank}."}
            size = f"{report.length} elements"
            self.findings = {
                real.ranks: Finding(real.verdict, "real_library", real.text, report.rank, size=size, **place)
            }
            self.grades = {}
        self.seconds += time.monotonic() - start

    def _on_marks(self, wire, timeout):
        shipped = ship(self.function)
        with single_world().keeping():
            for ranks in self.sizes:
                found = self.findings[ranks] = self.look(shipped, ranks, timeout)
                if found is None:
                    self.marked.add(ranks)
                elif found.verdict in LAST or found.family == "not_checked":
                    return
                elif found.family == "floor":  # marks are 0 and 1: numbers tell rounding down from zeros
                    computed = self._compute(ranks, wire, timeout)
                    self.findings[ranks] = computed if computed and computed.family != "only_here" else found
            self.pattern = self._pattern(shipped, timeout)

    def look(self, shipped, ranks, timeout):
        """The Finding on marks with `ranks` ranks, or None."""
        seen = observe_on_a_rank(shipped, ranks, timeout)
        if isinstance(seen, Finding):
            return seen
        self._traced[ranks] = seen
        seen = self.seen[ranks] = with_report_rounds(seen)
        limits = self.at_most if isinstance(self.at_most, dict) else None
        told = any(found and size > 1 for size, found in self.findings.items())
        found = diagnose(seen, self.what, self.shift, limits, self.op not in numeric_runs.EXTREMES, brief=told)
        if found and found.family == "nobody_sends" and self.is_homework:
            return found._replace(advice=(FAMILIES[found.family][0], POST_FIRST))
        if found and found.verdict == "WRONG_RESULT" and self.is_homework:
            return without_result(seen, found, self.function.homework.caveat())
        return found

    def _pattern(self, shipped, timeout):
        """'odd numbers' or 'numbers that are not powers of two', when it is those that go wrong; else ''."""
        wrong = {ranks for ranks in self.sizes if self.findings[ranks] is not None}
        right = {ranks for ranks in self.sizes if ranks > 1} - wrong
        if len(wrong) < 2 or not right or not all(ranks % 2 for ranks in wrong) or any(ranks % 2 for ranks in right):
            return ""
        six = self.findings[6] if 6 in self.findings else None if 1 in wrong else self.look(shipped, 6, timeout)
        return "odd numbers" if six is None else "numbers that are not powers of two"

    def _with_numbers(self, wire, timeout):
        """A run that does not end is the last one: its ranks are gone."""
        self.findings = {}
        for ranks in self.sizes:
            found = self.findings[ranks] = self._compute(ranks, wire, timeout)
            if found is not None and found.verdict != "WRONG_RESULT":
                return

    def _compute(self, ranks, wire, timeout):
        found = numeric_runs.judge(
            self.function, self.seen[ranks], self.what, self.shift, wire, timeout, self.seed, self.op
        )
        if found is not None and found.family == "bits" and not self.same_bits:
            self.drifting[ranks] = found
            return None
        return found

    def _check_requests(self, wire, timeout):
        for ranks in self.sizes:
            self.findings[ranks] = self._request_fault(ranks, timeout)

    def _request_fault(self, ranks, timeout):
        if not self.is_homework:
            return None
        from . import unfinished_requests  # other checks need not import the adapters

        return unfinished_requests.judge(self.function, ranks, self.what, self.shift, self.op, timeout)

    def _look_for_a_race(self, timeout):
        """If the wrong result that will be reported is right when messages arrive early, report that cause instead."""
        ranks = next((ranks for ranks in self.sizes if ranks > 1 and self.findings.get(ranks)), None)
        if ranks is None or ranks in self.marked or self.findings[ranks].verdict != "WRONG_RESULT":
            return
        found = self._request_fault(ranks, timeout) if self.findings[ranks].family != "unfinished_send" else None
        if found and found.family == "pending_receive":
            self.findings[ranks] = found

    def _try_the_others(self, wire, timeout):
        """A maximum's credit is the share of rank counts that pass, so one mistake must not hide another there."""
        for ranks in sorted(self.marked):
            if any(found and found.verdict in LAST for found in self.findings.values()):
                return
            if not self.findings.get(ranks):
                self.findings[ranks] = self._compute(ranks, wire, timeout) or self._request_fault(ranks, timeout)

    def _grade(self, wire, timeout):
        self.seen = self._traced  # the result is right, so any report is about its cost
        self.grades = {ranks: self._cost(ranks, wire, timeout) for ranks in sorted(self.sizes)}
        for ranks in self.sizes if self.at_most is not None else ():
            self.findings[ranks] = self.over(ranks, self.at_most)

    def _cost(self, ranks, wire, timeout):
        graded = efficiency.grade(self._traced[ranks], self.what)
        if not graded.best and efficiency.has_labels(self.seen[ranks]) and not self.traits.scalar_chunks:
            return efficiency.without_labels(
                graded, numeric_runs.traffic(self.function, self.seen[ranks], wire, timeout)
            )
        return graded

    def _find_excess(self, wire, timeout):
        """Of a function that is wrong with some numbers of ranks, apply the limit to the others."""
        others = [ranks for ranks, found in self.findings.items() if found is None]
        if max(others, default=0) <= 2:  # the report does not list these
            return
        for ranks in others:
            if found := self.over(ranks, self.at_most, self._cost(ranks, wire, timeout)):
                self.excess[ranks] = found

    def over(self, ranks, at_most, graded=None):
        """The Finding of a correct function that exceeds this limit with `ranks` ranks, or None."""
        model = _grade_of(resolve(at_most), ranks) if isinstance(at_most, str) else None
        return efficiency.over(graded or self.grades[ranks], at_most, self.what, model)


@functools.cache
def _grade_of(algorithm, ranks):
    return efficiency.grade(Seen(trace_provenance(algorithm, ranks, diagnose=True)))


def observe_on_a_rank(shipped, ranks, timeout):
    """The Seen of a function at `ranks` ranks, or the Finding when its process did not come back."""
    limits = validate.Limits.of(timeout)
    try:
        return Seen(probe_in_worker(shipped, ranks, limits, _Rounds(), diagnose=True))
    except (RankKilled, RankExited) as error:
        family = "killed" if isinstance(error, RankKilled) else "exited"
        return _lost(error, family, error.lines[0])
    except RinglabError as error:
        if error.verdict != "STALL":
            raise
        frames = own_frames(error.frames)
        if frames and frames[0][2] == "<module>":
            text = "the top level of the file takes too long, so the function never starts"
            return not_checked(NeedsTopLevel.__name__, text, error.rank, line_in_own_file(frames))
        text = f"rank {error.rank} stopped making progress {_since(error.round)}"
        if error.rank is None:  # all are at it
            text = f"it did not finish within {limits.whole:g} s on simulated ranks, which take turns"
        return _lost(error, "stalled", text, line=_line_of_stall(error))


def _lost(error, family, text, line=0):
    where = f"Rank {error.rank} stopped {_since(error.round)}." if error.rank is not None else "Look at its loops."
    last = error.round and error.round - 1
    return Finding(error.verdict, family, text, error.rank, last, line=line, where=where)


def _since(rounds):
    """Where a rank was that had finished so many rounds. Nobody knows whether another would have followed."""
    return f"after round {rounds - 1}" if rounds else "in round 0"


class _Rounds(Story):
    """The story of a judged run: its record counts rounds and not events, so a lost rank's place is what it says."""

    def __init__(self):
        super().__init__(None)
        self.name = "judging"  # what a bar says when it takes long

    def round(self, rank, events):
        """The round that the record holds."""
        return events

    def moment(self, rank, events):
        """' after round 1'."""
        return f" {_since(events)}"


def _line_of_stall(error):
    """The line of the learner's code at which a stalled rank was found; 0 when nobody knows."""
    if error.rank is None and not error.frames:  # it goes on sending, so the line of its last message is in the loop
        return int(line_of(error))
    return line_in_own_file(own_frames(error.frames))


def signature_finding(function, name):
    """The Finding of a function that cannot be called with the four things, or None."""
    if advice := adapter_advice(function):
        return Finding("EXCEPTION", "adapter", advice, where="Look at how the function is passed to the check.")
    try:
        signature = source.signature_of(function)
    except (TypeError, ValueError):
        return None
    try:
        signature.bind(None, None, None, None)
    except TypeError:
        takes = f"({', '.join(signature.parameters)})"
        return Finding(
            "EXCEPTION",
            "signature",
            f"{name} takes {takes}; it is called with (chunks, rank, send, recv)",
            where="Look at the first line, the one with def.",
            fill={"name": name},
        )
    return None
