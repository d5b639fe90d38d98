"""`interval(cost, life, nodes)`: the checkpoint interval, in seconds of work, that wastes the least time.

cost: seconds that a save takes.  life: mean time between failures of one node, in seconds.  Judged by what is lost: at
most 1 % more than with the best interval.
"""

import math

from ...classroom.exercises._cases import split
from ...classroom.exercises._feedback import point_to
from ...classroom.exercises.case_checks import _example_of, results_of
from ...classroom.exercises.outcome import Outcome, judged, wrong
from ...verdicts.units import short
from ..intervals import waste, young

YEAR = 365 * 24 * 3600
QUESTIONS = [(60, 24 * 3600, 1), (60, 5 * YEAR, 1024), (300, 5 * YEAR, 16384), (5, 3600, 2)]


def fresh(rng):
    """Questions that can flag a graded answer. Saves are so short that Daly's formulas are as good as Young's."""

    def cases(nodes):
        return [(int(rng.integers(5, 100)), int(rng.integers(1, 9)) * YEAR, int(n)) for n in nodes]

    return {"one node": cases([1, 1, 1]), "many nodes": cases(rng.integers(100, 9000, 4))}


MILESTONES = split(QUESTIONS, "one node", lambda cost, life, nodes: nodes == 1, "many nodes")


@judged
def check(interval, questions=QUESTIONS):
    """An Outcome: whether the interval loses least, for one node and for thousands.

    `questions` replaces the default test cases with tuples of (cost, life, nodes).
    """
    example = _example_of("interval(cost, life, nodes)", lambda cost, life, nodes: young(cost, life / nodes))
    answers = results_of("interval(60, 86400, 1)", interval, questions, example=example)
    for question, said in zip(questions, answers):
        point_to(example=example(said, *question))
        if isinstance(said, bool) or not isinstance(said, (int, float)) or said <= 0:
            return wrong(f"interval{question} gives {said}, but must return seconds")
        cost, between = question[0], question[1] / question[2]
        best = young(cost, between)
        if waste(said, cost, between) > 1.01 * waste(best, cost, between):
            return wrong(_wrong(said, question, best))
    return Outcome(True, "passed: 3,220 s for an MTBF of a day, 2,403 s for 16,384 nodes with an MTBF of 5 years each")


def _wrong(said, question, best):
    cost, life, nodes = question
    between = life / nodes
    lost, least = (min(100, 100 * waste(time, cost, between)) for time in (said, best))
    text = f"interval{question} says {short(said, 4)} s, wasting {lost:.3g}%; the optimum is {least:.3g}%"
    hints = [
        (young(cost, life), "You used the MTBF of one node. The job fails when any node fails."),
        (math.sqrt(cost * between), "Nearly: on average half an interval is lost, not all of it."),
        (between, "That is the MTBF of the job, so most failures would come before the first checkpoint."),
        (2 * cost * between, "A square root is missing."),
    ]
    hint = next((words for wrong, words in hints if math.isclose(said, wrong, rel_tol=1e-3)), None)
    hint = hint or "Minimize cost / interval + interval / (2 * MTBF), using the MTBF of the whole job."
    return f"{text}\n{hint}"
