"""The table of values as a notebook displays it: short numbers in one notation, on lines that fit the page."""

import functools
import re
from collections.abc import Sequence

import numpy as np

from ._array_text import _float, array_texts
from ._arrivals import Arrival, _wide
from ._messages import MessageIndex
from ._numbers import Sample
from ._value_table import WIDTH, ValueTable

PAGE = 96  # characters that JupyterLab shows beside its file browser, in a window of 1,280 pixels


class NotebookTable(ValueTable):
    """Writes the same messages as `ValueTable`."""

    def paragraphs(self, messages: MessageIndex, round: int | None) -> list[str]:
        """Show as many elements as fit on every line. A remark wraps rather than cut a chunk that is whole."""
        for width in (WIDTH, 63, 54, 45):
            self._width = width
            paragraphs = super().paragraphs(messages, round)
            lines = re.findall(r"^rank .*\.\]  \(rounded\)|^rank .*\]", "\n".join(paragraphs), re.MULTILINE)
            if all(len(line) <= PAGE for line in lines):
                break
        return paragraphs

    @functools.cached_property
    def _low_precision(self) -> bool:
        """Whether the run adds or sends in 16 bits or fewer."""
        assert self._numbers
        first = self._numbers.ranks[0]
        sent = [sample.head for step in first.steps for sample in step.data]
        return any(array.itemsize <= 2 for array in first.start + sent)

    @functools.cached_property
    def _notation(self) -> str:
        """A format that gives nine inputs in ten at least three digits, or "" if the numbers need no common one."""
        assert self._numbers
        inputs = np.concatenate([_wide(chunk).real for rank in self._numbers.ranks for chunk in rank.input])
        sizes = np.abs(inputs[np.isfinite(inputs) & (inputs != 0)]).astype(float)
        whole = (sizes % 1 == 0) & (sizes < 1e18)
        short = np.isclose([float(f"{size:.5g}") for size in sizes], sizes, rtol=1e-7, atol=0)
        if (whole | short).all():  # numbers that were typed stay as they are
            return ""
        exponent = int(np.floor(np.log10(np.quantile(sizes, 0.1))))
        if not -3 <= exponent <= 6:
            return " .4e" if self._low_precision else " .2e"
        return "" if self._low_precision else f" .{max(1, 2 - exponent)}f"

    def _number(self, value: np.floating) -> str:
        number = float(value)
        if number.is_integer() and abs(number) < (1e4 if self._notation else 1e18):
            return _float(value)
        if not self._notation:  # enough digits for what was typed, and too few for the noise
            if 1e4 <= abs(number) < 1e18:
                return str(round(number, 3))
            if self._low_precision or value.itemsize <= 4:
                return f"{number:.6g}"
            return f"{number:.12g}"
        text = format(number, self._notation)
        if float(text) == 0 or len(text) > 14:  # far from the other numbers
            text = f"{number: .2e}"
        return re.sub(r"e\+?(-?)0?", r"e\1", text)

    def _texts(self, samples: Sequence[Sample]) -> list[str]:
        texts = array_texts(samples, self._width, self._number)
        if re.search(r"\d\.\d|\de", "".join(texts)):
            self._used.add("shortened")
        return texts

    def _loss(self, arrival: Arrival) -> str:
        """Above 16 bits, a rounding is marked only if an operand vanishes or the sum is visibly off."""
        if arrival.loss != "rounded" or arrival.after.head.itemsize <= 2:
            return arrival.loss
        old, came, new = (_wide(sample.head) for sample in (arrival.before, arrival.message, arrival.after))
        with np.errstate(all="ignore"):
            for one, other in ((old, came), (came, old)):
                vanished = (new == one) & np.isfinite(new) & (other != 0)
                visible = (abs(new - one - other) >= 0.5) & ("e" not in self._notation)
                if (vanished | visible).any():
                    return arrival.loss
        return ""
