"""Find the messages and the changes of chunks in a recorded run, and the expressions that they came from."""

import ast
from typing import Any

from ...trace._expressions import evaluate, is_number
from ...trace._values import kind_of
from ..feedback import phrases
from ..feedback.dataflow import base_of
from ..feedback.execution import Execution, Rank, Step

Note = dict[str, Any]


def name_of_size(step: Step, ranks: int) -> str:
    """What the student calls the number of ranks."""
    names = (
        name
        for name, held in step.before.items()
        if held == ranks and (origin := step.origin(name)) and not origin.loops
    )
    return next(names, "len(chunks)")


def event_at(rank: Rank, place: int) -> tuple[Step, Note]:
    """The step that made a rank's call of `send` or `recv` with that number, and its note."""
    return next((step, note) for step, note in rank.events("send", "recv") if note.get("event") == place)


def storing_step(rank: Rank, place: int) -> tuple[Step, Note | None]:
    """The step that changes a chunk after a receive, with that change; or else the one that uses the message."""
    step, note = event_at(rank, place)
    following = [(one, other) for one, other in rank.events("recv", "change") if other["number"] > note["number"]]
    if following and following[0][1]["kind"] == "change":
        return following[0]
    later = (one for one in step.frame.steps if one.index > step.index and one.loops == step.loops)
    users = (one for one in later if set(step.binds) & set(one.reads) and one.targets)
    return next(users, step) if isinstance(step.node, ast.Assign) else step, None


def chunk_indices(step: Step, slot: int) -> list[ast.expr]:
    """The expression by which a step names a chunk: its index, or else the variable that holds the array."""
    found = phrases.indices(step)
    names = (node for node in step.parts if isinstance(node, ast.Name))
    arrays: list[ast.expr] = [node for node in names if kind_of(step.before.get(node.id)) == "array"]
    return ([node for node in found if evaluate(node, step.before) == slot] or found or arrays)[:1]


def is_renumbered(execution: Execution) -> bool:
    """Whether a line changes a chunk through an index that is not its number, as after a rotation of the list."""
    for step, change in (event for rank in execution.ranks.values() for event in rank.events("change")):
        items = (node for node in step.parts if isinstance(node, ast.Subscript) and base_of(node) in step.changed)
        found = [
            evaluate(one.slice, step.before) for one in items if kind_of(evaluate(one.value, step.before)) == "list"
        ]
        if found and all(is_number(index) and index % execution.size != change["slot"] for index in found):
            return True
    return False
