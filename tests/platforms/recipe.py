"""Follow docs/adapting.md with the Python that runs this file, and compare each output.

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

PAGE = (ROOT / "docs" / "adapting.md").read_text(encoding="utf-8")
RECIPE = PAGE.partition("\n##")[0]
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


def hand_in(student, rounds):
    notebook = nbformat.read(MASTER, as_version=4)
    for cell in notebook.cells:
        assert not cell.get("outputs")
        if cell.source.startswith("def my_ring("):
            cell.source = RING + cell.source.splitlines()[-1]
        elif cell.source.startswith("def rounds("):
            cell.source = cell.source.replace("None", rounds)
    notebook.cells.append(nbformat.v4.new_code_cell("p = 5\nprint(rounds(p))"))  # the deleted section had p = 5
    Path("submissions").mkdir(exist_ok=True)
    nbformat.write(notebook, f"submissions/{student}.ipynb")


def main():
    copy, execute, check, clear, grade = re.findall(r"```console\n(.*?)```", RECIPE, re.S)
    os.environ["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), os.environ["PATH"]])
    os.environ["JUPYTER_PREFER_ENV_PATH"] = "1"
    os.environ["RINGLAB_LESSONS"] = os.getcwd()  # all three as in the lab's terminal
    subprocess.run([sys.executable, "-m", "ringlab", "new-copy"], check=True, stdout=subprocess.DEVNULL)
    Path(follow(copy).strip()).rename(MASTER)
    edit(*re.findall(r"```python\n(.*?)```", RECIPE, re.S))
    follow(execute)
    follow(check)
    shutil.copy("checked.ipynb", MASTER)  # as if the teacher had run it while editing
    follow(clear)
    hand_in("ada", "2 * (p - 1)")
    hand_in("bob", "p - 1")
    follow(grade)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, contextlib.chdir(folder):
        main()
