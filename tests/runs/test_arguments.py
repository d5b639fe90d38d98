"""What callers ask for is checked before a rank starts, and the message says what is wrong and what to do."""

import copy
import functools
import pickle
from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.classroom.lab import doctor
from ringlab.utils import machine, shadowed_modules, validate
from ringlab.verdicts import BadInput, NoResource, RankException, RankKilled


async def _waits(chunks, rank, send, recv):
    return chunks


def _yields(chunks, rank, send, recv):
    yield chunks


class _Gives:
    async def __call__(self, chunks, rank, send, recv):
        return chunks


@pytest.mark.parametrize(
    ("function", "says"),
    [
        (_waits, "_waits is an async function: ranks run plain functions"),
        (_yields, "_yields is a generator function: ranks run plain functions"),
        (functools.partial(_yields, 1), "_yields is a generator function"),
        (_Gives(), "_Gives is an async function"),
        (dict, "algorithm is the class dict, not a function"),
        (
            lambda chunks, rank: chunks,
            r"<lambda> takes \(chunks, rank\); it is called with \(chunks, rank, send, recv\)",
        ),
    ],
)
def test_what_is_no_plain_function_says_what_it_is(function, says):
    with pytest.raises(BadInput, match=f"^{says}"):
        rl.run(function)


def test_a_program_that_does_not_take_its_arguments_says_so():
    with pytest.raises(BadInput, match=r"^<lambda> takes \(comm\); it is called with comm and 2 arguments"):
        rl.launch(lambda comm: 1, args=(1, 2))
    with pytest.raises(BadInput, match=r"^args=5 is not a list"):
        rl.launch(lambda comm, x: x, args=5)


def test_inputs_that_contradict_what_is_asked_for():
    inputs = [np.arange(4.0) + rank for rank in range(3)]
    with pytest.raises(BadInput, match=r"^inputs are 3 arrays, and ranks=5"):
        rl.run("ring", inputs, ranks=5, wire="virtual")
    with pytest.raises(BadInput, match=r"^inputs are 1 array, and ranks=5"):
        rl.run("ring", inputs[:1], ranks=5, wire="virtual")
    with pytest.raises(BadInput, match=r"^inputs have 4 elements each, and size=7"):
        rl.run("ring", inputs, size=7, wire="virtual")
    assert rl.run("ring", inputs, ranks=3, size=4, wire="virtual").outputs[1].tolist() == [3, 6, 9, 12]


def test_a_world_is_asked_for_no_more_ranks_than_it_has():
    with rl.World(2) as world:
        with pytest.raises(BadInput, match=r"^3 ranks are asked for, and this world has 2"):
            world.launch(lambda comm: comm.rank, ranks=3)
        assert world.run("ring", [np.full(2, 5.0)]).outputs[0].tolist() == [5, 5], "fewer are fine"
    with pytest.raises(BadInput, match=r"^world='big' is not a World"):
        rl.run("ring", world="big")


def test_memory_that_nobody_has_is_not_asked_for():
    with pytest.raises(NoResource, match=r"^4 inputs of 1000000000000 numbers need 32,000.0 GB of memory"):
        rl.run("ring", size=10**12)
    with pytest.raises(NoResource, match=r"^1000000000000 random numbers need"):
        rl.numerics.uniforms(0, (10**6, 10**6))


def test_a_run_needs_several_times_the_memory_of_its_inputs(monkeypatch):
    monkeypatch.setattr(machine, "free_memory", lambda: 10**9)
    inputs = [np.broadcast_to(np.float64(rank), 40_000_000) for rank in range(4)]
    with pytest.raises(NoResource, match=r"^4 ranks with 320 MB each need 5.1 GB of memory, 1.0 GB are free"):
        rl.run("ring", inputs)


@pytest.mark.parametrize("door", [rl.run, rl.launch, rl.check])
def test_a_misspelt_argument_hears_which_was_meant(door):
    with pytest.raises(BadInput, match=r"has no argument 'rank'\ndo you mean ranks=\?\nits arguments are"):
        door(rl.ring_allreduce, rank=2)


