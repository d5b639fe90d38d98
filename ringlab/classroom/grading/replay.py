"""In a locked process: execute a student's statements in order, and capture each version of an answer.

A version is serialized exactly as a notebook's kernel serializes a function for `rl.check`, together with the globals
that it uses. The judge passes those bytes on to other locked processes, and never loads them itself.
"""

import contextlib
import functools
import inspect
import io
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from types import CodeType, ModuleType
from typing import Any, NoReturn

import numpy as np

from ...interop.homework import mpi_api
from ...interop.homework.adapter import Adapter
from ...ranks.serialization.shipping import ship
from ...runs.run import run
from ...trace.source import signature_of
from ...verdicts import BadInput, RinglabError
from . import lockdown
from .allowlist import CALLS, Doubt

HOOK = "<check>"  # what check calls are rewritten to call; no notebook can spell this name
MAX_CAPTURED_BYTES = 64 * 2**20
MAX_RETRIES = 5
# These come from the grading environment, so the statement may well have worked in the student's notebook.
ENVIRONMENT_ERRORS = (OSError, ImportError, EOFError, MemoryError, RinglabError)


@dataclass(frozen=True)
class Step:
    """One statement to execute or, if there is a `doubt`, to skip."""

    cell: int
    lines: range
    code: CodeType
    binds: frozenset[str]
    modifies: frozenset[str]
    doubt: Doubt | None
    defines: bool  # it defines or imports code, rather than computing data
    tests: bool  # it is one of the master's tests
    from_lesson: bool


class _Withheld(BaseException):
    """Raised by any use of a `_Placeholder`. Not an Exception, so that ordinary handlers let it through."""

    def __init__(self, doubt: Doubt, defines: bool) -> None:
        self.doubt, self.defines = doubt, defines


class _Placeholder:
    """Stands for the result of a skipped statement."""

    def __init__(self, reason: _Withheld) -> None:
        self.reason = reason

    def _refuse(self, *args: object, **options: object) -> NoReturn:
        raise object.__getattribute__(self, "reason")

    __getattribute__ = __call__ = __getitem__ = __iter__ = __bool__ = __len__ = __index__ = __float__ = _refuse


class _Discard(io.StringIO):
    def write(self, text: str) -> int:
        return len(text)


def replay(
    comm: object,
    steps: Sequence[Step],
    names: Sequence[str],
    others: Sequence[str],
    stop_at_errors: bool,
    supplied: bool = False,
    earlier: Sequence[str] = (),
) -> dict[str, Any]:
    """Execute `steps` and return the versions of the functions `names`, oldest first, as plain data.

    `others` are the answers to other exercises. With `stop_at_errors` an exception ends its cell, as in a kernel.
    With `supplied`, the judge provides the master's variables that cannot be made here, such as data from a file.
    `earlier` are functions of earlier stages: one that is missing or was not executed does not hold back the answer.
    """
    lockdown.lock_if_possible()
    mpi_api.install()  # real MPI cannot start here
    vars(sys.modules["ringlab"])["run"] = _virtual_run
    session = _Session(steps, names, others, supplied, earlier)
    with contextlib.redirect_stdout(_Discard()), contextlib.redirect_stderr(_Discard()):
        failed = session.execute(steps, stop_at_errors)
        errors = bool(failed)
        for _ in range(0 if stop_at_errors else MAX_RETRIES):  # a cell may need one further down
            before, failed = failed, session.execute(failed, False)
            if len(failed) == len(before):
                break
    return {"versions": list(session.versions.values()), "doubts": list(session.doubts), "errors": errors}


def _virtual_run(*args: Any, **options: Any) -> Any:
    """`rl.run` for a process that cannot start others."""
    return run(*args, **{**options, "wire": "virtual"})


def _unsolved(*args: object) -> None:
    """Stands for an earlier stage that cannot be used. It fails that stage's check, so the checker replaces it."""


