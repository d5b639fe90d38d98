"""The manual's links resolve, its examples run, and its references match the code."""

import ast
import os
import re
import runpy
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

import ringlab as rl

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
PAGES = [*ROOT.glob("*.md"), *sorted(DOCS.glob("*.md")), ROOT / "notebooks" / "claims.md"]


def read(path):
    return path.read_text(encoding="utf-8")


def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", read(page), flags=re.S | re.M)


def examples(page):
    blocks = re.findall(r"(<!-- not run -->\s*)?^```python\n(.*?)^```", read(page), re.S | re.M)
    return "\n".join(code for skipped, code in blocks if not skipped)


def require(module):
    if not find_spec(module) and not os.environ.get("CI"):
        pytest.skip(f"{module} is not installed")


def python(*arguments, cwd):
    done = subprocess.run([sys.executable, *arguments], cwd=cwd, capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]


@pytest.mark.parametrize("page", sorted(PAGES), ids=lambda page: page.name)
def test_links_and_paths_exist(page):
    for file, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", re.sub(r"`[^`\n]*`", "", prose(page))):
        target = page.parent / file if file else page
        assert target.exists(), file
        if anchor:
            headings = re.findall(r"^#+ (.*)", prose(target), re.M)
            anchors = [re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-") for text in headings]
            assert anchor in {*anchors, *(f"{one}-1" for one in anchors if anchors.count(one) > 1)}
    for path in re.findall(r"`((?:ringlab|tests|docs|cluster)/[\w/.-]+)`", prose(page)):
        assert (ROOT / path).exists() or path.endswith("/mine.py"), path


def test_the_readme_links_every_lesson_and_page():
    linked = {ROOT / target for target in re.findall(r"\]\(([^)#]+)", read(ROOT / "README.md"))}
    assert {*ROOT.glob("notebooks/[0-9]*.ipynb"), *DOCS.glob("*.md")} - linked == set()


def test_every_public_name_and_exception_is_documented():
    api, errors = read(DOCS / "api.md"), read(DOCS / "errors.md")
    older = api.partition("\n## Older lessons")[2]
    assert [name for name in rl.__all__ if f"# `rl.{name}`" not in api and f"`rl.{name}`" not in older] == []
    assert [name for name in rl.verdicts.__all__ if f"`{name}`" not in errors] == []


@pytest.mark.slow
def test_every_module_has_a_docstring():
    assert [path for path in (ROOT / "ringlab").rglob("*.py") if not ast.get_docstring(ast.parse(read(path)))] == []


@pytest.mark.slow
def test_the_generated_references_are_current():
    pages = runpy.run_path(str(DOCS / "generate.py"))["pages"]()
    assert [page.name for page, text in pages.items() if read(page) != text] == [], "run python docs/generate.py"


@pytest.mark.slow
@pytest.mark.parametrize("page", sorted(filter(examples, PAGES[:-1])), ids=lambda page: page.name)
def test_the_examples_run(page, tmp_path):
    if "import torch" in examples(page):
        require("torch")
    (tmp_path / "example.py").write_text(examples(page), encoding="utf-8")
    python("example.py", cwd=tmp_path)


@pytest.mark.slow
def test_the_site_builds_without_warnings_and_loads_nothing_remote(tmp_path):
    require("sphinx")
    python("-m", "sphinx", "-q", "-W", DOCS, tmp_path, cwd=ROOT)
    assert '"deadlock"' in read(tmp_path / "searchindex.js")
    for page in tmp_path.glob("*.html"):
        assert not re.search(r'<(script|link|img)[^>]*="https?:', read(page)), page.name
