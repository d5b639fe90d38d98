"""One student on a real JupyterHub, configured with the lines of docs/teaching.md.

It needs root, micromamba, npm and Chromium.
The hub runs twice: with those lines as they stand, and as the nbgitpuller recipe changes them.
The hub and its proxy are installed in a temporary folder and listen on 127.0.0.1. The student's account exists only
during the run, and the hub's environment is not on its PATH.
"""

import contextlib
import json
import os
import re
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import nbformat
import psutil
from commands import RING
from common import CHANNEL, ROOT, TOOL_MISSING, UV, require
from playwright.sync_api import Browser, Locator, Page, expect, sync_playwright

sys.path.append(str(ROOT / "tests" / "views" / "browser"))

from harness import FLAGS, chromium_path

MANUAL = (ROOT / "docs" / "teaching.md").read_text(encoding="utf-8")
STUDENT, PASSWORD, TOKEN = f"student{secrets.token_hex(4)}", secrets.token_hex(), secrets.token_hex()
SECONDS = 300  # after which a step counts as hanging
SYSTEM_PATH = "/usr/local/bin:/usr/bin:/bin"
PROGRESS = ".ringlab-progress.json"
NOTEBOOK = "jupyterapp.shell.currentWidget.content"
CONFIG = """
c.JupyterHub.bind_url = "{0}"
c.JupyterHub.hub_bind_url = "{1}"
c.ConfigurableHTTPProxy.api_url = "{2}"
c.ConfigurableHTTPProxy.command = "{folder}/node_modules/.bin/configurable-http-proxy"
c.JupyterHub.authenticator_class = "dummy"
c.DummyAuthenticator.password = "{password}"
c.Authenticator.allow_all = False
c.Authenticator.allowed_users = ["{student}"]
c.JupyterHub.services = [dict(name="culler", api_token="{token}")]
c.JupyterHub.load_roles = [dict(name="culler", services=["culler"], scopes=["delete:servers"])]
c.Spawner.ip = "127.0.0.1"
c.Spawner.http_timeout = 300
c.Spawner.args = ["--LabApp.expose_app_in_browser=True", "--JupyterNotebookApp.expose_app_in_browser=True"]
c.Spawner.args += ["--LabApp.extension_manager=readonly"]  # the other kind asks a package index
"""


def from_manual(pattern: str) -> str:
    (found,) = re.findall(pattern, MANUAL, re.S)
    return str(found)


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + SECONDS
    while not condition():
        assert time.monotonic() < deadline, what
        time.sleep(0.2)
    print("ok:", what, flush=True)


def running(word: str = "") -> list[psutil.Process]:
    """The student's live processes that have this word in their command."""
    found = psutil.process_iter(["username", "cmdline"])
    return [one for one in found if one.info["username"] == STUDENT and word in " ".join(one.info["cmdline"] or [])]


def install(folder: Path) -> None:
    """Install a Python too, since this one may be in root's home folder, which the student cannot enter."""
    version = (ROOT / ".python-version").read_text().strip()
    subprocess.run(["micromamba", "create", "-qy", "-p", folder / "python", *CHANNEL, f"python={version}"], check=True)
    subprocess.run([*UV, "venv", "--python", folder / "python/bin/python", folder / "venv"], check=True)
    subprocess.run([*UV, "build", "--out-dir", folder], cwd=ROOT, check=True)
    packages = [str(max(folder.glob("*.whl"))), "jupyterhub", "notebook", "nbgitpuller"]
    pip = [*UV, "pip", "install", "--compile-bytecode", "--python", f"{folder}/venv/bin/python"]
    subprocess.run([*pip, "-c", ROOT / "constraints.txt", *packages], check=True)
    subprocess.run(["npm", "install", "--silent", "--prefix", folder, "configurable-http-proxy"], check=True)


@contextlib.contextmanager
def account(folder: Path) -> Iterator[None]:
    subprocess.run(["useradd", "--create-home", "--home-dir", folder / "home", STUDENT], check=True)
    try:
        yield
    finally:
        subprocess.run(["userdel", "--force", STUDENT], check=True)


