"""An exception on a rank is told as what it is, whatever its class does; and so is what else ends a program."""

import os
import subprocess
import sys

import numpy as np
import pytest

import ringlab as rl
from ringlab import verdicts
from ringlab.ranks.supervision import reports
from ringlab.ranks.worker.failures import describe_exception, describe_exit
from ringlab.wires import codec

WIRES = ("pipe", "virtual")


def told(error):
    """What is told of an exception that was raised."""
    try:
        raise error
    except BaseException as raised:
        return describe_exception(raised)


def verdict_of(message, rank=1):
    return reports.raised(rank, message, reports.Story(None), 0, waiting=(), seconds=0.5, ranks=4)


def without_text(self):
    raise ValueError("no text")


def odd_errors():
    """Name of a class and one of its errors; texts and attributes that are anything."""
    yield "Textless", type("Textless", (Exception,), {"__str__": without_text})()
    yield "Number", type("Number", (Exception,), {"__str__": lambda self: 5})()
    yield "Exits", type("Exits", (Exception,), {"__str__": lambda self: sys.exit(3)})()
    yield "Closed", type("Closed", (Exception,), {"__getattribute__": without_text})("locked")
    yield "Yes", type("Yes", (Exception,), {"__getattr__": lambda self, name: self})("to everything")
    ours = {"verdict": "DEADLOCK", "peer": object(), "waits": 3, "cycle": 4, "shut": 5, "detail": None, "done": 6}
    for name in ("RankFailed", "TagMismatch", "FrameError", "Deadlock", "NoResource", "NotPlain", "SystemExit"):
        yield name, type(name, (Exception,), ours)("mine")
    odd = type("Odd", (Exception,), {"__traceback__": 1, "__cause__": 2, "__context__": 3, "__notes__": 4})("odd")
    yield "Odd", odd
    for error in (KeyboardInterrupt(), StopIteration(3), GeneratorExit(), verdicts.Stall("mine"), KeyError("k")):
        yield type(error).__name__, error


@pytest.mark.parametrize("name", [name for name, _ in odd_errors()])
def test_every_exception_is_an_exception_with_the_name_of_its_class(name):
    message = told(dict(odd_errors())[name])
    verdict = verdict_of(codec.copied(message))
    assert type(verdict) is verdicts.RankException
    assert verdict.lines[0].startswith(f"rank 1 raised {name}")
    assert "in told, line" in verdict.lines[1]


def test_a_long_text_is_cut_and_told_harmlessly():
    message = told(ValueError("\n\nbad \ud800 \x1b[31mred\x00" + "x" * 50_000_000))
    assert sum(len(part) for part in [*codec.encode(message)[1], codec.encode(message)[0]]) < 10_000
    first = verdict_of(message).lines[0]
    assert first.startswith(r"rank 1 raised ValueError: bad \ud800 \x1b[31mred\x00xxx")
    assert first.endswith("xxx ...")
    assert len(first) < 250


def deeper(n):
    return deeper(n + 1)


def test_a_recursion_is_told_in_a_few_lines():
    with pytest.raises(RecursionError) as caught:
        deeper(0)
    message = describe_exception(caught.value)
    assert len(message["traceback"]) == 15
    assert message["where"] == "deeper"


def test_groups_notes_and_causes_are_told_in_full():
    inner = ExceptionGroup("inner", [KeyError("k")])
    error = ExceptionGroup("two", [ValueError("one"), inner])
    error.add_note("look here")
    error.__cause__ = OSError("disk")
    text = verdict_of(told(error)).full()
    order = ["two (2 sub-exceptions)", "look here", "  ValueError: one", "  ExceptionGroup: inner", "    KeyError: 'k'"]
    places = [text.index(f"{words}") for words in [*order, "after OSError: disk"]]
    assert places == sorted(places)


def test_causes_that_go_round_in_a_circle_end():
    one, other = ValueError("one"), ValueError("other")
    one.__cause__, other.__cause__ = other, one
    assert told(one)["others"] == ["after ValueError: other", "after ValueError: one"]


def test_the_learners_line_is_told_and_not_that_of_a_library():
    def parses(comm):
        import json

        return json.loads("{")

    with pytest.raises(verdicts.RankException, match=r'line \d+: return json.loads\("{"\)'):
        rl.launch(parses, ranks=1)


@pytest.mark.parametrize(
    ("left", "code", "words"),
    [
        (SystemExit(), 0, "exited with code 0"),
        (SystemExit(True), 1, "exited with code 1"),
        (SystemExit(-1), 255, "exited with code 255"),
        (SystemExit("give me more data\nplease"), 1, "exited with sys.exit: give me more data"),
        (SystemExit(("a", 1)), 1, "exited with sys.exit: ('a', 1)"),
    ],
)
def test_sys_exit_keeps_its_code_or_its_text(left, code, words):
    message = describe_exit(left)
    assert message["code"] == code
    verdict = verdict_of(message)
    assert type(verdict) is verdicts.RankExited
    assert verdict.lines[0] == f"rank 1 {words}"


