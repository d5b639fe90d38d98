"""The cost and drift figures on a page without a kernel: their controls, their stills, and where they fit."""

import functools
import re

import numpy as np
import pytest
from axe_playwright_python.sync_playwright import Axe
from playing import opening  # noqa: F401
from playwright.sync_api import expect

import ringlab as rl
from ringlab.views.figures.drift_player import DriftPlayer, default_data
from ringlab.views.player.player import loader
from ringlab.views.scenes.svg import PADDING, WIDTH

pytestmark = pytest.mark.browser
NETWORK = rl.Network(50e-6, 1 / 10e9)

# The smallest text in pixels, the texts that leave the frame, and the pairs that overlap by over `slack` pixels.
LEGIBLE = """(frame, slack) => {
  const edge = frame.getBoundingClientRect();
  const texts = [...frame.querySelectorAll("svg text")].map((node) => [node, node.getBoundingClientRect()])
    .filter(([, box]) => box.width);
  const meet = (a, b) => a.left < b.right && b.left < a.right
    && Math.min(b.bottom - a.top, a.bottom - b.top) > (slack ?? 3);
  const scale = frame.querySelector("svg").getScreenCTM().a;
  return [
    Math.min(...texts.map(([node]) => parseFloat(getComputedStyle(node).fontSize) * scale)),
    texts.filter(([, box]) => box.left < edge.left || box.right > edge.right).map(([node]) => node.textContent),
    texts.flatMap(([a, box], i) => texts.slice(0, i).filter(([, other]) => meet(box, other))
      .map(([b]) => [a.textContent, b.textContent])),
  ];
}"""
# The visible texts and shapes of the live picture and of an SVG file, each with its numbers.
BOTH = """(picture, [file, shift]) => {
  const still = new DOMParser().parseFromString(file, "image/svg+xml").querySelector("g[transform]");
  const shown = (node) => !node.closest("[style*='display: none']") && node.getAttribute("stroke-width") !== "4";
  const numbers = (node, dx) => [
    ...["x", "cx"].map((name) => node.hasAttribute(name) ? +node.getAttribute(name) - dx : 0),
    ...["y", "cy", "r", "width"].map((name) => +node.getAttribute(name)),
    ...(node.getAttribute("d")?.match(/-?[\\d.]+/g) ?? []).map((value, i) => value - (i % 2 ? 0 : dx)),
  ];
  return [[picture, 0], [still, shift]].map(([root, dx]) =>
    [...root.querySelectorAll("text, path, rect, circle")].filter(shown)
      .filter((node) => !node.textContent.includes("drag"))
      .map((node) => [`${node.tagName} ${node.textContent}`, numbers(node, dx)]));
}"""


@functools.cache
def figure(view):
    if view in ("rounding", "spread", "order"):
        data = {name: default_data()[name][:, :256] for name in ("positive", "large")}
        return DriftPlayer(data if view == "spread" else None, [16, 32], [rl.tree_allreduce], False, [view])
    return rl.curves(NETWORK, nbytes=12e6, ranks=None if view == "rounds" else 8, view=view)


VIEWS = ("rounding", "spread", "order", "rounds", "curves", "compare")


@pytest.fixture
def opened(show):
    def page_of(shown, **options):
        page = show(html=shown._repr_html_(), **options).page
        page.locator(".picture text").first.wait_for(state="attached")
        return page

    return page_of


def press(page, name):
    page.get_by_role("button", name=name).click()


def assert_like_saved(page, shown, seconds):
    live, saved = page.locator(".picture").evaluate(BOTH, [shown._svg_at(seconds), PADDING])
    assert [name for name, _ in saved] == [name for name, _ in live]
    for (name, ours), (_, theirs) in zip(saved, live, strict=True):
        assert ours == pytest.approx(theirs, abs=0.3), name


AS_SAVED = f"<style>.ringlab-cost, .ringlab-drift {{ width: {WIDTH - 2 * PADDING + 26}px; max-width: none }}</style>"


@pytest.mark.parametrize("view", VIEWS[:4])
def test_a_saved_step_is_the_live_one(opened, view):
    page, steps = opened(figure(view), head=AS_SAVED), figure(view)._scene.steps
    for step in (0, 3, len(steps) - 1):
        page.get_by_label("Step").fill(str(step))
        assert_like_saved(page, figure(view), steps[step].end)


@pytest.mark.parametrize(
    ("algorithm", "against", "gamma", "p", "view"),
    [
        ("ring", "ranks", 0, 2, "curves"),
        ("ring", "bytes", 1e-9, 6, "curves"),
        ("ring", "ranks", 0, 100, "curves"),
        ("rabenseifner", "ranks", 0, 6, "curves"),
        ("halving", "ranks", 0, 8, "compare"),
        ("ring", "ranks", 0, 5000, "compare"),
        ("star", "bytes", 0, 6, "compare"),
    ],
)
def test_the_saved_chart_is_the_live_one(opened, algorithm, against, gamma, p, view):
    seconds = rl.cost.seconds(algorithm, p, 10**6, 1e-5, 1e-9, gamma)
    points = [(p, 10**6, k * seconds) for k in (2, 3)]
    shown = rl.curves(rl.Network(1e-5, 1e-9, gamma), against, points=points, algorithm=algorithm, view=view)
    page = opened(shown, head=AS_SAVED)
    assert_like_saved(page, shown, shown._frame_time(None))
    caption = "".join(part if isinstance(part, str) else part[0] for part in shown._scene.steps[0].caption)
    for part, words in ((".title", shown._scene.title), (".subtitle", shown._scene.subtitle), (".say", caption)):
        expect(page.locator(part)).to_have_text(words)
    assert "measured times: 2 to 3 × the prediction" in shown._scene.subtitle


