"""The student's code with its values: one row per line, and one column per round or per rank."""

import ast
import copy
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ...trace._expressions import UNKNOWN, code_of, evaluate, resolved
from ...trace._values import kind_of, shown
from ...utils.wording import harmless
from .dataflow import base_of
from .execution import LOOPS, Execution, Frame, Rank, Step, is_array

MAX_COLUMNS = 6
MAX_ROWS = 24
MAX_CODE = 120  # characters of a source line
MAX_CELL = 120
MAX_ARRAY = 46
LOOP_OF_WAITS = r"(for|while) .*:(\s+if .*:)?\s+\S+\.[wW]ait\(\)"  # it stays in the column of its round
Place = tuple[str, int]  # file and line


@dataclass(frozen=True)
class Cell:
    """What one step did: `subject` is an item such as chunks[3], and `wrong` marks the step that the text is about."""

    subject: str
    text: str
    wrong: bool = False


@dataclass
class Column:
    label: str = ""
    cells: dict[Place, Cell] = field(default_factory=dict)
    steps: list[Step] = field(default_factory=list)

    @property
    def wrong(self) -> bool:
        return any(cell.wrong for cell in self.cells.values())


@dataclass(frozen=True)
class Table:
    """`rows` maps each place to its source, `guilty` is the line proven wrong, and `remarks` say what is left out."""

    title: str
    rows: dict[Place, str]
    columns: list[Column]
    guilty: Place | None
    remarks: list[str]


def _narrow(value: Any) -> str:
    """A value for a cell. Of a long array of fractions, only the ends are shown."""
    text = shown(value)
    if kind_of(value) == "list" and value["len"] == len(value["items"]):
        whole = f"[{', '.join(map(shown, value['items']))}]"
        return whole if len(whole) <= 2 * MAX_ARRAY else text
    if (
        is_array(value)
        and len(text) > MAX_ARRAY
        and "." in text
        and value.get("len") == len(value.get("items", ())) > 3
    ):
        return f"[{shown(value['items'][0])}, ..., {shown(value['items'][-1])}]"
    return text


@dataclass(frozen=True)
class Style:
    """How an exercise reads: the word for a column, and optionally its own labels and its own text for a value."""

    unit: str = "pass"
    label: Callable[[list[Step]], str] = lambda steps: ""
    last_round: Callable[[int], int] | None = None  # where a rank stops, if the checker has numbered the rounds
    show: Callable[[Any], str] = _narrow
    in_wrong_round: Callable[[Step], bool] = lambda step: False  # the table is about that round if no step is marked


