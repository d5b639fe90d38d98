"""A training step that overlaps the all-reduce of its buckets with the backward pass."""

from ...verdicts import exports

__getattr__, __dir__, __all__ = exports.attach(__name__, __file__)  # the names are in __init__.pyi
