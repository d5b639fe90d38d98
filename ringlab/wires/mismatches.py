"""Diagnosis of ranks that disagree on a collective, a root, a group or a tag, from their call logs."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from ..utils import source_locations
from ..utils.wording import ordinal, plural
from .call_log import CallLog, Doing
from .matching import COLLECTIVE, NO_TAG, context_of, is_notice, user_tag
from .wait_for_graph import Wait, hopeless

SAME_CALLS = "every rank must call the same collectives in the same order"
SAME_ARRAYS = f"{SAME_CALLS}, with arrays of the same shape and dtype"
SAME_TAGS = "a send and its receive need the same tag and the same group"


class TagMismatch(Exception):
    """Raised on a rank that finds a disagreement with rank `src`. The caller of the run sees a `Mismatch`."""

    verdict = "MISMATCH"

    def __init__(self, src: int, difference: str) -> None:
        super().__init__(difference)
        self.peer = src


class Finding(NamedTuple):
    """A disagreement between two ranks. `text` has one line each for what happened, what to do, and where."""

    rank: int
    peer: int
    text: str


class Position(NamedTuple):
    """Wire tags of a waiting rank: its collective (or 0), the message it wants, the oldest one it holds instead."""

    inside: int
    wanted: int
    held: int


def difference(rank: int, mine: Doing | None, peer: int, theirs: Doing | None) -> str:
    """Describe the calls of two ranks; None is no collective. The text is the same whichever of them noticed."""
    if peer < rank:
        rank, mine, peer, theirs = peer, theirs, rank, mine
    same, cause = False, ""
    if mine and theirs and (mine.number, mine.what) == (theirs.number, theirs.what):
        if context_of(mine.tag) != context_of(theirs.tag):
            cause = ": two different groups of the same ranks"
        else:
            same, cause = True, ": functions of one name with different code" * (mine.way == theirs.way)
    text = f"rank {rank} is in {_named(mine, same)}, rank {peer} in {_named(theirs, same, again=mine is not None)}"
    lines = {rank: mine.line if mine else 0, peer: theirs.line if theirs else 0}
    advice = SAME_ARRAYS if mine and theirs and _only_arrays_differ(mine.what, theirs.what) else SAME_CALLS
    return f"{text}{cause}\n{advice}{places(lines)}"


def _only_arrays_differ(one: str, other: str) -> bool:
    """Whether two calls, described as "sum of float64 (2,)", differ in nothing but dtype or shape."""
    array = re.compile(r" of \w+ \([\d, ]*\)")
    return one != other and array.sub("", one) == array.sub("", other)


def unexpected(rank: int, mine: Doing | None, peer: int, tag: int, theirs: Doing | None) -> str:
    """Describe a message with wire tag `tag` that `rank` met while in `mine`, and never asked for."""
    if not tag & COLLECTIVE:
        sent = f"rank {peer} sent rank {rank} a message" + (f" with tag {user_tag(tag)}" if user_tag(tag) else "")
        if mine is None:
            return f"{sent} that it never received\n{SAME_TAGS}"
        return f"{sent} that it had not received before {_named(mine)}\nreceive it first: every send needs its recv"
    if theirs is None:  # the peer is so far ahead that its log has dropped the call
        return f"rank {rank} is in {_named(mine)}, and rank {peer} called a different collective\n{SAME_CALLS}"
    return difference(rank, mine, peer, theirs)


def explain_message(rank: int, mine: CallLog, inside: int, peer: int, theirs: CallLog, tag: int) -> str:
    """Like `unexpected`, but name the first calls that differ: the root of a broadcast may have run far beyond them."""
    first = tag & COLLECTIVE and _first_difference({rank: mine, peer: theirs}, rank, peer)
    return first or unexpected(rank, mine.find(inside), peer, tag, theirs.find(tag))


def explain_hang(
    logs: Sequence[CallLog], positions: Sequence[Position], waits: Mapping[int, Wait], done: Collection[int]
) -> Finding | None:
    """Return the disagreement that keeps the ranks in `waits` waiting, or None for an ordinary deadlock."""
    cycle = hopeless(waits, done)
    for wait in (*cycle, *waits.values()) if cycle else ():
        rank, peer = wait.rank, wait.peer
        inside, wanted, held = positions[rank]
        mine, theirs = logs[rank].find(inside), logs[peer].find(positions[peer].inside)
        holds = held != NO_TAG and not wait.sending and not is_notice(wanted)
        text = _first_difference(logs, rank, peer)
        if not text and mine and peer in done:
            text = unexpected(rank, mine, peer, held, logs[peer].find(held)) if holds else ""
            text = text or _finished_early(logs, rank, mine, peer)
        if not text and wait in cycle:
            if mine and theirs and mine.tag != theirs.tag:
                text = difference(rank, mine, peer, theirs)
            elif holds and not mine:
                text = _other_message(wait, wanted, held, logs[peer].find(held))
        if text:
            return Finding(rank, peer, text)
    return None


def explain_unread(logs: Sequence[CallLog], links: Iterable[tuple[int, int]]) -> Finding | None:
    """Return the disagreement that left messages on (source, destination) `links` after all ranks finished.

    Two ranks that each take themselves for the root of a broadcast only send, so neither of them can notice.
    """
    for src, dst in links:
        if text := _first_difference(logs, src, dst):
            return Finding(src, dst, text)
        for call in logs[src].calls:
            if context_of(call.tag) in logs[dst].counts and (text := _finished_early(logs, src, call, dst)):
                return Finding(src, dst, text)
    return None


def _first_difference(logs: Sequence[CallLog] | Mapping[int, CallLog], rank: int, peer: int) -> str:
    theirs = {call.position: call for call in logs[peer].calls}
    for call in logs[rank].calls:
        if theirs.get(call.position, call).tag != call.tag:
            return difference(rank, call, peer, theirs[call.position])
    return ""


def _finished_early(logs: Sequence[CallLog], rank: int, mine: Doing, peer: int) -> str:
    count = logs[peer].counts.get(context_of(mine.tag))
    if count is not None and count >= mine.number:
        return ""
    ended = f"rank {peer} finished"
    if count is not None:
        ended += f" after {plural(count, 'collective')}" + " of this group" * bool(context_of(mine.tag))
    inside = _named(mine, again=count is not None)
    return f"{ended} while rank {rank} is in {inside}\n{SAME_CALLS}{places({rank: mine.line})}"


def _other_message(wait: Wait, wanted: int, held: int, theirs: Doing | None) -> str:
    waits = f"rank {wait.rank} waits for a message with tag {user_tag(wanted)} from rank {wait.peer}"
    if held & COLLECTIVE:
        where = places({wait.rank: wait.line, wait.peer: theirs.line if theirs else 0})
        return f"{waits}, which called {_named(theirs) if theirs else 'a collective'} instead\n{SAME_CALLS}{where}"
    group = " in a different group" * (context_of(held) != context_of(wanted))
    return f"{waits}, which sent one with tag {user_tag(held)}{group}\n{SAME_TAGS}{places({wait.rank: wait.line})}"


def _named(doing: Doing | None, with_algorithm: bool = False, again: bool = False) -> str:
    """Return 'its 2nd collective (barrier)', without the noun if it was just used."""
    if doing is None:
        return "none"
    algorithm = f" by {doing.way}" if with_algorithm and doing.way else ""
    return f"its {ordinal(doing.number)}{'' if again else ' collective'} ({doing.what}{algorithm})"


def places(lines: Mapping[int, int]) -> str:
    """Return the last line of a message, with the source line of each rank where it is known."""
    known = [f"rank {rank} at {source_locations.describe(line)}" for rank, line in lines.items() if line]
    return f"\ncalled by {' and by '.join(known)}" if known else ""
