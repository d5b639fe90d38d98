"""A training whose ranks one kills while it runs: by a button, or by a call."""

import signal
import sys
import threading

import pytest

import ringlab as rl
from ringlab.training import model, watching
from ringlab.training.roster import Roster
from ringlab.verdicts import BadInput

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="links are handed over by Unix sockets")
SMALL = {"epochs": 2, "pause": 0}


def alive(widget):
    return [card["process"] for card in widget.cards if card["alive"]]


def test_the_start_button_starts_a_run_and_then_another():
    live = rl.training.live(2, epochs=1000, autostart=False)
    live._panel()
    widget = live._widget
    with pytest.raises(BadInput, match="has not started"):
        live.kill(0)
    for _ in range(2):
        live.stop()
        assert not widget.running
        widget.starts += 1
        course = live._course
        widget.starts += 1  # a double click
        assert widget.running and alive(widget) == [0, 1] and live._course is course
    live.stop()


def test_a_failed_start_is_shown_in_the_panel():
    live = rl.training.live(2, epochs=-1, autostart=False)
    live._panel()
    live._widget.starts += 1
    assert "epochs=-1" in live._widget.lines[0] and not live._widget.running


def test_the_roster_keeps_the_dead_and_the_original_ranks():
    roster = Roster(4)
    roster.update((0, 1, 3))
    assert [tuple(card.values()) for card in roster.cards()[2:]] == [(2, 2, 2, False), (3, 2, 3, True)]
    roster.update((0, 1, 3, 2))
    assert roster.cards()[2] == {"process": 2, "rank": 3, "original": None, "alive": True}


@pytest.mark.slow
def test_ranks_that_are_killed_by_a_call():
    seen = threading.Event()
    live = rl.training.live(3, **{**SMALL, "pause": 0.02})
    told = live._course.told
    live._course.told = lambda course: (told(course), course.at.steps > 2 and seen.set())
    assert repr(live) == "3 ranks in training: kill(rank) kills one, wait() gives the result"
    assert seen.wait(60)
    live.kill(1)
    run = live.wait()
    assert run.counted == (2, 2) and [ranks for ranks, _ in run.schedule] == [3, 2]
    head, *log = live.text().splitlines()
    assert head.startswith(f"2 ranks, step {run.steps}, loss ")
    assert len(log) == 2 and "the ring closes: 2 ranks go on" in log[1]
    with pytest.raises(BadInput, match="the training is over"):
        live.kill(0)


@pytest.mark.posix
def test_an_interrupt_ends_the_wait_and_not_the_training():
    main, go_on = threading.main_thread().ident, threading.Event()
    live = rl.training.live(2, **SMALL)
    told = live._course.told

    def waits(frame):
        return frame is not None and (frame.f_code is watching.Live.wait.__code__ or waits(frame.f_back))

    def interrupt(course):
        while not waits(sys._current_frames()[main]):
            go_on.wait(0.01)
        live._course.told = told
        signal.pthread_kill(main, signal.SIGINT)
        go_on.wait(60)

    before = signal.signal(signal.SIGINT, signal.default_int_handler)  # ignored in a shell's background
    try:
        live._course.told = interrupt
        with pytest.raises(KeyboardInterrupt):
            live.wait()
    finally:
        signal.signal(signal.SIGINT, before)
    live.kill(1)
    go_on.set()
    run = live.wait()
    assert (run.counted, run.schedule[-1][0]) == ((2, 2), 1)


def test_a_training_that_is_stopped():
    live = rl.training.live(2)
    live.stop()
    with pytest.raises(BadInput, match="this training was stopped"):
        live.wait()


@pytest.mark.slow
def test_the_picture_holds_the_ring_the_loss_and_the_deaths(monkeypatch):
    monkeypatch.setattr(watching, "SHOW", 0)
    seen = threading.Event()
    live = rl.training.live(3, **{**SMALL, "pause": 0.02})
    live._panel()
    widget = live._widget
    widget.observe(lambda change: seen.set(), "losses")
    assert alive(widget) == [0, 1, 2] and widget.running
    assert seen.wait(60)
    widget.kill = [2, 1]  # what a press does
    run = live.wait()
    assert (alive(widget), widget.running) == ([0, 1], False)
    assert widget.losses[-1][0] <= run.steps == widget.steps
    assert len(widget.deaths) == 1 and widget.deaths[0] == run.schedule[0][1]
    assert widget.lines[-2].endswith(": the ring closes: 2 ranks go on")
    assert widget.lines[-1] == watching.OVER


def test_when_the_last_one_dies_nobody_is_left_in_the_picture():
    live = rl.training.live(1, epochs=1000, pause=0.02)
    live._panel()
    live.kill(0)
    with pytest.raises(rl.verdicts.NoResource, match="0 ranks left, and it takes 1 to go on"):
        live.wait()
    assert (alive(live._widget), live._widget.running) == ([], False)


@pytest.mark.parametrize("progress", [True, False])
def test_it_shows_itself_and_needs_no_bar(progress):
    with pytest.raises(BadInput, match="progress= is not for a live training\nleave it out"):
        rl.training.live(2, progress=progress)


def test_what_ends_it_is_told():
    def gradients(params, images, labels):
        raise ValueError("too dark")

    live = rl.training.live(2, model=(model.scores, gradients), params=model.start(), **SMALL)
    with pytest.raises(rl.verdicts.RankException, match="too dark"):
        live.wait()
    assert "it ended: rank 0 raised ValueError: too dark" in live.text()