def for_nbgitpuller(lines: str) -> str:
    """Change the hub's lines as the manual says."""
    lines = re.sub(r'RINGLAB_LESSONS="[^"]*"', from_manual(r"set `(RINGLAB_LESSONS=[^`]*)`"), lines)
    for word in from_manual(r"remove the `([^\n]*?)` lines").split("` and `"):
        lines, count = re.subn(rf".*{word}.*\n", "", lines)
        assert count == 1, word
    return lines


@contextlib.contextmanager
def hub(folder: Path, lines: str) -> Iterator[str]:
    """Run the hub with these lines of configuration. Gives its address."""
    with contextlib.ExitStack() as stack:
        probes = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(3)]
        ports = [probe.getsockname()[1] for probe in probes]
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    private = Path(tempfile.mkdtemp(dir=folder))
    config = CONFIG.format(*urls, folder=folder, student=STUDENT, password=PASSWORD, token=TOKEN)
    (private / "jupyterhub_config.py").write_text(config + lines)
    with contextlib.ExitStack() as stack:
        log = stack.enter_context((folder / "hub.log").open("w"))
        program = folder / "venv/bin/jupyterhub"
        process = subprocess.Popen([program], cwd=private, env={"PATH": SYSTEM_PATH}, stdout=log, stderr=log)
        stack.callback(process.wait)
        stack.callback(process.terminate)  # the hub stops its proxy and the student's server

        def is_up() -> bool:
            assert process.poll() is None, "the hub has exited"
            return "is now running" in log_of(folder)

        try:
            wait_until("the hub is up", is_up)
            yield urls[0]
        except Exception:
            print(log_of(folder)[-5000:])
            raise


def log_of(folder: Path) -> str:
    return (folder / "hub.log").read_text(encoding="utf-8", errors="replace")


def new_page(browser: Browser, address: str) -> Page:
    page = browser.new_page()
    page.set_default_timeout(1000 * SECONDS)
    page.route(re.compile(f"^(?!{re.escape(address)}/|data:|blob:)"), lambda route: route.abort())
    page.on("dialog", lambda dialog: dialog.accept())
    return page


def do(page: Page, command: str) -> None:
    page.evaluate("name => jupyterapp.commands.execute(name).then(() => null)", command)


def await_tour(page: Page, path: str) -> None:
    page.wait_for_url(f"**/user/{STUDENT}/**{path}/tour.ipynb*")
    session = "window.jupyterapp?.shell.currentWidget?.sessionContext"
    page.wait_for_function(f"{session}?.path == '{path}/tour.ipynb' && {session}.kernelDisplayStatus == 'idle'")


def cell(page: Page, text: str) -> Locator:
    """Select the first code cell that has this text, and scroll to it."""
    number = page.evaluate(
        f"""async text => {{
            const has = one => one.model.type == 'code' && one.model.sharedModel.getSource().includes(text);
            {NOTEBOOK}.activeCellIndex = {NOTEBOOK}.widgets.findIndex(has);
            await {NOTEBOOK}.scrollToItem({NOTEBOOK}.activeCellIndex);
            return {NOTEBOOK}.activeCellIndex;
        }}""",
        text,
    )
    return page.locator(f'.jp-NotebookPanel:visible .jp-Cell[data-windowed-list-index="{number}"]')


def run(page: Page, text: str) -> Locator:
    found = cell(page, text)
    do(page, "notebook:run-cell")
    return found


def work(page: Page) -> None:
    """In a fresh kernel: run a cell too early, make a prediction, pass a check, and save."""
    early = run(page, "first_run = ")
    expect(early).to_contain_text("is defined in a cell above that has not run")
    expect(early.locator(".cm-lineNumbers")).to_be_visible()
    run(page, "import ringlab")
    expect(run(page, "first_run = ").locator(".ringlab-player")).to_be_visible()
    question = run(page, "guess_1 = ")
    expect(run(page, "guess_1.reveal")).to_contain_text("Make a guess above")
    cell(page, "guess_1 = ").get_by_role("button", name="a little more").click()
    expect(question).not_to_contain_text("not kept")
    expect(cell(page, "guess_1.reveal")).to_contain_text("That is right")
    cell(page, "def tour_ring")
    answer = RING.replace("my_ring", "tour_ring") + 'rl.check(tour_ring, at_most="ring")  # my work'
    page.evaluate(f"source => {NOTEBOOK}.activeCell.model.sharedModel.setSource(source)", answer)
    expect(run(page, "def tour_ring")).to_contain_text("Passed")
    do(page, "docmanager:save")


