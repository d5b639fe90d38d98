"""`ringlab export --colab`: notebooks that install from the teacher's address, and are graded like any other."""

import ast
import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import types
import venv
from importlib import metadata
from pathlib import Path

import nbformat
import pytest
from bank import submissions
from bank.handed_in import lessons, rows
from jupyter_client import KernelManager
from jupyter_client.kernelspec import KernelSpecManager
from made_notebooks import code, text, written
from nbclient import NotebookClient
from packaging.version import Version

from ringlab.__main__ import main
from ringlab.classroom.grading import editions
from ringlab.classroom.lessons.copies import ROOT
from ringlab.classroom.parsing import submission
from ringlab.classroom.parsing.encoded_answers import readable
from ringlab.classroom.records import ledger
from ringlab.classroom.site import addresses, colab

REPOSITORY = "https://github.com/teacher/course"
GIT = f"git+{REPOSITORY}.git"
OPEN = "https://colab.research.google.com/github/teacher/course/blob"
WHEEL = "ringlab-0.2.0-py3-none-any.whl"
RING = "03_the_ring_step_by_step.ipynb"

# ---- addresses -------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("address", "branch", "requirement", "folder"),
    [
        (REPOSITORY, "", GIT, "HEAD"),
        (f" {REPOSITORY}.git/\n", "", GIT, "HEAD"),
        (f"{REPOSITORY}?tab=readme-ov-file#example", "", GIT, "HEAD"),
        ("www.github.com/teacher/course", "v1.0", f"{GIT}@v1.0", "v1.0"),
        ("git@github.com:teacher/course.git", "", GIT, "HEAD"),
        ("ssh://git@ssh.github.com:443/teacher/course", "", GIT, "HEAD"),
        ("git+ssh://git@github.com/teacher/course.git@fall", "", f"{GIT}@fall", "fall"),
        (f"{REPOSITORY}/tree/fall/", "", f"{GIT}@fall", "fall"),
        (f"{REPOSITORY}/tree/fall/labs/week%203", "", f"{GIT}@fall#subdirectory=labs/week 3", "fall/labs/week%203"),
        (f"{REPOSITORY}/tree/term/2/lab", "term/2", f"{GIT}@term/2#subdirectory=lab", "term%2F2/lab"),
        (f"{REPOSITORY}/tree/term%2F2", "", f"{GIT}@term/2", "term%2F2"),
        (f"{GIT}@term/2#egg=ringlab&subdirectory=c++", "", f"{GIT}@term/2#subdirectory=c++", "term%2F2/c%2B%2B"),
        ("git@git.example.org:a/b.git", "fall", "git+https://git.example.org/a/b.git@fall", None),
        (f"https://example.org/my files/{WHEEL}?dl=1", "", f"https://example.org/my%20files/{WHEEL}?dl=1", None),
        (f"{REPOSITORY}/blob/main/{WHEEL}", "", f"{REPOSITORY}/raw/main/{WHEEL}", None),
        (f"{REPOSITORY}/releases/download/v1/{WHEEL}", "", f"{REPOSITORY}/releases/download/v1/{WHEEL}", None),
    ],
)
def test_an_address_becomes_a_url_for_pip_and_a_link_for_colab(address, branch, requirement, folder):
    source = addresses.source(address, branch)
    assert source.requirement == requirement
    assert (source.project and source.project.link(RING)) == (folder and f"{OPEN}/{folder}/{RING}")


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (["ringlab"], "not an address that Colab can download from"),
        ([""], "not an address that Colab can download from"),
        ([f"dist/{WHEEL}"], "not an address that Colab can download from"),
        ([rf"C:\course\{WHEEL}"], "not an address that Colab can download from"),
        ([f"{REPOSITORY}\nprint(1)"], "an address is one line"),
        ([REPOSITORY + "x" * 10**6], "at most 2,000"),
        (["https://[::1"], "cannot be read"),
        (["https://ann:secret@github.com/teacher/course"], "user name or token"),
        (["https://github.com/teacher"], "not a repository or folder on GitHub"),
        ([f"{REPOSITORY}; echo 'hi'"], "not a repository or folder on GitHub"),
        ([f"{REPOSITORY}/blob/main/README.md"], "not a repository or folder on GitHub"),
        ([f"{REPOSITORY}/tree/main/notebooks"], "the folder that has pyproject.toml"),
        ([f"{REPOSITORY}/tree/main/Q&A"], "rename the folder"),
        ([f"{REPOSITORY}/tree/main", "--branch", "fall"], "names branch 'main', but --branch names 'fall'"),
        ([REPOSITORY, "--branch", "two words"], "cannot install from a branch"),
        (["https://drive.example.org/file/d/1/view"], "neither a Git repository nor a wheel"),
        (["https://example.org/ringlab.whl"], "not the file name of a ringlab wheel"),
        ([f"https://example.org/{WHEEL}", "--branch", "main"], "this is a wheel"),
        ([REPOSITORY, "--published", "https://example.org/a/b"], "not a repository or folder on GitHub"),
        ([REPOSITORY, "-o", "one.ipynb"], "-o names a folder"),
    ],
)
def test_what_cannot_work_is_refused_before_anything_is_written(words, said, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(["export", "--colab", *words]) == 1
    error = capsys.readouterr().err
    assert said in error and "secret" not in error
    assert not list(tmp_path.iterdir())


# ---- the set-up cell -------------------------------------------------------------------------------------------------


@pytest.fixture
def set_up(monkeypatch):
    """Runs the set-up cell with a stand-in for pip, and gives the commands that it started."""
    monkeypatch.setenv("RINGLAB_PROGRESS_DIR", "an earlier choice")

    def run(requirement=GIT, folder="", status=0):
        commands = []

        def pip(command, **options):
            assert not options.get("shell")
            commands.append(command)
            return subprocess.CompletedProcess(command, status, "", "repository not found")

        source = colab.setup_code(addresses.Source(requirement))
        with monkeypatch.context() as patch:
            patch.setattr(subprocess, "run", pip)
            patch.delitem(sys.modules, "ringlab")
            exec(source.replace('progress_folder = ""', f"progress_folder = {folder!r}"), {})
        return commands

    return run


def test_the_address_reaches_pip_as_one_unchanged_argument(set_up):
    odd = f"""{GIT}@it's#subdirectory=a "b" $(c) `d` {{e}} |f\\n\nü"""
    assert set_up(odd) == [[sys.executable, "-m", "pip", "install", "--quiet", "--no-input", odd]]
    assert "RINGLAB_PROGRESS_DIR" not in os.environ


def test_a_failed_installation_stops_with_pips_message(set_up, capsys):
    with pytest.raises(RuntimeError, match="could not be installed"):
        set_up(status=1)
    assert "repository not found" in capsys.readouterr().out


@pytest.mark.posix
def test_a_declined_drive_leaves_the_lesson_usable(set_up, monkeypatch, capsys):
    def mount(place):
        raise ValueError(f"mount of {place} declined")

    monkeypatch.setitem(sys.modules, "google.colab.drive", types.SimpleNamespace(mount=mount))
    set_up(folder="/content/drive/MyDrive/ringlab")
    assert "mount of /content/drive declined" in capsys.readouterr().out
    assert "RINGLAB_PROGRESS_DIR" not in os.environ


# ---- the notebooks ---------------------------------------------------------------------------------------------------


def saved_by_colab(book):
    """The notebook in the layout that Colab saves, and at worst: only Colab's own metadata is left, with new ids."""
    cells = []
    for number, cell in enumerate(json.loads(nbformat.writes(book))["cells"]):
        cell.pop("id")
        cell["metadata"] = {"id": f"Xy{number:010}", "colab": {"base_uri": "https://localhost:8080/"}}
        cells.append(cell)
    kept = {"colab": {"provenance": []}, "kernelspec": {"name": "python3", "display_name": "Python 3"}}
    return json.dumps({"nbformat": 4, "nbformat_minor": 0, "metadata": kept, "cells": cells}, indent=2)


@pytest.mark.slow
def test_every_lesson_is_folded_linked_free_of_answers_and_known_to_the_grader(tmp_path):
    folder = tmp_path / "for students"
    assert main(["export", "--colab", REPOSITORY, "--branch", "fall", "-o", str(folder)]) == 0
    links = set(re.findall(r"\]\((\S+?)\)", (folder / "README.md").read_text(encoding="utf-8")))
    for path in sorted((ROOT / "notebooks").glob("*.ipynb")):
        book, master = nbformat.read(folder / path.name, 4), nbformat.read(path, 4)
        nbformat.validate(book)
        assert repr(GIT + "@fall") in book.cells[1].source
        for cell, original in zip(book.cells[2:], master.cells, strict=True):
            if cell.cell_type == "markdown":
                assert not re.findall(r"\]\([\w./]+\.(?:ipynb|md)[#)]", cell.source)
                links.update(re.findall(r"\]\((https://colab\S+?)\)", cell.source))
                continue
            folded = {"question", "answer"} & set(cell.metadata.get("tags", ()))
            assert not folded or (cell.metadata.cellView == "form" and cell.source.startswith("# @title "))
            code = readable(cell.source.replace("# @title ", "# "))
            assert code.replace('"', "'") == original.source.replace('"', "'") and not cell.outputs
        if path.stem != "explorer":
            (tmp_path / "Untitled0.ipynb").write_text(saved_by_colab(book), encoding="utf-8")
            found = editions.recognize(submission.read(tmp_path / "Untitled0.ipynb")[0], lessons())
            assert (found.name, found.release) == (path.stem, "")
    assert links == {f"{OPEN}/fall/for%20students/{path.name}" for path in folder.glob("*.ipynb")}


def test_a_link_to_a_solution_opens_its_heading_on_github(tmp_path):
    own = written(tmp_path / "own.ipynb", text("See [the solution](solutions.md#my_ring)."))
    linked = f"[the solution]({REPOSITORY}/blob/HEAD/notebooks/solutions.md#my_ring)"
    for address, link in (REPOSITORY, linked), (f"https://example.org/{WHEEL}", "the solution"):
        assert main(["export", str(own), "--colab", address, "-o", str(tmp_path / "out")]) == 0
        assert nbformat.read(tmp_path / "out" / "own.ipynb", 4).cells[2].source == f"See {link}."


def test_with_a_wheel_links_need_the_published_folder(tmp_path, capsys):
    cells = text(f"See [the ring]({RING}#why), not `f[0](x)` or $[a](b)$."), code("x = 1", "1\n")
    words = ["export", str(written(tmp_path / "own.ipynb", *cells)), "-o", str(tmp_path / "out")]
    words += ["--colab", f"https://example.org/{WHEEL}"]
    for more, link in ([], "the ring"), (["--published", f"{REPOSITORY}/tree/a/b"], f"[the ring]({OPEN}/a/b/{RING})"):
        assert main([*words, *more]) == 0
        assert ("plain text" in capsys.readouterr().out) == (not more)
        book = nbformat.read(tmp_path / "out" / "own.ipynb", 4)
        assert book.cells[2].source == f"See {link}, not `f[0](x)` or $[a](b)$."


def test_links_follow_the_folders_place_in_the_clone(tmp_path):
    assert colab.place_in_project(ROOT / "editions" / "colab") == "editions/colab"
    assert colab.place_in_project(tmp_path / "elsewhere") == "elsewhere"


def test_other_notebooks_are_not_overwritten(tmp_path, capsys):
    before = written(tmp_path / RING, text("my work")).read_bytes()
    assert main(["export", "03", "--colab", REPOSITORY, "-o", str(tmp_path)]) == 1
    assert "would be overwritten" in capsys.readouterr().err
    assert (tmp_path / RING).read_bytes() == before


def test_an_edited_notebook_is_not_overwritten(tmp_path):
    words = ["export", "03", "--colab", REPOSITORY, "-o", str(tmp_path)]
    assert main(words) == main([*words, "--branch", "fall"]) == 0
    book = nbformat.read(tmp_path / RING, 4)
    book.cells.append(text("Hand this in by Friday."))
    nbformat.write(book, tmp_path / RING)
    assert main(words) == 1
    assert nbformat.read(tmp_path / RING, 4) == book


# ---- from the teacher's repository to the grade ----------------------------------------------------------------------


def teachers_repository(folder, branch, subfolder):
    """A local repository with this project in it, and the environment in which Git takes it for REPOSITORY."""
    for name in ("ringlab", "notebooks"):
        shutil.copytree(ROOT / name, folder / subfolder / name, ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "_ringlab_pytest.py"):
        shutil.copy(ROOT / name, folder / subfolder)
    git = ["git", "-C", str(folder), "-c", "user.name=test", "-c", "user.email=test@example.org"]
    for words in (["init", "-qb", branch], ["add", "."], ["commit", "--no-gpg-sign", "-qm", "Add the course"]):
        subprocess.run([*git, *words], check=True)
    return {
        "GIT_ALLOW_PROTOCOL": "file",
        "GIT_CONFIG_COUNT": "1",
        "GIT_CONFIG_KEY_0": f"url.{folder.as_uri()}.insteadOf",
        "GIT_CONFIG_VALUE_0": f"{REPOSITORY}.git",
    }


def runtime(folder):
    """A kernel in a new environment that can import ringlab's dependencies, but not ringlab."""
    venv.create(folder, symlinks=True)
    packages = Path(sysconfig.get_path("purelib", "venv", {"base": str(folder)}))
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    spec = {"argv": [str(folder / "bin" / "python"), "-m", "ipykernel_launcher", "-f", "{connection_file}"]}
    (folder / "kernels" / "runtime").mkdir(parents=True)
    (folder / "kernels" / "runtime" / "kernel.json").write_text(json.dumps(spec))
    return KernelManager(
        kernel_name="runtime", kernel_spec_manager=KernelSpecManager(kernel_dirs=[f"{folder}/kernels"])
    )


@pytest.mark.slow
@pytest.mark.linux
def test_an_exported_lesson_installs_runs_keeps_progress_and_is_graded(tmp_path):
    subfolder, progress, handed_in = "Ann's $labs (1)", tmp_path / "My Drive" / "ringlab", tmp_path / "handed in"
    env = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"} | {"PIP_COMPILE": "0"}
    env |= teachers_repository(tmp_path / "repository", "term/2", subfolder)
    if any(Version(one.version) >= Version("77") for one in metadata.distributions(name="setuptools")):
        env |= {"PIP_NO_INDEX": "1", "PIP_NO_BUILD_ISOLATION": "0"}  # pip reads this 0 as "do not isolate"
    address = f"{REPOSITORY}/tree/term/2/{subfolder}"
    assert main(["export", "03", "--colab", address, "--branch", "term/2", "-o", str(tmp_path / "colab")]) == 0
    book = nbformat.read(tmp_path / "colab" / RING, 4)
    handed_in.mkdir()
    (handed_in / "untouched.ipynb").write_text(saved_by_colab(book), encoding="utf-8")

    setup = book.cells[1]
    setup.source = setup.source.replace('progress_folder = ""', f"progress_folder = {str(progress)!r}")
    (stub,) = [cell for cell in book.cells if cell.cell_type == "code" and "def my_ring(" in cell.source]
    rest = [ast.unparse(node) for node in ast.parse(stub.source).body if getattr(node, "name", "") != "my_ring"]
    stub.source = "\n".join([submissions.RING, *rest])
    book.cells.append(nbformat.v4.new_code_cell("print(rl.__file__)"))
    client = NotebookClient(book, km=runtime(tmp_path / "runtime"), timeout=300)
    client.execute(env=env, cwd=str(tmp_path / "colab"), cleanup_kc=True)
    assert book.cells.pop().outputs[0].text.startswith(str(tmp_path / "runtime"))
    assert ledger.read(progress / ledger.FILE)["exercises"]["my_ring"] is True
    assert not (tmp_path / "colab" / ledger.FILE).exists()

    nbformat.write(book, handed_in / "jupyter.ipynb")
    (handed_in / f"Copy_of_{RING}").write_text(saved_by_colab(book), encoding="utf-8")
    table = tmp_path / "grades.csv"
    assert main(["grade", str(handed_in), "--lesson", "03", "--exercise", "my_ring", "--csv", str(table)]) == 0
    passed = {Path(row["file"]).name: row["verdict"] == "PASSED" for row in rows(table)}
    assert passed == {"jupyter.ipynb": True, f"Copy_of_{RING}": True, "untouched.ipynb": False}
