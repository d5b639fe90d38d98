"""Single facts of a recorded run as sentences. Code and values are set between backticks."""

import ast
import re
from collections.abc import Iterable
from typing import Any

from ...trace._expressions import UNKNOWN, code_of, evaluate, is_number, resolved, substituted
from ...trace._values import kind_of, shown
from ...trace.source import of_file
from ...utils.wording import listed, times
from .execution import Loop, Step, contains, names_in, statements_of

MAX_FACTS = 3  # sentences on where a line's values came from


def code(node: ast.AST | str) -> str:
    return f"`{(node if isinstance(node, str) else code_of(node)).replace('`', chr(39))}`"


def value(snapshot: Any) -> str:
    """Return a value for a sentence: a description as it is, and anything else as code."""
    text = (
        repr(snapshot)
        if isinstance(snapshot, float) and snapshot.is_integer() and abs(snapshot) < 1e6
        else shown(snapshot)
    )
    return text if text.startswith(("a ", "an ", "the ")) or is_number(snapshot) else code(text)


def line_of(step: Step, number: int | None = None) -> str:
    """Return "line 4", with its file, or its function in a notebook, if that differs from the checked one's."""
    elsewhere = step.frame.file != step.frame.root.file
    return f"line {number or step.line}" + (of_file(step.frame.file) or f" of {code(step.frame.node.name)}") * elsewhere


def sentence(text: str) -> str:
    is_name = not text.partition(" ")[0].rstrip(",:").replace("'", "").replace("-", "").isalpha()
    return (text if is_name else text[:1].upper() + text[1:]) + "." * (not text.endswith((".", "?")))


def how_often(count: int) -> str:
    return "0 times" if not count else str(times(count))


def arithmetic(node: ast.expr, step: Step, with_result: bool = True) -> str:
    """Return "`(rank - k) % p` is (0 - 2) % 4 = 2", or "" if there is nothing to work out."""
    result = evaluate(node, step.before)
    if result is UNKNOWN or isinstance(getattr(node, "operand", node), ast.Constant):
        return ""
    if isinstance(node, ast.IfExp) and is_number(result):
        chosen = node.body if (test := evaluate(node.test, step.before)) else node.orelse
        why = arithmetic(node.test, step) if isinstance(node.test, ast.Compare) else f"{code(node.test)} is {test}"
        return f"{why}, so {code(node)} gives {code(chosen)}" + f", which is {value(result)}" * (
            code_of(chosen) != shown(result)
        )
    numbers = substituted(node, step.before)
    if kind_of(result) == "range":
        gives = ", ".join(map(shown, result["items"])) + ", ..." * (result["len"] > len(result["items"]))
        same = f" is {code(numbers)}, which" * (numbers != code_of(node))
        return f"{code(node)}{same} gives {gives or 'nothing'}"
    if not is_number(result):
        return ""
    if isinstance(result, bool):
        return f"{code(node)} is {result}" + f" ({code(numbers)})" * (numbers != str(result))
    obvious = numbers.strip("()") in (value(result), repr(result)) or numbers == code_of(node)
    if not with_result and not isinstance(getattr(node, "op", None), ast.FloorDiv):
        return "" if obvious else f"{code(node)} is {numbers}"
    worked = f"{code(node)} is {f'{numbers} = ' * (not obvious)}{value(result)}"
    if isinstance(node, ast.BinOp) and isinstance(node.op, ast.FloorDiv):
        rest = evaluate(ast.BinOp(node.left, ast.Mod(), node.right), step.before)
        return worked + f": `//` drops the remainder, {shown(rest)}" * bool(is_number(rest) and rest)
    return worked


def loop_count(loop: Loop) -> str:
    """Return how often a loop ran, and why."""
    node, ran = loop.node, f"the loop on {line_of(loop.start)} runs {how_often(len(loop.passes))}"
    if isinstance((jump := loop.steps[-1]).node, (ast.Break, ast.Return)) and jump.loops[-1][0] is loop:
        test = condition_of(jump)
        ends = f"the {code(type(jump.node).__name__.lower())} on {line_of(jump)} ends it"
        return f"{ran}, because {ends}" + (f": {condition(test)}" if test else "")
    if isinstance(node, ast.While):
        last = next(step for step in reversed(loop.steps) if step.node is node)
        why = arithmetic(node.test, last) if last.entered is False else ""
        if why and loop.passes and (start := counter_start(loop)):
            name = start.binds[0]
            return f"{ran}: from {code(f'{name} = {shown(start.after[name])}')} on {line_of(start)}, until {why}"
        return f"{ran}, until {why}" if why and loop.passes else f"{ran}: {why}" if why else ran
    items = evaluate(node.iter, loop.start.before)
    why = arithmetic(node.iter, loop.start)
    if not why and items is not UNKNOWN and kind_of(items) != "range":
        why = f"{code(node.iter)} has {items['len']} items" if isinstance(items, dict) and "len" in items else ""
    return f"{ran}, because {why}" if why else f"{ran}, over {code(node.iter)}"


