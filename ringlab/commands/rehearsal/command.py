"""`ringlab rehearse --students 30 --lesson 03`: will this machine bear the class?"""

import asyncio
import json
import os
import signal
import statistics
import tempfile
import time

from ...classroom.lessons import copies
from ...utils import machine, validate
from ...verdicts import BadInput
from .memory import EVERY, Peak
from .students import MARK, rehearse

SLOWEST = 5  # cells in the table
PATIENCE = 60  # seconds for a cell when there is one student; for thirty, thirty times that on one core


def add_arguments(parser):
    parser.epilog = "Each student is a separate kernel, and all of them run each cell at the same moment."
    parser.add_argument("--students", type=int, default=30, metavar="N", help="number of students (default: 30)")
    parser.add_argument("--lesson", default="03", metavar="NN", help="which lesson (default: 03)")


def command(options):
    """Run the lesson with the whole class and say how it went. The exit code is 1 when anybody got odd results."""
    students = validate.whole("--students", options.students, 1, 500)
    master = named(options.lesson)
    cells = [cell for cell in json.loads(master.read_text(encoding="utf-8"))["cells"] if cell["cell_type"] == "code"]
    cores, started = machine.cores(), time.monotonic()
    print(f"{master.stem}: {students} at once on {cores} cores, {len(cells)} cells", flush=True)

    def told(number, ran):
        slowest = max(one.seconds for one in ran)
        print(f"  cell {number + 1:>2} of {len(cells)}  {slowest:6.1f} s  {_first_line(cells[number])}", flush=True)
        peak.look()

    for name in {"SIGTERM", "SIGHUP"} & set(dir(signal)):  # a closed terminal ends it as Ctrl-C does: nothing stays
        signal.signal(getattr(signal, name), lambda *_: signal.raise_signal(signal.SIGINT))
    peak = Peak(MARK, str(os.getpid()), every=min(EVERY, students / 10))  # a few students pass their peak quickly
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, peak:
        timeout = PATIENCE * max(1, students / cores)
        ran = asyncio.run(rehearse(cells, students, folder, timeout, told))
    print("\n".join(["", *report(cells, ran, peak.bytes), f"all in all {time.monotonic() - started:.0f} s"]))
    return int(any(one.odd for row in ran for one in row))


def named(lesson):
    """The master that a number or name means."""
    masters = copies.masters_folder()
    try:
        return masters / f"{copies.find_lesson(lesson, masters)}.ipynb"
    except ValueError as error:
        raise BadInput(str(error)) from None


def report(cells, ran, peak):
    """The lines of the result: the slowest cells, memory, and what anybody got that the master does not show."""
    students = len(ran[0])
    order = sorted(range(len(cells)), key=lambda number: -max(one.seconds for one in ran[number]))
    lines = ["slowest cells     half were done    all were done"]
    for number in order[:SLOWEST]:
        seconds = [one.seconds for one in ran[number]]
        lines.append(f"  cell {number + 1:>2}         {statistics.median(seconds):12.1f} s  {max(seconds):13.1f} s")
    if peak:
        lines.append(f"memory: {peak / 1e9:.1f} GB at most, {peak / students / 1e6:.0f} MB for each student")
    odd = [(number, student, one.odd) for number, row in enumerate(ran) for student, one in enumerate(row) if one.odd]
    lines += [f"cell {number + 1}, student {student}: {text}" for number, student, text in odd[:10]]
    lines.append(
        f"{len(odd)} of {len(cells) * students} results were not those of the master"
        if odd
        else "everybody got what the master shows, in every cell: no false alarm"
    )
    return lines


def _first_line(cell):
    return "".join(cell["source"]).strip().split("\n")[0][:70]
