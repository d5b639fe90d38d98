"""The explorer's questions for a page without a kernel: everything that the panel shows in each of their states.

A question moves one control, so its states can be listed. They are read from a real panel, and
`views/page/guided.js` puts them back on screen.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ._explanation import explanation
from ._questions import QUESTIONS, Question
from .panel import Explorer

if TYPE_CHECKING:
    from ipywidgets import Widget

Json = Any


class _Parts:
    """The values that states refer to by index. Most are shared, such as a run that all formats play."""

    def __init__(self) -> None:
        self._indices: dict[str, int] = {}

    def index(self, value: Json) -> int:
        return self._indices.setdefault(json.dumps(value), len(self._indices))

    def values(self) -> list[Json]:
        return [json.loads(text) for text in self._indices]


def guided_data() -> dict[str, Json]:
    """The data of `guided.js`: the `layout` of the answers, the `questions` with their states, and their `parts`."""
    parts = _Parts()
    explorer = Explorer(QUESTIONS[0].start)
    answers = next(box for box in explorer.panel.children if "ringlab-answers" in box._dom_classes)
    slots: list[Widget] = []
    layout = _layout(answers, explorer, slots)
    questions = [_question(question, explorer, slots, parts) for question in QUESTIONS]
    return {"layout": layout, "questions": questions, "parts": parts.values()}


def _layout(widget: Widget, explorer: Explorer, slots: list[Widget]) -> dict[str, Json]:
    """The classes of a box and of all that it holds. The widgets whose contents change are appended to `slots`."""
    classes = " ".join(widget._dom_classes)
    if widget is explorer._stage.box:
        kind = "player"
    elif widget in explorer._figures.values():
        kind = "scene"
    elif hasattr(widget, "children"):
        return {"classes": classes, "children": [_layout(child, explorer, slots) for child in widget.children]}
    else:
        kind = "html"
    slots.append(widget)
    return {"classes": classes, "kind": kind}


def _contents(slot: Widget, explorer: Explorer) -> Json:
    if slot is explorer._stage.box:
        return explorer._stage.state()
    if slot in explorer._figures.values():
        return slot.data
    return slot.value


def _question(question: Question, explorer: Explorer, slots: list[Widget], parts: _Parts) -> dict[str, Json]:
    """A question, with one state for each choice of its control. Each is reached from the question's start."""
    control = explorer._controls.widgets[question.control]
    states = []
    for index, (label, _) in enumerate(control.options):
        _ask(explorer, question)
        control.index = index
        contents = [parts.index(_contents(slot, explorer)) for slot in slots]
        why = parts.index(explanation(explorer._setting, question))
        code = explorer._code
        states.append({"label": label, "contents": contents, "why": why, "code": code.code, "spoken": code.spoken})
    _ask(explorer, question)
    return {
        "text": question.text,
        "settings": [_settings(child, control) for child in explorer._controls.bar.children],
        "start": control.index,
        "states": states,
    }


def _ask(explorer: Explorer, question: Question) -> None:
    """Choose a question in the menu, which returns the panel to its start."""
    explorer._question.index = 0
    explorer._question.value = question


def _settings(widget: Widget, moved: Widget) -> list[dict[str, str]]:
    """The settings in one place of the bar. Only the one that the question moves has a `control`."""
    settings = []
    for one in getattr(widget, "children", [widget]):
        setting = {"classes": " ".join(one._dom_classes), "name": one.description, "label": one.label}
        if one is moved:
            setting["control"] = type(one).__name__
        settings.append(setting)
    return settings
