"""An MPI job on two hosts with clocks of their own, over a cable whose alpha and beta are set."""

import os
import threading

import pytest
from cables import NAMES, TwoHosts

import ringlab as rl
from ringlab.backends.mpi import mpiexec
from ringlab.verdicts import BadFrame, BadInput
from ringlab.wires.record import EVENTS

pytestmark = pytest.mark.slow
DELAY, RATE = 0.03, 5e5  # seconds, bytes per second


@pytest.fixture(scope="module")
def hosts(tmp_path_factory):
    path = mpiexec.find("mpich")
    if path is None and os.environ.get("CI"):
        pytest.fail("MPICH is not installed, and CI promises it")
    if path is None:
        pytest.skip("MPICH is not installed")
    two = TwoHosts(path, DELAY, RATE)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(mpiexec.OWN, two.launcher)
        patch.setenv("UCX_TLS", "tcp,self")  # or MPICH finds out that it is one machine, and takes its memory
        patch.setenv("UCX_NET_DEVICES", "cable,lo")
        patch.setenv("RINGLAB_MPI_FOLDER", str(tmp_path_factory.mktemp("shared")))
        yield two
        rl.close()
    two.close()


def test_a_message_ends_after_it_began_though_the_clocks_are_hours_apart(hosts, tmp_path):
    run = rl.run("ring", wire="mpi", hosts=[f"{name}:2" for name in NAMES])
    assert run.verdict is None
    sends = {}
    for event in run.trace.events:
        if event.kind == "send":
            sends.setdefault((event.rank, event.peer), []).append(event.start)
    for event in run.trace.events:
        if event.kind == "recv":
            began = sends[event.peer, event.rank].pop(0)
            assert event.end > began - run.trace.clock_error, event
            assert event.end < began + 60
    with pytest.raises(BadInput, match="network= needs one clock, and these ranks are on several hosts"):
        rl.run("ring", wire="mpi", hosts=[f"{name}:2" for name in NAMES], network="400G")
    assert 0 < run.trace.clock_error < 60  # far less than the clocks are apart
    run.trace.save(tmp_path / "trace.json")
    assert rl.load(tmp_path / "trace.json").clock_error == run.trace.clock_error
    assert "real time of several hosts, right to" in repr(rl.timeline(run))


def test_measured_messages_pay_the_delay_and_the_rate_of_the_cable(hosts):
    """Load adds to a time without limit, so only the lower bound is certain. Other tests fit known times."""
    found = rl.measure("mpi", ranks=2, seconds=0, largest=64_000, hosts=list(NAMES), progress=False)
    messages = [point for point in found.points if point.what == "message"]
    assert max(point.nbytes for point in messages) / RATE > DELAY
    for point in messages:
        assert point.seconds >= DELAY + point.nbytes / RATE


def test_a_cut_cable_in_the_middle_of_a_ring_is_a_verdict(hosts):
    def program(comm):
        while True:
            comm.allreduce(comm.rank)

    with rl.World(2, "mpi", hosts=list(NAMES)) as world:
        crew = world.ready(2)

        def cut():
            while not crew.blocks[0].state[EVENTS] > 20:
                threading.Event().wait(0.01)
            hosts.cut()

        cutter = threading.Thread(target=cut, daemon=True)
        cutter.start()
        with pytest.raises(BadFrame, match=r"a message from rank \d to rank \d never came, or not all of it"):
            world.launch(program, timeout=3)
        cutter.join()