def counter_start(loop: Loop) -> Step | None:
    """Return the step that gives the counter of a `while` loop its first value."""
    counters = (name for name in loop.start.reads if any(name in step.binds for step in loop.steps))
    origins = (loop.start.origin(name) for name in counters if is_number(loop.start.before.get(name)))
    return next((one for one in origins if one and len(one.binds) == 1 and isinstance(loop.node, ast.While)), None)


def condition_of(step: Step) -> Step | None:
    """Return the innermost `if` that chose to run this step."""
    around = [node for node in statements_of(step.frame.node) if isinstance(node, ast.If) and contains(node, step.node)]
    earlier = (one for one in reversed(step.frame.steps) if one.index < step.index)
    return next((one for one in earlier if around and one.node is around[-1]), None)


def condition(step: Step) -> str:
    """Return what the test of an `if` or `while` came to."""
    test = step.node.test  # type: ignore[attr-defined]
    if kind_of(text := evaluate(test, step.before)) == "text" and text["len"]:
        return f"on {line_of(step)}, {code(test)} is the string {value(text)}, and any non-empty string counts as true"
    held = [
        (one.id, step.before[one.id])
        for one in names_in(test)
        if kind_of(step.before.get(one.id, UNKNOWN)) in ("text", "number")
    ]
    values = in_a_list(f"{code(name)} is {value(one)}" for name, one in held[:2]) if held else ""
    if type(number := evaluate(test, step.before)) is int and not isinstance(test, ast.Name):
        return f"on {line_of(step)}, {arithmetic(test, step)}, which counts as {str(bool(number)).lower()}"
    plain = f"{code(test)} is {step.entered}" + f", because {values}" * bool(values)
    return f"on {line_of(step)}, {arithmetic(test, step) or plain}"


def provenance(name: str, step: Step) -> str:
    """Return where the value of a name came from; "" for a parameter, or a loop variable in its own loop."""
    origin, held = step.origin(name), step.before.get(name, UNKNOWN)
    if held is UNKNOWN or any(isinstance(one, ast.NamedExpr) and one.target.id == name for one in step.parts):
        return ""
    if origin is None and step.frame.caller and name in step.frame.arguments and name not in step.frame.parameters:
        return provenance(name, step.frame.caller)  # of the function around this one
    if origin is None:
        outside = name in step.frame.outer and name not in step.frame.arguments
        if outside and kind_of(held) not in ("function", "module"):
            return (
                f"{code(name)} is not set in {code(step.frame.node.name)}:"
                f" it is {value(held)}, from outside the function"
            )
        return ""
    if isinstance(origin.node, ast.For) and contains(origin.node, step.node) and is_number(held):
        return ""
    counts = any(isinstance(loop.node, ast.While) and name in loop.start.reads for loop, _ in step.loops)
    if counts and is_number(held) and not held and not origin.loops:  # the usual start of a counter
        return ""
    if isinstance(origin.node, ast.For) and is_number(held):
        return f"{code(name)} is still {value(held)}, from the loop on {line_of(origin)}"
    if isinstance(origin.node, ast.For):
        return f"{code(name)} is {value(held)}, from the loop on {line_of(origin)} over {code(origin.node.iter)}"
    if origin.after.get(name) != held:  # it has been changed in place since
        return _changed_in_place(name, origin, step)
    if is_number(held) and (update := updated_first(name, step)) and name in step.loops[-1][0].start.reads:
        return too_early(name, update, step)  # the loop has tested its counter before that
    source = assigned_to(name, origin)
    if origin.delegates and isinstance(source, ast.Call):
        if not is_number(held) or all(isinstance(one, ast.Name) for one in source.args):
            return ""  # ringlab computed it, and the table shows its value
    text = f"{code(name)} is {value(held)}, from {line_of(origin)}"
    if isinstance(origin.node, ast.AugAssign):
        return f"{text}, where {code(origin.node)} starts from {value(origin.before[name])}"
    if isinstance(source, ast.Lambda):
        return f"{code(name)} is {code(source)}, from {line_of(origin)}"
    if source is None or isinstance(source, ast.Constant):
        return text + _unpacked_from(name, origin)
    if worked := arithmetic(source, origin):
        return f"{code(name)} comes from {line_of(origin)}, where {worked}"
    return f"{text}: {spelt_out(source, origin)}"


