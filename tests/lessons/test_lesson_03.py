"""Lesson 03: the ring, step by step. What it says, on the runs that it shows. (The judge has tests of its own.)"""

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl

INPUTS = [np.full(8, 10.0**rank) for rank in range(4)]
RUN = rl.run("ring", INPUTS, wire="virtual")


def test_a_rank_sends_on_what_it_just_received():
    for rank in range(4):
        program = [event for event, _ in RUN.trace.by_rank(rank)]
        sent = [event.chunks[0] for event in program if event.kind == "send"]
        got = [event.chunks[0] for event in program if event.kind == "recv"]
        assert sent == [rank, *got[:-1]]


def test_the_reduce_scatter_leaves_one_complete_chunk_on_each_rank_and_the_all_gather_begins_with_it():
    halves = rl.run(rl.reduce_scatter, INPUTS, wire="virtual")
    held = RUN.trace.holds(2)
    assert held == halves.trace.holds(2)
    complete = [[c for c, terms in enumerate(held[rank]) if terms == (0, 1, 2, 3)] for rank in range(4)]
    assert complete == [[1], [2], [3], [0]]
    first = {event.rank: event.chunks[0] for event in RUN.trace.events if event.kind == "send" and event.round == 3}
    assert [[first[rank]] for rank in range(4)] == complete


def test_a_ring_that_counts_from_one_owns_the_chunk_of_its_number():
    def from_one(chunks, rank, send, recv):
        rl.reduce_scatter(chunks, rank, send, recv, shift=1)
        return rl.all_gather(chunks, rank, send, recv, shift=1)

    run = rl.run(from_one, INPUTS, wire="virtual")
    assert run.verdict is None
    assert [run.trace.owner(chunk) for chunk in range(4)] == [0, 1, 2, 3]


def test_two_right_halves_make_a_ring_on_which_all_agree_and_nobody_is_right():
    bug = rl.run(rl.bugs.mixed_numbering, INPUTS, wire="virtual")
    for output in bug.outputs:
        assert output.tolist() == [1, 1, 10, 10, 100, 100, 1000, 1000]


def test_a_plain_list_keeps_the_copied_chunks_from_the_gradient():
    def as_printed(chunks, rank, send, recv):
        rl.ring_allreduce(list(chunks), rank, send, recv)
        return chunks

    output = rl.run(as_printed, INPUTS, wire="virtual").outputs[0]
    assert output.tolist() == [1, 1, 1111, 1111, 1101, 1101, 1001, 1001]


def test_a_rank_adds_to_all_chunks_but_its_own_and_last_to_the_one_that_it_owns():
    for rank in range(4):
        written = [changes[0][0] for event, changes in RUN.trace.by_rank(rank) if event.kind == "recv"][:3]
        assert sorted([*written, rank]) == [0, 1, 2, 3]
        assert RUN.trace.owner(written[-1]) == rank


@pytest.mark.parametrize("ranks", [4, 8])
def test_one_link_ten_times_as_slow_makes_the_ring_ten_times_as_slow(ranks):
    seconds = [
        rl.run("ring", ranks=ranks, wire="virtual", network=rl.Network(1, 0, links={(0, 1): (slow, 0)})).seconds
        for slow in (1, 10)
    ]
    assert seconds == [2 * (ranks - 1), 20 * (ranks - 1)]


@pytest.mark.parametrize("p", [2, 3, 6, 7])
def test_both_invariants_hold(p):
    first = rl.run(definitions("03").reduce_scatter, ranks=p, wire="virtual").trace
    whole = rl.run("ring", ranks=p, wire="virtual").trace
    for r in range(p):
        for k in range(p - 1):
            c = (r - k - 1) % p
            assert sorted(first.holds(k)[r][c]) == sorted((c + j) % p for j in range(k + 2))
        for m in range(p):
            complete = {c for c, terms in enumerate(whole.holds(p - 2 + m)[r]) if len(terms) == p}
            assert complete == {(r + 1 - j) % p for j in range(m + 1)}


def contributors(p, rank, chunk, k):
    distance, hops = (rank - chunk) % p, k + 1
    if hops >= distance + p:
        return set(range(p))
    return {(chunk + j) % p for j in range(distance + 1)} if hops >= distance else {rank}


def test_the_invariant_exercise_accepts_a_closed_form():
    for questions in [None, *rl.exercises.invariant.fresh(np.random.default_rng(0)).values()]:
        assert rl.exercises.invariant.check(contributors, questions)
    assert rl.exercises.invariant.check(lambda *args: np.array(list(contributors(*args))))


@pytest.mark.parametrize(
    ("answer", "message"),
    [
        (lambda p, rank, chunk, k: {rank}, "the trace has [0, 3]"),
        (lambda p, rank, chunk, k: range(p), "the trace has [0]"),
        (lambda p, rank, chunk, k: contributors(p, rank, chunk, min(k, p - 2)), "the trace has [0, 1, 2, 3]"),
        (lambda p, rank, chunk, k: k + 2, "set or list"),
        (lambda p, rank, chunk, k: 1 / k, "ZeroDivisionError"),
    ],
)
def test_the_invariant_exercise_diagnoses_wrong_answers(answer, message):
    outcome = rl.exercises.invariant.check(answer)
    assert not outcome and message in outcome.text
