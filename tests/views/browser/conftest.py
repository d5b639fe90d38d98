"""One lab and one Chromium for all browser tests. No page may leave a request to the outside."""

import harness
import pytest
from playwright.sync_api import expect

expect.set_options(timeout=60_000)  # as for the page's own waits: what a kernel sends may arrive at any time


@pytest.fixture(scope="session")
def browser():
    with harness.chromium() as browser:
        yield browser


@pytest.fixture(scope="session")
def server(tmp_path_factory):
    with harness.lab(tmp_path_factory.mktemp("lab")) as server:
        yield server


@pytest.fixture
def page(browser, server):
    """A fresh page. Whatever the test does, nothing may be asked of another machine, and no script may fail."""
    server.reset()
    with harness.page_of(browser, server) as page:
        yield page
        errors = [error for error in page.errors if error != harness.SLOW]
    server.end_kernels()
    assert server.asked_outside() == []
    assert errors == []


@pytest.fixture(scope="session")
def shared_page(browser, server):
    with harness.page_of(browser, server) as page:
        yield page


@pytest.fixture
def lab(shared_page, server, request):
    """As `page`, but with a JupyterLab that tests share, since loading it takes longer than most of them run."""
    page, failures = shared_page, request.session.testsfailed
    server.reset()
    page.set_viewport_size(harness.VIEWPORT)
    page.errors.clear()
    if not harness.has_jupyterlab(page):
        harness.load_jupyterlab(page, server)
    yield page
    errors = [error for error in page.errors if error != harness.SLOW]
    if request.session.testsfailed > failures:  # the next test loads it again
        page.goto("about:blank")
    else:
        harness.close_tabs(page)
    server.end_kernels()
    assert server.asked_outside() == []
    assert errors == []


@pytest.fixture
def lesson(page, server):
    """lesson(name, theme): that lesson, opened."""
    return lambda name, theme="light": harness.Lesson(page, server, name).open(theme)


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
