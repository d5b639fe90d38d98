"""A search for one-edit repairs, on a ring simulator of its own, is the reference for the lines that a report marks."""

import collections
import random
import re

import greenlet
import numpy as np
import pytest
from bank.mistakes import CHECKS, MISTAKES, RING, define, edited, marked_lines

pytestmark = pytest.mark.slow

ALIKE = [("+", "-"), ("+=", "=", "==", "=+"), ("0", "1", "2"), ("left", "right"), ("k", "rank", "p"), ("out", "into")]
EDITS = [(old, new) for group in ALIKE for old in group for new in group if old != new]
EDITS += [(name, f"{name} {sign} 1") for name in ("k", "rank", "p") for sign in "+-"]
STYLES = [
    RING,
    edited(
        RING,
        {5: "out = (rank - k) % p\ninto = (out - 1) % p\nsend(chunks[out], right)", 6: "chunks[into] += recv(left)"},
    ),
    edited(
        RING,
        {2: "p = len(chunks)\nout = rank", 5: "send(chunks[out], right)", 8: "send(chunks[out], right)"}
        | {6: "out = (out - 1) % p\nchunks[out] += recv(left)", 9: "out = (out - 1) % p\nchunks[out] = recv(left)"},
    ),
    edited(
        RING,
        {4: "for k in range(2 * p - 2):", 6: "into, got = (rank - k - 1) % p, recv(left)"}
        | {7: "    if k < p - 1:", 8: "    chunks[into] += got", 9: "else:\n    chunks[into] = got"},
    ),
]


def one_edit_away(source):
    """Yield the number of a line, and the source with one token or the indentation of that line changed."""
    lines = source.splitlines()
    for index, line in list(enumerate(lines))[1:]:
        tokens = list(re.finditer(r"\w+|[-+=]+", line))
        versions = [
            line[: one.start()] + new + line[one.end() :] for one in tokens for old, new in EDITS if one[0] == old
        ]
        for version in [*versions, "    " + line, line[4:]]:
            text = "\n".join([*lines[:index], version, *lines[index + 1 :]]) + "\n"
            try:
                exec(text, {})
            except (SyntaxError, NameError):
                continue
            yield index + 1, text


def is_a_ring(source, p=4):
    exec(source, namespace := {"np": np, "print": id, "input": None, "breakpoint": None})
    inputs = np.random.default_rng(0).integers(1, 10**6, (p, p, 2)).astype(float)
    queues, results, sent = collections.defaultdict(collections.deque), {}, []

    def rank_of(rank):
        def send(x, to):
            sent.append(queues[rank, to].append(np.copy(x)))

        def recv(source):
            while not queues[source, rank]:
                greenlet.getcurrent().parent.switch()
            return queues[source, rank].popleft()

        chunks = list(inputs[rank].copy())
        return greenlet.greenlet(lambda: results.update({rank: namespace["my_ring"](chunks, rank, send, recv)}))

    try:
        for one in [rank_of(rank) for rank in range(p)] * 2 * p * p:
            one.switch()
        return len(sent) == 2 * p * (p - 1) and all(np.array_equal(results[r], inputs.sum(0)) for r in range(p))
    except Exception:
        return False


def repairable_lines(source):
    return {line for line, text in one_edit_away(source) if is_a_ring(text) and is_a_ring(text, 5)}


def test_the_lines_to_mark_in_the_listed_mistakes_have_a_repair():
    rings = [(one.id, *one.values) for one in MISTAKES if one.values[0] == RING and one.values[-1]]
    repairs = {name: (guilty, repairable_lines(edited(RING, edits))) for name, _, edits, _, guilty in rings}
    compared = {name: (guilty, lines) for name, (guilty, lines) in repairs.items() if lines}
    assert len(compared) >= 10
    assert {name: lines for name, (guilty, lines) in compared.items() if guilty not in lines} == {}


@pytest.mark.parametrize("count", [10, pytest.param(1000, marks=pytest.mark.night)])
@pytest.mark.parametrize("source", STYLES, ids=["formulas", "named indices", "running index", "one loop"])
def test_a_slip_in_one_line_gets_no_other_line_marked(source, count):
    assert is_a_ring(source)
    slips = [(line, text) for line, text in one_edit_away(source) if not is_a_ring(text)]
    random.Random(0).shuffle(slips)
    results = [(line, CHECKS[RING](define(text))) for line, text in slips[:count]]
    assert not [result for line, result in results if marked_lines(result) not in ([], [line])]
    assert all(result or result._report.table for _, result in results)
