"""The judge against a bank: every wrong all-reduce gets the verdict that it must get, every right one passes.

The quick tests look at what the marks tell, in this process. The slow ones judge as a learner would, on real processes.
"""

import re

import pytest
from bank import right, wrong
from sweeps import one_in, one_of_each

import ringlab as rl
from ringlab.classroom.checker import numeric_runs
from ringlab.classroom.checker.diagnosis import diagnose
from ringlab.classroom.checker.hint_texts import FAMILIES
from ringlab.classroom.checker.observed_steps import Seen
from ringlab.runs.tracer import trace_provenance

NOT_HERE = {"leaves_hard", "kills_itself", "never_ends", "eats_memory", "three_things"}  # no harm to the test process
NUMBERS = {"only_here", "rounded", "bits", "floor", "over"}  # families that marks cannot tell


def name_of(case):
    return getattr(case, "__name__", type(case).__name__)


def cases(chosen):
    return [
        pytest.param(*case, id="-".join([name_of(case[0]), *map(str, case[3].values())]))
        for case in wrong.CASES
        if chosen(case[0].__name__, case[2])
    ]


MARKS = cases(lambda name, family: name not in NOT_HERE and family not in NUMBERS and name != "dies_of_large_buffers")
ONE_OF_EACH_FAMILY = one_of_each(lambda case: case.values[2], cases(lambda name, family: True))


def seen_at(function, ranks):
    return Seen(trace_provenance(function, ranks, diagnose=True))


# ---- what the marks tell ---------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("function", "verdict", "family", "options"), MARKS)
def test_marks_tell_a_wrong_one(function, verdict, family, options):
    what = options.get("what", "allreduce")
    limits = options.get("at_most")
    found = diagnose(seen_at(function, 4), what, limits=limits) or diagnose(seen_at(function, 3), what, limits=limits)
    assert found is not None
    assert (found.verdict, found.family) == (verdict, family), found


@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 5])
@pytest.mark.parametrize("function", right.ALLREDUCES, ids=name_of)
def test_marks_pass_a_right_one(function, ranks):
    assert diagnose(seen_at(function, ranks)) is None


HALVES = [
    *((function, "mean") for function in right.MEANS),
    *((function, "reduce_scatter") for function in right.REDUCE_SCATTERS),
    *((function, "all_gather") for function in right.ALL_GATHERS),
]


@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 5])
@pytest.mark.parametrize(("function", "what"), HALVES, ids=lambda value: getattr(value, "__name__", value))
def test_marks_pass_a_right_half(function, what, ranks):
    assert diagnose(seen_at(function, ranks), what) is None


def test_the_bank_is_large():
    assert len({case[2] for case in wrong.CASES}) >= 40
    assert len({case[0].__name__ for case in wrong.CASES}) >= 60
    assert len(right.ALLREDUCES) >= 25


def test_every_family_of_mistakes_has_a_case_in_the_bank():
    of_adapters = {"adapter", "blocking_send", "barrier", "tag", "unfinished_send", "real_library"}  # tests/interop
    of_adapters |= {"no_result", "pending_receive", "never_waited", "not_checked", "arrival_order"}
    of_extremes = {"lost_extreme", "other_operation"}  # test_operations.py: marks trace only sums
    assert set(FAMILIES) - of_adapters - of_extremes == {case[2] for case in wrong.CASES}


# ---- judged as a learner would ---------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(("function", "verdict", "family", "options"), ONE_OF_EACH_FAMILY)
def test_a_wrong_one_gets_its_verdict(function, verdict, family, options, caplog):
    with caplog.at_level("DEBUG", "ringlab.classroom.feedback"):
        judged = rl.check(function, **options)
    assert not caplog.records, "the recorded run could not be explained"
    assert not judged
    assert (judged.verdict, judged.family) == (verdict, family), judged
    assert len(judged.lines) <= 7
    assert max(map(len, judged.lines)) <= 280
    where = judged.hint
    assert where
    if verdict == "WRONG_RESULT" and family not in ("returned", "generator"):
        headline = re.sub("`.*?`", "", judged.lines[0]) + re.split(r"[Ll]ine \d", where)[0]  # but for their own code
        assert not re.search(r"% p|rank [-+] ", headline), "the first words must not end the puzzle"
    assert len(judged.hint.splitlines()) == 2
    assert len(judged.hint.splitlines()) == 3
    assert len(judged.hint.splitlines()) == 3


@pytest.mark.slow
@pytest.mark.parametrize("function", one_in(2, right.ALLREDUCES), ids=name_of)
def test_a_right_one_passes(function):
    judged = rl.check(function)
    assert judged.passed, judged
    assert judged.credit == 1


@pytest.mark.slow
@pytest.mark.parametrize(("function", "what"), HALVES, ids=lambda value: getattr(value, "__name__", value))
def test_a_right_half_passes(function, what):
    judged = rl.check(function, what=what)
    assert judged.passed, judged


WIRES = ("pipe", "shm", "virtual")


@pytest.mark.slow
@pytest.mark.parametrize("wire", WIRES)
def test_right_ones_pass_on_every_wire(wire):
    for function in right.ALLREDUCES:
        judged = rl.check(function, ranks=4, wire=wire)
        assert judged.passed, (function, judged)


@pytest.mark.night
@pytest.mark.parametrize("wire", WIRES)
@pytest.mark.parametrize("verdict", ["WRONG_RESULT", "EXCEPTION", "DEADLOCK"])
def test_numbers_alone_tell_wrong_ones_on_every_wire(wire, verdict):
    for function, expected, family, options in wrong.CASES:
        marked = family not in NUMBERS and function.__name__ not in NOT_HERE
        if expected != verdict or not marked or (verdict != "WRONG_RESULT" and function.__name__ not in SOME):
            continue
        what = options.get("what", "allreduce")
        if what == "reduce_scatter":
            continue  # who should own what is known from the marks only
        found = numeric_runs.judge(function, seen_at(function, 4), what, wire=wire)
        assert found is not None, function
        # numbers of the wrong chunk may not even fit: chunks are of unequal length
        unfit = found.verdict == "EXCEPTION" and ("broadcast" in found.text or "does not fit chunk" in found.text)
        assert found.verdict == verdict or (unfit and verdict == "WRONG_RESULT"), (function, found)


SOME = {"receives_first", "star_that_forgets_one", "chunk_of_the_last", "helps_itself_badly"}  # each ends its ranks
