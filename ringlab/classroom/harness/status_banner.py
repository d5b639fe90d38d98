"""How a check looks in a notebook: its status, and for a failed all-reduce its replay."""

from __future__ import annotations

from html import escape
from typing import Literal

from ...trace.trace import Trace
from ...views import palette
from ...views.built import _notebook_script
from ..feedback.report import Lead

Status = Literal["passed", "failed", "not attempted", "not checked"]
LOOKS = {
    "passed": ("✓ Passed", palette.PASSED),
    "failed": ("✗ Failed", palette.FAILED),
    "not attempted": ("○ Not attempted yet", palette.GREY),
    "not checked": ("○ Not checked", palette.GREY),
}
LARGEST = 150_000  # characters of a replay that is saved with the notebook without being asked for


def status_of(*, is_checked: bool, passed: bool, is_attempted: bool) -> Status:
    """Return the status of an answer. One that could not be checked has neither passed nor failed."""
    if not is_checked:
        return "not checked"
    if passed:
        return "passed"
    if not is_attempted:
        return "not attempted"
    return "failed"


def banner(status: Status, lead: str = "") -> str:
    """Return the status as a sign, a word and a colour, with the case that the `lead` of a report names.

    Inline styles also survive in an untrusted notebook. The script scrolls the banner into view, announces it with the
    first paragraph that follows, and keeps keys that are pressed in the report from Jupyter's shortcuts.
    """
    words, colour = LOOKS[status]
    if isinstance(lead, Lead):
        words += escape(lead.remark)
    red, green, blue = bytes.fromhex(colour[1:])
    style = f"border-left:5px solid {colour};background-color:rgba({red},{green},{blue},0.16);padding:4px 10px"
    style += ";margin-bottom:6px;max-width:850px"
    html = f'<div class="ringlab-status" role="status" data-status="{status}" style="{style}"><b>{words}</b></div>'
    return html + _notebook_script("verdict")


def replay(trace: Trace, wrong_round: int | None, name_round: bool = True) -> str:
    """Return the player, folded, at the first wrong round; at the last one if no single round is to blame."""
    from ...views.player.player import Player

    if not trace.rounds:
        at, words = None, "See where it stops"
    elif wrong_round is None or wrong_round >= trace.rounds:
        at, words = trace.rounds - 1, "See how it ends"
    else:
        at, words = wrong_round, f"See it go wrong in round {wrong_round}" if name_round else "See it go wrong"
    at = None if trace.failure else at  # a failed check opens at its mistake
    player = Player(trace, round=at)._repr_html_()
    if len(player) > LARGEST:
        call = "rl.show" if at is None else f"rl.show(..., round={at})"
        return f"<p>{words}: pass this check's result to <code>{call}</code>.</p>"
    summary = f'<summary style="cursor:pointer"><b>{words}</b></summary>'
    picture, tag, script = player.partition("<script>")  # VS Code would not run it inside the fold
    return f'<details class="ringlab-replay">{summary}{picture}</details>{tag}{script}'
