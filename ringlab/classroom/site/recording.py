"""The kill panel on a page: a stored recording of a real training run, which `views/page/recording.js` replays.

To record another run: python -m ringlab.classroom.site.recording
"""

import json
import re
import time
from pathlib import Path
from typing import Any

from markupsafe import Markup
from nbformat import NotebookNode, v4

from ...utils.atomic_write import atomic_write

FILE = Path(__file__).with_name("data") / "kill_panel.json"
PANEL = re.compile(r"^[^#\n]*\brl\.training\.live\(", re.MULTILINE)
KILLS = ((50, 2), (130, 0))  # (step, rank) in the recorded run
NOTE = (
    "This is a recording of a real run on four processes, two of which were killed. "
    "Starting a run and killing ranks yourself needs the lab."
)


def substitute(cell: NotebookNode) -> None:
    """If a code cell shows the kill panel, replace its outputs by the recording."""
    if not PANEL.search(cell.source):
        return
    frames = json.loads(FILE.read_text(encoding="utf-8"))
    log = next(frame["lines"] for frame in reversed(frames) if "lines" in frame)
    html = Markup('<div data-recording="{}"><pre>{}</pre></div>').format(json.dumps(frames), "\n".join(log))
    cell.outputs = [v4.new_output("display_data", {"text/html": str(html)})]
    cell.metadata["note"] = NOTE


def record(kills: tuple[tuple[int, int], ...] = KILLS, **settings: Any) -> list[dict[str, Any]]:
    """Train on real processes, kill ranks at the given steps, and return what the panel showed.

    Each frame has its time in `seconds`, and those traits of the panel that changed since the frame before.
    """
    from ...training.watching import OVER, live

    training = live(autostart=False, **settings)
    panel = training._panel()
    frames: list[dict[str, Any]] = []
    shown: dict[str, Any] = {}
    pending, began, running = list(kills), time.monotonic(), True
    training.start()
    try:
        while running:
            time.sleep(0.05)
            with training._drawing:
                now = {name: getattr(panel, name) for name in ("cards", "steps", "deaths")}
                now["losses"] = [[step, round(float(loss), 4)] for step, loss in panel.losses]
                now["lines"] = [line for line in panel.lines if line != OVER]
                running = panel.running
            if changed := {name: value for name, value in now.items() if shown.get(name) != value}:
                frames.append({"seconds": round(time.monotonic() - began, 1), **changed})
                shown = now
            if running and pending and now["losses"] and now["losses"][-1][0] >= pending[0][0]:
                training.kill(pending.pop(0)[1])
        training.wait()
    finally:
        training.stop()
    return frames


if __name__ == "__main__":
    atomic_write(FILE, "[\n" + ",\n".join(json.dumps(frame, separators=(",", ":")) for frame in record()) + "\n]\n")
