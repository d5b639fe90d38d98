"""The trace as plain data for the player: messages, and what each changed on its receiver."""

from collections import Counter

from ...algorithms.chunks import bounds
from ._numbers import FEW, MASKED, encode_numbers
from ._result import with_result

DRAWN = 64  # ranks; beyond them only counters are shown
PHASE_LETTERS = {"adding": "a", "copying": "c", "mixed": "m"}  # anything else: "v", moving


def encode(trace, times=False, size=None):
    """The data that `mountRing` of player.js reads.

    Sets of ranks are written once, as "0-2,5x2" (ranks 0 to 2 once, rank 5 twice), or "?" if not known, and are
    referred to by number.
    A message is [src, dst, round, chunks, terms, nbytes, line, landing, times]; its landing (None: never taken) is
    [round, place in the receiver's program, line, changes]. `size`: the elements of a buffer, if known.
    """
    written = {}

    def number(terms):
        return written.setdefault(_terms_text(terms), len(written))

    if trace.ranks > DRAWN:
        return _counters(trace)
    initial = [number(terms) for rank in trace.initial for terms in rank] if trace.provenance else None
    moves, edits = _pair_messages(trace, number, times)
    unseen = _unseen(trace)
    return {
        "name": str(trace.algorithm),
        "P": trace.ranks,
        "C": trace.nchunks,
        "R": trace.rounds,
        "op": trace.op,
        "phases": _phases(trace, unseen),
        "phaseNames": {PHASE_LETTERS[phase]: name for phase, name in trace.phase_names.items()},
        "init": initial,
        "moves": moves,
        "edits": edits,
        "values": _values(trace.values),
        "buffer": _buffer_bytes(trace),
        "source": trace.source and [list(line) for line in trace.source],
        "failure": _failure(trace.failure),
        "terms": list(written),
        **({"clock": trace.clock} if times else {}),
        **({"empty": empty} if (empty := _empty_chunks(trace, size)) else {}),
        **({"missing": trace.missing} if trace.missing else {}),
        **({"unseen": unseen} if unseen else {}),
        **({"masked": MASKED} if trace.provenance and trace._has_unknown else {}),
        **with_result(trace, encode_numbers(trace)),
    }


def _phases(trace, unseen):
    """A letter for each round. A round is called adding only if a receiver is seen to hold more than its message."""
    unseen, adding = set(unseen), set()
    for rank in range(trace.ranks):
        for place, (event, changes) in enumerate(trace.by_rank(rank)):
            if event.kind == "send" or event.round in adding or f"{rank} {place}" in unseen:
                continue
            came = dict(zip(event.chunks or (), event.terms or ()))
            if any(_exceeds(terms or (), came[chunk]) for chunk, terms in changes if chunk in came):
                adding.add(event.round)
    phases = [trace.phase(k) for k in range(trace.rounds)]
    seen = [phase if phase != "adding" or k in adding else "moving" for k, phase in enumerate(phases)]
    return "".join(PHASE_LETTERS.get(phase, "v") for phase in seen)


def _exceeds(terms, came):
    return len(terms) > len(came) or set(terms) > set(came)


def _unseen(trace):
    """The receives, as "rank place", that change nothing in the trace but may have changed something on the rank.

    Nothing changed if the rank already held what came, or if it later sends what it held before. Also among them are
    the receives before or after which the terms of a chunk are not known.
    """
    unseen = set()
    for rank in range(trace.ranks if trace.provenance else 0):
        held = dict.fromkeys(range(trace.nchunks), (rank,))
        waiting = {}  # by chunk, the places of such receives
        for place, (event, changes) in enumerate(trace.by_rank(rank)):
            used = len(changes) > len(trace._discarded(event))
            if event.kind == "recv" and trace._has_unknown and None in (*held.values(), *dict(changes).values()):
                unseen.add(f"{rank} {place}")
            for chunk, terms in zip(event.chunks, event.terms):
                if event.kind == "send" and terms == held[chunk]:
                    unseen.difference_update(waiting.pop(chunk, ()))
                elif event.kind == "recv" and terms != held[chunk] and not used:
                    waiting.setdefault(chunk, []).append(f"{rank} {place}")
                    unseen.add(f"{rank} {place}")
            for chunk, terms in changes:
                held[chunk] = terms
                waiting.pop(chunk, None)
    return sorted(unseen)


def _counters(trace):
    """The data of a run with more ranks than can be drawn: how much was sent, and nothing else."""
    nothing = dict.fromkeys(("init", "values", "source", "failure"))
    empty = {name: [] for name in ("moves", "edits", "terms")}
    about = {"name": str(trace.algorithm), "P": trace.ranks, "C": trace.nchunks, "R": 0, "op": trace.op, "phases": ""}
    return {**about, **nothing, **empty, "counters": [trace.rounds, trace._totals.sends, trace._totals.nbytes]}


def _terms_text(terms):
    """(0, 1, 2, 5, 5) -> "0-2,5x2"."""
    if terms is None:
        return "?"
    counts = Counter(terms)
    parts = []  # (first, last, count)
    for rank in sorted(counts):
        if parts and counts[rank] == 1 == parts[-1][2] and parts[-1][1] == rank - 1:
            parts[-1][1] = rank
        else:
            parts.append([rank, rank, counts[rank]])
    return ",".join(
        f"{first}x{count}" if count > 1 else f"{first}-{last}" if last > first else f"{first}"
        for first, last, count in parts
    )


