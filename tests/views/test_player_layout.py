"""The player's layout follows the traced messages, and fits for every number of ranks."""

import itertools
import math
import random

import numpy as np
import pytest

import ringlab as rl
from ringlab.views.player.geometry import BOXES, KEY, TAG, with_plans


def shown(algorithm, ranks):
    return rl.show(rl.run(algorithm, ranks=ranks, size=2 * ranks, wire="virtual")).data()


def renumbered(algorithm, order):
    """The algorithm with rank order[i] in the role of rank i, under a name that says nothing."""

    def mine(chunks, rank, send, recv):
        return algorithm(chunks, order.index(rank), lambda data, to: send(data, order[to]), lambda at: recv(order[at]))

    return mine


SHAPES = {
    "ring": "ring",
    "pass_around": "ring",
    "star": "star",
    "parameter_server": "star",
    "tree": "tree",
    "doubling": "butterfly",
    "rabenseifner": "butterfly",
    "hierarchical": "groups",
    "leader": "groups",
    "direct": "mesh",
}


@pytest.mark.slow
@pytest.mark.parametrize(("name", "shape"), SHAPES.items())
def test_the_shape_comes_from_the_messages_whatever_the_order_of_the_ranks(name, shape):
    order = random.Random(name).sample(range(8), 8)
    assert shown(name, 8)["shape"] == shown(renumbered(rl.ALGORITHMS[name], order), 8)["shape"] == shape


@pytest.mark.parametrize("order", [[0, 4, 3, 2, 1], [0, 2, 4, 1, 3]])
def test_a_ring_is_drawn_clockwise_in_the_order_of_its_messages(order):
    places = shown(renumbered(rl.ring_allreduce, order), 5)["plans"]["buffers"][0]["places"]
    x0, y0 = (sum(values) / 5 for values in zip(*places))
    angles = [math.atan2(x - x0, y0 - y) for x, y in places]
    assert sorted(range(5), key=lambda rank: (angles[rank] - angles[0]) % math.tau) == order


def test_a_tree_hangs_from_its_root_and_a_star_surrounds_its_hub():
    order = [5, 2, 7, 0, 1, 6, 3, 4]
    places = shown(renumbered(rl.tree_allreduce, order), 8)["plans"]["buffers"][0]["places"]
    levels = sorted({y for _, y in places})
    assert [levels.index(places[rank][1]) for rank in order] == [i.bit_count() for i in range(8)]
    places = shown(renumbered(rl.star_allreduce, order), 8)["plans"]["buffers"][0]["places"]
    centre = [sum(values) / 8 for values in zip(*places)]
    assert min(range(8), key=lambda rank: math.dist(places[rank], centre)) == 5


def assert_fits(data):
    for plan in filter(None, itertools.chain(*data["plans"].values())):
        assert plan["h"] <= dict(BOXES)[plan["w"]] + KEY * ("matrix" not in plan) + 2
        if "matrix" in plan:
            x, y, col, row = plan["matrix"]
            assert x + col * data["P"] <= plan["w"] and y + row * data["C"] <= plan["h"]
            assert col >= 4 and row * data["C"] / data["P"] >= 4
        w, h = plan.get("card", (0, 0))
        for x, y in plan.get("places", ()):
            assert w / 2 <= x <= plan["w"] - w / 2 and h / 2 <= y <= plan["h"] - h / 2
        for a, b in itertools.combinations(plan.get("places", ()), 2):
            assert abs(a[0] - b[0]) >= w or abs(a[1] - b[1]) >= h or ("rows" not in plan and math.dist(a, b) >= w - 1)


def links_of(shape, p):
    """(sender, receiver, round) of a schedule, much faster than a traced run of that size."""
    bits = range((p - 1).bit_length())
    if shape == "ring":
        return [(r, (r + 1) % p, 0) for r in range(p)]
    if shape == "star":
        return [(r, 0, r) for r in range(1, p)] + [(0, r, p + r) for r in range(1, p)]
    if shape == "tree":
        return [(r, r - 2**k, k) for k in bits for r in range(2**k, p, 2 ** (k + 1))]
    return [(r, r ^ 2**k, k) for k in bits for r in range(p) if r ^ 2**k < p]


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["ring", "star", "tree", "butterfly"])
@pytest.mark.parametrize(
    "counts", [[*range(2, 18), 33, 64], pytest.param(range(18, 64), marks=pytest.mark.night)], ids=len
)
def test_every_number_of_ranks_fits(shape, counts):
    for p in counts:
        moves = [[*link, [0], [0], 8, 0, None] for link in links_of(shape, p)]
        run = {"P": p, "C": p, "R": 2 * p, "op": "sum", "init": [], "moves": moves, "edits": []}
        assert_fits(*with_plans({**run, "values": None, "failure": None}))


@pytest.mark.parametrize(
    "ranks",
    [4, pytest.param(7, marks=pytest.mark.slow), *(pytest.param(p, marks=pytest.mark.night) for p in range(2, 34))],
)
def test_every_algorithm_fits_and_few_ranks_show_their_buffers(ranks):
    for name in rl.ALGORITHMS:
        data = shown(name, ranks)
        assert_fits(data)
        fits = ranks <= 8 and data["C"] <= 12
        if ranks == 8 and name in ("pipelined_star", "parameter_server", "switch", "nvls"):
            fits = False  # a star of eight cards with eight rows each has no room, so it is drawn as the matrix
        assert (name, data["plans"]["buffers"][0] is not None) == (name, fits)


def test_two_runs_are_drawn_on_one_scale():
    player = rl.show(*[rl.run("tree", ranks=8, wire="virtual")], beside=rl.run("ring", ranks=8, wire="virtual"))
    tree, ring = (run["plans"]["matrix"] for run in (player.data(), player.options()["beside"]))
    assert [plan["block"] for plan in tree] == [plan["block"] for plan in ring]


@pytest.mark.parametrize(("algorithm", "ranks"), [("doubling", 8), ("doubling", 2), ("ring", 4), ("star", 4)])
def test_links_are_labelled_only_where_each_is_one_exchange(algorithm, ranks):
    (run,) = rl.show(rl.run(algorithm, ranks=ranks, wire="virtual"))._runs
    plan = run["plans"]["buffers"][0]
    expected = [f"round {(a ^ b).bit_length() - 1}" for a, b, *_ in plan["links"]] if ranks == 8 else []
    assert [text for _, _, text in plan.get("labels", [])] == expected


@pytest.mark.parametrize("slide", [False, True])
@pytest.mark.parametrize("ranks", [3, 4, 5])
def test_a_message_in_the_middle_of_its_arc_is_inside_the_picture(ranks, slide):
    inputs = np.random.default_rng(0).normal(size=(ranks, 2 * ranks))
    (data,) = with_plans(rl.show(rl.run("ring", inputs, wire="virtual")).data(), slide=slide)
    plan = data["plans"]["buffers"][0]
    assert len(plan["links"]) == ranks
    for link in plan["links"]:
        start, control, end = link[4::2]
        middle = (start + 2 * control + end) / 4
        assert min(middle, plan["h"] - middle) >= TAG / 2 - 1  # coordinates are whole pixels
