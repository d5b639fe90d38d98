"""The list of common misconceptions, read from `data/misconceptions.toml`. The tests run every experiment."""

import re
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from ...verdicts import BadInput

DATA = Path(__file__).parent / "data"
RELEASED_KEY = re.compile(r"([A-Za-z]) ?(\d+)[.,](\d+[A-Za-z]?)")  # such as A3.4


@dataclass(frozen=True)
class Entry:
    """One misconception and the experiment that refutes it."""

    at: str  # its key for `rl.audit`
    lesson: str
    says: str
    finds: str = ""  # the correction
    evidence: str = ""  # "run", "formula" or "quoted"
    code: str = ""  # ends in an expression; may use np and rl
    printed: Any = None  # the value of `code` if the belief were true
    right: Any = None  # its actual value
    aliases: Sequence[str] = ()
    verdict: str = "false"


@cache
def entries() -> tuple[Entry, ...]:
    """All entries, in the order of the lessons."""
    return tuple(Entry(**fields) for fields in _read("misconceptions.toml")["entry"])


def find(text: str) -> Entry | None:
    """The entry with this key, or None if `text` is not a key. A withdrawn key gives a pointer to its lesson."""
    released = RELEASED_KEY.fullmatch(text.strip())
    key = "{}{}.{}".format(*released.groups()).capitalize() if released else text.strip().lower()
    for entry in entries():
        if key in (entry.at, *entry.aliases):
            return entry
    if not released:
        return None
    for lesson, keys in _read("released_keys.toml").items():
        if any(key in (known, known.rstrip("abc")) for known in keys.split()):
            return Entry(
                key, lesson, f"This entry was withdrawn. Lesson {lesson} covers its subject.", verdict="withdrawn"
            )
    raise BadInput(f"there is no entry {key}", f"use one of {', '.join(entry.at for entry in entries())}")


def _read(name: str) -> dict[str, Any]:
    return tomllib.loads((DATA / name).read_text(encoding="utf-8"))
