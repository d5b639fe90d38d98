"""The player shows the numbers that the ranks recorded, and says where they rounded."""

import re

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")


def player(inputs=None, algorithm="ring", **options):
    return rl.show(rl.run(algorithm, inputs, wire="virtual", **options))


def rows(shown, frame):
    return re.findall(r'class="number"[^>]*>([^<]*)', shown._svg_at(shown._frame_time(frame)))


def said(shown):
    return " ".join(shown._playback.sentences)


def test_rounded_sums_are_drawn_as_the_ranks_hold_them():
    shown = player([np.full(4, x, np.float16) for x in (2048, 1, 1, 1)], accumulate="fp16")
    assert rows(shown, 8) == ["2048", "2052", "2052", "2048"] * 4


@pytest.mark.parametrize("mistake", ["scales its messages", "ignores the all-gather"])
def test_only_rounds_with_a_visible_addition_are_called_reduce_scatter(mistake):
    def ring(chunks, rank, send, recv):
        p, scale = len(chunks), 2 if mistake == "scales its messages" else 1
        if mistake == "ignores the all-gather":
            chunks = [chunk.copy() for chunk in chunks]
        for k in range(2 * p - 2):
            send(scale * chunks[(rank - k) % p], (rank + 1) % p)
            message = recv((rank - 1) % p) / scale
            if k < p - 1:
                chunks[(rank - k - 1) % p] += message
            elif mistake == "scales its messages":
                chunks[(rank - k - 1) % p] = message
        return chunks

    assert re.findall(r"Round (\d), reduce-scatter", said(player(algorithm=ring))) == ["0", "1", "2"]


def test_small_arrays_are_drawn_whole_and_large_ones_by_their_first_element():
    assert rows(player([np.arange(10)] * 4), 0)[:4] == ["0, 1, 2", "3, 4, 5", "6, 7", "8, 9"]
    large = player([np.arange(8000)] * 4)
    assert rows(large, 8)[:4] == [str(4 * index) for index in range(0, 8000, 2000)]
    assert "first element" in said(large)


@pytest.mark.parametrize(
    ("pair", "dtype", "options", "words"),
    [
        ((2048, 1), "f2", {"accumulate": "fp16"}, "1 + 2048 = 2049, which is rounded to 2048 in float16"),
        ((2048, 1), "f2", {}, "output, element 0: 2049 is rounded to 2048 in float16"),
        ((2048, 1), "f2", {"op": "mean"}, "mean, element 0: 1024.5 is rounded to 1024 in float16"),
        ((2049, 0), "f4", {"accumulate": "fp16"}, "input, element 0: 2049 is rounded to 2048 in float16"),
        ((257, 0), "f4", {"wire_dtype": "bf16"}, "message, element 0: 257 is rounded to 256 in bfloat16"),
        ((6e4, 6e4), "f2", {"accumulate": "fp16"}, "= 120000, which overflows to ∞ in float16"),
        ((100, 100), "i1", {}, "= 200, which wraps around to -56 in int8"),
        ((0.1, 0.2), "f8", {}, "0.2 + 0.1 = 0.3, complete"),
        ((1000, 1e-3), "f8", {}, "0.001 + 1000 = 1000.001, complete"),
        ((0.1 + 0.2, -0.3), "f8", {}, "-0.3 + 0.3 ≈ 5.551e-17, complete"),
        ((12345.67, 1000.01), "f8", {}, "1000.01 + 12345.67 = 13345.68, complete"),
        ((1e8, 1), "f4", {}, "= 100000001, which is rounded to 100000000 in float32"),
        ((2**24, 3), "f4", {}, "= 16777219, which is rounded to 16777220 in float32"),
        ((1e-60, 1), "f8", {"accumulate": "fp32"}, "1e-60 is rounded to 0 in float32"),
    ],
)
def test_a_caption_has_the_exact_and_the_stored_value(pair, dtype, options, words):
    assert words in said(player([np.full(2, x, dtype) for x in pair], **options))


def test_scaling_is_not_called_rounding():
    def averaged(chunks, rank, send, recv):
        return rl.ring_allreduce([chunk / 4 for chunk in chunks], rank, send, recv)

    shown = player(algorithm=averaged)
    assert set(rows(shown, 8)) == {"277.75, 277.75"}
    assert "rounded" not in said(shown) and " + " not in said(shown)


def test_a_ring_on_a_copy_has_the_default_animation_unless_it_returns_its_input():
    def on_a_copy(chunks, rank, send, recv):
        return rl.ring_allreduce([chunk.copy() for chunk in chunks], rank, send, recv)

    def forgetful(chunks, rank, send, recv):
        on_a_copy(chunks, rank, send, recv)
        return chunks

    assert said(player(algorithm=on_a_copy)) == said(player())
    first, *_, last, end = player(algorithm=forgetful)._playback.sentences
    assert "cannot see all of this code's sums" in first
    assert last == "Round 5. Rank 1 receives c3."
    assert "0 of 16 chunks are complete. Rank 0 does not return the sums" in end


def test_a_chunk_that_is_added_to_another_is_named():
    def misplaced(chunks, rank, send, recv):
        send(chunks[rank], (rank + 1) % 4)
        chunks[rank] += recv((rank - 1) % 4)
        return chunks

    assert "receives c0 and changes c1 with it" in said(player(algorithm=misplaced))


def test_two_runs_need_beside():
    run = rl.run("ring", wire="virtual")
    for arguments in ((run, run), ([run, run],)):
        with pytest.raises(rl.BadInput, match="beside="):
            rl.show(*arguments)
