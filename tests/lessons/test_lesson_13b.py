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
    assert {phase for phase, _, lost in job.log if lost} == set(victims.values())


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


@pytest.mark.parametrize(("t_repair", "pools"), [(24, (8, 16)), (6, (1, 4))])
def test_the_figure_shades_the_failures_that_find_no_spare(t_repair, pools, monkeypatch):
    monkeypatch.setattr(rl, "show_plotly", lambda figure, text: shown.append(figure))
    shown = []
    definitions("13b", t_repair=t_repair, t_fail=3).draw_repairs(pools)
    bars = [trace for trace in shown[0].data if trace.fill]
    in_repair = np.random.default_rng(0).poisson(t_repair / 3, 100_000)
    for spares in pools:
        assert bars[spares].fillcolor != bars[spares - 1].fillcolor
        shaded = sum(max(bar.y) for bar in bars[spares:])
        assert shaded == pytest.approx(100 * np.mean(in_repair >= spares), abs=0.5)
