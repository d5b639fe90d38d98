"""Whether a dry run describes the real run, and what is left of it if not.

The dry run works on zeros and ones, where a maximum, a clipped sum and a rounded sum all look like a plain sum. So its
terms are applied to the real inputs, and compared with what the ranks really returned.
"""

import numpy as np

from ..trace._numbers import Array, Numbers
from ..trace.events import Event
from ..trace.provenance import Provenance
from ._holdings import Terms, own_terms
from ._recorded import Recorded

ROUNDING = 0.05  # of the summed magnitudes: what code may lose by its own casts and still be said to add

Row = tuple[Event, tuple[tuple[int, Terms | None], ...]]  # an event and its changes


def is_contradicted(run: Recorded) -> bool:
    """Whether a rank returns a chunk that is not the sum of its terms."""
    logs = run.logs
    if run.probe is None or logs.builtin or logs.op not in ("sum", "mean"):
        return False
    if _has_unequal_weights(run.probe):
        return True
    if logs.tapped or logs.compressed or logs.buffers[0].itemsize == 1:  # then the loss need not be the code's
        return False
    ranks = [rank for rank, returned in enumerate(logs.returned) if returned.size]
    with np.errstate(all="ignore"):
        return any(_returns_other_values(run.probe, run.numbers, rank, run.returned(rank)) for rank in ranks)


def without_terms(row: Row) -> Row:
    """Keep which chunks an event moves and changes, but not whose inputs they hold."""
    event, changes = row
    return event._replace(terms=((),) * len(event.chunks)), tuple((chunk, None) for chunk, _ in changes)


def _has_unequal_weights(probe: Provenance) -> bool:
    """Whether repeated terms stand for fractions, as (0, 1, 2, 2) does for 1/4, 1/4 and 1/2, rather than for counts."""
    for final, totals in zip(probe.final, probe.totals):
        for contents, total in zip(final or (), totals):
            terms = [(chunk, term) for chunk, some in contents or () for term in some]
            counted = [total, total * probe.ranks]  # in a sum, or in a mean
            if len(set(terms)) < len(terms) and not np.isclose(len(terms), counted, rtol=ROUNDING).any():
                return True
    return False


def _returns_other_values(probe: Provenance, numbers: Numbers, rank: int, returned: list[Array]) -> bool:
    for chunk, contents in enumerate(probe.final[rank] or ()):
        if contents is None or any(source != chunk for source, _ in contents):
            continue  # its terms do not claim to be all that it holds
        values = returned[chunk].astype(complex)
        inputs = np.array([one.start[chunk][: len(values)] for one in numbers.ranks]).astype(complex)
        terms = own_terms(contents, chunk)
        weights = np.bincount(np.array(terms, int), minlength=probe.ranks) / max(1, len(terms))
        weights *= probe.totals[rank][chunk]
        errors = np.abs(values - weights @ inputs)
        allowed = ROUNDING * (weights @ np.abs(inputs)).max(initial=0)
        if (errors[np.isfinite(errors)] > allowed).any():  # a sum that overflows is still a sum
            return True
    return False
