"""The built manual: its figures are live, fit the page and need no network, and links land on their headings."""

import re
import subprocess
import sys
from pathlib import Path

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

DOCS = Path(__file__).resolve().parents[3] / "docs"
LIVE = {page.stem: page.read_text(encoding="utf-8").count("<!-- live -->\n") for page in sorted(DOCS.glob("*.md"))}
LIVE = {name: count for name, count in LIVE.items() if count}
SIZES = [(1366, 768), (400, 800)]


@pytest.fixture(scope="module")
def manual(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site") / "manual"
    current = tmp_path_factory.mktemp("current")
    sphinx = [sys.executable, "-m", "sphinx", "-q", "-W", DOCS, folder, "-A", "book=../index.html"]
    subprocess.run(sphinx, cwd=current, check=True)
    assert not list(current.iterdir()), "the blocks before a live figure must not write files"
    return folder


def test_the_site_builds_without_warnings_and_loads_nothing_remote(manual):
    def read(name):
        return (manual / name).read_text(encoding="utf-8")

    assert '"deadlock"' in read("searchindex.js")
    for page in manual.rglob("*.html"):
        assert not re.search(r'<(script|link|img)[^>]*="https?:', read(page)), page.name
    assert "<code" in read("cli.html") and "–wire" not in read("cli.html")
    assert "“virtual”" not in read("api/runs.html")


def started(page, count):
    figures = page.locator(".live-figure")
    expect(figures).to_have_count(count)
    for figure in figures.filter(has=page.locator("script")).all():  # a plain chart has no controls
        expect(figure.get_by_role("button").first).to_be_visible()
    return figures


def open_at(page, path, anchor):
    page.goto("about:blank")
    page.goto(f"{path.as_uri()}#{anchor}")


def test_figures_start_fit_and_leave_a_linked_heading_at_the_top(opened, manual):
    assert {"steps", "cost", "drift", "explorer"} <= set(LIVE)
    for size in SIZES:
        for name, count in LIVE.items():
            path = manual / f"{name}.html"
            page = opened(path, size=size)
            started(page, count)
            assert page.evaluate("document.documentElement.scrollWidth") <= size[0], name
            anchors = page.locator("article section[id]").evaluate_all("(all) => all.map((one) => one.id)")
            for anchor in anchors[1:4]:
                open_at(page, path, anchor)
                started(page, count)
                page.wait_for_function(
                    """() => {
                      const { top } = document.querySelector(":target").getBoundingClientRect();
                      const atEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 2;
                      return top > -2 && top < (atEnd ? innerHeight : 120);
                    }"""
                )


def test_the_player_steps_and_follows_the_theme_switch(opened, manual):
    page = opened(manual / "steps.html")
    player = started(page, LIVE["steps"]).first
    player.get_by_role("button", name=re.compile("Forward")).click()
    expect(player.get_by_text(re.compile("Round 0, reduce-scatter")).first).to_be_attached()
    page.locator(".theme-toggle:visible").click()
    expect(page.locator("body")).to_have_attribute("data-jp-theme-light", "false")


def test_the_manual_links_to_the_book_beside_it(opened, manual):
    for name in ("lessons.html", "api/runs.html"):
        link = opened(manual / name).get_by_role("link", name="The course as a web book")
        assert link.evaluate("(link) => link.href") == (manual.parent / "index.html").as_uri()
    link = opened(manual / "lessons.html").get_by_role("link", name=re.compile("^00"))
    assert link.evaluate("(link) => link.href") == (manual.parent / "00_start_here.html").as_uri()


def test_a_search_for_a_name_lists_its_entry_first(browser, manual):
    page = browser.new_page(offline=True)  # not `opened`: from files, Sphinx fails to fetch its excerpts
    anchors = {"rl.run": "rl-run", "run": "rl-run", "rl.Run": "class-rl-run", "Network": "class-rl-network"}
    anchors |= {"run.error": "run-error", "cost.seconds": "rl-cost-seconds", "show_drift": "rl-show-drift"}
    for query, anchor in anchors.items():
        page.goto(f"{(manual / 'search.html').as_uri()}?q={query}")
        expect(page.locator("ul.search li > a").first).to_have_attribute("href", re.compile(f"#{anchor}$"))
    page.close()
