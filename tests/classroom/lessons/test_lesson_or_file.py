"""A command that is given a teacher's file uses that file or refuses it. It never takes a lesson of a similar name."""

import functools
import json
from pathlib import Path

import nbformat
import pytest
from sweeps import one_in

import ringlab as rl
from ringlab.__main__ import main
from ringlab.classroom.grading import handout
from ringlab.classroom.grading.assignment import choose_lessons
from ringlab.classroom.lab import saved_outputs
from ringlab.classroom.lessons import copies, exercise_finder
from ringlab.commands import refresh
from ringlab.commands.rehearsal.command import named

RING = "03_the_ring_step_by_step"
NAMES = ["deadlock.ipynb", "4.ipynb", "tour.ipynb", "week 1/tour.ipynb", f"masters/{RING}.ipynb", "hw.v2.ipynb"]
SOURCE = "written_by_the_teacher = 1"


@pytest.fixture(autouse=True)
def mine(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "mine"))
    monkeypatch.delenv("JPY_SESSION_NAME", raising=False)
    return tmp_path / "mine"


def write(name):
    """Write a notebook that has run, and has no prose."""
    output = nbformat.v4.new_output("stream", text="the answer")
    Path(name).parent.mkdir(exist_ok=True)
    nbformat.write(nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(SOURCE, outputs=[output])]), name)


def printed_copy(capsys):
    return nbformat.read(capsys.readouterr().out.strip(), as_version=4)


@pytest.mark.parametrize("name", [*NAMES, "mine/deadlock.ipynb", "mine/tour-2.ipynb"])
def test_new_copy_copies_the_named_file(name, capsys):
    write(name)
    before = Path(name).read_bytes()
    assert main(["new-copy", name]) == 0
    assert [(cell.source, cell.outputs) for cell in printed_copy(capsys).cells] == [(SOURCE, [])]
    assert Path(name).read_bytes() == before


@pytest.mark.parametrize(("folder", "word"), [("mine", "tour.ipynb"), (".", "mine/tour.ipynb"), ("mine", "tour")])
def test_a_learner_who_names_their_copy_gets_a_fresh_lesson(mine, monkeypatch, capsys, folder, word):
    fresh = copies.new_copy("tour").read_bytes()
    write("mine/tour.ipynb")
    monkeypatch.chdir(folder)
    assert main(["new-copy", word]) == 0
    assert (mine / "tour-2.ipynb").read_bytes() == fresh
    assert ("rename" in capsys.readouterr().err) == word.endswith(".ipynb")  # it may be a teacher's edited version


@pytest.mark.parametrize("metadata", [{}, {"metadata": []}, {"metadata": None}])
def test_a_notebook_without_metadata_gets_a_valid_copy(metadata, capsys):
    cell = {"cell_type": "code", "source": "rl.predict('?', [1, 2]).reveal(2)", **metadata}
    Path("quiz.ipynb").write_text(json.dumps({"cells": [cell], "nbformat": 4, "nbformat_minor": 4, **metadata}))
    assert main(["new-copy", "quiz.ipynb"]) == 0
    copy = printed_copy(capsys)
    nbformat.validate(copy)
    assert "encoded=" in copy.cells[0].source


@pytest.mark.parametrize("name", ["homework.ipynb", "tour.ipynb"])
@pytest.mark.parametrize("content", [b"", b"<html>", b"\xff", b"[]", b"{}", b'{"cells": [1]}', b'{"cells": [{}]}'])
def test_an_invalid_notebook_is_refused_and_nothing_is_copied(mine, capsys, name, content):
    Path(name).write_bytes(content)
    assert main(["new-copy", "03", name]) == 1
    assert f"{name} is not a valid notebook" in capsys.readouterr().err
    assert not mine.exists()


@pytest.mark.parametrize("command", ["new-copy", "export"])
@pytest.mark.parametrize("word", ["deadlock.ipynb", "week1/tour.ipynb", "week1/tour", "deadlock.py"])
def test_a_missing_file_is_not_taken_for_a_lesson(tmp_path, capsys, command, word):
    assert main([command, word]) == 1
    assert word in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("name", NAMES)
def test_what_takes_only_lessons_refuses_a_file(mine, capsys, monkeypatch, name):
    write(name)
    copies.make()
    assert main(["grade", name, "--lesson", name]) == 1
    assert "--masters" in capsys.readouterr().err
    assert main(["rehearse", "--students", "1", "--lesson", name]) == 1
    assert name in capsys.readouterr().err
    with pytest.raises(rl.BadInput, match=name):
        rl.reset(name)
    monkeypatch.setenv("JUPYTER_PREFER_ENV_PATH", "1")
    monkeypatch.setattr(saved_outputs, "refresh", lambda path: pytest.fail(f"{path} was run"))
    assert refresh.main([name]) == 2


