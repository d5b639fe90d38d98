"""`push_sum_step(value, weight, send, recv, to, sources)`: one round of push-sum on one rank, as (value, weight).

`to` is the rank that gets half, `sources` are those that call this one. Judged on five real ranks that call each other
one way and unevenly: nothing may be made or lost in any round, and in the end value / weight is the mean everywhere.
"""

import functools

import numpy as np

from ..feedback.example import NO_RESULT, Example, call_of, literal
from ..harness.attempt_reports import point_to
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.rank_problems import Mistakes, as_array, as_data, has_shape
from ..harness.run_program import play, require_signature, two
from ..harness.tolerance import TOLERANCE, close_elements

VALUES = (7.0, -11.0, 4.0, 0.0, -25.0)  # with mean -5
ROUNDS = 60
CASES = [((20.0, 2.0, 8.0, 40.0, 100.0), 1), (VALUES, 1), (VALUES, ROUNDS)]  # each rank's value, and the rounds
ESTIMATE = "The value and the weight are halved, sent and added alike. They are divided only to read off the estimate."


def calls(k):
    """Whom each rank calls in round k: mostly rank 0, which hands on to another one each time."""
    return [1 + k % 4, 0, 0, 2 if k % 2 else 0, 0]


def _case(comm, step, values, rounds):
    value, weight, held = values[comm.rank], 1.0, []
    for k in range(rounds):
        answer = step(value, weight, comm.send, comm.recv, calls(k)[comm.rank], _sources(k, comm.rank))
        if has_shape(told := as_array(two(answer) or answer), (2,)):
            value, weight = told = tuple(told.tolist())
        held.append(as_data(told))  # and on, whatever it is: others wait for what this rank sends in the next round
    return held


def _sources(k, rank):
    return [src for src, dst in enumerate(calls(k)) if dst == rank]


def fresh(rng):
    """VALUES that can flag a graded answer."""
    values = rng.integers(0, 40, len(VALUES)).astype(float)
    return {"five ranks that call one way": (*values[1:].tolist(), float(values[1:].max()) + 3)}


@judged
def check(push_sum_step, questions=None):
    """An Outcome: whether nothing is lost in any round, and all ranks come to the mean.

    `questions` replaces the default test cases with one starting value for each of the five ranks.
    """
    require_signature(push_sum_step, "value", "weight", "send", "recv", "to", "sources")
    for values, rounds in CASES if questions is None else [(questions, ROUNDS)]:
        start = np.array([(value, 1.0) for value in values])
        wire = "virtual" if rounds == 1 else None
        example = functools.partial(_example, start, 0) if rounds == 1 else functools.partial(_whole_run, values)
        by_rank, _ = play(push_sum_step, len(values), (values, rounds), _case, example, wire)
        held: list = [start, *zip(*by_rank)]  # before each round, by rank
        if found := _diagnose(held):
            text, k, rank = found
            point_to(call=k, rank=rank, example=_example(np.array(held[k]), k, rank, held[k + 1][rank]), fix=ESTIMATE)
            if held[1][0] is None:
                return not_written("push_sum_step(value, weight, ...) gives None", push_sum_step)
            return wrong(text)
    return Outcome(
        True, f"passed: the sums are conserved for {ROUNDS} rounds, and all {len(values)} ranks reach the mean"
    )


def _after(before, k, kept=0.5, passed=0.5):
    """The pairs of all ranks after round k, if each keeps and passes on these shares."""
    before = np.array(before)
    return kept * before + passed * np.array([before[_sources(k, rank)].sum(axis=0) for rank in range(len(before))])


def _example(before, k, rank, result=NO_RESULT):
    (value, weight), sources = before[rank], _sources(k, rank)
    call = call_of("push_sum_step", value=value, weight=weight, to=calls(k)[rank], sources=sources)
    others = f" The sources start this round with `{literal([tuple(before[src]) for src in sources])}`."
    case = f"{call} on rank {rank} in round {k}." + others * bool(sources)
    return Example(case, tuple(_after(before, k)[rank]), result, tolerance=TOLERANCE)


def _whole_run(values, rank):
    call = f"{ROUNDS} rounds, from the values `{literal(values)}` with weight 1."
    return Example(call, np.mean(values), what="value / weight in the end")


def _mistakes(before, k):
    return {
        "Each result equals the rank's whole pair plus half of each source's.": _after(before, k, kept=1),
        "Each result equals half of the rank's pair plus the whole of each source's.": _after(before, k, passed=1),
        "Each result equals half of the rank's pair, with nothing from its sources.": _after(before, k, passed=0),
    }


def _diagnose(held):
    """What is wrong, and the round and the rank that show it; or None."""
    totals, mistakes = held[0].sum(axis=0), Mistakes()
    margins = TOLERANCE * abs(held[0]).sum(axis=0)

    def first_difference(rounds):
        wrong = np.array([~close_elements(held[k + 1], _after(held[k], k)) for k in rounds])
        index, rank, _ = np.unravel_index(wrong.argmax(), wrong.shape)
        return rounds[index], int(rank)

    for k, pairs in enumerate(held[1:]):
        for rank, pair in enumerate(pairs):
            if not isinstance(pair, tuple) or list(map(type, pair)) != [float, float]:
                return f"rank {rank} returns {literal(pair)} in round {k}, not the pair (value, weight)", k, rank
        mistakes.add(pairs, _mistakes, held[k], k)
        for found, right, margin, name in zip(map(sum, zip(*pairs)), totals, margins, ("values", "weights")):
            if not abs(found - right) <= margin:
                text = f"after round {k} the {name} of all ranks add up to {found:.7g}, not {right:g}"
                return text + mistakes.sentence(), *first_difference([k])
    mean, estimates = totals[0] / totals[1], np.array([v / w if w else np.nan for v, w in held[-1]])
    worst = int(np.argmax(np.abs(estimates - mean)))
    if len(held) > ROUNDS and not np.isclose(estimates[worst], mean, rtol=1e-3):
        k, rank = first_difference(range(ROUNDS))
        text = f"the sums are conserved, but in the end rank {worst} estimates {estimates[worst]:.4g}, not {mean:.4g}"
        return f"{text}\nThe first result that differs from push-sum's is that of rank {rank} in round {k}.", k, rank
    return None
