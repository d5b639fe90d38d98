"""The versions of a notebook's text, as gzipped files in .ipynb_checkpoints/NAME.ipynb.history/ (docs/formats.md).

Notebooks whose cells have the same text are one version, whatever their outputs.
"""

import contextlib
import functools
import gzip
import hashlib
import json
import re
import sys
import tempfile
import time
import zlib
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Self

from ...utils.atomic_write import atomic_write

MAX_VERSIONS = 50
ALWAYS_KEPT = 10  # the newest versions, which are never dropped
WITH_OUTPUTS = 5  # the newest versions; older ones keep only their text, so that the folder stays small
MAX_BYTES_WITH_OUTPUTS = 2_000_000
DATE = "%Y%m%dT%H%M%SZ"
NAME = re.compile(r"(\d{19})-(\d{8}T\d{6}Z)-([0-9a-f]{16})\.(full|text|damaged)\.ipynb\.gz")

Json = dict[str, Any]


def normalized(sources: list[str]) -> tuple[str, ...]:
    """Leave out what JupyterLab changes by itself: empty cells, and Windows line endings."""
    return tuple(text.replace("\r\n", "\n") for text in sources if text)


@dataclass(frozen=True)
class Snapshot:
    """A notebook at one moment. If the data are no notebook, `notebook` and `sources` are None."""

    data: bytes
    notebook: Json | None
    sources: tuple[str, ...] | None
    date: datetime

    @classmethod
    def parse(cls, data: bytes, date: datetime) -> Self:
        try:
            notebook = json.loads(data)
            sources = normalized(["".join(cell["source"]) for cell in notebook["cells"]])
        except (ValueError, LookupError, TypeError, RecursionError):
            return cls(data, None, None, date)
        return cls(data, notebook, sources, date)

    @classmethod
    def read(cls, file: Path) -> Self | None:
        """None if there is no such file."""
        if not file.is_file():
            return None
        return cls.parse(file.read_bytes(), datetime.fromtimestamp(file.stat().st_mtime, UTC))

    @property
    def id(self) -> str:
        text = self.data if self.sources is None else json.dumps(self.sources).encode()
        return hashlib.sha256(text).hexdigest()[:16]

    @property
    def lines(self) -> tuple[str, ...]:
        """The distinct lines of all cells, in order and without their indentation."""
        lines = (line.strip() for text in self.sources or () for line in text.split("\n"))
        return tuple(dict.fromkeys(sys.intern(line) for line in lines if line))  # versions share most of them


@dataclass(frozen=True, order=True)
class Version:
    """One file of a history."""

    order: int  # when it was last kept, in nanoseconds
    date: datetime  # when its text was first saved
    id: str
    kind: str  # "full", "text" (without outputs) or "damaged" (not a notebook)
    path: Path

    def read(self) -> Snapshot:
        """A file that cannot be read gives a snapshot that is no notebook."""
        try:
            data = gzip.decompress(self.path.read_bytes())
        except (OSError, EOFError, zlib.error):
            data = b""
        return Snapshot.parse(data, self.date)


@functools.lru_cache(maxsize=8 * MAX_VERSIONS)
def lines_of(version: Version) -> tuple[str, ...]:
    return version.read().lines


class History:
    """The versions of one notebook. Methods that write raise OSError if they cannot."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.folder = file.parent / ".ipynb_checkpoints" / f"{file.name}.history"
        self.checkpoint = self.folder.with_name(f"{file.stem}-checkpoint.ipynb")  # of a plain Jupyter server

    def versions(self) -> list[Version]:
        """In the order in which they were last kept."""
        found = []
        for path in self.folder.glob("*.gz"):
            if match := NAME.fullmatch(path.name):
                date = datetime.strptime(match[2], DATE).replace(tzinfo=UTC)
                found.append(Version(int(match[1]), date, match[3], match[4], path))
        return sorted(found)

    def check_writable(self) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        tempfile.TemporaryFile(dir=self.folder).close()

    def keep(self, snapshot: Snapshot) -> None:
        """Make this the newest version."""
        versions = self.versions()
        twins = [one for one in versions if one.id == snapshot.id]
        order = time.time_ns()
        if versions:
            order = max(order, versions[-1].order + 1)  # the clock may be coarse, or have been set back
        date = twins[0].date if twins else snapshot.date
        self.folder.mkdir(parents=True, exist_ok=True)
        self._write(snapshot, order, date, with_outputs=len(snapshot.data) <= MAX_BYTES_WITH_OUTPUTS)
        for twin in twins:
            twin.path.unlink(missing_ok=True)
        self._shrink()

    def keep_file(self, snapshot: Snapshot | None) -> None:
        """Keep what the notebook's own file holds. Usually that is the newest version already."""
        if snapshot and [one.id for one in self.versions()[-1:]] != [snapshot.id]:
            self.keep(snapshot)

    def move_to(self, other: "History") -> None:
        """Follow a rename. The versions of a deleted notebook of the new name stay too."""
        for version in self.versions():
            other.folder.mkdir(parents=True, exist_ok=True)
            version.path.replace(other.folder / version.path.name)
        with contextlib.suppress(OSError):
            self.folder.rmdir()
        if self.checkpoint.exists() and not other.checkpoint.exists():
            other.checkpoint.parent.mkdir(exist_ok=True)
            self.checkpoint.replace(other.checkpoint)
        other._shrink()

    def _write(self, snapshot: Snapshot, order: int, date: datetime, *, with_outputs: bool) -> None:
        if snapshot.notebook is None:
            kind, data = "damaged", snapshot.data
        elif with_outputs:
            kind, data = "full", snapshot.data
        else:
            kind, data = "text", json.dumps(_text_only(snapshot.notebook)).encode()
        name = f"{order:019}-{date.strftime(DATE)}-{snapshot.id}.{kind}.ipynb.gz"
        atomic_write(self.folder / name, gzip.compress(data, 3))

    def _shrink(self) -> None:
        versions = self.versions()
        while len(versions) > MAX_VERSIONS:
            dropped = _least_missed(versions)
            dropped.path.unlink(missing_ok=True)
            versions.remove(dropped)
        for version in versions[:-WITH_OUTPUTS]:
            if version.kind == "full":
                snapshot = version.read()
                if snapshot.notebook is not None:
                    self._write(snapshot, version.order, version.date, with_outputs=False)
                    version.path.unlink(missing_ok=True)


def _least_missed(versions: list[Version]) -> Version:
    """The older version with the least text that no newer one has. Dropping by age would drop deleted answers."""
    in_newer: set[str] = set()
    loss = {}
    for version in reversed(versions):
        lines = lines_of(version)
        loss[version] = sum(len(line) for line in lines if line not in in_newer)
        in_newer.update(lines)
    return min(versions[:-ALWAYS_KEPT], key=loss.__getitem__)


def _text_only(notebook: Json) -> Json:
    bare: Json = notebook | {"cells": []}
    for cell in notebook["cells"]:
        if cell.get("cell_type") == "code":
            cell = cell | {"outputs": [], "execution_count": None}
        bare["cells"].append(cell)
    if isinstance(notebook.get("metadata"), dict):
        bare["metadata"] = {key: value for key, value in notebook["metadata"].items() if key != "widgets"}
    return bare
