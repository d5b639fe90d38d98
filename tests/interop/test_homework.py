"""The homework adapters: right solutions pass in every style, and each classic mistake gets its diagnosis."""

import functools
import importlib.util
import os
import runpy
import subprocess
import sys
import tracemalloc

import numpy as np
import pytest
from bank import handed_in

import ringlab as rl
from ringlab import __main__
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.interop.homework.rehearsal import Rehearsal
from ringlab.verdicts import BadInput

RING = """\
import numpy as np
from mpi4py import MPI
RANK = MPI.COMM_WORLD.rank
def ring(send, recv, comm, op=MPI.SUM):
    size, work = comm.Get_size(), send.copy()
    left, right, parts = (RANK - 1) % size, (RANK + 1) % size, np.array_split(work, size)
    for k in range(2 * size - 2):
        out, into = parts[(RANK - k) % size], parts[(RANK - k - 1) % size]
        got = np.empty_like(into)
        EXCHANGE
        op.Reduce_local(got, into) if k < size - 1 else np.copyto(into, got)
    recv[:] = work
"""
TORCH_RING = """\
import torch
import torch.distributed as dist
from torch.distributed import isend
def ring(tensor):
    rank, size = dist.get_rank(), dist.get_world_size()
    left, right, parts = (rank - 1) % size, (rank + 1) % size, tensor.tensor_split(size)
    for k in range(2 * size - 2):
        out, into = parts[(rank - k) % size], parts[(rank - k - 1) % size]
        got = torch.zeros(len(into))
        EXCHANGE
        into.copy_(into + got if k < size - 1 else got)
"""
SENDRECV = "comm.Sendrecv(out, right, k, got, left, k)"
ISEND = "w = isend(out, right, tag=k); dist.recv(got, left, tag=k); w.wait()"


def needs(module):
    missing = importlib.util.find_spec(module) is None and not os.environ.get("CI")
    return pytest.mark.skipif(missing, reason=f"needs {module}")


@pytest.fixture
def mpi(tmp_path):
    def adapted(exchange=SENDRECV, old="", new="", **options):
        (tmp_path / "hw.py").write_text(RING.replace("EXCHANGE", exchange).replace(old, new))
        return rl.interop.from_mpi4py(LearnerFunction.read(str(tmp_path / "hw.py"), "ring"), **options)

    return adapted


def in_a_cell(source, exchange=ISEND):
    names = {"__name__": "__main__"}
    exec(source.replace("EXCHANGE", exchange), names)
    return names["ring"]


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_an_adapted_ring_has_the_trace_of_the_builtin_ring(mpi, wire):
    run, ours = rl.run(mpi(), size=10, wire=wire), rl.run("ring", size=10, wire="virtual")
    assert run.verdict is None and np.array_equal(run.outputs, ours.outputs)
    assert (run.sent, run.messages, run.trace.rounds) == (ours.sent, ours.messages, 6)
    assert [run.trace.holds(k) for k in range(6)] == [ours.trace.holds(k) for k in range(6)]
    assert {event.line for event in run.trace.events} == {10} and rl.show(run)._repr_html_()


def test_the_operator_follows_the_run(mpi):
    inputs = np.random.default_rng(0).normal(size=(3, 7))
    assert np.array_equal(rl.run(mpi(), inputs, op="max").outputs[0], inputs.max(axis=0))


