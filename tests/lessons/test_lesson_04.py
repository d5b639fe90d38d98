"""Lesson 04: how many bytes exactly. Its numbers, its figure, and its exercise with a solution and wrong answers."""

import base64
import re

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab.classroom.exercises import bytes as exercise
from ringlab.classroom.harness.call_function import ask
from ringlab.verdicts import BadInput, Deadlock


def size(n, p, chunk):
    return n // p + (chunk % p < n % p)


def short(n, p, chunk):
    """The length of a chunk as one who forgot the modulo has it."""
    return n // p + (chunk < n % p)


def sizes(n, p):
    return [size(n, p, chunk) for chunk in range(p)]


def solution(n, p, rank):
    return 2 * n - size(n, p, rank + 1) - size(n, p, rank + 2)


def elements(counts):
    return [nbytes // 8 for nbytes in counts]


# ---- what the lesson says --------------------------------------------------------------------------------------------


def test_exhaustive_search_finds_the_lower_bound():
    for p in (1, 2, 3, 4):
        assert definitions("04").fewest_messages(p) == 2 * (p - 1)


@pytest.mark.parametrize("name", ["ring", "star", "tree", "doubling", "halving"])
@pytest.mark.parametrize("p", [3, 6])
def test_traffic_counted_from_the_trace_respects_the_bound(name, p):
    run = rl.run(name, ranks=p, size=11, wire="virtual")
    sent = definitions("04").bytes_sent(run)
    assert tuple(sent) == run.sent
    assert sent.sum() >= 2 * (p - 1) * 88


def test_ten_numbers_among_four_ranks():
    run = rl.run("ring", [np.full(10, 10.0**rank) for rank in range(4)])
    assert elements(run.sent) == [15, 16, 15, 14]
    assert elements(run.received) == [14, 15, 16, 15]
    assert sum(run.sent) == 480


@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 5, 8])
@pytest.mark.parametrize("n", [0, 1, 3, 7, 10, 16, 50])
def test_the_counters_of_a_run_are_the_closed_form(n, ranks):
    run = rl.run("ring", [np.ones(n)] * ranks, wire="virtual")
    assert elements(run.sent) == [solution(n, ranks, rank) for rank in range(ranks)]
    assert elements(run.received) == [2 * n - size(n, ranks, rank) - size(n, ranks, rank + 1) for rank in range(ranks)]
    assert sum(elements(run.sent)) == 2 * (ranks - 1) * n
    assert set(run.messages) == {2 * (ranks - 1)}


def test_the_numbering_from_one_lacks_other_bricks():
    def from_one(chunks, rank, send, recv):
        rl.reduce_scatter(chunks, rank, send, recv, shift=1)
        return rl.all_gather(chunks, rank, send, recv, shift=1)

    run = rl.run(from_one, [np.ones(10)] * 4)
    assert elements(run.sent) == [20 - size(10, 4, rank) - size(10, 4, rank + 1) for rank in range(4)]


def test_nobody_sends_less_in_all_and_the_busiest_is_what_differs():
    share = {}
    for name in ("ring", "star", "tree", "halving", "direct", "doubling"):
        sent = rl.run(name, [np.ones(8)] * 4).sent
        share[name] = sum(sent) / 64, max(sent) / 64
    assert share == {
        "ring": (6, 1.5),
        "star": (6, 3),
        "tree": (6, 2),
        "halving": (6, 1.5),
        "direct": (6, 1.5),
        "doubling": (8, 2),
    }


def test_a_ring_of_ten_is_as_slow_as_one_of_twelve():
    network = rl.Network(alpha=0, beta=1)
    seconds = [rl.run("ring", [np.ones(n)] * 4, wire="virtual", network=network).seconds for n in (8, 10, 12)]
    assert seconds[0] < seconds[1] == seconds[2]


@pytest.mark.slow
def test_bytes_are_bounded_and_messages_are_not():
    rings = [rl.run("ring", ranks=p, size=64, wire="virtual") for p in (2, 64)]
    assert [max(ring.sent) / 512 for ring in rings] == [1, 1.96875]
    assert (rings[1].messages[0], sum(rings[1].messages)) == (126, 8064)


