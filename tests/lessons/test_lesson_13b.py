"""Lesson 13b: recovery after a timeout, with spares and within one group."""

import inspect
import json
import textwrap

import numpy as np
import pytest
from lesson_definitions import NOTEBOOKS, define, definitions

import ringlab as rl


@pytest.mark.slow
def test_a_spare_replaces_a_hung_rank_and_then_the_ring_shrinks(capsys):
    model, (images, labels) = rl.training.model, rl.training.digits()
    train = definitions("13b", model=model, images=images, labels=labels, initial=model.start((64, 8, 10))).train
    faults = {0: [rl.faults.crash(3, 0)], 1: [rl.faults.delay(0, 4, 3600)], 2: [rl.faults.crash(2, 5)]}
    w, sizes = train(faults, spares=2, timeout=3.0, steps=3)
    assert sizes.tolist() == [4, 4, 3]
    assert "step 1: timeout of process 0, now (1, 2, 4, 5)" in capsys.readouterr().out
    np.testing.assert_allclose(w, train({}, steps=3)[0], atol=1e-12)


@pytest.mark.parametrize(("spares", "mean"), [(0, 2), (1, 0.5), (5, 3)])
def test_the_chance_of_finding_no_spare_is_a_poisson_tail(spares, mean):
    in_repair = np.random.default_rng(spares).poisson(mean, 100_000)
    assert definitions("13b").no_spare(spares, mean) == pytest.approx(np.mean(in_repair >= spares), abs=0.005)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("victims", "total"),
    [({0: 1, 4: 1}, 1110), ({0: 2, 2: 3}, 11111), ({0: 1, 1: 1}, 11100)],
    ids=["both groups at once", "leaders in the later phases", "a whole group"],
)
def test_the_hierarchical_sum_survives_failures_in_every_phase(victims, total):
    lesson, x = definitions("13b"), [np.full(3, 10**rank) for rank in range(5)]
    with rl.faults.Team(5) as team:
        job = lesson.Job(team, victims)
        results = lesson.hierarchical_sum(job, [[0, 1], [2, 3, 4]], x)
    sums = {member: y.tolist() for member, y in results.items()}
    assert sums == {member: [total] * 3 for member in set(range(5)) - set(victims)}
    assert {phase for phase, _, lost, _ in job.log if lost} == set(victims.values())


@pytest.mark.slow
def test_the_solution_drops_the_damaged_group_without_a_retry():
    lesson = definitions("13b")
    (path,) = NOTEBOOKS.glob("13b_*.ipynb")
    problems = "".join(json.loads(path.read_text(encoding="utf-8"))["cells"][-1]["source"])
    solution = textwrap.indent(problems.split("```python\n")[1].split("```")[0], " " * 8)
    define(lesson, inspect.getsource(lesson.within_group).replace("    return {}", solution + "    return {}"))
    with rl.faults.Team(6) as team:
        job = lesson.Job(team, {4: 1})
        results = lesson.hierarchical_sum(job, [range(3), range(3, 6)], [np.full(6, 10**rank) for rank in range(6)])
    assert {member: y[0] for member, y in results.items()} == dict.fromkeys([0, 1, 2, 3, 5], 111)
    assert [phase for phase, *_ in job.log].count(1) == 2  # one attempt for each group


def test_groups_shorten_a_retry_most_if_it_is_latency_bound_or_their_links_are_faster():
    def saving(flat, group):
        five, two = (
            rl.run("ring", ranks=n, size=10, wire="virtual", network=links) for n, links in ((5, flat), (2, group))
        )
        return five.seconds / two.seconds

    bandwidth, latency = rl.Network(alpha=0, beta=1), rl.Network(alpha=1, beta=0)
    assert saving(bandwidth, bandwidth) == pytest.approx(1.6)
    assert saving(latency, latency) == pytest.approx(4)
    assert saving(bandwidth, rl.Network(alpha=0, beta=0.1)) == pytest.approx(16)


def step_ms(groups, inside):
    """The simulated time without a failure, of a flat ring and with groups of three."""
    attempt = definitions("13b").simulate_attempt
    phases = [attempt(phase, ranks, inside)[1] for phase, ranks in ((1, 3), (2, groups), (3, 3))]
    return 1e3 * attempt(1, 3 * groups, inside)[1], 1e3 * sum(phases)


@pytest.mark.parametrize(("groups", "sign"), [(2, -1), (4, 0), (5, 1)])
def test_groups_lose_on_equal_links_and_win_on_faster_ones_only_if_they_are_few(groups, sign):
    def ring(ranks):  # 1 MB at 1 GB/s
        return 2 * (ranks - 1) / ranks

    flat, equal = step_ms(groups, 1e9)
    assert (flat, equal) == pytest.approx((ring(3 * groups), ring(3) + ring(groups) + 2), rel=1e-3)
    assert equal > 2 * flat
    flat, faster = step_ms(groups, 1e10)
    assert (flat, faster) == pytest.approx((ring(3 * groups), (ring(3) + 2) / 10 + ring(groups)), rel=1e-3)
    assert np.sign(round(faster - flat, 2)) == sign


def test_with_a_small_buffer_groups_win_on_equal_links():
    def rounds(ranks, program=lambda comm: comm.allreduce(np.ones(6), algorithm="ring")):
        return rl.launch(program, ranks, "virtual", network=rl.Network(alpha=1, beta=0)).seconds

    assert rounds(3) + rounds(2) + rounds(3, lambda comm: comm.broadcast(np.ones(6))) < rounds(6)
