"""Learners' copies: without the answers, and never written again."""

import json
import os
import shutil
import subprocess
import sys
import zipfile

import pytest
from ipykernel.ipkernel import IPythonKernel

from ringlab import __main__
from ringlab.classroom.lab import start
from ringlab.classroom.lessons import copies
from ringlab.commands.refresh import _names
from ringlab.utils import json_files


def cell(source, count=None, outputs=()):
    return {
        "cell_type": "code",
        "id": "a1",
        "metadata": {"tags": ["kept"]},
        "source": [source],
        "execution_count": count,
        "outputs": list(outputs),
    }


def notebook(*cells):
    return {"cells": list(cells), "metadata": {"kernelspec": {"name": "python3"}}, "nbformat": 4, "nbformat_minor": 5}


ANSWER = {"output_type": "stream", "name": "stdout", "text": ["384 bytes\n"]}


@pytest.fixture
def masters(tmp_path):
    folder = tmp_path / "notebooks"
    (folder / "pictures").mkdir(parents=True)
    (folder / ".ipynb_checkpoints").mkdir()
    for name in ("00_start_here", "03_the_ring_step_by_step"):
        (folder / f"{name}.ipynb").write_text(json.dumps(notebook(cell("print(384)", 1, [ANSWER]))))
    (folder / ".ipynb_checkpoints" / "old.ipynb").write_text("{}")
    (folder / "pictures" / "ring.svg").write_text("<svg/>")
    return folder


def test_a_copy_has_no_outputs_and_no_counts_and_all_the_rest(masters, tmp_path):
    copies.make(masters, tmp_path / "mine")
    copy = json.loads((tmp_path / "mine" / "00_start_here.ipynb").read_text())
    assert copy["metadata"].pop("language_info") == IPythonKernel.language_info  # or opening it would change it
    assert copy == notebook(cell("print(384)"))


def test_the_master_is_not_changed(masters, tmp_path):
    before = (masters / "00_start_here.ipynb").read_bytes()
    copies.make(masters, tmp_path / "mine")
    assert (masters / "00_start_here.ipynb").read_bytes() == before


def test_every_lesson_and_picture_is_copied_and_no_hidden_file(masters, tmp_path):
    new = copies.make(masters, tmp_path / "mine")
    names = {str(path.relative_to(tmp_path / "mine")) for path in new}
    assert names == {"00_start_here.ipynb", "03_the_ring_step_by_step.ipynb", os.path.join("pictures", "ring.svg")}
    assert {path for path in (tmp_path / "mine").rglob("*") if path.is_file()} == {
        *new,
        tmp_path / "mine" / copies.WRITTEN,
        tmp_path / "mine" / json_files.LOCK,
    }


def test_a_copy_that_is_there_is_never_overwritten(masters, tmp_path):
    mine = tmp_path / "mine" / "00_start_here.ipynb"
    mine.parent.mkdir()
    mine.write_text("my own work")
    new = copies.make(masters, tmp_path / "mine")
    assert mine.read_text() == "my own work"
    assert mine not in new
    assert copies.make(masters, tmp_path / "mine") == []


def test_a_lesson_that_is_new_in_the_clone_is_added(masters, tmp_path):
    copies.make(masters, tmp_path / "mine")
    (masters / "04_bytes.ipynb").write_text(json.dumps(notebook()))
    assert copies.make(masters, tmp_path / "mine") == [tmp_path / "mine" / "04_bytes.ipynb"]


def test_a_copy_that_appears_meanwhile_is_not_overwritten(masters, tmp_path, monkeypatch):
    """Two starts at once: the other one writes between our look and our writing."""
    mine = tmp_path / "00_start_here.ipynb"
    strip = copies.without_outputs

    def slow_strip(book):
        mine.write_text("the other one's")
        return strip(book)

    monkeypatch.setattr(copies, "without_outputs", slow_strip)
    assert not copies.write_new(masters / "00_start_here.ipynb", mine)
    assert mine.read_text() == "the other one's"
    assert list(tmp_path.glob(".*")) == []


def test_a_disk_that_fills_leaves_no_half_written_copy(masters, tmp_path, monkeypatch):
    def fills(path):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(copies.Path, "read_bytes", fills)
    with pytest.raises(OSError, match="No space left"):
        copies.make(masters, tmp_path / "mine")
    assert [path for path in (tmp_path / "mine").rglob("*") if path.is_file()] == []


