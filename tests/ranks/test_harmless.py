"""Learner code that can only compute, and code that could do more: the first may share its ranks with the next call."""

import functools
import gc
import math
import os
import sys
import weakref
from dataclasses import dataclass

import numpy as np
import pytest
from numpy import add, seterr

import ringlab as rl
from ringlab.ranks.serialization import arrivals
from ringlab.ranks.serialization.harmless import MOST, is_harmless
from ringlab.ranks.worker import pristine
from ringlab.wires import codec

SHIFT, COUNTS, TOOLS = 1, {"sends": [0]}, {"quiet": np.seterr}
state = 0


def ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank - k + SHIFT) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks


def with_helpers(chunks, rank, send, recv):
    """A function in a function, a list of parts, numpy, a print."""

    def neighbour(step):
        return (rank + step) % len(chunks)

    total = np.zeros_like(chunks[0])
    parts = [part.copy() for part in chunks if len(part)]
    parts.append(add(total, math.sqrt(4)))
    COUNTS["sends"].append(neighbour(1))
    print(f"{rank}: {sum(len(part) for part in parts)}")
    return ring(chunks, rank, send, recv)


def deep(n):
    return deep(n - 1) if n else 0


def program(comm, x):
    comm.barrier()
    return comm.allreduce(x, algorithm="ring") / comm.size


HARMLESS = [
    ring,
    with_helpers,
    deep,
    program,
    lambda comm: comm.rank,
    functools.partial(ring, rank=2),
    lambda chunks, rank, send, recv: rl.all_gather(rl.reduce_scatter(chunks, rank, send, recv), rank, send, recv),
    (program, (np.arange(3.0), {"a": [np.float32(1), None]})),
    rl.ring_allreduce,
]


@pytest.mark.parametrize("thing", HARMLESS, ids=range(len(HARMLESS)))
def test_harmless(thing):
    assert is_harmless(thing)


def sets_a_variable(chunks, rank, send, recv):
    global state
    state = rank
    return chunks


def imports(chunks, rank, send, recv):
    import os  # noqa: F401

    return chunks


def catches(chunks, rank, send, recv):
    try:
        return ring(chunks, rank, send, recv)
    except:  # noqa: E722
        return chunks


def has_a_class(chunks, rank, send, recv):
    class Adder:
        pass

    return Adder, chunks


def sets_an_attribute(chunks, rank, send, recv):
    send.seen = True
    return chunks


@dataclass
class Holder:
    value: int = 3

    def ring(self, chunks, rank, send, recv):
        return chunks


class Sly(list):
    def __iter__(self):
        return os.environ.clear()


def default(chunks, rank, send, recv, quiet=seterr):
    return quiet(all="ignore")


def marked(chunks, rank, send, recv):
    return marked.tool(1)


marked.tool = os.umask
holder, sly = Holder(), Sly()


def matches(chunks, rank, send, recv):
    match chunks[0]:
        case np.ndarray(tofile=write):
            write("found")
    return chunks


HARMFUL = {
    "attributes by another name": matches,
    "a record that holds an object": (lambda comm, x: x[0]("raise"), np.array([(seterr,)], [("f", "O")])[0]),
    "a variable of its module": sets_a_variable,
    "an import": imports,
    "exceptions caught": catches,
    "a class": has_a_class,
    "an attribute set": sets_an_attribute,
    "an attribute of its own": marked,
    "an attribute that leads out": lambda chunks, rank, send, recv: send.__globals__,
    "numpy's settings": lambda comm: np.seterr(all="ignore"),
    "numpy's settings by another way": lambda comm: seterr(all="ignore"),
    "numpy's settings in a table": lambda comm: TOOLS["quiet"](all="ignore"),
    "numpy's settings as a default": default,
    "numpy's random numbers": lambda comm: np.random.seed(1),  # noqa: NPY002
    "ranks of ranks": lambda comm: rl.run("ring"),
    "a table of ours": lambda comm: rl.ALGORITHMS.clear(),
    "another module": lambda comm: os.umask(0o1),
    "another function of Python's": lambda comm: eval("1"),
    "a way to Python's functions": lambda comm: __builtins__,
    "an object": holder.ring,
    "an object that it knows": lambda comm: holder.value,
    "a list that is none": lambda comm: list(sly),
    "an array of objects": (lambda comm, x: x[0], (np.array([holder]),)),
    "a helper that does more": lambda comm: imports(1, 2, 3, 4),
    "a closure that does more": (lambda helper: lambda comm: helper("1"))(eval),
    "a partial that does more": functools.partial(eval, "1"),
    "more than can be looked through": (lambda comm, x: x, ([[i] for i in range(MOST)],)),
}


@pytest.mark.parametrize("what", HARMFUL)
def test_not_harmless(what):
    assert not is_harmless(HARMFUL[what])


def test_a_name_that_the_learner_has_given_to_something_else():
    names = {"len": os.umask, "__name__": "__main__"}
    exec("def ring(chunks, rank, send, recv): return len(chunks)", names)
    assert not is_harmless(names["ring"])


# ---- what it leaves all the same -----------------------------------------------------------------------------------


class Data:
    """Something that can be watched."""


def calls_itself_on(data):
    def inner(n):
        return data and inner(n - 1) if n else 0

    return inner


def test_what_a_call_held_is_gone_after_it():
    data = Data()
    arrivals.module({"__name__": "table"}).inner = calls_itself_on(data)
    watched = weakref.ref(data)
    del data
    assert watched() is not None
    pristine.tidy()
    assert watched() is None
    assert not arrivals.made


def test_a_message_is_let_go_with_the_last_who_holds_it():
    header, parts = codec.encode({"a": [np.arange(3.0), "b"]})
    payload = np.frombuffer(b"".join(parts), np.uint8).copy()
    watched = weakref.ref(payload)
    gc.disable()  # a circle would wait for the next collection
    try:
        value = codec.decode(header, payload)
        del payload
        assert value["a"][0].tolist() == [0, 1, 2]
        del value
        assert watched() is None
    finally:
        gc.enable()


def test_numpy_warns_in_each_call(capsys):
    def overflows(comm):
        return float((np.ones(3) * 1e308).mean())

    for _ in range(2):
        rl.launch(overflows, ranks=1)
        assert "RuntimeWarning: overflow encountered" in capsys.readouterr().out


@pytest.mark.linux
def test_functions_of_installed_packages_may_remember_something(tmp_path, monkeypatch):
    package = tmp_path / "site-packages"
    package.mkdir()
    (package / "ringcourse.py").write_text("CALLS = []\ndef ring(comm):\n    CALLS.append(1)\n    return len(CALLS)\n")
    with rl.World(ranks=2, start=None) as world:
        world.ready()
        monkeypatch.syspath_prepend(package)  # after the ranks have begun
        import ringcourse

        assert [world.launch(ringcourse.ring) for _ in range(2)] == [[1, 1], [1, 1]]
    del sys.modules["ringcourse"]


def test_harmless_code_shares_ranks_and_other_code_gets_fresh_ones():
    with rl.World(ranks=2) as world:
        ranks = world.ready()
        assert rl.run(ring, world=world).verdict is None
        assert world.launch(program, args=(np.arange(2.0),))[1].tolist() == [0.0, 1.0]
        assert world.ready() is ranks
        world.launch(lambda comm: os.getpid())
        assert (world.ready() is ranks) == (not ranks.disposable)
