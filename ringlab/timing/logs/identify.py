"""Establish which collective a table measured, and on how many ranks.

Many logs name no program, and people shorten rank lists. But busbw * time / size is a known function of the collective
and the rank count, such as 2(P-1)/P for all-reduce, and the count, redop and root columns differ between collectives.
"""

import re
from bisect import bisect_left, bisect_right
from dataclasses import replace
from functools import partial
from statistics import median
from typing import NamedTuple

from ...utils import validate
from ...verdicts import BadInput
from ..cost import BUS_FACTORS
from .section import Layout, RankList, Record, Section

PASS_RANKS = "pass ranks= (--ranks on the command line)"
SLACK = 1e-4  # on the bus factor, in addition to the rounding of the printed numbers
ITEMSIZES = {"char": 1, "half": 2, "bfloat16": 2, "int": 4, "float": 4, "double": 8, "f8e4m3": 1, "f8e5m2": 1}
ITEMSIZES |= {f"{sign}int{bits}": bits // 8 for sign in ("", "u") for bits in (8, 32, 64)}


class Signature(NamedTuple):
    """How nccl-tests prints the rows of a collective."""

    has_redop: bool
    has_root: bool
    count_per_rank: bool
    validates_in_place: bool = True


SIGNATURES = {
    "allreduce": Signature(True, False, False),
    "sendrecv": Signature(True, False, False, False),
    "reduce": Signature(True, True, False),
    "reduce_scatter": Signature(True, False, True),
    "broadcast": Signature(False, True, False),
    "all_gather": Signature(False, False, True),
    "all_to_all": Signature(False, False, True, False),
    "hypercube": Signature(False, False, True),
    "gather": Signature(False, True, True),
    "scatter": Signature(False, True, True),
}


class Identity(NamedTuple):
    """The collective and the communicator of a run, and remarks on how they were found."""

    collective: str
    ranks: int
    per_host: int | None
    notes: tuple[str, ...]


def collective_of(program: str) -> str | None:
    """The collective that a benchmark measures, if it is a known one.

    >>> [collective_of(name) for name in ("all_reduce_perf", "AlltoAll", "OSU Reduce_scatter", "alltoallv_perf")]
    ['allreduce', 'all_to_all', 'reduce_scatter', None]
    """
    key = re.sub(r"^osu |_perf$|[-_]", "", program.lower())
    return next((name for name in SIGNATURES if name.replace("_", "") == key), None)


def bus_factor(collective: str, ranks: int) -> float:
    """busbw * time / size."""
    return float(BUS_FACTORS[collective](ranks))


def candidates(section: Section) -> list[str]:
    """The collectives that the section's announcement, or else its columns, allow."""
    if section.program:
        known = collective_of(section.program)
        return [known] if known else []
    row, parts = max(section.records, key=lambda record: record.nbytes), _parts(section)
    names = list(SIGNATURES)
    if row.dtype is None or (row.redop is None and row.root is None and parts in (None, 1)):
        return names  # someone has removed columns
    seen = (row.redop not in (None, "", "none"), row.root is not None and row.root >= 0)
    names = [name for name in names if SIGNATURES[name][:2] == seen]
    if parts is not None and (section.layout or section.devices.layout).ranks != 1:
        names = [name for name in names if SIGNATURES[name].count_per_rank == (parts > 1)]
    return names or list(SIGNATURES)


def split_jobs(section: Section) -> list[Section]:
    """Cut a table where its sizes start again and its busbw implies another rank count: it was pasted together."""
    sweeps: list[list[Record]] = []
    for record in section.records:
        if not sweeps or record.nbytes <= sweeps[-1][-1].nbytes:
            sweeps.append([])
        sweeps[-1].append(record)
    names = candidates(section)
    if len(sweeps) == 1 or section.layout:
        return [section]
    jobs = [replace(section, records=[])]
    common: dict[str, range] = {}  # the rank counts that fit all of the last job's rows, by collective
    for sweep in sweeps:
        bounds = _factor_bounds(Section(records=sweep))
        fits = {name: counts for name in names if (counts := _rank_range(name, bounds, SLACK))}
        both = {
            name: counts
            for name, old in common.items()
            if name in fits and (counts := range(max(old.start, fits[name].start), min(old.stop, fits[name].stop)))
        }
        if common and fits and not both:
            jobs.append(replace(section, records=[], bad=[], devices=RankList()))
        common = both or fits or common  # rows that no rank count explains are damaged, and stay where they are
        jobs[-1].records += sweep
    return jobs


def identify(section: Section, name: str, ranks: int | None, collective: str | None) -> Identity:
    """Identify a section, given what the user said about it. Raises BadInput if that is ambiguous or contradicted."""
    layout, names, bounds = section.layout or section.devices.layout, candidates(section), _factor_bounds(section)
    if not names:
        if collective is None or section.osu:
            advice = "use a blocking collective, such as osu_allreduce" if section.osu else "pass collective="
            raise BadInput(f"{name} is about {section.program}, which is not known here", advice)
        names, bounds = [collective], None
    possible = {one: _rank_range(one, bounds, SLACK) for one in ([collective] if collective else names)}
    names = _likely(section, possible, layout.ranks)
    assumed = len(names) > 1 and "allreduce" in names
    if assumed and ranks is not None:  # or a wrong count would choose another collective
        names = ["allreduce"]
    possible = {one: possible[one] for one in names}
    count, notes = ranks or layout.ranks, [*section.notes, *layout.notes]
    if count is None or not any(count in allowed for allowed in possible.values()):
        implied = _implied_ranks(section, names, bounds)
        if ranks is not None or implied is None or implied < (count or 0):
            error = _rank_error(name, count, ranks is not None, possible, bounds)
            if assumed and ranks is not None:
                raise BadInput(*error.lines, "if this is no all-reduce, pass collective= in Python")
            raise error
        count = implied
        notes.append(f"the rank count is derived from busbw; the log lists {len(section.devices):,}")
    if count != layout.ranks and len({device.host for device in section.devices.values()}) < 2:
        layout = Layout()  # the list may stop within the first host
    if ranks is None:
        names = [one for one in names if count in possible[one]]
    if len(names) > 1 and "allreduce" not in names:
        raise BadInput(
            f"{name} names no program, and its table could be from {' or '.join(names)}",
            "pass collective= to say which",
        )
    if len(names) > 1 or (assumed and ranks is not None):
        notes.append("the log names no program and its columns do not settle it; all-reduce is assumed")
    if layout.per_host and not layout.complete:
        notes.append(f"ranks per host ({layout.per_host}) are inferred from the lines that remain")
    return Identity(names[0], count, layout.per_host, tuple(notes))


def _likely(section: Section, possible: dict[str, range], listed: int | None) -> list[str]:
    """The collectives that the log itself points to: by its busbw, then by its other columns, then by its rank list."""
    names = [one for one, allowed in possible.items() if allowed] or list(possible)
    names = _narrow(section, names)
    if listed is None or listed == 1:  # a list of one rank may be a shortened one
        return names
    return [one for one in names if listed in possible[one]] or names


def _narrow(section: Section, names: list[str]) -> list[str]:
    """Apply the weaker evidence, as long as it leaves a candidate."""
    row = max(section.records, key=lambda record: (len(record.timings), record.nbytes))
    if len(row.timings) == 2 and row.timings[0].validated and row.timings[1].validated is not None:
        names = [one for one in names if SIGNATURES[one].validates_in_place == row.timings[1].validated] or names
    mentioned = {collective_of(program) for program in section.mentioned}
    names = [one for one in names if one in mentioned] or names
    if row.dtype and row.redop is None and "all_gather" in names and "allreduce" not in names:
        return ["all_gather"]  # the only one of these whose older releases have no redop column
    unlikely = "all_gather" if row.redop == "" else "hypercube"  # hypercube leaves redop blank
    return [one for one in names if one != unlikely] or names


def _parts(section: Section) -> int | None:
    """size / (count * itemsize): the rank count if `count` is per rank, else 1."""
    row = max(section.records, key=lambda record: record.nbytes)
    if row.count and row.dtype in ITEMSIZES:
        return max(1, round(row.nbytes / row.count / ITEMSIZES[row.dtype]))
    return None


def _factor_bounds(section: Section) -> tuple[float, float] | None:
    """Bounds on the bus factor from the most precise rows. Medians keep a damaged row from deciding."""
    bounds = [one.bus_factor for record in section.records for one in record.timings if one.bus_factor]
    bounds = [pair for pair in bounds if pair[0]] or bounds  # a busbw of 0.00 says almost nothing
    best = sorted(bounds, key=lambda pair: pair[1] - pair[0])[: 5 if len(bounds) > 5 else 3]
    return (median(low for low, _ in best), median(high for _, high in best)) if best else None


def _rank_range(collective: str, bounds: tuple[float, float] | None, slack: float) -> range:
    """The rank counts whose bus factor lies within the bounds."""
    counts, key = range(1, validate.MOST_RANKS + 1), partial(bus_factor, collective)
    if bounds is None:
        return counts
    return counts[bisect_left(counts, bounds[0] - slack, key=key) : bisect_right(counts, bounds[1] + slack, key=key)]


def _implied_ranks(section: Section, names: list[str], bounds: tuple[float, float] | None) -> int | None:
    """The rank count, if the table allows only one."""
    ranges, parts = [_rank_range(one, bounds, 0) for one in names], _parts(section)
    if parts and parts > 1 and any(parts in allowed for allowed in ranges):
        return parts
    counts = {count for allowed in ranges for count in allowed[:2]}
    return counts.pop() if len(counts) == 1 else None


def _rank_error(
    name: str, count: int | None, from_user: bool, possible: dict[str, range], bounds: tuple[float, float] | None
) -> BadInput:
    collective, allowed = next((pair for pair in possible.items() if pair[1]), next(iter(possible.items())))
    advice = PASS_RANKS
    if not allowed:
        advice = "no rank count explains that: check which program wrote the table, and whether it was edited"
    elif allowed[-1] < validate.MOST_RANKS:
        advice += f"; busbw implies {allowed[0]:,}" + f" to {allowed[-1]:,}" * (len(allowed) > 1)
    if count is None or bounds is None:
        return BadInput(f"{name} does not say how many ranks there were", advice)
    return BadInput(
        f"the busbw column of {name} contradicts {f'ranks={count}' if from_user else 'its rank list'}: "
        f"{collective} with P = {count:,} has busbw/algbw = {bus_factor(collective, count):.4g}, "
        f"but the log has {sum(bounds) / 2:.4g}",
        advice,
    )
