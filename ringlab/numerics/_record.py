"""The stored measurements of GPT-2. `data/README.md` gives their method, limits and credit."""

import functools
from dataclasses import dataclass
from pathlib import Path

import numpy as np

FILE = Path(__file__).parent / "data" / "gpt2.npz"


@dataclass(frozen=True, eq=False)
class Record:
    """What `gpt2_record` returns."""

    gradients: np.ndarray
    blocks: dict[str, np.ndarray]
    largest: dict[str, np.ndarray]
    ready: dict[str, float]

    def __repr__(self) -> str:
        return (
            f"GPT-2 small: .gradients of shape {self.gradients.shape}, .blocks and .largest of "
            f"{len(self.blocks)} matrices, .ready of {len(self.ready)} parameters"
        )


def gpt2_record() -> Record:
    """Load sampled gradients of the pretrained GPT-2 small, and the timing of its backward pass on a CPU.

    Each rank computed the gradient of the mean loss on its own 64 tokens of *Pride and Prejudice*. The samples come
    from three weight matrices, in the first, a middle and the last layer. Nothing is downloaded.

    Returns
    -------
    Record
        Its arrays are float32 and read-only, with one row per rank.

        - `gradients`: shape (256, 1536), with 512 scattered elements of each matrix in turn.
        - `blocks`: by the name of the matrix, 32 blocks of 256 consecutive elements on 16 ranks, shape (16, 8192).
        - `largest`: by the same names, the largest magnitude in the whole matrix on each of those 16 ranks.
        - `ready`: by the name of each parameter, the fraction of the backward pass after which its gradient is ready.

    Examples
    --------
    >>> gpt2_record().gradients[:8].shape
    (8, 1536)
    """
    arrays = _arrays()
    layers = arrays["layers"].tolist()
    return Record(
        gradients=arrays["gradients"],
        blocks=dict(zip(layers, arrays["blocks"], strict=True)),
        largest=dict(zip(layers, arrays["largest"], strict=True)),
        ready=dict(zip(arrays["parameters"].tolist(), arrays["ready"].tolist(), strict=True)),
    )


@functools.cache
def _arrays() -> dict[str, np.ndarray]:
    with np.load(FILE, allow_pickle=False) as file:
        arrays = dict(file)
    for array in arrays.values():
        array.flags.writeable = False  # one copy serves all callers
    return arrays
