"""How a homework function is called: what each parameter gets, and where the result is found."""

import inspect
import re
import sys
from collections.abc import Callable
from typing import Any

import numpy as np

from ...trace.source import name_of, signature_of
from ...verdicts import BadInput
from ...wires.tensors import to_numpy, to_tensor
from ._usage import usage_in
from .launch_environment import PROCESS, Process, export_rank
from .mailbox import CURRENT, Array

FORMS = {"torch": "f(tensor) or f(send, recv)", "mpi4py": "f(send, recv, comm) or f(send, recv, comm, op)"}
POSITIONS = {"torch": ("input", "output"), "mpi4py": ("input", "output", "comm", "op")}
# Parameter names, in lower case and without underscores.
ROLES = {
    "comm": "comm|communicator",
    "op": "op",
    "group": "group",
    "rank": "(my|local|global|world|comm|node|proc|process|worker|cur|current|this)?rank(id|idx|index)?"
    "|(my|proc|process|worker)(id|idx|index)|me",
    "size": "(world|comm)?size|world|ws|(n|num|total)(proc|process|rank|worker)(s|es)?",
}
# With a default, these may be a setting instead, such as the number of nodes of a hierarchical algorithm.
MEMBER = "(proc|process|rank|worker|node|gpu|device|machine|host|peer|task|participant)(s|es)?"
COUNTS = {"size": f"(n|nb|no|num|number|total)(of)?{MEMBER}|{MEMBER}(count|num)|(ring|cluster)size"}
ARRAYS = {
    "input": "(send|in|input)(buf|buffer|tensor|array|data)?|tensor|data|array",
    "output": "(recv|out|output|result)(buf|buffer|tensor|array|data)?",
    "scratch": "(tmp|temp|scratch)(buf|buffer|tensor|array|space)?",
}
MEANINGS = {"input": "the input array", "output": "the output array", "comm": "the communicator", "op": "the operation"}


def arrays_for(data: Array) -> tuple[Array, Array]:
    """Return an input and an output array. The caller keeps them, because a send may read them after the return."""
    return np.array(data), np.zeros(data.shape, data.dtype)


class Homework:
    """A student's function, for the stand-ins and the real libraries alike.

    Attributes
    ----------
    in_place
        Whether it has no parameter for an output array.
    in_file
        Whether each rank first executes the function's file.
    unfilled
        The optional parameters that are left as None.
    guesses
        What the adapter did with each parameter whose meaning neither its name nor its use confirms.
    """

    def __init__(self, library: str, function: Callable[..., Any]) -> None:
        self.library, self.function, self.in_file = library, function, hasattr(function, "in_file")
        self._positional, self._keywords, self.unfilled, self.guesses = _roles(library, function)
        fixed = library != "torch" or "op" in getattr(function, "keywords", ())
        self._op = None if fixed else signature_of(function).parameters.get("op")
        self.in_place = "output" not in (*self._positional, *self._keywords.values())

    def caveat(self) -> str:
        """Return what to add to an error that one of the `guesses` may have caused."""
        advice = "it knows names such as rank and world_size, and functools.partial fixes any other"
        return f"; the adapter {' and '.join(self.guesses)}: {advice}" if self.guesses else ""

    def __call__(
        self, arrays: tuple[Array, Array], rank: int, size: int, rehearsed: bool, **mpi: object
    ) -> Array | None:
        """Call the function on its input and output, with `op` and, for mpi4py, `comm`. None if it has no result.

        For PyTorch, `op` is "sum", "max" or "min".
        """
        token = PROCESS.set(Process(self.library, rank, size, rehearsed))
        try:
            if CURRENT.get():  # a real launcher has set its own variables
                export_rank()
            return self._call(arrays, rank, size, mpi)
        finally:
            PROCESS.reset(token)

    def _call(self, arrays: tuple[Array, Array], rank: int, size: int, mpi: dict[str, object]) -> Array | None:
        values: dict[str, Any] = dict(zip(("input", "output"), arrays, strict=True))
        if self.library == "torch":
            values = {role: to_tensor(array) for role, array in values.items()}
        values |= {"scratch": values["output"], "rank": rank, "size": size, "group": None, **mpi}
        if self.library == "torch":
            values["group"] = sys.modules["torch.distributed"].group.WORLD
        keywords = {name: values[role] for name, role in self._keywords.items()}
        if self._op and (self._op.default is self._op.empty or mpi["op"] != "sum"):
            keywords[self._op.name] = getattr(sys.modules["torch.distributed"].ReduceOp, str(mpi["op"]).upper())
        returned = to_numpy(self.function(*(values[role] for role in self._positional), **keywords))
        result: Array = to_numpy(values["input" if self.in_place else "output"])
        if mailbox := CURRENT.get():
            mailbox.note_return(returned, result)
        if self.in_place or not result.any():
            return returned if isinstance(returned, np.ndarray) else result if self.in_place else None
        return result


