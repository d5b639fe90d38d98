"""Four general statements about the steps that feed a wrong value. None of them knows an exercise.

An operation had an unexpected meaning; a variable was stale or overwritten; a jump or a test cut work short; a message
or an input never reaches the result. A line outside the slice is mentioned only for the last two, and only if it takes
a message or would have written a variable in the slice.
"""

import ast
import itertools
from collections.abc import Iterator, Sequence
from typing import Any

from ...trace._expressions import code_of, evaluate, is_number, resolved
from ...trace._values import kind_of
from . import phrases
from .dataflow import Dataflow, base_of, has_effect, written_in
from .execution import (
    JUMPS,
    LOOPS,
    Execution,
    Loop,
    Step,
    contains,
    is_array,
    names_in,
    statements_after,
    statements_of,
)
from .operators import note_on
from .phrases import code, line_of, sentence, value
from .step_notes import Account, Focus

ALLOCATIONS = ("zeros", "empty", "ones", "full")


class Evidence:
    """The slices of a failed run, in the order of execution with the failing rank first.

    `feeding` are the steps that the wrong value depends on, and `working` those that any message or result does.
    `needs` are the parameters that the result must depend on, and `error` is any exception as Python prints it.
    """

    def __init__(
        self, execution: Execution, focus: Focus, needs: Sequence[int], error: str, involves_none: bool
    ) -> None:
        self.execution, self.focus, self.error, self.flow = execution, focus, error, Dataflow(execution)
        self.involves_none = involves_none
        self.rank, self.root = execution.ranks[focus.step.rank], focus.step.frame.root
        self.needs = [name for position, name in enumerate(self.root.parameters) if position in needs]
        self.steps = sorted(execution.steps, key=lambda step: step.rank != self.rank.number)
        self.outputs = [one for one in self.steps if one.communicates or (has_effect(one) and not one.frame.caller)]
        self.outputs += [one for one in self.steps if isinstance(one.node, ast.While) and one.loops[-1][0].communicates]
        wrong = [one.step for one in (focus, focus.also) if one and focus.wrong_step]
        feeding, working = self.flow.slice(wrong or self.outputs), self.flow.slice(wrong + self.outputs)
        self.feeding, self.working = ([one for one in self.steps if one in part] for part in (feeding, working))

    def would_matter(self, block: Sequence[ast.stmt]) -> bool:
        """Whether statements that did not run communicate, or write to a variable that the result is made from."""
        calls = (one for node in block for one in ast.walk(node) if isinstance(one, ast.Call))
        given = {
            name for name in self.needs if kind_of(self.root.arguments.get(name)) in ("function", "object", "pipe")
        }
        read = {name for step in self.outputs for name in step.reads if not is_number(step.before.get(name))}
        return any(name.id in given for call in calls for name in names_in(call)) or any(
            read & written_in(node) for node in block
        )


def find_cause(run: Evidence) -> Account | None:
    """Return the first statement that the run supports."""
    return next(itertools.chain(_misread(run), _stale(run), _cut_short(run), _lost(run)), None)


def _cause(step: Step, text: str, why: str, fix: str, guilty: bool = False) -> Account:
    return Account(Focus(step), [sentence(text)], why, fix, step.line * guilty)


def _misread(run: Evidence) -> Iterator[Account]:
    """An operation does something other than it seems to."""
    failing, reason = run.rank.failing, run.rank.error["reason"] if run.rank.error else None
    for step in [one for one in reversed(run.feeding) if one.rank == failing.rank] if failing else run.feeding:
        for node in (step.node, *step.parts):
            if note := note_on(node, step, run.error, reason):
                yield _cause(step, f"on {line_of(step)}, {note.text}", sentence(note.text), note.fix, note.certain)


