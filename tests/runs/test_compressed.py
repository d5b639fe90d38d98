"""Runs that compress: bytes from the trace, equal replicas by every algorithm, and what is refused before it moves."""

import re

import numpy as np
import pytest

import ringlab as rl
from ringlab import compression
from ringlab.ranks.remarks import NumberWarning
from ringlab.verdicts import BadInput, WrongResult

METHODS = {
    "top_k": compression.top_k(0.1),
    "random_k": compression.random_k(0.1),
    "threshold": compression.threshold(1.5),
    "stochastic int8": compression.int8(stochastic=True),
    "ternary": compression.ternary(),
    "sign": compression.sign(),
}


def gradients(ranks, size, dtype=np.float32):
    """Another vector on each rank, with values of both signs between -2 and 2."""
    places = np.arange(size)
    return [(2 * np.sin(places * (rank + 1.3) + rank)).astype(dtype) for rank in range(ranks)]


def different(run):
    """How many different results the ranks ended with, bit for bit."""
    return len({out.tobytes() for out in run.outputs})


@pytest.mark.slow
@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize("algorithm", [name for name in rl.ALGORITHMS if name != "pass_around"])
def test_every_algorithm_leaves_equal_replicas_whatever_was_lost(algorithm, method):
    for ranks, size in ((4, 103), (2 if algorithm == "doubling" else 3, 103), (8, 5), (1, 5), (2, 0)):
        run = rl.run(algorithm, gradients(ranks, size), wire="virtual", wraps=[METHODS[method]])
        assert (different(run), run.verdict) == (1, None), run


def test_ranks_that_are_told_a_sum_which_others_formed_themselves_are_found():
    """Doubling with 3 ranks: 0 and 1 add up the sum, and rank 2 is told it, compressed once more."""
    run = rl.run("doubling", gradients(3, 103), wire="virtual", wraps=[compression.sign()])
    assert isinstance(run.verdict, WrongResult)
    assert repr(run).endswith("ranks differ")


def test_ranks_that_add_in_different_orders_agree_up_to_rounding():
    run = rl.run("pass_around", gradients(4, 103), wire="virtual", wraps=[compression.sign()])
    assert (different(run), run.verdict) == (4, None)
    assert "ranks agree up to rounding, " in repr(run)


def test_the_bytes_of_a_compressed_run_are_those_of_its_messages():
    inputs = gradients(4, 103)  # chunks of 26, 26, 26 and 25
    sparse = rl.run("ring", inputs, wire="virtual", wraps=[compression.top_k(0.1)])
    assert sparse.sent == (6 * 3 * 8,) * 4
    ones = rl.run("ring", inputs, wire="virtual", wraps=[compression.sign()])
    assert ones.sent == (6 * (4 + 4),) * 4
    assert {event.nbytes for event in ones.trace.events} == {8}
    assert ones.trace.owner(2) == 1, "and the trace still tells whose gradients are where"


def test_without_loss_it_is_the_sum():
    inputs = gradients(4, 103)
    for method in (compression.nonzero(), compression.top_k(1)):
        run = rl.run("ring", inputs, wire="virtual", wraps=[method])
        assert repr(run).endswith("every rank holds the sum")
        np.testing.assert_array_equal(run.outputs[2], rl.run("ring", inputs, wire="virtual").outputs[2])


@pytest.mark.parametrize(("ranks", "size", "k"), [(2, 4, 1), (2, 5, 2), (3, 9, 2)])
def test_short_compressed_messages_keep_their_contributions(ranks, size, k):
    inputs = list(np.random.default_rng(0).normal(size=(ranks, size)))
    trace = rl.run(compression.gathered(compression.top_k(k=k)), inputs, wire="virtual").trace
    assert {terms for row in trace.holds(trace.rounds - 1) for terms in row} == {tuple(range(ranks))}


def test_the_run_says_how_far_off_it_is():
    inputs = [np.array([3.0, 0, 0, 1]), np.array([1.0, 0, 0, 2])]
    run = rl.run("ring", inputs, wire="virtual", wraps=[compression.top_k(k=1)])
    assert run.outputs[0].tolist() == [4, 0, 0, 3]
    run = rl.run(compression.gathered(compression.top_k(k=1)), inputs, wire="virtual")
    assert run.outputs[0].tolist() == [3, 0, 0, 2]
    assert repr(run).endswith("ranks agree, 28 % off the sum")  # sqrt(2) of 5
    assert run.verdict is None


