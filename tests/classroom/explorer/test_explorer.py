"""The explorer without a browser: its numbers against `rl.run`, its code, its questions and its released interface."""

import random
import re
import sys

import ml_dtypes
import numpy as np
import pytest
from sweeps import each_once, weekly

import ringlab as rl
from ringlab.classroom.explorer import _cost, _gradients, _runs
from ringlab.classroom.explorer._answers import answers_of
from ringlab.classroom.explorer._controls import FORMATS, NETWORKS, network_label
from ringlab.classroom.explorer._explanation import explanation
from ringlab.classroom.explorer._questions import QUESTIONS
from ringlab.classroom.explorer._setting import KILLED_RANK, LATE_RANK, RING, SLOW_LINK, Algorithm, Fault, Setting
from ringlab.classroom.explorer._sums import SUMS
from ringlab.timing.panel_model import LINKS

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning", "ignore::RuntimeWarning")  # of low precision
WITH_SWITCH = ("switch", "nvls")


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
        if name in WITH_SWITCH:
            network = network.but(multiport=[ranks - 1])
        options = {"wire": "virtual", "accumulate": dtype, "network": network}
        options["wraps"] = [rl.faults.delay(2, 1, 0.05)] * (fault == LATE_RANK)
        x = _gradients.exact(ranks, dtype)
        inputs = x.astype(rl.numerics.dtype_of(dtype))
        whole = rl.run(name, [np.resize(row, size) for row in inputs], **options)
        totals = np.array(rl.run(name, list(inputs), **options).outputs, float)
        steps, time, drift = answers_of(setting).values()
        assert steps.text.startswith(f"{whole.rounds} round")
        assert steps.value == pytest.approx(max(whole.sent[:-1] if name in WITH_SWITCH else whole.sent))
        assert time.value == pytest.approx(whole.seconds)
        assert drift.value == max(np.linalg.norm(total - x.sum(0)) for total in totals) / np.linalg.norm(x.sum(0))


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
        {"ranks": 8, "algorithm": "nvls", "network": "NVLink 4 (H100)", "dtype": "e5m2"},
        {"ranks": 5, "algorithm": "switch", "size": 1001, "network": "InfiniBand NDR"},
        {"ranks": 1, "nbytes": 0, "network": None, "dtype": "float64"},
    ],
)
def test_its_code_reproduces_the_numbers_and_its_line_reopens_it(arguments):
    explorer, names = rl.explore(**arguments), {"my_ring": my_ring}
    exec(explorer._code.code, names)
    assert [names["sent"], names["seconds"], names["drift"]] == pytest.approx(move(explorer))
    assert f">{names['rounds']} rounds" in explorer.still()
    assert f" {names['noise']:.0%}" in explanation(explorer._setting, None)
    assert move(eval(explorer.line, names)) == pytest.approx(move(explorer))


def test_synthetic_ranks_are_reproduced_by_the_code_and_repeat_no_recorded_one():
    names = {"rl": rl, "np": np, "ranks": 300}
    exec("\n".join(_gradients.code_lines(300, "fp8")), names)
    assert np.array_equal(names["x"], _gradients.exact(300, "fp8")) and len(np.unique(names["x"], axis=0)) == 300


@pytest.mark.parametrize("dtype", ["fp8", "e5m2"])
def test_eight_bit_gradients_are_scaled_so_that_precision_sets_their_error(dtype):
    form = rl.numerics.dtype_of(dtype)
    u = ml_dtypes.finfo(form).eps.astype(float) / 2
    errors = [answers_of(Setting(ranks=ranks, dtype=dtype))["Drift"] for ranks in (2, 8, 32, 128, 1024)]
    values = [error.value for error in errors]
    assert values == sorted(values) and 0.3 * u < values[0] < u
    assert "scaled to fit" in explanation(Setting(dtype=dtype), None)


def test_sampling_noise_is_the_spread_of_the_whole_samples_sums_over_other_batches():
    record, rng = rl.numerics.gpt2_record().gradients.astype(float), np.random.default_rng(0)
    for ranks in (4, 64, 256):
        sums = np.array([record[rng.integers(256, size=ranks)].sum(0) for _ in range(300)])
        spread = np.sqrt(sums.var(axis=0).sum()) / np.linalg.norm(record[:ranks].sum(0))
        assert _gradients.sampling_noise(ranks) == pytest.approx(spread, rel=0.05)