def spelt_out(node: ast.expr, step: Step) -> str:
    """Return an expression with what its indices or its numeric arguments came to, or what its helper returned."""
    text, plain = code(node), resolved(node, step.before)
    if plain != code_of(node):
        return f"{text}, which is {code(plain)}"
    for last in (frame.steps[-1] for frame in step.callees if frame.file == step.frame.file and len(frame.steps) < 4):
        if isinstance(last.node, ast.Return) and last.node.value:
            return f"{text}, which on {line_of(last)} returns {spelt_out(last.node.value, last)}"
    arguments = (one for call in ast.walk(node) if isinstance(call, ast.Call) for one in call.args)
    operands = [node.left, node.right] if isinstance(node, ast.BinOp) else []
    numbers = [worked for one in operands if (worked := arithmetic(one, step))]
    numbers = numbers or [worked for one in arguments if (worked := arithmetic(one, step))]
    return text + f", where {in_a_list(numbers[:2])}" * bool(numbers)


def unchanged_in_loop(name: str, step: Step) -> list[str]:
    """Say so if the loop around a step never changes a variable."""
    loop = step.loops[-1][0] if step.loops else None
    if loop is None or any(name in one.binds or one.after.get(name) != step.before.get(name) for one in loop.steps):
        return []
    return [f"Nothing in the loop on {line_of(loop.start)} changes {code(name)}."]


def assigned_to(name: str, step: Step) -> ast.expr | None:
    """Return the expression that a plain assignment gives to a name."""
    for node in step.parts:
        if isinstance(node, ast.NamedExpr) and node.target.id == name:
            return node.value
    if not isinstance(step.node, ast.Assign):
        return None
    target, source = step.node.targets[0], step.node.value
    pairs = [(target, source)]
    if isinstance(target, ast.Tuple) and isinstance(source, ast.Tuple):
        pairs = list(zip(target.elts, source.elts))
    return next((one for left, one in pairs if isinstance(left, ast.Name) and left.id == name), None)


def indices(step: Step) -> list[ast.expr]:
    """Return the indices of a statement that are numbers."""
    found = (node.slice for node in step.parts if isinstance(node, ast.Subscript))
    return list({code_of(node): node for node in found if is_number(evaluate(node, step.before))}.values())


def divisors(step: Step) -> list[ast.expr]:
    """Return what a statement divides by."""
    divisions = (one for one in [step.node, *step.parts] if isinstance(getattr(one, "op", None), ast.Div))
    return [one.right if isinstance(one, ast.BinOp) else one.value for one in divisions]  # type: ignore[attr-defined]


def working(step: Step, nodes: Iterable[ast.expr]) -> list[str]:
    """Return sentences on how some expressions of a step got their values, the nearest sources first."""
    near, far = [], []
    for node in nodes:
        if not isinstance(node, ast.Name) and (worked := arithmetic(node, step)):
            near.append(f"on {line_of(step)}, {worked}")
        for last, one in _returned_by(node, step):
            near += _inside_helper(last, one)
        for name in dict.fromkeys(one.id for one in names_in(node)):
            if not _is_plain_length(name, step):
                near += [provenance(name, step), skipped_assignment(name, step), _branch_of(name, step)]
            origin = step.origin(name)
            if origin and is_number(step.before.get(name)) and (source := assigned_to(name, origin)):
                behind = (one.id for one in names_in(source) if one.id != name and not _is_plain_length(one.id, origin))
                far += [provenance(one, origin) for one in behind]
            if step.frame.caller and origin is None and (passed := argument_for(name, step)):
                near += working(step.frame.caller, [passed]) or [_passed_in(name, passed, step.frame.caller)]
            else:
                near.append(default_of(name, step))
    return list(dict.fromkeys(map(sentence, filter(None, near + far))))[:MAX_FACTS]


