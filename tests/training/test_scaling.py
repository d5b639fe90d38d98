"""Scaling: the closed forms, the sweeps that run, and the published rates."""

from fractions import Fraction as F

import pytest
from plotly.graph_objects import Figure

import ringlab as rl
from ringlab.training import scaling
from ringlab.training.buckets import exposed, ring_seconds
from ringlab.training.scaling import (
    CHIPS,
    PLAYBOOK,
    Chip,
    bubble,
    efficiencies,
    fit,
    last_that_fits,
    ratio,
    sweep,
    threshold,
)
from ringlab.verdicts import BadInput
from ringlab.views.figures.worth import worth

GIGABYTE = {"nbytes": 10**9, "network": rl.Network(0, F(1, 50 * 10**9))}


# -- tokens ----------------------------------------------------------------------------------------------------


def test_2550_tokens_per_device_hide_the_all_reduce_on_a_tpu_v5p():
    assert threshold("TPU v5p") == 2550
    assert round(threshold("H100")) == 19780
    assert round(0.4 * threshold("H100")) == 7912  # at 40 % of the peak
    assert threshold("TPU v5p", itemsize=4) == 2 * 2550  # gradients in 32 bits


def test_at_the_threshold_the_all_reduce_takes_as_long_as_backward():
    for ranks in (2, 3, 8, 1000):
        tokens = threshold("H100", ranks)
        assert ratio(tokens, "H100", ranks) == pytest.approx(3 / 2)  # backward is two thirds of the arithmetic


@pytest.mark.parametrize("parameters", [10**6, 7 * 10**9, 10**12])
def test_the_number_of_parameters_cancels(parameters):
    chip, ranks, tokens, itemsize = CHIPS["TPU v5p"], 16, 4096, 2
    arithmetic = 6 * parameters * tokens / chip.flops
    communication = ring_seconds(itemsize * parameters, ranks, 0, 1 / chip.bandwidth)
    assert ratio(tokens, "TPU v5p", ranks) == pytest.approx(arithmetic / communication)


def test_more_devices_do_not_improve_the_ratio_at_the_same_tokens_each():
    ratios = [ratio(4096, "H100", ranks) for ranks in (2, 4, 8, 64, 10**6)]
    assert ratios == sorted(ratios, reverse=True)
    assert ratios[0] / ratios[-1] == pytest.approx(2, rel=1e-5)
    fast = Chip(CHIPS["H100"].flops, 2 * CHIPS["H100"].bandwidth, "twice the links")
    assert ratio(4096, fast, 8) == pytest.approx(2 * ratio(4096, "H100", 8))  # bandwidth is in the numerator


# -- sweeps ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("wire", ["virtual", "model"])
def test_weak_scaling_keeps_its_ratio_bounded(wire):
    weak = sweep("weak", (2, 4, 8, 64), compute=F(1, 10), wire=wire, **GIGABYTE)
    assert [row.ratio for row in weak] == [F(1, 5), F(3, 10), F(7, 20), F(63, 160)]
    assert [row.allreduce for row in weak] == [F(1, 50) * F(2 * (p - 1), p) for p in (2, 4, 8, 64)]


@pytest.mark.parametrize("wire", ["virtual", "model"])
def test_strong_scaling_loses_in_proportion_to_the_ranks(wire):
    strong = sweep("strong", (2, 4, 8, 64), compute=F(8, 10), wire=wire, **GIGABYTE)
    assert [row.ratio for row in strong] == [F(1, 20), F(3, 20), F(7, 20), F(63, 20)]


def test_the_far_ends_of_both():
    ends = [
        sweep(kind, (512,), compute=c, wire="model", **GIGABYTE)[0]
        for kind, c in (("weak", F(1, 10)), ("strong", F(8, 10)))
    ]
    assert [round(float(row.ratio), 3) for row in ends] == [0.399, 25.55]


def test_throughput_and_efficiency_are_those_of_the_step():
    for row in sweep("weak", (1, 2, 8), compute=F(1, 10), **GIGABYTE):
        assert row.step == row.compute + row.allreduce
        assert row.efficiency == F(1, 10) / row.step
        assert row.throughput == row.ranks * row.efficiency
    for row in sweep("strong", (1, 2, 8), compute=F(8, 10), **GIGABYTE):
        assert row.compute == F(8, 10) / row.ranks
        assert row.throughput == F(8, 10) / row.step


def test_strong_scaling_ends_at_the_time_of_the_all_reduce():
    last = sweep("strong", (100_000,), compute=F(8, 10), wire="model", **GIGABYTE)[0]
    assert last.step == pytest.approx(F(1, 25), rel=1e-3)  # 2 S / B
    assert last.throughput < 20


