"""The doctor: ready, or the exact reason and what to do; quiet when all is well; never longer than its deadline."""

import argparse
import sys

import pytest

from ringlab.__main__ import main
from ringlab.classroom.lab import doctor
from ringlab.utils import machine


@pytest.mark.slow
def test_this_machine_is_ready(capsys):
    assert main(["doctor"]) == 0
    said = capsys.readouterr().out
    assert said.endswith("This machine is ready.\n")
    assert "4 ranks summed by the ring" in said
    for name in ("Python", "packages", "cores", "shared memory", "start method", "self-test"):
        assert f"\n{'  '}{name}" in f"\n{said}" or f"\n- {name}" in said


def test_quiet_says_nothing_on_a_machine_that_is_ready(capsys, monkeypatch):
    monkeypatch.setattr(doctor, "self_tested", lambda: doctor.Finding("ok", "self-test", "fine"))
    assert main(["doctor", "--quiet"]) == 0
    assert capsys.readouterr().out == ""


def test_quiet_speaks_when_something_is_wrong(capsys, monkeypatch):
    monkeypatch.setattr(doctor, "self_tested", lambda: doctor.Finding("bad", "self-test", "rank 2 died", "look"))
    assert main(["doctor", "--quiet"]) == 1
    assert capsys.readouterr().out.splitlines() == [
        "This machine is not ready for the lab:",
        "! self-test       rank 2 died",
        "                  What to do: look",
    ]


def test_no_self_test_on_a_machine_that_cannot_run_it(monkeypatch):
    monkeypatch.setattr(machine, "free_shm", lambda root=None: 1000)
    monkeypatch.setattr(doctor, "self_tested", lambda: pytest.fail("started ranks"))
    findings = {finding.name: finding for finding in doctor.examine()}
    assert findings["shared memory"].level == "bad"
    assert "left out" in findings["self-test"].says


def test_too_old_a_python():
    assert doctor.python((3, 12, 4)).level == "bad"
    assert doctor.python((3, 13, 0)).level == "ok"


def test_packages_that_are_missing_or_out_of_range_are_named():
    finding = doctor.packages(["numpy>=1", "numpy<1", "no-such-package>=2", "never; extra == 'test'"])
    assert finding.level == "bad"
    assert finding.says.startswith("numpy is ")
    assert finding.says.endswith("not <1; no-such-package is missing")
    assert "lab.py" in finding.todo


def test_fewer_cores_than_ranks_is_a_note_and_names_the_quota(monkeypatch):
    monkeypatch.setattr(machine, "cores", lambda: 8)
    monkeypatch.setattr(machine, "quota", lambda root=None: 1.5)
    finding = doctor.cores()
    assert finding.level == "note"
    assert finding.says.startswith("8, of which a quota grants 1.5: four ranks take turns")
    monkeypatch.setattr(machine, "quota", lambda root=None: None)
    assert doctor.cores() == doctor.Finding("ok", "cores", "8, no quota")


@pytest.mark.parametrize(
    ("check", "function", "left", "level"),
    [
        (doctor.shared_memory, "free_shm", None, "ok"),
        (doctor.shared_memory, "free_shm", 1_000_000, "bad"),
        (doctor.shared_memory, "free_shm", 50_000_000, "note"),
        (doctor.shared_memory, "free_shm", 500_000_000, "ok"),
        (doctor.memory, "free_memory", None, "ok"),
        (doctor.memory, "free_memory", 100_000_000, "bad"),
        (doctor.memory, "free_memory", 1_000_000_000, "ok"),
        (doctor.processes, "pids_left", None, "ok"),
        (doctor.processes, "pids_left", 12, "bad"),
        (doctor.processes, "pids_left", 500, "ok"),
        (doctor.descriptors, "descriptors_left", None, "ok"),
        (doctor.descriptors, "descriptors_left", 20, "bad"),
        (doctor.descriptors, "descriptors_left", 1000, "ok"),
    ],
)
def test_each_resource_is_judged_and_a_bad_one_says_what_to_do(monkeypatch, check, function, left, level):
    monkeypatch.setattr(machine, function, lambda root=None, hard=False: left)
    finding = check()
    assert finding.level == level
    assert bool(finding.todo) == (level == "bad")


