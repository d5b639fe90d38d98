"""A learner's file that hides a module which the lab needs is told in one sentence, however the lab is started."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from ringlab.utils import shadowed_modules

ROOT = Path(__file__).resolve().parents[2]


def python(folder, *arguments):
    """What a fresh Python says in that folder."""
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=60)


@pytest.mark.parametrize("name", ["json", "signal", "html", "numpy"])
def test_a_file_that_hides_a_needed_module_is_named_at_once(tmp_path, name):
    (tmp_path / f"{name}.py").write_text("", encoding="utf-8")
    (tmp_path / "main.py").write_text("import ringlab", encoding="utf-8")
    whose = "the library" if name == "numpy" else "Python's own module"
    said = f"your file {tmp_path / name}.py hides {whose} {name!r}\nrename {name}.py, and restart the kernel\n"
    assert python(tmp_path, "main.py").stderr.endswith(f"HiddenModule: {said}")
    done = python(tmp_path, "-m", "ringlab", "run")
    assert (done.returncode, done.stdout, done.stderr) == (1, "", said)


def test_a_file_that_hides_what_nobody_needs_does_no_harm(tmp_path):
    for name in ("trace", "test", "time"):
        (tmp_path / f"{name}.py").write_text("", encoding="utf-8")
    assert python(tmp_path, "-c", "import ringlab as rl; print(len(rl.ALGORITHMS) > 3)").stdout == "True\n"


NEEDS = """
import sys
at_start = set(sys.modules)
import ringlab as rl

def loaded(comm):
    import sys
    return [*sys.modules]

names = rl.launch(loaded, ranks=1)[0] + rl.launch(loaded, ranks=1, wire="virtual")[0] + [*sys.modules]
print(*{name.partition(".")[0] for name in names} - at_start)
"""


def test_all_that_a_run_needs_is_known(tmp_path):
    (tmp_path / "my_program.py").write_text(NEEDS, encoding="utf-8")
    done = python(tmp_path, "my_program.py")
    hidden = set(done.stdout.split()) & sys.stdlib_module_names - set(sys.builtin_module_names)
    frozen = {"runpy", "__future__", "faulthandler", "gc", "io", "_thread"}  # found before any file
    hidden -= {"compression", "grp"}  # shutil and pathlib do without them
    assert {name for name in hidden - frozen if not name.startswith("_")} <= shadowed_modules.NEEDED, done.stderr
