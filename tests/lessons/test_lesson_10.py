"""Lesson 10: buckets and overlap. Its numbers, its figures, and its exercises with solutions and wrong answers."""

import math
import re
from fractions import Fraction

import nbformat
import numpy as np
import pytest
from lesson_definitions import NOTEBOOKS, definitions
from plotly.graph_objects import Figure

import ringlab as rl
from ringlab.classroom.exercises import plan as planning

MIB = 2**20

# ---- what the lesson says --------------------------------------------------------------------------------------------


def test_the_saved_measurement_is_in_the_range_that_the_text_gives_for_an_idle_machine():
    cells = {cell.id: cell for cell in nbformat.read(NOTEBOOKS / "10_buckets_and_overlap.ipynb", 4).cells}
    model, measured = map(int, re.findall(r"(\d+) ms", cells["l10-12"].outputs[0].text))
    assert model <= measured <= 2 * model, "refresh this lesson on an idle machine"


def test_no_number_of_buckets_hides_everything():
    found = [rl.buckets.exposed(n, 1e9, 0.1, 8, 1e-6, 1 / 50e9) for n in (1, 4, 10, 40, 100)]
    assert [f"{1e3 * x:.2f}" for x in found] == ["35.01", "8.76", "3.51", "0.89", "0.36"]
    exact = [
        rl.buckets.exposed(n, 10**9, Fraction(1, 10), 8, Fraction(1, 10**6), Fraction(1, 5 * 10**10))
        for n in range(1, 3000)
    ]
    assert min(exact) > 0
    assert all(x >= 14 * Fraction(1, 10**6) for x in exact), "what the messages of one bucket cost"


def test_the_word_vectors_are_a_third_of_gpt2_small():
    plan = rl.buckets.plan("gpt2-small")
    assert round(4 * 50257 * 768 / MIB) == 147
    assert round(100 * 4 * 50257 * 768 / plan.nbytes) == 31


