"""The shared-memory wire: what is lent and what is copied, and every verdict while arrays are lent."""

import contextlib
import errno
import mmap
import os
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from processes import in_a_small_container

import ringlab as rl
from ringlab import verdicts
from ringlab.backends.shm import arena
from ringlab.backends.shm.arena import Arena, Heap
from ringlab.wires.transfer import BORROW, LEND

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="the shm wire is not for Windows")


@pytest.fixture(scope="module")
def world():
    with rl.World(4, "shm") as world:
        yield world


# ---- lending ---------------------------------------------------------------------------------------------------


def test_a_lent_message_is_the_senders_memory_and_may_not_be_written(world):
    def program(comm):
        wire = comm._endpoint._wire
        x = comm.empty(10_000, np.int64)
        x[:] = 1
        if comm.rank == 0:
            wire.use(LEND)
            comm.send(x, 1)
            comm.recv(1)
            x[:] = 2  # on purpose: the receiver has not finished
            comm.send("changed", 1)
            wire.settle(lambda dst, number: None)
        elif comm.rank == 1:
            wire.use(BORROW)
            got = comm.recv(0)
            before = int(got.sum())
            comm.send("seen", 0)
            comm.recv(0)
            after = int(got.sum())
            wire.settle(lambda dst, number: None)
            return before, after, got.flags.writeable, got.dtype.str, got.shape

    assert world.launch(program)[1] == (10_000, 20_000, False, "<i8", (10_000,))


@pytest.mark.parametrize("what", ["learner's code", "recursive doubling", "a wrap", "another wire dtype"])
def test_all_others_get_copies(world, what):
    def ring(chunks, rank, send, recv):
        def keeping(src):
            got = recv(src)
            assert got.flags.writeable, "a copy may be changed"
            return got

        return rl.ring_allreduce(chunks, rank, send, keeping)

    inputs = [np.full(50_000, rank + 1, np.float32) for rank in range(4)]
    options = {
        "learner's code": {"algorithm": ring},
        "recursive doubling": {"algorithm": "doubling"},
        "a wrap": {"algorithm": ring, "wraps": [rl.faults.delay(0, 0, 0.0)]},
        "another wire dtype": {"algorithm": ring, "wire_dtype": "float64"},
    }[what]
    run = world.run(inputs=inputs, **options)
    assert run.verdict is None
    assert all((x == 10).all() for x in run.outputs)


def test_who_does_not_read_at_once_keeps_what_a_lender_sent(world):
    def program(comm):
        x, found = np.empty(20_000), []
        for k in range(3):
            x[:] = k
            if comm.rank == 0:
                with comm.lending([x]):
                    comm.send(x, 1)
            elif comm.rank == 1:
                found.append(comm.recv(0))  # the last message of all is given back as well
        return [(float(got.min()), float(got.max()), got.flags.writeable) for got in found]

    assert world.launch(program, timeout=5)[1] == [(0, 0, True), (1, 1, True), (2, 2, True)]


def test_what_is_received_within_lending_stays_as_it_was(world):
    def program(comm):
        me, other = comm.rank, comm.rank ^ 1
        x = np.full(10, me + 1.0)
        with comm.lending([x]):
            comm.send(x, other)
            got = comm.recv(other)
        for _ in range(10):  # more than there are slots
            comm.send(np.zeros(10), other)
            comm.recv(other)
        return got.tolist() == [other + 1.0] * 10

    assert world.launch(program) == [True] * 4


def test_loans_that_were_not_read_outlast_a_collective_and_their_arrays(world):
    def program(comm):
        def part(k):
            x = comm.empty(9000, float)
            x[:] = k
            return x

        x, found = np.full(20_000, 7.0), []
        if comm.rank == 0:
            with comm.lending([x]):
                comm.send(x, 1)
                for k in range(3):
                    comm.send(part(k), 1)
                    comm.send([part(k), part(k + 10)], 1)
                comm.allreduce(np.ones(80_000))
        elif comm.rank == 1:
            wire = comm._endpoint._wire
            while wire._words[wire.lanes[0].heard] < 8:  # until rank 0 has lent a chunk in its collective
                os.sched_yield()
            found = [float(comm.recv(0).max())]
            for _ in range(3):
                found += [float(got.max()) for got in (comm.recv(0), *comm.recv(0))]
        if comm.rank > 0:
            comm.allreduce(np.ones(80_000))
        return found

    with rl.World(4, "shm") as fresh:
        assert fresh.launch(program, timeout=5)[1] == [7, 0, 0, 10, 1, 1, 11, 2, 2, 12]


