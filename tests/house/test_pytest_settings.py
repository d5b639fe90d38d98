"""The project's pytest settings, tried on a small suite of their own."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from sweeps import weekly

pytestmark = pytest.mark.slow
ROOT = Path(__file__).parents[2]
TIERS = """
import pytest
def test_fast(): pass
@pytest.mark.slow
def test_slow(): pass
@pytest.mark.night
def test_night(): pass
"""
GARBAGE = """
import gc, socket, warnings
import pytest

kept = []

class Cycle:
    def __init__(self):
        self.itself, self.socket = self, socket.socket()
    def __del__(self):
        warnings.warn("still running", ResourceWarning)

@pytest.fixture
def cycle():
    return Cycle()

@pytest.fixture(autouse=True)
def leave_garbage(cycle):
    gc.disable()
    yield
    Cycle()
    kept.append(Cycle())

def collect():
    kept.clear()
    gc.collect()

def test_first(): pass

def test_recording():
    with warnings.catch_warnings(record=True, action="always") as caught:
        collect()
    assert not caught

def test_recwarn(recwarn):
    collect()
    assert not recwarn

def test_counting():
    with pytest.warns(UserWarning) as caught:
        warnings.warn("expected")
        collect()
    assert len(caught) == 1

@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("again", range(2))
def test_errors(again):
    collect()

def test_own_garbage_still_warns():
    with pytest.warns(ResourceWarning):
        Cycle()
        collect()
"""


def run_pytest(folder, files, *arguments):
    plugins = ("tests/conftest.py", "tests/house/hidden_errors.py")
    for name in ("pyproject.toml", *plugins, *files):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if name in files:
            (folder / name).write_text(files[name])
        else:
            shutil.copy(ROOT / name, folder / name)
    command = [sys.executable, "-m", "pytest", "-q", *arguments]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "RINGLAB_TEST_SEED": ""}
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=300)


def test_a_named_file_has_its_slow_tests_and_a_named_folder_does_not(tmp_path):
    files = {"tests/a/test_a.py": TIERS, "tests/b/test_b.py": TIERS}
    done = run_pytest(tmp_path, files, "--collect-only", "tests/a/test_a.py", "tests/b")
    assert re.findall(r"(\w)\.py::test_(\w+)", done.stdout) == [("a", "fast"), ("a", "slow"), ("b", "fast")]


@pytest.mark.skipif(pytest.version_tuple < (9,), reason="pytest 8 only prints the stack")
@pytest.mark.parametrize("workers", [weekly("0"), "1"])
def test_a_stuck_test_ends_the_run_and_is_named(tmp_path, workers):
    files = {"tests/test_a.py": "import threading\ndef test_stuck(): threading.Event().wait()"}
    done = run_pytest(tmp_path, files, "-o", "faulthandler_timeout=3", "-n", workers, "--dist", "loadfile")
    assert done.returncode == 1
    assert done.stderr.count("test_stuck") == 1


def test_no_test_is_warned_of_the_garbage_of_another(tmp_path):
    done = run_pytest(tmp_path, {"tests/test_a.py": GARBAGE})
    assert done.returncode == 0 and "7 passed" in done.stdout, done.stdout
