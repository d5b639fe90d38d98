"""`rl.curves` for several algorithms or networks."""

import itertools
import math
import xml.etree.ElementTree as ET

import numpy as np
import pytest

import ringlab as rl
from ringlab.timing.closed_forms import ALLREDUCES

NETWORK = rl.Network(latency=5e-6, bandwidth="100 Gb/s")


def lines_of(figure):
    return {trace.name: (np.array(trace.x), np.array(trace.y)) for trace in figure.to_plotly().data}


def test_the_ring_and_the_tree_follow_their_textbook_formulas():
    lines = lines_of(rl.curves(NETWORK, algorithms=["ring", "tree"], against="bytes", ranks=16))
    assert list(lines) == ["ring", "tree"]
    size = lines["ring"][0]
    np.testing.assert_allclose(lines["ring"][1], 30 * (5e-6 + size / 16 / 12.5e9), rtol=1e-8)
    np.testing.assert_allclose(lines["tree"][1], 2 * math.log2(16) * (5e-6 + size / 12.5e9), rtol=1e-8)


@pytest.mark.parametrize("name", ALLREDUCES)
def test_every_line_has_the_numbers_of_cost_seconds(name):
    networks = {"ours": NETWORK, "adds": NETWORK.but(gamma=1e-10, ports="per-neighbour"), "named": "400G"}
    lines = lines_of(rl.curves(networks, algorithm=name, ranks=[3, 12, 100], nbytes=25e6))
    assert list(lines) == list(networks)
    for label, (ranks, seconds) in lines.items():
        assert (ranks[0], ranks[-1]) == (3, 100) and {4, 8, 12, 16, 32, 64} <= set(ranks)
        np.testing.assert_allclose(seconds, rl.cost.seconds(name, ranks, 25e6, network=networks[label]), rtol=1e-8)


def test_the_table_has_the_values_that_were_asked_for():
    table = str(rl.curves(NETWORK, algorithms=[rl.ring_allreduce, "tree", "ring"], ranks=np.array([8, 2]), nbytes=1e6))
    rows = [line.split() for line in table.splitlines()[2:]]
    assert rows == [["ranks", "ring", "tree"], ["2", "90", "us", "170", "us"], ["8", "210", "us", "510", "us"]]
    assert "\n    12 " in str(rl.curves(NETWORK, algorithms="ring", ranks=12))


@pytest.mark.parametrize(("algorithms", "networks"), [(1, 12), (2, 6), (3, 4), (4, 2), (12, 1)])
def test_no_two_lines_share_a_label_or_a_look(algorithms, networks):
    figure = rl.curves([NETWORK] * networks, algorithms=list(ALLREDUCES)[:algorithms])
    traces = figure.to_plotly().data
    assert len({trace.name for trace in traces}) == len(figure.layout["annotations"]) == algorithms * networks
    assert len({(trace.line.color, trace.line.dash) for trace in traces}) == algorithms * networks


def test_labels_stay_text(tmp_path):
    label = "<b>ours</b> & $1 $2"
    rl.curves({label: NETWORK, 2027: "400G"}).save(tmp_path / "cost.svg")
    texts = [element.text for element in ET.parse(tmp_path / "cost.svg").iter()]
    assert label in texts and "2027" in texts


@pytest.mark.parametrize("title", [None, "Ours", "Ours\nOwn subtitle"])
def test_what_the_formulas_ignore_is_said(title):
    figure = rl.curves([NETWORK, NETWORK.but(eager=0)], algorithm="tree", title=title)
    assert "eager=" in str(figure) and "eager=" in figure.layout["title"]["subtitle"]["text"]


HOSTS = rl.Network(2e-6, 1 / 450e9, groups=(8, 14e-6, 1 / 50e9))


@pytest.mark.parametrize(
    "options",
    [
        {"network": HOSTS},
        {"network": HOSTS, "algorithms": ["ring", "hierarchical"]},
        {"network": HOSTS, "algorithms": ["ring"], "title": "Ours", "against": "bytes"},
        {"network": HOSTS.but(name="our cluster"), "algorithms": ["ring"]},
        {"network": [HOSTS, NETWORK]},
        {"network": [HOSTS.but(groups=None), HOSTS]},
        {"network": {"ours": HOSTS, "theirs": "400G"}},
    ],
)
def test_the_subtitle_names_the_links_within_and_between_hosts(options):
    subtitle = rl.curves(**options).layout["title"]["subtitle"]["text"].replace("<br>", " ")
    assert subtitle.count("450 GB/s within hosts of 8, and 14 µs, 50 GB/s between them") == 1


def test_the_printed_table_names_the_links_between_hosts():
    assert "14 us, 50 GB/s between them" in str(rl.curves(HOSTS)).splitlines()[0]


def test_the_subtitle_says_what_the_ranks_are():
    figure = rl.curves(NETWORK, algorithms=["halving", "switch"])
    assert "powers of two" in str(figure) and "switch counts as a rank" in str(figure)
    assert "powers of two" not in str(rl.curves(NETWORK, algorithms=["halving"], ranks=range(2, 20)))


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"network": [NETWORK] * 7}, "14 lines"),
        ({"network": []}, "empty"),
        ({"network": {}}, "empty"),
        ({"network": {"ours": 5}}, "network=5"),
        ({"algorithms": []}, "empty"),
        ({"algorithms": ["ring", "rng"]}, "'rng'"),
        ({"algorithm": "star"}, "both given"),
        ({"ranks": range(2, 10**12)}, "points"),
        ({"ranks": 2**21}, "out of range"),
        ({"nbytes": [1e3, 1e6]}, 'against="bytes"'),
        ({"nbytes": "100 Mb"}, "bits"),
        ({"against": "bytes", "ranks": [2, 4]}, "one value of ranks="),
        ({"title": 7}, "title"),
        *(({key: value}, f"{key}=") for key, value in (("view", "compare"), ("live", True), ("points", [(2, 8, 1)]))),
    ],
)
def test_what_cannot_be_drawn_is_refused(options, cause):
    with pytest.raises(rl.BadInput, match=cause):
        rl.curves(**{"network": NETWORK, "algorithms": ["ring", "tree"]} | options)


def test_networks_without_a_latency_or_a_bandwidth_term_are_drawn(tmp_path):
    networks = [rl.Network(alpha, beta) for alpha, beta in itertools.product([0, 1e-6], [0, 1e-9])]
    figure = rl.curves(networks, ranks=[2, 4], nbytes=1000)
    figure.save(tmp_path / "cost.svg")
    assert [trace["y"][0] for trace in figure.data] == [None, 1e-6, 2e-6, 3e-6]
