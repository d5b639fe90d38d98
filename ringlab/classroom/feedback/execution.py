"""A recorded run joined with its source: which statements ran, in which loops, and with which values."""

from __future__ import annotations

import ast
import functools
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from ...trace._expressions import UNKNOWN, WithResults, evaluate, is_number, span_of
from ...trace._source_text import lines_of
from ...trace._values import kind_of

Data = dict[str, Any]
Function = ast.FunctionDef
LOOPS = (ast.For, ast.While)
JUMPS = (ast.Return, ast.Break, ast.Continue)
CACHED = 1024  # syntax nodes
MAX_SOURCE = 300_000  # characters of a file that is parsed


@dataclass(eq=False)
class Frame:
    """One call of a student's function. `outer` holds the variables that it takes from the notebook or its module."""

    file: str
    node: Function
    lines: list[str]
    arguments: Data
    outer: Data
    returned: bool
    value: Any
    caller: Step | None
    call: ast.expr | None  # in the caller's statement
    steps: list[Step] = field(default_factory=list)
    loops: list[Loop] = field(default_factory=list)

    @property
    def parameters(self) -> list[str]:
        return [one.arg for one in (*self.node.args.posonlyargs, *self.node.args.args, *self.node.args.kwonlyargs)]

    @property
    def is_generator(self) -> bool:
        parts = (
            part for node in statements_of(self.node) if not isinstance(node, Function) for part in header_of(node)
        )
        return any(isinstance(node, (ast.Yield, ast.YieldFrom)) for part in parts for node in ast.walk(part))

    @property
    def root(self) -> Frame:
        return self.caller.frame.root if self.caller else self


@dataclass(eq=False)
class Loop:
    """One run of a loop, from its first test to its end. `passes` has the header's step for each pass."""

    node: ast.For | ast.While
    start: Step
    passes: list[Step] = field(default_factory=list)
    steps: list[Step] = field(default_factory=list)

    @property
    def communicates(self) -> bool:
        return any(step.communicates for step in self.steps)

    @property
    def total(self) -> int | None:
        """The number of passes that a `for` loop is set up to make, if it is known."""
        items = evaluate(self.node.iter, self.start.before) if isinstance(self.node, ast.For) else None
        return items.get("len") if isinstance(items, dict) else None


