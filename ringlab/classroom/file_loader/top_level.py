"""Load a student's file for one function.

The file runs from the top until it communicates, calls the function, fails or reaches its main guard. After that, only
its definitions and the plain assignments that the function needs run. If the function needs more, it is not checked.
A write to disk is not carried out. It too ends the file's own run, but any statement that the function needs goes on.
"""

import builtins
import logging
import sys
from collections.abc import Collection
from types import FrameType, FunctionType, ModuleType

from ...interop.homework.unsupported import LOADING, NeedsTopLevel, SideEffect, Stop, cannot_run, stop
from ...ranks.worker.traces_left import file_of, is_learners
from ..parsing.dependencies import Plan, Step
from . import write_guard

UNCHANGEABLE = (type(None), FunctionType, logging.Logger)
CALLS_IT = "calls the function"
Undone = dict[str, BaseException]  # why a name does not have its value


class _Skipped(Exception):
    """Why a statement was not executed to its end, as in "line 7, which uses gather"."""


def execute(plan: Plan, names: dict[str, object]) -> None:
    """Execute the file in `names`. Raise an error that says why, if the function needs what was left undone."""
    undone = _execute(plan, names)
    if error := _unmet(plan.needs, names, undone):
        raise error


def execute_module(plan: Plan, names: dict[str, object]) -> None:
    """Execute a module that the file imports. A name that needs what was left undone says so when it is looked up."""
    undone = _execute(plan, names)
    errors = {name: error for name in {*names, *undone} if (error := _unmet(plan.needs_of(name), names, undone))}
    if not errors:
        return
    for name in errors:
        names.pop(name, None)
    public = [name for name in (*names, *errors) if not name.startswith("_")]
    names.setdefault("__all__", public)  # a star import takes the usable names before it fails

    def missing(name: str) -> object:
        raise errors.get(name) or AttributeError(f"module {names['__name__']!r} has no attribute {name!r}")

    names["__getattr__"] = missing


def _execute(plan: Plan, names: dict[str, object]) -> Undone:
    write_guard.install()
    names[write_guard.STUDENTS] = True
    undone: Undone = {}
    stopped = ""  # why the file's own run has ended
    only_wrote = True  # whether nothing but a write has ended it
    tested = False  # whether a statement that was left out would have called the function
    was_called = False
    for step in plan.steps:
        if was_called and not (step.defines and step.essential):
            continue
        if tested and not step.defines and step.binds <= names.keys():
            continue  # the function has to work before this statement changes anything
        if step.guarded and only_wrote:
            stopped, only_wrote = "is inside the main guard", False
        missing = set() if step.defines else step.reads & undone.keys()
        if step.refusal:
            reason: BaseException | None = _Skipped(f"{step.place}, where {step.refusal}")
        elif missing:
            reason = undone[min(missing)]
        elif stopped and not step.essential and not (only_wrote and step.wanted):
            reason = _Skipped(f"{step.place}, which {stopped}")
        else:
            reason = _run(step, plan.function, names)
            if reason and not step.defines:
                was_called = step.late and str(reason) == CALLS_IT
                if only_wrote:
                    stopped, only_wrote = f"comes after {_ending(step, reason)}", isinstance(reason, SideEffect)
            if reason and not cannot_run(type(reason).__name__):
                reason = _Skipped(_ending(step, reason))
        if reason is None:
            undone = {name: why for name, why in undone.items() if name not in step.binds}
        elif not was_called:
            changed = step.binds - (plan.bound_once & names.keys())
            changed |= {name for name in step.writes if _is_changeable(names.get(name))}
            undone |= dict.fromkeys(changed - names.keys() if tested else changed, reason)
            tested |= step.tests
    return undone


def _unmet(needs: Collection[str], names: dict[str, object], undone: Undone) -> BaseException | None:
    """Return the error for the first of `needs` that does not have its value."""
    for name in sorted(needs):
        is_missing = name not in names and not hasattr(builtins, name) and not name.startswith("<")
        reason = undone.get(name, undone.get("*") if is_missing else None)
        if isinstance(reason, _Skipped):
            return NeedsTopLevel(f"`{name}` depends on {reason}")
        if reason:
            return reason
    return None


def _run(step: Step, function: str, names: dict[str, object]) -> BaseException | None:
    """Execute a statement, and return what ended it early, even if the statement caught that."""

    def stop_at_the_function(frame: FrameType, *_: object) -> None:
        if frame.f_code.co_name == function and frame.f_globals is names:
            stop(CALLS_IT)
        if step.tests and frame.f_code.co_qualname == "BaseProcess.start":  # to call it in a new process
            stop(CALLS_IT)

    endings: list[BaseException] = []
    token, profile = LOADING.set(endings), sys.getprofile()
    sys.setprofile(stop_at_the_function if function in names else None)
    try:
        exec(step.code, names)  # nosec B102
    except (Exception, SystemExit, Stop) as error:
        endings.append(error)
    finally:
        sys.setprofile(profile)
        LOADING.reset(token)
    return endings[0] if endings else None


def _ending(step: Step, error: BaseException) -> str:
    if isinstance(error, Stop):
        return f"{step.place}, which {error}"
    text = str(error).partition("\n")[0]
    return f"{step.place}, which raises {type(error).__name__}: {text}"


def _is_changeable(value: object) -> bool:
    if isinstance(value, ModuleType):
        return bool(file_of(value)) and is_learners(file_of(value))
    kind = type(value)
    if kind.__hash__ not in (None, object.__hash__) and not hasattr(kind, "__setitem__"):
        return False  # it is hashed by value, as numbers, tuples, paths and dtypes are
    is_communicator = hasattr(kind, "Get_rank") or kind.__name__ == "ProcessGroup"
    return not isinstance(value, UNCHANGEABLE) and not is_communicator