def test_an_argument_like_no_other_hears_what_there_is():
    with pytest.raises(
        BadInput, match=r"^show has no argument 'xyz'\nits arguments are run_or_trace, ask, times, beside"
    ):
        rl.show(None, xyz=1)


@pytest.mark.parametrize("timeout", [0, -1, np.nan, np.inf, True, "5", None, 10**7])
def test_a_timeout_is_a_number_of_seconds_that_ends(timeout):
    with pytest.raises(BadInput, match=r"^timeout=.* is not a valid time\nuse seconds"):
        rl.run("ring", timeout=timeout)


# ---- faults --------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_a_fault_that_could_never_strike_is_refused(wire):
    with pytest.raises(BadInput, match=r"^crash\(rank=9, .* would never strike\nthis run has ranks 0 to 3"):
        rl.run("ring", wire=wire, wraps=[rl.faults.crash(9, 0)])
    with pytest.raises(
        BadInput, match=r"^delay\(rank=1, .* would never strike\nin this run rank 1 acts in rounds 0 to 5"
    ):
        rl.run("ring", wire=wire, wraps=[rl.faults.delay(1, 6, 0)])
    assert rl.run("ring", wire=wire, wraps=[rl.faults.delay(1, 5, 0)]).verdict is None


def test_a_fault_that_waits_for_a_send_never_strikes_who_only_receives():
    with pytest.raises(BadInput, match="would never strike"):
        rl.run("tree", ranks=2, wire="virtual", wraps=[rl.faults.delay(0, 1, 0).at("recv")])


def test_a_fault_that_waited_in_vain_is_told_in_the_line_of_the_run():
    def looks_at_the_data(chunks, rank, send, recv):
        if chunks[0][0] not in (1, 10):  # as on marks, which are no data
            raise ValueError("no marks, please")
        return rl.ring_allreduce(chunks, rank, send, recv)

    run = rl.run(looks_at_the_data, ranks=2, wraps=[rl.faults.delay(1, 50, 0)])
    assert "(delay(rank=1, round=50, seconds=0) never struck)" in repr(run)


def test_one_fault_needs_no_list():
    with pytest.raises(RankKilled, match="rank 1 was killed"):
        rl.run("ring", ranks=2, wire="virtual", wraps=rl.faults.crash(1, 0))


# ---- what is kept --------------------------------------------------------------------------------------------------


def test_exact_times_survive_a_file(tmp_path):
    network = rl.Network(Fraction(1, 3), Fraction(1, 7))
    trace = rl.run("ring", ranks=3, size=4, wire="virtual", network=network).trace
    trace.save(tmp_path / "exact.json")
    back = rl.load(tmp_path / "exact.json")
    assert back.events == trace.events
    assert max(event.end for event in back.events) == 4 * Fraction(1, 3) + 4 * Fraction(16, 7)
    assert repr(rl.timeline(back)) == repr(rl.timeline(trace))


def test_a_trace_says_which_numbers_it_has():
    trace = rl.run("ring", ranks=3, wire="virtual").trace
    for question, says in (
        (lambda: trace.order(0, 3), "rank 3 is not in this run\nranks are 0 to 2"),
        (lambda: trace.state(4), "round 4 is not in this run\nrounds are -1 to 3"),
        (lambda: trace.table(round=1.5), "round 1.5 is not in this run\nrounds are -1 to 3"),
        (lambda: trace.by_rank(-1), "rank -1 is not in this run\nranks are 0 to 2"),
    ):
        with pytest.raises(BadInput) as refused:
            question()
        assert str(refused.value) == says


