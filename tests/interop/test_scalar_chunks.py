"""A ring for any length gets the same verdict with `scalar_chunks=True` as with `divisible=True`."""

import pytest
from buffer_orders import CORRECT, EARLY_READ, LIBRARIES, MISUSE, adapted, sample, source_of
from test_real_libraries import own_fork_server  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.slow

OVERWRITES_ITS_SEND = ("isend", "irecv", "received", "sent", "add", "alias")
ORDERS = [OVERWRITES_ITS_SEND, *sample(CORRECT, 1, 30), *sample(MISUSE, 1, 30), *sample(EARLY_READ, 1, 10)]


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("library", LIBRARIES)
def test_one_element_per_rank_hides_no_mistake(tmp_path, library, order):
    def judged(**assumption):
        ring = adapted(tmp_path, source_of(order, library), library, **assumption)
        verdict = rl.check(ring, ranks=3, wire="virtual")
        return verdict.passed, verdict.verdict

    assert judged(scalar_chunks=True) == judged(divisible=True)