@pytest.mark.parametrize("lesson", ["03", "03_the_ring_step_by_step", "03_the_ring_step_by_step.ipynb", "the_ring"])
def test_a_fresh_copy_stands_beside_the_old_one(masters, tmp_path, lesson):
    mine = tmp_path / "mine"
    copies.make(masters, mine)
    old = mine / "03_the_ring_step_by_step.ipynb"
    old.write_text("my own work")
    assert copies.new_copy(lesson, masters, mine) == mine / "03_the_ring_step_by_step-2.ipynb"
    assert copies.new_copy(lesson, masters, mine) == mine / "03_the_ring_step_by_step-3.ipynb"
    assert old.read_text() == "my own work"


def test_a_lesson_in_two_parts_has_two_numbers(masters, tmp_path):
    for name in ("11_does_it_scale", "11b_sharding"):
        (masters / f"{name}.ipynb").write_text(json.dumps(notebook()))
        assert copies.new_copy(name.split("_")[0], masters, tmp_path / "mine") == tmp_path / "mine" / f"{name}.ipynb"


@pytest.mark.parametrize(("lesson", "said"), [("17", "no lesson is called '17'"), ("_", "more than one lesson")])
def test_a_fresh_copy_of_what_is_not_one_lesson(masters, tmp_path, lesson, said):
    with pytest.raises(ValueError, match=said):
        copies.new_copy(lesson, masters, tmp_path / "mine")


def test_a_class_may_share_one_clone(monkeypatch, tmp_path):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "mine"))
    assert copies.copies_folder() == tmp_path / "mine"


@pytest.mark.parametrize(
    ("has_copies", "writable", "meant"),
    [
        (False, ["clone"], "clone/my-lessons"),
        (False, [], "home/ringlab-lessons"),
        (True, [], "home/ringlab-lessons"),
        (True, ["clone"], "home/ringlab-lessons"),  # the copies are another user's
        (True, ["my-lessons"], "clone/my-lessons"),  # as when a volume is mounted there
    ],
)
def test_the_lessons_go_home_if_the_clone_is_not_the_learners(monkeypatch, tmp_path, has_copies, writable, meant):
    clone = tmp_path / "clone"
    (clone / "notebooks").mkdir(parents=True)
    (clone / "notebooks" / copies.FIRST).write_text("{}")
    if has_copies:
        (clone / "my-lessons").mkdir()
    monkeypatch.delenv("RINGLAB_LESSONS", raising=False)
    for name in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(name, str(tmp_path / "home"))
    monkeypatch.setattr(copies, "ROOT", clone)
    with monkeypatch.context() as patch:
        patch.setattr(copies.os, "access", lambda path, mode: path.name in writable)  # root may write anywhere
        assert copies.copies_folder() == tmp_path / meant


@pytest.mark.parametrize(("said", "meant"), [("mine", "here/mine"), ("~/uebung", "home/uebung")])
def test_the_learners_folder_is_meant_as_in_a_terminal(monkeypatch, tmp_path, said, meant):
    (tmp_path / "here").mkdir()
    monkeypatch.chdir(tmp_path / "here")
    for name in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(name, str(tmp_path / "home"))
    monkeypatch.setenv("RINGLAB_LESSONS", said)
    assert copies.copies_folder() == tmp_path / meant


def test_one_wrong_name_among_several_and_nothing_is_copied(monkeypatch, tmp_path, capsys):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "mine"))
    assert __main__.main(["new-copy", "3", "explorer", "99"]) == 1
    assert "no lesson is called '99'" in capsys.readouterr().err
    assert not (tmp_path / "mine").exists()


def renew(masters, text="print(385)"):
    (masters / "00_start_here.ipynb").write_text(json.dumps(notebook(cell(text, 1, [ANSWER]))))


@pytest.mark.parametrize("python", [{}, {"version": "3.99.1"}], ids=["same Python", "another Python"])
def test_new_outputs_alone_are_not_a_newer_version(masters, tmp_path, monkeypatch, python):
    renew(masters)
    copies.make(masters, tmp_path / "mine")
    copy = tmp_path / "mine" / "00_start_here.ipynb"
    copy.write_text(copy.read_text().replace("385", "'my work'"))
    language = copies.language_info() | python
    monkeypatch.setattr(copies, "language_info", lambda: language)
    master = masters / copy.name
    master.write_text(json.dumps(copies.without_outputs(json.loads(master.read_bytes()))))
    assert copies.outdated(masters, copy.parent) == []
    renew(masters, "print(386)")
    assert copies.outdated(masters, copy.parent) == [copy.stem]


