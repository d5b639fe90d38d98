"""What a learner was asked, as plain HTML: what is seen of it without a kernel, without scripts and without styles."""

from html import escape
from typing import Any

from ..palette import FAILED, PASSED

ANSWER = '<p class="ringlab-answer">'


def paragraphs(*texts):
    """Each text as a paragraph, those that are empty left out; the texts are HTML already."""
    return "".join(f"<p>{text}</p>" for text in texts if text)


def question(text, labels, chosen=None):
    """A question and its choices, the one that is chosen (its number, or None) in bold and with a mark."""
    marked = (f"<b>● {escape(label)}</b>" if number == chosen else escape(label) for number, label in enumerate(labels))
    return paragraphs(f"<b>{escape(text)}</b>", " &nbsp;|&nbsp; ".join(marked))


def verdict(text, right):
    """A line about a guess, marked right or wrong by a glyph and a colour."""
    colour, mark, word = (PASSED, "✓", "Right") if right else (FAILED, "✗", "Wrong")
    glyph = f'<b role="img" aria-label="{word}:">{mark}</b>'
    return f'<p style="border-left:3px solid {colour};margin:0;padding-left:8px">{glyph} {escape(text)}</p>'


def typed(code, lead="Run this cell (Shift+Enter) to answer. If no buttons appear, put your answer in a new cell:"):
    """What to type where widgets do not work. `lead` is HTML already."""
    return f'<p class="ringlab-typed">{lead} <code style="white-space:pre-wrap">{escape(code, quote=False)}</code></p>'


def answer(text: str) -> str:
    """What stands in the place of a prediction's printed answer. `print_answers` recognizes it."""
    return f"{ANSWER}{escape(text)}</p>"


def print_answers(outputs: list[dict[str, Any]]) -> None:
    """In a cell's saved outputs, replace each answer that waited for a guess by the line that a plain run prints."""
    for output in outputs:
        data = output.get("data", {})
        if ANSWER in data.get("text/html", ""):
            output.clear()
            output.update(output_type="stream", name="stdout", text=data["text/plain"] + "\n")
