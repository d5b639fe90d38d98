"""`rl.training.live`: a training whose ranks one can kill while it runs, in a thread of its own: the notebook is free.

In a notebook it is a picture with a button for each rank; everywhere it is a text, and `kill(rank)`.
"""

import functools
import threading
import time

from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadInput
from ..views._showing import Showable
from ..views.figures.plot import plot
from ..views.widgets import stills
from ..views.widgets.frontend import Output, in_jupyter, variable_of
from .course import Course
from .elastic import survived
from .roster import Roster

PAUSE = 0.15  # seconds between two steps: half a minute in all, to read on, to aim, and to aim again
SHOW = 0.2  # seconds between two pictures
OVER = "The run is over. Press Start for another one."


class Live(Showable):
    """A training run in the background.

    `start()` begins it, `kill(rank)` kills a process, `wait()` returns the result and `stop()` ends it early.
    """

    def __init__(self, make_course, pause, ranks):
        self._make_course, self._pause, self._ranks = make_course, pause, ranks
        self._current = self._result = self._error = self._widget = None
        self._output = self._name = self._title = None
        self._shown, self._stopped, self._drawing = 0.0, threading.Event(), threading.Lock()
        self._roster = Roster(ranks)
        self._over = threading.Event()

    @property
    def _course(self):
        if self._current is None:
            raise BadInput("The run has not started. Press Start, or call start().")
        return self._current

    def start(self):
        """Start the processes and train from the beginning. Does nothing while a run is in progress."""
        if self._current is not None:
            if self._result is None and self._error is None:
                return
            self._over.wait()
        self._current = self._make_course()
        self._current.told = self._told
        self._result, self._error, self._roster = None, None, Roster(self._ranks)
        self._stopped.clear()
        self._over.clear()
        self._show()
        threading.Thread(target=self._work, daemon=True, name="ringlab live").start()

    def _start_pressed(self):
        try:
            self.start()
        except Exception as error:  # raised in a widget's callback, it would appear nowhere in the notebook
            self._widget.lines = [f"The run could not start: {error}"]

    def __repr__(self):
        if self._current is None:
            return f"{plural(self._ranks, 'rank')} ready to train: press Start, or call start() and then kill(rank)"
        return f"{plural(self._ranks, 'rank')} in training: kill(rank) kills one, wait() gives the result"

    def _ipython_display_(self):
        if not in_jupyter():
            print(f"{self!r}\n{self.text()}")
            return
        self._name, self._title = variable_of(self), repr(self)
        widget = self._panel()
        with self._drawing:
            self._output = Output(self._title, self._still(), widget)

    def _panel(self):
        if self._widget is None:
            from ..views.widgets.killing import LivingRing

            self._widget = LivingRing(self._kill_process, self._start_pressed, cards=self._roster.cards())
            if self._current is not None:
                self._show()
        return self._widget

    def _still(self):
        """The panel as HTML: the ranks, the event log, the loss once the run is over, and what to type instead."""
        widget, name = self._widget, self._name or "live"
        ranks = (f"rank {card['rank']}" if card["alive"] else f"<s>rank {card['rank']}</s> ✗" for card in widget.cards)
        shown = stills.paragraphs("<b>Kill a rank while it trains</b>", " &nbsp;|&nbsp; ".join(ranks))
        if widget.losses and not widget.running:
            steps, losses = zip(*widget.losses)
            shown += plot(steps, {"loss": losses}, xlabel="training step", ylabel="training loss").still()
        shown += stills.paragraphs(*(stills.escape(line) for line in widget.lines if line != OVER))
        start = f"{name}.start()" if self._name else f"import ringlab as rl; live = rl.training.live({self._ranks})"
        return (
            shown
            + stills.typed(start, "Run this cell again for the panel. If it does not appear, start in a new cell:")
            + stills.typed(f"{name}.kill({min(2, self._ranks - 1)})", "While it trains, kill a rank:")
            + stills.typed(f"print({name}.text())", "Then see what happened:")
        )

    def kill(self, rank):
        """Kill the process of the rank that now has this number."""
        members = self._course.elastic.team.members
        if self._over.is_set():
            raise BadInput("the training is over: nobody is left to kill", "start another one")
        self._kill_process(members[validate.whole("rank", rank, 0, len(members) - 1)])

    def _kill_process(self, place):
        self._course.elastic.team.kill(place)

    def text(self):
        """Where it stands, in words: the ranks, the loss, what happened."""
        if self._current is None:
            return "not started"
        course = self._course
        losses = [f"loss {course.curve[-1][1]:.3f}"] if course.curve else []
        head = [plural(course.elastic.team.size, "rank"), f"step {course.at.steps}", *losses]
        return "\n".join([", ".join(head), *(f"{entry.at}: {entry.text}" for entry in list(course.elastic.log))])

    def wait(self):
        """The Survived, when it is over; or what ended it. An interrupt ends the wait and not the training."""
        if self._current is None:
            self.start()
        self._over.wait()
        if self._error is not None:
            raise self._error
        return self._result

    def stop(self):
        """End it now."""
        if self._current is not None:
            self._stopped.set()
            self._over.wait()

    def _work(self):
        try:
            self._train()
            self._show()
        finally:
            self._over.set()

    def _train(self):
        try:
            with self._course as course:
                self._result = survived(course, course.run())
        except _Stopped:
            self._error = BadInput("this training was stopped", "start another one")
        except Exception as error:
            self._error = error
            self._course.elastic.note(f"it ended: {error}".splitlines()[0])

    def _told(self, course):
        if course.elastic.team.members != self._roster.members:
            self._show()
        if self._stopped.wait(self._pause):
            raise _Stopped
        if time.monotonic() - self._shown > SHOW:
            self._show()

    def _show(self):
        with self._drawing:  # the notebook's thread and the training thread both draw
            self._draw()

    def _draw(self):
        self._shown = time.monotonic()
        widget, course = self._widget, self._course
        self._roster.update(course.elastic.team.members if self._error is None else ())
        if widget is None:
            return
        log = list(course.elastic.log)
        with widget.hold_sync():
            widget.cards = self._roster.cards()
            widget.losses = [list(point) for point in course.curve]
            widget.steps = course.expected_steps()
            widget.deaths = [int(entry.at.split()[-1]) for entry in log if entry.lost]
            widget.running = self._result is None and self._error is None
            widget.lines = [*(f"{entry.at}: {entry.text}" for entry in log), *([] if widget.running else [OVER])]
        if self._output is not None:
            self._output.change(self._title, self._still())


class _Stopped(Exception):
    """Somebody has had enough."""


def live(ranks=4, on_failure="reform", epochs=20, pause=PAUSE, *, autostart=True, **settings):
    """Train on the digits in the background, with a panel in which you can kill ranks. Returns a `Live`.

    Parameters
    ----------
    ranks
        The number of ranks at the start.
    on_failure
        How to recover: "reform", "spare" or "restart", as for `train`.
    epochs
        The number of passes over the data.
    pause
        The seconds between steps.
    autostart
        If False, no process starts until you press Start in the panel, or call `start()` or `wait()`.
    **settings
        As for `train`. The learning rate `rate` defaults to 0.01, so that the loss keeps falling while you watch.
    """
    for name in ("progress", "look", "told"):
        if name in settings:
            raise BadInput(f"{name}= is not for a live training", "leave it out: it shows itself how far it is")
    settings = {"rate": 0.01, **settings}
    pause = float(validate.number("pause", pause, "seconds", most=60))
    make = functools.partial(Course, ranks, on_failure=on_failure, epochs=epochs, look=5, progress=False, **settings)
    training = Live(make, pause, validate.ranks(ranks))
    if validate.truth("autostart", autostart):
        training.start()
    return training
