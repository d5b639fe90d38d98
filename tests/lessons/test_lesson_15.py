"""Lesson 15: the parallel rings and the NCCL model in its cells, and the feedback of its exercise."""

import re

import numpy as np
import pytest
from lesson_definitions import assign, definitions

import ringlab as rl
from ringlab.classroom.exercises import slow_link
from ringlab.timing import channels, hosts
from ringlab.timing.cluster import NVLINK_LATENCY, Cluster, Link
from ringlab.timing.cluster_fit import DEFAULT

LESSON = definitions("15", alpha_in=1e-6, beta_in=1e-10, alpha_net=1e-5, beta_net=1e-9)


@pytest.mark.parametrize(("ranks", "per_host", "count"), [(4, 2, 2), (9, 3, 2), (8, 4, 4)])
def test_parallel_rings_give_the_sum_in_the_derived_time(ranks, per_host, count):
    inputs = np.random.default_rng(0).integers(100, size=(ranks, 10 * ranks * count)).astype(float)

    def program(comm, multi_ring=LESSON.multi_ring):
        return multi_ring(comm, inputs[comm.rank].copy(), per_host, count)

    result = rl.launch(program, ranks, "virtual", network=LESSON.cluster(per_host))
    assert (np.array(result.outputs) == inputs.sum(axis=0)).all()
    assert result.seconds == pytest.approx(2 * (ranks - 1) * (1e-5 + 80 * 1e-9))


@pytest.mark.parametrize(("count", "per_host", "size"), [(2, 3, 60), (3, 2, 7), (1, 4, 8), (4, 1, 8)])
def test_the_hierarchical_allreduce_gives_the_sum_in_the_derived_time(count, per_host, size):
    ranks = count * per_host
    inputs = np.random.default_rng(size).integers(-99, 99, size=(ranks, size)).astype(float)

    def program(comm, hierarchical=LESSON.hierarchical):
        chunks = np.array_split(inputs[comm.rank], ranks)
        return np.concatenate(hierarchical(chunks, comm.rank, comm.send, comm.recv, per_host))

    result = rl.launch(program, ranks, "virtual", network=LESSON.cluster(per_host))
    assert (np.array(result.outputs) == inputs.sum(axis=0)).all()
    inside = 2 * (per_host - 1) * (1e-6 + 8 * size / per_host * 1e-10)
    assert result.seconds == pytest.approx(inside + 2 * (count - 1) * (1e-5 + 8 * size / ranks * 1e-9), rel=1e-2)


@pytest.mark.parametrize(("ranks", "per_host"), [(16, 4), (64, 8), (256, 4)])
def test_algorithms_that_use_every_nic_are_close_for_large_messages(ranks, per_host):
    network = LESSON.cluster(per_host).but(ports=1)
    rings = channels.seconds(ranks, 1e9, network, per_host)
    ratio = {name: hosts.seconds(name, ranks, 1e9, network) / rings for name in hosts.FORMS}
    assert 1 < ratio["hierarchical"] < 1.7 and 1 < ratio["rabenseifner"] < 1.7
    assert min(ratio["ring"], ratio["halving"]) > 0.75 * per_host


@pytest.mark.parametrize("count", [3, 8, 128])
def test_the_lessons_model_has_the_librarys_lowest_latencies_and_full_bandwidth(count):
    library = Cluster(Link.nominal(0, 1 / 450e9, NVLINK_LATENCY), DEFAULT.network)
    small, large = (library.candidates(8 * count, np.array([size])) for size in (1e-6, 1e14))
    for name, seconds in LESSON.model_times(0, count).items():
        assert seconds + 6.8e-6 == pytest.approx(small[f"{name} LL"][0], rel=1e-3)  # the library adds a launch time
    assert LESSON.model_times(1e14, count)["ring"] == pytest.approx(large["ring Simple"][0], rel=1e-3)


@pytest.mark.parametrize("slow_latency", [1e-6, 1e-5])
def test_a_tenth_of_the_bandwidth_takes_ten_times_as_long_whatever_the_latency(slow_latency):
    def seconds(per_host):
        network = LESSON.cluster(per_host).but(groups=(per_host, slow_latency, 1e-9))
        return rl.run("ring", ranks=4, size=2**20, wire="virtual", network=network).seconds

    assert seconds(2) / seconds(4) == pytest.approx(10, rel=0.01)
    assert seconds(2) == pytest.approx(12 * 2**20 * 1e-9, rel=0.01)  # no schedule can beat the slow link's bytes


def test_the_ring_overtakes_the_tree_later_on_more_hosts():
    sizes = np.geomspace(1e3, 1e12, 91)
    times = [LESSON.model_times(sizes, count) for count in (8, 32, 128)]
    first, second, third = (np.argmax(one["ring"] < one["tree"]) for one in times)
    assert 0 < first < second < third


@pytest.mark.slow
@pytest.mark.parametrize(("beta_in", "ratio"), [(1e-10, 1.6), (0, 8 / 9)])
def test_on_eight_hosts_of_eight_the_phases_within_a_host_slow_the_hierarchical_allreduce(beta_in, ratio):
    """Without latencies, any size behaves as a very large one. With beta_in = 0, only the NICs count."""
    network = definitions("15", alpha_in=0, beta_in=beta_in, alpha_net=0, beta_net=1e-9).cluster(8)

    def hierarchical(comm, algorithm=LESSON.hierarchical):
        algorithm(np.array_split(np.ones(512), 64), comm.rank, comm.send, comm.recv, 8)

    def rings(comm, algorithm=LESSON.multi_ring):
        algorithm(comm, np.ones(512), 8, 8)

    phased, parallel = (rl.launch(program, 64, "virtual", network=network) for program in (hierarchical, rings))
    assert phased.seconds / parallel.seconds == pytest.approx(ratio)