@pytest.mark.parametrize("wire", ["pipe", "shm"])
def test_real_ranks_and_virtual_ones_send_the_same(wire):
    inputs = gradients(4, 103)
    for method in (compression.int8(stochastic=True), compression.random_k(0.2)):
        real, virtual = (rl.run("ring", inputs, wire=w, wraps=[method]) for w in (wire, "virtual"))
        assert real.sent == virtual.sent
        np.testing.assert_array_equal(real.outputs, virtual.outputs)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("p", "percent", "times"),
    [
        (4, 0.1, 250),
        (4, 1, 25),
        (16, 1, 6.25),
        pytest.param(16, 0.1, 62.5, marks=pytest.mark.slow),
        pytest.param(100, 1, 1, marks=pytest.mark.slow),
        pytest.param(256, 1, 0.390625, marks=pytest.mark.slow),
    ],
)
def test_sparse_saves_one_over_d_p(p, percent, times):
    size = 1000 * p if p < 50 else 100
    inputs = gradients(p, size)
    dense = rl.run("ring", inputs, wire="virtual")
    sparse = rl.run(compression.gathered(compression.top_k(percent / 100)), inputs, wire="virtual", timeout=60)
    assert different(sparse) == 1
    assert sum(dense.sent) / sum(sparse.sent) == pytest.approx(times) == compression.saving(percent / 100, p)


