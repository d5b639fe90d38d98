"""The numbers in the Plotly figures of steps, cost and drift equal those of a calculation in NumPy."""

import math
import re
from collections import Counter

import ml_dtypes
import numpy as np
import plotly.graph_objects as go
import plotly.io as pio
import pytest

import ringlab as rl

ALPHA, BETA = 20e-6, 1 / 12.5e9
NETWORK = rl.Network(ALPHA, BETA)
FORMULAS = {
    "ring": lambda p, size: 2 * (p - 1) * (ALPHA + BETA * size / p),
    "tree": lambda p, size: 2 * np.ceil(np.log2(p)) * (ALPHA + BETA * size),
    "star": lambda p, size: 2 * (p - 1) * (ALPHA + BETA * size),
    "latency term": lambda p, size: 2 * (p - 1) * ALPHA,
    "bandwidth term": lambda p, size: 2 * (p - 1) * BETA * size / p,
}
FORMULAS["total"] = FORMULAS["ring"]
DTYPES = {"fp16": np.float16, "bf16": ml_dtypes.bfloat16, "fp32": np.float32}


def steps(algorithm="ring", *inputs, **options):
    return rl.show(rl.run(algorithm, *inputs, wire="virtual", **options)).to_plotly()


def arrows(frame):
    """(chunk, sender, receiver) of each arrow."""
    drawn = frame.data[1]
    return Counter(zip(map(round, drawn.x[::3]), drawn.y[::3], drawn.y[1::3]))


def outlined(frame):
    """(rank, chunk) of each box."""
    corners = re.findall(r"M([-\d.]+),([-\d.]+)H", frame.layout.shapes[0].path)
    return {(round(float(y)), round(float(x))) for x, y in corners}


def test_a_chunk_that_counts_an_input_twice_is_not_outlined():
    def twice(chunks, rank, send, recv):
        for _ in range(2):
            send(chunks[0], 1 - rank)
            chunks[0] = chunks[0] + recv(1 - rank)
        return chunks

    assert [outlined(frame) for frame in steps(twice, ranks=2).frames] == [set(), {(0, 0), (1, 0)}, set()]


def test_the_steps_have_no_font_size_of_their_own_and_grow_with_the_ranks():
    figures = [steps(ranks=p) for p in (2, 4, 8, 16)]
    heights = [figure.layout.height for figure in figures]
    assert heights == sorted(set(heights))
    layout = figures[1].layout.to_plotly_json()
    del layout["template"]["layout"]["font"]
    assert "'size'" not in repr(layout) and figures[1].data[0].textfont.size is None


@pytest.mark.parametrize("p", [1, 2, 5, 13])
def test_the_frames_of_a_ring_are_those_of_a_ring_in_numpy(p):
    inputs = np.random.default_rng(p).integers(1, 99, (p, 2 * p))
    figure = steps("ring", inputs)
    assert len(figure.frames) == 2 * p - 1 and not arrows(figure.frames[0])
    state = np.stack([inputs[:, ::2], np.ones((p, p), int)], axis=2)  # the first element, and the inputs held
    for k, frame in enumerate(figure.frames[1:]):
        moves = [((rank - k) % p, rank, (rank + 1) % p) for rank in range(p)]
        for chunk, sender, receiver in moves:
            state[receiver, chunk] = state[sender, chunk] + state[receiver, chunk] * (k < p - 1)
        assert arrows(frame) == Counter(moves)
        assert np.array_equal(np.array(frame.data[0].text, int), state[..., 0])
        assert np.array_equal(frame.data[0].z, state[..., 1])
        assert outlined(frame) == set(zip(*np.nonzero(state[..., 1] == p)))
        assert ("reduce-scatter" if k < p - 1 else "all-gather") in frame.name


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_every_algorithm_shows_all_its_messages_and_ends_with_the_sum(name, tmp_path):
    run = rl.run(name, ranks=4, size=16, wire="virtual")
    figure = rl.show(run).to_plotly()
    chunk_bytes = run.outputs[0].nbytes / run.trace.nchunks
    assert sum(arrows(frame).total() for frame in figure.frames) * chunk_bytes == sum(run.sent)
    assert set(np.ravel(figure.frames[-1].data[0].text)) == {"1111"}
    run.trace.save(tmp_path / "run.json")
    assert rl.show(rl.load(tmp_path / "run.json")).to_plotly() == figure