@pytest.mark.parametrize("link", LINKS, ids=lambda link: link.name)
def test_the_links_of_lesson_06_are_in_the_menu_and_break_even_where_its_formulas_do(link):
    setting = rl.explore(network=link.name)._setting.but(ranks=1024)
    assert setting.network in NETWORKS and network_label(setting.network).lower().startswith(link.name.lower())
    nbytes = (2046 - 20) * link.alpha * link.rate / (20 - 2046 / 1024)
    assert _cost.break_even(setting)[1] == pytest.approx(nbytes / 4)


@pytest.mark.parametrize("name", ["400G", "100G", "NVLink", "10 GbE", "NDR", "200G"])
def test_a_latency_that_is_assumed_to_be_one_microsecond_is_called_ideal(name):
    assert f"ideal {name} · " in rl.explore(network=name).still()


@pytest.mark.parametrize("ranks", [3, 8, 128])
@pytest.mark.parametrize("name", WITH_SWITCH)
def test_a_switch_has_a_port_per_worker_as_in_the_manual(name, ranks):
    setting = Setting(Algorithm(name), RING, ranks)
    steps, time, _ = answers_of(setting).values()
    rounds = {"switch": ranks + 1, "nvls": 2 * ranks + 1}[name]
    assert steps.text.startswith(f"{rounds} rounds")
    assert time.value == pytest.approx(rounds * (1e-6 + setting.nbytes / ranks / 50e9))


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_the_panel_uses_no_term_that_it_has_not_given(name):
    for dtype, fault in zip(FORMATS, (Fault(), Fault(), SLOW_LINK, LATE_RANK), strict=True):
        for answer in answers_of(Setting(Algorithm(name), dtype=dtype, fault=fault)).values():
            assert not re.search(r"NCCL|scal|noise|pipelin|batch|\bport", f"{answer.meaning} {answer.note}")


def test_the_line_under_the_time_explains_that_time():
    card = rl.explore()._headings["Time"].value
    assert "0.04% is fixed delay" in card  # 6 rounds of 1 µs in 14.9 ms
    assert "modelled" in card and "plain tree: 39.8 ms" in card
    assert "includes the fault" in rl.explore(slow=(0, 1))._headings["Time"].value
    assert "time will differ" in rl.explore(algorithm="double_tree")._headings["Time"].value


def test_the_still_begins_by_saying_how_to_get_the_controls_back():
    assert "Run this cell again" in rl.explore().still().partition("</p>")[0]


def test_a_slider_that_returns_to_its_start_compares_nothing():
    explorer = rl.explore(4)
    slider, heading = explorer._controls.widgets["ranks"], explorer._headings["Steps"]
    start = heading.value
    for _ in range(2):
        slider.value = 8
        assert f"× {(7 / 8) / (3 / 4):.2f}" in heading.value and "on 4 ranks" in heading.value
        slider.value = 4
        assert heading.value == start


def test_without_a_question_explain_follows_the_setting_and_says_what_the_model_leaves_out():
    explorer = rl.explore(8)
    explorer._why.value = True
    assert "NCCL" in explorer._explanation.value
    for change, words in (
        ({"dtype": "fp16"}, "called loss scaling"),
        ({"beside": Algorithm("halving")}, "halving can be slower"),
        ({"algorithm": Algorithm("direct")}, "would take 2 rounds"),
        ({"ranks": 256}, "12% for these tiny batches"),
    ):
        assert words not in explorer._explanation.value
        move(explorer, **change)
        assert words in explorer._explanation.value


def test_it_opens_by_saying_what_is_computed_and_then_what_the_factors_compare():
    explorer = rl.explore()
    assert "all-reduce" in explorer._notes["Steps"].value
    move(explorer, dtype="fp16")
    assert "the factor by which" in explorer._notes["Steps"].value
    move(explorer, ranks=3)
    assert "its value on 4 ranks" in explorer._notes["Steps"].value


def test_choosing_the_other_menus_algorithm_swaps_the_two():
    explorer = rl.explore()
    first = explorer._setting
    move(explorer, algorithm=first.beside)
    assert explorer._setting == first.rival
    move(explorer, beside=first.beside)
    assert explorer._setting == first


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
    assert '<mark title="was 14.9 ms">× 0.5</mark>' in explorer.still()
    assert ratios(1, 8)[1] == pytest.approx(7 / 6, rel=0.01) and over_tree("Time") < 1
    assert ratios(2, 10_000)[2] == 1 and over_tree("Time") > 10
    assert "plain tree wins below 20 million parameters" in explorer.still()  # lesson 06's question
    assert ratios(3, rl.Network.preset("400G"))[1] > 0.95
    assert ratios(4, 1024)[2] > 4 and over_tree("Drift") > 4
    assert "Only 16 of the 1,024 ranks" in explorer.still() and "and random gradients" in explorer.still()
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