def test_buckets_hide_it_until_it_no_longer_fits_under_backward():
    network = rl.Network(1e-6, 1 / 50e9)
    fits = last_that_fits(0.8, 1e9, network)
    assert fits == 14
    for p, hidden in ((fits, True), (fits + 1, False)):
        assert (ring_seconds(1e9, p, 1e-6, 1 / 50e9) <= 2 / 3 * 0.8 / p) is hidden
    rows = sweep("strong", (8, 14, 32), compute=0.8, nbytes=1e9, network=network, buckets=10, wire="model")
    for row in rows:
        assert row.exposed == pytest.approx(exposed(10, 1e9, row.compute * 2 / 3, row.ranks, 1e-6, 1 / 50e9))
        assert row.step == pytest.approx(row.compute + row.exposed)
    assert rows[0].efficiency > 0.95 > rows[2].efficiency
    assert last_that_fits(1e-3, 1e9, network) == 1


def test_strong_scaling_is_amdahls_law():
    """2 S/B of 800 ms, a twentieth, is not shared out; where messages cost nothing to start the two are one formula."""
    for row in sweep("strong", (1, 2, 3, 8, 64), compute=F(8, 10), **GIGABYTE):
        assert row.throughput == scaling.amdahl(F(1, 20), row.ranks)
    assert scaling.amdahl(1, 100) == 1
    with pytest.raises(BadInput, match="share="):
        scaling.amdahl(1.5, 4)


@pytest.mark.parametrize("buckets", [None, 1, 40])
def test_a_sweep_with_buckets_says_on_the_virtual_wire_what_the_model_says(buckets):
    network = rl.Network(F(1, 10**6), F(1, 50 * 10**9))
    options = {"compute": F(1, 10), "nbytes": 10**9, "network": network, "buckets": buckets}
    ran, foretold = (sweep("weak", (1, 2, 8, 9), wire=wire, **options) for wire in ("virtual", "model"))
    assert [tuple(row) for row in ran] == [tuple(row) for row in foretold]


@pytest.mark.parametrize("name", ["ring", "switch", "nvls", "star"])
def test_a_sweep_takes_as_long_as_a_comparison(name):
    network = rl.Network(0, F(1, 10**9))
    (row,) = sweep("weak", (8,), compute=1, nbytes=10**9, network=network, algorithm=name)
    ranks = 8 + (name in ("switch", "nvls"))  # a sweep counts the devices that compute
    assert row.allreduce == rl.compare([name], 10**9, network, ranks)[name].seconds


def test_overlap_hides_nothing_of_a_star():
    kept = {
        (name, buckets): float(
            sweep("weak", (64,), compute=F(1, 10), algorithm=name, buckets=buckets, **GIGABYTE)[0].efficiency
        )
        for name in ("ring", "star")
        for buckets in (None, 40)
    }
    assert {key: round(100 * share, 1) for key, share in kept.items()} == {
        ("ring", None): 71.7,
        ("ring", 40): 99.0,
        ("star", None): 3.8,
        ("star", 40): 3.9,
    }


def test_processes_over_emulated_links_are_never_faster_than_the_links():
    network = rl.Network(1e-3, 1e-11)
    rows = sweep("weak", (1, 2, 4), compute=0.02, nbytes=1e9, network=network, wire="pipe")
    for row in rows:
        assert row.compute >= 0.02
        # a rank that wakes late finds messages waiting, so only the whole step has a lower bound
        assert row.compute + row.allreduce >= (0.02 + ring_seconds(1e9, row.ranks, 1e-3, 1e-11)) * 0.999
    assert rows[0].efficiency == 1
    assert repr(rows).startswith("weak scaling, throttled links: 4 ranks give ")


def test_a_sweep_shows_itself():
    weak = sweep("weak", (1, 2), compute=F(1, 10), **GIGABYTE)
    assert repr(weak) == "weak scaling, virtual wire: 2 ranks give 1.67 times the throughput, 83.3 % each"
    assert weak.table().split("\n")[2].split() == ["2", "100.00", "20.00", "120.00", "1.67x", "83.3", "%"]
    drawn = weak.figure(sweep("strong", (1, 2), compute=F(1, 10), **GIGABYTE))
    figure = Figure({"data": drawn.data, "layout": drawn.layout})
    assert [trace.name for trace in figure.data] == ["weak scaling", "strong scaling"]
    assert list(figure.data[0].text) == ["1", "2"]
    assert (list(figure.data[0].x), list(figure.data[0].y)) == ([1, 1.6667], [100, 83.33])
    assert repr(drawn).split("\n")[0] == repr(weak)
    assert repr(weak.figure()) == repr(weak)


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        ({"kind": "strange"}, "kind='strange'"),
        ({"wire": "shm"}, "wire='shm'"),
        ({"compute": 0}, "above 0"),
        ({"nbytes": -1}, "above 0"),
        ({"network": rl.Network(1, 1, slow={0: 2})}, "all alike"),
        ({"network": None}, "network=None is not a Network"),
        ({"wire": "pipe", "buckets": 4}, "after backward"),
        ({"wire": "model", "algorithm": "star"}, "knows the ring only"),
        ({"algorithm": "rong"}, "algorithm='rong'"),
    ],
)
def test_sweeps_that_cannot_be_are_refused(arguments, says):
    with pytest.raises(BadInput, match=says):
        sweep(**{"compute": 1, **GIGABYTE, **arguments})


