"""`rl.explore`: one bar of controls above three answers. Imported on first use, because ipywidgets is slow to load.

A change is answered in its own message handler, the numbers first and then the figures. Meanwhile ipywidgets holds back
a dragged slider's values and sends only the latest, so no answer can overtake a newer one.
"""

from __future__ import annotations

from html import escape
from pathlib import Path
from typing import Any

import ipywidgets
import traitlets

from ...utils import validate
from ...utils.entry_point import door
from ...utils.wording import plural
from ...views._showing import Showable
from ...views.built import script
from ...views.player.player import _still_image
from ...views.scenes.svg import picture_of
from ...views.widgets.frontend import Output, library_call
from ...views.widgets.mounted import MountedScene
from ...views.widgets.stills import paragraphs, typed
from ...views.widgets.widget import Widget, text_of
from ...wires import WIRES
from ._answers import ANSWERS, Answer, answers_of, change, heading, measurement
from ._arguments import setting_of, with_advice
from ._code import code_of, opening_line
from ._controls import Controls
from ._explanation import explanation
from ._figures import drift_figure, time_figure
from ._notes import ALL_REDUCE, picture_caption
from ._questions import QUESTIONS
from ._runs import example
from ._setting import Fault, Setting
from ._stage import Stage

NO_CONTROLS = "Run this cell again for the controls. If none appear, change the settings in this line and run it:"
NO_QUESTION = "Change any setting, or choose a question here."
FIGURES = {"Time": time_figure, "Drift": drift_figure}


@with_advice
@door
def explore(
    ranks: int = 4,
    nbytes: float | str | None = None,
    algorithm: Any = "ring",
    wire: str = "virtual",
    network: Any = "400G",
    dtype: Any = "fp32",
    slow: tuple[int, int] | None = None,
    fault: tuple[str, int, int] | None = None,
    *,
    size: float | None = None,
    beside: Any = None,
) -> Explorer:
    """Open a panel whose controls drive three answers about an all-reduce: its steps, its time and its drift.

    Parameters
    ----------
    ranks
        The number of ranks, up to 1,024.
    nbytes
        The buffer size per rank, in bytes or as text such as "25 MiB", instead of `size`.
    algorithm
        A name from `rl.ALGORITHMS`, or your own `f(chunks, rank, send, recv)`. If it fails, the panel explains why.
    wire
        The transport for *Run on real processes*. With "virtual", that button uses "pipe".
    network
        A `Network`, a name such as "InfiniBand NDR", a speed such as "25 GB/s", or None to count rounds.
    dtype
        The format of the messages and the additions: "fp32", "fp16", "bf16", "fp8", "e5m2", "fp64" or "int32".
        Gradients are scaled for the two 8-bit formats.
    slow
        ``(source, destination)`` of a link with a tenth of the bandwidth.
    fault
        ``(kind, rank, round)``, where the kind is "crash", "stop", "delay" (by 50 ms) or "drop".
    size
        The number of parameters, such as 7e9. By default GPT-2's 124 million.
    beside
        The algorithm to compare with. By default the tree for the ring, and the ring for any other.
    """
    setting = setting_of(ranks, nbytes, algorithm, network, dtype, slow, fault, size, beside)
    return Explorer(setting, validate.choice("wire", wire, WIRES))


class _Code(Widget):
    """The folded Python with its Copy button. Its script also themes and labels the panel around it."""

    _esm = script("explorer")
    _css = text_of(Path(__file__).with_name("explorer.css"))
    code = traitlets.Unicode().tag(sync=True)
    shown = traitlets.Bool().tag(sync=True)
    spoken = traitlets.Unicode().tag(sync=True)  # for screen readers

    def __repr__(self) -> str:
        return "_Code()"


def _box(name: str, *children: Any) -> Any:
    return ipywidgets.Box(children).add_class(f"ringlab-{name}")


def _printed_html(setting: Setting) -> str:
    """What the user's functions printed in one run each. The many other runs of the explorer are silent."""
    parts = []
    for one in dict.fromkeys([setting, setting.rival]):
        if one.algorithm.own and (printed := example(one).printed):
            parts.append(f'<p>{escape(one.algorithm.label)} printed:</p><pre tabindex="0">{escape(printed)}</pre>')
    return "".join(parts)


class Panel(Showable):
    """A box of widgets, `panel`, over a still picture that stays in a saved notebook: HTML by `still()`."""

    panel: ipywidgets.Box
    _output: Output | None = None

    def still(self) -> str:
        """What the panel shows now, as HTML without a script."""
        raise NotImplementedError

    def _ipython_display_(self) -> None:
        self._output = Output(repr(self), self.still(), self.panel)

    def _save(self) -> None:
        """Let the output show, when there is no kernel, what the panel shows now."""
        if self._output is not None:
            self._output.change(repr(self), self.still())