def test_unknown_values_stay_blank_and_their_messages_go_beside_the_grid():
    result = rl.launch(lambda comm: comm.send(1, 1) if comm.rank == 0 else comm.recv(0), 2, "virtual")
    last = rl.show(result).to_plotly().frames[-1]
    assert set(np.ravel(last.data[0].z)) == {None} and set(np.ravel(last.data[0].text)) == {""}
    assert arrows(last) == {(2, 0, 1): 1}
    assert list(steps(size=2).frames[-1].data[0].text[0]).count("") == 2  # two chunks are empty


def test_values_are_drawn_even_if_their_inputs_are_not_traced():
    def flags(chunks, rank, send, recv):
        send(bool(chunks[0][0] > 5), 1 - rank)
        recv(1 - rank)
        return chunks

    grid = steps(flags, ranks=2).data[0]
    assert np.array_equal(grid.text, [["1", "1"], ["10", "10"]])
    assert None not in np.ravel(grid.z) and not grid.showscale


def test_the_options_of_the_player_are_kept_and_a_title_stays_text():
    run = rl.run("ring", wire="virtual")
    figure = rl.show(run, round=1, follow=2, title="<b> $1$").to_plotly()
    assert np.ravel(figure.data[0].text).tolist() == ["1101", "10", "100", "1100"]
    assert arrows(figure) == {(2, 3, 0): 1} and figure.layout.sliders[0].active == 2
    assert not {"<", "$"} & set(figure.layout.title.text)
    with pytest.raises(rl.BadInput, match="beside="):
        rl.show(run, beside=run).to_plotly()


@pytest.mark.parametrize("ranks", [43, 256])
def test_a_large_run_is_refused(ranks):
    with pytest.raises(rl.BadInput, match=f"{ranks} ranks"):
        steps(ranks=ranks)


@pytest.mark.parametrize("against", ["ranks", "bytes"])
@pytest.mark.parametrize("view", [None, "curves", "compare"])
def test_cost_curves_equal_their_formulas(view, against):
    chart = rl.curves(NETWORK, against, [6, 12], [1e3, 25e6, 1e9], view=view)
    names = ["ring", "tree", "star"] if view == "compare" else ["latency term", "bandwidth term", "total"]
    for figure, tolerance in ((chart.to_plotly(), 1e-9), (go.Figure(chart.data, chart.layout), 1e-3)):
        curves = [trace for trace in figure.data if trace.visible is not False][:3]
        assert [trace.name for trace in curves] == names
        for trace in curves:
            at = (np.array(trace.x), 25e6) if against == "ranks" else (12, np.array(trace.x))
            np.testing.assert_allclose(trace.y, FORMULAS[trace.name](*at), rtol=tolerance)


def test_the_bars_of_the_rounds_are_the_two_terms():
    ranks = np.array([2, 5, 9])
    transfer, latency = rl.curves(NETWORK, ranks=ranks, nbytes=1e6, view="rounds").to_plotly().data
    np.testing.assert_allclose(transfer.x, FORMULAS["bandwidth term"](ranks, 1e6))
    np.testing.assert_allclose(latency.x, FORMULAS["latency term"](ranks, 1e6))


def test_measured_points_are_kept():
    measured = rl.curves(NETWORK, points=[(4, 1e6, 0.5), (8, 1e6, 0.7)]).to_plotly().data[-1]
    assert (measured.x, measured.y) == ((4, 8), (0.5, 0.7))


def in_ring_order(inputs):
    for chunk, columns in enumerate(np.array_split(inputs, len(inputs), axis=1)):
        columns[:] = np.roll(columns, -chunk, axis=0)  # chunk c starts at rank c
    return inputs


def ring_errors(data, form):
    """The error of the running sum at each rank."""
    inputs = in_ring_order(data.astype(DTYPES[form]))
    sums = [inputs[0]]
    for row in inputs[1:]:
        sums.append(sums[-1] + row)
    return np.array(sums, float) - inputs.astype(float).cumsum(axis=0)


