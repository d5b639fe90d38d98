"""Find the recorded step that a checker's diagnosis is about. Given its first arguments, each is a `Locate`."""

import ast
from collections.abc import Sequence

from ...trace._expressions import code_of, evaluate, is_number, resolved
from ...trace._values import shown
from ..feedback import phrases
from ..feedback.execution import Execution, Rank, is_array, names_in
from ..feedback.phrases import code, line_of, sentence
from ..feedback.step_notes import Account, Focus
from ..feedback.symptoms import at_event, derivation, outermost


def at_shard(number: int, execution: Execution, rank: Rank) -> Account | None:
    """The samples of one call of `gradient`."""
    return at_event(rank, "gradient", number, position=1)


def at_sum(execution: Execution, rank: Rank) -> Account | None:
    """The longest array that the rank contributes to a collective."""
    given = [call["arguments"][:1] for _, call in rank.collectives()]
    lengths = [one[0].get("len", 0) if one and is_array(one[0]) else 0 for one in given]
    if not lengths:
        return None
    number = lengths.index(max(lengths))
    found = at_event(rank, "collective", number)
    if found and found.focus.wrong_step and "nan" in shown(given[number][0] if given[number] else None).lower():
        if any(isinstance(step.node, ast.If) for step in rank.steps[: found.focus.step.index]):  # a guard let it pass
            return Account(Focus(found.focus.step, wrong_step=False), [])
    return found


def at_division(right: int, execution: Execution, rank: Rank) -> Account | None:
    """The only division behind the result, unless it is by the `right` number."""
    found = [(step, node) for step in rank.main.steps[-1].inputs() for node in phrases.divisors(step)]
    for step, node in found if len(found) == 1 else ():
        if is_number(held := evaluate(node, step.before)) and held != right:
            text = sentence(f"{line_of(step)} divides by {code(node)}, which is {shown(held)}")
            facts = [fact for fact in phrases.working(step, [node]) if not fact.startswith("On ")]
            return Account(Focus(step, [node]), [text, *facts[:2]])
    return at_result(execution, rank)


def at_loop_of(kind: str, execution: Execution, rank: Rank) -> Account | None:
    """The loop around the last event of a kind."""
    for step, _ in rank.events(kind)[-1:]:
        if step.all_loops:
            loop = step.all_loops[-1][0]
            for jump in (one for one in loop.steps if isinstance(one.node, ast.Continue)):
                if test := phrases.condition_of(jump):
                    text = (
                        f"{phrases.condition(test)}, so the `continue` on {line_of(jump)} skips the rest of that pass"
                    )
                    return Account(Focus(test), [sentence(text)])
            return Account(Focus(loop.steps[-1], wrong_step=False), [sentence(phrases.loop_count(loop))])
        return Account(Focus(outermost(step)), [sentence(f"{line_of(outermost(step))} is not in a loop")])
    return None


def at_update(number: int, execution: Execution, rank: Rank) -> Account | None:
    """The statement that gives the returned variable its new value in one pass of a loop."""
    last = rank.main.steps[-1]
    for name in last.reads[:1]:
        updates = [step for step in rank.main.steps if step.loops and name in step.binds]
        for step in (step for step in updates if step.loops[0][1] == number):
            counts = (_wrong_count(number, one) for one in (rank, *execution.ranks.values()))
            if found := next(filter(None, counts), None):
                return found
            source = step.node.value  # type: ignore[attr-defined]
            others = [one for one in names_in(source) if one.id != name and is_array(step.before.get(one.id))]
            text = sentence(f"{line_of(step)} makes that step: {code(step.node)}")
            for old in (one for one in others if name not in step.reads and phrases.unchanged_in_loop(one.id, step)):
                stale = f"It starts from {code(old)}, which nothing in the loop changes, and not from {code(name)}."
                return Account(Focus(step, [old]), [text, stale], fix="Start each step from the last one's weights.")
            if step.delegates:  # what the collective is given may be wrong already
                return Account(Focus(step, wrong_step=False), derivation(step, others))
            return Account(Focus(step, others), [text, *derivation(step, others)])
    return None


def _wrong_count(number: int, rank: Rank) -> Account | None:
    """In one pass of the loop, a helper's `count` differs from the number of samples that `gradient` was given."""
    steps = [step for step in rank.main.steps if step.loops and step.loops[0][1] == number]
    samples = [note["samples"] for step in steps for note in step.notes if note["kind"] == "gradient"]
    for step, frame in ((one, called) for one in steps for called in one.callees if len(samples) == 1):
        count, passed = frame.arguments.get("count"), phrases.argument_for("count", frame.steps[0])
        if passed is not None and type(count) is int and count != samples[0]:
            text = f"{line_of(step)} passes {code(passed)}, which is {count}, as the `count`, but on rank {rank.number}"
            text += f" the gradient is a mean over {samples[0]} samples"
            return Account(
                Focus(step, [passed]),
                [sentence(text), *(phrases.working(step, [passed])[:1] if isinstance(passed, ast.Name) else ())],
                fix="Weight each gradient by the size of its own shard.",
            )
    return None


def at_store(senders: Sequence[int | None], execution: Execution, rank: Rank) -> Account | None:
    """The first array that is not stored at its owner's index, in a list that is joined as it is."""
    last = rank.main.steps[-1]
    for (step, _), whose in zip(rank.events("recv"), senders):
        step = outermost(step)
        later = (one for one in step.frame.steps if one.index > step.index and one.loops == step.loops)
        for one in [step, *(one for one in later if set(step.binds) & set(one.reads))]:
            for target in (target for target in one.targets if isinstance(target, ast.Subscript)):
                index, as_it_is = evaluate(target.slice, one.before), f"({code_of(target.value)})" in code_of(last.node)
                if type(index) is int and whose not in (None, index % execution.size) and (as_it_is or last.loops):
                    text = f"on {line_of(one)}, rank {rank.number} stores rank {whose}'s array in"
                    text += f" {code(resolved(target, one.before))}, and not at index {whose}"
                    return Account(Focus(one, [target.slice]), [sentence(text), *phrases.working(one, [target.slice])])
    return at_result(execution, rank)


def at_result(execution: Execution, rank: Rank) -> Account | None:
    """The returned expression, and what it is put together from."""
    last = rank.main.steps[-1]
    if (
        not rank.finished
        or not isinstance(last.node, ast.Return)
        or last.node.value is None
        or phrases.condition_of(last)
    ):
        return None
    facts = phrases.containers_in(last) or phrases.working(last, [last.node.value])[:2]
    text = sentence(f"{line_of(last)} returns {phrases.spelt_out(last.node.value, last)}")
    return Account(Focus(last, wrong_step=False), [text, *facts])
