"""A command that is given a teacher's file uses that file or refuses it. It never takes a lesson of a similar name."""

import json
from pathlib import Path

import nbformat
import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.classroom.lab import copies, masters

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
    monkeypatch.setattr(masters, "refresh", lambda path: pytest.fail(f"{path} was run"))
    assert masters.main([name]) == 2


def test_a_lesson_can_be_named_by_its_file(mine):
    master = copies.masters_folder() / f"{RING}.ipynb"
    Path("unedited").mkdir()
    Path("unedited", master.name).write_bytes(master.read_bytes())
    for word in ("03.ipynb", str(master.with_suffix("")), str(mine / RING)):
        assert copies.find_lesson(word) == RING
    for word in (master.name, str(master), f"unedited/{master.name}", str(mine / master.name)):
        assert copies.find_lesson(word) == RING
        assert masters._names(word, master)


def test_among_a_teachers_masters_a_file_name_is_that_of_the_master():
    write("homework.ipynb")
    write("masters/homework.ipynb")
    assert copies.find_lesson("homework.ipynb", "masters") == "homework"
