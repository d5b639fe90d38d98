"""Ranks start under JupyterLab's debugger, and a start that hangs ends in an error with no process left."""

import contextlib
import itertools
import os
import socket
import subprocess
import sys

import psutil
import pytest
from jupyter_client.manager import start_new_kernel

from ringlab.classroom.lab import start
from ringlab.ranks import channel

pytestmark = pytest.mark.slow
linux = pytest.mark.skipif(sys.platform != "linux", reason="the fork server is for Linux")


@contextlib.contextmanager
def debugged_kernel(folder, settings):
    """A kernel's client, and a function for debug requests, after those that JupyterLab's bug icon sends."""
    manager, client = start_new_kernel(cwd=folder, env=os.environ | {"IPYTHONDIR": str(settings)})
    numbers = itertools.count(1)

    def debug(command, **arguments):
        request = {"type": "request", "seq": next(numbers), "command": command, "arguments": arguments}
        client.control_channel.send(client.session.msg("debug_request", request))
        reply = client.get_control_msg(timeout=60)["content"]
        assert reply["success"], reply
        return reply.get("body")

    try:
        debug("initialize", clientID="jupyterlab", adapterID="python3", pathFormat="path", linesStartAt1=True)
        debug("attach")
        yield client, debug
    finally:
        children = psutil.Process(manager.provisioner.pid).children(recursive=True)
        client.stop_channels()
        manager.shutdown_kernel(now=True)
        for child in children:
            with contextlib.suppress(psutil.NoSuchProcess):
                child.kill()


def test_ranks_start_under_the_debugger_and_breakpoints_still_work(tmp_path):
    with debugged_kernel(tmp_path, tmp_path) as (client, debug):
        for method in (None, "spawn"):
            cell = f"import ringlab as rl\nassert rl.World(2, start={method!r}).run('ring').outputs[0][0] == 11"
            assert client.execute_interactive(cell, timeout=90)["content"]["status"] == "ok"
        cell = "x = 1\nx = 2"
        debug("setBreakpoints", source={"path": debug("dumpCell", code=cell)["sourcePath"]}, breakpoints=[{"line": 2}])
        client.execute(cell)
        while (event := client.get_iopub_msg(timeout=60)["content"]).get("event") != "stopped":
            pass
        assert debug("stackTrace", threadId=event["body"]["threadId"])["stackFrames"][0]["line"] == 2


def test_a_learners_own_process_starts_under_the_labs_debugger(tmp_path):
    with debugged_kernel(tmp_path, start.ipython_folder(tmp_path)) as (client, _):
        cell = "import subprocess, sys; subprocess.run([sys.executable, '-c', 'pass'], check=True, timeout=30)"
        assert client.execute_interactive(cell, timeout=60)["content"]["status"] == "ok"


HANGING = """
import os, sys, psutil, ringlab as rl
from multiprocess import resource_tracker
from ringlab.ranks.launching import forked, launcher
resource_tracker.ensure_running()
before = psutil.Process().children()
os.environ["PYTHONPATH"] = sys.argv[1]
launcher.STARTUP_SECONDS = forked.ANSWER_SECONDS = forked.IMPORT_SECONDS = 0.3
try:
    exec(sys.argv[2])
except (rl.verdicts.StartupFailed, OSError) as error:
    print(error)
left = [child for child in psutil.Process().children(recursive=True) if child not in before]
for child in left:
    child.kill()
sys.exit(len(left))
"""


@linux
@pytest.mark.parametrize(
    ("code", "says"),
    [
        ("rl.World(2).ready()", "the fork server, which starts the ranks, was not up"),
        ("rl.World(2, start='spawn').ready()", "rank 0 was not up"),
        ("forked.server().ask({'load': ['x'] * 10**6})", "the fork server did not answer"),
        ("forked.preload(['torch'], 'PyTorch')", "the import of PyTorch made no progress"),
    ],
)
def test_a_start_that_hangs_is_reported_and_ended(tmp_path, code, says):
    (tmp_path / "sitecustomize.py").write_text("import time; time.sleep(100)")
    done = subprocess.run([sys.executable, "-c", HANGING, tmp_path, code], capture_output=True, text=True, timeout=90)
    assert says in done.stdout, done.stderr
    assert done.returncode == 0


@pytest.mark.skipif(os.name == "nt", reason="there the links are part of the message")
def test_handing_links_to_a_rank_that_does_not_read_has_a_deadline(monkeypatch):
    monkeypatch.setattr(channel, "HAND_OVER_SECONDS", 0)
    ours, theirs = socket.socketpair()
    with ours, theirs, pytest.raises(OSError, match="did not take its links"):
        channel.Channel(ours).hand_over({"padding": bytes(10**7)}, [theirs], os.getpid())
