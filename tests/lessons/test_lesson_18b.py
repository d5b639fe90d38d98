"""Lesson 18b: the schedules and the 3D-parallel step in its cells, and the feedback of its exercise."""

import importlib
import inspect
import itertools
import math
import os

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab.training import model
from ringlab.verdicts import RankException

LESSON = definitions("18b")
AXES = ("data", "pipeline", "tensor")
LAYOUTS = [shape for shape in itertools.product(range(1, 9), repeat=3) if math.prod(shape) <= 8]


def problem(d, p, t):
    """Digits, and a model with random biases that the layout divides."""
    rng = np.random.default_rng([d, p, t])
    shapes = itertools.pairwise((64, 4 * t) * max(2, p) + (64, 10))
    params = [
        one for rows, cols in shapes for one in (rng.normal(0, (2 / rows) ** 0.5, (rows, cols)), rng.random(cols) / 4)
    ]
    return params, [array[: 8 * d] for array in rl.training.digits()]


def largest_error(shape, gradients, wire="virtual", order=AXES):
    params, batch = problem(*shape)
    reference = gradients(params, *batch)
    assert min(abs(one).max() for one in reference) > 1e-6  # no layer is dead
    args = {axis: shape[AXES.index(axis)] for axis in order}, params, batch, reference
    return max(rl.launch(LESSON.gradient_error, math.prod(shape), wire, args=args))


@pytest.mark.slow
@pytest.mark.parametrize("shape", LAYOUTS, ids=str)
def test_every_layout_matches_a_single_process(shape):
    assert largest_error(shape, model.gradients) < 1e-12


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(2, 2, 2), (1, 4, 2), (1, 8, 1)], ids=str)
@pytest.mark.parametrize("m", [1, 2, 8])
def test_the_gradient_depends_on_neither_the_schedule_nor_the_microbatches(shape, m):
    params, batch = problem(*shape)
    make_groups, gradient, schedules = LESSON.make_groups, LESSON.gradient_3d, (LESSON.gpipe, LESSON.one_f_one_b)

    def difference(comm):
        groups = make_groups(comm, dict(zip(AXES, shape)))
        others = [gradient(groups, params, batch, m, schedule) for schedule in schedules]
        return abs(others - gradient(groups, params, batch)).max()

    assert max(rl.launch(difference, 8, "virtual")) < 1e-12


@pytest.mark.slow
def test_every_layout_matches_pytorch_autograd_on_real_processes():
    torch = importlib.import_module("torch") if os.environ.get("CI") else pytest.importorskip("torch")

    def autograd(params, images, labels):
        leaves, x = [torch.tensor(array, requires_grad=True) for array in params], torch.tensor(images)
        for i in range(0, len(leaves), 2):
            x = (x.relu() if i else x) @ leaves[i] + leaves[i + 1]
        torch.nn.functional.cross_entropy(x, torch.tensor(labels).long()).backward()
        return [leaf.grad.numpy() for leaf in leaves]

    for shape, order in zip(sorted(LAYOUTS, key=math.prod), itertools.cycle(itertools.permutations(AXES))):
        assert largest_error(shape, autograd, "pipe", order) < 1e-12, (shape, order)


def test_the_block_is_that_of_lesson_18():
    earlier = definitions("18")
    for name in ("shard", "block_forward", "block_backward", "head_backward"):
        assert inspect.getsource(getattr(LESSON, name)) == inspect.getsource(getattr(earlier, name))


@pytest.mark.parametrize(
    ("shape", "message"),
    [
        ((2, 2, 1), "does not match 3 ranks"),
        ((3, 1, 1), "8 examples do not divide into 3"),
        ((1, 3, 1), "2 blocks do not divide into 3"),
        ((1, 1, 3), "4 hidden units do not divide among 3"),
    ],
)
def test_a_layout_that_does_not_divide_is_refused(shape, message):
    params, batch = problem(1, 1, 1)
    with pytest.raises(RankException, match=message):
        rl.launch(LESSON.gradient_error, 3, "virtual", args=(dict(zip(AXES, shape)), params, batch, params))


