"""One look: every figure takes a title, labels have their line's colour, and the summary views show what ran."""

import base64
import re
from html import unescape

import numpy as np
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput, Deadlock
from ringlab.views import palette

HOSTS = rl.Network(1e-6, 1e-9, groups=(2, 1e-5, 1e-8))


def ring(**options):
    return rl.run("ring", wire="virtual", network=HOSTS, **options)


def deadlock():
    with pytest.raises(Deadlock) as stuck:
        rl.run("ring", wire="virtual", eager=0)
    return stuck.value


def uneven(comm):
    with comm.region("local steps"):
        comm.sleep(1 + 3 * comm.rank)
    with comm.region("talk"):
        comm.sendrecv(np.ones(1), 1 - comm.rank, 1 - comm.rank)


def program():
    return rl.launch(uneven, 2, "virtual", network=rl.Network(1, 0))


FIGURES = {
    "busy_links": lambda **title: rl.busy_links(ring(), **title),
    "cables": lambda **title: rl.cables(ring(), **title),
    "device_mesh": lambda **title: rl.device_mesh({"data": 2}, **title),
    "drag": lambda **title: rl.buckets.drag("gpt2-small", 0.1, 8, 1e-5, 1e-10, **title),
    "gantt": lambda **title: rl.overlap.gantt({"a": [("backward", 0, 0, 1)]}, **title),
    "journey": lambda **title: rl.journey(ring(), **title),
    "roads": lambda **title: rl.roads(ring(), **title),
    "sum_tree": lambda **title: rl.sum_tree(ring(), 0, **title),
    "sum_tree with a slider": lambda **title: rl.sum_tree(ring(), **title),
    "timeline": lambda **title: rl.timeline(ring(), **title),
    "timeline of calls": lambda **title: rl.timeline(program(), **title),
    "timeline of lanes": lambda **title: rl.timeline(program(), lanes={"a": 0}, **title),
    "wait_graph": lambda **title: rl.wait_graph(deadlock(), **title),
    "wall": lambda **title: rl.wall(ring(), **title),
    "winners": lambda **title: rl.winners(ranks=[2, 3], **title),
}


def header(figure):
    """The title and the subtitle, as escaped for the page."""
    if hasattr(figure, "layout"):
        title = figure.layout["title"]
        assert (title["font"]["weight"], figure.layout["font"]["family"]) == (palette.TITLE_WEIGHT, palette.FONT)
        return [part["text"].replace("<br>", " ").strip() for part in (title, title["subtitle"])]
    return re.findall(r'<div style="font-size:[^"]*">(.*?)</div>', figure._repr_html_())


@pytest.mark.parametrize("name", FIGURES)
def test_a_title_is_plain_text_above_the_figures_own_key(name):
    title, key = header(FIGURES[name](title="a <b> & c"))
    assert title == "a &lt;b&gt; &amp; c" and len(key) > 20
    assert header(FIGURES[name](title="a\nmy key"))[1].startswith("my key")
    with pytest.raises(BadInput, match="title=3 is not a text"):
        FIGURES[name](title=3)


def test_a_players_title_is_plain_text_above_an_unchanged_player():
    run = ring()
    player = rl.show(run, title="a <b> & c\nmy key")
    assert header(player) == ["a &lt;b&gt; &amp; c", "my key"] and header(rl.show(run)) == []
    assert player._repr_html_().endswith(rl.show(run)._repr_html_())
    assert header(player._for_slide()) == []
    with pytest.raises(BadInput, match="title=3 is not a text"):
        rl.show(run, title=3)


def test_a_label_has_the_colour_of_its_line_also_in_the_still():
    figure = rl.plot(lines={"ring": [1, 2], "loss": [2, 1]})
    svg = base64.b64decode(re.search(r'base64,(.*?)"', figure.still())[1]).decode()
    for trace, label in zip(figure.data, figure.layout["annotations"], strict=True):
        assert (label["text"], label["font"]["color"]) == (trace["name"], trace["line"]["color"])
        assert f'fill:{palette.shade(trace["line"]["color"])}">{trace["name"]}<' in svg


def test_sending_has_the_colour_of_transfer_and_not_of_latency():
    sends = rl.timeline(ring()).data[0]
    assert sends["line"]["color"] == palette.PHASES["transfer"] != palette.PHASES["latency"]


def test_each_panel_has_its_own_series_over_the_shared_ones():
    figure = rl.plot(lines={"input": [1, 2], "a": [3, 4]}, points={"b": [5, 6]}, panels=["b", "a"])
    drawn = [(trace["xaxis"], trace["name"], trace["y"]) for trace in figure.data]
    assert drawn == [("x", "input", [1, 2]), ("x", "b", [5, 6]), ("x2", "input", [1, 2]), ("x2", "a", [3, 4])]
    assert figure.layout["xaxis"]["domain"][1] < figure.layout["xaxis2"]["domain"][0]
    assert "yaxis2" not in figure.layout and figure.still().startswith("<img")


