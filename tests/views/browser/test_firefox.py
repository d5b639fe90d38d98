"""The three animations, as saved pages, in the real Firefox and in WebKitGTK, which has Safari's engine.

Playwright needs patched builds of both, so the test speaks the standard protocols: WebDriver BiDi, which Firefox has
built in, and classic WebDriver to WebKitWebDriver.
"""

import contextlib
import itertools
import json
import os
import shutil
import socket
import subprocess
import threading
import time
import urllib.error
import urllib.request

import harness
import pytest
import websocket

import ringlab as rl

pytestmark = pytest.mark.browser
FIGURES = {
    "player": lambda: rl.show(rl.run("ring", wire="virtual")),
    "cost": lambda: rl.curves(rl.Network(alpha=50e-6, beta=1 / 10e9), nbytes=12e6, view="rounds"),
    "drift": rl.show_drift,
}
HELPERS = """
const root = () => document.body.firstElementChild.shadowRoot;
const all = (css) => [...(root()?.querySelectorAll(css) ?? [])].filter((node) => node.checkVisibility());
const button = (label) => all("button").find((node) => node.textContent.includes(label));
const picture = () => all("svg").map((svg) => svg.outerHTML).join();
const until = async (condition) => { while (!condition()) await new Promise((go) => setTimeout(go, 50)); };
"""
KEEP_ERRORS = """
window.logged = [];
addEventListener("error", (event) => logged.push(event.message));
addEventListener("unhandledrejection", (event) => logged.push(String(event.reason)));
console.error = (...parts) => logged.push(parts.join(" "));
"""


class Browser:
    def click(self, label):
        x, y = json.loads(
            self.run(
                f"""const node = button("{label}");
                node.scrollIntoView();
                const box = node.getBoundingClientRect();
                return JSON.stringify([box.x + box.width / 2, box.y + box.height / 2].map(Math.round));"""
            )
        )
        press = [{"type": kind, "button": 0} for kind in ("pointerDown", "pointerUp")]
        self.act("pointer", {"type": "pointerMove", "x": x, "y": y}, *press)

    def press(self, key):
        self.act("key", *({"type": kind, "value": key} for kind in ("keyDown", "keyUp")))


class Firefox(Browser):
    def __init__(self, connection):
        self.connection, self.ids, self.logged = connection, itertools.count(), []
        self.call("session.new", capabilities={})
        self.call("session.subscribe", events=["log.entryAdded"])
        self.tab = self.call("browsingContext.create", type="tab")["context"]

    def call(self, method, **params):
        self.connection.send(json.dumps({"id": next(self.ids), "method": method, "params": params}))
        while (message := json.loads(self.connection.recv()))["type"] == "event":
            if message["params"]["level"] == "error":
                self.logged.append(message["params"]["text"])
        assert message["type"] == "success", message
        return message["result"]

    def run(self, script):
        """Run the body of an async function that may use HELPERS, and return its result."""
        expression = f"(async () => {{ {HELPERS} {script} }})()"
        done = self.call("script.evaluate", expression=expression, target={"context": self.tab}, awaitPromise=True)
        assert done["type"] == "success", done["exceptionDetails"]["text"]
        return done["result"].get("value")

    def act(self, kind, *actions):
        self.call("input.performActions", context=self.tab, actions=[{"type": kind, "id": kind, "actions": actions}])

    def open(self, page):
        self.logged.clear()
        self.call("browsingContext.navigate", context=self.tab, url=page.as_uri(), wait="complete")

    def errors(self):
        return self.logged


class WebKit(Browser):
    def __init__(self, port, proxy):
        self.address = f"http://127.0.0.1:{port}/session"
        through = {"proxyType": "manual", "httpProxy": proxy, "sslProxy": proxy}
        wanted = {"proxy": through, "timeouts": {"script": 1000 * harness.SECONDS}}
        self.address += "/" + self.call("", capabilities={"alwaysMatch": wanted})["sessionId"]
        self.call("/window/rect", width=1280, height=900)

    def call(self, path, method="POST", **params):
        request = urllib.request.Request(self.address + path, json.dumps(params).encode(), method=method)
        try:
            with harness.OPENER.open(request, timeout=2 * harness.SECONDS) as answer:
                return json.load(answer)["value"]
        except urllib.error.HTTPError as error:
            pytest.fail(error.read().decode())

    def run(self, script):
        return self.call("/execute/sync", script=f"return (async () => {{ {HELPERS} {script} }})()", args=[])

    def act(self, kind, *actions):
        self.call("/actions", actions=[{"type": kind, "id": kind, "actions": actions}])

    def open(self, page):
        """Classic WebDriver has no log, so the page keeps its own, from before its first script."""
        html = page.read_text(encoding="utf-8")
        page.write_text(html.replace("<meta ", f"<script>{KEEP_ERRORS}</script><meta ", 1), encoding="utf-8")
        self.call("/url", url=page.as_uri())

    def errors(self):
        return self.run("return window.logged;")


def missing(what):
    (pytest.fail if os.environ.get("CI") else pytest.skip)(f"needs {what}")


