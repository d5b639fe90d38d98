"""From facts to verdicts: the sentences that a learner reads when a call cannot finish."""

import ast
import contextlib
import os
import signal

from ...trace import source
from ...trace._expressions import out_of_range, values_in_words
from ...trace._source_text import line_of
from ...utils import source_locations
from ...utils.best_effort import log_and_continue
from ...utils.grading_mode import is_grading
from ...utils.wording import harmless
from ...verdicts import (
    PRECEDENCE,
    BadFrame,
    Mismatch,
    NoResource,
    RankException,
    RankExited,
    RankKilled,
    Stall,
    WrongResult,
)
from ...verdicts._reasons import with_reason
from ...wires import wait_for_graph
from ...wires.call_log import CallLog
from ...wires.mismatches import SAME_CALLS, Position, explain_hang
from ...wires.record import HELD, INSIDE, RECV, SEND, WANTED, log_entries
from ..protocol import Failure, Raised, Snapshot

LONGEST = 200  # characters of somebody else's text in a sentence of ours
ORDER = (*PRECEDENCE, "BAD_FRAME", "NO_RESOURCE", "WRONG_RESULT")
UNCHANGED = "nothing was returned, your inputs are unchanged"


class Story:
    """What the probe foretold of a run: rounds and chunks by rank and event. Without a probe it knows nothing.

    function: what runs.  place: its name, or the file of one of ours.
    """

    def __init__(self, probe, function=None):
        self.probe, self.function = probe, function
        self.rounds = probe.rounds if probe else None
        self.name = source.name_of(function) if function is not None else ""
        self.place = os.path.basename(source.file_of(function) or "") if source.is_builtin(function) else self.name

    @property
    def messages(self):
        """How many messages the run will send in all; None when unknown."""
        if self.probe is None:
            return None
        return sum(kind != RECV for mine in self.probe.kinds for kind in mine)

    @property
    def events(self):
        """How many sends and receives there will be in all; None when unknown."""
        return None if self.probe is None else sum(map(len, self.probe.kinds))

    def code(self, line):
        """The text of a source line of the function; "" when it is not to be had."""
        if isinstance(line, source_locations.Line):
            return source_text(line.file, line)
        known = dict(source.source_of(self.function) or ()) if self.function is not None else {}
        text = known.get(line, "").strip() or source_text(source.home_of(self.function) or "", line)
        if source.is_builtin(self.function) and "send" not in text and "recv" not in text:
            return ""  # a line of another file: one algorithm may call the next
        return text

    def round(self, rank, events):
        """The round of the rank's next event, after `events` of them; None when unknown or past the end."""
        if self.probe is None:
            return None
        starts = self.probe.starts[rank]
        return starts[events] if events < len(starts) else None

    def chunk(self, rank, events, kinds=(RECV,)):
        """The one chunk that the rank's next event, of one of these `kinds`, moves; None when unknown or several."""
        if self.probe is None or events >= len(self.probe.kinds[rank]):
            return None
        message = self.probe.messages[rank][events]
        if self.probe.kinds[rank][events] not in kinds or len(message) != 1 or not message[0] or len(message[0]) != 1:
            return None
        return message[0][0][0]

    def moment(self, rank, events):
        """' in round 1 of 6' or ''."""
        current = self.round(rank, events)
        return "" if current is None else f" in round {current} of {self.rounds}"


def source_text(file, line):
    """The text of a line of a file or a notebook cell, for a sentence; "" when it is not to be had."""
    return _first_line(line_of(file, line))


def frame_in_words(frame):
    """'line 4 in swap of util.py', for a (file, line, function) of a stack."""
    file, line, function = frame
    return f"line {line} in {function}{source.of_file(file)}"


def waits_in_words(waiting, shown=4):
    """'rank 3 waited for c1 from rank 2, rank 0 for c0 from rank 3'; '' for nobody.

    >>> waits_in_words([(3, 2, 1), (0, 3, None)])
    'rank 3 waited for c1 from rank 2, rank 0 for rank 3'
    """
    parts = [
        f"rank {rank}{' waited' if not i else ''} for "
        + (f"rank {peer}" if chunk is None else f"c{chunk} from rank {peer}")
        for i, (rank, peer, chunk) in enumerate(waiting[:shown])
    ]
    more = len(waiting) - shown
    return ", ".join(parts) + (f", and {more} more" if more > 0 else "")


