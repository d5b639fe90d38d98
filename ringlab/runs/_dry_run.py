"""What the dry run shows about an all-reduce, whatever its inputs.

It can find a mistake that a run does not show. The default inputs are equal in every chunk, for example, so a ring that
adds chunk 0 to chunk 2 still ends with 1111 everywhere.
"""

import math
from dataclasses import dataclass

from ..trace._assessment import Code
from ..trace.provenance import Contents, Provenance

SAME_SCALE = 0.01  # how far the code's own casts may move a common factor


@dataclass(frozen=True)
class Findings:
    """What the dry run returned. `mistake` completes the sentence "the code ..."."""

    code: Code = Code.UNKNOWN
    mistake: str = ""
    incomplete: bool = False  # whether some chunk lacks or repeats an input
    averages: bool = False
    finite: bool = True  # False if the code makes infinity or NaN even of zeros and ones


def findings_of(probe: Provenance | None, op: str) -> Findings:
    """Read the chunks that the ranks returned in the dry run."""
    if probe is None:
        return Findings()
    totals = [total for row in probe.totals for total in row]
    if not _is_readable(probe, op):
        return Findings(finite=all(map(math.isfinite, totals)))
    chunks = [pair for returned in probe.final for pair in enumerate(returned or ())]
    complete = sum(_is_complete(contents, chunk, probe.ranks, op) for chunk, contents in chunks)
    if complete < len(chunks):
        if not _reads_every_message(probe):
            return Findings()
        mistake = "omits or repeats inputs"
        if any(source != chunk for chunk, contents in chunks for source, _ in contents or ()):
            mistake = "mixes up chunks"
        return Findings(Code.WRONG, f"{mistake} ({complete} of {len(chunks)} chunks complete)", incomplete=True)
    if op in ("max", "min") or _all_near(totals, probe.ranks):
        return Findings(Code.CORRECT)
    return Findings(Code.WRONG, "scales the sum", averages=_all_near(totals, 1))


def final_counts(probe: Provenance | None, ranks: int) -> list[int | None] | None:
    """Return `times_counted` for each chunk that each rank returns, or None if that is not known."""
    if probe is None:
        return None
    counts: list[int | None] = []
    for returned in probe.final:
        if returned is None or len(returned) != ranks:
            return None
        counts += [times_counted(contents, chunk, ranks) for chunk, contents in enumerate(returned)]
    return counts


def times_counted(contents: Contents, chunk: int, ranks: int) -> int | None:
    """How often a chunk contains each rank's input. None if the ranks differ, or if it contains anything else."""
    if contents is None or len(contents) != 1 or contents[0][0] != chunk:
        return None
    counts = {contents[0][1].count(rank) for rank in range(ranks)}
    if len(counts) > 1:
        return None
    return counts.pop()


def _is_readable(probe: Provenance, op: str) -> bool:
    for returned in probe.final:
        if returned is None or None in returned:
            return False
        if op == "min" and not all(returned):  # the minimum of one-hot vectors is zero
            return False
    return True


def _is_complete(contents: Contents, chunk: int, ranks: int, op: str) -> bool:
    if not contents or len(contents) != 1 or contents[0][0] != chunk:
        return False
    terms = contents[0][1]
    if op in ("max", "min"):  # repeating an input does not change an extreme
        return len(set(terms)) == ranks
    return terms == tuple(range(ranks))


def _reads_every_message(probe: Provenance) -> bool:
    """Code that is written for one length or dtype sends unreadable messages in the dry run, and may be correct."""
    return all(
        contents is not None
        for rank, kinds in enumerate(probe.kinds)
        for place in range(len(kinds))
        for contents, _, _ in probe.layout(rank, place)
    )


def _all_near(totals: list[float], value: int) -> bool:
    return all(math.isclose(total, value, rel_tol=SAME_SCALE) for total in totals)
