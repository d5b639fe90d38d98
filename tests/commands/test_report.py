"""`ringlab report` and `rl.reset()`: what a learner sends, and what a learner starts again."""

import json
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest
from bank import handed_in, submissions

import ringlab as rl
from ringlab import __main__
from ringlab.classroom.lessons import copies, exercise_finder
from ringlab.classroom.notebook_api import predictions, progress
from ringlab.classroom.parsing import submission
from ringlab.classroom.parsing.encoded_answers import readable
from ringlab.classroom.records import ledger
from ringlab.commands import report as reporting
from ringlab.views.widgets import frontend

NAME = "03_the_ring_step_by_step"


@pytest.fixture
def mine(monkeypatch, tmp_path):
    """A learner's folder, in whose lesson 03 the ring is written, with a name in it."""
    folder = tmp_path / "ada"
    folder.mkdir()
    monkeypatch.setenv("RINGLAB_LESSONS", str(folder))
    monkeypatch.delenv("JPY_SESSION_NAME", raising=False)
    text = submissions.RING.replace("    return chunks", f"    {str(Path.home() / 'x')!r}  # by Ada\n    return chunks")
    made = submissions.notebook("03", f"# Ada Lovelace\n{text}", "mark = 3  # Ada's\nNAME = 'Ada'")
    (folder / f"{NAME}.ipynb").write_text(json.dumps(made), encoding="utf-8")
    (folder / "04_how_many_bytes_exactly.ipynb").write_text(json.dumps(submissions.notebook("04")), encoding="utf-8")
    (folder / "notes.ipynb").write_text("{", encoding="utf-8")
    kept = {"predictions": {"Who?": {"said": "0", "right": True}}, "exercises": {"my_ring": True, "star": True}}
    (folder / ledger.FILE).write_text(json.dumps(kept), encoding="utf-8")
    return folder


def text_of(path):
    return "\n".join("".join(cell["source"]) for cell in json.loads(path.read_text(encoding="utf-8"))["cells"])


@pytest.mark.slow
def test_a_report_holds_answers_and_guesses_and_no_names_or_paths(mine, tmp_path, capsys):
    path = tmp_path / "report.json"
    assert __main__.main(["report", "-o", str(path)]) == 0
    said = capsys.readouterr()
    assert "1 notebook" in said.out and "1 prediction" in said.out and NAME in said.out
    assert said.err.startswith("Note: notes.ipynb is not included: it is not a valid notebook")
    text = path.read_text(encoding="utf-8")
    assert "Ada" not in text and str(Path.home()) not in text and str(tmp_path) not in text
    assert json.loads(text).items() >= ledger.read(mine / ledger.FILE).items()
    assert list(json.loads(text)["lessons"]) == [NAME]


def test_a_cell_with_a_syntax_error_loses_its_comments_only(mine):
    handed_in.save(mine / "extra.ipynb", "import ringlab", 'x = f(\'#\', "a\\"#" +  # by Ada')
    cells = [cell for notebook in reporting.report(mine)["lessons"].values() for cell in notebook]
    assert 'x = f(\'#\', "a\\"#" +  ' in cells


@pytest.mark.slow
def test_a_report_has_imported_files_and_names_unsaved_answers(mine):
    handed_in.save(mine / "extra.ipynb", "import ringlab, helper")
    (mine / "helper.py").write_text("from deeper import two")
    (mine / "deeper.py").write_text("import helper\ndef two(): return 2  # by Ada")
    (mine / "diary.py").write_text("def secret(): pass")
    notes = []
    text = json.dumps(reporting.report(mine, lambda name, text: notes.append(text)))
    assert "def two(): return 2" in text and "Ada" not in text and "secret" not in text
    assert [note.split(",")[0] for note in notes if "solved" in note] == ["has no saved answer to star"]


@pytest.mark.slow
def test_a_report_loses_no_answer(tmp_path, capsys):
    work = [
        handed_in.code("def next(p): return p", "passed", count=4),
        handed_in.code("def door(p, k) oops"),
        {"cell_type": "markdown", "source": handed_in.STAR},
    ]
    path = handed_in.save(tmp_path / "week 2" / "x.IPYNB", *submissions.notebook("02")["cells"], *work)
    (tmp_path / ledger.FILE).write_text("{")
    assert __main__.main(["report", str(tmp_path), "-o", str(tmp_path / "r.json")]) == 0
    ((sent,), (original,)) = submission.read(tmp_path / "r.json"), submission.read(path)
    assert sent.cells[-3:] == original.cells[-3:] and sent.fingerprints == original.fingerprints
    said = capsys.readouterr().err
    assert "syntax error in cell" in said and "your predictions are missing" in said


