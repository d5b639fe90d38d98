"""Lesson 02: the star and its root. Its numbers are those of runs, and its exercise tells right from wrong."""

from fractions import Fraction

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab.classroom.exercises import star as exercise
from ringlab.classroom.harness.call_function import ask
from ringlab.verdicts import RankKilled

BYTES = rl.Network(alpha=0, beta=Fraction(1, 10**10))


def served(k):
    def parameter_server(chunks, rank, send, recv):
        return rl.parameter_server_allreduce(chunks, rank, send, recv, servers=k)

    return parameter_server


# ---- what the lesson says --------------------------------------------------------------------------------------------


@pytest.mark.parametrize("p", [2, 3, 5, 6])
def test_the_lessons_servers_take_the_derived_time(p):
    lesson = definitions("02")
    for algorithm, servers in [(lesson.star, 1), (lesson.sharded, p)]:
        run = rl.run(algorithm, ranks=p, size=30, wire="virtual", network=rl.Network(alpha=0, beta=1))
        assert (np.array(run.outputs) == int("1" * p)).all()
        assert run.seconds == 2 * (p - 1) * 240 / servers


def test_the_exercise_of_the_earliest_copies_is_still_checked():
    assert exercise.check(lambda p, nbytes: 2 * (p - 1) * nbytes)
    assert "receives 128 bytes" in repr(exercise.check(lambda p, nbytes: (p - 1) * nbytes))


def test_the_doors_of_the_root_grow_by_seven_thirds_from_4_ranks_to_8():
    root = [star.sent[0] + star.received[0] for star in (rl.run("star", ranks=p, wire="virtual") for p in (2, 4, 8))]
    assert [nbytes // 64 for nbytes in root] == [2, 6, 14]
    assert Fraction(root[2], root[1]) == Fraction(7, 3)


@pytest.mark.parametrize("ranks", [2, 3, 5, 8])
def test_the_star_takes_p_times_as_long_as_the_ring(ranks):
    star, ring = rl.compare(["star", "ring"], 10**8, BYTES, ranks).rows
    assert star.seconds / ring.seconds == ranks


def test_nobody_gets_a_result_when_a_leaf_dies():
    with pytest.raises(RankKilled) as gone:
        rl.run("star", wraps=[rl.faults.crash(rank=3, round=2)])
    assert [wait[:2] for wait in gone.value.waiting] == [(0, 3), (1, 0), (2, 0)]


@pytest.mark.parametrize(("servers", "busiest"), [(1, 14), (2, 8), (4, 5), (8, 3.5)])
def test_more_servers_take_the_giant_down(servers, busiest):
    run = rl.run(served(servers), ranks=8, wire="virtual")
    assert max(np.add(run.sent, run.received)) / 64 == busiest


def test_with_as_many_servers_as_ranks_each_moves_the_bytes_of_the_ring():
    shared, ring = (rl.run(f, ranks=8, wire="virtual") for f in (served(8), "ring"))
    assert shared.sent == ring.sent and shared.received == ring.received
    roads = [{(e.rank, e.peer) for e in run.trace.events if e.kind == "send"} for run in (shared, ring)]
    assert [len(pairs) for pairs in roads] == [56, 8]


@pytest.mark.slow
def test_a_pipelined_root_halves_the_star_and_a_root_with_many_doors_ends_it():
    names = ["star", "pipelined_star", "ring"]
    star, pipelined, ring = (row.seconds for row in rl.compare(names, 10**8, BYTES, 64).rows)
    assert 1.9 < star / pipelined < 2
    assert pipelined / ring == Fraction(64 + 1, 2)
    star, pipelined, ring = (row.seconds for row in rl.compare(names, 10**8, BYTES.but(multiport=(0,)), 64).rows)
    assert 1 < star / ring < 1.02
    assert pipelined < 0.6 * ring


def test_small_messages_queue_at_the_root_too():
    found = rl.compare(["star", "ring", "tree", "doubling"], 1, rl.Network(alpha=1, beta=0), 8).rows
    assert [row.rounds for row in found] == [14, 14, 6, 3]


# ---- the exercise ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "solution",
    [
        lambda p, k: 2 * (p + k - 2) / k,
        lambda p, k: Fraction(2 * (p - 1), k) + Fraction(2 * (k - 1), k),
        lambda p, k: np.float64(2 * (p - 1) + 2 * (k - 1)) / np.int64(k),
        lambda p, k: np.array(2 * (p + k - 2) / k),
        lambda p, k: np.float32(2 * (p + k - 2)) / np.float32(k),
        lambda p, k: round(2 * (p + k - 2) / k, 2),
    ],
)
def test_the_exercise_takes_its_solutions(solution):
    outcome = exercise.check(solution)
    assert outcome.passed, outcome
    assert repr(outcome) == "passed: matches the byte counts for P = 1 to 9, one server or many"


