"""An exception in a recorded run, told in the student's own names and values."""

import ast
import difflib
import itertools
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from ...trace._expressions import UNKNOWN, code_of, evaluate, is_modulo, is_number, out_of_range, resolved
from ...trace._values import kind_of, shown
from ...utils.source_locations import file_name
from ...utils.wording import harmless
from ...verdicts._reasons import NO_SUCH_RANK, NOT_A_RANK
from . import phrases
from .execution import Data, Execution, Rank, Step, contains, header_of, is_array, names_in, statements_of
from .operand_errors import in_plain_words, numpy_arguments, value_of
from .phrases import code, line_of, sentence, value
from .step_notes import Account, Focus

COMMUNICATORS = ("a Comm", "an Intracomm", "a Cartcomm")  # as they are shown

MAX_QUOTED = 50  # characters of a failing expression that is repeated in the sentence
MAX_MESSAGE = 240  # characters of an exception's text


@dataclass(frozen=True)
class _Failure:
    """A rank's exception. `node` is the expression that raised it, if known, and `operands` are what that was given."""

    execution: Execution
    step: Step
    error: Data
    message: str
    node: ast.expr | None
    operands: list[ast.expr]

    @property
    def on_rank(self) -> str:
        if self.execution.size == 1:
            return ""
        return f" on rank {self.step.rank}"

    @property
    def exception(self) -> str:
        if not self.message:
            return code(self.error["type"])
        return code(f"{self.error['type']}: {self.message}")

    @property
    def raised(self) -> str:
        """The sentence that says what was raised, and where."""
        where = line_of(self.step)
        if self.node and len(code_of(self.node)) < MAX_QUOTED:
            where = f"on {where}, {code(self.node)}"
        return sentence(f"{where} raised {self.exception}{self.on_rank}")


def explain_exception(execution: Execution, rank: Rank) -> Account | None:
    """Describe a rank's exception as the first kind of error that fits it."""
    step, error = rank.failing, rank.error
    if step is None:
        return None
    message = harmless(error["text"].partition("\n")[0], MAX_MESSAGE)
    node = step.node_at(step.raised)
    operands = _failing_operands(step, node, message, error["reason"])
    failure = _Failure(execution, step, error, message, node, operands)
    return (
        _disturbed_algorithm(failure)
        or _error_with_advice(failure)
        or _raise_statement(failure)
        or _name_error(failure)
        or _index_error(failure)
        or _attribute_error(failure)
        or _bad_argument(failure)
        or _bad_operands(failure)
    )


def _failing_operands(step: Step, node: ast.expr | None, message: str, reason: str | None) -> list[ast.expr]:
    if node is None:
        if isinstance(step.node, ast.For) and "unpack" not in message:
            return [step.node.iter]
        return [part for part in header_of(step.node) if isinstance(part, ast.expr)]
    operands = _operands(node, step)
    if reason == NO_SUCH_RANK and isinstance(node, ast.Call) and len(node.args) == 2:  # the data is fine
        return [operands[0], *operands[2:]]
    return operands


def _disturbed_algorithm(failure: _Failure) -> Account | None:
    """A built-in algorithm raised after its messages got mixed up with the student's, so its call is not at fault."""
    if not failure.error["in_algorithm"]:
        return None
    for step, kind in _crossed_messages(failure.execution):
        raised = f"a built-in algorithm raised {failure.exception}{failure.on_rank}"
        crossed = f"the `{kind}` on {line_of(step)} exchanges a message with a built-in algorithm on another rank"
        why = "Messages between two ranks arrive in order, whether your code or the algorithm sent them."
        fix = "Match each of your own sends with a receive of your own."
        return Account(Focus(step), [sentence(raised), sentence(crossed)], why, fix)
    return None


def _crossed_messages(execution: Execution) -> Iterator[tuple[Step, str]]:
    """Yield the student's own sends and receives that have a built-in algorithm at their other end."""
    for sender, receiver in itertools.permutations(execution.ranks.values(), 2):
        sends = [(step, note) for step, note in sender.events("send") if note.get("peer") == receiver.number]
        receives = [(step, note) for step, note in receiver.events("recv") if note.get("peer") == sender.number]
        for ends in zip(sends, receives):
            own = [(step, note["kind"]) for step, note in ends if "delegated" not in note]
            if len(own) == 1:
                yield own[0]


