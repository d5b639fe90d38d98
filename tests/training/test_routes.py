"""The same training by several routes: what it must cost, and what it must learn."""

import numpy as np
import pytest

import ringlab as rl
from ringlab.training import model
from ringlab.training.handwritten import digits, split
from ringlab.training.routes.comparing import LAYERS, ROUTES, loss_of, routes
from ringlab.training.routes.shares import by_class, shuffled
from ringlab.views.figures.routes import LABELS

SIZE = 8 * (64 * 32 + 32 + 32 * 10 + 10)  # bytes of the weights


@pytest.fixture(scope="module")
def compared():
    return routes(steps=16)


@pytest.mark.slow
def test_every_route_is_there_and_learns(compared):
    assert [row.route for row in compared.rows] == list(ROUTES)
    assert all(row.points[0][3] > row.loss > 0 for row in compared.rows)
    assert all(row.points[-1][0] == 16 for row in compared.rows)


def test_exact_routes_learn_the_same(compared):
    ring = compared.row("ring")
    for name in ("star", "two_way_ring", "doubling", "hierarchical"):
        assert compared.row(name).loss == pytest.approx(ring.loss, rel=1e-12)
    assert compared.row("gossip").loss != pytest.approx(ring.loss, rel=1e-6)


def test_the_counters_are_those_of_the_formulas(compared):
    """One number more than the weights travels in an all-reduce: how many images they stand for."""
    assert compared.row("star").port == 16 * 7 * (SIZE + 8)
    assert compared.row("ring").messages == 16 * 8 * 14
    assert compared.row("ring").port == pytest.approx(16 * 14 / 8 * (SIZE + 8), rel=2e-3)
    assert compared.row("doubling").port == 16 * 3 * (SIZE + 8)
    assert compared.row("gossip").port == 16 * 2 * SIZE
    assert (compared.row("one_peer").port, compared.row("one_peer").rounds) == (16 * (SIZE + 8), 16)
    assert compared.row("ring").rounds == 16 * 14


def test_federated_sites_send_their_sum_only():
    """Two rounds: the hub's weights to each other site, and its sum back, with one number more."""
    assert routes("federated", steps=16, sites=4).row("federated").across == 2 * 3 * (2 * SIZE + 8)
    assert routes("federated", steps=16, sites=8).row("federated").across == 2 * 7 * (2 * SIZE + 8)


def test_one_step_of_a_hub_is_one_step_of_a_ring():
    """Local steps 1, everybody there: federated averaging is data-parallel training."""
    both = routes(["ring", "federated"], steps=5, local=1, amounts=[1, 2, 3, 4, 5, 6, 7, 0], data="by class")
    assert both.row("federated").loss == pytest.approx(both.row("ring").loss, rel=1e-12)


def test_who_has_more_images_counts_more():
    """One step, written out: the mean of the ranks' weights, each as often as it has images."""
    (images, labels), _ = split(*digits())
    shares, start, total = by_class(labels, 3, amounts=[1, 2, 4]), model.start(LAYERS), 0
    for mine in shares:
        gradient = model.flatten(model.gradients(start, images[mine[:16]], labels[mine[:16]]))
        total = total + len(mine) * (model.flatten(start) - 0.3 * gradient)
    wanted = loss_of((total / len(labels)).tobytes(), LAYERS)
    found = routes(["ring", "federated"], 3, 1, sites=3, local=1, data="by class", amounts=[1, 2, 4])
    assert [row.loss for row in found.rows] == pytest.approx([wanted] * 2, rel=1e-12)


def test_with_two_workers_every_route_is_the_ring():
    """Each round then ends with the mean of both, whoever sends what: unequal amounts must count alike everywhere."""
    names = ["ring", "gossip", "push_sum", "one_peer"]
    found = routes(names, ranks=2, steps=9, data="by class", amounts=[1, 5])
    assert [row.loss for row in found.rows] == pytest.approx([found.row("ring").loss] * 4, rel=1e-9)
    even = routes("ring", ranks=2, steps=9, data="by class")
    assert even.rows[0].loss != pytest.approx(found.row("ring").loss, rel=1e-2)


@pytest.mark.parametrize(("steps", "looks"), [(3, [0, 3]), (8, [0, 8]), (11, [0, 8, 11])])
def test_federated_sites_take_as_many_steps_as_the_others(steps, looks):
    """8 between averages, fewer in the last round: a millisecond of work each, on lines that cost nothing."""
    options = {"ranks": 4, "steps": steps, "network": rl.Network(0, 0)}
    found = routes(["ring", "federated"], **options)
    assert [row.seconds for row in found.rows] == pytest.approx([steps * 1e-3] * 2)
    assert [point[0] for point in found.row("federated").points] == looks


def test_shares_by_class_and_by_amount():
    (_, labels), _ = split(*digits())
    for make in (shuffled, by_class):
        parts = make(labels, 5, amounts=[1, 2, 3, 4, 0])
        assert sorted(np.concatenate(parts).tolist()) == list(range(len(labels)))
        assert [round(10 * len(part) / len(labels)) for part in parts] == [1, 2, 3, 4, 0]
    parts = by_class(labels, 5)
    assert max(len(set(labels[part])) for part in parts) == 3
    assert all(set(labels[part[:32]]) >= {2 * rank, 2 * rank + 1} for rank, part in enumerate(parts))  # mixed inside


@pytest.mark.parametrize("by", ["seconds", "bytes", "steps"])
def test_a_curve_for_each_route(compared, by):
    figure = compared.figure(by)
    assert [curve["name"] for curve in figure.data if curve["mode"] == "lines"] == [LABELS[route] for route in ROUTES]
    assert {label["text"] for label in figure.layout["annotations"]} == set(LABELS.values())
    assert repr(figure) == repr(compared)
    assert figure.data[1]["y"][-1] == round(compared.row("ring").loss, 4)


@pytest.mark.parametrize(
    ("call", "says"),
    [
        (lambda: routes("ring", data="sorted"), "data='sorted' is not known"),
        (lambda: routes("ring", amounts=[1, 2]), "give 8 weights"),
        (lambda: routes(steps=10**10), "steps=10000000000 is out of range"),
        (lambda: routes("ring", network="fast"), "is not a Network"),
    ],
)
def test_what_cannot_be_is_said(call, says):
    with pytest.raises(rl.verdicts.BadInput) as error:
        call()
    assert says in str(error.value)