@pytest.mark.slow
def test_a_newer_report_is_not_overwritten(tmp_path, capsys):
    (tmp_path / "r.json").write_text('{"version": 99}')
    assert __main__.main(["report", str(tmp_path), "-o", str(tmp_path / "r.json")]) == 1
    assert "newer ringlab" in capsys.readouterr().err and (tmp_path / "r.json").read_text() == '{"version": 99}'


@pytest.mark.slow
def test_a_home_at_the_root_leaves_divisions_as_they_are(mine, monkeypatch):
    text = "def door(p, k): return 2 * (p + k - 2) / k"
    (mine / "02_x.ipynb").write_text(json.dumps(submissions.notebook("02", text)), encoding="utf-8")
    monkeypatch.setattr(Path, "home", lambda: Path(Path.cwd().anchor))
    (lesson,) = (cells for name, cells in reporting.report(mine)["lessons"].items() if name.startswith("02"))
    assert text in "\n".join(lesson)


@pytest.mark.slow
def test_a_home_called_root_leaves_divisions_as_they_are(mine, monkeypatch):
    text = "%%time\ndef door(p, root):\n    '/root/x'  # mine?\n    return 2 * (p + root - 2)/root"
    (mine / "02_x.ipynb").write_text(json.dumps(submissions.notebook("02", text)), encoding="utf-8")
    monkeypatch.setattr(Path, "home", lambda: Path("/root"))
    (lesson,) = (cells for name, cells in reporting.report(mine)["lessons"].items() if name.startswith("02"))
    (sent,) = (cell for cell in lesson if "def door" in cell)
    assert (
        sent == "pass\ndef door(p, root):\n    '~/x'\n    return 2 * (p + root - 2)/root\nrl.exercises.star.check(door)"
    )


def test_a_report_of_no_folder(mine, capsys):
    assert __main__.main(["report", str(mine / "none")]) == 1
    assert f"there is no folder {mine / 'none'}" in capsys.readouterr().err


@pytest.mark.parametrize("what", [None, "my_ring", "04"])
def test_in_colab_a_reset_advises_the_link(what, tmp_path, monkeypatch):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setenv("JPY_SESSION_NAME", "fileId=123")
    monkeypatch.setenv("COLAB_RELEASE_TAG", "release")
    with pytest.raises(rl.BadInput, match="link again") as refused:
        rl.reset(what)
    assert "new-copy" not in str(refused.value)


def test_in_colab_a_copy_on_disk_is_reset(mine, monkeypatch):
    monkeypatch.setenv("COLAB_RELEASE_TAG", "release")
    rl.reset("03")
    assert "Ada Lovelace" not in text_of(mine / f"{NAME}.ipynb")
    assert "Ada Lovelace" in text_of(mine / f"{NAME}-mine.ipynb")


@pytest.mark.parametrize("editor", ["JupyterLab", "VS Code"])
def test_an_exercise_is_put_back_and_the_rest_of_the_notebook_stays(mine, monkeypatch, capsys, editor):
    path = mine / f"{NAME}.ipynb"
    monkeypatch.setenv("JPY_SESSION_NAME", str(path) if editor == "JupyterLab" else "inherited.ipynb")
    if editor == "VS Code":
        monkeypatch.setattr(frontend, "_shell", lambda: SimpleNamespace(user_ns={"__vsc_ipynb_file__": str(path)}))
    before = path.read_text(encoding="utf-8")
    rl.reset("my_ring")
    said = capsys.readouterr().out
    assert said.startswith("my_ring") and f"ringlab's own {NAME}.ipynb" in said and f"{NAME}-mine.ipynb" in said
    assert "File > Reload Notebook from Disk" in said
    assert "def my_ring(chunks, rank, send, recv):\n    return chunks" in text_of(path)
    assert "Ada Lovelace" not in text_of(path) and "mark = 3" in text_of(path)
    assert (mine / f"{NAME}-mine.ipynb").read_text(encoding="utf-8") == before
    assert ledger.read(mine / ledger.FILE)["exercises"] == {"star": True}


