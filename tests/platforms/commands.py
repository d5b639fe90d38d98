"""Try the main commands as a user would, in an empty folder, with the Python that runs this file.

Usage: python tests/platforms/commands.py [doctor] [run] [check] [export] [grade] [lab]
"""

import contextlib
import csv
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
import traceback
import urllib.request
from importlib.metadata import version
from pathlib import Path

RINGLAB = [sys.executable, "-m", "ringlab"]
TIMEOUT = 600
RING = """def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank - k + 1) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks
"""


def ringlab(*arguments, code=0):
    done = subprocess.run([*RINGLAB, *arguments], input="", capture_output=True, errors="replace", timeout=TIMEOUT)
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout


def doctor():
    if (version("ipywidgets")[0], version("jupyterlab_widgets")[0]) == ("7", "3"):  # the lowest declared versions
        assert "Not ready: widgets." in ringlab("doctor", code=1)
    else:
        assert "This machine is ready" in ringlab("doctor")


def run():
    assert "24 messages" in ringlab("run", "--ranks", "4", "--json", "trace.json")
    assert json.loads(Path("trace.json").read_bytes())["rounds"] == 6


def check():
    Path("mine.py").write_text(RING)
    assert "passed" in ringlab("check", "mine.py:my_ring", "--ranks", "3")


def export():
    ringlab("export", "03", "-o", "lesson.html")
    assert "my_ring" in Path("lesson.html").read_text(encoding="utf-8")


def grade():
    ringlab("new-copy", "03")
    notebook = json.loads(min(Path("lessons").glob("03_*.ipynb")).read_bytes())
    cell = next(c for c in notebook["cells"] if c["cell_type"] == "code" and "def my_ring(" in "".join(c["source"]))
    for name, source in {"right": RING, "wrong": RING.replace("+=", "=")}.items():
        cell["source"] = source + "\n\nrl.check(my_ring)"
        Path(f"{name}.ipynb").write_text(json.dumps(notebook))
    command = "grade", "right.ipynb", "wrong.ipynb", "--lesson", "03", "--jobs", "1", "--csv", "grades.csv"
    ringlab(*command, "--feedback", "feedback", "--trusted")
    assert "my_ring: 1 of 1" in Path("feedback/right.txt").read_text(encoding="utf-8")
    with open("grades.csv", encoding="utf-8-sig", newline="") as file:
        right, wrong = (row for row in csv.DictReader(file) if "my_ring" in row["exercise"])
    assert float(right["points"]) == 1 > float(wrong["points"]), (right, wrong)


def lab():
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    command = [*RINGLAB, "lab", "tour", "--no-browser", "--port", str(port)]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as server:
        watchdog = threading.Timer(TIMEOUT, server.kill)
        watchdog.start()
        try:
            token = next(found[0] for line in server.stdout if (found := re.search(r"token=\w+", line)))
            opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

            def request(path, data=None):
                with opener.open(f"http://127.0.0.1:{port}/{path}?{token}", data) as response:
                    return response.read()

            assert b"jupyter-config-data" in request("lab")
            assert json.loads(request("api/contents/00_start_here.ipynb"))["content"]["cells"]
            assert json.loads(request("api/contents/tour.ipynb"))["content"]["cells"]
            assert "python3" in json.loads(request("api/kernelspecs"))["kernelspecs"]
            request("api/shutdown", b"")
            server.communicate()
            assert server.returncode == 0
        finally:
            watchdog.cancel()
            server.terminate()


def main(names):
    checks = {function.__name__: function for function in (run, doctor, check, export, grade, lab)}
    failed = False
    with (
        tempfile.TemporaryDirectory(prefix="Zoë's lab ", ignore_cleanup_errors=True) as folder,
        contextlib.chdir(folder),
    ):
        os.environ["RINGLAB_LESSONS"] = str(Path(folder, "lessons"))
        for name in names or checks:
            try:
                checks[name]()
                print(f"ringlab {name}: passed", flush=True)
            except Exception:
                failed = True
                print(f"ringlab {name}: FAILED\n{traceback.format_exc()}", flush=True)
    return failed


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