@dataclass(eq=False)
class Step:
    """One execution of a statement, or of the header of a compound one."""

    rank: int
    index: int
    frame: Frame
    node: ast.stmt
    before: Data
    after: Data
    calls: list[Data] = field(default_factory=list)
    notes: list[Data] = field(default_factory=list)
    changed: set[str] = field(default_factory=set)  # the variables whose snapshots differ afterwards
    raised: list[int] | None = None  # the span of the expression that an exception came from
    error: Sequence[str] = ()  # its type and its message
    entered: bool | None = None  # whether the body of an `if` or a loop followed; None if unknown
    loops: list[tuple[Loop, int]] = field(default_factory=list)  # with the number of the pass, outermost first
    callees: list[Frame] = field(default_factory=list)

    @property
    def line(self) -> int:
        return self.node.lineno

    @property
    def parts(self) -> list[ast.AST]:
        """The nodes of the statement, without those of the statements nested in it."""
        return _parts(self.node)

    @property
    def reads(self) -> list[str]:
        return _reads(self.node)

    @functools.cached_property
    def targets(self) -> list[ast.expr]:
        """What the statement assigns to."""
        match self.node:
            case ast.Assign(targets):
                found = targets
            case ast.AugAssign(target) | ast.AnnAssign(target):
                found = [target]
            case ast.For(target) if self.entered is not False:
                found = [target]
            case _:
                found = []
        found = [
            *found,
            *(node.target for node in self.parts if isinstance(node, ast.NamedExpr) and node.target.id in self.after),
        ]
        return [] if self.raised else [leaf for target in found for leaf in _leaves(target)]

    @functools.cached_property
    def binds(self) -> list[str]:
        return [target.id for target in self.targets if isinstance(target, ast.Name)]

    @property
    def all_loops(self) -> list[tuple[Loop, int]]:
        """The loops around this step, those around the call of its function included."""
        return [*(self.frame.caller.all_loops if self.frame.caller else ()), *self.loops]

    @functools.cached_property
    def communicates(self) -> bool:
        own = any(call["collective"] for call in self.calls) or any(note["kind"] != "change" for note in self.notes)
        return own or any(step.communicates for frame in self.callees for step in frame.steps)

    @property
    def delegates(self) -> bool:
        """Whether a call on this line had one of ringlab's algorithms or collectives do the communication."""
        return any(call["collective"] for call in self.calls) or any("delegated" in note for note in self.notes)

    def origin(self, name: str) -> Step | None:
        """Return the step that last assigned to a name, or None if it came from outside the function."""
        return next(
            (step for step in reversed(self.frame.steps) if step.index < self.index and name in step.binds), None
        )

    def node_at(self, span: list[int] | None) -> ast.expr | None:
        """Return the expression at a span of the source. That of a method call may begin at the method's name."""
        if not span or None in span:
            return None
        ending = [node for node in self.parts if isinstance(node, ast.expr) and node.end_lineno == span[1]]
        ending = [node for node in ending if node.end_col_offset == span[3]]
        around = [node for node in ending if (node.lineno, node.col_offset) <= (span[0], span[2])]
        return max(around, key=lambda node: (node.lineno, node.col_offset), default=None)

    def inputs(self) -> list[Step]:
        """Return this step and the earlier ones whose values it depends on, latest first."""
        found, pending = {self}, [self]
        while pending:
            step = pending.pop()
            for source in {step.frame.caller, *map(step.origin, step.reads)} - found - {None}:
                assert source is not None
                found.add(source)
                pending.append(source)
        return sorted(found, key=lambda step: -step.index)


class Rank:
    """What one rank executed. `end` is "", "blocked" or "cut", and `error` describes an uncaught exception."""

    def __init__(self, number: int, log: Data, files: dict[str, list[str]]) -> None:
        self.number, self.end, self.error = number, log["end"], log["error"]
        self.steps: list[Step] = []
        frames: dict[int, Frame | None] = {}
        merged: dict[int, Step] = {}  # by the index of each recorded line
        for index, line in enumerate(log["steps"]):
            if line["frame"] not in frames:
                about = log["frames"][line["frame"]]
                frames[line["frame"]] = _frame(about, files[about["file"]], merged.get(about["caller"]))
            if (frame := frames[line["frame"]]) and (step := self._add(frame, line)):
                merged[index] = step
        self.frames = [frame for frame in frames.values() if frame and frame.steps]
        self.failing: Step | None = merged.get(self.error["step"]) if self.error else None
        for frame in self.frames:
            _find_loops(frame)
        for step in self.steps:
            _bind_inner_names(step)
            _add_results(step)

    @property
    def finished(self) -> bool:
        return not self.end and not self.error and (self.main.returned or self.main.is_generator)

    @property
    def main(self) -> Frame:
        """The call in which the rank ended."""
        return self.steps[-1].frame.root

    def events(self, *kinds: str) -> list[tuple[Step, Data]]:
        """Return the notes of these kinds with their steps, in the order in which they were made."""
        found = [(step, note) for step in self.steps for note in step.notes if note["kind"] in kinds]
        return sorted(found, key=lambda pair: pair[1].get("number", 0))

    def collectives(self) -> list[tuple[Step, Data]]:
        return [(step, call) for step in self.steps for call in step.calls if call["collective"]]

    def _add(self, frame: Frame, line: Data) -> Step | None:
        nodes, last = _statements(frame.node).get(line["line"]), frame.steps[-1] if frame.steps else None
        if not nodes:
            return None
        node = next((one for one in reversed(nodes) if _start(one) <= (line["line"], line["column"] or 0)), nodes[0])
        if last is None or last.node is not node:  # a statement over several lines is recorded several times
            before = last.after if last else frame.outer | frame.arguments
            last = Step(self.number, len(self.steps), frame, node, before, before)
            frame.steps.append(last)
            self.steps.append(last)
        last.after, last.raised = last.after | line["sets"], line.get("raised") or last.raised
        last.error = line.get("error") or last.error
        last.changed.update(line["sets"])
        last.calls += line["calls"]
        last.notes += line["notes"]
        return last


