"""An exception in a recorded run, told in the student's own names and values."""

import ast
import difflib
import re
from typing import Any

from ...trace._expressions import UNKNOWN, code_of, evaluate, is_modulo, is_number, out_of_range, resolved
from ...trace._values import kind_of, shown
from ...verdicts._reasons import NO_SUCH_RANK, NOT_A_RANK
from ...verdicts.wording import harmless
from . import phrases
from .account import Account, Focus
from .execution import Rank, Step, contains, header_of, is_array, names_in, statements_of
from .phrases import code, line_of, sentence, value
from .plain_words import in_plain_words, numpy_arguments, value_of

MAX_QUOTED = 50  # characters of a failing expression that is repeated in the sentence
MAX_MESSAGE = 240  # characters of an exception's text


def explain_exception(rank: Rank, many_ranks: bool = True) -> Account | None:
    """Say what the failing expression of a rank's exception was given."""
    step, error = rank.failing, rank.error
    if step is None:
        return None
    who = f" on rank {rank.number}" * many_ranks
    if error["instead"]:
        did, *advice = error["instead"]
        text = sentence(f"{line_of(step)} {did}: {'; '.join(advice)}")
        return Account(Focus(step), [text], "", sentence(advice[0]) if advice else "", step.line)
    message = harmless(error["text"].partition("\n")[0], MAX_MESSAGE)
    node = step.node_at(step.raised)
    where = f"on {line_of(step)}, {code(node)}" if node and len(code_of(node)) < MAX_QUOTED else line_of(step)
    raised = sentence(f"{where} raised {code(error['type'] + f': {message}' * bool(message))}{who}")
    if isinstance(step.node, ast.Raise):
        return Account(Focus(step), [raised])
    if error["type"] in ("NameError", "UnboundLocalError") and (quoted := re.search(r"'(\w+)'", message)):
        return _undefined(step, quoted[1])
    operands = _operands(node, step) if node else [part for part in header_of(step.node) if isinstance(part, ast.expr)]
    if isinstance(step.node, ast.For) and node is None and "unpack" not in message:
        operands = [step.node.iter]
    if isinstance(node, ast.Subscript) and (missing := out_of_range(node, step.before)):
        whole = node.value
        facts = phrases.working(step, [node.slice, *([whole] if _was_built_here(whole, step) else [])])
        wraps = any(is_modulo(one) for _, one in phrases.expressions_behind(step, [node.slice]))
        fix = "" if wraps else f"Compare the index with the length of {code(whole)}."
        fix += " In a ring, indices wrap around, which `%` does." * (not wraps and "recv" in step.frame.root.parameters)
        tested = step.loops[-1][0].start.reads if step.loops else []
        if any(name.id in tested and phrases.updated_first(name.id, step) for name in names_in(node.slice)):
            fix = "Check the order of those two lines."
        if isinstance(held := evaluate(whole, step.before), dict) and held.get("len") == 0:
            fix = f"An index reaches only items that exist. Create {code(whole)} with its items, as in `[None] * p`."
        text = sentence(f"{line_of(step)} asks for {missing} (IndexError{who})")
        return Account(Focus(step, [node.slice]), [text, *facts], "", fix)
    if error["type"] == "AttributeError" and isinstance(node, ast.Attribute) and error["near"]:
        text = f"{code(node.value)} has no {code(node.attr)}. The closest name that it has is {code(error['near'][0])}."
        return Account(
            Focus(step),
            [raised, text],
            "",
            f"Did you mean {code(error['near'][0])}?",
            step.line * (shown(value_of(node.value, step)) in ("a Comm", "a module")),
        )
    if error["reason"] == NO_SUCH_RANK and isinstance(node, ast.Call) and len(node.args) == 2:  # the data is fine
        operands = [operands[0], operands[-1]]
    if step.frame.caller and (passed := _passed_in(step, operands)):
        outer, suspects = step.frame.caller, [one for one, _ in passed]
        given = phrases.in_a_list(f"{_described(one, outer)}, for the parameter {code(name)}" for one, name in passed)
        text = sentence(f"{line_of(outer)} passes {given} of {code(step.frame.node.name)}")
        facts = [*_unfilled(outer, suspects), *phrases.working(outer, _indices_or_names(suspects))]
        return Account(Focus(outer, _indices_or_names(suspects)), [text, *facts, raised])
    suspects = _indices_or_names(
        [one for one in operands if not (isinstance(one, ast.Subscript) and is_array(value_of(one, step)))]
    )
    swapped = error["reason"] == NOT_A_RANK and is_array(value_of(operands[-1], step))
    misuse = swapped or re.search(r"argument(s|\b.*missing)|missing.*argument", message)
    origins = [] if misuse else phrases.working(step, suspects)[-2:]
    untold = [one for one in operands if not any(f"{code(one)} is" in text for text in origins)]
    unfilled = _unfilled(step, operands)
    facts = [*_operand_values(step, untold), *origins]
    facts = facts or _operand_values(step, [ast.Name(name) for name in step.reads if not misuse])
    plain, fix = in_plain_words(node, operands, step, message, error["reason"])
    if (
        not plain
        and error["type"] == "TypeError"
        and isinstance(node, ast.Call)
        and (bound := numpy_arguments(node, step))
    ):
        plain, fix = f"{code(node.func)} takes {bound}", f"Compare that with {code(f'help({code_of(node.func)})')}."
        fix = "To add two arrays element by element, write `+`." if code_of(node.func) == "np.sum" else fix
    lead = [sentence(f"on {line_of(step)}, {plain}")] if plain else []
    if plain:  # it has the values that matter
        told = [one for one in untold if f"{code(one)} is" in plain or f"{code(one)} has no" in plain]
        facts = [*_operand_values(step, [one for one in untold if one not in told]), *origins]
    lead += unfilled
    why = (
        sentence(plain) if plain else f"Python cannot complete {code(node) if node else 'that line'} with those values."
    )
    return Account(Focus(step, suspects), [*lead, *facts, raised] if lead else [raised, *facts], why, fix)