def argument_for(name: str, step: Step) -> ast.expr | None:
    """Return the expression that the caller of a step's function passed for a parameter."""
    frame = step.frame
    if not isinstance(call := frame.call, ast.Call) or any(isinstance(one, ast.Starred) for one in call.args):
        return None
    if code_of(call.func) != frame.node.name:  # a method, or a function that another one has called
        return None
    passed = dict(zip(frame.parameters, call.args)) | {one.arg or "": one.value for one in call.keywords}
    return passed.get(name)


def expressions_behind(step: Step, nodes: Iterable[ast.expr]) -> list[tuple[Step, ast.expr]]:
    """Return these expressions, and those that gave their names a number, each with its step."""
    found = [(step, node) for node in nodes]
    for at, node in found:  # grows as it goes
        found += [entry for entry in _returned_by(node, at) if entry not in found]
        for name in names_in(node) if len(found) < 12 else ():
            if (origin := at.origin(name.id)) is not None:
                at_source, source = origin, assigned_to(name.id, origin)
            else:
                at_source, source = at.frame.caller or at, argument_for(name.id, at)
            if source is not None and is_number(at.before.get(name.id)) and (at_source, source) not in found:
                found.append((at_source, source))
    return found


def containers_in(step: Step) -> list[str]:
    """Say what the lists and dicts hold that the function has built and a step reads."""
    built = (name for name in step.reads if step.origin(name) and kind_of(step.before.get(name)) in ("list", "dict"))
    return [sentence(f"on {line_of(step)}, {code(name)} is {value(step.before[name])}") for name in built][:1]


def is_self_contained(node: ast.expr, step: Step, correct: Iterable[str] = ()) -> bool:
    """Return whether an expression uses only the checker's arguments, their lengths, counters and `correct` names."""
    counters = [name for loop, number in step.loops for name in loop.start.binds if step.before.get(name) == number]
    names = (one.id for one in names_in(node) if isinstance(one.ctx, ast.Load) and one.id in step.before)
    given = [name for name in step.frame.parameters if not step.frame.caller and step.origin(name) is None]
    return all(name in (*counters, *given, *correct) or _is_plain_length(name, step) for name in names)


def in_a_list(things: Iterable[object], most: int = 5) -> str:
    texts = [str(thing) for thing in things]
    return str(listed(texts)) if len(texts) <= most else ", ".join([*texts[:most], "..."])


def _passed_in(parameter: str, passed: ast.expr, caller: Step) -> str:
    """Say where a helper's parameter got its number, unless the caller only passes on its own of the same name."""
    origin = caller.origin(passed.id) if isinstance(passed, ast.Name) else None
    if kind_of(held := evaluate(passed, caller.before)) not in ("number", "text"):
        return ""
    held = value(held)
    if origin is not None and isinstance(origin.node, ast.For):
        return f"{code(parameter)} is {held}, from the loop on {line_of(origin)} over {code(origin.node.iter)}"
    renamed = code_of(passed) != parameter and origin is None
    return f"{code(parameter)} is {held}, because {line_of(caller)} passes {code(passed)} for it" * renamed


def _inside_helper(last: Step, returned: ast.expr) -> list[str]:
    """How a helper came to the number that it returns: its last test, its arithmetic and its defaults."""
    tests = [one for one in last.frame.steps if isinstance(one.node, ast.If) and one.entered is not None]
    worked = arithmetic(returned, last)
    text = f"on {line_of(last)}, {worked}" * bool(worked)
    if tests:
        text = f"{condition(tests[-1])}, so {line_of(last)} returns {code(returned)}"
    return [text, *(default_of(name.id, last) for name in names_in(returned))]


def default_of(name: str, step: Step) -> str:
    """Say so if a helper's parameter has its default value."""
    frame, arguments = step.frame, step.frame.node.args
    optional = [one.arg for one in arguments.args[len(arguments.args) - len(arguments.defaults) :]]
    call = frame.call if name in optional and isinstance(frame.call, ast.Call) else None
    plain = call and code_of(call.func) == frame.node.name and "*" not in re.findall(r"[(,] ?(.)", ast.unparse(call))
    if frame.caller is None or not plain or step.origin(name) or argument_for(name, step):
        return ""
    text = f"{code(name)} is {value(step.before[name])}, its default, because {line_of(frame.caller)} does not pass it"
    constant = isinstance(arguments.defaults[optional.index(name)], ast.Constant)
    return text + f"; a default is computed once, when {line_of(step, frame.node.lineno)} runs" * (not constant)


