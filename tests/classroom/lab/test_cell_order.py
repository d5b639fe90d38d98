"""Coming back to a lesson: which one the lab opens, and what is said when cells run out of order."""

import json
import os
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import nbformat
import pytest
from jupyter_client.manager import start_new_kernel

from ringlab.classroom.lab import _kernel, start
from ringlab.classroom.lessons import copies
from ringlab.classroom.notebook_api import cell_order, predictions
from ringlab.views.widgets import frontend

RING, COST = "03_the_ring_step_by_step.ipynb", "06_time_alpha_beta_gamma.ipynb"


def opened(folder):
    return start.settings(folder)["LabApp"]["default_url"].removeprefix("/lab/tree/")


def save(path, *sources, at=None):
    cells = [nbformat.v4.new_code_cell(source, id=f"cell-{i}", execution_count=1) for i, source in enumerate(sources)]
    path.write_text(json.dumps(nbformat.v4.new_notebook(cells=cells)))
    if at is not None:
        os.utime(path, (at, at))


def test_the_lab_opens_the_lesson_that_was_last_saved_or_run(tmp_path, monkeypatch):
    copies.make(folder=tmp_path)
    assert opened(tmp_path) == copies.FIRST
    save(tmp_path / COST, "1", at=100)  # the untouched copies are newer, as after an update
    save(tmp_path / RING, "1", at=200)
    for other in ("explorer.ipynb", "scratch.ipynb", "01_averaging_is_the_job-mine.ipynb"):
        save(tmp_path / other, "1", at=300)
    assert opened(tmp_path) == RING
    (tmp_path / copies.WRITTEN).unlink()
    assert opened(tmp_path) == RING
    save(tmp_path / "03_my copy #2.ipynb", "1", at=400)
    assert opened(tmp_path) == "03_my%20copy%20%232.ipynb"

    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setenv("JPY_SESSION_NAME", str(tmp_path / COST))
    _kernel.note_activity(None)
    assert opened(tmp_path) == COST
    (tmp_path / COST).unlink()
    assert opened(tmp_path).startswith("03_my")


@pytest.mark.slow
def test_a_kernel_of_the_lab_explains_a_name_from_a_cell_that_has_not_run(tmp_path):
    cells = ["import numpy as np", "%time size = 3\nP = 4", "broken = 1 / 0", "np.ones(P)", "later = 1"]
    save(tmp_path / RING, *cells)
    env = os.environ | start.environment(tmp_path) | {"JPY_SESSION_NAME": str(tmp_path / RING)}
    manager, client = start_new_kernel(env=env, cwd=tmp_path, stderr=subprocess.DEVNULL, startup_timeout=120)

    def printed(code):
        messages = []
        client.execute_interactive(code, output_hook=messages.append, timeout=120)
        return "".join(message["content"].get("text", "") for message in messages)

    try:
        assert printed("import sys; print({'ringlab', 'numpy'} & set(sys.modules))") == "set()\n"
        assert printed(cells[3]).startswith("`np` is defined in a cell above that has not run")
        assert printed("np.zeros(1)  # a cell that is not saved yet").startswith("`np` is defined")
        printed(cells[0])
        assert printed(cells[3]).startswith("`P` is defined")
        printed(cells[2])
        for code in ("typo", "later", "broken", "raise NameError('mine')", "del np; np"):
            save(tmp_path / RING, *cells[:3], code, cells[4])
            assert printed(code) == ""
        (tmp_path / RING).write_text("{")
        assert printed("P") == ""
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)
    assert [path.name + ".ipynb" for path in (tmp_path / copies.LAST_RUN).iterdir()] == [RING]


@pytest.mark.slow
def test_a_hubs_start_up_file_gives_the_advice_and_defines_no_name(tmp_path):
    save(tmp_path / RING, "import sys", "sys.path")
    startup = Path(_kernel.__file__).parent / "labconfig" / "startup.py"
    env = os.environ | {"PYTHONSTARTUP": str(startup), "IPYTHONDIR": str(tmp_path)}
    env["JPY_SESSION_NAME"] = str(tmp_path / RING)
    manager, client = start_new_kernel(env=env, cwd=tmp_path, stderr=subprocess.DEVNULL, startup_timeout=120)
    messages = []
    try:
        for code in ("print({'ringlab', 'numpy'} & set(__import__('sys').modules))", "sys.path"):
            client.execute_interactive(code, output_hook=messages.append, timeout=120)
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)
    printed = "".join(message["content"].get("text", "") for message in messages)
    assert printed.startswith("set()\n`sys` is defined in a cell above that has not run")
    terminal = subprocess.run([sys.executable, "-i"], input="", env=env, capture_output=True, text=True)
    assert "Traceback" not in terminal.stderr


FIRST, SECOND = "guess = rl.predict('First?', [1, 2])", "guess = rl.predict('Second?', [2, 3])"
OLD_COPY = [FIRST, "guess.reveal(first)", SECOND, "guess.reveal(second)"]


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    """Run cells as a kernel would, in an old copy whose questions share a variable. Returns what the last printed."""
    request = {"metadata": {}, "content": {}}
    shell = SimpleNamespace(user_ns={"rl": sys.modules["ringlab"], "first": 2, "second": 3}, get_parent=lambda: request)
    for module in (frontend, cell_order):
        monkeypatch.setattr(module, "_shell", lambda: shell)
    monkeypatch.setattr(predictions, "_answered", {})
    monkeypatch.setattr(predictions, "_asked", {})
    monkeypatch.setenv("JPY_SESSION_NAME", str(tmp_path / RING))
    save(tmp_path / RING, *OLD_COPY)

    def run(*sources):
        for source in sources:
            capsys.readouterr()
            request["content"]["code"] = source
            exec(source, shell.user_ns)
        return capsys.readouterr().out

    return run


def test_an_old_answer_cell_does_not_mark_another_question_even_with_a_fitting_value(run):
    assert 'an answer to "First?"' in run(FIRST, SECOND, "guess.guess = 3", OLD_COPY[1])
    assert run(OLD_COPY[3]) == "Answer: 3\n"
    assert 'an answer to "First?"' in run(OLD_COPY[1])
    assert run(FIRST, OLD_COPY[1]) == "Answer: 2\n"
    assert 'an answer to "Second?"' in run(OLD_COPY[3])


def test_without_the_file_an_answer_is_refused_only_if_it_fits_a_displaced_question_alone(run, tmp_path):
    (tmp_path / RING).unlink()
    assert 'an answer to "First?"' in run(FIRST, SECOND, "guess.reveal(1)")
    assert run("guess.reveal(2)") == "Answer: 2\n"
    assert run(SECOND, "guess.reveal(9)") == "Answer: 9 (none of the choices)\n"


def test_an_answer_in_the_right_place_is_shown_whatever_its_value(run):
    assert run(FIRST, SECOND, "second = 1", OLD_COPY[3]) == "Answer: 1 (none of the choices)\n"
    assert run("guess = rl.predict('Reworded, not saved?', [2, 4])", OLD_COPY[1]) == "Answer: 2\n"
