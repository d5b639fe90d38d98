"""The explorer without a browser: its numbers against `rl.run`, its code, its questions and its released interface."""

import random

import numpy as np
import pytest

import ringlab as rl
from ringlab.classroom.explorer import _cost, _drift, _runs
from ringlab.classroom.explorer._answers import answers_of
from ringlab.classroom.explorer._controls import FORMATS, NETWORKS
from ringlab.classroom.explorer._questions import QUESTIONS
from ringlab.classroom.explorer._setting import KILLED_RANK, LATE_RANK, RING, SLOW_LINK, Algorithm, Fault, Setting
from ringlab.classroom.explorer._sums import SUMS

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning", "ignore::RuntimeWarning")  # of low precision


def move(explorer, **values):
    """Move controls, and return the three numbers."""
    for field, value in values.items():
        explorer._controls.widgets[field].value = value
    return np.array([answer.value for answer in explorer._answers.values()])


def my_ring(chunks, rank, send, recv):
    return rl.ring_allreduce(chunks, rank, send, recv)


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_the_three_numbers_are_those_of_a_run(name):
    rng = random.Random(name)
    for fault in (Fault(), SLOW_LINK, LATE_RANK):
        ranks, dtype, network = rng.randint(3, 12), rng.choice(FORMATS), rng.choice(NETWORKS)
        size = rng.choice([2 * ranks * rng.randint(1, 3000), rng.randint(1, 4000)])
        setting = Setting(Algorithm(name), RING, ranks, size, dtype, network, fault)
        if fault == SLOW_LINK:  # as in lesson 06
            network = network.but(links={(0, 1): (network.alpha, 10 * network.beta)})
        options = {"wire": "virtual", "accumulate": dtype, "network": network}
        options["wraps"] = [rl.faults.delay(2, 1, 0.05)] * (fault == LATE_RANK)
        x = _drift._gradients()[:ranks]
        inputs = x.astype(rl.numerics.dtype_of(dtype))
        whole = rl.run(name, [np.resize(row, size) for row in inputs], **options)
        total = rl.run(name, list(inputs), **options).outputs[0].astype(float)
        steps, time, drift = answers_of(setting).values()
        assert steps.text.startswith(f"{whole.trace.rounds} round")
        assert steps.value == pytest.approx(max(whole.sent[:-1] if name in ("switch", "nvls") else whole.sent))
        assert time.value == pytest.approx(whole.seconds)
        assert drift.value == np.linalg.norm(total - x.sum(0), 1) / np.linalg.norm(x.sum(0), 1)


@pytest.mark.parametrize("ranks", [1, 2, 6, 7, pytest.param(72, marks=pytest.mark.slow)])
@pytest.mark.parametrize("name", SUMS)
def test_sums_without_messages_have_the_bits_of_a_run(name, ranks):
    x = np.random.default_rng(ranks).normal(size=(ranks, 101)).astype(np.float16)
    assert SUMS[name](x).tobytes() == rl.run(name, list(x), wire="virtual", accumulate="fp16").outputs[0].tobytes()


@pytest.mark.parametrize("name", sorted(SUMS.keys() - {"halving"}))
def test_the_model_of_a_slow_link_is_close_to_its_simulation(name):
    setting = Setting(Algorithm(name), ranks=16, fault=SLOW_LINK)
    assert _cost.modelled(setting).seconds == pytest.approx(_cost.simulated(setting).seconds, rel=0.05)


def test_two_algorithms_take_equally_long_where_they_break_even():
    setting = Setting(ranks=8)
    winner, size = _cost.break_even(setting)
    inputs = [np.zeros(round(size), np.float32)] * 8
    ring, tree = (rl.run(name, inputs, wire="virtual", network="400G").seconds for name in ("ring", "tree"))
    assert winner.name == "tree" and ring == pytest.approx(tree, rel=1e-3)
    for name in ("star", "halving", "direct", "torus"):  # each has the ring's rounds or its bytes
        assert _cost.break_even(setting.but(beside=Algorithm(name))) is None