def _fresh(ranks):
    if ranks is None:  # it ran in the kernel
        return UNCHANGED
    return f"{UNCHANGED}; the next call starts new processes"


def death(rank, code, story, events, *, waiting, seconds, ranks, text=""):
    """KILLED or EXITED for a rank whose process ended with `code` (minus the signal's number, or an exit code).

    text: what it gave to `sys.exit` instead of a code.
    """
    place = story.moment(rank, events)
    who_waited = _chain(rank, waiting)
    fields = {"rank": rank, "round": story.round(rank, events), "seconds": seconds, "waiting": waiting}
    if code is None:
        return RankKilled(
            f"rank {rank} died{place}, and its exit status was lost",
            *([who_waited] if who_waited else []),
            _fresh(ranks),
            details=["somebody else took the status: another reaper of processes, or SIGCHLD is ignored"],
            **fields,
        )
    if code < 0:
        try:
            name = f" ({signal.Signals(-code).name})"
        except ValueError:
            name = " (SIGKILL)" if code == -9 else ""  # Windows does not define it
        hint = {
            9: "an unexpected signal 9 often means that the machine ran out of memory",
            7: "signal 7 often means that shared memory is full",
            11: "signal 11: a segmentation fault in native code on that rank",
        }.get(-code)
        return RankKilled(
            f"rank {rank} was killed by signal {-code}{name}{place}",
            *([who_waited] if who_waited else []),
            _fresh(ranks),
            details=[hint] if hint else [],
            **fields,
        )
    return RankExited(
        f"rank {rank} exited with {f'sys.exit: {_first_line(text)}' if text else f'code {code}'}{place}",
        *([who_waited] if who_waited else []),
        "an all-reduce needs every rank until its end: return from the function instead of exiting",
        _fresh(ranks),
        details=text.splitlines(),
        **fields,
    )


def cut_off(rank, *, waiting, seconds, ranks):
    """EXITED for a rank that can no longer say anything."""
    return RankExited(
        f"rank {rank} cannot answer: its connection to the notebook was closed on that rank",
        "leave a rank's open files alone: os.closerange and os.close take the lab's as well",
        _fresh(ranks),
        rank=rank,
        seconds=seconds,
        waiting=waiting,
    )


def _chain(rank, waiting):
    """Who waited, those who waited for the lost rank first."""
    direct = [wait for wait in waiting if wait[1] == rank]
    others = [wait for wait in waiting if wait[1] != rank]
    return waits_in_words(direct + others, shown=3)


