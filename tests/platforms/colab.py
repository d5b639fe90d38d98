"""Install ringlab beside Colab's package versions, check that none changes, and run lessons there.

    .venv/bin/python tests/platforms/colab.py           the core lessons
    .venv/bin/python tests/platforms/colab.py all       all lessons and the explorer
    .venv/bin/python tests/platforms/colab.py 03 13     these lessons

Each lesson runs under nbval, alone in an empty folder. The kernel is plain ipykernel, not Google's subclass of it.
The first run needs micromamba, to put Python 3.13 in ~/.cache/ringlab/python3.13.
"""

import argparse
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from common import ROOT, UV, cached_python

from ringlab.classroom.lessons.core_path import is_core

PINS = Path(__file__).with_name("colab-pins.txt")
DROPPED = ("CI", "PYTHONPATH", "PYTHONDONTWRITEBYTECODE")  # CI=1 would demand PyTorch, which is not installed here
ENVIRONMENT = {name: value for name, value in os.environ.items() if name not in DROPPED}


def installed(python):
    listed = subprocess.check_output([*UV, "pip", "list", "--python", python, "--format", "json"])
    return {package["name"]: package["version"] for package in json.loads(listed)}


def install(folder, constraints):
    """Build the environment, and add ringlab with pip as a learner would. Returns its Python and what pip changed."""
    python = folder / "venv/bin/python"
    subprocess.run([*UV, "venv", "--clear", "--python", cached_python("3.13"), folder / "venv"], check=True)
    subprocess.run([*UV, "pip", "install", "--python", python, "-r", PINS, "-c", constraints], check=True)
    subprocess.run([*UV, "build", "--out-dir", folder], cwd=ROOT, check=True)
    before = installed(python)
    pip = [python, "-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check"]
    subprocess.run([*pip, max(folder.glob("ringlab-*.whl"))], env=ENVIRONMENT, check=True)
    after = installed(python)
    print("added:", ", ".join(sorted(after.keys() - before.keys())), flush=True)
    return python, [f"{name} {old} -> {after.get(name)}" for name, old in before.items() if after.get(name) != old]


def passes(python, lesson):
    options = ["-q", "--disable-warnings", "--nbval", "-p", "ringlab.classroom.lab.outputs"]
    nbval = [python, "-m", "pytest", *options, lesson.name]
    with tempfile.TemporaryDirectory() as folder:
        (packaged,) = python.parents[1].glob(f"lib/*/site-packages/ringlab/classroom/lessons/notebooks/{lesson.name}")
        shutil.copy(packaged, folder)
        done = subprocess.run(nbval, cwd=folder, env=ENVIRONMENT, capture_output=True, text=True)
    report = done.stdout + done.stderr if done.returncode else done.stdout.splitlines()[-1]
    print(f"{lesson.name}: {report}", flush=True)
    return done.returncode == 0


def chosen(names):
    lessons = sorted((ROOT / "notebooks").glob("*.ipynb"))
    if not names:
        return [lesson for lesson in lessons if is_core(lesson.name)]
    by_number = {lesson.stem.partition("_")[0]: lesson for lesson in lessons}
    if names == ["all"]:
        return lessons
    return [by_number.get(name) or sys.exit(f"There is no lesson {name}.") for name in names]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("lessons", nargs="*", help='lesson numbers, or "all"')
    parser.add_argument("--constraints", default=PINS, metavar="FILE", help="Colab's full list, for the other packages")
    parser.add_argument("--keep", metavar="FOLDER", help="keep the environment here")
    parser.add_argument("--jobs", type=int, default=2, help="lessons at a time (default: 2)")
    options = parser.parse_args()
    lessons = chosen(options.lessons)
    with contextlib.nullcontext(options.keep) if options.keep else tempfile.TemporaryDirectory() as name:
        python, changed = install(Path(name).resolve(), options.constraints)
        print("changed:", ", ".join(changed) or "nothing", flush=True)
        with ThreadPoolExecutor(options.jobs) as pool:
            results = list(pool.map(lambda lesson: passes(python, lesson), lessons))
    return int(bool(changed) or not all(results))


if __name__ == "__main__":
    sys.exit(main())
