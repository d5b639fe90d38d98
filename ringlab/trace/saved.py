"""A trace in a file: JSON, never pickle, and checked field by field when it is read: anybody may have written it."""

import json
import re
from fractions import Fraction
from numbers import Real

from ..utils import validate
from ..utils.atomic_write import save_file
from ..utils.stored_files import MIB, check_version, read_json, refuse_newer
from ..verdicts import BadInput
from .events import Event

VERSION = 1
KINDS = ("send", "recv")
MAX_BYTES = 512 * MIB
MAX_RANKS = validate.VIRTUAL_RANKS
MAX_CHUNKS_PER_RANK = 256
MAX_EMPTY_ROUNDS = 128  # beyond one round per event, as in the trace of a run that failed
MAX_COUNT = 2**63  # of bytes, lines and missing events
MAX_SECONDS = validate.LARGEST
EXACT_TIME = re.compile(r"-?[0-9]{1,1000}([/.][0-9]{1,1000})?")  # no exponent: Fraction("1e999999999") takes hours
NON_FINITE = ("NaN", "Infinity", "-Infinity")  # saved as text, because JSON has no such numbers


def write(path, data):
    """Write plain data as JSON; Fractions as text such as "1/3", so that exact times stay exact."""
    refuse_newer(path, "trace", VERSION)
    data = {"version": VERSION, **data}
    try:
        text = json.dumps(data, default=str, allow_nan=False)
    except ValueError:
        text = json.dumps(json.loads(json.dumps(data, default=str), parse_constant=str))
    save_file(path, text)


def read(path):
    """The plain data of a file; BadInput when it holds none."""
    return read_json(path, "trace", version=VERSION, max_bytes=MAX_BYTES)


def fields(data):
    """What a Trace is made of, from the plain data of `Trace.to_dict`; BadInput names the first part that cannot be."""
    _need(isinstance(data, dict), f"it holds a {type(data).__name__}")
    _need("version" in data, "it has no version")
    check_version(data, "this", "trace", VERSION)
    ranks = _whole(data, "ranks", 1, MAX_RANKS)
    nchunks = ranks if data.get("nchunks") is None else _whole(data, "nchunks", 1, ranks * MAX_CHUNKS_PER_RANK)
    programs = data.get("programs")
    _need(_is_list(programs, ranks), f"it needs the events of {ranks} ranks")
    programs = [[_row(row, rank, ranks, nchunks) for row in _list(rows)] for rank, rows in enumerate(programs)]
    most_rounds = sum(map(len, programs)) + MAX_EMPTY_ROUNDS
    rounds = _whole(data, "rounds", 0, most_rounds)
    _below(max((event.round for program in programs for event, _ in program), default=0), most_rounds, "round")
    _mark_unknown(programs, data.get("unknown") or [])
    _need(data.get("clock") in (None, "real", "virtual"), f"its clock is {validate.shown(data.get('clock'))}")
    if data.get("failure") is None:  # else a rank may have ended before it could note its last message
        _need_senders(programs)
    return {
        "programs": programs,
        "ranks": ranks,
        "rounds": rounds,
        "algorithm": str(data.get("algorithm")),
        "op": str(data.get("op", "sum")),
        "values": _values(data.get("values"), ranks, nchunks),
        "source": _source(data.get("source")),
        "failure": _failure(data.get("failure"), ranks),
        "nchunks": nchunks,
        "clock": data.get("clock"),
        "missing": _below(data.get("missing", 0), None, "number"),
        "clock_error": _time(data.get("clock_error", 0.0)),
    }


def _row(row, rank, ranks, nchunks):
    """(event, changes) of one entry of a program."""
    if not (_is_list(row, 2) and _is_list(row[0], len(Event._fields))):
        _refuse(f"rank {rank} has {validate.shown(row)} for an event")
    event, changes = row
    who, kind, peer, chunks, terms, nbytes, round, line, start, end = event
    if not (who == rank and kind in KINDS and type(peer) is int and 0 <= peer < ranks):
        _refuse(f"rank {rank} has the event {validate.shown(event)}")
    chunks = tuple(_below(chunk, nchunks, "chunk") for chunk in _list(chunks))
    known = None if terms is None else tuple(_ranks(part, ranks) for part in _list(terms))
    _need(
        known is None or len(known) == len(chunks),
        f"a message of {len(chunks)} chunks has terms for {len(known or ())}",
    )
    nbytes, round, line = (_below(count, None, "number") for count in (nbytes, round, line))
    event = Event(rank, kind, peer, chunks, known, nbytes, round, line, _time(start), _time(end))
    for change in _list(changes):
        if not _is_list(change, 2):
            _refuse(f"{validate.shown(change)} is not a change")
    return event, tuple((_below(chunk, nchunks, "chunk"), _ranks(part, ranks)) for chunk, part in changes)


def unknown_changes(programs):
    """The [rank, place, chunk] of each change whose terms are not known. In "programs" it has an empty list of them."""
    return [
        [rank, place, chunk]
        for rank, program in enumerate(programs)
        for place, (_, changes) in enumerate(program)
        for chunk, terms in changes
        if terms is None
    ]