@pytest.mark.parametrize("form", DTYPES)
def test_the_three_drift_charts_have_the_errors_of_sums_in_numpy(form):
    data = np.random.default_rng(0).random((16, 20))
    size = np.sqrt(np.mean(data.sum(axis=0) ** 2))

    def traces(view):
        return rl.show_drift(list(data), view=view, dtype=form).to_plotly().data

    walks = [(ring_errors(data, trace.name).T == trace.y).all(axis=1) for trace in traces("rounding")]
    assert np.logical_and(*walks).sum() == 1  # the same element in both formats
    sizes = np.sqrt(np.mean(in_ring_order(data.copy()).cumsum(axis=0) ** 2, axis=1))
    for trace in traces("spread"):
        paths = np.array(trace.y, float).reshape(20, 17)[:, :-1]
        np.testing.assert_allclose(paths.T, ring_errors(data, trace.name[:4]) / sizes[:, None])
    level = inputs = data.astype(DTYPES[form])
    while len(level) > 1:
        level = level[::2] + level[1::2]
    ring, tree = traces("order")
    np.testing.assert_allclose(ring.x, ring_errors(data, form)[-1] / size)
    np.testing.assert_allclose(tree.x, (level[0].astype(float) - inputs.astype(float).sum(axis=0)) / size)


def test_an_overflow_leaves_a_gap():
    fp16, fp32 = rl.show_drift([[30_000.0]] * 16, view="spread").to_plotly().data
    assert [sum(y is not None for y in trace.y) for trace in (fp16, fp32)] == [2, 16]
    assert "overflow" in fp16.name


def test_axes_follow_added_data_unless_limits_or_names_were_chosen():
    layout = rl.plot([1, 2], {"a": [1, 2]}, ylim=(0, 5), xunit="s").to_plotly().layout
    assert (layout.xaxis.range, layout.xaxis.tickvals, layout.yaxis.range) == (None, None, (0, 5))
    assert rl.plot([4, 64], {"a": [1, 2]}, xticks=[4, 64], logx=True).to_plotly().layout.xaxis.tickvals == (4, 64)
    assert rl.timeline(rl.run("ring", wire="virtual")).to_plotly().layout.yaxis.ticktext[0] == "rank 0"


@pytest.mark.parametrize("options", [{}, {"panels": ["a", "b"]}, {"vlines": {"here": 2}}])
def test_a_plot_has_nothing_that_depends_on_the_type_of_an_axis_and_names_each_series_once(options):
    series = {"a\na note": [1e-3, 1e-2], "b": [1e-7, 1e-6], "c": [1e-5, 1e-4]}
    figure = rl.plot([1, 4], series, series, logx=True, logy=True, **options).to_plotly()
    assert not figure.layout.annotations
    assert all(axis.range is None for axis in (*figure.select_xaxes(), *figure.select_yaxes()))
    figure.add_scatter(x=[1], y=[1], name="mine")
    assert figure.layout.showlegend
    assert sorted(trace.name for trace in figure.data if trace.showlegend is not False) == ["a", "b", "c", "mine"]
    assert {trace.hovertext for trace in figure.select_traces({"name": "a"})} == {"a note"}


def test_the_titles_of_a_converted_chart_follow_its_font():
    for chart in (rl.curves(), rl.plot([1, 2], {"a": [1, 2]}, xlabel="x", title="Head\nBelow")):
        layout = chart.to_plotly().layout
        titles = layout.title, layout.title.subtitle, layout.xaxis.title, layout.template.layout.title
        assert {title.font.size for title in titles} == {None}


def test_a_users_default_template_applies(monkeypatch):
    monkeypatch.setattr(pio.templates, "default", "plotly_dark")
    for figure in (steps(), rl.curves().to_plotly()):
        assert figure.layout.template == pio.templates["plotly_dark"] and figure.layout.paper_bgcolor is None


def test_a_live_player_knows_its_last_step():
    player = rl.live(rl.run("ring", ranks=4, wire="virtual"))
    assert player.steps == 6 + 2
    player.show(rl.run("ring", ranks=3, wire="virtual"))
    assert player.steps == 4 + 2


@pytest.mark.parametrize("link", [(3.4e-6, 1 / 450e9), (0, 1e-9), (7e-6, 0), (33.3, 0.17), (1.1e-12, 3e-15)])
def test_live_curves_open_on_their_network(link):
    network = rl.Network(*link)
    box = rl.curves(network, nbytes=1e6, live=True)
    for slider in box.children[0].children[:2]:  # as the page does
        stop = round((math.log10(slider.value) - slider.min) / slider.step)
        slider.value = 10 ** (slider.min + stop * slider.step)
    assert str(rl.curves(network, nbytes=1e6)) in box.children[-1].value
