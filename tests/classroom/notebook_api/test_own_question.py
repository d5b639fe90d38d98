"""Follow the manual from a copy of a lesson to nbval and the poll. The cells and commands come from its pages."""

import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

import nbclient
import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook

from ringlab.__main__ import main
from ringlab.classroom.lessons.copies import ROOT

PAGE = "".join((ROOT / "docs" / name).read_text(encoding="utf-8") for name in ("homework.md", "adapting.md"))
STUB, TESTS, QUESTION, ANSWER, *_ = re.findall(r"```python\n(.*?)```", PAGE, re.S)
COPY, *_, NBVAL, POLL = re.findall(r"```console\n\$ (.*?)```", PAGE, re.S)
(TAG,) = re.findall(r"the tag `(.*?)`", PAGE)


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """The teacher's folder of lessons, as the lab's terminal has it."""
    (folder := tmp_path / "my-lessons").mkdir()
    monkeypatch.chdir(folder)
    monkeypatch.setenv("RINGLAB_LESSONS", str(folder))
    return folder


def follow(block):
    """Run a command of the page, which must print the lines below it."""
    command, *shown = block.splitlines()
    env = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    words = [sys.executable, "-m", *shlex.split(command)]
    done = subprocess.run(words, capture_output=True, encoding="utf-8", env=env | {"PYTHONUTF8": "1"}, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert re.search(re.escape("\n".join(shown)).replace("…", ".*"), done.stdout), done.stdout
    return done.stdout


def run_all_cells(notebook, folder):
    """As JupyterLab does it: its requests allow input, so questions stay open."""
    client = nbclient.NotebookClient(notebook, timeout=120)
    client.on_notebook_start = lambda notebook: setattr(client.kc, "allow_stdin", True)
    client.execute(cwd=str(folder))


def bars(text):
    return {letter: int(count) for letter, count in re.findall(r"(?m)^  ([A-D])  .*?(\d+)$", text)}


@pytest.mark.slow
def test_the_recipe_leads_to_nbval_and_the_poll(lab, tmp_path, capsys):
    assert main(["new-copy", "03"]) == 0  # the lab has made the first copy
    master = Path(follow(COPY).strip()).rename("homework.ipynb")
    notebook = nbformat.read(master, as_version=4)
    notebook.cells += [new_code_cell(STUB), new_code_cell(TESTS, metadata={"tags": [TAG]})]
    notebook.cells += [new_code_cell(QUESTION), new_code_cell(ANSWER)]
    run_all_cells(notebook, lab)
    nbformat.write(notebook, master)
    follow(NBVAL)
    follow(POLL)

    (shared := tmp_path / "class").mkdir()
    (student := tmp_path / "student").mkdir()
    cells = [
        f"import ringlab as rl\nrl.join_class({str(shared)!r})",
        QUESTION,
        "guess.guess = 16\nfrom ringlab.classroom.records.shared_votes import settled\nassert settled(30)",
    ]
    run_all_cells(new_notebook(cells=list(map(new_code_cell, cells))), student)
    assert main(["class", str(shared)]) == 0
    assert bars(capsys.readouterr().out) == {"A": 0, "B": 0, "C": 0, "D": 1}


@pytest.mark.parametrize("key", ["22-1", "03-19", "week2", None])
def test_votes_on_an_unknown_question_are_reported_and_the_remedy_counts_them(lab, tmp_path, capsys, key):
    (shared := tmp_path / "class").mkdir()
    text = "Which is it?"
    for seat in range(3):
        vote = {"said": "two", "choice": 1} | ({"id": key} if key else {})
        saved = {"version": 1, "seat": f"s{seat}", "last": ["predictions", text], "predictions": {text: vote}}
        (shared / f"seat-s{seat}.json").write_text(json.dumps(saved), encoding="utf-8")
    codes = 2 if key and "-" in key else 0
    (shared / "chat.txt").write_text("03-1ZZ " + f"{key}A " * codes, encoding="utf-8")
    (lab / "damaged.ipynb").write_text("{", encoding="utf-8")
    assert main(["class", str(shared)]) == 0
    (line,) = [line for line in capsys.readouterr().out.splitlines() if f" on {key or text}" in line]
    assert f"{3 + codes} votes" in line and str(lab) in line

    own = new_notebook(cells=[new_code_cell(f"rl.predict({text!r}, ['one', 'two'], id={key!r})")])
    for name in ("homework", "solution"):
        nbformat.write(own, lab / f"{name}.ipynb")
    assert main(["class", str(shared)]) == 0
    shown = capsys.readouterr().out
    assert bars(shown) == {"A": codes, "B": 3}
    assert str(lab) not in shown and "wordings" not in shown