def log_in(page: Page, address: str) -> None:
    page.goto(f"{address}/hub/login")
    page.fill("#username_input", STUDENT)
    page.fill("#password_input", PASSWORD)
    page.click("#login_submit")
    page.wait_for_url(f"**/user/{STUDENT}/lab**")


def stop_server(page: Page, address: str) -> None:
    """Stop the student's server as an idle culler does, and log out."""
    assert running("ipykernel")
    page.goto("about:blank")
    page.context.clear_cookies()
    url, headers = f"{address}/hub/api/users/{STUDENT}/server", {"Authorization": f"token {TOKEN}"}
    wait_until("the hub has stopped the server", lambda: page.request.delete(url, headers=headers).status == 204)
    wait_until("nothing runs after that", lambda: not running())


def shells() -> list[psutil.Process]:
    """The student's processes that are bash. The server's own command has that word too."""
    return [one for one in running() if re.match(r"(\S*/)?bash\b", " ".join(one.info["cmdline"] or []))]


def type_in_terminal(page: Page, command: str) -> None:
    before = set(shells())
    do(page, "terminal:create-new")
    wait_until("a terminal opens", lambda: set(shells()) - before)
    page.locator(".jp-Terminal:visible").click()
    page.keyboard.type(f"{command}\n")


def log_in_and_work(page: Page, address: str, folder: Path) -> None:
    log_in(page, address)
    await_tour(page, "ringlab-lessons")
    assert not page.evaluate(f"{NOTEBOOK}.widgets.some(one => one.model.outputs?.length)"), "the copy has answers"
    work(page)
    (server,) = running("jupyterhub-singleuser")
    print(f"The student's server holds {server.memory_info().rss / 1e6:.0f} MB.")
    stop_server(page, address)
    log_in(page, address)
    await_tour(page, "ringlab-lessons")
    expect(cell(page, "def tour_ring")).to_contain_text("# my work")
    do(page, "application:close")
    wait_until("closing the tab stops its kernel", lambda: not running("ipykernel"))
    type_in_terminal(page, "ringlab new-copy 03")
    wait_until("the terminal finds ringlab", lambda: any(folder.glob("home/ringlab-lessons/03_*-2.ipynb")))


def teacher(folder: Path, command: str) -> str:
    environment = {"PATH": f"{folder}/venv/bin:{SYSTEM_PATH}"}
    return subprocess.check_output(["sh", "-ec", command], cwd=folder, env=environment, text=True)


def push(folder: Path) -> None:
    teacher(folder, "cd course; git add -A; git -c user.name=T -c user.email=teacher@example.org commit -qm Lessons")


def publish(folder: Path) -> None:
    """Make the course with the manual's commands, try it out as its teacher, and commit everything."""
    course = folder / "course"
    teacher(folder, from_manual(r"```sh\n(RINGLAB_LESSONS=course .*?)```"))
    lessons = {path.name for path in course.glob("[!.]*") if path.is_file()}
    (course / PROGRESS).write_text(json.dumps({"exercises": {"the_teachers": True}}))
    teacher(folder, "cd course; ringlab report .; RINGLAB_LESSONS=. python -c 'import ringlab; ringlab.reset(1)'")
    teacher(folder, "git init -q -b main course")
    push(folder)
    assert set(teacher(folder, "git -C course ls-files").split()) == {*lessons, ".gitignore"}
    trust = f"[safe]\ndirectory = {course}\ndirectory = {course}/.git\n"  # a local repository of another user
    (folder / "home/.gitconfig").write_text(trust)


