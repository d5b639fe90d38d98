"""A front end that shows each output in its own sandboxed iframe, connected to a real kernel.

It is stricter than Colab, which has one frame per cell, and it runs scripts the way VS Code does. Without a widget
manager it stands for front ends such as Kaggle's. With a host, each cell has one frame, with that host's colours.
The page is in frames/.
"""

import contextlib
import functools
import json
import queue
import shutil
import subprocess
import sys
from pathlib import Path

from harness import ROOT
from jupyter_client import KernelManager
from playwright.sync_api import expect
from plotly.offline import get_plotlyjs

FRAMES = Path(__file__).with_name("frames")
# The default themes of each host: how it marks its page, the system's preference, and its text and background.
HOSTS = {
    "vscode": [
        {"mark": "vscode-dark", "system": "light", "ink": "#bbbebf", "paper": "#121314"},
        {"mark": "vscode-light", "system": "dark", "ink": "#202020", "paper": "#ffffff"},
        {"mark": "vscode-high-contrast", "system": "light", "ink": "#ffffff", "paper": "#000000"},
        {
            "mark": "vscode-high-contrast-light vscode-high-contrast",
            "system": "dark",
            "ink": "#292929",
            "paper": "#fff",
        },
    ],
    "colab": [
        {"mark": "dark", "system": "light", "ink": "#d5d5d5", "paper": "#383838"},
        {"mark": "light", "system": "dark", "ink": "#212121", "paper": "#ffffff"},
        {"mark": "adaptive", "system": "dark", "ink": "#d5d5d5", "paper": "#383838"},
    ],
}


@functools.cache
def widget_scripts():
    """The frames' widget manager, bundled with ipywidgets from node_modules, and anywidget's module."""
    import anywidget

    options = ["--bundle", "--format=esm", "--minify", "--loader:.css=text", "--log-level=error"]
    command = [shutil.which("npx"), "--no", "--", "esbuild", FRAMES / "manager.js", *options]
    manager = subprocess.check_output(command, cwd=ROOT, encoding="utf-8")
    module = Path(anywidget.__file__).with_name("nbextension") / "index.js"
    return {"manager": manager, "anywidget": module.read_text(encoding="utf-8")}


@contextlib.contextmanager
def kernel(folder, command=(sys.executable, "-m", "ipykernel_launcher")):
    """The client of a new kernel that runs in `folder`."""
    manager = KernelManager()
    manager.kernel_spec.argv = [*command, "-f", "{connection_file}"]
    manager.start_kernel(cwd=folder)
    client = manager.client()
    try:
        client.start_channels()
        client.wait_for_ready(timeout=120)
        yield client
    finally:
        client.stop_channels()
        manager.shutdown_kernel()


class Notebook:
    """Cells in `page`, run by `client`. `scripts` is what `widget_scripts` returns, or None for no widgets."""

    def __init__(self, page, client, scripts, host=None):
        self.page, self._client = page, client
        page.route("**/*", lambda route: route.abort())
        page.expose_function("kernel", self._exchange)
        page.set_content("<!doctype html><body>")
        settings = {"frame": (FRAMES / "frame.js").read_text(encoding="utf-8"), "scripts": scripts}
        if host:
            settings["host"] = {"name": host, "theme": HOSTS[host][0]}
            settings["plotly"] = get_plotlyjs() if host == "vscode" else None  # Colab shows a chart's still picture
        page.evaluate("(settings) => void (window.settings = settings)", settings)
        page.add_script_tag(path=FRAMES / "notebook.js")

    def _exchange(self, kind=None, content=None):
        """Send a message and return its id, or without arguments return what the kernel has published."""
        if kind is not None:
            message = self._client.session.msg(kind, content)
            self._client.shell_channel.send(message)
            return message["header"]["msg_id"]
        found = []
        with contextlib.suppress(queue.Empty):
            while True:
                message = self._client.get_iopub_msg(timeout=0)
                parent = message["parent_header"].get("msg_id")
                found.append({"type": message["msg_type"], "parent": parent, "content": message["content"]})
        return json.loads(json.dumps(found, default=str))

    def run(self, code):
        """Run a cell, which must not raise, and return it."""
        request = self.page.evaluate("(code) => run(code)", code)
        section = self.page.locator(f'[id="{request}"]')
        self.page.wait_for_selector(f'[id="{request}"][data-done]', state="attached")
        assert section.get_attribute("data-error") is None, code
        return Cell(section)


class Cell:
    """The frames of a cell: `cell[n]` by position, `view` with its widget, and `copy` with the widget's static copy."""

    def __init__(self, section):
        self._section = section
        self.view, self.copy = (section.locator(name).content_frame for name in (".view", ".copy"))

    def __getitem__(self, number):
        return self._section.locator("iframe").nth(number).content_frame

    def typed(self):
        """The lines that the static copy says to type."""
        lines = self.copy.locator(".ringlab-typed code")
        lines.first.wait_for()
        return lines.all_inner_texts()


def shows(frame, text):
    expect(frame.locator("body")).to_contain_text(text, use_inner_text=True)
