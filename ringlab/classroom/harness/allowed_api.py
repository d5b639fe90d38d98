"""Which parts of ringlab an answer may use. The grader enforces this, and a lesson's check warns of it."""

import dis
import functools
import inspect
import sys
from collections.abc import Collection, Iterator
from types import CodeType, FunctionType, ModuleType

from ... import algorithms
from ...trace.source import is_builtin

RUN = frozenset(f"ringlab.{name}" for name in ("run", "Network", "ALGORITHMS", *algorithms.__all__))
EXPERIMENT = RUN | {f"ringlab.{name}" for name in "launch numerics buckets compression cost scaling".split()}
# These can do an exercise's work. Any other part of ringlab, such as a figure, is for the teacher to judge.
SOLUTIONS = (EXPERIMENT - {"ringlab.Network", "ringlab.Chunks"}) | {
    f"ringlab.{name}" for name in "algorithms bugs check classroom exercises federated gossip sharding".split()
}
# The solutions that a check warns of. A lesson's own helpers, which the grader trusts, may use the others.
COLLECTIVES = (RUN & SOLUTIONS) - {"ringlab.run"} | {"ringlab.algorithms", "ringlab.bugs"}


def allowed_in(exercise: ModuleType) -> frozenset[str]:
    """Return the dotted names that an exercise allows. Its module may list them in ``MAY_USE``."""
    return frozenset(getattr(exercise, "MAY_USE", ()))


def warning(names: Collection[str]) -> list[str]:
    """Return the line that tells a student what these borrowed names cost, or nothing if there are none."""
    return [f"This answer earns no credit, because it uses ringlab's own `{min(names)}`."] if names else []


def warning_for(exercise: ModuleType | None, answers: Collection[object]) -> list[str]:
    """Return the `warning` for the answers to one of `rl.exercises`, and nothing for a teacher's own exercise."""
    if exercise is None or not exercise.__name__.startswith("ringlab."):
        return []
    earlier = getattr(exercise, "EARLIER", ())  # the check replaces these if they are borrowed
    found = {name for answer in answers for name in collectives_in(answer, earlier)}
    return warning([name for name in found if f"ringlab.{name}" not in allowed_in(exercise)])


def collectives_in(answer: object, skipped: Collection[str] = ()) -> set[str]:
    """Return the `COLLECTIVES` that an answer or its helpers name. Like the grader, this counts code that never runs.

    Helpers with a name in `skipped` are left out.
    """
    found: set[str] = set()
    pending, seen = [answer], {}
    while pending:
        thing = pending.pop()
        if id(thing) in seen:
            continue
        seen[id(thing)] = thing
        if thing is algorithms.ALGORITHMS:
            found.add("ringlab.ALGORITHMS")
        elif isinstance(thing, functools.partial):
            pending += [thing.func, *thing.args, *thing.keywords.values()]
        elif isinstance(thing, FunctionType) and is_builtin(thing):
            found.add(f"ringlab.{thing.__name__}" if thing.__name__ in algorithms.__all__ else "ringlab.algorithms")
        elif isinstance(thing, FunctionType) and str(thing.__module__).startswith("ringlab."):
            pending.append(inspect.unwrap(thing))
        elif isinstance(thing, FunctionType):
            variables = _variables(thing)
            found.update(_dotted_names(thing.__code__, variables))
            pending += [value for name, value in variables.items() if name not in skipped]
            pending += [*(thing.__defaults__ or ()), *(thing.__kwdefaults__ or {}).values()]
    return {name.removeprefix("ringlab.") for name in found & COLLECTIVES}


def is_bound_to(function: object, names: Collection[str]) -> bool:
    """Whether the notebook has this function under one of the names, as after ``my_ring = rl.ring_allreduce``."""
    return any(vars(sys.modules["__main__"]).get(name) is function for name in names)


@functools.lru_cache(64)
def _instructions(code: CodeType) -> list[dis.Instruction]:
    nested = [one for inner in code.co_consts if isinstance(inner, CodeType) for one in _instructions(inner)]
    return [*dis.get_instructions(code), *nested]


def _variables(function: FunctionType) -> dict[str, object]:
    """The values that a function takes from its notebook and from the functions around it."""
    names = {one.argval for one in _instructions(function.__code__) if one.opname == "LOAD_GLOBAL"}
    found = {name: function.__globals__[name] for name in names if name in function.__globals__}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
        try:
            found[name] = cell.cell_contents
        except ValueError:  # not assigned yet
            continue
    return found


def _dotted_names(code: CodeType, variables: dict[str, object]) -> Iterator[str]:
    """The names that some code takes from modules, such as "ringlab.all_gather" for `rl.all_gather`."""
    modules = {name: value.__name__ for name, value in variables.items() if isinstance(value, ModuleType)}
    imported = module = ""  # by the last import statement, and on top of the stack
    for one in _instructions(code):
        name = one.argval[-1] if isinstance(one.argval, tuple) and "FAST" in one.opname else one.argval
        if one.opname == "IMPORT_NAME":
            imported = module = name
        elif one.opname == "IMPORT_FROM":
            module = f"{imported}.{name}"
        elif one.opname in ("LOAD_ATTR", "LOAD_METHOD"):
            module = module and f"{module}.{name}"
        elif one.opname in ("STORE_FAST", "STORE_DEREF") and imported and module:
            modules[name], module = module, ""
        elif one.opname.startswith(("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_FAST")):
            module = modules.get(name, "")
        else:
            module = ""
        yield ".".join(module.split(".")[:2])