@pytest.mark.parametrize(
    ("field", "value", "says"),
    [
        ("ranks", "x", "its ranks are 'x'"),
        ("ranks", 3, "it needs the events of 3 ranks"),
        ("rounds", None, "its rounds are None"),
        ("values", [[1], ["a"]], "its values are not numeric"),
        ("source", [[1]], "its source has no lines"),
        ("failure", {"rank": 7}, "its failure names rank 7"),
        ("programs", [[], [[[1, "send", 5, [0], None, 8, 0, 1, 0, 1], []]]], "rank 1 has the event"),
        ("programs", [[], [[[1, "send", 0, [9], None, 8, 0, 1, 0, 1], []]]], "it has no chunk 9"),
        ("programs", [[], [[[1, "send", 0, [0], None, 8, 0, 1, "1/0", 1], []]]], "'1/0' is not a valid time"),
        ("programs", [[], [[[1, "send", 0, [0], None, 8, 0, 1, 0, float("inf")], []]]], "inf is not a valid time"),
        ("programs", [[], [[[1, "send", 0, [0], None, 8, 0, 1, 2, 1], []]]], "rank 1 has an event that ends before it"),
    ],
)
def test_a_foreign_trace_names_what_is_wrong_with_it(field, value, says):
    data = rl.run("ring", ranks=2, wire="virtual").trace.to_dict()
    with pytest.raises(BadInput, match=f"^this is not a valid trace: {says}"):
        type(rl.run("ring", ranks=2, wire="virtual").trace).from_dict({**data, field: value})


def test_a_trace_whose_ranks_received_what_nobody_sent_is_none(tmp_path):
    trace = rl.run("ring", ranks=3, wire="virtual").trace
    trace.save(tmp_path / "ring.json")
    assert rl.load(tmp_path / "ring.json").events == trace.events
    lost, other = trace.to_dict(), trace.to_dict()
    del lost["programs"][0][0]  # its first send
    other["programs"][0][0][0][5] += 8  # bytes
    for data, says in (
        (lost, "rank 1 received 4 messages from rank 0, of 3"),
        (other, "rank 1 received other messages"),
    ):
        with pytest.raises(BadInput, match=f"^this is not a valid trace: {says}"):
            type(trace).from_dict(data)


def test_the_trace_of_a_run_that_failed_can_be_saved(tmp_path):
    def leaves(chunks, rank, send, recv):
        if rank == 1:
            recv(0)
            raise ValueError("enough")
        return rl.ring_allreduce(chunks, rank, send, recv)

    with pytest.raises(RankException) as caught:
        rl.run(leaves, ranks=3)
    caught.value.trace.save(tmp_path / "failed.json")
    assert rl.load(tmp_path / "failed.json").failure["rank"] == 1


def test_files_that_cannot_be_read_or_written_say_why(tmp_path):
    trace = rl.run("ring", ranks=2, wire="virtual").trace
    with pytest.raises(BadInput, match="cannot be written: No such file or directory"):
        trace.save(tmp_path / "nowhere" / "ring.json")
    with pytest.raises(BadInput, match=r"cannot be read: (Is a directory|Permission denied)"):
        rl.load(tmp_path)
    with pytest.raises(BadInput, match=r"^path=0 is not a file path"):
        rl.load(0)
    (tmp_path / "picture").write_bytes(b"\x89PNG\xff\xfe")
    with pytest.raises(BadInput, match="picture is not a valid trace"):
        rl.load(tmp_path / "picture")


def test_a_run_can_be_copied_and_pickled():
    run = rl.run("ring", ranks=2, wire="virtual")
    for twin in (copy.deepcopy(run), pickle.loads(pickle.dumps(run))):
        assert repr(twin) == repr(run)
        assert twin.trace.events == run.trace.events


# ---- files of learners ---------------------------------------------------------------------------------------------

RING = "def ring(chunks, rank, send, recv):\n    return chunks\n"


