"""Ranks of a recorded run that wait or never finish, and messages that nobody receives."""

import ast
import re
from collections import Counter
from typing import Any

from ...trace._expressions import code_of, is_number
from ...trace._values import kind_of, shown
from ...utils.wording import plural, ranks_of
from . import phrases
from .execution import JUMPS, Data, Execution, Rank, Step, contains, header_of, statements_after
from .phrases import code, line_of, sentence, value
from .step_notes import Account, Focus
from .symptoms import outermost

PEERS = (
    "A message arrives only if the sender names the receiver, and the receiver names the sender.",
    "Compare the two ranks' numbers. In a ring, each sends to one neighbour and receives from the other.",
)
MATCH = "Match every send with exactly one receive, on every rank and in every round."
MIN_PASSES = 12  # of a loop that is taken not to end, in a run that has timed out


def explain_wait(execution: Execution, rank: Rank, verdict: str) -> Account | None:
    """Say where a run stands that has timed out, or whose collectives do not match."""
    if verdict == "STALL":
        cut = [one for one in execution.ranks.values() if one.end == "cut"]
        if cut or len(execution.ranks) < execution.size:  # the repeat has stopped a rank, so a wait proves nothing
            return next(filter(None, map(_endless_loop, cut)), None) or _stalled(execution)
        return explain_receive(execution, rank) or _stalled(execution)
    return _unmatched_collective(execution) if verdict in ("MISMATCH", "DEADLOCK") else None


def explain_receive(execution: Execution, rank: Rank, cycle: str = "") -> Account | None:
    """Say why no message comes for a rank's last receive. `cycle` describes the deadlock, if sends are noted too."""
    for step, note in rank.events("recv")[-1:]:
        peer = execution.ranks.get(note.get("peer", -1))
        if "value" in note or peer is None or "cut" in (rank.end, peer.end):
            break
        step, suspects = step if cycle else outermost(step), peer_in(step, "recv")
        focus, waits = Focus(step, suspects), f"rank {rank.number} waits on {line_of(step)} for rank {peer.number}"
        circle = [sentence(cycle)] * (bool(cycle) and not peer.finished)
        if peer is rank:
            return Account(focus, [sentence(f"{waits}, which is itself"), *phrases.working(step, suspects)], *PEERS)
        last = [(one, sent["peer"]) for one, sent in peer.events("send")][-1:]
        asked = {one["peer"] for _, one in rank.events("recv")}
        for sender, to in (one for one in last if one[1] != rank.number and not one[0].delegates):
            if any(_unread(one, rank) or _unread(peer, one) for one in execution.ranks.values()) or len(asked) == 1:
                targets = peer_in(sender, "send")
                source, target = (f" ({code(found[0])})" if found else "" for found in (suspects, targets))
                text = f"{waits}{source}, but that rank last sent to rank {to}{target}, on {line_of(sender)}"
                both = [(step, suspects), (sender, targets)]
                facts = [
                    f"Rank {at.rank}: {fact[0].lower()}{fact[1:]}"
                    for at, nodes in both
                    for fact in phrases.working(at, nodes)[:1]
                ]
                focus = Focus(step, suspects, also=Focus(sender, targets))
                return Account(focus, [sentence(text), *facts, *circle], *PEERS)
        everywhere = all(one.steps[-1].node is step.node for one in execution.ranks.values())
        later = [node for node in statements_after(step.node, step.frame) if re.match(r"[\w.]*send", code_of(node))]
        if everywhere and later and not _unbalanced(step):
            text = (
                f"{waits}, which waits on the same line: no rank gets to the `send` on {line_of(step, later[0].lineno)}"
            )
            why = "This is a circular wait: a receive blocks until its message arrives, and nobody has sent one."
            return Account(focus, [sentence(text), *circle], why, "Start the send before you receive.")
        text = f"{waits}, which {'has returned' if peer.finished else 'does not finish either'}"
        if cycle:
            text += f" and has sent it {_calls(peer, 'send', rank.number)}."
            text += f" Rank {rank.number} has received {_calls(rank, 'recv', peer.number)} from it"
        others = (peer, *(one for one in execution.ranks.values() if one.finished))
        parting = next(filter(None, (_where_they_part(rank, one) for one in others)), [])
        lines = [*_unbalanced(step), sentence(text), *parting, *circle]
        return Account(focus, lines, "No message is sent for that receive.", MATCH)
    return None


def explain_unread(execution: Execution, source: int, target: int) -> Account | None:
    """Compare what one rank sends to another with what that receives."""
    sender, receiver = execution.ranks.get(source), execution.ranks.get(target)
    if not sender or not receiver or not sender.finished or not receiver.finished:
        return None
    unread = _unread(sender, receiver)
    text = f"rank {source} sends {_calls(sender, 'send', target)} to rank {target},"
    text += f" which receives {_calls(receiver, 'recv', source)} from it"
    uneven = next(filter(None, (_unbalanced(step) for step, _ in sender.events("send"))), [])
    why = "A message that is not received stays in the queue, and the next `recv` gets it instead of its own."
    return Account(Focus(unread[0]), [*uneven, sentence(text), *_where_they_part(sender, receiver)], why, MATCH)


