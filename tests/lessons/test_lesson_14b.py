"""Lesson 14b: federated averaging. The code in its cells, its conclusions and its exercise."""

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl

# ---- the code in the cells ------------------------------------------------------------------------------------------


@pytest.mark.parametrize("steps", [1, 7, 200])
def test_fedavg_converges_to_the_derived_fixed_point(steps):
    a, m = np.array([3.0, 0.5]), np.array([-2.0, 5.0])
    limit = definitions("14b", a=a, minima=m).fedavg_limit(steps, 0.1)
    assert limit == pytest.approx(np.average(m, weights=1 - (1 - 0.1 * a) ** steps))
    assert (limit == pytest.approx(np.average(m, weights=a))) == (steps == 1)


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "lr"), [(1, 0.1), (2, 0.5)])
def test_local_steps_hurt_only_on_non_iid_data_and_still_save_rounds(seed, lr):
    model, (images, labels) = rl.training.model, rl.training.digits()
    lesson = definitions("14b", model=model, images=images, labels=labels, initial=model.start((64, 32, 10), seed))

    def losses(client_of):
        parts = [np.flatnonzero(client_of == r) for r in range(5)]
        return [rl.launch(lesson.fedavg, 6, args=(parts, h, lr, seed))[-1] for h in (1, 20)]

    synchronous, local = losses(np.arange(len(labels)) % 5)
    assert local[-1] < 1.3 * synchronous[-1]
    synchronous, local = losses(labels // 2)
    assert 2 * synchronous[-1] < local[-1] < synchronous[len(local) - 1]


@pytest.fixture
def lesson():
    model, (images, labels) = rl.training.model, rl.training.digits()
    return definitions("14b", model=model, images=images, labels=labels, initial=model.start((64, 32, 10), 3))


@pytest.mark.slow
def test_tuned_local_steps_save_time_to_a_high_loss_and_tie_at_a_low_one(lesson):
    parts = [np.flatnonzero(lesson.labels // 2 == r) for r in range(5)]

    def seconds(k, lr, rounds):
        losses = rl.launch(lesson.fedavg, 6, args=(parts, k, lr, 3, k * rounds))[-1]
        needed = [1 + np.flatnonzero(losses < target)[0] for target in (1.0, 0.3)]
        return np.array(needed) * (k * 1e-3 + 0.04 + 10 * 19_280 / 12.5e6)

    early, late = seconds(1, 0.8, 45) / seconds(20, 0.4, 32)
    assert 1.2 < early < 2 and 0.85 < late < 1.15


@pytest.mark.parametrize("clients", [2, 5])
def test_a_relay_carries_all_the_traffic_of_a_ring_behind_nat(lesson, clients):
    network = rl.Network(1e-3, 0).behind_nat(*range(clients))
    run = rl.launch(lesson.relayed_ring, clients + 1, "virtual", (30,), network=network)
    assert [y.tolist() for y in run.outputs[:clients]] == [[int("1" * clients)] * 30] * clients
    assert run.sent[clients] == 2 * (clients - 1) * 30 * 8


@pytest.mark.slow
def test_a_round_without_replies_changes_nothing_and_clients_return(lesson, capsys):
    parts = [np.flatnonzero(lesson.labels // 5 == r) for r in range(2)]
    losses = lesson.serve(parts, {0: range(3, 5), 1: range(3, 4)}, rounds=6, seed=1)
    assert capsys.readouterr().out == "round 3: no reply from client 0\nround 3: no reply from client 1\n"
    assert losses[2] == losses[1]
    assert losses[3] > losses[2] > losses[5]


@pytest.mark.slow
def test_a_site_with_a_ring_is_one_client_with_a_larger_batch(lesson):
    model, parts = lesson.model, np.split(np.arange(900), [300])
    w, rngs = model.flatten(lesson.initial), [np.random.default_rng(rank) for rank in range(6)]
    for _ in range(2):
        models = [w, w]
        for k, part in enumerate(parts):
            for batch in np.hstack([rngs[3 * k + r].choice(part[r::3], size=(4, 32)) for r in range(3)]):
                params = model.unflatten(models[k], lesson.initial)
                grads = model.gradients(params, lesson.images[batch], lesson.labels[batch])
                models[k] = models[k] - 0.2 * model.flatten(grads)
        w = (models[0] + 2 * models[1]) / 3
    np.testing.assert_allclose(rl.launch(lesson.hybrid, 7, args=(parts, 4, 2)), [w] * 7, atol=1e-12)


@pytest.mark.parametrize("uplinks", [(2, 50, 500), (30, 8, 30)])
def test_the_slowest_uplink_sets_the_time_of_a_round(lesson, uplinks):
    lesson.LATENCY = 0.01
    assert lesson.round_time(uplinks, 3) == pytest.approx(0.015 + 2 * (0.01 + 0.15424 / min(uplinks)), rel=0.01)
