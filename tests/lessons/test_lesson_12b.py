"""Lesson 12b: its conclusions with other seeds, and its PowerSGD against an SVD and PyTorch."""

import importlib.util
import os

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl

MASKED = {"local": 0.9, "mask": True}


@pytest.fixture(scope="module")
def lesson():
    images, labels = rl.training.digits()
    return definitions("12b", model=rl.training.model, images=images, labels=labels)


def best_loss(lesson, compress, rates, **options):
    """The loss at the best of `rates`, on seeds that the lesson does not use."""
    return min(np.mean([lesson.train(compress, rate, seed, **options) for seed in (6, 7)]) for rate in rates)


@pytest.mark.slow
def test_momentum_hurts_top_k_and_no_remedy_reaches_the_tuned_baseline(lesson):
    top = lesson.top_1_percent
    baseline, alone = best_loss(lesson, lesson.uncompressed, [2.5], momentum=0.9), best_loss(lesson, top, [1.5])
    assert baseline < alone < best_loss(lesson, lesson.uncompressed, [1, 2])
    naive = best_loss(lesson, top, [0.35, 0.6], momentum=0.9)
    corrected, masked = best_loss(lesson, top, [0.6], local=0.9), best_loss(lesson, top, [1.5, 2.5], **MASKED)
    assert naive > 2 * alone
    assert corrected == pytest.approx(masked, rel=0.3)
    for remedy in (corrected, masked, best_loss(lesson, lesson.scheduled, [1.5], **MASKED)):
        assert 1.3 * alone < remedy < naive
    assert best_loss(lesson, lambda x, step: lesson.top_k(x, 240), [2.5], momentum=0.9) < 1.5 * baseline


@pytest.mark.slow
def test_with_momentum_int8_keeps_up_and_one_bit_suffers_from_its_feedback(lesson):
    baseline = best_loss(lesson, lesson.uncompressed, [2.5, 4], momentum=0.9)
    assert best_loss(lesson, lesson.int8, [2.5, 4], momentum=0.9) == pytest.approx(baseline, rel=0.15)
    without = best_loss(lesson, lesson.one_bit, [2.5, 4, 6], momentum=0.9, feedback=False)
    assert 1.5 * baseline < without < best_loss(lesson, lesson.one_bit, [0.2, 0.35, 0.6, 1], momentum=0.9) / 1.5


@pytest.mark.slow
def test_tuned_powersgd_approaches_the_baseline_as_it_gets_more_columns(lesson):
    def loss(columns, rate):
        return np.mean([lesson.powersgd(lesson.OneRank(), columns, rate, seed) for seed in (6, 7)])

    baseline = best_loss(lesson, lesson.uncompressed, [2.5], momentum=0.9)
    one, two, four = loss(1, 0.6), loss(2, 2.5), loss(4, 2.5)
    assert four < two < one < loss(1, 2.5) / 2
    assert four < 1.3 * baseline and one > 2 * baseline


def test_the_schedule_has_the_budget_of_top_1_percent(lesson):
    x = np.random.default_rng(0).normal(size=(2, 2410))
    assert sum(np.count_nonzero(lesson.scheduled(x, step)) for step in range(100)) == 2 * 100 * 24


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
    assert run[0] == pytest.approx(lesson.train(lesson.uncompressed, 1.5, 5, momentum=0.9), rel=0.25)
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
