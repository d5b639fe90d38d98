"""Ways to say an array in fewer bytes: what arrives, how many bytes it took, and what is refused."""

import doctest

import numpy as np
import pytest

import ringlab as rl
from ringlab import compression
from ringlab.compression import counts, draws, levels
from ringlab.training.buckets import SHAPES
from ringlab.verdicts import BadInput, WrongResult
from ringlab.wires.codec import numbers_in

X = np.array([3, -5, 0, 1, 5, -2, 4, -1], np.float32)
LOSSY = {
    "top_k": compression.top_k(0.25),
    "random_k": compression.random_k(0.25),
    "unbiased random_k": compression.random_k(0.25, unbiased=True),
    "threshold": compression.threshold(4),
    "int8": compression.int8(),
    "stochastic int8": compression.int8(stochastic=True),
    "qsgd": compression.qsgd(3),
    "ternary": compression.ternary(),
    "sign": compression.sign(),
}
ALL = {**LOSSY, "nonzero": compression.nonzero()}


def nbytes(message):
    """The bytes of a message that count."""
    return sum(part.nbytes for part in message)


@pytest.mark.parametrize("module", [counts, draws, levels], ids=lambda module: module.__name__)
def test_examples_are_true(module):
    assert doctest.testmod(module).failed == 0 < doctest.testmod(module).attempted


def test_lots_have_nothing_to_do_with_those_drawn_elsewhere():
    """Places of one and of several numbers; a chain that begins with 0 once came out as its last number alone."""
    places = [(), (0,), (1,), (2,), (0, 0), (0, 1), (1, 0), (0, 0, 1)]
    lots = np.array([draws.uniform(20_000, *place) for place in places])
    assert np.abs(np.corrcoef(lots) - np.eye(len(places))).max() < 0.04  # more than five sigma
    assert np.abs(lots.mean(axis=1) - 0.5).max() < 0.012


# ---- few elements ----------------------------------------------------------------------------------------------------


def test_top_k_sends_the_largest_and_of_equals_the_first():
    assert compression.top_k(k=3).sent(X).tolist() == [0, -5, 0, 0, 5, 0, 4, 0]
    assert compression.top_k(k=1).sent(X).tolist() == [0, -5, 0, 0, 0, 0, 0, 0]
    assert compression.top_k(k=2).sent(np.ones(4)).tolist() == [1, 1, 0, 0]
    assert nbytes(compression.top_k(k=3).compress(X)) == 3 * (4 + 4)
    assert nbytes(compression.top_k(k=3).compress(X.astype(np.float64))) == 3 * (4 + 8)


def test_top_k_sends_what_is_no_number_first_so_that_it_is_seen():
    x = np.array([1, np.nan, -7, np.nan, 9])
    assert np.isnan(compression.top_k(k=1).sent(x)[1])
    np.testing.assert_array_equal(compression.top_k(k=3).sent(x), [0, np.nan, 0, np.nan, 9])


@pytest.mark.parametrize(
    ("ratio", "size", "k"), [(0.01, 700, 7), (0.01, 701, 8), (0.01, 3, 1), (1, 5, 5), (0.3, 10, 3)]
)
def test_a_share_is_rounded_up_and_not_by_an_accident_of_floats(ratio, size, k):
    assert np.count_nonzero(compression.top_k(ratio).sent(np.arange(1.0, size + 1))) == k
    assert np.count_nonzero(compression.random_k(ratio).sent(np.arange(1.0, size + 1))) == k


def test_random_k_draws_other_places_elsewhere_and_is_right_in_the_mean():
    fair = compression.random_k(k=2, unbiased=True)
    draws = np.array([fair.sent(X, place) for place in range(4000)])
    assert {np.count_nonzero(draw) for draw in draws} == {1, 2}  # X holds a 0
    assert (draws[0] != draws[1]).any() and (fair.sent(X, 7) == draws[7]).all()
    assert np.abs(draws.mean(axis=0) - X).max() < 5 * 5 * np.sqrt(3 / 4000)  # variance x^2 (n/k - 1), five sigma


def test_a_threshold_sends_many_or_none():
    assert compression.threshold(4).sent(X).tolist() == [0, -5, 0, 0, 5, 0, 4, 0]
    assert nbytes(compression.threshold(6).compress(X)) == 0
    assert not compression.threshold(6).sent(X).any()


def test_nonzero_loses_nothing_and_never_takes_more_than_the_array():
    sparse = np.array([0, 0, 7, 0, 0, 0, np.nan, 0], np.float32)
    np.testing.assert_array_equal(compression.nonzero().sent(sparse), sparse)
    assert nbytes(compression.nonzero().compress(sparse)) == 16
    assert compression.nonzero().sent(X).tolist() == X.tolist()
    assert nbytes(compression.nonzero().compress(X)) == X.nbytes


def test_top_k_leaves_at_most_its_share_behind():
    x = np.sin(np.arange(1000.0))
    left = x - compression.top_k(0.1).sent(x)
    assert 0 < left @ left < 0.9 * (x @ x)
    flat = np.where(np.arange(1000) % 3, 1.0, -1.0)
    left = flat - compression.top_k(0.1).sent(flat)
    assert left @ left == 0.9 * (flat @ flat)