def _shadowed(step: Step, name: str, lines: list[int]) -> Account | None:
    """A function reads a variable of the code around it, but also assigns to that name."""
    frame, around = step.frame, step.frame.caller
    declared = [node for node in statements_of(frame.node) if isinstance(node, ast.Global) and name in node.names]
    while around and not contains(around.frame.node, frame.node):
        around = around.frame.caller
    if declared:
        text = f"{code(f'global {name}')} on {line_of(step, declared[0].lineno)} names a variable outside all"
        text += f" functions, and there is no {code(name)} there when {line_of(step)} reads it (NameError)"
        if around and name in around.before:
            other = f"The {code(name)} of {code(around.frame.node.name)} is another variable."
            return Account(Focus(step), [text + ".", other], other, "Write `nonlocal` instead.")
        return Account(Focus(step), [text + "."], "", f"Pass {code(name)} in, and return its new value.")
    if around and name in around.before:
        keyword, whose = "nonlocal", f"of {code(around.frame.node.name)}"
    elif at := [number for number, text in enumerate(frame.lines, 1) if re.match(rf"{name}\s*=", text)]:
        keyword, whose = "global", f"from {line_of(step, at[0])}"
    else:
        return None
    text = f"because {line_of(step, lines[0])} assigns to {code(name)}, it is a local variable in all of"
    text += f" {code(frame.node.name)}, and not the {code(name)} {whose}"
    symptom = f"So it has no value yet when {line_of(step)} reads it (UnboundLocalError)."
    why = "A name that a function assigns to anywhere is local everywhere in that function."
    fix = (
        f"Begin {code(frame.node.name)} with {code(f'{keyword} {name}')}, or pass the value in and return the new one."
    )
    return Account(Focus(step), [sentence(text), symptom], why, fix)


def _undefined(step: Step, name: str) -> Account:
    stores = [
        one for node in statements_of(step.frame.node) for one in names_in(node) if isinstance(one.ctx, ast.Store)
    ]
    lines = sorted({one.lineno for one in stores if one.id == name})
    if lines and (shadowed := _shadowed(step, name, lines)):
        return shadowed
    counters = [(loop, loop.passes[0].binds) for loop, _ in step.loops if isinstance(loop.node, ast.For)]
    unused = [
        (loop, names[0])
        for loop, names in counters
        if names and not any(names[0] == one.id for part in loop.node.body for one in names_in(part))
    ]
    counts = [
        f"The loop on {line_of(loop.start)} counts {code(counter)}." for loop, counter in unused[-1:] if len(name) < 3
    ]
    if lines:
        text = (
            f"{line_of(step)} uses {code(name)} before it has a value: it"
            f" is set only on line {phrases.in_a_list(lines)}"
        )
        tests = [one for one in step.frame.steps if isinstance(one.node, ast.If) and one.entered is not None]
        skipped = [one for one in tests if one.line < lines[0] <= (one.node.end_lineno or 0)]
        facts = [
            sentence(f"on rank {step.rank}, that line was skipped: {phrases.condition(one)}") for one in skipped[-1:]
        ]
        return Account(
            Focus(step),
            [sentence(f"{text} (UnboundLocalError)"), *facts, *counts],
            "",
            f"Set {code(name)} before {line_of(step)} runs.",
        )
    known = [one for one in step.before if one not in step.frame.outer]
    near = difflib.get_close_matches(name, known, 1) or [one for one in known if one.lower() == name.lower()]
    text = (
        f"{line_of(step)} uses {code(name)}, which is defined neither in"
        f" {code(step.frame.node.name)} nor in a cell that has run"
    )
    names = f"The names that the function has there are {phrases.in_a_list(map(code, known), 10)}."
    fix = (
        f"Did you mean {code(near[0])}?"
        if near
        else f"Define {code(name)} before that line, or use one of those names."
    )
    return Account(Focus(step), [sentence(f"{text} (NameError)"), *(counts or [names])], "", fix)


