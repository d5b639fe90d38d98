"""What the platform checks in this folder share."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMMANDS = Path(__file__).resolve().with_name("commands.py")
UV = [sys.executable, "-m", "uv", "--quiet"]
CHANNEL = ["--override-channels", "-c", "conda-forge"]
TOOL_MISSING = 77  # an exit code that tests/run.py reports as "left out", except in CI
NOT_APPLICABLE = 78  # "left out" in CI too


def require(*programs):
    if missing := [program for program in programs if not shutil.which(program)]:
        print(f"This check needs {' and '.join(missing)}; see docs/validation.md.")
        sys.exit(TOOL_MISSING)


def cached_python(version):
    """Return conda-forge's build of a Python, such as "3.15". The first call installs it."""
    prefix = Path.home() / f".cache/ringlab/python{version}"
    if not (prefix / "bin/python3").exists():
        require("micromamba")
        subprocess.run(["micromamba", "create", "-qy", "-p", prefix, *CHANNEL, f"python={version}"], check=True)
    return prefix / "bin/python3"


def newest_python_version():
    require("micromamba")
    found = json.loads(subprocess.check_output(["micromamba", "search", "--json", *CHANNEL, "python>=3.15"]))
    versions = [package["version"] for package in found["result"]["pkgs"]]
    released = [version for version in versions if re.fullmatch(r"[\d.]+", version)]
    return max(released, key=lambda version: list(map(int, version.split("."))))


def copy_checkout(clone):
    for name in subprocess.check_output(["git", "ls-files"], cwd=ROOT, text=True).splitlines():
        (clone / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, clone / name)


def lessons(*arguments):
    """Python's arguments to run lessons under nbval, from lesson numbers (none: all) and options for pytest."""
    options = [word for word in arguments if word.startswith("-")]
    paths = []
    for number in (word for word in arguments if word not in options):
        found = [f"notebooks/{path.name}" for path in ROOT.glob(f"notebooks/{number}_*.ipynb")]
        paths += found or sys.exit(f"There is no lesson {number}.")
    return ["-m", "pytest", "-q", "--nbval", *options, *(paths or ["notebooks"])]


def readme_example():
    return "".join(re.findall(r"```python\n(.*?)```", (ROOT / "README.md").read_text(encoding="utf-8"), re.S))
