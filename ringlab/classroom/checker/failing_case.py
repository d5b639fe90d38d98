"""The failing case of `rl.check` as data for `explain`: small inputs on which it fails alike, and its wrong step."""

import functools
import itertools
import re
from dataclasses import replace
from typing import Any

import numpy as np

from ...algorithms.chunks import Chunks
from ...runs.simulate import simulate
from ...runs.tracer import most_events
from ...trace._values import kind_of, shown, snapshot
from ...utils.wording import plural
from ...wires._keywords import with_keywords
from ...wires._payload import without_envelope
from ...wires.network import ROUNDS
from ..feedback import recorder, waits
from ..feedback.example import NO_RESULT, Example, Words, literal
from ..feedback.execution import Execution, Rank, Step
from ..feedback.explain import Attempt
from ..feedback.phrases import in_a_list
from ..feedback.report import Lead
from ..feedback.rerun import Repeat, repeat
from ..feedback.step_notes import Account
from ..feedback.table import Style, Table
from . import numeric_runs, wrong_chunks, wrong_steps
from .finding import Finding
from .observed_steps import ELEMENTS, Seen
from .recorded_messages import is_renumbered
from .result_findings import SCALED, plainly
from .ring_indices import wrong_modulus
from .unfinished_runs import round_of

MAX_DIGITS = 8  # with more ranks, the powers of ten are too long to read
WAIT = " Also check that you wait for each non-blocking receive before you read its buffer."
LEGEND = "An array whose elements are all equal is shown as one number."
ARRAY_IS_OPEN = re.compile(r"\[[^\[\]]*[\d.,] *$|[\])],$")  # ends among the elements, or before `shape=` or `dtype=`
ARRAY_CONTINUES = re.compile(r"(?P<rank>\[rank \d+\])  +(?P<text>(-?\d|shape=|dtype=).*)")


def lead_of(ranks: int, finding: Finding) -> str:
    """Return the start of a verdict's first line."""
    if finding.verdict == "OVER_BOUND":
        return Lead("correct, but over the limit: ", ": correct, but over the limit")
    case = f" with {plural(ranks, 'rank')}{f' and {finding.size}' * bool(finding.size)}"
    return Lead(f"not right yet,{case}: ", case)


def prints_of(judged: Any) -> str:
    """Return what a function that has passed prints on readable numbers, and what it has printed only in other runs."""
    ranks, words = judged.sizes[0], functools.partial(re.sub, r"dtype=\w+|\], shape=|e[+-]|[\W\d]", "")
    case = (judged.function, _inputs(judged, ranks, np.ones(ELEMENTS * ranks)), judged.op)
    readable = repeat(_job, case, ranks, timeout=judged.timeout, endless=False).printed.splitlines()
    known = set(map(words, [*readable, *_unwrapped(readable)]))
    others = dict.fromkeys(_unwrapped(judged.printed.splitlines()))
    return "\n".join([*readable, *(line for line in others if words(line) not in known)])


def _unwrapped(printed: list[str]) -> list[str]:
    """Join the lines of each array that NumPy or PyTorch has wrapped."""
    lines = printed[:1]
    for line in printed[1:]:
        continuation = ARRAY_CONTINUES.fullmatch(line)
        if continuation and lines[-1].startswith(continuation["rank"]) and ARRAY_IS_OPEN.search(lines[-1]):
            lines[-1] += " " + continuation["text"]
        else:
            lines.append(line)
    return lines


