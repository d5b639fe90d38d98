"""Build environment.yml with micromamba in a copy of the checkout, and use it as Binder and a class would.

The tour passes nbval there, postBuild prepares what the manual's Binder link opens, and a user who can only read the
installation gets lessons of their own. That last step needs root.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import nbformat
from common import ROOT, TOOL_MISSING, copy_checkout, require

NOBODY = 65534
HAS_ADVICE = "assert 'explain_name_error' in str(get_ipython().events.callbacks['post_run_cell'])"


def has_answers(notebook: Path) -> bool:
    return any(cell.get("outputs") for cell in nbformat.read(notebook, as_version=4).cells)


def main(folder: Path) -> None:
    clone, prefix, home = folder / "clone", folder / "env", folder / "student"
    copy_checkout(clone)  # environment.yml installs its own folder in editable mode, and postBuild writes there
    subprocess.run(["micromamba", "create", "-qy", "-p", prefix, "-f", "environment.yml"], cwd=clone, check=True)
    activated = {"PATH": f"{prefix}/bin:{os.defpath}", "CONDA_PREFIX": str(prefix), "HOME": str(folder / "owner")}
    (folder / "owner").mkdir()

    def run(*command: str) -> None:
        subprocess.run(command, cwd=clone, env=activated, check=True)

    run("pytest", "-q", "--nbval", "notebooks/tour.ipynb")

    run("./postBuild")
    manual = (ROOT / "docs" / "installation.md").read_text(encoding="utf-8")
    (linked,) = re.findall(r"mybinder\.org/\S*urlpath=lab/tree/([\w./-]+)", manual)
    assert not has_answers(clone / linked)
    nbformat.write(nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(HAS_ADVICE)]), clone / "advice.ipynb")
    run("jupyter", "execute", "advice.ipynb")

    folder.chmod(0o755)
    home.mkdir()
    os.chown(home, NOBODY, NOBODY)
    student = activated | {"HOME": str(home)}
    subprocess.run(
        ["ringlab", "new-copy"], cwd=home, env=student, user=NOBODY, group=NOBODY, extra_groups=[], check=True
    )
    assert not has_answers(home / "ringlab-lessons" / "tour.ipynb")


if __name__ == "__main__":
    require("micromamba", "git")
    if os.geteuid() != 0:
        print("This check needs root, to act as a second user.")
        sys.exit(TOOL_MISSING)
    os.umask(0o022)
    with tempfile.TemporaryDirectory() as name:
        main(Path(name))
