"""An error quotes a line from the file that the line is in, also when a helper in another file communicates."""

import functools
import importlib
import json
import linecache
import sys

import pytest

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.verdicts import BadInput, Deadlock, Mismatch, RankException, Stall

HELPERS = """\
def receive(recv, peer):
    peer = int(peer)
    return recv(peer)
def exchange(comm, x):
    peer = 1 - comm.rank
    return comm.recv(peer)
def send_first(comm, x):
    peer = 1 - comm.rank
    comm.Send(x, peer)
    comm.Recv(x, peer)
def synchronize(comm):
    "Line 13 is a collective in both files."
    comm.barrier()
def divide(comm):
    return 1 / 0
def spin(comm):
    while comm.rank == 0: pass
def door(p, k):
    return p / (k - k)
"""
MAIN = """\
def algorithm(chunks, rank, send, recv):
    innocent = 1
    innocent = 2
    helpers_elsewhere.receive(recv, 1 - rank)
def program(comm):
    innocent = 3
    helpers_elsewhere.exchange(comm, innocent)
def homework(send, recv, comm):
    innocent = send.copy()
    helpers_elsewhere.send_first(comm, innocent)
    recv[:] = send + innocent
def total(comm):
    return comm.allreduce(numpy.ones(4))
def disagree(comm):
    (total, helpers_elsewhere.synchronize)[comm.rank](comm)
def agree(comm):
    total(comm)
    helpers_elsewhere.synchronize(comm)
def wait_apart(comm):
    if comm.rank:
        comm.recv(0)
    helpers_elsewhere.exchange(comm, 0)
def import_late(comm):
    from late_helpers import exchange
    exchange(comm, 0)
class Callable:
    def __call__(self, chunks, rank, send, recv):
        helpers_elsewhere.receive(recv, 1 - rank)
def fail_in(comm, name):
    getattr(helpers_elsewhere, name)(comm)
def door(p, k):
    return helpers_elsewhere.door(p, k)
def wrong_tag(comm):
    comm.send(1, 1 - comm.rank, tag=5)
    helpers_elsewhere.exchange(comm, 0)
import helpers_elsewhere, numpy
"""
WIRES = ["pipe", "virtual", "shm", pytest.param("mpi", marks=[pytest.mark.slow, pytest.mark.posix])]


