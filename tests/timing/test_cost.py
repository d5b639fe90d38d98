"""Closed forms: equal to the virtual wire's time to the last digit, and to the bytes that real processes count."""

from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl
from ringlab.timing import closed_forms, collectives, cost
from ringlab.timing.comparison import _moved
from ringlab.verdicts import BadInput

ALPHA, BETA = Fraction(7, 10**6), Fraction(3, 10**9)
RANKS = [1, 2, 3, 4, 5, 6, 8, 9]
OWN_PORTS = ("two_way_ring", *closed_forms.WITH_SWITCH)  # made for a port per neighbour, or per worker


def port_bytes(trace, network):
    programs = [[(0, event.peer, 0, event.nbytes) for event, _ in trace.by_rank(rank)] for rank in range(trace.ranks)]
    return _moved(programs, network)


def network_for(name, ranks, ports, gamma=0, **fields):
    """The virtual network that `ports` of the closed form means."""
    if ports == 1:
        return rl.Network(ALPHA, BETA, gamma, **fields)
    if name in closed_forms.WITH_SWITCH:
        return rl.Network(ALPHA, BETA, gamma, multiport=(ranks - 1,), **fields)
    return rl.Network(ALPHA, BETA, gamma, ports="per-neighbour", **fields)


def simulated(name, inputs, network):
    """The virtual run. A built-in switch always gets a port per worker, but a wrapped one keeps its single port."""
    if name in closed_forms.WITH_SWITCH and not network.multiport:
        builtin = rl.ALGORITHMS[name]
        return rl.run(lambda *arguments: builtin(*arguments), inputs, wire="virtual", network=network)
    return rl.run(name, inputs, wire="virtual", network=network)


def own_ports(name):
    return "per-neighbour" if name in OWN_PORTS else 1


def workers(run, name):
    """Bytes that each rank sent; a switch is no rank."""
    return run.sent[:-1] if name in closed_forms.WITH_SWITCH and run.ranks > 1 else run.sent


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize("ranks", [2, 3, 4, 8, pytest.param(16, marks=pytest.mark.night)])
def test_closed_form_virtual_wire_and_real_processes_agree(name, ranks):
    inputs = [np.arange(4.0 * ranks) for _ in range(ranks)]  # 4 elements per chunk, so that halves of it are equal
    ports = own_ports(name)
    network = network_for(name, ranks, ports)
    real, virtual = rl.run(name, inputs), rl.run(name, inputs, wire="virtual", network=network)
    claim = cost.cost(name, ranks, inputs[0].nbytes, ALPHA, BETA, ports=ports)
    assert (real.messages, real.sent, real.received) == (virtual.messages, virtual.sent, virtual.received)
    assert real.rounds == rl.run(name, inputs, wire="virtual").rounds
    if claim.least == claim.most == 1:
        assert virtual.seconds == claim.seconds
        assert (real.rounds, virtual.rounds) == (cost.rounds(name, ranks), cost.rounds(name, ranks, ports))
    else:
        assert claim.least <= virtual.seconds / claim.seconds <= claim.most
    for run in (real, virtual):
        assert max(workers(run, name)) == claim.sent
        assert max(port_bytes(run.trace, network).values()) == claim.port


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize("ports", [1, "per-neighbour"])
@pytest.mark.parametrize(
    "counts", [(*range(2, 10), 12), pytest.param((*range(13, 18), 21, 32, 33, 48), marks=pytest.mark.night)]
)
def test_the_bytes_of_every_form_are_those_that_a_run_counts(name, ports, counts):
    for ranks in counts:
        inputs = [np.ones(4 * ranks)] * ranks
        network = network_for(name, ranks, ports)
        run = simulated(name, inputs, network)
        claim = cost.cost(name, ranks, inputs[0].nbytes, ports=ports)
        assert max(workers(run, name)) == claim.sent, ranks
        assert max(port_bytes(run.trace, network).values()) == claim.port, ranks


def test_halving_and_the_double_tree_send_more_where_p_is_no_power_of_two():
    assert [cost.bytes_per_rank("halving", p, 64 * p) for p in (3, 5, 8, 9)] == [384, 768, 896, 1536]
    assert [cost.bytes_per_rank("double_tree", p, 64 * p) for p in (2, 3, 4, 5)] == [128, 320, 512, 704]