def update(folder: Path) -> None:
    """Edit the tour's text and code. A new code cell goes into a file of another name, as the manual advises."""
    course = folder / "course"
    tour = nbformat.read(course / "tour.ipynb", as_version=4)
    tour.cells[0].source = tour.cells[0].source.replace("# ", "# Updated: ", 1)
    place = next(place for place, one in enumerate(tour.cells) if "first_run = " in one.source)
    tour.cells[place].source += "  # edited code"
    tour.cells.insert(place, nbformat.v4.new_markdown_cell("New text"))
    nbformat.write(tour, course / "tour.ipynb")
    tour.cells.insert(place + 1, nbformat.v4.new_code_cell("new_code = 1"))
    nbformat.write(tour, course / "week2.ipynb")
    push(folder)


def pull_and_work(page: Page, address: str, folder: Path) -> None:
    """Follow the nbgitpuller link, work in Notebook 7, take an update, report, reset, and start again."""
    course, mine = folder / "course", folder / "home/course"
    link = address + from_manual(r"https://HUB(\S*)").replace("URL", course.as_uri())

    def pull() -> str:
        page.goto(link)
        await_tour(page, "course")
        return (mine / "tour.ipynb").read_text(encoding="utf-8")

    def close_tab() -> None:
        do(page, "application:close")
        wait_until("the teacher's copy is closed", lambda: not running("ipykernel"))

    publish(folder)
    log_in(page, address)
    pull()
    close_tab()
    page.goto(f"{address}/user/{STUDENT}/notebooks/course/tour.ipynb")
    await_tour(page, "course")
    work(page)
    progress = (mine / PROGRESS).read_bytes()

    update(folder)
    merged = pull()
    expect(page.get_by_role("heading", name="Updated:")).to_be_attached()
    for text in ("# my work", "# edited code", "New text"):
        assert text in merged, text
    assert "new_code" in (mine / "week2.ipynb").read_text(encoding="utf-8")
    assert (mine / PROGRESS).read_bytes() == progress

    (lesson,) = mine.glob("03_*.ipynb")
    edited = nbformat.read(lesson, as_version=4)
    edited.cells.append(nbformat.v4.new_code_cell("my_work = 1"))
    nbformat.write(edited, lesson)
    cell(page, "import ringlab")
    page.evaluate(f"""{NOTEBOOK}.activeCell.model.sharedModel.setSource('import ringlab as rl; rl.reset("03")')""")
    expect(run(page, "rl.reset(")).to_contain_text("-mine.ipynb")
    (backup,) = mine.glob("03_*-mine.ipynb")
    assert "my_work" in backup.read_text(encoding="utf-8")
    assert "my_work" not in lesson.read_text(encoding="utf-8")
    do(page, "docmanager:save")
    close_tab()
    type_in_terminal(page, "cd; ringlab report")
    report = folder / "home/ringlab-report.json"
    wait_until("the student's report is written", report.exists)
    assert json.loads(report.read_bytes())["exercises"] == {"tour_ring": True}
    assert "1 of 2" in teacher(folder, f"ringlab grade {report} --masters course --lesson tour")

    (mine / "tour.ipynb").rename(mine / "old.ipynb")
    assert pull() == (course / "tour.ipynb").read_text(encoding="utf-8")


def main(folder: Path) -> None:
    folder.chmod(0o755)
    install(folder)
    lines = from_manual(r"```python\n(.*?)```")
    with account(folder), sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium_path(), args=FLAGS)
        with hub(folder, lines) as address:
            log_in_and_work(new_page(browser, address), address, folder)
        wait_until("nothing runs after the hub is stopped", lambda: not running())
        shutil.rmtree(folder / "home/ringlab-lessons")
        with hub(folder, for_nbgitpuller(lines)) as address:
            page = new_page(browser, address)
            pull_and_work(page, address, folder)
            stop_server(page, address)


if __name__ == "__main__":
    require("micromamba", "npm", "git", "useradd", "chromium")
    if os.geteuid() != 0:
        print("This check needs root, to make the student's account.")
        sys.exit(TOOL_MISSING)
    os.umask(0o022)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the account is removed then too
    expect.set_options(timeout=1000 * SECONDS)
    with tempfile.TemporaryDirectory() as name:
        main(Path(name))
