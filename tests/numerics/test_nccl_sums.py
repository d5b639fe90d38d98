"""The ring's sums against NCCL's own, as tools/record_nccl.py recorded them on a GPU."""

import json
import runpy
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.wires.dtypes import dtype_of

ROOT = Path(__file__).resolve().parents[2]
SCRIPT = runpy.run_path(str(ROOT / "tools" / "record_nccl.py"))
INPUTS = SCRIPT["inputs"]()
with np.load(Path(__file__).with_name("nccl_ring.npz")) as stored:
    RECORDED = dict(stored)
ABOUT = json.loads(str(RECORDED.pop("about")))
VARIED = [(data, dtype) for data, dtype, _ in SCRIPT["CASES"] if data in ("normal", "gpt2")]

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")


def outputs(ranks, data, dtype, algorithm="ring", shift=1, wire="virtual", op="sum"):
    """Every rank's result as float32. Chunk c starts with the input of rank c + `shift`; in NCCL, that is c + 1."""
    rows = np.roll(INPUTS[data][:ranks].astype(dtype_of(dtype)), -shift, axis=0)
    run = rl.run(algorithm, list(rows), dtype=dtype, wire=wire, op=op)
    return np.array(run.outputs).astype(np.float32)


def same_bits(ours, ranks, data, dtype):
    return ours.view(np.uint32) == RECORDED[f"{ranks}/{data}/{dtype}/sum"].view(np.uint32)


def test_the_inputs_are_those_of_the_recording():
    assert SCRIPT["checksums"]() == ABOUT["checksums"], "the inputs have changed, so record the sums again"


def test_the_manual_gives_the_recordings_versions_and_size():
    page = (ROOT / "docs" / "validation.md").read_text(encoding="utf-8")
    count = sum(RECORDED[f"{ranks}/{data}/{dtype}/sum"].size for ranks in SCRIPT["RANKS"] for data, dtype in VARIED)
    assert ABOUT["settings"]["NCCL_ALGO"] == "Ring"
    for fact in (ABOUT["gpu"], f"NCCL {ABOUT['nccl']}", f"CUDA {ABOUT['cuda']}", f"{count:,}"):
        assert fact in page


@pytest.mark.parametrize("wire", ["virtual", pytest.param("pipe", marks=pytest.mark.slow)])
@pytest.mark.parametrize("ranks", SCRIPT["RANKS"])
def test_every_rank_gets_nccls_bits(ranks, wire):
    for data, dtype in [*VARIED, ("tour", "fp16")]:
        assert same_bits(outputs(ranks, data, dtype, wire=wire), ranks, data, dtype).all(), (data, dtype)


@pytest.mark.parametrize(("algorithm", "shift"), [("ring", 0), ("tree", 1)], ids=["another start", "tree"])
@pytest.mark.parametrize("ranks", [3, 4, 8, 16])  # two ranks have only one order
def test_another_order_of_additions_gets_other_bits(ranks, algorithm, shift):
    for data, dtype in VARIED:
        matches = same_bits(outputs(ranks, data, dtype, algorithm, shift), ranks, data, dtype)
        assert matches.mean() < 0.9, (data, dtype)


def test_the_tours_example_gives_4096_in_two_chunks_and_4100_in_two():
    chunks = RECORDED["4/tour/fp16/sum"].reshape(4, -1)
    assert sorted(np.unique(chunk).item() for chunk in chunks) == [4096, 4096, 4100, 4100]


def test_an_fp8_sum_stops_at_448_in_nccl_and_becomes_nan_here():
    assert (RECORDED["4/hundreds/e4m3/sum"] == 448).all()
    assert np.isnan(outputs(4, "hundreds", "e4m3")).all()


def test_an_fp16_sum_overflows_in_both_but_only_our_mean_does():
    assert np.isposinf(RECORDED["4/large/fp16/sum"]).all()
    assert np.isposinf(outputs(4, "large", "fp16")).all()
    assert (RECORDED["4/large/fp16/avg"] == 30_000).all()
    assert np.isposinf(outputs(4, "large", "fp16", op="mean")).all()
