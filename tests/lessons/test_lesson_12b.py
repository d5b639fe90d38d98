"""Lesson 12b: its conclusions in other settings, and its PowerSGD against an SVD and PyTorch."""

import importlib.util
import inspect
import os
from functools import partial

import numpy as np
import pytest
from lesson_definitions import define, definitions

import ringlab as rl


def load(ranks=4, steps=100):
    images, labels = rl.training.digits()
    return definitions("12b", model=rl.training.model, images=images, labels=labels, RANKS=ranks, STEPS=steps)


@pytest.fixture(scope="module")
def lesson():
    return load()


def best_loss(lesson, compress, place, rates=(0.2, 0.35, 0.6, 1, 1.5, 2.5, 4, 10), seeds=(6, 7, 8), **options):
    """The median loss at the best of `rates`, on seeds that the lesson does not use."""
    return min(np.median([lesson.train(compress, place, rate, seed, **options) for seed in seeds]) for rate in rates)


def test_shared_momentum_is_the_recurrence_of_1_bit_adam():
    """DeepSpeed keeps an average of the gradients, and replaces it by the result of the compressed all-reduce."""
    lesson, model = load(ranks=3, steps=20), rl.training.model
    initial = model.start((64, 32, 10), 5)
    w, average, errors = model.flatten(initial), 0, np.zeros((3, 2410))
    for batches in lesson.draw_batches(5, by_digit=False):
        messages = []
        for error, batch in zip(errors, batches):
            grads = model.gradients(model.unflatten(w, initial), lesson.images[batch], lesson.labels[batch])
            error += 0.9 * average + 0.1 * model.flatten(grads)
            messages.append(np.abs(error).mean() * np.where(error < 0, -1, 1))
            error -= messages[-1]
        average = np.mean(messages, axis=0)
        w = w - 2 * average
    assert lesson.train(lesson.one_bit, "shared", 2, 5) == pytest.approx(lesson.loss_of(model.unflatten(w, initial)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ranks", "steps", "by_digit"),
    [
        (4, 100, False),
        (4, 100, True),
        pytest.param(16, 100, False, marks=pytest.mark.night),
        pytest.param(4, 1000, False, marks=pytest.mark.night),
    ],
)
def test_one_bit_gains_from_shared_momentum_and_int8_needs_none(ranks, steps, by_digit):
    lesson = load(ranks, steps)
    loss = partial(best_loss, lesson, by_digit=by_digit)
    shared = loss(lesson.one_bit, "shared", [1.5, 2.5, 4])
    assert shared < loss(lesson.one_bit, "after") / 2
    assert loss(lesson.int8, "after", [2.5]) == pytest.approx(loss(lesson.uncompressed, "after", [2.5]), rel=0.15)
    if by_digit:
        assert all(shared < loss(lesson.one_bit, place, feedback=False) / 2 for place in ("after", "shared"))
        assert shared < loss(lesson.one_bit, "after", mu=0) / 1.5


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("place", ["after", "shared"])
def test_no_rate_beyond_the_grid_does_better(lesson, place):
    loss = partial(best_loss, lesson, lesson.one_bit, place)
    assert loss() < loss([0.1, 20])


def with_edits(function, *edits):
    """The lesson, with each (old, new) of `edits` applied to one of its functions."""
    lesson = load()
    source = inspect.getsource(getattr(lesson, function))
    for old, new in edits:
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    define(lesson, source)
    return lesson


@pytest.mark.slow
@pytest.mark.night
def test_on_shuffled_images_dropping_momentum_is_at_least_as_good_as_sharing_it(lesson):
    loss = partial(best_loss, lesson, lesson.one_bit)
    assert loss("after", mu=0) < loss("shared")


@pytest.mark.slow
def test_on_sorted_images_dropping_momentum_does_harm_only_with_a_single_scale(lesson):
    def by_tensor(x):
        return np.hstack([lesson.one_bit(tensor) for tensor in np.split(x, np.cumsum([2048, 32, 320]), axis=1)])

    loss = partial(best_loss, lesson, place="shared", rates=(0.6, 1, 1.5, 2.5), by_digit=True)
    assert loss(by_tensor, mu=0) == pytest.approx(loss(by_tensor), abs=0.04)
    assert loss(lesson.one_bit, mu=0) > loss(lesson.one_bit) + 0.04


@pytest.mark.slow
def test_momentum_after_compression_reaches_the_loss_of_problem_2():
    lesson = load(steps=1000)
    assert round(best_loss(lesson, lesson.one_bit, "after", rates=(0.6,), seeds=(0, 1, 2)), 2) == 0.02


@pytest.mark.slow
@pytest.mark.night
def test_with_two_compressions_dropping_momentum_ties_with_sharing_it_on_sorted_images():
    lesson = with_edits(
        "train",
        ("residual = 0", "residual = of_mean = 0"),
        ("# the all-reduce", "+ of_mean; exact = mean; mean = compress(mean[None])[0]; of_mean = exact - mean"),
    )

    def by_chunk(x):
        return np.hstack([lesson.one_bit(chunk) for chunk in np.array_split(x, 4, axis=1)])

    loss = partial(best_loss, lesson, by_chunk, by_digit=True)
    shared = loss("shared")
    assert loss("after", mu=0) == pytest.approx(shared, rel=0.35)
    assert shared < loss("after") / 1.5


@pytest.mark.slow
def test_tuned_powersgd_approaches_the_baseline_as_it_gets_more_columns(lesson):
    def loss(columns):
        return np.mean([lesson.powersgd(lesson.OneRank(), columns, 2.5, seed) for seed in (6, 7)])

    one, two, exact = loss(1), loss(2), loss(32)
    assert two < 1.3 * exact and two < one < 2.5 * exact


def test_powersgd_with_32_columns_is_uncompressed_training_with_the_authors_step():
    """Algorithm 2 of Vogels et al.: m <- mu m + update, and w <- w - lr (update + m)."""
    lesson, model = load(steps=10), rl.training.model
    initial = model.start((64, 32, 10), 5)
    w, momentum = model.flatten(initial), 0
    for batch in lesson.draw_batches(5, by_digit=False).reshape(10, -1):
        update = model.flatten(model.gradients(model.unflatten(w, initial), lesson.images[batch], lesson.labels[batch]))
        momentum = 0.9 * momentum + update
        w = w - 0.15 * (update + momentum)
    expected = pytest.approx(lesson.loss_of(model.unflatten(w, initial)))
    assert lesson.powersgd(lesson.OneRank(), 32, 1.5, 5) == expected


@pytest.mark.parametrize(("delta", "mu", "rate"), [(1 / 3, 0.9, 0.8), (0.1, 0.5, 0.2), (0.8, 0.95, 3)])
def test_feedback_is_a_second_momentum_which_sharing_merges_with_the_first(lesson, delta, mu, rate):
    after, shared = [1.0], [1.0]
    message = velocity = merged = 0
    for _ in range(99):
        message = (1 - delta) * message + delta * after[-1]
        velocity = mu * velocity + message
        after.append(after[-1] - rate * (1 - mu) * velocity)
        merged = (1 - delta * (1 - mu)) * merged + delta * shared[-1]
        shared.append(shared[-1] - rate * (1 - mu) * merged)
    assert lesson.roll_ball("after", delta, rate, mu) == pytest.approx(after)
    assert lesson.roll_ball("shared", delta, rate, mu) == pytest.approx(shared)


@pytest.mark.parametrize("rate", [0.3, 0.6, 0.75, 4])
def test_the_swings_grow_only_with_momentum_after_compression_above_a_rate_of_two_thirds(lesson, rate):
    for place in ("after", "shared"):
        distance = np.abs(lesson.roll_ball(place, rate=rate))
        assert (distance[60:].max() > distance[10:50].max()) == (place == "after" and rate > 2 / 3)


@pytest.mark.parametrize(("delta", "mu"), [(1 / 3, 0.9), (1 / 3, 0.5), (0.1, 0.95), (0.6, 0.8)])
def test_at_the_stability_limit_two_eigenvalues_reach_the_unit_circle(delta, mu):
    def magnitudes(rate):
        message = np.array([1 - delta, 0, delta])  # in terms of the previous message, velocity and weight
        velocity = message + [0, mu, 0]
        weight = [0, 0, 1] - rate * (1 - mu) * velocity
        return np.sort(np.abs(np.linalg.eigvals([message, velocity, weight])))

    limit = 1 / (mu * (1 - delta)) - 1
    assert magnitudes(limit) == pytest.approx([mu * (1 - delta), 1, 1])
    assert magnitudes(0.9 * limit)[-1] < 1 < magnitudes(1.1 * limit)[-1]


def a_third(x):
    return x / 3


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [[6], pytest.param([10, 11, 12], marks=pytest.mark.night)])
def test_on_shuffled_images_merging_or_weakening_the_two_momenta_helps(lesson, seeds):
    loss = partial(best_loss, lesson, seeds=seeds)
    assert loss(a_third, "shared", [1]) < loss(a_third, "after") / 2
    after = loss(lesson.one_bit, "after")
    assert loss(lesson.one_bit, "after", [4], feedback=False) < after / 1.5
    assert loss(lesson.one_bit, "after", [1.5], mu=0.5) < after / 1.5


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("by_digit", [False, True])
def test_momentum_after_compression_does_better_if_it_is_lower(lesson, by_digit):
    loss = partial(best_loss, lesson, lesson.one_bit, "after", by_digit=by_digit)
    assert loss(mu=0.5) < loss() / 1.3


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seeds", [(3, 4, 5), (6, 7, 8), (9, 10, 11)])
def test_a_second_column_closes_over_half_of_the_gap_to_uncompressed_training(lesson, seeds):
    def best(columns):
        run = partial(lesson.powersgd, lesson.OneRank(), columns)
        return min(np.median([run(rate, seed) for seed in seeds]) for rate in (1, 1.5, 2.5, 4, 6, 10))

    one, two, uncompressed = map(best, (1, 2, 32))
    assert one > 2 * uncompressed
    assert two < (one + uncompressed) / 2


