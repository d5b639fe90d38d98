"""Lesson 06: what it prints follows from the model, its exercises have solutions and name what is wrong."""

import json

import numpy as np
import pytest
from bs4 import BeautifulSoup
from lesson_definitions import NOTEBOOKS, assign, definitions

import ringlab as rl
from ringlab.__main__ import main
from ringlab.views.figures.figures import MIME

check_cost, check_fit = rl.exercises.cost.check, rl.exercises.fit.check

# ---- cost(p, nbytes, alpha, beta) ------------------------------------------------------------------------------------


def cost(p, nbytes, alpha, beta):
    return 2 * (p - 1) * (alpha + beta * nbytes / p)


def test_the_ring_costs_what_the_virtual_wire_takes():
    assert check_cost(cost)
    assert repr(check_cost(cost)) == "passed: your formula matches simulated runs for P = 1 to 9"


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        (lambda p, n, a, b: a + b * n, "That equals a single message"),
        (lambda p, n, a, b: (p - 1) * (a + b * n / p), "That equals one phase."),
        (lambda p, n, a, b: 2 * (p - 1) * (a + b * n), "A message is one chunk"),
        (lambda p, n, a, b: 2 * (p - 1) * a + b * n, "How many bytes does a rank send"),
        (lambda p, n, a, b: 2 * p * (p - 1) * (a + b * n / p), "the work of all ranks"),
        (lambda p, n, a, b: 2 * (a + b * n * (p - 1) / p), "paid in every round"),
        (lambda p, n, a, b: a + 2 * b * n * (p - 1) / p, "paid in every round"),
        (lambda p, n, a, b: 2 * (p - 1) * a + b * n / p, "plus one chunk"),
        (lambda p, n, a, b: 2 * (p - 1) * (a + n / p / b), "It is seconds per byte"),
        (lambda p, n, a, b: 1 / (p - 4), "ZeroDivisionError"),
        (lambda p, n, a, b: "fast", "it should return seconds"),
        (lambda p: p, "does not take that"),
    ],
)
def test_wrong_costs_are_told_why(wrong, said):
    outcome = check_cost(wrong)
    assert not outcome
    assert said in repr(outcome)


def test_the_stubs_are_not_written_yet():
    assert repr(check_cost(lambda p, nbytes, alpha, beta: None)).startswith(
        "not written yet: cost(p, nbytes, alpha, beta)"
    )
    assert repr(check_fit(lambda nbytes, seconds: None)) == "not written yet: fit(nbytes, seconds) gives None"


# ---- fit(nbytes, seconds) --------------------------------------------------------------------------------------------


def fit(nbytes, seconds):
    import numpy

    n, t = numpy.array(nbytes), numpy.array(seconds)
    equations = numpy.stack([14 / t, 1.75 * n / t], axis=1)
    alpha, beta = numpy.linalg.lstsq(equations, numpy.ones(len(t)), rcond=None)[0]
    return alpha, beta


def of_seconds(nbytes, seconds):
    import numpy

    equations = numpy.stack([14 * numpy.ones(len(nbytes)), 1.75 * numpy.array(nbytes)], axis=1)
    return tuple(numpy.linalg.lstsq(equations, numpy.array(seconds), rcond=None)[0])


def of_whole_times(nbytes, seconds):
    import numpy

    n, t = numpy.array(nbytes), numpy.array(seconds)
    return tuple(numpy.linalg.lstsq(numpy.stack([1 / t, n / t], axis=1), numpy.ones(len(t)), rcond=None)[0])


def test_the_fit_of_the_a100s_has_a_solution():
    assert (
        repr(check_fit(fit)) == "passed: the A100s fit a latency of 4.0 µs and a bandwidth of 210.6 GB/s, to within 36%"
    )


def fit_whole(nbytes, seconds):
    return np.linalg.lstsq(np.eye(2), np.ones(2), rcond=None)


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        (
            of_seconds,
            "the least absolute error",
        ),
        (of_whole_times, "intercept and slope of the total time"),
        (lambda n, t: np.power(fit(n, t), [1, -1]), "equals the bandwidth"),
        (lambda n, t: fit(n, t)[::-1], "swapped"),
        (fit_whole, "should return two numbers"),
        (lambda n, t: 5e-6, "it should return two numbers: (alpha, beta)"),
        (lambda n, t: n[99], "IndexError"),
    ],
)
def test_wrong_fits_are_told_why(wrong, said):
    outcome = check_fit(wrong)
    assert not outcome
    assert said in repr(outcome)


# ---- the numbers of the lesson ---------------------------------------------------------------------------------------


