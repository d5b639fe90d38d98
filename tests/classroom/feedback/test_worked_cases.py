"""A failed check in lessons 02 to 12b shows a case that can be worked by hand, and the code with its values."""

import linecache
import re
from typing import Any

import numpy as np
import pytest
from bank.restyling import assert_same_cause
from bank.slips import FOUR_BITS, SLIPS, Slip
from bank.submissions import SOLVED
from sweeps import one_in

import ringlab as rl
from ringlab.classroom.feedback.example import NO_RESULT, literal

pytestmark = pytest.mark.slow
EXERCISES = sorted({slip.exercise for slip in SLIPS})


def functions_in(source: str) -> list[Any]:
    """Run source as a notebook runs a cell."""
    file, names = f"<cell {abs(hash(source))}>", {"__name__": "__main__", "np": np, "rl": rl}
    linecache.cache[file] = len(source), None, source.splitlines(True), file
    exec(compile(source, file, "exec"), names)
    return [names[name] for name in re.findall(r"^def (\w+)", source, re.M)]


def answer_to(exercise: str, source: str) -> Any:
    function = functions_in(source)[-1]
    return rl.exercises.deadlock.ring_of(function) if exercise == "deadlock" else function


def check(exercise: str, source: str) -> Any:
    return getattr(rl.exercises, exercise).check(answer_to(exercise, source))


@pytest.mark.parametrize("slip", SLIPS, ids=lambda slip: slip.exercise)
def test_a_wrong_answer_gets_its_case_and_a_table(slip: Slip) -> None:
    result = check(slip.exercise, slip.source)
    report = result._report
    assert slip.inputs in report.example.call
    for shown, value in (report.example.expected, slip.expected), (report.example.actual, slip.actual):
        assert shown == value if isinstance(value, str) else literal(shown) == literal(value)
    assert report.table
    assert slip.inputs not in report.lines[0]
    if report.fix or report.reminder:
        assert rl.hint() == (report.fix or report.reminder)
    assert_same_cause(result, slip.source, lambda source: check(slip.exercise, source))


@pytest.mark.parametrize("exercise", EXERCISES)
def test_an_exception_gets_its_case_and_a_table(exercise: str) -> None:
    header = re.findall(r"^def .*?:", SOLVED[exercise], re.M)[-1]
    report = check(exercise, f"{header}\n    empty = []\n    return empty[0]\n")._report
    assert report.example.actual is NO_RESULT and report.table


def test_a_deadlock_gets_its_case_and_a_table() -> None:
    report = check("deadlock", SOLVED["deadlock"].replace("rank % 2", "rank < 0"))._report
    assert "One exchange on 2 ranks" in report.example.call and report.table


def test_a_wrong_formula_is_named_only_if_it_gives_every_result() -> None:
    assert "one direction" in rl.exercises.star.check(lambda p, k: (p + k - 2) / k).text
    assert "one direction" not in rl.exercises.star.check(lambda p, k: p / k).text  # the same for p = 8 and k = 2


@pytest.mark.parametrize(("divisor", "loss"), [(1, "overflowed"), (64, "lost before it was summed")])
def test_a_wide_wire_is_reported_together_with_a_lost_element(divisor: int, loss: str) -> None:
    total = f"rl.run('ring', [g / {divisor} for g in grads]).outputs[0]"
    text = repr(check("precision", f"def safe_mean(grads):\n    return {total} * ({divisor} / len(grads))"))
    assert "wire_dtype" in text and loss in text


@pytest.mark.parametrize("item", ["np.array(one)", "iter(one)", "range(one[0], one[-1] + 1) if one else ()"])
def test_the_items_of_a_list_may_be_any_sequence(item: str) -> None:
    assert check("launch_order", SOLVED["launch_order"].replace("return result", f"return [{item} for one in result]"))


@pytest.mark.parametrize(
    ("factor", "largest"),
    one_in(3, [("scale / 2", 1), ("scale * 1.5", 3), ("1", 7), ("1 / scale", 24.5), ("scale * 7 / 8", 1.75)]),
)
def test_a_decoder_with_the_wrong_scale_fails(factor: str, largest: float) -> None:
    verdict: Any = rl.check(tuple(functions_in(FOUR_BITS.replace("* scale", f"* {factor}"))))
    assert verdict.verdict == "WRONG_RESULT" and verdict._report.table
    assert "[2, -1.5, -1, 0.5]" in verdict._report.example.call
    assert verdict._report.example.actual[0] == pytest.approx(largest)


@pytest.mark.parametrize(("negative", "passes"), [(-1, True), (-2, False)])
def test_a_format_decodes_both_signs_at_the_same_scale(negative: int, passes: bool) -> None:
    def compress(x: Any) -> Any:
        return [np.packbits(x < 0), np.float32([abs(x).mean(), len(x)])]

    def decompress(message: Any) -> Any:
        bits, (scale, length) = message
        return scale * np.where(np.unpackbits(bits, count=int(length)), negative, 1)

    assert rl.check((compress, decompress)).passed == passes


@pytest.mark.parametrize("rounded", ["np.trunc(x / scale * 0.9999)", "7 * np.round(x / scale / 7)"])
def test_a_format_may_be_biased_or_coarse(rounded: str) -> None:
    assert rl.check(tuple(functions_in(FOUR_BITS.replace("np.round(x / scale)", rounded))), at_most={"bytes": 0.25})