def test_where_the_model_is_an_estimate_it_says_so():
    exact, estimate = (answers_of(Setting(Algorithm("halving"), ranks=p))["Time"] for p in (128, 100))
    assert estimate.text.startswith("≈") and not exact.text.startswith("≈")


@pytest.mark.parametrize(
    "arguments",
    [
        {},
        {"ranks": 70, "size": 70e9, "dtype": "bf16", "algorithm": "tree", "network": "25 GB/s"},
        {"ranks": 3, "dtype": "fp8", "slow": (0, 1)},
        {"ranks": 6, "algorithm": "halving", "fault": ("delay", 1, 0), "slow": (3, 1)},
        {"algorithm": my_ring, "dtype": np.float16, "network": rl.Network(1e-6, 1e-11, groups=(2, 1e-5, 1e-10))},
        {"ranks": 1, "nbytes": 0, "network": None, "dtype": "float64"},
    ],
)
def test_its_code_reproduces_the_numbers_and_its_line_reopens_it(arguments):
    explorer, names = rl.explore(**arguments), {"my_ring": my_ring}
    exec(explorer._code.code, names)
    assert [names["sent"], names["seconds"], names["drift"]] == pytest.approx(move(explorer))
    assert f">{names['rounds']} rounds" in explorer.still()
    assert move(eval(explorer.line, names)) == pytest.approx(move(explorer))


def test_synthetic_ranks_are_reproduced_by_the_code_and_repeat_no_recorded_one():
    names = {"rl": rl, "np": np, "ranks": 300}
    exec("\n".join(_drift.gradient_lines(300)), names)
    assert np.array_equal(names["x"], _drift._gradients()[:300]) and len(np.unique(names["x"], axis=0)) == 300


def test_a_question_ends_when_another_control_is_moved():
    explorer = rl.explore()
    move(explorer, dtype="fp16")
    assert explorer._question.value == QUESTIONS[0]
    move(explorer, ranks=7)
    move(explorer, ranks=8)
    assert "was 6 rounds, 373 MB on 4 ranks" in explorer.still()
    assert not explorer._question.value and explorer._setting == Setting(ranks=8, dtype="fp16")


def test_each_question_is_answered_by_its_control_as_explained():
    explorer = rl.explore()

    def ratios(number, value):
        question = explorer._question.value = QUESTIONS[number]
        assert explorer._setting == question.start and not explorer._explanation.value
        explorer._why.value = True
        assert question.explanation[:20] in explorer._explanation.value
        before = move(explorer)
        return move(explorer, **{question.control: value}) / before

    def over_tree(title):
        return explorer._answers[title].value / answers_of(explorer._setting.rival)[title].value

    sent, time, drift = ratios(0, "fp16")
    assert sent == 0.5 == pytest.approx(time, rel=0.01) and 2**12 < drift < 2**14
    assert "<mark>× 0.5</mark> was 14.9 ms" in explorer.still()
    assert ratios(1, 8)[1] == pytest.approx(7 / 6, rel=0.01) and over_tree("Time") < 1
    assert ratios(2, 10_000)[2] == 1 and over_tree("Time") > 10
    assert ratios(3, rl.Network.preset("NVLink"))[1] > 0.95
    assert ratios(4, 1024)[2] > 4 and over_tree("Drift") > 4
    assert "Only 16 ranks drawn" in explorer.still() and "synthetic" in explorer.still()
    assert ratios(5, SLOW_LINK) == pytest.approx([1, 10, 1], rel=0.01)
    assert move(explorer, size=1024)[1] < 1.2 * move(explorer, fault=Fault())[1]


@pytest.mark.parametrize("ranks", [2, 4, 1024])
def test_a_killed_rank_gives_no_numbers_and_a_late_one_only_delays(ranks):
    explorer = rl.explore(ranks)
    healthy = move(explorer)
    assert list(move(explorer, fault=KILLED_RANK)) == [None] * 3 and "KILLED" in explorer.still()
    with pytest.raises(rl.verdicts.RankKilled):
        exec(explorer._code.code, {})
    assert move(explorer, fault=LATE_RANK) - healthy == pytest.approx([0, 0.05, 0])
    assert "KILLED" not in explorer.still() and explorer._before["Time"].value == healthy[1]


