"""The manual's links resolve, and its examples print what the pages show."""

import ast
import json
import os
import re
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import manual_blocks
import pytest

import ringlab as rl

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
GUIDES = sorted([*ROOT.glob("*.md"), *DOCS.glob("*.md")])
PAGES = [*GUIDES, *sorted(DOCS.glob("api/*.md")), ROOT / "notebooks" / "claims.md"]
SITE_ONLY = {DOCS / name for name in ("index.md", "changelog.md", "contributing.md")}


def read(path):
    return path.read_text(encoding="utf-8")


def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", read(page), flags=re.S | re.M)


def page_id(page):
    return page.relative_to(ROOT).as_posix()


def require(module):
    if not find_spec(module) and not os.environ.get("CI"):
        pytest.skip(f"{module} is not installed")


def python(*arguments, cwd):
    done = subprocess.run([sys.executable, *arguments], cwd=cwd, capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]


@pytest.mark.parametrize("page", PAGES, ids=page_id)
def test_links_and_paths_exist(page):
    for file, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", re.sub(r"`[^`\n]*`", "", prose(page))):
        target = page.parent / file if file else page
        assert target.exists(), file
        if anchor:
            headings = re.findall(r"^#+ (.*)", prose(target), re.M)
            anchors = [re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-") for text in headings]
            assert anchor in {*anchors, *(f"{one}-1" for one in anchors if anchors.count(one) > 1)}, (file, anchor)
    for path in re.findall(r"`((?:ringlab|tests|docs|cluster)/[\w/.-]+)`", prose(page)):
        assert (ROOT / path).exists() or path.endswith("/mine.py"), path


def links_of(page):
    return {(page.parent / target).resolve() for target in re.findall(r"\]\(([^)#]+)", read(page))}


def test_the_readme_links_every_page_and_the_lessons_page_every_lesson():
    assert set(DOCS.glob("*.md")) - SITE_ONLY - links_of(ROOT / "README.md") == set()
    assert set(ROOT.glob("notebooks/[0-9]*.ipynb")) - links_of(DOCS / "lessons.md") == set()


def test_the_pages_that_the_source_and_the_lessons_name_exist():
    sources = [ROOT / "lab.py", *ROOT.glob("ringlab/**/*.py"), *ROOT.glob("lecture/*.py"), *ROOT.glob("notebooks/*.*")]
    named = {page for path in sources for page in re.findall(r"\bdocs/[\w/-]+\.md", read(path))}
    assert "docs/api.md" in named
    assert [page for page in named if not (ROOT / page).exists()] == []


@pytest.mark.slow
def test_the_calls_in_the_readmes_table_run(tmp_path):
    readme = read(ROOT / "README.md")
    example = re.findall(r"```python\n(.*?)```", readme, re.S)
    calls = re.findall(r"`((?:rl\.|run\.|print)[^`]+)`", readme.partition("| For | Write |")[2].partition("\n\n")[0])
    assert len(calls) > 5
    python("-c", "\n".join([*example, "x = y = z = [1, 2]", *calls]), cwd=tmp_path)


def test_every_exception_and_warning_is_explained():
    errors = read(DOCS / "errors.md")
    warnings = ["LowPrecision", "NotFinite", "Overflow", "ThreadEnded", "WrappedAround"]
    assert all(issubclass(getattr(rl, name), RuntimeWarning) for name in warnings)
    assert [name for name in (*rl.verdicts.__all__, *warnings) if f"`{name}`" not in errors] == []


@pytest.mark.slow
def test_the_stated_size_of_a_trace_is_that_of_the_file(tmp_path):
    stated = re.search(r"ring on 64 ranks takes ([\d.]+) MB", read(DOCS / "formats.md"))[1]
    rl.run("ring", ranks=64, wire="virtual").trace.save(tmp_path / "ring.json")
    assert (tmp_path / "ring.json").stat().st_size == pytest.approx(float(stated) * 1e6, rel=0.02)


@pytest.mark.slow
def test_every_module_has_a_docstring():
    assert [path for path in (ROOT / "ringlab").rglob("*.py") if not ast.get_docstring(ast.parse(read(path)))] == []


@pytest.mark.slow
@pytest.mark.parametrize("page", list(filter(manual_blocks.blocks, GUIDES)), ids=page_id)
def test_the_examples_print_what_the_page_shows(page, tmp_path):
    codes, shown = zip(*manual_blocks.blocks(page))
    if "import torch" in "".join(codes):
        require("torch")
    python(manual_blocks.__file__, page, "printed.json", cwd=tmp_path)
    assert json.loads(read(tmp_path / "printed.json")) == list(shown)