def _operands(node: ast.expr, step: Step) -> list[ast.expr]:
    """The expressions whose values an operation was given."""
    if isinstance(node, ast.Call):
        is_method = isinstance(node.func, ast.Attribute) and not is_number(evaluate(node.func, step.before))
        callee = node.func.value if is_method else node.func  # type: ignore[attr-defined]
        return [callee, *node.args, *(one.value for one in node.keywords)]
    parts = [part for part in ast.iter_child_nodes(node) if isinstance(part, ast.expr)]
    return [leaf for part in parts for leaf in (_operands(part, step) if isinstance(part, ast.Slice) else [part])] or [
        node
    ]


def _described(node: ast.expr, step: Step) -> str:
    held = value_of(node, step)
    return code(resolved(node, step.before)) + (f", which is {value(held)}" if held is not UNKNOWN else "")


def _operand_values(step: Step, operands: list[ast.expr]) -> list[str]:
    called = {id(node.func) for node in step.parts if isinstance(node, ast.Call)}
    facts = []
    for node in operands:
        known = [node] if value_of(node, step) is not UNKNOWN else names_in(node)
        for part in known:
            held = value_of(part, step)
            plain = kind_of(held) in ("module", "unknown") or (kind_of(held) == "function" and id(part) in called)
            if not plain and not isinstance(part, ast.Constant) and shown(held) != "a Comm":
                facts.append(f"{code(resolved(part, step.before))} is {value(held)}")
    return [f"There, {phrases.in_a_list(dict.fromkeys(facts), 4)}."] if facts else []


def _passed_in(step: Step, operands: list[ast.expr]) -> list[tuple[ast.expr, str]]:
    """The arguments of the call, with their parameters, if the failing operation works on nothing else."""
    names = [name.id for node in operands for name in names_in(node)]
    names = [name for name in dict.fromkeys(names) if name in step.before and name not in step.frame.outer]
    passed = [(phrases.argument_for(name, step), name) for name in names if step.origin(name) is None]
    return [(node, name) for node, name in passed if node] if len(passed) == len(names) else []


def _indices_or_names(nodes: list[ast.expr]) -> list[ast.expr]:
    """Each expression, or its index if it takes one item by a computed index."""
    return [
        node.slice
        if isinstance(node, ast.Subscript) and not isinstance(node.slice, (ast.Slice, ast.Constant))
        else node
        for node in nodes
    ]


def _was_built_here(node: ast.expr, step: Step) -> bool:
    return isinstance(node, ast.Name) and step.origin(node.id) is not None


def _unfilled(step: Step, nodes: list[ast.expr]) -> list[str]:
    """Say which items of a list of placeholders have been set, and by which lines."""
    for name in (name for node in nodes for name in names_in(node)):
        held: Any = step.before.get(name.id)
        if kind_of(held) != "list" or None not in held["items"]:
            continue
        stores: dict[ast.stmt, list[Step]] = {}
        for one in step.frame.steps[: step.frame.steps.index(step)]:
            if any(isinstance(target, ast.Subscript) and code_of(target.value) == name.id for target in one.targets):
                stores.setdefault(one.node, []).append(one)
        filled = [
            (
                f"{line_of(steps[0])} has set"
                f" {phrases.in_a_list(code(resolved(one.targets[0], one.before)) for one in steps)}"
            )
            for steps in stores.values()
        ]
        empty = [code(f"{name.id}[{index}]") for index, item in enumerate(held["items"]) if item is None]
        still = f"{phrases.in_a_list(empty)} {'is' if len(empty) == 1 else 'are'} still None"
        loops = [steps[-1].loops[-1][0] for steps in stores.values() if steps[-1].loops and not step.loops]
        text = f"{still}: {', and '.join(filled) or f'no line has set an item of {code(name)}'}"
        reasons = _longer(name.id, step) or _set_twice(stores)
        return [sentence(text), *(reasons or (sentence(phrases.loop_count(loop)) for loop in loops[:1]))]
    return []


def _set_twice(stores: dict[ast.stmt, list[Step]]) -> list[str]:
    """Name the first assignment to an item that an earlier one has set, and work out its index."""
    first: dict[str, Step] = {}
    for one in sorted((one for steps in stores.values() for one in steps), key=lambda step: step.index):
        item = resolved(one.targets[0], one.before)
        if (earlier := first.setdefault(item, one)) is not one:
            text = sentence(f"{line_of(one)} overwrites {code(item)}, which {line_of(earlier)} has already set")
            return [text, *phrases.working(one, phrases.indices(one)[:1])[:1]]
    return []


def _longer(name: str, step: Step) -> list[str]:
    """Name the last line before a step that added items to a list without creating it."""
    for one in reversed(step.frame.steps[: step.frame.steps.index(step)]):
        was: Any = one.before.get(name)
        now: Any = one.after.get(name)
        if isinstance(one.node, ast.Expr) and kind_of(was) == kind_of(now) == "list" and now["len"] > was["len"]:
            return [f"On {line_of(one)}, {code(one.node)} makes {code(name)} longer, and replaces none of its items."]
    return []
