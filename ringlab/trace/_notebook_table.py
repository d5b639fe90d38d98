"""The table of values as a notebook displays it, with the player's short numbers and its rule for roundings."""

import functools
from collections.abc import Sequence

import numpy as np

from ._array_text import _float, array_texts
from ._arrivals import Arrival
from ._notation import DIGITS, Notation, sign
from ._numbers import Sample
from ._rounding import inexact_sums
from ._value_table import WIDTH as PLAIN_WIDTH
from ._value_table import ValueTable

WIDTH = 60  # characters for the arrays of one line, so that it fits JupyterLab in a window of 1,280 pixels


class NotebookTable(ValueTable):
    @functools.cached_property
    def _notation(self) -> Notation:
        assert self._numbers
        return Notation.of(self._numbers)

    def _number(self, digits: int, value: np.floating) -> str:
        if not self._notation.in_full:  # padded, so that the columns line up
            return self._notation.text(value, digits).rjust(digits + 5)
        return _float(value) if float(value).is_integer() else self._notation.text(value, digits)

    def _texts(self, samples: Sequence[Sample]) -> list[str]:
        digits = DIGITS
        if any(sample.head.itemsize <= 2 for sample in samples):
            digits = 5  # so that roundings show
        elif all(sample.size == 2 for sample in samples) and not self._notation.in_full:
            digits = 3  # so that both elements fit
        if len(samples) == 3 and self._op in ("sum", "mean") and all(one.head.dtype.kind == "f" for one in samples):
            for old, came, new in zip(*(sample.head[:1] for sample in samples)):
                digits = self._notation.digits_for(old, came, new, digits)
        if not self._notation.in_full:
            self._used.add("digits")
        write = functools.partial(self._number, digits)
        whole = array_texts(samples, PLAIN_WIDTH, write)
        if self._notation.in_full and "..." not in "".join(whole):  # a small example wraps rather than lose elements
            return whole
        return array_texts(samples, WIDTH, write)

    def _sign(self, old: str, came: str, new: str) -> str:
        return sign([old, came], new, self._op)

    def _loss(self, arrival: Arrival) -> str:
        losses = inexact_sums(self._notation, arrival.before.head, arrival.message.head, arrival.after.head)
        with np.errstate(all="ignore"):
            if arrival.loss == "rounded" and arrival.after.head.dtype.kind != "c" and not any(losses):
                return ""
        return arrival.loss
