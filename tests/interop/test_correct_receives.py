"""The report of a wrong ring blames no correct receive, and names only what was really sent."""

import re
import runpy

import pytest
from test_homework import needs

import ringlab as rl

HEADS = {
    "mpi4py": "def f(send, data, comm):\n    me, n, data[:] = comm.rank, comm.size, send",
    "torch": "import torch.distributed as dist\ndef f(data, me, world_size):\n    n = world_size",
}
COPIES_INSTEAD_OF_ADDING = """{head}
    left, right = peers = (me - 1) % n, (me + 1) % n
    edges = [len(data) * c // n for c in range(n + 1)]
    parts = [data[edges[c] : edges[c + 1]] for c in range(n)]
    for k in range(n - 1):
        i, j = (me - k) % n, (me - k - 1) % n
        {exchange}
    for k in range(n - 1):
        i, j = (me + 1 - k) % n, (me - k) % n
        {exchange}
"""
SENDS = {"mpi4py": "going = comm.Isend(parts[i], right)", "torch": "going = dist.isend(parts[i], right)"}
TORCH = [needs("torch"), pytest.mark.slow]


def checked(folder, library, exchange):
    source = COPIES_INSTEAD_OF_ADDING.format(head=HEADS[library], exchange=exchange.replace("; ", "\n        "))
    (folder / "answer.py").write_text(source)
    function = runpy.run_path(str(folder / "answer.py"), run_name="__main__")["f"]
    return rl.check(getattr(rl.interop, f"from_{library}")(function), ranks=4, wire="virtual")


def report(folder, library, exchange):
    return str(checked(folder, library, exchange))


def test_the_hints_do_not_call_a_receive_an_assignment(tmp_path):
    receive = "got = 0 * parts[j]; comm.Recv(got, left); going.wait(); parts[j][:] = got"
    where, *advice = checked(tmp_path, "mpi4py", f"{SENDS['mpi4py']}; {receive}").to_dict()["hints"]
    assert "result" in where and "comm.Recv" not in where
    assert "assignment there" not in " ".join(advice)


def test_a_hint_that_names_a_receive_says_that_it_may_be_correct(tmp_path):
    receive = "got = 0 * parts[j]; comm.Recv(got, left); going.wait(); parts[j] += got"
    where = checked(tmp_path, "mpi4py", f"{SENDS['mpi4py']}; {receive}").to_dict()["hints"][0]
    assert "comm.Recv" in where and "may be correct" in where


@pytest.mark.parametrize(
    ("library", "receive"),
    [
        ("mpi4py", "comm.Recv(parts[j], left)"),
        ("mpi4py", "coming = comm.Irecv(parts[j], left); coming.Wait()"),
        ("mpi4py", "coming = comm.Irecv(parts[j], left); done = coming.wait()"),
        ("mpi4py", "coming = comm.Irecv(parts[j], left); print(coming.Wait())"),
        pytest.param("torch", "dist.recv(parts[j], left)", marks=TORCH),
        pytest.param("torch", "coming = dist.irecv(parts[j], left); coming.wait()", marks=TORCH),
    ],
)
def test_a_receive_into_a_buffer_is_not_blamed(tmp_path, library, receive):
    text = report(tmp_path, library, f"{SENDS[library]}; {receive}; going.wait()")
    assert "the sums are lost" in text.splitlines()[0]
    assert not re.search(r"(?m)^ *>", text)


@pytest.mark.parametrize("receive", ["comm.recv(source=left)", "coming = comm.irecv(source=left); coming.wait()"])
def test_a_message_that_is_returned_and_discarded_is_reported(tmp_path, receive):
    text = report(tmp_path, "mpi4py", f"going = comm.isend(parts[i], right); {receive}; going.wait()")
    assert f"discards the result of `{receive.split('; ')[-1]}`" in text


@pytest.mark.parametrize(
    ("exchange", "named"),
    [
        ("comm.Sendrecv(data[edges[i] : edges[i + 1]], right, recvbuf=data[edges[j] : edges[j + 1]], source=left)", ""),
        ("out = parts[i]; parts[j][:] = comm.sendrecv(out, peers[1], source=peers[0])", ""),
        ("comm.Sendrecv(recvbuf=parts[j], source=left, sendbuf=parts[i], dest=right)", "parts[3] "),
    ],
)
def test_the_table_names_only_the_item_that_is_sent(tmp_path, exchange, named):
    text = report(tmp_path, "mpi4py", exchange)
    assert re.search(r"round 1: .*?; \[\d+\] (\S+ |)sends", text)[1] == named
