"""Lesson 05: deadlock. Its numbers, its picture, and its exercise with a solution and wrong answers."""

import base64
import re
import xml.etree.ElementTree as ET

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab import verdicts
from ringlab.classroom.exercises import deadlock as exercise
from ringlab.classroom.harness.attempt_reports import collecting
from ringlab.wires import wait_for_graph
from ringlab.wires.wait_for_graph import Wait


def send_first(x, rank, p, send, recv):
    send(x, (rank + 1) % p)
    return recv((rank - 1) % p)


def receive_first(x, rank, p, send, recv):
    came = recv((rank - 1) % p)
    send(x, (rank + 1) % p)
    return came


def one_receives_first(x, rank, p, send, recv):
    return (receive_first if rank == 0 else send_first)(x, rank, p, send, recv)


def in_turns(x, rank, p, send, recv):
    return (receive_first if rank % 2 else send_first)(x, rank, p, send, recv)


def only_the_last_receives_first(x, rank, p, send, recv):
    return (receive_first if rank == p - 1 else send_first)(x, rank, p, send, recv)


def two_by_two(x, rank, p, send, recv):
    return (receive_first if rank % 4 in (1, 2) else send_first)(x, rank, p, send, recv)


def only_for_even_p(x, rank, p, send, recv):
    if p % 2:
        return send_first(x, rank, p, send, recv)
    return in_turns(x, rank, p, send, recv)


def returns_nothing(x, rank, p, send, recv):
    send(x, (rank + 1) % p)
    recv((rank - 1) % p)


ring = exercise.ring_of(send_first)


# ---- what the lesson says ----------------------------------------------------------------------------------


def test_find_cycle_leaves_out_the_ranks_that_only_lead_into_it():
    find_cycle = definitions("05").find_cycle
    assert find_cycle({0: 1, 1: 2, 2: 3, 3: 2}, 0) == [2, 3]
    assert find_cycle({0: 1, 1: 2}, 0) is None


@pytest.mark.parametrize("p", [2, 3, 5])
def test_the_ring_deadlocks_when_a_chunk_exceeds_the_eager_limit(p):
    ring = exercise.ring_of(definitions("05").send_first)
    stuck = [rl.hang(ring, ranks=p, size=p * chunk, wire="virtual", eager=80) for chunk in (10, 11)]
    assert [report is not None for report in stuck] == [False, True]


def test_the_same_code_works_small_and_hangs_large():
    assert rl.hang(ring, size=8, wire="pipe-blocking") is None
    stuck = rl.hang(ring, size=2**21, wire="pipe-blocking")
    assert stuck.cycle == ((0, 1), (1, 2), (2, 3), (3, 0))
    line = send_first.__code__.co_firstlineno + 1
    assert stuck.lines[1] == f"each of them at line {line} in send_first, round 0: send(x, (rank + 1) % p)"
    assert str(stuck) == str(rl.hang(ring, size=4, wire="virtual", eager=0))


def test_where_every_send_waits_an_empty_buffer_hangs():
    assert all(rl.hang(ring, size=n, wire="virtual", eager=0) for n in range(6))
    stuck = rl.hang(ring, size=0, wire="virtual", eager=0)
    assert str(stuck) == str(rl.hang(ring, size=2**18, wire="pipe", eager=0))


def test_the_picture_of_turns_has_a_box_for_each_message():
    figure = exercise.turns(one_receives_first, in_turns, send_first, lambda x, rank, p, send, recv: x, ranks=5)
    boxes, waits = figure.data
    assert waits["x"][:4] == [1, 2, 3, 4]
    assert waits["text"][:4] == ["waits", *(f"waits for rank {rank} to finish sending" for rank in (3, 2, 1))]
    links = "4 to 0, 3 to 4, 2 to 3, 1 to 2, 0 to 1; 0 to 1, 2 to 3, 1 to 2, 4 to 0, 3 to 4"
    assert boxes["y"] == links.replace(";", ",").split(", ")
    assert boxes["text"] == list("1234511223")
    places = figure.layout["xaxis"]["tickvals"]
    assert min(np.diff(places)) >= 3.5  # room for a name below each order
    assert repr(figure).splitlines() == [
        "one_receives_first: 5 sub-rounds",
        *("  1  4>0", "  2  3>4", "  3  2>3", "  4  1>2", "  5  0>1"),
        "in_turns: 3 sub-rounds",
        *("  1  0>1  2>3", "  2  1>2  4>0", "  3  3>4"),
        "send_first: hangs",
        "<lambda>: nothing is sent",
    ]


