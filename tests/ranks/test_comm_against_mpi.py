"""Generated programs give the same results on every wire as with mpi4py."""

import importlib.util
import json
import os
import subprocess
import sys

import generated_programs
import pytest

import ringlab as rl
from ringlab.backends.mpi import mpiexec
from ringlab.wires import WIRES


def with_mpi4py(ranks, seeds, path):
    kind = next((kind for kind in ("openmpi", "mpich") if mpiexec.find(kind)), None)  # Open MPI yields idle cores
    if kind is None or importlib.util.find_spec("mpi4py") is None:
        (pytest.fail if os.environ.get("CI") else pytest.skip)("MPI is not installed")
    launcher = mpiexec.Launcher((mpiexec.find(kind),), kind)
    program = [sys.executable, generated_programs.__file__, *map(str, seeds), str(path)]
    environment = os.environ | mpiexec.environment(launcher)
    subprocess.run(mpiexec.command(launcher, ranks, (), program, ""), env=environment, check=True, timeout=600)
    return json.loads(path.read_text(encoding="utf-8"))


@pytest.mark.skipif(os.name == "nt", reason="MPI jobs need Linux or macOS")
@pytest.mark.parametrize(
    ("ranks", "seeds"),
    [pytest.param(3, (30, 38), marks=pytest.mark.slow), pytest.param(4, (40, 48), marks=pytest.mark.night)]
    + [pytest.param(ranks, (100 * ranks, 100 * ranks + 50), marks=pytest.mark.night) for ranks in (1, 2, 5)],
)
def test_results_equal_those_of_mpi4py(ranks, seeds, tmp_path):
    expected = with_mpi4py(ranks, seeds, tmp_path / "mpi.json")
    for wire in WIRES:
        if wire != "pipe-blocking":  # where a large ring deadlocks by design
            assert rl.launch(generated_programs.program, ranks, wire, seeds).outputs == expected, wire


@pytest.mark.slow
@pytest.mark.parametrize("options", [{"wire": "shm"}, {"network": rl.Network(1e-6, 1e-11)}], ids=["shm", "emulated"])
def test_real_and_virtual_ranks_agree(options):
    real = rl.launch(generated_programs.program, 3, args=(0, 3), **options)
    assert real == rl.launch(generated_programs.program, 3, "virtual", (0, 3))