def _error_with_advice(failure: _Failure) -> Account | None:
    """The exception itself says what to do instead."""
    if not failure.error["instead"]:
        return None
    step = failure.step
    did, *advice = failure.error["instead"]
    text = sentence(f"{line_of(step)} {did}: {'; '.join(advice)}")
    fix = sentence(advice[0]) if advice else ""
    return Account(Focus(step), [text], fix=fix, guilty=step.line)


def _raise_statement(failure: _Failure) -> Account | None:
    if not isinstance(failure.step.node, ast.Raise):
        return None
    return Account(Focus(failure.step), [failure.raised])


def _name_error(failure: _Failure) -> Account | None:
    quoted = re.search(r"'(\w+)'", failure.message)
    if failure.error["type"] not in ("NameError", "UnboundLocalError") or not quoted:
        return None
    step, name = failure.step, quoted[1]
    uses = [one for node in statements_of(step.frame.node) for one in names_in(node) if one.id == name]
    assignments = sorted({one.lineno for one in uses if isinstance(one.ctx, ast.Store)})
    if not assignments:
        return _undefined(step, name)
    return _shadowed(step, name, assignments) or _unassigned(step, name, assignments)


def _index_error(failure: _Failure) -> Account | None:
    step, node = failure.step, failure.node
    if not isinstance(node, ast.Subscript):
        return None
    missing = out_of_range(node, step.before)
    if not missing:
        return None
    to_explain = [node.slice]
    if _was_built_here(node.value, step):
        to_explain.append(node.value)
    text = sentence(f"{line_of(step)} asks for {missing} (IndexError{failure.on_rank})")
    facts = phrases.working(step, to_explain)
    return Account(Focus(step, [node.slice]), [text, *facts], fix=_index_advice(step, node))


def _index_advice(step: Step, node: ast.Subscript) -> str:
    held = evaluate(node.value, step.before)
    if isinstance(held, dict) and held.get("len") == 0:
        return f"An index reaches only items that exist. Create {code(node.value)} with its items, as in `[None] * p`."
    if step.loops:
        loop, _ = step.loops[-1]
        tested = [name.id for name in names_in(node.slice) if name.id in loop.start.reads]
        if any(phrases.updated_first(name, step) for name in tested):
            return "Check the order of those two lines."
    if any(is_modulo(one) for _, one in phrases.expressions_behind(step, [node.slice])):
        return ""
    advice = f"Compare the index with the length of {code(node.value)}."
    if "recv" in step.frame.root.parameters:
        advice += " In a ring, indices wrap around, which `%` does."
    return advice


def _attribute_error(failure: _Failure) -> Account | None:
    """The object has an attribute with a similar name."""
    step, node = failure.step, failure.node
    if not isinstance(node, ast.Attribute) or not failure.error["near"]:
        return None
    closest = code(failure.error["near"][0])
    text = f"{code(node.value)} has no {code(node.attr)}. The closest name that it has is {closest}."
    guilty = 0
    if shown(value_of(node.value, step)) in (*COMMUNICATORS, "a module"):  # any other object may itself be the mistake
        guilty = step.line
    return Account(Focus(step), [failure.raised, text], fix=f"Did you mean {closest}?", guilty=guilty)


def _bad_argument(failure: _Failure) -> Account | None:
    """A helper fails on nothing but what its caller passed."""
    step, caller = failure.step, failure.step.frame.caller
    if caller is None:
        return None
    passed = _passed_in(step, failure.operands)
    if not passed:
        return None
    arguments = [argument for argument, _ in passed]
    suspects = _indices_or_names(arguments)
    given = phrases.in_a_list(f"{_described(one, caller)}, for the parameter {code(name)}" for one, name in passed)
    text = sentence(f"{line_of(caller)} passes {given} of {code(step.frame.node.name)}")
    facts = [*_unfilled(caller, arguments), *phrases.working(caller, suspects)]
    return Account(Focus(caller, suspects), [text, *facts, failure.raised])


