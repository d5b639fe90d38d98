"""A step in which buckets travel while backward still computes."""

from ...verdicts import exports

__getattr__, __dir__, __all__ = exports.attach(__name__, __file__)  # the names are in __init__.pyi