def test_a_new_copy_in_place_of_a_deleted_one_is_current(masters, tmp_path, monkeypatch):
    monkeypatch.setattr(copies, "masters_folder", lambda: masters)
    copies.make(masters, tmp_path / "mine")
    renew(masters)
    (tmp_path / "mine" / "00_start_here.ipynb").unlink()
    copies.new_copy("00", masters, tmp_path / "mine")
    assert copies.outdated(masters, tmp_path / "mine") == []


def test_an_update_renews_copies_that_nobody_worked_in(masters, tmp_path):
    copies.make(masters, tmp_path / "mine")
    renew(masters)
    copy = tmp_path / "mine" / "00_start_here.ipynb"
    assert copies.outdated(masters, tmp_path / "mine") == ["00_start_here"]
    assert copies.make(masters, tmp_path / "mine") == [copy]
    assert "print(385)" in copy.read_text()
    assert copies.outdated(masters, tmp_path / "mine") == []


@pytest.mark.parametrize("known", ["as it was", "lost", "damaged"])
def test_an_update_keeps_a_learners_work(masters, tmp_path, known):
    copies.make(masters, tmp_path / "mine")
    copy, written = tmp_path / "mine" / "00_start_here.ipynb", tmp_path / "mine" / copies.WRITTEN
    if known == "as it was":
        copy.write_text("my own work")
    else:
        written.unlink() if known == "lost" else written.write_text('{"00_start_here.ipynb": 3}')
    before = copy.read_text()
    renew(masters)
    assert copies.make(masters, tmp_path / "mine") == []
    assert copy.read_text() == before
    assert copies.outdated(masters, tmp_path / "mine") == (["00_start_here"] if known == "as it was" else [])


@pytest.mark.parametrize("field", ["copy", "master"])
@pytest.mark.parametrize("mark", [[], {"a": 1}, 3, True, None])
def test_an_entry_whose_mark_is_not_text_is_ignored(masters, tmp_path, field, mark):
    mine = tmp_path / "mine"
    copies.make(masters, mine)
    index = json.loads((mine / copies.WRITTEN).read_text())
    index["00_start_here.ipynb"][field] = mark
    (mine / copies.WRITTEN).write_text(json.dumps(index))
    renew(masters)
    assert set(copies.read_written(mine)) == {"03_the_ring_step_by_step.ipynb", "pictures/ring.svg"}
    assert copies.outdated(masters, mine) == []
    assert copies.make(masters, mine) == []


def test_copies_that_could_not_be_looked_up_once_follow_their_masters_all_the_same(masters, tmp_path, monkeypatch):
    copies.make(masters, tmp_path / "mine")
    (masters / "04_bytes.ipynb").write_text(json.dumps(notebook()))
    real = copies.Path.open

    def gone(path, mode="r", *args, **kwargs):
        if path.name == copies.WRITTEN and "r" in mode:
            raise OSError(116, "Stale file handle")
        return real(path, mode, *args, **kwargs)

    with monkeypatch.context() as patched:
        patched.setattr(copies.Path, "open", gone)
        patched.setattr(json_files, "PAUSE", 0)
        assert copies.make(masters, tmp_path / "mine") == [tmp_path / "mine" / "04_bytes.ipynb"]
    renew(masters)
    assert copies.make(masters, tmp_path / "mine") == [tmp_path / "mine" / "00_start_here.ipynb"]


def test_an_installed_lab_keeps_the_lessons_at_home(monkeypatch, tmp_path):
    monkeypatch.delenv("RINGLAB_LESSONS", raising=False)
    monkeypatch.setattr(copies, "ROOT", tmp_path)
    monkeypatch.setattr(copies, "PACKED", tmp_path / "lessons")
    with pytest.raises(FileNotFoundError, match="install ringlab again, or use a clone of it"):
        copies.copies_folder()
    (tmp_path / "lessons").mkdir()
    (tmp_path / "lessons" / copies.FIRST).write_text("{}")
    (tmp_path / "notebooks").mkdir()  # somebody else's, beside the installed packages
    assert copies.masters_folder() == tmp_path / "lessons"
    assert copies.copies_folder() == copies.Path.home() / "ringlab-lessons"


