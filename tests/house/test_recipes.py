"""The recipes that open docs/usage.md print what the page shows."""

import re
from pathlib import Path

import pytest

PAGE = Path(__file__).resolve().parents[2] / "docs" / "usage.md"


@pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.LowPrecision")
def test_each_recipe_prints_its_output(capsys):
    recipes = re.findall(r"```python\n([^`]*)```\n\n```text\n([^`]*)```", PAGE.read_text(encoding="utf-8"))
    assert len(recipes) >= 3
    names = {}
    for code, output in recipes:
        exec(code, names)
        assert capsys.readouterr().out == output
