"""The learner's modules that travel with a function: which of their variables it needs, as the kernel has them.

A module may hold locks, open files and large tables. So only what the code names goes along: `settings.SCALE` takes
SCALE. Where a module itself is handed on, as in `getattr(settings, name)`, that is all which the code might mean.
"""

import dis
import functools
import sys
import types

PLAIN = (bool, int, float, complex, str, bytes, type(None))
VARIABLES = ("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_NAME", "LOAD_CLASSDEREF")
ATTRIBUTES = ("LOAD_ATTR", "LOAD_METHOD", "STORE_ATTR", "DELETE_ATTR")
NAMES = ("__name__", "__package__", "__file__", "__path__")


class Globals:
    """Stands for the variables of a module, which its functions on a rank share with it."""

    def __init__(self, module):
        self.module = module


class Namespaces:
    """What one parcel needs of modules that travel."""

    def __init__(self, travels):
        self._travels = travels  # whether a module does
        self._modules, self._read, self._sent = {}, {}, {}  # by the id of a module; the last two are sets of names
        self._handed_on, self._words = set(), set()
        self.nested = []  # (class, its qualified name) for classes defined inside others
        self.imported_types: dict[str, set[str]] = {}  # names by module; `pickle` looks for them in its copy
        self.main = types.ModuleType("__main__")  # the definitions of the script or notebook that travel

    def add(self, module):
        """A module that something refers to."""
        self._modules[id(module)] = module
        if id(module) not in self._read:  # in a list, say, or as an attribute
            self._handed_on.add(id(module))
        package, _, name = module.__name__.rpartition(".")
        if self._is_one(parent := sys.modules.get(package)):  # importing a module imports its package
            self._need(parent, name if vars(parent).get(name) is module else "__name__")

    def define(self, thing):
        """Keep a function or class under its name in its module, where `pickle` looks for it."""
        module, (name, *inner) = sys.modules[thing.__module__], thing.__qualname__.split(".")
        if (inner and not isinstance(thing, type)) or name not in vars(module):
            return
        if inner:
            self.nested.append((thing, thing.__qualname__))
        if thing.__module__ == "__main__":
            vars(self.main)[name] = vars(module)[name]
            self._need(self.main, name)
        elif self._is_one(module):
            self._need(module, name)

    def _need(self, module, name):
        self._modules[id(module)] = module
        self._read.setdefault(id(module), set()).add(name)

    def globals_of(self, module):
        """What its functions get for their variables; only those that they use, unless somebody needs more."""
        self._read.setdefault(id(module), set())
        return Globals(module)

    def look(self, function):
        """Note which variables of which modules a function uses."""
        words, reads = named(function.__code__)
        self._words |= words
        known = function.__globals__
        home = sys.modules.get(known.get("__name__"))
        if {"globals", "eval"} & {variable for variable, _ in reads} and self._is_one(home):
            self._need(home, "__dict__")
        closed = dict(zip(function.__code__.co_freevars, function.__closure__ or (), strict=True))
        for variable, attributes in reads:
            value = known.get(variable)
            if variable in closed:
                value = _content(closed[variable])
            for attribute in attributes:
                if not self._is_one(value):
                    break
                self._read.setdefault(id(value), set()).add(attribute)
                value = vars(value).get(attribute)
            else:
                if self._is_one(value):
                    self._handed_on.add(id(value))

    def missing(self):
        """[(module, its variables, whether it is read as a dict)] that have not been asked for yet."""
        found = []
        for key, module in self._modules.items():
            new = key not in self._sent
            held, sent = vars(module), self._sent.setdefault(key, set(NAMES))
            names = self._read.get(key, set()).union(self.imported_types.get(module.__name__, ())) & held.keys()
            if key in self._handed_on:
                names |= self._words & held.keys()
                names |= {name for name, value in held.items() if type(value) in PLAIN}
            eager = "__dict__" in self._read.get(key, ()) or (key in self._handed_on and "vars" in self._words)
            if eager:
                names |= {"__dict__", *(name for name, value in held.items() if type(value) in PLAIN)}
            if names - sent or new:
                found.append((module, {name: held[name] for name in sorted(names - sent) if name in held}, eager))
                sent |= names
        return found

    def _is_one(self, value):
        return isinstance(value, types.ModuleType) and self._travels(value)


def about(module):
    """The names of a module: where its functions' relative imports begin."""
    held = vars(module)
    return {name: list(held[name]) if name == "__path__" else held[name] for name in NAMES if name in held}


@functools.lru_cache(4096)
def named(code):
    """(names and short texts in a code, [(variable, attributes that are taken of it one after the other)])."""
    words, reads = {*code.co_names}, []
    steps = list(dis.get_instructions(code))
    for i, step in enumerate(steps):
        if step.opname in VARIABLES:
            end = i + 1
            while end < len(steps) and steps[end].opname in ATTRIBUTES:
                end += 1
            reads.append((step.argval, tuple(one.argval for one in steps[i + 1 : end])))
    for const in code.co_consts:
        if isinstance(const, str) and const.isidentifier():
            words.add(const)
        elif isinstance(const, types.CodeType):
            inner = named(const)
            words, reads = words | inner[0], reads + inner[1]
    return words, reads


def _content(cell):
    try:
        return cell.cell_contents
    except ValueError:  # not set yet
        return None
