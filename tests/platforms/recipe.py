"""Follow docs/homework.md with the Python that runs this file, and compare each output.

The commands, the exercise and the outputs come from the page. This file does only what a person does in JupyterLab.
"""

import contextlib
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import nbformat
from commands import RING, TIMEOUT
from common import ROOT

PAGE = (ROOT / "docs" / "homework.md").read_text(encoding="utf-8")
RECIPE = PAGE.partition("\n### On Moodle")[0]  # a notebook, graded from folders
MASTER = "homework.ipynb"


def run(command):
    program, *arguments = shlex.split(command)
    words = [shutil.which(program), *arguments]
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=TIMEOUT)
    print(f"$ {command}\n{done.stdout}", flush=True)
    return done


def follow(block):
    """Run the command of a console block. It must print the lines below it, in which "…" stands for any text."""
    command, *shown = block.removeprefix("$ ").splitlines()
    done = run(command)
    assert done.returncode == 0
    pattern = re.escape("\n".join(shown)).replace("…", ".*")
    assert re.search(rf"(?m)^{pattern}\s*\Z", done.stdout), f"the page shows:\n{block}"
    return done.stdout


def edit(stub, test):
    notebook = nbformat.read(MASTER, as_version=4)
    cells = notebook.cells
    sections = [place for place, cell in enumerate(cells) if cell.source.startswith("## ")]
    start = next(place for place in sections if cells[place].source.startswith("## Why it works"))
    del cells[start : sections[sections.index(start) + 1]]
    place = next(place for place, cell in enumerate(cells) if cell.source.startswith("def contributors("))
    new = nbformat.v4.new_code_cell
    cells[place : place + 1] = new(stub), new(test, metadata={"tags": ["raises-exception"]})
    nbformat.write(notebook, MASTER)


def solve(path, rounds, source=MASTER):
    notebook = nbformat.read(source, as_version=4)
    for cell in notebook.cells:
        if cell.source.startswith("def my_ring("):
            cell.source = RING + cell.source.splitlines()[-1]
        elif cell.source.startswith("def rounds("):
            cell.source = cell.source.replace("None", rounds)
    notebook.cells.append(nbformat.v4.new_code_cell("p = 5\nprint(rounds(p))"))  # the deleted section had p = 5
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    nbformat.write(notebook, path)


def run_all_cells(path, *options):
    assert run(f"jupyter nbconvert --to notebook --execute --inplace {path} {' '.join(options)}").returncode == 0


def a_test_that_needs_a_deleted_cell_is_caught(check, stub):
    master = nbformat.read(MASTER, as_version=4)
    cells = [stub, "assert rounds(RANKS) == 6"]
    nbformat.write(nbformat.v4.new_notebook(cells=list(map(nbformat.v4.new_code_cell, cells))), MASTER)
    done = run(check.removeprefix("$ ").splitlines()[0])
    assert done.returncode == 1 and "RANKS" in done.stdout
    nbformat.write(master, MASTER)


def main():
    copy, check, hand_out, grade = re.findall(r"```console\n(.*?)```", RECIPE, re.S)
    os.environ["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), os.environ["PATH"]])
    os.environ["JUPYTER_PREFER_ENV_PATH"] = "1"
    os.environ["RINGLAB_LESSONS"] = os.getcwd()  # all three as in the lab's terminal
    subprocess.run([sys.executable, "-m", "ringlab", "new-copy"], check=True, stdout=subprocess.DEVNULL)
    Path(follow(copy).strip()).rename(MASTER)
    stub, test = re.findall(r"```python\n(.*?)```", RECIPE, re.S)
    edit(stub, test)
    solve("solution.ipynb", "2 * (p - 1)")
    run_all_cells("solution.ipynb")
    follow(check)
    a_test_that_needs_a_deleted_cell_is_caught(check, stub)
    run_all_cells(MASTER)  # as if the teacher had run it while editing
    handout = follow(hand_out).strip()
    assert not any(cell.get("outputs") for cell in nbformat.read(handout, as_version=4).cells)
    solve("submissions/ada/homework.ipynb", "2 * (p - 1)", handout)
    Path("submissions/ada/notes.pdf").write_bytes(b"%PDF")
    solve("submissions/bob.ipynb", "p - 1", handout)
    if sys.platform != "linux":  # as the page says
        grade = grade.replace("\n", " --trusted\n", 1)
    follow(grade)
    assert "rounds(4) is wrong" in Path("feedback/bob.txt").read_text(encoding="utf-8")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, contextlib.chdir(folder):
        main()
