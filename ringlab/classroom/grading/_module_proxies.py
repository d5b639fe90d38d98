"""On a locked rank: modules that have only the names that the screen allows, whatever a file calls them.

The environment is one of the file's own, with its launcher's variables and none of the teacher's.
"""

import argparse
import sys
from collections.abc import Collection
from types import ModuleType
from typing import NoReturn

from ...interop.homework.launch_environment import launcher_variables
from ...interop.homework.unsupported import NeedsTopLevel
from ...utils.hidden_gpus import NO_GPUS
from . import allowlist


class _ArgumentParser(argparse.ArgumentParser):
    def _read_args_from_files(self, arg_strings: list[str]) -> NoReturn:
        raise NeedsTopLevel("it reads arguments from a file, which the grader does not allow")


class RestrictedModules:
    """The views of one file that is loaded, on the `allowed` dotted names."""

    def __init__(self, allowed: Collection[str]) -> None:
        self._allowed = allowed
        environ = launcher_variables() | NO_GPUS

        def getenv(key: str, default: object = None) -> object:
            return environ.get(key, default)

        self._replaced = {"os.environ": environ, "os.getenv": getenv, "argparse.ArgumentParser": _ArgumentParser}

    def view(self, name: str) -> ModuleType:
        """Return an imported module if all of it is allowed, and else a stand-in with the allowed part."""
        module = sys.modules[name]
        if allowlist.is_allowed(name, self._allowed):
            return module

        def attribute(last: str) -> object:
            dotted = f"{name}.{last}"
            if last.startswith("__") and not allowlist.is_allowed(dotted, self._allowed):
                raise AttributeError(last)
            if not allowlist.may_import(dotted, self._allowed):
                raise NeedsTopLevel(f"it uses {dotted}, which the grader does not allow")
            value = self._replaced.get(dotted, getattr(module, last))
            return self.view(value.__name__) if isinstance(value, ModuleType) else value

        view = ModuleType(name)
        vars(view)["__getattr__"] = attribute
        return view
