"""Roads, journeys, writes and curves: what is drawn are the messages of a run, counted independently here."""

import math
import re
from itertools import pairwise
from pathlib import Path

import pytest

import ringlab as rl
from ringlab.verdicts import BadInput
from ringlab.views.figures.panels import TURNS
from ringlab.views.palette import PHASES


def run(name, **options):
    return rl.run(name, wire="virtual", **options)


# ---- roads -----------------------------------------------------------------------------------------------------------


def test_a_map_names_the_busiest_rank_and_the_busiest_road(drawn):
    found = rl.views.roads(run("star"), run("ring"), run("direct", ranks=8))
    assert repr(found).split("\n") == [
        "star, 4 ranks, 6 one-way links: busiest rank 6 S, busiest link 1 S",
        "ring, 4 ranks, 4 one-way links: busiest rank 3 S, busiest link 1.5 S",
        "direct, 8 ranks, 56 one-way links: busiest rank 3.5 S, busiest link 0.25 S",
    ]
    html = drawn(found._repr_html_())
    assert html.count("<path") == 6 + 4 + 56
    assert html.count("<polygon") == 6 + 4  # 56 links have no room for arrowheads
    assert html.count(">2 S</text>") == 3  # the leaves' doors


@pytest.mark.parametrize(("name", "ranks"), [("star", 8), ("star", 16), ("ring", 32)])
def test_ranks_on_a_map_do_not_cover_each_other(name, ranks, drawn):
    html = drawn(rl.views.roads(run(name, ranks=ranks, size=ranks))._repr_html_())
    circles = [[float(x) for x in one] for one in re.findall(r'<circle cx="([\d.]+)" cy="([\d.]+)" r="([\d.]+)"', html)]
    assert len(circles) == ranks
    for (x, y, r), (other_x, other_y, other_r) in pairwise([*circles, circles[0]]):
        assert math.hypot(x - other_x, y - other_y) > r + other_r


@pytest.mark.parametrize(("name", "central"), [("star", [0]), ("ring", []), ("tree", [])])
def test_only_a_rank_at_one_end_of_every_link_stands_in_the_middle(name, central, drawn):
    html = drawn(rl.views.roads(run(name, ranks=8))._repr_html_())
    middle = float(re.search(r'viewBox="0 0 (\d+)', html)[1]) / 2
    places = re.findall(r'<circle cx="([\d.]+)" cy="([\d.]+)"', html)
    assert [rank for rank, (x, y) in enumerate(places) if float(x) == float(y) == middle] == central


def test_a_hub_with_a_port_for_each_link_is_a_switch_and_not_the_busiest_rank(drawn):
    found = rl.views.roads(run("star", ranks=5, network=rl.Network(0, 1, multiport=(0,))))
    assert repr(found) == "star, 4 ranks + switch, 8 one-way links: busiest rank 2 S, busiest link 1 S"
    html = drawn(found._repr_html_())
    assert html.count(">switch</text>") == 1 and html.count(" S</text>") == html.count(">2 S</text>") == 4
    assert "switch" not in repr(rl.views.roads(run("ring", network=rl.Network(0, 1, multiport=(0,)))))


def test_maps_in_ink_only_are_turned_on_a_dark_page():
    home = Path(rl.__file__).parent
    for sheet in ("classroom/lab/labconfig/page.css", "views/page/page.css"):
        assert f'[data-jp-theme-light="false"] img.{TURNS} {{ filter: invert' in (home / sheet).read_text()
    for view, turns in ((rl.views.roads, True), (rl.views.journey, False)):
        assert (f'class="{TURNS} ' in view(run("ring"))._repr_html_()) == turns


def test_a_single_rank_has_no_road():
    assert "0 one-way links: busiest rank 0 S" in repr(rl.views.roads(run("ring", ranks=1)))


def test_what_a_rank_sends_to_itself_takes_no_road():
    def to_itself(chunks, rank, send, recv):
        send(chunks[0], rank)
        recv(rank)
        return rl.ring_allreduce(chunks, rank, send, recv)

    assert "4 one-way links" in repr(rl.views.roads(run(to_itself)))


@pytest.mark.parametrize("view", [rl.views.roads, rl.views.journey])
def test_the_name_of_a_function_is_text(view):
    def ring(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    ring.__name__ = "<script>hit()</script>"
    html = view(run(ring))._repr_html_()
    assert "&lt;script&gt;" in html
    assert "<script" not in html


# ---- journeys --------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "parts", "whole"), [("ring", 3, 3), ("star", 3, 3), ("tree", 3, 3), ("direct", 3, 3), ("doubling", 8, 0)]
)
def test_a_chunk_is_carried_as_often_as_the_bound_says_or_more(name, parts, whole, drawn):
    for chunk in range(4):
        found = rl.views.journey(run(name), chunk=chunk)
        said = f"c{chunk} in {name}: {parts + whole} messages: {parts} partial, {whole} complete"
        assert repr(found) == said
        assert drawn(found._repr_html_()).count("<circle") == parts + whole
        assert drawn(found._repr_html_()).count("stroke-dasharray") == whole


