"""Exported pages as a reader meets them: from a folder, without a network. Every lesson is played to its end."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from made_notebooks import asked, code, hostile, text, written

from ringlab.classroom.lab import copies
from ringlab.classroom.site import pages

pytestmark = pytest.mark.browser
SERIOUS = ("serious", "critical")


@pytest.fixture
def opened(browser):
    """opened(path, ...) opens a file; afterwards no script may have failed, and nothing been asked of anybody."""
    seen = []

    def open_(path, theme="light", size=(1300, 900)):
        context = browser.new_context(
            viewport={"width": size[0], "height": size[1]}, color_scheme=theme, reduced_motion="reduce", offline=True
        )
        page = context.new_page()
        seen.append((page, []))
        wrong = seen[-1][1]
        page.on("pageerror", lambda error: wrong.append((page.url, str(error))))
        page.on("console", lambda said: said.type in ("error", "warning") and wrong.append((page.url, said.text)))
        page.on("request", lambda asked: asked.url.startswith(("file:", "data:", "blob:")) or wrong.append(asked.url))
        page.goto(path.as_uri())
        return page

    yield open_
    for page, wrong in seen:
        assert wrong == []
        page.context.close()


def guess_all(page):
    """Take the first choice of each question, one after the other, until the lesson is at its end. Gives how many."""
    count = 0
    while page.locator(".gate").count():
        field = page.locator(".cell:not([hidden]) .typed input:not([readonly])")
        if field.count():
            field.first.fill("3")
            field.first.press("Enter")
        else:
            page.locator(".cell:not([hidden]) .ringlab-choices button[aria-disabled=false]").first.click()
        count += 1
    return count


def play_all(page):
    """Go a step on in all players, or answer what they ask first; gives how many moved."""
    players = page.locator("[data-steps]")
    for number in range(players.count()):
        player = players.nth(number)
        before = player.get_attribute("data-step")
        forward = player.get_by_role("button", name="Forward")
        forward.click() if forward.is_enabled() else player.press("1")
        page.wait_for_function(
            "([player, before]) => player.dataset.step !== before", arg=[player.element_handle(), before]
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


def test_every_page_of_the_site_plays_from_a_folder_and_axe_finds_nothing_serious(opened, tmp_path):
    files = [path for path in pages.site(tmp_path) if path.suffix == ".html"]
    lessons = sorted(copies.masters_folder().glob("[0-9]*_*.ipynb"))
    assert len(files) > len(lessons) >= 16
    found, played, page = {}, {"guesses": 0, "players": 0, "figures": 0}, opened(files[0])
    for path in files:
        page.goto(path.as_uri())
        for name, act in (("guesses", guess_all), ("players", play_all), ("figures", draw_all)):
            played[name] += act(page)
        assert page.locator(".cell[hidden]").count() == 0
        page.locator("#theme").click()  # the next page remembers it, so every other one is dark
        found[path.name] = findings(page)
    assert {name: wrong for name, wrong in found.items() if wrong} == {}
    texts = "".join(lesson.read_text(encoding="utf-8") for lesson in lessons)
    assert played["guesses"] == texts.count("rl.predict(") >= 50
    assert played["players"] == 1 + texts.count("mountRing") + texts.count("mountGraph") >= 7
    assert played["figures"] == texts.count('"application/vnd.plotly.v1+json": {') >= 30


def test_a_search_finds_the_place_and_goes_there_past_open_questions(opened, tmp_path):
    pages.site(tmp_path)
    page = opened(tmp_path / "03_the_ring_step_by_step.html")
    assert page.locator(".gate").count() == 1
    page.get_by_label("Search all lessons").fill("why it works")
    page.keyboard.press("Enter")
    page.wait_for_url("**/index.html?q=why+it+works")
    page.locator("#found a", has_text="The ring, step by step: Why it works").click()
    page.wait_for_url("**/03_the_ring_step_by_step.html#why-it-works")
    assert page.locator("#why-it-works").is_visible()
    page.goto(f"{page.url.partition('#')[0]}#counting-rounds-and-bytes")
    page.locator("#counting-rounds-and-bytes").wait_for()
    assert page.locator(".gate").count() == 0
    assert page.locator(".ringlab-choices [aria-disabled=false]").count() > 0, "its questions can still be answered"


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
    assert page.locator(".now [aria-disabled=false]").count() == 4
    assert page.locator(".now .ringlab-right").count() == 0
    assert page.locator("pre", has_text="Answer: 384").is_hidden()
    page.keyboard.press("Escape")
    assert page.locator(".later").count() == 0 and steps.is_hidden()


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
    page.get_by_role("button", name="Go on without a guess").click()
    assert page.get_by_text("No guess this time. The answer: 9.").is_visible()


def test_the_sentences_of_the_first_lesson_come_back_in_the_last(opened, tmp_path):
    pages.site(tmp_path)
    page = opened(tmp_path / "00_start_here.html")
    page.goto(f"{page.url}#before-you-go-on")
    page.locator("[data-survey] fieldset").nth(1).get_by_label("depends").check()
    assert page.get_by_text("4 to go.").is_visible()
    page.goto((tmp_path / "16_audit_the_sources.html").as_uri() + "#before-and-after")
    page.locator("[data-survey] fieldset").nth(1).get_by_label("true").check()
    page.get_by_text("What you said, and what the course found").click()
    row = page.locator("details tr", has_text="a ring deadlocks")
    assert row.locator("td").all_inner_texts()[:2] == ["depends", "true"]
