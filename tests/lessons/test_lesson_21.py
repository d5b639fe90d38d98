"""Lesson 21: its expert-parallel layer against PyTorch, its formulas, its animation and its exercise."""

import importlib
import os

import numpy as np
import pytest
from bank.large_models import SOLVED
from lesson_definitions import answered, definitions

import ringlab as rl

pytestmark = pytest.mark.slow
LESSON = definitions("21")
TOKENS = rl.training.digits()[0]


def run_layer(p, seed, shift=0.0):
    normal = np.random.default_rng(seed).standard_normal
    x, router, a, b = normal((8 * p, 6)) + shift, normal((6, p)), normal((p, 6, 5)), normal((p, 5, 6))
    return rl.launch(LESSON.forward, p, args=(np.split(x, p), router, list(zip(a, b)))), (x, router, a, b)


@pytest.mark.parametrize(("p", "seed", "shift"), [(1, 0, 0), (3, 1, 0), (4, 2, 0), (4, 3, 9)])
def test_outputs_match_pytorch(p, seed, shift):
    torch = importlib.import_module("torch") if os.environ.get("CI") else pytest.importorskip("torch")
    run, arrays = run_layer(p, seed, shift)
    x, router, a, b = map(torch.from_numpy, arrays)
    gate, choice = torch.softmax(x @ router, dim=1).max(dim=1)
    every_expert = torch.relu(x @ a) @ b
    expected = gate[:, None] * every_expert[choice, torch.arange(len(x))]
    assert abs(np.concatenate([y for y, _ in run]) - expected.numpy()).max() < 1e-12
    assert (len(choice.unique()) < p) == bool(shift)  # shifted tokens leave an expert without work


