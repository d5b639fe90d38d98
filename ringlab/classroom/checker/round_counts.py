"""A phase of a ring with too few or too many rounds: which loop or test decides their number."""

import ast
import itertools
from collections import Counter

from ...trace._expressions import evaluate, is_number
from ...trace._values import kind_of
from ...utils.wording import plural
from ..feedback import phrases
from ..feedback.execution import Loop, Rank, Step, names_in
from ..feedback.phrases import code, line_of, sentence
from ..feedback.step_notes import Account, Focus
from . import ring_mistakes
from .finding import Finding
from .observed_steps import Seen
from .recorded_messages import name_of_size, storing_step


def wrong_count(rank: Rank, seen: Seen, finding: Finding) -> Account | None:
    """A phase has too few or too many rounds."""
    letters = "CN" if finding.family == "copies_too_short" else "A"
    moves = [move for move in ring_mistakes.moves(seen, rank.number) if move.letter in letters]
    if not moves:
        return None
    step, _ = storing_step(rank, moves[-1].recv.place)
    loop = step.all_loops[-1][0] if step.all_loops else None
    chosen = phrases.condition_of(step)
    if chosen and loop and len(loop.passes) == len(moves):  # the test lets every pass through
        chosen = None
    does, needed = "stores a complete chunk" if letters == "CN" else "adds", seen.ranks - 1
    one_line = len({storing_step(rank, move.recv.place)[0].node for move in moves}) == 1
    who = (
        line_of(step) if one_line and (chosen or not loop or len(loop.passes) == len(moves)) else f"rank {rank.number}"
    )
    text = f"{who} {does} {phrases.how_often(len(moves))}, but with {plural(seen.ranks, 'rank')}"
    text += (
        f" each rank has to receive {needed}"
        if letters == "CN"
        else f" a chunk is complete after {plural(needed, 'addition')}"
    )
    if not one_line:
        lines = Counter(line_of(storing_step(rank, move.recv.place)[0]) for move in moves)
        counts = phrases.in_a_list(f"{line} {does} {phrases.how_often(count)}" for line, count in lines.items())
        first = storing_step(rank, moves[min(needed, len(moves) - 1)].recv.place)[0]
        return Account(Focus(first), [sentence(text), sentence(counts)])
    if (
        loop
        and letters == "CN"
        and len(loop.passes) == needed + len(moves) == len(ring_mistakes.moves(seen, rank.number))
    ):
        return _ends_early(step, loop, sentence(text), needed)
    why = phrases.condition(chosen) if chosen else phrases.loop_count(loop) if loop else ""
    if not chosen and loop and len(loop.passes) != len(moves):  # something in the line itself chooses
        tests = [node.test for node in step.parts if isinstance(node, ast.IfExp)]
        fix = "Check what decides whether that line adds or stores."
        return Account(Focus(step), [sentence(text), *phrases.working(step, tests)], "", fix, 0, _behind(step, tests))
    decides = chosen or (loop.start if loop else step)
    alone = not chosen and loop is not None and len(loop.passes) == len(moves) and isinstance(loop.node, ast.For)
    right = f"range({name_of_size(step, seen.ranks)} - 1)"
    counted = evaluate(loop.node.iter, loop.start.before) if loop and isinstance(loop.node, ast.For) else None
    from_zero = kind_of(counted) == "range" and counted["items"] == list(range(len(counted["items"])))  # type: ignore[index]
    fix = f"The {'all-gather' if letters == 'CN' else 'reduce-scatter'} takes one round fewer than there are ranks"
    fix += (
        f": {code(right)}."
        if alone and from_zero and right not in ast.unparse(decides.node).partition("\n")[0]
        else f". Make that loop run {phrases.how_often(needed)} here."
        if alone
        else ". Check what decides how often that line runs."
    )
    if chosen and finding.family == "adds_too_short":
        later = next((one for one in rank.steps if one.node is chosen.node and one.index > step.index), chosen)
        why = f"in the next round, {phrases.condition(later)}"
    suspects = [decides.node.iter] if isinstance(decides.node, ast.For) else []
    facts = [sentence(why)] * bool(why) + [
        one for one in phrases.working(decides, suspects) if not one.startswith("On ")
    ]
    return Account(
        Focus(step),
        [sentence(text), *facts],
        "",
        fix,
        decides.line * (alone and decides.frame is step.frame and phrases.is_self_contained(suspects[0], decides)),
        _behind(decides, suspects),
    )


def _ends_early(step: Step, loop: Loop, symptom: str, needed: int) -> Account:
    """One loop runs both phases. It adds as often as it should, and then ends too soon."""
    header = loop.node.iter if isinstance(loop.node, ast.For) else loop.node.test
    bounds: list[ast.expr] = [one for one in names_in(header) if not any(one.id in x.binds for x in loop.steps)]
    lines = [symptom, sentence(phrases.loop_count(loop)), *phrases.working(loop.start, bounds)]
    fix = f"Both phases together take {2 * needed} rounds here: one fewer than there are ranks, twice."
    return Account(Focus(step), lines, "", fix, 0, loop.start)


def _behind(step: Step, nodes: list[ast.expr]) -> Step:
    """The step that set the first expression if that is a plain name, or else the step itself."""
    return next((step.origin(node.id) for node in nodes if isinstance(node, ast.Name)), None) or step


def nested_phases(step: Step) -> Account | None:
    """The run goes wrong in a loop that starts during the first of as many rounds of another."""
    for (outer, number), (inner, _) in itertools.pairwise(step.loops):
        before = any(one.communicates and one.index < inner.start.index for one in outer.steps)
        if before and inner.communicates and number == 0 and inner.total == outer.total and (outer.total or 0) > 1:
            text = f"The loop on {line_of(inner.start)} is inside the loop on {line_of(outer.start)}, so it starts"
            text += f" when that one has run only 1 of its {outer.total} times."
            why = "A loop that is indented under another runs in full during each pass of the outer one."
            return Account(Focus(inner.start), [text], why, "Let one phase follow the other.", inner.start.line)
    return None


def too_many_rounds(rank: Rank, seen: Seen, finding: Finding) -> Account | None:
    """A correct ring adds too often, or goes on sending after its chunks are complete."""
    if ring_mistakes.direction(seen) not in (1, seen.ranks - 1) or not rank.events("change"):
        return None
    if sum(move.letter == "A" for move in ring_mistakes.moves(seen, rank.number)) >= seen.ranks:
        return wrong_count(rank, seen, finding)
    done = rank.events("change")[-1][1]["number"]
    idle = [step for step, note in rank.events("send") if note["number"] > done]
    if not idle or not idle[0].all_loops:
        return None
    loop, more = idle[0].all_loops[-1][0], plural(len(idle), "more message")
    text = f"rank {rank.number} sends {more} when it already has all the sums, beginning on {line_of(idle[0])}"
    bounds: list[ast.expr] = [
        node
        for node in loop.start.parts
        if isinstance(node, ast.Name)
        and is_number(loop.start.before.get(node.id))
        and node.id not in loop.passes[0].binds
    ]
    lines = [
        sentence(text),
        sentence(phrases.loop_count(loop)),
        *phrases.working(loop.start, bounds[-1:])[:1],
    ]
    why = "A ring needs P - 1 rounds for each phase. Further rounds only send chunks that the receiver already has."
    return Account(Focus(idle[0]), lines, why, "Run that loop less often.", 0, loop.start)
