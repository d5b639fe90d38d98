"""Run a release's own tests against the package in this checkout.

    python tools/released_tests.py REVISION [arguments for pytest]

A test is selected if it uses no private name of ringlab and has since been changed or removed; CI runs the others.
A test includes the helpers, fixtures and constants that it names. Browser and night tests are left out. The tests run
beside the release's lessons and manual. A failure is either new wording or a break in compatibility: read each one.
"""

import argparse
import ast
import io
import os
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PRIVATE = re.compile(r"(\.|import |setattr\([\w.]+, ')_[a-z]\w*\b(?<!_)")  # not display hooks such as _repr_html_
NOT_THE_PACKAGE = {"house", "platforms", "browser"}  # folders of tests
PLUGIN = """
def pytest_collection_modifyitems(items):
    items[:] = [item for item in items if "::".join(item.nodeid.partition("[")[0].split("::")[:2]) in {selected!r}]
"""


def definitions(path: Path) -> dict[str, list[ast.stmt]]:
    """Return the top-level statements of a file by the names that they bind."""
    found: dict[str, list[ast.stmt]] = {}
    for node in ast.parse(path.read_bytes()).body:
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            found[node.name] = [node]
        elif isinstance(node, ast.ImportFrom):
            for alias in node.names:
                found[alias.asname or alias.name] = [ast.ImportFrom(node.module, [alias], node.level)]
        else:
            for part in ast.walk(node):
                if isinstance(part, ast.Name) and isinstance(part.ctx, ast.Store):
                    found.setdefault(part.id, []).append(node)
    return found


def tests_in(path: Path) -> dict[str, str]:
    """Return the source of each test in a file, with everything in that file that it depends on."""
    sources = {name: "\n".join(map(ast.unparse, nodes)) for name, nodes in definitions(path).items()}
    tests = {}
    for test in (name for name in sources if name.lower().startswith("test")):
        needed = [test]
        for name in needed:  # grows as it goes
            needed += sorted(set(re.findall(r"\w+", sources[name])) & sources.keys() - set(needed))
        tests[test] = "\n".join(sources[name] for name in needed)
    return tests


def select(release: Path, current: Path) -> list[str]:
    """Return the pytest ids of the release's tests that use public names only, and that `current` lacks."""
    unchanged = {source for path in current.glob("tests/**/test_*.py") for source in tests_in(path).values()}
    selected = []
    for path in sorted(release.glob("tests/**/test_*.py")):
        relative = path.relative_to(release)
        if NOT_THE_PACKAGE.intersection(relative.parts):
            continue
        for name, source in tests_in(path).items():
            if source not in unchanged and not PRIVATE.search(source):
                selected.append(f"{relative.as_posix()}::{name}")
    return selected


def main() -> int:
    """Unpack the release around today's package, and run the selected tests there."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("revision", help="the release's commit or tag")
    parser.add_argument("pytest_args", nargs=argparse.REMAINDER, help="for example -k ring, or --collect-only")
    args = parser.parse_args()
    git = ["git", "archive", "--format=zip", "-0", args.revision, ":!ringlab"]
    archive = subprocess.run(git, cwd=ROOT, stdout=subprocess.PIPE, check=False)
    if archive.returncode:
        return archive.returncode
    with tempfile.TemporaryDirectory(prefix="ringlab-release-") as folder:
        release = Path(folder)
        with zipfile.ZipFile(io.BytesIO(archive.stdout)) as files:
            files.extractall(release)
        shutil.copytree(ROOT / "ringlab", release / "ringlab")
        selected = select(release, ROOT)
        print(f"{len(selected)} tests of {args.revision} use only public names and have changed since", flush=True)
        if not selected:
            return 0
        # Files, not ids: with ids, one file that cannot be imported would stop pytest from running any.
        paths = sorted({test.partition("::")[0] for test in selected})
        (release / "selected_tests.py").write_text(PLUGIN.format(selected=set(selected)), encoding="utf-8")
        options = ["-p", "selected_tests", "--continue-on-collection-errors", "-m", "not browser and not night"]
        command = [sys.executable, "-m", "pytest", *options, *args.pytest_args, *paths]
        return subprocess.call(command, cwd=release, env=os.environ | {"PYTHONPATH": folder})


if __name__ == "__main__":
    sys.exit(main())