def test_several_threads_of_a_rank_wait_for_different_peers():
    def program(comm):
        import threading

        from ringlab.backends.shm import looking

        looking.Looking.until = lambda *_: False  # they sleep at once
        found = {}
        if comm.rank > 0:
            comm.recv(comm.rank - 1)
            if comm.rank < 3:
                comm.send(None, comm.rank + 1)
            comm.send(comm.rank, 0)
        else:
            threads = [
                threading.Thread(target=lambda src=src: found.update({src: comm.recv(src)})) for src in (1, 2, 3)
            ]
            for thread in threads:
                thread.start()
            comm.send(None, 1)
            for thread in threads:
                thread.join()
        return found

    with rl.World(4, "shm") as other:
        assert other.launch(program, timeout=5)[0] == {1: 1, 2: 2, 3: 3}


def test_a_heap_serves_several_threads(memory):
    heap, wrong = Heap(memory, 0), []

    def use(mine):
        kept = []
        for k in range(1500):
            kept.append(heap.empty(100 + k % 7 * 100, int))
            kept[-1][:] = number = mine + k
            if len(kept) > 10 and (kept.pop(0) != number - 10).any():
                wrong.append(number)

    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(use, (10_000, 20_000, 30_000)))
    finally:
        sys.setswitchinterval(interval)
    assert wrong == []


@pytest.mark.parametrize("size", [1, 1000, 40_000])
def test_more_messages_than_there_are_slots_arrive_in_order(world, size):
    """They go through the pipe when the slots are full, and through slots again when some are free."""

    def program(comm):
        if comm.rank == 0:
            for k in range(50):
                comm.send(np.full(size, k), 1)
                if k % 20 == 19:
                    comm.recv(1)
        elif comm.rank == 1:
            found = []
            for k in range(50):
                found.append(comm.recv(0))
                if k % 20 == 19:
                    comm.send(None, 0)
            return [(x.size, int(x.min()), int(x.max()), x.flags.writeable) for x in found]

    assert world.launch(program)[1] == [(size, k, k, True) for k in range(50)]


@pytest.mark.slow
@pytest.mark.parametrize("unordered", [False, True])
def test_nobody_sleeps_through_a_message(world, unordered):
    """Ranks that go to sleep at once, on processors of either kind, are woken each time."""

    def program(comm, unordered):
        from ringlab.backends.shm import looking, wire

        looking.Looking.until = lambda *_: False
        wire.UNORDERED = unordered
        x, right = comm.empty(30_000, int), 0
        for k in range(150):
            for part in (x, x[:40]):
                part[:] = comm.rank + k
                comm.allreduce(part, out=part)
                right += bool((part == 4 * k + 6).all())
        return right

    with rl.World(4, "shm") as other:
        assert other.launch(program, args=(unordered,), timeout=5) == [300] * 4


def test_without_room_for_slots_messages_go_through_the_pipe():
    def program(comm):
        from ringlab.backends.shm.arena import Arena
        from ringlab.verdicts import NoResource

        def full(*_):
            raise NoResource("nothing left")

        Arena.open_lane = full
        return float(comm.allreduce(np.arange(10.0))[-1]), comm.size * comm.allreduce(np.ones(9000), out=None)[0]

    with rl.World(3, "shm") as other:
        assert other.launch(program) == [(27.0, 9.0)] * 3


def test_a_call_ends_only_when_its_loans_were_read(world):
    def program(comm, rounds):
        x = comm.empty(60_000, np.float64)
        for k in range(rounds):
            x[:] = comm.rank + k
            comm.allreduce(x, out=x)
            if not (x == 6 + 4 * k).all():
                return f"round {k}: {x.min()} to {x.max()}"
            x[:] = -1  # at once, while others may still be in the call
        return "right"

    assert world.launch(program, args=(200,)) == ["right"] * 4


def test_what_nobody_refers_to_any_more_is_used_again(world):
    def program(comm):
        heap = comm._endpoint._wire.heap
        start = heap._end
        for _ in range(50):
            x = comm.empty(100_000, np.float64)
            y = x[::2]
            del x
            y[:] = 1
            assert y.sum() == 50_000, "a view keeps it"
            del y
            comm.allreduce(np.ones(100_000))
        return (heap._end - start) / 800_000

    assert max(world.launch(program)) < 4


