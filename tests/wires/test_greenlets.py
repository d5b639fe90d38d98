"""Ranks in greenlets survive NumPy's look at the native stack. Whether they could crash depends on Python's build."""

import functools
import operator
import subprocess
import sys
import traceback

import pytest
from greenlet import getcurrent, greenlet

from ringlab.wires.virtual._greenlets import padded_greenlet

VIRTUAL = """
from ringlab.wires.virtual.wire import VirtualWire

def program(rank):
    def descend(send, recv):
        w = np.ones(SIZE)
        for _ in range(3):
            send(w * 2 + 1, (rank + 1) % 4)
            w = w - 0.1 * recv((rank - 1) % 4)
        return w[-1]
    return descend

print(*VirtualWire(4).run([program(rank) for rank in range(4)]))
"""
REHEARSAL = """
from ringlab.interop.homework.rehearsal import Rehearsal

def descend(mailbox, w):
    for _ in range(3):
        mailbox.isend(w * 2 + 1, (mailbox.rank + 1) % 4, 0)
        got = np.empty(SIZE)
        mailbox.wait(mailbox.irecv(got, (mailbox.rank - 1) % 4, 0))
        w = w + -(0.1 * got)
    return w

print(*(rank.result[-1] for rank in Rehearsal(descend, np.ones((4, SIZE))).ranks))
"""


@pytest.mark.parametrize("program", [VIRTUAL, REHEARSAL], ids=["virtual", "rehearsal"])
def test_temporary_arrays_of_256_kib_do_not_crash_a_rank(program):
    printed = subprocess.check_output([sys.executable, "-c", f"import numpy as np; SIZE = 32_768\n{program}"])
    assert list(map(float, printed.split())) == pytest.approx([1.5 * 0.8**3 - 0.5] * 4)


def test_the_padding_is_in_no_traceback():
    def rank():
        return [frame.name for frame in traceback.extract_stack()]

    assert padded_greenlet(rank).switch() == ["rank"]


def test_the_padding_is_as_deep_as_the_64_native_frames_that_pytorch_inspects():
    pause = getcurrent().switch  # a Python function's use of the native stack can change from call to call

    def stack_bytes(task):
        task.switch()
        return task._stack_saved

    nested = [stack_bytes(greenlet(functools.partial(*[operator.call] * depth, pause))) for depth in (63, 64)]
    assert nested[0] < nested[1] <= stack_bytes(padded_greenlet(pause))
