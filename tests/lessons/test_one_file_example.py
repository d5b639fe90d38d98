"""examples/ring_allreduce.py is lesson 03b's script, and runs by itself."""

import ast
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from lesson_definitions import definitions

ROOT = Path(__file__).parents[2]
EXAMPLE = ROOT / "examples" / "ring_allreduce.py"


def test_the_example_is_up_to_date():
    generated = runpy.run_path(str(ROOT / "tools" / "make_example.py"))["example"]()
    assert EXAMPLE.read_text(encoding="utf-8") == generated, "run tools/make_example.py"


@pytest.mark.slow
@pytest.mark.parametrize(("arguments", "ranks"), [([], 4), (["1", "3"], 1), (["3", "1000000"], 3)])
def test_it_sums_and_traces_without_ringlab_and_leaves_no_file(tmp_path, arguments, ranks):
    (tmp_path / "ringlab.py").write_text("raise ImportError")
    script = shutil.copy(EXAMPLE, tmp_path)
    before = set(tmp_path.rglob("*"))
    done = subprocess.run(
        [sys.executable, script, *arguments], cwd=tmp_path, capture_output=True, text=True, check=True
    )
    trace = [ast.literal_eval(line) for line in done.stdout.splitlines() if line.startswith("{")]
    assert [report["sent"] for report in trace] == [None, *(-k % ranks for k in range(2 * (ranks - 1)))]
    total = int("1" * ranks)
    assert trace[-1]["chunks"] == [[total * x for x in chunk] for chunk in trace[0]["chunks"]]
    assert set(tmp_path.rglob("*")) == before


@pytest.mark.slow
@pytest.mark.parametrize("source", ["example", "lesson"])
def test_it_runs_twice_in_one_ipython_session(tmp_path, source):
    text = EXAMPLE.read_text(encoding="utf-8") if source == "example" else definitions("03b").script()
    (tmp_path / "ring.py").write_text(text, encoding="utf-8")
    command = [sys.executable, "-m", "IPython", f"--ipython-dir={tmp_path}", "-c", "%run ring.py 2 4\n%run ring.py 3 6"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "P = 2, N = 4" in done.stdout and "P = 3, N = 6" in done.stdout