@pytest.mark.parametrize(("algorithm", "options"), [("star", {"eager": 0}), ("ring", {"network": rl.Network(1e-4, 0)})])
def test_nothing_is_lent_while_messages_are_delayed_or_acknowledged(world, algorithm, options):
    def program(comm, algorithm):
        x = np.empty(30_000)
        wrong = 0
        for k in range(10):
            x[:] = comm.rank + k
            comm.allreduce(x, out=x, algorithm=algorithm)
            wrong += int((x != 6 + 4 * k).sum())
            x[:] = -1
        return wrong, comm._endpoint.can_lend

    assert world.launch(program, args=(algorithm,), **options) == [(0, False)] * 4


def test_private_arrays_travel_through_twins_that_are_given_back(world):
    def program(comm):
        heap, right, ends = comm._endpoint._wire.heap, [], []
        for size in (4000, 4001, 9000, 4000, 4000):
            x = np.arange(size) * (comm.rank + 1.0)
            for total in (6, 18, 54):  # 1 + 2 + 3, and then three times what each holds
                comm.allreduce(x, out=x)
                right.append(bool((x == np.arange(size) * total).all()))
            ends.append(heap._end - heap._first)
        return right, ends

    for right, ends in world.launch(program, ranks=3):
        assert all(right)
        assert ends[4] == ends[3] <= ends[2], "places of arrays that are gone are used again"


def test_who_gets_a_private_array_gets_it_as_it_was_when_it_was_sent(world):
    """One copy is for several receivers only as long as the sender cannot know that any has read it."""

    def program(comm):
        x, got = np.zeros(10_000), []
        mine = [x]
        others = range(1, comm.size)
        for turn in range(3):
            with comm.lending(mine):
                if comm.rank:
                    got.append(comm.recv(0).max())
                    comm.send(None, 0)
                    got.append(comm.recv(0).max())
                else:
                    x[:] = 10 * turn  # after a settling
                    for peer in others:
                        comm.send(x, peer)
                    for peer in others:
                        comm.recv(peer)
                    x[:] += 1  # all have answered, so all have read it
                    for peer in others:
                        comm.send(x, peer)
        return got

    assert world.launch(program, ranks=3)[1:] == [[0, 1, 10, 11, 20, 21]] * 2


def test_a_copy_is_made_anew_after_an_error_within_lending(world):
    def program(comm):
        x, mine = np.ones(10_000), []
        mine.append(x)
        if comm.rank:
            return comm.recv(0).max(), comm.recv(0).max()
        with contextlib.suppress(ValueError), comm.lending(mine):
            comm.send(x, 1)
            raise ValueError
        lane = comm._endpoint._wire.lanes[1]
        while comm._endpoint._wire.arena.words[lane.read] < lane.sent:
            os.sched_yield()  # no message tells of that: it would be a reason for a new copy by itself
        x[:] = 2
        with comm.lending(mine):
            comm.send(x, 1)
        return None

    assert world.launch(program, ranks=2)[1] == (1, 2)


def test_what_is_gathered_within_lending_is_kept_until_all_is_there(world):
    def program(comm):
        part = np.full(10_000, float(comm.rank))
        if comm.rank == 0:
            time.sleep(0.1)  # the others have time to reuse what they should not
        with comm.lending([part], reads=True):
            return comm.all_gather(part, order="ring")[::10_000].tolist()

    assert world.launch(program, ranks=3) == [[2, 0, 1]] * 3


def test_an_array_that_comes_in_pieces_goes_into_one_chunk_and_not_into_several(world):
    def program(comm):
        chunks = rl.algorithms.chunks.Chunks(np.zeros(3 * 10**6), 3)
        x = np.arange(1e6)
        with comm.lending([x], reads=True):
            comm.send(x, 1 - comm.rank)
            came = comm.recv(1 - comm.rank)
            try:
                chunks[0:2] = came
            except ValueError as error:
                return type(came).__name__, str(error).partition(":")[0]
        return None

    assert world.launch(program, ranks=2) == [("Incoming", "1000000 arrays do not go into 2 chunks")] * 2


