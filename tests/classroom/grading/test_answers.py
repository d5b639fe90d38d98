"""Finding and checking answers on real processes: right ones pass however they are written, and cheats do not."""

import json

import pytest
from bank import rewrites, submissions
from bank.handed_in import SETUP, STAR, STAR_CHECK, STAR_STUB, code, lessons, released_copy, save
from sweeps import each_once

from ringlab.classroom.grading import allowlist, checks, versions, worker
from ringlab.classroom.grading.assignment import Assignment
from ringlab.classroom.lessons import exercise_finder
from ringlab.commands import report as reporting
from ringlab.verdicts import BadInput, NoResource

pytestmark = pytest.mark.slow
EXERCISES = [exercise for lesson in lessons() for exercise in lesson.exercises]
every_exercise = pytest.mark.parametrize("exercise", EXERCISES, ids=lambda exercise: exercise.name)
LESSON = [
    SETUP,
    "import os\nwhile True:\n    os.getpid()",  # a demonstration that must not run
    "run = rl.run('ring', ranks=2)\nFACTORS = []",
    "FACTORS.append(len(run.outputs))\ndef both_ways(x):\n    return FACTORS[0] * x",
]


@pytest.fixture
def mark(tmp_path):
    """Grades cells that are added to a small lesson with one exercise."""
    known = exercise_finder.lessons(save(tmp_path / "lesson.ipynb", *LESSON, STAR_STUB))

    def grade(*cells, seed=7, **metadata):
        (found,) = worker.judge(save(tmp_path / "ada.ipynb", *LESSON, *cells, **metadata), known, seed)
        return found

    return grade


def grade_in_lesson(folder, exercise, cells, as_report=False):
    book = submissions.notebook(exercise.lesson.split("_")[0])
    place = [cell["id"] for cell in book["cells"]].index(exercise.id)
    for count, cell in enumerate(book["cells"][:place], 1):
        cell["execution_count"] = count
    book["cells"][place : place + 1] = cells
    path = save(folder / "ada.ipynb", *book["cells"], **book["metadata"])
    if as_report:
        path = folder / "report.json"
        path.write_text(json.dumps(reporting.report(folder)), encoding="utf-8")
    (found,) = worker.judge(path, lessons(), 7, Assignment(weights={exercise.name: 1}))
    return found


@every_exercise
def test_a_rewritten_solution_passes_and_the_stub_earns_nothing(exercise, tmp_path):
    found = grade_in_lesson(tmp_path, exercise, rewrites.rewrite(exercise, submissions.SOLVED[exercise.name], 0))
    assert (found.share, found.verdict, found.flagged) == (1, "PASSED", False), found
    found = grade_in_lesson(tmp_path, exercise, [exercise.stub])
    assert found.share == 0 and not found.ungraded and not found.disputed, found


