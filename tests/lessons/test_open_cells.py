"""The lessons also read well in an editor that folds no code and is strict about formulas, as VS Code is."""

import re

import nbformat
import pytest

from ringlab.classroom.lessons.copies import ROOT

pytestmark = pytest.mark.parametrize("path", sorted(ROOT.glob("notebooks/*.ipynb")), ids=lambda path: path.stem)


def prose(path):
    return [cell.source for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "markdown"]


def test_no_text_takes_folding_for_granted(path):
    claim = re.compile(r"(?:folded|collapsed) (?:cell|code)|(?<!even if its )code is (?:folded|collapsed)")
    assert [text for text in prose(path) if claim.search(text)] == []


def test_no_letter_or_digit_touches_an_inline_formula(path):
    for text in prose(path):
        text = re.sub(r"```.*?```|`.*?`|\$\$.*?\$\$|\\\$", " ", text, flags=re.DOTALL)
        for formula in re.finditer(r"\$[^$]+\$", text):
            around = text[: formula.start()][-1:] + text[formula.end() :][:1]
            assert not re.search(r"\w", around, re.ASCII), formula[0]