def test_results_are_private(world):
    with rl.World(2, "shm") as other:
        run = other.run("ring", [np.arange(100_000.0)] * 2)
        kept = other.launch(lambda comm: comm.allreduce(comm.empty(1000, int) * 0 + 3))
    assert (run.outputs[1] == 2 * np.arange(100_000)).all()
    assert kept[1].tolist() == [6] * 1000


def test_other_numbers_of_ranks_share_the_same_memory(world):
    for ranks in (4, 2, 3, 1, 4):
        run = world.run("ring", [np.full(300_000, rank + 1) for rank in range(ranks)])
        assert (run.outputs[-1] == sum(range(1, ranks + 1))).all()
    assert world.ready().connect("shm").held() < 2 * 4 * 300_000 * 8


def test_many_threads_take_turns_in_one_memory(world):
    import threading

    wrong = []

    def call(k):
        for _ in range(5):
            run = world.run("ring", [np.full(20_000 + k, k + rank) for rank in range(4)])
            if not (run.outputs[3] == 4 * k + 6).all():
                wrong.append(k)

    threads = [threading.Thread(target=call, args=(k,)) for k in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(60)
    assert wrong == []


# ---- verdicts --------------------------------------------------------------------------------------------------


def in_the_middle(what):
    """A program in which rank 2 does something terrible in a collective, when it has lent a chunk and borrowed one."""

    def program(comm):
        x = comm.empty(100_000, np.float64)
        x[:] = comm.rank
        sends, send = 0, comm._state.send

        def counting_send(value, dst):
            nonlocal sends
            sends += 1
            if sends == 3 and comm.rank == 2:
                exec(what, {"os": os, "comm": comm})
            send(value, dst)

        comm._state.send = counting_send
        comm.allreduce(x, out=x)

    return program


def next_call_is_right(world):
    run = world.run("ring", [np.full(100_000, 10.0**rank) for rank in range(4)])
    assert (run.outputs[3] == 1111).all()


def test_killed_while_lending(world):
    with pytest.raises(verdicts.RankKilled, match=r"rank 2 was killed by signal 9 \(SIGKILL\)") as caught:
        world.launch(in_the_middle("os.kill(os.getpid(), 9)"))
    assert (3, 2, None) in caught.value.waiting
    next_call_is_right(world)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("what", "verdict", "says"),
    [
        ("os._exit(3)", verdicts.RankExited, "rank 2 exited with code 3"),
        ("1 / 0", verdicts.RankException, "rank 2 raised ZeroDivisionError"),
        ("comm.recv(1); comm.recv(1); comm.recv(1); comm.recv(1)", verdicts.Deadlock, "waits for"),
        ("comm.barrier()", verdicts.Mismatch, r"rank 2 in its 2nd \(barrier"),
    ],
)
def test_every_end_while_lending(world, what, verdict, says):
    with pytest.raises(verdict, match=says):
        world.launch(in_the_middle(what))
    next_call_is_right(world)


@pytest.mark.slow
def test_stopped_while_lending(world):
    with pytest.raises(verdicts.Stall, match="rank 2 made no progress") as caught:
        world.launch(in_the_middle(f"os.kill(os.getpid(), {int(signal.SIGSTOP)})"), timeout=0.5)
    assert "it does not answer: it is stopped" in str(caught.value)
    next_call_is_right(world)


@pytest.mark.slow
def test_a_reader_that_stops_is_blamed_and_not_its_lender(world):
    def program(comm, stop):
        wire = comm._endpoint._wire
        if comm.rank == 3:
            comm._endpoint.use(LEND)
            comm.send(comm.empty(50_000, float), 0)
            comm._endpoint.settle()
        elif comm.rank == 0:
            comm._endpoint.use(BORROW)
            comm.recv(3)
            os.kill(os.getpid(), stop)
            wire.settle(lambda dst, number: None)

    with pytest.raises(verdicts.Stall, match="rank 0 made no progress") as caught:
        world.launch(program, args=(int(signal.SIGSTOP),), timeout=0.5)
    assert caught.value.rank == 0
    next_call_is_right(world)


def test_a_loan_that_nobody_will_read_is_a_deadlock(world):
    def program(comm):
        if comm.rank == 3:
            comm._endpoint.use(LEND)
            comm.send(comm.empty(50_000, float), 0)
            comm._endpoint.settle()

    with pytest.raises(verdicts.Deadlock, match="rank 0 finished while rank 3 still waits for it"):
        world.launch(program)
    next_call_is_right(world)