def test_the_stub_is_not_written_yet():
    outcome = exercise.check(lambda p, k: None)
    assert not outcome
    assert repr(outcome) == "not written yet: door(8, 2) gives None"


WRONG = {
    "as a server only": (lambda p, k: 2 * (p - 1) / k, "says 7 S", "It is a worker, too"),
    "the star": (lambda p, k: 2 * (p - 1), "says 14 S", "where one server has the whole buffer"),
    "one direction": (lambda p, k: (p + k - 2) / k, "says 4 S", "one direction"),
    "with its own share": (lambda p, k: 2 * (p - 1) / k + 2, "says 9 S", "two shards too many"),
    "with itself": (lambda p, k: 2 * p / k, "door(2, 1) says 4 S", "sends nothing to itself"),
    "for 8 ranks only": (
        lambda p, k: 2 + 12 / k,
        "door(2, 1) says 14 S",
        "1 S in and 1 S out",
    ),
    "a single rank": (lambda p, k: 2 * (p + k - 2) / k if p > 1 else 1, "door(1, 1) says 1 S", "0 S in"),
    "no talk between servers": (lambda p, k: 2 * (p - k) / k, "says 6 S", "ranks that are not servers"),
    "rounded down": (lambda p, k: 2 * (p + k - 2) // k, "door(3, 3) says 2 S", "rounded down"),
    "text": (lambda p, k: "8 S", "door(8, 2) returned '8 S'", "a multiple of S"),
    "raises": (lambda p, k: p / 0, "ZeroDivisionError", "at line"),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_answer_is_told_what_to_look_at(name):
    answer, line, hint = WRONG[name]
    outcome = exercise.check(answer)
    assert not outcome
    assert line in outcome.text, outcome
    assert hint in outcome.text, outcome


@pytest.mark.slow
def test_an_endless_answer_does_not_hang_the_notebook(monkeypatch):
    def door(p, k):
        while True:
            pass

    monkeypatch.setattr("ringlab.classroom.harness.case_checks.ask", lambda *asked: ask(*asked, timeout=1.0))
    assert "STALL" in exercise.check(door).text


def test_an_exercise_that_is_none_is_an_attribute_error():
    with pytest.raises(AttributeError, match="'gossip'"):
        rl.exercises.gossip  # noqa: B018


@pytest.mark.parametrize("p", [3, 8])
def test_traffic_explains_half_of_the_stars_slowdown_and_full_duplex_the_rest(p):
    per_byte, seconds_per_byte = rl.Network(alpha=0, beta=1), []
    for algorithm in (definitions("02").star, "ring"):
        run = rl.run(algorithm, ranks=p, size=24, wire="virtual", network=per_byte)
        traffic = sum(e.nbytes for e in run.trace.events if e.kind == "send" and 0 in (e.rank, e.peer))
        seconds_per_byte.append(run.seconds / traffic)
    assert seconds_per_byte == pytest.approx([1, 1 / 2])