# ---- few bits --------------------------------------------------------------------------------------------------------


def test_int8_has_127_steps_up_to_the_largest():
    x = np.array([127, -64.4, 0.6, 0], np.float32)
    assert compression.int8().sent(x).tolist() == [127, -64, 1, 0]
    assert nbytes(compression.int8().compress(x)) == 4 + 4


@pytest.mark.parametrize(("s", "bits"), [(1, 2), (3, 3), (7, 4), (15, 5), (127, 8)])
def test_levels_are_packed_without_gaps(s, bits):
    assert nbytes(compression.qsgd(s).compress(np.ones(800, np.float32))) == 4 + 100 * bits


def test_levels_by_lot_are_right_in_the_mean():
    method = compression.ternary()
    draws = np.array([method.sent(X, place) for place in range(4000)])
    assert set(np.unique(draws)) == {-5, 0, 5}
    assert np.abs(draws.mean(axis=0) - X).max() < 5 * 2.5 / np.sqrt(4000)


@pytest.mark.parametrize("s", [1, 4, 16, 32, 127])
def test_the_variance_of_qsgd_keeps_below_its_bound(s):
    """min(n / s^2, sqrt(n) / s) of ||x||^2 (Alistarh et al. 2017, lemma 3.1)."""
    x = np.sin(np.arange(1024) * 1.7) * np.arange(1024)
    errors = [compression.qsgd(s).sent(x, place) - x for place in range(20)]
    variance = np.mean([e @ e for e in errors]) / (x @ x)
    assert min(1024 / s**2, 32 / s) / 20 < variance < min(1024 / s**2, 32 / s)


def test_a_sign_is_one_bit_and_the_mean_size():
    assert compression.sign().sent(np.array([3.0, -1, 0, -4])).tolist() == [2, -2, 2, -2]
    assert nbytes(compression.sign().compress(np.ones(1000, np.float32))) == 4 + 125
    x = X.astype(float)
    left = x - compression.sign().sent(x)
    assert left @ left == pytest.approx((1 - np.abs(x).sum() ** 2 / (8 * x @ x)) * (x @ x))


@pytest.mark.parametrize("name", ["int8", "qsgd", "ternary", "sign"])
def test_a_nan_is_seen_everywhere_and_not_hidden_in_a_scale(name):
    assert np.isnan(LOSSY[name].sent(np.array([1, np.nan, 2]))).all()


# ---- all of them -----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("dtype", ["float16", "float32", "float64"])
@pytest.mark.parametrize("shape", [(), (0,), (1,), (3, 0), (4, 5)])
@pytest.mark.parametrize("name", ALL)
def test_shape_and_dtype_come_back_whatever_they_are(name, shape, dtype):
    x = (np.arange(np.prod(shape)) - 2.0).reshape(shape).astype(dtype)
    before = x.copy()
    seen = ALL[name].sent(x)
    assert (seen.shape, seen.dtype) == (x.shape, x.dtype)
    assert (x == before).all()
    assert ALL[name].sent(np.zeros(9, dtype)).tolist() == [0] * 9


@pytest.mark.parametrize("name", ALL)
def test_whole_numbers_are_no_gradients(name):
    with pytest.raises(BadInput, match="int64 numbers cannot be compressed"):
        ALL[name].compress(np.arange(4))


@pytest.mark.parametrize(
    ("make", "said"),
    [
        (lambda: compression.top_k(), "how many elements are to be sent"),
        (lambda: compression.top_k(0.1, k=3), "how many elements are to be sent"),
        (lambda: compression.top_k(k=0), "k=0 is out of range"),
        (lambda: compression.top_k(0), "ratio=0 is out of range"),
        (lambda: compression.top_k(1.5), "ratio=1.5 is out of range"),
        (lambda: compression.random_k(float("nan")), "ratio=nan is not a valid number"),
        (lambda: compression.threshold(0), "least=0 is out of range"),
        (lambda: compression.qsgd(200), "s=200 is out of range"),
        (lambda: compression.qsgd(norm="l1"), "norm='l1' is not known"),
        (lambda: compression.low_rank(0), "rank=0 is out of range"),
        (lambda: compression.top_k(k=5).compress(np.ones(4)), "k=5 of 4 elements"),
        (lambda: compression.own(None, abs), "compress=None is not a function"),
        (lambda: compression.gathered("top_k"), "'top_k' is not a compressor"),
    ],
)
def test_what_cannot_be_is_told(make, said):
    with pytest.raises(BadInput, match=said):
        make()


def test_your_own_way_must_give_back_as_many_numbers():
    half = compression.own(lambda x: x[::2], lambda message: np.repeat(message, 2))
    assert half.sent(np.arange(4.0)).tolist() == [0, 0, 2, 2]
    with pytest.raises(WrongResult, match=r"shape \(5,\) came back from decompress as shape \(6,\)"):
        half.sent(np.arange(5.0))
    with pytest.raises(WrongResult, match="came back from decompress as None"):
        compression.own(abs, lambda message: None).sent(np.arange(5.0))


