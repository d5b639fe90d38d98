"""Exported pages as a reader meets them: from a folder, without a network. Every lesson is played to its end."""

import json
import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from made_notebooks import asked, code, hostile, text, written
from playwright.sync_api import expect
from solution_pages import needs_solutions
from sweeps import weekly

import ringlab as rl
from ringlab.classroom.lessons import copies
from ringlab.classroom.lessons.core_path import is_core
from ringlab.classroom.notebook_api.claims import CLAIMS
from ringlab.classroom.site import pages, recording

pytestmark = pytest.mark.browser
SERIOUS = ("serious", "critical")
UNANSWERED = "[data-question]:has(.ringlab-choices button[aria-disabled=false], input:not([readonly]))"
# What can be seen after a question, other than the notice that waits for the guess.
SEEN_AFTER = """(question) => [...document.querySelectorAll("main .cell :is(p, pre, li, img, svg, table, summary)")]
    .filter((node) => question.compareDocumentPosition(node) === Node.DOCUMENT_POSITION_FOLLOWING)
    .filter((node) => node.checkVisibility()).map((node) => node.outerHTML.slice(0, 100))"""
IMPOSSIBLE = re.compile(r"shift\W{1,3}enter|trust (the )?notebook|rl\.hint|rl\.guess\(|button[^.]*hints?\b", re.I)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    return pages.site(tmp_path_factory.mktemp("site"))[0].parent


def guess_all(page):
    """Take the first choice of each question, one after the other, until the lesson is at its end. Gives how many."""
    count = 0
    while (question := page.locator(UNANSWERED).first).count():
        assert question.evaluate(SEEN_AFTER) == [], (page.url, question.inner_text())
        if question.locator("input").count():
            question.locator("input").fill("3")
            question.locator("input").press("Enter")
        else:
            question.locator(".ringlab-choices button").first.click()
        count += 1
    return count


def play_all(page):
    """Go a step on in all players, or answer what they ask first; gives how many moved."""
    page.evaluate("document.querySelectorAll('details.ringlab-replay').forEach((one) => (one.open = true))")
    players = page.locator("[data-steps]")
    for number in range(players.count()):
        player = players.nth(number)
        slider = player.get_by_role("slider")  # two runs on one clock have a time rather than a step
        position = "node => node.getAttribute('aria-valuenow') ?? node.value"
        before = slider.evaluate(position)
        forward = player.get_by_role("button", name="Forward")
        if forward.is_enabled():
            forward.click()
        elif player.get_attribute("data-step") == player.get_attribute("data-steps"):  # a failed check opens at the end
            player.get_by_role("button", name="Back").click()
        else:  # A ring's rank first sends the chunk of its own number, and a question puts the focus on that rank.
            player.press(player.get_attribute("data-focus"))
        page.wait_for_function(
            f"([node, before]) => ({position})(node) !== before", arg=[slider.element_handle(), before]
        )
    return players.count()


def draw_all(page):
    """Scroll to each figure, and wait until plotly has drawn it; gives how many there are."""
    figures = page.locator(".figure")
    for number in range(figures.count()):
        figures.nth(number).scroll_into_view_if_needed()
        figures.nth(number).locator(".plot .main-svg").first.wait_for()
    return figures.count()


def findings(page):
    """What axe has to say; test_figures_access.py lets it look at plotly's drawings."""
    report = Axe().run(page, {"exclude": [[".plot"]]}, {"resultTypes": ["violations"], "preload": False})
    return [
        (found["id"], [node["html"][:200] for node in found["nodes"]])
        for found in report.response["violations"]
        if found["impact"] in SERIOUS
    ]


def width_on_a_phone(page):
    """The page's width in a window of 375 px, with everything unfolded."""
    size = page.viewport_size
    page.evaluate("document.querySelectorAll('main .text details').forEach((one) => (one.open = true))")
    page.set_viewport_size({"width": 375, "height": 700})
    width = page.evaluate("document.fonts.ready.then(() => document.documentElement.scrollWidth)")
    page.set_viewport_size(size)
    return width


def is_elective(path):
    return path.name[0].isdigit() and not is_core(path.name)


