"""`kept(params, ranks, stage)`: bytes of a model's states on each device, for plain data parallelism and ZeRO 1 to 3.

In 16-bit training with Adam: 2 bytes per parameter for weights, 2 for gradients, 12 for the optimiser's state. Judged
against `ringlab.training.sharding.memory`, which the sharded training was measured against.
"""

import math

from ...classroom.exercises._feedback import point_to
from ...classroom.exercises._tolerance import TOLERANCE, is_close
from ...classroom.exercises.case_checks import _example_of, results_of
from ...classroom.exercises.outcome import Outcome, judged, wrong
from ...training.sharding import NAMES, STAGES, memory

CASES = ((7_500_000_000, 64), (1_000_000, 1), (124_439_808, 8))
QUESTIONS = [(params, ranks, stage) for params, ranks in CASES for stage in STAGES]


def fresh(rng):
    """Questions that can flag a graded answer, by milestone: one per stage."""
    cases = [(int(rng.integers(1, 10**6)) * 1000, int(rng.integers(2, 500))) for _ in range(3)]
    return {NAMES[stage]: [(*case, stage) for case in cases] for stage in STAGES}


MILESTONES = {NAMES[stage]: [(*case, stage) for case in CASES] for stage in STAGES}


@judged
def check(kept, questions=QUESTIONS):
    """An Outcome: whether `kept(params, ranks, stage)` gives 120, 31.41, 16.64 and 1.875 GB, and the rest.

    `questions` replaces the default test cases with tuples of (params, ranks, stage).
    """
    example = _example_of("kept(params, ranks, stage)", memory)
    answers = results_of("kept(7500000000, 64, 0)", kept, questions, example=example)
    for question, said in zip(questions, answers):
        point_to(example=example(said, *question))
        if isinstance(said, bool) or not isinstance(said, (int, float)):
            return wrong(f"kept{question} gives {said}, but must return a number of bytes")
        if not is_close(said, float(memory(*question))):
            return wrong(_wrong(said, *question))
    return Outcome(True, "passed: 7.5 billion parameters on 64 devices keep 120, 31.41, 16.64 and 1.875 GB on each")


def _wrong(said, params, ranks, stage):
    right = float(memory(params, ranks, stage))
    digits = 4 if abs(said - right) > 1e-3 * right else 7
    text = f"{NAMES[stage]}, {params} parameters on {ranks}: "
    text += f"you say {said / 1e9:.{digits}g} GB, it is {right / 1e9:.{digits}g}"
    per, n = said / params, ranks
    guesses = [
        (16 / n, "Only stage 3 shards everything."),
        (4 + 12, "That is DDP, which shards nothing."),
        (2 + 2 / n + 12 / n if stage != 2 else None, "That is ZeRO-2."),
        (4 + 12 / n if stage != 1 else None, "That is ZeRO-1."),
        (2 + 2 + 8, "Adam's 12 bytes: a 32-bit copy of the weights, a mean and a variance, 4 bytes each."),
        (2 + 2 + 4, "Adam's 12 bytes: a 32-bit copy of the weights, a mean and a variance, 4 bytes each."),
        (16 * n, "Return the memory of one rank, not the total."),
        (right / params * 1e-9, "Return bytes, not GB."),
    ]
    hint = next(
        (words for guess, words in guesses if guess is not None and math.isclose(per, guess, rel_tol=TOLERANCE)), None
    )
    return f"{text}\n{hint}" if hint else text