def in_program_order(trace, rank):
    """(round, place, event, changes) of a rank: when its program had taken what it received, and its place there.

    A rank takes its messages in program order, so one that arrived early counts in the round of the one before it.
    """
    landed = 0
    for place, (event, changes) in enumerate(trace.by_rank(rank)):
        if event.kind == "recv":
            landed = max(landed, event.round)
        yield landed, place, event, changes if trace.provenance else ()


def _pair_messages(trace, number, times):
    """The messages of a trace, and changes that belong to no landing: (round, rank, chunk, terms)."""
    origin = min((event.start for event in trace.events), default=0.0)

    def micros(seconds):
        return max(0, round((seconds - origin) * 1e6, 3 if trace.clock == "virtual" else None))

    source = "\n".join(text for _, text in trace.source or ())

    def line_of(event):
        """A line of a helper is not among the source lines that the player shows, whatever its number."""
        function = getattr(event.line, "function", "")
        return 0 if function and f"def {function}(" not in source else event.line

    arrivals, edits = {}, []  # (src, dst) -> receives in order
    for rank in range(trace.ranks):
        for landed, place, event, changes in in_program_order(trace, rank):
            changed = [[chunk, number(terms)] for chunk, terms in changes]
            if event.kind == "recv":
                if discarded := trace._discarded(event):  # not the work of this message
                    edits += [[landed, rank, *change] for change in changed if change[0] in discarded]
                    changed = [change for change in changed if change[0] not in discarded]
                landing = [landed, place, line_of(event), changed]
                arrivals.setdefault((event.peer, rank), []).append((event, landing))
            else:
                edits += [[landed, rank, chunk, terms] for chunk, terms in changed]

    def message(src, dst, line, event, landing, received):
        terms = None if event.terms is None else [number(terms) for terms in event.terms]
        move = [src, dst, event.round, list(event.chunks or ()), terms, event.nbytes, line, landing]
        if times:
            taken = [None, None] if received is None else [micros(received.start), micros(received.end)]
            move.append([micros(event.start), micros(event.end), *taken])
        return move

    moves: list[list] = []
    for event in trace.events:
        if event.kind == "send":
            waiting = arrivals.get((event.rank, event.peer))
            received, landing = waiting.pop(0) if waiting else (None, None)
            moves.append(message(event.rank, event.peer, line_of(event), event, landing, received))
    # What a killed rank sent may be known only from its receiver.
    for (src, dst), rest in arrivals.items():
        moves += [message(src, dst, 0, event, landing, event) for event, landing in rest]
    moves.sort(key=lambda move: (move[2], move[0]))  # by round, then sender
    return moves, edits


def _values(values):
    """Per rank one number when all its chunks begin alike, else one per chunk.

    The player adds them itself, so this is None unless they are small whole numbers, whose sums are exact.
    """
    flat = [x for row in values or () for x in row]
    if not flat or not all(isinstance(x, int | float) and abs(x) <= 1e6 and x % 1 == 0 for x in flat):
        return None
    rows = [list(map(int, row)) for row in values]
    return [row[0] if len(set(row)) == 1 else row for row in rows]


def _buffer_bytes(trace):
    """Bytes of one rank's buffer as they cross the wire, from the messages; None when they do not tell."""
    sizes = {frozenset(event.chunks): event.nbytes for event in trace.events if event.chunks}
    if any(event.chunks and event.nbytes != sizes[frozenset(event.chunks)] for event in trace.events):
        return None  # compressed: they grow as they travel
    covered, total = set(), 0
    for chunks in sorted(sizes, key=len):
        if not chunks & covered:
            covered |= chunks
            total += sizes[chunks]
    return total if len(covered) == trace.nchunks else None


def _empty_chunks(trace, size):
    """The chunks without elements. A trace alone reveals only those that travelled in a message of 0 bytes."""
    if not trace.provenance:
        return []
    edges = None if size is None else bounds(size, trace.ranks, trace.nchunks // trace.ranks)
    if trace._recorded is not None and trace.ranks <= FEW:
        edges = trace._recorded.numbers.edges
    if edges is not None:
        return [chunk for chunk in range(trace.nchunks) if edges[chunk] == edges[chunk + 1]]
    empty = {chunk for event in trace.events if not event.nbytes for chunk in event.chunks or ()}
    return sorted(empty) if empty and _buffer_bytes(trace) is not None else []


def _failure(failure):
    if failure is None:
        return None
    return {
        "verdict": failure.get("verdict"),
        "rank": failure.get("rank"),
        "round": failure.get("round"),
        **({} if failure.get("chunk") is None else {"chunk": failure["chunk"]}),
        **({"code": [str(failure["code"])] if failure["code"] else []} if "code" in failure else {}),
        "text": str(failure.get("text") or failure.get("verdict") or "failed"),
        "waiting": [list(wait)[:3] for wait in failure.get("waiting") or ()],
    }
