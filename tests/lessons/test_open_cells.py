"""The lessons also read well in an editor that folds no code and is strict about formulas, as VS Code is."""

import re

import nbformat
import pytest

from ringlab.classroom.lab.copies import ROOT

pytestmark = pytest.mark.parametrize("path", sorted(ROOT.glob("notebooks/*.ipynb")), ids=lambda path: path.stem)


def prose(path):
    return [cell.source for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "markdown"]


def test_no_folded_cell_stands_between_a_question_and_its_answer(path):
    """Such a cell draws the result, and its title would give the answer away."""
    is_open = False
    for cell in nbformat.read(path, as_version=4).cells:
        tags = cell.metadata.get("tags", ())
        if "question" in tags or "answer" in tags:
            is_open = "question" in tags
        elif is_open:
            assert not cell.metadata.get("jupyter", {}).get("source_hidden"), cell.id


def test_no_text_takes_folding_for_granted(path):
    claim = re.compile(r"(?:folded|collapsed) (?:cell|code)|(?<!even if its )code is (?:folded|collapsed)")
    assert [text for text in prose(path) if claim.search(text)] == []


def test_no_letter_or_digit_touches_an_inline_formula(path):
    for text in prose(path):
        text = re.sub(r"```.*?```|`.*?`|\$\$.*?\$\$|\\\$", " ", text, flags=re.DOTALL)
        for formula in re.finditer(r"\$[^$]+\$", text):
            around = text[: formula.start()][-1:] + text[formula.end() :][:1]
            assert not re.search(r"\w", around, re.ASCII), formula[0]
