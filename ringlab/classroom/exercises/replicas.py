"""`drifted(outputs)`: the list of ranks whose output is not bitwise identical to that of rank 0.

Judged on replicas that are equal, that differ in one last bit, in the sign of a zero, or hold NaN in the same place.
"""

import numpy as np

from ...numerics import normals
from ...runs.run import run
from ..feedback.example import Example
from ..harness.attempt_reports import point_to
from ..harness.case_checks import check_cases, is_vector, returned
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import judged


def cases():
    """(outputs, the ranks that differ, what it is a case of, what to look at), the simplest first."""
    huge = [np.full(3, value, np.float32) for value in (1e8, -1e8, 1)]
    inputs = [part.astype(np.float32) for part in normals(8, (4, 40))]
    lossy = run("ring", inputs, wire="virtual", wire_dtype="float16", adopt=False).outputs
    around = run("pass_around", huge, wire="virtual").outputs
    return [
        *_BY_HAND,
        (around, [1], "the pass-around of 1e8, -1e8 and 1", "Rank 0 and rank 2 hold 0, rank 1 holds 1."),
        *_variations(normals(7, 2000).astype(np.float32)),
        (lossy, [1, 2, 3], "a lossy wire whose owners keep their exact copy", "There all ranks differ from rank 0."),
    ]


def _variations(x):
    last, plus, zero, swapped, hole = (x.copy() for _ in range(5))
    last[-1] = np.nextafter(last[-1], np.float32(9))
    swapped[[1, 2]] = swapped[[2, 1]]
    plus[1], zero[1], hole[1] = 0.0, -0.0, np.nan
    payload = hole.copy()
    payload.view(np.uint32)[1] += 1
    return [
        ([x, x.copy(), x.copy()], [], "three equal replicas", "No rank differs from rank 0 here."),
        ([x, swapped, swapped], [1, 2], "two elements swapped", "A rank differs if any element differs from rank 0's."),
        ([x], [], "a single rank", "No rank differs from rank 0 here."),
        ([x, -x, x.copy(), -x], [1, 3], "opposite signs", "Each rank is compared with rank 0."),
        ([x, x.copy(), x.copy(), last], [3], "one last bit", "A difference of one ulp counts."),
        ([hole, hole.copy()], [], "NaN in the same place", "NaN == NaN is false, even when the bits are identical."),
        ([plus, plus.copy(), zero], [2], "0 and -0", "0 == -0 is true, but the bits differ."),
        ([hole, plus, x], [1, 2], "NaN and a number", "NaN has other bits than any number."),
        ([hole, payload], [1], "two different NaNs", "Many bit patterns mean NaN, and these two are not the same."),
    ]


def fresh(rng):
    """Cases that can flag a graded answer, by milestone: one number changed on some ranks."""

    def case(change, name, count=2):
        outputs = [rng.permutation(np.arange(1, 60)).astype(np.float32)] * int(rng.integers(4, 9))
        place, wrong = int(rng.integers(59)), sorted(rng.permutation(range(1, len(outputs)))[:count].tolist())
        outputs = [output.copy() for output in outputs]
        for output in outputs:
            output[place] = change[0]
        for rank in wrong:
            outputs[rank][place] = change[1]
        same = np.float32(change[0]).tobytes() == np.float32(change[1]).tobytes()
        return outputs, [] if same else wrong, name, "Compare the bits with those of rank 0."

    return {
        "other numbers": [
            case((7, 8), "another number"),
            case((7, 7), "equal replicas"),
            case((7, 8), "rank 0 alone against the rest", count=None),
        ],
        "one last bit": [case((3, np.nextafter(np.float32(3), np.float32(4))), "one last bit")],
        "zeros and NaN": [case((0.0, -0.0), "0 and -0"), case((np.nan, np.nan), "NaN in the same place")],
    }


_BY_HAND = _variations(np.array([5, 6, 7], np.float32))
MILESTONES = {"other numbers": _BY_HAND[:4], "one last bit": _BY_HAND[4:5], "zeros and NaN": _BY_HAND[5:]}


@judged
def check(drifted, questions=None):
    """An Outcome: whether `drifted(outputs)` finds the ranks whose replica is not that of rank 0.

    `questions` replaces the default test cases with tuples of (outputs, the ranks that differ, a label, a hint).
    """
    every = questions or cases()
    about = {id(outputs): (right, hint) for outputs, right, _, hint in every}
    return check_cases(
        "drifted(outputs)",
        drifted,
        [(outputs,) for outputs, *_ in every],
        lambda said, outputs: _diagnose(said, *about[id(outputs)]),
        f"{len(every)} sets of replicas, all classified correctly",
        listed(drifted),
        example=lambda said, outputs: Example(_call(outputs), about[id(outputs)][0], said),
        mistakes=_mistakes,
        labels=[f"{name}: it" for _, _, name, _ in every],
    )


def _diagnose(said, right, hint):
    if is_vector(said, len(right)) and sorted(said) == sorted(right):
        return None
    point_to(fix=hint)
    return Diagnosis(f"{returned(said)}, but the ranks that differ are {right}")


def _call(outputs):
    rows = (f"[{', '.join(map(str, row[:6]))}{', ...' * (len(row) > 6)}]" for row in outputs)  # with every bit
    nans = dict.fromkeys(hex(bits) for row in outputs for bits in row[np.isnan(row)].view(f"u{row.itemsize}"))
    remark = f". The NaNs have the bits {' and '.join(nans)}" if len(nans) > 1 else ""
    return f"`drifted(outputs=[{', '.join(rows)}])`, in float32{remark}"


def _mistakes(outputs):
    def differ(equal, first=0, **options):
        return [rank for rank in range(first, len(outputs)) if not equal(outputs[rank], outputs[0], **options)]

    start = "That equals the result of comparing"
    return {
        f"{start} numbers, not bits. As a number, NaN differs from itself.": differ(np.array_equal),
        f"{start} numbers, not bits. As numbers, any two NaNs differ.": differ(np.array_equal, 1),
        f"{start} numbers, not bits. As numbers, 0 and -0 are equal.": differ(np.array_equal, equal_nan=True),
    }