@pytest.mark.slow
@pytest.mark.parametrize("round", [0, 2, 5])
@pytest.mark.parametrize("size", [8, 60_000])
def test_a_crash_in_a_run(world, round, size):
    inputs = [np.full(size, 10.0**rank) for rank in range(4)]
    with pytest.raises(verdicts.RankKilled, match=f"rank 1 was killed by signal 9 .* in round {round} of 6"):
        world.run("ring", inputs, wraps=[rl.faults.crash(rank=1, round=round)])
    next_call_is_right(world)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["drop", "truncate", "duplicate"])
def test_doorbells_that_do_not_arrive_as_they_were_rung(world, name):
    says = {"drop": "was lost", "truncate": "was cut short", "duplicate": "came twice"}[name]
    for round in (0, 2):
        with pytest.raises(verdicts.BadFrame, match=f"a message from rank 1 to rank 2 {says}"):
            world.run("ring", wraps=[getattr(rl.faults, name)(1, round)])
    next_call_is_right(world)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["drop", "truncate"])
def test_a_last_doorbell_that_is_lost_does_not_hang(world, name):
    with pytest.raises(verdicts.BadFrame, match="a message from rank 1 to rank 2 never came, or not all of it"):
        world.run("ring", wraps=[getattr(rl.faults, name)(1, 5)], timeout=0.5)
    next_call_is_right(world)


# ---- room ------------------------------------------------------------------------------------------------------


@pytest.mark.linux
def test_no_room_for_the_buffers_is_said_before_anything_starts(world, monkeypatch):
    def full(fd, offset, nbytes):
        raise OSError(errno.ENOSPC, "No space left on device")

    before = world.ready()
    monkeypatch.setattr(os, "posix_fallocate", full)
    monkeypatch.setattr(arena.machine, "free_shm", lambda: 3 * 2**20)
    with pytest.raises(verdicts.NoResource) as caught:
        world.run("ring", [np.zeros(2**20)] * 4)
    assert str(caught.value).splitlines() == [
        "32.0 MiB of shared memory are needed, 3.0 MiB are free",
        "use wire='pipe', or a smaller array",
        "(containers: --shm-size gives more)",
    ]
    monkeypatch.undo()
    next_call_is_right(world)
    assert world.ready() is before, "nothing had started, so the ranks are the same"


def test_no_room_on_a_rank_is_a_verdict_too(world):
    def program(comm):
        if comm.rank == 1:
            comm.empty(2**62, np.uint8)

    with pytest.raises(verdicts.NoResource, match=r"rank 1: 4398046511104.0 MiB of shared memory are needed"):
        world.launch(program)
    next_call_is_right(world)


SMALL = """
    import os, numpy as np, ringlab as rl
    from ringlab import verdicts
    with rl.World(4, "shm") as world:
        print(world.run("ring", [np.ones(2**17)] * 4))
        for size in (2**21, 2**17):
            try:
                print(world.run("ring", [np.ones(size)] * 4))
            except verdicts.NoResource as error:
                print(error)
        def greedy(comm):
            return [comm.empty(2**20, float).size for _ in range(2)]
        print(world.launch(greedy))
        def hoarder(comm):
            return [x.size for x in [comm.empty(2**20, float) for _ in range(20)]]
        try:
            world.launch(hoarder)
        except verdicts.NoResource as error:
            print(str(error).splitlines()[1:])
        print(world.run("ring", [np.ones(2**18)] * 2))
        print(world.run("doubling", [np.ones(2**17)] * 4))
    print(sorted(os.listdir("/dev/shm")))
"""