@pytest.mark.slow
@pytest.mark.parametrize(
    "exchange",
    [
        "r = comm.Isend([out, MPI.DOUBLE], right); comm.Recv([got, len(got), MPI.DOUBLE], left); r.wait()",
        "MPI.Request.Waitall([comm.Irecv(got, left), comm.Isend(out, right, 2**28 - 1)]); comm.barrier()",
        "r = comm.Irecv(got, source=left); comm.Send(out, dest=right); r.Test() or r.Test()",
        "RANK or comm.Recv(got, left); comm.Send(out, right); RANK and comm.Recv(got, left)",
        "got = comm.sendrecv(out, dest=right, source=left)",
        "got = comm.sendrecv(out, dest=right)",
        "_, got = comm.sendrecv((k, out), dest=right, source=left)",
        "r = comm.Isend(out, right); comm.Recv(recv, left, 0, s := MPI.Status()); r.Wait(); got = recv[: s.count // 8]",
        "comm.Isend(out, right).Free(); comm.Recv(got, left); comm.Barrier()",
        "r = comm.isend(0, right, 1); comm.Sendrecv(out, right, 2, got, left, 2); comm.recv(None, left, 1); r.wait()",
        "x = out.copy(); r = comm.Isend(x, right); comm.Recv(got, left); r.Wait(); x[:] = 0",
    ],
)
def test_right_exchanges_pass(mpi, exchange):
    verdict = rl.check(mpi(exchange), ranks=3)
    assert verdict and not verdict.notes, verdict.full()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("exchange", "code", "says"),
    [
        ("comm.Send(out, right); comm.Recv(got, left)", "DEADLOCK", "unless sends are buffered"),
        ("comm.Isend(out, right).Wait(); comm.Recv(got, left)", "DEADLOCK", "unless sends are buffered"),
        ("comm.Recv(got, left); comm.Send(out, right)", "DEADLOCK", "rank 0 waits for rank 2"),
        ("comm.Sendrecv(out, right, RANK, got, left, RANK)", "DEADLOCK", "waits for tag"),
        (f"{SENDRECV}; RANK == 1 and k == 3 and comm.Barrier()", "DEADLOCK", "rank 1 waits in a barrier"),
        ("got[:] = 1; comm.Isend(out, right); comm.Irecv(got, left)", "EXCEPTION", "never waited for"),
        (f"got = got[1:]; {SENDRECV}", "EXCEPTION", "receive buffer holds"),
        (f"got = np.zeros(len(got), int); {SENDRECV}", "EXCEPTION", "receive buffer is int64"),
        ("comm.Isend(out[::2], right)", "EXCEPTION", "not contiguous"),
        ("comm.Allreduce(send, recv)", "EXCEPTION", "Comm.Allreduce is not supported"),
        ("MPI.Win.Create(got)", "EXCEPTION", "MPI.Win is not supported"),
        ("r = comm.Isend(out, right); got = comm.recv(source=left)", "EXCEPTION", "sent a raw buffer"),
        ("r = comm.isend(out, right); comm.Recv(got, left)", "EXCEPTION", "sent a pickled object"),
        ("comm.Sendrecv(out, right, 0, got, RANK - 1)", "EXCEPTION", "rank -1 depends on the MPI library"),
        ("comm.Isend([out, len(out) + 1, MPI.DOUBLE], right)", "EXCEPTION", "the buffer holds"),
        ("comm.Isend(out.copy(), right); comm.Recv(got, left)", "WRONG_RESULT", "frees the buffer"),
        ("comm.Isend(out, right); comm.Recv(got, left)", "WRONG_RESULT", "frees the buffer"),
        ("comm.isend(out, right); got = comm.recv(source=left)", "WRONG_RESULT", "frees the buffer"),
        ("got = out.copy(); comm.Sendrecv(got, right, 0, got, left)", "WRONG_RESULT", "changes the buffer"),
        ("r = comm.Irecv(got, left); comm.Isend(out, right); r.Test()", "EXCEPTION", "never waited for"),
        ("comm.Isend(out, right); comm.Recv(got, left); comm.Barrier()", "WRONG_RESULT", "never waits"),
        ("comm.Recv(got)", "DEADLOCK", "rank 0 waits for rank 2"),
        ("comm.Isend(out, right, 1); comm.Recv(got, tag=2)", "DEADLOCK", "waits for tag 2"),
        ("comm.Send(out, right); comm.Recv(got)", "DEADLOCK", "unless sends are buffered"),
    ],
)
def test_mistakes_are_named_with_their_line(mpi, exchange, code, says):
    verdict = rl.check(mpi(exchange), ranks=3)
    assert verdict.verdict == code and says in verdict.lines[0] and "line 10" in repr(verdict), verdict.full()
    assert verdict.hint


def test_wrong_arithmetic_is_diagnosed_as_in_a_native_ring(mpi):
    def native(chunks, rank, send, recv):
        for k in range(6):
            send(chunks[(rank - k) % 4], (rank + 1) % 4)
            chunks[(rank - k - 1) % 4] += recv((rank - 1) % 4)
        return chunks

    ours, theirs = rl.check(native, ranks=4), rl.check(mpi(old="k < size - 1", new="True"), ranks=4)
    assert (theirs.finding.text, theirs.family, theirs.credit) == (ours.finding.text, ours.family, ours.credit)


def test_needless_rounds_are_blamed_on_the_loop(mpi):
    verdict = rl.check(mpi(old="2 * size - 2", new="2 * size"), ranks=3, at_most="ring")
    assert verdict.verdict == "OVER_BOUND" and "needs only 4 messages" in verdict.finding.fill["mend"]


