"""All-reduces in place that come again: the same numbers, messages and verdicts as the first time."""

import _thread
import contextlib
import functools
import os
import random
import threading
import weakref

import numpy as np
import pytest
from greenlet import greenlet
from processes import in_a_small_container

import ringlab as rl
from ringlab import verdicts
from ringlab.backends.shm.arena import Arena
from ringlab.backends.shm.lane import ABOUT, LARGEST, STREAMED
from ringlab.backends.shm.schedule import steps_of
from ringlab.backends.shm.wire import ShmWire
from ringlab.programs.communicator.comm import Comm
from ringlab.programs.communicator.repeats import KEPT, MOST
from ringlab.wires.doings import Call
from ringlab.wires.endpoint import RealEndpoint
from ringlab.wires.record import RECV, SEND, Record, own_block
from ringlab.wires.transfer import BORROW, LEND, REPLAY

pytestmark = pytest.mark.skipif(os.name == "nt", reason="the shm wire is not for Windows")
REPLAYED = [  # a new algorithm is tried here, too
    name
    for name, function in rl.ALGORITHMS.items()
    if all(steps_of(function, ranks, rank) for ranks in (2, 4, 5) for rank in range(ranks))
]
TIMES = 5


@pytest.fixture(autouse=True)
def ranks_played_here_have_no_threads(monkeypatch):
    """Those that come and go in this process are a kernel's, left by earlier tests. Real ranks count their own."""
    monkeypatch.setattr("ringlab.wires.endpoint.thread_count", lambda: 0)
    monkeypatch.setattr("ringlab.wires.endpoint.TEMPORARY_THREADS", ())


def watched(comm):
    """A list that gets the number of each collective that `comm` replays from now on."""
    numbers, replay = [], comm._endpoint.replay

    def noted(play, array, call, number, line):
        done = play and play(array, call, number, line)
        if done:
            numbers.append(number)
        return done

    comm._endpoint.replay = lambda *args: functools.partial(noted, replay(*args))
    return numbers


# ---- with readers as late as they can be ------------------------------------------------------------------------


class OneProcess:
    """Real ranks on real shared memory in one process: whoever waits lets another one run, and `late` comes last."""

    def __init__(self, ranks, late):
        self.late, self.ranks = late, ranks
        self.arena, self.record = Arena(ranks), Record(ranks)
        self.pipes = [os.pipe() for _ in range(ranks)]
        self.waits = [None] * ranks
        self.comms = [self._comm(rank) for rank in range(ranks)]

    def _comm(self, rank):
        bells = {peer: self.pipes[peer][1] for peer in range(self.ranks) if peer != rank}
        wire = ShmWire(rank, self.pipes[rank][0], bells, self.arena)
        wire.begin(1, self.ranks)
        self.record.blocks[rank].clear(1)

        def until(counts, at, least):
            while counts[at] < least:
                self.waits[rank] = counts, at, least
                self.hub.switch()
            self.waits[rank] = None
            return True

        wire.looking.until = until
        return Comm(rank, self.ranks, RealEndpoint(wire, self.record.blocks[rank], self.ranks))

    def run(self, program):
        """What `program(comm)` gives on each rank."""
        self.hub = greenlet.getcurrent()
        results = [None] * self.ranks

        def play(comm):
            results[comm.rank] = program(comm)

        tasks = [greenlet(lambda comm=comm: play(comm)) for comm in self.comms]
        while not all(task.dead for task in tasks):
            able = [rank for rank, task in enumerate(tasks) if not task.dead and self._can_go_on(rank)]
            assert able, "ranks wait for ever"
            tasks[self._next(able)].switch()
        return results

    def _next(self, able):
        return next((rank for rank in able if rank != self.late), self.late)

    def _can_go_on(self, rank):
        if self.waits[rank] is None:
            return True
        counts, at, least = self.waits[rank]
        return counts[at] >= least

    def close(self):
        """Let go of everything."""
        self.comms.clear()
        self.record.close()
        for end in (end for pipe in self.pipes for end in pipe):
            os.close(end)