@pytest.mark.parametrize("data", [b"\xef\xbb\xbf" + RING.encode(), b"# coding: latin-1\n# caf\xe9\n" + RING.encode()])
def test_a_file_is_read_in_the_encoding_it_declares(tmp_path, data):
    path = tmp_path / "mine.py"
    path.write_bytes(data)
    assert LearnerFunction.read(str(path), "ring")(7, 0, None, None) == 7


@pytest.mark.parametrize(
    ("data", "says"),
    [
        (RING.encode("utf-16"), "is not valid text in the encoding it declares"),
        (b"# coding: klingon\n", "is not valid text in the encoding it declares"),
        (RING.encode() + b"\0", "null bytes"),
        (b"def ring(:\n", "line 1: invalid syntax"),
        (b"return 5\n", "line 1: 'return' outside function"),
        (b"async " + RING.encode(), "ring is an async function"),
        (b"(" * 5000, r"\("),
    ],
)
def test_a_file_that_is_no_python_says_why_in_a_sentence(tmp_path, data, says):
    path = tmp_path / "mine.py"
    path.write_bytes(data)
    with pytest.raises(BadInput, match=says):
        LearnerFunction.read(str(path), "ring")


def test_a_file_named_like_a_module_of_pythons_own_is_told(tmp_path):
    assert shadowed_modules.sentence([str(tmp_path)]) == ()
    (tmp_path / "random.py").write_text("", encoding="utf-8")
    (tmp_path / "my_ring.py").write_text("", encoding="utf-8")
    found = doctor.names([str(tmp_path)])
    assert (found.level, found.todo) == ("bad", "rename random.py, and restart the kernel")
    assert found.says == f"your file {tmp_path / 'random.py'} hides Python's own module 'random'"


def test_a_value_is_shown_in_one_short_line():
    class Broken:
        def __repr__(self):
            raise ValueError("no")

    assert validate.shown(np.zeros((3, 3))) == "array([[0., 0., 0.], [0., 0., 0.], [0., 0., 0.]])"
    assert len(validate.shown("x" * 1000)) == 80
    assert validate.shown(Broken()) == "<Broken>"


@pytest.mark.parametrize("answer", [None, 5, "x", int, len, lambda: 1, lambda *a: object(), lambda *a: 1 / 0])
def test_an_exercise_has_an_outcome_for_whatever_it_gets(answer):
    for exercise in ("star", "bytes", "cost"):
        outcome = getattr(rl.exercises, exercise).check(answer)
        assert not outcome
        assert repr(outcome).startswith(("not right yet", "not written yet", "P = 1"))


def test_a_world_decides_what_its_caller_left_open():
    with rl.World(ranks=2, wire="shm") as world:
        run = rl.run("ring", world=world)
        assert (run.ranks, run.wire) == (2, "shm")
        assert rl.launch(lambda comm: comm.size + comm.rank, world=world) == [2, 3]
        assert rl.run("ring", wire="virtual", world=world).ranks == 2
        for rank in (7, -1, "a", None):
            with pytest.raises(BadInput, match=f"^rank={rank!r} is"):
                world.kill(rank)


@pytest.mark.parametrize("call", [lambda **o: rl.run("ring", **o), lambda **o: rl.launch(lambda comm: 1, **o)])
def test_a_class_is_no_world(call):
    with pytest.raises(
        BadInput, match=r"^world=<class 'ringlab.programs.world.World'> is not a World\nmake one: rl.World"
    ):
        call(world=rl.World)


def test_arguments_that_go_by_name_only_are_told():
    def ring(*, chunks, rank, send, recv):
        return chunks

    with pytest.raises(BadInput) as caught:
        rl.run(ring)
    assert str(caught.value) == (
        "ring takes chunks, rank, send and recv by name only; it is called with (chunks, rank, send, recv)\n"
        "remove the * from its first line"
    )


def test_a_wall_says_up_to_how_many_ranks_it_is_known_whose_chunks_travel():
    with pytest.raises(BadInput, match="up to 64 ranks"):
        rl.wall(rl.run("ring", ranks=100, size=100, wire="virtual"))