def take_turns(send, recv, comm):
    """Needs no buffering, but only if a rank's wildcards match the senders that can really be waiting."""
    recv[:], got = send, np.empty_like(send)
    for turn in range(comm.size):
        if turn != comm.rank:
            comm.Send(send, turn)
        for _ in range((comm.size - 1) * (turn == comm.rank)):
            comm.Recv(got)
            recv += got


def two_phases(send, recv, comm):
    """Only the barrier keeps a wildcard from matching a message of the second phase."""
    recv[:] = send
    if comm.rank == 0:
        recv += comm.recv()
    elif comm.rank == 2:
        request = comm.isend(comm.recv() + send, 0)
    else:
        request = comm.isend(send, 2)
    comm.barrier()
    if comm.rank == 1:
        comm.send(np.zeros(1), 0)
    if comm.rank:
        request.wait()
        comm.Recv(recv)
    else:
        comm.recv()
        comm.Send(recv, 1)
        comm.Send(recv, 2)


@pytest.mark.slow
@pytest.mark.parametrize(("function", "ranks"), [(take_turns, (1, 4)), (two_phases, 3)])
def test_receives_from_any_source(function, ranks):
    assert rl.check(rl.interop.from_mpi4py(function), ranks)
    inputs = np.arange(3.0 * 2000).reshape(3, -1)
    assert np.array_equal(rl.run(rl.interop.from_mpi4py(function), inputs, wire="virtual").outputs[1], inputs.sum(0))


def test_a_long_loop_of_receives_from_any_source_keeps_no_messages():
    def ring(mailbox, data):
        for _ in range(passes):
            sending = mailbox.isend(data, (mailbox.rank + 1) % 3, 0)
            mailbox.wait(mailbox.irecv(np.empty_like(data), None, 0))
            mailbox.wait(sending)
        return data

    passes, inputs = 200, np.ones((3, 10_000))
    tracemalloc.start()
    try:
        ranks = Rehearsal(ring, list(inputs)).ranks
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert [rank.sources() for rank in ranks] == [[(rank - 1) % 3] * passes for rank in range(3)]
    assert peak < 20 * inputs.nbytes  # every message and buffer together would take 400 times the inputs


@pytest.mark.parametrize("waited", [(0, 1, 2), (2, 1, 0), (2,), (2, 2)])
def test_senders_are_listed_in_the_order_of_the_receives_however_they_are_waited_for(waited):
    def gather(mailbox, data):
        if mailbox.rank:
            mailbox.isend(data, 0, tag=mailbox.rank)
        else:
            receives = [mailbox.irecv(np.empty_like(data), None, tag) for tag in (2, 1, 3)]
            for index in waited:
                mailbox.wait(receives[index])
        return data

    assert Rehearsal(gather, list(np.ones((4, 4)))).ranks[0].sources() == [2, 1, 3]


def test_a_rehearsed_message_keeps_its_values_when_its_buffer_is_reused():
    def swap(mailbox, data):
        received = np.empty_like(data)
        mailbox.wait(mailbox.isend(data, 1 - mailbox.rank, 0))
        data[:] = -1
        mailbox.wait(mailbox.irecv(received, None, 0))
        return received

    ranks = Rehearsal(swap, [np.array([1.0, 2.0]), np.array([10.0, 20.0])], watch=True).ranks
    assert [rank.messages[0].tolist() for rank in ranks] == [[1, 2], [10, 20]]
    assert [rank.result.tolist() for rank in ranks] == [[10, 20], [1, 2]]


ONE_EACH = "got = np.empty(1); " + SENDRECV