def raised(rank, message: Failure, story, events, *, waiting, seconds, ranks):
    """EXCEPTION, EXITED, or the verdict of an exception of ours, for a rank whose code raised.

    message: what `exceptions` tells of it.
    """
    if message["say"] == "left":
        facts = {"waiting": waiting, "seconds": seconds, "ranks": ranks}
        return death(rank, message["code"], story, events, text=message["text"], **facts)
    place = story.moment(rank, events)
    fields = {"rank": rank, "round": story.round(rank, events), "seconds": seconds, "waiting": waiting}
    who_waited = _chain(rank, waiting)
    if message["verdict"] == "BAD_FRAME":
        return bad_frame(message["peer"], rank, message["detail"], fields["round"], waiting, seconds)
    if message["verdict"] == "NO_RESOURCE":
        head, *ways = message["text"].splitlines() or ["a resource was unavailable"]
        return NoResource(f"rank {rank}: {head}", *ways, _fresh(ranks), **fields)
    if message["verdict"] == "MISMATCH":
        head, *ways = message["text"].splitlines()
        return Mismatch(head, *(ways or [SAME_CALLS]), peer=message["peer"], **fields)
    if message["verdict"] == "WRONG_RESULT":
        head, *ways = message["text"].splitlines()
        chunk = story.chunk(rank, events, (SEND, RECV))
        where = f"{f', c{chunk}' if chunk is not None else ''}{place}"
        who = "" if f"rank {rank}" in head else f"rank {rank}: "
        return WrongResult(f"{who}{head}{where}", *ways, _fresh(ranks), details=message["traceback"], **fields)
    did, *ways = message["instead"] or _what_was_raised(message)
    code = source_text(message["file"], message["line"])  # in the kernel cells have their source
    elsewhere = "" if message["file"] == source.file_of(story.function) else source.of_file(message["file"])
    where = f"line {message['line']}{elsewhere}" + (f": {code}" if code else "")
    error = RankException(
        f"rank {rank} {did}{place}",
        *([f"in {message['where']}, {where}"] if message["line"] else []),
        *_values(message["frames"]),
        *ways,
        *([who_waited] if who_waited else []),
        _fresh(ranks),
        details=[
            "the rank's own lines:",
            *message["traceback"],
            f"{message['type']}: {message['text']}",
            *message["others"],
        ],
        **fields,
    )
    line = source_locations.Line(message["line"], message["file"])
    return _located(with_reason(error, message["reason"]), line, message["stack"], (message["type"], message["text"]))


def _located(error, line, stack, exception=("", "")):
    """Attach the line, the stack, and the type and text of any exception, so that checks need not parse sentences."""
    error._line, error.frames, error._exception = line, tuple(map(tuple, stack or ())), exception
    return error


def _last_line(stack, otherwise):
    return source_locations.Line(stack[-1][1], stack[-1][0]) if stack else source_locations.decode(otherwise or 0)


def _values(frames: list[Snapshot]):
    """[the values on the line that raised, and the line that called its function], or [] if there are none."""
    if not frames or is_grading():
        return []
    *callers, frame = frames
    text = line_of(frame["file"], frame["line"])
    parts = [f"where {values}"] if (values := values_in_words(frame["values"], text)) else []
    with log_and_continue(), contextlib.suppress(SyntaxError, ValueError):  # the span may be no whole expression
        _, _, start, end = frame["span"]
        if missing := out_of_range(ast.parse(text.encode()[start:end], mode="eval").body, frame["values"]):
            parts.append(f"so it asks for {missing.replace('`', '')}")
    parts += [f"called from {frame_in_words((one['file'], one['line'], one['name']))}" for one in callers]
    return ["; ".join(parts)] if parts else []


def _what_was_raised(message: Raised):
    """[the exception with the first line of its text, what else it says]."""
    first, *more = [line.strip() for line in message["text"].splitlines() if line.strip()] or [""]
    did = f"raised {message['type']}{': ' + harmless(first, LONGEST) if first else ''}"
    return [did, *([harmless("; ".join(more), LONGEST)] if more else [])]


def _first_line(text):
    """The first line that says something, for a sentence."""
    return harmless(next((line.strip() for line in text.splitlines() if line.strip()), ""), LONGEST)


def failed(message: Failure, story, seconds=None):
    """The verdict for a virtual run that failed; message: its RankFailed or Deadlock as plain data."""
    if message["rank"] is None:  # nobody raised: the run found that no rank can move
        stuck = {wait[0]: wait_for_graph.Wait(*wait) for wait in message["waits"]}
        return deadlock(stuck, message["done"], story, shut=message["shut"], seconds=seconds)
    rank, events = message["rank"], message["events"]
    waiting = [(wait[0], wait[1], story.chunk(wait[0], wait[4])) for wait in message["waits"] if not wait[2]]
    return raised(rank, message, story, events, waiting=waiting, seconds=seconds, ranks=None)


def deadlock(stuck, done, story, shut=None, seconds=None):
    """DEADLOCK for the `stuck` (dict rank -> Wait), told with rounds and source lines; None when they can still end."""
    told = {}
    for rank, wait in stuck.items():
        foretold, line = story.round(rank, wait.events), source_locations.decode(wait.line)
        told[rank] = wait._replace(
            line=line, round=wait.round if foretold is None else foretold, code=story.code(line) if line else ""
        )
    return wait_for_graph.deadlock(told, done, story.place, shut=shut and tuple(shut), seconds=seconds)


