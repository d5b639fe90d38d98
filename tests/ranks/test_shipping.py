"""Functions on their way to the ranks: what cannot travel is named, and what is not ours is known."""

import functools
import importlib.util
import os
import sys
import threading
import types

import numpy as np
import pytest

import ringlab as rl
from ringlab.ranks.serialization.shipping import ANY, OURS, ship
from ringlab.verdicts import BadInput

lock = threading.Lock()


class Student:
    """A learner's object that remembers its lock."""

    def __init__(self):
        self.tools = {"key": [1, threading.Lock()]}

    def ring(self, chunks, rank, send, recv):
        """Never run."""
        return chunks


@pytest.mark.parametrize(
    "thing",
    [
        rl.ring_allreduce,
        functools.partial(rl.all_gather, shift=1),
        (rl.faults.crash(1, 0),),
        rl.Network(1e-6, 1e-9),
        (rl.star_allreduce, (np.arange(10)[::2], np.float32(1), {"a": (1, "x", None, 2j)}, np.dtype("f4"))),
    ],
)
def test_our_own_code_and_plain_data_are_known_as_clean(thing):
    assert ship(thing, ("it",) * (len(thing) if isinstance(thing, tuple) else 1)).code == OURS


@functools.wraps(rl.ring_allreduce)
def _wrapper(*args):
    return rl.ring_allreduce(*args)


def _curious(*args):
    return os.getpid()


@pytest.mark.parametrize(
    "thing",
    [
        _curious,
        lambda comm: open,
        eval,
        functools.partial(eval, "1"),
        functools.partial(rl.ring_allreduce, _curious),
    ],
)
def test_other_code_that_could_do_anything_is_not(thing):
    assert ship(thing).code == ANY


def test_what_an_object_holds_is_named_as_its_author_writes_it():
    with pytest.raises(BadInput, match=r"uses \"self.tools\['key'\]\[1\]\", a lock, which cannot be sent"):
        ship(Student().ring)


def test_an_argument_that_cannot_travel_is_counted():
    with pytest.raises(BadInput, match=r"^argument 1 is a generator, which cannot be sent"):
        rl.launch(_wrapper, args=(3, (i for i in range(3))))


def test_what_a_partial_was_given_is_named():
    with pytest.raises(BadInput, match=r"^the function uses 'guard', a lock"):
        ship(functools.partial(_wrapper, guard=lock))


def test_a_variable_of_another_module_is_named_with_it(monkeypatch):
    module = types.ModuleType("made_by_hand")
    monkeypatch.setitem(sys.modules, "made_by_hand", module)
    exec("guard = None\ndef program(comm):\n    return guard", module.__dict__)
    module.guard = lock
    with pytest.raises(BadInput, match=r"^the function uses 'made_by_hand.guard', a lock"):
        ship(module.program)


def test_what_a_helper_uses_is_named():
    inner = lock

    def helper():
        return inner

    with pytest.raises(BadInput, match=r"^the function uses 'inner', a lock"):
        ship(lambda comm: helper())


def test_a_heavy_argument_is_counted_and_a_heavy_attribute_named():
    table = np.ones(3 * 2**20)
    with pytest.raises(BadInput, match=r"^argument 1 carries 24 MiB to every rank"):
        ship((_wrapper, (3, table)), ("the function", "argument"))
    student = Student()
    student.tools = table
    with pytest.raises(BadInput, match=r"^the function carries 24 MiB to every rank, 'self.tools' alone 24 MiB"):
        ship(student.ring)


SOURCE = """
FACTOR = 3

def helper(rank):
    return FACTOR * rank

def program(comm):
    return helper(comm.rank)
"""


def test_code_of_a_module_made_by_hand_travels(monkeypatch):
    module = types.ModuleType("made_by_hand")
    monkeypatch.setitem(sys.modules, "made_by_hand", module)
    exec(SOURCE, module.__dict__)
    assert rl.launch(module.program, ranks=2) == [0, 3]


@pytest.mark.parametrize("there", ["there", "site-packages"])
def test_code_of_a_file_loaded_from_its_path_travels_and_not_its_namesake(monkeypatch, tmp_path, there):
    for folder, text in (("here", SOURCE.replace("3", "5")), (there, SOURCE)):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "student_work.py").write_text(text, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path / "here")  # what ranks would import
    spec = importlib.util.spec_from_file_location("student_work", tmp_path / there / "student_work.py")
    module = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, "student_work", module)
    spec.loader.exec_module(module)
    assert rl.launch(module.program, ranks=2) == [0, 3]