@pytest.mark.slow
def test_a_function_for_one_element_per_rank_has_the_trace_of_the_ring(mpi):
    assert "use scalar_chunks=True" in repr(rl.check(mpi(ONE_EACH), ranks=3))
    ring, ours = mpi(ONE_EACH, scalar_chunks=True), rl.run("ring", size=4, wire="virtual")
    assert rl.check(ring, ranks=(1, 3), at_most="ring")
    run = rl.run(ring)
    assert run.verdict is None and np.array_equal(run.outputs, ours.outputs) and run.sent == ours.sent
    assert [run.trace.holds(k) for k in range(6)] == [ours.trace.holds(k) for k in range(6)]
    with pytest.raises(rl.verdicts.RinglabError, match="one element per rank"):
        rl.run(ring, size=8, wire="virtual")
    words = ["check", f"{ring.path}:ring", "--ranks", "2", "--adapter", "mpi4py", "--scalar-chunks"]
    assert __main__.main(words) == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("exchange", "old", "new"),
    [
        (SENDRECV, "k < size - 1", "True"),
        (SENDRECV, "2 * size - 2", "2 * size - 3"),
        ("comm.Send(out, right); comm.Recv(got, left)", "", ""),
        ("x = out.copy(); r = comm.Isend(x, right); x[:] = 0; comm.Recv(got, left); r.Wait()", "", ""),
    ],
)
def test_one_element_per_rank_gives_the_same_diagnoses(mpi, exchange, old, new):
    usual, scalar = (rl.check(mpi(exchange, old, new, scalar_chunks=one), ranks=3) for one in (False, True))
    assert scalar.lines == usual.lines


def test_a_run_recognizes_an_average(mpi):
    assert "the mean, not the sum" in repr(rl.run(mpi(old="= work", new="= work / size"), ranks=3, wire="virtual"))


def test_a_result_that_is_not_stored_and_a_stub(mpi):
    assert "recv[:] = result" in repr(rl.check(mpi(old="recv[:] =", new="recv ="), ranks=2))
    assert rl.check(rl.interop.from_mpi4py(lambda send, recv, comm: None)).verdict == "NOT_WRITTEN"


@pytest.mark.slow
def test_a_lost_remainder_is_wrong_unless_the_assignment_allows_it(mpi):
    change = {"old": "split(work,", "new": "split(work[: len(work) // size * size],"}
    verdict = rl.check(mpi(**change), ranks=3)
    assert verdict.verdict == "WRONG_RESULT" and "use divisible=True" in repr(verdict)
    assert rl.check(mpi(**change, divisible=True), ranks=3)
    assert rl.run(mpi(**change, divisible=True), ranks=3).verdict is None


def test_changing_a_buffer_before_the_wait_fails(mpi):
    verdict = rl.check(mpi("x = out.copy(); r = comm.Isend(x, right); x[:] = 0; comm.Recv(got, left); r.Wait()"), 3)
    assert not verdict and "changes the buffer of its send" in verdict.lines[0]


def test_lowercase_irecv_has_the_buffer_of_mpi4py(mpi):
    exchange = "r = comm.irecv(BUFFER, left); comm.send(out, right); got = r.wait()"
    assert "the buffer has 32768 bytes" in repr(rl.check(mpi(exchange.replace("BUFFER", "None")), ranks=2))
    assert rl.check(mpi(exchange.replace("BUFFER", "bytearray(10**5)")), ranks=2)


def test_the_buffer_of_a_lowercase_receive_must_hold_the_pickle(mpi):
    verdict = rl.check(mpi("got = comm.sendrecv(out, right, 0, got, left)"), ranks=2)
    assert not verdict and "message truncated" in repr(verdict)


@pytest.mark.parametrize(
    ("rank", "size"), [("proc_id", "num_processes"), ("workerId", "comm_size"), ("node_rank", "ws")]
)
def test_other_usual_names_for_the_rank_and_size_are_filled_in(rank, size):
    ring = in_a_cell(f"def ring(send, recv, {rank}=0, {size}=1, group_size=5): recv[:] = {rank}, {size}, group_size")
    assert rl.interop.from_mpi4py(ring).homework((np.zeros(3), np.zeros(3)), 2, 4, False).tolist() == [2, 4, 5]


@pytest.mark.parametrize(
    ("parameters", "result"),
    [
        ("x, rank, num_nodes", "x[:] = rank, num_nodes, x[2]"),
        ("gpu_count, x, me, comm", "x[:] = me, gpu_count, x[2]"),
        ("x, rank, ring_size, num_nodes=2", "x[:] = num_nodes, ring_size, x[2]"),
        ("x, rank, world_size, size=2", "x[:] = size, world_size, x[2]"),
        ("output, input, rank, size", "output[:] = rank, size, input[2]"),
        ("x, tmp, rank, size", "tmp[:] = 9; x[:] = rank, size, x[2]"),
        ("a, b, rank, size", "b[:] = rank, size, a[2]"),
    ],
)
def test_each_parameter_gets_what_its_name_asks_for(parameters, result):
    ring = in_a_cell(f"def ring({parameters}): {result}")
    arrays = np.full(3, 7.0), np.zeros(3)
    assert rl.interop.from_mpi4py(ring).homework(arrays, 2, 4, False, comm=None).tolist() == [2, 4, 7]


