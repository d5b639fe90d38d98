"""A check that runs out of time says so, and names the timeout with which slow code passes."""

import importlib
import sys
import textwrap
import threading

import numpy as np
import pytest
from buffer_orders import LIBRARIES, adapted
from ring_variants import HEADS
from sweeps import each_once, weekly

import ringlab as rl
from ringlab.classroom.checker.failing_case import _job
from ringlab.classroom.feedback.rerun import repeat
from ringlab.classroom.feedback.waits import explain_wait
from ringlab.classroom.file_loader.student_file import LearnerFunction

pytestmark = pytest.mark.slow

TIMEOUT = 0.5
FOR = "for step in range(2 * size - 2):"
WHILE = "while step < 2 * size - 2:"
PLAIN = "def ring(chunks, rank, send, recv):\n    size = len(chunks)\n"
SPLIT = "    result[:] = data\n    chunks = split(result, size)\n"
LOOP = """\
    left, right, step = (rank - 1) % size, (rank + 1) % size, 0
    {loop}
        {first}
        out, into = chunks[(rank - step) % size], chunks[(rank - step - 1) % size]
{exchange}
        into[:] = got + (into if step < size - 1 else 0)
        step += 1
"""
EXCHANGES = {
    "plain": "send(out, right)\ngot = recv(left)",
    "torch": "got = blank(into)\njob = isend(out, right)\ndist.recv(got, left)\njob.wait()",
    # This rank waits in the header of a `while` loop that does end.
    "mpi4py": "got = blank(into)\njob = comm.Irecv(got, left)\ncomm.Send(out, right)\nwhile not job.Test(): pass",
}
EVERY_ROUND = "time.sleep(4 / size / (2 * size - 2))"  # 4 s for all ranks in turn
ONE_PAUSE = "if (rank, step) == (1, 3): time.sleep(2)"
ON_LONG_INPUTS = "if (rank, step) == (1, 3) and len(chunks[0]) > 1000: time.sleep(2)"
EVERY_LIBRARY = ["plain", *LIBRARIES]


def source_of(first, library="plain", loop=FOR):
    """Return a correct ring, each of whose rounds begins with the statement `first`."""
    body = LOOP.format(loop=loop, first=first, exchange=textwrap.indent(EXCHANGES[library], " " * 8))
    if library == "plain":
        return f"import time\n{PLAIN}{body}    return chunks\n"
    return f"import time\n{HEADS[library]}{SPLIT}{body}"


def ring_with(folder, first, library="plain", loop=FOR):
    source = source_of(first, library, loop)
    if library == "plain":
        (folder / "answer.py").write_text(source)
        return LearnerFunction.read(str(folder / "answer.py"), "ring")
    ring = adapted(folder, source, library)
    ring.startup_seconds = 0.0  # PyTorch's allowance would add 45 s to each deadline
    return ring


def hints_of(verdict):
    return verdict.to_dict()["hints"]