def test_gpt2_small_has_13_buckets_and_not_19():
    plan = rl.buckets.plan("gpt2-small")
    assert (len(plan), -(-plan.nbytes // (25 * MIB))) == (13, 19)
    assert round(plan[-1].nbytes / MIB, 1) == 168.3
    assert plan[-1].names[-1] == "wte.weight"


@pytest.mark.slow
def test_forty_collectives_for_a_gigabyte_depend_on_which_gigabyte():
    assert 1e9 / 25e6 == 40
    assert math.ceil(2**30 / (25 * MIB)) == 41
    assert math.ceil(1e9 / (25 * MIB)) == 39
    assert len(rl.buckets.plan([2560] * (10**9 // 10240))) == 40  # arrays so small that no bucket overshoots by much


def test_the_slider_shows_that_every_size_leaves_something():
    figure = rl.buckets.drag("gpt2-small", 0.1, 8, 5e-5, 1 / 12.5e9)
    lines = repr(figure).split("\n")
    assert [line.split(":")[0] for line in lines[1:]] == [
        "per tensor", "1 MiB", "5 MiB", "25 MiB", "100 MiB", "unlimited",
    ]  # fmt: skip
    assert "25 MiB: 13 buckets, 25.4 ms exposed" in lines
    assert lines[1] == "per tensor: 148 buckets, 102.6 ms exposed"
    assert lines[-1] == "unlimited: 1 bucket, 70.4 ms exposed"
    drawn = Figure({"data": figure.data, "layout": figure.layout})
    (slider,) = drawn.layout.sliders
    assert [step.label for step in slider.steps] == [line.split(":")[0] for line in lines[1:]]
    assert slider.active == 3
    visible = [trace for trace in drawn.data if trace.visible]
    assert [len(trace.y) for trace in visible] == [13, 12, 1]
    for step, line in zip(slider.steps, lines[1:], strict=True):
        shown = [trace for trace, seen in zip(drawn.data, step.args[0]["visible"], strict=True) if seen]
        exposed = shown[2]
        end = max(base + x for base, x in zip(exposed.base, exposed.x, strict=True))
        assert f"{end - 100:.1f} ms exposed" in line
        assert step.args[1]["title.text"].replace("<br>", " ").strip() == f"gpt2-small, {line}"


def test_more_messages_than_one_buffer_fewer_than_one_per_array():
    counts = [
        len(rl.buckets.plan("gpt2-small", cap, first)) for cap, first in ((1, 1), (25 * MIB, MIB), (math.inf,) * 2)
    ]
    assert counts == [148, 13, 1]


def test_a_tied_tensor_divided_under_both_of_its_names():
    def program(comm):
        shared = np.full(2, 10.0**comm.rank)
        for gradient in (shared, shared):  # one tensor that is registered under two names
            gradient /= comm.size
        return comm.allreduce(shared)

    assert rl.launch(program)[0][0] == 1111 / 16


# ---- the exercises ---------------------------------------------------------------------------------------------------


def plan(sizes, cap, first):
    buckets, held, limit = [], 0, first
    for size in reversed(sizes):
        held += size
        if held >= limit:
            buckets.append(held)
            held, limit = 0, cap
    return buckets + [held] * (held > 0)


def forwards(sizes, cap, first):
    return plan(sizes[::-1], cap, first)


def one_limit(sizes, cap, first):
    return plan(sizes, cap, cap)


def forgets_the_rest(sizes, cap, first):
    held, buckets, limit = 0, [], first
    for size in reversed(sizes):
        held += size
        if held >= limit:
            buckets, held, limit = [*buckets, held], 0, cap
    return buckets


def divides(sizes, cap, first):
    whole, rest = divmod(sum(sizes), cap)
    return [cap] * whole + [rest] * bool(rest)


def small_limit(sizes, cap, first):
    return plan(sizes, first, first)


def past_the_limit(sizes, cap, first):
    buckets, held, limit = [], 0, first
    for size in reversed(sizes):
        held += size
        if held > limit:
            buckets.append(held)
            held, limit = 0, cap
    return buckets + [held] * (held > 0)


def ends_with_a_bucket(sizes, cap, first):
    right = plan(sizes, cap, first)
    closed = right[-1] >= (first if len(right) == 1 else cap)
    return [*right, 0] if closed else right


def not_added_up(sizes, cap, first):
    return [[size] for size in reversed(sizes)]


def never_over(sizes, cap, first):
    return planning._never_over(sizes, cap, first)


def packs_forwards(sizes, cap, first):
    buckets, held = [], 0
    for size in sizes:
        if held + size > cap:
            buckets, held = [*buckets, held], 0
        held += size
    return buckets


def endless(sizes, cap, first):
    while True:
        pass


def never_empties(sizes, cap, first):
    buckets, held, limit = [], 0, first
    for size in reversed(sizes):
        held += size
        if held >= limit:
            buckets, limit = [*buckets, held], cap
    return buckets


def as_an_array(sizes, cap, first):
    return np.array(plan(sizes, cap, first))


def one_by_one(sizes, cap, first):
    yield from plan(sizes, cap, first)


@pytest.mark.parametrize("solution", [plan, as_an_array, one_by_one])
def test_the_plan_takes_its_solution(solution):
    outcome = planning.check(solution)
    assert outcome.passed, outcome
    assert "13 buckets" in repr(outcome)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "says"),
    [
        (forwards, "the last layer first"),
        (one_limit, "The first bucket has a limit of its own"),
        (forgets_the_rest, "without the tensors left over"),
        (ends_with_a_bucket, "with an empty bucket"),
        (divides, "DDP never splits a tensor between"),
        (small_limit, "for the first bucket only"),
        (past_the_limit, "exactly at its limit"),
        (not_added_up, "one number per bucket"),
        (never_over, "still goes into the bucket"),
        (packs_forwards, "Expected result: `[30, 70, 5]`"),
        (never_empties, "Expected result: `[30, 70, 5]`"),
        (lambda sizes, cap, first: 13, "must return a list of sizes in"),
        (lambda sizes, cap, first: [1 / 0], "ZeroDivisionError"),
        (lambda sizes: sizes, "does not take that"),
        (lambda sizes, cap, first: None, "not written yet"),
    ],
)
def test_the_plan_says_what_is_wrong(wrong, says):
    outcome = planning.check(wrong)
    assert not outcome.passed
    assert says in repr(outcome)


def test_the_plan_of_a_network_says_how_many_buckets():
    cheat = {tuple(sizes): planning.wanted(sizes, cap, first) for sizes, cap, first in planning.SMALL}

    def knows_the_small_ones(sizes, cap, first):
        return cheat.get(tuple(sizes), [sum(sizes)])

    said = planning.check(knows_the_small_ones).text
    assert said.startswith("not right yet: the plan of resnet18 returned [46758048], DDP makes [2052000, ")
    cheat |= {tuple(planning.sizes_of("resnet18")): planning.wanted(planning.sizes_of("resnet18"), 25 * MIB, MIB)}
    assert "the plan of gpt2-small has 1 buckets, DDP makes 13" in planning.check(knows_the_small_ones).text


@pytest.mark.slow
def test_an_endless_plan_ends():
    assert "STALL" in planning.check(endless).text


def exposed(n, nbytes, backward, ranks, alpha, beta):
    one = 2 * (ranks - 1) * (alpha + nbytes / n / ranks * beta)
    return max(backward + one, backward / n + n * one) - backward


def fits(n, nbytes, backward, ranks, alpha, beta):
    return max(0, 2 * (ranks - 1) * (n * alpha + nbytes / ranks * beta) - backward)


def no_alpha(n, nbytes, backward, ranks, alpha, beta):
    return exposed(n, nbytes, backward, ranks, 0, beta)


def whole(n, nbytes, backward, ranks, alpha, beta):
    return backward + exposed(n, nbytes, backward, ranks, alpha, beta)


def only_the_last(n, nbytes, backward, ranks, alpha, beta):
    return 2 * (ranks - 1) * (alpha + nbytes / n / ranks * beta)


def shared_alpha(n, nbytes, backward, ranks, alpha, beta):
    return 2 * (ranks - 1) * (alpha + nbytes / ranks * beta) / n


# ---- the code in the cells ------------------------------------------------------------------------------------------


@pytest.mark.parametrize("cap", [1, MIB, 25 * MIB, math.inf])
def test_the_cells_agree_with_the_library_on_gpt2(cap):
    lesson, sizes = definitions("10"), planning.sizes_of("gpt2-small")
    nbytes = [sum(sizes[i] for i in bucket) for bucket in lesson.make_buckets(sizes, cap)]
    assert nbytes == planning.wanted(sizes, cap, cap)
    job = (0.1, 8, 5e-5, 8e-11)
    assert lesson.exposed_time(nbytes, *job) == pytest.approx(rl.buckets.timeline(nbytes, *job).exposed)


@pytest.mark.parametrize(("ranks", "best", "ms"), [(8, 12, 57), (128, 3, 130)])
def test_the_best_bucket_count_is_the_square_root_rule(ranks, best, ms):
    lesson = definitions("10")
    times = {n: lesson.exposed_time([1e9 / n] * n, 0.1, ranks, 5e-5, 8e-11) for n in range(1, 50)}
    assert min(times, key=times.get) == best == round(math.sqrt(0.1 / (2 * (ranks - 1) * 5e-5)))
    assert round(1e3 * times[best]) == ms


def test_the_timeline_outlines_only_what_computation_does_not_cover():
    log = [("backward", 0, 10, 11), ("backward", 1, 11, 12), ("all-reduce", 0, 11, 12.5), ("all-reduce", 1, 12.5, 13)]
    blocking = [("backward", 0, 0, 1), ("all-reduce", 0, 1, 3), ("backward", 1, 3, 4)]
    _, hidden, exposed = rl.overlap.gantt({"async": log, "<b>": blocking}).data
    assert (hidden["base"], hidden["x"]) == ([1000], [1000])
    assert (exposed["base"], exposed["x"]) == ([2000, 2500, 1000], [500, 500, 2000])
    assert "<b>" not in exposed["y"][-1]
    notes = rl.overlap.gantt({"async": log, "blocking": blocking}).layout["annotations"]
    assert [(note["x"], note["y"], note["text"]) for note in notes] == [(3000, 3, "3000 ms"), (4000, 0, "4000 ms")]


@pytest.mark.parametrize("log", [[], [3], [("forward", 0, 0, 1)], [("backward", 0, 1, 0)], [("backward", 0, 0, "x")]])
def test_the_timeline_refuses_a_malformed_log(log):
    with pytest.raises(rl.verdicts.BadInput):
        rl.overlap.gantt({"step": log})


@pytest.mark.parametrize("backward", [0.07, 0.1, 0.15])
def test_the_bucket_size_of_gpt2_matters_on_64_ranks_but_hardly_on_8(backward):
    def spread(ranks):
        plans = [rl.buckets.plan("gpt2-small", cap * MIB) for cap in (1, 5, 25, 100)]
        times = [rl.buckets.timeline(plan, backward, ranks, 5e-5, 8e-11).exposed for plan in plans]
        return max(times) / min(times)

    assert spread(8) < 2
    assert spread(64) > 5


@pytest.mark.parametrize(("backward", "overlap_wins"), [(0.1, False), (0.15, True)])
def test_on_64_ranks_the_default_buckets_pay_only_if_the_backward_pass_is_long(backward, overlap_wins):
    plans = rl.buckets.plan("gpt2-small"), rl.buckets.plan("gpt2-small", math.inf)
    default, single = (rl.buckets.timeline(plan, backward, 64, 5e-5, 8e-11).exposed for plan in plans)
    hidden = backward * (1 - rl.numerics.gpt2_record().ready["h.11.mlp.c_proj.weight"])
    assert default - single == pytest.approx(12 * 2 * 63 * 5e-5 - hidden, abs=1e-4)
    assert (default < single) == overlap_wins


@pytest.mark.parametrize("model", ["gpt2-small", "resnet18"])
@pytest.mark.parametrize("cap", [None, math.inf])
def test_the_table_of_changes_agrees_with_the_slider(model, cap):
    expected = rl.buckets.timeline(rl.buckets.plan(model, cap), 0.1, 64, 5e-5, 8e-11).exposed
    assert definitions("10").exposed_ms(cap, model) == pytest.approx(1e3 * expected)


def test_each_change_is_enough_to_make_the_default_buckets_win():
    lesson = definitions("10")
    changes = [{}, {"alpha": 5e-6}, {"backward": 0.15}, {"model": "resnet18"}, {"cost": lesson.ring_or_tree}]
    wins = [lesson.exposed_ms(None, **change) < lesson.exposed_ms(math.inf, **change) for change in changes]
    assert wins == [False, True, True, True, True]


def test_the_tree_wins_only_for_small_buffers():
    lesson, links = definitions("10"), (64, 50e-6, 1 / 12.5e9)
    assert lesson.ring_or_tree(25 * MIB, *links) == pytest.approx(12 * 50e-6 + 2 * 25 * MIB / 10e9)
    assert lesson.ring_or_tree(168 * MIB, *links) == lesson.ring(168 * MIB, *links)
    assert lesson.ring_or_tree(475 * MIB, *links) == lesson.ring(475 * MIB, *links)


def test_the_exposed_time_that_answers_the_second_question_is_folded():
    cells = nbformat.read(NOTEBOOKS / "10_buckets_and_overlap.ipynb", 4).cells
    (text,) = [cell.source for cell in cells if cell.id == "l10-17"]
    formula = r"T_\text{exposed}"
    assert formula in text and formula not in re.sub(r"(?s)<details>.*?</details>", "", text)
