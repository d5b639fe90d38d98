"""Backends: a transport from outside the package, written as docs/extending.md says, and how they are loaded."""

import os
import re
import sys
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput, Deadlock, RankExited, RankKilled

GUIDE = (Path(__file__).parents[2] / "docs" / "extending.md").read_text(encoding="utf-8")
EXAMPLE = re.search(r"## Add a wire\n.*?```python\n(.*?)```", GUIDE, re.DOTALL)[1]
# The optional parts, from the guide's table.
MORE = """
import numpy as np
from filewire import Files, FileWire
from ringlab import BadInput
from ringlab.wires.transfer import BORROW, LEND


class Unavailable(Files):
    def check(self):
        raise BadInput("this machine has no such network")


class CountingWire(FileWire):
    blocked, lent = 0, ()

    def block(self, dst, on_full):
        assert self.tamper is None
        self.blocked += 1

    def use(self, transfer, arrays=()):
        self.lent += ((bool(transfer & LEND), bool(transfer & BORROW)),)


class Counting(Files):
    def open(self, rank, size, descriptors, about, listen):
        return CountingWire(rank, about)


class BlockingCounting(Counting):
    blocking = True


class Blocking(Files):
    blocking = True


class Mapped(Files):
    in_place = True

    def stage(self, shared, buffers):
        paths = [f"{shared.path}/buffer-{rank}.npy" for rank in range(len(buffers))]
        for path, buffer in zip(paths, buffers):
            np.save(path, buffer)
        return paths

    def buffer(self, wire, staged, ranks):
        return np.asarray(np.load(staged, mmap_mode="r+"))

    def collect(self, shared, rank, like):
        return np.load(f"{shared.path}/buffer-{rank}.npy")
"""
FILES = "filewire:Files"


@pytest.fixture(scope="module", autouse=True)
def outside_the_package(tmp_path_factory):
    folder = tmp_path_factory.mktemp("transport")
    (folder / "filewire.py").write_text(EXAMPLE, encoding="utf-8")
    (folder / "mappedwire.py").write_text(MORE, encoding="utf-8")
    rl.run("ring")  # ranks that are already running have never heard of this folder
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(folder)
        yield
        rl.close()
    for name in ("filewire", "mappedwire"):
        sys.modules.pop(name, None)


def untimed(run):
    return run.trace.table(round=1), run.trace.state(3), run.sent, run.messages


@pytest.mark.parametrize("wire", [FILES, pytest.param("mappedwire:Mapped", marks=pytest.mark.posix)])
def test_a_toy_transport_gives_the_same_bits_and_trace_as_the_default(wire):
    inputs = list(np.random.default_rng(1).normal(size=(3, 1001)).astype(np.float32))
    toy, usual = rl.run("ring", inputs, wire=wire), rl.run("ring", inputs)
    assert toy.verdict is None and f"over {wire}:" in str(toy)
    assert [output.tobytes() for output in toy.outputs] == [output.tobytes() for output in usual.outputs]
    assert untimed(toy) == untimed(usual)


def test_a_program_runs_on_it():
    def program(comm):
        comm.send({"from": comm.rank}, (comm.rank + 1) % comm.size, tag=7)
        got = comm.recv((comm.rank - 1) % comm.size, tag=7)
        return got["from"], comm.allreduce(np.array([comm.rank]), algorithm="auto").item()

    assert rl.launch(program, 3, FILES) == [(2, 3), (0, 3), (1, 3)]


def test_the_optional_members_of_a_wire_are_called_and_have_defaults():
    def program(comm):
        comm.allreduce(np.ones(2))
        return comm._endpoint._wire.blocked, comm._endpoint._wire.lent[:2]

    assert rl.launch(program, 2, "mappedwire:Counting")[0] == (0, ((True, True), (False, False)))
    assert rl.launch(program, 2, "mappedwire:BlockingCounting")[0] == (2, ())
    assert rl.run("ring", ranks=2, wire="mappedwire:Blocking").verdict is None


def test_failures_on_it_are_reported_and_leave_nothing_behind():
    def receives_first(chunks, rank, send, recv):
        recv((rank - 1) % len(chunks))

    folders = set()
    with rl.World(3, FILES) as world:
        folders.add(world.ready().connect(FILES).path)
        with pytest.raises(Deadlock) as deadlock:
            world.run(receives_first)
        with pytest.raises((RankKilled, RankExited)) as death:
            world.run("ring", wraps=[rl.faults.crash(1, 2)])
        assert world.run("ring").verdict is None
        folders.add(world.ready().connect(FILES).path)
    assert set(deadlock.value.cycle) == {(0, 2), (1, 0), (2, 1)}
    assert (death.value.rank, death.value.round) == (1, 2)
    assert len(folders) == 2 and not any(map(os.path.exists, folders))


@pytest.mark.slow
def test_the_checker_and_spawned_ranks_use_it():
    assert rl.check(rl.ring_allreduce, ranks=[2], wire=FILES)
    with rl.World(2, FILES, start="spawn") as world:
        assert world.run("ring").outputs[1].tolist() == [11] * 8


@pytest.mark.parametrize(
    ("wire", "says"),
    [
        ("pipes", "is not known"),
        ("no_such_module:Files", "cannot be loaded: No module named 'no_such_module'"),
        ("filewire:FileWire", "filewire has no Backend named FileWire"),
        ("filewire:Missing", "filewire has no Backend named Missing"),
        ("__main__:Files", "a module that can be imported"),
        ("mappedwire:Unavailable", "this machine has no such network"),
        (":", "is not known"),
        (".filewire:Files", "is not known"),
    ],
)
def test_a_name_that_is_no_backend_is_refused(wire, says):
    with pytest.raises(BadInput, match=says):
        rl.run("ring", wire=wire)


@pytest.mark.linux
def test_links_are_made_on_demand_and_in_advance_for_the_next_group():
    with rl.World(2) as world:
        world.run("ring")
        assert set(world.ready()._shared) == {"pipe"}
        assert world.run("ring", wire="shm").verdict is world.run("ring", wire="pipe-blocking").verdict is None
        world.replace()
        assert set(world.ready()._shared) == {"pipe", "shm"}
