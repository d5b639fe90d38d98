"""Homework gets the same report whether or not its receives name their source.

The recorder depends on the Python version. The fast cases are in the quick tier, which CI runs on the newest Python.
"""

import itertools
import random
import runpy

import pytest

import ringlab as rl

SOURCE = ", source=left"
RING = """\
import numpy as np
def ring(send, recv, comm):
    rank, p = comm.rank, comm.size
    right, left = (rank + 1) % p, (rank - 1) % p
    recv[:] = out = send
    for k in range(p - 1):
        got = np.zeros_like(out)
        {body}
"""
EXCHANGES = {
    "sendrecv": "got = comm.sendrecv(out, right, source=left)",
    "Sendrecv": "comm.Sendrecv(out, right, recvbuf=got, source=left)",
    "Recv": "job = comm.Isend(out, right); comm.Recv(got, source=left); job.Wait()",
    "Irecv": "job = comm.Irecv(got, source=left); comm.Send(out, right); job.Wait()",
}
MISTAKES = {
    "long": ("range(p - 1)", "range(p)"),
    "short": ("range(p - 1)", "range(p - 2)"),
    "stores": ("recv += got", "recv[:] = got"),
    "forwards the sum": ("out = got", "out = recv.copy()"),
    "forwards nothing": ("out = got", "print(got[:1])"),
    "no input": ("recv[:] = out", "out"),
    "typo": ("out = got", "out = gott"),
}
SEPARATORS = {"lines": "\n        ", "semicolons": "; "}
CASES = list(itertools.product(EXCHANGES, MISTAKES, SEPARATORS))
QUICK = [("sendrecv", "long", "semicolons"), ("Irecv", "stores", "lines"), ("Recv", "typo", "semicolons")]
SAMPLE = random.Random(0).sample(CASES, 8)


def marks_of(case):
    if case in QUICK:
        return []
    return [pytest.mark.slow if case in SAMPLE else pytest.mark.night]


def feedback(folder, source, **options):
    folder.mkdir()
    path = folder / "answer.py"
    path.write_text(source)
    ring = runpy.run_path(str(path), run_name="__main__")["ring"]
    verdict = rl.check(rl.interop.from_mpi4py(ring), ranks=3, wire="virtual", **options)
    return "\n".join([str(verdict), *verdict.to_dict()["hints"]]).replace(SOURCE, "")


@pytest.mark.parametrize("case", [pytest.param(case, marks=marks_of(case)) for case in CASES], ids=", ".join)
def test_the_report_is_the_same_without_a_source(tmp_path, case):
    exchange, mistake, layout = case
    body = f"{EXCHANGES[exchange]}; recv += got; out = got".replace("; ", SEPARATORS[layout])
    source = RING.format(body=body).replace(*MISTAKES[mistake])
    named = feedback(tmp_path / "named", source)
    assert "round 0:" in named
    assert feedback(tmp_path / "any", source.replace(SOURCE, "")) == named


@pytest.mark.slow
def test_an_endless_loop_without_a_source_is_still_named(tmp_path):
    source = RING.format(body="out = comm.sendrecv(out, right)").replace("for k in range(p - 1)", "while rank < p")
    assert "stays true" in feedback(tmp_path / "any", source, timeout=3)
