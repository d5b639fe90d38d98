"""tests/run.py, which is `lab.py test`, tried on a small suite of its own."""

import os
import re
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import nbformat
import pytest
from sweeps import weekly

pytestmark = pytest.mark.slow
ROOT = Path(__file__).parents[2]
COPIED = (
    "pyproject.toml",
    "tests/run.py",
    "tests/conftest.py",
    "tests/house/hidden_errors.py",
    "tests/house/without_quick.py",
)
# Each test that reaches the end of its body writes its name into ran.txt.
HEADER = """
import importlib.util, os, pathlib, pytest
def ran():
    with open("ran.txt", "a") as file:
        print(os.environ["PYTEST_CURRENT_TEST"].split("/")[-1].removesuffix(" (call)"), file=file)
"""
FAILING = """
def fail_until_fixed():
    ran()
    assert pathlib.Path("fixed").exists()
def test_passes(): ran()
def test_fast(): fail_until_fixed()
@pytest.mark.slow
def test_slow(): fail_until_fixed()
@pytest.mark.browser
def test_browser(): fail_until_fixed()
"""
OPTIONAL = """
@pytest.fixture
def package(): return pytest.importorskip("optional")
def helper(): pytest.importorskip("optional")
INSTALLED = importlib.util.find_spec("optional") is not None

def test_plain(): ran()
class TestClass:
    def test_plain(self): ran()
def test_fixture(package): ran()
def test_helper(): helper(); ran()
def test_body(): pytest.importorskip("optional"); ran()
@pytest.mark.skipif(not INSTALLED, reason="needs the package")
def test_mark(): ran()
@pytest.mark.parametrize("case", ["a.py::b", "more"] if INSTALLED else ["a.py::b"])
def test_cases(case): ran()
@pytest.mark.slow
def test_slow(): ran()
"""


class Suite:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for name in COPIED:
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, folder / name)
        self.runner = runpy.run_path(str(folder / "tests/run.py"))
        for name in self.runner["ENGINE"] + self.runner["FIGURES"]:
            (folder / name).mkdir()

    def add(self, name: str, source: str) -> None:
        (self.folder / "tests/runs" / name).write_text(HEADER + source)

    def python(self, *arguments: str, **variables: str) -> tuple[str, list[str]]:
        """Return the output, and the tests that ran."""
        log = self.folder / "ran.txt"
        log.write_text("")
        environment = os.environ | {"PYTHONPATH": str(ROOT)}
        environment.pop("RINGLAB_TEST_SEED", None)
        environment.pop("PYTEST_XDIST_WORKER", None)
        command = [sys.executable, *arguments]
        done = subprocess.run(command, cwd=self.folder, env=environment | variables, capture_output=True, text=True)
        return done.stdout + done.stderr, log.read_text().splitlines()

    def test(self, *arguments: str, **variables: str) -> tuple[str, list[str]]:
        return self.python("tests/run.py", *arguments, **variables)


@pytest.fixture
def suite(tmp_path: Path) -> Suite:
    return Suite(tmp_path)


def test_failures_of_several_parts_are_named_at_once_and_rerun(suite):
    suite.add("test_a.py", FAILING)
    failing = [f"test_a.py::test_{name}" for name in ("fast", "slow", "browser")]
    output, _ = suite.test("--part", "unit", "browser")
    while_running = re.sub(r"(?s)= FAILURES =.*?\d failed", "", output)
    assert re.findall(r"(?m)^FAILED tests/runs/(\S+)$", while_running) == failing

    (suite.folder / "fixed").touch()
    assert suite.test("--full", "--lf")[1] == failing
    assert suite.test("--full", "--lf")[1] == []


@pytest.mark.parametrize("arguments", ["--part lessons", weekly("--nbval notebooks/mine.ipynb")])
def test_a_failed_cell_does_not_make_every_test_run_again(suite, arguments):
    suite.add("test_a.py", "def test_passes(): ran()")
    for name in ("tests/lessons/derived_answers.py", "tests/lessons/answers.toml", "notebooks/mine.ipynb"):
        (suite.folder / name).parent.mkdir(exist_ok=True)
        (suite.folder / name).touch()
    notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell("1 / 0")])
    nbformat.write(notebook, suite.folder / "notebooks/mine.ipynb")
    output, _ = suite.test(*arguments.split())
    assert "ZeroDivisionError" in output
    assert suite.test("--full", "--lf")[1] == []


def test_the_full_tier_runs_each_test_once_whichever_way_it_needs_a_package(suite):
    suite.add("test_a.py", OPTIONAL)
    suite.add("test_b.py", "pytest.importorskip('optional')\ndef test_import(): ran()")
    _, quick = suite.test("--part", "quick")
    (suite.folder / "optional.py").touch()
    _, rest = suite.python(*suite.runner["PYTEST"], *suite.runner["UNIT"])
    _, everything = suite.test("--part", "unit")  # it must not trust the report of an earlier run
    assert len(quick) == 3
    assert len(everything) == 10
    assert sorted(quick + rest) == sorted(everything)


def test_the_clean_copy_leaves_its_results_in_the_checkout(suite, tmp_path_factory, monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "tests/platforms")
    keep_results = runpy.run_path(str(ROOT / "tests/platforms/readme.py"))["keep_results"]
    monkeypatch.setitem(keep_results.__globals__, "ROOT", suite.folder)
    copy = Suite(tmp_path_factory.mktemp("copy"))
    keep_results(copy.folder)
    for each in (suite, copy):
        each.add("test_a.py", FAILING)
    copy.test("--part", "quick")
    assert suite.runner["QUICK_REPORT"].exists()
    assert suite.test("--full", "--lf")[1] == ["test_a.py::test_fast"]


def test_the_night_tier_shuffles_files_and_its_seed_repeats_the_order(suite):
    for count in range(2, 10):
        suite.add(f"test_{count}.py", f"@pytest.mark.parametrize('n', range({count}))\ndef test_it(n): ran()")
    in_order = [f"test_{count}.py::test_it[{n}]" for count in range(2, 10) for n in range(count)]
    output, first = suite.test("--night", "tests")
    (seed,) = set(re.findall(r"RINGLAB_TEST_SEED=(\d+)", output))
    _, repeated = suite.test("-n", "1", "--dist", "loadfile", RINGLAB_TEST_SEED=seed)
    assert repeated == first

    orders = [suite.test("--night", "tests", RINGLAB_TEST_SEED=seed)[1] for seed in ("1", "2")]
    assert orders[0] != orders[1]
    for order in orders:
        by_file = sorted(order, key=lambda name: name.partition("::")[0])
        assert by_file == in_order != order
