"""Ranks run the ringlab that their caller has imported."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

import ringlab as rl

MAIN = f"""
import sys
sys.path.insert(0, {str(Path(rl.__file__).parents[1])!r})
import ringlab
if __name__ == "__main__":
    print(ringlab.launch(lambda comm: ringlab.__file__, 1) == [ringlab.__file__])
"""


@pytest.mark.slow
def test_ranks_ignore_another_copy_on_the_default_path(tmp_path):
    other = tmp_path / "other"
    (other / "ringlab").mkdir(parents=True)
    (other / "ringlab/__init__.py").write_text("raise ImportError('the other copy')")
    (tmp_path / "main.py").write_text(MAIN, encoding="utf-8")
    environment = os.environ | {"PYTHONPATH": str(other), "RINGLAB_PROGRESS": "off"}
    assert subprocess.check_output([sys.executable, tmp_path / "main.py"], env=environment).strip() == b"True"


@pytest.mark.slow
@pytest.mark.posix
def test_mpi_ranks_ignore_modules_in_the_working_folder(tmp_path, monkeypatch):
    if not os.environ.get("CI"):
        pytest.importorskip("mpi4py")
    for name in ("ringlab", "random", "numpy"):
        (tmp_path / f"{name}.py").write_text("raise ImportError('from the working folder')")
    monkeypatch.chdir(tmp_path)
    with rl.World(2, "mpi") as world:
        assert world.launch(lambda comm: rl.__file__) == [rl.__file__] * 2
