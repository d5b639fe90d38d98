"""Masked arrays of the dtypes in ml_dtypes. NumPy knows no extreme value with which to fill their gaps."""

from typing import Any

import numpy as np


class NarrowMaskedArray(np.ma.MaskedArray):
    """Finds its extremes in float32, which holds each of its values exactly."""

    def _widened(self) -> Any:
        if self.dtype.kind != "V" and self.dtype.itemsize > 1:  # the outcome of `astype` or of arithmetic
            return np.ma.MaskedArray(np.asarray(self), self.mask)
        return np.ma.MaskedArray(np.asarray(self).astype(np.float32), self.mask)

    def _narrowed(self, extreme: Any) -> Any:
        return extreme if extreme is np.ma.masked else extreme.astype(self.dtype)

    def max(self, *args: Any, **options: Any) -> Any:
        return self._narrowed(self._widened().max(*args, **options))

    def min(self, *args: Any, **options: Any) -> Any:
        return self._narrowed(self._widened().min(*args, **options))

    def argmax(self, *args: Any, **options: Any) -> Any:
        return self._widened().argmax(*args, **options)

    def argmin(self, *args: Any, **options: Any) -> Any:
        return self._widened().argmin(*args, **options)
