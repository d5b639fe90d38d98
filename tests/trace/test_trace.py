"""Traces: who sent what, whose terms it carried, in which order they were added; from real runs."""

import json

import numpy as np
import pytest

import ringlab as rl
from ringlab.trace.events import slots
from ringlab.trace.trace import Trace
from ringlab.verdicts import BadInput


@pytest.fixture(scope="module")
def ring():
    return rl.run(rl.ring_allreduce).trace


def test_round_one_of_four_ranks(ring):
    assert ring.table(round=1) == (
        "round 1, reduce-scatter   rank 0    rank 1    rank 2    rank 3\n"
        "sends                     c3 0··3   c0 01··   c1 ·12·   c2 ··23\n"
        "gets                      c2 ··23   c3 0··3   c0 01··   c1 ·12·\n"
        "then holds                c2 0·23   c3 01·3   c0 012·   c1 ·123"
    )


def test_the_staircase_after_adding(ring):
    assert ring.state(2) == (
        "after round 2   rank 0   rank 1   rank 2   rank 3\n"
        "c0              0···     01··     012·     0123*\n"
        "c1              0123*    ·1··     ·12·     ·123\n"
        "c2              0·23     0123*    ··2·     ··23\n"
        "c3              0··3     01·3     0123*    ···3"
    )


def test_the_golden_ring_of_four(ring):
    lines = [
        f"{e.round} {e.rank}>{e.peer} c{e.chunks[0]} {slots(e.terms[0], 4)}" for e in ring.events if e.kind == "send"
    ]
    expected = []
    for t in range(6):
        for rank in range(4):
            chunk = (rank - t) % 4
            who = [(chunk + i) % 4 for i in range(min(t, 3) + 1)]  # the chunk's own rank first, then those it passed
            expected.append(f"{t} {rank}>{(rank + 1) % 4} c{chunk} {slots(tuple(sorted(who)), 4)}")
    assert lines == expected


@pytest.mark.parametrize("ranks", [2, 3, 4, 8])
def test_rank_r_completes_chunk_r_plus_1(ranks):
    trace = rl.run("ring", ranks=ranks).trace
    assert [trace.owner(chunk) for chunk in range(ranks)] == [(chunk - 1) % ranks for chunk in range(ranks)]


@pytest.mark.parametrize("ranks", [2, 3, 4, 8])
def test_chunk_c_is_added_in_cyclic_order_from_rank_c(ranks):
    trace = rl.run("ring", ranks=ranks).trace
    for chunk in range(ranks):
        order = [(chunk + i) % ranks for i in range(ranks)]
        text = "(" * max(0, ranks - 2) + f"{order[0]} + {order[1]}"
        for rank in order[2:]:
            text += f") + {rank}"
        assert trace.order(chunk) == text
        assert trace.order(chunk, rank=0) == text, "every rank holds the same sum, in the same order"


def test_pass_around_adds_in_another_order_on_every_rank():
    trace = rl.run("pass_around", ranks=3).trace
    assert [trace.order(0, rank) for rank in range(3)] == ["1 + (2 + 0)", "2 + (0 + 1)", "0 + (1 + 2)"]


def test_shifted_reduce_scatter_owns_chunk_r():
    def shifted(chunks, rank, send, recv):
        return rl.reduce_scatter(chunks, rank, send, recv, shift=1)

    trace = rl.run(shifted).trace
    assert [trace.owner(chunk) for chunk in range(4)] == [0, 1, 2, 3]


def test_reduce_scatter_and_all_gather_keep_their_own_promises():
    assert repr(rl.run(rl.reduce_scatter)).endswith("12 messages, 192 bytes, every chunk is complete on one rank")
    gathered = rl.run(rl.all_gather)
    assert repr(gathered).endswith("12 messages, 192 bytes, every rank holds every chunk")
    assert gathered.outputs[2].tolist() == [1000, 1000, 1, 1, 10, 10, 100, 100]


def test_phases_and_mixed_numbering(ring):
    assert [ring.phase(t) for t in range(6)] == ["adding"] * 3 + ["copying"] * 3
    bug = rl.run(rl.bugs.mixed_numbering).trace
    assert bug.owner(1) == 0
    assert bug.order(0, rank=2) == "0"


def test_times_lie_inside_the_call_and_lines_point_at_the_ring(ring):
    import inspect

    from ringlab.algorithms import ring as module

    source = dict(ring.source)
    assert inspect.getsource(module).count("send(chunks[") == 2
    for event in ring.events:
        assert 0 <= event.start <= event.end
        assert ("send(" if event.kind == "send" else "recv(") in source[event.line]


