"""Explaining why a call cannot end: gather the facts from its ranks and raise the error. `reports.py` has the wording.

After a failure or a deadlock, the other ranks first get a moment to settle: to finish, fail or block. The error can
then say who waited for what, in the same words every time.
"""

import time
from typing import NoReturn, TypeAlias

from ...utils.wording import ranks_of
from ...verdicts import Closed, RinglabError
from ...wires.record import CALL, CURRENT
from ...wires.virtual.rounds import clocks_of
from ...wires.wait_for_graph import Wait, hopeless
from ..remarks import ThreadEnded
from ..worker import LINES_CLOSED
from . import reports
from .call import TICK, Attempt
from .monitor import SETTLE, settle

Waits: TypeAlias = dict[int, Wait]  # by the rank that waits


class DiedIdle(Exception):
    """A worker had died before the call reached it, so the call can be repeated."""


def raise_failure(attempt: Attempt) -> NoReturn:
    """A rank died or raised: say which, and who was waiting.

    Causes come before their effects: a closed world, which kills its workers; a worker that was dead beforehand; and,
    once the ranks have settled, the end of their launcher, such as a cancelled MPI job. Only then is a rank blamed.
    """
    config = attempt.config
    if config.world.closed:
        raise Closed("the world was closed while this call was under way", "your inputs are unchanged")
    if _died_idle(attempt) and attempt.may_repeat:
        raise DiedIdle
    stuck = settle(attempt.group, attempt.workers, attempt.sight, attempt.failures)
    dead = _exit_codes(attempt)
    attempt.show_prints()
    if (fate := attempt.group.fate()) is not None:
        raise fate

    survivors = {rank: wait for rank, wait in stuck.items() if rank not in dead and rank not in attempt.failures}
    ranks = config.simulated_ranks or config.ranks
    facts = {"waiting": _waiting(attempt, survivors), "seconds": attempt.seconds, "ranks": ranks}
    errors = []
    for rank, code in sorted(dead.items()):
        culprit = _culprit(attempt, rank)
        if code == LINES_CLOSED or attempt.workers[rank].alive:
            errors.append(reports.cut_off(culprit, **facts))
        else:
            errors.append(reports.death(culprit, code, config.story, attempt.events_of(rank), **facts))
    for rank, reply in sorted(attempt.failures.items()):
        errors.append(reports.raised(rank, reply, config.story, attempt.events_of(rank), **facts))
    raise reports.first(errors)


def _died_idle(attempt: Attempt) -> bool:
    for worker, block in zip(attempt.workers, attempt.blocks, strict=True):
        reached = block.state[CALL] == attempt.config.world.calls
        if not reached and not (worker.alive and worker.channel.open):
            return True
    return False


def _exit_codes(attempt: Attempt) -> dict[int, int | None]:
    """The exit code of each dead worker, or None where it is not known."""
    dead = {rank: worker.process.exitcode for rank, worker in enumerate(attempt.workers) if not worker.alive}
    if dead or attempt.failures:
        return dead
    for rank, worker in enumerate(attempt.workers):
        if not worker.channel.open:
            worker.process.join(1)  # its control socket closed before the operating system knew of the death
            dead[rank] = worker.process.exitcode
    return dead


def raise_if_deadlocked(attempt: Attempt) -> None:
    """Check again the waits that look like a deadlock. Return if it was a false alarm, as a busy machine can cause."""
    settle(attempt.group, attempt.workers, attempt.sight, attempt.failures)
    if attempt.failures or attempt.any_dead():  # then the waits are only a consequence
        raise_failure(attempt)
    stuck, finished = _confirm_waits(attempt)

    unwinding = {rank: reply for rank in stuck if (reply := attempt.blocks[rank].unwinding())}
    if unwinding and hopeless(stuck, finished):  # an exception cannot leave `comm.lending`, and is the real cause
        attempt.failures.update(unwinding)
        raise_failure(attempt)

    kinds, peers = [], []
    for block in attempt.blocks:
        events, _ = block.copy_events()
        kinds.append(events["kind"].tolist())
        peers.append(events["peer"].tolist())
    rounds = clocks_of(kinds, peers)
    stuck = {rank: wait._replace(round=rounds[rank]) for rank, wait in stuck.items()}
    error = reports.out_of_step(attempt.blocks, stuck, finished, attempt.seconds)
    error = error or reports.deadlock(stuck, finished, attempt.config.story, seconds=attempt.seconds)
    if error is not None:
        _raise_hang(attempt, error)


