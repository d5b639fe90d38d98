"""Networks: what a message costs, for the virtual wire and for emulated delays on real wires.

A network is a value: numbers that describe machines which need not exist. Every message of n bytes holds its sender's
out-port and its receiver's in-port for `alpha + beta * n` seconds; the rest of the fields bend that rule for some
edges, some ranks or some time. Nothing here is measured, unless `source` says so.
"""

import contextlib
import itertools
import math
from collections.abc import Sequence
from dataclasses import KW_ONLY, InitVar, dataclass, fields, replace
from typing import TYPE_CHECKING, Any

from ..utils import validate
from ..utils.entry_point import door
from ..utils.format_units import RATES, in_unit
from ..utils.name_suggestions import NETWORK_NAMES, keyword_advice, suggests
from ..utils.parse_units import read_size
from ..utils.short_repr import abbreviated
from ..verdicts import BadInput
from .network_fields import (
    bad,
    check_cost,
    check_edge,
    check_factor,
    check_groups,
    check_number,
    check_rank,
    check_whole,
    check_window,
    items,
    known,
    pairs,
    with_latency_and_bandwidth,
)
from .presets import LINKS, NOMINAL, bytes_per_second

MASK = 2**64 - 1


class _Default(int):
    """A default value that can be told from the same number given explicitly."""


_DEFAULT_ALPHA = _Default(1)


