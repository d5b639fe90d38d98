"""Error feedback: what was not sent is not lost, it is sent later.

    corrected = gradient + owed          what should go out
    owed      = corrected - sent         what did not: on the next step it is added again

so that, step by step, the sum of all that was sent and what is still owed are the sum of all gradients (Seide et al.
2014; Karimireddy et al., arXiv 1901.09847). What counts is what *this* rank sent, before the ranks' parts are added.
"""

import numpy as np

from ..utils import validate
from ..verdicts import BadInput
from ..wires.codec import base
from .compressor import Compressor


class Memory:
    """One rank's error-feedback residuals, by parameter name.

    They are kept by name because gradients may be grouped differently from step to step. `owed` is a dict of arrays
    that can be saved and sent; `Memory(owed)` resumes from it.
    """

    def __init__(self, owed=None):
        self.owed = {} if owed is None else {name: np.array(x) for name, x in _named("owed", owed).items()}

    def __repr__(self):
        return f"Memory of {len(self.owed)}: {', '.join(map(str, self.owed))}" if self.owed else "Memory: no residuals"

    def send(self, gradients, method, *where):
        """Compress gradients with error feedback, and return the message and its decompressed gradients by name.

        The difference between these and the corrected gradients becomes the new residual.

        Parameters
        ----------
        gradients
            A dict of arrays by name, which are sent as one message.
        method
            A compressor, such as `top_k(0.01)`.
        *where
            Integers, such as the rank and step, that select the random numbers of a stochastic method.
        """
        if not isinstance(method, Compressor):
            raise BadInput(
                f"method={validate.shown(method)} makes no messages", "give a way to send less, as top_k(0.01)"
            )
        corrected = self.corrected(gradients)
        if not corrected:
            raise BadInput("there are no gradients to send", "give a dict of arrays by name")
        message = method.compress(np.concatenate([x.reshape(-1) for x in corrected.values()]), *where)
        parts = np.split(method.decompress(message), np.cumsum([x.size for x in corrected.values()])[:-1])
        sent = {name: part.reshape(x.shape) for (name, x), part in zip(corrected.items(), parts, strict=True)}
        self.keep(corrected, sent)
        return message, sent

    def corrected(self, gradients):
        """Return the gradients plus their residuals. Raises `BadInput` if a gradient's shape has changed."""
        found = {}
        for name, gradient in _named("gradients", gradients).items():
            gradient, owed = base(np.asarray(gradient)), self.owed.get(name)
            if owed is not None and owed.shape != gradient.shape:
                raise BadInput(
                    f"{validate.shown(name)} has shape {gradient.shape}, but its residual has shape {owed.shape}",
                    "residuals are kept by name: give each parameter its own, and a new model a new Memory",
                )
            found[name] = gradient if owed is None else gradient + owed
        return found

    def keep(self, corrected, sent):
        """Store `corrected` minus `sent` as the residuals, and clear those of names that are missing from `sent`.

        A gradient that contains NaN or infinity leaves its residual unchanged.
        """
        for name, x in corrected.items():
            if name not in sent:
                self.owed.pop(name, None)
                continue
            with np.errstate(all="ignore"):
                left = x - sent[name]
            if np.isfinite(left).all():
                self.owed[name] = left


def _named(name, arrays):
    if not isinstance(arrays, dict):
        raise BadInput(f"{name}={validate.shown(arrays)} is not a dict", 'give arrays by name, as {"weights": x}')
    return arrays