def test_a_rank_sees_three_or_four_digits_of_the_sorted_images(lesson):
    digits = lesson.labels[lesson.draw_batches(0, by_digit=True)]
    assert {np.unique(digits[:, rank]).size for rank in range(4)} == {3, 4}


@pytest.mark.parametrize(("ranks", "columns"), [(2, 1), (3, 3)])
def test_power_iteration_converges_to_the_svd_of_the_mean_even_after_a_zero_gradient(lesson, ranks, columns):
    matrices = np.random.default_rng(ranks).normal(size=(ranks, 9, 5)) * 0.4 ** np.arange(5)

    def program(comm, power_step):
        _, v = power_step(comm, np.zeros((9, 5)), np.ones((5, columns)))
        for _ in range(30):
            approximation, v = power_step(comm, matrices[comm.rank], v)
        return approximation

    u, sigma, vt = np.linalg.svd(matrices.mean(axis=0))
    best = u[:, :columns] * sigma[:columns] @ vt[:columns]
    np.testing.assert_allclose(rl.launch(program, ranks, "virtual", (lesson.power_step,)), [best] * ranks, atol=1e-8)


@pytest.mark.slow
def test_powersgd_keeps_up_with_momentum_with_the_derived_fraction_of_the_bytes(lesson):
    run = rl.launch(lesson.powersgd, 4, args=(2, 1.5, 5))
    assert len(set(run)) == 1
    assert run[0] == pytest.approx(lesson.powersgd(lesson.OneRank(), 2, 1.5, 5), rel=1e-4)
    assert run[0] == pytest.approx(lesson.powersgd(lesson.OneRank(), 32, 1.5, 5), rel=0.25)
    assert sum(run.sent) == 100 * 2 * 3 * 8 * (2 * (96 + 42) + 42)


