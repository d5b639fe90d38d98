"""Lesson 08: same sum, different bits. Its numbers, and its two exercises with solutions and wrong answers."""

import re

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab import numerics

HUGE = [np.full(3, x, np.float32) for x in (1e8, -1e8, 1)]


def from_one(chunks, rank, send, recv):
    rl.reduce_scatter(chunks, rank, send, recv, shift=1)
    return rl.all_gather(chunks, rank, send, recv, shift=1)


# ---- what the lesson says --------------------------------------------------------------------------------------------


def test_a_one_added_to_a_hundred_million_is_lost():
    assert float(numerics.ulp(np.float32(1e8))) == 8
    assert np.float32(1e8) + np.float32(1) == np.float32(1e8)


def test_constant_in_not_constant_out():
    run = rl.run("ring", HUGE)
    assert [run.trace.order(c) for c in range(3)] == ["(0 + 1) + 2", "(1 + 2) + 0", "(2 + 0) + 1"]
    assert run.outputs[0].tolist() == [1, 0, 0]
    assert rl.run(from_one, HUGE).outputs[0].tolist() == [0, 0, 1]
    assert numerics.count_replicas(run.outputs) == 1
    exact = numerics.exact_sum([x[1] for x in HUGE])
    assert exact == 1
    assert f"{numerics.worst_bound(3, 'fp32') * (2e8 + 1):.1f}" == "23.8"


def test_ring_and_doubling_lose_ones_in_different_places():
    four = [np.full(4, x, np.float32) for x in (2**24, 1, 1, -(2**24))]
    assert rl.run("ring", four).outputs[0].tolist() == [0, 2, 2, 2]
    assert rl.run("doubling", four).outputs[0].tolist() == [1, 1, 1, 1]


def test_buckets_move_the_one():
    six = [np.full(6, v, np.float32) for v in (1e8, -1e8, 1)]
    halves = [rl.run("ring", [v[part] for v in six]).outputs[0] for part in (slice(0, 3), slice(3, 6))]
    assert rl.run("ring", six).outputs[0].tolist() == [1, 1, 0, 0, 0, 0]
    assert np.concatenate(halves).tolist() == [1, 0, 0, 1, 0, 0]


def test_two_ranks_never_differ():
    inputs = [x.astype(np.float32) for x in numerics.normals(9, (2, 5_000))]
    results = {rl.run(name, inputs, wire="virtual").outputs[1].tobytes() for name in rl.ALGORITHMS if name != "switch"}
    results.add(rl.run(from_one, inputs, wire="virtual").outputs[0].tobytes())
    assert len(results) == 1


def test_the_trees_of_three_algorithms():
    orders = {name: rl.run(name, ranks=8, wire="virtual").trace.order(0) for name in ("ring", "tree", "halving")}
    assert orders == {
        "ring": "((((((0 + 1) + 2) + 3) + 4) + 5) + 6) + 7",
        "tree": "((7 + 6) + (5 + 4)) + ((3 + 2) + (1 + 0))",
        "halving": "((7 + 3) + (5 + 1)) + ((6 + 2) + (4 + 0))",
    }


@pytest.mark.slow
def test_trainings_by_ring_and_doubling_drift_apart_and_pass_around_makes_four_models():
    ring, doubling, around = (
        rl.training.train(algorithm=name, epochs=6, progress=False) for name in ("ring", "doubling", "pass_around")
    )
    assert 0.1 < numerics.differing(ring.weights, doubling.weights) < 0.9
    np.testing.assert_allclose(ring.weights, doubling.weights, atol=1e-12)
    assert (ring.replicas, doubling.replicas, around.replicas) == (1, 1, 4)
    assert min(one.accuracy for one in (ring, doubling, around)) > 0.95


# ---- exercise: the order ---------------------------------------------------------------------------------------------

