"""On a worker: record the lines of the student's code that each rank executes.

This observes through `sys.settrace` and never evaluates anything: the result of a call is taken from its return.
"""

import contextlib
import difflib
import dis
import functools
import itertools
import json
import sys
import threading
import traceback
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from types import FrameType
from typing import Any

from greenlet import GreenletExit, getcurrent

from ...interop.homework.unsupported import LOADING
from ...ranks.worker.failures import describe_exception
from ...ranks.worker.traces_left import is_learners
from ...runs.rank_copies import load_copies
from ...trace._values import snapshot
from ...trace.source import is_algorithm
from ...utils.best_effort import log_and_continue, logs_errors
from .statement_starts import layout_of

MAX_STEPS = 600  # per rank
ENDLESS_STEPS = 200  # enough to see that a loop does not end
MAX_DEPTH = 60  # nested calls, which the analysis follows recursively
MAX_CALLS = 8  # per step
MAX_MESSAGE = 300  # characters of an exception's text
MAX_VARIABLES = 40  # per frame
RETURNS = {code for name, code in dis.opmap.items() if name in ("RETURN_VALUE", "RETURN_CONST")}
Data = dict[str, Any]


class Stopped(BaseException):
    """Ends a rank whose code is known not to end, once enough of it has been recorded."""


@dataclass
class Log:
    """The record of one rank. `end` is "", or why it stops early: "blocked" or "cut"."""

    frames: list[Data] = field(default_factory=list)
    steps: list[Data] = field(default_factory=list)
    end: str = ""
    error: BaseException | None = None
    error_step: int = -1
    stack: list["_OpenFrame"] = field(default_factory=list)
    observer: Callable[[], list[Data]] | None = None
    calls: int = 0  # of the answer by the checker

    def to_json(self) -> str:
        """Return the record as text, which travels much faster than its many small parts would."""
        uncaught = self.error is not None and not self.end and not self.frames[self._root_of_error()]["returned"]
        error = _describe(self.error) | {"step": self.error_step} if uncaught else None
        return json.dumps({"frames": self.frames, "steps": self.steps, "end": self.end, "error": error})

    def _root_of_error(self) -> int:
        number: int = self.steps[self.error_step]["frame"]
        while (caller := self.frames[number]["caller"]) is not None:
            number = self.steps[caller]["frame"]
        return number


class Recorder:
    """Records `ranks`. `current_rank()` says whose code runs. With `endless`, a rank stops when its log is full.

    If the checker calls the answer several times, `call` is the number of the only call to record.
    """

    active: "Recorder | None" = None

    def __init__(
        self, current_rank: Callable[[], int], ranks: Collection[int], endless: bool, call: int | None
    ) -> None:
        self.current_rank, self.endless, self.call = current_rank, endless, call
        self.logs = {rank: Log() for rank in ranks}
        self.open: dict[FrameType, _OpenFrame] = {}
        self.started = False

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """Record this thread, and the threads that it starts."""
        Recorder.active = self
        sys.settrace(self._on_call)
        threading.settrace(self._on_call)
        try:
            yield
        finally:
            sys.settrace(None)
            threading.settrace(None)
            Recorder.active = None

    @logs_errors
    def _on_call(self, frame: FrameType, event: str, _: object) -> Any:
        code = frame.f_code
        own, caller = _is_students(code.co_filename), self.open.get(frame.f_back)  # type: ignore[arg-type]
        if not own and (caller is None or code.co_name[0] in "_<"):
            return None
        if not own and frame.f_globals.get("__name__") == "numpy._core.multiarray":
            return None  # the dispatcher of a C function such as np.concatenate, which returns its arguments
        if hasattr(getcurrent(), "rehearsed") and not self.endless:  # an endless loop never leaves the rehearsal
            # A frame without this flag turns off opcode events for all frames of its code.
            frame.f_trace_opcodes = bool(layout_of(code).mid_line)
            return None
        if LOADING.get() is not None or (not self.started and _is_being_copied(frame)):
            return None
        self.started = True
        log = self.logs.get(self.current_rank())
        if log is None or log.end:
            if own and self.endless and not code.co_name.startswith("<"):
                raise Stopped
            return None
        if own and code.co_name.startswith("<"):  # a comprehension or a lambda counts as part of its line
            if caller is not None:
                self.open[frame] = caller
            if caller is None or caller.step is None or code.co_name != "<lambda>":
                return None
            frame.f_trace_lines = False
            return _Call(frame, caller.step).on_event
        if (suspended := self.open.get(frame)) is not None:  # a generator continues
            log.stack.append(suspended)
            return suspended.on_event
        if self.call is not None and not log.stack:
            is_new = not any(_is_students(one.f_code.co_filename) for one, _ in traceback.walk_stack(frame.f_back))
            log.calls += is_new
            if log.calls != self.call + 1:
                return None
        call = None
        if caller is not None and caller.step is not None:
            call = _Call(frame, caller.step)
        if own:
            opened = self.open[frame] = _OpenFrame(self, log, frame, call)
            frame.f_trace = opened.on_event
            frame.f_trace_opcodes = bool(opened.layout.mid_line)
            return opened.on_event
        frame.f_trace_lines = False
        return call and call.on_event