def test_what_lands_is_drawn_in_the_colours_of_the_ranks_that_are_in(drawn):
    picture = drawn(rl.views.journey(run("ring", ranks=2), chunk=0)._repr_html_())
    # the start: one square each; rank 1 then holds both, and sends both back
    assert picture.count('fill="#5b9bea"') == 1 + 1 + 1
    assert picture.count('fill="#f7b733"') == 1 + 1 + 1


def test_a_journey_needs_a_run_a_chunk_and_some_room():
    for chunk in (4, -1, 0.5, None, "c0"):
        with pytest.raises(BadInput, match="is not in this run"):
            rl.views.journey(run("ring"), chunk=chunk)
    with pytest.raises(BadInput, match="has room for 8 ranks, not 9"):
        rl.views.journey(run("ring", ranks=9))
    for view in (rl.views.journey, rl.views.roads):
        with pytest.raises(BadInput, match=r"needs (a run|runs)"):
            view()
        with pytest.raises(BadInput, match="needs a run"):
            view(42)


# ---- writes ----------------------------------------------------------------------------------------------------------


# ---- curves ----------------------------------------------------------------------------------------------------------


def test_links_that_are_not_there_are_no_lack_of_a_network():
    with pytest.raises(BadInput, match="0 links do not go into one picture"):
        rl.busy_links(run("ring", ranks=1, network=rl.Network(1e-6, 1e-9)))


def test_models_that_drifted_apart_have_a_curve_each():
    def keep(chunks, rank, send, recv):
        return chunks

    alone = rl.training.train(ranks=3, epochs=2, algorithm=keep, wire="virtual", progress=False)
    together = rl.training.train(ranks=3, epochs=2, wire="virtual", progress=False)
    assert alone.by_rank[0] == (alone.losses, alone.accuracies)
    assert len({losses for losses, _ in alone.by_rank}) == 3
    figure = alone.replica_curves(together)
    assert [trace["name"] for trace in figure.data] == ["together", "rank 0", "rank 1", "rank 2"]
    assert figure.data[3]["y"] == [round(loss, 5) for loss in alone.by_rank[2][0]]
    assert "a loss curve for each of 3 ranks" in repr(figure)
    assert together.by_rank == ()
    with pytest.raises(BadInput, match="their weights are equal"):
        together.replica_curves(alone)


# ---- cables between hosts --------------------------------------------------------------------------------------------


def test_cables_count_what_leaves_a_host(drawn):
    """4 ranks in 2 hosts: the ring crosses at 2 links, 1.5 S each; of the leaders each sends one buffer."""
    hosts = rl.Network(1, 0, groups=(2, 2, 0))
    found = rl.cables(run("ring", network=hosts), run("leader", network=hosts))
    assert repr(found).split("\n") == [
        "ring, 4 ranks in hosts of 2: 2 links between hosts, 1.5 S on each, 3 S in total",
        "leader, 4 ranks in hosts of 2: 2 links between hosts, 1 S on each, 2 S in total",
    ]
    html = drawn(found._repr_html_())
    assert html.count("<circle") == 2 * 4
    assert html.count(f'stroke="{PHASES["transfer"]}"') == 2 + 2


def test_the_key_compares_only_orange_links_since_grey_ones_have_another_scale(drawn):
    hosts = rl.Network(1, 0, groups=(2, 2, 0))
    page = rl.cables(run("ring", network=hosts), run("leader", network=hosts))._repr_html_()
    html = drawn(page)
    ring, _, leader, _ = map(float, re.findall(rf'stroke-width="([\d.]+)" stroke="{PHASES["transfer"]}"', html))
    within_host = float(re.search(r'stroke-width="([\d.]+)" stroke-opacity=".6"', html)[1])
    assert ring > leader > within_host  # they carry 1.5, 1 and 1.5 buffers
    assert re.search(r"Orange links[^.;]* widen with traffic", page)


def test_cables_need_hosts():
    with pytest.raises(BadInput, match="share no hosts"):
        rl.cables(run("ring"))
    with pytest.raises(BadInput, match="a map of cables needs a run"):
        rl.cables()
    with pytest.raises(BadInput, match="do not go into one picture"):
        rl.cables(run("ring", ranks=34, network=rl.Network(1, 0, groups=(2, 2, 0))))