@pytest.mark.slow
@pytest.mark.parametrize("how", ["here", "by name"])
def test_a_lesson_is_put_back(mine, monkeypatch, how):
    path = mine / f"{NAME}.ipynb"
    if how == "here":
        monkeypatch.setenv("JPY_SESSION_NAME", str(path))
    before = path.read_text(encoding="utf-8")
    for number in ("", "-2"):
        path.write_text(before, encoding="utf-8")  # a file without work gets no backup
        rl.reset(*([] if how == "here" else ["03"]))
        assert (mine / f"{NAME}-mine{number}.ipynb").read_text(encoding="utf-8") == before
        assert readable(text_of(path)).replace('"', "'") == text_of(copies.masters_folder() / path.name).replace(
            '"', "'"
        )
    assert ledger.read(mine / ledger.FILE) == {
        "predictions": {"Who?": {"said": "0", "right": True}},
        "exercises": {"star": True},
    }


@pytest.mark.parametrize("when", ["today", "on an earlier day"])
def test_after_a_reset_the_questions_are_open_again(mine, monkeypatch, when):
    monkeypatch.setattr(ledger, "in_jupyter", lambda: True)
    monkeypatch.setattr(ledger, "_folder", [mine])
    monkeypatch.setattr(predictions, "_answered", {})
    about = progress.asked_in(copies.masters_folder() / f"{NAME}.ipynb")
    question, choices = about.questions[0], about.choices[0]
    before = rl.predict(question, choices, id=about.ids[0])
    before.guess = choices[0]
    if when == "today":
        before.reveal(choices[1])
    else:
        predictions._answered.clear()
        before = rl.predict(question, choices, id=about.ids[0])
    assert ledger.read(mine / ledger.FILE)["predictions"][question]["said"] == choices[0]
    rl.reset("03")
    again = rl.predict(question, choices, id=about.ids[0])
    assert (again.guess, again.answer) == (None, None)
    for one in (again, before):  # the question's cell was run again, or only the one after it
        one.reveal(choices[1])
        assert ledger.read(mine / ledger.FILE)["predictions"] == {"Who?": {"said": "0", "right": True}}
    again = rl.predict(question, choices, id=about.ids[0])
    again.guess = choices[2]
    assert ledger.read(mine / ledger.FILE)["predictions"][question]["said"] == choices[2]


def test_after_a_reset_a_lesson_follows_its_master_again(mine, monkeypatch, tmp_path):
    master, path = tmp_path / "masters" / f"{NAME}.ipynb", mine / f"{NAME}.ipynb"
    master.parent.mkdir()
    shutil.copyfile(copies.masters_folder() / master.name, master)
    monkeypatch.setattr(copies, "masters_folder", lambda: master.parent)

    def publish(text):
        book = json.loads(master.read_text(encoding="utf-8"))
        book["cells"].append({"cell_type": "markdown", "id": text, "metadata": {}, "source": text})
        master.write_text(json.dumps(book), encoding="utf-8")

    path.unlink()
    assert copies.make() == [path]
    path.write_text(path.read_text(encoding="utf-8").replace("return chunks", "return 7"), encoding="utf-8")
    publish("second")
    assert copies.make() == []
    assert copies.outdated() == [NAME]
    rl.reset("03")
    assert copies.outdated() == []
    publish("third")
    assert copies.make() == [path]
    assert text_of(path).endswith("second\nthird")


def test_an_exercise_whose_cell_is_gone_comes_back(mine, monkeypatch):
    path = mine / f"{NAME}.ipynb"
    path.write_text('{"cells": [], "metadata": {}, "nbformat": 4, "nbformat_minor": 5}', encoding="utf-8")
    monkeypatch.setenv("JPY_SESSION_NAME", str(path))
    rl.reset("my_ring")
    (exercise,) = (
        one for one in exercise_finder.lesson(copies.masters_folder() / path.name).exercises if one.name == "my_ring"
    )
    assert text_of(path) == exercise.stub


@pytest.mark.parametrize(
    ("what", "here", "says"),
    [
        ((), "", "not known to be a lesson"),
        (("99",), "", "no lesson is called '99'"),
        ((), copies.ROOT / "notebooks" / f"{NAME}.ipynb", "this is the lesson as it is published"),
    ],
)
def test_what_cannot_be_put_back_is_told(mine, monkeypatch, what, here, says):
    monkeypatch.setenv("JPY_SESSION_NAME", str(here))
    with pytest.raises(rl.verdicts.BadInput, match=says):
        rl.reset(*what)