def _mark_unknown(programs, unknown):
    chunks = {}
    for entry in _list(unknown):
        _need(_is_list(entry, 3), f"{validate.shown(entry)} is not a change")
        rank = _below(entry[0], len(programs), "rank")
        place = _below(entry[1], len(programs[rank]), "event")
        chunks.setdefault((rank, place), set()).add(_below(entry[2], None, "chunk"))
    for (rank, place), some in chunks.items():
        event, changes = programs[rank][place]
        programs[rank][place] = event, tuple((chunk, None if chunk in some else terms) for chunk, terms in changes)


def _need_senders(programs):
    """Whatever a rank received, the other has sent: the nth message between two ranks is the same on both sides."""
    sent: dict[tuple, list] = {}
    received: dict[tuple, list] = {}
    for program in programs:
        for event, _ in program:
            _need(event.start <= event.end, f"rank {event.rank} has an event that ends before it begins")
            pair = (event.rank, event.peer) if event.kind == "send" else (event.peer, event.rank)
            (sent if event.kind == "send" else received).setdefault(pair, []).append(event.nbytes)
    for (src, dst), sizes in received.items():
        known = sent.get((src, dst), [])
        _need(len(sizes) <= len(known), f"rank {dst} received {len(sizes)} messages from rank {src}, of {len(known)}")
        _need(sizes == known[: len(sizes)], f"rank {dst} received other messages than rank {src} sent")


def _ranks(part: object, ranks: int) -> tuple[int, ...]:
    return tuple(_below(rank, ranks, "rank") for rank in _list(part))


def _time(value):
    """A time in seconds; one that was a Fraction is one again."""
    seconds = _exact_time(value) if isinstance(value, str) else validate.as_number(value)
    if seconds is None or abs(seconds) > MAX_SECONDS:
        _refuse(f"{validate.shown(value)} is not a valid time")
    return seconds


def _exact_time(value):
    try:
        return Fraction(value) if EXACT_TIME.fullmatch(value) else None
    except ZeroDivisionError:
        return None


def _values(values, ranks, nchunks):
    if nchunks == ranks and _is_list(values, ranks) and isinstance(values[0], (list, tuple)):
        nchunks *= max(1, len(values[0]) // ranks)  # without a dry run, the pieces of a chunk do not count as chunks
    rows = values is None or (_is_list(values, ranks) and all(_is_list(row, nchunks) for row in values))
    if rows and values is not None:
        values = [[float(x) if x in NON_FINITE else x for x in row] for row in values]
    _need(rows and all(isinstance(x, Real) for row in values or () for x in row), "its values are not numeric")
    return values


def _source(source):
    for pair in _list(source or []):
        _need(_is_list(pair, 2) and isinstance(pair[0], int) and isinstance(pair[1], str), "its source has no lines")
    return None if source is None else [tuple(pair) for pair in source or ()]


def _failure(failure, ranks):
    if failure is None:
        return None
    _need(isinstance(failure, dict), f"its failure is {validate.shown(failure)}")
    _need(failure.get("rank") in (None, *range(ranks)), f"its failure names rank {validate.shown(failure.get('rank'))}")
    for wait in _list(failure.get("waiting") or []):
        _need(isinstance(wait, (list, tuple)) and len(wait) >= 2, f"{validate.shown(wait)} is not a wait")
        _below(wait[0], ranks, "rank")
        _need(
            wait[1] is None or (type(wait[1]) is int and -1 <= wait[1] < ranks), f"{validate.shown(wait)} has no peer"
        )
        if len(wait) > 2 and wait[2] is not None:
            _below(wait[2], ranks * MAX_CHUNKS_PER_RANK, "chunk")
    for name in ("rank", "round"):
        if failure.get(name) is not None:
            _below(failure[name], None, name)
    for name in ("verdict", "text"):
        _need(isinstance(failure.get(name), str), f"its failure has no {name}")
    return {"rank": None, "round": None, **failure, "waiting": failure.get("waiting") or []}


def _whole(data, name, least, most):
    value = validate.as_whole(data.get(name))
    _need(value is not None and value >= least, f"its {name} are {validate.shown(data.get(name))}")
    _need(value <= most, f"its {name} are {validate.shown(value)}, and the limit is {most:,}")
    return value


def _below(value, end, what):
    number = validate.as_whole(value)
    if number is None or not 0 <= number < (MAX_COUNT if end is None else end):
        _refuse(f"it has no {what} {validate.shown(value)}")
    return number


def _list(value):
    if not isinstance(value, (list, tuple)):
        _refuse(f"{validate.shown(value)} is not a list")
    return value


def _is_list(value, length):
    return isinstance(value, (list, tuple)) and len(value) == length


def _need(true, else_say):
    if not true:
        _refuse(else_say)


def _refuse(reason):
    raise BadInput(f"this is not a valid trace: {reason}")