def test_a_double_tree_takes_more_rounds_than_its_depth():
    runs = {p: rl.run("double_tree", ranks=p, size=p, wire="virtual").rounds for p in (2, 4, 32)}
    assert runs == {2: 2, 4: 13, 32: 118}  # as the form's text says
    assert [cost.rounds("double_tree", p) for p in runs] == [4, 12, 124]


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize("ports", [1, "per-neighbour"])
@pytest.mark.parametrize("gamma", [0, Fraction(1, 10**9), Fraction(20, 10**9)])
def test_times_are_exact_or_within_their_bound(name, ports, gamma):
    exact = 0
    for ranks in RANKS:
        inputs = [np.ones(4 * ranks)] * ranks
        run = simulated(name, inputs, network_for(name, ranks, ports, gamma))
        claim = cost.cost(name, ranks, inputs[0].nbytes, ALPHA, BETA, gamma, ports=ports)
        if claim.least == claim.most == 1:
            assert run.seconds == claim.seconds
            exact += 1
        else:
            assert claim.least * claim.seconds <= run.seconds <= claim.most * claim.seconds
    estimated = name in ("double_tree", "parameter_server") or (gamma and ports == 1 and name in OWN_PORTS)
    assert exact >= (1 if estimated and name != "switch" else 3)  # with one rank all are exact


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [2, 3, 4, 5, 8])
@pytest.mark.parametrize("servers", [1, 2, 3, 8])
@pytest.mark.parametrize("ports", [1, "per-neighbour"])
def test_a_parameter_server_is_a_star_or_direct_or_between(ranks, servers, ports):
    def serve(chunks, rank, send, recv):
        return rl.parameter_server_allreduce(chunks, rank, send, recv, servers)

    for gamma in (0, BETA / 10, BETA, 5 * BETA):
        network = rl.Network(ALPHA, BETA, gamma, ports=ports)
        run = rl.run(serve, ranks=ranks, size=4 * ranks, wire="virtual", network=network)
        claim = cost.cost("parameter_server", ranks, 32 * ranks, ALPHA, BETA, gamma, ports, servers=servers)
        assert run.verdict is None
        assert max(run.sent) == claim.sent
        assert claim.least * claim.seconds <= run.seconds <= claim.most * claim.seconds
        like = {1: "star", ranks: "direct"}.get(min(servers, ranks))
        if like and not gamma:
            assert run.seconds == cost.seconds(like, ranks, 32 * ranks, ALPHA, BETA, ports=ports)
    if servers >= ranks and ports == 1:
        ring = rl.run("ring", ranks=ranks, size=4 * ranks, wire="virtual", network=network.but(gamma=0))
        direct = rl.run(serve, ranks=ranks, size=4 * ranks, wire="virtual", network=network.but(gamma=0))
        assert (direct.sent, direct.received, direct.seconds) == (ring.sent, ring.received, ring.seconds)


@pytest.mark.slow
@pytest.mark.parametrize(("group", "nodes"), [(4, 2), (2, 4), (8, 1), (1, 8), (4, 4), (3, 2)])
@pytest.mark.parametrize("name", ["hierarchical", "leader"])
def test_two_tiers_cost_what_the_form_says(name, group, nodes):
    ranks, across = group * nodes, (100 * ALPHA, 10 * BETA)

    def play(chunks, rank, send, recv):
        return getattr(rl, f"{name}_allreduce")(chunks, rank, send, recv, group)

    network = rl.Network(ALPHA, BETA, groups=(group, *across))
    run = rl.run(play, ranks=ranks, size=4 * ranks, wire="virtual", network=network)
    assert run.verdict is None
    assert run.seconds == cost.seconds(name, ranks, 32 * ranks, ALPHA, BETA, group=group, across=across)


@pytest.mark.parametrize(("side", "torus", "ring"), [(4, 12, 30), (8, 28, 126), (32, 124, 2046)])
def test_a_torus_has_fewer_rounds_and_the_same_bytes(side, torus, ring):
    assert cost.rounds("torus", side**2) == torus
    assert cost.rounds("ring", side**2) == ring
    assert cost.critical_bytes("torus", side**2, 1) == cost.critical_bytes("ring", side**2, 1)


def test_64_by_34_ranks_take_192_steps():
    assert cost.rounds("hierarchical", 64 * 34, group=64) == 192
    assert cost.rounds("ring", 64 * 34) == 4350


