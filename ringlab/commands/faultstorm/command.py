"""The command line of the storm."""

import json
import sys

from ...ranks.launching.process import STARTS
from ...ranks.pool import START
from ...utils import validate
from ...utils.atomic_write import save_file
from ...utils.stored_files import refuse_newer
from .figures import figures, sentences
from .history import violations
from .plan import plan
from .watch import storm

VERSION = 1  # of the file that --json writes
WIRES = ("pipe", "shm")


def add_arguments(parser):
    """The options of `ringlab faultstorm`."""
    parser.add_argument("--count", type=int, default=200, metavar="N", help="number of faults (default: 200)")
    parser.add_argument("--seed", type=int, default=1, metavar="S", help="random seed (default: 1)")
    parser.add_argument("--wires", default=",".join(WIRES), help="comma-separated (default: pipe,shm)")
    parser.add_argument("--start", default=START, choices=STARTS, help=f"how ranks are started (default: {START})")
    parser.add_argument("--jobs", type=int, default=1, metavar="J", help="tests to run in parallel (default: 1)")
    parser.add_argument("--json", metavar="FILE", help="save the history, one JSON object per line, summary last")


def command(options):
    """Play, report, and give exit code 1 when any rule was broken, 130 when the storm was interrupted."""
    count, jobs = validate.whole("--count", options.count), validate.whole("--jobs", options.jobs)
    wires = tuple(validate.choice("--wires", wire.strip(), WIRES) for wire in options.wires.split(","))
    if options.json:
        refuse_newer(options.json, "fault history", VERSION)
    history = storm(plan(count, options.seed, wires), options.start, progress=sys.stderr.isatty(), jobs=jobs)
    broken = violations(history)
    found = {"what": "figures", "seed": options.seed, **figures(history), "violations": len(broken)}
    if options.json:
        save_file(options.json, "".join(json.dumps({"version": VERSION, **line}) + "\n" for line in [*history, found]))
    print("\n".join(sentences(found)))
    print("\n".join(broken[:20]) if broken else "0 violations")
    if any(line["what"] == "given up" for line in history):
        print(f"interrupted after {found['faults']} of {options.count} faults")
        return 130
    return 1 if broken else 0
