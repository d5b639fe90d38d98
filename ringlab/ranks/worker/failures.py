"""An exception on a rank as plain data, for the kernel to tell: the learner's own lines, none of ours.

A learner's exception may be anything: its text may raise, or weigh 50 MB, and its attributes may have the names of
ours. So ours are known by their class, nothing else is read of others than what every exception has, and what is told
is harmless text of a few kB.
"""

import contextlib
import dis
import os
import re
import traceback
from bdb import BdbQuit

from ...trace._values import snapshot
from ...trace.source import PACKAGE, is_algorithm
from ...utils.best_effort import log_and_continue
from ...utils.wording import harmless
from ...verdicts import Deadlock, NoResource, RinglabError, WrongResult
from ...verdicts._reasons import reason_of
from ...wires.codec import NotPlain
from ...wires.mismatches import TagMismatch
from ...wires.pipe import FrameError
from ...wires.virtual.failure import RankFailed
from ..protocol import Exited, Failure, Raised, Snapshot
from .traces_left import LIBRARIES

LONGEST_TEXT = 2000  # characters
LONGEST_LINE = 200
FIRST_LINES, LAST_LINES = 5, 10  # of a traceback: a recursion has a thousand
MOST_OTHERS = 20  # notes, members of a group and causes that are told
INNER = re.compile(r"\b(?:\w+Endpoint\.|[\w.]+<locals>\.\w*?)(send|recv)\(\)")  # what a learner calls send, recv
# What a learner calls chunks: our classes of them, and their repr, which may have been cut short.
CHUNKS = re.compile(r"\b(?:Traced|_Accessed|Row|a )Chunks\b|(?<=')Chunks(?=')|\bChunks\(\[\[.*?(?:\]\]\)|\.{3})")
READS = re.compile("LOAD_(FAST|DEREF|GLOBAL|NAME)")  # the instructions that read a variable
NO_KEYBOARD = ("EOF when reading a line", "input(): lost sys.stdin")  # what Python's `input` says then


def describe_failure(error: BaseException) -> Failure:
    """The reply to a call that `error` has ended."""
    return describe_exit(error) if _is(error, SystemExit) else describe_exception(error)


def describe_exception(error):
    """What the kernel needs to know about an exception on a rank, or about what ended a virtual run.

    That is a RankFailed, whose `rank` is told, or a Deadlock.
    """
    if _is(error, RankFailed):
        told, waits = describe_failure(error.__cause__), [list(wait) for wait in error.waits.values()]
        told["rank"], told["events"], told["waits"] = error.rank, error.events, waits
        return told
    name, text = _name(error), CHUNKS.sub("chunks", INNER.sub(r"\1()", _text(error, LONGEST_TEXT)))
    steps = _steps(error)
    instead = _instead(error, text, bool(steps["learner"]))
    own = _lines(steps["learner"] or (not instead and (steps["library"] or steps["algorithm"])) or [])
    last = own[-1] if own else None
    raised: Raised = {
        "say": "raised",
        "type": name,
        "text": text,
        "ours": _is(error, RinglabError),
        "reason": reason_of(error),
        "stack": [[entry.filename, entry.lineno or 0, entry.name] for entry in own],
        "line": last.lineno if last else 0,
        "where": last.name if last else "",
        "file": last.filename if last else "",
        "traceback": [
            harmless(line.rstrip(), LONGEST_TEXT) for entry in own for line in traceback.format_list([entry])
        ],
        "frames": [] if instead else [_values_on_line(step) for step in steps["learner"][-2:]],
        "others": _others(error)[:MOST_OTHERS],
        "instead": instead,
        "rank": None,
        "verdict": None,
        "peer": None,
        "detail": "",
        "waits": [],
        "done": [],
        "shut": None,
    }
    _add_facts(raised, error)
    return raised


def describe_exit(error):
    """What the kernel needs to know about a SystemExit: its code, as the system would see it, and its text."""
    frames = [frame for frame, _ in traceback.walk_tb(_kept(error, "__traceback__"))]
    if frames and frames[-1].f_globals.get("__name__") == "pdb":  # from Python 3.14, breakpoint() exits without input
        return describe_exception(BdbQuit().with_traceback(_kept(error, "__traceback__")))
    code = SystemExit.__dict__["code"].__get__(error)
    if code is None or isinstance(code, int):
        return Exited(say="left", code=int.__and__(code or 0, 0xFF), text="")
    return Exited(say="left", code=1, text=_text(code, LONGEST_TEXT))


def _add_facts(raised: Raised, error):
    """What only our own exceptions know."""
    if _is(error, TagMismatch):
        raised.update({"verdict": "MISMATCH", "peer": error.peer})
    elif _is(error, FrameError):
        raised.update({"verdict": "BAD_FRAME", "peer": error.peer, "detail": error.detail})
    elif _is(error, NoResource):
        raised["verdict"] = "NO_RESOURCE"
    elif _is(error, WrongResult):
        raised["verdict"] = "WRONG_RESULT"
    elif _is(error, Deadlock):
        raised.update({"waits": [list(wait) for wait in error.waits], "done": list(error.done), "shut": error.shut})