def _unread(sender: Rank, receiver: Rank) -> list[Step]:
    received = sum(note["peer"] == sender.number and "value" in note for _, note in receiver.events("recv"))
    return [step for step, note in sender.events("send") if note["peer"] == receiver.number][received:]


def _endless_loop(rank: Rank) -> Account | None:
    """The `while` loop in which a rank's log filled up."""
    for loop, number in reversed(rank.steps[-1].all_loops):
        if isinstance(loop.node, ast.While) and number >= MIN_PASSES:
            first, last = loop.passes[0], loop.passes[-1]
            names = [
                name for name in first.reads if kind_of(first.before.get(name)) not in ("function", "module", "None")
            ]
            series = {name: [shown(one.before[name]) for one in loop.passes] for name in names[:3]}
            held = [
                f"{code(name)} is " + (f"always {seen[0]}" if len(set(seen)) == 1 else f"{', '.join(seen[:4])}, ...")
                for name, seen in series.items()
            ]
            text = f"the loop on {line_of(first)} does not end in time: {code(loop.node.test)} stays true"
            facts = [phrases.in_a_list(held)] if held else []
            facts += filter(None, (phrases.skipped_assignment(name, last) for name in names))
            why = "A `while` loop ends only when its condition becomes false."
            sentences = list(map(sentence, [text, *facts]))
            return Account(Focus(first), sentences, why, "Check what should end that loop.", blames_a_loop=True)
    return None


def _unmatched_collective(execution: Execution) -> Account | None:
    """Say where the ranks of a program stop making the same collective calls."""
    calls = {number: rank.collectives() for number, rank in execution.ranks.items()}
    for turn in range(max(map(len, calls.values()), default=0)):
        made = {number: mine[turn] for number, mine in calls.items() if turn < len(mine)}
        step, call = next(iter(made.values()))
        name = _callee(step, call)
        if name.lower().endswith(("send", "recv")):  # these need not match line by line
            return None
        for number, rank in execution.ranks.items():
            other, theirs = made.get(number, (None, {}))
            if (other is None and rank.finished) or (other is not None and other.node is not step.node):
                if found := _skipped(execution, step, name, rank, calls[number][turn - 1][0].index if turn else -1):
                    return found
            if other is not None and _callee(other, theirs) == name and _shape(theirs) != _shape(call):
                return _unlike(name, (step, call), (other, theirs))
    return None


def _stalled(execution: Execution) -> Account | None:
    """Say where the ranks that have not returned are."""
    stuck = [
        rank.steps[-1] for rank in execution.ranks.values() if not rank.finished and not rank.end and not rank.error
    ]
    if not stuck:
        return None
    targets = (one.value for one in stuck[0].parts if isinstance(one, ast.keyword) and one.arg == "target")
    early = [
        (f"{code(one)} is called at once, in the rank's own thread: `target` would get only its result.")
        for one in targets
        if isinstance(one, ast.Call)
    ]
    here = [step.rank for step in stuck if step.node is stuck[0].node]
    who = "no rank gets" if len(here) == execution.size else f"{ranks_of(here)} never get{'s' * (len(here) == 1)}"
    return Account(
        Focus(stuck[0]),
        [sentence(f"{who} past {line_of(stuck[0])}: {code(header_of(stuck[0].node)[-1])} does not return"), *early],
    )


def _callee(step: Step, call: Data) -> str:
    node = step.node_at(call["span"])
    return code_of(node.func) if isinstance(node, ast.Call) else "comm"


def _shape(call: Data) -> str:
    first: Any = call["arguments"][0] if call["arguments"] else None
    return (
        f"an array of shape {first['shape']}" if kind_of(first) == "array" else "a number" if is_number(first) else ""
    )


def _unlike(name: str, *calls: tuple[Step, Data]) -> Account | None:
    if "allreduce" not in name:
        return None
    gives = [f"rank {step.rank} gives it {_shape(call) or value(call['arguments'][0])}" for step, call in calls]
    step, call = min(calls, key=lambda one: _shape(one[1]).startswith("an array"))
    node = step.node_at(call["span"])
    suspects = node.args[:1] if isinstance(node, ast.Call) else []
    text = f"{code(name)} on {line_of(step)} needs the same shape from every rank, but {' and '.join(gives)}."
    facts = [f"On rank {step.rank}, {fact[0].lower()}{fact[1:]}" for fact in phrases.working(step, suspects)[-2:]]
    return Account(Focus(step, suspects), [text, *facts])