def test_learner_code_is_named_by_its_own_lines():
    def mine(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    run = rl.run(mine)
    assert {dict(run.trace.source)[e.line].strip() for e in run.trace.events} == {
        "return rl.ring_allreduce(chunks, rank, send, recv)"
    }


def test_a_trace_survives_saving(ring, tmp_path):
    path = tmp_path / "ring.json"
    ring.save(path)
    back = rl.load(path)
    assert back.events == ring.events
    assert back.changes == ring.changes
    assert back.by_rank(2) == ring.by_rank(2)
    assert back.state(5) == ring.state(5)
    assert (back.values, back.source, back.rounds) == (ring.values, ring.source, 6)


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("{", "is not a valid trace"),
        ("[1]", "it holds a list"),
        ("{}", "this is not a valid trace"),
        ('{"version": 99}', "format version 99"),
        (json.dumps({"version": 1, "programs": [[["x"]]]}), "this is not a valid trace"),
    ],
)
def test_a_file_that_is_no_trace_is_refused(tmp_path, text, says):
    path = tmp_path / "bad.json"
    path.write_text(text)
    with pytest.raises(BadInput, match=says):
        rl.load(path)
    with pytest.raises(BadInput, match="cannot be read"):
        rl.load(tmp_path / "missing.json")


def test_questions_about_what_is_not_there(ring):
    with pytest.raises(BadInput, match="round 6 is not in this run"):
        ring.table(round=6)
    with pytest.raises(BadInput, match="chunk 4 is not in this run"):
        ring.owner(4)


def test_counting_only_above_64_ranks():
    run = rl.run("ring", ranks=65, size=65, wire="virtual")
    assert run.rounds == 128
    assert not run.trace.provenance
    with pytest.raises(BadInput, match="does not know whose terms"):
        run.trace.state(0)


def test_values_are_the_first_elements(ring):
    assert ring.values == [[10.0**rank] * 4 for rank in range(4)]


def test_slots_name_double_counts():
    assert slots((0, 0, 1, 1, 2, 2), 3) == "012 x2"
    assert slots((0, 1, 1), 3) == "01· r1x2"
    assert slots(tuple(range(9)), 9) == "9 of 9*"


def chatter(chunks, rank, send, recv):
    for _ in range(2100):
        send(chunks[0], (rank + 1) % len(chunks))
        recv((rank - 1) % len(chunks))
    return rl.ring_allreduce(chunks, rank, send, recv)


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["pipe", "shm", "virtual"])
def test_counts_are_exact_however_many_messages_there_were(wire):
    run = rl.run(chatter, ranks=2, wire=wire)
    assert run.outputs[0].tolist() == [11] * 8
    assert run.messages == (2102, 2102)
    assert run.sent == run.received == (2102 * 32,) * 2
    assert run.rounds == 2102
    assert "4204 messages, 134528 bytes, every rank holds the sum" in repr(run)


@pytest.mark.slow
def test_a_trace_of_a_very_long_run_says_that_it_is_the_beginning(tmp_path):
    trace = rl.run(chatter, ranks=2).trace
    lacks = "the beginning: 216 more events were not kept"
    assert repr(trace) == f"trace of chatter: 2 ranks, 2048 rounds, 4096 messages ({lacks})"
    assert trace.table().endswith(f"\n\nThis is {lacks}.")
    assert lacks in repr(rl.show(trace))
    assert lacks in repr(rl.timeline(trace))
    assert rl.show(trace)._repr_html_()
    trace.save(tmp_path / "trace.json")
    assert repr(rl.load(tmp_path / "trace.json")) == repr(trace)
    for ask in (lambda: trace.owner(1), lambda: trace.order(1)):
        with pytest.raises(BadInput, match=lacks):
            ask()


@pytest.mark.slow
def test_a_beginning_holds_no_message_that_nobody_sent():
    def lopsided(comm):
        for step in range(3000):
            if comm.rank == 0:  # it has twice as many events as the others: its area is full in the middle
                comm.send(np.array([step]), 1 + step % 2)
                comm.recv(1 + step % 2)
            elif comm.rank == 1 + step % 2:
                comm.send(comm.recv(0), 0)

    returned = rl.launch(lopsided, 3)
    assert returned.messages == (3000, 1500, 1500)
    assert returned.sent == returned.received == (24000, 12000, 12000)
    events = returned.trace.events
    sent = {(e.rank, e.peer): 0 for e in events if e.kind == "send"}
    for event in events:
        sent[(event.rank, event.peer) if event.kind == "send" else (event.peer, event.rank)] += (
            1 if event.kind == "send" else -1
        )
    assert min(sent.values()) >= 0
    assert returned.trace.missing == 12000 - len(events) > 0


def test_an_empty_trace_has_a_table():
    assert "nothing moved" in str(rl.run("ring", ranks=1).trace)
    assert isinstance(rl.run("ring", ranks=1).trace, Trace)


@pytest.mark.parametrize("ranks", [2, 4, 6])
@pytest.mark.parametrize("name", ["ring", "halving", "direct", "star", "pipelined_star", "tree"])
def test_phases_have_their_standard_names(name, ranks):
    expected = ["reduce-scatter", "all-gather"] if name in ("ring", "halving", "direct") else ["reduce", "broadcast"]
    assert list(rl.run(name, ranks=ranks, wire="virtual").trace.phase_names.values()) == expected
