"""Every kind of output is readable in every theme: in JupyterLab, and in replicas of VS Code and Colab."""

import framed
import harness
import nbformat
import pytest
from contrast import OUTPUTS, SET_UP, too_faint
from playwright.sync_api import expect
from sweeps import weekly

import ringlab as rl

pytestmark = pytest.mark.browser

SETTLED = "() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"


def wait_until_drawn(area, text):
    expect(area.get_by_text(text).filter(visible=True).first).to_be_visible()
    if text.startswith("Hint"):  # a failed check has a folded player
        area.locator(".ringlab-replay").evaluate("(folded) => (folded.open = true)")
        wait_until_drawn(area, "Play")


@pytest.mark.parametrize("host", [weekly("vscode"), "colab"])
def test_editors_with_their_widget_managers(browser, tmp_path, host):
    """The theme changes while each output is on the page, and the system prefers the opposite unless it decides."""
    page, faint = browser.new_page(viewport={"width": 1000, "height": 1600}, reduced_motion="reduce"), {}
    page.set_default_timeout(60_000)
    with framed.kernel(tmp_path) as client:
        notebook = framed.Notebook(page, client, framed.widget_scripts(), host)
        notebook.run(SET_UP)
        for name, (code, text) in OUTPUTS.items():
            body = notebook.run(code)[0].locator("body")
            wait_until_drawn(body, text)
            assert body.locator("details script").count() == 0, name  # VS Code would not run it
            if host == "vscode" and name in ("chart", "in a widget"):
                wait_until_drawn(body.locator(".js-plotly-plot"), "size")
            for theme in framed.HOSTS[host]:
                page.emulate_media(color_scheme=theme["system"])
                body.evaluate("(_, theme) => setTheme(theme)", theme)
                body.evaluate(SETTLED)
                faint[name, theme["mark"], theme["system"]] = too_faint(body)
            page.evaluate("document.body.replaceChildren()")
    page.close()
    assert not any(faint.values()), [(key, texts) for key, texts in faint.items() if texts]


def test_jupyterlab(page, server, tmp_path):
    cells = [nbformat.v4.new_code_cell(code) for code in (SET_UP, *(code for code, _ in OUTPUTS.values()))]
    lesson, faint = harness.Lesson(page, server, "themes"), {}
    lesson.master = tmp_path / "themes.ipynb"
    kernel = {"display_name": "Python 3", "name": "python3"}
    nbformat.write(nbformat.v4.new_notebook(cells=cells, metadata={"kernelspec": kernel}), lesson.master)
    page.set_viewport_size({"width": 1300, "height": 1600})
    lesson.open().run_all()
    for theme in ("Light", "Dark"):
        page.evaluate("theme => jupyterapp.commands.execute('apputils:change-theme', {theme})", f"JupyterLab {theme}")
        expect(page.locator("body")).to_have_attribute("data-jp-theme-name", f"JupyterLab {theme}")
        expect(page.locator("#jupyterlab-splash")).to_have_count(0)
        for number, (name, (_, text)) in enumerate(OUTPUTS.items(), 1):
            area = lesson.cell(number).locator(".jp-Cell-outputArea")
            area.scroll_into_view_if_needed()
            wait_until_drawn(area, text)
            faint[name, theme] = [pair for pair in too_faint(area) if not pair[1].startswith("[")]  # Jupyter's prompt
    assert not any(faint.values()), [(key, texts) for key, texts in faint.items() if texts]


def test_a_player_starts_where_scripts_are_copied_to_the_head(browser):
    """The classic notebook does that, through jQuery."""
    page = browser.new_page()
    page.set_content("<main></main>")
    shown = [rl.show(rl.run("ring", ranks=ranks, wire="virtual"))._repr_html_() for ranks in (3, 3, 4)]
    for html in shown:
        page.evaluate(
            """(html) => {
                const output = document.querySelector("main").appendChild(document.createElement("div"));
                output.innerHTML = html;
                for (const { text } of output.querySelectorAll("script"))
                    document.head.appendChild(Object.assign(document.createElement("script"), { text })).remove();
            }""",
            html,
        )
    for output, ranks in zip(page.locator("main > div").all(), (3, 3, 4), strict=True):
        expect(output.get_by_role("button", name="Play")).to_have_count(1)
        wait_until_drawn(output, f"Each of the {ranks} ranks")
    page.close()