@pytest.fixture
def main(tmp_path, monkeypatch):
    (tmp_path / "helpers_elsewhere.py").write_text(HELPERS, encoding="utf-8")
    (tmp_path / "late_helpers.py").write_text(HELPERS, encoding="utf-8")
    (tmp_path / "main_file.py").write_text(MAIN, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    yield importlib.import_module("main_file")
    del sys.modules["main_file"], sys.modules["helpers_elsewhere"]


@pytest.fixture(params=WIRES)
def wire(request):
    if request.param == "mpi":
        pytest.importorskip("mpi4py")
    return request.param


def test_a_deadlock_quotes_the_call_that_waits(main, wire):
    with pytest.raises(Deadlock, match=r"line 4 in algorithm.*: helpers_elsewhere\.receive"):
        rl.run(main.algorithm, ranks=2, wire=wire)
    with pytest.raises(Deadlock, match=r"at line 6 of helpers_elsewhere\.py.*: return comm\.recv\(peer\)") as caught:
        rl.launch(main.program, 2, wire)
    line = caught.value.waits[0].line
    assert (line, line.file, line.function) == (6, main.helpers_elsewhere.__file__, "exchange")


def test_a_partial_or_an_object_is_quoted_like_a_function(main):
    for algorithm, line in ((functools.partial(main.algorithm), 4), (main.Callable(), 28)):
        with pytest.raises(Deadlock, match=rf"at line {line} .*: helpers_elsewhere\.receive"):
            rl.run(algorithm, ranks=2)


def test_a_file_that_only_the_ranks_import_is_quoted(main):
    with pytest.raises(Deadlock, match=r"at line 6 of late_helpers\.py.*: return comm\.recv\(peer\)"):
        rl.launch(main.import_late, 2)


def test_ranks_that_wait_in_different_files_are_each_quoted(main, wire):
    with pytest.raises(Deadlock) as caught:
        rl.launch(main.wait_apart, 2, wire)
    _, places, _, quotes = caught.value.lines
    assert places == "rank 0 at line 6 of helpers_elsewhere.py in round 0, rank 1 at line 21 of main_file.py in round 0"
    assert quotes == "line 6 of helpers_elsewhere.py: return comm.recv(peer); line 21 of main_file.py: comm.recv(0)"


def test_a_mismatch_tells_equal_line_numbers_apart(main, wire):
    with pytest.raises(Mismatch) as caught:
        rl.launch(main.disagree, 2, wire)
    *_, called, quotes = caught.value.lines
    assert called == "called by rank 0 at line 13 of main_file.py and by rank 1 at line 13 of helpers_elsewhere.py"
    assert quotes.split("; ") == [
        "line 13 of helpers_elsewhere.py: comm.barrier()",
        "line 13 of main_file.py: return comm.allreduce(numpy.ones(4))",
    ]


def test_a_receive_with_the_wrong_tag_is_quoted(main, wire):
    with pytest.raises(Mismatch, match=r"at line 6 of helpers_elsewhere\.py\nline 6: return comm\.recv\(peer\)"):
        rl.launch(main.wrong_tag, 2, wire)


def test_a_line_in_another_cell_is_named_by_its_function(monkeypatch):
    names = {"__name__": "__main__"}
    cells = ["def swap(comm):\n    comm.recv(1 - comm.rank)\n", "def program(comm):\n    swap(comm)\n"]
    for number, text in enumerate(cells):
        file = f"/tmp/ipykernel_1/{number}.py"
        monkeypatch.setitem(linecache.cache, file, (len(text), None, text.splitlines(True), file))
        exec(compile(text, file, "exec"), names)
    with pytest.raises(Deadlock, match=r"at line 2 in swap, round 0: comm\.recv\(1 - comm\.rank\)"):
        rl.launch(names["program"], 2)


def test_exceptions_and_stalls_name_the_other_file(main):
    with pytest.raises(RankException, match=r"in divide, line 15 of helpers_elsewhere\.py: return 1 / 0"):
        rl.launch(main.fail_in, 1, args=["divide"])
    with pytest.raises(Stall, match=r"it is at line 17 in spin of helpers_elsewhere\.py"):
        rl.launch(main.fail_in, 2, args=["spin"], timeout=0.5)
    assert "line 19 of helpers_elsewhere.py" in str(rl.exercises.star.check(main.door))


def test_a_trace_keeps_the_files_but_not_their_folders(main, wire, tmp_path):
    trace = rl.launch(main.agree, 2, wire).trace
    trace.save(tmp_path / "trace.json")
    trace.to_perfetto(tmp_path / "perfetto.json")
    loaded, expected = rl.load(tmp_path / "trace.json"), [(13, "main_file.py"), (13, "helpers_elsewhere.py")]
    assert [(one.line, one.line.file) for one in loaded.collectives] == expected
    assert all((event.line, event.line.file) == expected[event.call] for event in loaded.events)
    assert loaded.events == trace.events and loaded.to_dict() == trace.to_dict()
    exported = json.loads((tmp_path / "perfetto.json").read_text(encoding="utf-8"))["traceEvents"]
    places = {(one["args"]["line"], one["args"]["file"]) for one in exported if "line" in one.get("args", ())}
    assert places == set(expected)
    assert tmp_path.name not in (tmp_path / "trace.json").read_text(encoding="utf-8")


@pytest.mark.parametrize("damage", [{"sites": []}, {"sites": [[1, 2]] * 2}, {"event_sites": [[0], [0]]}])
def test_damaged_sites_are_refused(main, damage):
    data = rl.launch(main.agree, 2, "virtual").trace.to_dict()
    with pytest.raises(BadInput, match="site"):
        rl.Trace.from_dict(data | {"calls": data["calls"] | damage})


def test_a_verdict_names_the_other_file(main):
    verdict = rl.check(rl.interop.from_mpi4py(LearnerFunction.read(main.__file__, "homework")), ranks=2)
    assert verdict.lines[1] == "  line 9 of helpers_elsewhere.py: comm.Send(x, peer)"
