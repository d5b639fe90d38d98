"""Lesson 13: when a rank dies. What it says, computed; its exercises with solutions and wrong answers."""

import json
import math
import re

import numpy as np
import pytest
from lesson_definitions import NOTEBOOKS, definitions

import ringlab as rl
from ringlab.classroom.exercises import blame
from ringlab.legacy.exercises import interval
from ringlab.legacy.intervals import waste, young
from ringlab.verdicts import RankKilled

# ---- what the lesson says ----------------------------------------------------------------------------------


def after_adding(rounds):
    """The buffers of four ranks after so many rounds of adding, one element to a chunk."""

    def some_rounds(chunks, rank, send, recv):
        for k in range(rounds):
            send(chunks[(rank - k) % 4], (rank + 1) % 4)
            chunks[(rank - k - 1) % 4] += recv((rank - 1) % 4)
        return chunks

    return rl.run(some_rounds, [np.full(4, 10.0**rank) for rank in range(4)], wire="virtual").outputs


@pytest.mark.parametrize(
    ("rounds", "found"),
    [(0, [111] * 4), (1, [112, 121, 111, 1111]), (2, [123, 121, 1211, 2112]), (3, [123, 1231, 2312, 3123])],
)
def test_a_retry_in_place_counts_some_twice_and_the_dead_one_too(rounds, found):
    run = rl.run("ring", after_adding(rounds)[:3], wire="virtual")
    assert [out.tolist() for out in run.outputs] == [found] * 3


def test_half_and_twice_youngs_interval_cost_one_percent_more():
    best, *others = (rl.faults.waste(times * rl.faults.young(60, 86400), 60, 86400) for times in (1, 0.5, 2))
    assert [round(100 * (other - best), 2) for other in others] == [0.93, 0.93]


def test_in_a_ring_of_leaders_a_rank_has_one_link_and_everybody_waits_for_it():
    run = rl.run("leader", ranks=8, wire="virtual")
    assert {event.peer for event in run.trace.events if event.rank == 5} == {4}


# ---- exercises -----------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("retry", "says"),
    [
        (lambda comm, saved, buffer: None, "not written yet"),
        (lambda comm, saved, buffer: comm.allreduce(saved) / comm.size, "passed: rank 2 died in each of 6 rounds"),
        (lambda comm, saved, buffer: comm.allreduce(saved, op="mean"), "passed"),
        (
            lambda comm, saved, buffer: comm.allreduce(buffer) / comm.size,
            "After an interrupted all-reduce, `buffer` holds partial",
        ),
        (
            lambda comm, saved, buffer: comm.allreduce(saved) / 4,
            "You divided by four, but only three ranks contribute.",
        ),
        (lambda comm, saved, buffer: comm.allreduce(saved) / (comm.size - 1), "no longer counts the dead rank"),
        (lambda comm, saved, buffer: comm.allreduce(saved), "That is the sum"),
        (lambda comm, saved, buffer: saved, "nothing was reduced"),
        (lambda comm, saved, buffer: 1 / 0, "rank 0 raised ZeroDivisionError"),
        (lambda comm, saved, buffer: saved[:3], r"returns shape (3,), a gradient has (8,)"),
    ],
)
def test_the_exercise_of_the_safe_retry(retry, says):
    assert says in repr(rl.exercises.retry.check(retry))


@pytest.mark.parametrize(
    ("answer", "says"),
    [
        (lambda cost, life, nodes: None, "not written yet"),
        (lambda cost, life, nodes: math.sqrt(2 * cost * life / nodes), "passed: 3,220 s"),
        (lambda cost, life, nodes: rl.faults.daly(cost, life / nodes), "passed"),
        (
            lambda cost, life, nodes: math.sqrt(2 * cost * life),
            "You used the MTBF of one node. The job fails when any node",
        ),
        (lambda cost, life, nodes: math.sqrt(cost * life / nodes), "half an interval is lost"),
        (lambda cost, life, nodes: life / nodes, "That is the MTBF of the job, so most failures would come"),
        (lambda cost, life, nodes: 2 * cost * life / nodes, "A square root is missing"),
        (lambda cost, life, nodes: 600, "Minimize cost / interval + interval / (2 * MTBF), using the"),
        (lambda cost, life, nodes: -1, "gives -1, but must return seconds"),
    ],
)
def test_the_exercise_of_the_interval(answer, says):
    assert says in repr(interval.check(answer))


