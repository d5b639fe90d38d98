"""Lesson 11: does it scale? Its numbers, and its exercise with solutions and wrong answers.

(The sweeps have their own tests: test_scaling.py.)
"""

import math
from functools import partial
from itertools import pairwise

import numpy as np
import pytest
from lesson_definitions import assign, definitions

import ringlab as rl
from ringlab.training.scaling import HOROVOD, efficiencies

FREE = {"nbytes": 1e9, "network": rl.Network(alpha=0, beta=1 / 50e9), "wire": "model"}

# ---- what the lesson says --------------------------------------------------------------------------------------------


def test_32_times_the_gpus_give_12_5_times():
    assert round(efficiencies()[256][0], 1) == 12.5
    assert round(100 * efficiencies()[256][1], 1) == 39.1


def test_a_cost_per_added_gpu_describes_the_benchmark_and_the_bandwidth_term_cannot():
    lesson = assign(definitions("11"), "11", "gpus", "per_gpu", "efficiency", "slope", "fitted")
    assert lesson.efficiency == pytest.approx([each for _, each in efficiencies().values()], abs=1e-4)
    assert lesson.fitted == pytest.approx(lesson.efficiency, abs=0.08)
    few, many = rl.scaling.sweep("weak", (8, 256), compute=1e-9, **FREE)  # nothing but the bandwidth term
    assert many.step / few.step == pytest.approx(1.14, abs=0.005)
    for kind, network in (("weak", rl.Network(1e-3, 0)), ("strong", FREE["network"])):
        rows = rl.scaling.sweep(kind, (8, 16, 256), compute=0.8, **{**FREE, "network": network})
        first, second, last = (1 / row.efficiency for row in rows)
        assert (last - first) / 248 == pytest.approx((second - first) / 8)


def test_every_doubling_but_the_last_raises_the_throughput_by_70_percent():
    speedups = np.array([speedup for speedup, _ in efficiencies().values()])
    *earlier, last = np.round(100 * (speedups[1:] / speedups[:-1] - 1))
    assert (min(earlier), last) == (70, 19)


def convolution(inputs, outputs, size):
    return inputs * outputs * size**2


def vgg16():
    widths = (3, 64, 64, 128, 128, 256, 256, 256, 512, 512, 512, 512, 512, 512)
    dense = (512 * 7 * 7, 4096, 4096, 1000)
    found = sum(convolution(a, b, 3) + b for a, b in pairwise(widths))
    return found + sum(a * b + b for a, b in pairwise(dense))


def resnet101():
    """Blocks of 1x1, 3x3 and 1x1 convolutions, two numbers per channel for each normalisation."""
    found, inputs = convolution(3, 64, 7) + 2 * 64, 64
    for width, blocks in ((64, 3), (128, 4), (256, 23), (512, 3)):
        for block in range(blocks):
            outputs = 4 * width
            found += convolution(inputs, width, 1) + convolution(width, width, 3) + convolution(width, outputs, 1)
            found += 2 * (width + width + outputs)
            found += (convolution(inputs, outputs, 1) + 2 * outputs) * (block == 0)
            inputs = outputs
    return found + inputs * 1000 + 1000


def test_the_network_that_scales_worst_sends_three_times_as_much():
    assert min(HOROVOD, key=HOROVOD.get) == "VGG-16"
    assert (vgg16(), resnet101()) == (138_357_544, 44_549_160)
    assert round(vgg16() / resnet101()) == 3


def test_weak_scaling_keeps_71_or_72_percent_and_strong_scaling_never_passes_20():
    for row, kept in zip(rl.scaling.sweep("weak", (64, 6400), compute=0.1, **FREE), (72, 71), strict=True):
        assert round(100 * row.efficiency) == kept
        assert row.allreduce < 0.04
    strong = rl.scaling.sweep("strong", (512, 10**6), compute=0.8, **FREE)
    assert round(strong[0].throughput) == 19
    assert 19.99 < strong[1].throughput < 20


def test_with_slow_messages_more_than_62_devices_make_a_step_longer():
    def best(alpha):
        network = rl.Network(alpha, 1 / 50e9)
        steps = rl.scaling.sweep("strong", range(1, 2001), compute=0.8, **{**FREE, "network": network})
        return min(steps, key=lambda row: row.step).ranks

    assert best(1e-4) == 62 == round(math.sqrt(0.76 / 2e-4))


