"""Additions read from traces and replayed: the bits of the run, and the rounding of PyTorch."""

import numpy as np
import pytest

import ringlab as rl
from ringlab import numerics
from ringlab.numerics.additions import reduction_of, replay
from ringlab.views.figures.drift_player import default_data
from ringlab.views.scenes.drift_sums import FORMATS, Sums, in_format, traced

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.LowPrecision")


@pytest.mark.parametrize("ranks", [2, 5, 8])
@pytest.mark.parametrize("algorithm", rl.ALGORITHMS)
def test_the_replay_has_the_bits_of_every_rank_for_every_algorithm(algorithm, ranks):
    inputs = in_format(numerics.normals(ranks, (ranks, 64)), "bf16")
    run = rl.run(algorithm, list(np.tile(inputs, 2 * ranks)), wire="virtual", accumulate="bf16")
    reduction = reduction_of(run.trace)
    first_chunk = np.array(run.outputs)[:, :64]
    assert replay(reduction, inputs).tobytes() == first_chunk.tobytes()
    assert len(reduction.additions) == len(reduction.arrivals) == ranks - 1
    assert reduction.additions[-1].rank == run.trace.owner(0)


def test_additions_are_on_the_ranks_that_make_them():
    ring, tree = (reduction_of(rl.run(name, ranks=4, wire="virtual").trace) for name in ("ring", "tree"))
    assert ring.additions == ((0, 1, 1), (4, 2, 2), (5, 3, 3))
    assert ring.arrivals == ((0, 3, None), (1, 0, None), (2, 1, None))
    assert tree.additions == ((1, 0, 0), (3, 2, 2), (5, 4, 0))
    assert tree.arrivals == ((2, 0, None), (1, 0, None), (3, 2, None))


@pytest.mark.slow
@pytest.mark.parametrize("algorithm", ["ring", "tree"])
def test_every_partial_sum_is_rounded_as_pytorch_rounds_it(algorithm):
    import torch

    order = traced(rl.ALGORITHMS[algorithm], 32)
    for values in default_data().values():
        for name, dtype in zip(FORMATS, (torch.float32, torch.float16, torch.bfloat16)):
            inputs = in_format(values[:32], name)
            nodes = list(torch.from_numpy(inputs.astype(np.float32)).to(dtype))
            for left, right, _ in order.reduction.additions:
                nodes.append(nodes[left] + nodes[right])
            ours = Sums(order, values[:32], name).stored.astype(np.float32)
            assert ours.tobytes() == torch.stack(nodes).float().numpy().tobytes()
