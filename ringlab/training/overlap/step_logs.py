"""`rl.overlap.gantt`: a timeline of the computation and communication that a program has logged itself."""

from collections.abc import Mapping, Sequence

from ...utils import validate
from ...verdicts import BadInput
from ...views.figures.figures import Figure
from ...views.figures.gantt import of_logs

Entry = tuple[str, int, float, float]


def gantt(logs: Mapping[str, Sequence[Entry]], *, title: str | None = None) -> Figure:
    """Draw several schedules of a training step on one time axis, with exposed communication outlined.

    Parameters
    ----------
    logs
        For each schedule, a list of ``(kind, bucket, start, end)`` from one rank. `kind` is "backward" or
        "all-reduce", and the times are in seconds. Each log is drawn from its earliest start.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Raises
    ------
    BadInput
        If a log is empty or an entry does not have this form.
    """
    if not isinstance(logs, Mapping) or not logs:
        raise BadInput("logs must be a dict from names to lists of (kind, bucket, start, end).")
    entries = {str(name): list(map(_entry, validate.several("log", log))) for name, log in logs.items()}
    figure: Figure = of_logs(entries, title)
    return figure


def _entry(entry: object) -> Entry:
    if not isinstance(entry, (tuple, list)) or len(entry) != 4:
        raise BadInput(f"A log entry must be (kind, bucket, start, end), not {validate.shown(entry)}.")
    start, end = float(validate.number("start", entry[2])), float(validate.number("end", entry[3]))
    if end < start:
        raise BadInput(f"The log entry {validate.shown(entry)} ends before it starts.")
    return (
        validate.choice("kind", entry[0], ("backward", "all-reduce")),
        validate.whole("bucket", entry[1], 0),
        start,
        end,
    )
