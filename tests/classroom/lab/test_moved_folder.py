"""After a move, a rename or a copy, lab.py makes .venv belong to the new folder, without a network.

The real lab.py and the real pip set up a tiny project, whose commands print the environment that they run in.
"""

import io
import os
import runpy
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from ringlab.classroom.lab import doctor

ROOT = Path(__file__).parents[3]
LAB = runpy.run_path(str(ROOT / "lab.py"))
PROGRAM = "import sys\ndef main():\n    print(sys.prefix)\n"
BACKEND = """
import os, shutil
def build_editable(directory, config_settings=None, metadata_directory=None):
    return os.path.basename(shutil.copy("ringlab-1-py3-none-any.whl", directory))
"""
PYPROJECT = """[build-system]
requires = []
build-backend = "backend"
backend-path = ["."]

[project.optional-dependencies]
media = ["tool"]
"""


def wheel(folder, name, metadata="", scripts=()):
    info = f"{name}-1.dist-info"
    files = {
        f"{name}.py": PROGRAM,
        f"{info}/METADATA": f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n{metadata}",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        f"{info}/entry_points.txt": f"[console_scripts]\n{name} = {name}:main\n",
    }
    files |= {f"{name}-1.data/scripts/{script}": f"#!python\n{PROGRAM}main()\n" for script in scripts}
    files[f"{info}/RECORD"] = "".join(f"{path},,\n" for path in [*files, f"{info}/RECORD"])
    with zipfile.ZipFile(folder / f"{name}-1-py3-none-any.whl", "w") as archive:
        for path, text in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = 0o100755 << 16
            archive.writestr(entry, text)


def lab(folder, *words):
    environment = {key: value for key, value in os.environ.items() if not key.startswith("PIP_")}
    environment |= {"PIP_CONFIG_FILE": os.devnull, "PIP_NO_INDEX": "1"}
    command = [sys.executable, "lab.py", *words]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=300)


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    folder, wheels = tmp_path_factory.mktemp("original"), tmp_path_factory.mktemp("wheels")
    shutil.copy(ROOT / "lab.py", folder)
    for name, text in {"constraints.txt": "", "pyproject.toml": PYPROJECT, "backend.py": BACKEND}.items():
        (folder / name).write_text(text)
    wheel(folder, "ringlab", 'Provides-Extra: media\nRequires-Dist: tool; extra == "media"\n')
    wheel(wheels, "tool", scripts=["plain-script"])
    wheel(wheels, "setuptools")
    done = lab(folder, "--wheels", str(wheels), "install", "media")
    assert done.returncode == 0, done.stderr
    return folder


def scripts(folder):
    return {path.name: path.read_bytes() for path in (folder / ".venv/bin").iterdir() if not path.is_symlink()}


def assert_belongs_to(folder):
    lines = [".venv/bin/tool", ".venv/bin/plain-script", ".venv/bin/ringlab", ". .venv/bin/activate && tool"]
    for line in lines:
        assert subprocess.check_output(["bash", "-c", line], cwd=folder, text=True) == f"{folder / '.venv'}\n"
    assert str(folder) in subprocess.check_output([folder / ".venv/bin/pip", "--version"], text=True)


@pytest.mark.posix
@pytest.mark.slow
def test_a_copy_gets_its_own_commands_and_keeps_them_through_further_moves(original, tmp_path):
    before = scripts(original)
    folder = shutil.copytree(original, tmp_path / "copy", symlinks=True)
    for name in ("Zoë's lab (2)", "x" * 130, "plain"):
        folder = folder.rename(tmp_path / name)
        done = lab(folder, "doctor")
        assert done.returncode == 0, done.stderr
        assert_belongs_to(folder)
    assert scripts(folder) == {name: text.replace(bytes(original), bytes(folder)) for name, text in before.items()}
    assert scripts(original) == before
    assert lab(folder, "doctor").stdout == ""


@pytest.mark.posix
@pytest.mark.slow
def test_the_doctor_objects_until_the_commands_are_repaired(original, tmp_path, monkeypatch):
    """The stamp already names this folder, as version 0.8 leaves it after a move."""
    folder = shutil.copytree(original, tmp_path / "copy", symlinks=True)
    stamp = folder / ".venv/ringlab.json"
    stamp.write_text(stamp.read_text().replace(str(original), str(folder)))

    def is_ready(prefix, program):
        monkeypatch.setattr(sys, "prefix", str(prefix / ".venv"))
        monkeypatch.setattr(sys, "argv", [str(program)])
        return {one.name: one.level for one in doctor.examine(self_test=False)}["commands"] == "ok"

    assert is_ready(original, "-m")
    assert not is_ready(folder, "-m")
    assert not is_ready(original, folder / ".venv/bin/ringlab")
    assert lab(folder, "doctor").returncode == 0
    assert is_ready(folder, folder / ".venv/bin/ringlab")
    assert_belongs_to(folder)


@pytest.mark.posix
@pytest.mark.slow
def test_a_move_that_needs_new_packages_says_so_and_changes_nothing(original, tmp_path):
    folder = shutil.copytree(original, tmp_path / "copy", symlinks=True)
    (folder / "constraints.txt").write_text("tool==2\n")
    done = lab(folder, "doctor")
    assert done.returncode == 1 and "--wheels DIR" in done.stderr
    assert scripts(folder) == scripts(original)


@pytest.mark.parametrize("old", [r"C:\lab", r"C:\Users\Zoë\my lab", r"\\server\lab"])
def test_a_windows_launcher_is_given_the_new_python(old):
    launcher = b"MZ\x90\x00 machine code with #!, \n and PK in it \x00"
    with zipfile.ZipFile(program := io.BytesIO(), "w") as archive:
        archive.writestr("__main__.py", PROGRAM)
    quote = '"' if " " in old else ""
    command = launcher + rf"#!{quote}{old}\.venv\Scripts\python.exe{quote}".encode() + b"\r\n" + program.getvalue()
    new = os.path.join(r"D:\new lab\.venv\Scripts", "python.exe")
    moved = LAB["with_python_from"](os.path.dirname(new), command)
    assert moved == launcher + f'#!"{new}"\r\n'.encode() + program.getvalue()


@pytest.mark.parametrize("head", [b"#!/usr/bin/env python3\n", b"#!/bin/sh\nexec python\n", b"\x7fELF", b"MZ", b""])
def test_other_programs_are_left_alone(head):
    assert LAB["find_python"](head)[1] is None