def spins(chunks, rank, send, recv):
    while True:
        pass


def raises(chunks, rank, send, recv):
    raise ValueError("<script>")


@pytest.mark.parametrize(
    ("function", "words"),
    [
        (lambda chunks, rank, send, recv: chunks, "WRONG_RESULT"),
        (lambda chunks, rank, send, recv: recv((rank + 1) % len(chunks)), "DEADLOCK"),
        (raises, "&lt;script&gt;"),
        pytest.param(spins, "STALL", marks=pytest.mark.slow),
    ],
)
def test_a_failing_function_is_explained_and_the_panel_goes_on(function, words, monkeypatch):
    if function is spins:
        monkeypatch.setattr(_runs, "TIMEOUT", 0.5)
    explorer = rl.explore(algorithm=function)
    assert words in explorer.still() and "<script" not in explorer.still()
    assert list(move(explorer)) == [None] * 3
    assert move(explorer, algorithm=RING)[0] == 1.5 * explorer._setting.nbytes


def test_a_function_is_judged_on_the_chosen_number_of_ranks():
    def small_only(chunks, rank, send, recv):
        return chunks if len(chunks) > 16 else my_ring(chunks, rank, send, recv)

    assert "WRONG_RESULT" in rl.explore(20, algorithm=small_only).still()


def test_a_students_ring_has_the_rings_numbers_as_far_as_it_is_simulated():
    explorer = rl.explore(6, algorithm=my_ring, size=7e9, dtype="bf16")
    assert move(explorer) == pytest.approx(move(rl.explore(6, size=7e9, dtype="bf16")))
    assert list(move(explorer, ranks=128)) == [None] * 3 and "up to 64 ranks" in explorer.still()


def test_real_processes_get_what_fits_and_their_result_ends_with_the_setting(monkeypatch):
    monkeypatch.setattr(_runs.machine, "cpus", lambda: 2)
    monkeypatch.setattr(_runs, "MAX_REAL_SIZE", 1000)
    explorer = rl.explore(1024, size=70e9, dtype="bf16")
    explorer._run.click()
    assert "Measured on 4 processes with 1,000 bf16 parameters each (reduced" in explorer.still()
    move(explorer, ranks=2)
    assert "Measured" not in explorer.still()


@pytest.mark.parametrize(
    ("wrong", "words"),
    [
        ({"ranks": 1025}, "ranks=1025 is out of range"),
        ({"ranks": my_ring}, "algorithm="),
        ({"nbytes": 8, "size": 2}, "only one"),
        ({"beside": "rings"}, "'rings' is not known"),
        ({"algorithm": rl.reduce_scatter}, "not an all-reduce"),
        ({"slow": (3, 4)}, "ranks are 0 to 3"),
        ({"slow": (0, 1), "network": None}, "a slow link needs a network"),
        ({"fault": ("explode", 1, 1)}, "explode"),
    ],
)
def test_bad_arguments_are_named(wrong, words):
    with pytest.raises(rl.BadInput, match=words):
        rl.explore(**wrong)


def test_released_arguments_and_members_still_work():
    from ringlab.classroom.explorer.state import Setup

    arguments = (3, 96, "star", "virtual", "10 GbE", "int32", None, None)
    explorer = rl.explore(*arguments)
    assert repr(explorer) == "explorer: star, 3 ranks, 96 bytes" and explorer.state.setup == Setup(*arguments)
    explorer.state.change(ranks=12)
    run = explorer.state.outcome
    assert list(move(explorer)[:2]) == pytest.approx([max(run.sent), run.seconds]) and run.ranks == 12


def test_the_time_axis_is_the_same_in_every_format():
    scenes = [rl.explore(dtype=dtype)._figures["Time"].scene for dtype in ("fp32", "fp16", "fp8")]
    axes = [[mark for mark in scene.marks if mark.get("dx")] for scene in scenes]
    assert axes[0] == axes[1] == axes[2] != [] and scenes[0].marks != scenes[1].marks
