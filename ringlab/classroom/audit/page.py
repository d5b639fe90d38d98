"""Render the list of misconceptions as `notebooks/claims.md`: `python3 lab.py refresh claims`."""

from pathlib import Path
from urllib.parse import quote

from ...utils.atomic_write import atomic_write
from ..lessons import copies
from .entries import Entry, entries

PAGE = "claims.md"
HEAD = """# Common misconceptions

Each heading is a plausible belief about all-reduce that leads to a wrong decision. The page gives away some of the
lessons' answers, so read an entry after its lesson.

Evidence is labelled **run** if the algorithm is executed, and **formula** if it follows from a cost model and shares
the model's assumptions. No entry rests on a **quoted** measurement. To repeat an experiment in a lesson, call
`rl.audit` with its key, which puts the code in a new cell.
"""


def page() -> str:
    """The text of the page."""
    return "\n".join([HEAD, *map(_section, entries())])


def _section(entry: Entry) -> str:
    try:
        lesson = f" · [Lesson {entry.lesson}]({quote(copies.find_lesson(entry.lesson))}.ipynb)"
    except ValueError:  # a teacher has dropped or renamed it
        lesson = ""
    return (
        f'## "{entry.says}"\n\n{entry.finds}\n\n'
        f'Evidence: **{entry.evidence}**{lesson} · `rl.audit("{entry.at}")`\n\n'
        f"<details><summary>Experiment</summary>\n\n```python\n{entry.code}\n```\n\n"
        f"The belief predicts `{entry.printed!r}`. The result is `{entry.right!r}`.\n</details>\n"
    )


def write() -> list[Path]:
    """Update the page, and return the files that changed."""
    path = copies.masters_folder() / PAGE
    if path.exists() and path.read_text(encoding="utf-8") == page():
        return []
    atomic_write(path, page())
    return [path]
