"""Install ringlab into a fresh environment and try it there.

    .venv/bin/python tests/platforms/installs.py wheel                   newest dependencies, no constraints
    .venv/bin/python tests/platforms/installs.py git                     the same, from a git URL of the last commit
    .venv/bin/python tests/platforms/installs.py lowest --run lessons    the lowest declared versions
    .venv/bin/python tests/platforms/installs.py pinned --python 3.14 --run commands lessons tests
    .venv/bin/python tests/platforms/installs.py wheel --python newest --run quick lessons tour

`pinned` is what lab.py installs. The others leave the checkout off the path, except for `tests`, `quick` and `tour`
(the tour in JupyterLab). `--python newest` fetches conda-forge's newest Python with micromamba, and `oldest` Colab's.
By default each tries the main commands, and `wheel` also follows the manual's recipe for adapting a lesson.
"""

import argparse
import contextlib
import os
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

from common import COMMANDS, ROOT, UV, cached_python, newest_python_version

PACKAGED_LESSONS = "from ringlab.classroom.lessons.copies import masters_folder; print(masters_folder())"
TESTS = {
    "tests": ["-m", "pytest", "-q"],
    "quick": ["tests/run.py", "--part", "quick"],
    "tour": ["tests/run.py", "-m", "browser", "-k", "tour", "tests/views/browser/test_lessons.py"],
}


def uv(*arguments):
    subprocess.run([*UV, *arguments], cwd=ROOT, check=True)


def check_pages(wheel: Path) -> None:
    """The wheel has the pages that the lessons link to, and not the capstone's code."""
    with zipfile.ZipFile(wheel) as archive:
        names = archive.namelist()
    assert {f"ringlab/classroom/lessons/notebooks/{page}.md" for page in ("claims", "solutions")} <= set(names)
    assert not [name for name in names if "capstone-solutions" in name]


def install(kind, version, folder, with_tests):
    """Return the Python of a new environment in `folder`."""
    if version == "oldest":
        version = cached_python("3.13")
    if version == "newest":
        version = cached_python(newest_python_version())
        print(f"Using {version}", flush=True)
    uv("venv", "--allow-existing", "--python", version, folder / "venv")
    python = folder / ("venv/Scripts/python.exe" if os.name == "nt" else "venv/bin/python")
    pip = ["pip", "install", "--python", python, "--reinstall-package", "ringlab"]
    extra = "[test,media]" if with_tests else ""
    if kind == "pinned":
        uv(*pip, "-c", "constraints.txt", "-e", f".{extra}")
    elif kind == "git":
        uv(*pip, f"ringlab{extra} @ git+{ROOT.as_uri()}")
    else:
        if kind == "lowest":
            uv(*pip, "--resolution", "lowest-direct", "-r", "pyproject.toml")
        uv("build", "--python", python, "--out-dir", folder)  # a source archive, then a wheel from that
        wheel = max(folder.glob("ringlab-*.whl"))
        check_pages(wheel)
        uv(*pip, f"{wheel}{extra}")
    return python


def run(what, python, folder):
    # CI=1 would demand PyTorch, which is optional and not installed here.
    dropped = ("CI", "PYTHONPATH", "PYTHONDONTWRITEBYTECODE")
    environment = {name: value for name, value in os.environ.items() if name not in dropped}
    if what in TESTS:
        return subprocess.call([python, *TESTS[what]], cwd=ROOT, env=environment)
    arguments = [COMMANDS]
    if what == "recipe":
        arguments = [COMMANDS.with_name("recipe.py")]
    if what == "lessons":
        lessons = subprocess.check_output([python, "-c", PACKAGED_LESSONS], cwd=folder, env=environment, text=True)
        arguments = ["-m", "pytest", "-q", "--nbval", lessons.strip()]
    return subprocess.call([python, *arguments], cwd=folder, env=environment)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kind", choices=["wheel", "git", "lowest", "pinned"])
    parser.add_argument("--python", default=sys.executable, help="a version for uv to find, or an interpreter's path")
    parser.add_argument("--run", nargs="*", choices=["commands", "recipe", "lessons", *TESTS])
    parser.add_argument("--keep", metavar="FOLDER", help="keep the environment here, and reuse it")
    options = parser.parse_args()
    if options.run is None:
        options.run = ["commands", "recipe"] if options.kind == "wheel" else ["commands"]
    with contextlib.nullcontext(options.keep) if options.keep else tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        python = install(options.kind, options.python, folder, any(what in TESTS for what in options.run))
        return max((abs(run(what, python, folder)) for what in options.run), default=0)


if __name__ == "__main__":
    sys.exit(main())
