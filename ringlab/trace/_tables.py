"""The text tables of a trace: `Trace.table` and `Trace.state`. `_value_table` writes the lines with numbers."""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any, Protocol

from ._assessment import Assessment
from ._memory import TABLE_BYTES, need_memory
from ._messages import MessageIndex, Program, Row, Totals, index_messages
from .events import Event, slots
from .spans import chunk_names

Terms = tuple[int, ...] | None
UNBROKEN = re.compile(r"(?<=  )\(.*\)|\S+e-\d\S*")  # a line wraps before a remark, and never inside an exponent
DIVIDED = "The outputs are the final sums divided by {}."
SAMPLED = "Only a sample of the values was recorded, so a rounding or an overflow elsewhere is not marked."


class Trace(Protocol):
    """What the tables read of a `trace.Trace`, which imports this module."""

    ranks: int
    rounds: int
    nchunks: int
    missing: int
    op: str
    failure: dict[str, Any] | None
    _programs: Sequence[Program]
    _recorded: Any
    _assessment: Assessment

    @property
    def lacks(self) -> str: ...
    @property
    def provenance(self) -> bool: ...
    @property
    def phase_names(self) -> dict[str, str]: ...
    @property
    def _totals(self) -> Totals: ...
    def name_of(self, chunk: int) -> str: ...
    def phase(self, round: int) -> str: ...
    def holds(self, round: int) -> Sequence[Sequence[Terms]]: ...
    def _rows_in(self, round: int) -> list[Row]: ...
    def _messages(self) -> MessageIndex: ...
    def _with_progress(self, items: range, what: str, unit: str) -> Iterable[int]: ...


class Table(str):
    """Text that a notebook displays as `print` would. In HTML, a wide grid scrolls, and a list of values wraps."""

    _key: str  # shown only in HTML
    _shortened: Callable[[], str] | None = None  # writes the text for HTML, if that differs

    def __new__(cls, text: str, key: str = "", shortened: Callable[[], str] | None = None) -> Table:
        _register_with_yaml()
        table = super().__new__(cls, text)
        table._key = key
        table._shortened = shortened
        return table

    def __getstate__(self) -> dict[str, str]:
        return {"_key": self._key}  # a pickle leaves the trace behind

    def _repr_pretty_(self, printer: Any, cycle: bool) -> None:
        printer.text(str(self))

    def _repr_html_(self) -> str:
        import html

        if self._shortened:
            text = html.escape(self._shortened())
            text = UNBROKEN.sub(r'<span style="display:inline-block">\g<0></span>', text)
            style = "white-space:pre-wrap;word-break:normal;margin:0;font-size:var(--jp-code-font-size,13px)"
            return f'<pre style="{style}">{text}</pre>'
        text = f'<pre tabindex="0" style="white-space:pre;overflow-x:auto;margin:0">{html.escape(self)}</pre>'
        if self._key:
            text += f"<p>{html.escape(self._key)} For the numbers, use <code>trace.table(values=True)</code>.</p>"
        return text


def terms_table(trace: Trace, round: int | None, chunk: int | None) -> Table:
    """Whose inputs each rank sends, gets and then holds, in one round or in each."""
    if round is not None:
        return Table(_round_of_terms(trace, round, chunk), terms_key(trace))
    need_memory(trace._totals.events, TABLE_BYTES, "a table of all rounds")
    rounds = trace._with_progress(range(trace.rounds), "writing the table", "rounds")
    if chunk is not None:
        rounds = index_messages(trace._programs, chunk).rounds
    paragraphs = [_round_of_terms(trace, one, chunk) for one in rounds] or [f"{trace!r}: nothing moved"]
    if trace.missing:
        paragraphs.append(f"This is {trace.lacks}.")
    return Table("\n\n".join(paragraphs), terms_key(trace))


def values_table(trace: Trace, round: int | None, chunk: int | None) -> Table:
    """A line with the recorded numbers for each message of one round or of all, followed by notes."""
    write = functools.partial(_values_text, trace, round, chunk)
    return Table(write(in_notebook=False), shortened=functools.partial(write, in_notebook=True))


