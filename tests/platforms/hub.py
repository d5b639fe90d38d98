"""One student on a real JupyterHub, configured with the lines of docs/teaching.md. Needs root, npm and Chromium.

The hub and its proxy are installed in a temporary folder and listen on 127.0.0.1. The student's account exists only
during the run, and the hub's environment is not on its PATH.
"""

import contextlib
import os
import re
import secrets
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
from common import ROOT, TOOL_MISSING, UV, require
from playwright.sync_api import Locator, Page, expect, sync_playwright

sys.path.append(str(ROOT / "tests" / "views" / "browser"))

from harness import FLAGS, chromium_path

MANUAL = (ROOT / "docs" / "teaching.md").read_text(encoding="utf-8")
STUDENT, PASSWORD, TOKEN = f"student{secrets.token_hex(4)}", secrets.token_hex(), secrets.token_hex()
SECONDS = 300  # after which a step counts as hanging
SYSTEM_PATH = "/usr/local/bin:/usr/bin:/bin"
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
    subprocess.run([*UV, "venv", "--python", sys.executable, folder / "venv"], check=True)
    subprocess.run([*UV, "build", "--out-dir", folder], cwd=ROOT, check=True)
    packages = [str(max(folder.glob("*.whl"))), "jupyterhub", "notebook", "nbgitpuller"]
    pip = [*UV, "pip", "install", "--compile-bytecode", "--python", f"{folder}/venv/bin/python"]
    subprocess.run([*pip, "-c", ROOT / "constraints.txt", *packages], check=True)
    subprocess.run(["npm", "install", "--silent", "--prefix", folder, "configurable-http-proxy"], check=True)


@contextlib.contextmanager
def hub(folder: Path) -> Iterator[str]:
    """Make the account and run the hub. Gives its address."""
    with contextlib.ExitStack() as stack:
        probes = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(3)]
        ports = [probe.getsockname()[1] for probe in probes]
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    private = folder / "hub"
    private.mkdir(0o700)
    config = CONFIG.format(*urls, folder=folder, student=STUDENT, password=PASSWORD, token=TOKEN)
    (private / "jupyterhub_config.py").write_text(config + from_manual(r"```python\n(.*?)```"))
    with contextlib.ExitStack() as stack:
        subprocess.run(["useradd", "--create-home", "--home-dir", folder / "home", STUDENT], check=True)
        stack.callback(subprocess.run, ["userdel", "--force", STUDENT], check=True)
        log = stack.enter_context((folder / "hub.log").open("w"))
        program = folder / "venv/bin/jupyterhub"
        process = subprocess.Popen([program], cwd=private, env={"PATH": SYSTEM_PATH}, stdout=log, stderr=log)
        stack.callback(process.wait)
        stack.callback(process.terminate)  # the hub stops its proxy and the student's server
        wait_until("the hub is up", lambda: process.poll() is not None or "is now running" in log_of(folder))
        try:
            yield urls[0]
        except Exception:
            print(log_of(folder)[-5000:])
            raise


def log_of(folder: Path) -> str:
    return (folder / "hub.log").read_text(encoding="utf-8", errors="replace")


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


def log_in_and_work(page: Page, address: str, folder: Path) -> None:
    page.goto(f"{address}/hub/login")
    page.fill("#username_input", STUDENT)
    page.fill("#password_input", PASSWORD)
    page.click("#login_submit")
    await_tour(page, "ringlab-lessons")
    assert not page.evaluate(f"{NOTEBOOK}.widgets.some(one => one.model.outputs?.length)"), "the copy has answers"
    work(page)
    (server,) = running("jupyterhub-singleuser")
    print(f"The student's server holds {server.memory_info().rss / 1e6:.0f} MB.")
    do(page, "application:close")
    wait_until("closing the tab stops its kernel", lambda: not running("ipykernel"))
    do(page, "terminal:create-new")
    wait_until("a terminal opens", lambda: running("bash"))
    page.locator(".jp-Terminal").click()
    page.keyboard.type("ringlab new-copy 03\n")
    wait_until("the terminal finds ringlab", lambda: any(folder.glob("home/ringlab-lessons/03_*-2.ipynb")))


def pull_and_work(page: Page, address: str, folder: Path) -> None:
    """Follow the nbgitpuller link, work in Notebook 7, and follow it again after the teacher's update."""
    course, pulled = folder / "course", folder / "home/course/tour.ipynb"

    def teacher(command: str) -> None:
        subprocess.run(command, shell=True, cwd=folder, env={"PATH": f"{folder}/venv/bin:{SYSTEM_PATH}"}, check=True)

    commit = "git -C course -c user.name=Teacher -c user.email=teacher@example.org commit -qam Lessons"
    teacher(from_manual(r"RINGLAB_LESSONS=course [^\n]*") + " > /dev/null")
    teacher(f"git init -q -b main course && git -C course add . && {commit}")
    trust = f"[safe]\ndirectory = {course}\ndirectory = {course}/.git\n"  # a local repository of another user
    (folder / "home/.gitconfig").write_text(trust)
    link = address + from_manual(r"https://HUB(\S*)").replace("URL", course.as_uri())
    page.goto(link)
    await_tour(page, "course")
    do(page, "application:close")
    wait_until("the link opened the teacher's copy, and its tab is closed", lambda: not running("ipykernel"))
    page.goto(f"{address}/user/{STUDENT}/notebooks/course/tour.ipynb")
    await_tour(page, "course")
    work(page)
    edited = nbformat.read(course / "tour.ipynb", as_version=4)
    edited.cells[0].source = edited.cells[0].source.replace("# ", "# Updated: ", 1)
    nbformat.write(edited, course / "tour.ipynb")
    teacher(commit)
    page.goto(link)
    await_tour(page, "course")
    expect(page.get_by_role("heading", name="Updated:")).to_be_attached()
    assert "# my work" in pulled.read_text(encoding="utf-8")


def main(folder: Path) -> None:
    folder.chmod(0o755)
    install(folder)
    with hub(folder) as address, sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=chromium_path(), args=FLAGS).new_page()
        page.set_default_timeout(1000 * SECONDS)
        page.route(re.compile(f"^(?!{re.escape(address)}/|data:|blob:)"), lambda route: route.abort())
        page.on("dialog", lambda dialog: dialog.accept())
        log_in_and_work(page, address, folder)
        pull_and_work(page, address, folder)
        assert running("ipykernel")
        culler = playwright.request.new_context(extra_http_headers={"Authorization": f"token {TOKEN}"})
        assert culler.delete(f"{address}/hub/api/users/{STUDENT}/server").ok
        wait_until("nothing runs after the server is stopped", lambda: not running())


if __name__ == "__main__":
    require("npm", "git", "useradd", "chromium")
    if os.geteuid() != 0:
        print("This check needs root, to make the student's account.")
        sys.exit(TOOL_MISSING)
    os.umask(0o022)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the account is removed then too
    expect.set_options(timeout=1000 * SECONDS)
    with tempfile.TemporaryDirectory() as name:
        main(Path(name))
