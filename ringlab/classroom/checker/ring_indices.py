"""The chunk indices of a ring: which line computed a wrong one, and what the rest of the code expects there."""

import ast
import itertools
import re
from dataclasses import dataclass

from ...trace._expressions import code_of, evaluate, is_modulo, is_number
from ...trace._values import shown
from ..feedback import phrases
from ..feedback.execution import Execution, Step, names_in
from ..feedback.phrases import code, line_of, sentence
from ..feedback.step_notes import Account, Focus
from ..feedback.waits import peer_in
from . import ring_mistakes
from .observed_steps import Seen
from .recorded_messages import chunk_indices, event_at, is_renumbered, name_of_size, storing_step


@dataclass(frozen=True)
class Deviation:
    """In `turn`, a rank sends or stores chunk `actual` where the ring that fits its code best has `expected`."""

    turn: int
    stores: bool
    rank: int
    actual: int
    expected: int
    move: ring_mistakes.Move


def wrong_modulus(found: Account, ranks: int) -> Account:
    """Begin an account with the modulus of its index or peer, if that is computed and is not the number of ranks."""
    for focus in filter(None, (found.focus, found.focus.also)):
        for step, node in phrases.expressions_behind(focus.step, focus.suspects):
            if (
                isinstance(node, ast.BinOp)
                and is_modulo(node)
                and code_of(node.right) != "2"
                and _uses_rank(step, node)
            ):
                if is_number(modulus := evaluate(node.right, step.before)) and modulus != ranks:
                    text = f"on {line_of(step)}, {code(node)} wraps around at {shown(modulus)}"
                    text += f", but there are {ranks} ranks"
                    lines = [sentence(text), *phrases.working(step, [node.right])[:1], found.sentences[0]]
                    why = "Ranks and chunks are both numbered from 0 to P - 1, so in a ring their numbers wrap at P."
                    return Account(focus, lines, why, "Check that modulus.")
    return found


def _uses_rank(step: Step, node: ast.expr) -> bool:
    names = {name.id for _, one in phrases.expressions_behind(step, [node]) for name in names_in(one)}
    return not names.isdisjoint(step.frame.root.parameters[1:2])


