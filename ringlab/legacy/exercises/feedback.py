"""`step(grad, memory, compress)`: one step of error feedback, giving what is sent and the new residual.

Judged on a rank: over many steps, what was sent and what is kept must be all gradients together; what is sent must be
what `compress` lets through; and the three ranks that fly off without a memory must land.
"""

import numpy as np

from ...classroom.exercises._heartbeat import heartbeat
from ...classroom.exercises._tolerance import is_close
from ...classroom.exercises.outcome import Outcome, judged, not_written, wrong
from ...classroom.exercises.playing import ended_by, takes, two
from ...compression.sparse import top_k
from ...programs.launch import launch
from ...ranks.reduction import numbers
from ...verdicts import RinglabError
from ..descent import three_slopes

GRADIENTS = np.array([[4.0, 3, 1], [2, -3, 5], [-1, 2, 2], [0, 7, -4], [3, 1, 1], [1, -2, 6]])
RATE, STEPS = 0.05, 1000


def fresh(rng):
    """GRADIENTS that can flag a graded answer: no two numbers that compress could not choose between."""
    return {"six gradients": rng.permutation(np.arange(-8, 10)).reshape(6, 3) + rng.integers(1, 99, (6, 3)) / 1000}


@judged
def check(step, questions=GRADIENTS):
    """An Outcome: whether `step(grad, memory, compress)` gives (sent, memory) and loses nothing.

    `questions` replaces the default test cases with an array with one gradient per row.
    """
    refused = takes(step, "grad", "memory", "compress")
    if refused is not None:
        return refused
    try:
        (told,) = launch(_tell, ranks=1, args=(step, questions), progress=False)
    except RinglabError as error:
        return ended_by(error, error.lines[0])
    if told["none"]:
        return not_written("step(grad, memory, compress) gives None", step)
    problem = told["wrong"] or _wrong(questions, *told["steps"])
    if problem:
        return wrong(problem)
    if not told["far"] < 1e-6:
        return wrong(f"the three ranks end {told['far']:.3g} away from the minimum")
    return Outcome(True, "passed: messages and residual add up to the gradients, and the example converges")


def _tell(comm, step, gradients):
    """On the rank: what `step` gave in each step, and how far from 0 the three ranks end."""
    compress, memory, steps = top_k(k=1).sent, np.zeros(3), ([], [])
    told = {"none": False, "wrong": "", "steps": steps, "far": 0.0}
    for grad in gradients:
        found = step(grad.copy(), memory.copy(), compress)
        if found is None or found is NotImplemented:
            return told | {"none": True}
        if two(found) is None or any(np.shape(x) != (3,) for x in found):
            return told | {"wrong": "it must return two arrays as long as the gradient: sent, memory"}
        sent, memory = (numbers(x, "the answer", real=True).astype(float) for x in found)
        steps[0].append(sent)
        steps[1].append(memory)
    point, memories = np.ones(3), [np.zeros(3) for _ in range(3)]
    with np.errstate(all="ignore"):
        for _ in range(STEPS):
            heartbeat()
            pairs = [step(slope(point), mine, compress) for slope, mine in zip(three_slopes(), memories)]
            memories = [np.array(mine) for _, mine in pairs]
            point = point - RATE * sum(np.array(sent) for sent, _ in pairs) / 3
    return told | {"far": float(np.abs(point).max())}


def _wrong(gradients, sent, kept):
    """What is wrong with six steps, in a sentence or two; None when nothing is."""
    owed = np.zeros(3)
    for number, (grad, out, left) in enumerate(zip(gradients, sent, kept)):
        where = f"in step {number}, with gradient {_shown(grad)} and memory {_shown(owed)}, you send {_shown(out)}"
        if np.count_nonzero(out) > 1:
            return f"{where}\nThat vector is not compressed. Send what `compress` returns."
        if is_close(out + left, grad + owed):
            owed = left
            continue
        text = f"{where} and keep {_shown(left)}: their sum must equal gradient + memory"
        guesses = [
            (grad - out, "You kept the gradient minus the message, which loses the previous residual."),
            (owed, "The residual never changes, so this step's compression error is lost."),
            (np.zeros(3), "The residual is zero, so this step's compression error is lost."),
            (owed + grad, "Subtract the message from the residual, or it would be sent again."),
            (out - grad - owed, "The residual has the wrong sign: subtract the message from the input."),
        ]
        hint = next((words for guess, words in guesses if np.allclose(left, guess)), None)
        return f"{text}\n{hint}" if hint else text
    if not is_close(sent, _sent_with_a_memory(gradients)):
        return "nothing is lost, but the residual is never sent\nCompress the sum of gradient and residual."
    return None


def _sent_with_a_memory(gradients):
    owed, found = np.zeros(3), []
    for grad in gradients:
        found.append(top_k(k=1).sent(grad + owed))
        owed = grad + owed - found[-1]
    return found


def _shown(x):
    return f"({', '.join(f'{value:.4g}' for value in x)})"
