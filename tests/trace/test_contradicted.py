"""Code that adds in the dry run but not on the real inputs is not shown as adding."""

import numpy as np
import pytest

import ringlab as rl
from ringlab.views.player.captions import Captions
from ringlab.views.player.encoding import encode
from ringlab.views.player.scene import Replay

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning", "ignore::RuntimeWarning")

NOT_SUMS = {
    "maximum": np.maximum,
    "clipped": lambda a, b: np.clip(a + b, 0, 2),
    "truncated": lambda a, b: a + np.trunc(b),
    "skips large messages": lambda a, b: a + b * (b < 1.1),
    "pairwise mean": lambda a, b: (a + b) / 2,
    "divides each message": lambda a, b: a + b / 4,
}


def ring_with(combine=np.add, on_copy=False, factor=1, always_adds=False):
    def ring(chunks, rank, send, recv):
        p = len(chunks)
        if on_copy:
            chunks = [chunk.copy() for chunk in chunks]
        for step in range(2 * p - 2):
            send(chunks[(rank - step) % p], (rank + 1) % p)
            c, came = (rank - step - 1) % p, recv((rank - 1) % p)
            chunks[c] = combine(chunks[c], came) if step < p - 1 or always_adds else came
        for c in range(p):
            chunks[c] = chunks[c] * factor
        return chunks

    return ring


def inputs_of(size):
    return list(np.random.default_rng(0).uniform(1.5, 1.9, (4, size)))


def captions_of(trace):
    replay = Replay(encode(trace))
    return " ".join(map(Captions(replay, {}, 1, None).sentence, replay.stops))


def reloaded(trace, folder):
    trace.save(folder / "trace.json")
    return rl.load(folder / "trace.json")


@pytest.mark.slow
@pytest.mark.parametrize("size", [3, 8, 5003])
@pytest.mark.parametrize("on_copy", [False, True])
@pytest.mark.parametrize("name", NOT_SUMS)
def test_what_is_not_a_sum_has_no_contributions(name, on_copy, size, tmp_path):
    inputs = inputs_of(size)
    run = rl.run(ring_with(NOT_SUMS[name], on_copy), inputs, wire="virtual")
    for trace in (run.trace, reloaded(run.trace, tmp_path)):
        assert trace.holds(5) == ((None,) * 4,) * 4
        assert trace.table(1).splitlines()[1].split()[:3] == ["sends", "c3", "?"]
        assert trace.buffers(5)[0][0] == run.outputs[0][0]
        if not on_copy:
            assert trace.buffers(0)[1][0] == NOT_SUMS[name](inputs[1], inputs[0])[0]
        words = captions_of(trace)
        assert not any(claim in words for claim in ("adds", "complete", "counted"))
        assert words.endswith("The result is not the sum.")


def test_a_product_has_neither_chunks_nor_contributions():
    trace = rl.run(ring_with(np.multiply), wire="virtual").trace
    assert not trace.provenance and trace.buffers(1)[2][0] == 1 * 10 * 100


@pytest.mark.parametrize("accumulate", [None, "fp16", "bf16"])
@pytest.mark.parametrize("factor", [1 / 4, 1 / 3, 1 / 16])
def test_a_scaled_sum_keeps_its_contributions_but_is_not_called_the_sum(factor, accumulate, tmp_path):
    run = rl.run(ring_with(factor=factor), inputs_of(9), wire="virtual", accumulate=accumulate)
    for trace in (run.trace, reloaded(run.trace, tmp_path)):
        assert trace.holds(5) == (((0, 1, 2, 3),) * 4,) * 4
        assert run.words in captions_of(trace) and "holds the sum" not in captions_of(trace)


@pytest.mark.parametrize("scale", [1, 1e5, 1j])
def test_a_sum_that_the_code_rounds_or_overflows_keeps_its_contributions(scale):
    def add_narrow(a, b):
        return a + b.astype(np.complex64 if np.iscomplexobj(b) else np.float16)

    run = rl.run(ring_with(add_narrow), [scale * x for x in inputs_of(8)], wire="virtual")
    assert run.verdict is not None and run.trace.holds(5) == (((0, 1, 2, 3),) * 4,) * 4


@pytest.mark.parametrize("factor", [1, 1 / 4])
def test_inputs_that_are_added_twice_are_still_counted(factor):
    run = rl.run(ring_with(factor=factor, always_adds=True), size=4, wire="virtual")
    for held, output in zip(run.trace.holds(5), run.outputs):
        assert [factor * sum(10**rank for rank in terms) for terms in held] == output.tolist()