@pytest.mark.parametrize("panels", ["a", ["c"], 3, ["a"] * 5])
def test_panels_must_name_a_few_series(panels):
    with pytest.raises(BadInput, match="panels must list"):
        rl.plot(lines={"a": [1, 2]}, panels=panels)


def test_lanes_show_computation_exchange_and_waiting():
    figure = rl.timeline(program(), lanes={"slow <b>": 1, "fast": 0})
    assert [(bar.name, bar.start, bar.end) for bar in figure.bars if bar.rank == 1] == [
        ("local steps", 0, 1),
        ("sending", 1, 2),
        ("waiting", 2, 4),
        ("receiving", 4, 5),
    ]
    assert list(map(unescape, figure.layout["yaxis"]["ticktext"])) == ["slow <b>", "fast"]
    assert "fast, 2 to 4 s: waiting" in figure.in_words()


@pytest.mark.parametrize("inside", [False, True])
def test_lanes_show_computation_that_overlaps_a_message(inside):
    def overlapping(comm):
        if comm.rank == 0 and not inside:
            comm.isend(0, 1)
        with comm.region("compute"):
            if comm.rank == 0 and inside:
                comm.isend(0, 1)
            if comm.rank == 1:
                comm.recv(0)
            comm.sleep(3)

    figure = rl.timeline(rl.launch(overlapping, 2, "virtual"), lanes={"sender": 0, "receiver": 1})
    assert [(bar.rank, bar.name, bar.start, bar.end) for bar in figure.bars] == [
        (0, "compute", 0, 3),
        (0, "waiting", 3, 4),
        (1, "receiving", 0, 1),
        (1, "compute", 1, 4),
    ]


@pytest.mark.parametrize(
    "options", [{"lanes": {}}, {"lanes": [0]}, {"lanes": {"a": 2}}, {"lanes": {"a": 0}, "rank": 0}]
)
def test_lanes_must_name_ranks_of_the_run(options):
    with pytest.raises(BadInput, match="lanes"):
        rl.timeline(program(), **options)


def test_every_position_of_the_bucket_slider_fills_most_of_its_axis():
    figure = rl.buckets.drag("gpt2-small", 0.1, 64, 50e-6, 1 / 12.5e9, title="Finding\nKey.")
    for step, line in zip(figure.layout["sliders"][0]["steps"], repr(figure).splitlines()[1:], strict=True):
        change, end = step["args"][1], 100 + float(re.search(r"([\d.]+) ms", line)[1])
        assert 0.65 < end / change["xaxis.range"][1] < 1
        assert line in change["title.subtitle.text"].replace("<br>", " ")


def test_a_tree_says_what_a_rounded_addition_lost():
    inputs = [np.full(3, value, np.float32) for value in (1e8, -1e8, 1)]
    trees = [rl.sum_tree(rl.run("ring", inputs, wire="virtual"), k, inputs=inputs) for k in (0, 1)]
    assert trees[0].data[2]["text"] == ["1e8 - 1e8 = 0", "0 + 1 = 1"]
    assert trees[1].data[2]["text"] == ["-1e8 + 1 = -1e8<br>1 is lost", "-1e8 + 1e8 = 0"]


def test_a_note_on_an_axis_of_a_mesh_stands_under_its_panel():
    mesh = rl.device_mesh({"data": 2, "tensor": 2}, {"data\ngradients": 4000, "tensor": 8})
    assert [caption for _, _, caption in mesh.panels] == ["rank 0 sends 4 kB:\ngradients", "rank 0 sends 8 B"]


@pytest.mark.parametrize(("rounds", "verb"), [(2, "does not bring"), (32, "brings")])
def test_the_title_of_gossip_follows_the_run(rounds, verb):
    html = rl.gossip.run(inputs=[8.0, 0, 0, 0, 0, 0, 0, 0], rounds=rounds).show()._repr_html_()
    assert f"Gossip {verb} every rank close to the mean, 1, by round {rounds}" in html


@pytest.mark.parametrize("after", [0, 1, 3, 9])
def test_a_line_divides_hidden_from_exposed_communication(after):
    def step(comm):
        with comm.region("backward"):
            comm.sleep(2)
            request = comm.iallreduce(np.ones(2))  # two rounds of 2 s
            comm.sleep(after)
        request.wait()

    figure = rl.timeline(rl.launch(step, 2, wire="virtual", network=rl.Network(2, 0)), rank=0)
    sides = {note["xanchor"]: (note["text"].strip(), note["x"]) for note in figure.layout["annotations"][2:]}
    marked = {"right": ("← hidden behind backward", 2 + after), "left": ("exposed →", 2 + after)}
    assert sides == (marked if 0 < after < 4 else {})