@pytest.mark.slow
def test_a_wheel_has_the_lessons_and_no_module_that_is_gone(tmp_path):
    """It is made of what an image gets of this folder."""
    build = f"from setuptools.build_meta import build_wheel; build_wheel({str(tmp_path)!r})"
    old = tmp_path / "src" / "build" / "lib" / "ringlab" / "gone.py"  # of an earlier build
    old.parent.mkdir(parents=True)
    old.write_text("")
    for name in in_image():
        if (copies.ROOT / name).is_dir():
            shutil.copytree(copies.ROOT / name, tmp_path / "src" / name, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copyfile(copies.ROOT / name, tmp_path / "src" / name)
    subprocess.run([sys.executable, "-c", build], cwd=tmp_path / "src", check=True, capture_output=True)
    (wheel,) = tmp_path.glob("*.whl")
    names = set(zipfile.ZipFile(wheel).namelist())
    place = copies.PACKED.relative_to(copies.ROOT).as_posix()
    for master in (copies.ROOT / "notebooks").glob("*.ipynb"):
        assert f"{place}/{master.name}" in names
    assert "ringlab/gone.py" not in names


def in_image():
    """What of this folder goes into an image."""
    lines = (copies.ROOT / ".dockerignore").read_text().splitlines()
    return [line[1:] for line in lines if line.startswith("!")]


def test_an_image_gets_nobodys_work_and_no_venv():
    lines = (copies.ROOT / ".dockerignore").read_text().splitlines()
    assert next(line for line in lines if not line.startswith("#")) == "*"
    assert {"ringlab", "notebooks", "constraints.txt"} <= set(in_image())
    assert not {".venv", "node_modules", copies.FOLDER} & set(in_image())


def test_the_lab_tells_of_newer_lessons(masters, tmp_path, monkeypatch, capsys):
    mine = tmp_path / "mine"
    monkeypatch.setenv("RINGLAB_LESSONS", str(mine))
    monkeypatch.setattr(copies, "masters_folder", lambda: masters)
    monkeypatch.setattr(start, "serve", lambda argv, folder: 0)
    arguments = ["lab", "--port=0"]
    assert __main__.main(arguments) == 0
    assert f"Your copies of the lessons are in {mine} (3 new); nothing overwrites your work." in capsys.readouterr().out
    (mine / "00_start_here.ipynb").write_text("my own work")
    renew(masters)
    assert __main__.main(arguments) == 0
    assert capsys.readouterr().out == (
        "There is a newer version of 00_start_here. "
        "Your work is unchanged; to get the new version beside it: ringlab new-copy 00\n"
    )


@pytest.mark.parametrize("name", ["ring homework.ipynb", "03_ada.ipynb"])
@pytest.mark.parametrize("lost", ["metadata", "cells"])
def test_a_renamed_lesson_is_opened_instead_of_its_blank_replacement(tmp_path, name, lost):
    copies.make(folder=tmp_path)
    (lesson,) = tmp_path.glob("03_*.ipynb")
    notebook = json.loads(lesson.read_bytes())
    notebook[lost].clear()
    lesson.rename(tmp_path / name).write_text(json.dumps(notebook))
    os.utime(tmp_path / name, (1000, 1000))
    (tmp_path / copies.LAST_RUN).mkdir(parents=True)
    (tmp_path / copies.LAST_RUN / lesson.stem).touch()  # a kernel keeps the name that it started with
    (tmp_path / "Untitled.ipynb").write_text('{"cells": [], "metadata": {}}')
    assert copies.make(folder=tmp_path) == [lesson]
    assert start._lesson_to_open(tmp_path) == name


@pytest.mark.parametrize(("word", "numbers"), [("03", ["03"]), ("3", ["03"]), ("03b", ["03b"]), ("capstone", ["19"])])
def test_refresh_takes_a_number_exactly(word, numbers):
    chosen = [path for path in copies.masters_folder().glob("*.ipynb") if _names(word, path)]
    assert [path.name.partition("_")[0] for path in chosen] == numbers


@pytest.mark.parametrize(("place", "is_pulled"), [(".", True), ("labs/week 1", True), ("my-lessons", False)])
def test_a_teachers_prose_in_a_pulled_repository_is_not_an_old_version(tmp_path, place, is_pulled):
    copy = copies.new_copy("03", folder=tmp_path / place)
    copy.write_bytes(copy.read_bytes().replace(b"# 03", b"# Due on Friday: 03"))
    assert copies.outdated(folder=copy.parent) == [copy.stem]
    (tmp_path / ".git").mkdir()
    assert copies.outdated(folder=copy.parent) == ([] if is_pulled else [copy.stem])


def test_a_learner_who_keeps_their_copies_in_git_hears_of_a_new_version(masters, tmp_path):
    copies.make(masters, tmp_path / "mine")
    (tmp_path / "mine" / ".git").mkdir()
    renew(masters)
    assert copies.outdated(masters, tmp_path / "mine") == ["00_start_here"]