@pytest.mark.parametrize("electives", [False, weekly(True)], ids=["core", "all"])
def test_every_page_withholds_answers_plays_offline_fits_a_phone_and_is_accessible(opened, site, electives):
    files = sorted(site.glob("*.html"))
    lessons = [path for path in copies.masters_folder().glob("*.ipynb") if path.stem != "explorer"]
    assert len(files) > len(lessons) >= 16
    files = [path for path in files if electives or not is_elective(path)]
    lessons = [path for path in lessons if electives or not is_elective(path)]
    found, played, page = {}, {"guesses": 0, "players": 0, "figures": 0}, opened(files[0])
    for path in files:
        page.goto(path.as_uri())
        for name, act in (("guesses", guess_all), ("players", play_all), ("figures", draw_all)):
            played[name] += act(page)
        assert page.locator(".cell[hidden]").count() == 0
        page.locator("#theme").click()  # the next page remembers it, so every other one is dark
        found[path.name] = findings(page)
        assert width_on_a_phone(page) == 375, path.name
        assert page.locator(".formula:not(:has(.katex))").all_text_contents() == [], path.name
        if path.stem in {lesson.stem for lesson in lessons}:
            assert not IMPOSSIBLE.search(page.locator("main").inner_text()), path.name
    assert {name: wrong for name, wrong in found.items() if wrong} == {}
    texts = "".join(lesson.read_text(encoding="utf-8") for lesson in lessons)
    assert played["guesses"] == texts.count("rl.predict(") >= len(lessons)
    outside_lessons = 2  # on the first page, and in the explorer
    assert played["players"] == outside_lessons + texts.count("mountRing") + texts.count("mountGraph") >= 7
    assert played["figures"] == texts.count('"application/vnd.plotly.v1+json": {') > 0


@needs_solutions
def test_every_link_to_a_solution_lands_on_a_heading_above_closed_folds(opened, site):
    lessons = "".join(path.read_text(encoding="utf-8") for path in copies.masters_folder().glob("*.ipynb"))
    exported = "".join(path.read_text(encoding="utf-8") for path in site.glob("*.html"))
    anchors = re.findall(r'href="solutions\.html#([^"]+)"', exported)
    assert sorted(anchors) == sorted(re.findall(r"\(solutions\.md#([^)]+)\)", lessons))
    page = opened(site / "solutions.html")
    assert set(anchors) == set(page.locator("main h3").evaluate_all("nodes => nodes.map((node) => node.id)"))
    page.goto(f"{page.url}#torus_cost")
    expect(page.locator("#torus_cost")).to_be_in_viewport()
    expect(page.locator("main details[open]")).to_have_count(0)
    fold = page.locator("main details", has_text="def torus_cost(")
    fold.locator("summary").click()
    expect(fold.locator("pre")).to_be_visible()
    expect(fold.locator(".katex").first).to_be_visible()


LIVE_TEXTS = """(nodes) => nodes.filter((node) => node.getAttribute("aria-live") !== "off")
    .map((node) => node.textContent.trim()).filter(Boolean)"""


@pytest.mark.parametrize("name", ["tour", "explorer"])
def test_a_page_says_nothing_to_a_screen_reader_while_it_loads(opened, site, name):
    page = opened(site / f"{name}.html")
    for _ in ("first visit", "with the earlier guesses"):
        page.locator("[data-steps]").first.wait_for(state="attached")
        assert page.locator("[role=status], [aria-live]").evaluate_all(LIVE_TEXTS) == []
        guess_all(page)
        page.reload()


def test_a_search_goes_past_open_questions_without_uncovering_their_answers(opened, site):
    page = opened(site / "03_the_ring_step_by_step.html")
    first_answer = page.locator("[data-answers]").first
    heading = page.locator("main h2", has_text="Summary")
    assert page.locator(".gate").count() == 1 and heading.is_hidden()
    page.get_by_label("Search all lessons").fill("ring step by step summary")
    page.keyboard.press("Enter")
    expect(page.locator("#found a").first).to_be_in_viewport()
    assert findings(page) == []
    page.locator("#found a[href='03_the_ring_step_by_step.html#summary']").click()
    expect(heading).to_be_in_viewport()
    assert first_answer.locator(".outputs").is_hidden()
    assert page.locator(UNANSWERED).first.is_visible(), "its questions can still be answered"


def test_no_way_through_a_page_shows_the_answer_to_an_open_question(opened, tmp_path):
    def asks(name, *after):
        return code(f"{name} = rl.predict('{name}?', [1, 2])\nplot()", asked(f"{name}?", "1 | 2"), *after)

    cells = [text("# One"), asks("a", "chart of a\n"), code("a.reveal(1)", "Answer: 1\n")]
    cells += [text("Because of a.\n\n## Second"), asks("b"), text("## Between"), code("b.reveal(2)", "Answer: 2\n")]
    (tmp_path / "own.html").write_text(pages.alone(written(tmp_path / "own.ipynb", *cells)), encoding="utf-8")
    page = opened(tmp_path / "own.html")

    def seen():
        texts = ("chart of a", "Answer: 1", "Because of a.", "Answer: 2")
        return [one for one in texts if page.get_by_text(one, exact=True).is_visible()]

    assert seen() == []
    page.get_by_role("button", name="Projector view").click()
    page.keyboard.press("Escape")
    assert seen() == []
    page.get_by_role("link", name="Second").click()
    expect(page.locator(".gate")).to_have_count(2)
    assert seen() == []
    page.get_by_role("link", name="Between").click()  # this passes over b, which can then no longer be answered
    expect(page.locator(UNANSWERED)).to_have_count(1)
    assert seen() == ["Answer: 2"]
    page.get_by_role("button", name="Skip this question").click()
    assert len(seen()) == 4


