"""A pytest plugin that makes nbval check the answer to each prediction against the lesson's own experiment.

A lesson states its answers as literals, so that a student's edits cannot change them. The code in answers.toml computes
each one again, right after its cell and in a copy of the lesson's variables.
"""

import re
import tomllib
from pathlib import Path

NOTEBOOKS = Path(__file__).resolve().parents[2] / "notebooks"
DERIVATIONS = tomllib.loads(Path(__file__).with_name("answers.toml").read_text(encoding="utf-8"))


def with_check(source, lesson):
    """Return a cell's code, followed by a check of each answer that it reveals."""
    for name in re.findall(r"(\w+)\.reveal\(", source):
        check = DERIVATIONS.get(lesson, {}).get(
            name, "raise LookupError('add this answer to tests/lessons/answers.toml')"
        )
        check += f"\nassert {name}.in_words(answer) == {name}.answer, f'the experiment gives {{answer}}'"
        source += f"\nexec({check!r}, dict(globals()))"
    return source


def pytest_collection_modifyitems(items):
    for item in items:
        if hasattr(item, "cell") and item.path.resolve().parent == NOTEBOOKS:
            item.cell.source = with_check(item.cell.source, item.path.stem.partition("_")[0])
