"""An answer whose statements each rank executes itself, as in `ringlab check`."""

import builtins
import sys
import uuid
from collections.abc import Collection, Mapping, Sequence
from types import ModuleType
from typing import Any, NoReturn

import numpy as np

from ...interop.homework.unsupported import LOADING, NeedsTopLevel, SideEffect, stop
from ..file_loader import top_level
from ..file_loader.student_file import LearnerFunction
from . import allowlist
from ._module_proxies import RestrictedModules
from ._screened_file import FOR_PROGRAMS, REFUSAL, Module
from .replay import HOOK

# The submission itself gets views only of these. Its other imports may be the master's, which need more.
ALWAYS_RESTRICTED = {name.partition(".")[0] for name in FOR_PROGRAMS} - allowlist.LIBRARIES


class FileFunction(LearnerFunction):
    """The function of a screened file. It travels inside a parcel, so only locked ranks call it."""

    def __init__(self, main: Module, neighbours: Mapping[str, Module], allowed: Collection[str]) -> None:
        # The path tells it from any that a rank has loaded.
        super().__init__(uuid.uuid4().hex, main.plan.function, "", (1, 1))
        self._main, self._neighbours, self._allowed = main, neighbours, allowed

    def _load(self) -> dict[str, object]:
        sys.argv = ["submission.py"]
        return {self.__name__: _Program(self.path, self._main, self._neighbours, self._allowed).call}


class _Program:
    """The modules of one submission on one rank."""

    def __init__(self, prefix: str, main: Module, neighbours: Mapping[str, Module], allowed: Collection[str]) -> None:
        self._prefix, self._neighbours, self._function = prefix, neighbours, main.plan.function
        self._libraries = RestrictedModules(allowed)
        self._loaded: dict[str, ModuleType] = {}
        self._refused: list[NeedsTopLevel] = []
        self._names = vars(self._new_module("", main))
        self._names |= {"np": np, "rl": sys.modules["ringlab"], "display": print}
        top_level.execute(main.plan, self._names)

    def call(self, *args: object, **options: object) -> object:
        """Call the function. If it reaches a refused statement it is not checked, even if it catches the error."""
        try:
            return self._names[self._function](*args, **options)
        finally:
            if self._refused:
                raise self._refused.pop()

    def _new_module(self, name: str, screened: Module) -> ModuleType:
        module = ModuleType(f"{self._prefix}_{name}")
        sys.modules[module.__name__] = module  # `dataclass` looks it up
        own = {"__import__": self._import, REFUSAL: self._refusal, HOOK: lambda *_: stop("runs a check")}
        vars(module)["__builtins__"] = vars(builtins) | own
        # The screen takes such a name for the student's own if any statement binds it, even one that is left out.
        vars(module).update(dict.fromkeys(screened.hidden, _hidden))
        return module

    def _import(
        self, name: str, scope: Any = None, local: Any = None, fromlist: Sequence[str] | None = (), level: int = 0
    ) -> ModuleType:
        if name in self._neighbours:
            return self._neighbour(name)
        module = builtins.__import__(name, scope, local, fromlist, level)
        if scope is self._names and name.partition(".")[0] not in ALWAYS_RESTRICTED:
            return module
        return self._libraries.view(name if fromlist else name.partition(".")[0])

    def _neighbour(self, name: str) -> ModuleType:
        if name not in self._loaded:
            self._loaded[name] = self._new_module(name, self._neighbours[name])
            top_level.execute_module(self._neighbours[name].plan, vars(self._loaded[name]))
        return self._loaded[name]

    def _refusal(self, text: str) -> NeedsTopLevel:
        if LOADING.get() is not None:
            stop(text.removeprefix("it "), SideEffect)
        self._refused[:] = [NeedsTopLevel(text)]
        return self._refused[0]


def _hidden(*args: object, **options: object) -> NoReturn:
    raise NeedsTopLevel("it uses a built-in function that the grader does not allow")