@pytest.mark.parametrize("library", ["plain", *map(weekly, LIBRARIES)])
def test_a_slow_ring_is_told_its_deadline_and_passes_with_a_larger_timeout(tmp_path, library):
    ring = ring_with(tmp_path, EVERY_ROUND, library)
    verdict = rl.check(ring, ranks=6, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", None)
    assert f"within {3 * TIMEOUT:g} s" in verdict.lines[0]
    assert "timed out" in hints_of(verdict)[1]
    assert "timeout=" in hints_of(verdict)[-1] and "--timeout" in hints_of(verdict)[-1]
    assert rl.check(ring, ranks=6, timeout=30, confirm=False)


@pytest.mark.parametrize("pause", [weekly(ONE_PAUSE), ON_LONG_INPUTS], ids=["always", "long inputs"])
def test_a_rank_that_pauses_passes_with_a_larger_timeout(tmp_path, pause):
    ring = ring_with(tmp_path, pause)
    verdict = rl.check(ring, ranks=3, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", 1)
    assert "timeout=" in hints_of(verdict)[-1]
    assert rl.check(ring, ranks=3, timeout=30)


@pytest.mark.parametrize("library", EVERY_LIBRARY)
@pytest.mark.parametrize(("mistake", "family"), [("step = 0", "endless"), ("if rank and step: break", "peer_finished")])
def test_more_time_is_not_offered_for_a_proven_mistake(tmp_path, library, mistake, family):
    verdict = rl.check(ring_with(tmp_path, mistake, library, WHILE), ranks=2)
    assert verdict.family == family
    assert "What your code did" in repr(verdict)
    assert "timeout" not in hints_of(verdict)[-1]


@pytest.mark.parametrize(("library", "loop"), each_once(EVERY_LIBRARY, [FOR, WHILE]))
def test_a_slow_ring_has_no_table_of_a_run_that_was_stopped(tmp_path, library, loop):
    verdict = rl.check(ring_with(tmp_path, EVERY_ROUND, library, loop), ranks=9, timeout=TIMEOUT)
    assert f"within {3 * TIMEOUT:g} s" in verdict.lines[0]
    assert "What your code did" not in repr(verdict) and "Case:" not in repr(verdict)
    assert "timed out" in hints_of(verdict)[1]


@pytest.mark.parametrize("pause", [ONE_PAUSE, ON_LONG_INPUTS], ids=["always", "long inputs"])
def test_a_pause_is_not_blamed_on_a_receive(tmp_path, pause):
    verdict = rl.check(ring_with(tmp_path, pause), ranks=9, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", 1)
    assert verdict.lines[0].endswith(verdict.finding.text)
    assert "waits" not in repr(verdict) and "message" not in " ".join(hints_of(verdict))


def test_an_endless_ring_on_many_ranks_is_not_blamed_on_a_receive(tmp_path):
    verdict = rl.check(ring_with(tmp_path, "step = 0", loop=WHILE), ranks=9, timeout=30)
    assert verdict.family == "endless" and verdict.finding.text in verdict.lines[0]


def test_a_rank_that_is_stuck_in_a_for_loop_has_a_table(tmp_path):
    verdict = rl.check(ring_with(tmp_path, "for step in range(10**15): size += 1"), ranks=2, timeout=1)
    assert (verdict.verdict, verdict.rank) == ("STALL", 0)
    assert "What your code did" in repr(verdict)


SENDING = ("step = 0; time.sleep(0.01)", "step < 2 * size - 2")
SILENT = ("while step == 0: size += 1", "step == 0")


@pytest.mark.parametrize(("library", "mistake", "condition"), each_once(EVERY_LIBRARY, [SILENT, SENDING]))
def test_an_endless_while_loop_that_times_out_is_named(tmp_path, library, mistake, condition):
    verdict = rl.check(ring_with(tmp_path, mistake, library, WHILE), ranks=2, timeout=2)
    assert verdict.family == "stalled"
    assert f"`{condition}` stays true" in verdict.lines[0]
    assert "What your code did" in repr(verdict)


def test_a_timeout_says_if_the_file_has_changed_since_its_import(tmp_path, monkeypatch):
    path = tmp_path / "slow_ring.py"
    path.write_text(source_of(EVERY_ROUND))
    monkeypatch.syspath_prepend(tmp_path)
    ring = importlib.import_module("slow_ring").ring
    path.write_text(source_of("pass"))
    try:
        verdict = rl.check(ring, ranks=9, timeout=TIMEOUT)
    finally:
        del sys.modules["slow_ring"]
    assert verdict.verdict == "STALL" and "importlib.reload" in repr(verdict)


def test_a_timeout_on_a_single_rank_is_reported(tmp_path):
    verdict = rl.check(ring_with(tmp_path, "time.sleep(60)", loop="while True:"), ranks=1, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", 0)
    assert "timeout=" in hints_of(verdict)[-1]


@pytest.mark.parametrize("name", ["tour_ring", "my_ring", "my_allreduce", "ring_sum", "homework"])
def test_only_a_lessons_exercise_is_told_that_it_needs_the_default_timeout(tmp_path, name):
    path = tmp_path / "answer.py"  # a rank can need longer than TIMEOUT to import this test's own file
    path.write_text(f"import threading\ndef {name}(chunks, rank, send, recv):\n    threading.Event().wait()\n")
    blocked = LearnerFunction.read(str(path), name)
    hint = hints_of(rl.check(blocked, ranks=2, timeout=TIMEOUT))[-1]
    assert "larger timeout=" in hint
    assert ("exercise must pass with the default timeout" in hint) == (name != "homework")


def test_an_exercise_that_fails_in_time_is_told_nothing_about_timeouts():
    def my_ring(chunks, rank, send, recv):
        recv(1 - rank)

    verdict = rl.check(my_ring, ranks=2)
    assert verdict.verdict == "DEADLOCK" and "timeout" not in " ".join(hints_of(verdict))


@pytest.mark.parametrize(("ranks", "all_recorded"), [(8, True), (9, False)])
def test_a_wait_is_explained_only_if_every_rank_was_recorded(ranks, all_recorded):
    def waits(chunks, rank, send, recv):
        if rank == 0:
            recv(1)
        return chunks

    case = (waits, list(np.ones((ranks, ranks))), "sum")
    execution = repeat(_job, case, ranks, timeout=30, endless=True, about=[1]).execution
    assert (len(execution.ranks) == ranks) == all_recorded
    account = explain_wait(execution, execution.ranks[0], "STALL")
    if all_recorded:
        assert "for rank 1, which has returned" in " ".join(account.sentences)
    else:
        assert account is None


def test_a_blocked_rank_has_its_line_and_its_case_but_no_table():
    def blocked(chunks, rank, send, recv):
        if rank == 1:
            threading.Event().wait()
        return chunks

    verdict = rl.check(blocked, ranks=3, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", 1)
    assert "threading.Event().wait()" in repr(verdict) and "What your code did" not in repr(verdict)
    assert "starting with 1, 10 and 100" in repr(verdict) and "[111, 111, 111]" in repr(verdict)


def test_a_slow_ring_is_shown_the_numbers_that_it_printed(tmp_path):
    ring = ring_with(tmp_path, f"print('holds', chunks[0][0] + 6); {EVERY_ROUND}")
    verdict = rl.check(ring, ranks=6, timeout=TIMEOUT)
    assert (verdict.verdict, verdict.rank) == ("STALL", None)
    assert "[rank 0] holds 7" in repr(verdict)  # rank 0 starts with 1
