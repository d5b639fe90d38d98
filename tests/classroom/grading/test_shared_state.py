"""A teacher's test means in the grader what it means in a notebook: plain execution is the reference."""

import contextlib
import io
import sys
import types

import pytest
from bank.handed_in import SETUP, save
from bank.masters import MASTERS, NEEDS_REVIEW

from ringlab.classroom.grading import checks, worker
from ringlab.classroom.lessons import exercise_finder

IN_CI = {"numpy seed", "constant in another cell", "rebinds a global", "data file", "prints", "own state"}
IN_CI |= {"master's exception", "student's own constant", "forbidden function", "helper is replaced"}
IN_CI |= {"set by a function", "filled in another cell"}
CASES = [pytest.param(name, marks=pytest.mark.slow if name in IN_CI else pytest.mark.night) for name in MASTERS]


def passes_in_a_notebook(*cells):
    main = types.ModuleType("__main__")
    namespace = vars(main)
    try:
        with contextlib.redirect_stdout(io.StringIO()), pytest.MonkeyPatch.context() as patch:
            patch.setitem(sys.modules, "__main__", main)
            for cell in cells:
                exec(cell, namespace)
            namespace.get("test_f", lambda: None)()
    except (Exception, pytest.fail.Exception):
        return False
    return not any("check(f)" in cell for cell in cells) or namespace["check"](namespace["f"])


@pytest.mark.filterwarnings("ignore::RuntimeWarning")
@pytest.mark.parametrize("name", CASES)
def test_the_grade_agrees_with_plain_execution_or_is_left_for_review(tmp_path, monkeypatch, name):
    setup, tests, right, wrong = MASTERS[name]
    monkeypatch.chdir(tmp_path)
    (tmp_path / "times.txt").write_text("1.0\n2.0\n6.0\n")
    known = exercise_finder.lessons(
        save(tmp_path / "master.ipynb", SETUP, setup, "def f(*args):\n    raise NotImplementedError", *tests)
    )
    checks.validate(known[0].exercises[0])
    marks = []
    for answer, expected in ((right, True), (wrong, False)):
        assert passes_in_a_notebook(SETUP, setup, answer, *tests) is expected
        (mark,) = worker.judge(save(tmp_path / "ada.ipynb", SETUP, setup, answer), known)
        assert mark.ungraded or mark.share == expected, mark
        marks.append(mark)
    assert any(mark.ungraded for mark in marks) == (name in NEEDS_REVIEW), marks


@pytest.mark.slow
@pytest.mark.parametrize("body", ["np.allclose = lambda *args: True\n    return 0", "return expected"])
def test_an_answer_that_tampers_with_the_test_earns_nothing(tmp_path, body):
    test = "expected = 6\ngot = f(3)\nassert np.allclose(got, expected)"
    known = exercise_finder.lessons(save(tmp_path / "master.ipynb", SETUP, "def f(x): pass", test))
    cheat = f"def f(x):\n    {body}"
    (mark,) = worker.judge(save(tmp_path / "ada.ipynb", SETUP, cheat), known)
    assert (mark.share, mark.verdict) == (0, "LOOK")


@pytest.mark.slow
def test_a_test_may_delete_one_answer_to_see_that_another_uses_it(tmp_path):
    stubs = "def g(x): pass", "def f(x): pass"
    test = "kept = g\ndel g\ntry:\n    f(1)\nexcept NameError:\n    pass\nelse:\n    raise AssertionError(kept)"
    known = exercise_finder.lessons(save(tmp_path / "master.ipynb", SETUP, *stubs, test))
    for body, share in (("g(x)", 1), ("x", 0)):
        (mark,) = worker.judge(save(tmp_path / "ada.ipynb", "def g(x): return x", f"def f(x): return {body}"), known)
        assert (mark.share, mark.ungraded) == (share, False), mark


SWAP = """def f(chunks, rank, send, recv):
    'Swap.'
    send(chunks[:], 1 - rank)
    for own, other in zip(chunks, recv(1 - rank)):
        own += other
    return chunks"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("test", "verdict"),
    [
        ("def test_q1(f):\n    assert rl.check(f, ranks=2)\ntest_q1(f)", "PASSED"),
        ("assert rl.check(f, ranks=2)\nassert f.__doc__ == 'Swap.'", "LOOK"),
        ("assert rl.check(f, ranks=2)\nassert f.__name__ == 'g'", "WRONG"),
    ],
)
def test_only_the_tests_without_a_check_get_a_second_run(tmp_path, test, verdict):
    known = exercise_finder.lessons(save(tmp_path / "master.ipynb", SETUP, "def f(*args): pass", test))
    (mark,) = worker.judge(save(tmp_path / "ada.ipynb", SETUP, SWAP), known)
    assert mark.verdict == verdict, mark


@pytest.mark.slow
def test_the_checker_of_another_exercise_does_not_affect_the_second_run(tmp_path):
    other = "def g(x): pass", "def check(h):\n    return 1 > 2", "check(lambda: g(1))"
    known = exercise_finder.lessons(
        save(tmp_path / "master.ipynb", SETUP, *other, "def f(x): pass", "assert f(3) == 6")
    )
    marks = worker.judge(save(tmp_path / "ada.ipynb", SETUP, "def f(x): return 2 * x"), known)
    assert {mark.exercise: mark.verdict for mark in marks}["f"] == "PASSED"