@pytest.mark.parametrize("ranks", [4, 8, 16])
def test_the_table_of_rounds_and_bytes(ranks):
    levels, part = ranks.bit_length() - 1, Fraction(2 * (ranks - 1), ranks)
    for name, rounds, factor in [
        ("star", 2 * (ranks - 1), 2 * (ranks - 1)),
        ("tree", 2 * levels, 2 * levels),
        ("doubling", levels, levels),
        ("halving", 2 * levels, part),
        ("ring", 2 * (ranks - 1), part),
        ("direct", 2 * (ranks - 1), part),
        ("pass_around", ranks - 1, ranks - 1),
    ]:
        assert cost.rounds(name, ranks) == rounds
        assert cost.critical_bytes(name, ranks, 1) == factor


def test_the_star_is_p_times_as_slow_as_the_ring_in_bytes():
    for ranks in (2, 4, 8, 64):
        assert cost.critical_bytes("star", ranks, 1) == ranks * cost.critical_bytes("ring", ranks, 1)


def test_the_root_of_a_star_moves_2_6_14_buffers():
    assert [cost.busiest_port("star", ranks, 1) for ranks in (2, 4, 8)] == [2, 6, 14]
    for ranks in (2, 4, 8):
        run = rl.run("star", ranks=ranks, size=1, wire="virtual")
        assert run.sent[0] + run.received[0] == cost.busiest_port("star", ranks, 8)
        assert {run.sent[rank] + run.received[rank] for rank in range(1, ranks)} == {16}


def test_double_tree_rounds_at_own_ports():
    for ranks in (8, 16, 32):
        network = rl.Network(1, 0, ports="per-neighbour")
        run = rl.run("double_tree", ranks=ranks, size=ranks, wire="virtual", network=network)
        assert run.seconds <= ranks + 4 * (ranks.bit_length() - 1)


# --- collectives that are no all-reduce ---------------------------------------------------------------------------


def scatter(chunks, rank, send, recv):
    """Chunk r of rank 0 on rank r, down a binomial tree."""
    p, step = len(chunks), 1
    while step < p and not rank & step:
        step *= 2
    if rank:
        part = recv(rank - step)
        for i in range(len(part)):
            chunks[rank + i] = part[i]
    while step > 1:
        step //= 2
        if rank + step < p:
            send(chunks[rank + step : min(rank + 2 * step, p)], rank + step)
    return chunks


def gather(chunks, rank, send, recv):
    p, step = len(chunks), 1
    while step < p:
        if rank & step:
            send(chunks[rank : min(rank + step, p)], rank - step)
            break
        if rank + step < p:
            part = recv(rank + step)
            for i in range(len(part)):
                chunks[rank + step + i] = part[i]
        step *= 2
    return chunks


def bruck(chunks, rank, send, recv):
    """All-gather in ceil(log2 p) rounds: what I have goes ever farther down."""
    p, step = len(chunks), 1
    while step < p:
        count = min(step, p - step)
        send([chunks[(rank + i) % p] for i in range(count)], (rank - step) % p)
        part = recv((rank + step) % p)
        for i in range(count):
            chunks[(rank + step + i) % p] = part[i]
        step *= 2
    return chunks


