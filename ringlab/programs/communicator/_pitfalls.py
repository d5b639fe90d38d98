"""A warning for a mistake in a user's algorithm. Unlike `rl.run`, a communicator has no reference result to check."""

import numpy as np

from ...algorithms._copies import ChunkList
from ...algorithms.chunks import Chunks
from ...ranks.remarks import NumberWarning, tell


def warn_of_lost_assignments(chunks: Chunks, shallow_copy: ChunkList) -> None:
    """Warn if arrays were stored in a shallow copy of the returned `chunks`, and none of them got there."""
    stored = [array for array in shallow_copy.new_arrays() if array.size]
    if stored and not any(np.array_equal(array, part, equal_nan=True) for array in stored for part in chunks):
        text = "arrays stored in copy.copy(chunks) did not reach the chunks that the algorithm returned"
        tell(f"{text}: work on chunks itself, or return the copy", NumberWarning)