@pytest.mark.parametrize("p", range(2, 10))
def test_the_sub_rounds_of_each_cure(p):
    assert exercise._one_round(one_receives_first, p, 0).seconds == p
    assert exercise._one_round(in_turns, p, 0).seconds == (3 if p % 2 else 2)
    assert exercise._one_round(send_first, p, None).seconds == 1

    def both_at_once(comm):
        comm.sendrecv(np.ones(1), (comm.rank + 1) % comm.size, (comm.rank - 1) % comm.size)

    assert rl.launch(both_at_once, ranks=p, wire="virtual", eager=0).seconds == 1


@pytest.mark.parametrize("p", [3, 5, 7, 9])
def test_rounds_of_an_odd_ring_overlap(p):
    run = rl.run(exercise.ring_of(in_turns), ranks=p, size=p, wire="virtual", network=exercise.RENDEZVOUS)
    assert run.seconds == 4 * p, "2P / (P - 1) on average over 2 (P - 1) rounds: a round is no barrier"


def test_the_cures_work_between_real_processes():
    inputs = [np.arange(50_000.0) * (rank + 1) for rank in range(3)]
    for exchange in (one_receives_first, in_turns):
        run = rl.run(exercise.ring_of(exchange), inputs, eager=0)
        np.testing.assert_array_equal(run.outputs[2], sum(inputs))


def test_a_ring_of_exchanges_is_the_ring():
    ours, its = (rl.run(f, size=10, wire="virtual") for f in (rl.ring_allreduce, ring))
    assert [event[:7] for event in ours.trace.events] == [event[:7] for event in its.trace.events]
    assert ours.trace.changes == its.trace.changes


def test_hang_gives_other_failures_as_they_are():
    def fails(chunks, rank, send, recv):
        raise ValueError("mine")

    with pytest.raises(verdicts.RankException, match="mine"):
        rl.hang(fails, wire="virtual")


# ---- the exercise ------------------------------------------------------------------------------------------


def forwards(x, rank, p, send, recv):
    if rank % 2:
        x = recv((rank - 1) % p)
        send(x, (rank + 1) % p)
        return x
    send(x, (rank + 1) % p)
    return recv((rank - 1) % p)


def test_a_solution_passes():
    outcome = exercise.check(exercise.ring_of(in_turns))
    assert outcome
    assert repr(outcome) == "passed: no deadlock for P = 2 to 9, and no more than 2 sub-rounds per round (3 for odd P)"