def _skipped(execution: Execution, step: Step, name: str, other: Rank, since: int) -> Account | None:
    """The `if` or the loop by which one rank avoids a collective that `step` calls."""
    chain = [step]
    while chain[-1].frame.caller:
        chain.append(chain[-1].frame.caller)
    makers = sorted({one.rank for one in execution.steps if one.node is step.node and one.rank != other.number})
    waits = f"{code(name)} on {line_of(step)}, which {ranks_of(makers)} call{'s' * (len(makers) == 1)}"
    rule = "Every rank has to make the same collective calls."
    for one in (one for one in other.steps if one.index > since and one.entered is not None):
        node = one.node
        taken, left = (node.body, node.orelse) if one.entered else (node.orelse, node.body)  # type: ignore[attr-defined]
        avoids = any(contains(part, link.node) for part in left for link in chain if link.frame.node is one.frame.node)
        if avoids or (isinstance(node, ast.If) and any(isinstance(part, JUMPS) for part in taken)):
            why = phrases.condition(one) if isinstance(node, ast.If) else phrases.loop_count(one.loops[-1][0])
            jump = next((part for part in taken if isinstance(part, JUMPS)), None)
            why += (
                f", so it takes the {code(type(jump).__name__.lower())} on {line_of(one, jump.lineno)}" if jump else ""
            )
            fix = "Let that rank make the call too. To a sum, it can contribute zeros." * ("reduce" in name)
            return Account(Focus(one), [f"Rank {other.number} skips {waits}: {why}.", rule], "", fix)
    return None


def _where_they_part(one: Rank, other: Rank) -> list[str]:
    """Say at which test two ranks first take different ways, one of which has a jump or more messages."""
    for mine in (step for step in one.steps if step.entered is not None and _decides_messages(step, (one, other))):
        turn = [number for _, number in mine.all_loops]
        same = (step for step in other.steps if step.node is mine.node and step.entered is not None)
        if isinstance(mine.node, ast.If):
            theirs = next((step for step in same if [number for _, number in step.all_loops] == turn), mine)
            if theirs.entered != mine.entered:
                return [" ".join(f"Rank {step.rank}: {phrases.condition(step)}." for step in (mine, theirs))]
        else:
            loops = [step.loops[-1][0] for step in (mine, next(same, mine))]
            if loops[0].total != loops[1].total and isinstance(mine.node, ast.For):
                ranges = (f"Rank {one.start.rank}: {code(mine.node.iter)} has length {one.total}." for one in loops)
                return [" ".join(ranges)]
    return []


def _decides_messages(test: Step, ranks: tuple[Rank, Rank]) -> bool:
    busy = {step.node for rank in ranks for step in rank.steps if step.communicates or isinstance(step.node, JUMPS)}
    body, orelse = (
        sum(contains(part, node) for part in getattr(test.node, name) for node in busy) for name in ("body", "orelse")
    )
    return body != orelse


def _calls(rank: Rank, kind: str, peer: int) -> str:
    """'4 messages (3 on line 5 and 1 on line 8)'."""
    steps = [step for step, note in rank.events(kind) if note["peer"] == peer and "value" in note]
    if any(step.delegates for step in steps):
        return str(plural(len(steps), "message"))
    lines = Counter(map(line_of, steps))
    if len(lines) < 2:
        return f"{plural(lines.total(), 'message')} (on {next(iter(lines))})" if lines else "nothing"
    return f"{lines.total()} messages ({phrases.in_a_list(f'{count} on {line}' for line, count in lines.items())})"


def _unbalanced(step: Step) -> list[str]:
    """Say so if the loop around a step, which has no branches, calls `send` and `recv` unequally often."""
    loop = step.loops[-1][0] if step.loops else None
    if loop is None or any(
        isinstance(node, (ast.If, ast.For, ast.While)) and re.search("send|recv", ast.unparse(node))
        for node in loop.node.body
    ):
        return []
    calls = [getattr(node.func, "id", "") for node in ast.walk(loop.node) if isinstance(node, ast.Call)]
    sends, receives = (calls.count(name) for name in step.frame.root.parameters[2:4])
    if sends == receives or any(one.callees and one.communicates for one in loop.steps):
        return []
    counts = [
        f"calls {code(name)} {phrases.how_often(n)}" if n else f"never calls {code(name)}"
        for name, n in (("send", sends), ("recv", receives))
    ]
    return [f"Each pass of the loop on {line_of(loop.start)} {counts[0]}, but {counts[1]}."]


def peer_in(step: Step, kind: str) -> list[ast.expr]:
    """Return the expression for the peer in a step's call of `send` or `recv`, if it makes one itself."""
    names = {kind, *step.frame.root.parameters[2 + (kind == "recv") :][:1]}
    for node in step.parts:
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") in names:
            named = [one.value for one in node.keywords if one.arg in ("to", "dst", "source", "src")]
            return named or node.args[-1:]
    return []