def _instead(error, text, running):
    """[what the rank did, what to do], where that says more than the exception; else []."""
    if _is(error, BdbQuit):
        return [
            "stopped for the debugger, but a rank has no keyboard",
            "use print() instead of breakpoint() to see values",
        ]
    if _is(error, (EOFError, RuntimeError)) and text in NO_KEYBOARD:
        return [
            "asked for input, but a rank has no keyboard",
            "call input() before the ranks start, and let the function use the answer",
        ]
    if _is(error, RinglabError) and "\n" in text:  # its other lines say what to do
        head, *ways = text.splitlines()
        return [f"raised {_name(error)}: {head}", *ways]
    if _is(error, NotPlain) and not running:  # no line of the learner's
        return [f"returned an unsupported value: {error.what} cannot be sent between processes", error.way]
    return []


def refuse_debugger(*_, **__):
    """The `sys.breakpointhook` of a rank. Unlike pdb, it stops on the line of the call."""
    if os.environ.get("PYTHONBREAKPOINT") != "0":
        raise BdbQuit


def _values_on_line(step) -> Snapshot:
    """The place of a traceback entry, the span of the failing expression, and snapshots of what that line reads."""
    frame, values, span = step.tb_frame, {}, None
    with log_and_continue():
        known, instructions = {**frame.f_globals, **frame.f_locals}, list(dis.get_instructions(frame.f_code))
        span = list([one for one in instructions if one.offset <= step.tb_lasti][-1].positions)
        for one in instructions:
            if READS.search(one.opname) and span[0] <= (one.positions.lineno or 0) <= span[1]:
                names = one.argval if type(one.argval) is tuple else (one.argval,)
                values |= {name: snapshot(known[name]) for name in names if name in known and name.isidentifier()}
    code, values = frame.f_code, dict(list(values.items())[:MOST_OTHERS])
    return {"file": code.co_filename, "line": step.tb_lineno, "name": code.co_name, "span": span, "values": values}


def _steps(error):
    """The steps of the traceback by whose code they are in, the last one last."""
    step, found = _kept(error, "__traceback__"), {"learner": [], "library": [], "algorithm": [], "ours": []}
    while step is not None:
        found[_whose(step.tb_frame.f_code.co_filename)].append(step)
        step = step.tb_next
    return found


def _lines(steps):
    """The source lines of some steps, not too many."""
    if len(steps) > FIRST_LINES + LAST_LINES:
        steps = steps[:FIRST_LINES] + steps[-LAST_LINES:]
    return [traceback.extract_tb(step, limit=1)[0] for step in steps]


def _whose(file):
    if file.startswith(PACKAGE):
        return "algorithm" if is_algorithm(file) else "ours"
    return "library" if file.startswith("<frozen ") or os.path.normcase(file).startswith(LIBRARIES) else "learner"


def _others(error, indent="", seen=()):
    """A line for each note, each member of a group, and each exception that led to this one."""
    if len(seen) > MOST_OTHERS or id(error) in seen:
        return []
    seen = (*seen, id(error))
    notes = _kept(error, "__dict__").get("__notes__")
    lines = [indent + _text(note, LONGEST_LINE) for note in notes[:MOST_OTHERS]] if type(notes) is list else []
    if _is(error, BaseExceptionGroup):
        for member in BaseExceptionGroup.__dict__["exceptions"].__get__(error)[:MOST_OTHERS]:
            lines += [
                f"{indent}  {_name(member)}: {_text(member, LONGEST_LINE)}",
                *_others(member, indent + "  ", seen),
            ]
    before = _kept(error, "__cause__")
    if before is None and not _kept(error, "__suppress_context__"):
        before = _kept(error, "__context__")
    if before is not None:
        lines += [f"{indent}after {_name(before)}: {_text(before, LONGEST_LINE)}", *_others(before, indent, seen)]
    return lines


def _is(error, kind):
    """isinstance, without asking the exception itself, whose class may answer anything."""
    return issubclass(type(error), kind)


def _kept(error, name):
    """An attribute that Python itself keeps, whatever a learner's class calls so."""
    return BaseException.__dict__[name].__get__(error)


def _name(error):
    """The name of an exception's class; ours for what cannot travel is a TypeError to everybody else."""
    return "TypeError" if _is(error, NotPlain) else harmless(type.__dict__["__name__"].__get__(type(error)), 100)


def _text(thing, longest):
    """str(thing), which may do anything."""
    with contextlib.suppress(BaseException):
        return harmless(str(thing), longest)
    return "(it has no text: its __str__ fails)"
