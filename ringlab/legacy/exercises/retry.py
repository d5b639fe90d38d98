"""`retry(comm, saved, buffer)`: the mean of the survivors' gradients, after a rank has died during a ring all-reduce.

Judged on real ranks: a ring works in place on `buffer`, one of four ranks is killed in each of its rounds in turn, the
others close the ring, and there the function is called. `saved` is what this rank brought into the call that failed.
"""

import numpy as np

from ...algorithms import ring_allreduce
from ...classroom.exercises.outcome import Outcome, judged, not_written, wrong
from ...classroom.exercises.playing import ended_by, takes
from ...faults.orders import crash
from ...programs.launch import launch
from ...programs.team import Team
from ...ranks.reduction import numbers
from ...runs.probe import probe_of
from ...verdicts import RankKilled, RinglabError

RANKS, LENGTH, DEAD = 4, 8, 2
_held: dict = {}  # on a rank: its gradient, and the buffer that the ring has worked on


def gradient(rank, factor=1):
    """10**rank, times 1 to 8: every rank and every place differs."""
    return factor * 10.0**rank * np.arange(1, LENGTH + 1)


def _broken(comm, round, factor, starts):
    """A ring in place, which does not come to its end."""
    _held.update(saved=gradient(comm.rank, factor), buffer=gradient(comm.rank, factor))
    comm.wrap([crash(DEAD, round)], starts[comm.rank])
    comm.allreduce(_held["buffer"], out=_held["buffer"])


def _again(comm, retry):
    """What the learner's function makes of it in the new ring."""
    answer = retry(comm, _held["saved"].copy(), _held["buffer"].copy())
    if answer is None or answer is NotImplemented:
        return None
    return numbers(answer, "the answer", real=True).astype(float)


def _break(team, round, factor):
    starts = probe_of(ring_allreduce, RANKS).starts
    try:
        launch(_broken, world=team, args=(round, factor, starts), progress=False)
    except RankKilled:
        lost = team.repair()
        team.form([place for place in team.members if place not in lost])


def fresh(rng):
    """For who grades: by how much the gradients are larger than usual, and in which rounds the rank dies."""
    return {"a rank that dies": (int(rng.integers(2, 99)), sorted(rng.permutation(2 * (RANKS - 1))[:3].tolist()))}


@judged
def check(retry, questions=(1, range(2 * (RANKS - 1)))):
    """An Outcome: whether the mean is that of the three gradients, in whatever round the fourth rank died.

    questions: a factor for all gradients, and the rounds.
    """
    refused = takes(retry, "comm", "saved", "buffer")
    if refused is not None:
        return refused
    factor, rounds = questions
    with Team(RANKS) as team:
        for round in rounds:
            _break(team, round, factor)
            try:
                answers = launch(_again, world=team, args=(retry,), timeout=10.0, progress=False)
            except RinglabError as error:
                return ended_by(error, f"{error.verdict}: {error.lines[0]}")
            if answers[0] is None:
                return not_written("retry(comm, saved, buffer) gives None", retry)
            outcome = _judged(answers, round, factor)
            if outcome is not None:
                return outcome
            team.invite()
            team.await_newcomers(60)
            team.form([*team.members, *team.spares])
    return Outcome(
        True, f"passed: rank {DEAD} died in each of {len(rounds)} rounds, and you returned the survivors' mean"
    )


def _judged(answers, round, factor):
    """None, or the Outcome of a wrong mean, with what it is instead."""
    total = sum(gradient(rank, factor) for rank in range(RANKS) if rank != DEAD)
    right = total / (RANKS - 1)
    for rank, answer in enumerate(answers):
        if answer is None or answer.shape != right.shape:
            shape = None if answer is None else answer.shape
            return wrong(f"rank {rank} returns shape {shape}, a gradient has {right.shape}")
        if np.allclose(answer, right):
            continue
        place = int(np.argmax(~np.isclose(answer, right)))
        text = f"rank {DEAD} died in round {round}, and element {place} of the mean "
        text += f"is {answer[place]:g}, not {right[place]:g}"
        hints = [
            (total, "That is the sum."),
            (total / RANKS, "You divided by four, but only three ranks contribute."),
            (total / (RANKS - 2), "You divided by two, but `comm.size` no longer counts the dead rank."),
            (gradient((0, 1, 3)[rank], factor), "That is this rank's own gradient: nothing was reduced."),
        ]
        hint = next((words for wrong, words in hints if np.allclose(answer, wrong)), None)
        hint = hint or "After an interrupted all-reduce, `buffer` holds partial sums. Start from a clean input."
        return wrong(f"{text}\n{hint}")
    return None