def _stale(run: Evidence) -> Iterator[Account]:
    """A variable is not what its name says: it has been overwritten, or is left over from a loop."""
    feeding = set(run.feeding)
    for step, name in ((one, read) for one in run.working for read in one.reads):
        if (origin := step.origin(name)) is None:
            continue
        if step in feeding and _loses_parameter(name, origin, step, run):
            was, now = value(step.frame.arguments[name]), value(origin.after[name])
            text = f"{line_of(origin)} overwrites the parameter {code(name)}: it was {was}, and is now {now}"
            why = f"After that line, the {code(name)} that the function was given is gone."
            yield _cause(
                origin,
                text,
                why,
                f"Leave {code(name)} as it is. Each rank runs only its own part.",
                not is_number(step.frame.arguments[name]),
            )
        if overwriting := next((one for one in _overwrites(name, origin, step) if one in feeding), None):
            was, now = value(overwriting.before[name]), value(overwriting.after[name])
            text = f"{code(name)}, from {line_of(origin)}, is not a copy: {line_of(overwriting)} changes it too,"
            text += f" from {was} to {now}, before {line_of(step)} uses it"
            yield _cause(overwriting, text, "Both names stand for the same memory.", "`.copy()` keeps the old values.")
        if not origin.loops or (
            contains((loop := origin.loops[-1][0]).node, step.node) and step.node not in loop.node.orelse
        ):
            continue
        own, counter = step.loops[-1][0] if step.loops else None, origin.node is loop.node
        if (
            own
            and counter
            and (step in feeding or contains(own.node, loop.node))
            and (text := _other_counter(name, own, loop, run))
        ):
            still = f"{code(name)} is still {value(step.before[name])}, from the loop on {line_of(loop.start)}"
            why = "A loop variable keeps its last value after its loop."
            yield _cause(step, f"on {line_of(step)}, {still}. {text}", why, "Use each loop's own variable in its body.")
        elif len(loop.passes) > 1 and _belongs_inside(name, step, origin, loop, run):
            text = f"{line_of(step)} is outside the loop on {line_of(loop.start)}, so it runs only after all"
            text += f" {len(loop.passes)} passes, with the last value of {code(name)}"
            why = "Only the indented lines under a loop's header are repeated."
            receives = any(note["kind"] == "recv" for note in step.notes)
            yield _cause(step, text, why, "Check which lines belong in the loop.", receives)


def _overwrites(name: str, origin: Step, reader: Step) -> Iterator[Step]:
    """The assignments through another name that replace an array's values before a step combines the two."""
    for step in reader.frame.steps if is_array(origin.after.get(name)) else ():
        if origin.index < step.index < reader.index and isinstance(step.node, ast.Assign) and name in step.changed:
            places = {code_of(one) for one in reader.parts if isinstance(one, ast.Subscript)}
            if name not in step.reads and places & set(map(code_of, step.targets)):
                yield step


def _loses_parameter(name: str, origin: Step, reader: Step, run: Evidence) -> bool:
    """Whether a needed parameter has become a loop's counter, or a kind of value that makes a later line fail."""
    if name not in run.needs or origin.frame.caller or origin.frame.arguments.get(name) == origin.after.get(name):
        return False
    was, now = (kind_of(values.get(name)) for values in (origin.frame.arguments, origin.after))
    if was == "number":
        moves = isinstance(origin.node, ast.For) or (bool(origin.loops) and run.rank.end == "blocked")
        return moves and origin.frame.arguments[name] == origin.rank and reader.communicates
    return bool(reader.raised) and was in ("function", "pipe", "list") and now == "number"


def _other_counter(name: str, own: Loop, ended: Loop, run: Evidence) -> str:
    """Say what the loop counts in which the variable of another, finished loop is read."""
    counters = own.passes[0].binds if own.passes and isinstance(own.node, ast.For) else own.start.reads
    if contains(own.node, ended.node):
        return f"The loop on {line_of(own.start)} uses the same name for its counter" * (name in counters)
    if isinstance(own.node, ast.While) or not own.passes or not counters:
        return ""
    if any(name in written_in(node) for node in own.node.body):
        return ""
    unused = not any(counters[0] in step.reads for step in run.working if step in own.steps)
    beside = counters[0] in run.focus.step.reads or not run.focus.wrong_step  # both may be meant
    return f"The loop on {line_of(own.start)} counts {code(counters[0])}" * (unused or not beside)