def test_sys_exit_on_a_virtual_rank_keeps_its_text():
    def leaves(comm):
        if comm.rank == 2:
            sys.exit("give me more data")
        comm.barrier()

    with pytest.raises(verdicts.RankExited, match=r"^rank 2 exited with sys\.exit: give me more data"):
        rl.launch(leaves, ranks=4, wire="virtual")


def asks(comm):
    return input("go on? ")


def stops(comm):
    breakpoint()
    return comm.rank


@pytest.mark.parametrize("wire", WIRES)
@pytest.mark.parametrize(("program", "instead"), [(asks, "call input() before"), (stops, "use print() instead")])
def test_a_rank_has_no_keyboard(program, instead, wire):
    with pytest.raises(verdicts.RankException, match=r"^rank 0 .*, but a rank has no keyboard") as caught:
        rl.launch(program, ranks=1, wire=wire)
    _, place, advice, _ = caught.value.lines
    assert f"line {program.__code__.co_firstlineno + 1}:" in place and advice.startswith(instead)


def waits(comm):
    async def later():
        return comm.rank

    return later()


def yields(comm):
    return (rank for rank in range(comm.size))


def gives_comm(comm):
    return {"comm": [comm]}


@pytest.mark.parametrize("wire", WIRES)
@pytest.mark.parametrize(
    ("program", "what", "way"),
    [
        (waits, "a coroutine", "write `def`, not `async def`"),
        (yields, "a generator", "make a list of it"),
        (gives_comm, "a Comm", "use None, numbers, text, bytes, arrays"),
    ],
)
def test_what_a_program_may_not_return_is_told(program, what, way, wire):
    with pytest.raises(verdicts.RankException) as caught:
        rl.launch(program, ranks=1, wire=wire)
    assert caught.value.lines[0] == f"rank 0 returned an unsupported value: {what} cannot be sent between processes"
    assert caught.value.lines[1].startswith(way)


def interrupts(comm):
    if comm.rank == 1:
        raise KeyboardInterrupt("by hand")
    return comm.recv(1)


@pytest.mark.parametrize("wire", WIRES)
def test_a_keyboard_interrupt_that_a_program_raises_is_its_own(wire):
    with pytest.raises(verdicts.RankException, match=r"^rank 1 raised KeyboardInterrupt: by hand"):
        rl.launch(interrupts, ranks=2, wire=wire)


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["pipe", "shm", "virtual"])
@pytest.mark.parametrize(
    ("peer", "words"),
    [(1.0, r"rank 1\.0: ranks are whole numbers"), ("1", "rank '1': ranks are whole"), (2, "rank 2: ranks are 0 to 1")],
)
def test_a_rank_that_is_not_there_is_told_on_every_wire(peer, words, wire):
    def sends(comm):
        comm.send(3, peer)

    def receives(comm):
        comm.recv(peer)

    for program, does in ((sends, "sends to"), (receives, "receives from")):
        with pytest.raises(verdicts.RankException, match=f"rank 0 {does} {words}"):
            rl.launch(program, ranks=2, wire=wire)


@pytest.mark.parametrize("wire", WIRES)
def test_an_error_of_ours_on_a_rank_keeps_what_to_do(wire):
    def nests(comm):
        if comm.rank == 1:
            rl.World(ranks=2)

    with pytest.raises(verdicts.RankException) as caught:
        rl.launch(nests, ranks=2, wire=wire)
    assert caught.value.lines[0] == "rank 1 raised BadInput: ranks cannot start ranks"
    assert caught.value.lines[2] == "use comm.allreduce here, and rl.run in the notebook"

    def advises_twice(comm):
        if comm.rank == 1:
            raise verdicts.BadInput("it is wrong", "do this", "or that")

    with pytest.raises(verdicts.RankException) as caught:
        rl.launch(advises_twice, ranks=2, wire=wire)
    assert list(caught.value.lines[2:4]) == ["do this", "or that"]


def test_a_text_of_several_lines_keeps_its_numbers():
    def compares(comm):
        np.testing.assert_allclose([1.0, 2.0, 3.0 + comm.rank], [1.0, 2.0, 7.0])

    with pytest.raises(verdicts.RankException) as caught:
        rl.launch(compares, ranks=1)
    first, _, values, more = str(caught.value).splitlines()
    assert values == "where comm.rank = 0"
    assert first == "rank 0 raised AssertionError: Not equal to tolerance rtol=1e-07, atol=0"
    assert more.startswith("Mismatched elements: 1 / 3 (33.3%); ")
    assert "array([1., 2., 7.])" in caught.value.full()


@pytest.mark.slow
def test_a_package_of_another_site_is_not_taken_for_the_learners_code(tmp_path):
    (site := tmp_path / "site-packages").mkdir()
    (site / "installed.py").write_text("def inverse(inner):\n    return 1 / inner\n")
    (tmp_path / "main.py").write_text(
        "import installed, ringlab\n"
        "if __name__ == '__main__':\n    ringlab.launch(lambda comm: installed.inverse(comm.rank), 1)\n"
    )
    environment = os.environ | {"PYTHONPATH": str(site)}
    done = subprocess.run([sys.executable, tmp_path / "main.py"], env=environment, capture_output=True, check=False)
    assert b"where comm.rank = 0" in done.stderr and b"inner = 0" not in done.stderr
