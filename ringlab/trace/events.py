"""One message, and what chunks and their terms are called in text."""

from typing import NamedTuple


class _Fields(NamedTuple):
    rank: int
    kind: str
    peer: int
    chunks: tuple
    terms: tuple | None
    nbytes: int
    round: int
    line: int
    start: float
    end: float


class _Labelled(_Fields):
    """Has an instance dictionary, which a named tuple lacks."""


_attributes = vars(_Labelled)["__dict__"].__get__


class Event(_Labelled):
    """One send or receive in a trace. A message has an event on its sender, and another on its receiver.

    An event is a named tuple of the ten fields from `rank` to `end`. The rest are attributes only, for the trace of a
    program that `rl.launch` ran.

    Attributes
    ----------
    rank
        The rank that sent or received.
    kind
        "send" or "recv".
    peer
        The other rank.
    chunks
        The numbers of the chunks in the message.
    terms
        For each of these chunks, a sorted tuple of the ranks whose inputs it holds. A rank that is counted twice
        appears twice. None if this is not known.
    nbytes
        The bytes of array data in the message.
    round
        The round, from 0: when the message would start if every message took one unit of time.
    line
        The number of the source line that acted. In a program, it also has the attributes `file` and `function`.
    start, end
        Seconds since the call began. They are simulated on the virtual wire.
    collective, number
        The name of the event's collective and its position in its group, or "" and 0 for a point-to-point message.
    call
        The index of that collective in `trace.collectives`, or None.
    group, tag
        The world ranks of the group, and the tag given to `send`.
    """

    collective: str = ""
    number: int = 0
    group: tuple = ()
    tag: int = 0
    call: int | None = None
    _recorded: tuple | None = None  # the trace's record of values, and this event's place in its rank's program

    @property
    def data(self):
        """The numbers that the message carried, after any cast or compression, or None if none were recorded.

        It is a flat array, or a tuple of them if the message had several. Labels beside an array are left out. Of a
        large run only a sample is recorded, and the other elements are masked. Bytes are left out unless the run's
        sums confirm that they hold numbers in the dtype of the buffer.
        """
        if self._recorded is None:
            return None
        record, place = self._recorded
        return record.numbers.data(self.rank, place)

    @property
    def __dict__(self):  # type: ignore[override]
        """The labels, so that `vars(event)` is plain data."""
        return {name: value for name, value in _attributes(self).items() if name != "_recorded"}

    def __getstate__(self):
        return _attributes(self) or None

    def __setstate__(self, state):
        _attributes(self).update(state)

    def __repr__(self):
        labels = [f", {name}={value!r}" for name, value in vars(self).items()]
        return super().__repr__()[:-1] + "".join(labels) + ")"


def slots(terms, ranks):
    """Whose terms, as fixed slots: '01·3' lacks rank 2, '0123*' is complete, 'r1x2' counts rank 1 twice.

    Above 8 ranks the number of ranks instead. '?' for None, which stands for terms that are not known.

    >>> slots((0, 1, 3), 4), slots((0, 1, 2, 3), 4), slots((0, 1, 1), 4)
    ('01·3', '0123*', '01·· r1x2')
    """
    if terms is None:
        return "?"
    here = set(terms)
    twice = sorted({rank for rank in terms if terms.count(rank) > 1})
    times = {terms.count(rank) for rank in here}
    if ranks <= 8:
        text = "".join(str(rank) if rank in here else "·" for rank in range(ranks))
    else:
        text = f"{len(here)} of {ranks}"
    if len(here) == ranks and times == {1}:
        return text + "*"
    if len(here) == ranks and len(times) == 1:
        return f"{text} x{times.pop()}"
    return text + "".join(f" r{rank}x{terms.count(rank)}" for rank in twice)


def chunk_name(chunk, pieces=1):
    """What a chunk is called: 'c2', or 'c2a' and 'c2b' when each chunk is cut in two pieces, numbered on.

    >>> chunk_name(2), chunk_name(5, pieces=2)
    ('c2', 'c2b')
    """
    return f"c{chunk}" if pieces <= 1 else f"c{chunk // pieces}{chr(ord('a') + chunk % pieces)}"