def test_a_lesson_can_be_named_by_its_file(mine):
    master = copies.masters_folder() / f"{RING}.ipynb"
    Path("unedited").mkdir()
    Path("unedited", master.name).write_bytes(master.read_bytes())
    for word in ("03.ipynb", str(master.with_suffix("")), str(mine / RING)):
        assert copies.find_lesson(word) == RING
    for word in (master.name, str(master), f"unedited/{master.name}", str(mine / master.name)):
        assert copies.find_lesson(word) == RING
        assert refresh._names(word, master)


def test_among_a_teachers_masters_a_file_name_is_that_of_the_master():
    write("homework.ipynb")
    write("masters/homework.ipynb")
    assert copies.find_lesson("homework.ipynb", "masters") == "homework"


# -- spellings, places, contents and commands ----------------------------------------------------------------

STUB = "    return chunks\n"
SOLUTION = "    return [send, recv]\n"
SAME_EXERCISES = ("unedited", "worked", "check moved", "own text")
OTHER_EXERCISES = ("added", "cut", "other test", "made required", "second attempt", "helper")


@functools.cache
def contents(kind):
    """Lesson 03 as a learner or a teacher might leave it."""
    notebook = nbformat.reads(copies._content(copies.masters_folder() / f"{RING}.ipynb"), as_version=4)
    code = [cell for cell in notebook.cells if cell.cell_type == "code"]
    (ring,) = (cell for cell in code if cell.source.startswith("def my_ring"))
    (optional,) = (cell for cell in code if cell.source.startswith("def contributors"))
    if kind in ("worked", "check moved"):
        ring.source = ring.source.replace(STUB, SOLUTION)
        notebook.cells.append(nbformat.v4.new_code_cell("print(my_ring)"))
    if kind == "check moved":
        ring.source, _, check = ring.source.rpartition("\n")
        notebook.cells.append(nbformat.v4.new_code_cell(check))
    if kind == "own text":
        notebook.cells[0].source = "# Der Ring"
    if kind == "added":
        notebook.cells.append(nbformat.v4.new_code_cell("def rounds(p):\n    return None\n\nassert rounds(4) == 6"))
    if kind == "second attempt":
        notebook.cells.append(nbformat.v4.new_markdown_cell("My notes"))
        notebook.cells.append(nbformat.v4.new_code_cell(f"def my_ring2(send, recv):\n{SOLUTION}rl.check(my_ring2)"))
    if kind == "helper":
        optional.source = f"def right(rank):\n    return rank + 1\nassert right(0) == 1\n{optional.source}"
    if kind == "cut":  # which leaves the exercises of an early release
        notebook.cells.remove(optional)
    if kind == "other test":
        ring.source += "\nassert my_ring.__doc__"
    if kind == "made required":
        optional.metadata.tags = []
    return json.dumps(notebook)


@pytest.fixture
def commands(monkeypatch):
    """For each command that takes only lessons, a function that says whether a word names lesson 03."""
    read, known = exercise_finder.lesson, {}

    def read_once(path):
        key = path.name, path.read_bytes()
        if key not in known:
            known[key] = read(path)
        return known[key]

    def names_it(find):
        try:
            return find() == [RING]
        except rl.BadInput:
            return False

    def refreshed(word):
        paths = []
        monkeypatch.setattr(saved_outputs, "refresh", paths.append)
        status = refresh.main([word, "05"])
        assert (status, len(paths)) in ((0, 2), (2, 0))  # no argument is skipped
        return [path.stem for path in paths[:1]]

    monkeypatch.setattr(exercise_finder, "lesson", read_once)
    monkeypatch.setattr(saved_outputs, "_nbval_problems", lambda notebook: [])
    monkeypatch.setenv("JUPYTER_PREFER_ENV_PATH", "1")
    return [
        lambda word: names_it(lambda: choose_lessons([word], copies.masters_folder())),
        lambda word: names_it(lambda: [named(word).stem]),
        lambda word: names_it(lambda: refreshed(word)),
    ]