@pytest.mark.parametrize(("size", "theme"), [((866, 647), "light"), ((640, 647), "dark"), ((375, 700), "light")])
@pytest.mark.parametrize("view", VIEWS)
def test_it_fits_and_can_be_read(opened, view, size, theme):
    page = opened(figure(view), size=size, theme=theme)
    for last in (False, True):
        if last and view in VIEWS[:4]:
            page.get_by_label("Step").press("End")
        smallest, outside, overlapping = page.locator(".frame").evaluate(LEGIBLE)
        assert (smallest > 11.5, outside, overlapping) == (True, [], [])
        assert page.locator(".frame").bounding_box()["height"] <= size[1] - 20
    if size[0] > 375:
        found = Axe().run(page, context=".ringlab-cost, .ringlab-drift").response["violations"]
        assert [one["id"] for one in found if one["impact"] in ("serious", "critical")] == []


def assert_legible_slide(opened, shown):
    slide = shown._for_slide()
    page = opened(slide)
    assert page.locator(".stage").evaluate(LEGIBLE, 6)[1:] == [[], []]
    key = page.locator(".picture text").last.text_content()
    page.set_content(f'<div style="width: fit-content">{slide._svg_at(slide._frame_time(None))}</div>')
    page.locator("text[stroke]").evaluate_all("halos => halos.forEach((halo) => halo.remove())")
    assert page.locator("div").evaluate(LEGIBLE, 6)[1:] == [[], []]
    assert page.locator("text").last.text_content() == key


@pytest.mark.parametrize(("ranks", "scale", "form"), [(12, 1e-4, "fp16"), (17, 1e-10, "e5m2"), (40, 1e6, "bf16")])
@pytest.mark.parametrize("view", VIEWS[:3])
def test_a_slide_of_own_gradients_can_be_read(opened, view, ranks, scale, form):
    gradients = np.random.default_rng(0).normal(0, scale, (ranks, 3000))
    assert_legible_slide(opened, rl.show_drift({"fc.weight": gradients}, ranks, view=view, dtype=form))


@pytest.mark.parametrize("algorithm", ["ring", "two_way_ring", "parameter_server"])
@pytest.mark.parametrize("view", VIEWS[4:])
def test_a_slide_of_own_measurements_can_be_read(opened, view, algorithm):
    points = [(128, 26.2e6, 0.0123), (128, 26.2e6, 0.0234)]
    assert_legible_slide(opened, rl.curves(NETWORK, points=points, algorithm=algorithm, view=view))


@pytest.mark.parametrize("motion", ["no-preference", "reduce"])
def test_play_runs_from_the_start_and_leaves_the_last_step_to_its_button(opened, motion):
    page, seen = opened(figure("rounds"), clock=True, reduced_motion=motion), set()
    press(page, "Play")
    expect(page.get_by_label("Step")).to_have_value("0")
    for _ in range(32):
        page.clock.run_for(500)
        seen.add(page.locator(".picture rect").last.get_attribute("x"))
    assert len(seen) <= 7 if motion == "reduce" else len(seen) > 15
    expect(page.get_by_role("button", name="Play")).to_be_visible()
    press(page, "Add up by colour")
    page.clock.run_for(1000)
    if motion != "reduce":  # a pause within that step resumes it
        press(page, "Pause")
        press(page, "Play")
    page.clock.run_for(3000)
    expect(page.locator(".title")).to_contain_text("Added up")
    press(page, "Back to rounds")
    page.clock.run_for(4000)
    expect(page.get_by_label("Step")).to_have_attribute("aria-valuetext", "12 ranks have finished")


def test_steps_bits_and_magnifying(opened):
    page = opened(figure("rounding"), clock=True)
    press(page, "Magnify fp32")
    page.clock.run_for(2500)
    expect(page.get_by_role("status")).to_contain_text("Magnified 8,192 times")
    page.get_by_label("Step").press("Home")
    press(page, "Forward")
    page.clock.run_for(2000)
    expect(page.get_by_role("status")).to_contain_text("Rank 1 adds")
    press(page, "Show the bits")
    expect(page.get_by_role("status")).to_contain_text(re.compile(r"fp16 +0\.[01]{11}"))


def test_menus_choose_the_scene(opened):
    page = opened(figure("spread"))
    for name, choice in (("ranks", "32"), ("data", "large")):
        page.get_by_label(name, exact=True).select_option(choice)
    expect(page.get_by_role("img")).to_have_accessible_name(re.compile("32 ranks.*fp16: overflow"))
    page.get_by_label("format").select_option("bf16")
    expect(page.get_by_role("img")).to_have_accessible_name(re.compile(r"bf16: 0\.\d+%"))


def test_tabs_lead_to_the_other_figures(opened):
    page = opened(rl.curves(NETWORK))
    for name, title in (
        ("Rounds", "More ranks"),
        ("Comparison", "The ring is fastest"),
        ("Curves", "The bandwidth term"),
    ):
        press(page, name)
        expect(page.locator(".title")).to_contain_text(title)


def test_names_and_foreign_marks_stay_text(show):
    bad = '"><img src=x onerror="throw 1">'
    data = rl.show_drift({bad: [1] * 9, "other": [3] * 9}, view="rounding").script_data()
    marks = [{"kind": kind, "x": 0, "y": 0, "words": [[bad, bad]], "colour": bad} for kind in ("text", "script")]
    data["figures"][0]["scenes"][0]["marks"] = [{**mark, "r": 1, "onclick": "throw 1"} for mark in marks]
    page = show(html=f"<div><p></p><p></p></div>{loader('scene.mountScene', data, {})}").page
    expect(page.locator(".picture")).to_have_text(bad)
    expect(page.locator("option").first).to_contain_text('"><img')
    assert page.locator(".frame").locator("img, script, [onclick]").count() == 0