def test_the_default_soft_limit_of_macos_is_enough(monkeypatch):
    resource = pytest.importorskip("resource")
    monkeypatch.setattr(resource, "getrlimit", lambda kind: (256, resource.RLIM_INFINITY))
    assert doctor.descriptors() == ("ok", "open files", "no limit", "")


# ---- the self-test must be able to fail ------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_wrong_sum_is_seen():
    code = doctor.SELF_TEST.replace("ringlab.ring_allreduce", "ringlab.algorithms.bugs.mixed_numbering")
    assert code != doctor.SELF_TEST
    finding = doctor.self_tested(code)
    assert finding.level == "bad"
    assert "wrong sum" in finding.says


def test_ranks_that_cannot_start_give_their_own_reason():
    finding = doctor.self_tested("raise OSError('no processes left')")
    assert finding == doctor.Finding(
        "bad", "self-test", "four ranks could not run: OSError: no processes left", finding.todo
    )


@pytest.mark.slow
def test_a_clone_called_ringlab_in_this_folder_is_not_taken_for_the_package(tmp_path, monkeypatch):
    (tmp_path / "ringlab").mkdir()
    monkeypatch.chdir(tmp_path)
    assert doctor.self_tested().level == "ok"


def test_a_self_test_that_dies_without_a_word():
    assert "ended with code 3 and said nothing" in doctor.self_tested("import os; os._exit(3)").says


def test_a_self_test_that_hangs_is_ended():
    finding = doctor.self_tested("while True: pass", seconds=0.5)
    assert "did not finish within 0.5 s" in finding.says


def test_no_process_can_be_started(monkeypatch):
    monkeypatch.setattr(sys, "executable", "/nowhere/python")
    assert doctor.self_tested().says.startswith("no process could be started: ")


def test_pytorch_advice_names_lab_py_only_where_it_exists(tmp_path, monkeypatch):
    def missing(name):
        raise doctor.importlib.metadata.PackageNotFoundError(name)

    monkeypatch.setattr(doctor.importlib.metadata, "version", missing)
    monkeypatch.setattr(sys, "prefix", str(tmp_path / ".venv"))
    assert doctor.pytorch().says.endswith("pip install torch")
    (tmp_path / "lab.py").touch()
    assert doctor.pytorch().says.endswith("lab.py install torch")


@pytest.mark.parametrize(("platform", "typed"), [("win32", "py lab.py"), ("linux", "python3 lab.py")])
def test_advice_uses_the_python_command_of_the_platform(platform, typed, tmp_path, monkeypatch):
    def missing(name):
        raise doctor.importlib.metadata.PackageNotFoundError(name)

    (tmp_path / "lab.py").touch()
    monkeypatch.setattr(doctor.importlib.metadata, "version", missing)
    monkeypatch.setattr(sys, "prefix", str(tmp_path / ".venv"))
    monkeypatch.setattr(machine, "sys", argparse.Namespace(platform=platform))
    assert doctor.pytorch().says.endswith(f": {typed} install torch")
    assert f"`{typed}`" in doctor.packages(["numpy"]).todo


@pytest.mark.parametrize(
    ("kernel", "page", "level"),
    [("7.7.1", "3.0.15", "bad"), ("8.1.7", "1.1.11", "bad"), ("7.8.5", "1.1.11", "ok"), ("8.1.7", "3.0.15", "ok")],
)
def test_widget_packages_must_be_of_one_generation(monkeypatch, kernel, page, level):
    monkeypatch.setattr(doctor.importlib.metadata, "version", {"ipywidgets": kernel, "jupyterlab_widgets": page}.get)
    monkeypatch.delenv("COLAB_RELEASE_TAG", raising=False)
    assert doctor.widgets().level == level
    assert f"ipywidgets {kernel} and jupyterlab_widgets {page}" in doctor.widgets().says
