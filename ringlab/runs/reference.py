"""What a reduction should give, element by element, and how far a right algorithm may be off.

Partial sums depend on the order of adding. So may an overflow: 1e308 + 1e308 - 1e308 - 1e308 is 0 in one order and
infinity in the other. Such elements are known here, so that nobody is blamed for them, and nothing hides behind them.
"""

from typing import Any, NamedTuple

import numpy as np

from ..algorithms.chunks import REDUCE
from ..wires.dtypes import format_of, is_float, is_short
from ._error import blocks

WIDE = 0.1  # a share of sum|x| beyond which the tolerance is worth narrowing
UNSCALED = (1.0, 1.0)


class Reference(NamedTuple):
    """values: the right result (of a mean: the sum), in a wide dtype.  weight: sum|x|, None for exact results.

    tolerance: how far off an element may be, None for not at all.  spills: where partial sums may be too large, None
    for nowhere.  beyond: where the result itself is.  modulus: what integers may be off by there, when messages cut
    them; else 0.  one_sign: per element, the share of its weight that the tolerance is if all its terms have one sign,
    otherwise 0; None if the tolerance is narrow anyway.
    """

    values: np.ndarray
    weight: np.ndarray | None = None
    tolerance: np.ndarray | None = None
    spills: np.ndarray | None = None
    beyond: np.ndarray | None = None
    modulus: int = 0
    one_sign: np.ndarray | None = None

    def first_difference(self, mine):
        """Index of the first wrong element of a flat result, or None; None as well when the sizes differ."""
        if mine.shape != self.values.shape:
            return None
        for block in blocks(mine.size):
            part = Reference._make(field[block] if isinstance(field, np.ndarray) else field for field in self)
            index = part._first_in_block(mine[block])
            if index is not None:
                return block.start + index
        return None

    def _first_in_block(self, mine):
        with np.errstate(all="ignore"):
            if self.tolerance is not None and self.values.dtype.kind == mine.dtype.kind == "f":
                if (np.abs(mine - self.values) <= self._tolerance_for(mine)).all():  # the usual case
                    return None
            right = (mine == self.values) | ((mine != mine) & (self.values != self.values))
            if self.tolerance is not None:
                far = np.maximum(mine, self.values) - np.minimum(mine, self.values)  # unsigned numbers have no minus
                right |= far <= self._tolerance_for(mine)  # the reference is wide, so this is too
            if self.spills is not None:
                right |= self.spilled(mine)
        (where,) = np.nonzero(~right)
        return int(where[0]) if len(where) else None

    def _tolerance_for(self, mine):
        """Partial sums of terms with one sign never exceed the result, so a small result has had small roundings."""
        if self.one_sign is None:
            return self.tolerance
        return self.tolerance - self.one_sign * np.maximum(self.weight - np.abs(mine.astype(np.float64)), 0)

    def depends(self, mine):
        """Whether a flat result was lost only because of the order in which it was added."""
        return bool((self.spilled(mine) & (True if self.beyond is None else ~self.beyond)).any())

    def spilled(self, mine):
        """Where a flat result was lost in a partial sum and could not help it."""
        if self.spills is None or mine.shape != self.values.shape:
            return np.zeros(mine.shape, bool)
        if self.modulus:
            return self.spills & (mine != self.values) & ((mine - self.values) % self.modulus == 0)
        return self.spills & ~np.isfinite(mine)