@pytest.mark.slow
@pytest.mark.parametrize("resident", [True, False], ids=["resident", "private"])
@pytest.mark.parametrize("elements", [9, 45_000])  # chunks with room in a slot, and without
@pytest.mark.parametrize("name", REPLAYED)
@pytest.mark.parametrize("ranks", [2, pytest.param(4, marks=pytest.mark.night), 5])
def test_a_late_reader_finds_what_was_sent(ranks, name, elements, resident):
    base = np.arange(elements, dtype=np.float32) % 1000
    wanted = [base * ranks * (ranks + 1) / 2 + time * ranks for time in range(TIMES)]

    def program(comm):
        x = (comm.empty if resident else np.empty)(elements, np.float32)
        found, replays = [], watched(comm)
        for time in range(TIMES):
            x[:] = base * (comm.rank + 1) + time
            comm.allreduce(x, algorithm=name, out=x)
            found.append(bool((x == wanted[time]).all()))
        return found, replays

    for late in range(ranks):
        world = OneProcess(ranks, late)
        try:
            assert world.run(program) == [([True] * TIMES, [2, 3, 4, 5])] * ranks, f"rank {late} is late"
        finally:
            world.close()


class Shaken(OneProcess):
    """The same, but ranks also stop between the note of a message and its reading, and chance says who goes on."""

    def __init__(self, ranks, seed):
        self.chance = random.Random(seed)
        super().__init__(ranks, late=0)

    def _comm(self, rank):
        block = self.record.blocks[rank]
        add_event = block.add_event

        def shaken(*event):
            add_event(*event)
            if self.chance.random() < 0.4:
                self.hub.switch()

        block.add_event = shaken
        return super()._comm(rank)

    def _next(self, able):
        return self.chance.choice(able)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [*range(45), *(pytest.param(seed, marks=pytest.mark.night) for seed in range(45, 90))])