@pytest.mark.slow
@pytest.mark.skipif(not importlib.util.find_spec("torch") and not os.environ.get("CI"), reason="needs PyTorch")
def test_power_steps_with_error_feedback_match_pytorchs_hook(lesson):
    grads = np.random.default_rng(0).normal(size=(2, 6, 12, 8))  # by rank and step

    def with_pytorch(rank, size):
        import torch
        from torch.distributed.algorithms.ddp_comm_hooks import powerSGD_hook as hooks

        layer = torch.nn.Linear(8, 12, bias=False, dtype=torch.float64)
        ddp, history = torch.nn.parallel.DistributedDataParallel(layer), []
        state = hooks.PowerSGDState(None, matrix_approximation_rank=2, start_powerSGD_iter=2)
        ddp.register_comm_hook(state, hooks.powerSGD_hook)
        for step, grad in enumerate(torch.tensor(grads[rank])):
            ddp.zero_grad()
            ddp(torch.eye(8, dtype=torch.float64)).backward(grad.T)
            if step >= 2:
                history.append([x.numpy().copy() for x in (layer.weight.grad, state.q_memory_dict[0])])
        return history

    def with_the_lesson(comm, power_step, first, v):
        residual, updates = grads[comm.rank, 2] - first, []
        for grad in grads[comm.rank, 3:]:
            update, v = power_step(comm, grad + residual, v)
            residual += grad - update
            updates.append(update)
        return updates

    try:
        (first, v), *later = rl.interop.launch_torch(with_pytorch, 2)[0]
    finally:
        rl.close()  # later tests should not fork ranks that carry PyTorch
    ours = rl.launch(with_the_lesson, 2, wire="virtual", args=(lesson.power_step, first, v.reshape(8, 2)))[0]
    np.testing.assert_allclose(ours, [update for update, _ in later], atol=1e-10)
