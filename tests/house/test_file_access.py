"""Two rules for all source files: save through the atomic writer, and never rely on the system's default encoding."""

import ast
import re
from pathlib import Path

import pytest

import ringlab

ROOT = Path(ringlab.__file__).parent
# These write only to descriptors, pipes, or scratch files of their own.
DIRECT_WRITERS = (
    "utils/atomic_write.py",
    "ranks/",
    "backends/",
    "timing/bench/peer",
    "commands/torchrun.py",
    "interop/homework/confirmation.py",
    "interop/homework/real_rank.py",
    "__main__.py",
)
pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def calls():
    """(where, function name, source) of each call that opens a file."""
    found = []
    for path in ROOT.rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_bytes())):
            if isinstance(node, ast.Call):
                name = f".{node.func.attr}" if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")
                if name in ("open", ".read_text", ".write_text", ".write_bytes", ".write_html", ".copyfile"):
                    found.append((f"{path.relative_to(ROOT).as_posix()}:{node.lineno}", name, ast.unparse(node)))
    assert found
    return found


def test_files_are_saved_through_the_atomic_writer(calls):
    writes = [
        where
        for where, name, source in calls
        if name.startswith((".write", ".copy")) or (name == "open" and re.search(r"'w[b+]*'", source))
        if "os.devnull" not in source
    ]
    assert [where for where in writes if not where.startswith(DIRECT_WRITERS)] == []


def test_text_files_are_read_with_an_explicit_encoding(calls):
    """The default is a code page on Windows."""
    implicit = [
        where
        for where, name, source in calls
        if source.endswith(".read_text()")
        or (name == "open" and not re.search(r"encoding=|/proc/|'[rwax]\+?b'", source))
    ]
    assert [where for where in implicit if not where.startswith(DIRECT_WRITERS)] == []
