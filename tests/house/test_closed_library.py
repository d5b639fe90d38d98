"""The library runs with every other file deleted, and the README's example loads nothing else."""

import json
import os
import re
import shutil
import subprocess
import sys

import pytest
from parts import FILES, ROOT, lines_in, part_of

README = re.search(r"```python\n(.*?)```", (ROOT.parent / "README.md").read_text(encoding="utf-8"), re.DOTALL)[1]
SHOWN = "\nassert 'svg' in rl.show(run)._repr_html_()\n"
LOADED = """
import json, sys
print(json.dumps({name: module.__file__ for name, module in sys.modules.items() if name.split(".")[0] == "ringlab"}))
"""
MORE = """
import os, signal

def receives_first(chunks, rank, send, recv):
    recv((rank - 1) % len(chunks))

def dies(chunks, rank, send, recv):
    if rank == 2:
        os.kill(os.getpid(), getattr(signal, "SIGKILL", signal.SIGTERM))
    return rl.ring_allreduce(chunks, rank, send, recv)

def mine(chunks, rank, send, recv):
    return rl.ring_allreduce(chunks, rank, send, recv)

def failure(algorithm, wire):
    try:
        rl.run(algorithm, wire=wire)
    except rl.verdicts.RinglabError as error:
        return error

assert rl.__file__.startswith(os.getcwd()), rl.__file__
for name in rl.ALGORITHMS:
    assert rl.run(name, wire="virtual").verdict is None, name
for wire in ("pipe", "pipe-blocking", "virtual"):
    assert rl.run(mine, wire=wire).outputs[3].tolist() == [1111] * 8
    deadlock = failure(receives_first, wire)
    assert isinstance(deadlock, rl.verdicts.Deadlock) and len(deadlock.waits) == 4, deadlock
killed = failure(dies, "pipe")
assert isinstance(killed, (rl.verdicts.RankKilled, rl.verdicts.RankExited)) and killed.rank == 2, killed
assert "svg" in rl.show(killed)._repr_html_() and "svg" in rl.show(failure(receives_first, "pipe"))._repr_html_()
run.trace.save("trace.json")
assert rl.load("trace.json").table(round=1) == run.trace.table(round=1)
for wire in ("shm", "mpi"):
    assert "cannot be loaded" in str(failure("ring", wire))
print("closed")
"""


def output_of(script, folder):
    environment = {**os.environ, "PYTHONPATH": str(folder), "PYTHONUTF8": "1"}
    command = [sys.executable, "-c", script]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, encoding="utf-8", timeout=120)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.slow
def test_the_library_runs_with_every_other_file_deleted(tmp_path):
    library = [path for name, path in FILES.items() if part_of(name) == "library"]
    stubs = [path.with_suffix(".pyi") for path in library if path.with_suffix(".pyi").exists()]
    for path in (*library, *stubs, *(ROOT / "views" / "built").glob("*.js")):
        copy = tmp_path / path.relative_to(ROOT.parent)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(path, copy)
    # An editable install has a finder that would supply a deleted subpackage from the checkout.
    (tmp_path / "sitecustomize.py").write_text(
        "import sys\nsys.meta_path[:] = [one for one in sys.meta_path if 'editable' not in repr(one)]\n"
    )
    output = output_of(README + SHOWN + MORE, tmp_path.resolve())
    assert "every rank holds the sum" in output and output.endswith("closed\n")


def test_the_readme_example_loads_only_the_library():
    loaded = json.loads(output_of(README + SHOWN + LOADED, ROOT.parent).splitlines()[-1])
    assert {part_of(name.removeprefix("ringlab").lstrip(".")) for name in loaded} == {"library"}


def test_the_readme_shows_what_its_example_prints():
    page = (ROOT.parent / "README.md").read_text(encoding="utf-8")
    assert output_of(README, ROOT.parent) == re.search(r"```text\n(.*?)```", page, re.DOTALL)[1]


def test_the_manual_states_the_size_of_the_library():
    page = "docs/architecture.md"
    stated = re.search(r"library of about ([\d,]+) lines", (ROOT.parent / page).read_text(encoding="utf-8"))[1]
    lines = sum(lines_in(path) for name, path in FILES.items() if part_of(name) == "library")
    assert int(stated.replace(",", "")) == pytest.approx(lines, rel=0.1)
