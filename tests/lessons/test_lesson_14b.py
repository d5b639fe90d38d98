"""Lesson 14b: federated averaging. The code in its cells, its conclusions and its exercise."""

import numpy as np
import pytest
from lesson_definitions import assign, definitions

import ringlab as rl

RATES = (0.1, 0.2, 0.4, 0.8, 1.6)  # as the lesson lists them
SEEDS = range(3)


@pytest.fixture(scope="module")
def lesson():
    names = ("images", "splits", "model", "layers", "w_start", "K", "Ks", "best_rates", "t_step")
    return assign(definitions("14b"), "14b", *names)


def losses(lesson, split, local_steps, rounds, lr, seed):
    ask_clients = lesson.in_process(lesson.splits[split], local_steps, lr, seed)
    return [lesson.loss(w) for w in lesson.fedavg(lesson.w_start, ask_clients, rounds)]


def rounds_by_seed(lesson, split, local_steps, lr, limit=60):
    parts = lesson.splits[split]
    return [lesson.rounds_to(0.3, lesson.in_process(parts, local_steps, lr, seed), limit) for seed in SEEDS]


@pytest.mark.parametrize("steps", [1, 7, 200])
def test_fedavg_converges_to_the_derived_fixed_point(steps):
    a, m = np.array([3.0, 0.5]), np.array([-2.0, 5.0])
    limit = definitions("14b", curvatures=a, minima=m).fedavg_limit(steps, 0.1)
    assert limit == pytest.approx(np.average(m, weights=1 - (1 - 0.1 * a) ** steps))
    assert (limit == pytest.approx(np.average(m, weights=a))) == (steps == 1)


@pytest.mark.slow
def test_one_process_gives_the_same_results_as_six(lesson):
    run = rl.launch(lesson.hospitals, 6, args=(lesson.splits["mixed"], 5, 3, 0.4, 2))
    assert run[-1] == pytest.approx(losses(lesson, "mixed", 5, 3, 0.4, 2))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("lr", [0.2, 0.4])