ORDERS = {
    "as the ring": (lambda chunk, p: [(chunk + k) % p for k in range(p)], None),
    "as numpy gives it": (lambda chunk, p: (chunk + np.arange(p)) % p, None),
    "in an array of zeros": (lambda chunk, p: np.zeros(p) + (chunk + np.arange(p)) % p, None),
    "the first two swapped": (lambda chunk, p: [(chunk + k) % p for k in (1, 0, *range(2, p))], None),
    "a star": (lambda chunk, p: list(range(p)), "That is how a star adds"),
    "one late": (lambda chunk, p: [(chunk + 1 + k) % p for k in range(p)], "begins one rank late"),
    "one early": (lambda chunk, p: [(chunk - 1 + k) % p for k in range(p)], "begins one rank early"),
    "downwards": (lambda chunk, p: [(chunk - k) % p for k in range(p)], "travels to the next higher rank"),
    "backwards": (lambda chunk, p: [(chunk + k) % p for k in range(p)][::-1], "against the direction"),
    "not round the corner": (lambda chunk, p: [chunk + k for k in range(p)], "each of the 4 ranks must appear once"),
    "right for 4 only": (
        lambda chunk, p: [(chunk + k) % 4 for k in range(4)],
        r"order\(0, 2\) says \[0, 1, 2, 3\]; each of the 2",
    ),
    "a number": (lambda chunk, p: 3, "says 3; each of the 4 ranks"),
    "no ranks": (lambda chunk, p: [None] * p, "must appear once"),
    "a stub": (lambda chunk, p: [], r"not written yet: order\(2, 4\) gives \[\]"),
    "raises": (lambda chunk, p: [1 // 0], "raised ZeroDivisionError"),
    "too few arguments": (lambda chunk: [], "does not take that"),
}


# ---- exercise: find the drift ----------------------------------------------------------------------------------------


def ranks_where(differ):
    return lambda outputs: [rank for rank, output in enumerate(outputs) if differ(output, outputs[0])]


DRIFTS = {
    "bytes": (ranks_where(lambda a, b: a.tobytes() != b.tobytes()), None),
    "as numpy gives it": (lambda outputs: np.array(DRIFTS["bytes"][0](outputs), int), None),
    "appended to an empty array": (lambda outputs: np.append([], DRIFTS["bytes"][0](outputs)), None),
    "a set": (lambda outputs: set(DRIFTS["bytes"][0](outputs)), None),
    "words": (ranks_where(lambda a, b: (a.view(np.uint32) != b.view(np.uint32)).any()), None),
    "nearly equal": (ranks_where(lambda a, b: not np.allclose(a, b, equal_nan=True)), "one last bit"),
    "the sums": (ranks_where(lambda a, b: sum(map(float, a)) != sum(map(float, b))), "two elements swapped"),
    "equal": (ranks_where(lambda a, b: not (a == b).all()), "NaN in the same place"),
    "equal or NaN": (ranks_where(lambda a, b: not np.array_equal(a, b, equal_nan=True)), "0 and -0"),
    "the neighbour": (
        lambda outputs: [r for r in range(1, len(outputs)) if outputs[r].tobytes() != outputs[r - 1].tobytes()],
        r"returned \[1\], but the ranks that differ are \[1, 2\]",
    ),
    "yes or no": (lambda outputs: True, "returned True"),
    "a stub": (lambda outputs: None, "not written yet"),
}


@pytest.mark.parametrize("name", DRIFTS)
def test_the_exercise_on_drift(name):
    answer, said = DRIFTS[name]
    outcome = rl.exercises.replicas.check(answer)
    assert outcome.passed == (said is None), outcome
    if said is None:
        assert (
            repr(outcome) == f"passed: {len(rl.exercises.replicas.cases())} sets of replicas, all classified correctly"
        )
    else:
        assert re.search(said, f"{outcome.text}\n{outcome!r}"), outcome


@pytest.mark.parametrize("seed", range(3))
def test_float_sums_differ_within_the_bound_and_fixed_point_sums_do_not_differ(seed):
    lesson, terms = definitions("08"), numerics.normals(seed, (24, 240)).astype(np.float32)
    totals = [lesson.distributed_sum(terms, 4, *options) for options in (["ring"], ["tree"], ["ring", 2])]
    assert len({total.tobytes() for total in totals}) == 3
    assert (abs(totals - numerics.fsum(terms)) <= 8 * 2.0**-24 * abs(terms).sum(axis=0)).all()
    assert lesson.reproducible_sum(terms, 4).tobytes() == lesson.reproducible_sum(terms[::-1], 2, "tree").tobytes()


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.night) for seed in range(2, 8))])
def test_replicas_stay_close_but_a_high_rate_drives_two_runs_apart(seed):
    images, labels = rl.training.digits()
    lesson = definitions("08", model=rl.training.model, images=images, labels=labels)
    low, high = lesson.weight_gaps(0.25, seed), lesson.weight_gaps(1, seed)
    for ring, pass_around, _ in (low, high):
        assert ring == 0 < pass_around < 1e-5
    assert 0 < 1000 * low[-1] < high[-1]


@pytest.mark.slow
@pytest.mark.night
def test_the_high_rate_usually_ends_worse_and_with_two_different_losses():
    images, labels = rl.training.digits()
    lesson = definitions("08", model=rl.training.model, images=images, labels=labels)
    low = np.array([lesson.final_loss("ring", 0.25, seed) for seed in range(8)])
    ring, tree = (np.array([lesson.final_loss(name, 1, seed) for seed in range(8)]) for name in ("ring", "tree"))
    assert np.mean(np.minimum(ring, tree) > low) > 0.5
    assert abs(np.log2(ring / tree)).max() > 1