def test_the_lessons_formula_matches_a_simulated_ring_with_additions():
    for p in (2, 5, 8):
        run = rl.run("ring", [np.ones(400)] * p, wire="virtual", network=rl.Network(3e-6, 2e-9, 5e-10))
        assert definitions("06").ring_time(p, 3200, 3e-6, 2e-9, 5e-10) == pytest.approx(run.seconds)


def test_the_scaled_down_simulation_takes_as_long_as_the_example():
    lesson = assign(definitions("06"), "06", "network", "BUFFER", "small", "slow")
    run = rl.run("ring", ranks=8, size=lesson.small // 8, wire="virtual", network=lesson.slow)
    assert run.seconds == pytest.approx(cost(8, 12e6, 50e-6, 1 / 10e9))
    assert lesson.small == 1_200_000


def test_the_lessons_fit_is_numpys_weighted_fit():
    sizes = 4 ** np.arange(2, 12)
    times = (5e-5 + 1e-9 * sizes) * np.random.default_rng(0).uniform(0.7, 1.3, 10)
    np.testing.assert_allclose(definitions("06").fit_line(sizes, times), np.polyfit(sizes, times, 1, w=1 / times)[::-1])


def test_the_worked_problems():
    def seconds(p, nbytes):
        return rl.cost.seconds("ring", p, nbytes, 5e-6, 1 / 25e9)

    found = [seconds(512, 14e9), seconds(64, 1e8), 161 * seconds(64, 1e8 / 161)]
    assert found == pytest.approx([1.12 + 5.1e-3, 8.5e-3, 109e-3], rel=0.005)
    assert rl.cost.busbw("allreduce", 64, 72e6, seconds(64, 72e6)) == pytest.approx(0.9 * 25e9)


@pytest.mark.parametrize(
    ("answer", "feedback"),
    [
        (lambda r, c, n, a, b: cost(c, n, a, b) + cost(r, n / c, a, b), "passed"),
        (lambda r, c, n, a, b: np.float32(2 * (r + c - 2) * a + cost(r * c, n, 0, b)), "passed"),
        (lambda r, c, n, a, b: cost(r * c, n, a, b), "one ring over all ranks"),
        (lambda r, c, n, a, b: cost(c, n, a, b) + cost(r, n, a, b), "only a part of the buffer"),
        (lambda r, c, n, a, b: cost(c, n, a, b) / 2 + cost(r, n / c, a, b), "rows work twice"),
        (lambda r, c, n, a, b: None, "not written yet"),
    ],
)
def test_the_torus_exercise(answer, feedback):
    torus = rl.exercises.torus
    for cases in (torus.CASES, *torus.fresh(np.random.default_rng(0)).values()):
        outcome = torus.check(answer, questions=cases)
        assert bool(outcome) == (feedback == "passed") and feedback in repr(outcome)


def test_busbw_with_size_follows_s_half():
    alpha, beta = 1e-6, 1 / 50e9
    for ranks in (2, 8, 64):
        half = rl.cost.half_peak(alpha, beta, ranks)
        for size in (half / 9, half, 9 * half):
            took = rl.cost.seconds("ring", ranks, size, alpha, beta)
            assert rl.cost.busbw("allreduce", ranks, size, took) == pytest.approx(50e9 / (1 + half / size))


# ---- the learner's own ring in the bench's table ---------------------------------------------------------------------


@pytest.mark.slow
def test_an_own_ring_stands_in_the_bench_beside_ours():
    def my_ring(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    table = rl.bench.compare(["ring", my_ring], ranks=2, sizes=["4KiB"], wires=["shm"], turns=2)
    assert {row.algorithm for row in table} == {"ring_allreduce", "my_ring"}
    assert all(row.right for row in table)
    assert "my_ring" in str(table)


# ---- the command -----------------------------------------------------------------------------------------------------


def test_ringlab_fit_prints_saves_and_draws(tmp_path, capsys):
    saved, drawn = tmp_path / "fit.json", tmp_path / "fit.html"
    assert main(["fit", "--seconds", "0", "--json", str(saved), "--plot", str(drawn)]) == 0
    said = capsys.readouterr().out
    assert "measured here: wire pipe, 2 ranks on " in said  # a slow machine shows progress first
    assert "fit/measured" in said
    content = json.loads(saved.read_text())
    assert content["alpha"] > 0 and len(content["points"]) == 16 and len(content["residuals"]["message"]) == 8
    page = drawn.read_text()
    assert "fit of messages" in page and "plotly" in page
    assert not BeautifulSoup(page, "html.parser").select("script[src], link[href]")


def test_ringlab_fit_of_a_log(capsys):
    assert main(["fit", str(rl.A100)]) == 0
    said = capsys.readouterr().out
    assert "as a single ring: alpha 4.02 us, 1/beta 210.6 GB/s" in said
    assert main(["fit", str(rl.A100), "--json"]) == 0
    assert len(json.loads(capsys.readouterr().out)["residuals"]) == 20


def test_ringlab_fit_names_nonsense(tmp_path, capsys):
    empty = tmp_path / "empty.log"
    empty.write_text("")
    assert main(["fit", str(empty)]) == 1
    assert "BAD_INPUT: empty.log is empty" in capsys.readouterr().err
    assert main(["fit", "--ranks", "0"]) == 1
    assert "ranks=0" in capsys.readouterr().err


# ---- what the lesson says about messages in a row, and about one slow link -------------------------------------------


def test_8064_messages_and_126_of_them_in_a_row():
    run = rl.run("ring", ranks=64, size=64, wire="virtual", network=rl.Network(1e-6, 0))
    assert (sum(run.messages), set(run.messages), round(1e6 * run.seconds)) == (8064, {126}, 126)


def test_a_ring_of_two_is_the_fastest_and_one_of_64_takes_twice_as_long():
    times = [rl.cost.seconds("ring", p, 100e6, 1e-6, 1 / 50e9) for p in range(2, 10_001)]
    assert times == sorted(times) and len(set(times)) == len(times)
    two, many, more = times[0], times[62], times[510]
    assert 2 < many / two < 2.05
    assert round(100 * (more / many - 1)) == 23


@pytest.mark.parametrize("factor", [2, 10, 50])
def test_the_slowest_link_sets_the_pace_and_the_others_look_idle(factor):
    network = rl.Network.preset("400G")
    both = (network, network.slow_link(3, 4, factor))
    good, bad = (rl.run("ring", ranks=8, size=10**5, wire="virtual", network=n) for n in both)
    assert bad.seconds / good.seconds == pytest.approx(factor)
    shares = rl.busy_links(bad).data[0]["y"]
    assert shares == [pytest.approx(100 if link == 3 else 100 / factor, abs=0.01) for link in range(8)]
    assert f"busy {(100 + 700 / factor) / 8:.0f} % of the time on average" in repr(rl.busy_links(bad))


@pytest.mark.parametrize(("elements", "times"), [(400_000, 10), (8, 1)])
def test_a_tenth_of_one_links_bandwidth_matters_only_for_a_large_buffer(elements, times):
    healthy = rl.Network(alpha=1e-6, beta=1 / 10e9)
    faulty = healthy.but(links={(3, 4): (healthy.alpha, 10 * healthy.beta)})
    before, after = (rl.run("ring", ranks=8, size=elements, wire="virtual", network=n) for n in (healthy, faulty))
    assert after.seconds / before.seconds == pytest.approx(times, rel=0.03)
    if times > 1:  # the bytes alone take this long, however a network treats latency
        assert after.seconds == pytest.approx(2 * 7 / 8 * 8 * elements * 10 * healthy.beta, rel=0.01)
        shares = rl.busy_links(after).data[0]["y"]
        assert shares.pop(3) == pytest.approx(100) and max(shares) < 11


def test_latency_sets_the_time_of_the_smallest_stored_messages_and_bandwidth_that_of_the_largest():
    cells = json.loads(next(NOTEBOOKS.glob("06_*.ipynb")).read_text(encoding="utf-8"))["cells"]
    (figure,) = (cell["outputs"][0]["data"][MIME] for cell in cells if cell["id"] == "l06-13")
    sizes, times = next(np.array([trace["x"], trace["y"]]) for trace in figure["data"] if trace["mode"] == "markers")
    alpha, beta = definitions("06").fit_line(sizes, times)
    assert beta * sizes[0] < alpha / 100 and beta * sizes[-1] > 2 * alpha


def test_the_chart_under_the_slider_draws_the_learners_formula_once_there_is_one():
    lesson = definitions("06")
    assert "(2, 0.0013)" in lesson.draw(12)  # the lesson's example
    lesson.cost = lambda p, nbytes, alpha, beta: nbytes * beta
    assert "your cost (line): (2, 0.0012)" in lesson.draw(12)


def test_busy_links_need_a_network():
    with pytest.raises(rl.verdicts.BadInput, match="busy links need a run on a network"):
        rl.busy_links(rl.run("ring"))
    with pytest.raises(rl.verdicts.BadInput, match="72 links do not go into one picture"):
        rl.busy_links(rl.run("direct", ranks=9, wire="virtual", network=rl.Network(1, 0)))


def test_what_numpy_gives_is_an_answer():
    import numpy

    assert check_fit(lambda nbytes, seconds: numpy.array(fit(nbytes, seconds)))