def wrong_index(execution: Execution, seen: Seen) -> Account | None:
    """Compare the indices with those of the closest correct ring. If only one line differs, that line is the cause."""
    ranks, turn = seen.ranks, ring_mistakes.direction(seen)
    rows = [ring_mistakes.moves(seen, rank) for rank in range(ranks)]
    letters = {"".join(move.letter for move in row) for row in rows}
    ends_early = len(letters) == 1 and re.fullmatch(f"A{{{ranks - 1}}}C{{1,{ranks - 1}}}", min(letters))
    if (
        turn not in (1, ranks - 1)
        or ({len(row) for row in rows} != {2 * (ranks - 1)} and not ends_early)
        or any(move.send is None for row in rows for move in row)
    ):
        return None
    way = 1 if turn == 1 else -1
    if ranks > 2 and any(not _deviations(rows, -way, offset) for offset in range(ranks)):
        return _against(execution, way)

    def series(found: list[Deviation]) -> set[tuple[bool, bool]]:
        return {(one.turn >= ranks - 1, one.stores) for one in found}

    def misfit(found: list[Deviation]) -> tuple[bool, int]:
        """Prefer a ring from which only one of the four series differs, and then the one that fits longest."""
        return len(series(found)) > 1, -min((2 * one.turn + one.stores for one in found), default=4 * ranks)

    offset, found = min(((one, _deviations(rows, way, one)) for one in range(ranks)), key=lambda pair: misfit(pair[1]))
    first = next((one for one in found if one.rank in execution.ranks), None)
    if first is None:
        return None
    rank, move = execution.ranks[first.rank], first.move
    step = storing_step(rank, move.recv.place)[0] if first.stores else event_at(rank, move.send.place)[0]
    while not phrases.indices(step) and step.frame.caller:  # a helper only passes the chunk on
        step = step.frame.caller
    ends = (frame.steps[-1] for frame in step.callees if isinstance(frame.steps[-1].node, ast.Return))
    if not first.stores and not phrases.indices(step):  # a helper may have chosen the chunk
        step = next((last for last in ends if phrases.indices(last) and not last.communicates), step)
    if first.stores:
        does = "adds it to" if first.turn < ranks - 1 and move.letter != "C" else "stores it in"
        does = "puts the result into" if len(phrases.indices(step)) > 1 and does == "adds it to" else does
        sent = rows[move.recv.peer][first.turn].sent
        text = (
            f"rank {move.recv.peer} sends its c{sent}, but {line_of(step)} on rank {rank.number} {does} c{first.actual}"
        )
    elif first.turn and (last := rows[first.rank][first.turn - 1].slot) not in (None, first.actual):
        did = "completed" if first.turn == ranks - 1 else "received"
        text = f"{line_of(step)} sends c{first.actual}, but the chunk that rank {rank.number} has just {did} is c{last}"
    else:
        there = rows[move.send.peer][first.turn].slot
        text = (
            f"{line_of(step)} on rank {rank.number} sends c{first.actual},"
            f" but rank {move.send.peer} puts it into c{there}"
        )
        if there in (None, first.actual):
            text = (
                f"{line_of(step)} on rank {rank.number} sends c{first.actual}, where the ring needs c{first.expected}"
            )
    suspects = chunk_indices(step, first.actual)
    written = [f"The index on {line_of(step)} is {code(node)}." for node in suspects]
    lines = [sentence(f"in round {move.send.round}, {text}"), *(phrases.working(step, suspects) or written)]
    lines += [
        text
        for node in suspects
        if isinstance(node, ast.Name) and first.turn
        for text in phrases.unchanged_in_loop(node.id, step)
        if node.id not in step.frame.parameters
    ]
    focus = Focus(step, suspects)
    places = {(one.stores, (one.move.recv if one.stores else one.move.send).line) for one in found}
    formula = next((pair for pair in phrases.expressions_behind(step, suspects) if _is_formula(*pair, ranks)), None)
    if is_renumbered(execution):
        fix = f"In round {move.send.round} on rank {rank.number}, that has to be the original chunk {first.expected}."
        return Account(focus, lines, "Each rank forwards the chunk that it has just received.", fix)
    why = "Each rank forwards the chunk that it has just received, and a chunk keeps its index from rank to rank."
    if formula and (counter := _shifted_counter(*formula, first.expected)):
        return Account(focus, [counter, *lines[:1]], why, "Count from 0 in that loop, or shift its indices to match.")
    if early := _moved_on(step, suspects, first.expected):
        text, user = early
        return Account(focus, [text, *lines[:1]], why, "Check the order of those two lines.", 0, user)
    source = formula[0] if formula else step
    backwards = (
        _counts_backwards(*formula, way, ranks)
        if formula and ranks > 2 and not isinstance(formula[1], ast.Call)
        else ""
    )
    if backwards:
        lines[2:] = [backwards]
    if other := len(series(found)) == 1 and _other_use(step, suspects):  # it is right there, so its definition is too
        lines[1:] = [sentence(f"{line_of(other)} uses the same index, {code(suspects[0])}, where it is correct")]
        source = step
    if (
        max(len(places), len(series(found))) > 1
        or not phrases.indices(step)
        or source.frame.caller
        or (formula and isinstance(formula[1], ast.Call))  # the fault may be in what it calls
        or source.loops != step.loops
        or not step.loops
    ):
        fix = f"In round {move.send.round} on rank {rank.number}, the chunk's index has to come to {first.expected}."
        fix += " Follow its names back to where they are set." * (not backwards and not other)
        fix = fix if phrases.indices(step) else f"In round {move.send.round}, that has to be chunk {first.expected}."
        return Account(focus, lines, why, fix, 0, source)
    loop, passes = step.loops[-1]
    shift = (offset - way * (first.turn - passes + first.stores) + 1) % ranks - 1
    counts = list(range(len(loop.passes)))
    counters = [name for name in loop.passes[0].binds if [one.after.get(name) for one in loop.passes] == counts]
    counters = [name for name in counters if name != "_"]
    k, p = (counters or ["k"])[0], name_of_size(step, ranks)
    offsets = f" + {shift}" * (shift > 0) + " - 1" * (shift < 0)
    right = code(f"({step.frame.parameters[1]} {'-' if way == 1 else '+'} {k}{offsets}) % {p}")
    fix = f"The chunk to {'update' if first.stores else 'send'} on {line_of(step)} is {right}"
    fix += "." if counters else ", where `k` counts this loop's passes from 0."
    peers = [code_of(node) for at, note in rank.events("send", "recv") for node in peer_in(at, note["kind"])]
    certain = other or (formula and phrases.is_self_contained(formula[1], formula[0], peers))
    certain = certain or (not formula and all(phrases.is_self_contained(node, step) for node in suspects))
    lines = [one for one in lines if not one.startswith(tuple(f"{code(name)} comes" for name in peers))]
    return Account(focus, lines, why, fix, source.line * bool(certain), source)


