"""Where the ticks of an axis stand, and what they say: one manner for all figures.

plotly's own ticks of a logarithmic axis read "2, 5, 1" without their power, or "0.001" beside "100u".
"""

import math

from ...utils.format_units import BYTES, SECONDS, in_unit

MOST = 9  # labels of an axis
UNITS = {"s": SECONDS, "B": BYTES}
RAISED = str.maketrans("-0123456789", "⁻⁰¹²³⁴⁵⁶⁷⁸⁹")


def log_ticks(low, high):
    """Round numbers from `low` to `high`, both above 0: powers of ten; where they are few 1, 2 and 5 times those.

    >>> log_ticks(0.002, 3), log_ticks(0.07, 3), log_ticks(0.31, 0.68)
    ([0.01, 0.1, 1.0], [0.1, 0.2, 0.5, 1.0, 2.0], [0.4, 0.5, 0.6])
    """
    first, last = math.floor(math.log10(low)), math.ceil(math.log10(high))
    for factors in ((1,), (1, 2, 5)):
        ticks = [float(f"{factor}e{k}") for k in range(first, last + 1) for factor in factors]
        ticks = [tick for tick in ticks if low <= tick <= high]
        if len(ticks) >= 3:
            return ticks[:: math.ceil(len(ticks) / MOST)]
    return linear_ticks(low, high)


def linear_ticks(low, high, most=6):
    """Round numbers from `low` to `high`, about `most` of them.

    >>> linear_ticks(0, 23), linear_ticks(-1, 1, 4)
    ([0.0, 5.0, 10.0, 15.0, 20.0], [-1.0, -0.5, 0.0, 0.5, 1.0])
    """
    if not high > low:
        return [low]
    rough = (high - low) / most
    power = 10.0 ** math.floor(math.log10(rough))
    step = next(factor * power for factor in (1, 2, 5, 10) if factor * power >= 0.999 * rough)
    return [float(f"{k * step:.12g}") for k in range(math.ceil(low / step - 1e-9), math.floor(high / step + 1e-9) + 1)]


def tick_texts(ticks, unit=""):
    """What stands at the ticks. unit: "s" or "B" for times and bytes in their units, else plain numbers.

    >>> tick_texts([1e-4, 1e-3], "s"), tick_texts([0.01, 1000.0, 20000.0]), tick_texts([1e-7, 1e-3])
    (['100 µs', '1 ms'], ['0.01', '1,000', '20,000'], ['10⁻⁷', '10⁻³'])
    """
    if unit in UNITS:
        return [in_unit(tick, UNITS[unit], 3).replace("us", "µs") if tick else "0" for tick in ticks]
    if all(tick == 0 or 1e-4 <= abs(tick) < 1e7 for tick in ticks):
        return [f"{tick:,.10g}" for tick in ticks]
    return [_power(tick) for tick in ticks]


def _power(tick):
    factor, power = f"{tick:.2e}".split("e")
    raised = f"10{str(int(power)).translate(RAISED)}"
    return raised if float(factor) == 1 else f"{float(factor):g}·{raised}"