def test_formulas_of_one_link_take_no_network_whose_links_differ():
    network = rl.Network(1e-6, 1e-10, groups=(8, 1e-3, 1e-8))
    with pytest.raises(BadInput, match=r"network= has links that are not all alike\ngive alpha and beta only"):
        last_that_fits(1, 1e8, network)


@pytest.mark.parametrize(
    ("chip", "says"),
    [
        (Chip(0, 1e11, ""), "chip.flops=0 is out of range"),
        (Chip(1e14, "fast", ""), "chip.bandwidth='fast' is not a valid number"),
        (Chip(1e14, 1e11, "", memory="80 GB"), "chip.memory='80 GB' is not a valid number"),
        ("Z80", "chip='Z80' is not known\nuse one of TPU v5p, H100, "),
    ],
)
def test_chips_that_cannot_be_are_refused(chip, says):
    for call in (lambda: threshold(chip), lambda: ratio(1000, chip, 8), lambda: rl.plan(8, chip=chip)):
        with pytest.raises(BadInput, match=says):
            call()


@pytest.mark.parametrize("ranks", [1, 0, True, 2.5])
def test_ratios_need_at_least_two_devices(ranks):
    with pytest.raises(BadInput, match="nothing to reduce"):
        ratio(1000, "H100", ranks)
    with pytest.raises(BadInput, match="chip='Z80' is not known"):
        threshold("Z80")


# -- what was published ----------------------------------------------------------------------------------------


def test_32_times_the_devices_gave_12_5_times_the_throughput():
    found = efficiencies()
    assert [f"{100 * each:.1f}" for _, each in found.values()] == ["100.0", "93.7", "88.1", "77.5", "65.9", "39.1"]
    assert max(found) // min(found) == 32
    assert round(found[256][0], 1) == 12.5
    throughputs = [times for times, _ in found.values()]
    assert throughputs == sorted(throughputs), "it still rises at every step"


def test_the_published_rates_are_drawn_and_told():
    figure = scaling.published()
    lines = repr(figure).split("\n")
    assert lines[5] == "256 GPUs, language model: each 39.1 %, together worth 100"
    assert lines[-1] == "512 GPUs, VGG-16: each 68.0 %, together worth 348"
    drawn = Figure({"data": figure.data, "layout": figure.layout})
    assert list(drawn.data[0].text) == ["8", "16", "32", "64", "128", "256"]
    assert list(drawn.data[0].x) == sorted(drawn.data[0].x), "further right"
    assert list(drawn.data[0].y) == sorted(drawn.data[0].y, reverse=True), "and further down"
    assert [(one.name, one.x[0], one.y[0]) for one in drawn.data[1:]] == [
        ("Inception V3 and ResNet-101, 512 GPUs", 460.8, 90),
        ("VGG-16, 512 GPUs", 348.16, 68),
    ]


def test_the_numbers_of_a_curve_that_turns_back_stand_outside_of_it():
    figure = worth([("one", [(1, 1), (4, 0.9), (16, 0.5), (64, 0.1), (256, 0.01)])], "")
    assert figure.data[0]["textposition"] == ["top right"] * 3 + ["bottom right"] * 2


def test_bandwidth_alone_cannot_explain_the_loss_and_a_term_per_device_does():
    slope, error = fit()
    assert slope == pytest.approx(0.0055, abs=1e-4)
    assert error < 0.1
    lost = 1 / efficiencies()[256][1] - 1
    assert lost == pytest.approx(1.557, abs=1e-3)
    # an all-reduce bound by bandwidth grows by this factor from 8 devices to 256, and cannot take more than a step at 8
    growth_of_bandwidth = (255 / 256) / (7 / 8)
    assert growth_of_bandwidth - 1 < 0.14 < lost
    exact = {p: 1000 / (1 + 0.01 * (p - 8)) for p in (8, 16, 64, 256)}
    assert fit(exact) == (pytest.approx(0.01), pytest.approx(0, abs=1e-12))


def test_a_pipeline_idles_less_with_more_pieces():
    assert bubble(4, 4) == F(3, 7)
    assert bubble(1, 4) == 0
    assert [round(float(bubble(4, m)), 2) for m in (1, 4, 16, 64)] == [0.75, 0.43, 0.16, 0.04]


def test_every_number_has_its_source():
    assert set(PLAYBOOK) == {8, 16, 32, 64, 128, 256}
    assert all(chip.source for chip in CHIPS.values())
    assert scaling.HOROVOD == {"Inception V3": 0.90, "ResNet-101": 0.90, "VGG-16": 0.68}
