"""`threshold(flops, bandwidth, itemsize)`: the tokens per device at which the backward pass hides the all-reduce.

Judged against times: at the answer backward and all-reduce of a model of any size must take equally long.
"""

import math

from ...classroom.exercises._cases import split
from ...classroom.exercises._feedback import point_to
from ...classroom.exercises.case_checks import _example_of, results_of
from ...classroom.exercises.outcome import Outcome, judged, wrong
from ...training.scaling import CHIPS
from ...verdicts.units import short

QUESTIONS = [
    (CHIPS["TPU v5p"].flops, CHIPS["TPU v5p"].bandwidth, 2),
    (CHIPS["H100"].flops, CHIPS["H100"].bandwidth, 2),
    (CHIPS["H100"].flops, CHIPS["H100"].bandwidth, 4),
    (1e12, 1e9, 1),
]


def fresh(rng):
    """Questions that can flag a graded answer, by milestone."""

    def cases(sizes):
        return [(int(rng.integers(1, 99)) * 1e13, int(rng.integers(1, 99)) * 1e10, size) for size in sizes]

    return {"16-bit numbers": cases([2, 2, 2]), "other numbers": cases([1, 4, 8])}


MILESTONES = split(QUESTIONS, "16-bit numbers", lambda flops, bandwidth, itemsize: itemsize == 2, "other numbers")


@judged
def check(threshold, questions=QUESTIONS):
    """An Outcome: whether backward and all-reduce take equally long at `threshold(...)` tokens per device.

    `questions` replaces the default test cases with tuples of (flops, bandwidth, itemsize).
    """
    example = _example_of("threshold(flops, bandwidth, itemsize)", right)
    answers = results_of("threshold(4.59e14, 1.8e11, 2)", threshold, questions, example=example)
    for question, said in zip(questions, answers):
        point_to(example=example(said, *question))
        if isinstance(said, bool) or not isinstance(said, (int, float)):
            return wrong(f"threshold{question} gives {said}, but must return a number of tokens")
        if not math.isclose(said, right(*question), rel_tol=1e-3):
            return wrong(_wrong(said, question))
    return Outcome(True, "passed: 2,550 tokens per device on a TPU v5p in bf16, whatever the size of the model")


def right(flops, bandwidth, itemsize):
    """2 b/B = 4 D/F, solved for D: N, the number of parameters, stands on both sides."""
    return itemsize / 2 * flops / bandwidth


def _wrong(said, question):
    flops, bandwidth, itemsize = question
    ratio = flops / bandwidth
    text = f"threshold({flops:g}, {bandwidth:g}, {itemsize}) says {said:g}"
    if said > 0:
        backward, reduce = 1e9 * 4 * said / flops, 1e9 * 2 * itemsize / bandwidth
        text += f"\nWith that batch and 1e9 parameters, backward takes {short(1e3 * backward)} ms"
        text += f" and the all-reduce {short(1e3 * reduce)} ms."
    guesses = [
        (right(*QUESTIONS[0]), "That is right for the first device only. Use the arguments."),
        (ratio, "That assumes 2 bytes per element. Use `itemsize`."),
        (itemsize / 3 * ratio, "Only the backward pass hides communication: 4 FLOPs per parameter and token, not 6."),
        (itemsize * ratio, "The backward pass takes 4 FLOPs per parameter and token, not 2."),
        (itemsize / 4 * ratio, "The ring sends the gradient twice, in the reduce-scatter and in the all-gather."),
        (itemsize / 2 / ratio, "A faster device needs more tokens, not fewer."),
    ]
    hint = next((words for guess, words in guesses if math.isclose(said, guess, rel_tol=1e-3)), None)
    devices = 1 / (1 - said / right(*question))  # a ring of P moves (P - 1) / P of what it moves in the end
    if hint is None and devices > 2 and math.isclose(devices, round(devices), rel_tol=1e-6):
        hint = f"That is right for {devices:.0f} devices. What is the limit of (P - 1) / P for large P?"
    return f"{text}\n{hint}" if hint else text
