"""The list of common misconceptions, read from `data/misconceptions.toml`. The tests run every experiment."""

import tomllib
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

DATA = Path(__file__).parent / "data" / "misconceptions.toml"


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


@cache
def entries() -> tuple[Entry, ...]:
    """All entries, in the order of the lessons."""
    return tuple(Entry(**fields) for fields in tomllib.loads(DATA.read_text(encoding="utf-8"))["entry"])


def find(text: str) -> Entry | None:
    """The entry with this key, or None if `text` is not a key."""
    key = text.strip().lower()
    return next((entry for entry in entries() if entry.at == key), None)