@pytest.mark.slow
def test_a_sum_of_levels_needs_more_bits_than_its_terms():
    for p, int8, sign in ((2, 9, 2), (8, 11, 4), (64, 14, 7), (256, 16, 9)):
        for largest, step, bits in ((127, 1, int8), (1, 2, sign)):
            ends = [rl.run("star", [np.array([x])] * p, wire="virtual").outputs[0][0] for x in (largest, -largest)]
            places = int(ends[0] - ends[1]) // step  # from the lowest sum to the highest
            assert places.bit_length() == bits == compression.sum_bits(2 * largest // step, p)


def test_gradients_may_be_short_and_averaged():
    inputs = gradients(4, 40, np.float16)
    run = rl.run("ring", inputs, wire="virtual", op="mean", wraps=[compression.int8()])
    assert run.outputs[0].dtype == np.float16
    np.testing.assert_allclose(run.outputs[3], np.mean(np.float32(inputs), axis=0), atol=0.02)


# ---- replicas that would drift ---------------------------------------------------------------------------------------


def test_an_owner_that_keeps_its_exact_chunk_is_found():
    run = rl.run("ring", gradients(4, 40), wire="virtual", wraps=[compression.int8(adopt=False)])
    assert different(run) == 4
    assert isinstance(run.verdict, WrongResult)
    assert run.verdict.rank == 1
    assert run.verdict.lines[0].startswith("rank 1 ends with another c1 than rank 0: element ")
    assert repr(run).endswith("ranks differ")


@pytest.mark.parametrize(
    "method",
    [
        compression.own(lambda x: np.nextafter(x, np.float32(0)), lambda m: m, adopt=False),
        compression.random_k(0.9, adopt=False),
    ],
    ids=["a last bit", "a tenth"],
)
@pytest.mark.parametrize("algorithm", ["ring", "doubling"])
def test_small_numbers_beside_a_large_one_must_be_the_same_too(algorithm, method):
    """Beside 1e9 they look like rounding, and one last bit leaves every rank with the sum."""
    inputs = gradients(4, 40)
    for x in inputs:
        x[0] = 1e9
    run = rl.run(algorithm, inputs, wire="virtual", wraps=[method])
    assert different(run) > 1 and isinstance(run.verdict, WrongResult), run
    told = re.search(r"another c\d than rank 0: element \d+ is (\S+), not (\S+)$", run.verdict.lines[0])
    assert told and told[1] != told[2], run.verdict


def test_short_floats_are_judged_as_they_come_back():
    """Sums are formed in float32: its last bits differ where the owner keeps them, and no float16 has them."""
    inputs = [np.round(x * 64).astype(np.float16) / np.float16(64) for x in gradients(4, 40)]
    method = compression.own(lambda x: x.astype(np.float32) * np.float32(1 + 2e-7), lambda m: m, adopt=False)
    run = rl.run("ring", inputs, wire="virtual", wraps=[method])
    assert (different(run), run.verdict) == (1, None)


@pytest.mark.parametrize(
    ("inputs", "method", "said"),
    [
        ([[0, 0, 0, 4e4], [0, 0, 0, 0]], compression.random_k(1, unbiased=True), None),
        ([[0, 0, 0, 4e4]] * 2, compression.top_k(1), None),
        (
            [[0, 0, 0, 4e4], [0, 0, 0, 0]],
            compression.own(lambda x: x, lambda m: 2 * m),
            r"rank 0 ends with inf in c1 \(element 3\)\ncompressing made it: .* too large for float16",
        ),
        (
            [[1, 2, 3, 4]] * 2,
            compression.own(lambda x: x, lambda m: np.where(m > 7, np.nan, m)),
            r"rank 0 ends with nan in c1 \(element 3\)\ncompressing made it: look for a division by 0",
        ),
    ],
    ids=["fits", "too large", "doubled", "nan"],
)
@pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")
def test_numbers_that_got_lost_are_told_with_their_place(inputs, method, said):
    run = rl.run("ring", [np.array(x, np.float16) for x in inputs], wire="virtual", wraps=[method])
    assert (run.verdict is None) == (said is None), run
    assert said is None or (re.search(said, str(run.verdict)) and "ranks agree, with NaN or infinity" in repr(run)), (
        run.verdict
    )


@pytest.mark.parametrize("unit", [1e-200, 1, 1e200, 2.0**-1070])
def test_how_far_off_does_not_depend_on_the_unit(unit):
    inputs = [np.array([3.0, 0, 0, 1]) * unit, np.array([1.0, 0, 0, 2]) * unit]
    for op in ("sum", "mean"):
        run = rl.run(compression.gathered(compression.top_k(k=1)), inputs, op=op, wire="virtual")
        assert repr(run).endswith("ranks agree, 28 % off the sum") and run.verdict is None


def test_what_is_off_a_sum_of_zeros_is_told_in_its_own_unit():
    x = np.array([0.1, -0.7, 30])
    for add, said in ((0.25, "ranks agree, up to 0.75 off a sum of 0"), (0, "every rank holds a rounded sum")):
        method = compression.own(lambda x: x, lambda m, add=add: m + add)
        run = rl.run(compression.gathered(method), [x, 2 * x, -3 * x], wire="virtual")
        assert repr(run).endswith(said) and run.verdict is None
    far = compression.own(lambda x: x, lambda m: 3.5 * m)
    assert repr(rl.run(compression.gathered(far), [x, x], wire="virtual")).endswith("ranks agree, 250 % off the sum")


def test_a_decompressor_that_is_not_the_same_everywhere_is_found():
    import os

    method = compression.own(lambda x: x, lambda message: message * (1 + os.getpid() % 97 / 1000))
    run = rl.run("ring", gradients(3, 6), wraps=[method])
    assert isinstance(run.verdict, WrongResult)
    assert repr(run).endswith("ranks differ")


def test_what_comes_back_in_another_shape_says_whose_chunk_it_was():
    half = compression.own(lambda x: x[::2], lambda message: np.repeat(message, 2))
    with pytest.raises(WrongResult) as found:
        rl.run("ring", gradients(4, 14), wraps=[half])  # chunks of 4, 4, 3 and 3
    assert found.value.lines[0] == (
        "rank 2: an array of shape (3,) came back from decompress as shape (4,), c2 in round 0 of 6"
    )
    assert (found.value.rank, found.value.round) == (2, 0)


@pytest.mark.parametrize(
    ("inputs", "options", "said"),
    [
        ([np.arange(8)] * 2, {}, "int64 gradients cannot be compressed by TopK"),
        ([np.ones(8), np.array([1, 1, 1, 1, 1, 1, np.nan, 1])], {}, r"rank 1's input holds nan in c1 \(element 6\)"),
        ([np.ones(8), np.full(8, -np.inf)], {}, r"rank 1's input holds -inf in c0 \(element 0\)"),
        ([np.ones(8)] * 2, {"op": "max"}, "op='max' does not go with compression"),
        ([np.ones(8)] * 2, {"wire_dtype": "float32"}, "wire_dtype='float32' does not go with compression"),
        ([np.ones(8) * 1j] * 2, {}, "complex128 gradients cannot be compressed"),
        ([np.ones(8)] * 4, {"wraps": [compression.top_k(k=3)]}, "k=3, and c3 has 2 elements"),
    ],
)
def test_what_cannot_be_compressed_never_moves(inputs, options, said):
    with pytest.raises(BadInput, match=said):
        rl.run("ring", inputs, wire="virtual", **({"wraps": [compression.top_k(0.5)]} | options))
    if "wraps" not in options:
        with pytest.raises(BadInput, match=said):
            rl.run(compression.gathered(compression.top_k(0.5)), inputs, wire="virtual", **options)


def test_what_is_no_float_array_travels_as_it_is():
    def talks(chunks, rank, send, recv):
        heard = []
        for message in (np.arange(3), [np.arange(2), 5], "a", None, [], (1.5, np.ones(2))):
            send(message, rank)
            heard.append(recv(rank))
        assert heard[0].tolist() == [0, 1, 2] and heard[1][0].tolist() == [0, 1] and heard[1][1] == 5
        assert heard[2:5] == ["a", None, []] and heard[5][0] == 1.5 and heard[5][1].tolist() == [1, 1]
        return rl.ring_allreduce(chunks, rank, send, recv)

    run = rl.run(talks, gradients(3, 9), wraps=[compression.top_k(1)])
    assert "every rank holds the sum" in repr(run)


@pytest.mark.parametrize(
    ("wraps", "said"),
    [
        ([compression.sign(), compression.int8()], "two ways of compressing, one upon the other"),
        ([compression.low_rank(1)], "is for training runs"),
        ([compression.plan(compression.sign())], "is for training runs"),
    ],
)
def test_ways_that_do_not_go_into_a_run_are_told(wraps, said):
    with pytest.raises(BadInput, match=said):
        rl.run("ring", gradients(2, 4), wraps=wraps)


def test_sums_that_are_too_large_are_told_by_the_run_alone():
    with pytest.warns(NumberWarning, match="overflow"):
        run = rl.run("ring", [x * 8e307 for x in gradients(4, 40, float)], wire="virtual", wraps=[compression.int8()])
    assert run.verdict is None and "overflowed" in repr(run)