@pytest.fixture(scope="module")
def firefox(tmp_path_factory):
    """Headless, with a profile of its own. What it asks of other machines ends at a proxy that refuses."""
    program = os.environ.get("FIREFOX") or shutil.which("firefox-esr") or shutil.which("firefox")
    if program is None:
        missing("Firefox on the path, or in $FIREFOX")
    profile = tmp_path_factory.mktemp("firefox")
    with contextlib.ExitStack() as stack:
        proxy = stack.enter_context(harness.Refusing())
        stack.callback(proxy.shutdown)
        host, port = proxy.server_address
        through = {"type": 1, "http": host, "http_port": port, "ssl": host, "ssl_port": port}
        never = ["proxy.failover_direct", "proxy.allow_bypass", "connectivity-service.enabled"]
        network = {f"proxy.{name}": value for name, value in through.items()} | dict.fromkeys(never, False)
        network |= {"trr.mode": 5, "dns.disabled": True}
        lines = [f'user_pref("network.{name}", {json.dumps(value)});\n' for name, value in network.items()]
        (profile / "user.js").write_text("".join(lines))
        command = [program, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"]
        environment = os.environ | {"HOME": str(profile), "MOZ_CRASHREPORTER_DISABLE": "1"}
        process = subprocess.Popen([*command, "about:blank"], env=environment, stderr=subprocess.PIPE, text=True)
        stack.callback(process.wait)
        stack.callback(process.terminate)
        watchdog = threading.Timer(harness.SECONDS, process.kill)
        watchdog.start()
        address = next((line.split()[-1] for line in process.stderr if "WebDriver BiDi listening" in line), None)
        watchdog.cancel()
        assert address, "Firefox did not start"
        threading.Thread(target=process.communicate, daemon=True).start()  # so that it never waits for a reader
        connection = websocket.create_connection(
            f"{address}/session", timeout=120, suppress_origin=True, http_no_proxy=["127.0.0.1"]
        )
        stack.callback(connection.close)
        yield Firefox(connection)


def start(stack, command, **options):
    process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.DEVNULL, **options))
    stack.callback(process.terminate)
    return process


def wait_for_port(process, port):
    deadline = time.monotonic() + harness.SECONDS
    while process.poll() is None and time.monotonic() < deadline:
        with contextlib.suppress(ConnectionRefusedError), socket.create_connection(("127.0.0.1", port)):
            return
        time.sleep(0.05)
    pytest.fail(f"{process.args[0]} did not start")


@pytest.fixture(scope="module")
def webkit(tmp_path_factory):
    """On a virtual screen of its own, and behind the same kind of proxy. The driver listens on loopback only."""
    if not (shutil.which("WebKitWebDriver") and shutil.which("Xvfb")):
        missing("WebKitWebDriver and Xvfb (Debian: webkit2gtk-driver, xvfb)")
    with contextlib.ExitStack() as stack:
        proxy = stack.enter_context(harness.Refusing())
        stack.callback(proxy.shutdown)
        command = ["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1400x1000x24"]
        display = start(stack, command, stdout=subprocess.PIPE, text=True).stdout.readline().strip()
        assert display, "Xvfb did not start"
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path_factory.mktemp("webkit"))}
        environment |= {"DISPLAY": f":{display}", "NO_AT_BRIDGE": "1", "DBUS_SESSION_BUS_ADDRESS": "disabled:"}
        driver = start(stack, ["WebKitWebDriver", "--host=127.0.0.1", f"--port={port}"], env=environment)
        wait_for_port(driver, port)
        browser = WebKit(port, proxy.address.removeprefix("http://"))
        stack.callback(browser.call, "", method="DELETE")
        yield browser


@pytest.mark.parametrize("engine", ["firefox", "webkit"])
def test_an_error_while_loading_is_noticed(request, tmp_path, engine):
    browser = request.getfixturevalue(engine)
    (tmp_path / "page.html").write_text('<meta charset="utf-8"><p>Text</p><script>undefinedName;</script>')
    browser.open(tmp_path / "page.html")
    assert len(browser.errors()) == 1


@pytest.mark.parametrize("name", FIGURES)
@pytest.mark.parametrize("engine", ["firefox", "webkit"])
def test_an_animation_loads_plays_and_steps(request, tmp_path, name, engine):
    browser = request.getfixturevalue(engine)
    FIGURES[name]().save(tmp_path / "figure.html")
    browser.open(tmp_path / "figure.html")
    browser.run('await until(() => button("Play") && picture());')
    assert browser.run('return Math.max(...all("svg").map((svg) => svg.getBoundingClientRect().height));') > 150
    browser.click("Play")
    browser.run("const seen = new Set(); await until(() => seen.add(picture()).size >= 3);")
    browser.run('all("[role=slider], input[type=range]")[0].focus();')
    seen = []
    for key in ("\ue011", "\ue010"):  # WebDriver's codes for Home and End
        browser.press(key)
        seen.append(browser.run('await until(() => !button("Pause")); return picture();'))
    assert seen[0] != seen[1] and "NaN" not in "".join(seen)
    assert browser.errors() == []