def _branch_of(name: str, step: Step) -> str:
    """For a number that is set under an `if`, say why that branch ran."""
    origin = step.origin(name) if is_number(step.before.get(name)) else None
    test = origin and condition_of(origin)
    if not origin or not test or contains(test.node, step.node):
        return ""
    return f"{line_of(origin)} runs because, {condition(test)}"


def _changed_in_place(name: str, origin: Step, step: Step) -> str:
    """Name the last line that has changed a list or an array through a call, which no assignment shows."""
    between = (one for one in reversed(step.frame.steps) if origin.index < one.index < step.index)
    last = next((one for one in between if name in one.reads and one.before.get(name) != one.after.get(name)), None)
    if last is None or not isinstance(last.node, ast.Expr) or (last.loops and last.loops != step.loops):
        return ""
    was, now = value(last.before[name]), value(last.after[name])
    how = f"from {was} to {now}" if was != now else "in place"
    return f"on {line_of(last)}, {spelt_out(last.node.value, last)} changes {code(name)} {how}"


def _unpacked_from(name: str, step: Step) -> str:
    """For a name that takes one of several values that a helper returns, say which."""
    for last in (frame.steps[-1] for frame in step.callees if len(step.binds) > 1):
        match last.node:
            case ast.Return(ast.Tuple(parts)) if len(parts) == len(step.binds):
                part, names = parts[step.binds.index(name)], code(", ".join(step.binds))
                returned = code(", ".join(map(code_of, parts)))
                return f": {line_of(last)} returns {returned} into {names}, so it gets {code(part)}"
    return ""


def skipped_assignment(name: str, step: Step) -> str:
    """Say so if, since a variable was set, an `if` or a `continue` has skipped a line that changes it."""
    origin = step.origin(name)
    for one in (one for one in step.frame.steps if (origin.index if origin else -1) < one.index < step.index):
        if isinstance(one.node, ast.If) and one.entered is False and not one.node.orelse:
            every_pass = bool(origin and origin.loops and contains(one.node, origin.node))  # it ran in earlier ones
            if (every_pass or is_number(step.before.get(name))) and (line := _line_that_sets(name, one.node.body)):
                return f"{condition(one)}, so {line_of(one, line)} does not change {code(name)}"
        if isinstance(one.node, ast.Continue) and one.loops:
            if line := _line_that_sets(
                name,
                [
                    node
                    for node in one.loops[-1][0].node.body
                    if node.lineno >= one.line and not contains(node, one.node)
                ],
            ):
                skips = f"skips {line_of(one, line)}, so {code(name)} keeps its old value"
                return f"the `continue` on {line_of(one)} {skips}"
    return ""


def _line_that_sets(name: str, block: list[ast.stmt]) -> int:
    stored = (one for part in block for one in names_in(part) if isinstance(one.ctx, ast.Store))
    return next((one.lineno for one in stored if one.id == name), 0)


def updated_first(name: str, step: Step) -> Step | None:
    """Return the step that has moved a counter on earlier in the same pass of a loop."""
    origin = step.origin(name)
    moves = origin and step.loops and origin.loops == step.loops and name in origin.reads
    return origin if origin and moves and is_number(origin.before.get(name)) else None


def too_early(name: str, update: Step, step: Step) -> str:
    was, now = (shown(values[name]) for values in (update.before, update.after))
    return sentence(
        f"{line_of(update)} has already changed {code(name)} from {was} to {now} when {line_of(step)} uses it"
    )


def _returned_by(node: ast.expr, step: Step) -> list[tuple[Step, ast.expr]]:
    """For a call of a helper that gave a number, the expression that it returned."""
    ends = (frame.steps[-1] for frame in step.callees if frame.call is node and is_number(frame.value))
    return [(last, last.node.value) for last in ends if isinstance(last.node, ast.Return) and last.node.value]


def _is_plain_length(name: str, step: Step) -> bool:
    """Whether a name was set as in `p = len(chunks)`, which needs no explanation."""
    origin = step.origin(name)
    if origin is None and step.frame.caller and name in step.frame.arguments and name not in step.frame.parameters:
        return _is_plain_length(name, step.frame.caller)
    match origin and assigned_to(name, origin):
        case ast.Call(ast.Name("len"), [ast.Name(measured)]) if origin:
            of_chunks = measured in origin.frame.parameters[:1] or kind_of(origin.before.get(measured)) == "array"
            return of_chunks and origin.origin(measured) is None  # not something that the function has made
    return False
