"""Run, trace and check code written for PyTorch or mpi4py."""

from ..utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
