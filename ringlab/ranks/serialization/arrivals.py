"""What the kernel has shipped, put together again on a rank: functions, and the learner's modules that they use.

Such a module is as the kernel had it, not as its file is now, and holds what the code that came with it uses.
`user_modules` makes it importable.
"""

import contextvars
import functools
import itertools
import sys

from .user_modules import ShippedModule, complete_eager

made: dict = {}  # id of a module's variables -> the module
importable: dict = {}  # name -> the module, for those that the kernel has in `sys.modules`
# If set, this gets the attributes of each class when it first arrives by value.
new_classes: contextvars.ContextVar[dict[type, dict[str, object]] | None]
new_classes = contextvars.ContextVar("new_classes", default=None)


def load(data):
    """What the kernel has shipped. If that cannot be loaded and a second pickle follows it, that is loaded instead."""
    import cloudpickle

    before, known = len(made), set(importable)
    noted = new_classes.get()
    classes_before = len(noted or ())
    try:
        thing = cloudpickle.loads(data)
    except Exception:
        import pickletools

        end = 1 + max(position for _, _, position in pickletools.genops(data))
        if end == len(data):
            raise
        for name in importable.keys() - known:  # these modules are only half filled
            del importable[name]
        return load(data[end:])
    if noted and len(noted) > classes_before:
        return load(data)  # Loading a class again runs hooks such as __init_subclass__, so they get a spare copy.
    # A virtual rank loads copies of modules that are already installed.
    copies = itertools.islice(reversed(made.values()), len(made) - before)
    complete_eager(one for one in copies if isinstance(sys.modules.get(one.__name__), ShippedModule))
    return thing


def module(about, names=(), imported=False):
    """An empty module with its __name__, __package__, __file__ and __path__. names: all that the kernel's one has."""
    new = ShippedModule(about, names)
    if imported:
        importable.setdefault(new.__name__, new)
    made[id(vars(new))] = new
    return new


def constant(thing: object, ignored: object = None) -> object:
    """`thing`, whatever comes with it. Pickle has loaded that too by then, such as the modules that `thing` uses."""
    return thing


def fill(modules, nested, classes, filled):
    """Give modules their variables: (module, dict, whether the code needs all the others too) for each."""
    for cls, qualname in nested:  # cloudpickle keeps only the last part, by which `pickle` would not find it
        cls.__qualname__ = qualname
    if (noted := new_classes.get()) is not None:
        noted.update({cls: vars(cls).copy() for cls in classes if cls not in noted})
    for one, variables, eager in modules:
        vars(one).update(variables)
        one._eager |= eager


def cached(function, maxsize, typed):
    """What `functools.cache` and `functools.lru_cache` make of a function, with nothing in it yet."""
    return functools.lru_cache(maxsize, typed)(function)
