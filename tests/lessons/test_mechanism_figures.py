"""The figures that show a lesson's mechanism draw the right values, as saved and after a student's edits."""

import ast
import re
from unittest import mock

import nbformat
import numpy as np
import pytest
from lesson_definitions import NOTEBOOKS

import ringlab as rl

PLOTLY = "application/vnd.plotly.v1+json"
IMAGES, LABELS = rl.training.digits()
CELLS = {  # the ids of the cells that a figure needs, ending with its own
    "01": ["l01-02", "l01-gradients", "l01-gradients-figure"],
    "11b": ["l11b-02", "l11b-03", "l11b-storage-figure"],
    "12": ["l12-trainer", "l12-02", "l12-06", "l12-09", "l12-delay", "l12-delay-figure"],
    "12b": ["l12b-42", "l12b-50", "l12b-factors", "l12b-factors-figure"],
    "13b": ["l13b-42", "l13b-55", "f550f5b9", "ddc7629b", "l13b-57", "l13b-attempts-figure"],
    "14b": ["l14b-04", "l14b-10", "l14b-paths-figure"],
    "15": ["n02", "n17", "n19", "ring-tree-figure"],
}


def cells_of(lesson):
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    return {cell.id: cell for cell in nbformat.read(path, 4).cells}


def run_cells(lesson, ids, edits, **variables):
    """Run these cells with the edits. Return the last value, and the outputs that were displayed."""
    cells = cells_of(lesson)
    source = "\n".join(cells[name].source for name in ids)
    for old, new in edits.items():
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    tree = ast.parse(source)
    last = ast.Expression(tree.body.pop().value)
    variables["__name__"] = "__main__"
    with (
        mock.patch("ringlab.views.figures.still_image.in_jupyter", return_value=True),
        mock.patch("IPython.display.display") as display,
    ):
        exec(compile(tree, lesson, "exec"), variables)
        value = eval(compile(last, lesson, "eval"), variables)
    return value, [call.args[0] for call in display.call_args_list]


def figure(lesson, edits, **variables):
    """Return the traces and the text of the figure: the saved one, or a new one if there are edits."""
    if edits:
        value, displayed = run_cells(lesson, CELLS[lesson], edits, **variables)
        output = displayed[0] if value is None else value._repr_mimebundle_()
    else:
        output = cells_of(lesson)[CELLS[lesson][-1]].outputs[0].data
    return output[PLOTLY]["data"], output["text/plain"]


def edited(edits, *expected):
    return pytest.param(edits, *expected, marks=pytest.mark.slow, id=", ".join(edits.values()))


def heat_maps(traces):
    return [trace for trace in traces if trace["type"] == "heatmap"]


def labels(traces):
    return [(trace["text"][0], trace["x"][0], trace["y"][0]) for trace in traces if trace.get("mode") == "text"]


@pytest.mark.parametrize("lesson", CELLS)
def test_a_figure_has_a_still_picture_and_a_text_alternative(lesson):
    chart, alternative = cells_of(lesson)[CELLS[lesson][-1]].outputs
    assert chart.data["text/html"].startswith("<img alt=")
    assert "The same as text" in alternative.data["text/html"]
    assert chart.data[PLOTLY]["layout"]["height"] <= 440  # what a page of 600 pixels leaves in JupyterLab


@pytest.mark.parametrize(
    ("edits", "counts", "digit"),
    [
        ({}, [32] * 4, 0),
        edited({"(batch, 4)": "(batch, 8)", "np.arange(128), 0": "np.arange(64), 7"}, [8] * 8, 7),
        edited({"(batch, 4)": "(batch, 3)"}, [43, 43, 42], 0),
        edited({"(batch, 4)": "(batch, [100])"}, [100, 28], 0),
    ],
)
def test_01_the_gradients_and_their_mean(edits, counts, digit):
    traces, text = figure("01", edits)
    n = sum(counts)
    per_sample = IMAGES[:n] * (0.1 - (LABELS[:n, None] == digit))  # at w = 0, every probability is 0.1
    local = [part.mean(axis=0) for part in np.split(per_sample, np.cumsum(counts)[:-1])]
    expected = [*local, np.mean(local, axis=0), per_sample.mean(axis=0)]
    maps = heat_maps(traces)
    np.testing.assert_allclose([np.ravel(one["z"]) for one in maps], expected, atol=6e-5)
    limit = np.abs(local).max()
    np.testing.assert_allclose([(one["zmin"], one["zmax"]) for one in maps], [(-limit, limit)] * len(maps))
    equal_shards = len(set(counts)) == 1
    assert ("equals" in text) == ("=" in [name for name, _, _ in labels(traces)]) == equal_shards