@pytest.mark.parametrize("formula", [lambda cost, between: math.sqrt(2 * cost * between) - cost, rl.faults.daly])
def test_who_grades_asks_what_all_known_formulas_get_right(formula):
    drawn = [interval.fresh(np.random.default_rng(seed)).values() for seed in range(300)]
    asked = [(cost, life / nodes) for parts in drawn for questions in parts for cost, life, nodes in questions]
    assert [one for one in asked if waste(formula(*one), *one) > 1.01 * waste(young(*one), *one)] == []


def silent(waiting):
    waits = {rank for rank, _ in waiting}
    return next(peer for _, peer in waiting if peer not in waits)


@pytest.mark.parametrize(
    ("answer", "says"),
    [
        (lambda waiting: None, "not written yet"),
        (silent, "passed"),
        (lambda waiting: max(peer for _, peer in waiting), "Rank 3 is itself waiting for rank 2."),
        (lambda waiting: waiting[1][0], "Rank 1 is itself waiting for rank 0."),
        (lambda waiting: [2], "the number of one rank"),
        (lambda waiting: {b for _, b in waiting} - {a for a, _ in waiting}, "the number of one rank"),
        (lambda waiting: waiting[7], "it raised IndexError"),
    ],
)
def test_the_exercise_of_the_blame(answer, says):
    assert says in blame.check(answer).text


def test_who_is_asked_most_is_not_who_is_to_blame():
    def most_asked(waiting):
        peers = [peer for _, peer in waiting]
        return max(sorted(set(peers)), key=lambda peer: (peers.count(peer), peer not in dict(waiting)))

    assert "a star whose root waits" in blame.check(most_asked).text
    assert "Rank 0 is itself waiting for rank 3." in blame.check(most_asked).text


def test_the_jam_of_a_ring_is_that_of_a_real_one():
    with pytest.raises(RankKilled) as caught:
        rl.run("ring", wraps=[rl.faults.crash(rank=2, round=0)])
    waiting = [(rank, peer) for rank, peer, _ in caught.value.waiting]
    assert sorted(waiting) == blame.CASES[0][0] and silent(waiting) == 2


# ---- the code in the cells ------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_retry_loop_gives_the_undisturbed_weights_for_a_crash_in_any_round(capsys):
    model, (images, labels) = rl.training.model, rl.training.digits()
    train = definitions("13", model=model, images=images, labels=labels, initial=model.start((64, 8, 10))).train
    undisturbed = train({}, steps=3)
    for k in range(6):
        np.testing.assert_allclose(train({1: [rl.faults.crash(k % 4, k)]}, steps=3), undisturbed, atol=1e-12)
        assert f"lost process {k % 4}" in capsys.readouterr().out


@pytest.mark.parametrize("tau", [400, 3220, 25_600])
def test_the_simulated_waste_matches_the_exact_expectation(tau):
    lesson = definitions("13", t_save=60, uptimes=np.random.default_rng(5).exponential(86400, 50_000))
    assert lesson.simulated_waste(tau) == pytest.approx(1 - tau / 86400 / math.expm1((tau + 60) / 86400), rel=0.02)


@pytest.mark.slow
def test_a_job_resumes_exactly_whenever_it_crashes():
    model, (images, labels) = rl.training.model, rl.training.digits()
    initial = model.start((64, 8, 10))
    run_job = definitions("13", model=model, images=images, labels=labels, initial=initial, SAVE_EVERY=10).run_job
    expected, _ = run_job([])
    resumed, log = run_job([4, 10, 39])  # before the first checkpoint, just after one, and in the last step
    np.testing.assert_array_equal(resumed, expected)
    assert log.tolist() == [*range(1, 5), *range(1, 40), *range(31, 41)]
    assert not np.allclose(run_job([25], forget="velocity")[0], expected)


def test_a_save_that_fails_halfway_leaves_the_previous_checkpoint(tmp_path):
    lesson, path = definitions("13", model=rl.training.model, initial=[np.zeros(1)]), tmp_path / "checkpoint.pkl"
    lesson.save({"step": 10}, path)
    with pytest.raises(TypeError, match="pickle"):
        lesson.save({"step": 20, "w": np.zeros(10**5), "rng": (x for x in ())}, path)
    assert lesson.load(path)["step"] == 10


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["13", "13b"])
def test_the_suggested_call_of_the_trainer_recovers_from_a_crash(lesson, tmp_path, monkeypatch):
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    prose = "".join(line for cell in json.loads(path.read_text(encoding="utf-8"))["cells"] for line in cell["source"])
    (call,) = re.findall(r"`(rl\.training\.train\(.*?\))`", prose)
    monkeypatch.chdir(tmp_path)
    assert [repair.lost for repair in eval(call[:-1] + ", epochs=2, progress=False)").repairs] == [1]
