"""The explorer's questions in the web book: from a folder, without a kernel and without a network."""

import shutil

import pytest
from axe_playwright_python.sync_playwright import Axe
from bs4 import BeautifulSoup
from playwright.sync_api import expect
from sweeps import one_in

from ringlab.classroom.explorer._answers import answers_of
from ringlab.classroom.explorer._explanation import explanation
from ringlab.classroom.explorer._questions import QUESTIONS
from ringlab.classroom.explorer.panel import Explorer
from ringlab.classroom.lessons import copies
from ringlab.classroom.site import pages

pytestmark = pytest.mark.browser

LAPTOP, PHONE = (1280, 600), (360, 740)
SHOWN = """(panel) => {
  const all = (selector, read) => [...panel.querySelectorAll(selector)].map(read);
  return {
    numbers: all(".ringlab-headline strong", (node) => node.textContent),
    cards: all(".ringlab-numbers > *", (node) => node.textContent),
    notes: all(".ringlab-note", (node) => node.textContent),
    plots: all(".ringlab-plot", (node) => node.querySelector("svg")?.ariaLabel ?? null),
    code: panel.querySelector(".ringlab-code pre").textContent,
  };
}"""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """A book of the first lesson and the explorer."""
    masters = tmp_path_factory.mktemp("course") / "notebooks"
    masters.mkdir()
    for name in ("00_start_here.ipynb", "explorer.ipynb"):
        shutil.copy(copies.masters_folder() / name, masters)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(copies, "masters_folder", lambda: masters)
        return pages.site(tmp_path_factory.mktemp("site"))[0].parent


@pytest.fixture
def explorer(opened, site):
    """explorer(...) opens the page, and gives its panel."""

    def open_(**options):
        panel = opened(site / "explorer.html", **options).locator(".ringlab-explorer")
        expect(panel.get_by_role("button", name="Play")).to_be_attached()
        return panel

    return open_


def choose(panel, index, label):
    """Move the bar's one control, whatever its kind."""
    bar = panel.locator(".ringlab-controls")
    if bar.locator("select").count():
        bar.locator("select").select_option(label=label)
    elif bar.locator("input").count():
        bar.locator("input").fill(str(index))
        expect(bar.locator("input")).to_have_attribute("aria-valuetext", label)
    else:
        bar.get_by_role("button", name=label).click()


def text_of(widget):
    return BeautifulSoup(widget.value, "html.parser").get_text()


def shown_by(live):
    """What a live panel shows, in the form of SHOWN."""
    return {
        "numbers": [answer.text for answer in answers_of(live._controls.read()).values()],
        "cards": [text_of(widget) for widget in live._headings.values()],
        "notes": [text_of(widget) for widget in live._notes.values()],
        "plots": [figure.data.get("description") for figure in live._figures.values()],
        "code": live._code.code,
    }


@pytest.mark.parametrize("question", one_in(3, map(pytest.param, QUESTIONS)), ids=range(1, len(QUESTIONS) + 1))
def test_every_state_of_the_page_equals_the_live_panel(explorer, question):
    panel = explorer()
    panel.get_by_label("Question").select_option(label=question.text)
    first = Explorer(question.start)
    assert panel.evaluate(SHOWN) == shown_by(first)
    controls = first._controls.widgets
    fixed = [widget.description + widget.label for field, widget in controls.items() if field != question.control]
    expect(panel.locator(".ringlab-controls .fixed")).to_have_text(fixed)

    for index, (label, _) in enumerate(controls[question.control].options):
        live = Explorer(question.start)
        live._controls.widgets[question.control].index = index
        choose(panel, index, label)
        assert panel.evaluate(SHOWN) == shown_by(live), label
        run, player = live._stage.state(), panel.locator(".ringlab-player")
        assert f"{run['data']['P']} ranks" in player.get_attribute("aria-label")
        assert (player.get_attribute("data-step") == "0") == (run["step"] == 0)  # a failed run opens at its end

    panel.get_by_role("button", name="Explain").click()
    expect(panel.locator(".ringlab-message")).to_have_text(explanation(live._setting, question), use_inner_text=True)