@pytest.mark.parametrize(
    ("p", "alpha", "beta", "tau"), [(8, 1e-5, 1e-9, 2e-6), (4, 1e-6, 1e-8, 1e-6), (3, 1e-5, 1e-9, 0)]
)
def test_the_time_follows_the_imbalance(p, alpha, beta, tau):
    network, n = rl.Network(alpha=alpha, beta=beta), 24 * p * (p - 1)
    lesson = definitions("21", tokens=TOKENS, experts=[(np.ones((64, 1)), np.ones((1, 64)))], network=network)
    ring = rl.run("ring", [TOKENS[:n]] * p, wire="virtual", network=network)
    even = lesson.simulate(np.arange(n) % p, p)
    assert even.seconds == pytest.approx(ring.seconds) and list(even.sent) == list(ring.sent)
    for count in (n // p, n // 2, n):
        choice = np.concatenate([np.zeros(count, int), 1 + np.arange(n - count) % (p - 1)])
        formula = 2 * (p - 1) * alpha + p * count / n * (2 * (p - 1) / p * TOKENS[:n].nbytes * beta + n * tau)
        assert lesson.simulate(choice, p, tau).seconds == pytest.approx(formula, rel=0.1)


@pytest.mark.parametrize(
    ("seed", "count", "batch"), [(seed, *size) for seed in (2, 3, 4) for size in [(4, 256), (8, 512)]]
)
def test_a_bias_balances_any_router(seed, count, batch):
    rng = np.random.default_rng(seed)
    _, history = LESSON.balance(TOKENS, rng.standard_normal((64, count)) / 8, rng, batch=batch)
    imbalance, dropped = history[-20:].mean(axis=0)
    assert 1 < imbalance < 1.4 < history[0, 0] and dropped < 0.02 < history[0, 1]


@pytest.mark.parametrize("seed", [2, 3])
def test_the_bias_reroutes_more_tokens_than_the_capacity_would_drop(seed):
    rng = np.random.default_rng(seed)
    router = rng.standard_normal((64, 8)) / 8
    bias, history = LESSON.balance(TOKENS, router, rng)
    rerouted = LESSON.route(TOKENS, router, bias)[0] != LESSON.route(TOKENS, router)[0]
    assert rerouted.mean() > history[0, 1]


@pytest.mark.parametrize(("seed", "p"), [(2, 8), (3, 8), (4, 4)])
def test_sorted_tokens_are_slower_although_the_experts_are_as_balanced(seed, p):
    rng, experts = np.random.default_rng(seed), [(np.ones((64, 1)), np.ones((1, 64)))]
    lesson = definitions("21", tokens=TOKENS, experts=experts, network=rl.Network(alpha=1e-5, beta=1e-9))
    router, samples = rng.standard_normal((64, p)) / 8, rng.integers(len(TOKENS), size=p * 448)
    choice, _ = lesson.route(TOKENS[samples], router, lesson.balance(TOKENS, router, rng)[0])
    by_digit = choice[np.argsort(rl.training.digits()[1][samples])]
    shuffled, ordered = (lesson.simulate(one.reshape(p, -1), p, 2e-6).seconds for one in (choice, by_digit))
    assert ordered > {4: 1.02, 8: 1.08}[p] * shuffled  # the effect grows with the ranks
    even, uneven = (np.mean([np.bincount(row).max() for row in one.reshape(p, -1)]) for one in (choice, by_digit))
    assert uneven > {4: 1.1, 8: 1.5}[p] * even  # a rank's largest message


@pytest.mark.parametrize("seed", [2, 3, 4])
def test_a_capacity_brings_the_time_close_to_even_routing_by_dropping_tokens(seed):
    rng, experts = np.random.default_rng(seed), [(np.ones((64, 1)), np.ones((1, 64)))]
    network = rl.Network(alpha=1e-5, beta=1e-9)
    lesson = definitions("21", tokens=TOKENS, experts=experts, network=network, gpus=8, n=448)
    choice, _ = lesson.route(TOKENS[rng.integers(len(TOKENS), size=8 * 448)], rng.standard_normal((64, 8)) / 8)
    kept = lesson.drop_excess(choice)
    for before, after in zip(choice.reshape(8, -1), kept.reshape(8, -1)):
        assert np.bincount(after[after >= 0]).tolist() == np.bincount(before).clip(max=70).tolist()
    even, uneven, limited = (
        lesson.simulate(one.reshape(8, -1), 8, 2e-6).seconds for one in (np.arange(8 * 448) % 8, choice, kept)
    )
    assert limited < 1.25 * even < uneven / 1.5
    assert np.mean(kept < 0) > 0.2


def test_a_dropped_token_skips_the_layer():
    def program(comm, layer=LESSON.moe_layer):
        return layer(comm, np.ones((3, 2)), np.array([0, -1, 1]), np.ones(3), (np.eye(2), np.eye(2)))

    for outputs in rl.launch(program, 2, "virtual"):
        assert outputs.tolist() == [[1, 1], [0, 0], [1, 1]]


def test_the_animation_takes_every_token_to_its_expert_and_back():
    lesson, shown = definitions("21"), {}
    lesson.play = lambda frames, *text, **layout: shown.update({frame.name: frame.data[-1] for frame in frames})
    run, _ = run_layer(3, 5)
    lesson.animate(run)
    assert np.round(shown["experts"].x).tolist() == [e for _, choice in run for e in choice]
    assert (shown["combine 2"].x, shown["combine 2"].y) == (shown["route"].x, shown["route"].y)


def check(*edits):
    return rl.exercises.top_k_experts.check(answered("21", SOLVED["top_k_experts"], *edits).top_k_layer)


def test_the_librarys_all_to_all_and_token_by_token_experts_pass():
    outcome = check("all_to_all(comm, replies)", "comm.all_to_all(replies)",
                    "f(x[i])", "np.reshape([f(row) for row in x[i]], x[i].shape)")  # fmt: skip
    assert outcome, outcome


@pytest.mark.parametrize(
    ("edits", "hint"),
    [
        (("gate[i, j, None] * ", ""), "without the gates"),
        (("Y[r] += reply", "Y[r] = reply"), "last of each token's ranks"),
        (("total[i] +=", "total[i] ="), "last of a token's experts"),
        (("(choices // m == rank).any(axis=1)", "np.ones(len(X), bool)"), "are enough"),
        (("gate[i, j, None] * f(x[i])", "f(gate[i, j, None] * x[i])"), "outputs are wrong"),
        (("return Y", "return Y[0]"), "one row for each"),
    ],
)
def test_a_natural_mistake_gets_its_own_hint(edits, hint):
    outcome = check(*edits)
    assert not outcome and hint in outcome.text, outcome
