"""Homework fails if a message can meet a buffer that is in use, and passes if the order of its calls prevents that."""

import numpy as np
import pytest
from buffer_orders import CORRECT, EARLY_READ, LIBRARIES, MISUSE, adapted, sample, source_of
from ring_variants import HEADS
from test_homework import needs
from test_real_libraries import own_fork_server  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.slow


@pytest.fixture(params=LIBRARIES)
def library(request):
    return request.param


@pytest.fixture
def check(tmp_path, library):
    def checked(source, ranks=3, confirm=False):
        return rl.check(adapted(tmp_path, source, library), ranks=ranks, wire="virtual", confirm=confirm)

    return checked


@pytest.mark.parametrize("order", sample(CORRECT, 10, 100))
def test_a_correct_order_passes(check, library, order):
    assert check(source_of(order, library))


@pytest.mark.parametrize("order", sample(MISUSE, 4, 100))
def test_an_order_that_misuses_a_buffer_fails_although_it_can_give_the_sum(check, library, order):
    verdict = check(source_of(order, library))
    assert (verdict.verdict, verdict.family) == ("WRONG_RESULT", "unfinished_send")
    assert "it works if" not in str(verdict)


@pytest.mark.parametrize("order", sample(EARLY_READ, 2, 20))
def test_an_order_that_reads_a_message_before_its_wait_fails(check, library, order):
    assert check(source_of(order, library)).verdict == "WRONG_RESULT"


@needs("mpi4py")
@pytest.mark.posix
@pytest.mark.parametrize("order", sample(CORRECT, 1, 10))
def test_a_correct_order_is_confirmed(check, library, order):
    assert check(source_of(order, library), confirm=True).confirmed


@needs("mpi4py")
@pytest.mark.posix
def test_a_buffer_that_is_filled_after_its_message_came_is_wrong_on_the_real_library(tmp_path, library):
    source = source_of(("irecv", "isend", "sent", "barrier", "fill", "received", "add", "swap"), library)
    ring = adapted(tmp_path, source, library)
    assert rl.check(ring, ranks=3).verdict == ring.confirm([3], "allreduce", 10.0).verdict == "WRONG_RESULT"


@needs("mpi4py")
@pytest.mark.posix
@pytest.mark.parametrize("waits", [("sent", "received"), ("received", "sent")], ids=" ".join)
def test_following_the_hints_on_a_shared_buffer_leads_to_a_confirmed_ring(check, library, waits):
    shared = ("isend", "irecv", *waits, "add", "alias")
    verdict = check(source_of(shared, library))
    where, *_, advice = verdict.to_dict()["hints"]
    assert "buffer of its send to rank 1" in verdict.lines[0] and "send(out, right)" in where
    assert "separate buffer" in advice
    assert check(source_of(("fresh", *shared), library), confirm=True).confirmed


ALIASES = {
    "mpi4py": "    isend, irecv, barrier = comm.Isend, comm.Irecv, comm.Barrier\n",
    "torch": "    barrier = dist.barrier\n",
}
ALL_GATHER_POSTED_FIRST = """\
    result[:] = data
    parts, left, right = split(result, size), (rank - 1) % size, (rank + 1) % size
    early = [irecv(parts[(rank - k) % size], left, tag=size + k) for k in range(size - 1)]
    for k in range(size - 1):
        into = parts[(rank - k - 1) % size]
        got = blank(into)
        for job in [isend(parts[(rank - k) % size], right, tag=k), irecv(got, left, tag=k)]:
            job.wait()
        into += got
    for k in range(size - 1):
        isend(parts[(rank + 1 - k) % size], right, tag=size + k).wait()
        early[k].wait()
"""
SENT_SLOTS_ARE_REUSED = """\
    slots = [copy(data) for _ in range(size)]
    early = [irecv(slots[k - 1], (rank - k) % size) for k in range(1, size)]
    for k in range(1, size):
        isend(slots[k], (rank + k) % size).wait()
        barrier()
    for job in early:
        job.wait()
    result[:] = sum(slots)
"""
MANY_ARE_FILLED = """\
    slots = {peer: blank(data) for peer in range(size) if peer != rank}
    early = [irecv(part, peer, tag=t) for peer in slots for t, part in enumerate(split(slots[peer], 8))]
    for slot in slots.values():
        slot[:] = -1
    barrier()
    for peer in slots:
        for t, part in enumerate(split(data, 8)):
            isend(part, peer, tag=t).wait()
    for job in reversed(early):
        job.wait()
    result[:] = data + sum(slots.values())
"""


def test_the_all_gather_may_be_posted_before_the_reduce_scatter(check, library):
    assert check(HEADS[library] + ALIASES[library] + ALL_GATHER_POSTED_FIRST, ranks=(2, 3, 5))


