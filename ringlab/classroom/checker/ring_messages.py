"""A ring that works on a copy of its chunks. The symbolic run cannot watch the copy, but it knows every message."""

import ast

from ...trace._expressions import evaluate, is_number, resolved
from ...utils.wording import plural
from ..feedback import phrases
from ..feedback.execution import Execution, Rank, Step
from ..feedback.phrases import code, line_of, sentence
from ..feedback.step_notes import Account, Focus
from . import ring_mistakes
from .observed_steps import Seen
from .recorded_messages import event_at, storing_step

RULE = "A ring forwards what it has just received: plus its own input in the reduce-scatter, and unchanged after that."


def wrong_forwarding(execution: Execution, seen: Seen, rank: Rank) -> Account:
    """Describe the first message that does not follow from the one before, or else what is returned."""
    rows = (
        [ring_mistakes.moves(seen, one) for one in execution.ranks] if ring_mistakes.direction(seen) is not None else []
    )
    turns, needed = min(map(len, rows), default=0), 2 * (seen.ranks - 1)
    verified = len(rows) == seen.ranks and len({row[0].came for row in rows if row}) == seen.ranks
    for turn, row in ((turn, row) for turn in range(1, min(turns, needed)) for row in rows):
        came, send = row[turn - 1].recv, row[turn].send
        if send is None or len(came.parts[0] or ()) != 1 or not send.parts[0]:
            verified = False
            break
        ((chunk, whose),) = came.parts[0]
        due = [(chunk, sorted([*whose, *[came.rank] * (turn < seen.ranks)]))]
        if (sent := [(number, sorted(ranks)) for number, ranks in send.parts[0]]) != due:
            mine = execution.ranks[came.rank]
            sending, storing = event_at(mine, send.place)[0], storing_step(mine, came.place)[0]
            text = f"in round {send.round}, {line_of(sending)} on rank {came.rank} sends{_item(sending)} {_sum(sent)}"
            text += f", but the ring has to pass on {_sum(due)}"
            stored = f"the previous message arrived on {line_of(storing)}"
            stored += "".join(f", in {code(resolved(one, storing.before))}" for one in storing.targets[:1])
            focus = Focus(sending, phrases.indices(sending), also=Focus(storing, phrases.indices(storing)))
            return Account(focus, [sentence(text), sentence(stored)], RULE, "Compare what those two lines do.")
    last = rank.main.steps[-1]
    lines = [f"what {line_of(last)} returns on rank {rank.number} is not the expected result"]
    by_chunk = all(len(move.recv.parts[0] or ()) == 1 for row in rows for move in row)
    if by_chunk and turns and turns != needed and len(set(map(len, rows))) == 1:
        lines = [f"each rank receives {plural(turns, 'message')}, but a ring of {seen.ranks} takes {needed} rounds"]
        lines += [phrases.loop_count(loop) for loop in rank.main.loops if loop.communicates][:2]
    else:
        lines = [f"the messages are those of a correct ring, but {lines[0]}"] if turns == needed and verified else lines
        lines += phrases.containers_in(last)
    fix = "Find the first value in the table that you did not expect."
    return Account(Focus(last, wrong_step=False), list(map(sentence, lines)), "The returned chunks are wrong.", fix)


def _item(step: Step) -> str:
    items = [node for node in step.parts if isinstance(node, ast.Subscript)]
    if items and is_number(evaluate(items[0], step.before)):  # an offset or a peer
        return ""
    return f" {code(resolved(items[0], step.before))}, which holds" if len(items) == 1 else ""


def _sum(parts: list[tuple[int, list[int]]]) -> str:
    return " plus ".join(
        f"chunk {chunk} of rank{'s' * (len(ranks) > 1)} {' + '.join(map(str, ranks))}" for chunk, ranks in parts[:3]
    )
