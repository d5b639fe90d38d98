"""The player on decimals, random numbers and gradients: true additions, short numbers and visible colours."""

import random
import re

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

NUMBER = r"-?\d+(?:\.\d+)?(?:e-?\d+)?"
ADDITION = re.compile(rf"\[?({NUMBER})(?:, [^\]:]*\])? \+ [(\[]?({NUMBER})(?:\)|, [^\]:]*\])? [=≈] \[?({NUMBER})")
DIVISION = re.compile(rf"({NUMBER}) ÷ (\d+) [=≈] ({NUMBER})")
KINDS = {
    "decimals": lambda rng, shape: rng.integers(1, 100, shape) / 10,
    "normal": lambda rng, shape: rng.normal(0, 1, shape),
    "gradients": lambda rng, shape: rng.normal(0, 1e-4, shape),
    "millions": lambda rng, shape: rng.normal(1e6, 2e5, shape),
}


def inputs_of(kind, ranks, size):
    return KINDS[kind](np.random.default_rng(0), (ranks, size))


def texts(player, frame, kind):
    svg = player._svg_at(player._frame_time(frame % len(player._playback.stops)))
    return re.findall(rf'<text class="(?:{kind})"[^>]*>([^<]*)', svg)


@pytest.mark.parametrize("seed", range(40))
def test_every_addition_is_shown_and_only_short_formats_discuss_rounding(seed):
    pick = random.Random(seed).choice
    kind, ranks, op = pick(list(KINDS)), pick([2, 3, 4, 7, 8, 12, 16]), pick(["sum", "mean"])
    dtype = pick(["fp64", "fp32", "bf16"] + ["fp16"] * (kind != "millions"))
    inputs = inputs_of(kind, ranks, pick([ranks, 2 * ranks + 1, 1000, 20_000]))
    run = rl.run(pick(["ring", "tree", "star"]), inputs, dtype=dtype, op=op, wire="virtual")
    sentences = rl.show(run, follow=pick([None, 0]))._playback.sentences

    adding = [sentence for sentence in sentences if re.match(r"Round \d+, reduce", sentence)]
    assert len(adding) == run.rounds // 2
    for sentence in adding:
        a, b, total = map(float, ADDITION.search(sentence).groups())
        assert total == pytest.approx(a + b, abs=1e-3 * (abs(a) + abs(b)))
    said = " ".join(sentences)
    assert ("rounded" in said) == dtype.endswith("16")
    assert max(len(number.replace(".", "").lstrip("0")) for number in re.findall(r"\d+\.\d+", said)) <= 8
    assert bool(DIVISION.search(sentences[-1])) == (op == "mean")


@pytest.mark.parametrize("follow", [None, 0])
@pytest.mark.parametrize(
    "inputs", [None, [[1, 2, 3], [4, 5, 6], [7, 8, 10]], inputs_of("gradients", 8, 1000), inputs_of("normal", 20, 20)]
)
def test_a_mean_ends_with_its_division(inputs, follow):
    run = rl.run("ring", inputs, op="mean", wire="virtual")
    player = rl.show(run, follow=follow)
    mean, ranks = run.outputs[0][0], len(run.outputs)
    for form in (player, player._for_slide()):
        picture = re.sub("<desc>.*</desc>", "", form._svg_at(form._duration()))
        assert list(map(float, DIVISION.search(picture).groups())) == pytest.approx([mean * ranks, ranks, mean], 1e-3)
        assert not re.search("(has|holds) the mean", picture)


def test_a_division_of_something_else_is_not_called_the_mean():
    last = rl.show(rl.run(rl.algorithms.bugs.mixed_numbering, op="mean", wire="virtual"))._playback.sentences[-1]
    assert "divided by 4" in last and "gives the mean" not in last


@pytest.mark.parametrize("ranks", [9, 16])
def test_many_ranks_show_the_running_sum(ranks):
    inputs = inputs_of("gradients", ranks, 100)
    player = rl.show(rl.run("ring", inputs, wire="virtual"), follow=0)
    shown = [float(texts(player, frame, "phase")[0].split()[-1]) for frame in range(1, ranks)]
    assert shown == pytest.approx(np.cumsum(inputs[:, 0])[1:], 1e-3)


@pytest.mark.parametrize(("pair", "word"), [((1.0, 1e-9), "rounded"), ((3e38, 3e38), "overflows")])
def test_a_vanishing_operand_or_an_overflow_is_found_in_any_element(pair, word):
    inputs = inputs_of("normal", 2, 200).astype(np.float32)
    inputs[:, 57] = pair
    sentence = rl.show(rl.run("ring", inputs, wire="virtual"))._playback.sentences[1]
    assert "element 57" in sentence and word in sentence


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("ranks", [5, 7, 8])
def test_numbers_are_shortened_before_colours_and_arrows(kind, ranks):
    inputs = inputs_of(kind, ranks, 1000)
    player = rl.show(rl.run("ring", inputs, wire="virtual"))
    plans = player.data()["plans"]
    assert min(plan["rows"]["seg"] for plan in plans["buffers"] + plans["single"] if plan) >= 6
    assert min(np.hypot(x - u, y - v) for *_, x, y, _, _, u, v in plans["buffers"][0]["links"]) >= 36
    firsts = [chunk[0] for row in inputs for chunk in np.array_split(row, ranks)]
    assert list(map(float, texts(player, 0, "number"))) == pytest.approx(firsts, 5e-3)