def test_a_decompress_that_works_in_place_changes_no_message():
    """On a ring every message is expanded by its sender, and again by each who hands it on."""

    def negate(message):
        for part in message["parts"]:
            part *= -1
        return np.concatenate(message["parts"])

    method = compression.own(lambda x: {"parts": [-x[:1], -x[1:]]}, negate)
    message = method.compress(X)
    assert [method.decompress(message).tolist() for _ in range(3)] == [X.tolist()] * 3
    run = rl.run("ring", [X, 3 * X, 5 * X], wire="virtual", wraps=[method])
    assert [out.tolist() for out in run.outputs] == [(9 * X).tolist()] * 3


@pytest.mark.parametrize(
    ("message", "bytes_"),
    [
        ([np.empty((7, 0)), np.empty((0, 9, 9))], 8 + 16),
        ([None, (), None, "", [[], {}]], 6),
        ({"": None}, 2),
        ((), 1),
        (np.empty(0, np.int16), 1),
        ([np.zeros(3, np.int16), 5, False, "ab"], 6 + 8 + 1 + 2),
    ],
    ids=repr,
)
def test_what_is_told_without_bytes_takes_some(message, bytes_):
    """The shapes of empty arrays could say all numbers of a gradient, and a row of None and () all their bits."""
    header, *parts = compression.own(lambda x: message, lambda m: np.zeros(8)).compress(X)
    assert header.nbytes == 0 and numbers_in(parts) == bytes_


# ---- what is counted -------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("network", "rank", "numbers", "times"),
    [
        ("resnet18-cifar", 1, 45_935, 243),
        ("resnet18-cifar", 2, 82_260, 136),
        ("resnet18-cifar", 4, 154_910, 72),
        ("lstm", 1, 93_488, 310),
        ("lstm", 2, 142_507, 203),
        ("lstm", 4, 240_545, 120),
    ],
)
def test_low_rank_saves_what_its_paper_says(network, rank, numbers, times):
    method = compression.low_rank(rank)
    sent = whole = 0
    for _, shape in SHAPES[network]:
        size = int(np.prod(shape))
        n, m, columns = method.factors(shape) or (1, 0, size)
        sent += columns * (n + m)
        whole += size
    assert sent == numbers
    assert round(whole / sent) == times


# ---- low rank --------------------------------------------------------------------------------------------------------


def test_a_matrix_of_low_rank_is_exact_and_a_start_goes_on():
    rows, columns = np.arange(1.0, 21)[:, None], np.cos(np.arange(30.0))[None]
    thin = rows @ columns + np.sin(rows) @ columns**2
    method = compression.low_rank(2)
    (whole, vector), mine, flats = method.reduce([thin, np.arange(3.0)], [None, None], lambda x: 2 * x)
    np.testing.assert_allclose(whole, 2 * thin, atol=1e-10)
    np.testing.assert_allclose(mine[0], thin, atol=1e-10)
    assert vector.tolist() == [0, 2, 4] and mine[1].tolist() == [0, 1, 2]
    assert (flats[0].shape, flats[1]) == ((30, 2), None)


def test_a_warm_start_finds_the_best_matrix_of_its_rank():
    noisy = np.cos(np.outer(np.arange(20.0), np.arange(30.0) ** 1.5))
    sizes = np.linalg.svd(noisy, compute_uv=False)
    best = np.sqrt(np.sum(sizes[3:] ** 2))
    method, flats, errors = compression.low_rank(3), [None], []
    for _ in range(200):
        (near,), _, flats = method.reduce([noisy], flats, lambda x: x)
        errors.append(np.linalg.norm(near - noisy))
    assert errors[0] > 1.02 * best
    assert errors[-1] == pytest.approx(best, rel=1e-6)


def test_what_two_factors_make_no_smaller_goes_whole():
    method = compression.low_rank(2)
    assert method.factors((3, 5)) is None and method.factors((7,)) is None and method.factors((0, 4)) is None
    assert method.factors((8, 3, 2, 2)) == (8, 12, 2)
    square = np.arange(4.0).reshape(2, 2)
    assert method.reduce([square], [None], lambda x: 3 * x)[0][0].tolist() == [[0, 3], [6, 9]]


@pytest.mark.parametrize("dtype", [np.float32, np.float64])
@pytest.mark.parametrize("fill", [0.0, 1.0, 1e-200, np.nan, np.inf], ids=["zero", "rank 1", "tiny", "nan", "inf"])
def test_low_rank_recovers_from_a_degenerate_gradient(fill, dtype):
    rng, method = np.random.default_rng(0), compression.low_rank(2)
    with np.errstate(all="ignore"):
        *_, previous = method.reduce([np.full((12, 9), fill, dtype)], [None], lambda x: x)
    matrix = (rng.normal(size=(12, 2)) @ rng.normal(size=(2, 9))).astype(dtype)
    (result,), _, _ = method.reduce([matrix], previous, lambda x: x)
    np.testing.assert_allclose(result, matrix, atol=1e-4)
