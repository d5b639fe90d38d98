"""Whether this process is grading. A hidden test's data must not reach a student through values or prints."""

import os
import sys

GRADING = "RINGLAB_GRADING"  # the environment variable that `ringlab grade` sets


def is_grading() -> bool:
    """Return whether `ringlab grade`, `nbgrader autograde` or otter's autograder is running this code."""
    otter = getattr(sys.modules.get("otter"), "Notebook", None)
    return (
        os.environ.get(GRADING) == "on"
        or os.environ.get("NBGRADER_EXECUTION") == "autograde"
        or getattr(otter, "_grading_mode", False) is True
    )