@pytest.mark.parametrize("body", [SENT_SLOTS_ARE_REUSED, MANY_ARE_FILLED], ids=["reused", "filled"])
def test_an_early_receive_is_safe_only_while_a_barrier_holds_its_message_back(check, library, body):
    source = HEADS[library] + ALIASES[library] + body
    assert check(source, ranks=4)
    assert check(source.replace("barrier()", "pass"), ranks=4).family == "unfinished_send"


SENDS_ARE_AWAITED_LATE = """\
    result[:] = data
    out, got, earlier = copy(data), blank(data), []
    for k in range(size - 1):
        sending = isend(out, (rank + 1) % size)
        barrier()
        for job in [*earlier, irecv(got, (rank - 1) % size)]:
            job.wait()
        result += got
        out, got, earlier = got, out, [sending]
    sending.wait()
"""


@needs("mpi4py")
@pytest.mark.posix
def test_a_receive_may_take_the_buffer_of_a_send_that_must_have_arrived(check, library):
    source = HEADS[library] + ALIASES[library] + SENDS_ARE_AWAITED_LATE
    assert check(source, confirm=True).confirmed
    assert check(source.replace("barrier()", "pass")).family == "unfinished_send"


def test_a_safe_change_does_not_hide_a_later_one(check, library):
    source = source_of(("irecv", "fill", "barrier", "isend", "sent", "received", "add", "swap"), library)
    assert check(source)
    assert check(source.replace("s.wait()", "s.wait(); got[:] = -2")).family == "unfinished_send"


def test_pending_receives_may_not_share_a_buffer():
    def direct(send, recv, comm):
        others = [peer for peer in range(comm.size) if peer != comm.rank]
        recv[:], got = send, np.zeros_like(send)
        receives = [comm.Irecv(got, peer) for peer in others]
        for peer in others:
            comm.Send(send, peer)
        for request in receives:
            request.Wait()
            recv += got

    verdict = rl.check(rl.interop.from_mpi4py(direct), ranks=3, wire="virtual")
    assert (verdict.verdict, verdict.rank) == ("WRONG_RESULT", 0)
    assert "receive from rank 2" in verdict.lines[0] and "Irecv(got, peer)" in verdict.to_dict()["hints"][0]


def test_a_long_receive_buffer_may_cover_a_send_that_its_message_does_not_reach():
    def exchange(send, recv, comm):
        both = np.array([0 * send, send])
        request = comm.Irecv(both, 1 - comm.rank)
        comm.Send(both[1], 1 - comm.rank)
        request.Wait()
        recv[:] = both.sum(axis=0)

    assert rl.check(rl.interop.from_mpi4py(exchange), ranks=2, wire="virtual")


def test_a_write_straight_after_a_barrier_can_meet_the_message(check, library):
    rest = ("isend", "sent", "received", "add", "swap")
    assert check(source_of(("irecv", "fill", "barrier", *rest), library))
    assert check(source_of(("irecv", "barrier", "fill", *rest), library)).family == "unfinished_send"


LAST_OF_16_IS_WRITTEN = """\
    slots = [blank(data) for _ in range(16)]
    jobs = [irecv(slot, 1 - rank) for slot in slots]
    slots[15][:] = -1
    jobs += [isend(data, 1 - rank) for _ in slots]
    for job in jobs:
        job.wait()
    result[:] = data + slots[15]
"""


def test_the_16th_pending_receive_is_watched(check, library):
    source = HEADS[library] + ALIASES[library] + LAST_OF_16_IS_WRITTEN
    assert check(source, ranks=2).family == "unfinished_send"
    assert check(source.replace("slots[15][:] = -1", "pass"), ranks=2)


LARGE_SCRATCH = """\
    import tracemalloc
    scratch = {module}.empty({shape}, dtype=data.dtype)
    flat, in_2_mib = scratch.reshape(-1), 2 * 2**20 // scratch.itemsize
    flat[: in_2_mib + 1] = 0
    tracemalloc.start()
    receiving = irecv(scratch, 1 - rank)
    {write}
    sending = isend(data, 1 - rank)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < 4 * 2 * 2**20, peak  # a write briefly takes three copies of the watched part
    receiving.wait()
    sending.wait()
    result[:] = data + flat[: len(data)]
"""


def with_scratch(library, shape, write="pass"):
    module = "torch" if library == "torch" else "np"
    return HEADS[library] + ALIASES[library] + LARGE_SCRATCH.format(module=module, shape=shape, write=write)


@pytest.mark.parametrize("shape", [20_000_000, (2, 10_000_000)], ids=["flat", "rows"])
@pytest.mark.parametrize("write", ["pass", "flat[0] = -1; barrier()"], ids=["untouched", "written"])
def test_a_large_receive_buffer_is_not_copied_whole(check, library, shape, write):
    assert check(with_scratch(library, shape, write), ranks=2)


def test_the_first_2_mib_of_a_receive_buffer_are_watched(check, library):
    assert check(with_scratch(library, 1_000_000, "flat[in_2_mib - 1] = -1"), ranks=2).family == "unfinished_send"
    assert check(with_scratch(library, 1_000_000, "flat[in_2_mib] = -1"), ranks=2)
