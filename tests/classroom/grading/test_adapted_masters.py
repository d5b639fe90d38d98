"""A teacher's master alone decides which exercises count, whatever a student adds to a copy of it."""

import json
import random
import re

import pytest
from bank.handed_in import SETUP, STAR, STAR_CHECK, STAR_STUB, code, lessons, released_copy, rows, save

from ringlab import __main__
from ringlab.classroom.grading import asked, judge
from ringlab.classroom.grading.assignment import Assignment
from ringlab.classroom.lab.copies import ROOT

pytestmark = pytest.mark.slow
FUNCTIONS = {
    "01": ["weighted_mean", "train_replica"],
    "02": ["door"],
    "03": ["my_ring", "contributors"],
    "06": ["cost", "torus_cost", "fit"],
    "09": ["safe_mean"],
    "11": ["best_tokens", "microbatches"],
}
STAR_LESSON = "02_the_star_and_its_root"


def shipped(number):
    """The name of a lesson, and its code cells."""
    (path,) = ROOT.glob(f"notebooks/{number}_*.ipynb")
    cells = [cell for cell in json.loads(path.read_bytes())["cells"] if cell["cell_type"] == "code"]
    return path.stem, [code("".join(cell["source"]), tags=cell["metadata"].get("tags", ())) for cell in cells]


@pytest.fixture
def due(monkeypatch):
    """Gives the (lesson, function) pairs that count for a file, or its verdict, without running the answers."""

    def mark(notebook, edition, exercise, *_):
        return judge._mark(exercise, 0, "WRONG", exercise.answers[0]), frozenset()

    def find(path, known, assigned=()):
        assignment = Assignment(assigned, optional=True)
        marks = assignment._without_stray_checks({"": list(judge.judge(path, known, 0, assignment))})[""]
        return {(one.lesson, one.text) if one.verdict == "WRONG" else one.verdict for one in marks}

    monkeypatch.setattr(judge, "_best_mark", mark)
    return find


def adapt(rng, numbers):
    """Merge lessons, and remove, rename and add exercises. Gives the cells, the removed cells and the functions."""
    kept, removed, functions = [], [], []
    cut = rng.choice([0, 0.3, 0.9])
    for number in numbers:
        for cell in shipped(number)[1]:
            name = next((name for name in FUNCTIONS[number] if f"def {name}(" in cell["source"]), None)
            if rng.random() < (0.4 if name else cut):
                removed.append(cell)
            elif name:
                functions.append(rng.choice([name, f"{name}_2"]))
                kept.append(cell | {"source": re.sub(rf"(?<![.\w]){name}\b", functions[-1], cell["source"])})
            else:
                kept.append(cell)
    if not functions or not removed or rng.random() < 0.3:
        functions.append("added")
        kept += [code("def added(p):\n    return None"), code("assert added(4) == 6")]
    return kept, removed, functions


@pytest.mark.parametrize("seeds", [range(25), pytest.param(range(25, 325), marks=pytest.mark.night)], ids=len)
def test_scratch_cells_never_change_which_exercises_count(tmp_path, due, seeds):
    for seed in seeds:
        rng = random.Random(seed)
        number, second, other = rng.sample(sorted(FUNCTIONS), 3)
        cells, removed, functions = adapt(rng, rng.choice([[number], [number, second]]))
        name = rng.choice([shipped(number)[0], "23_short", "week 1"])
        metadata = rng.choice([{}, {"ringlab": {"lesson": number}}, {"ringlab": {"lesson": "23"}}])
        master = asked.lesson(save(tmp_path / f"{name}.ipynb", *cells, **metadata))
        fork = [*(one for one in lessons() if one.name != name), master]
        expected = {(name, function) for function in functions}
        solved = [cell | {"source": cell["source"].replace("return None", "return 1 + 1")} for cell in cells]
        checks = re.findall(r"(?m)^rl\..*check\(.*\)$", "\n".join(one["source"] for one in removed + shipped(other)[1]))
        little = ["P = 4", "p = 5", *checks]
        much = rng.choice([removed, shipped(other)[1], released_copy("e6c237d", "11")])
        for scratch in ([], little, much):
            file = rng.choice([name, "ada"])
            copy = save(tmp_path / "in" / f"{file}.ipynb", *solved, *scratch, **metadata)
            assert due(copy, [master], [name]) == expected, seed  # --masters
            assert due(copy, fork, [name]) == expected, seed  # --lesson
            if file == name or [one.id for one in fork].count(master.id) == 1:
                assert due(copy, fork) == expected, seed
            elif scratch is not much:  # the code is all there is to go by
                assert due(copy, fork) in (expected, {"LOOK"}), seed


def test_earlier_releases_apply_to_a_renamed_lesson_but_not_to_an_edited_one(tmp_path, due):
    old = save(tmp_path / "ada.ipynb", *released_copy("e6c237d", "02"))
    cells = shipped("02")[1]
    renamed = asked.lessons(save(tmp_path / "the star.ipynb", *cells))
    assert due(old, renamed) == {("the star", "star_bytes")}
    edited = asked.lessons(save(tmp_path / f"{STAR_LESSON}.ipynb", *cells, "def new(p): pass\nassert new(1) == 1"))
    old = old.rename(tmp_path / f"ada_{STAR_LESSON}.ipynb")
    assert due(old, edited) == {(STAR_LESSON, "door"), (STAR_LESSON, "new")}


def test_pasted_code_does_not_change_the_exercises_of_a_shipped_lesson(tmp_path, due):
    name, cells = shipped("11")
    old = released_copy("e6c237d", "11")
    mixed = save(tmp_path / f"{name}.ipynb", *cells, *old, *shipped("06")[1])
    assert due(mixed, lessons()) == {(name, function) for function in FUNCTIONS["11"]}
    before = due(save(tmp_path / "ada.ipynb", *old), lessons())
    assert "NOT_IN_COPY" in before
    assert due(save(tmp_path / "ada.ipynb", *old, "rl.exercises.best_batch.check(best_tokens)"), lessons()) == before


def test_a_copy_of_a_dropped_lesson_is_not_taken_for_another(tmp_path, due):
    name, cells = shipped("03")  # lesson 17 also asks for my_ring
    assert due(save(tmp_path / "ada.ipynb", *cells), [one for one in lessons() if one.name != name]) == {"NO_LESSON"}


def test_the_gradebook_ignores_a_stray_check_and_leaves_an_ambiguous_copy_for_review(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    double = "def double(x): pass", "assert double(2) == 4"
    for name, cells in {"star": [STAR_STUB], "monday": double, "tuesday": double}.items():
        save(tmp_path / f"masters/{name}.ipynb", SETUP, *cells)
    save(tmp_path / "in/ada/star.ipynb", SETUP, STAR, STAR_CHECK)
    save(tmp_path / "in/bob/star.ipynb", SETUP, STAR, STAR_CHECK, *double)
    save(tmp_path / "in/cy.ipynb", SETUP, "def double(x): return 2 * x", double[1])
    assert __main__.main("grade in --masters masters --csv g.csv --jobs 1".split()) == 0
    found = [(row["learner"], row["exercise"], row["total"]) for row in rows("g.csv")]
    assert sorted(found) == [("ada", "star", "1"), ("bob", "star", "1"), ("cy", "", "")]
    assert any("monday or tuesday" in row["review"] for row in rows("g.csv"))
