"""Collectives as plain functions, `name(chunks, rank, send, recv)`, in files that import nothing.

They use `len(chunks)`, `+`, assignment to `chunks[i]`, and the pair, and know nothing of processes or clocks. A
message is a chunk, or a list of chunks that travels as one. `name.lends` says whether a wire may lend its chunks
instead of copying them, `name.pieces` into how many equal pieces it cuts them (1 when it is not said), so that its
trace can follow these, `name.postcondition` what holds at the end ("allreduce" when it is not said).
`name.sends_partial_sums` is False if only inputs and complete sums travel, so that a narrow wire rounds just those.
Gossip ends with about the mean (postcondition "mean"): exponential.py, neighbours.py, pairwise.py, push_sum.py.
"""

from .direct import direct_all_gather, direct_allreduce, direct_reduce_scatter
from .double_tree import double_tree_allreduce
from .doubling import doubling_allreduce
from .exponential import exponential_gossip
from .halving import halving_allreduce
from .hierarchical import hierarchical_allreduce, leader_allreduce
from .in_network import nvls_allreduce, switch_allreduce
from .neighbours import neighbour_gossip
from .pairwise import pairwise_gossip
from .parameter_server import parameter_server_allreduce
from .pass_around import pass_around_allreduce
from .push_sum import push, push_sum
from .rabenseifner import rabenseifner_allreduce
from .ring import all_gather, reduce_scatter, ring_allreduce
from .sites import call_hub, collect, hand_out, sites_allreduce
from .star import pipelined_star_allreduce, star_allreduce
from .torus import torus_allreduce
from .tree import broadcast, reduce, tree_allreduce
from .two_way_ring import two_way_ring_allreduce

# The all-reduces by their short names, as `rl.run("star")` takes them
ALGORITHMS = {
    "ring": ring_allreduce,
    "pass_around": pass_around_allreduce,
    "star": star_allreduce,
    "pipelined_star": pipelined_star_allreduce,
    "tree": tree_allreduce,
    "doubling": doubling_allreduce,
    "halving": halving_allreduce,
    "direct": direct_allreduce,
    "two_way_ring": two_way_ring_allreduce,
    "torus": torus_allreduce,
    "hierarchical": hierarchical_allreduce,
    "leader": leader_allreduce,
    "double_tree": double_tree_allreduce,
    "parameter_server": parameter_server_allreduce,
    "switch": switch_allreduce,
    "nvls": nvls_allreduce,
    "rabenseifner": rabenseifner_allreduce,
}

__all__ = [
    "ALGORITHMS",
    "all_gather",
    "broadcast",
    "call_hub",
    "collect",
    "direct_all_gather",
    "direct_allreduce",
    "direct_reduce_scatter",
    "double_tree_allreduce",
    "doubling_allreduce",
    "exponential_gossip",
    "halving_allreduce",
    "hand_out",
    "hierarchical_allreduce",
    "leader_allreduce",
    "neighbour_gossip",
    "nvls_allreduce",
    "pairwise_gossip",
    "parameter_server_allreduce",
    "pass_around_allreduce",
    "pipelined_star_allreduce",
    "push",
    "push_sum",
    "rabenseifner_allreduce",
    "reduce",
    "reduce_scatter",
    "ring_allreduce",
    "sites_allreduce",
    "star_allreduce",
    "switch_allreduce",
    "torus_allreduce",
    "tree_allreduce",
    "two_way_ring_allreduce",
]