@pytest.mark.parametrize(
    ("parameters", "use"),
    [
        ("x, rank, n", "right = (rank + 1) % n"),
        ("n, x", "steps = range(2 * (n - 1))"),
        ("x, n: int", "helper(x, n)"),
        ("x, n", "x /= n"),
        ("x, n", "parts = np.array_split(x, n)"),
        ("x, comm, n", "comm.Send(x, dest=n)"),
        ("send, recv, n", "part = send[:n]"),
        ("send, recv, comm, n", "if n: print(send)"),
    ],
)
def test_a_number_of_unknown_meaning_is_refused_by_name(tmp_path, parameters, use):
    (tmp_path / "hw.py").write_text(f"def ring({parameters}):\n    {use}\n")
    for ring in (LearnerFunction.read(str(tmp_path / "hw.py"), "ring"), runpy.run_path(tmp_path / "hw.py")["ring"]):
        with pytest.raises(BadInput, match="which number n stands for"):
            rl.interop.from_mpi4py(ring)


def test_an_error_that_a_guess_may_have_caused_states_the_guess():
    def passed_on(x, comm, n):
        x[:] = (lambda count: x * sum(1 for _ in range(count)))(n)

    def unused(x, comm, verbose):
        x += comm.sendrecv(x, 1 - comm.rank)

    def default(x, comm, p=4):
        x += comm.sendrecv(x, (comm.rank + 1) % p)

    for ring, guess in ((passed_on, "array as n"), (unused, "array as verbose"), (default, "left p at its default")):
        assert guess in " ".join(repr(rl.check(rl.interop.from_mpi4py(ring), ranks=2)).split())


def test_optional_parameters_are_filled_in_or_named():
    def ring(send, recv, comm, world_size=None, rankid=None):
        recv[:] = send + comm.sendrecv(send, (rankid + 1) % world_size)

    def unknown(send, recv, comm, whoami=None):
        recv[:] = send + comm.sendrecv(send, 1 - whoami)

    assert rl.check(rl.interop.from_mpi4py(ring), ranks=2)
    assert "whoami is None" in repr(rl.check(rl.interop.from_mpi4py(unknown), ranks=2))


def test_the_command_line_and_direct_calls_name_the_adapter(mpi, capsys):
    words = ["check", f"{mpi().path}:ring", "--ranks", "1,2"]
    assert __main__.main(words) == 1 and "--adapter mpi4py" in capsys.readouterr().out
    assert __main__.main([*words, "--adapter", "mpi4py", "--dtype", "float32", "--at-most", "ring"]) == 0
    for source, name in [("def ring(a, b, comm, op): pass", "mpi4py"), ("def ring(x): dist.send(x, 1)", "torch")]:
        assert f"rl.interop.from_{name}(ring)" in repr(rl.check(in_a_cell(source)))
        with pytest.raises(BadInput, match=f"from_{name}"):
            rl.run(in_a_cell(source))


@pytest.mark.parametrize("adapter", [rl.interop.from_torch, rl.interop.from_mpi4py])
@pytest.mark.parametrize("f", [None, "ring", int, lambda: 0, lambda a, b, c, d, e: 0, rl.ring_allreduce])
def test_other_signatures_are_refused(adapter, f):
    with pytest.raises(BadInput):
        adapter(f)


@pytest.mark.slow
@needs("mpi4py")
def test_a_function_may_refer_to_the_real_mpi4py():
    """In a process of its own, to keep MPI out of this one."""
    ring = RING.replace("RANK = MPI.COMM_WORLD.rank", "WORLD, TYPE = MPI.COMM_WORLD, MPI.DOUBLE")
    ring = ring.replace("EXCHANGE", SENDRECV.replace("out", "[out, TYPE]")).replace("RANK", "WORLD.rank")
    program = f"{ring}\nimport ringlab as rl\nprint(rl.check(rl.interop.from_mpi4py(ring), ranks=3))"
    env = {**os.environ, "MPI4PY_RC_INITIALIZE": "0"}
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, env=env, check=False)
    assert done.stdout.startswith("passed"), done.stdout + done.stderr


