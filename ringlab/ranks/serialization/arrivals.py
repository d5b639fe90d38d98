"""What the kernel has shipped, put together again on a rank: functions, and the learner's modules that they use.

Such a module is as the kernel had it, not as its file is now, and holds what the code that came with it uses. It is not
in `sys.modules`: a function that imports it by its name reads the file.
"""

import functools
import types

made: dict = {}  # id of a module's variables -> the module


def load(data):
    """What the kernel has shipped."""
    import cloudpickle

    return cloudpickle.loads(data)


def module(about):
    """An empty module with its names: __name__, __package__, __file__, __path__."""
    new = types.ModuleType(about["__name__"])
    vars(new).update(about)
    made[id(vars(new))] = new
    return new


def whole(thing, filled):
    """`thing`, when the modules that it uses are filled."""
    return thing


def fill(modules, filled):
    """Give modules, pairs of one and a dict, their variables."""
    for one, variables in modules:
        vars(one).update(variables)


def cached(function, maxsize, typed):
    """What `functools.cache` and `functools.lru_cache` make of a function, with nothing in it yet."""
    return functools.lru_cache(maxsize, typed)(function)