def test_an_empty_chunk_may_stay_at_home_if_both_sides_know():
    def thrifty(chunks, rank, send, recv):
        def send_some(part, to):
            if len(part):
                send(part, to)

        return rl.ring_allreduce(chunks, rank, send_some, recv)

    def both(chunks, rank, send, recv):
        p = len(chunks)
        for t in range(2 * p - 2):
            going, coming = (rank - t) % p, (rank - t - 1) % p
            if len(chunks[going]):
                send(chunks[going], (rank + 1) % p)
            if len(chunks[coming]):
                part = recv((rank - 1) % p)
                chunks[coming] = chunks[coming] + part if t < p - 1 else part
        return chunks

    three = [np.array([1.0, 2, 3]) * 10**rank for rank in range(4)]
    with pytest.raises(Deadlock):
        rl.run(thrifty, three)
    run = rl.run(both, three)
    assert run.messages == (4, 5, 5, 4)
    for output in run.outputs:
        assert output.tolist() == [1111, 2222, 3333]


# ---- the figure ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("dtype", "wire_dtype"), [("f8", None), ("f2", None), ("f8", "f2")])
def test_two_bricks_are_missing_in_each_wall(dtype, wire_dtype):
    wall = rl.wall(rl.run("ring", [np.ones(10, dtype)] * 4, wire_dtype=wire_dtype))
    assert wall.sizes == [3, 3, 2, 2]
    for rank in range(4):
        assert wall.missing(rank) == ([(rank + 1) % 4], [(rank + 2) % 4])
        assert wall.elements(rank) == solution(10, 4, rank)
    assert "rank 1 skips c2 (reduce-scatter) and c3 (all-gather), sends 16" in repr(wall)


def test_the_figure_is_the_same_every_time_says_itself_in_words_and_runs_nothing():
    html = [rl.wall(rl.run("ring", [np.ones(10)] * 4))._repr_html_() for _ in range(2)]
    assert html[0] == html[1]
    assert "rank 1 skips c2 (reduce-scatter) and c3 (all-gather), sends 16" in re.search('alt="([^"]*)"', html[0])[1]
    picture = base64.b64decode(re.search('base64,([^"]*)', html[0])[1]).decode()
    assert picture.count('class="o"') == 8 + 1  # the dashed bricks, and one in the legend
    assert "<script" not in html[0] + picture
    assert "http" not in picture.replace("http://www.w3.org/2000/svg", "")


def test_a_wall_takes_single_chunks_of_a_known_run():
    with pytest.raises(BadInput, match="chunks as one message"):
        rl.wall(rl.run("star", [np.ones(8)] * 4))
    with pytest.raises(BadInput, match="needs a run"):
        rl.wall(42)


def test_a_brick_is_as_long_as_its_chunk_in_whatever_format_it_travels():
    short = rl.wall(rl.run("ring", [np.ones(16, np.float16)] * 4, wire="virtual"))  # added and sent in float32
    assert short.sizes == [4, 4, 4, 4]
    assert short.elements(0) == 24
    halves = rl.wall(rl.run("two_way_ring", [np.ones(20)] * 4, wire="virtual"))
    assert halves.sizes == [3, 2] * 4
    assert "rank 0 skips c1a c3b (reduce-scatter) and c2a c2b (all-gather)" in repr(halves)


@pytest.mark.parametrize(("ranks", "size"), [(2, 10**6), (20, 20), (16, 31)])
def test_no_name_and_no_number_runs_out_of_its_place(ranks, size):
    wall = rl.wall(rl.run("ring", [np.ones(size)] * ranks, wire="virtual"))
    picture = wall.svg()
    bricks = re.findall(r'width="([\d.]+)" height="28"/><text class="m[ g]*" x="[\d.]+" y="\d+">(c\d+)<', picture)
    assert len(bricks) == 2 * ranks * ranks
    assert all(float(wide) >= 7 * len(name) for wide, name in bricks)
    ends = re.findall(r'x="([\d.]+)" y="\d+">(sends \d+)<', picture)
    assert all(float(x) + 8 * len(said) <= int(re.search(r'width="(\d+)"', picture)[1]) for x, said in ends)


def test_an_empty_chunk_has_no_brick():
    picture = rl.wall(rl.run("ring", [np.ones(3)] * 4)).svg()
    assert ">c2<" in picture
    assert ">c3<" not in picture


# ---- the exercise ----------------------------------------------------------------------------------------------------


def by_numpy(n, p, rank):
    lengths = np.array([len(part) for part in np.array_split(np.zeros(n), p)])
    return 2 * lengths.sum() - lengths[(rank + 1) % p] - lengths[(rank + 2) % p]


@pytest.mark.parametrize("answer", [solution, by_numpy])
def test_the_solution_passes(answer):
    outcome = rl.exercises.bytes.check(answer)
    assert outcome.passed
    assert repr(outcome) == "passed: matches the ring for every n up to 50 and P up to 9"