@pytest.mark.slow
@needs("torch")
class TestTorch:
    def test_the_result_equals_gloos_bit_for_bit(self, capsys):
        import torch

        ring, inputs = in_a_cell(TORCH_RING), np.random.default_rng(1).normal(size=(3, 11)).astype(np.float32)

        def on_gloo(rank, size):
            tensor = torch.tensor(inputs[rank])
            ring(tensor)
            return tensor.numpy()

        run = rl.run(rl.interop.from_torch(ring), inputs)
        assert "Warning" not in "".join(capsys.readouterr())
        assert np.array_equal(run.outputs, rl.interop.launch_torch(on_gloo, ranks=3, backend="gloo").outputs)
        assert run.trace.holds(1) == rl.run("ring", inputs, wire="virtual").trace.holds(1)

    def test_the_usual_forms_pass(self):
        batch = "[w.wait() for w in dist.batch_isend_irecv([dist.P2POp(isend, out, right), P(dist.irecv, got, left)])]"
        ring = in_a_cell(TORCH_RING + "P = dist.P2POp", batch)

        def two_buffers(send, recv, verbose):
            ring(recv.copy_(send))

        def mean(tensor, rank, world_size):
            ring(tensor)
            return tensor / world_size

        assert rl.check(rl.interop.from_torch(functools.partial(two_buffers, verbose=False)), (1, 3), at_most="ring")
        assert rl.check(rl.interop.from_torch(mean), ranks=3, what="mean")
        verdict = rl.check(rl.interop.from_torch(mean), ranks=3)
        assert verdict.family == "mean_not_sum" and 'use what="mean"' in repr(verdict)

    @pytest.mark.parametrize(
        ("exchange", "says"),
        [
            ("dist.send(out, right); dist.recv(got, left)", "deadlock: rank 0 waits in its send to rank 1"),
            ("isend(out, right); dist.recv(got, left)", "drops the handle of its send"),
            (ISEND + "; w.wait()", "wait() was called twice"),
            ("w = isend(out, right); any(iter(w.is_completed, True))", "is_completed() stays False"),
            ("isend(out, right, k)", "the third argument is the group"),
            ("isend(out, right).wait(5)", "wait() takes a timedelta"),
            ("isend(out, rank)", "no connection from a rank to itself"),
            ("dist.all_reduce(tensor)", "torch.distributed.all_reduce is not supported"),
        ],
    )
    def test_mistakes_are_named(self, exchange, says):
        verdict = rl.check(rl.interop.from_torch(in_a_cell(TORCH_RING, exchange)), ranks=2)
        assert says in verdict.lines[0] and verdict.finding.line == 10

    def test_a_run_with_numbers_does_not_suggest_that_gloo_could_buffer_a_send(self):
        ring = rl.interop.from_torch(in_a_cell(TORCH_RING, "dist.send(out, right); dist.recv(got, left)"))
        with pytest.raises(rl.verdicts.RankException, match="deadlock: rank 0 waits in its send to rank 1"):
            rl.run(ring, ranks=2, wire="virtual")


@pytest.mark.slow
@pytest.mark.parametrize("library", ["mpi4py", pytest.param("torch", marks=needs("torch"))])
def test_homework_can_be_graded(tmp_path, library):
    answer = TORCH_RING.replace("EXCHANGE", ISEND)
    if library == "mpi4py":
        answer = (
            RING.replace("RANK = MPI.COMM_WORLD.rank", "").replace("RANK", "comm.rank").replace("EXCHANGE", SENDRECV)
        )
    check = f"rl.check(rl.interop.from_{library}(ring), ranks=2)"
    master = handed_in.save(tmp_path / "hw.ipynb", handed_in.SETUP, "def ring(*buffers): pass", check)
    work = handed_in.save(tmp_path / "ada.ipynb", handed_in.SETUP, answer, check)
    assert __main__.main(["grade", str(work), "--masters", str(master), "--csv", str(tmp_path / "g.csv")]) == 0
    assert [row["verdict"] for row in handed_in.rows(tmp_path / "g.csv")] == ["PASSED"]


@pytest.mark.parametrize("options", [{}, {"scalar_chunks": True}])
@pytest.mark.parametrize(
    "exchange",
    [
        "comm.Sendrecv(out, left, k, got, right, k)",
        "got = comm.sendrecv(out, left, source=right)",
        "comm.Sendrecv(out, right, k, got, left, 0)",
    ],
)
def test_a_failed_check_shows_what_the_code_sent(mpi, exchange, options):
    verdict = rl.check(mpi(exchange, **options), ranks=(3,), confirm=False)
    assert not verdict.passed
    assert "sends [1" in str(verdict) and "shape (0," not in str(verdict)