def _belongs_inside(name: str, step: Step, origin: Step, loop: Loop, run: Evidence) -> bool:
    """Whether a step after a loop has the message that each pass lacks, or is the only use of what each pass makes."""
    if isinstance(step.node, (ast.Return, *LOOPS, ast.If)) or step.node not in [
        *loop.node.orelse,
        *statements_after(loop.node, step.frame),
    ]:
        return False
    kinds = [note["kind"] for one in loop.steps for note in one.notes]
    if kinds.count("send") and not kinds.count("recv") and any(note["kind"] == "recv" for note in step.notes):
        return run.rank.finished and len(run.rank.events("send")) > len(run.rank.events("recv"))
    if _may_accumulate(name, origin, loop):
        return False
    earlier = [one for one in loop.steps if one.node is origin.node and one is not origin]
    return origin.communicates and bool(earlier) and all(map(run.flow.dead_end, earlier))


def _may_accumulate(name: str, origin: Step, loop: Loop) -> bool:
    """Whether a variable is given an initial value, as a total is that rightly gets used only after its loop."""
    if name in loop.start.before:
        return True
    initial = origin.origin(name)
    return name in origin.reads and initial is not None and not initial.communicates


def _cut_short(run: Evidence) -> Iterator[Account]:
    """A jump, an exception, an empty loop or the end of a function leaves out work that the result needs."""
    working = set(run.working)
    for step in run.steps:
        node, loop, word = step.node, step.loops[-1][0] if step.loops else None, type(step.node).__name__.lower()
        if step.error and step.frame.returned and step in working and (line := _catch_all(step, run)):
            text = f"{line_of(step)} raises {code(': '.join(filter(None, step.error)))}, but the `except` on"
            why = "After an exception, Python skips the rest of the `try` block."
            yield _cause(step, f"{text} {line_of(step, line)} hides that", why, "Remove the `try` to see the error.")
        if isinstance(node, (ast.Return, ast.Break)) and loop and node in loop.node.body and loop.total != 1:
            retries = any(isinstance(one, ast.Continue) for one in statements_of(loop.node))
            if not retries and len(loop.node.body) > 1 and not working.isdisjoint(loop.steps[1:-1]):
                ran = f"has run 1 of its {loop.total} times" if loop.total else "therefore runs only once"
                text = f"the `{word}` on {line_of(step)} is inside the loop on {line_of(loop.start)}, which {ran}"
                yield _cause(step, text, f"`{word}` ends the loop at once.", "Let the loop run to its end.", True)
        if isinstance(node, JUMPS) and not run.focus.wrong_step:
            for rest in (one for one in statements_after(node, step.frame) if run.would_matter([one])):
                text = f"{line_of(step, rest.lineno)} is never reached, because of the `{word}` on {line_of(step)}"
                yield _cause(step, text, f"Nothing after a `{word}` in its block runs.", "Check where it belongs.")
        if loop and step is loop.start and run.execution.size > 2 and step.index <= run.focus.step.index:
            never = all(one.entered is False for one in run.flow.runs[node])
            if never and run.needs and run.would_matter(loop.node.body) and loop.node.body[0] not in run.flow.runs:
                names = [one for one in step.parts if isinstance(one, ast.Name) and one.id in step.reads]
                text = " ".join([sentence(phrases.loop_count(loop)), *phrases.working(step, names)[:1]])
                why, fix = "That loop's body never runs on any rank.", "Check whether it should in this case."
                yield Account(Focus(step), [text], why, fix, is_aside=run.focus.wrong_step)
    for frame in run.rank.frames[::-1] if run.involves_none else ():
        caller, last = frame.caller, frame.steps[-1]
        used = caller in run.feeding and not isinstance(caller.node, ast.Expr) if caller else frame is run.root
        if used and frame.returned and not isinstance(last.node, ast.Return) and not frame.is_generator:
            name = code(frame.node.name)
            text = f"{name} ends without reaching a `return`, so it returns None"
            why, fix = "A function gives back only what a `return` names.", f"End {name} with a `return` of its result."
            yield Account(Focus(last, wrong_step=False), [sentence(text)], why, fix)


