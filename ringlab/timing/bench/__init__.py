"""Compare ringlab's all-reduce with MPI and Gloo in one run. Its command line is in `commands/bench`."""

from ...utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