def _moved_on(step: Step, suspects: list[ast.expr], expected: int) -> tuple[str, Step] | None:
    """Say so, with the step that uses it, if an index would be right had a counter not just been changed."""
    for at, node in phrases.expressions_behind(step, suspects):
        for name in (one.id for one in names_in(node)):
            update = phrases.updated_first(name, at)
            if update and evaluate(node, at.before | {name: update.before[name]}) == expected:
                return phrases.too_early(name, update, at), at
    return None


def _other_use(step: Step, suspects: list[ast.expr]) -> Step | None:
    """For an update, the send of the same pass that has the same variable as its index; for a send, the update."""
    for name in (node.id for node in suspects if isinstance(node, ast.Name)):
        for other in step.frame.steps:
            if _sends(other) == _sends(step):
                continue
            same = other.loops == step.loops and other.origin(name) is step.origin(name)
            if same and other.notes and any(getattr(one, "id", "") == name for one in phrases.indices(other)):
                return other
    return None


def _sends(step: Step) -> bool:
    return any(note["kind"] == "send" for note in step.notes)


def _is_formula(step: Step, node: ast.expr, ranks: int) -> bool:
    """Whether an expression can be at fault: not a length, a call of a helper, or a helper that only wraps around."""
    frame = step.frame
    given = next(iter(frame.arguments.values()), None) if frame.caller and frame.parameters else None
    wraps = is_number(given) and frame.value == given % ranks and len(frame.parameters) < 3 and not frame.loops  # type: ignore[operator]
    called = any(one.call is node for one in step.callees) or code_of(node).startswith("len(")
    return _computes(node) and not called and not wraps


def _computes(node: ast.expr) -> bool:
    """Whether an expression is more than a name, or a name taken modulo something."""
    return not isinstance(node.left if isinstance(node, ast.BinOp) and is_modulo(node) else node, ast.Name)


def _deviations(rows: list[list[ring_mistakes.Move]], way: int, offset: int) -> list[Deviation]:
    return [
        Deviation(turn, stores, rank, actual, expected, row[turn])
        for turn in range(len(rows[0]))
        for stores in (False, True)
        for rank, row in enumerate(rows)
        for actual, expected in [
            (row[turn].slot if stores else row[turn].sent, (rank - way * (turn + stores) + offset) % len(rows))
        ]
        if actual not in (None, expected)
    ]


def _counts_backwards(step: Step, formula: ast.expr, way: int, ranks: int) -> str:
    """Say so if an index moves by one in every pass, in the direction of the messages rather than against it."""
    steps = [one for one in step.loops[-1][0].steps if one.node is step.node] if step.loops else []
    values = [evaluate(formula, one.before) for one in steps]
    if len(values) < 2 or not all(map(is_number, values)):
        return ""
    if any((later - earlier - way) % ranks for earlier, later in itertools.pairwise(values)):
        return ""
    does, should = ("up", "down") if way == 1 else ("down", "up")
    counts = f"counts {does} ({', '.join(map(shown, values[:4]))})"
    return f"That index {counts}, but in this ring it has to count {should}."


def _shifted_counter(step: Step, formula: ast.expr, expected: int) -> str:
    """Say so if an index would be right had its loop counted from 0."""
    loop, number = step.loops[-1] if step.loops else (None, 0)
    counters = {*loop.start.reads, *loop.passes[0].binds} - set(step.binds) if loop else set()
    for name in (one.id for one in names_in(formula) if loop and any(one.id in other.binds for other in loop.steps)):
        if name not in counters:
            continue
        counts = [one.before.get(name) for one in loop.steps if one.node is step.node]  # type: ignore[union-attr]
        steady = all(map(is_number, counts)) and len({b - a for a, b in itertools.pairwise(counts)}) < 2  # type: ignore[operator]
        if (
            loop
            and steady
            and counts != list(range(len(counts)))
            and evaluate(formula, step.before | {name: number}) == expected
        ):
            seen, fitting = (", ".join(map(shown, values[:4])) for values in (counts, list(range(len(counts)))))
            over = f" ({code(loop.node.iter)})" if isinstance(loop.node, ast.For) else ""
            return (
                f"In the loop on {line_of(loop.start)}{over}, {code(name)} is {seen}, but"
                f" {code(formula)} on {line_of(step)} is written for {fitting}."
            )
    return ""


def _against(execution: Execution, way: int) -> Account:
    step, note = next(iter(execution.ranks.values())).events("send")[0]
    up, down = ("next", "previous") if way == 1 else ("previous", "next")
    suspects = peer_in(step, "send")
    text = (
        f"{line_of(step)} sends to the {up} rank (rank {step.rank} to rank {note['peer']}), but"
        f" the chunk indices are those of a ring that sends to the {down} one"
    )
    fix = "Exchange the two neighbours."
    return Account(Focus(step, suspects), [sentence(text), *phrases.working(step, suspects)], "", fix)