def _catch_all(step: Step, run: Evidence) -> int:
    """The line of a handler that catches everything, around a statement that raises every time."""
    around = (node for node in statements_of(step.frame.node) if isinstance(node, ast.Try) and node.handlers)
    for handler in [node.handlers[0] for node in around if any(contains(one, step.node) for one in node.body)][-1:]:
        if handler.type is None or code_of(handler.type) in ("Exception", "BaseException"):
            return handler.lineno * all(one.error for one in run.flow.runs[step.node])
    return 0


def _lost(run: Evidence) -> Iterator[Account]:
    """A message, an update of an array in the slice, or a needed input never reaches the result."""
    for step in {step.node: step for step in reversed(run.steps)}.values():
        meant_to_update = _updates_a_copy(step) or _discards_an_array(step, run) or _compares_instead(step, run)
        if _takes_message(step, run) or meant_to_update:
            if found := lost_value(step, run.flow):
                yield found
    if not run.execution.is_complete:
        return
    calls = [step for step in run.steps if isinstance(step.node, ast.Expr) and step.calls and not step.callees]
    steps, reached = run.flow.sources([*run.outputs, *calls])
    for name in (name for name in run.needs if name not in reached):
        why, users = f"The right result depends on {code(name)}.", [one for one in run.root.steps if name in one.reads]
        made = [one for one in run.rank.steps if one in steps and any(map(_allocates, one.parts))]
        if made and name == next((one for one in run.needs if _holds_arrays(run.root.arguments[one])), ""):
            text = (
                f"the values of {code(name)} never reach the result: it is made from what {line_of(made[0])} allocates"
            )
            if test := phrases.condition_of(made[0]):
                text += f". That line runs because, {phrases.condition(test)}"
            yield _cause(test or made[0], text, why, f"Check where the values of {code(name)} should be read.")
        elif not run.focus.wrong_step and all(map(run.flow.dead_end, users)):
            yield Account(run.focus, [f"The parameter {code(name)} never reaches the result."], why)


def lost_value(step: Step, flow: Dataflow) -> Account | None:
    """Say where the value of a statement ends, if on no rank and in no pass it has any effect."""
    if not (end := flow.dead_end(step)) or not all(map(flow.dead_end, flow.runs[step.node])):
        return None
    node, where, why = end.node, line_of(end), "That value never reaches the result."
    if isinstance(node, ast.Expr) and not end.changed:
        text = f"{where} discards the result of {code(node.value)}"
        if isinstance(node.value, ast.Compare):
            text = f"{where} only compares, so {code(resolved(node.value.left, end.before))} is not changed"
        elif code_of(node).startswith("print("):
            text = f"the `print` on {where} takes a message of its own, and does not keep it" * bool(end.notes)
        return _cause(end, text, why, "Assign the value to where it belongs.", end.communicates) if text else None
    name = base_of(end.targets[0]) if end.targets else min(end.changed)
    text = f"{where} stores {value(end.after[name])} in {code(name)}, but that value is never used"
    if end.delegates and name in end.binds and not _original_of(name, end):  # the mistake is in a later line
        text = f"The value of {code(name)}, {value(end.after[name])}, is never used."
        return Account(Focus(end, wrong_step=False), [text], why, f"Check which line should use {code(name)}.")
    if name not in end.binds:
        text = f"{where} writes to {code(name)}, which never reaches the result"
    elif original := _original_of(name, end):
        text += f". `=` only gives the name {code(name)} a new value: {original} is not changed"
    later = (one for one in end.frame.steps if one.index > end.index and isinstance(one.node, ast.If))
    if test := next((one for one in later if any(part.id == name for part in names_in(one.node))), None):
        return _cause(test, f"{text}: {phrases.condition(test)}", why, "Check what should happen in that case.")
    return _cause(end, text, why, f"Check which line should use {code(name)}, or where the value should be stored.")


