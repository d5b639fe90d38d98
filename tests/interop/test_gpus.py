"""A machine with a GPU gives the same verdicts as one without. PyTorch's meta device stands in for the GPU."""

import csv
import importlib.util
import os
import subprocess
import sys
from pathlib import Path

import pytest

import ringlab as rl
from ringlab.verdicts import BadInput, RankException

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not importlib.util.find_spec("torch") and not os.environ.get("CI"), reason="needs PyTorch"),
]
MASTER = Path(__file__).resolve().parents[2] / "assignments" / "pytorch" / "master.ipynb"
VARIABLE = "CUDA_VISIBLE_DEVICES"
# As sitecustomize: each process notes the setting at the moment when it imports PyTorch.
WATCHER = f"""
import os, sys

class Watcher:
    def find_spec(self, name, path=None, target=None):
        if name == "torch._C":
            with open(os.path.join(os.path.dirname(__file__), "imports.txt"), "a") as log:
                print(os.environ.get("{VARIABLE}"), file=log)

sys.meta_path.insert(0, Watcher())
"""
HAND_IN = f"""
import os
import torch
import torch.distributed as dist

DEVICE = "cuda" if torch.cuda.is_available() else "cpu"
AT_TOP_LEVEL = os.environ.get("{VARIABLE}")

def ring_allreduce(tensor):
    assert AT_TOP_LEVEL == os.environ.get("{VARIABLE}") == "-1"
    rank, p = dist.get_rank(), dist.get_world_size()
    chunks = tensor.view(-1).to(DEVICE).tensor_split(p)
    for k in range(2 * (p - 1)):
        target = chunks[(rank - k - 1) % p]
        incoming = torch.empty_like(target)
        request = dist.isend(chunks[(rank - k) % p], (rank + 1) % p)
        dist.recv(incoming, (rank - 1) % p)
        request.wait()
        target.copy_(target + incoming if k < p - 1 else incoming)
"""
SCRIPT = f"""
import os
import torch.distributed as dist

dist.init_process_group("gloo")
dist.barrier()
print("rank", dist.get_rank(), "sees", os.environ["{VARIABLE}"])
"""


@pytest.fixture(autouse=True)
def with_a_gpu(monkeypatch):
    monkeypatch.setenv(VARIABLE, "0")
    yield
    rl.close()  # later tests should not fork ranks that carry PyTorch


def command(folder, *words):
    """Run ringlab in a folder. Return what it prints, and the settings under which PyTorch was imported."""
    (folder / "site").mkdir()
    (folder / "site" / "sitecustomize.py").write_text(WATCHER, encoding="utf-8")
    path = os.pathsep.join(filter(None, [str(folder / "site"), os.environ.get("PYTHONPATH")]))
    environment = os.environ | {"PYTHONPATH": path}
    done = subprocess.run(
        [sys.executable, "-m", "ringlab", *words], cwd=folder, env=environment, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout, set((folder / "site" / "imports.txt").read_text(encoding="utf-8").split())


def test_check_hides_the_gpus_from_the_file_and_from_every_rank(tmp_path):
    (tmp_path / "ring.py").write_text(HAND_IN, encoding="utf-8")
    _, settings = command(tmp_path, "check", "ring.py:ring_allreduce", "--adapter", "torch", "--ranks", "3")
    assert settings == {"-1"}


def test_grade_hides_them_from_the_file_and_from_every_rank(tmp_path):
    (tmp_path / "ada.py").write_text(HAND_IN, encoding="utf-8")
    options = ["--masters", str(MASTER), "--exercise", "ring_allreduce=50", "--csv", "grades.csv", "--jobs", "1"]
    _, settings = command(tmp_path, "grade", "ada.py", *options)
    with (tmp_path / "grades.csv").open(encoding="utf-8-sig") as table:
        points = [row["points"] for row in csv.DictReader(table) if row["exercise"]]
    assert (points, settings) == (["50"], {"-1"})


def test_torchrun_hides_them_from_every_rank(tmp_path):
    (tmp_path / "train.py").write_text(SCRIPT, encoding="utf-8")
    printed, settings = command(tmp_path, "torchrun", "--ranks", "2", "train.py")
    assert sorted(printed.splitlines()) == ["rank 0 sees -1", "rank 1 sees -1"]
    assert settings == {"-1"}


def test_the_ranks_of_run_and_launch_keep_their_gpus():
    def ring(chunks, rank, send, recv):
        assert os.environ["CUDA_VISIBLE_DEVICES"] == "0"
        return rl.ring_allreduce(chunks, rank, send, recv)

    assert rl.run(ring, [[1], [2]]).outputs[0].tolist() == [3]
    assert list(rl.launch(lambda comm: os.environ["CUDA_VISIBLE_DEVICES"], ranks=2)) == ["0", "0"]


def test_a_collective_on_another_device_names_the_mesh_that_cures_fully_shard():
    def gather(rank, size):
        import torch

        torch.distributed.all_gather_single(torch.empty(4, device="meta"), torch.empty(2, device="meta"))

    with pytest.raises(RankException, match=r'(?s)device meta.*fully_shard.*init_device_mesh\("cpu"'):
        rl.interop.launch_torch(gather, ranks=2)


def test_plot_refuses_a_tensor_on_another_device_as_run_does():
    torch = importlib.import_module("torch")
    tensor = torch.ones(3, device="meta")
    with pytest.raises(BadInput, match="device meta") as of_run:
        rl.run("ring", [tensor, tensor])
    for arguments in ({"lines": {"a": tensor}}, {"points": {"a": list(tensor)}}, {"x": tensor, "lines": {"a": [1]}}):
        with pytest.raises(BadInput, match="device meta") as of_plot:
            rl.plot(**arguments)
        assert str(of_plot.value) in str(of_run.value)


def test_plot_draws_the_tensors_that_run_takes():
    torch = importlib.import_module("torch")
    losses = 2 * torch.arange(3.0, requires_grad=True)
    figure = rl.plot(lines={"tracked": losses, "listed": list(losses), "bf16": losses.bfloat16()})
    assert [series.y for series in figure.series] == [[0, 2, 4]] * 3
