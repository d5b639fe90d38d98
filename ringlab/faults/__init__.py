"""Fault injection and recovery.

    orders.py   faults to order, as `rl.run(..., wraps=[rl.faults.crash(rank=2, round=1)])`
    recovery/   what goes on when a rank dies: the next ring and checkpoints

How a failure is found and told is not in here: `ranks` watches, `verdicts` has the words.
"""

from ..utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
