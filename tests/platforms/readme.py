"""Run the README's test command as a new user would, in a clean copy with an empty home folder. Then save a PNG."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from common import ROOT, copy_checkout
from PIL import Image

DROPPED = ("CI", "PYTHONPATH", "PYTHONDONTWRITEBYTECODE")  # CI=1 would demand the optional packages
RESULTS = (".pytest_cache", "build/test-reports")  # for --lf, and for tests/house/without_quick.py


def keep_results(clone: Path) -> None:
    """Have the copy write its test results into this checkout."""
    for name in RESULTS:
        (ROOT / name).mkdir(parents=True, exist_ok=True)
        (clone / name).parent.mkdir(exist_ok=True)
        (clone / name).symlink_to(ROOT / name)


def main(python, folder):
    clone, home = folder / "clone", folder / "home"
    copy_checkout(clone)
    if os.access(ROOT, os.W_OK):
        keep_results(clone)
    home.mkdir()
    environment = {name: value for name, value in os.environ.items() if name not in DROPPED}
    environment["HOME"] = str(home)

    def run(*command):
        subprocess.run(command, cwd=clone, env=environment, check=True)

    run(python, "lab.py", "test")
    run(python, "lab.py", "install", "media")
    run(clone / ".venv/bin/ringlab", "run", "-o", "ring.png")
    with Image.open(clone / "ring.png") as picture:
        darkest, lightest = picture.convert("L").getextrema()
    assert darkest < 64 and lightest == 255, "dark text on white"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as name:
        main(os.path.realpath(sys.executable), Path(name))