def reference(buffers, op, wire_dtype, scales=UNSCALED):
    """The Reference of reducing the ranks' flat buffers, in messages of `wire_dtype`.

    Integers must be exact; floats may be off by `rounding_share` of sum|x|. Give complex numbers as pairs: each part is
    a sum of its own. `scales` are the smallest and largest factor by which the code multiplies its terms for a while,
    so that they underflow or overflow sooner.
    """
    dtype, narrow = buffers[0].dtype, wire_dtype != buffers[0].dtype
    if dtype.kind in "iu":
        return _of_integers(buffers, op, wire_dtype if narrow else None)
    if op in ("max", "min") and not narrow and scales == UNSCALED:
        return Reference(_reduced(buffers, op))
    wide = np.result_type(dtype, np.float64)
    total, weight = buffers[0].astype(wide), np.abs(buffers[0]).astype(np.float64, copy=False)
    forms = [format_of(dtype)] + [format_of(wire_dtype)] * narrow
    with np.errstate(all="ignore"):
        for block in blocks(total.size):
            part, its_weight = total[block], weight[block]
            for buffer in buffers[1:]:
                REDUCE[op](part, buffer[block], out=part)
                its_weight += np.abs(buffer[block])
        share = rounding_share(len(buffers), {dtype, wire_dtype})
        tolerance = share * weight
        if op in ("max", "min"):  # an extreme is rounded only once, however often it is sent
            tolerance = rounding_share(1, {dtype, wire_dtype}) * np.abs(total)
        if narrow:
            tolerance += 4 * len(buffers) * forms[1].smallest
        if scales != UNSCALED:
            tolerance += len(buffers) * max(form.smallest for form in forms) / scales[0]
    found = Reference(total, weight, tolerance)
    if op in ("sum", "mean") and share > WIDE:
        found = found._replace(one_sign=share * (np.abs(total) == weight))
    limit = min(form.largest for form in forms) / scales[1]
    if weight.max(initial=0) < limit / 2:  # not so when a number is NaN
        return found
    if op in ("max", "min"):
        too_large = np.any([np.abs(buffer.astype(wide)) > limit for buffer in buffers], axis=0)
        return found._replace(spills=too_large, beyond=too_large)
    return _near_the_limit(found, buffers, limit, share)


def rounding_share(ranks, dtypes):
    """The share of sum|x| by which a sum may be off, if it is added and sent in these floating-point dtypes.

    Each may cost (P - 1) u in any order of adding (Higham, Accuracy and Stability of Numerical Algorithms, section
    4.2). That is doubled for the terms of higher order, and again for the reference's own rounding, which is
    negligible beside a format of 16 bits or fewer.
    """
    margin = 2 if any(map(is_short, dtypes)) else 4
    return margin * ranks * sum(format_of(dtype).u for dtype in dtypes)


def _near_the_limit(found, buffers, limit, share):
    """The Reference again, where sum|x| is so large that partial sums, or our own, may overflow: in small units."""
    (where,) = np.nonzero(~(found.weight < limit / 2))
    unit = 2.0 ** (len(buffers).bit_length() + 2)
    with np.errstate(all="ignore"):
        parts = np.array([buffer[where].astype(found.values.dtype) for buffer in buffers]) / unit
        total, weight = parts.sum(axis=0), np.abs(parts).sum(axis=0)
        known = np.where(np.isfinite(parts), parts, 0)
        largest = np.maximum(known.clip(min=0).sum(axis=0), -known.clip(max=0).sum(axis=0))  # of any partial sum
        slack = limit / unit * (1 + share)
        spills, beyond = np.zeros((2, *found.values.shape), bool)
        spills[where] = largest * (1 + share) >= limit / unit
        beyond[where] = np.isfinite(total) & (np.abs(total) > slack)
        found.values[where] = total * unit
        before = np.nan_to_num(found.tolerance[where], posinf=0)  # which allows for underflow too
        found.tolerance[where] = np.where(np.isfinite(weight), np.maximum(weight * share * unit, before), 0)
    return found._replace(spills=spills, beyond=beyond)


def _of_integers(buffers, op, wire_dtype):
    values = _reduced(buffers, op)
    cut = wire_dtype is not None and wire_dtype.itemsize < values.dtype.itemsize
    if wire_dtype is None or (wire_dtype.kind in "iu" and (op in ("max", "min") or not cut)):
        return Reference(values)
    weight = np.asarray(sum(np.abs(buffer.astype(np.float64)) for buffer in buffers))
    if is_float(wire_dtype):
        form: Any = format_of(wire_dtype)
        rounded = weight > 2**form.digits  # below, whole numbers are exact
        return Reference(values, weight, np.where(rounded, len(buffers) * (4 * form.u * weight + 1), 0))
    info = np.iinfo(wire_dtype)
    up, down = (sum(part(buffer.astype(np.float64), 0) for buffer in buffers) for part in (np.maximum, np.minimum))
    return Reference(values, spills=np.asarray((up > info.max) | (down < info.min)), modulus=2**info.bits)


def _reduced(buffers, op):
    values = buffers[0].copy()
    for buffer in buffers[1:]:
        REDUCE[op](values, buffer, out=values)
    return values