def test_a_maximum_is_not_called_a_sum():
    player = rl.show(rl.run("tree", inputs_of("normal", 4, 8), op="max", wire="virtual"))
    flying = player._svg_at(player._playback.starts[1] + player._playback.flight / 2)
    assert not re.search(r"\b(adds?|sum)\b", " ".join([flying, *player._playback.sentences]))


@pytest.mark.parametrize("element", range(6))
@pytest.mark.parametrize(("options", "frame"), [({"dtype": "fp16"}, 1), ({"wire_dtype": "fp16"}, 2)])
def test_an_overflow_is_told_in_its_round_though_other_elements_are_rounded(element, options, frame):
    inputs = inputs_of("normal", 3, 6).astype(np.float32)
    inputs[:, element] = 40_000
    run = rl.run("ring", inputs, wire="virtual", **options)
    for follow in (None, element // 2):
        player = rl.show(run, follow=follow)
        assert re.search(f"element {element}: [^:]*overflows", player._playback.sentences[frame])
    assert "∞" in texts(player, frame, "phase")[0]


def test_an_input_that_overflows_is_told_at_the_start():
    run = rl.run("ring", [[0.1, 0.2], [0.3, 70_000]], dtype="fp16", wire="virtual")
    assert "70000 overflows" in rl.show(run)._playback.sentences[0]


def test_an_overflow_beside_a_finite_element_is_told_before_a_rounding():
    run = rl.run("ring", [[0.1, 0.2, 1, 1], [1, 1, 1, 70_000]], dtype="fp16", wire="virtual")
    assert "In rank 1's input, element 3: 70000 overflows" in rl.show(run)._playback.sentences[0]


@pytest.mark.parametrize("ranks", [7, 8])
@pytest.mark.parametrize("number", ["1.0001", "100.25", "10001"])
def test_cards_keep_typed_numbers_whole(ranks, number):
    player = rl.show(rl.run("ring", np.full((ranks, ranks), float(number)), wire="virtual"))
    assert texts(player, 0, "number") == [number] * ranks**2


def test_cards_shorten_typed_numbers_that_cannot_fit():
    inputs = inputs_of("normal", 8, 8).round(6)
    player = rl.show(rl.run("ring", inputs, wire="virtual"))
    assert list(map(float, texts(player, 0, "number"))) == pytest.approx(inputs.ravel(), 5e-3)


@pytest.mark.parametrize(("chunk", "result"), [(0, "1.3"), (1, "1.5"), (2, "1.8")])
def test_a_wrong_ring_does_not_end_on_float_noise(chunk, result):
    def spoils_chunk_0(chunks, rank, send, recv):
        own = chunks[0].copy()
        rl.ring_allreduce(chunks, rank, send, recv)
        if rank == 0:
            chunks[0] += own
        return chunks

    run = rl.run(spoils_chunk_0, [[0.1, 0.2, 0.3], [0.4, 0.5, 0.6], [0.7, 0.8, 0.9]], wire="virtual")
    assert texts(rl.show(run, follow=chunk), -1, "phase") == [f"result: {result}"]


@pytest.mark.parametrize(("size", "ranges"), [(2410, []), (10, [("1.4", "1.6")])])
def test_traffic_is_given_as_a_range_only_if_its_ends_differ(size, ranges):
    last = rl.show(rl.run("ring", np.ones((4, size)), wire="virtual"))._playback.sentences[-1]
    assert re.findall(r"sent (\S+) to (\S+) times", last) == ranges


def test_the_division_of_a_later_chunk_names_its_element():
    run = rl.run("ring", np.arange(18.0).reshape(3, 6), op="mean", wire="virtual")
    assert "30 ÷ 3 = 10 (element 4)" in rl.show(run, follow=2)._playback.sentences[-1]


@pytest.mark.parametrize("size", [2, 4])
@pytest.mark.parametrize(
    ("algorithm", "shift", "chunk"),
    [("all_gather", 1, "(r + 1) mod 4"), (rl.algorithms.direct.direct_all_gather, 0, "r")],
)
def test_an_all_gather_says_what_each_rank_contributes(algorithm, shift, chunk, size):
    inputs = np.arange(4 * size).reshape(4, size)
    run = rl.run(algorithm, inputs, wire="virtual")
    assert run.outputs[0].tolist() == [inputs[c - shift, c] for c in range(size)]
    first = rl.show(run)._playback.sentences[0]
    assert "whole buffers" in first and f"chunk {chunk}." in first
    assert ("whole buffers" in str(run)) == (size < 4)
