"""Keep an answer that is called thousands of times from timing out, only because it prints in each call."""

from ...wires.record import MOVED, own_block


def heartbeat() -> None:
    """On a rank: count a call of the answer as progress. The limit for the whole run still applies."""
    block = own_block()
    if block is not None:
        block.state[MOVED] += 1
