"""The feedback on a check as text and as HTML. Both carry the same facts, and the student's text stays text."""

import itertools
import re
from collections.abc import Sequence
from dataclasses import dataclass
from html import escape
from typing import Self

from ...utils.wording import harmless
from ...views import palette
from .example import Example
from .step_notes import Account
from .table import Cell, Column, Place, Table

MAX_PRINTED = 64  # lines, shared among the ranks
MAX_PRINTING_RANKS = 8
MAX_WIDTH = 160  # characters of a printed line
UNWRAPPED = 60  # characters of a line of code
TABLE_WIDTH = 102  # characters that fit across an output in JupyterLab on a small laptop
VALUES_WIDTH = 54  # those of them that the columns of values may insist on
RULE = "1px solid rgba(128,128,128,0.25)"
MONO = "font-family:var(--jp-code-font-family,monospace);font-size:11.5px;color:inherit;background:none;padding:0"
WRAP = "display:block;overflow-wrap:anywhere"
CELL = f"text-align:left;vertical-align:middle;padding:2px 5px;max-width:none;border-bottom:{RULE}"
RED = "rgba({},{},{},0.18)".format(*bytes.fromhex(palette.FAILED[1:]))


class Lead(str):
    """The words that open a report's text. In HTML a status banner replaces them, followed by `remark`."""

    remark: str

    def __new__(cls, text: str, remark: str = "") -> Self:
        lead = super().__new__(cls, text)
        lead.remark = remark
        return lead


@dataclass(frozen=True)
class Report:
    """What is shown below the status of a check.

    `lines` are its paragraphs, the cause first. `legend` explains the
    numbers in the table. `printed` is the output of the ranks, labelled as `rl.run` labels it. `lead`
    names the case, and `fix` is a folded hint for checks that have no hint button. `account` is what the first
    paragraph is about. `reminder` says what the task requires, in a report that names no cause.
    """

    lines: Sequence[str]
    legend: str = ""
    table: Table | None = None
    printed: str = ""
    lead: str = ""
    fix: str = ""
    example: Example | None = None
    account: Account | None = None
    reminder: str = ""

    def paragraphs(self) -> list[str]:
        """Return `lines` for a terminal, where the first begins with `lead` in place of a status banner."""
        if not self.lead or not self.lines:
            return list(self.lines)
        return [
            self.lead + re.sub(r"^[A-Z](?=[a-z]*\b)", lambda first: first[0].lower(), self.lines[0]),
            *self.lines[1:],
        ]

    def _facts(self) -> list[tuple[str, str]]:
        """The labelled lines between the paragraphs and the table."""
        rows = self.example.rows() if self.example else []
        if self.reminder:
            rows.append(("Reminder", self.reminder))
        return rows

    def details(self) -> list[str]:
        """Return the text that follows the paragraphs."""
        lines = [f"{label}: {text}" for label, text in self._facts()]
        lines += _table_as_text(self.table, self.legend) if self.table else []
        if printed := bounded(self.printed):
            lines += ["Your code printed:", *(f"  {line}" for line in printed)]
        if self.fix:
            lines.append(f"Hint: {self.fix}")
        return lines

    def html(self) -> str:
        parts = [f'<p style="margin:0 0 4px">{_marked_up(line)}</p>' for line in self.lines]
        if facts := self._facts():
            rows = "<br>".join(f"<b>{_marked_up(label)}:</b> {_marked_up(text)}" for label, text in facts)
            parts.append(f'<p style="margin:4px 0;padding-left:8px;border-left:3px solid {palette.GREY}">{rows}</p>')
        if self.table:
            parts.append(_table_as_html(self.table, self.legend))
        if printed := bounded(self.printed):
            style = "max-height:220px;overflow:auto;margin:0;font-size:12px"
            parts.append('<p style="margin:8px 0 2px"><b>Your code printed</b></p>')
            parts.append(f'<pre tabindex="0" style="{style}">{escape(chr(10).join(printed))}</pre>')
        if self.fix:
            summary = '<summary style="cursor:pointer">Hint: how to fix it</summary>'
            parts.append(f"<details>{summary}{_marked_up(self.fix)}</details>")
        return f'<div class="ringlab-feedback tex2jax_ignore mathjax_ignore" style="min-width:0">{"".join(parts)}</div>'


def bounded(printed: str) -> list[str]:
    """Return the first and last lines that each rank printed."""
    by_rank: dict[str, list[str]] = {}
    for line in printed.splitlines():
        by_rank.setdefault(line.partition("] ")[0] + "]" if line.startswith("[") else "", []).append(line)
    kept = list(itertools.islice(by_rank.items(), MAX_PRINTING_RANKS))
    lines, most = [], MAX_PRINTED // max(2, len(kept))
    for label, mine in kept:
        lines += mine if len(mine) <= most else [*mine[: most - 3], f"{label} ... more lines ...", *mine[-2:]]
    lines += [f"... and so did {len(by_rank) - len(kept)} more ranks"] if len(by_rank) > len(kept) else []
    return [harmless(line, MAX_WIDTH) for line in lines]