@pytest.mark.parametrize(("edits", "p"), [({}, 4), edited({"ranks=4": "ranks=3"}, 3)])
def test_11b_each_rank_stores_the_shard_that_the_ring_leaves_it(edits, p):
    traces, text = figure("11b", edits)
    owned = rl.launch(lambda comm: comm.own(np.arange(p))[0], p, wire="virtual").outputs
    bars = [trace for trace in traces if trace["type"] == "bar"]
    wholes, parts = bars[::2], bars[1::2]
    lengths = np.reshape([part["x"] for part in parts], (4, 3, p))  # by stage, kind of state and rank
    expected = [[2, 2, 12], [2, 2, 12 / p], [2, 2 / p, 12 / p], [2 / p, 2 / p, 12 / p]]
    np.testing.assert_allclose(lengths, np.dstack([expected] * p))
    for whole, part in zip(wholes, parts, strict=True):
        places = np.subtract(part["base"], whole["base"]) / part["x"]
        assert places == pytest.approx([0] * p if part["x"] == whole["x"] else list(owned))
    totals = [16, 4 + 12 / p, 2 + 14 / p, 16 / p]
    assert re.findall(r"stores (\S+) bytes", text) == [f"{total:.3g}" for total in totals]
    written = labels(traces)
    rows = [y for name, _, y in written if name.startswith(("DDP", "ZeRO"))]
    beside = {y: name for name, _, y in written if re.fullmatch(r"[\d.]+ bytes", name)}
    assert [beside[y] for y in rows] == [f"{total:.3g} bytes" for total in totals]


@pytest.mark.parametrize(
    ("edits", "gradient", "steps"),
    [({}, [5, 2, 1], 20), edited({"[5.0, 2.0, 1.0]), 20": "[-2.0, 9.0, 4.0]), 30"}, [-2, 9, 4], 30)],
)
def test_12_the_gap_between_the_totals_is_the_residual(edits, gradient, steps):
    traces, _ = figure("12", edits)
    small = gradient.index(min(gradient, key=abs))
    waited, residuals = [0, 0, 0], [0]
    for _ in range(steps):  # a residual is its element times the steps since it was last sent
        waited = [count + 1 for count in waited]
        waited[max(range(3), key=lambda i: (abs(gradient[i]) * waited[i], i))] = 0
        residuals.append(gradient[small] * waited[small])
    totals = {trace["name"]: list(dict(zip(trace["x"], trace["y"])).values()) for trace in traces if "name" in trace}
    assert totals["computed"] == [gradient[small] * step for step in range(steps + 1)]
    assert np.subtract(totals["computed"], totals["sent with feedback"]).tolist() == residuals
    assert residuals.count(0) > 2 and not any(totals["sent without feedback"])
    (arrow,) = (trace for trace in traces if "text" in trace)
    assert np.ptp(arrow["y"]) == abs(residuals[round(arrow["x"][0])]) == max(map(abs, residuals))


