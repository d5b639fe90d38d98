"""What an algorithm does on one rank, step by step: found out once, so that a wire can play it again without asking.

The unmodified function runs on stand-ins: a chunk that knows its place and nothing else, a message that knows only who
sent it. That works for functions that do the same whatever the numbers are, and use each message at once. CUDA graphs
and the persistent collectives of MPI 4 come from the same thought.
"""

import functools
from typing import NamedTuple

SEND, ADD, COPY = range(3)  # kinds of steps


class Step(NamedTuple):
    """Chunks `first` to `last` (without it) go to `peer`, or have added to them, or become, what comes from there.

    listed: whether they travel as a list, of one chunk perhaps.
    """

    kind: int
    first: int
    last: int
    peer: int
    listed: bool = False


class Unforeseeable(Exception):
    """The function does what cannot be told in steps."""


@functools.lru_cache(256)
def steps_of(function, ranks, rank):
    """The Steps of `function(chunks, rank, send, recv)` on one of `ranks` ranks; None when they cannot be told.

    >>> from ringlab.algorithms import ring_allreduce
    >>> [step[:4] for step in steps_of(ring_allreduce, 2, 0)]
    [(0, 0, 1, 1), (1, 1, 2, 1), (0, 1, 2, 1), (2, 0, 1, 1)]
    """
    chunks = _Chunks(ranks)
    try:
        function(chunks, rank, chunks.send, chunks.recv)
        chunks.go_on()
    except (Unforeseeable, TypeError, AttributeError):  # the latter two: a stand-in is asked for what only arrays have
        return None
    return tuple(chunks.steps)


class _Message:
    """What rank `src` sends; of several chunks it is a list. taken: the step that uses it, as far as it was used."""

    def __init__(self, src):
        self.src, self.taken = src, None

    def __getitem__(self, number):
        return _Piece(self, number)


class _Piece(NamedTuple):
    message: _Message
    number: int


class _Part:
    """Some neighbouring chunks."""

    def __init__(self, chunks, first, last, listed=False):
        self.chunks, self.first, self.last, self.listed = chunks, first, last, listed

    def __iadd__(self, value):
        self.chunks.use(ADD, self.first, self.last, value)
        return self


class _Chunks:
    """The chunks of one rank."""

    def __init__(self, ranks):
        self._ranks, self.steps = ranks, []
        self._came = None  # the last message

    def __len__(self):
        return self._ranks

    def __getitem__(self, index):
        if index.__class__ is slice:
            if index.step is not None:
                raise Unforeseeable
            return _Part(self, *index.indices(self._ranks)[:2], listed=True)
        index = range(self._ranks)[index]
        return _Part(self, index, index + 1)

    def __setitem__(self, index, value):
        if value.__class__ is not _Part:  # after `chunks[i] += x` Python assigns the part to itself
            self.use(COPY, index, index + 1, value)

    def go_on(self):
        """Something new begins: by now the last message must have been used."""
        if self._came is not None and self._came.taken is None:
            raise Unforeseeable

    def recv(self, src):
        """The next message from a rank."""
        self.go_on()
        self._came = _Message(src)
        return self._came

    def send(self, part, dst):
        """Note that a part goes to a rank."""
        self.go_on()
        self.steps.append(Step(SEND, part.first, part.last, dst, part.listed))

    def use(self, kind, first, last, value):
        """Note what a message is used for. What is taken from it chunk by chunk is one step."""
        if value.__class__ is _Piece and value.number:
            message, number = value
            before = message.taken
            if before is not self.steps[-1] or before[:3] != (kind, first - number, first):
                raise Unforeseeable
            self.steps.pop()
            first = before.first
        else:
            message = value.message if value.__class__ is _Piece else value
            if message.taken is not None:
                raise Unforeseeable
        message.taken = Step(kind, first, last, message.src, value.__class__ is _Piece)
        self.steps.append(message.taken)


def is_needed(steps, at):
    """Whether anybody looks again at the chunks that step `at` sends, before others take their place."""
    _, first, last, *_ = steps[at]
    for kind, start, end, *_ in steps[at + 1 :]:
        if kind == COPY and start <= first and last <= end:
            return False
        if start < last and first < end:
            return True
    return True  # they are the result


def sent_before(steps, at):
    """Number of the step that has sent the same chunks as step `at`, when they have not changed since; else None."""
    _, first, last, _, listed = steps[at]
    for before in range(at - 1, -1, -1):
        kind, start, end, _, before_listed = steps[before]
        if kind == SEND and (start, end, before_listed) == (first, last, listed):
            return before
        if kind != SEND and start < last and first < end:
            return None
    return None


def is_exchange(steps: tuple[Step, ...]) -> bool:
    """Whether the rank swaps a chunk with one peer, and then swaps the sums back, as in a ring of two."""
    if [step.kind for step in steps] != [SEND, ADD, SEND, COPY]:
        return False
    request, addend, reply, result = steps
    return request.peer == reply.peer and request[1:] == result[1:] and addend[1:] == reply[1:]