def test_a_thousand_devices_do_little_more_than_250_when_a_message_costs_1_us():
    few, alphas = (1, 4, 16, 62, 250, 1000), (1e-4, 1e-5, 1e-6, 1e-7)
    figure = rl.scaling.drag(few, alphas, compute=0.8, nbytes=1e9, beta=1 / 50e9)
    assert [line.split(": ")[1].split()[0] for line in repr(figure).split("\n")] == ["62", "250", "1000", "1000"]
    quick = figure.data[2]["x"]
    assert 1 < quick[5] / quick[4] < 1.02
    assert [trace["visible"] for trace in figure.data] == [True, False, False, False]
    (slider,) = figure.layout["sliders"]
    assert [step["label"] for step in slider["steps"]] == ["100 us", "10 us", "1 us", "100 ns"]
    low, high = figure.layout["xaxis"]["range"]
    assert all(low <= math.log10(x) <= high for trace in figure.data for x in trace["x"]), "one axis for all"


def test_the_stars_all_reduce_takes_two_and_a_half_seconds():
    job = {**FREE, "wire": "virtual", "algorithm": "star"}
    assert rl.scaling.sweep("weak", (64,), compute=0.1, **job)[0].allreduce == pytest.approx(2.52)


def test_buckets_still_hide_a_part_of_what_does_not_fit():
    job = {"compute": 0.8, "nbytes": 1e9, "network": rl.Network(1e-6, 1 / 50e9)}
    assert rl.scaling.last_that_fits(**job) == 14
    steps = [rl.scaling.sweep("strong", (64,), buckets=n, wire="model", **job)[0].step for n in (None, 40)]
    assert [f"{1e3 * step:.1f}" for step in steps] == ["52.0", "48.8"]


# ---- the exercise ----------------------------------------------------------------------------------------------------


# ---- the code in the cells ------------------------------------------------------------------------------------------


def test_the_step_time_matches_the_simulated_ring_and_amdahls_law():
    step_time = definitions("11", S=1e9, BETA=2e-11).step_time
    for row in rl.scaling.sweep("strong", (2, 21), compute=0.8, nbytes=1e9, network=rl.Network(1e-4, 2e-11)):
        assert step_time(row.ranks, row.compute, 1e-4) == pytest.approx(row.step)
        assert 0.8 / step_time(row.ranks, row.compute) == pytest.approx(1 / (0.05 + 0.95 / row.ranks))


def trainer():
    images, labels = rl.training.digits()
    return definitions("11", model=rl.training.model, images=images, labels=labels)


def critical_batch(lesson, rates, **options):
    """The fitted critical batch size, and the steps by batch size and rate."""
    sizes = 4 ** np.arange(6)
    steps = np.array([[lesson.steps_to_loss(size, lr, **options) for lr in rates] for size in sizes])
    fewest = steps.min(axis=1)
    reached = np.isfinite(fewest)
    return lesson.fit_critical_batch(sizes[reached], fewest[reached])[1], steps


def test_the_fit_recovers_a_known_critical_batch_and_skips_runs_that_miss_the_target(capsys):
    lesson, sizes = trainer(), [4, 16, 64, 256]
    assert lesson.steps_to_loss(1, 0) == np.inf
    figure = lesson.draw_critical_batch({1: np.inf} | {size: 30 * (1 + 48 / size) for size in sizes})
    assert "30 (1 + 48 / B)" in repr(figure)
    assert lesson.draw_critical_batch(dict.fromkeys(sizes, np.inf)) is None
    assert "target" in capsys.readouterr().out


@pytest.mark.slow
def test_only_a_large_batch_can_use_a_high_rate():
    steps = partial(trainer().steps_to_loss, seed=1)
    assert steps(4, 1) == pytest.approx(steps(64, 1), rel=0.25)
    assert 3 * steps(64, 4) < steps(4, 1) < steps(4, 4)


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", range(1, 6))
def test_a_larger_batch_saves_steps_through_its_rate_until_the_critical_size(seed):
    critical, steps = critical_batch(trainer(), (0.5, 1, 2, 4, 8, 32), seed=seed)
    fewest = steps.min(axis=1)
    assert 10 < critical < 30 and fewest[3:] == pytest.approx(20, abs=6)
    assert fewest[1] > 3 * fewest[-1] and steps[1, 0] < 1.25 * steps[-1, 0]  # little gain at a fixed rate
    assert steps[-1, -1] > 1.25 * fewest[-1]  # the highest rate overshoots


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", [0, 1])
def test_a_lower_target_has_a_larger_critical_batch(seed):
    high, low = (critical_batch(trainer(), (0.5, 1, 2, 4, 8), target=loss, seed=seed)[0] for loss in (0.3, 0.15))
    assert low > 1.5 * high
