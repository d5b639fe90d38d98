"""Which recorded steps feed a value (a dynamic backward slice), and which values feed nothing."""

import ast
import functools
from collections import defaultdict
from collections.abc import Iterable, Iterator

from ...trace._values import kind_of
from .execution import JUMPS, LOOPS, Execution, Step, contains, names_in, statements_of

SHAPE_ONLY = {"len", "shape", "size", "ndim", "dtype", "zeros_like", "empty_like", "ones_like", "full_like"}


class Dataflow:
    """The dependences between the steps of a run: assignments, changes in place, calls, tests, jumps and messages."""

    def __init__(self, execution: Execution) -> None:
        self.execution = execution
        self.runs: dict[ast.stmt, list[Step]] = defaultdict(list)  # of each statement, on all ranks
        self._writers: dict[Step, dict[str, Step]] = {}  # for each variable, the last earlier step that decided it
        self._tests: dict[Step, list[Step]] = {}
        for frame in (frame for rank in execution.ranks.values() for frame in rank.frames):
            writers: dict[str, Step] = {}
            tests: dict[ast.stmt, Step] = {}
            for step in frame.steps:
                self.runs[step.node].append(step)
                self._writers[step] = writers
                self._tests[step] = [one for node, one in tests.items() if _controls(node, step)]
                writers = writers | dict.fromkeys([*step.binds, *_updates(step)], step)
                if isinstance(step.node, (ast.If, *LOOPS)):
                    tests[step.node] = step

    def slice(self, seeds: Iterable[Step]) -> set[Step]:
        """Return these steps and all that they depend on."""
        return self._walk(seeds, values_only=False)[0]

    def sources(self, seeds: Iterable[Step]) -> tuple[set[Step], set[str]]:
        """Return the slice without uses of mere shapes and lengths, and the checked function's parameters in it."""
        return self._walk(seeds, values_only=True)

    def _walk(self, seeds: Iterable[Step], values_only: bool) -> tuple[set[Step], set[str]]:
        steps: set[Step] = set()
        parameters: set[str] = set()
        seen: set[tuple[Step, str]] = set()
        pending = [(step, "") for step in seeds]  # a step, or a variable as it is before that step
        while pending:
            step, name = item = pending.pop()
            if item in seen:
                continue
            seen.add(item)
            if not name:
                steps.add(step)
                pending += [(step, one) for one in (_value_reads(step) if values_only else step.reads)]
                tests = (one for one in self._tests[step] if not (values_only and isinstance(one.node, ast.For)))
                pending += [(one, "") for one in (*tests, *self._across(step))]
            elif writer := self._writers[step].get(name):
                skipped_loop = values_only and isinstance(writer.node, ast.For) and name not in writer.binds
                pending += [(writer, "")] * (not skipped_loop) + [(writer, name)] * (name not in writer.binds)
                if kind_of(step.before.get(name)) in ("function", "object"):  # it reads its variables when it is used
                    pending += [(step, one) for one in writer.reads]
            elif not step.frame.caller:
                parameters.add(name)
            elif name not in step.frame.parameters:
                pending.append((step.frame.caller, name))
        return steps, parameters

    def _across(self, step: Step) -> Iterator[Step]:
        """The steps in other functions and on other ranks that a step depends on."""
        if step.frame.caller:
            yield step.frame.caller
        for frame in step.callees:
            yield from (one for one in frame.steps if has_effect(one) or one.communicates)
        for note in (note for note in step.notes if note["kind"] == "recv" and type(note.get("peer")) is int):
            if sender := self.execution.ranks.get(note["peer"]):
                receives = [one for _, one in self.execution.ranks[step.rank].events("recv")]
                number = sum(one.get("peer") == sender.number for one in receives[: receives.index(note)])
                sends = [one for one, sent in sender.events("send") if sent.get("peer") == step.rank]
                yield from sends[number : number + 1] if sends else filter(_calls_for_effect, sender.steps)
        if any(call["collective"] for call in step.calls):
            yield from self.runs[step.node]

    def dead_end(self, start: Step) -> Step | None:
        """Return the last step that a step's value gets to, if it certainly has no effect; and otherwise None."""
        frame, last = start.frame, start
        holding = {*start.binds, *_updates(start)}
        if _escapes(start):
            return None
        for step in frame.steps[frame.steps.index(start) + 1 :] if holding else ():
            if holding.isdisjoint(step.reads):
                holding -= set(step.binds)
            elif _escapes(step) or (_calls_for_effect(step) and not _returns_new(step)) or _passes_on(step, holding):
                return None
            else:
                holding |= {*step.binds, *_updates(step)}
                last = last if step.node is last.node or step.line < last.line else step
        return last if frame.returned or not holding else None


def has_effect(step: Step) -> bool:
    """Return whether a step gives a value to its function's caller, or changes a variable that came from there."""
    outside = {*step.frame.arguments, *step.frame.outer}
    gives = isinstance(step.node, ast.Return) or any(isinstance(one, (ast.Yield, ast.YieldFrom)) for one in step.parts)
    return gives or bool(outside & _updates(step) or outside - set(step.frame.parameters) & set(step.binds))