def test_a_solution_written_out_passes():
    def cured_ring(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(2 * (p - 1)):
            out, at = (rank - k) % p, (rank - k - 1) % p
            came = in_turns(chunks[out], rank, p, send, recv)
            chunks[at] = chunks[at] + came if k < p - 1 else came
        return chunks

    assert exercise.check(cured_ring)


def test_the_stub_is_not_written_yet():
    for stub in (exercise.ring_of(lambda x, rank, p, send, recv: x), lambda chunks, rank, send, recv: chunks):
        assert repr(exercise.check(stub)) == "not written yet: 0 of 4 messages with 2 ranks"


@pytest.mark.parametrize(
    ("exchange", "first", "second"),
    [
        (send_first, r"P = 2: 0 waits for 1 to receive, 1 waits for 0 to receive", "calls `recv`"),
        (only_for_even_p, r"P = 3: 0 waits for 1 to receive, .*", "calls `recv`"),
        (
            one_receives_first,
            r"P = 4: correct and deadlock-free, but 4 sub-rounds per round where 2 are enough",
            "pair",
        ),
        (
            two_by_two,
            r"P = 4: correct and deadlock-free, but more than 2 sub-rounds .* where 2 are enough",
            "other pairs",
        ),
        (only_the_last_receives_first, r"P = 4: correct and deadlock-free, but 4 sub-rounds .*", "other pairs"),
    ],
    ids=lambda value: getattr(value, "__name__", ""),
)
def test_an_order_that_hangs_or_queues_gets_its_hint(exchange, first, second):
    with collecting() as attempts:
        outcome = exercise.check.__wrapped__(exercise.ring_of(exchange))
    assert not outcome
    lines = outcome.text.split("\n")
    assert re.fullmatch(first, lines[0])
    assert second in attempts.last.fix


@pytest.mark.parametrize(
    ("answer", "words"),
    [
        (exercise.ring_of(receive_first), "P = 2: 0 waits for 1, 1 waits for 0\nEvery rank is blocked in `recv`"),
        (
            exercise.ring_of(returns_nothing),
            "P = 2: EXCEPTION: rank 0 raised TypeError: the exchange returned None",
        ),
        (exercise.ring_of(forwards), "P = 2: wrong result"),
        (lambda *call: rl.reduce_scatter(*call), "P = 2: wrong result, even with buffered sends: ranks differ"),
        (rl.tree_allreduce, "P = 2: correct, but not a ring: a ring sends 2 messages from each rank, this one 1"),
        (lambda chunks, rank, send, recv: send(chunks[0], 7), "P = 2: EXCEPTION: rank 0 raised ValueError"),
        (exercise.ring_of(lambda x, rank, p, send, recv: send(x, (rank + 1) % p) or recv(rank - 1)), "P = 2"),
    ],
)
def test_wrong_answers_are_told_what_they_are(answer, words):
    outcome = exercise.check(answer)
    assert not outcome
    assert re.match(words, outcome.text)


# ---- the picture -------------------------------------------------------------------------------------------


def picture(graph):
    return ET.fromstring(base64.b64decode(re.search(r"base64,([^\"]+)", graph._repr_html_()).group(1)))


def classes(svg):
    return [element.get("class") for element in svg.iter() if element.get("class") in ("c", "w", "r", "f")]


def test_the_cycle_is_drawn_apart_from_what_hangs_on_to_it():
    stuck = wait_for_graph.deadlock({0: Wait(0, 1), 1: Wait(1, 0), 2: Wait(2, 1, True), 3: Wait(3, 2)}, ())
    graph = rl.wait_graph(stuck)
    drawn = classes(picture(graph))
    assert (drawn.count("c"), drawn.count("w"), drawn.count("r"), drawn.count("f")) == (2, 2, 4, 0)
    assert repr(graph).split("\n") == [
        "a cycle of 2: 0 > 1 > 0",
        "! rank 0 --> rank 1   for a message",
        "! rank 1 --> rank 0   for a message",
        "  rank 2 --> rank 1   until it receives",
        "  rank 3 --> rank 2   for a message",
    ]


def test_who_has_finished_is_drawn_as_finished():
    graph = rl.wait_graph(wait_for_graph.deadlock({0: Wait(0, 3), 3: Wait(3, 2), 2: Wait(2, 1)}, {1}))
    drawn = classes(picture(graph))
    assert (drawn.count("c"), drawn.count("w"), drawn.count("r"), drawn.count("f")) == (1, 2, 3, 1)
    assert graph.summary() == "rank 2 waits for 1, which has finished"
    states = [element.text for element in picture(graph).iter() if element.get("class") == "d"]
    assert states == ["waits to receive", "finished", "waits to receive", "waits to receive"]
    assert "rank 1 has finished" in repr(graph)


@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 9, 16, 17, 64])
def test_the_picture_is_well_formed_the_same_each_time_and_nothing_leaves_it(ranks):
    stuck = wait_for_graph.deadlock({rank: Wait(rank, (rank + 1) % ranks) for rank in range(ranks)}, ())
    graph = rl.wait_graph(stuck)
    assert graph._repr_html_() == rl.wait_graph(stuck)._repr_html_()
    svg = picture(graph)
    width, height = float(svg.get("width")), float(svg.get("height"))
    for circle in (element for element in svg.iter() if element.get("r")):
        x, y, r = (float(circle.get(key)) for key in ("cx", "cy", "r"))
        assert r < x < width - r
        assert r < y < height - r
    assert len([element for element in svg.iter() if element.get("class") == "c"]) == ranks


def test_the_picture_has_its_words():
    graph = rl.wait_graph(rl.hang(ring, size=4, wire="virtual", eager=0))
    html = graph._repr_html_()
    assert 'alt="Wait-for graph. a cycle of 4: 0 &gt; 1 &gt; 2 &gt; 3 &gt; 0; ! rank 0 --&gt; rank 1' in html
    assert "<script" not in html


def test_only_a_deadlock_has_a_wait_for_graph():
    with pytest.raises(verdicts.BadInput, match="needs a deadlock, not Run"):
        rl.wait_graph(rl.run("ring", wire="virtual"))
    with pytest.raises(verdicts.BadInput, match="100 ranks are too many"):
        rl.wait_graph(wait_for_graph.deadlock({rank: Wait(rank, (rank + 1) % 100) for rank in range(100)}, ()))