@logs_errors
def note(kind: str, **facts: Any) -> Data:
    """Attach an event, such as a message, to the line that is running. Does nothing if no recorder is."""
    event: Data = {"kind": kind}
    log = _current_log()
    if log is not None and log.stack and log.stack[-1].step is not None:
        event |= {name: snapshot(value) for name, value in facts.items()}
        if _is_in_algorithm(sys._getframe()):
            event["delegated"] = True
        log.stack[-1].step["notes"].append(event)
    return event


def _is_being_copied(frame: FrameType | None) -> bool:
    """Whether the ranks are still getting their copies of the answer, which may run the module that defines it."""
    while frame is not None and frame.f_code is not load_copies.__code__:
        frame = frame.f_back
    return frame is not None


def _is_in_algorithm(frame: FrameType | None) -> bool:
    while frame is not None and not is_algorithm(frame.f_code.co_filename):
        frame = frame.f_back
    return frame is not None


def observe(observer: Callable[[], list[Data]]) -> None:
    """Call `observer` after every line of this rank, and attach the events that it returns."""
    if (log := _current_log()) is not None:
        log.observer = observer


def _current_log() -> Log | None:
    log = Recorder.active and Recorder.active.logs.get(Recorder.active.current_rank())
    return log if log and not log.end else None


class _Call:
    """A call from a recorded line to a function written in Python."""

    def __init__(self, frame: FrameType, step: Data) -> None:
        code, variables, caller = frame.f_code, frame.f_locals, frame.f_back
        names = code.co_varnames[: code.co_argcount]
        self._given = [variables.get(name) for name in names]
        self.data: Data = {
            "span": _span(caller) if caller else None,
            "lambda": code.co_name == "<lambda>",
            "collective": type(variables.get("self")).__name__ in ("Comm", "Intracomm", "Cartcomm"),
            "arguments": [snapshot(variables.get(name)) for name in names if name != "self"],
        }
        if len(step["calls"]) < MAX_CALLS:
            step["calls"].append(self.data)

    @logs_errors
    def on_event(self, frame: FrameType, event: str, value: Any) -> Any:
        if event == "return" and _returns(frame):
            self.data |= {"result": snapshot(value), "new": not any(value is one for one in self._given)}
        return self.on_event


