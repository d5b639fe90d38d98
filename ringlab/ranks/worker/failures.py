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
from ...verdicts import Deadlock, NoResource, RinglabError, WrongResult
from ...verdicts._best_effort import log_and_continue
from ...verdicts._reasons import reason_of
from ...verdicts.wording import harmless
from ...wires.codec import NotPlain
from ...wires.mismatches import TagMismatch
from ...wires.pipe import FrameError
from ...wires.virtual.failure import RankFailed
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


def describe_exception(error):
    """What the kernel needs to know about an exception on a rank, or about what ended a virtual run.

    That is a RankFailed, whose `rank` is told, or a Deadlock.
    """
    if _is(error, RankFailed):
        cause, waits = error.__cause__, [list(wait) for wait in error.waits.values()]
        told = describe_exit(cause) if _is(cause, SystemExit) else describe_exception(cause)
        return {**told, "rank": error.rank, "events": error.events, "waits": waits}
    name, text = _name(error), CHUNKS.sub("chunks", INNER.sub(r"\1()", _text(error, LONGEST_TEXT)))
    steps = _steps(error)
    instead = _instead(error, text, bool(steps["learner"]))
    own = _lines(steps["learner"] or (not instead and (steps["library"] or steps["algorithm"])) or [])
    last = own[-1] if own else None
    return {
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
        **_facts(error),
    }


def describe_exit(error):
    """What the kernel needs to know about a SystemExit: its code, as the system would see it, and its text."""
    frames = [frame for frame, _ in traceback.walk_tb(_kept(error, "__traceback__"))]
    if frames and frames[-1].f_globals.get("__name__") == "pdb":  # from Python 3.14, breakpoint() exits without input
        return describe_exception(BdbQuit().with_traceback(_kept(error, "__traceback__")))
    code = SystemExit.__dict__["code"].__get__(error)
    if code is None or isinstance(code, int):
        return {"say": "left", "code": int.__and__(code or 0, 0xFF), "text": ""}
    return {"say": "left", "code": 1, "text": _text(code, LONGEST_TEXT)}


def _facts(error):
    """What only our own exceptions know."""
    facts = {"verdict": None, "peer": None, "detail": "", "waits": [], "done": [], "shut": None}
    if _is(error, TagMismatch):
        return facts | {"verdict": "MISMATCH", "peer": error.peer}
    if _is(error, FrameError):
        return facts | {"verdict": "BAD_FRAME", "peer": error.peer, "detail": error.detail}
    if _is(error, NoResource):
        return facts | {"verdict": "NO_RESOURCE"}
    if _is(error, WrongResult):
        return facts | {"verdict": "WRONG_RESULT"}
    if _is(error, Deadlock):
        return facts | {"waits": [list(wait) for wait in error.waits], "done": list(error.done), "shut": error.shut}
    return facts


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


def _values_on_line(step):
    """The place of a traceback entry, the span of the failing expression, and snapshots of what that line reads."""
    frame, values, span = step.tb_frame, {}, None
    with log_and_continue():
        known, instructions = {**frame.f_globals, **frame.f_locals}, list(dis.get_instructions(frame.f_code))
        span = list([one for one in instructions if one.offset <= step.tb_lasti][-1].positions)
        for one in instructions:
            if READS.search(one.opname) and span[0] <= (one.positions.lineno or 0) <= span[1]:
                names = one.argval if type(one.argval) is tuple else (one.argval,)
                values |= {name: snapshot(known[name]) for name in names if name in known and name.isidentifier()}
    place = {"file": frame.f_code.co_filename, "line": step.tb_lineno, "name": frame.f_code.co_name}
    return place | {"span": span, "values": dict(list(values.items())[:MOST_OTHERS])}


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