@pytest.mark.parametrize(
    ("edits", "k", "seed", "steps", "carries_most"),
    [
        ({}, 3, 0, 4, True),
        edited({"power_steps = 4": "power_steps = 1"}, 3, 0, 1, True),
        edited({"columns=3, seed=0": "columns=2, seed=1", "= 4, 100": "= 2, 100"}, 2, 1, 4, True),
        edited({"columns=3": "columns=1"}, 1, 0, 4, False),  # the error is too large
        edited({"columns=3": "columns=8"}, 8, 0, 4, False),  # the factors are larger than the matrix
    ],
)
def test_12b_the_factors_span_what_power_iteration_finds(edits, k, seed, steps, carries_most):
    traces, text = figure("12b", edits)
    model = rl.training.model
    M = model.gradients(model.start((64, 32, 10), seed), IMAGES[:128], LABELS[:128])[2]
    start = np.random.default_rng(seed).normal(size=(10, k))
    basis = np.linalg.svd(np.linalg.matrix_power(M @ M.T, steps - 1) @ M @ start)[0][:, :k]
    product = basis @ basis.T @ M
    gradient, U, Vt, *large = (np.array(one["z"]) / one["zmax"] for one in heat_maps(traces))
    np.testing.assert_allclose([gradient, *large], np.array([M, product, M - product]) / abs(M).max(), atol=0.026)
    assert (U.shape, Vt.shape) == ((32, k), (k, 10))
    assert np.corrcoef((U @ Vt).ravel(), product.ravel())[0, 1] > 0.98  # each factor has its own scale
    error = np.linalg.norm(M - product) / np.linalg.norm(M)
    assert re.search(rf"Each step\D+{42 * k}\D+320\D+{steps}\D+{error:.0%}", text)
    assert ("most of the gradient" in text) == carries_most


# A word for each column, with a letter for each process: done, wasted, retry, x for its death, or no part.
FLAT, GROUPS, LEADER = "wwwwxw rrrr.r", "dddwxw ...r.r d..d.. dddd.d", "dddddd w..x.. r...r. ddd.dd"


@pytest.mark.parametrize(
    ("edits", "last"),
    [
        ({}, LEADER),
        edited({"{3: 2}": "{0: 1, 5: 1}"}, "xwwwwx .rrrr. .d.d.. .dddd."),
        edited({"{3: 2}": "{0: 2, 1: 2}"}, "dddddd x..w.. .x.w.. ..rr.. ..dddd"),
        edited({"{3: 2}": "{}"}, "dddddd d..d.. dddddd"),
    ],
)
def test_13b_only_a_ring_that_loses_a_process_retries(edits, last):
    traces, _ = figure("13b", edits)
    letters, columns = {"done": "d", "wasted": "w", "retry": "r", "dies": "x"}, {}
    for text, x, process in labels(traces):
        if text in letters:
            columns.setdefault(x, ["."] * 6)[process] = letters[text]
    drawn = " ".join("".join(columns[x]) for x in sorted(columns))
    assert drawn == f"{FLAT} {GROUPS} {last}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "holders"),
    [("return {m: 0 * inputs[m] for m in job.alive(group)}", [0, 1, 2, 3, 5]), ("job.dead.update(group)", [0, 1, 2])],
)
def test_13b_the_output_shows_which_survivors_have_the_total(answer, holders, capsys):
    figure("13b", {"    return {}  #": f"        {answer}\n    return {{}}  #"})
    assert f"{holders} hold 111\n" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("edits", "a", "minima", "eta"),
    [
        ({}, [1, 4], [0, 1], 0.1),
        edited({"[1.0, 4.0], [0.0, 1.0], 0.1": "[3, 1, 2], [-5, 2, 9], 0.05"}, [3, 1, 2], [-5, 2, 9], 0.05),
        edited({"[1.0, 4.0]": "[2.0, 2.0]"}, [2, 2], [0, 1], 0.1),
    ],
)
def test_14b_the_paths_follow_the_closed_form(edits, a, minima, eta):
    traces, text = figure("14b", edits, K=20)
    a, minima = np.array(a), np.array(minima)
    servers = (trace["y"] for trace in traces if trace["mode"] == "markers")
    paths = (trace["y"] for trace in traces if trace["mode"] == "lines" and "dash" not in trace["line"])
    best = a @ minima / a.sum()
    for k, server in zip((1, 20), servers, strict=True):
        covered = 1 - (1 - eta * a) ** k
        limit = covered @ minima / covered.sum()
        assert server == pytest.approx(limit + (best - limit) * (1 - covered.mean()) ** np.arange(5))
        for w in server[:-1]:
            for curvature, minimum in zip(a, minima):
                assert next(paths) == pytest.approx(minimum + (w - minimum) * (1 - eta * curvature) ** np.arange(k + 1))
        assert f"K = {k}: the server ends at {server[-1]:.2f}" in text
    assert ("bias" in text) == (np.ptp(a) > 0)