def test_formulas_have_their_own_fonts_and_wide_ones_scroll(opened, tmp_path):
    wide = r"$$\underbrace{" + " + ".join(["x_i"] * 30) + r"}_{\text{sum}}$$"
    book = written(tmp_path / "own.ipynb", text(f"# One\n\n{wide}\n\nAnd $a < b$."))
    (tmp_path / "own.html").write_text(pages.alone(book, stranger=True), encoding="utf-8")
    page = opened(tmp_path / "own.html", size=(375, 700))
    assert width_on_a_phone(page) == 375
    assert page.locator(".katex").count() == 2
    loaded = page.evaluate("[...document.fonts].filter((font) => font.status == 'loaded').map((font) => font.family)")
    assert {"KaTeX_Main", "KaTeX_Math"} <= set(loaded)
    expect(page.locator(".formula.display")).to_have_attribute("tabindex", "0")
    assert page.locator(".formula.display").evaluate("(box) => box.scrollWidth > 2 * box.clientWidth")


def test_a_page_without_sections_is_as_wide_as_any_other(opened, tmp_path):
    widths = []
    for name, source in (("bare", "# One"), ("divided", "# One\n\n## Two\n\n## Three")):
        book = written(tmp_path / f"{name}.ipynb", text(source))
        (tmp_path / f"{name}.html").write_text(pages.alone(book), encoding="utf-8")
        widths.append(opened(tmp_path / f"{name}.html").locator("main").bounding_box()["width"])
    assert widths[0] == widths[1]


def test_formulas_side_by_side_are_stacked_where_they_do_not_fit(opened, tmp_path):
    half = " + ".join(["x_i"] * 6)
    source = rf"$${half}, \qquad {half}$$" + "\n\n" + r"$$\left( a \qquad b \right)$$"
    book = written(tmp_path / "own.ipynb", text(f"# One\n\n{source}"))
    (tmp_path / "own.html").write_text(pages.alone(book), encoding="utf-8")
    page = opened(tmp_path / "own.html")
    pair, bracketed = page.locator(".formula.display").all()
    assert bracketed.locator(".katex").count() == 1
    first, second = (part.bounding_box() for part in pair.locator(".katex").all())
    assert first["y"] == second["y"] and first["x"] + first["width"] < second["x"]
    page.set_viewport_size({"width": 375, "height": 700})
    first, second = (part.bounding_box() for part in pair.locator(".katex").all())
    assert first["y"] + first["height"] <= second["y"]
    assert pair.evaluate("(box) => box.scrollWidth == box.clientWidth")


def test_the_kill_panel_replays_its_recording(opened, tmp_path):
    book = written(tmp_path / "own.ipynb", text("# One"), code("rl.training.live()", {"text/plain": "press Start"}))
    (tmp_path / "own.html").write_text(pages.alone(book), encoding="utf-8")
    page = opened(tmp_path / "own.html")
    frames = json.loads(recording.FILE.read_text(encoding="utf-8"))
    dead = page.locator(".ringlab-dead")
    expect(dead).to_have_count(len(recording.KILLS))
    assert "Start" not in page.locator("[data-recording]").inner_text()
    page.get_by_role("button", name="Play the recording").click()
    expect(dead).to_have_count(0)
    page.get_by_role("slider").fill(f"{next(frame['seconds'] for frame in frames if frame.get('deaths')):g}")
    expect(dead).to_have_count(1)
    page.get_by_role("button", name="Pause").click()


def test_the_projector_view_shows_one_step_after_the_other_and_no_answers(opened, tmp_path):
    file = tmp_path / "lesson.html"
    file.write_text(pages.alone(copies.masters_folder() / "00_start_here.ipynb"), encoding="utf-8")
    page = opened(file)
    page.get_by_role("button", name="Projector view").click()
    steps = page.locator("#steps span")
    assert steps.inner_text().startswith("1 of ")
    assert page.locator(".later").count() == int(steps.inner_text().split()[-1]) - 1
    while not page.locator(".now .ringlab-choices").count():
        page.keyboard.press("PageDown")
    assert page.locator(".now [aria-disabled=false]").count() > 1
    assert page.locator(".now .ringlab-right").count() == 0
    assert page.locator("[data-answers] pre").first.is_hidden()
    page.keyboard.press("Escape")
    assert page.locator(".later").count() == 0 and steps.is_hidden()


