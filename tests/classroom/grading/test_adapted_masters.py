"""A teacher's master alone decides which exercises count, whatever a student adds to a copy of it."""

import json
import random
import re

import nbclient
import nbformat
import pytest
from bank.handed_in import SETUP, STAR, STAR_CHECK, STAR_STUB, code, lessons, released_copy, rows, save
from sweeps import one_in

from ringlab import __main__
from ringlab.classroom.grading import files, gradebook, worker
from ringlab.classroom.grading.assignment import Assignment
from ringlab.classroom.grading.decisions import Decision
from ringlab.classroom.lab import saved_outputs
from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.lessons.copies import ROOT, without_outputs
from ringlab.classroom.parsing import statements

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
        return worker._mark(exercise, 0, "WRONG", exercise.answers[0]), frozenset()

    def find(path, known, assigned=()):
        assignment = Assignment(assigned, optional=True)
        marks = assignment._without_stray_checks({"": list(worker.judge(path, known, 0, assignment))})[""]
        return {(one.lesson, one.text) if one.verdict == "WRONG" else one.verdict for one in marks}

    monkeypatch.setattr(worker, "_best_mark", mark)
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


@pytest.mark.parametrize("seeds", [range(10), pytest.param(range(10, 325), marks=pytest.mark.night)], ids=len)
def test_scratch_cells_never_change_which_exercises_count(tmp_path, due, seeds):
    for seed in seeds:
        rng = random.Random(seed)
        number, second, other = rng.sample(sorted(FUNCTIONS), 3)
        cells, removed, functions = adapt(rng, rng.choice([[number], [number, second]]))
        name = rng.choice([shipped(number)[0], "23_short", "week 1"])
        metadata = rng.choice([{}, {"ringlab": {"lesson": number}}, {"ringlab": {"lesson": "23"}}])
        master = exercise_finder.lesson(save(tmp_path / f"{name}.ipynb", *cells, **metadata))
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
            if scratch is not much:
                assert due(copy, fork) == expected, seed
            elif file == name:  # it may now have all of another lesson too
                assert due(copy, fork) in (expected, {"LOOK"}), seed


def follow_the_recipe(rng, lesson):
    """Copy a lesson, shorten it, and remove and add exercises. Gives the notebook and the removed cells."""
    notebook = without_outputs(json.loads((ROOT / "notebooks" / f"{lesson.name}.ipynb").read_bytes()))
    notebook = nbformat.reads(json.dumps(notebook), 4)
    kept = [one for one in lesson.exercises if rng.random() < 0.7]
    needed = {step.fingerprint for one in kept for step in one.steps}
    stubs = {one.id: one in kept for one in lesson.exercises}
    cut = rng.choice([0, 0, 0.3, 0.6, 0.95])
    removed = []
    for cell in [one for one in notebook.cells if one.cell_type == "code"]:
        is_needed = any(one.fingerprint in needed for one in statements.parse([cell.source])[0])
        if not stubs.get(cell.id, is_needed or rng.random() >= cut):
            notebook.cells.remove(cell)
            removed.append(cell.source)
    if not kept or rng.random() < 0.5:
        notebook.cells += map(nbformat.v4.new_code_cell, ["def added(p):\n    return None", "assert added(4) == 6"])
    return notebook, removed


def solved(notebook):
    """The code cells with other bodies for the functions that return None."""
    cells = [cell for cell in notebook.cells if cell.cell_type == "code"]
    return [cell.source.replace("return None", "return 1 + 1") for cell in cells]


def graded(paths, known, name):
    """The grade of a student who hands in these files."""
    assignment = Assignment([name], optional=True)
    found = files.collect(list(map(str, paths)), paths[0].parent, [])
    marks = {file: list(worker.judge(file.path, known, 0, assignment)) for file in found}
    on_time = dict.fromkeys(found, gradebook.Lateness())
    return gradebook.grade(None, on_time, marks, assignment.points(known, ()), 0, Decision())


@pytest.mark.parametrize("rounds", [1, pytest.param(12, marks=pytest.mark.night)])
@pytest.mark.parametrize(
    "path", one_in(4, sorted(ROOT.glob("notebooks/[0-9t]*.ipynb"))), ids=lambda path: path.stem[:4]
)
def test_a_homework_is_graded_as_what_was_handed_out(tmp_path, due, monkeypatch, path, rounds):
    monkeypatch.setattr(nbclient.NotebookClient, "execute", lambda *_, **__: None)
    parent = next(one for one in lessons() if one.name == path.stem)
    for seed in range(rounds):
        rng = random.Random(f"{path.stem} {rounds} {seed}")
        notebook, removed = follow_the_recipe(rng, parent)
        name = rng.choice(["homework", "week 3", f"{parent.id}_short", "30_homework"])
        nbformat.write(notebook, file := tmp_path / f"{name}.ipynb")
        saved_outputs.refresh(file)
        master = exercise_finder.lesson(file)
        course = [*lessons(), master]
        expected = {(name, one.answers[0]) for one in master.exercises}
        differs = {one.answers for one in master.exercises} != {one.answers for one in parent.exercises}
        allowed = [expected] if differs else [expected, {"LOOK"}]
        scratch = ["p = 5", "print(p)", *re.findall(r"(?m)^rl\..*check\(.*\)$", "\n".join(removed))]
        for handed_out in (notebook, nbformat.read(file, 4)):  # before and after refresh
            for stem in ("ada", name, f"ada_{parent.name}", rng.choice(lessons()).name):
                cells = [*solved(handed_out), *rng.choice([[], scratch])]
                copy = save(tmp_path / "in" / f"{stem}.ipynb", *cells, **handed_out.metadata)
                assert due(copy, [master], [name]) == expected, (seed, stem)
                assert due(copy, course, [name]) == expected, (seed, stem)
                assert due(copy, course) in allowed, (seed, stem)
        original = nbformat.read(path, 4)
        copy = save(tmp_path / "in" / "ada.ipynb", *solved(original), **original.metadata)
        as_before = due(copy, lessons())
        assert due(copy, course, [parent.name]) == as_before, seed
        assert due(copy, course) in ([as_before] if differs else [as_before, {"LOOK"}]), seed
        untouched = [cell.source for cell in original.cells if cell.cell_type == "code"]
        for cells in (untouched, solved(original)) if differs else ():
            stem = rng.choice(["ada", parent.name])
            wrong = save(tmp_path / "in" / f"{stem}.ipynb", *cells, "print(5)", **original.metadata)
            right = save(tmp_path / "in" / f"{name}.ipynb", *solved(notebook), **notebook.metadata)
            known = rng.choice([[master], course])
            alone, beside = (graded(paths, known, name) for paths in ([wrong], [wrong, right]))
            assert alone.pending and not beside.pending, seed
            assert {one.file for one in beside.entries if one.mark.exercise} == {str(right)}, seed