@pytest.mark.parametrize(
    ("edits", "jobs", "bandwidth"),
    [
        ({}, (8, 128), 400e9),
        edited({"(8, 128)": "(2, 16, 64)"}, (2, 16, 64), 400e9),
        edited({"_sizes, hosts)": "_sizes, hosts, C=1)"}, (8, 128), 50e9),
        edited({"_sizes, hosts)": "_sizes, hosts, nic_bandwidth=1e9)", "(8, 128)": "(4, 1024)"}, (4, 1024), 8e9),
    ],
)
def test_15_the_crossovers_are_where_the_two_times_are_equal(edits, jobs, bandwidth):
    traces, _ = figure("15", edits)
    lines = [trace for trace in traces if trace["mode"] == "lines"]
    for hosts, ring, tree, crossover in zip(jobs, lines[::3], lines[1::3], lines[2::3], strict=True):
        p, transfer = 8 * hosts, 2 * np.array(ring["x"]) / bandwidth
        ring_latency = 8.4e-6 * hosts + 10e-6 * (hosts - 1)
        tree_latency = 8.4e-6 + 10e-6 * np.log2(hosts)
        assert ring["y"] == pytest.approx(ring_latency + transfer - transfer / p)
        assert tree["y"] == pytest.approx(tree_latency + 1.25 * transfer)
        equal_at = (ring_latency - tree_latency) / (0.25 + 1 / p)  # the transfer time
        assert crossover["x"] == pytest.approx([equal_at * bandwidth / 2] * 2, rel=0.01)


@pytest.mark.parametrize("edits", [{}, edited({"(8, 128)": "(8, 1024)", "1e12, 91": "1e14, 91"})])
def test_15_each_side_of_a_crossover_names_the_lower_curve(edits):
    traces, _ = figure("15", edits)
    for axis in ("x", "x2"):
        panel = [trace for trace in traces if trace["xaxis"] == axis]
        ring, tree, _ = (trace for trace in panel if trace["mode"] == "lines")
        saved = 1 - np.divide(ring["y"], tree["y"])
        claims = {name.split()[0]: (name, x) for name, x, _ in labels(panel) if re.match("(ring|tree) ", name)}
        assert np.interp(claims["tree"][1], ring["x"], saved) < 0 < np.interp(claims["ring"][1], ring["x"], saved)


def test_15_a_single_host_has_no_crossover():
    traces, text = figure("15", {"(8, 128)": "(1,)"})
    assert [trace["mode"] for trace in traces].count("lines") == 2 and "faster above" not in text


@pytest.mark.parametrize(("hosts", "per_host"), [(2, 3), (3, 2), (2, 4)])
def test_15_the_player_crosses_the_network_only_in_its_middle_rounds(hosts, per_host):
    player, _ = run_cells("15", ["n02", "hierarchy-player"], {"= 2, 3": f"= {hosts}, {per_host}"})
    trace, p = player.trace, hosts * per_host
    sends = [event for event in trace.events if event.kind == "send"]
    for rank in range(p):
        crosses = [event.peer // per_host != rank // per_host for event in sends if event.rank == rank]
        assert crosses == [False] * (per_host - 1) + [True] * 2 * (hosts - 1) + [False] * (per_host - 1)
        host = rank // per_host
        hosts_sum = sum(10**r for r in range(host * per_host, (host + 1) * per_host))
        assert np.count_nonzero(trace.buffers(round=per_host - 2)[rank] == hosts_sum) == hosts  # one shard
    assert (np.array(trace.buffers(round=trace.rounds - 1)) == int("1" * p)).all()