def _bad_operands(failure: _Failure) -> Account:
    """Any other error: give the values of the operands, and where they come from."""
    step = failure.step
    suspects = _indices_or_names([one for one in failure.operands if not _selects_array(one, step)])
    problem, fix = _problem_and_advice(failure)
    facts = _operand_facts(failure, suspects, problem)
    lead = _unfilled(step, failure.operands)
    if problem:
        lead.insert(0, sentence(f"on {line_of(step)}, {problem}"))
        why = sentence(problem)
    elif failure.node:
        why = f"Python cannot complete {code(failure.node)} with those values."
    else:
        why = "Python cannot complete that line with those values."
    if lead:
        return Account(Focus(step, suspects), [*lead, *facts, failure.raised], why, fix)
    return Account(Focus(step, suspects), [failure.raised, *facts], why, fix)


def _selects_array(node: ast.expr, step: Step) -> bool:
    return isinstance(node, ast.Subscript) and is_array(value_of(node, step))


def _problem_and_advice(failure: _Failure) -> tuple[str, str]:
    """Return what the operands show to be wrong, and advice. Either may be empty."""
    step, node = failure.step, failure.node
    problem, advice = in_plain_words(node, failure.operands, step, failure.message, failure.error["reason"])
    if problem or failure.error["type"] != "TypeError" or not isinstance(node, ast.Call):
        return problem, advice
    arguments = numpy_arguments(node, step)
    if not arguments:
        return "", advice
    problem = f"{code(node.func)} takes {arguments}"
    function = code_of(node.func)
    if function == "np.sum":
        return problem, "To add two arrays element by element, write `+`."
    return problem, f"Compare that with {code(f'help({function})')}."


def _operand_facts(failure: _Failure, suspects: list[ast.expr], problem: str) -> list[str]:
    """Give the origins of the suspects, and the values of the operands that no other sentence has."""
    step = failure.step
    malformed = _is_malformed_call(failure)
    origins = []
    if not malformed:
        origins = phrases.working(step, suspects)[-2:]
    said = "\n".join([problem, *origins])
    untold = [one for one in failure.operands if f"{code(one)} is" not in said]
    facts = [*_operand_values(step, untold), *origins]
    if facts or problem or malformed:
        return facts
    return _operand_values(step, [ast.Name(name) for name in step.reads])


def _is_malformed_call(failure: _Failure) -> bool:
    """Whether the number or the order of the arguments is wrong, so that their origins do not matter."""
    if failure.error["reason"] == NOT_A_RANK and is_array(value_of(failure.operands[-1], failure.step)):
        return True
    return bool(re.search(r"argument(s|\b.*missing)|missing.*argument", failure.message))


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


def _unassigned(step: Step, name: str, lines: list[int]) -> Account:
    """None of the `lines` that assign to a local variable has run yet."""
    text = f"{line_of(step)} uses {code(name)} before it has a value: it is set only on line {phrases.in_a_list(lines)}"
    sentences = [sentence(f"{text} (UnboundLocalError)")]
    tests = [one for one in step.frame.steps if isinstance(one.node, ast.If) and one.entered is not None]
    skipped = [one for one in tests if one.line < lines[0] <= (one.node.end_lineno or 0)]
    if skipped:
        sentences.append(sentence(f"on rank {step.rank}, that line was skipped: {phrases.condition(skipped[-1])}"))
    sentences += _unused_counter(step, name)
    return Account(Focus(step), sentences, fix=f"Set {code(name)} before {line_of(step)} runs.")


def _unused_counter(step: Step, name: str) -> list[str]:
    """For a name as short as a counter's, mention the innermost loop that does not use its own counter."""
    if len(name) > 2:
        return []
    for loop, _ in reversed(step.loops):
        if not isinstance(loop.node, ast.For) or not loop.passes:  # the header itself may have raised
            continue
        counters = loop.passes[0].binds
        used = {one.id for part in loop.node.body for one in names_in(part)}
        if counters and counters[0] not in used:
            return [f"The loop on {line_of(loop.start)} counts {code(counters[0])}."]
    return []


def _undefined(step: Step, name: str) -> Account:
    counts = _unused_counter(step, name)
    known = [one for one in step.before if one not in step.frame.outer]
    near = difflib.get_close_matches(name, known, 1) or [one for one in known if one.lower() == name.lower()]
    outside = "at the top level of its file" if file_name(step.frame.file) else "in a cell that has run"
    text = f"{line_of(step)} uses {code(name)}, which is defined neither in {code(step.frame.node.name)} nor {outside}"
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
            if not plain and not isinstance(part, ast.Constant) and shown(held) not in COMMUNICATORS:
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