def all_to_all(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(1, p):
        send(chunks[(rank + k) % p], (rank + k) % p)
    for k in range(1, p):
        chunks[(rank - k) % p] = recv((rank - k) % p)
    return chunks


def halving_reduce_scatter(chunks, rank, send, recv):
    p, low, high = len(chunks), 0, len(chunks)
    while high - low > 1:
        middle = (low + high) // 2
        partner = rank ^ (middle - low)
        theirs, low, high = ((middle, high), low, middle) if rank < middle else ((low, middle), middle, high)
        send(chunks[theirs[0] : theirs[1]], partner)
        part = recv(partner)
        for i in range(len(part)):
            chunks[low + i] += part[i]
    assert low == rank < p
    return chunks


def doubling_all_gather(chunks, rank, send, recv):
    p, step = len(chunks), 1
    while step < p:
        mine, theirs = rank // step * step, (rank ^ step) // step * step
        send(chunks[mine : mine + step], rank ^ step)
        part = recv(rank ^ step)
        for i in range(step):
            chunks[theirs + i] = part[i]
        step *= 2
    return chunks


def scatter_broadcast(chunks, rank, send, recv):
    return rl.all_gather(scatter(chunks, rank, send, recv), rank, send, recv, shift=1)


def barrier(chunks, rank, send, recv):
    p, distance = len(chunks), 1
    while distance < p:
        send(chunks[0][:0], (rank + distance) % p)
        recv((rank - distance) % p)
        distance *= 2
    return chunks


COLLECTIVES = {
    "scatter": scatter,
    "gather": gather,
    "bruck_all_gather": bruck,
    "all_to_all": all_to_all,
    "halving_reduce_scatter": halving_reduce_scatter,
    "doubling_all_gather": doubling_all_gather,
    "scatter_broadcast": scatter_broadcast,
    "barrier": barrier,
    "reduce_scatter": rl.reduce_scatter,
    "all_gather": rl.all_gather,
    "direct_reduce_scatter": rl.direct_reduce_scatter,
    "direct_all_gather": rl.direct_all_gather,
    "reduce": rl.reduce,
    "broadcast": rl.broadcast,
}


def test_every_form_is_tested():
    assert set(COLLECTIVES) == set(collectives.OTHERS)
    assert set(rl.ALGORITHMS) == set(closed_forms.ALLREDUCES)


@pytest.mark.slow
@pytest.mark.parametrize("name", COLLECTIVES)
@pytest.mark.parametrize("gamma", [0, Fraction(1, 10**9)])
@pytest.mark.parametrize("ports", [1, "per-neighbour"])
@pytest.mark.parametrize("most", [8, pytest.param(16, marks=pytest.mark.night)])
def test_other_collectives_take_the_time_and_the_bytes_of_their_form(name, gamma, ports, most):
    ranks_tried = [2, 4, 8, 16] if name in collectives.POWERS_ONLY else [2, 3, 4, 5, 6, 7, 8, 9, 12, 13]
    for ranks in [count for count in ranks_tried if count <= most]:
        network = rl.Network(ALPHA, BETA, gamma, ports=ports)
        run = rl.run(COLLECTIVES[name], ranks=ranks, size=2 * ranks, wire="virtual", network=network)
        claim = cost.cost(name, ranks, 16 * ranks, ALPHA, BETA, gamma, ports=ports)
        assert claim.least * claim.seconds <= run.seconds <= claim.most * claim.seconds, ranks
        assert max(run.sent) == claim.sent, ranks
        assert max(port_bytes(run.trace, network).values()) == claim.port, ranks


# --- bounds, switch points, rates ---------------------------------------------------------------------------------


@pytest.mark.parametrize("name", sorted(set(rl.ALGORITHMS) - set(OWN_PORTS)))
def test_nothing_beats_the_lower_bounds(name):
    for ranks in RANKS:
        for nbytes in (0, 8, 10**6):
            claim = cost.cost(name, ranks, nbytes, ALPHA, BETA)
            for bound in cost.lower_bounds(ranks, nbytes, ALPHA, BETA):
                assert claim.seconds * claim.least >= bound * min(claim.least, 1)


def test_two_ranks_alone_meet_the_bounds_of_latency_and_bandwidth_together():
    names = sorted(set(rl.ALGORITHMS) - set(OWN_PORTS))
    for p in range(2, 65):
        latency, bandwidth, _ = cost.lower_bounds(p, p, 1, 1)
        both = [n for n in names if (cost.rounds(n, p), cost.critical_bytes(n, p, p)) == (latency, bandwidth)]
        assert ("doubling" in both) == bool(both) == (p == 2), p


def test_lower_bounds():
    assert cost.lower_bounds(8, 8, 1, 1, 1) == (3, 14, 7)
    assert cost.lower_bounds(5, 5, 1, 0).latency == 3


def test_crossover_is_2000_for_100_megabytes_at_400_gigabits():
    assert cost.crossover(100_000_000, Fraction(1, 10**6), Fraction(1, 50 * 10**9)) == 2000
    for rate, star in ((1.25e9, 80_000), (12.5e9, 8_000), (50e9, 2_000), (450e9, 222)):
        assert round(cost.crossover(100e6, 1e-6, 1 / rate)) == star
    assert round(cost.crossover(25e6, 14e-6, 1 / 50e9), 1) == 35.7


def test_half_peak_sizes():
    assert cost.half_peak(Fraction(1, 10**6), Fraction(1, 16_384_000_000)) == 16 * 1024
    for ranks in (2, 8, 64):
        size = cost.half_peak(ALPHA, BETA, ranks)
        assert cost.seconds("ring", ranks, size, ALPHA, 0) == cost.seconds("ring", ranks, size, 0, BETA)


@pytest.mark.parametrize(
    ("ranks", "halving", "ring"), [(8, 30_000, 110_000), (64, 18_600, 372_000), (512, 16_100, 1_810_000)]
)
def test_switch_points_from_doubling(ranks, halving, ring):
    for name, known in (("halving", halving), ("ring", ring)):
        found = cost.switch_point("doubling", name, ranks, 1e-6, 1 / 12.5e9)
        assert found == pytest.approx(known, rel=0.005)
        faster = [
            cost.fastest(ranks, size, 1e-6, 1 / 12.5e9, algorithms=("doubling", name))
            for size in (found * 0.99, found * 1.01)
        ]
        assert faster == ["doubling", name]


def test_of_two_that_take_equally_long_the_first_one_wins_whatever_is_rounded():
    measured = {"alpha": 88.45e-6, "beta": 1 / 0.673e9, "gamma": 1 / 7.87e9}
    equals = "halving", "direct", "ring"  # with two ranks
    for names in (equals, equals[::-1]):
        assert {cost.fastest(2, 10 ** (k / 8), **measured, algorithms=names) for k in range(80)} == {names[0]}


def test_where_additions_cost_something_direct_takes_the_place_of_the_ring():
    for ranks in (3, 5, 7, 61):
        assert cost.fastest(ranks, 10**9, 1e-6, 1e-10) == "ring"
        assert cost.fastest(ranks, 10**9, 1e-6, 1e-10, 1e-11) == "direct"


def test_a_switch_point_that_never_comes():
    assert cost.switch_point("halving", "ring", 64, 1e-6, 1e-10) is None
    assert cost.switch_point("doubling", "halving", 2, 1e-6, 1e-10) is None  # same bytes, half the messages


def test_the_ring_never_beats_halving_in_this_model():
    for ranks in (2, 4, 8, 64, 512):
        for nbytes in (1, 10**3, 10**6, 10**9):
            assert cost.seconds("halving", ranks, nbytes, ALPHA, BETA) <= cost.seconds(
                "ring", ranks, nbytes, ALPHA, BETA
            )


def test_numbers_of_numpy_are_exact_too():
    big = cost.seconds("star", np.int64(1000), np.int64(10**15), np.int64(1), np.int64(1000))
    assert big == 2 * 999 * (1 + 10**18)


def test_no_number_of_ranks_makes_a_ring_faster():
    times = [cost.seconds("ring", ranks, 10**6, ALPHA, BETA) for ranks in range(1, 200)]
    assert times == sorted(times)
    assert len(set(times)) == len(times)


def test_algbw_and_busbw_of_a_measured_row():
    assert cost.algbw(2**30, 8203.9e-6) / 1e9 == pytest.approx(130.88, abs=0.005)
    assert cost.busbw("allreduce", 8, 2**30, 8203.9e-6) / 1e9 == pytest.approx(229.04, abs=0.005)
    assert cost.busbw("all_gather", 4, 8, Fraction(1, 2)) == 12
    assert cost.busbw("broadcast", 4, 8, 2) == 4


def test_the_busbw_of_a_ring_is_the_wire():
    for ranks in (2, 8, 100):
        took = cost.seconds("ring", ranks, 10**6, 0, BETA)
        assert cost.busbw("allreduce", ranks, 10**6, took) == 1 / BETA


@pytest.mark.parametrize(("ranks", "gain", "nvls"), [(2, 1, "2/3"), (4, "3/2", "6/5"), (8, "7/4", "14/9")])
def test_what_adding_in_the_network_gains(ranks, gain, nvls):
    assert cost.in_network_gain(ranks) == Fraction(gain)
    assert cost.in_network_gain(ranks, nvls=True) == Fraction(nvls)
    # The same in bytes that were counted: as many elements as workers, so that the switch's own chunk is empty.
    elements, ring = ranks * 2, rl.run("ring", ranks=ranks, size=ranks * 2, wire="virtual")
    assert ring.sent[0] / rl.run("switch", ranks=ranks + 1, size=elements, wire="virtual").sent[0] == Fraction(gain)
    elements = ranks
    one = rl.run("nvls", ranks=ranks + 1, size=elements, wire="virtual")
    assert Fraction(2 * (ranks - 1), ranks) * 8 * elements / one.sent[0] == Fraction(nvls)


@pytest.mark.slow
def test_many_small_pieces_bring_the_gain_in_time():
    workers, elements = 8, 8 * 9 * 16
    network = rl.Network(0, Fraction(1), multiport=(workers,))

    def cut(chunks, rank, send, recv):
        return rl.switch_allreduce(chunks, rank, send, recv, pieces=16)

    run = rl.run(cut, ranks=workers + 1, size=elements, wire="virtual", network=network)
    assert run.verdict is None
    assert run.seconds == cost.seconds("switch", workers + 1, 8 * elements, 0, 1, pieces=16)
    ring = cost.seconds("ring", workers, 8 * elements, 0, 1)
    assert Fraction(174, 100) > ring / run.seconds > Fraction(173, 100)  # 7/4, but for the first piece


@pytest.mark.parametrize(
    ("call", "word"),
    [
        (lambda: cost.seconds("ring", 0, 8, 1, 1), "ranks=0"),
        (lambda: cost.seconds("ring", 2.5, 8, 1, 1), "ranks=2.5"),
        (lambda: cost.seconds("ring", True, 8, 1, 1), "ranks=True"),
        (lambda: cost.seconds("ring", 8, -1, 1, 1), "nbytes=-1"),
        (lambda: cost.seconds("ring", 8, float("nan"), 1, 1), "nbytes=nan"),
        (lambda: cost.seconds("ring", 8, "1 Mb", 1, 1), "nbytes='1 Mb'"),
        (lambda: cost.seconds("ring", 8, 8, -1e-6, 1), "alpha=-1e-06"),
        (lambda: cost.seconds("ring", 8, 8, 3600, 1), "alpha=3600"),
        (lambda: cost.seconds("ring", 8, 8, 1, float("inf")), "beta=inf"),
        (lambda: cost.seconds("ring", 8, 8, 1, 1, gamma=-1), "gamma=-1"),
        (lambda: cost.seconds("rnig", 8, 8, 1, 1), "'rnig'"),
        (lambda: cost.seconds(["ring"], 8, 8, 1, 1), "is not known"),
        (lambda: cost.seconds("ring", 8, 8, 1, 1, ports=2), "ports=2"),
        (lambda: cost.seconds("ring", 8, 8, 1, 1, group=2), "group"),
        (lambda: cost.seconds("hierarchical", 8, 8, 1, 1, group=3), "group=3"),
        (lambda: cost.seconds("hierarchical", 8, 8, 1, 1, across=(-1, 0)), "across=-1"),
        (lambda: cost.seconds("hierarchical", 8, 8, 1, 1, across=1), "across=1"),
        (lambda: cost.seconds("halving_reduce_scatter", 6, 8, 1, 1), "ranks=6"),
        (lambda: cost.crossover(8, 0, 1), "alpha=0"),
        (lambda: cost.half_peak(1, 0), "beta=0"),
        (lambda: cost.algbw(8, 0), "seconds=0"),
        (lambda: cost.busbw("gossip", 8, 8, 1), "'gossip'"),
        (lambda: cost.lower_bounds(0, 8, 1, 1), "ranks=0"),
        (lambda: cost.in_network_gain(0), "ranks=0"),
    ],
)
def test_nonsense_is_refused_by_name(call, word):
    with pytest.raises(BadInput) as caught:
        call()
    assert word in str(caught.value)


@pytest.mark.parametrize(
    ("few", "many", "mine", "theirs"),
    [
        ("doubling", "ring", {}, {}),
        ("doubling", "direct", {"ports": "per-neighbour"}, {"ports": "per-neighbour"}),
        ("doubling", "torus", {}, {"columns": 2}),
        ("doubling", "hierarchical", {}, {"group": 4, "across": (Fraction(3), Fraction(1, 500))}),
    ],
)
def test_the_switch_point_uses_its_options(few, many, mine, theirs):
    link = Fraction(1), Fraction(1, 1000)
    size = rl.cost.switch_point(few, many, 8, *link, **theirs)

    def lead(nbytes):
        return rl.cost.seconds(few, 8, nbytes, *link, **mine) - rl.cost.seconds(many, 8, nbytes, *link, **theirs)

    assert lead(size + 1) > 0
    assert lead(size) == 0 or (size == 0 and lead(0) > 0)
    with pytest.raises(rl.verdicts.BadInput, match="nonsense"):
        rl.cost.switch_point(few, many, 8, *link, nonsense=1)
