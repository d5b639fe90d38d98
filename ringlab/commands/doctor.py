"""`ringlab doctor`: say whether this machine is ready for the lab."""

import argparse
import contextlib
import os

from ..classroom.lab.doctor import examine, report


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quiet", action="store_true", help="print only problems")


def command(options: argparse.Namespace) -> int:
    """Examine this machine and print what was found. Gives 0 when it is ready, 1 when not."""
    if options.quiet:  # it runs while the first page loads: let that go first
        with contextlib.suppress(OSError, AttributeError):
            os.nice(5)
    findings = examine()
    if text := report(findings, options.quiet):
        print(text, flush=True)
    return int(any(finding.level == "bad" for finding in findings))
