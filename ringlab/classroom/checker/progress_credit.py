"""Which results of `rl.check` count as a learner's progress.

They are stored under the function's name. If that is the name of an exercise, a pass counts only when it shows all
that the lesson's own check would.
"""

import os
from pathlib import Path
from typing import Any

from ..records import ledger
from .experiment_claims import CARDS
from .verdict import Verdict

RANKS, TIMEOUT = (1, 2, 3, 4, 5, 8), 5.0  # the defaults of `rl.check`
# The `ranks` and `at_most` that the lessons pass.
ALLREDUCES: dict[str, tuple[tuple[int, ...], Any]] = {
    "my_ring": (RANKS, "ring"),
    "my_allreduce": ((8,), {"rounds": 6, "bytes": 1.75}),
    "tour_ring": (RANKS, "ring"),
}
COMPRESSOR, COMPRESSED_SHARE = "compress", 0.25
CATALOGUE = Path(__file__).parents[1] / "exercises"  # each other exercise is stored under the name of its file here


def record(name: str, verdict: Verdict, timeout: float, as_in_lesson: bool) -> None:
    """Store the result, unless it would be taken for that of an exercise that demands more, or something else."""
    if verdict.borrowed or verdict.verdict == "NOT_WRITTEN":
        return
    is_exercise = name in (*ALLREDUCES, COMPRESSOR, *CARDS) or os.path.isfile(CATALOGUE / f"{name}.py")
    if not is_exercise or (as_in_lesson and timeout <= TIMEOUT):
        ledger.keep("exercises", name, verdict.passed)