def build_table(execution: Execution, wrong: Step, marked: bool, guilty: Place | None, style: Style) -> Table:
    """Lay out the run of the rank of `wrong`, around that step. Code without loops gets a column per rank instead."""
    rank = execution.ranks[wrong.rank]
    functions = _functions_to_show(rank, wrong)
    columns = _columns(rank, wrong.frame.root, functions, wrong if marked else None, style)
    title, remarks, at = f"What your code did on rank {rank.number}", [], 0
    if execution.size == 1:
        title = "What your code did"
    if len(columns) == 1 and not any(step.loops for step in columns[0].steps) and execution.size > 1:
        others = {number: _columns(one, one.main, functions, None, style) for number, one in execution.ranks.items()}
        by_rank = {number: mine[0] for number, mine in (others | {rank.number: columns}).items() if len(mine) == 1}
        for number, column in by_rank.items():
            column.label = f"rank {number}"
        title, columns, at, most = "What your code did", list(by_rank.values()), list(by_rank).index(rank.number), 4
    else:
        idle = [one for one in columns[:-1] if not any(s.communicates and (s.notes or s.callees) for s in one.steps)]
        if idle and len(columns) > MAX_COLUMNS and style.unit == "round" and rank.events("send") and not marked:
            columns = [column for column in columns if column not in idle[: len(columns) - MAX_COLUMNS]]
            remarks.append("The table leaves out columns without messages.")
        moment = _ends_at(wrong, rank)
        for number, column in enumerate(columns):
            column.label = style.label(column.steps) or _label(column.steps, rank, style)
            at = number if column.steps and _ends_at(column.steps[0], rank) <= moment else at
        most = MAX_COLUMNS
    first = max(0, min(at - most // 2, len(columns) - most))
    kept = columns[first : first + most]
    if not marked and wrong is rank.steps[-1] and len(columns) > most == MAX_COLUMNS:  # one works from the start
        kept = columns[:most] if rank.end else [*columns[: most - 2], Column("..."), *columns[-2:]]
        remarks.append(f"The table leaves out {'later columns' if rank.end else 'columns in the middle'}.")
    elif len(columns) > most or rank.end == "cut":
        sides = ["earlier"] * (first > 0) + ["later"] * (first + most < len(columns) or rank.end == "cut")
        remarks.append(f"The table leaves out {' and '.join(sides)} columns.")
    listed = functions | {frame.node: frame for frame in rank.frames if frame.file == wrong.frame.root.file}
    rows = {
        (frame.file, number): harmless(
            frame.lines[number - 1][frame.node.col_offset :].rstrip().expandtabs(4), MAX_CODE
        )
        for frame in reversed(listed.values())  # a nested function keeps the indentation that it has in the outer one
        for number in range(frame.node.lineno, (frame.node.end_lineno or 0) + 1)
        if _is_code(frame, number)
    }
    rows = dict(sorted(rows.items(), key=lambda row: (row[0][0] != wrong.frame.root.file, row[0])))
    if len(rows) > MAX_ROWS:
        places = list(rows)
        middle = places.index((wrong.frame.file, wrong.line)) if (wrong.frame.file, wrong.line) in rows else 0
        top = max(0, min(middle - MAX_ROWS // 2, len(rows) - MAX_ROWS))
        remarks.append(f"{len(rows) - MAX_ROWS} more lines of code are not shown.")
        rows = {place: rows[place] for place in places[top : top + MAX_ROWS]}
    return Table(title, rows, kept, guilty, remarks)


def _ends_at(step: Step, rank: Rank) -> tuple[int, int]:
    """Order steps by when they end: a line that calls a helper or resumes a generator ends after that one's lines."""
    end = _last_of_callees(step)
    while end + 1 < len(rank.steps) and _runs_under(rank.steps[end + 1].frame, step.frame):
        end += 1
    return end, -step.index


def _last_of_callees(step: Step) -> int:
    ends = (frame.steps[-1].index for frame in step.callees if frame.steps and not frame.is_generator)
    return max(ends, default=step.index)


def _runs_under(inner: Frame, outer: Frame) -> bool:
    while inner.caller and inner.caller.frame is not outer:
        inner = inner.caller.frame
    return inner.caller is not None


def _label(steps: list[Step], rank: Rank, style: Style) -> str:
    """Number a column by the passes of its outermost loop if that communicates, or else by those of its own loops."""
    loops = [step.all_loops[0] for step in reversed(steps) if step.all_loops]
    if not loops:
        return "values"
    loop, number = next((one for one in loops if one[0].passes), loops[0])  # a header alone starts no column
    # A loop that ends in its first pass has no message yet, so only its code shows that it has rounds.
    at_once = not rank.finished and len(loop.passes) < 2 and loop in dict(rank.steps[-1].all_loops)
    stopped = at_once and re.search(r"(?i)(send|recv)\w*\(|send, recv|\bcomm[,)]", ast.unparse(loop.node))
    if style.unit != "pass" and (loop.communicates or stopped):
        if style.last_round is None:
            return f"{style.unit} {max(number, 0)}"
        if not rank.finished and (label := style.label(_same_round(steps[-1], rank))):
            return label
        if not rank.finished and rank.steps[-1] in steps:
            return f"round {style.last_round(rank.number)}"
    passes = [[str(number) for _, number in step.all_loops if number >= 0] for step in steps]
    inner = max([one for one, step in zip(passes, steps) if step.loops] or passes, key=len)
    return f"pass {', '.join(inner)}" if inner else "values"


def _same_round(step: Step, rank: Rank) -> list[Step]:
    """The steps of this pass of the innermost loop whose body communicates. `for x in recv(left)` is no such loop."""
    for loop, number in reversed(step.all_loops):
        if any(one.communicates for one in loop.steps[1:]):
            return [one for one in rank.steps if (loop, number) in one.all_loops]
    return []


def _functions_to_show(rank: Rank, wrong: Step) -> dict[ast.FunctionDef, Frame]:
    """The checked function, and the helpers that communicate, have a loop, contain the wrong step or compute for it."""
    roots = _calls_up_to(root := wrong.frame.root, rank)
    around, frame = [wrong.frame], wrong.frame
    while frame.caller:
        around.append(frame := frame.caller.frame)
    calls = {(frame.node, frame.call) for frame in rank.frames}
    helpers = (frame for step in wrong.inputs() for frame in step.callees if frame.file == root.file)
    around += [frame for frame in helpers if sum(node is frame.node for node, _ in calls) == 1]
    return {
        frame.node: frame
        for frame in rank.frames
        if frame.root in roots
        and (
            frame in (*around, *roots)
            or (frame.loops and frame.file == root.file)
            or _sends(frame)
            or (frame.file == root.file and any(call["collective"] for step in frame.steps for call in step.calls))
        )
    }


def _calls_up_to(root: Frame, rank: Rank) -> list[Frame]:
    """A call by the checker, and the last earlier one of each other function, such as `compress` for `decompress`."""
    return list({one.node: one for one in rank.frames[: rank.frames.index(root) + 1] if not one.caller}.values())


def _sends(frame: Frame) -> bool:
    return any(note["kind"] == "send" for step in frame.steps for note in step.notes)


def _is_formula(frame: Frame) -> bool:
    has_loops = any(
        isinstance(node, LOOPS) or getattr(node, "id", "") == frame.node.name for node in ast.walk(frame.node)
    )
    return frame.caller is not None and not has_loops and not any(step.communicates for step in frame.steps)


def _columns(
    rank: Rank, root: Frame, functions: dict[ast.FunctionDef, Frame], wrong: Step | None, style: Style
) -> list[Column]:
    columns, roots = [Column()], _calls_up_to(root, rank)
    for step in sorted(rank.steps, key=lambda one: _ends_at(one, rank)):
        if step.frame.node not in functions or step.frame.root not in roots:
            continue
        subject, text = _what_it_did(step, rank, style.show)
        if not text and step is not wrong:
            continue
        place, current = (step.frame.file, step.line), columns[-1]
        again = any(one.node is step.node or _is_other_call(one, step) for one in current.steps)
        if again and step is not wrong and _is_formula(step.frame):  # show one call per column
            continue
        waits = len(step.all_loops) > 1 and re.fullmatch(LOOP_OF_WAITS, ast.unparse(step.all_loops[-1][0].node))
        if not waits and (again or _starts_a_pass(step, current.steps)):
            columns.append(current := Column())
        cell = Cell(subject, harmless(text or "runs", MAX_CELL), step is wrong)
        if (earlier := current.cells.get(place)) and (earlier.wrong or not waits):  # several statements on one line
            both = f"{earlier.text}, {f'{subject} {cell.text}'.strip()}"
            cell = Cell(earlier.subject, harmless(both, 2 * MAX_CELL), earlier.wrong or cell.wrong)
        current.cells[place] = cell
        current.steps.append(step)
    return columns


def _is_other_call(one: Step, other: Step) -> bool:
    return one.frame.node is other.frame.node and one.frame is not other.frame


def _starts_a_pass(step: Step, column: list[Step]) -> bool:
    """Whether a loop's header needs a new column: this one has another pass, or already has a round of messages."""
    if not isinstance(step.node, LOOPS) or not step.entered:
        return False
    loops = step.all_loops
    inside = [
        one for one in column if one.all_loops and not (one.index > step.index and _runs_under(one.frame, step.frame))
    ]
    other_pass = any(one.all_loops != loops[: len(one.all_loops)] for one in inside)
    return other_pass or (loops[-1][0].communicates and any(one.communicates for one in inside))


def _sent_item(step: Step) -> str:
    """Return the item that a step sends, such as ``chunks[3]``, or "". An offset, a peer or a target is not one."""
    items = [one for one in step.parts if isinstance(one, ast.Subscript)]
    others = {part for node in (*step.targets, *(one.slice for one in items)) for part in ast.walk(node)}
    items = [one for one in items if one not in others and evaluate(one.slice, step.before) is not UNKNOWN]
    sent = [shown(note["value"]) for note in step.notes if note["kind"] == "send"]
    equal = [one for one in items if shown(evaluate(one, step.before)) in sent]
    arrays = [one for one in items if kind_of(evaluate(one, step.before)) in ("array", "unknown")]
    names = {resolved(one, step.before) for one in equal or arrays}
    return names.pop() if len(names) == 1 else ""


def _what_it_did(step: Step, rank: Rank, show: Callable[[Any], str]) -> tuple[str, str]:
    node = step.node
    if step.error and step.frame.returned and not isinstance(node, ast.For):  # it was caught
        return "", step.error[0]
    if step.raised and rank.error and not step.frame.returned:
        failing = step.node_at(step.raised)
        subject = resolved(failing, step.before) if isinstance(failing, ast.Subscript) else ""
        return subject, "stops" if rank.error["instead"] or rank.error["type"] == "TagMismatch" else rank.error["type"]
    if (
        not rank.finished
        and not rank.error
        and rank.end != "cut"
        and step is step.frame.steps[-1]
        and not step.frame.returned
    ):
        peers = [note["peer"] for note in step.notes if note["kind"] == "recv" and "value" not in note]
        return "", f"waits for rank {shown(peers[-1])}" if peers else "waits"
    if isinstance(node, (ast.If, ast.While)):
        return "", "" if step.entered is None or (
            isinstance(node, ast.While) and not step.entered and step.loops[-1][0].passes
        ) else ", ".join([*(f"{name} = {show(step.after[name])}" for name in step.binds), str(step.entered)])
    if isinstance(node, ast.For) and step.entered is False:
        return "", "" if step.loops[-1][0].passes else "no passes"
    if isinstance(node, ast.Return):
        return "", f"returns {show(step.frame.value)}" if step.frame.returned else ""
    if isinstance(node, (ast.Break, ast.Continue)):
        return "", type(node).__name__.lower()
    if isinstance(node, ast.Expr) and getattr(getattr(node.value, "func", None), "id", "") == "print":
        return "", "".join(
            f"receives {show(one['value'])}, " for one in step.notes if one["kind"] == "recv" and "value" in one
        ) + "prints"
    sent = [f"sends {show(note['value'])}" for note in step.notes if note["kind"] == "send"]
    if len(sent) > 1:
        sent = [f"sends {len(sent)} messages"]
    stored = [
        (target, evaluate(target, step.after if isinstance(target, ast.Name) else _with_owner(target, step)))
        for target in step.targets
    ]
    stored = [
        (target, held)
        for target, held in stored
        if held is not UNKNOWN and not isinstance(getattr(target, "slice", None), ast.Slice)
    ]
    if len(stored) == 1 and not isinstance(stored[0][0], ast.Name):
        return resolved(stored[0][0], step.before), ", ".join([*sent, f"is now {show(stored[0][1])}"])
    changed = {code_of(target): held for target, held in stored}
    if not changed and not isinstance(
        getattr(node, "value", None), ast.Yield
    ):  # in place, or through a method such as append
        changed = {
            name: step.after[name]
            for name in step.reads
            if name in step.before and name in step.changed and show(step.after[name]) != show(step.before[name])
        }
    texts = [
        f"{name} {'is' if show(held).startswith(('a ', 'an ', 'the ')) else '='} {show(held)}"
        for name, held in changed.items()
    ]
    if not texts and not sent and isinstance(node, ast.Expr):
        results = [
            call["result"]
            for call in step.calls
            if step.node_at(call["span"]) is node.value and call.get("new") and call["result"] is not None
        ]
        got = [note["value"] for note in step.notes if note["kind"] == "recv" and "value" in note]
        texts = [*(f"gives {show(one)}" for one in results), *(f"receives {show(one)}" for one in got)][:1]
        calls = ((step.node_at(call["span"]), call["arguments"]) for call in step.calls)
        given = [arguments[0] for call, arguments in calls if call is node.value and arguments]
        texts = texts or [f"passes {show(one)}" for one in given[:1]] or ["runs"]
    return _sent_item(step) if sent else "", ", ".join([*sent, *texts])


def _with_owner(target: ast.expr, step: Step) -> dict[str, Any]:
    """The variables before a step, for an item's index, but with the item's container as it is afterwards."""
    variables, name = copy.copy(step.before), base_of(target)
    variables[name] = step.after.get(name)
    return variables


def _is_code(frame: Frame, number: int) -> bool:
    """Whether a line is neither blank, nor a comment, nor part of the docstring."""
    text, first = frame.lines[number - 1].strip(), frame.node.body[0]
    documents = ast.get_docstring(frame.node) is not None and first.lineno <= number <= (first.end_lineno or 0)
    return bool(text) and not text.startswith("#") and not documents
