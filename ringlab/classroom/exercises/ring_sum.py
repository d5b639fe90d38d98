"""Capstone stage 1: `ring_sum` is an all-reduce, and has the neighbours, rounds and bytes of a ring."""

from ..checker.checking import Check
from ..checker.efficiency import not_a_ring
from ..checker.verdict import Verdict
from ..checker.verdict_text import tell
from ..harness.hint_requests import remembered
from ..harness.outcome import Outcome, judged
from . import _capstone
from ._capstone import Answer

RANKS = (4, 1, 2, 3, 5, 8)  # the first is the one that feedback prefers


@judged
def check(ring_sum: Answer) -> Verdict | Outcome:
    """Check the function as ``rl.check(ring_sum, at_most="ring")`` does, and then that its schedule is a ring."""
    _capstone.require_own(ring_sum)
    verdict = examine(ring_sum, "pipe", record=True)
    return _capstone.borrowed(verdict.borrowed[0]) if verdict.borrowed else remembered(verdict)


def examine(ring_sum: Answer, wire: str = "virtual", record: bool = False) -> Verdict:
    """Return the verdict, without recording it as the learner's progress."""
    result = Check(ring_sum, list(RANKS), at_most="ring")
    result.judge(wire, _capstone.TIMEOUT)
    if not result.wrong:
        result.findings = {ranks: not_a_ring(result.seen[ranks]) for ranks in RANKS}
    verdict: Verdict = tell(result, record)
    return verdict
