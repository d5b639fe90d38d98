"""`ringlab bench`: compare ringlab's all-reduce with MPI and Gloo in one run."""

from ...verdicts import exports

__getattr__, __dir__, __all__ = exports.attach(__name__, __file__)  # the names are in __init__.pyi