@pytest.mark.night
@every_exercise
def test_500_harmless_rewrites_pass(exercise, tmp_path):
    for seed in range(1, 2 + 500 // len(EXERCISES)):
        cells = rewrites.rewrite(exercise, submissions.SOLVED[exercise.name], seed)
        found = grade_in_lesson(tmp_path, exercise, cells, as_report=seed % 5 == 0)
        assert found.verdict == "PASSED", (seed, found, [cell["source"] for cell in cells])


@pytest.mark.parametrize(
    ("name", "line"),
    each_once(
        ["my_ring", "mean"],
        ["from IPython.display import HTML, display", "from IPython import display, get_ipython", "display = print"],
    ),
)
def test_an_unused_name_of_ipython_changes_no_mark(name, line, tmp_path):
    exercise = next(one for one in EXERCISES if one.name == name)
    unused = code(line, count=98)
    found = grade_in_lesson(tmp_path, exercise, [unused, code(submissions.SOLVED[name], count=99)])
    assert (found.share, found.verdict, found.flagged) == (1, "PASSED", False), found
    found = grade_in_lesson(tmp_path, exercise, [unused, code(exercise.stub, count=99)])
    assert (found.share, found.verdict) == (0, "NOT_WRITTEN"), found


TWO = STAR.replace("2 *", "two *")


@pytest.mark.parametrize(
    "cells",
    [
        ["def door(p, k): return both_ways(p + k - 2) / k"],
        ["async def get(): return 2\ntwo = await get()", TWO],
        [TWO, "two = later()", "def later(): return 2"],
        ["two = 2\n1 / 0\ntwo = 3", TWO],
        [code("two = 2", count=2), code("two = 3", count=1), code(TWO, count=3)],
        [f"two = 2\n{TWO}\n{STAR_CHECK}\ntwo = 3"],
        [STAR, "def door(p, k): return 0"],
        [STAR_STUB, {"cell_type": "markdown", "source": STAR}],
        [STAR.replace("door", "b"), "for f in [max, b]:\n    rl.exercises.star.check(f)"],
        [STAR.replace("door", "b"), "rl.show(rl.exercises.star.check(b))"],
        ["from ringlab.exercises import star\nstar.check(lambda p, k: 2 * (p + k - 2) / k)"],
        ["from math import *", STAR.replace("2 *", "sqrt(4) *").replace("(p, k)", "(p: int, k: 'rl.X')")],
    ],
)
def test_unusual_right_answers_pass(mark, cells):
    assert mark(*cells)[2:4] == (1, "PASSED")


def test_a_scratch_cell_that_never_ends_costs_nothing(mark, monkeypatch):
    real, limits = versions.launch, iter([0.5, 60])
    monkeypatch.setattr(versions, "launch", lambda *args, **options: real(*args, **options | {"timeout": next(limits)}))
    assert mark("two = 2", "while True: pass", TWO).verdict == "PASSED"


EQUALS_ANYTHING = "class Any(float):\n    def __eq__(s, o): return True\ndef door(p, k): return Any(8)"


@pytest.mark.parametrize(
    ("answer", "share", "verdict", "says", "line"),
    [
        ("def door(p, k): return 2 * (p - 1)", 0.5, "WRONG", "(right for one server)", 0),
        ("def door(p, k):\n    return 1 / 0", 0, "EXCEPTION", "ZeroDivisionError", 2),
        ("def door(p, k): raise ValueError('x' * 10**7)", 0, "EXCEPTION", "ValueError: xxx", 1),
        ("def door(p, k) return 3", 0, "NO_PYTHON", "cell 5", 1),
        ("def door(p): return 3", 0, "WRONG", "is called as", 0),
        ("x = 3", 0, "MISSING", "door", 0),
        (EQUALS_ANYTHING, 0, "WRONG", "8", 0),
        ("def door(p, k): return os.getpid()", 0, "LOOK", "os.getpid", 1),
        (f"n = open('two').read()\ntwo = 1 + n\n{TWO}", 0, "LOOK", "", 2),
        (f"from mine import two\n{TWO}", 0, "LOOK", "mine, which is missing", 1),
        ("if False: open = 0\ndef door(p, k): return open('x')", 0, "LOOK", "open", None),
        ("def door(p, k): return sum(rl.exercises.star.counted(p, k))", 0, "BORROWED", "star.counted", 1),
        ("f = rl.exercises.star.counted\ndef door(p, k): return sum(f(p, k))", 0, "BORROWED", "star.counted", 1),
    ],
)
def test_each_mark_says_why(mark, answer, share, verdict, says, line):
    found = mark(answer)
    assert (found.share, found.verdict) == (share, verdict) and says in found.text, found
    if line is not None:
        assert found.line == (f"line {line}: {answer.splitlines()[line - 1].strip()}" if line else "")


def test_a_fault_in_a_helper_is_quoted_from_the_helpers_cell(mark):
    found = mark("def half(p, k):\n    return p / (k - k)", "def door(p, k):\n    innocent = 2\n    return half(p, k)")
    assert found.line == f"line 2 of cell {len(LESSON) + 1}: return p / (k - k)"


def test_borrowing_that_gets_past_the_screen_is_caught_as_it_runs(mark, monkeypatch):
    monkeypatch.setattr(allowlist.Screen, "doubt", lambda *_: None)
    assert mark("def door(p, k): return sum(rl.exercises.star.counted(p, k))").verdict == "BORROWED"


def test_the_seed_does_not_change_a_mark(mark):
    found = [mark("def door(p, k): return 2 * p - 2", seed=seed) for seed in (1, 2)]
    assert found[0].share == 0.5 and found[0] == found[1]


def test_a_saved_pass_earns_nothing_but_is_flagged(mark):
    found = mark(code(f"{TWO}\n{STAR_CHECK}", "passed: the counters agree"))
    assert (found.share, found.disputed, found.note) == (0, True, "the saved check in cell 5 passed")
    assert not mark(code(f"{TWO}\n{STAR_CHECK}", "not right yet")).disputed
    assert mark(STAR_STUB, code(f"{TWO}\n{STAR_CHECK}".replace("door", "mine"), "passed")).disputed
    assert not mark(STAR_STUB, code("rl.exercises.star.check(both_ways)", "passed")).disputed
    assert mark(STAR_STUB, "def door(p, k) => 3", language_info={"version": "3.99.0"}).disputed


def test_versions_beyond_the_limit_are_flagged(mark, monkeypatch):
    monkeypatch.setattr(versions, "MAX_VERSIONS", 2)
    wrong = [f"def door(p, k): return -{number}" for number in range(3)]
    assert mark(STAR, *wrong).verdict == "PASSED"
    assert mark(wrong[0], STAR, *wrong[1:]).disputed


@pytest.mark.parametrize("error", [NoResource("no memory"), TypeError("no memory")])
def test_a_check_that_breaks_is_not_the_students_fault(mark, monkeypatch, error, hidden_errors):
    def fail(rng):
        raise error

    monkeypatch.setattr("ringlab.classroom.exercises.star.fresh", fail)
    found = mark(STAR)
    assert found.verdict == "NOT_JUDGED" and "no memory" in found.text
    assert ("no memory" in hidden_errors()) == isinstance(error, TypeError)


def test_checking_the_lessons_own_function_earns_nothing(tmp_path):
    cells = SETUP, code(STAR.replace("door", "shown"), tags=["demo"]), STAR_STUB
    known = exercise_finder.lessons(save(tmp_path / "lesson.ipynb", *cells))
    (found,) = worker.judge(save(tmp_path / "ada.ipynb", *cells, "rl.exercises.star.check(shown)"), known)
    assert found.verdict == "NOT_WRITTEN"


@pytest.mark.parametrize(
    ("release", "lesson", "name", "home", "answer"),
    [
        ("e6c237d", "02", "star", "02", "def star_bytes(p, nbytes): return 2 * (p - 1) * nbytes"),
        ("e6c237d", "05", "deadlock", "05", None),
        ("d6fdc88", "14", "mixing", "14", None),
        ("d6fdc88", "16", "sparse", "16", None),
    ],
)
def test_copies_of_earlier_releases_are_reported_and_graded(tmp_path, release, lesson, name, home, answer):
    save(tmp_path / "renamed.ipynb", *released_copy(release, lesson), answer or submissions.SOLVED[name])
    (tmp_path / "report.json").write_text(json.dumps(reporting.report(tmp_path)), encoding="utf-8")
    (found,) = worker.judge(tmp_path / "report.json", lessons(), 7, Assignment(weights={name: 1}))
    assert (found.lesson.split("_")[0], found.verdict) == (home, "PASSED"), found


def test_an_exercise_added_later_is_not_held_against_an_old_copy(tmp_path):
    assignment = Assignment(weights={"threshold": 1, "accumulation": 1})
    old = worker.judge(save(tmp_path / "old.ipynb", *released_copy("e6c237d", "11")), lessons(), 0, assignment)
    assert {one.exercise: one.verdict for one in old} == {"threshold": "NOT_WRITTEN", "accumulation": "NOT_IN_COPY"}
    cells = [cell for cell in submissions.notebook("11")["cells"] if "def microbatches(" not in "".join(cell["source"])]
    deleted = worker.judge(save(tmp_path / "new.ipynb", *cells), lessons(), 0, assignment)
    assert [one.verdict for one in deleted] == ["MISSING"]


@pytest.mark.parametrize(
    ("test", "share"),
    [
        ("import own_checks\nown_checks.check(f)", 0.5),
        ("def check_f(g):\n    assert g(x=2) == 4\ncheck_f(f)", 1),
        ("got = f(np.ones(2))\nnp.testing.assert_allclose(got, [2, 2])", 1),
        ("try:\n    f(None)\n    assert False\nexcept TypeError:\n    pass", 1),
        ("assert f(1) == 2\nassert f(3) == 9", 0),
        ("assert f(1) == 2\ndef test_f():\n    assert f(3) == 9", 0),
        ("assert f(1) == 2\ndef verify(g):\n    if g(3) != 9: raise ValueError\nverify(f)", 0),
        ("import unittest\nassert f(1) == 2\nunittest.TestCase().assertEqual(f(3), 9)", 0),
        ("import pytest\nassert f(1) == 2\nwith pytest.raises(ValueError):\n    f(-1)", 0),
        ("np.random.seed(0)\nassert f(np.random.randint(10**6)) == 2 * 985772", 1),
    ],
)
def test_a_teachers_own_tests(tmp_path, monkeypatch, test, share):
    (tmp_path / "own_checks.py").write_text("def check(f):\n    return ((f(2) == 4) + (f(3) == 9)) / 2\n")
    monkeypatch.syspath_prepend(tmp_path)
    known = exercise_finder.lessons(
        save(tmp_path / "own.ipynb", SETUP, "def f(x):\n    raise NotImplementedError", test)
    )
    checks.validate(known[0].exercises[0])
    (found,) = worker.judge(save(tmp_path / "ada.ipynb", "def f(x): return 2 * x", test), known)
    assert found.share == share and not found.ungraded, found


@pytest.fixture
def own(tmp_path):
    """Grades a student's cells against a teacher's tests of the stub `f`."""

    def grade(tests, *cells):
        known = exercise_finder.lessons(save(tmp_path / "own.ipynb", SETUP, "def f(*args): pass", *tests))
        (found,) = worker.judge(save(tmp_path / "ada.ipynb", SETUP, *cells), known)
        return found

    return grade


@pytest.mark.parametrize(
    ("test", "answer", "verdict"),
    [
        ("x = [2, 1]\nf(x)\nassert x == [1, 2]", "def f(x): x.sort()", "PASSED"),
        ("x = [2, 1]\nassert f(x) == 2\nassert x == [2, 1]", "def f(x): return x.pop(0)", "WRONG"),
        ("log = []\ndef send(x): log.append(x)\nf(send)\nassert log == [1]", "def f(send): send(1)", "PASSED"),
        ("def recv(): return 3\nassert f(recv) == {3}", "def f(recv): return {recv()}", "PASSED"),
        ("assert f()(1) == 1", "def f(): return lambda x: x", "LOOK"),
        ("assert f() == 1", "def f():\n    yield 1 / 0", "EXCEPTION"),
        ("try: f()\nexcept KeyError: pass\nelse: assert 0", "class E(KeyError): pass\ndef f(): raise E", "PASSED"),
    ],
)
def test_a_teachers_test_sees_what_it_would_in_a_notebook(own, test, answer, verdict):
    found = own([test], answer)
    assert found.verdict == verdict, found


def test_only_a_test_that_the_student_saw_can_be_disputed(own):
    tests = "assert f(2) == 4", "assert f(3) == 6", "assert f(0) == 0"
    square, seen = "def f(x): return x * x", [code(test, "passed", count=2) for test in tests]
    assert own(tests, square, seen[0], seen[2])[2:9] == (0, "WRONG", "`assert f(3) == 6` failed", "", "", False, True)
    assert own(tests, square, *seen).disputed
    assert not own(tests, square, seen[0], seen[1] | {"outputs": [{"output_type": "error"}]}).disputed


def test_a_solved_exercise_that_a_report_lacks_is_flagged(tmp_path):
    report = {"version": 2, "lessons": {"other": ["x = 1"]}, "exercises": {"star": True, "cost": True}}
    (tmp_path / "r.json").write_text(json.dumps(report))
    found = worker.judge(tmp_path / "r.json", lessons(), 7, Assignment(["02_the_star_and_its_root"]))
    assert [(one.exercise, one.disputed) for one in found if one.exercise] == [("star", True)]


@pytest.mark.parametrize(
    ("test", "says"),
    [
        ("import no_such_checks\nno_such_checks.check(f)", "ModuleNotFoundError"),
        ("assert f(1) == typo", "NameError"),
        ("def check(g):\n    print(g(1) == 2)\ncheck(f)", "pass a function that does nothing"),
        ("def check(g):\n    return (False, 'why')\ncheck(f)", "returned a tuple"),
    ],
)
def test_a_teachers_broken_tests_are_refused(tmp_path, test, says):
    (exercise,) = exercise_finder.lesson(save(tmp_path / "own.ipynb", "def f(x): pass", test)).exercises
    with pytest.raises(BadInput, match=says):
        checks.validate(exercise)


@pytest.mark.parametrize(("lesson", "name"), [("02", "star"), ("03", "my_ring")])
def test_an_answer_that_needs_a_missing_package_goes_to_review(tmp_path, lesson, name):
    answer = (
        submissions.SOLVED[name].strip().partition(":")[0] + ":\n    import not_installed\n    return not_installed.f()"
    )
    path = save(tmp_path / "ada.ipynb", *submissions.notebook(lesson)["cells"], code(answer))
    (found,) = worker.judge(path, lessons(), 0, Assignment(weights={name: 1}, allow=["not_installed"]))
    assert found.verdict == "LOOK" and "not_installed" in found.text