def _roles(library: str, function: Callable[..., Any]) -> tuple[list[str], dict[str, str], list[str], list[str]]:
    """Decide what each parameter gets: by its name if that is a known one, otherwise by its position.

    Return the roles of the positional and the keyword arguments, and `unfilled` and `guesses` of `Homework`.
    """
    advice = (
        f"from_{library} takes {FORMS[library]}, and fills in parameters called rank and world_size; "
        "fix further arguments with functools.partial"
    )
    try:
        parameters = list(signature_of(function).parameters.values())
    except (TypeError, ValueError) as error:
        raise BadInput(f"the signature of {name_of(function)} cannot be read: {error}", advice) from None
    names, usage = [one.name for one in parameters], usage_in(function)
    takes = f"{name_of(function)} takes ({', '.join(names)})"
    variadic = (inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD)
    required = [one.name for one in parameters if one.default is one.empty and one.kind not in variadic]
    named = {name: role for name in names if (role := _role_of(name, ROLES))}
    if "size" in named and list(named.values()).count("size") > 1:
        del named["size"]  # beside world_size it is the size of something else
    if "size" not in named.values():
        named |= dict.fromkeys([name for name in required if _role_of(name, COUNTS)][:1], "size")
    known = {name: role for name, role in named.items() if library == "mpi4py" or role not in ("comm", "op")}
    free = [role for role in POSITIONS[library] if role not in known.values()]
    usual = [_role_of(name, ARRAYS) for name in required if name not in named]
    if usual[:2] == ["output", "input"]:  # the order of PyTorch's own functions
        free[:2] = "output", "input"
    elif usual[1:2] == ["scratch"]:
        free[1] = "scratch"
    positional: list[str] = []
    keywords, unfilled, guesses = {}, [], []
    for index, one in enumerate(parameters):
        name = one.name
        if library == "torch" and name == "op":
            continue  # passed by keyword
        if name not in known and name not in required:
            unfilled += [name] * (one.default is None)
            guesses += [f"left {name} at its default"] * (name in usage.moduli)
            continue
        if name not in known:
            if not free or name in named or names[2:] == ["send", "recv"]:
                raise BadInput(takes, advice)
            if _role_of(name, ARRAYS) is None:
                if name in usage.numbers or name == "size" or _role_of(name, COUNTS):
                    raise BadInput(f"{takes}, and it is not clear which number {name} stands for", advice)
                guesses += [f"passed {MEANINGS[free[0]]} as {name}"] * (name not in usage.objects and len(required) > 1)
        role = known.get(name) or free.pop(0)
        if index == len(positional) and one.kind is not one.KEYWORD_ONLY:
            positional.append(role)
        else:
            keywords[name] = role
    if "input" in free:
        raise BadInput(takes, advice)
    return positional, keywords, unfilled, guesses


def _role_of(name: str, patterns: dict[str, str]) -> str | None:
    key = name.lower().replace("_", "")
    return next((role for role, pattern in patterns.items() if re.fullmatch(pattern, key)), None)
