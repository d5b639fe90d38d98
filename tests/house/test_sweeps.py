"""A shortened sweep loses no case: CI and the weekly tier together run each one."""

import pytest
from sweeps import as_parameters, each_once, one_in, one_of_each


def split(cases):
    """Return the values of the cases that CI runs, and of the weekly ones."""
    in_ci, weekly = [], []
    for case in map(as_parameters, cases):
        (weekly if pytest.mark.night in case.marks else in_ci).append(tuple(case.values))
    return in_ci, weekly


def test_ci_runs_one_case_in_three():
    assert split(one_in(3, "abcde")) == ([("a",), ("d",)], [("b",), ("c",), ("e",)])


def test_a_weekly_case_keeps_its_id_and_its_marks():
    _, case = one_in(2, [(1, 2), pytest.param(3, 4, id="second", marks=pytest.mark.posix)])
    assert (case.values, case.id) == ((3, 4), "second")
    assert list(case.marks) == [pytest.mark.posix, pytest.mark.night]


def test_ci_runs_the_first_case_of_each_kind():
    assert split(one_of_each(str.lower, "aAbaB")) == ([("a",), ("b",)], [("A",), ("a",), ("B",)])


def test_ci_uses_every_value_of_every_axis():
    in_ci, weekly = split(each_once("abc", [(1, 2), (3, 4)]))
    assert in_ci == [("a", 1, 2), ("b", 3, 4), ("c", 1, 2)]
    assert weekly == [("a", 3, 4), ("b", 1, 2), ("c", 3, 4)]


def test_a_combination_has_the_marks_of_its_values():
    (case,) = each_once([pytest.param(1, marks=pytest.mark.posix)], [pytest.param(2, marks=pytest.mark.linux)])
    assert list(case.marks) == [pytest.mark.posix, pytest.mark.linux]
