"""Lesson 03b: the standalone script, what happens when it has a bug, and the all-gather exercise."""

import inspect
import queue
import re
import subprocess
import sys
import threading
import time

import numpy as np
import psutil
import pytest
from lesson_definitions import define, definitions
from processes import survivors

from ringlab.classroom.exercises import pipes
from ringlab.views import palette

sendrecv = definitions("03b").sendrecv
blocking_sendrecv = definitions("03b", until="sendrecv").sendrecv


def edited(function, old, new, lesson=None):
    lesson = lesson or definitions("03b")
    source = inspect.getsource(getattr(lesson, function))
    assert old in source
    define(lesson, source.replace(old, new))
    return lesson


@pytest.mark.slow
def test_the_script_runs_without_ringlab(tmp_path):
    (tmp_path / "ringlab.py").write_text("raise ImportError")
    script = definitions("03b").script()
    (tmp_path / "ring.py").write_text(script)
    done = subprocess.run(
        [sys.executable, "ring.py", "3", "4"], cwd=tmp_path, capture_output=True, text=True, check=True
    )
    assert "[111. 222. 333. 444.]" in done.stdout


@pytest.mark.slow
@pytest.mark.parametrize(("p", "n"), [(1, 5), (2, 0), (5, 3), (3, 2**23)])
def test_the_script_handles_empty_uneven_and_large_chunks(p, n):
    assert definitions("03b").run_script(p, n)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "message"),
    [("[:] = received", " = received", "wrong sum"), ("split(x, p)", "split(x, p // rank)", "ZeroDivisionError")],
)
def test_a_failing_rank_is_reported(capsys, old, new, message):
    assert not edited("ring_allreduce", old, new).run_script(2, 10)
    output = capsys.readouterr().out
    assert message in output and "a rank failed" in output


@pytest.mark.slow
@pytest.mark.parametrize("hangs", [False, True])
def test_a_deadlock_leaves_no_process_even_if_the_launcher_hangs(capsys, monkeypatch, tmp_path, hangs):
    monkeypatch.chdir(tmp_path)
    ending = "process.join()" if hangs else "process.terminate()"
    lesson = edited("main", "process.terminate()", ending, definitions("03b", until="run_script"))
    assert not lesson.run_script(2, 10**6, timeout=2, grace=2 if hangs else 15)
    assert ("was stopped" if hangs else "timed out") in capsys.readouterr().out
    monkeypatch.undo()
    started = [process for process in psutil.process_iter(["cwd"]) if process.info["cwd"] == str(tmp_path)]
    assert survivors(started, 5) == []
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
@pytest.mark.parametrize("shift", [0, 1])
def test_the_player_draws_what_the_workers_did(shift):
    lesson = edited("ring_allreduce", "    chunks =", f"    rank -= {shift}\n    chunks =")
    trace = lesson.run_script(3, 5)
    assert [len(reports) for reports in trace] == [5] * 3
    halfway = lesson.draw(trace, 2)
    heatmap, *arrows = halfway.data
    assert len(arrows) == 3
    for rank, arrow in enumerate(arrows):
        owned = (rank + 1 - shift) % 3
        assert [row[rank] == 2 for row in heatmap.z] == [chunk == owned for chunk in range(3)]
        assert heatmap.text[owned][rank] == ["111 222", "333 444", "555"][owned] + "<br>complete sum"
        assert arrow.y[0] == (rank - 1 - shift) % 3
    assert lesson.as_text(trace, 4).count("333 444") == 3
    for k, complete in enumerate([0, 0, 3, 6, 9]):
        assert f"Rounds done: {k}. Complete chunks: {complete} of 9" in lesson.draw(trace, k).layout.title.text
    # The cell spells out the course's colours, because it does not use ringlab.
    assert [colour for _, colour in heatmap.colorscale[1:]] == [
        palette.tint(palette.ORANGE),
        palette.tint(palette.BLUE),
    ]


def allgather(exchange=sendrecv, finish=np.concatenate):
    def ring_allgather(x, rank, p, right, left):
        parts = [x] * p
        for k in range(p - 1):
            parts[rank - k - 1] = exchange(parts[rank - k], right, left)
        return finish(parts)

    return ring_allgather


def relay_of_lists(x, rank, p, right, left):
    """An unusual correct answer: no threads, and pickled lists instead of bytes."""
    parts = [*(left.recv() if rank else []), x]
    if p > 1:
        right.send(parts)
    if rank < p - 1:
        parts = left.recv()
    if rank < p - 2:
        right.send(parts)
    return np.concatenate(parts)


def slow_sender_that_never_ends(x, rank, p, right, left):
    """Another one: a rank may return while its last message is still in the queue."""
    parts, outbox = [x] * p, queue.Queue()

    def serve():
        while True:
            message = outbox.get()
            time.sleep(0.005 * rank)
            right.send(message)

    threading.Thread(target=serve, daemon=True).start()
    for k in range(p - 1):
        outbox.put(parts[rank - k])
        parts[rank - k - 1] = left.recv()
    return np.concatenate(parts)


def test_a_rank_that_fails_still_delivers_what_it_has_begun_to_send():
    def rank_1_leaves(x, rank, p, right, left):
        if rank != 1:
            threading.Timer(0.02, right.send, [x]).start()
            left.recv()
        return x

    assert re.search(r"rank 2 waits on .* for rank 1, which has returned", repr(pipes.check(rank_1_leaves)))


def test_a_sender_that_outlasts_the_run_ends_quietly(monkeypatch):
    over, senders, errors = threading.Event(), [], []

    def sends_late(x, rank, p, right, left):
        senders.append(threading.Thread(target=lambda: (over.wait(), right.close(), right.send(x))))
        senders[-1].start()
        return x

    monkeypatch.setattr(threading, "excepthook", errors.append)
    pipes._run_ring(None, sends_late, (1,))
    over.set()
    senders[0].join()
    assert errors == []


def test_a_print_in_a_thread_has_the_rank_that_started_it():
    def prints(x, rank, p, right, left):
        thread = threading.Thread(target=print, args=[f"from {rank}"])
        thread.start()
        thread.join()
        return x

    assert sorted(re.findall(r"\[rank (\d)\] from (\d)", repr(pipes.check(prints)))) == [(r, r) for r in "0123"]


@pytest.mark.parametrize("answer", [allgather(), relay_of_lists, slow_sender_that_never_ends])
def test_correct_answers_pass(answer):
    outcome = pipes.check(answer)
    assert outcome, outcome


@pytest.mark.parametrize(
    ("answer", "message"),
    [
        (lambda x, rank, p, right, left: None, "not written yet"),
        (lambda x, rank, p, right, left: x, "receives 0 arrays but needs 3"),
        (lambda x, rank, p, right, left: x if rank else left.recv(), "more messages than are sent"),
        (lambda x, rank, p, right, left: left.recv() if rank else 1 / 0, "ZeroDivisionError"),
        (allgather(finish=list), "np.concatenate"),
        (allgather(finish=lambda parts: np.concatenate(parts[::-1])), "returns the arrays of ranks 3, 2, 1 and 0"),
        (allgather(finish=lambda parts: 2 * np.concatenate(parts)), "other numbers than the inputs"),
    ],
)
def test_wrong_answers_are_diagnosed(answer, message):
    outcome = pipes.check(answer)
    assert not outcome and message in repr(outcome)


@pytest.mark.slow
def test_a_blocking_send_fails_only_for_large_arrays(monkeypatch):
    monkeypatch.setattr(pipes, "TIMEOUT", 2.0)
    assert "do not fit in a pipe's buffer" in repr(pipes.check(allgather(blocking_sendrecv)))