def test_the_stub_is_not_written_yet():
    def sent(n, p, rank):
        return None

    assert repr(exercise.check(sent)) == "not written yet: sent(10, 4, 0) gives None"


WRONG = {
    "average": (lambda n, p, rank: 2 * (p - 1) * n / p, "average"),
    "rounded": (lambda n, p, rank: 2 * (p - 1) * n // p, "average"),
    "longest": (lambda n, p, rank: 2 * (p - 1) * -(-n // p), "longest"),
    "received": (lambda n, p, rank: 2 * n - size(n, p, rank) - size(n, p, rank + 1), "receives"),
    "bytes": (lambda n, p, rank: 8 * solution(n, p, rank), "the bytes in float64"),
    "everything": (lambda n, p, rank: 2 * n, "in each phase"),
    "adding": (lambda n, p, rank: n - size(n, p, rank + 1), "reduce-scatter only"),
    "messages": (lambda n, p, rank: 2 * (p - 1), "number of messages"),
    "one rank": (lambda n, p, rank: solution(n, p, rank) if p > 1 else n, "the ring sends 0"),
    "no modulo": (lambda n, p, rank: 2 * n - short(n, p, rank + 1) - short(n, p, rank + 2), "modulo p"),
    "a slice": (lambda n, p, rank: 2 * n - sum(sizes(n, p)[rank + 1 : rank + 3]), "modulo p"),
    "beyond the list": (
        lambda n, p, rank: 2 * n - sizes(n, p)[rank + 1] - sizes(n, p)[rank + 2],
        "IndexError",
    ),
    "one brick": (lambda n, p, rank: 2 * n - size(n, p, rank + 1), "only one chunk were skipped"),
    "its own": (lambda n, p, rank: 2 * (p - 1) * size(n, p, rank), "as long as chunk `rank`"),
    "long n": (lambda n, p, rank: solution(n, p, rank) if n < 50 else 0, "sent(50,"),
    "a list": (lambda n, p, rank: [n], "returned [10]"),
    "raises": (lambda n, p, rank: n // 0, "ZeroDivisionError"),
    "wrong, then raises": (lambda n, p, rank: 0 if rank == 0 else n // 0, "but the ring sends 15"),
    "two things": (lambda n, p: n, "does not take that"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_answer_is_told_what_to_look_at(name):
    answer, words = WRONG[name]
    outcome = exercise.check(answer)
    assert not outcome
    assert words in outcome.text, outcome


@pytest.mark.slow
def test_an_endless_answer_does_not_hang_the_notebook(monkeypatch):
    def sent(n, p, rank):
        while True:
            pass

    monkeypatch.setattr("ringlab.classroom.harness.case_checks.ask", lambda *asked: ask(*asked, timeout=1.0))
    outcome = exercise.check(sent)
    assert "STALL" in outcome.text


# ---- the two-way ring and the switch ---------------------------------------------------------------------------------


@pytest.mark.parametrize(("p", "n"), [(2, 8), (3, 2), (5, 23)])
def test_the_two_way_ring_and_the_switch_sum_any_length(p, n):
    lesson, inputs = definitions("04"), np.random.default_rng(p).integers(-99, 99, (p, n)).astype(float)
    two_way = rl.run(lesson.two_way_ring, list(inputs), wire="virtual")
    switch = rl.run(lesson.in_network, [*inputs, np.zeros(n)], wire="virtual")
    assert (np.array([*two_way.outputs, *switch.outputs]) == inputs.sum(axis=0)).all()
    assert sum(two_way.sent) == 2 * (p - 1) * 8 * n
    assert switch.sent[:p] == (8 * n,) * p


@pytest.mark.parametrize("p", [3, 5, 6])
def test_only_extra_interfaces_make_the_two_way_ring_and_the_switch_faster(p):
    lesson, ring = definitions("04"), 2 * (p - 1) / p
    assert lesson.time_of(lesson.two_way_ring, p) == pytest.approx(ring)
    assert lesson.time_of(lesson.two_way_ring, p, ports="per-neighbour") == pytest.approx(ring / 2)
    assert lesson.time_of("ring", p, ports="per-neighbour") == pytest.approx(ring)
    assert lesson.time_of(lesson.in_network, p, 1, multiport=(p,)) == pytest.approx(1 + 1 / (p + 1))
    assert lesson.time_of(lesson.in_network, p, 1) >= p
