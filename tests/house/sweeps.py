"""Share the cases of a parametrized test between CI and the weekly tier, which runs those marked `night`."""

import itertools

import pytest

ParameterSet = type(pytest.param())


def as_parameters(case):
    """A case is a `pytest.param`, a tuple with one value for each argument, or the value of the only argument."""
    if isinstance(case, ParameterSet):
        return case
    return pytest.param(*case) if isinstance(case, tuple) else pytest.param(case)


def weekly(case):
    """Leave this case to the weekly tier."""
    case = as_parameters(case)
    return pytest.param(*case.values, id=case.id, marks=[*case.marks, pytest.mark.night])


def one_in(step, cases):
    """CI runs the first case of every `step`, and the weekly tier runs the rest."""
    return [weekly(case) if number % step else case for number, case in enumerate(cases)]


def one_of_each(kind, cases):
    """CI runs the first case of each `kind(case)`, and the weekly tier runs the rest."""
    kinds = [kind(case) for case in cases]
    return [case if kinds.index(kinds[number]) == number else weekly(case) for number, case in enumerate(cases)]


def each_once(*axes):
    """Return all combinations. CI runs just enough of them to use every value of every axis."""
    axes = [[as_parameters(case) for case in axis] for axis in axes]
    longest = max(map(len, axes))
    in_ci = {tuple(number % len(axis) for axis in axes) for number in range(longest)}
    cases = []
    for places in itertools.product(*(range(len(axis)) for axis in axes)):
        parts = [axis[place] for axis, place in zip(axes, places, strict=True)]
        values = [value for part in parts for value in part.values]
        case = pytest.param(*values, marks=[mark for part in parts for mark in part.marks])
        cases.append(case if places in in_ci else weekly(case))
    return cases
