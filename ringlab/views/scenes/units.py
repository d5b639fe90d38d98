"""Times, sizes and names as the figures write them, at any magnitude. `cost_model.js` does the same."""

from __future__ import annotations

from ...utils.format_units import BYTES, SECONDS, in_unit


def _written(value: float, units: tuple[tuple[str, float], ...]) -> str:
    if not value:
        return "0"
    name, size = units[0] if value >= units[0][1] else units[-1]
    if not 1e-3 * units[-1][1] <= value < 1e6 * units[0][1]:
        return f"{value / size:.3g} {name}"
    return str(in_unit(float(f"{value * (1 + 1e-9):.3g}"), units, 3))


def noun(algorithm: str) -> str:
    """How a sentence refers to an algorithm, after "the".

    >>> noun("ring"), noun("pass_around")
    ('ring', 'pass around all-reduce')
    """
    return algorithm if algorithm in ("ring", "tree", "star", "torus") else f"{algorithm.replace('_', ' ')} all-reduce"


def time_text(seconds: float) -> str:
    """Three significant digits and a unit.

    >>> time_text(1.2345e-5), time_text(0), time_text(3e9)
    ('12.3 µs', '0', '3e+09 s')
    """
    return _written(seconds, SECONDS).replace(" us", " µs")


def size_text(nbytes: float) -> str:
    """The same for bytes.

    >>> size_text(1.2e6), size_text(5e12)
    ('1.2 MB', '5 TB')
    """
    return _written(nbytes, (("PB", 1e15), ("TB", 1e12), *BYTES))
