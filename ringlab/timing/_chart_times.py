"""The times in the charts of the cost model. A network that no closed form describes is refused."""

from ..utils.wording import listed
from ..verdicts import BadInput
from ..wires.network import Network
from . import cost, hosts

UNEQUAL = ("links", "slow", "jitter", "off", "blocked", "nat")  # the fields that no closed form models
SIMULATE = "to simulate this network, use rl.compare or rl.run(..., wire='virtual')"


def require_closed_form(network: Network) -> None:
    """Raise `BadInput` if the links of a network differ in any other way than by its hosts."""
    if fields := [f"{field}=" for field in UNEQUAL if getattr(network, field)]:
        raise BadInput(
            f"the closed forms need a network with identical links, and this one has {listed(fields)}", SIMULATE
        )


def spans_hosts(network: Network, ranks: int) -> bool:
    """Whether this many ranks need more than one host."""
    return network.groups is not None and ranks > network.groups[0]


def is_known(algorithm: str, ranks: int, network: Network) -> bool:
    """Whether a closed form gives the algorithm's time on the hosts that these ranks occupy."""
    return not spans_hosts(network, ranks) or bool(hosts.has_form(algorithm, ranks, network))


def seconds(algorithm: str, ranks: int, nbytes: float, network: Network) -> float:
    """Return the time on a network that `require_closed_form` accepts. Raises `BadInput` unless it `is_known`."""
    if not is_known(algorithm, ranks, network):
        raise BadInput(
            f"the closed form of {algorithm} needs a network with identical links, "
            f"but with groups=, {ranks:,} ranks are on several hosts",
            SIMULATE,
        )
    if spans_hosts(network, ranks):
        return float(hosts.on_hosts(algorithm, ranks, nbytes, network))
    ports = cost._ports(algorithm, network)
    return float(cost.seconds(algorithm, ranks, nbytes, network.alpha, network.beta, network.gamma, ports))