def test_the_clients_drift_apart_only_on_non_iid_data(lesson, lr, seed):
    def remaining(split):
        updates = [w - lesson.w_start for w, _ in lesson.in_process(lesson.splits[split], 20, lr, seed)(lesson.w_start)]
        return np.linalg.norm(np.mean(updates, axis=0)) / np.linalg.norm(updates, axis=1).mean()

    assert remaining("non-IID") < 0.45 and remaining("IID") > 0.9


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", SEEDS)
def test_tuned_local_steps_slow_only_non_iid_training_which_still_catches_up(lesson, seed):
    def best(split, k):
        final = [losses(lesson, split, k, 200 // k, lr, seed)[-1] for lr in RATES]
        assert min(final) < min(final[0], final[-1])
        return min(final)

    assert best("IID", 20) < 1.5 * best("IID", 1)
    goal = best("non-IID", 1)
    assert best("non-IID", 20) > 4 * goal
    assert lesson.rounds_to(goal, lesson.in_process(lesson.splits["non-IID"], 20, 0.4, seed), 200) < 200


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("split", ["IID", "mixed", "non-IID"])
def test_the_rates_are_the_best_and_the_choice_of_k_holds_for_each_seed(lesson, split):
    seconds = {}
    for k, chosen in zip(lesson.Ks, lesson.best_rates[split], strict=True):
        rounds = rounds_by_seed(lesson, split, k, chosen)
        assert chosen in RATES[1:-1]
        for lr in set(RATES) - {chosen}:  # none gets there in fewer rounds
            assert np.median(rounds_by_seed(lesson, split, k, lr, sorted(rounds)[1] - 1)) == np.inf, (k, lr)
        seconds[k] = np.array(rounds) * (k * lesson.t_step + lesson.t_exchange)
    gain = {k: seconds[1] / seconds[k] for k in seconds}
    if split == "IID":
        assert all(gain[20] > 8) and gain[50] == pytest.approx(gain[20], rel=0.1)
    elif split == "mixed":
        assert all(gain[20] > 3) and all(gain[50] > 1.15 * np.maximum(gain[20], gain[200]))
    else:
        assert [*gain[5], *gain[20]] == pytest.approx([1] * 6, abs=0.25) and all(gain[200] < 0.5)


@pytest.mark.parametrize("clients", [2, 5])
def test_a_relay_carries_all_the_traffic_of_a_ring_behind_nat(lesson, clients):
    network = rl.Network(1e-3, 0).behind_nat(*range(clients))
    run = rl.launch(lesson.relayed_ring, clients + 1, "virtual", (30,), network=network)
    assert [y.tolist() for y in run.outputs[:clients]] == [[int("1" * clients)] * 30] * clients
    assert run.sent[clients] == 2 * (clients - 1) * 30 * 8


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", SEEDS)
def test_only_a_lasting_absence_does_lasting_harm(lesson, seed):
    control, returns, gone = (
        lesson.with_dropout(lesson.splits["non-IID"], away, seed=seed) for away in ([], range(6, 10), range(6, 21))
    )
    assert returns[:5] == control[:5] and returns[:9] == gone[:9]
    assert returns[8] > 1.3 * control[8]
    assert returns[-1] < 1.1 * control[-1] < gone[-1] / 2


@pytest.mark.slow
@pytest.mark.night
def test_the_model_forgets_only_digits_that_no_other_hospital_has(lesson):
    def change(split):
        """The factor by which the loss on 8s and 9s changes in 15 rounds without hospital 4."""
        parts = lesson.splits[split]
        *_, before = lesson.fedavg(lesson.w_start, lesson.in_process(parts, 20, 0.4), 5)
        *_, after = lesson.fedavg(before, lesson.in_process(parts[:4], 20, 0.4), 15)
        return lesson.loss(after, lesson.labels >= 8) / lesson.loss(before, lesson.labels >= 8)

    assert change("non-IID") > 3
    assert change("IID") < 1 and change("mixed") < 1


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("target", [0.6, 0.15])
def test_local_steps_gain_little_on_non_iid_data_whatever_the_target(lesson, target):
    def seconds(k):
        clients = [lesson.in_process(lesson.splits["non-IID"], k, lr) for lr in (0.4, 0.8)]
        return min(lesson.rounds_to(target, ask) for ask in clients) * (k * lesson.t_step + lesson.t_exchange)

    assert 0.75 < seconds(1) / seconds(20) < 1.6


@pytest.mark.parametrize(("down", "up"), [(5, 0.02), (0.05, 0.05), (0.02, 5)])
def test_a_server_uses_each_direction_once_and_a_ring_runs_at_the_slower_one(lesson, down, up):
    server, ring = lesson.exchange_times(down, up)
    assert server == pytest.approx(0.01928 / down + 0.01928 / up, rel=0.02)
    assert ring == pytest.approx(2 * 4 / 5 * 0.01928 / min(down, up), rel=0.02)


@pytest.mark.slow
def test_a_site_with_a_ring_is_one_client_with_a_larger_batch(lesson):
    model, parts = lesson.model, np.split(np.arange(900), [300])
    w, rngs = lesson.w_start, [np.random.default_rng(rank) for rank in range(6)]
    for _ in range(2):
        models = [w, w]
        for k, part in enumerate(parts):
            for batch in np.hstack([rngs[3 * k + r].choice(part[r::3], size=(4, 32)) for r in range(3)]):
                params = model.unflatten(models[k], lesson.layers)
                grads = model.gradients(params, lesson.images[batch], lesson.labels[batch])
                models[k] = models[k] - 0.2 * model.flatten(grads)
        w = (models[0] + 2 * models[1]) / 3
    assert rl.launch(lesson.sites, 7, args=(parts, 4, 2))[-1][-1] == pytest.approx(lesson.loss(w), rel=1e-10)


@pytest.mark.parametrize("uplinks", [(0.2, 5, 50), (3, 1, 3)])
def test_the_slowest_uplink_sets_the_time_of_a_round(lesson, uplinks):
    one, two = (lesson.run_sites(uplinks, 3, rounds).seconds for rounds in (1, 2))
    assert two - one == pytest.approx(0.003 + 2 * (0.02 + 0.01928 / min(uplinks)), rel=0.01)