class Execution:
    """The recorded ranks of a run of `size` ranks, as far as their code has source."""

    def __init__(self, logs: dict[int, Data], size: int) -> None:
        names = {frame["file"] for log in logs.values() for frame in log["frames"]}
        self.files = {file: lines_of(file) for file in sorted(names)}
        ranks = (Rank(number, log, self.files) for number, log in sorted(logs.items()))
        self.size, self.ranks = size, {rank.number: rank for rank in ranks if rank.steps}

    @property
    def steps(self) -> Iterator[Step]:
        return (step for rank in self.ranks.values() for step in rank.steps)

    @property
    def is_complete(self) -> bool:
        """Whether every rank was recorded to its return."""
        return len(self.ranks) == self.size and all(rank.finished for rank in self.ranks.values())


def header_of(node: ast.stmt) -> list[ast.AST]:
    """Return the parts of a statement that run on its own line."""
    blocks = [part for name in ("body", "orelse", "finalbody", "handlers", "cases") for part in getattr(node, name, ())]
    if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
        return [node]  # what a nested function reads counts as read here
    return [part for part in ast.iter_child_nodes(node) if part not in blocks]


@functools.lru_cache(CACHED)
def _parts(statement: ast.stmt) -> list[ast.AST]:
    return [node for part in header_of(statement) for node in ast.walk(part)]


@functools.lru_cache(CACHED)
def _reads(statement: ast.stmt) -> list[str]:
    parts, updated = _parts(statement), statement.target if isinstance(statement, ast.AugAssign) else None
    local = {name.id for node in parts if isinstance(node, ast.comprehension) for name in names_in(node.target)}
    names = sorted((node for node in parts if isinstance(node, ast.Name)), key=lambda one: (one.lineno, one.col_offset))
    read = (name.id for name in names if isinstance(name.ctx, ast.Load) or name is updated)
    return [name for name in dict.fromkeys(read) if name not in local]


@functools.lru_cache(CACHED)
def names_in(node: ast.AST) -> list[ast.Name]:
    return [part for part in ast.walk(node) if isinstance(part, ast.Name)]


def contains(outer: ast.stmt, inner: ast.stmt) -> bool:
    return _start(outer) <= _start(inner) < _end(outer)


def _start(node: ast.stmt | ast.expr) -> tuple[int, int]:
    return node.lineno, node.col_offset


def _end(node: ast.stmt | ast.expr) -> tuple[int, int]:
    return node.end_lineno or 0, node.end_col_offset or 0


def statements_after(node: ast.stmt, frame: Frame) -> list[ast.stmt]:
    """Return the statements that follow one in its block."""
    owners = (frame.node, *statements_of(frame.node))
    blocks = (getattr(one, name, []) for one in owners for name in ("body", "orelse", "finalbody"))
    return next((block[block.index(node) + 1 :] for block in blocks if node in block), [])


@functools.lru_cache(CACHED)
def statements_of(function: ast.AST) -> list[ast.stmt]:
    """Return the statements of a function in source order, without those of the functions defined in it."""
    found = []
    for child in ast.iter_child_nodes(function):
        found += [child] if isinstance(child, ast.stmt) else []
        found += [] if isinstance(child, (ast.expr, ast.FunctionDef, ast.ClassDef)) else statements_of(child)
    return found


def is_array(value: Any) -> bool:
    return kind_of(value) == "array"


