"""Run a release's manual on that release and on this checkout, and print what differs.

    python tools/compare_manual.py REVISION [--manual FOLDER]

Each page's Python blocks run in order, including those marked "not run", whose errors are compared too. The record has
what they print, and the values, verdicts and drawn numbers of what they compute. Measured times differ from run to run;
every other difference is either a correction or a regression, so read each one.
"""

import argparse
import ast
import difflib
import io
import json
import os
import re
import subprocess
import sys
import tempfile
import types
import zipfile
from collections.abc import Iterator
from pathlib import Path

import numpy as np

import ringlab as rl

ROOT = Path(__file__).resolve().parents[1]
WIDTH = 400  # characters of a differing line that are printed


def describe_trace(trace: rl.Trace) -> Iterator[str]:
    if not trace.provenance or trace.ranks > 8:
        return
    try:
        for k in range(trace.rounds):
            yield f"state({k}): {trace.state(k)}"
            yield f"buffers({k}): {trace.buffers(k)!s}"
    except rl.BadInput as error:
        yield f"no values: {error}"
    for event in trace.events:
        yield f"data: {event.data!s}"


def describe(value: object) -> Iterator[str]:
    """Yield a value as text, with the numbers that it recorded or draws."""
    if isinstance(value, types.ModuleType | types.FunctionType | type):
        return
    yield re.sub(r" at 0x\w+", "", repr(value))
    for name in ("outputs", "verdict", "credit"):
        if hasattr(value, name):
            yield f"{name}: {getattr(value, name)}"
    trace = getattr(value, "trace", None)
    if isinstance(trace, rl.Trace):
        yield from describe_trace(trace)
    if isinstance(value, rl.Run) and value.ranks <= 8:
        value = rl.show(value)
    drawn = value.script_data() if hasattr(value, "script_data") else getattr(value, "data", None)
    if isinstance(drawn, dict):
        yield json.dumps(drawn, indent=0, default=str, ensure_ascii=False)


def record(page: Path) -> None:
    """Run a page statement by statement, and print each statement with the values that it produced."""
    np.set_printoptions(threshold=200, linewidth=200)
    source = "\n".join(re.findall(r"^```python\n(.*?)^```", page.read_text(encoding="utf-8"), re.S | re.M))
    script = Path("example.py").resolve()
    script.write_text(source, encoding="utf-8")
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    main.__file__ = str(script)
    names = vars(main)
    for node in ast.parse(source).body:
        print(">>>", ast.unparse(node).partition("\n")[0], flush=True)
        before = dict(names)
        if isinstance(node, ast.Expr):
            node = ast.copy_location(ast.Assign([ast.Name("_", ast.Store())], node.value), node)
        try:
            exec(compile(ast.fix_missing_locations(ast.Module([node], [])), script, "exec"), names)
        except Exception as error:
            print(f"{type(error).__name__}: {error}")
        for name, value in list(names.items()):
            if not name.startswith("__") and before.get(name) is not value:
                print(*(f"{name} {line}" for line in describe(value)), sep="\n", flush=True)


def run_page(page: Path, package: Path) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])  # for this environment's mpiexec
        environment = os.environ | {"PYTHONPATH": str(package), "HOME": folder, "PATH": path, "RINGLAB_PROGRESS": "off"}
        command = [sys.executable, str(Path(__file__).resolve()), "--record", str(page)]
        done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    text = done.stdout + done.stderr + f"exit code {done.returncode}"
    return text.replace(folder, "").replace(str(package), "").splitlines()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("revision", help="the release's commit or tag")
    parser.add_argument("--manual", type=Path, help="take the pages from this checkout instead of the release")
    args = parser.parse_args()
    archive = subprocess.check_output(["git", "archive", "--format=zip", "-0", args.revision], cwd=ROOT)
    with tempfile.TemporaryDirectory(prefix="ringlab-release-") as folder:
        release = Path(folder)
        with zipfile.ZipFile(io.BytesIO(archive)) as files:
            files.extractall(release)
        manual = (args.manual or release).resolve()
        for page in [manual / "README.md", *sorted(manual.glob("docs/*.md"))]:
            if "```python" not in page.read_text(encoding="utf-8") or page.name == "api.md":
                continue
            old, new = run_page(page, release), run_page(page, ROOT)
            print(f"==== {page.name}: {len(old)} lines, {new[-1]}", flush=True)
            for line in list(difflib.unified_diff(old, new, n=1, lineterm=""))[2:]:
                print(line[:WIDTH])


if __name__ == "__main__":
    if sys.argv[1:2] == ["--record"]:
        record(Path(sys.argv[2]))
    else:
        main()
