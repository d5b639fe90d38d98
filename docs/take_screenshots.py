"""Retake the screenshots of a prediction, a failed check, a slide and the poll: python docs/take_screenshots.py.

It needs the test tools, Chromium and Poppler (pdftotext and pdftoppm).
"""

import io
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image
from playwright.sync_api import Browser, Locator, Page

DOCS = Path(__file__).resolve().parent
sys.path.insert(0, str(DOCS.parent / "tests" / "views" / "browser"))

import harness  # noqa: E402

WIDTH = 880  # pixels, about the width of a page on GitHub
DECK = DOCS.parent / "lecture" / "ring-allreduce.pdf"
SLIDE = "Reduce-scatter:"  # the start of its title
VOTES = {"tour-1A": 7, "tour-1B": 4, "tour-1C": 10, "tour-1D": 3}  # made up


def save(name: str, png: bytes) -> None:
    """Write a picture to docs/images, with a palette to keep the file small."""
    path = DOCS / "images" / f"{name}.png"
    with Image.open(io.BytesIO(png)) as image:
        image.convert("RGB").quantize(256, Image.Quantize.MAXCOVERAGE).save(path, optimize=True)
    print(f"{path}: {path.stat().st_size:,} bytes")


def run_cell(lesson: harness.Lesson, cell_id: str, source: str | None = None) -> Locator:
    """Run one cell of an open lesson, with its own code or with `source`, and return the cell."""
    index = [cell["id"] for cell in lesson.cells()].index(cell_id)
    lesson.page.evaluate(
        """async ([index, source]) => {
            const notebook = jupyterapp.shell.currentWidget.content;
            notebook.activeCellIndex = index;
            if (source) notebook.activeCell.model.sharedModel.setSource(source);
            await jupyterapp.commands.execute('notebook:run-cell');
        }""",
        [index, source],
    )
    cell: Locator = lesson.cell(index)
    return cell


def prediction(lesson: harness.Lesson) -> bytes:
    """JupyterLab's window at the tour's first question, after a wrong guess, which gives nothing away."""
    run_cell(lesson, "tour-inputs")
    cell = run_cell(lesson, "tour-question-1")
    cell.get_by_role("button", name="half as many").click()
    cell.locator(".ringlab-status").filter(has_text="You said").wait_for()
    page: Page = lesson.page
    page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
    page.get_by_role("heading", name="Add more ranks").evaluate("heading => heading.scrollIntoView()")
    return page.screenshot()


def failed_check(lesson: harness.Lesson) -> bytes:
    """The notebook's report on the wrong ring of your-algorithm.md."""
    guide = (DOCS / "your-algorithm.md").read_text(encoding="utf-8")
    [ring] = re.findall(r"^def my_ring.*?return chunks\n", guide, re.DOTALL | re.MULTILINE)
    lesson.page.set_viewport_size({"width": WIDTH + 100, "height": 2000})
    cell = run_cell(lesson, "tour-ring", ring + "\n\nrl.check(my_ring)")
    cell.get_by_role("button", name="Hint").wait_for()
    cell.locator("[data-steps]").wait_for(state="attached")  # the folded replay
    return cell.locator(".jp-OutputArea").screenshot()


def slide() -> bytes:
    """The last step of one slide in the deck's PDF."""
    pages = subprocess.check_output(["pdftotext", DECK, "-"], encoding="utf-8").split("\f")
    number = str(max(number for number, text in enumerate(pages, 1) if text.startswith(SLIDE)))
    size = ["-scale-to-x", str(WIDTH), "-scale-to-y", "-1"]
    return subprocess.check_output(["pdftoppm", "-png", "-f", number, "-l", number, *size, DECK])


def poll(browser: Browser, folder: Path) -> bytes:
    """The projector's page for the tour's first question."""
    file = folder / "poll.html"
    codes = [code for code, count in VOTES.items() for _ in range(count)]
    subprocess.run([sys.executable, "-m", "ringlab", "class", "--page", file, "--codes", *codes], check=True)
    with browser.new_page(viewport={"width": WIDTH, "height": 380}) as page:
        page.goto(file.as_uri())
        return page.screenshot(full_page=True)


def main() -> None:
    save("slide", slide())
    with tempfile.TemporaryDirectory() as folder, harness.chromium() as browser:
        save("poll", poll(browser, Path(folder)))
        window = {"width": WIDTH, "height": 620}
        with harness.lab(folder) as server, harness.page_of(browser, server, viewport=window) as page:
            lesson = harness.Lesson(page, server, "tour").open()
            page.evaluate("jupyterapp.shell.collapseLeft()")
            save("prediction", prediction(lesson))
            save("failed-check", failed_check(lesson))


if __name__ == "__main__":
    main()
