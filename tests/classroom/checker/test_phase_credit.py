"""Each phase of a ring that is right earns exactly a third."""

import pytest

import ringlab as rl

RING = """def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for j in range(p - 1):
        send(chunks[(rank - j + 1) % p], (rank + 1) % p)
        chunks[(rank - j) % p] = recv((rank - 1) % p)
    return chunks
"""


@pytest.mark.parametrize(
    ("edits", "credit"),
    [
        ({"+=": "="}, 1 / 3),
        ({"+=": "-="}, 1 / 3),
        ({"k - 1) % p]": "k) % p]"}, 1 / 3),
        ({"k in range(p - 1)": "k in range(p - 2)"}, 2 / 9 + 1 / 3),
        ({"j in range(p - 1)": "j in range(0)"}, 1 / 3),
        ({"j + 1": "j", "j) % p] =": "j - 1) % p] ="}, 1 / 3),  # it starts from the wrong chunk, and loses the sums
        ({"+=": "=", "j) % p] =": "j) % p] +="}, 0),
        ({"+=": "=", "j) % p] =": "j + 1) % p] ="}, 0),
    ],
)
def test_credit_for_each_phase(edits, credit):
    source = RING
    for old, new in edits.items():
        source = source.replace(old, new)
    namespace = {"__name__": "__main__"}
    exec(source, namespace)
    assert rl.check(namespace["my_ring"], ranks=4, wire="virtual").credit == pytest.approx(credit, abs=1e-12)


def test_a_broadcast_of_one_input_is_no_all_gather():
    def broadcast(chunks, rank, send, recv):
        return rl.broadcast(chunks, rank, send, recv)

    assert rl.check(broadcast, ranks=4, wire="virtual").credit == 0