# ---- the exercise ------------------------------------------------------------------------------------------


def right(samples):
    usual = {link: np.median(times) for link, times in samples.items()}

    def times_its_kind(link):
        kind = [usual[src, dst] for src, dst in usual if (src // 4 == dst // 4) == (link[0] // 4 == link[1] // 4)]
        return usual[link] / min(kind)

    return max(usual, key=times_its_kind)


def largest(measure):
    return lambda samples: max(samples, key=lambda link: measure(samples[link]))


def test_the_slow_link_is_found():
    outcome = slow_link.check(right)
    assert outcome.passed, outcome
    assert right(slow_link.samples()) == (1, 2)


@pytest.mark.parametrize(
    ("wrong", "says"),
    [
        (largest(max), "Only one of its messages was delayed."),
        (largest(np.mean), "your function returns (1, 2), which took 10, 900, 11, 11, 12 us\nOnly one of its"),
        (largest(np.median), "That is normal for a link between hosts."),
        (largest(min), "That is normal for a link between hosts."),
        (
            lambda samples: right(samples)[::-1],
            "your function returns [6, 5], which is not one of the links\nThe direction is reversed",
        ),
        (
            lambda samples: right(samples)[0],
            "your function returns 5, which is not one of the links\nThe links are the keys",
        ),
        (lambda samples: (0, 1), "That is normal for a link within a host."),
        (lambda samples: samples[99], "with 8 ranks it raised KeyError: 99"),
        (lambda samples: None, "not written yet: find_slow_link(samples) gives None"),
        (lambda: None, "it is called as <lambda>(samples) and does not take that"),
    ],
)
def test_what_is_no_slow_link_is_told_why(wrong, says):
    outcome = slow_link.check(wrong)
    assert not outcome.passed
    assert says in outcome.text


def test_the_slow_link_is_slow_every_time_and_the_late_one_once():
    questions = [slow_link.fresh(np.random.default_rng(seed)) for seed in range(50)]
    fresh = [case for cases in questions for kind in cases.values() for case in kind]
    for count, sick, late, *settings in [*slow_link.CASES, *fresh]:
        cluster = slow_link.samples(count, sick, late, *settings)
        between = {link for link in cluster if link[0] // 4 != link[1] // 4}
        others = (between if sick in between else cluster.keys() - between) - {sick}
        assert min(cluster[sick]) > 2 * max(sorted(cluster[link])[-2] for link in others)
        assert sorted(time > 1.5 * min(cluster[late]) for time in cluster[late]) == [False] * 4 + [True]


ONE_NIC = assign(LESSON, "15", "one_nic").one_nic


def run_tree(inputs, pieces):
    def program(comm, tree=LESSON.pipelined_tree):
        return tree(comm, inputs[comm.rank], pieces)

    return rl.launch(program, len(inputs), "virtual", network=ONE_NIC)


@pytest.mark.parametrize(("ranks", "pieces"), [(1, 2), (2, 1), (6, 3), (15, 16)])
def test_the_pipelined_tree_gives_the_sum(ranks, pieces):
    inputs = np.random.default_rng(ranks).integers(-99, 99, size=(ranks, 10))
    assert (np.array(run_tree(inputs, pieces).outputs) == inputs.sum(axis=0)).all()


def test_a_host_of_the_tree_sends_through_one_nic():
    """The root of three hosts receives two buffers and sends two, one after another."""
    assert run_tree(np.ones((3, 128)), 1).seconds == pytest.approx(4 * (1e-5 + 1024 * 1e-9))


@pytest.mark.parametrize("count", [7, 15, 31])
def test_the_tree_wins_on_small_buffers_and_no_number_of_pieces_helps_on_large_ones(count):
    small, large = np.ones((count, 128)), np.ones((count, 2**16))
    ring_small, ring_large = (rl.run("ring", x, wire="virtual", network=ONE_NIC).seconds for x in (small, large))
    assert run_tree(small, 1).seconds < ring_small < run_tree(small, 32).seconds
    assert rl.run("double_tree", small, wire="virtual", network=ONE_NIC).seconds > ring_small
    for pieces in (1, 8, 32):
        tree = run_tree(large, pieces)
        assert max(tree.sent) == 3 * large[0].nbytes
        assert tree.seconds > 1.5 * ring_large


@pytest.mark.parametrize(("per_host", "count"), [(4, 2), (2, 3)])
def test_the_drawn_channels_spread_the_rings_bytes_over_every_nic(per_host, count):
    ranks, size = per_host * count, per_host**2 * count
    flat = rl.run("ring", ranks=ranks, size=size, wire="virtual", network=LESSON.cluster(per_host))
    lesson = definitions("15", G=per_host, RANKS=ranks, N=size, flat=flat)
    lesson.cluster = LESSON.cluster
    drawn = re.findall(r"(\d+) links between hosts, (\S+) S on each", repr(lesson.draw_channels()))
    each = 2 * (ranks - 1) / ranks
    np.testing.assert_allclose(np.array(drawn, float), [[count, each], [ranks, each / per_host]], rtol=1e-3)