@functools.lru_cache(1024)
def written_in(node: ast.AST) -> frozenset[str]:
    """Return the variables that a statement, with those nested in it, may assign to or change by a method."""
    found = []
    for part in ast.walk(node):
        if isinstance(getattr(part, "ctx", None), ast.Store):
            found.append(base_of(part))
        elif isinstance(part, ast.Expr) and isinstance(getattr(part.value, "func", None), ast.Attribute):
            found.append(base_of(part.value.func))  # type: ignore[attr-defined]
    return frozenset(found) - {""}


def base_of(node: ast.AST) -> str:
    """Return the variable that an item or an attribute belongs to."""
    while isinstance(node, (ast.Subscript, ast.Attribute)):
        node = node.value
    return node.id if isinstance(node, ast.Name) else ""


def _updates(step: Step) -> set[str]:
    """The variables that a step changes in place, or would have written had it not raised or skipped a block."""
    node, found = step.node, step.changed - set(step.binds)
    found |= {base_of(target) for target in step.targets if not isinstance(target, ast.Name)}
    if isinstance(node, ast.AugAssign) and kind_of(step.before.get(base_of(node.target))) != "number":
        found.add(base_of(node.target))
    elif isinstance(node, ast.Expr):  # a snapshot does not show every change to these
        found |= {name for name in written_in(node) if kind_of(step.before.get(name)) in ("list", "dict", "set")}
    skipped = node.orelse if isinstance(node, ast.If) and step.entered else []
    skipped = node.body if isinstance(node, (ast.If, *LOOPS)) and step.entered is False else skipped
    return found.union(*map(written_in, [node] if step.raised else skipped))


def _controls(test: ast.stmt, step: Step) -> bool:
    """Whether a step is inside a test's statement, or runs only because no jump in that was taken."""
    in_its_loop = isinstance(test, ast.If) and any(contains(loop.node, test) for loop, _ in step.loops)
    jumps = JUMPS if in_its_loop else ast.Return
    return contains(test, step.node) or any(isinstance(node, jumps) for node in statements_of(test))


def _value_reads(step: Step) -> set[str]:
    ignored: set[ast.AST] = set()
    for node in step.parts:
        match node:
            case ast.Call(ast.Name(name) | ast.Attribute(_, name), [inner, *_]) | ast.Attribute(inner, name):
                ignored.update([one for one in names_in(inner) if one.id == base_of(inner) and name in SHAPE_ONLY])
    reads = [one for one in step.parts if isinstance(one, ast.Name) and one not in ignored]
    loaded = {one.id for one in reads if isinstance(one.ctx, ast.Load)}
    for loop in (node for node in step.parts if isinstance(node, ast.comprehension)):
        if loaded.isdisjoint(one.id for one in names_in(loop.target)):
            ignored.add(loop.iter)
    return {one.id for one in reads if one not in ignored and isinstance(one.ctx, ast.Load)} | (
        set(step.reads) & set(step.binds) if isinstance(step.node, ast.AugAssign) else set()
    )


def _calls_for_effect(step: Step) -> bool:
    return isinstance(step.node, ast.Expr) and any(isinstance(node, ast.Call) for node in step.parts)


def _returns_new(step: Step) -> bool:
    return any(step.node_at(call["span"]) is step.node.value and call.get("result") for call in step.calls)  # type: ignore[attr-defined]


def _passes_on(step: Step, names: set[str]) -> bool:
    """Whether a step gives one of the variables to a function that may keep it, or send it."""
    calls = (node for node in step.parts if isinstance(node, ast.Call)) if step.calls or step.notes else ()
    return any(one.id in names for call in calls for one in names_in(call))


def _escapes(step: Step) -> bool:
    """Whether what a step computes may matter other than through the variables of its own function."""
    written, frame = {*step.binds, *_updates(step)}, step.frame
    if not isinstance(step.node, (ast.Assign, ast.AugAssign, ast.Expr)) or step.raised or has_effect(step):
        return True
    origins = (step.origin(name) for name in _updates(step))  # an item of a container is changed there too
    items = any(
        not one or isinstance(getattr(one.node, "value", None), (ast.Subscript, ast.Attribute)) for one in origins
    )
    return items or not _updates(step) <= step.changed or bool(written & _shared_names(frame.node))


@functools.lru_cache(16)
def _shared_names(function: ast.FunctionDef) -> set[str]:
    """The names that other functions can read: global ones, and those in nested functions and generators."""
    found: set[str] = set()
    for node in list(ast.walk(function))[1:]:
        if isinstance(node, (ast.FunctionDef, ast.Lambda, ast.GeneratorExp)):
            own = {one.arg for one in ast.walk(node) if isinstance(one, ast.arg)}
            found |= {one.id for one in names_in(node)} - own
        elif isinstance(node, (ast.Global, ast.Nonlocal)):
            found.update(node.names)
    return found
