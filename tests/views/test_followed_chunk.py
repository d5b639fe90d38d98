"""While the player follows a chunk of the user's numbers, the picture has its messages, roundings and exact result."""

import re

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")


def drawn(player, frame, kind, flying=False):
    """The texts of one class in the picture itself, without its heading and caption."""
    playback = player._playback
    seconds = playback.starts[frame] + playback.flight / 2 if flying else playback.time_of(frame % len(playback.stops))
    return re.findall(rf'<text class="(?:{kind})"[^>]*>([^<]*)', player._svg_at(seconds))


def numbers(texts):
    return [float(number) for number in re.findall(r"-?\d+\.?\d*", " ".join(texts))]


def quarters(ranks, size):
    """Inputs whose exact sums have few digits, but too many for fp16."""
    return (np.random.default_rng(ranks).integers(1200, 2048, (ranks, size)) / 4).astype(np.float16)


@pytest.mark.parametrize("ranks", [2, 3, 4, 8, 16])
def test_each_hop_of_a_ring_is_drawn_as_numpy_computes_it(ranks):
    inputs = quarters(ranks, ranks)
    player = rl.show(rl.run("ring", inputs, accumulate="fp16", wire="virtual"), follow=1)
    partial, *others = np.roll(inputs[:, 1], -1)
    for frame, own in enumerate(others, 1):
        assert numbers(drawn(player, frame, "tag|label", flying=True)) == [partial]
        exact, partial = float(partial) + float(own), partial + own
        running = [partial] if ranks > 8 else []
        assert numbers(drawn(player, frame, "phase")) == (running if exact == float(partial) else [exact, partial])
    assert numbers(drawn(player, -1, "phase|detail")) == [partial, inputs[:, 1].sum(dtype=float)]


def test_a_cast_does_not_hide_the_addition_of_the_same_round():
    inputs = np.array([[2.0**25] * 2, [1.0001] * 2], np.float32)[::-1]
    player = rl.show(rl.run("ring", inputs, wire_dtype="bf16", wire="virtual"), follow=0)
    assert "rank 0's message" in player._playback.sentences[1]
    assert numbers(drawn(player, 1, "phase")) == [2**25 + 1, 2**25]


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_every_algorithm_ends_with_the_exact_result(name):
    inputs, op = quarters(4, 16), ("sum", "mean", "max")[len(name) % 3]
    run = rl.run(name, inputs, accumulate="fp16", wire="virtual", op=op)
    heading, detail = drawn(rl.show(run, follow=2), -1, "phase|detail")
    result = numbers([heading])[-1]
    exact, element, *rank = numbers([detail]) if "exact" in detail else [result, *numbers([detail])]
    assert element // (16 // run.trace.nchunks) == 2
    assert result == float(run.outputs[int(sum(rank))][int(element)])
    assert exact == getattr(inputs[:, int(element)].astype(float), op)()


@pytest.mark.parametrize(
    ("pair", "dtype", "options", "loss", "exact"),
    [
        ((257, 0), "f4", {"wire_dtype": "bf16"}, "257 → 256", 257),
        ((2049, 1), "f4", {"accumulate": "fp16"}, "2049 → 2048", 2050),
        ((6e4, 6e4), "f2", {"accumulate": "fp16"}, "120000 → ∞", 120000),
        ((100, 100), "i1", {}, "200 → -56", 200),
    ],
)
def test_other_losses_are_drawn_too(pair, dtype, options, loss, exact):
    player = rl.show(rl.run("ring", [np.full(2, x, dtype) for x in pair], wire="virtual", **options), follow=0)
    for form in (player, player._for_slide()):
        assert drawn(form, 1, "phase") == [loss]
        assert numbers(drawn(form, -1, "detail")) == [exact]


@pytest.mark.parametrize("inputs", [None, [np.full(4, np.nan)] * 4, [np.ones(1)] * 4])
def test_default_inputs_nan_and_empty_chunks_have_no_note(inputs):
    player = rl.show(rl.run("ring", inputs, wire="virtual"), follow=3)
    assert not numbers(drawn(player, 1, "phase") + drawn(player, -1, "phase"))
