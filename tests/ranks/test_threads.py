"""Threads of a rank's own program: they may send and receive as well, beside each other and beside a collective."""

import os
import signal
import threading
from collections import Counter

import numpy as np
import pytest

import ringlab as rl
from ringlab.backends.shm.lane import STREAMED
from ringlab.wires import pipe
from ringlab.wires.matching import wire_tag
from ringlab.wires.record import INSIDE, PHASE, RECEIVING

WIRES = ["pipe", "shm"]
# float64 elements of a chunk: in a slot; lent and replayed on shm; streamed on both wires and more than the
# smaller socket buffer holds
CHUNKS = [10, 10_000, STREAMED // 8 + 1000]


def together(*jobs):
    threads = [threading.Thread(target=job) for job in jobs]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


@pytest.mark.parametrize("wire", WIRES)
def test_two_threads_send_to_one_rank(wire):
    def program(comm):
        if comm.rank == 0:
            together(*(lambda k=k: [comm.send(np.full(20, k), 1) for _ in range(300)] for k in (1, 2)))
            return None
        got = [comm.recv(0) for _ in range(600)]
        return Counter(int(one[0]) for one in got if (one == one[0]).all())

    run = rl.launch(program, 2, wire)
    assert run[1] == {1: 300, 2: 300}
    assert (run.messages, run.sent, run.received) == ((600, 0), (96_000, 0), (0, 96_000))


@pytest.mark.parametrize("wire", WIRES)
def test_two_threads_receive_from_one_rank(wire):
    def program(comm):
        if comm.rank == 0:
            for i in range(600):
                comm.send(i, 1)
            return None
        got = []
        together(*[lambda: got.extend([comm.recv(0) for _ in range(300)])] * 2)
        return sorted(got) == list(range(600))

    assert rl.launch(program, 2, wire)[1]


@pytest.mark.parametrize("wire", WIRES)
def test_a_message_beside_an_all_reduce_of_another_thread_is_no_part_of_it(wire):
    def program(comm):
        inside, totals = threading.Event(), []

        def ring(chunks, rank, send, recv):
            inside.set()
            return rl.ring_allreduce(chunks, rank, send, recv)

        def reduce():
            totals.append(comm.allreduce(np.array([10.0**comm.rank]), algorithm=ring)[0])

        reduces = threading.Thread(target=reduce)
        if comm.rank == 0:
            reduces.start()
            inside.wait()
            comm.send("hello", 2)  # the all-reduce cannot end before; no message of it goes this way
            reduces.join()
        else:
            said = comm.recv(0) if comm.rank == 2 else ""
            reduce()
            totals.append(said)
        return totals

    assert list(rl.launch(program, 3, wire)) == [[111.0], [111.0, ""], [111.0, "hello"]]


def exact_sum(comm, x, turn):
    base = np.arange(len(x), dtype=float) + turn
    x[:] = base + comm.rank
    return np.array_equal(comm.allreduce(x, out=x), comm.size * base + sum(range(comm.size)))


@pytest.mark.slow
@pytest.mark.parametrize("chunk", CHUNKS)
@pytest.mark.parametrize("wire", WIRES)
def test_a_thread_that_waits_for_a_message_leaves_all_reduces_exact(wire, chunk):
    def program(comm):
        pipe.LARGE_BUFFER = pipe.SMALLER_BUFFER
        got, x = [], np.empty(3 * chunk)
        listener = threading.Thread(target=lambda: got.append(comm.recv((comm.rank - 1) % 3, tag=7)))
        listener.start()
        exact = [exact_sum(comm, x, turn) for turn in range(3)]
        comm.send(comm.rank, (comm.rank + 1) % 3, tag=7)
        listener.join()
        return exact, got

    assert rl.launch(program, 3, wire) == [([True] * 3, [rank]) for rank in (2, 0, 1)]


@pytest.mark.slow
@pytest.mark.posix
@pytest.mark.parametrize("resident", [False, True], ids=["private", "resident"])
@pytest.mark.parametrize("chunk", CHUNKS)
@pytest.mark.parametrize("wire", WIRES)
def test_a_thread_that_starts_in_the_middle_of_a_call(wire, chunk, resident):
    """Rank 1 joins the third all-reduce only after it has heard from a thread that rank 0 starts inside that call."""

    def program(comm):
        pipe.LARGE_BUFFER = pipe.SMALLER_BUFFER
        got, x = [], (comm.empty if resident else np.empty)(2 * chunk, float)

        def side():
            message = np.ones(chunk)
            comm.send(message, 1, tag=1)
            message[:] = -1
            got.append(comm.recv(1, tag=2))

        thread, once = threading.Thread(target=side), threading.Lock()
        signal.signal(signal.SIGUSR1, lambda *_: once.acquire(blocking=False) and thread.start())
        pid = comm.broadcast(os.getpid())
        exact = [exact_sum(comm, x, turn) for turn in range(2)]
        if comm.rank == 0:
            comm.send(None, 1)
            exact.append(exact_sum(comm, x, 2))
            thread.join()
            return exact, got[0].sum()
        comm.recv(0)
        theirs = comm._endpoint._block.others[0].state
        while not (theirs[INSIDE] and theirs[PHASE] == RECEIVING):
            comm.sleep(1e-3)
        while not comm._endpoint.probe(0, wire_tag(0, 1)):  # a `recv` could be taken for a deadlock
            os.kill(pid, signal.SIGUSR1)  # a signal just before a blocking read is not handled until that read ends
            comm.sleep(1e-3)
        message = comm.recv(0, tag=1)
        exact.append(exact_sum(comm, x, 2))
        comm.send(2 * message, 0, tag=2)
        return exact, message.sum()

    assert rl.launch(program, 2, wire) == [([True] * 3, 2 * chunk), ([True] * 3, chunk)]


@pytest.mark.parametrize("chunk", CHUNKS)
@pytest.mark.parametrize("wire", WIRES)
def test_a_view_outlasts_what_another_thread_receives(wire, chunk):
    def program(comm):
        pipe.LARGE_BUFFER = pipe.SMALLER_BUFFER
        got = []
        if comm.rank == 1:
            x = np.ones(chunk)
            with comm.lending([x]):
                comm.send(x, 0)
                for number in range(20):  # enough to use every slot again
                    comm.send(np.full(10, -1.0 * number), 0, tag=1)
            x[:] = -1
            return None
        earlier = wire == "shm" and comm._endpoint._wire.lanes[1].told  # a reused rank counts on
        with comm.lending([], reads=True):
            view = comm.recv(1)
            together(lambda: got.extend(comm.recv(1, tag=1)[0] for _ in range(20)))
            told = wire == "shm" and comm._endpoint._wire.lanes[1].told - earlier
            return np.sum(view), got, told

    assert rl.launch(program, 2, wire)[0] == (chunk, [-number for number in range(20)], 0)


@pytest.mark.parametrize("wire", WIRES)
def test_a_send_waits_for_its_receiver_while_another_thread_receives(wire):
    def program(comm):
        got, peer = [], 1 - comm.rank
        together(
            lambda: [comm.send(np.full(100, number), peer) for number in range(30)],
            lambda: got.extend(comm.recv(peer)[0] for _ in range(30)),
        )
        return got

    assert rl.launch(program, 2, wire, eager=8) == [list(range(30))] * 2