def test_it_does_not_matter_who_goes_on_when(seed):
    """Arrays of all sizes, some shared, some private, some new each time, replayed by some ranks and not by others."""
    plan = random.Random(seed)
    ranks, name = plan.randint(2, 6), plan.choice(REPLAYED)
    sizes = [plan.choice([3, 1000, 20_000, 45_000]) for _ in range(2)]
    if seed >= 60:  # two ranks reply in each other's memory; of the first size, only one chunk fits a slot
        ranks, name = 2, plan.choice(["ring", "halving", "direct"])
        sizes = [LARGEST // 2 + 1, plan.randrange(20_000, 50_000)]
    calls = [(plan.randrange(2), plan.choice(["sum", "max"])) for _ in range(4)] * 3
    homes = [[plan.choice(["shared", "private", "new"]) for _ in sizes] for _ in range(ranks)]
    ordinary = [{number for number in range(len(calls)) if plan.random() < 0.2} for _ in range(ranks)]

    def program(comm):
        arrays = [
            (comm.empty if home == "shared" else np.empty)(size, np.float32)
            for size, home in zip(sizes, homes[comm.rank], strict=True)
        ]
        wrong = []
        for number, (which, op) in enumerate(calls):
            x, base = arrays[which], np.arange(sizes[which], dtype=np.float32) % 1000
            x[:] = base * (comm.rank + 1) + number
            comm._endpoint._possible = LEND | BORROW | REPLAY * (number not in ordinary[comm.rank])
            found = comm.allreduce(x, op=op, algorithm=name, out=None if homes[comm.rank][which] == "new" else x)
            wanted = base * ranks + number if op == "max" else base * ranks * (ranks + 1) / 2 + number * ranks
            if not (found == wanted).all():
                wrong.append(number)
        return wrong

    world = Shaken(ranks, seed)
    try:
        assert world.run(program) == [[]] * ranks, (name, ranks)
    finally:
        world.close()


@pytest.mark.slow
@pytest.mark.parametrize("elements", [45_001, STREAMED // 2 + 3])
@pytest.mark.parametrize("resident_ranks", [(), (1,)])
def test_two_ranks_reply_in_place_only_to_a_replayed_copy(elements, resident_ranks):
    replaying = [(0, 1), (), (0, 1), (0,), (0, 1), (1,), (0, 1)]

    def program(comm):
        x = (comm.empty if comm.rank in resident_ranks else np.empty)(elements, np.float32)
        comm.allreduce(np.zeros_like(x), algorithm="ring")
        right = []
        for call, ranks in enumerate(replaying):
            inputs = np.random.default_rng(call).random((2, elements), np.float32)
            x[:] = inputs[comm.rank]
            comm._endpoint._possible = LEND | BORROW | REPLAY * (comm.rank in ranks)
            comm.allreduce(x, algorithm="ring", out=x)
            right.append(np.array_equal(x, inputs[0] + inputs[1]))
        wire = comm._endpoint._wire
        own = wire.arena.start(comm.rank)
        places = [int.from_bytes(about[:8], "little") for about in wire.arrays]
        return all(right), any(own <= place < own + wire.arena.region for place in places)

    assert rl.launch(program, 2, wire="shm") == [(True, not resident_ranks)] * 2


def test_complete_chunks_are_read_where_they_were_completed():
    ranks = 4

    def program(comm):
        x = np.ones(ranks * 10_000)
        for _ in range(3):
            comm.allreduce(x, out=x)
        arena, arrays = comm._endpoint._wire.arena, comm._endpoint._wire.arrays
        return {(ABOUT.unpack(about)[0] - arena.head) // arena.region for about in arrays}

    world = OneProcess(ranks, late=0)
    try:
        # partial sums lie with the rank before; complete chunks with whoever has them first, and nobody reads its own
        assert world.run(program) == [{1, 2, 3}, {0, 2, 3}, {0, 1, 3}, {0, 1, 2}]
    finally:
        world.close()


def sends_one_chunk_twice(chunks, rank, send, recv):
    """Rank 0 knows by an answer that rank 1 has read the first one, whose place is free for the second."""
    if rank == 0:
        for chunk in (0, 1):
            send(chunks[chunk], 1)
            chunks[2] += recv(1)
        send(chunks[0], 2)
    elif rank == 1:
        for chunk in (0, 1):
            chunks[chunk] += recv(0)
            send(chunks[2], 0)
    else:
        chunks[0] += recv(0)


def test_what_is_sent_twice_stays_as_it_is_in_between():
    def program(comm):
        x = np.repeat([1.0, 10.0, 0.0], 20_000)
        call = Call.of("a sum", sends_one_chunk_twice)
        play = comm._endpoint.replay(sends_one_chunk_twice, x, np.add, BORROW | REPLAY)
        return play(x, call, 1, 1), x[::20_000].tolist()

    world = OneProcess(3, late=2)
    try:
        assert world.run(program) == [(True, [1, 10, 0]), (True, [2, 20, 0]), (True, [2, 10, 0])]
    finally:
        world.close()


# ---- between processes ------------------------------------------------------------------------------------------


def reduced(comm, shape, dtype, op, algorithm, again):
    """(results as bytes, whether replayed) of some all-reduces in place. again: whether they may be."""
    results, x, replays = [], np.empty(shape, dtype), watched(comm)
    for time in range(4):
        if not again:
            comm._repeats.forget()
        generator = np.random.default_rng([time, comm.rank])
        x[...] = (1e3 * generator.standard_normal(shape)).astype(dtype)
        out = comm.allreduce(x, op=op, algorithm=algorithm, out=x)
        assert out is x
        results.append(x.tobytes())
    return results, len(replays) == 3


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [1, 2, 3, 4])
def test_the_same_array_again_gives_what_the_algorithm_gives(ranks):
    cases = [
        ((7, 3), "float32", "sum", "ring"),
        ((70_000,), "float64", "sum", "ring"),
        ((5,), "float64", "mean", "auto"),
        ((50_001,), "float32", "mean", "direct"),
        ((33,), "float32", "max", "doubling"),
        ((33,), "int64", "min", "ring"),
        ((33,), "int32", "sum", "ring"),
        ((0,), "float32", "sum", "ring"),
        ((), "float64", "sum", "ring"),
        ((33,), "complex64", "sum", "halving"),
    ]

    def program(comm):
        return [[reduced(comm, *case, again) for again in (True, False)] for case in cases]

    for found in rl.launch(program, ranks, wire="shm"):
        for case, ((one, replayed), (other, _)) in zip(cases, found, strict=True):
            assert one == other, case
            assert replayed == (ranks > 1), case


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [2, 3])
def test_other_arrays_of_one_shape_give_what_they_give_at_first(ranks):
    cases = [
        ((7, 3), "float32", "sum", "ring"),
        ((7, 3), "float16", "sum", "ring"),
        ((2, 0), "float64", "sum", "auto"),
        ((), "float32", "max", "ring"),
        ((50_001,), "float32", "mean", "direct"),
        ((50_001,), "float16", "mean", "ring"),
        ((33,), ">f8", "sum", "auto"),
        ((33,), "int32", "mean", "ring"),
    ]

    def program(comm):
        found, twin = [], comm.split(0)
        for shape, dtype, op, algorithm in cases:
            one, other, given = [], [], np.empty(shape, np.float64 if dtype == "int32" else dtype)
            for time in range(5):
                x = (10 * np.random.default_rng([time, comm.rank]).standard_normal(shape)).astype(dtype)
                one.append(comm.allreduce(x[()] if shape else x, op=op, algorithm=algorithm))
                assert comm.allreduce(x, op=op, algorithm=algorithm, out=given) is given
                other.append(twin.allreduce(x, op=op, algorithm=algorithm))  # subgroups do not replay
                one[-1:] = [one[-1], given.copy()]
            prepared = sum(repeat.play is not None for repeat in comm._repeats.values())
            twice = [copy for copy in other for _ in range(2)]
            same = all(a.dtype == b.dtype and a.tobytes() == b.tobytes() for a, b in zip(one, twice, strict=True))
            found.append((same, prepared == 1))
            comm._repeats.forget()
        return found

    wanted = [(True, True)] * len(cases)
    assert rl.launch(program, ranks, wire="shm") == [wanted] * ranks


def test_a_result_is_not_changed_by_the_next_call():
    def program(comm):
        results = [comm.allreduce(np.full(4, 10.0**time)) for time in range(5)]
        return [result.tolist()[0] for result in results]

    assert rl.launch(program, 2, wire="shm") == [[2.0, 20.0, 200.0, 2000.0, 20000.0]] * 2


def test_the_record_of_a_replay_is_that_of_the_algorithm():
    def program(comm):
        x, block = np.ones(90_000), own_block()
        for _ in range(3):
            comm.allreduce(x, out=x)
        events, more = block.copy_events()
        times = [time for event in events for time in (event["start"], event["end"])]
        lines = set(events["line"].tolist())
        return events[["kind", "peer", "nbytes"]].tolist(), times == sorted(times), len(lines), more.events

    each = [(SEND, 1, 240_000), (RECV, 2, 240_000)] * 4
    assert rl.launch(program, 3, wire="shm")[0] == (3 * each, True, 1, 0)


def test_what_has_no_room_in_the_record_is_counted():
    def program(comm):
        x, block = np.zeros(3), own_block()
        for _ in range(1030):
            comm.allreduce(x, out=x)
        return block.copy_events()[1]

    # 4 events each: 4096 are kept, of the last six all-reduces 24 are counted, 8 bytes or 16 in each message
    assert rl.launch(program, 2, wire="shm") == [(24, 12, 144, 144)] * 2


@pytest.mark.parametrize("elements", [8, 20_000])
def test_a_rank_that_calls_something_else_after_many_calls_is_found(elements):
    def program(comm, elements):
        x, y = np.zeros(elements), np.zeros(elements)
        for _ in range(10):  # both are replayed by now
            comm.allreduce(x, out=x)
            comm.allreduce(y, op="max", out=y)
        if comm.rank:
            comm.allreduce(y, op="max", out=y)
        else:
            comm.allreduce(x, out=x)

    with pytest.raises(verdicts.Mismatch) as caught:
        rl.launch(program, 2, args=(elements,), wire="shm")
    told = f"rank 0 is in its 21st collective (sum of float64 ({elements},)), rank 1 in its 21st (max of float64 "
    assert str(caught.value).startswith(told)


def test_a_rank_that_stops_early_is_missed():
    def program(comm):
        x = np.ones(8)
        for _ in range(20 + (comm.rank == 1)):
            comm.allreduce(x, out=x)

    with pytest.raises(verdicts.RinglabError) as caught:
        rl.launch(program, 2, wire="shm")
    assert "rank 0 finished after 20 collectives while rank 1 is in its 21st (sum of float64 (8,))" in str(caught.value)


def test_another_operation_on_the_same_array_is_another_all_reduce():
    def program(comm):
        x, found = np.empty(3), []
        for op in ("sum", "sum", "max", "max", "sum", "mean", "mean"):
            x[:] = 4.0 * comm.rank + 1
            found.append(comm.allreduce(x, op=op, out=x).tolist()[0])
        return found

    assert rl.launch(program, 2, wire="shm") == [[6.0, 6.0, 5.0, 5.0, 6.0, 3.0, 3.0]] * 2


def test_threads_take_turns_with_a_replay():
    def program(comm):
        x, came = np.ones(8), []
        for _ in range(3):
            comm.allreduce(x, out=x)
        thread = threading.Thread(target=lambda: came.append(comm.recv((comm.rank + 1) % 3)))  # against the ring
        thread.start()
        for _ in range(3):
            comm.allreduce(x, out=x)
        comm.send("late", (comm.rank - 1) % 3)
        thread.join()
        comm.allreduce(x, out=x)
        return float(x[0]), came

    assert rl.launch(program, 3, wire="shm") == [(3.0**7, ["late"])] * 3


@pytest.mark.parametrize("elements", [1000, 60_000])
def test_buckets_of_one_length_share_what_was_prepared_wherever_they_lie(elements):
    def program(comm):
        replays, right, base = watched(comm), [], np.arange(3.0 * elements)
        for gradient in (np.empty(len(base)), comm.empty(len(base))) * 2:
            gradient[:] = base * (comm.rank + 1)
            for number, bucket in enumerate(np.split(gradient, 3)):
                comm.allreduce(bucket, op="mean", out=bucket, name=f"bucket {number}")
            right.append(bool((gradient == 2 * base).all()))
        return right, replays, len(comm._repeats)

    assert rl.launch(program, 3, wire="shm") == [([True] * 4, list(range(2, 13)), 1)] * 3


def test_names_count_in_a_replay():
    def program(comm):
        x = np.ones(4)
        for name in ("weights", "weights", "bias" if comm.rank else "weights"):
            comm.allreduce(x, out=x, name=name)

    with pytest.raises(verdicts.Mismatch, match=r"3rd collective \(weights, .* rank 1 in its 3rd \(bias, "):
        rl.launch(program, 2, wire="shm")


@pytest.mark.slow
@pytest.mark.parametrize("elements", [60, 120_000, 700_000])
@pytest.mark.parametrize("resident", [True, False], ids=["resident", "private"])
def test_an_array_may_move_between_calls_and_none_is_kept(resident, elements):
    def program(comm):
        x, base, right = (comm.empty if resident else np.empty)(elements), np.arange(float(elements)), []
        for time in range(6):
            if time == 3:
                x.__setstate__(base.__reduce__()[2])  # the same object, in other memory
            x[:] = base * (comm.rank + 1) + time
            right.append(bool((comm.allreduce(x, out=x) == 3 * base + 2 * time).all()))
        kept = weakref.ref(x)
        del x
        return right, kept() is None

    assert rl.launch(program, 2, wire="shm") == [([True] * 6, True)] * 2


def test_slices_of_any_layout_are_replayed():
    def parts(x):  # only the last cannot be flattened without a copy
        return x[:1000], x[1000:2000], x[::3], x[:2000].reshape(2, 1000), x.reshape(2, 1500)[:, :1000]

    def program(comm):
        gradient, replays = np.zeros(3000), watched(comm)
        for _ in range(4):
            for part in parts(gradient):
                part += 1
                comm.allreduce(part, out=part)
        return gradient[:3].tolist(), replays

    one = np.zeros(3000)
    for _ in range(4):
        for part in parts(one):
            part += 1
            part *= 2
    found = rl.launch(program, 2, wire="shm")
    assert found == [(one[:3].tolist(), [2, 3, *range(5, 21)])] * 2


def test_more_arrays_than_are_remembered_are_right_too():
    def program(comm):
        right = []
        arrays = [np.empty(2**18 + k) for k in range(20)]  # 2 MiB each, of 32 that are remembered
        for time in range(3):
            for number, x in enumerate(arrays):
                for _ in range(2):
                    x[:] = number + comm.rank + time
                    comm.allreduce(x, out=x)
                    right.append(bool((x == 2 * (number + time) + 1).all()))
        return all(right), sum(x.nbytes for x in arrays) > KEPT >= sum(8 * size for _, _, (size,), _ in comm._repeats)

    assert rl.launch(program, 2, wire="shm") == [(True, True)] * 2


@pytest.mark.slow
def test_little_shared_memory_is_left_to_others():
    out = in_a_small_container(
        """
        import numpy as np
        import ringlab as rl
        def program(comm):
            arrays = [np.full(2**20, float(comm.rank)) for _ in range(2)]
            for _ in range(3):
                for x in arrays:
                    comm.allreduce(x, out=x)
            plays = [one.play(x, one.call, 7, 1) for one in comm._repeats.values()]
            return plays, [float(x[-1]) for x in arrays], comm.empty(2**19, float).size
        print(rl.launch(program, 4, wire="shm", progress=False))
        """.replace("'", '"'),
        64,
    )
    assert out == [str([([False], [96.0] * 2, 2**19)] * 4)]


def test_sums_that_overflow_are_told_in_a_replay_too():
    def program(comm):
        x = np.ones(8, np.float32)
        for _ in range(3):
            comm.allreduce(x, out=x)
        x[:] = 3e38
        return comm.allreduce(x, out=x).tolist()

    with pytest.warns(RuntimeWarning, match="overflow"):
        assert rl.launch(program, 2, wire="shm") == [[np.inf] * 8] * 2


@pytest.mark.parametrize("elements", [8, 2**20 + 3])  # at once, and in segments
def test_integers_that_wrap_around_are_told_in_a_replay_too(elements):
    def program(comm):
        x = np.ones(elements, np.int32)
        for _ in range(3):
            comm.allreduce(x, algorithm="auto", out=x)
        x[-1] = 2**30
        return comm.allreduce(x, algorithm="auto", out=x)[-2:].tolist()

    with pytest.warns(RuntimeWarning, match="int32"):
        assert rl.launch(program, 2, wire="shm") == [[16, -(2**31)]] * 2


# ---- in segments ------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("rest", [0, 1, 100_001])
@pytest.mark.parametrize("late", range(3))
def test_segments_are_one_collective_whoever_is_late_and_wherever_arrays_lie(late, rest):
    base = np.arange(2.0 * 2**18 + rest)

    def program(comm):
        x, replays, right = (comm.empty if comm.rank == 1 else np.empty)(len(base)), watched(comm), []
        for op, factor in ("sum", 6), ("sum", 6), ("mean", 2), ("max", 3):
            x[:] = base * (comm.rank + 1)
            found = comm.allreduce(x, op, "auto", out=x if comm.rank else None)
            right.append(bool((found == factor * base).all()))
        return right, replays, comm.choice.segment

    world = OneProcess(3, late)
    try:
        assert world.run(program) == [([True] * 4, [1, 2, 2, *[2] * bool(rest), 3, 4], 2**21)] * 3
    finally:
        world.close()


@pytest.mark.parametrize(
    ("segments", "algorithm", "theirs"), [(3, "auto", "(786432,) in segments)"), (2, "ring", "(524288,))")]
)
def test_segments_do_not_hide_that_ranks_differ(segments, algorithm, theirs):
    def program(comm):
        comm.allreduce(np.ones(2**19), algorithm="auto")
        comm.allreduce(np.ones(segments * 2**18 if comm.rank else 2**19), algorithm=algorithm if comm.rank else "auto")

    with pytest.raises(verdicts.Mismatch) as caught:
        rl.launch(program, 2, wire="shm")
    told = "rank 0 is in its 2nd collective (sum of float64 (524288,) in segments), rank 1 in its 2nd (sum of float64 "
    assert str(caught.value).startswith(told + theirs)


def test_an_overflow_is_raised_after_the_last_segment():
    def program(comm):
        x = np.ones(2**20, np.float32)
        x[0] = 3e38  # rank 1 adds this chunk
        try:
            with np.errstate(over="raise"):
                comm.allreduce(x, algorithm="auto", out=x)
        except FloatingPointError:
            return "raised", float(x[-1])
        return "ended", float(x[-1])

    assert rl.launch(program, 2, wire="shm") == [("ended", 2.0), ("raised", 2.0)]


# ---- out of the ordinary ----------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("name", REPLAYED)
@pytest.mark.parametrize("ranks", [2, 3, 4, 5])
def test_one_rank_may_replay_while_the_others_do_not(ranks, name):
    def program(comm):
        if comm.rank == 0:
            comm._endpoint._possible = LEND | BORROW
        x = np.empty(6)
        found = []
        for time in range(5):
            x[:] = np.arange(6) + comm.rank * time
            found.append(comm.allreduce(x if comm.rank else list(x), algorithm=name).tolist())
        return found

    total = ranks * (ranks - 1) // 2
    wanted = [(ranks * np.arange(6.0) + total * time).tolist() for time in range(5)]
    assert rl.launch(program, ranks, wire="shm") == [wanted] * ranks


def test_only_an_all_reduce_is_replayed():
    """What a broadcast was told of is read long after its root has gone on."""

    def program(comm):
        x = np.empty(20_000)
        for time in range(4):
            x[:] = time if comm.rank == 0 else -1
            comm.allreduce(x, algorithm=rl.broadcast, out=x)
        return set(x.tolist()) == {3.0}, len(comm._repeats)

    assert rl.launch(program, 4, wire="shm") == [(True, 0)] * 4


def test_what_was_sent_may_be_read_after_a_wrap():
    def program(comm):
        x, right = np.empty(20_000), []
        for time in range(4):
            x[:] = time
            comm.allreduce(x, out=x)
            right.append(bool((x == 4 * time).all()))
        comm._repeats.forget()  # as when one too many is remembered
        comm._repeats.forget()
        for reused in [comm.empty(5000, float) for _ in range(16)]:
            reused[:] = -1
        comm.wrap([])
        comm.allreduce(np.full(200_000, 7.0))
        return all(right)

    for late in range(4):
        world = OneProcess(4, late)
        try:
            assert world.run(program) == [True] * 4
        finally:
            world.close()


def test_faults_strike_although_all_was_prepared():
    class Twice:
        def wrap(self, rank, send, recv, clock):
            return lambda x, dst: send(2 * x, dst), recv

    def program(comm):
        x = np.ones(4)
        for _ in range(4):
            comm.allreduce(x, out=x)
        comm.wrap([Twice()])
        return comm.allreduce(x, out=x).tolist()

    # 16 and twice 16 on the rank that completes a chunk, and twice that on the other
    assert rl.launch(program, 2, wire="shm") == [[96.0] * 2 + [48.0] * 2, [48.0] * 2 + [96.0] * 2]


def test_a_replay_that_breaks_off_has_used_up_its_number():
    class Late(Exception):
        pass

    def program(comm):
        x = np.ones(8)
        for _ in range(3):
            comm.allreduce(x, out=x)
        if comm.rank == 1:
            comm.recv(0)
        else:
            comm._endpoint._wire.looking.until = lambda *_: (_ for _ in ()).throw(Late)
            with contextlib.suppress(Late):
                comm.allreduce(x, out=x)
            del comm._endpoint._wire.looking.until
            comm.send(None, 1)
        comm.allreduce(x, out=x)

    with pytest.raises(verdicts.Mismatch):
        rl.launch(program, 2, wire="shm")


@pytest.mark.slow
def test_a_slot_without_memory_is_not_looked_into():
    """It would end the rank: a page that cannot be had is no zero."""
    out = in_a_small_container(
        """
        import os
        import numpy as np
        import ringlab as rl
        def program(comm):
            room = comm.empty(100_000, np.uint8)  # pages that this rank has, and may use
            del room
            if comm.rank == 0:
                file, size = os.open("/dev/shm/full", os.O_CREAT | os.O_RDWR), 2**20
                while size >= 4096:
                    try:
                        os.posix_fallocate(file, os.fstat(file).st_size, size)
                    except OSError:
                        size //= 2
                comm.send("full", 1)
            else:
                comm.recv(0)
            x, found = np.ones(1000), []
            for _ in range(5):
                x[:] = 1
                found.append(float(comm.allreduce(x, out=x)[0]))
            return found
        print(rl.launch(program, 2, wire="shm"))
        """.replace("'", '"'),
        32,
    )
    assert out == [str([[2.0] * 5] * 2)]


@pytest.mark.parametrize("size", [50_000, 600_000])  # as a whole, and in pieces
def test_what_was_lent_before_is_told_to_be_read(size):
    def program(comm, size):
        x, a = np.ones(3500), np.ones(size)
        for _ in range(30):
            with comm.lending([a], reads=True):
                if comm.rank == 0:
                    comm.send(a, 2)
                if comm.rank == 2:
                    comm.recv(0)
                comm.all_gather(np.ones(1), order="ring")
                x[:] = 1
                comm.allreduce(x, algorithm="star", out=x)
        return float(x[0])

    assert rl.launch(program, 3, args=(size,), wire="shm", timeout=10) == [3.0] * 3


@pytest.mark.slow
def test_memory_does_not_grow_with_the_calls():
    def program(comm, count):
        x, y = np.ones(2), np.ones(3)
        for number in range(count):
            comm.allreduce(x, name=f"step {number}")
            comm.allreduce(np.ones(2), op="max", out=None)
            z = np.zeros(number)
            comm.allreduce(z, out=z)
            comm.allreduce(y, op=("max", "min")[number % 2], out=y)
        return len(comm._repeats) + len(comm._repeats._gone) <= 2 * MOST

    assert rl.launch(program, 1, args=(300,), wire="shm") == [True]
    assert rl.launch(program, 2, args=(300,), wire="shm") == [True] * 2


def test_a_mean_raises_no_more_than_at_first():
    def program(comm):
        np.seterr(all="raise")
        x = np.empty(4, np.float32)
        for _ in range(4):
            x[:] = 1e-45 if comm.rank == 0 else 0
            comm.allreduce(x, op="mean", out=x)
        return x.tolist()

    assert rl.launch(program, 2, wire="shm") == [[0.0] * 4] * 2


def test_a_stall_names_the_line_of_the_last_replay():
    def program(comm):
        x = np.ones(8)
        for _ in range(3):
            comm.allreduce(x, out=x)
        comm.allreduce(x, out=x)
        return int(own_block().last_line())

    line = program.__code__.co_firstlineno + 4
    assert rl.launch(program, 2, wire="shm") == [line] * 2


def test_a_thread_may_begin_with_an_all_reduce():
    def program(comm):
        x, ended = np.ones(4), []
        for _ in range(3):
            comm.allreduce(x, out=x)
        _thread.start_new_thread(comm.allreduce, (x, "sum", "ring", x))
        while comm._calls < 4 or comm._endpoint.tag:
            ended.append(0)
        return x.tolist()

    assert rl.launch(program, 2, wire="shm") == [[16.0] * 4] * 2