@pytest.mark.parametrize("kind", SAME_EXERCISES + OTHER_EXERCISES)
@pytest.mark.parametrize("folder", [".", "mine", "course"])
def test_a_file_names_a_lesson_if_it_has_its_exercises(mine, commands, capsys, monkeypatch, folder, kind):
    monkeypatch.setattr(handout, "_own_marks", lambda *_: ())  # slow, and tested in test_handout.py
    path = Path(folder, f"{RING}.ipynb")
    path.parent.mkdir(exist_ok=True)
    fresh = copies.new_copy("03").read_text(encoding="utf-8")
    is_renewed = folder == "mine" or kind in SAME_EXERCISES
    is_handed_out = folder != "mine" or kind == "added"
    for word in (str(path), f"./{path}", str(path.absolute()), str(path.absolute().with_suffix(""))):
        path.write_text(contents(kind), encoding="utf-8")
        assert [names_it(word) for names_it in commands] == [kind in SAME_EXERCISES] * len(commands), word

        capsys.readouterr()
        if is_handed_out and kind == "check moved":  # the tested function could be a solution
            assert main(["new-copy", word]) == 1
        else:
            assert main(["new-copy", word]) == 0
            printed = capsys.readouterr()
            cells = json.loads(Path(printed.out.strip()).read_bytes())["cells"]
            expected = json.loads(contents(kind) if is_handed_out else fresh)["cells"]
            assert [cell["id"] for cell in cells] == [cell["id"] for cell in expected]
            assert ("Der Ring" in json.dumps(cells)) == (is_handed_out and kind == "own text")
            assert ("[send, recv]" in json.dumps(cells)) == ("[send, recv]" in json.dumps(expected))
            assert ("original" in printed.err) != is_handed_out

        if is_renewed:
            rl.reset(word)
            assert (mine / path.name).read_text(encoding="utf-8") == fresh
        else:
            with pytest.raises(rl.BadInput, match=rf"{RING}.* 03\b"):
                rl.reset(word)


@pytest.mark.parametrize("kind", ["worked", "added"])
@pytest.mark.parametrize("name", ["03.ipynb", "the_ring_step.ipynb"])
def test_a_file_with_part_of_the_name_is_judged_by_its_exercises_too(commands, name, kind):
    Path(name).write_text(contents(kind), encoding="utf-8")
    assert [names_it(name) for names_it in commands] == [kind == "worked"] * len(commands)


@pytest.mark.parametrize(
    ("word", "is_lesson"),
    [
        ("3.ipynb", True),
        (f"./{RING}.ipynb", True),
        (f"notebooks/{RING}.ipynb", True),
        (f"my-lessons/{RING}", True),
        (f"week1/{RING}.ipynb", False),
        ("the_ring_step.ipynb", False),
        ("99", False),
    ],
)
def test_a_missing_file_names_a_lesson_only_by_ringlabs_own_names(commands, word, is_lesson):
    assert [names_it(word) for names_it in commands] == [is_lesson] * len(commands)


def test_a_number_with_a_letter_and_a_suffix_is_a_lesson():
    assert copies.find_lesson("03b.ipynb") == "03b_from_scratch"


def test_a_copy_with_an_earlier_releases_exercises_names_the_lesson(monkeypatch):
    path = Path(f"{RING}.ipynb")
    earlier = json.loads(contents("added"))
    earlier["cells"].append(nbformat.v4.new_code_cell(SOURCE))
    path.write_text(json.dumps(earlier), encoding="utf-8")
    edition = exercise_finder.lesson(path)
    monkeypatch.setattr(exercise_finder, "released", lambda: (edition,))
    assert copies.find_lesson(path.name) == RING


def test_a_notebook_without_exercises_is_not_taken_for_a_lesson_without_any():
    write("start.ipynb")
    with pytest.raises(ValueError, match=r"start\.ipynb"):
        copies.find_lesson("start.ipynb")


def test_an_unreadable_copy_can_be_renewed_by_its_file_name(mine):
    path = copies.new_copy("tour")
    fresh = path.read_bytes()
    path.write_text("{")
    assert main(["new-copy", str(path)]) == 0
    rl.reset(str(path))
    assert path.read_bytes() == (mine / "tour-2.ipynb").read_bytes() == fresh


GAPS = ["...", "p += ...", "send(..., 1)", "chunks[____] = 0", "for k in range(p): pass", "raise NotImplementedError"]
GAPS += ["return None", "# TODO", "# YOUR CODE HERE", "x = chunks[...]", "send(chunks[0],...)", "# fill in"]
NO_GAPS = ["chunks[0][...] = 0", "print('wait ...')", "# ranks 0, 1, ...", "if p == 1: return None"]


@pytest.mark.parametrize("line", one_in(4, GAPS + NO_GAPS))
def test_new_copy_keeps_an_added_skeleton_but_no_second_attempt(capsys, line):
    path = copies.new_copy("03")
    notebook = nbformat.read(path, as_version=4)
    source = f"def star(chunks, rank, send, recv):\n    p = len(chunks)\n    {line}\n{STUB}\nrl.check(star)"
    notebook.cells.append(nbformat.v4.new_code_cell(source))
    nbformat.write(notebook, path)
    assert main(["new-copy", str(path)]) == 0
    assert (printed_copy(capsys).cells[-1].source == source) == (line in GAPS)
