"""The times in the charts of the cost model. A network that no closed form describes is refused."""

from ..utils.wording import listed
from ..verdicts import BadInput
from ..wires.network import Network
from . import cost

UNEQUAL = ("links", "slow", "jitter", "off", "blocked", "nat")  # the fields that no closed form models


def require_closed_form(network: Network) -> None:
    """Raise `BadInput` if the links of a network differ in any other way than by its hosts."""
    if fields := [f"{field}=" for field in UNEQUAL if getattr(network, field)]:
        raise BadInput(
            f"the closed forms need a network with identical links, and this one has {listed(fields)}", cost.SIMULATE
        )


def spans_hosts(network: Network, ranks: int) -> bool:
    """Whether this many ranks need more than one host."""
    return network.groups is not None and ranks > network.groups[0]


def seconds(algorithm: str, ranks: int, nbytes: float, network: Network) -> float:
    """Return `rl.cost.seconds`, without its warnings: a chart itself says which settings it ignores."""
    if network.multiport or network.eager is not None:
        network = network.but(multiport=(), eager=None)
    return float(cost.seconds(algorithm, ranks, nbytes, network=network))
