"""Lesson 00: four processes, one answer. What it says, on the runs that it shows."""

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab.training import handwritten
from ringlab.verdicts import RankKilled

INPUTS = [np.full(8, 10.0**rank) for rank in range(4)]


def test_cutting_in_pieces_doubles_the_messages_and_halves_the_bytes():
    moved = {}
    for name in ("pass_around", "ring"):
        run = rl.run(name, INPUTS, wire="virtual")
        moved[name] = sum(run.messages), sum(run.sent)
        assert (run.outputs[0] == 1111).all()
    assert moved == {"pass_around": (12, 768), "ring": (24, 384)}


def test_all_four_ranks_have_their_first_complete_piece_at_once():
    trace = rl.run("ring", INPUTS, wire="virtual").trace
    complete = [[sum(terms == (0, 1, 2, 3) for terms in held) for held in trace.holds(k)] for k in range(3)]
    assert complete == [[0, 0, 0, 0], [0, 0, 0, 0], [1, 1, 1, 1]]


def test_reducing_twice_counts_everybody_four_times():
    def twice(chunks, rank, send, recv):
        rl.ring_allreduce(chunks, rank, send, recv)
        return rl.ring_allreduce(chunks, rank, send, recv)

    assert (rl.run(twice, INPUTS).outputs[0] == 4444).all()


def test_whoever_listens_to_the_dead_rank_starves_first_and_all_wait_for_one_piece():
    with pytest.raises(RankKilled) as caught:
        rl.run("ring", INPUTS, wraps=[rl.faults.crash(rank=2, round=1)])
    gone = caught.value
    assert gone.waiting == ((0, 3, 1), (1, 0, 1), (3, 2, 1))  # c1, all three
    # the last thing that each did was to send in the round in which it then waited
    last = {rank: gone.trace.by_rank(rank)[-1][0] for rank, *_ in gone.waiting}
    found = {rank: (event.kind, event.round) for rank, event in last.items()}
    assert found == {3: ("send", 1), 0: ("send", 2), 1: ("send", 3)}


@pytest.mark.parametrize("p", [2, 3, 10, 40])
def test_a_rank_of_the_ring_sends_less_than_twice_its_array(p):
    assert set(rl.run("ring", ranks=p, size=120, wire="virtual").sent) == {2 * (p - 1) * 960 // p}


def test_four_fifths_of_1797_digits_are_trained_on():
    images, labels = handwritten.digits()
    assert len(images) == 1797
    assert len(handwritten.split(images, labels)[0][1]) == 1438 == round(0.8 * 1797)


@pytest.mark.parametrize("p", [1, 2, 3, 7])
def test_pass_around_sums_and_sends_p_minus_one_arrays(p):
    inputs = np.random.default_rng(p).integers(-99, 99, (p, 10)).astype(float)
    run = rl.run(definitions("00").pass_around, list(inputs), wire="virtual")
    assert (np.array(run.outputs) == inputs.sum(axis=0)).all()
    assert set(run.sent) == {(p - 1) * inputs[0].nbytes}