class Explorer(Panel):
    """What `explore` returns. `panel` is its widget, and `line` the call that opens it where it stands."""

    def __init__(self, setting: Setting, wire: str = "virtual") -> None:
        self._setting, self._wire = setting, wire
        self._answers: dict[str, Answer] = {}
        self._before: dict[str, Answer] = {}
        self._then, self._last_moved = "", ""
        self._previous = setting
        self._stage = Stage()
        self._controls = Controls(setting, self._changed)

        self._question = ipywidgets.Dropdown(
            options=[(NO_QUESTION, ()), *((one.text, one) for one in QUESTIONS)],
            index=int(setting == QUESTIONS[0].start),
            description="Question",
        )
        self._question.observe(self._asked, "value")
        self._why = ipywidgets.ToggleButton(description="Explain")
        self._why.observe(self._explain, "value")
        self._explanation = ipywidgets.HTML().add_class("ringlab-message")

        self._headings = {title: ipywidgets.HTML().add_class("ringlab-card") for title in ANSWERS}
        self._notes = {title: ipywidgets.HTML().add_class("ringlab-note") for title in ANSWERS}
        self._figures = {title: MountedScene().add_class("ringlab-plot") for title in FIGURES}
        curves = [_box("card", self._notes[title], self._figures[title]) for title in FIGURES]
        figures = _box("figures", _box("card", self._notes["Steps"], self._stage.box), _box("curves", *curves))
        self._printed = ipywidgets.HTML().add_class("ringlab-printed")

        self._run = ipywidgets.Button(description="Run on real processes")
        self._run.on_click(self._measure)
        self._measured = ipywidgets.HTML().add_class("ringlab-message")
        self._code = _Code()
        python = ipywidgets.ToggleButton(description="Python code")
        traitlets.link((python, "value"), (self._code, "shown"))
        self._bar = _box("bar", self._controls.bar)
        self.panel = _box(
            "explorer",
            _box("ask", self._question, self._why),
            self._explanation,
            self._bar,
            _box("answers", _box("numbers", *self._headings.values()), figures),
            _box("actions", self._run, python),
            self._printed,
            self._measured,
            self._code,
        )
        self._update()

    def __repr__(self) -> str:
        chosen = self._setting
        return f"explorer: {chosen.algorithm.name}, {plural(chosen.ranks, 'rank')}, {chosen.nbytes} bytes"

    @property
    def line(self) -> str:
        """The call of `rl.explore` that opens the current setting."""
        return opening_line(self._setting, self._wire)

    def still(self) -> str:
        """The setting, the three answers and their figures, as HTML without a script."""
        chosen = (f"{one.description} <b>{escape(one.label)}</b>" for one in self._controls.widgets.values())
        pictures = dict.fromkeys(ANSWERS, "")
        pictures["Steps"] = self._stage.still()
        for title in FIGURES:
            if scene := self._figures[title].scene:
                pictures[title] = _still_image(picture_of(scene, 340), scene.description)
        steps, *others = (self._headings[one].value + self._notes[one].value + pictures[one] for one in ANSWERS)
        columns = "".join(
            f'<div style="display:inline-block;vertical-align:top;max-width:340px;margin-right:16px">{x}</div>'
            for x in others
        )
        how = typed(library_call(self.line.removeprefix("rl.")), NO_CONTROLS)
        return f"{how}<p>{' | '.join(chosen)}</p>{steps}{columns}{self._printed.value}{self._measured.value}"

    def _asked(self, _: object) -> None:
        question = self._question.value
        self._why.value = False
        if question:
            self._controls.write(question.start)
            self._before, self._last_moved = {}, ""
            self._update()

    def _explain(self, _: object) -> None:
        self._say(self._explanation, self._explained())

    def _explained(self) -> str:
        if not self._why.value:
            return ""
        return explanation(self._setting, self._question.value or None)

    def _say(self, place: Any, words: str) -> None:
        place.value, self._code.spoken = paragraphs(escape(words)), words

    def _changed(self, field: str) -> None:
        question = self._question.value
        if question and field != question.control and not self._why.value:
            self._question.index = 0  # the reader has moved on
        dragging = field == self._last_moved == "ranks"  # the slider is compared with where it began
        if dragging and self._controls.read() == self._previous:
            self._before, field = {}, ""  # it is back there, and its next move begins anew
        elif not dragging:
            self._before, self._previous = self._answers, self._setting
            self._then = f" on {self._setting.ranks} ranks" if field == "ranks" else ""
        if field == "fault" and self._controls.read().fault:
            self._before, self._then = answers_of(self._setting.but(fault=Fault())), " without a fault"
        self._update()
        self._last_moved = field

    def _update(self) -> None:
        self._setting = self._controls.read()
        self._measured.value = ""
        self.panel.add_class("ringlab-busy")
        try:
            self._show_numbers()
            self._explanation.value = paragraphs(escape(self._explained()))
            self._show_figures()
        finally:
            self.panel.remove_class("ringlab-busy")
        self._save()

    def _show_numbers(self) -> None:
        setting = self._setting
        self._answers, rivals = answers_of(setting), {}
        if setting.beside != setting.algorithm and not setting.fault.fatal:
            rivals = answers_of(setting.rival)
        for title, answer in self._answers.items():
            rival = f"{setting.beside.label}: {rivals[title].text}" if rivals else ""
            self._headings[title].value = heading(title, answer, self._before.get(title), rival, self._then)
        self._code.spoken = " ".join(f"{title}: {answer.text}." for title, answer in self._answers.items())

    def _show_figures(self) -> None:
        setting = self._setting
        drawn = example(setting)
        for title, figure in FIGURES.items():
            answer = self._answers[title]
            self._notes[title].value = paragraphs(escape(answer.note))
            self._figures[title].show(None if answer.value is None else figure(setting))
        self._stage.show(drawn)
        caption = self._answers["Steps"].note or picture_caption(setting, drawn.ranks, self._stage.follows_one_chunk)
        if not caption and not drawn.failure:
            caption = self._hint()
        self._notes["Steps"].value = paragraphs(escape(caption))
        self._printed.value = _printed_html(setting)
        self._code.code = code_of(setting, self._answers)

    def _hint(self) -> str:
        """What the factors mean or, until there are any, what is being computed."""
        factors = [change(answer, self._before.get(title))[0] for title, answer in self._answers.items()]
        if not any(factors):
            return ALL_REDUCE
        if not self._then:
            return "Each × is the factor by which a number has changed."
        return f"Each × compares a number with its value{self._then}."

    def _measure(self, _: object) -> None:
        self._say(self._measured, "Running…")
        self._say(self._measured, measurement(self._setting, "pipe" if self._wire == "virtual" else self._wire))
        self._save()
