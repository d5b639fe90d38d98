"""The student's own modules, which a checked file imports from its folder. Each rank loads them afresh."""

import contextlib
import functools
import glob
import os
import sys
from collections.abc import Iterator, Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType

from ...ranks.worker.traces_left import is_learners
from ..parsing import dependencies
from . import top_level
from .write_guard import STUDENTS

_imported: set[str] = set()  # by the last file that was loaded


@contextlib.contextmanager
def importable_from(folder: str) -> Iterator[None]:
    """Let a file import its neighbours. Those of an earlier load are dropped, since they may hold a rank."""
    while _imported:
        sys.modules.pop(_imported.pop(), None)
    finder = _Finder(_inherited_path() - {folder})
    sys.meta_path.insert(sys.meta_path.index(PathFinder), finder)
    sys.path.insert(0, folder)
    try:
        yield
    finally:
        sys.path.remove(folder)
        sys.meta_path.remove(finder)


@functools.cache
def _inherited_path() -> frozenset[str]:
    """The module search path before any file was loaded. A folder that a file adds to it counts as its own."""
    return frozenset(map(os.path.abspath, sys.path))


class _Finder:
    def __init__(self, library_folders: frozenset[str]) -> None:
        self._library_folders = library_folders

    def find_spec(self, name: str, path: Sequence[str] | None, target: object = None) -> ModuleSpec | None:
        if path is not None and name.partition(".")[0] not in _imported:
            return None
        spec = PathFinder.find_spec(name, path)
        if spec is None or (path is None and not self._is_neighbour(spec)):
            return None
        _imported.add(name)
        if spec.origin and type(spec.loader) is SourceFileLoader:
            spec.loader = _Loader(name, spec.origin)
        return spec

    def _is_neighbour(self, spec: ModuleSpec) -> bool:
        place = os.path.abspath(next(iter(spec.submodule_search_locations or ()), spec.origin or ""))
        folder = os.path.dirname(place)
        if folder in self._library_folders or not is_learners(place):
            return False
        return not glob.glob(f"{spec.name}-*.dist-info", root_dir=folder)  # as after `pip install --target`


class _Loader(SourceFileLoader):
    """Loads a single file by the rules of `_top_level`, and a package as Python does. It writes no bytecode."""

    def exec_module(self, module: ModuleType) -> None:
        vars(module)[STUDENTS] = True
        if module.__package__:
            super().exec_module(module)
        else:
            top_level.execute_module(_plan(self.get_source(self.name) or "", self.path), vars(module))

    def set_data(self, *args: object, **options: object) -> None:
        pass


@functools.lru_cache(maxsize=32)
def _plan(text: str, path: str) -> dependencies.Plan:
    return dependencies.module_plan(dependencies.sources_of(text, path, f" of {os.path.basename(path)}"))