def _confirm_waits(attempt: Attempt) -> tuple[Waits, set[int]]:
    """Return the unchanged waits and the finished ranks, once these form a deadlock or after `SETTLE` seconds."""
    before = attempt.sight.states()
    end = time.monotonic() + SETTLE
    stuck: Waits = {}
    finished: set[int] = set()
    while not hopeless(stuck, finished) and time.monotonic() < end:
        attempt.group.poll(TICK / 4)
        finished = attempt.finished()  # before the waits are read, as in `Watchdog.check_records`
        stuck = attempt.sight.unmoved(before, attempt.sight.states())
    return stuck, finished


def raise_stall(attempt: Attempt, rank: int, stuck: Waits, loading: float) -> NoReturn:
    """A rank has been silent for the timeout, and for the `loading` seconds that it had in addition."""
    where = attempt.workers[rank].where()
    error = reports.stall(
        _culprit(attempt, rank),
        where,
        attempt.config.limits.silence,
        loading=loading,
        line=attempt.blocks[rank].last_line(),
        round=attempt.config.story.round(rank, attempt.events_of(rank)),
        waiting=_waiting(attempt, stuck),
        seconds=attempt.seconds,
    )
    _raise_hang(attempt, error)


def raise_lost_message(attempt: Attempt, sender: int, receiver: int, stuck: Waits) -> NoReturn:
    """A message was begun and has not arrived, though neither rank is frozen."""
    what = "never came, or not all of it"
    round = attempt.config.story.round(receiver, attempt.events_of(receiver))
    _raise_hang(attempt, reports.bad_frame(sender, receiver, what, round, _waiting(attempt, stuck), attempt.seconds))


def raise_too_long(attempt: Attempt, moved_last: list[int]) -> NoReturn:
    """The deadline has passed: say where the ranks are that keep going."""
    stuck = attempt.sight.stuck(attempt.sight.states())
    moving = _runaways(attempt) or moved_last
    busy = [rank for rank in moving if rank not in stuck] or moving
    where = {rank: attempt.workers[rank].where() for rank in busy}
    error = reports.too_long(
        where,
        attempt.config.limits.whole,
        virtual=attempt.config.simulated_ranks,
        seconds=attempt.seconds,
        waiting=_waiting(attempt, stuck),
        lines={rank: attempt.blocks[rank].last_line() for rank in busy},
    )
    _raise_hang(attempt, error)


def _runaways(attempt: Attempt) -> list[int]:
    """The ranks with more events than the dry run predicts. On a busy machine, healthy ranks may still move too."""
    probe = attempt.config.story.probe
    if attempt.config.simulated_ranks or probe is None:
        return []
    return [rank for rank, kinds in enumerate(probe.kinds) if attempt.events_of(rank) > len(kinds)]


def describe_activity(attempt: Attempt) -> list[str]:
    """For an interrupted call: ["rank 2 was at line 4 in ring, ranks 0 and 1 waited"], or [] if nothing is known."""
    stuck = attempt.sight.stuck(attempt.sight.states())
    parts = []
    for rank in attempt.ranks:
        if rank not in attempt.done and rank not in stuck and (stack := attempt.workers[rank].where()) is not None:
            doing = f"at {reports.frame_in_words(stack[-1])}" if stack else "busy"
            parts.append(f"rank {_culprit(attempt, rank)} was {doing}")
            break
    if stuck:
        parts.append(f"{ranks_of(sorted(stuck))} waited")
    return [", ".join(parts)] if parts else []


def describe_wait(pending: set[int], stuck: Waits) -> str:
    """For the progress bar: "waiting for rank 2", if one or two ranks hold up the others."""
    busy = sorted(pending - stuck.keys())
    return f"waiting for {ranks_of(busy)}" if stuck and 0 < len(busy) <= 2 else ""


def _raise_hang(attempt: Attempt, error: RinglabError) -> NoReturn:
    """Raise the error of a call that does not end, with a possible reason: a thread that has crashed."""
    attempt.show_prints()
    crashed = []
    for rank, block in enumerate(attempt.blocks):
        for category, text in block.copy_remarks():
            if category == ThreadEnded.__name__:
                crashed.append(f"on rank {rank} {text}")
    error.lines = (*error.lines[:1], *crashed[:1], *error.lines[1:])
    raise error


def _culprit(attempt: Attempt, rank: int) -> int:
    """The rank to name for a worker: itself, or the one that it was simulating."""
    simulated: int = attempt.blocks[rank].state[CURRENT]
    return simulated if simulated >= 0 else rank


def _waiting(attempt: Attempt, stuck: Waits) -> list[tuple[int, int, int | None]]:
    """(rank, peer, chunk) of the ranks that wait, with the chunk that the dry run predicts."""
    story = attempt.config.story
    return [(rank, wait.peer, story.chunk(rank, attempt.events_of(rank))) for rank, wait in stuck.items()]