def out_of_step(blocks, stuck, done, seconds):
    """MISMATCH for ranks that wait for ever because they are in different collectives, by their records; None else."""
    logs = [CallLog(log_entries(block.copy_log())) for block in blocks]
    positions = [Position(*(block.state[word] for word in (INSIDE, WANTED, HELD))) for block in blocks]
    found = explain_hang(logs, positions, stuck, done)
    if found is None:
        return None
    rank, peer, words = found
    waiting = [(wait.rank, wait.peer, None) for wait in stuck.values()]
    return Mismatch(*words.splitlines(), rank=rank, peer=peer, waiting=waiting, seconds=seconds)


def bad_frame(src, dst, what, round, waiting, seconds):
    """BAD_FRAME: a message from rank `src` to rank `dst` did not arrive as it was sent."""
    return BadFrame(
        f"a message from rank {src} to rank {dst} {what}",
        UNCHANGED,
        rank=dst,
        peer=src,
        round=round,
        waiting=waiting,
        seconds=seconds,
    )


def stall(rank, where, timeout, *, loading=0, line, round, waiting, seconds):
    """STALL: `where` is the rank's stack, or None when it did not answer (stopped, or in C code).

    loading: seconds that it had beyond its time limit, because it had still to load its function.
    """
    more = f" and {loading:g} s to load its function" if loading else ""
    if where:
        doing = f"it is at {frame_in_words(where[-1])}"
    elif where is not None:
        doing = "it is busy in ringlab or another library"
    else:
        doing = "it does not answer: it is stopped, or busy in C code"
        doing += f" after {source_locations.describe(line)}" if line else ""
    who_waited = _chain(rank, waiting)
    error = Stall(
        f"rank {rank} made no progress for {timeout + loading:g} s, its time limit{more}",
        doing,
        *([who_waited] if who_waited else []),
        f"{UNCHANGED}; increase timeout= if it needs longer",
        details=[f"  {file}, line {number}, in {name}" for file, number, name in where or []],
        rank=rank,
        round=round,
        seconds=seconds,
        waiting=waiting,
    )
    return _located(error, _last_line(where, line), where)


def too_long(where, deadline, *, virtual, seconds, waiting, lines=None):
    """STALL: ranks were busy for the whole `deadline`. where: rank -> its stack, or None, of those that were.

    lines: rank -> the line of its last event, or 0. A loop that lets go of the GIL often and briefly, as numpy does,
    can keep the thread that would tell the stack waiting for seconds.
    """
    known = [(rank, f"is at {frame_in_words(stack[-1])}") for rank, stack in where.items() if stack]
    last = {rank: source_locations.describe(line) for rank, line in (lines or {}).items() if line}
    known += [(rank, f"last sent or received at {line}") for rank, line in last.items()]
    rank, place = known[0] if known else (0, None)
    who = "it" if virtual or len(where) == 1 else f"rank {rank}"
    error = Stall(
        f"the call was still busy after {deadline:g} s, the limit for a whole call",
        f"{who} {place}" if place else "no rank says where it is",
        "look for an infinite loop, or increase deadline=",
        UNCHANGED,
        details=[
            f"  rank {rank}: {file}, line {number}, in {name}"
            for rank, stack in where.items()
            for file, number, name in stack or []
        ],
        rank=None if virtual else rank,
        seconds=seconds,
        waiting=waiting,
    )
    return _located(error, _last_line(where.get(rank), (lines or {}).get(rank)), where.get(rank))


def first(verdicts):
    """The verdict that comes first in PRECEDENCE, of the lowest rank; the others are named in its details."""
    ordered = sorted(verdicts, key=lambda v: (ORDER.index(v.verdict), v.rank or 0))
    best = ordered[0]
    best.details += tuple(f"also: {other.verdict}: {other.lines[0]}" for other in ordered[1:])
    return best