@pytest.mark.parametrize("name", ["homework", "09_low_precision"])
@pytest.mark.parametrize("kept", [2, None])
def test_a_worked_example_does_not_answer_the_exercise_made_from_it(tmp_path, due, name, kept):
    cells, test = shipped("09")[1], "assert tree_sum(np.ones(4)) == 4"
    (example,) = (cell for cell in cells if "def tree_sum(" in cell["source"])
    given = [cell for cell in cells[:kept] if cell is not example]
    known = exercise_finder.lessons(save(tmp_path / f"{name}.ipynb", *given, "def tree_sum(x): pass", test))
    copy = tmp_path / "in" / f"{name}.ipynb"
    assert due(save(copy, *cells), known, [name]) == {"NO_LESSON"}
    for answer in ([example, test], ["def tree_sum(x): return 4", *cells], ["def tree_sum(x) return 4"]):
        assert (name, "tree_sum") in due(save(copy, *given, *answer), known, [name])


@pytest.mark.parametrize(
    ("added", "answer", "master"),
    [
        (["def new(p): pass", "assert new(1)"], ["def new(p) return p", "assert new(1)"], "homework"),
        (["def new(p): pass", "assert new(1)"], ["new = lambda p: p"], "homework"),
        (["assert door(9, 1) == 16"], [], None),
        (["a = 1", "b = 2", "c = 3", "def new(p): pass", "assert new(1)"], ["a = 1", "b = 2", "c = 3"], None),
    ],
    ids=["syntax error", "lambda", "only a hidden test differs", "the added exercise was deleted"],
)
def test_without_an_assignment_doubt_goes_to_review(tmp_path, due, added, answer, master):
    name, cells = shipped("02")
    homework = exercise_finder.lesson(save(tmp_path / "homework.ipynb", *cells, *added, ringlab={"lesson": "homework"}))
    copy = save(tmp_path / "in" / f"{name}.ipynb", *cells, *answer, ringlab={"lesson": "02"})
    assert due(copy, [*lessons(), homework]) == ({(master, "door"), (master, "new")} if master else {"LOOK"})


def test_a_whole_lesson_under_the_name_of_its_shortened_form_goes_to_review(tmp_path, due):
    """It may be a copy of the lesson, or of the homework with the removed exercise pasted back in."""
    name, cells = shipped("06")
    shortened = [cell for cell in cells if "def torus_cost(" not in cell["source"]]
    course = [
        *lessons(),
        exercise_finder.lesson(save(tmp_path / "homework.ipynb", *shortened, ringlab={"lesson": "06"})),
    ]
    assert due(save(tmp_path / "in/ada_homework.ipynb", *cells, ringlab={"lesson": "06"}), course) == {"LOOK"}
    found = due(save(tmp_path / "in/ada.ipynb", *cells, ringlab={"lesson": "06"}), course)
    assert found == {(name, function) for function in FUNCTIONS["06"]}


@pytest.mark.parametrize(("lesson_id", "found"), [("translated", {("translated", "door")}), ("02", {"LOOK"})])
def test_a_translation_is_known_only_by_an_id_of_its_own(tmp_path, due, lesson_id, found):
    cells = shipped("02")[1]
    translated = exercise_finder.lesson(save(tmp_path / "translated.ipynb", *cells, ringlab={"lesson": "translated"}))
    assert due(save(tmp_path / "ada.ipynb", *cells, ringlab={"lesson": lesson_id}), [*lessons(), translated]) == found


def test_earlier_releases_apply_to_a_renamed_lesson_but_not_to_an_edited_one(tmp_path, due):
    old = save(tmp_path / "ada.ipynb", *released_copy("e6c237d", "02"))
    cells = shipped("02")[1]
    renamed = exercise_finder.lessons(save(tmp_path / "the star.ipynb", *cells))
    assert due(old, renamed) == {("the star", "star_bytes")}
    edited = exercise_finder.lessons(
        save(tmp_path / f"{STAR_LESSON}.ipynb", *cells, "def new(p): pass\nassert new(1) == 1")
    )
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
