"""What JupyterLab does around a lesson: names, changes that nobody made, kernels that nobody needs, our command."""

import harness
import pytest

import ringlab as rl

pytestmark = pytest.mark.browser


def kernels(server):
    return [kernel["id"] for kernel in server.api("GET", "api/kernels")]


def test_an_opened_lesson_is_unchanged_its_name_is_whole_and_its_kernel_ends_with_its_tab(lesson, server):
    opened = lesson("00_start_here")
    page = opened.page
    page.wait_for_timeout(3000)  # what JupyterLab would change by itself, it changes by now
    assert page.locator(".jp-mod-current.jp-mod-dirty").count() == 0
    cut = page.locator(".jp-DirListing-itemText").evaluate_all(
        "names => names.filter(name => name.scrollWidth > name.clientWidth).map(name => name.textContent)"
    )
    assert cut == []
    # `ringlab` is on the path of kernels, as of terminals
    page.locator(".jp-Notebook .jp-CodeCell .cm-content").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text("!ringlab --version")
    page.keyboard.press("Shift+Enter")
    page.get_by_text(f"ringlab {rl.__version__}", exact=True).wait_for(timeout=1000 * harness.SECONDS)
    page.keyboard.press("Control+s")
    page.wait_for_function("!document.querySelector('.jp-mod-current.jp-mod-dirty')")
    kernel = page.evaluate("jupyterapp.shell.currentWidget.sessionContext.session.kernel.id")
    assert kernel in kernels(server)
    with page.expect_response(lambda answer: answer.request.method == "DELETE" and "api/sessions/" in answer.url):
        page.locator("#jp-main-dock-panel .lm-mod-current .lm-TabBar-tabCloseIcon").click()
    assert kernel not in kernels(server)