def _values_text(trace: Trace, round: int | None, chunk: int | None, in_notebook: bool) -> str:
    from ._notebook_table import NotebookTable
    from ._value_table import ValueTable

    numbers = trace._recorded and trace._recorded.numbers
    pieces = trace.nchunks // max(1, trace.ranks)
    writer = NotebookTable if in_notebook else ValueTable
    table = writer(trace._programs, numbers, trace.op, pieces, functools.partial(_phase_name, trace))
    messages = trace._messages() if chunk is None else index_messages(trace._programs, chunk)
    paragraphs = table.paragraphs(messages, round) or [f"{trace!r}: nothing moved"]
    if numbers and numbers.sampled and trace._totals.events:
        paragraphs.append(SAMPLED)
    if round is None:
        paragraphs += _closing_notes(trace)
    elif in_notebook and trace.op == "mean" and not trace.failure:
        paragraphs.append(DIVIDED.format(trace.ranks))
    text = "\n\n".join(paragraphs)
    if in_notebook:
        text = text.replace("shortened for printing", "shortened")
    if in_notebook and chunk is not None:  # so that all rounds of eight ranks fit on one screen
        return text.replace("\n\nround", "\nround")
    return text


def state_table(trace: Trace, round: int) -> Table:
    """Whose inputs each chunk holds on each rank after a round."""
    held = trace.holds(round)
    head = f"after round {round}"
    if round < 0:
        head = "at the start"
    rows = {trace.name_of(chunk): [slots(mine[chunk], trace.ranks) for mine in held] for chunk in range(trace.nchunks)}
    return Table(_grid(head, trace.ranks, rows), terms_key(trace))


def terms_key(trace: Trace) -> str:
    """How to read the terms in `terms_table` and `state_table`."""
    if not (trace.provenance and trace._totals.events):
        return ""
    terms = "Each digit is a rank whose input the chunk contains, and each dot a rank that is missing."
    if trace.ranks > 8:
        terms = f'"2 of {trace.ranks}" counts the ranks whose inputs the chunk contains.'
    return (
        f"c0 is chunk 0. {terms}\n"
        '"*" marks a complete chunk, "r1x2" means that rank 1 is counted twice, and "?" is unknown.'
    )


def _closing_notes(trace: Trace) -> list[str]:
    notes = []
    if trace.missing:
        notes.append(f"This is {trace.lacks}.")
    if trace.failure:
        return [*notes, f"The run failed. {trace.failure['text']}"]
    if trace.op == "mean":
        notes.append(DIVIDED.format(trace.ranks))
    if note := trace._assessment.note(trace.op):
        notes.append(note)
    return notes


def _round_of_terms(trace: Trace, round: int, only: int | None) -> str:
    sends, gets, holds = ([""] * trace.ranks for _ in range(3))
    for event, changes in trace._rows_in(round):
        if only is not None and only not in event.chunks:
            continue
        row = gets
        if event.kind == "send":
            row = sends
        elif changes:
            holds[event.rank] = _parts(trace, [chunk for chunk, _ in changes], [terms for _, terms in changes])
        if row[event.rank]:
            row[event.rank] += "; "
        row[event.rank] += _message(trace, event)
    head, rows = f"round {round}", {"sends": sends, "gets": gets}
    if trace.provenance:
        phase = trace.phase(round)
        head += f", {trace.phase_names.get(phase, phase)}"
        rows["then holds"] = holds
    return _grid(head, trace.ranks, rows)


def _phase_name(trace: Trace, round: int) -> str:
    """The standard name of a round's phase, or "" if it has none."""
    if not trace.provenance:
        return ""
    phase = trace.phase(round)
    if phase == "mixed":
        return " and ".join(trace.phase_names.values())
    return trace.phase_names.get(phase, "")


def _message(trace: Trace, event: Event) -> str:
    if event.terms is None:
        return f"{event.nbytes} bytes"
    return _parts(trace, event.chunks, [terms or None for terms in event.terms])


def _parts(trace: Trace, chunks: Sequence[int], terms: Sequence[Terms]) -> str:
    """'c3 0··3', or 'c0-c3 01··' for several chunks with equal terms, or just their names."""
    if not len(chunks):
        return "nothing"
    name = chunk_names(trace, chunks)
    if len(set(terms)) == 1:
        return f"{name} {slots(terms[0], trace.ranks)}"
    return name


def _grid(head: str, ranks: int, rows: dict[str, list[str]]) -> str:
    """A table with a column per rank and `head` over the row names, without trailing blanks."""
    lines = [[head, *(f"rank {rank}" for rank in range(ranks))]]
    lines += [[name, *cells] for name, cells in rows.items()]
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    return "\n".join("   ".join(map(str.ljust, line, widths)).rstrip() for line in lines)


@functools.cache
def _register_with_yaml() -> None:
    """PyYAML refuses to write a subclass of `str` that it has not been told about."""
    try:
        from yaml import SafeDumper, representer
    except ImportError:
        return
    for writer in (SafeDumper, representer.SafeRepresenter, representer.Representer):
        if "yaml_representers" in vars(writer):
            writer.add_representer(Table, lambda dumper, table: dumper.represent_str(str(table)))
