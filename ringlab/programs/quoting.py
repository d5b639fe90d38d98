"""The source text of the lines that an error of a program names. Only the caller has the text of notebook cells."""

import re
from collections.abc import Iterable

from ..ranks.supervision.reports import source_text
from ..utils.source_locations import Line, describe
from ..utils.wording import harmless
from ..verdicts import Deadlock, Mismatch
from ..wires.call_log import CallLog
from ..wires.wait_for_graph import SHOWN_PLACES

LONGEST = 100  # characters of one quoted line


def quote_lines(error: Mismatch | Deadlock, logs: Iterable[CallLog], last: Iterable[int]) -> None:
    """Add a line of quotes to `error`. `last` has the source lines of the ranks' latest calls."""
    message = str(error)
    if isinstance(error, Deadlock):
        lines = [wait.line for wait in error.waits if (wait.rank, wait.peer) in error.cycle[:SHOWN_PLACES]]
    else:
        known = {describe(line): line for line in (*(call.line for log in logs for call in log.calls), *last)}
        lines = [line for words, line in known.items() if re.search(rf"at {re.escape(words)}(?![\w.])", message)]
    places = {(line.file, int(line)): line for line in lines if isinstance(line, Line)}
    several_files = len({file for file, _ in places}) > 1
    quotes = [
        f"{describe(line if several_files else int(line))}: {harmless(text, LONGEST)}"
        for place, line in sorted(places.items())
        if (text := source_text(*place)) not in message
    ]
    if quotes:
        error.lines = (*error.lines, "; ".join(quotes))
