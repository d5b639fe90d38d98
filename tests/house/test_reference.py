"""The generated API reference is current and complete, and its examples can be pasted and run."""

import ast
import inspect
import re
import runpy
import sys
from pathlib import Path

import manual_blocks
import pytest

import ringlab as rl

pytestmark = pytest.mark.slow

DOCS = Path(__file__).resolve().parents[2] / "docs"
TOPICS = sorted(DOCS.glob("api/*.md"))
EXAMPLES = [
    pytest.param(code, id=f"{page.stem}-{number}")
    for page in TOPICS
    for number, (code, _) in enumerate(manual_blocks.blocks(page))
]


@pytest.fixture
def entries(monkeypatch):
    monkeypatch.syspath_prepend(DOCS)
    from _reference import entries

    return entries


def test_the_generated_pages_are_current(entries):
    pages = runpy.run_path(str(DOCS / "generate.py"))["pages"]()
    stale = [page.name for page, text in pages.items() if page.read_text(encoding="utf-8") != text]
    assert stale == [], "run python docs/generate.py"
    assert set(TOPICS) <= set(pages)


def test_every_public_name_has_exactly_one_entry(entries):
    public = {name for name in dir(rl) if not inspect.ismodule(getattr(rl, name))}
    exported_twice = {"algorithms", "verdicts", "views"}
    for name in {*dir(rl), "backends", "training.model"} - public - exported_twice - {"exercises"}:
        public |= {f"{name}.{member}" for member in entries.public_names(entries.resolve(name))}
    listed = [entry.path for entry in entries.all_entries() if " -> " not in entry.path]
    assert sorted(listed + entries.SETTINGS["omitted"]) == sorted(public), "see docs/_reference/topics.toml"


def test_the_index_leads_with_the_names_of_help():
    index = (DOCS / "api.md").read_text(encoding="utf-8")
    first = re.findall(r"^\| \[`rl\.(\w+)`\]", index, re.M)
    assert first == re.findall(r"^    (\w+) {3,}", rl.__doc__, re.M)
    assert {"run", "show", "explore", "Trace", "Comm"} <= set(first)


@pytest.mark.parametrize("page", TOPICS, ids=lambda page: page.stem)
def test_headings_are_distinct_and_signatures_fit_the_page(page):
    text = page.read_text(encoding="utf-8")
    headings = [heading.lower() for heading in re.findall(r"^##+ (.*)", text, re.M)]
    assert len(headings) == len(set(headings))
    signatures = re.findall(r"^##+ [^\n]*\n\n```text\n(.*?)^```", text, re.S | re.M)
    assert max((len(line) for signature in signatures for line in signature.splitlines()), default=0) <= 80


@pytest.mark.parametrize("code", EXAMPLES)
def test_an_example_runs_by_itself_and_gives_the_results_in_its_comments(code, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "displayhook", sys.__displayhook__)
    if raised := re.search(r"# raises (\w+)", code):
        with pytest.raises(getattr(rl, raised[1])):
            exec(code, {})
        return
    exec(compile(ast.Interactive(ast.parse(code).body), "example", "single"), {"__name__": "__main__"})
    results = re.findall(r"^# (.*)", code, re.M)
    if results:
        assert capsys.readouterr().out.splitlines() == results
