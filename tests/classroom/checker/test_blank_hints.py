"""The checker does not know what a blank stands for, so its hints must suit every blank."""

import re

import pytest

import ringlab as rl

SKELETON = """def ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range({rounds}):
        send(chunks[{chunk}], {peer})
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    return chunks
"""
FILLED = {"rounds": "p - 1", "chunk": "(rank - k) % p", "peer": "(rank + 1) % p"}


@pytest.mark.parametrize("place", FILLED)
def test_the_hints_for_a_blank_name_no_kind_of_value(place):
    names = {}
    exec(SKELETON.format(**FILLED | {place: "____"}), names)
    verdict = rl.check(names["ring"], ranks=3)
    assert verdict.finding.family == "blank"
    _, *advice = verdict.to_dict()["hints"]  # the first one quotes the student's line
    assert advice
    assert not re.search("chunk|index|round|count", " ".join(advice))
