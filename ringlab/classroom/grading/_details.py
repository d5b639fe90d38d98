"""The details of a failed test: on which input the student's function went wrong, and how."""

import ast
import contextlib
from collections.abc import Callable, Iterator, Sequence

from ...interop.homework.rendezvous import VERDICTS
from ...runs.outcome import Outcome
from ...runs.probe import probe_of
from ...runs.run import _intercepted_by, run_on_wire
from ...runs.spec import RunSpec
from ...utils.source_locations import Line
from ...utils.wording import plural
from ...verdicts import RinglabError

MASTER = "cell 0"  # the file name of the master's statements
Frames = Sequence[tuple[str, int, str]]  # a file, a line and a function, the innermost last


@contextlib.contextmanager
def noting_failed_runs(note: Callable[[RinglabError, str], None]) -> Iterator[None]:
    """Pass the error and the input of each `rl.run` that fails to `note`, even if the master catches the error."""

    def execute(spec: RunSpec) -> Outcome:
        try:
            return run_on_wire(spec, probe_of(spec.function, spec.ranks, spec.limits, spec.links))
        except RinglabError as error:
            first = spec.inputs[0]
            size = f"shape {first.shape}" if first.ndim > 1 else plural(first.size, "element")
            note(error, f"with {plural(spec.ranks, 'rank')} and {size}")
            raise

    with _intercepted_by(execute):
        yield


def is_finding(kind: str, frames: Frames) -> bool:
    """Whether an exception is a wrapper's way of saying what is wrong."""
    return kind == "ValueError" and bool(frames) and all(file == MASTER for file, _, _ in frames)


def of_exception(exception: tuple[str, str], rank: int | None, frames: Frames) -> str:
    """Describe an exception on a rank without the master's wrappers. Return "" if it needs no other words."""
    kind, message = exception
    message = message.partition("\n")[0]
    if kind in VERDICTS:
        return message
    if not kind or not frames:
        return ""
    if is_finding(kind, frames):
        return f"on rank {rank}, {message}"
    own = [name for file, _, name in frames if file != MASTER]
    if not own or own[0] == "<module>":
        return ""
    return f"on rank {rank}, {own[0]} raised {kind}: {message}".removesuffix(": ")


def students_line(frames: Frames) -> int:
    """Return the innermost line that is not the master's, or 0."""
    own = [Line(line, file) for file, line, _ in frames if file.startswith("cell ") and file != MASTER]
    return own[-1] if own else 0


def message_of(node: ast.AST) -> str:
    """Return the message of an assertion. Of an f-string, that is the lines before its first value."""
    match node:
        case ast.Assert(_, ast.Constant(str(message))):
            return message
        case ast.Assert(_, ast.JoinedStr([ast.Constant(str(start)), *_])):
            return start.rpartition("\n")[0]
    return ""


def requirement_of(node: ast.AST) -> str:
    """Return the first line of an assertion's message. Further lines describe the input."""
    return message_of(node).partition("\n")[0]