class _OpenFrame:
    """A running function of the student's."""

    def __init__(self, recorder: Recorder, log: Log, frame: FrameType, call: _Call | None) -> None:
        self.recorder, self.log, self.call, self.number = recorder, log, call, len(log.frames)
        self.step: Data | None = None
        self.index, self.variables, code = -1, _variables(frame), frame.f_code
        self.layout = layout_of(code)
        outer = {name: snapshot(frame.f_globals[name]) for name in code.co_names if name in frame.f_globals}
        caller = log.stack[-1].index if log.stack and log.stack[-1].index >= 0 else None
        self.data = {"file": code.co_filename, "name": code.co_name, "line": code.co_firstlineno, "caller": caller}
        self.data |= {"arguments": self.variables, "outer": outer, "returned": False, "value": None}
        self.data["span"] = call and call.data["span"]
        self._end_line_of_caller()
        log.frames.append(self.data)
        log.stack.append(self)

    @logs_errors
    def on_event(self, frame: FrameType, event: str, value: Any) -> Any:
        log = self.log
        if log.end:
            return None
        if event == "opcode" and frame.f_lasti not in self.layout.mid_line:
            return self.on_event
        if event == "line" and frame.f_lasti in self.layout.inlined:
            return self.on_event
        if event == "exception":
            self._on_exception(frame, value[1])
            return self.on_event
        self._end_line(frame)
        if event == "return":
            self.data |= {"returned": _returns(frame), "value": snapshot(value)}
            log.stack.remove(self)
            if self.data["returned"]:
                del self.recorder.open[frame]
            if self.call:
                self.call.on_event(frame, event, value)
        elif len(log.steps) >= (ENDLESS_STEPS if self.recorder.endless else MAX_STEPS) or len(log.stack) > MAX_DEPTH:
            log.end = "cut"
            if self.recorder.endless:
                raise Stopped
        else:
            self.index = len(log.steps)
            self.step = {"frame": self.number, "line": frame.f_lineno, "sets": {}, "calls": [], "notes": []}
            self.step["column"] = self.layout.headers.get(frame.f_lasti, _span(frame)[2]) if self.layout.mid_line else 0
            log.steps.append(self.step)
        return self.on_event

    def _on_exception(self, frame: FrameType, error: BaseException) -> None:
        if isinstance(error, GreenletExit):  # the simulator unwinds a rank that still waits
            self.log.end = "blocked"
        elif self.step is not None and not isinstance(error, GeneratorExit):
            self.step["raised"] = _span(frame)
            texts = (one for one in vars(BaseException)["args"].__get__(error) if type(one) is str)
            self.step["error"] = [type(error).__name__, next(texts, "")[:MAX_MESSAGE]]
            if error is not self.log.error:
                self.log.error, self.log.error_step = error, self.index

    def _end_line(self, frame: FrameType) -> None:
        now = _variables(frame)
        if self.step is not None:
            before = self.variables
            self.step["sets"] = {
                k: v for k, v in now.items() if k not in before or (before[k] is not v and before[k] != v)
            }
            self.step["notes"] += self.log.observer() if self.log.observer else []
        self.variables = now

    def _end_line_of_caller(self) -> None:
        """Changes made before a call belong to the calling line."""
        if self.log.observer and self.log.stack and (step := self.log.stack[-1].step) is not None:
            step["notes"] += self.log.observer()


@functools.cache
def _is_students(file: str) -> bool:
    """Python compiles the methods of named tuples and data classes from "<string>"."""
    return not file.startswith(("<frozen ", "<string>")) and bool(is_learners(file))


def _variables(frame: FrameType) -> Data:
    return {name: snapshot(value) for name, value in itertools.islice(frame.f_locals.items(), MAX_VARIABLES)}


def _returns(frame: FrameType) -> bool:
    """Whether a frame that is being left has returned, as opposed to raised or yielded."""
    return frame.f_code.co_code[frame.f_lasti] in RETURNS


def _span(frame: FrameType) -> list[int | None]:
    """First line, last line, first column and last column of the expression that a frame is evaluating."""
    return list(next(itertools.islice(frame.f_code.co_positions(), frame.f_lasti // 2, None)))


def _describe(error: Any) -> Data:
    told = describe_exception(error)
    near = []
    if type(error) is AttributeError and type(error.name) is str:
        with log_and_continue():
            names = [name for name in object.__dir__(error.obj) if not name.startswith("_")]
            near = difflib.get_close_matches(error.name.lower(), names, 1, 0.75)
    frames = traceback.walk_tb(vars(BaseException)["__traceback__"].__get__(error))
    in_algorithm = any(is_algorithm(frame.f_code.co_filename) for frame, _ in frames)
    facts = {key: told[key] for key in ("type", "text", "instead", "reason")}
    return facts | {"near": near, "in_algorithm": in_algorithm}
