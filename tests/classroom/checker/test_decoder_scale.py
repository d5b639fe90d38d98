"""Lesson 12's check accepts lossy formats, and rejects the same formats with a wrong factor in the decoder."""

import numpy as np
import pytest

from ringlab.classroom.checker.decoder_scale import wrong_factor


def levels(rounded, count):
    return lambda x: rounded(x / abs(x).max() * count * 0.99999) * abs(x).max() / count


def largest(x):
    return abs(x) >= np.quantile(abs(x), 0.8)


FORMATS = {
    "scaled sign": lambda x: np.sign(x) * abs(x).mean(),
    "top-k": lambda x: x * largest(x),
    "truncated top-k": lambda x: levels(np.trunc, 7)(x) * largest(x),
    "truncated blocks": lambda x: np.concatenate([levels(np.trunc, 7)(block) for block in np.array_split(x, 4)]),
    "fixed threshold": lambda x: 1.5 * np.sign(x) * (abs(x) >= 1.5),
    "exponent only": lambda x: np.sign(x) * 2 ** np.floor(np.log2(abs(x))),
    "stochastic": levels(lambda x: np.floor(x + np.random.default_rng(1).random(len(x))), 7),
    **{f"{how.__name__} {count}": levels(how, count) for how in (np.trunc, np.floor, np.rint) for count in (2, 7, 127)},
}


def factor(round_trip, top):
    x = np.random.default_rng(0).uniform(-top, top, 260)
    return wrong_factor(round_trip, len(x), x, round_trip(x))


@pytest.mark.parametrize("name", FORMATS)
def test_a_lossy_format_has_no_wrong_factor(name):
    assert [factor(FORMATS[name], top) for top in (1, 2.5, 5)] == [None] * 3


@pytest.mark.parametrize(
    ("name", "wrong"), [("scaled sign", 0.5), ("top-k", 0.8), ("rint 7", 7 / 8), ("rint 7", 7 / 6), ("rint 127", 2)]
)
def test_a_wrong_factor_is_measured(name, wrong):
    assert factor(lambda x: wrong * FORMATS[name](x), 2.5) == pytest.approx(wrong, rel=0.02)


@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize(
    ("count", "scale", "wrong"), [(7, 7 / 8, True), (7, 8 / 7, True), (7, 1, False), (2, 1, False), (2, 0.9, False)]
)
def test_random_rounding_may_shrink_only_where_that_does_no_harm(count, scale, wrong, seed):
    rng = np.random.default_rng(seed)
    unbiased = levels(lambda x: np.floor(x + rng.random(len(x))), count)
    assert (factor(lambda x: scale * unbiased(x), 2.5) is not None) == wrong