class FailingCase:
    """`finding` is the one that the report is about: that of the smallest inputs that fail, once they have run."""

    def __init__(self, judged: Any, ranks: int, finding: Finding) -> None:
        self.judged, self.ranks, self.finding, self.seen = judged, ranks, finding, judged.seen.get(ranks)
        self.plain = not judged.is_homework  # which has neither `chunks` nor our `send` and `recv`
        self.reminder = ""  # follows the last hint
        lengths = [ranks] if judged.traits.scalar_chunks else [ELEMENTS * ranks, ranks**3]
        if finding.buffers is None:  # equal chunks read best, but can hide a mix-up
            patterns = [one for n in lengths for one in (np.ones(n), np.arange(n) * ranks // n + 1)]
            patterns.append(np.arange(1, lengths[0] + 1))  # for a mix-up within a chunk
        else:
            counts = np.arange(length if (length := finding.buffers[0].size) < 100 else lengths[0]) + 1.0
            patterns = [counts, np.full_like(counts, 1.5), counts + 0.1, -counts]
        self.inputs = [_inputs(judged, ranks, one) for one in patterns] + ([finding.buffers] if finding.buffers else [])

    @property
    def _rank(self) -> int:
        return int(self.finding.step.rank if self.finding.step else self.finding.rank or 0)

    def attempt(self, lines: list[str]) -> Attempt:
        judged, finding, round = self.judged, self.finding, (self.finding.step or self.finding).round
        style = Style(label=self.label, show=_brief) if self.plain else Style(label=self.label)
        if self.seen:
            style = replace(style, last_round=functools.partial(round_of, self.seen))
        return Attempt(
            _job,
            [(judged.function, buffers, judged.op) for buffers in self.inputs],
            self.ranks,
            judged.timeout,
            verdict=finding.verdict,
            exception=finding.exception,
            returned_none=finding.fill.get("returned") == "None",
            rank=self._rank,
            locate=self._locate,
            needs=range(4 * self.plain),
            confirm=self._confirm,
            example=self._example(self.inputs[0], finding, None) if finding.buffers is None else None,
            unit="round",
            style=replace(style, in_wrong_round=lambda step: self.label([step]) == f"round {round}"),
            legend=LEGEND * self.plain,
            lines=lines,
            lead=lead_of(self.ranks, finding),
        )

    def label(self, steps: list[Step]) -> str:
        """Name a column after the round of its first message; "" if it has no one round."""
        whole = any(not step.all_loops and sum(note["kind"] == "send" for note in step.notes) > 1 for step in steps)
        events = [(step.rank, note["event"]) for step in steps for note in step.notes if "event" in note]
        programs = self.seen.programs if self.seen and not whole else None
        rounds = [programs[rank][event].round for rank, event in events if programs and event < len(programs[rank])]
        return f"round {rounds[0]}" if rounds else ""

    def as_shown(self, table: Table) -> Finding:
        """Return the finding with hints that name no round if the table marks another, or shows only others."""
        finding, round = self.finding, (self.finding.step or self.finding).round
        if round is None or finding.verdict == "STALL":
            return finding
        shown = [column.label for column in table.columns if column.label.startswith("round")]
        marked = [column.label for column in table.columns if column.wrong and column.label in shown]
        if finding.exception and self.seen and round_of(self.seen, self._rank) == round + 1:  # it may have begun
            if marked == [f"round {round + 1}"]:
                return finding._replace(round=round + 1, where=f"Rank {self._rank} stops in round {round + 1}.")
            if not marked and round + 1 < self.seen.rounds:
                return finding._replace(round=None, where=f"Look at rank {self._rank}.")
        if not shown or f"round {round}" in (marked or shown):
            return finding
        round = finding.round if self.plain and finding.step else None  # exact, even if its cause is elsewhere
        where = finding.where if finding.size else f"Look at rank {self._rank}."
        line = 0 if finding.verdict == "WRONG_RESULT" else finding.line  # the step's line may be correct
        return finding._replace(round=round, where=where, step=None, line=line)

    def _confirm(self, number: int, again: Repeat) -> dict[str, Any] | None:
        finding, buffers, results, fields = self.finding, self.inputs[number], again.value, {}
        if finding.verdict == "WRONG_RESULT" and self.seen and (steps := again.execution and again.execution.steps):
            names = {getattr(node, "attr", getattr(node, "id", "")) for one in steps for node in one.parts}
            chunks = [part for mine in self.seen.final for part in mine or [None]]  # garbage is None, or many chunks
            has_all = all(part and len(part) == 1 and len(set(part[0][1])) == self.ranks for part in chunks)
            self.reminder = WAIT if names & {"irecv", "Irecv"} and not has_all else ""
        for rank in again.execution.ranks.values() if again.execution and self.seen and not finding.buffers else ():
            made = [(note["kind"], note["peer"]) for _, note in rank.events("send", "recv") if "value" in note]
            judged = [(step.kind, step.peer) for step in self.seen.programs[rank.number]]
            if finding.verdict not in ("EXCEPTION", "STALL") and made != judged[: len(made) if rank.end else None]:
                return None
        if finding.verdict == "WRONG_RESULT" and self.judged.is_homework and not results:
            return None  # the stand-in has found a race after the last step, which no table can show
        wrong = finding
        if finding.verdict == "WRONG_RESULT" and results and all(isinstance(one, np.ndarray) for one in results):
            case = numeric_runs.Case(buffers, bool(np.any(buffers[0] % 1)), self.judged.op)
            wrong = numeric_runs.judge_case(case, results, self.judged.what, self.judged.shift, self._owners())
            if wrong is None or wrong.family == "bits" != finding.family:
                return None
            if finding.buffers:
                self.finding = wrong._replace(buffers=buffers)
                fields = {"lines": [wrong.text], "lead": lead_of(self.ranks, wrong), "rank": wrong.rank}
            elif finding.family in SCALED and self.seen and not _is_multiple(results[0], buffers, self.seen):
                self.finding = plainly(finding, self.judged.what)
                fields = {"lines": [self.finding.text]}
        elif finding.buffers and buffers[0].size != finding.buffers[0].size:
            return None
        return fields | {"example": self._example(buffers, wrong, results)}

    def _owners(self) -> dict[int, int]:
        found = self.seen and self.judged.what == "reduce_scatter" and wrong_chunks.ownership(self.seen)
        return found or {rank: (rank + 1) % self.ranks for rank in range(self.ranks)}

    def _example(self, buffers: list[Any], wrong: Finding, results: Any) -> Example:
        judged, rank, starts = self.judged, wrong.rank or 0, [_by_chunk(one, self.ranks) for one in buffers]
        given = "the chunks " + in_a_list((f"`{literal(one)}`" for one in starts), MAX_DIGITS)
        if all(np.ptp(one) == 0 for one in buffers):
            given = in_a_list((literal(one[0]) for one in buffers), MAX_DIGITS)
            given += " in a single element" if buffers[0].size == 1 else f" in each of {buffers[0].size} elements"
        call = f"`{judged.name}` on {plural(self.ranks, 'rank')}, starting with {given}"
        if wrong.verdict == "OVER_BOUND":
            limits = judged.at_most
            limit = (
                f"what `{limits}` costs"
                if isinstance(limits, str)
                else in_a_list(f"{v} {k.replace('bytes', 'S')}" for k, v in limits.items())
            )
            return Example(f"{call} (S bytes)", Words(f"at most {limit}"), Words(wrong.text), "cost")
        if wrong.verdict == "UNREAD" and self.seen and not wrong.buffers:
            return Example(call, 0, sum(self.seen.unread.values()), "number of messages that no rank receives")
        right = numeric_runs.reference(numeric_runs.Case(buffers, op=judged.op), judged.what, judged.shift)[0]
        if results and isinstance(mine := results[self._rank], np.ndarray):  # the rank of the table, if wrong
            rank = rank if mine.shape == right.shape and np.allclose(mine, right) else self._rank
        expected: Any = _by_chunk(right, self.ranks)
        actual = results[rank] if results else NO_RESULT
        if isinstance(actual, dict):
            actual = Words(f"something other than the chunks ({actual['returned']})")
        elif results and actual.size != right.size:
            expected = right
        elif results:
            actual = _by_chunk(actual, self.ranks)
            if type(actual[0]) is not type(expected[0]):
                expected, actual = (list(Chunks(one, self.ranks)) for one in (right, results[rank]))
        if judged.what == "reduce_scatter":
            expected = Words(f"all the chunks; one of them, a different one on each rank, as in `{literal(expected)}`")
        what = f"result on rank {rank}" + ", by chunk" * isinstance(expected, list)
        return Example(call, expected, actual, what, 4 * float(np.finfo(buffers[0].dtype).eps))

    def _locate(self, execution: Execution, rank: Rank) -> Account | None:
        seen, finding = self.seen, self.finding
        if (
            not self.plain
            or seen is None
            or finding.buffers
            or finding.verdict in ("EXCEPTION", "STALL", "NOT_WRITTEN")
        ):
            return None
        if finding.verdict == "DEADLOCK":
            found = waits.explain_receive(execution, rank, finding.text)
        elif finding.verdict == "UNREAD" and finding.result_only:
            found = wrong_steps.only_the_result(rank, finding)
        elif seen.unread and finding.family != "returned" and not finding.result_only:
            found = waits.explain_unread(execution, *next(iter(seen.unread)))
        else:
            found = wrong_steps.explain(execution, seen, finding, self.judged.what)
        if found is None:
            return None
        if all(len({step.peer for step in mine}) <= 2 for mine in seen.programs):
            found = wrong_modulus(found, self.ranks)
        name = [*rank.main.parameters, "chunks"][0]
        form = "original chunk {}" if is_renumbered(execution) else f"`{name}[{{}}]`"
        named = functools.partial(re.sub, r"`[^`]*`|\bc(\d+)\b", lambda one: form.format(one[1]) if one[1] else one[0])
        return replace(found, sentences=list(map(named, found.sentences)), has_symptom=True)


def _is_multiple(result: Any, buffers: list[Any], seen: Seen) -> bool:
    """Whether numbers are scaled as the marks were. On zeros and ones, adding 1 or squaring looks like a scaling."""
    scaled = seen.weights[0][0][0] * np.sum(buffers, axis=0)
    return result.shape == scaled.shape and bool(np.allclose(result, scaled))


def _inputs(judged: Any, ranks: int, pattern: Any) -> list[Any]:
    dtype = judged.traits.input_dtype or float
    return [(pattern * (10.0**rank if ranks <= MAX_DIGITS else rank + 1.0)).astype(dtype) for rank in range(ranks)]


def _by_chunk(flat: Any, ranks: int) -> list[Any]:
    """The chunks of a buffer, each as one number if the elements of each are equal."""
    chunks = [one.tolist() for one in Chunks(flat, ranks)]
    return [one[0] for one in chunks] if all(len(set(one)) == 1 for one in chunks) else chunks


def _brief(value: Any) -> str:
    """An array whose elements are all equal is shown as that number."""
    if kind_of(value) == "list" and value["len"] <= min(len(value["items"]), MAX_DIGITS):
        return f"[{', '.join(map(_brief, value['items']))}]"
    return shown(value["fill"] if kind_of(value) == "array" and "fill" in value else value)


def _job(watch: Any, function: Any, buffers: list[Any], op: str) -> Any:
    return simulate(functools.partial(_observed, function), [x.copy() for x in buffers], op, ROUNDS, watch=watch)[0]


def _observed(function: Any, chunks: Chunks, rank: int, send: Any, recv: Any) -> Any:
    """Call the function, and note its messages and the changes to its chunks on the lines that make them."""
    numbers, events, held = itertools.count(), itertools.count(), chunks._buffer.copy()
    before = Chunks(held, len(chunks))

    def changes() -> list[dict[str, Any]]:
        if held.tobytes() == chunks._buffer.tobytes():
            return []
        found = [
            {"kind": "change", "number": next(numbers), "slot": slot, "was": snapshot(was), "now": snapshot(now)}
            for slot, (was, now) in enumerate(zip(before, chunks._parts))
            if was.tobytes() != now.tobytes()
        ]
        held[:] = chunks._buffer
        return found

    def noted_send(x: Any, dst: int) -> None:
        send(x, dst)
        recorder.note("send", number=next(numbers), event=(event := next(events)), peer=dst, value=without_envelope(x))
        if event > most_events(len(chunks)):  # the judged run ended, but on these numbers a loop does not
            raise recorder.Stopped

    def noted_recv(src: int) -> Any:
        note = recorder.note("recv", number=next(numbers), peer=src)
        x = recv(src)
        note |= {"event": next(events), "value": snapshot(without_envelope(x))}
        return x

    recorder.observe(changes)
    return function(chunks, rank, *with_keywords(noted_send, noted_recv))