def add_in_fp32(chunks, rank, send, recv, skipped=None):
    peers = [(rank + k) % len(chunks) for k in range(1, len(chunks))]
    for peer in peers:
        send(chunks[peer], peer)
    total = chunks[rank].astype(np.float32)
    for peer in peers:
        received = recv(peer).astype(np.float32)
        if peer != skipped:
            total += received
    chunks[rank] = total.astype(chunks[rank].dtype)
    for peer in peers:
        send(chunks[rank], peer)
    for peer in peers:
        chunks[peer] = recv(peer)
    return chunks


@pytest.mark.parametrize("dtype", ["fp16", "bf16", "fp8"])
def test_a_function_is_judged_in_the_chosen_format(dtype):
    setting = Setting(Algorithm.of(add_in_fp32, "algorithm"), RING, 16, dtype=dtype)
    assert answers_of(setting)["Drift"].value < 0.7 * answers_of(setting.rival)["Drift"].value
    assert answers_of(setting.but(dtype="fp64"))["Steps"].text == "wrong result"


@pytest.mark.parametrize("dtype", [*FORMATS, "e5m2", "int32"])
@pytest.mark.parametrize("skipped", [0, 15])
def test_a_short_format_does_not_hide_a_lost_input(dtype, skipped):
    def loses_one(chunks, rank, send, recv):
        return add_in_fp32(chunks, rank, send, recv, skipped)

    setting = Setting(Algorithm.of(loses_one, "algorithm"), RING, 16, dtype=dtype)
    assert answers_of(setting)["Steps"].text == "wrong result"


@pytest.mark.parametrize(("skipped", "dtype"), each_once([None, 0, 15], ["fp8", "e5m2"]))
def test_a_lost_input_is_found_without_a_dry_run(dtype, skipped):
    """Without a dry run, `rl.run` cannot tell one lost input in 16 from the rounding of an 8-bit format."""

    def only_8_bits(chunks, rank, send, recv):
        assert chunks[0].itemsize == 1
        return add_in_fp32(chunks, rank, send, recv, skipped)

    setting = Setting(Algorithm.of(only_8_bits, "algorithm"), RING, 16, dtype=dtype)
    assert ("30 rounds" in answers_of(setting)["Steps"].text) == (skipped is None)


def test_the_code_reproduces_a_failure_that_only_the_format_causes():
    def no_halves(chunks, rank, send, recv):
        assert chunks[0].dtype != np.float16, "too short"
        return my_ring(chunks, rank, send, recv)

    explorer = rl.explore(algorithm=no_halves, dtype="fp16")
    assert "too short" in explorer.still()
    with pytest.raises(rl.RinglabError, match="too short"):
        exec(explorer._code.code, {"no_halves": no_halves})
    assert None not in move(explorer, dtype="fp32")


@pytest.mark.parametrize("argument", [weekly("algorithm"), "beside"])
def test_prints_are_shown_once_per_rank_below_the_figures(argument, capsys):
    def talks(chunks, rank, send, recv):
        print("<MARK>")
        print("<MARK>", file=sys.stderr)
        return my_ring(chunks, rank, send, recv)

    explorer = rl.explore(**{argument: talks})
    move(explorer, dtype="bf16", ranks=3)
    assert capsys.readouterr() == ("", "")
    assert explorer.still().count("&lt;MARK&gt;") == 2 * 3 and "<MARK>" not in explorer.still()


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
        ({"ranks": np.ones((4, 8))}, "rl.show_drift"),
        ({"ranks": [[1], [2, 3]]}, "rl.show_drift"),
        ({"data": []}, "data= belongs to rl.show_drift"),
        ({"view": "bits"}, "view= belongs to rl.show_drift"),
        ({"accumulate": "fp32"}, "accumulate= belongs to rl.run"),
        ({"wire_dtype": "bf16"}, "wire_dtype= belongs to rl.run"),
        ({"format": "fp16"}, "do you mean dtype="),
        ({"rank": 3}, "do you mean ranks="),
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


def test_the_time_axis_is_the_same_in_every_format():
    scenes = [rl.explore(dtype=dtype)._figures["Time"].scene for dtype in ("fp32", "fp16", "fp8")]
    axes = [[mark for mark in scene.marks if mark.get("dx")] for scene in scenes]
    assert axes[0] == axes[1] == axes[2] != [] and scenes[0].marks != scenes[1].marks