def _leaves(target: ast.expr) -> list[ast.expr]:
    if isinstance(target, (ast.Tuple, ast.List)):
        return [leaf for part in target.elts for leaf in _leaves(part)]
    return [target.value if isinstance(target, ast.Starred) else target]


def _frame(about: Data, lines: list[str], caller: Step | None) -> Frame | None:
    node = _functions("".join(lines)).get((about["name"], about["line"]))
    if node is None:
        return None
    variables = about["arguments"], about["outer"]
    frame = Frame(
        about["file"],
        node,
        lines,
        *variables,
        about["returned"],
        about["value"],
        caller,
        caller.node_at(about["span"]) if caller else None,
    )
    if caller:
        caller.callees.append(frame)
    return frame


@functools.lru_cache(16)
def _functions(source: str) -> dict[tuple[str, int], Function]:
    """The functions of a file, by name and first line."""
    try:
        tree = ast.parse(source if len(source) <= MAX_SOURCE else "")
    except (SyntaxError, ValueError, RecursionError):
        return {}
    functions = (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef))
    return {(node.name, min([node.lineno, *(one.lineno for one in node.decorator_list)])): node for node in functions}


@functools.lru_cache(64)
def _statements(function: Function) -> dict[int, list[ast.stmt]]:
    """The statements on each line."""
    found: dict[int, list[ast.stmt]] = {}
    for node in statements_of(function):
        last = max([node.lineno, *(getattr(part, "end_lineno", None) or 0 for part in header_of(node))])
        for line in range(node.lineno, last + 1):
            found.setdefault(line, []).append(node)
    return found


def _bind_inner_names(step: Step) -> None:
    """A name that a comprehension or `:=` binds does not have its earlier value in the rest of the statement."""
    for node in step.parts:
        if isinstance(node, ast.comprehension):
            step.before = step.before | {name.id: UNKNOWN for name in names_in(node.target)}
        elif isinstance(node, ast.NamedExpr):
            name = node.target.id
            uses = [
                one for one in step.parts if isinstance(one, ast.Name) and one.id == name and one is not node.target
            ]
            if any(one not in names_in(node) for one in uses):
                later = all(_start(one) >= _end(node) for one in uses) and isinstance(step.node, (ast.Expr, ast.If))
                step.before = step.before | {name: step.after.get(name, UNKNOWN) if later else UNKNOWN}


def _add_results(step: Step) -> None:
    """Let `evaluate` see the numbers that a step's helpers returned, unless one call was made several times."""
    step.calls = [one for one in step.calls if not _is_callback(one, step)]
    calls = [(step.node_at(one["span"]), one["result"]) for one in step.calls if is_number(one.get("result"))]
    repeated = any(isinstance(node, ast.comprehension) for node in step.parts) if calls else True
    if not repeated:
        step.before = WithResults(step.before)
        step.before.results = {span_of(node): held for node, held in calls if isinstance(node, ast.Call)}


def _is_callback(call: Data, step: Step) -> bool:
    """Whether a function was called by another, such as `sorted`, whose result is therefore not its own."""
    function = getattr(step.node_at(call["span"]), "func", None) if "result" in call else None
    return function.id not in step.before if isinstance(function, ast.Name) else call["lambda"]


def _find_loops(frame: Frame) -> None:
    running: list[Loop] = []
    for step, following in zip(frame.steps, [*frame.steps[1:], None]):
        node = step.node
        running = [loop for loop in running if contains(loop.node, node) and node not in loop.node.orelse]
        if isinstance(node, (ast.If, *LOOPS)):
            if following is not None or frame.returned:
                step.entered = following is not None and any(contains(one, following.node) for one in node.body)
                step.raised, step.error = None, ()  # an iterator ends with an exception
            if not isinstance(node, ast.If):
                if not running or running[-1].node is not node:
                    running.append(Loop(node, step))
                    frame.loops.append(running[-1])
                running[-1].passes += [step] if step.entered else []
        step.loops = [(loop, len(loop.passes) - 1) for loop in running]
        for loop in running:
            loop.steps.append(step)
