"""What all ways of compressing share: arrays as messages, messages as arrays, and their place on a wire.

A message is a list of arrays. The first is empty and has the shape and dtype of what was compressed, which a plain
array's header tells for nothing too; the others hold every byte that counts. An empty array has no others.
"""

import hashlib
from dataclasses import dataclass
from typing import Any

import numpy as np

from ..algorithms._messages import map_leaves
from ..runs.compressed import chunk_of
from ..verdicts import BadInput
from ..wires.codec import base
from ..wires.tensors import like, to_numpy


@dataclass(frozen=True, kw_only=True)
class Compressor:
    """Compresses arrays of floats. Given to `rl.run` in `wraps`, it compresses each message of the algorithm.

    adopt: a sender keeps what its receivers will see. Without it the owner of a complete chunk stays with its exact
    copy while all others hold the compressed one, and replicas differ.
    """

    adopt: bool = True

    @property
    def fair(self):
        """Whether the mean over many lots is right. Single draws may then be off by more than there was to send."""
        return False

    @property
    def _is_builtin(self):
        """Whether all its arithmetic is ours, so that an infinity is an overflow rather than a mistake."""
        return type(self).__module__.startswith(f"{__package__}.")

    def parts(self, x: Any, where: tuple) -> list:
        """The arrays that tell of the vector `x`, which has an element at least; `where` is for who draws lots."""
        raise NotImplementedError

    def vector(self, parts: list, size: int, dtype: Any) -> Any:
        """The vector of `size` elements of which `parts` tell."""
        raise NotImplementedError

    def compress(self, x, *where):
        """The message for an array of floats. where: whole numbers; other ones draw other lots."""
        x = base(np.asarray(x))
        if x.dtype.kind != "f":
            raise BadInput(f"{x.dtype} numbers cannot be compressed", "give floats, as in x.astype('float32')")
        if x.size >= 2**31:
            raise BadInput(f"{x.size} elements are too many for 32-bit indices", "compress parts of them")
        header = np.empty((*x.shape, 0), x.dtype)
        return [header, *self.parts(x.reshape(-1), where)] if x.size else [header]

    def decompress(self, message):
        """The array of a message, in the shape and dtype of the one that was compressed."""
        header, *parts = message
        shape = header.shape[:-1]
        if not parts:
            return np.zeros(shape, header.dtype)
        return self.vector(parts, int(np.prod(shape)), header.dtype).reshape(shape)

    def sent(self, x, *where):
        """What arrives when `x` is sent."""
        return self.decompress(self.compress(x, *where))

    def check(self, buffers, op, cast, pieces):
        """BadInput for a run that cannot be compressed.

        buffers: per rank its flat array, in the dtype of the sum.  cast: the wire's own dtype, or None.  pieces: into
        how many each buffer is cut before it is compressed.
        """
        name = type(self).__name__
        if op not in ("sum", "mean"):
            raise BadInput(f"op={op!r} does not go with compression", "a 0 for what is not sent is right in sums only")
        if cast:
            raise BadInput(f"wire_dtype={cast!r} does not go with compression", "leave out one of them")
        if buffers[0].dtype.kind != "f":
            advice = "give float32 inputs, as in x.astype('float32'), and leave out dtype= and accumulate="
            raise BadInput(f"{buffers[0].dtype} gradients cannot be compressed by {name}", advice)
        for rank, buffer in enumerate(buffers):
            (where,) = np.nonzero(~np.isfinite(buffer))
            if len(where):
                chunk = chunk_of(int(where[0]), len(buffer), len(buffers))
                raise BadInput(
                    f"rank {rank}'s input holds {buffer[where[0]]} in c{chunk} (element {where[0]})",
                    "compressed, it would spread or hide: look for where it comes from",
                    rank=rank,
                )

    def wrap(self, rank, send, recv, clock=None):
        """The pair that compresses what an algorithm on `rank` sends, and hands it arrays again."""
        seam = _Seam(self)
        return lambda x, dst: send(seam.out(x), dst), lambda src: seam.back(recv(src))


class _Seam:
    """What one rank sent and got in one run.

    What is handed on as it came, or sent to several ranks, goes as the same message: whatever the method, all ranks
    then decompress the same bytes. Only sums are compressed anew. Lots are drawn by what is compressed, so that ranks
    that hold the same sum send the same, too.
    """

    def __init__(self, method):
        self.method = method
        self.known = {}  # fingerprint of an array -> the message that says it

    def out(self, x):
        """A message of the algorithm, as it travels."""
        return map_leaves(self._compress, x)

    def back(self, message):
        """What came, as the algorithm sent it."""
        return map_leaves(self._decompress, message, is_leaf=_is_compressed)

    def _compress(self, leaf):
        x = to_numpy(leaf)
        if not _is_floats(x):
            return leaf
        mark = _fingerprint(x)
        message = self.known.get(mark)
        if message is None:
            message = self.method.compress(x, int.from_bytes(mark[-1][:8], "little"))
            if self.method.adopt:
                seen = self.method.decompress(message)
                self.known[_fingerprint(seen)] = message
                if x.flags.writeable:
                    x[...] = seen
        return [like(message[0], leaf), *message[1:]]  # the header of a tensor is a tensor

    def _decompress(self, leaf):
        if not _is_compressed(leaf):
            return leaf
        message = [to_numpy(leaf[0]), *leaf[1:]]
        x = self.method.decompress([base(part) if isinstance(part, np.ndarray) else part for part in message])
        self.known[_fingerprint(x)] = message
        return like(x.view(type(message[0])), leaf[0])  # whose `+` may be another


def _is_floats(x):
    return isinstance(x, np.ndarray) and x.dtype.kind == "f"


def _is_compressed(part):
    """Whether a part of a message is one compressed array. Floats travel only behind their header."""
    return type(part) is list and bool(part) and _is_floats(to_numpy(part[0]))


def _fingerprint(x):
    data = np.ascontiguousarray(x).view(np.ndarray)
    return x.shape, hashlib.blake2b(data.reshape(-1).view(np.uint8).data, digest_size=16).digest()