def test_the_first_page_leads_to_a_small_page_that_names_the_full_explorer(opened, site):
    page = opened(site / "index.html")
    page.get_by_role("main").get_by_role("link", name="the explorer").click()
    expect(page.locator(".ringlab-explorer")).to_be_visible()
    expect(page.get_by_text("python3 lab.py explore")).to_be_visible()
    expect(page.get_by_role("button", name="Run on real processes")).to_have_count(0)
    assert (site / "explorer.html").stat().st_size < 1_500_000


def test_the_page_also_works_as_one_file(opened, tmp_path):
    path = tmp_path / "explorer.html"
    path.write_text(pages.alone(copies.masters_folder() / "explorer.ipynb"), encoding="utf-8")
    panel = opened(path).locator(".ringlab-explorer")
    panel.get_by_role("button", name="fp16").click()
    expect(panel.locator(".ringlab-numbers")).to_contain_text("373 MB")


def test_the_keyboard_moves_the_controls_and_plays_the_ring(explorer):
    panel = explorer()
    keys, player = panel.page.keyboard, panel.locator(".ringlab-player")
    panel.get_by_label("Question").focus()
    for key in ("Tab", "Tab", "Tab", "Enter"):  # past Explain and fp32
        keys.press(key)
    expect(panel.get_by_role("button", name="fp16")).to_have_attribute("aria-pressed", "true")
    expect(panel.locator(".ringlab-spoken")).to_contain_text("373 MB")

    panel.get_by_label("Question").focus()
    for key in ("ArrowDown", "Tab", "Tab", "ArrowRight"):
        keys.press(key)
    expect(panel.locator(".ringlab-numbers")).to_contain_text("8 rounds")  # 2 (P - 1) on five ranks
    for key in ("Tab", " "):
        keys.press(key)
    expect(player).not_to_have_attribute("data-step", "0")


def test_a_laptop_shows_the_control_the_numbers_and_the_ring_without_scrolling(explorer):
    panel = explorer(size=LAPTOP)
    for question in QUESTIONS:
        panel.get_by_label("Question").select_option(label=question.text)
        for part in (".ringlab-controls", ".ringlab-numbers", ".ringlab-stage"):
            expect(panel.locator(part)).to_be_in_viewport(ratio=1)
    assert panel.page.evaluate("scrollY") == 0


@pytest.mark.parametrize(("theme", "size"), [("light", PHONE), ("dark", LAPTOP)])
def test_the_page_is_accessible_and_no_wider_than_the_window(explorer, theme, size):
    panel = explorer(theme=theme, size=size)
    assert panel.evaluate("(node) => node.classList.contains('dark')") == (theme == "dark")
    for index in (0, 1, 2):  # one of each kind of control
        panel.get_by_label("Question").select_option(index=index)
        expect(panel.locator(".ringlab-numbers")).to_be_in_viewport(ratio=1)
        assert panel.evaluate("(node) => node.scrollWidth <= node.clientWidth")
        violations = Axe().run(panel.page, options={"preload": False}).response["violations"]
        assert [one for one in violations if one["impact"] in ("serious", "critical")] == []


@pytest.mark.parametrize("size", [LAPTOP, PHONE, (1920, 900)])
def test_play_is_visible_where_the_text_says_to_press_it(opened, site, size):
    for name in ("index", "00_start_here"):
        page = opened(site / f"{name}.html", size=size)
        text = page.locator("p", has_text="Press Play")
        if name != "index":
            text.evaluate("(node) => node.scrollIntoView()")
        play = page.locator("button.play").first
        expect(play).to_be_in_viewport(ratio=0.99)
        expect(text).to_be_in_viewport(ratio=0.99)
        play.click()
        expect(page.locator("svg.stage").first).to_be_in_viewport(ratio=0.99)


def test_paper_gets_the_still_picture(explorer):
    page = explorer().page
    still = page.locator(".ringlab-guided img").first
    expect(still).to_be_hidden()
    page.emulate_media(media="print")
    expect(still).to_be_visible()
    expect(page.locator(".ringlab-explorer")).to_be_hidden()
