"""Run, trace and check code written for PyTorch or mpi4py."""

from ..verdicts import exports

__getattr__, __dir__, __all__ = exports.attach(__name__, __file__)  # the names are in __init__.pyi
