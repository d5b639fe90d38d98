"""The cost panel on a page without a kernel: its sliders give what the closed forms give."""

import pytest
from playing import opening  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.browser


def test_sliders_move_the_total_and_the_crossover(show):
    page = show(html=rl.curves(rl.Network(1e-6, 1 / 50e9), nbytes=1e8, ranks=64)._repr_html_()).page
    status, charts = page.get_by_role("status"), page.locator(".charts")
    for slider, position, total, crossover in (
        ("Latency α", "60", "5.2 ms", "P* = 200"),  # 126 * 10 µs + 3.94 ms
        ("Bandwidth 1/β", "60", "1.65 ms", "S* = 320 MB"),  # 64 * 10 µs * 500 GB/s
        ("Ranks P", "0", "220 µs", "S* = 10 MB"),
        ("Buffer size S", "0", "20 µs", "S* = 10 MB"),
    ):
        page.get_by_role("slider", name=slider).fill(position)
        assert f"T = {total}" in status.inner_text()
        assert charts.get_by_text(crossover, exact=True).count() == 1
    assert "latency-bound" in status.inner_text()
    for slider in ("Latency α", "Ranks P"):
        page.get_by_role("slider", name=slider).press("End")
    chart = charts.locator("> svg").last
    name, curve = (one.bounding_box() for one in (chart.get_by_text("latency-bound"), chart.locator("polyline.total")))
    assert name["y"] + name["height"] < curve["y"] + curve["height"] / 2, "the curve stays below the regime's name"
    page.get_by_role("button", name="Reset").click()
    assert "T = 4.06 ms" in status.inner_text() and "bandwidth-bound" in status.inner_text()


@pytest.mark.parametrize(("algorithm", "gamma"), [("ring", 1e-9), ("rabenseifner", 0), ("switch", 0)])
def test_measurements_are_compared_with_the_closed_form(show, algorithm, gamma):
    points = [(6, n, k * rl.cost.seconds(algorithm, 6, n, 1e-5, 1e-9, gamma)) for n, k in ((999, 2), (10**7, 3))]
    figure = rl.curves(rl.Network(1e-5, 1e-9, gamma), "bytes", points=points, algorithm=algorithm)
    page = show(html=figure._repr_html_()).page
    assert "2 to 3 times the model" in page.get_by_role("status").inner_text()
    assert page.locator(".charts > svg").first.locator(".measured").count() == 2


@pytest.mark.parametrize("term", ["latency", "bandwidth"])
def test_the_name_of_a_term_runs_along_its_curve(show, term):
    page = show(html=rl.curves(rl.Network(1e-6, 1 / 50e9), nbytes=1e8, ranks=64)._repr_html_()).page
    farthest = """(chart, term) => {
        const [name, curve] = ["text.name", "polyline"].map((tag) => chart.querySelector(`${tag}.${term}`));
        const points = Array.from({ length: curve.getTotalLength() }, (_, at) => curve.getPointAtLength(at));
        const { matrix } = name.transform.baseVal.consolidate();
        const ends = [-40, 40].map((x) => new DOMPoint(x, 0).matrixTransform(matrix));
        return Math.max(...ends.map((end) => Math.min(...points.map(({ x, y }) => Math.hypot(x - end.x, y - end.y)))));
    }"""
    page.get_by_role("status").wait_for()
    assert [chart.evaluate(farthest, term) < 18 for chart in page.locator(".charts > svg").all()] == [True, True]
