"""The lessons' exercises other than writing an all-reduce: one module each, with a `check(answer)` function.

    rl.exercises.star.check(door)

A check gives an Outcome: true when it passed, and a text that says what to look at when not. An exercise that is still
a stub is "not written yet", so that a lesson runs from top to bottom. (All-reduces are judged by `rl.check`.)
"""

from ...utils import lazy_exports
from ..harness.outcome import Outcome as Outcome

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
__all__.append("Outcome")