class _Session:
    def __init__(
        self, steps: Sequence[Step], names: Sequence[str], others: Sequence[str], supplied: bool, earlier: Sequence[str]
    ) -> None:
        self.versions: dict[bytes, dict[str, Any]] = {}
        self.doubts: dict[tuple[str | int, ...], None] = {}
        self._names, self._others, self._earlier = names, others, earlier
        own = {name for step in steps if not step.from_lesson for name in step.binds | step.modifies}
        masters = {name for step in steps if step.from_lesson and not step.defines for name in step.binds}
        self._supplied = masters - own if supplied else set()
        self._lesson = {(step.cell, line) for step in steps if step.from_lesson for line in step.lines}
        self._globals: dict[str, Any] = {"__name__": "__main__", "np": np, "rl": sys.modules["ringlab"]}
        self._globals |= {HOOK: self._on_check, "display": print}
        for step in steps:
            for name in CALLS & step.binds:  # the screen takes these for the student's own, so hide the built-ins
                doubt = Doubt("LOOK", f"it uses {name}, which the grader does not allow", step.cell, step.lines[0])
                self._globals[name] = _Placeholder(_Withheld(doubt, True))

    def execute(self, steps: Sequence[Step], stop_at_errors: bool) -> list[Step]:
        """Execute steps, and return those that raised."""
        failed: list[Step] = []
        for index, step in enumerate(steps):
            if step.tests:
                self._capture_by_name(checked=True)
            if not (stop_at_errors and failed and failed[-1].cell == step.cell) and not self._step(step):
                failed.append(step)
            if index + 1 == len(steps) or steps[index + 1].cell != step.cell:
                self._capture_by_name(checked=False)
        return failed

    def _step(self, step: Step) -> bool:
        try:
            if step.doubt:
                raise _Withheld(step.doubt, step.defines)
            if awaitable := eval(step.code, self._globals):  # nosec B307
                with contextlib.suppress(StopIteration):  # top-level await; an event loop would need a socket
                    while True:
                        awaitable.send(None)
        except _Withheld as reason:
            self._withhold(step, reason)
        except BaseException as error:
            if not isinstance(error, ENVIRONMENT_ERRORS) and _Placeholder.__name__ not in str(error):
                return False
            text = f"it depends on a statement that cannot run in the grader ({type(error).__name__}: {error})"
            self._withhold(step, _Withheld(Doubt("LOOK", text[:1000], step.cell, step.lines[0]), step.defines))
        return True

    def _withhold(self, step: Step, reason: _Withheld) -> None:
        for name in step.binds | step.modifies:
            kind = type(self._globals.get(name))
            if issubclass(kind, (list, dict, set, np.ndarray)) or (
                name in step.binds and not issubclass(kind, ModuleType)
            ):
                self._globals[name] = _Placeholder(reason)

    def _on_check(self, *arguments: Any) -> bool:
        """Stand in for the exercise's check: whatever the student passes to it is a version of the answer."""
        if arguments:
            self._capture_by_name(checked=True)
            functions = list(arguments[0] if type(arguments[0]) in (tuple, list) else arguments)
            functions = [one.function if type(one) is Adapter else one for one in functions]
            named = [self._globals.get(name) for name in (*self._names, *self._others)]
            try:
                inner = [_unwrapped(function) for function in functions]
                own = [one for one in inner if _location(one) not in self._lesson]
                partial = any(isinstance(function, functools.partial) for function in functions)
                if own and (partial or any(all(one is not other for other in named) for one in own)):
                    self._capture(functions, checked=True, as_argument=True)
            except _Withheld as reason:
                if all(one is not other for one in functions for other in named):
                    self.doubts[tuple(reason.doubt)] = None
        return True

    def _capture_by_name(self, checked: bool) -> None:
        for name in self._earlier:
            try:
                ship([self._globals[name]])
            except (KeyError, BadInput, _Withheld):
                self._globals[name] = _unsolved
        self._capture([self._globals.get(name) for name in self._names], checked, as_argument=False)

    def _capture(self, functions: list[Any], checked: bool, as_argument: bool) -> None:
        if len(functions) != len(self._names) or not all(map(callable, functions)):
            return
        missing = [name for name in self._supplied if type(self._globals.get(name)) is _Placeholder]
        aside = {name: self._globals.pop(name) for name in missing}
        try:
            try:
                parcel = bytes(ship(functions))
            finally:
                self._globals.update(aside)
            described = [_describe(function) for function in functions]
        except _Withheld as reason:
            # After the check, a demonstration may reuse a name for its data: that is no version of the answer.
            if checked or reason.defines or not self.versions:
                self.doubts[tuple(reason.doubt)] = None
            return
        except BadInput as error:
            if checked or not self.versions:
                self.doubts["LOOK", error.lines[0], 0, 0] = None
            return
        checked |= self.versions.get(parcel, {}).get("checked", False)
        if sum(map(len, self.versions)) < MAX_CAPTURED_BYTES:
            self.versions[parcel] = {
                "parcel": parcel,
                "functions": described,
                "checked": checked,
                "as_argument": as_argument,
            }


def _unwrapped(function: Any) -> Any:
    return inspect.unwrap(function.func if isinstance(function, functools.partial) else function)


def _location(function: Any) -> tuple[int, int]:
    """The cell and the line at which a function is defined, or zeros."""
    code = getattr(function, "__code__", None)
    if not isinstance(code, CodeType) or not code.co_filename.startswith("cell "):
        return 0, 0
    return int(code.co_filename.removeprefix("cell ")), code.co_firstlineno


def _describe(function: Any) -> dict[str, Any]:
    try:
        found = signature_of(function, follow_wrapped=False).parameters.values()
        parameters = [(one.name, one.kind.name, one.default is not one.empty) for one in found]
    except (TypeError, ValueError):
        parameters = None
    cell, line = _location(_unwrapped(function))
    return {"cell": cell, "line": line, "parameters": parameters}
