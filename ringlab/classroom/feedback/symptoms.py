"""The step at which a wrong value leaves the student's code, and how that value was computed."""

import ast
from collections.abc import Sequence

from ...trace._expressions import UNKNOWN, code_of, is_number, resolved
from . import phrases
from .execution import Execution, Rank, Step, names_in
from .operand_errors import value_of
from .phrases import code, line_of, sentence, value
from .step_notes import Account, Focus


def at_return(execution: Execution, rank: Rank) -> Account | None:
    """Work out the returned expression, if it is arithmetic, and say which test has chosen it."""
    last = rank.main.steps[-1]
    if not isinstance(last.node, ast.Return) or last.node.value is None:
        return None
    if rank.main.value is not None and any(frame.loops for frame in rank.frames if frame.file == rank.main.file):
        return None  # the last line of a long computation is no likelier to be wrong than any other
    node, facts = last.node.value, []
    if chosen := phrases.condition_of(last):
        facts = [sentence(f"{phrases.condition(chosen)}, so {line_of(last)} returns {code(node)}")]
    elif not isinstance(node, ast.Name) and (worked := phrases.arithmetic(node, last, with_result=False)):
        facts = [sentence(f"on {line_of(last)}, {worked}")]
    return Account(Focus(last, wrong_step=False), facts)


def at_event(rank: Rank, kind: str, number: int, position: int = 0) -> Account | None:
    """Describe an argument of the call that made a note, or of a collective."""
    for step, event in (rank.collectives() if kind == "collective" else rank.events(kind))[number:][:1]:
        own = outermost(step)
        made = [own.node_at(call["span"]) for call in ([event] if own is step and "span" in event else own.calls)]
        calls = [node for node in made if isinstance(node, ast.Call) and node.args[position:]]
        calls = [node for node in calls if code_of(node.func).endswith(kind)] or calls
        if len(calls) != 1:
            return Account(Focus(own), [])
        node = calls[0].args[position]
        if kind == "collective" and any(_is_computed(name.id, own) for name in names_in(node)):
            return Account(Focus(own, wrong_step=False), derivation(own, [node]))  # it may have been wrong before
        plain, held = resolved(node, own.before), value_of(node, own)
        what = code(plain) if plain != code_of(node) else "" if held is UNKNOWN else value(held)
        text = f"{line_of(own)} passes {code(node)}{f', which is {what},' * bool(what)} to {code(calls[0].func)}"
        node = node.slice if isinstance(node, ast.Subscript) else node
        stale = phrases.unchanged_in_loop(node.id, own) if isinstance(node, ast.Name) and number else []
        return Account(Focus(own, [node]), [sentence(text), *stale, *derivation(own, [node])])
    return None


def _is_computed(name: str, step: Step) -> bool:
    """Whether an earlier line of a step's function has set or changed a variable."""
    return any(name in one.binds or name in one.changed for one in step.frame.steps if one.index < step.index)


def outermost(step: Step) -> Step:
    """Return the step itself, or the line in the checked function's cell that called its helper."""
    while step.frame.caller and (step.frame.file != step.frame.root.file or not step.loops):
        step = step.frame.caller
    return step


def derivation(step: Step, nodes: Sequence[ast.expr]) -> list[str]:
    """Say where the names in some expressions come from, and then work out the numbers behind those."""
    facts = phrases.working(step, nodes)
    for origin in filter(None, (step.origin(name.id) for node in nodes for name in names_in(node))):
        for at in (origin, *(frame.steps[-1] for frame in origin.callees if frame.file == origin.frame.file)):
            for name in (name for name in at.reads if is_number(at.before.get(name))):
                if (made := at.origin(name)) and isinstance(phrases.assigned_to(name, made), ast.BinOp):
                    facts.append(sentence(phrases.provenance(name, at)))
    return list(dict.fromkeys(facts))[: phrases.MAX_FACTS]
