"""A trace in a file: JSON, never pickle, and checked field by field when it is read: anybody may have written it."""

import json
from fractions import Fraction
from numbers import Real

from ..verdicts import BadInput, given
from .events import Event

VERSION = 1
KINDS = ("send", "recv")


def write(path, data):
    """Write plain data as JSON; Fractions as text such as "1/3", so that exact times stay exact."""
    text = json.dumps(data, default=str)
    try:
        with open(given.place(path), "w", encoding="utf-8") as file:
            file.write(text)
    except OSError as error:
        raise BadInput(f"{path} cannot be written: {error.strerror or type(error).__name__}") from None


def read(path):
    """The plain data of a file; BadInput when it holds none."""
    text = given.text_of(path)
    try:
        return json.loads(text)
    except (ValueError, RecursionError) as error:
        raise BadInput(f"{path} is no saved trace: {error}") from None


def fields(data):
    """What a Trace is made of, from the plain data of `Trace.to_dict`; BadInput names the first part that cannot be."""
    _need(isinstance(data, dict), f"it holds a {type(data).__name__}")
    _need("version" in data, "it has no version")
    if data["version"] != VERSION:
        text = f"this trace has version {given.shown(data['version'])}, this ringlab reads version {VERSION}"
        raise BadInput(text)
    ranks, rounds = _whole(data, "ranks", 1), _whole(data, "rounds", 0)
    nchunks = ranks if data.get("nchunks") is None else _whole(data, "nchunks", 1)
    programs = data.get("programs")
    _need(_is_list(programs, ranks), f"it needs the events of {ranks} ranks")
    programs = [[_row(row, rank, ranks, nchunks) for row in _list(rows)] for rank, rows in enumerate(programs)]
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
    _need(_is_list(row, 2) and _is_list(row[0], len(Event._fields)), f"rank {rank} has {given.shown(row)} for an event")
    event, changes = row
    who, kind, peer, chunks, terms, nbytes, round, line, start, end = event
    _need(who == rank and kind in KINDS and peer in range(ranks), f"rank {rank} has the event {given.shown(event)}")
    chunks = tuple(_below(chunk, nchunks, "chunk") for chunk in _list(chunks))
    known = None if terms is None else tuple(_terms(part, ranks) for part in _list(terms))
    _need(known is None or len(known) == len(chunks), f"a message of {len(chunks)} chunks has terms for {terms}")
    nbytes, round, line = (_below(count, None, "number") for count in (nbytes, round, line))
    event = Event(rank, kind, peer, chunks, known, nbytes, round, line, _time(start), _time(end))
    for change in _list(changes):
        _need(_is_list(change, 2), f"{given.shown(change)} is no change")
    return event, tuple((_below(chunk, nchunks, "chunk"), _terms(part, ranks)) for chunk, part in changes)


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


def _terms(part, ranks):
    return tuple(_below(rank, ranks, "rank") for rank in _list(part))


def _time(value):
    """A time in seconds; one that was a Fraction is one again."""
    if isinstance(value, str):
        try:
            return Fraction(value)
        except (ValueError, ZeroDivisionError):
            pass
    _need(given.as_number(value) is not None, f"{given.shown(value)} is not a valid time")
    return value


def _values(values, ranks, nchunks):
    rows = values is None or (_is_list(values, ranks) and all(_is_list(row, nchunks) for row in values))
    _need(rows and all(isinstance(x, Real) for row in values or () for x in row), "its values are no numbers")
    return values


def _source(source):
    for pair in _list(source or []):
        _need(_is_list(pair, 2) and isinstance(pair[0], int) and isinstance(pair[1], str), "its source has no lines")
    return source and [tuple(pair) for pair in source]


def _failure(failure, ranks):
    if failure is None:
        return None
    _need(isinstance(failure, dict), f"its failure is {given.shown(failure)}")
    _need(failure.get("rank") in (None, *range(ranks)), f"its failure names rank {given.shown(failure.get('rank'))}")
    for wait in _list(failure.get("waiting") or []):
        _need(isinstance(wait, (list, tuple)) and len(wait) >= 2, f"{given.shown(wait)} is no wait")
    return failure


def _whole(data, name, least):
    value = given.as_whole(data.get(name))
    _need(value is not None and value >= least, f"its {name} are {given.shown(data.get(name))}")
    return value


def _below(value, end, what):
    number = given.as_whole(value)
    _need(
        number is not None and number >= 0 and (end is None or number < end), f"it has no {what} {given.shown(value)}"
    )
    return number


def _list(value):
    _need(isinstance(value, (list, tuple)), f"{given.shown(value)} is not a list")
    return value


def _is_list(value, length):
    return isinstance(value, (list, tuple)) and len(value) == length


def _need(true, else_say):
    if not true:
        raise BadInput(f"this is no saved trace: {else_say}")