@pytest.mark.parametrize(("p", "m"), [(1, 3), (2, 1), (4, 8), (5, 3), (8, 9)])
def test_both_schedules_have_the_derived_bubble_and_memory(p, m):
    for schedule, held in ((LESSON.gpipe, [m] * p), (LESSON.one_f_one_b, [min(p - r, m) for r in range(p)])):
        run = LESSON.simulate(schedule, p, m)
        assert LESSON.bubble(run) == pytest.approx((p - 1) / (m + p - 1), abs=1e-12)
        assert run.outputs == held


def test_messages_that_take_no_time_do_not_split_the_rows_of_the_timeline():
    figure = rl.timeline(LESSON.simulate(LESSON.one_f_one_b, 4, 8))
    boxes = [series["y"] for series in figure.data if series.get("fill")]
    assert {round(bottom - top, 2) for y in boxes for top, bottom in zip(y[::6], y[2::6])} == {0.38}


@pytest.mark.slow
@pytest.mark.parametrize(("n", "alpha", "winner"), [(1024, 1e-7, "tensor"), (16, 1e-7, "data"), (16, 1e-6, "tensor")])
def test_which_axis_belongs_on_the_fast_links(n, alpha, winner):
    step = definitions("18b", params=model.start((64, 128) * 4 + (64, 10)), batch=rl.training.digits()).step
    network = rl.Network(alpha, 1e-10, groups=(2, 10 * alpha, 1e-9))

    def seconds(order):
        return rl.launch(step, 8, "virtual", args=(dict.fromkeys(order, 2), n), network=network).seconds

    assert min(itertools.permutations(AXES), key=seconds)[-1] == winner


def waves(stage, p, m, limit, direction=1):
    for start in range(0, m, limit):
        wave = range(start, min(m, start + limit))
        yield from [("F", i) for i in wave] + [("B", i) for i in wave[::direction]]


@pytest.mark.parametrize(
    ("schedule", "feedback"),
    [
        (waves, "passed"),
        (lambda s, p, m, limit: waves(s, p, m, limit, -1), "passed"),
        (lambda s, p, m, limit: waves(s, p, m, m), "stage 0 holds 2 microbatches after F1"),
        (lambda s, p, m, limit: waves(s, p, m, 1), "takes 240 ms, and the bound is 180 ms"),
        (lambda s, p, m, limit: waves(s, p, m, limit if s else 1), "stage 1 waits for F1 from stage 0"),
        (lambda s, p, m, limit: waves(s, p, m - m % limit, limit), "runs F2 0 times"),
        (lambda s, p, m, limit: sorted(waves(s, p, m, limit)), "runs B0 before F0"),
        (lambda s, p, m, limit: ["F0"], "has the entry 'F0'"),
        (lambda s, p, m, limit: waves(s, p, m, [limit][s]), "stage 1 raised IndexError"),
    ],
)
def test_the_exercise_names_the_mistake(schedule, feedback):
    outcome = rl.exercises.pipeline.check(schedule)
    assert feedback in outcome.text and outcome.passed == (feedback == "passed")


@pytest.mark.parametrize(("p", "latency"), [(4, 0.005), (2, 0.001), (3, 0.01)])
def test_slow_messages_delay_1f1b_throughout_unless_it_doubles_its_warmup(p, latency):
    eager = LESSON.eager_1f1b

    def delays(schedule):
        return [LESSON.simulate(schedule, p, m, latency).seconds - (m + p - 1) * 0.03 for m in (12, 24)]

    fill_and_drain = 2 * (p - 1) * latency
    assert delays(LESSON.gpipe) + delays(eager) == pytest.approx([fill_and_drain] * 4)
    short, long = delays(LESSON.one_f_one_b)
    assert fill_and_drain < short < long / 1.5
    assert LESSON.simulate(eager, p, 12, latency)[0] == 2 * p - 1


@pytest.mark.parametrize(("p", "latency"), [(4, 0.005), (4, 0.002), (8, 0.005), (2, 0.008)])
def test_1f1b_finishes_one_microbatch_per_stage_in_each_round_trip(p, latency):
    short, long = (LESSON.simulate(LESSON.one_f_one_b, p, trips * p, latency).seconds for trips in (3, 4))
    assert long - short == pytest.approx(p * 0.03 + 2 * (p - 1) * latency)


def test_a_message_longer_than_a_forward_pass_delays_gpipe_throughout():
    short, long = (LESSON.simulate(LESSON.gpipe, 4, m, 0.015).seconds - (m + 3) * 0.03 for m in (12, 24))
    assert long - short == pytest.approx(12 * (0.015 - 0.010))