@suggests(NETWORK_NAMES)
@dataclass(frozen=True, eq=True, repr=False)
class Network:
    """A network model: a message of n bytes occupies its sender's and receiver's interfaces for `alpha + beta * n`.

    Simulated times are exact if the parameters are integers or Fractions.

    Parameters
    ----------
    alpha
        The latency, in seconds per message. The default is 0 if there is a beta or a bandwidth. Otherwise it is 1,
        which makes the clock count rounds.
    beta
        Seconds per byte: the inverse of the bandwidth in one direction.
    gamma
        Seconds per byte added.
    eager
        Sends of more than this many bytes block until they are received. With None, none do; with 0, all do.
    ports
        1, or "per-neighbour" to give every rank one interface per peer.
    multiport
        Ranks that have one interface per peer, such as a switch.
    links
        `{(src, dst): (alpha, beta)}` for links with their own parameters.
    groups
        `(size, alpha, beta)`: every `size` consecutive ranks share a host, and these parameters apply between hosts.
    slow
        `{rank: factor}`: messages to or from the rank take that many times as long.
    blocked
        (src, dst) links that deliver nothing.
    nat
        Ranks that a peer on another host can reach only after hearing from them.
    off
        Outages, as `(link or rank, start, end)`. An end of None is permanent.
    jitter, seed
        Each message takes up to this fraction longer, reproducibly for a given seed.
    name, source
        A label for summaries and figures, and where the numbers come from.
    latency
        In place of `alpha`: seconds per message, or text such as "0.2 ms" (in s, ms, us, µs or ns).
    bandwidth
        In place of `beta`: bytes per second, or text such as "100 Gb/s" (bits) or "12.5 GB/s" (bytes).
        "gb/s" and "GBPS" also mean bits, and "GBps" means bytes.

    Examples
    --------
    >>> Network(alpha=5, beta=2).seconds(0, 1, nbytes=10)
    25
    """

    alpha: Any = _DEFAULT_ALPHA
    beta: Any = 0
    gamma: Any = 0
    eager: int | None = None
    ports: int | str = 1
    multiport: tuple = ()
    links: Any = ()
    groups: tuple | None = None
    slow: Any = ()
    blocked: tuple = ()
    nat: tuple = ()
    off: tuple = ()
    jitter: object = 0
    seed: int = 0
    name: str = ""
    source: str = ""
    if TYPE_CHECKING:  # for editors; `with_latency_and_bandwidth` adds these arguments
        _: KW_ONLY
        latency: InitVar[Any] = None
        bandwidth: InitVar[Any] = None

    def __post_init__(self):
        set_field = object.__setattr__  # frozen: the fields are brought into one form here, and never change again
        for field in ("alpha", "beta", "gamma", "jitter"):
            check_number(field, getattr(self, field))
        if self.alpha is _DEFAULT_ALPHA:
            set_field(self, "alpha", 0 if self.beta else 1)
        if self.eager is not None:
            set_field(self, "eager", check_whole("eager", self.eager, "a number of bytes, or None when no send waits"))
        set_field(self, "seed", check_whole("seed", self.seed, "any whole number from 0 up"))
        if not isinstance(self.ports, (int, float, str)) or self.ports not in (1, "per-neighbour"):
            raise bad("ports", self.ports, 'use 1 or "per-neighbour"')
        for field in ("name", "source"):
            if not isinstance(getattr(self, field), str):
                raise bad(field, getattr(self, field), "use text")
        for field in ("multiport", "nat"):
            set_field(self, field, tuple(items(field, getattr(self, field), check_rank)))
        set_field(self, "blocked", tuple(items("blocked", self.blocked, check_edge)))
        set_field(self, "links", dict(pairs("links", self.links, check_edge, check_cost)))
        set_field(self, "slow", dict(pairs("slow", self.slow, check_rank, check_factor)))
        set_field(self, "off", tuple(items("off", self.off, check_window)))
        if self.groups is not None:
            set_field(self, "groups", check_groups(self.groups))

    def __hash__(self):
        return hash((self.alpha, self.beta, self.gamma, self.eager, self.ports, self.name))

    def __repr__(self):
        if self.name:
            speed = in_unit(1 / self.beta, RATES, 6) if self.beta else "no limit"
            alpha = in_unit(self.alpha, digits=6)
            text = f"{self.name}: {alpha} per message, {speed} each way (model only, nothing measured)"
            changed = self._changed({"name", "source", "alpha", "beta"})
            return f"{text}; {changed}" if changed else text
        return f"Network({self._changed(set())})"

    def _changed(self, apart):
        shown = [
            f"{field.name}={getattr(self, field.name)!r}"
            for field in fields(self)
            if field.name not in apart
            and (field.name in ("alpha", "beta") or getattr(self, field.name) not in (field.default, {}))
        ]
        return abbreviated(", ".join(shown), "see its attributes")

    @classmethod
    def preset(cls, name):
        """Return a named network, such as "400G". Case and spaces are ignored.

        Its `source` says where the numbers come from.

        Parameters
        ----------
        name
            "10 GbE", "100G", "400G" or "NVLink", with an ideal latency of 1 µs; "home upload" or "hospital site"; or
            a link from the menu of `rl.curves`, such as "InfiniBand NDR", with a realistic latency.
        """
        wanted = _key(name)
        for title, network in NAMED.items():
            if _key(title) == wanted:
                return network
        raise BadInput(f"network {validate.shown(name)} is not known", f"presets: {', '.join(NAMED)}")

    def but(self, **changes):
        """Return a copy with the given fields changed, as in `network.but(alpha=5e-6)`."""
        unknown = [field for field in changes if field not in {f.name for f in fields(self)}]
        if unknown:
            names = [field.name for field in fields(self)]
            advice = f"{keyword_advice(unknown[0], names)}\nfields: {', '.join(names)}"
            raise BadInput(f"network.{unknown[0]} is not a field", advice.strip())
        return replace(self, **changes)

    def slow_link(self, src, dst, times):
        """Return a copy in which messages from `src` to `dst`, in that direction only, take `times` times as long."""
        alpha, beta = self._costs(*check_edge("links", (src, dst)))
        check_factor("links", times)
        return self.but(links={**self.links, (src, dst): (alpha * times, beta * times)})

    def slow_rank(self, rank, times):
        """Return a copy in which every message from or to `rank` takes `times` times as long."""
        return self.but(slow={**self.slow, check_rank("slow", rank): times})

    def behind_nat(self, *ranks):
        """Return a copy in which `ranks` are behind a NAT: peers can reach them only after hearing from them."""
        return self.but(nat=(*self.nat, *ranks))

    def check(self, ranks):
        """Return the network if it is valid for this many ranks. Otherwise raise `BadInput`, naming the field."""
        ranks = validate.whole("ranks", ranks, 1, validate.VIRTUAL_RANKS)
        for field in ("multiport", "nat", "slow"):
            for rank in getattr(self, field):
                known(field, rank, rank, ranks)
        for field, edges in (("links", self.links), ("blocked", self.blocked)):
            for edge in edges:
                for rank in edge:
                    known(field, edge, rank, ranks)
        for where, _, _ in self.off:
            for rank in where if isinstance(where, tuple) else (where,):
                known("off", where, rank, ranks)
        self._check_reach(ranks)
        return self

    def _check_reach(self, ranks):
        """BadInput for a rank that nobody can reach: no all-reduce can end on such a network."""
        shut = {where for where, since, until in self.off if until is None and since <= 0}
        for rank in range(ranks):
            for field, reaches in (
                ("blocked", lambda src, dst: (src, dst) not in self.blocked),
                ("off", lambda src, dst: not shut & {src, dst, (src, dst)}),
                (
                    "nat",
                    lambda src, dst: (
                        not self.shelters(dst, src) or not (self.shelters(src, dst) or (dst, src) in self.blocked)
                    ),
                ),
            ):
                if ranks > 1 and not any(reaches(peer, rank) for peer in range(ranks) if peer != rank):
                    raise BadInput(
                        f"network.{field} leaves rank {rank} where nobody can reach it",
                        "an all-reduce needs a way to every rank: open at least one edge to it",
                        rank=rank,
                    )

    @property
    def plain(self):
        """Whether every message takes `alpha + beta * n`, on every link and at any time."""
        return not (self.links or self.groups or self.slow or self.blocked or self.nat or self.off or self.jitter)

    def shelters(self, dst, src):
        """Whether a NAT separates rank `dst` from `src`. Ranks of the same group always reach each other."""
        return dst in self.nat and (self.groups is None or src // self.groups[0] != dst // self.groups[0])

    def _costs(self, src, dst):
        own = self.links.get((src, dst))
        if own is not None:
            return own
        if self.groups is not None and src // self.groups[0] != dst // self.groups[0]:
            return self.groups[1:]
        return self.alpha, self.beta

    def seconds(self, src, dst, nbytes, nth=0):
        """Return how long message number `nth` from `src` to `dst`, of `nbytes`, occupies both interfaces."""
        alpha, beta = self._costs(src, dst)
        seconds = alpha + beta * read_size(nbytes)
        for rank in (src, dst):
            if rank in self.slow:
                seconds = seconds * self.slow[rank]
        if self.jitter:
            seconds = seconds * (1 + self.jitter * draw(self.seed, src, dst, nth) / 2**32)
        return seconds

    def opens(self, src, dst, time):
        """Return the earliest moment from `time` on at which `src` can send to `dst`, or None if there is none."""
        if (src, dst) in self.blocked:
            return None
        moved = True
        while moved:
            moved = False
            for where, since, until in self.off:
                if where in (src, dst, (src, dst)) and since <= time and (until is None or time < until):
                    if until is None:
                        return None
                    time, moved = until, True
        return time

    def port(self, rank, peer):
        """Return the network interface through which `rank` communicates with `peer`."""
        return (rank, peer) if self.ports == "per-neighbour" or rank in self.multiport else rank


# The outer `door` knows all the keywords, and the inner one explains a field that is given twice.
Network.__init__ = door(with_latency_and_bandwidth(door(Network.__init__)))  # type: ignore[method-assign]


def draw(seed, *numbers):
    """A whole number below 2**32 that looks random and is the same on every machine (SplitMix64's finaliser).

    >>> draw(0, 0, 1, 0), draw(1, 0, 1, 0)
    (3506471546, 3251651484)
    """
    state = seed & MASK
    for number in (*numbers, 0):
        state = (state + 0x9E3779B97F4A7C15 + number) & MASK
        state = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & MASK
        state = ((state ^ (state >> 27)) * 0x94D049BB133111EB) & MASK
        state ^= state >> 31
    return state >> 32


ROUNDS = Network(alpha=1, beta=0)  # the time of this network counts rounds
PRESETS = {name: Network(name=name, **fields) for name, fields in NOMINAL.items()}


def _key(name):
    return str(name).replace(" ", "").replace("-", "").casefold()


NAMED = PRESETS | {  # every name that `Network.preset` knows; "Home upload" is in both tables
    name: Network(alpha, 1 / rate, name=name, source=source)
    for name, (alpha, rate, source) in LINKS.items()
    if _key(name) not in map(_key, PRESETS)
}


def need(network):
    """The `Network` meant by a `Network`, a preset's name, or a speed such as "25 GB/s" with a latency of 1 µs."""
    if isinstance(network, Network):
        return network
    if isinstance(network, str):
        with contextlib.suppress(BadInput):
            return Network.preset(network)
        if rate := bytes_per_second(network):
            return Network(1e-6, 1 / rate, name="" if network.strip().endswith(("B/s", "Bps")) else network)
    raise BadInput(
        f"network={validate.shown(network)} is not a Network or the name of one",
        'use rl.Network(latency=5e-6, bandwidth="100 Gb/s"), a speed such as "25 GB/s", or one of the presets: '
        + ", ".join(NAMED),
    )


def group_size(ranks: Sequence[int], per_host: int) -> int:
    """Return the size of the largest equal groups of these ranks that each stay on one host.

    >>> group_size(range(16), 8), group_size(range(12), 8), group_size((2, 3, 4, 5), 4)
    (8, 4, 2)
    """
    if ranks != range(len(ranks)):
        hosts = itertools.groupby(rank // per_host for rank in ranks)
        return math.gcd(*(len(list(members)) for _, members in hosts))
    return len(ranks) if len(ranks) <= per_host else math.gcd(len(ranks), per_host)  # a formula may ask for millions


def counting_rounds(network: Network) -> Network:
    """Return a network with the same ports, whose clock counts rounds."""
    if network.ports == 1 and not network.multiport:
        return ROUNDS
    return Network(1, 0, ports=network.ports, multiport=network.multiport)


def must_wait(nbytes, eager):
    """Whether a send of so many bytes waits for its receiver: above `eager`, with 0 always, with None never.

    >>> must_wait(8, eager=8), must_wait(9, eager=8), must_wait(0, eager=0), must_wait(9, eager=None)
    (False, True, True, False)
    """
    return eager is not None and (nbytes > eager or eager == 0)


def of(network, eager=None):
    """`network` (ROUNDS when it is None), with another limit for sends that do not wait when `eager` is given."""
    network = ROUNDS if network is None else need(network)
    return network if eager is None else network.but(eager=eager)
