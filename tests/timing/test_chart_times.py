"""Every chart of the cost model draws `rl.cost.seconds`, and refuses what that refuses."""

import functools
import random

import numpy as np
import pytest

import ringlab as rl

NAMES = ["ring", "tree", "star", "halving", "doubling", "rabenseifner", "direct", "torus", "hierarchical", "leader"]
SEEDS = range(30)
close = functools.partial(pytest.approx, rel=1e-3)  # a chart keeps four digits


def generate(seed):
    """Return an algorithm, a network, a number of ranks and a size."""
    rng = random.Random(seed)
    alpha, beta = 10 ** rng.uniform(-7, -4), 10 ** rng.uniform(-12, -9)
    hosts = rng.choice([2, 4, 6, 8, 16]), alpha * rng.uniform(0.5, 20), beta * rng.uniform(0.5, 20)
    network = rl.Network(
        alpha,
        beta,
        gamma=rng.choice([0, 0, beta / 3]),
        ports=rng.choice([1, 1, "per-neighbour"]),
        groups=rng.choice([None, hosts, hosts]),
    )
    return NAMES[seed % len(NAMES)], network, rng.choice([2, 4, 6, 8, 12, 16, 64]), rng.choice([8192, 10**6, 10**8])


def chart_or_none(draw, name, network, ranks, nbytes):
    """Return the chart. It may be refused only if the formula is, for these ranks or for many more."""
    try:
        return draw()
    except rl.BadInput:
        with pytest.raises(rl.BadInput):
            rl.cost.seconds(name, [ranks, 96], nbytes, network=network)
        return None


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("style", ["algorithm", "algorithms"])
def test_curves_against_ranks_and_bytes(seed, style):
    name, network, ranks, nbytes = case = generate(seed)
    choice = {style: name if style == "algorithm" else [name]}
    for against in ("ranks", "bytes"):
        draw = functools.partial(rl.curves, network, against=against, ranks=ranks, nbytes=nbytes, **choice)
        if (chart := chart_or_none(draw, *case)) is None:
            continue
        (line,) = [trace for trace in chart.data if trace.get("name") in ("total", name) and trace["mode"] != "markers"]
        where = (line["x"], nbytes) if against == "ranks" else (ranks, line["x"])
        assert list(line["y"]) == close(list(rl.cost.seconds(name, *where, network=network)))


@pytest.mark.parametrize("seed", SEEDS)
def test_the_panel_with_sliders(seed):
    name, network, ranks, nbytes = generate(seed)
    network = network.but(gamma=0)
    ranks = min(ranks, network.groups[0]) if network.groups else ranks
    draw = functools.partial(rl.curves, network, algorithm=name, ranks=ranks, nbytes=nbytes, view="compare")
    if network.groups and network.groups[0] == 2:
        with pytest.raises(rl.BadInput, match="hosts of 2"):
            draw()
    model = draw(against="bytes").model
    for schedule in model.schedules:
        drawn = np.array(schedule.coefficients) @ [model.alpha, nbytes / model.rate, 0]
        assert list(drawn) == close(list(rl.cost.seconds(schedule.name, model.ranks, nbytes, network=network)))


@pytest.mark.parametrize("seed", SEEDS[:10])
def test_the_map_of_winners(seed):
    network, names = generate(seed)[1].but(gamma=0), ["ring", "hierarchical", "leader"]
    (heat,) = rl.winners(network, ranks=[2, 4, 8, 12, 32], algorithms=names, tolerance=0).data
    for nbytes, row in zip(heat["y"], heat["z"]):
        for ranks, index in zip(heat["x"], row):
            times = {name: rl.cost.seconds(name, ranks, nbytes, network=network) for name in names}
            assert times[heat["colorbar"]["ticktext"][index]] == close(min(times.values()))


@pytest.mark.parametrize("name", ["ring", "halving", "doubling", "rabenseifner", "hierarchical", "leader"])
@pytest.mark.parametrize(("ranks", "per_host"), [(4, 8), (8, 8), (16, 4), (12, 4), (6, 4)])
def test_the_formulas_on_hosts_equal_the_simulator(name, ranks, per_host):
    network = rl.Network(1e-6, 1 / 300e9, groups=(per_host, 5e-6, 1 / 25e9))
    if ranks.bit_count() > 1 and name in ("halving", "doubling", "rabenseifner"):
        with pytest.raises(rl.BadInput, match="several hosts"):
            rl.cost.seconds(name, ranks, 8 * 960, network=network)
        return
    run = rl.run(name, ranks=ranks, size=960, wire="virtual", network=network)
    assert rl.cost.seconds(name, ranks, 8 * 960, network=network) == close(float(run.seconds))