@pytest.mark.parametrize("size", [(1280, 720), (1920, 1080)])
def test_every_animation_of_an_own_notebook_plays_and_fits_the_projector_view(opened, tmp_path, size):
    run = rl.run("ring", ranks=8, wire="virtual")
    shown = [{"text/html": figure._repr_html_()} for figure in (rl.show(run), rl.curves(), rl.show_drift())]
    book = written(tmp_path / "own.ipynb", text("# One"), code("figures()", *shown))
    (tmp_path / "own.html").write_text(pages.alone(book, stranger=True), encoding="utf-8")
    page = opened(tmp_path / "own.html", size=size)
    expect(page.locator("button.play")).to_have_count(len(shown))
    page.get_by_role("button", name="Projector view").click()
    page.keyboard.press("PageDown")
    for _ in shown:
        where = page.locator("#steps span").inner_text()
        while page.locator("#steps span").inner_text() == where:  # the figure before takes its clicks first
            page.keyboard.press("PageDown")
        expect(page.locator(".now button.play")).to_be_in_viewport(ratio=0.999)
        box, room = page.locator(".now").bounding_box(), page.locator("#steps").bounding_box()["y"]
        assert 0 <= box["y"] and box["y"] + box["height"] <= room and 0 <= box["x"] <= size[0] - box["width"]
        assert box["height"] > 0.8 * room or box["width"] > 0.8 * size[0]


def test_a_chart_keeps_its_title_and_labels_on_a_phone(opened, tmp_path):
    lines = {"a line with a rather long name": [1, 2], "another\nwith a note": [2, 1]}
    chart = rl.plot([1, 2], lines, title="A title that is far too long for one line of a phone")
    book = written(tmp_path / "own.ipynb", code("plot()", chart._repr_mimebundle_()))
    (tmp_path / "own.html").write_text(pages.alone(book), encoding="utf-8")
    page = opened(tmp_path / "own.html", size=(390, 800))
    expect(page.locator(".legendtext")).to_have_text([name.replace("\n", "") for name in lines])
    for label in page.locator(".gtitle, .legendtext, .annotation-text").all():
        expect(label).to_be_in_viewport(ratio=0.999)


def test_a_strangers_notebook_does_nothing_and_its_player_plays(opened, tmp_path):
    file = tmp_path / "own.html"
    file.write_text(pages.alone(hostile(tmp_path / "own.ipynb"), stranger=True), encoding="utf-8")
    page = opened(file)
    assert play_all(page) == draw_all(page) == 1
    assert page.evaluate("typeof pwned") == "undefined"


def test_a_number_is_typed_kept_and_can_be_forgotten(opened, tmp_path):
    question = code("g = rl.predict('How many?', number='rounds')", asked("How many?", "a number of rounds"))
    book = written(
        tmp_path / "typed.ipynb", text("# One"), question, code("g.reveal(9)", "Answer: 9\n"), text("The end")
    )
    (tmp_path / "typed.html").write_text(pages.alone(book), encoding="utf-8")
    page = opened(tmp_path / "typed.html")
    assert page.get_by_text("The end").is_hidden()
    page.get_by_label("How many?").fill("300")
    page.keyboard.press("Enter")
    page.get_by_text("You said 300. The answer: 9.").wait_for()
    page.reload()
    assert page.get_by_text("You said 300. The answer: 9.").is_visible() and page.get_by_text("The end").is_visible()
    page.get_by_role("button", name="Forget my guesses").click()
    page.get_by_role("button", name="Skip this question").click()
    assert page.get_by_text("No guess this time. The answer: 9.").is_visible()


def test_the_survey_shows_what_was_answered_in_an_earlier_edition(opened, site):
    page = opened(site / "16_audit_the_sources.html")
    page.evaluate("key => localStorage.setItem(key, 'depends')", f"ringlab before {CLAIMS[1].text}")
    page.reload()
    page.goto(f"{page.url}#five-claims")
    page.locator("[data-survey] fieldset").nth(1).get_by_label("true").check()
    page.get_by_text("What you said, and what the course found").click()
    row = page.locator("details tr", has_text="sends before it receives")
    assert row.locator("td:visible").all_inner_texts()[:2] == ["depends", "true"]