def _takes_message(step: Step, run: Evidence) -> bool:
    received = [note.get("value") for note in step.notes if note["kind"] == "recv"]
    results = [call.get("result") for call in step.calls if call.get("new")] if step.communicates else []
    if step.calls and any(map(_holds_arrays, received)) and not any(map(_holds_arrays, results)):
        # The call fills a buffer and returns only a status, so only a later line can lose the message.
        return bool(step.binds) and run.flow.dead_end(step) is not step
    if received and code_of(step.node).startswith("print("):
        return True
    if isinstance(step.node, ast.Expr) and (step.changed or len(step.calls) > 1 or len(step.notes) > 1):
        return False  # another call on that line takes it
    may_matter = isinstance(step.node, ast.Expr) or not run.focus.wrong_step  # a number may be kept just to look at
    return any(map(_holds_arrays, received + results)) or (
        may_matter and not step.notes and not step.callees and any(map(is_number, results))
    )


def _updates_a_copy(step: Step) -> bool:
    """Whether a step has the form `x = x / p`, for an array that belongs to a list or to the calling function."""
    names = step.binds if isinstance(step.node, ast.Assign) and isinstance(step.node.value, ast.BinOp) else ()
    return any(name in step.reads and is_array(step.before.get(name)) and _original_of(name, step) for name in names)


def _discards_an_array(step: Step, run: Evidence) -> bool:
    """Whether a bare call returns a changed copy of an array, and the unchanged array then feeds the wrong value."""
    match step.node:
        case ast.Expr(ast.Call(_, [ast.Name(name), *_]) as node) if not _allocates(node.func):
            readers = [one for one in run.feeding if name in one.reads]
        case _:
            return False
    for one in run.flow.runs[step.node]:
        given = one.before.get(name)
        results = [call.get("result") for call in one.calls if one.node_at(call["span"]) is node]
        if not any(_is_changed_copy(result, given) for result in results):
            continue
        later = [reader for reader in readers if reader.frame is one.frame and reader.index > one.index]
        repeated = any(code_of(node) in code_of(reader.node) for reader in later)
        if not repeated and any(reader.origin(name) is one.origin(name) for reader in later):
            return True
    return False


def _is_changed_copy(result: Any, given: Any) -> bool:
    if not (is_array(result) and is_array(given)):
        return False
    return bool(result["shape"] == given["shape"] and result.get("digest") != given.get("digest"))


def _compares_instead(step: Step, run: Evidence) -> bool:
    """Whether a loop has `x == y` where `=` would have changed a local variable that the wrong value depends on."""
    match step.node:
        case ast.Expr(ast.Compare(ast.Name(name), [ast.Eq()]) as test) if step.loops and not run.focus.wrong_step:
            origin = step.origin(name)
            return origin in run.feeding and not origin.loops and evaluate(test, step.before) is False
    return False


def _original_of(name: str, step: Step) -> str:
    """What a name stood for before a plain assignment: an item of a list, or a variable of the caller."""
    origin, caller = step.origin(name), step.frame.caller
    if not isinstance(step.node, ast.Assign):
        return ""
    if origin is None:
        passed = phrases.argument_for(name, step)
        return f"{code(passed)} in {code(caller.frame.node.name)}" if passed and caller else ""
    source = origin.node.iter if isinstance(origin.node, ast.For) else phrases.assigned_to(name, origin)
    names = names_in(source) if source and (isinstance(source, ast.Subscript) or origin.entered) else []
    return next((code(one) for one in names if kind_of(origin.before.get(one.id)) == "list"), "")


def _holds_arrays(held: object) -> bool:
    return is_array(held) or (isinstance(held, dict) and any(map(is_array, held.get("items", ()))))


def _allocates(node: ast.AST) -> bool:
    return isinstance(node, ast.Attribute) and node.attr.removesuffix("_like") in ALLOCATIONS
