"""Lazy exports. A package's `__init__.pyi` is the one list of its public names, for Python and for editors.

To export a name, add `from .module import name as name` to the stub. The module is imported on first use.
"""

import importlib
import importlib.util
import sys
import traceback
from collections.abc import Callable
from types import ModuleType
from typing import Any

import lazy_loader

from ..verdicts import StartupFailed
from . import shadowed_modules
from .interrupts import held_back
from .name_suggestions import PACKAGE_NAMES, no_attribute


def attach(package: str, file: str) -> tuple[Callable[[str], Any], Callable[[], list[str]], list[str]]:
    """Return `__getattr__`, `__dir__` and `__all__` for a package, from the stub beside its `file`."""
    load_export, _, names = lazy_loader.attach_stub(package, file)

    def load(name: str) -> Any:
        if name not in names:
            return importlib.import_module(f"{package}.{name}")
        try:
            return load_export(name)
        except AttributeError as error:
            # lazy_loader reads `from .timing import cost` as an attribute, but `cost` is a submodule.
            if error.name == name and isinstance(error.obj, ModuleType) and hasattr(error.obj, "__path__"):
                return importlib.import_module(f"{error.obj.__name__}.{name}")
            raise

    def get_attribute(name: str) -> Any:
        if name not in names and not _is_submodule(package, name):
            raise no_attribute(f"module {package!r}", name, _spellings(package, names), sys.modules[package])
        try:
            with held_back():
                value = load(name)
        except (ImportError, AttributeError):
            if explanation := shadowed_modules.sentence():  # a learner's own queue.py, for example
                raise StartupFailed(*explanation) from None
            raise
        if isinstance(value, ModuleType):
            complete_public_names(value)
        setattr(sys.modules[package], name, value)
        return value

    return get_attribute, lambda: list(names), names


def _spellings(package: str, names: list[str]) -> dict[str, str]:
    """Our names for those that a newcomer tries on `rl`, such as all_reduce, ring_all_reduce and ring."""
    if package != "ringlab":
        return {}
    own = {f"{name} {name.removesuffix('_allreduce')}": f"rl.{name}" for name in names}
    return PACKAGE_NAMES | own


def hidden_from_help(list_names: Callable[[], list[str]]) -> Callable[[], list[str]]:
    """Wrap a package's `__dir__` so that `help` shows its docstring, and does not import and print every name."""

    def listed() -> list[str]:
        # Under `python -m pydoc`, only the module's spec still has its name.
        specs = (frame.f_globals.get("__spec__") for frame, _ in traceback.walk_stack(sys._getframe(1)))
        callers = (getattr(spec, "name", None) for spec in specs)
        return [] if next((name for name in callers if name != "inspect"), None) == "pydoc" else list_names()

    return listed


def complete_public_names(module: ModuleType) -> None:
    """Make tab completion offer a module's `__all__`, and not the names that it imports."""
    if "__all__" in vars(module):
        vars(module).setdefault("__dir__", lambda: list(module.__all__))


def _is_submodule(package: str, name: str) -> bool:
    return name.isidentifier() and name[0] != "_" and importlib.util.find_spec(f"{package}.{name}") is not None
