"""However a call names its peers, the report explains the one that is not a rank."""

import runpy

import pytest

import ringlab as rl

pytestmark = pytest.mark.slow

RING = """\
def ring(send, recv, comm):
    right = (comm.rank + 1) % comm.size
    left = (comm.rank + 2) % comm.size
    swap = lambda data, tag, to, source: comm.sendrecv(data, to, tag, source=source)
    {call}
"""
CALLS = [
    "comm.sendrecv(send, right, source=left)",
    "comm.sendrecv(send, right, source=left, sendtag=0)",
    "comm.sendrecv(send, dest=right, source=left)",
    "comm.Sendrecv(send, right, source=left, recvbuf=recv)",
    "swap(send, 0, to=right, source=left)",
]


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize(("peer", "offset"), [("right", 1), ("left", 2)])
def test_the_bad_peer_is_explained(tmp_path, call, peer, offset):
    source = RING.format(call=call).replace(f"(comm.rank + {offset}) % comm.size", f"comm.rank + {offset}")
    path = tmp_path / "answer.py"
    path.write_text(source)
    ring = runpy.run_path(str(path), run_name="__main__")["ring"]
    verdict = rl.check(rl.interop.from_mpi4py(ring), ranks=3, wire="virtual")
    assert verdict.verdict == "EXCEPTION"
    assert f"`{peer}` is {verdict.rank + offset}" in str(verdict)
