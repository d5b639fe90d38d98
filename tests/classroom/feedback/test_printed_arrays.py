"""A passing check shows one run's prints, and from its other runs only lines that say something new."""

import re

import numpy as np
import pytest
from bank.mistakes import RING, check

from ringlab.classroom.checker.failing_case import _unwrapped


def printed_by(statement):
    """Return the prints in the report on a ring that runs `statement` in each round of the all-gather."""
    edit = f"got = recv(left)\n{statement}\nchunks[(rank - k) % p] = got"
    verdict = check(RING, {9: edit}, ranks=(4, 3))
    assert verdict
    return verdict._report.printed.splitlines()


def on_four_ranks(text):
    return [f"[rank {rank}] {text}" for rank in range(4) for _ in range(3)]


@pytest.mark.slow
@pytest.mark.parametrize("text", ["got {0}", "got={0!r}", "1) got {0!r}", "{0} and {0!r} from the left"])
def test_arrays_of_other_runs_are_not_shown(text):
    assert printed_by(f"print({text!r}.format(got))") == on_four_ranks(text.format(np.full(2, 1111.0)))


@pytest.mark.slow
def test_a_line_that_only_another_run_prints_is_kept():
    lines = printed_by("print('got', got)\nif rank == 0 and not got.size:\n    print(f'{got.shape=}')")
    assert lines == [*on_four_ranks("got [1111. 1111.]"), "[rank 0] got.shape=(0,)"]


@pytest.mark.slow
def test_long_prints_leave_no_tails_of_other_runs():
    prints = "whole = np.concatenate(chunks)\nprint('got', got)\nprint('before', whole)\nprint('mean', whole / p)"
    prints = f"import numpy as np\ngot = recv(left)\n{prints}\nprint('abs', abs(whole))"
    edits = {6: f"{prints}\nchunks[(rank - k - 1) % p] += got", 9: f"{prints}\nchunks[(rank - k) % p] = got"}
    verdict = check(RING, edits, ranks=(1, 2, 3, 4, 5, 8))
    assert verdict
    numbers = re.findall(r"\d+\.\d*(?:e[+-]\d+)?", verdict._report.printed)
    assert max(map(float, numbers)) == 1111


@pytest.mark.parametrize("seed", range(5))
def test_a_wrapped_array_becomes_the_line_that_numpy_prints_without_wrapping(seed):
    rng = np.random.default_rng(seed)
    for _ in range(50):
        values = rng.standard_normal(rng.choice([3, 7, 40, 2000])) * 10.0 ** rng.integers(-9, 12)
        array = values.astype(rng.choice(["float32", "float64", "int64"]))
        for write in (str, repr):
            (line,) = _unwrapped([f"[rank 1] {part}" for part in write(array).splitlines()])
            with np.printoptions(linewidth=10_000):
                assert line.split() == f"[rank 1] {write(array)}".split()


@pytest.mark.parametrize(
    "lines",
    [
        [],
        ["[rank 0] round 1", "[rank 0]   2 chunks left"],
        ["[rank 0] steps (round 1", "[rank 0]   1. send", "[rank 0]   2. receive)"],
        ["[rank 0] sizes: [", "[rank 0]   1,", "[rank 0]   2", "[rank 0] ]"],
        ["[rank 0] [[1 2]", "[rank 0]  [3 4]]"],
        ["[rank 0] [1 2", "[rank 1]   3 4]"],
    ],
)
def test_other_layouts_are_not_joined(lines):
    assert _unwrapped(lines) == lines