@pytest.mark.slow
def test_a_container_with_64_megabytes_of_shared_memory():
    out = in_a_small_container(SMALL.replace("'", '"'), 64)
    good = "ring_allreduce, 4 ranks over shm: 24 messages, 25165824 bytes, every rank holds the sum"
    assert out[0] == good.replace("25165824", str(6 * 2**20))
    assert out[1].startswith("64.0 MiB of shared memory are needed, 6")
    assert out[1].endswith("MiB are free")
    assert out[2:4] == ["use wire='pipe', or a smaller array", "(containers: --shm-size gives more)"]
    assert out[4] == out[0]
    assert out[5] == "[[1048576, 1048576], [1048576, 1048576], [1048576, 1048576], [1048576, 1048576]]"
    assert "use wire='pipe', or a smaller array" in out[6]
    assert out[7].startswith("ring_allreduce, 2 ranks over shm")
    assert out[8].startswith("doubling_allreduce, 4 ranks over shm")
    assert out[9] == "[]"


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(os, "memfd_create"), reason="this Python keeps the event record in /dev/shm")
def test_where_there_is_next_to_no_shared_memory_pipes_still_work():
    out = in_a_small_container(
        """
        import ringlab as rl
        print(rl.run("ring"))
        try:
            rl.run("ring", [[1.0] * 10**6] * 4, wire="shm")
        except rl.verdicts.NoResource as error:
            print(error)
        """.replace("'", '"'),
        1,
    )
    assert out[0] == "ring_allreduce, 4 ranks over pipe: 24 messages, 384 bytes, every rank holds the sum"
    assert "of shared memory are needed" in out[1]


# ---- the memory itself -----------------------------------------------------------------------------------------


@pytest.fixture
def memory():
    made = Arena(3)
    yield made
    made.close()


@pytest.mark.skipif(sys.platform != "linux", reason="looks into /proc")
def test_the_segment_is_ours_alone_and_has_no_name(memory):
    assert os.fstat(memory.segment.fd).st_mode & 0o777 == 0o600
    assert os.fstat(memory.segment.fd).st_nlink == 0
    assert os.readlink(f"/proc/self/fd/{memory.segment.fd}").endswith("(deleted)")


def test_places_are_those_of_one_rank(memory):
    memory.reserve(memory.start(1), 8000)
    x = memory.array(memory.start(1) + 80, (10, 10), np.float64)
    assert memory.place(x, 1) == memory.start(1) + 80
    assert memory.place(x[3:], 1) == memory.start(1) + 80 + 240
    assert memory.place(x[:, 1:], 1) is None, "not in one piece"
    assert memory.place(x, 0) is None
    assert memory.place(x, 2) is None
    assert memory.place(np.zeros(3), 1) is None


@pytest.mark.linux
def test_pages_are_given_back_when_the_ranks_change(memory):
    memory.make_room(3, 2**20)
    assert memory.held() >= 3 * 2**20
    memory.array(memory.start(2), (2**20,), np.uint8)[:] = 7
    memory.make_room(2, 2**16)
    assert memory.held() < 2**20
    assert memory.region > 2**20


@settings(max_examples=100)
@given(st.lists(st.tuples(st.booleans(), st.integers(1, 3 * mmap.PAGESIZE)), max_size=60))
def test_a_heap_never_gives_the_same_place_twice(steps):
    made = Arena(1)
    try:
        heap, taken = Heap(made, 0, used=100), []
        for take, number in steps:
            if take or not taken:
                offset, size = heap.take(number)
                assert size >= number
                assert offset >= made.start(0) + 100
                assert all(offset + size <= other or other + more <= offset for other, more in taken)
                taken.append((offset, size))
            else:
                heap.give(*taken.pop(number % len(taken)))
        while taken:
            heap.give(*taken.pop())
        assert heap._end == made.start(0) + mmap.PAGESIZE
        assert heap._holes == {}
    finally:
        made.close()


def test_places_are_not_where_copies_to_private_arrays_are_slow(memory):
    """A large private array begins 16 bytes behind a page; what is copied there must not begin 1 to 31 bytes before."""
    heap = Heap(memory, 0)
    for nbytes in (100, 4096, 5000, 2**20):
        offset, _ = heap.take(nbytes)
        assert offset % 64 == 0
        assert not 0 < (16 - offset) % mmap.PAGESIZE < 32


@pytest.mark.slow
def test_a_rank_that_has_used_up_its_share_is_not_told_that_much_is_free():
    out = in_a_small_container(
        """
        import ringlab as rl
        def program(comm):
            return comm.rank == 1 and [comm.empty(5 * 2**20, "u1") for _ in range(2)]
        try:
            rl.launch(program, 4, wire="shm")
        except rl.verdicts.NoResource as error:
            print(error)
        """,
        32,
    )
    assert out[0] == "rank 1: 5.0 MiB of shared memory are needed, 3.0 MiB are left of this rank's share"
