"""A training step that overlaps the all-reduce of its buckets with the backward pass."""

from ...utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
