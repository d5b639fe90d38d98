"""`push_sum_step(value, weight, send, recv, to, sources)`: one round of push-sum on one rank, as (value, weight).

`to` is the rank that gets half, `sources` are those that call this one. Judged on five real ranks that call each other
one way and unevenly: nothing may be made or lost in any round, and in the end value / weight is the mean everywhere.
"""

import numpy as np

from .outcome import Outcome, judged, not_written
from .playing import play, takes, two

VALUES = (7.0, 1.0, 4.0, 0.0, 13.0)  # with mean 5
ROUNDS = 60
ESTIMATE = "Return the value and the weight separately. They are divided only to read off the estimate."


def calls(k):
    """Whom each rank calls in round k: mostly rank 0, which hands on to another one each time."""
    return [1 + k % 4, 0, 0, 2 if k % 2 else 0, 0]


def _case(comm, step, values, rounds):
    value, weight, held = values[comm.rank], 1.0, []
    for k in range(rounds):
        called = calls(k)
        sources = [src for src, dst in enumerate(called) if dst == comm.rank]
        told = _told(step(value, weight, comm.send, comm.recv, called[comm.rank], sources))
        if isinstance(told, list):
            value, weight = told
        held.append(told)  # and on, whatever it is: others wait for what this rank sends in the next round
    return held


def _told(answer):
    """What a step returned as plain data: [value, weight], or in words what is no such pair."""
    if answer is None or answer is NotImplemented:
        return "None"
    pair = two(answer)
    if pair is None:
        return type(answer).__name__
    try:
        return [float(part) for part in pair]
    except (TypeError, ValueError):
        return "a value that is not a number"


def fresh(rng):
    """VALUES for who grades."""
    values = rng.integers(0, 40, len(VALUES)).astype(float)
    return {"five ranks that call one way": (*values[1:].tolist(), float(values[1:].max()) + 3)}


@judged
def check(push_sum_step, questions=VALUES):
    """An Outcome: whether nothing is lost in any round, and all ranks come to the mean. questions: other VALUES."""
    names = ("value", "weight", "send", "recv", "to", "sources")
    refused = takes(push_sum_step, *names)
    if refused is not None:
        return refused
    played = play(push_sum_step, len(questions), [(questions, ROUNDS)], _case)
    if isinstance(played, Outcome):
        return played
    answers = [cases[0] for cases in played[0]]
    if answers[0][0] == "None":
        return not_written("push_sum_step(value, weight, ...) gives None", push_sum_step)
    steps = ((k, rank, told) for k, every in enumerate(zip(*answers)) for rank, told in enumerate(every))
    wrong = next((step for step in steps if isinstance(step[-1], str)), None)
    return _judged(np.array(answers), questions) if wrong is None else _no_pair(*wrong)


def _no_pair(k, rank, told):
    """The Outcome of a step that did not return two numbers."""
    text = f"not right yet: rank {rank} returns {told} in round {k}; return the pair (value, weight)"
    return Outcome(
        False, text if rank in calls(k) else f"{text}\nNo rank sends to it in that round: `sources` is empty."
    )


def _judged(held, values):
    """held[rank, round]: value and weight."""
    total, count = sum(values), len(values)
    if (held[..., 1] == 1).all() and not np.isclose(held[:, 0, 0].sum(), total, rtol=1e-9):
        text = "not right yet: the weight is 1 on every rank after every round"
        return Outcome(False, f"{text}\n{ESTIMATE}")
    sums = held.sum(axis=0)
    for k, (value, weight) in enumerate(sums):
        for found, right, name in ((value, total, "values"), (weight, count, "weights")):
            if not np.isclose(found, right, rtol=1e-9):
                text = f"not right yet: after round {k} the {name} of all ranks add up to {found:.4g}, not {right:g}"
                divided = np.isclose(held[:, 0].prod(axis=1).sum(), total, rtol=1e-9)
                return Outcome(False, f"{text}\n{ESTIMATE if divided else _hint(found / right)}")
    estimates = held[:, -1, 0] / held[:, -1, 1]
    worst = int(np.argmax(np.abs(estimates - total / count)))
    if not np.isclose(estimates[worst], total / count, rtol=1e-3):
        text = f"not right yet: the sums are conserved, but rank {worst} estimates {estimates[worst]:.4g}"
        text += f", the mean is {total / count:.4g}"
        return Outcome(False, f"{text}\nHalve, send and add the weight exactly as you do the value.")
    return Outcome(True, f"passed: the sums are conserved for {ROUNDS} rounds, and all {count} ranks reach the mean")


def _hint(share):
    if share > 1:
        return "The sum grew. A rank must give up the half that it sends."
    if np.isclose(share, 0.5):
        return "Half of the sum is missing. Do you add what you receive?"
    return "Part of the sum is missing. Receive and add a message from every rank in `sources`."