def _table_as_text(table: Table, legend: str) -> list[str]:
    lines = [f"{table.title}:"]
    files = list(dict.fromkeys(file for file, _ in table.rows))
    numbers = {place: str(place[1]) + "'" * files.index(place[0]) for place in table.rows}  # primed in another cell
    lines += [
        f" {'>' if place == table.guilty else ' '}{numbers[place]:>3}  {text}" for place, text in table.rows.items()
    ]
    mark = " <-- here" if table.guilty else " (see above)"
    for column in table.columns:
        cells = [(numbers[place], column.cells[place]) for place in column.cells if place in table.rows]
        said = [f"[{number}] {f'{cell.subject} {cell.text}'.strip()}{mark * cell.wrong}" for number, cell in cells]
        lines.append(f"  {column.label}: {'; '.join(said)}".rstrip(": "))
    return [*lines, *(f"  {remark}" for remark in (legend, *table.remarks) if remark)]


def _marked_up(line: str) -> str:
    return re.sub("`(.+?)`", r"<code>\1</code>", escape(line, quote=False))


def _sections(table: Table) -> list[tuple[list[Place], list[Column]]]:
    """Split a table wherever all later columns lie below all earlier ones, as those of a second loop do."""
    places = list(table.rows)
    used = [{row for row, place in enumerate(places) if place in column.cells} for column in table.columns]
    sections, top, left = [], 0, 0
    for split in range(1, len(used)):
        earlier, later = set().union(*used[left:split]), set().union(*used[split:])
        if earlier and later and max(earlier) < min(later):
            sections.append((places[top : min(later)], table.columns[left:split]))
            top, left = min(later), split
    return [*sections, (places[top:], table.columns[left:])]


def _section_as_html(table: Table, title: str, places: list[Place], columns: list[Column], count: int) -> str:
    """Some rows under their own headings. `count` is the number of columns in the widest section."""
    focused = any(column.wrong for column in table.columns) and not table.columns[0].label.startswith("rank")
    styles = [f"{CELL};border-left:{RULE}" + ";opacity:0.72" * (focused and not one.wrong) for one in columns]
    cell_width = min(VALUES_WIDTH // count, 12)
    code_width = min(UNWRAPPED, TABLE_WIDTH - count * (cell_width + 2))
    head = f'<td colspan="2" style="{CELL}">{escape(title)}</td>'
    for column, style in zip(columns, styles):
        weight = "bold" if column.wrong else "normal"
        head += f'<th scope="col" style="{style};font-weight:{weight}">{escape(column.label)}</th>'
    body = ""
    for place in places:
        text, guilty = table.rows[place], place == table.guilty
        number = f'<th scope="row" style="{CELL};text-align:right;font-weight:normal">{"✗ " * guilty}{place[1]}</th>'
        wrapping = f"{WRAP};white-space:pre-wrap;min-width:{min(len(text), code_width) + 0.1}ch"
        indent = min(len(text) - len(text.lstrip()), 12) + 1  # of a line's continuation
        wrapping += f";box-sizing:border-box;padding-left:{indent}ch;text-indent:-{indent}ch"
        source = f'<code style="{MONO};{wrapping}">{escape(text)}</code>'
        cells = "".join(
            _cell_as_html(column.cells.get(place), style, guilty, cell_width) for column, style in zip(columns, styles)
        )
        marked = CELL + f";background-color:{RED}" * guilty
        body += f'<tr style="background:none">{number}<td style="{marked}">{source}</td>{cells}</tr>'
    if title:
        return f"<thead><tr>{head}</tr></thead><tbody>{body}</tbody>"
    return f'<tbody><tr style="background:none">{head}</tr>{body}</tbody>'


def _table_as_html(table: Table, legend: str) -> str:
    sections = _sections(table)
    count = max(1, *(len(columns) for _, columns in sections))
    body = _section_as_html(table, table.title, *sections[0], count)
    body += "".join(_section_as_html(table, "", *section, count) for section in sections[1:])
    key = "The dashed box is the step described above." * any(column.wrong for column in table.columns)
    key = "✗ marks a line that has to change." if table.guilty else key
    remarks = escape(" ".join(filter(None, (key, legend, *table.remarks))))
    style = "border-collapse:collapse;table-layout:auto;margin:6px 0 4px;font-size:12px"
    return (
        f'<div tabindex="0" role="group" aria-label="{escape(table.title)}" style="overflow-x:auto">'
        f'<table style="{style}">{body}</table></div>'
    ) + (f'<p style="margin:0 0 4px;font-size:12px">{remarks}</p>' if remarks else "")


def _cell_as_html(cell: Cell | None, style: str, guilty: bool, width: int) -> str:
    if cell is None:
        return f'<td style="{style}"></td>'
    style += (
        f";background-color:{RED};border:2px solid {palette.FAILED}" if guilty else ";border:2px dashed"
    ) * cell.wrong
    # A contrast theme hides part of a collapsed border, but makes a transparent outline visible.
    style += f";outline:2px {'solid' if guilty else 'dashed'} transparent;outline-offset:-2px" * cell.wrong
    subject = f"<b>{escape(cell.subject)}</b><br>" if cell.subject else ""
    title = f' title="{"This line has to change" if guilty else "The step described above"}"' * cell.wrong
    longest = max(len(cell.subject), len(cell.text))
    wrapping = f"{WRAP};white-space:normal;min-width:{min(longest, width) + 0.1}ch"
    text = f'<code style="{MONO};{wrapping}">{subject}{escape(cell.text)}</code>'
    return f'<td style="{style}"{title}>{text}</td>'
