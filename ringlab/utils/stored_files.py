"""Read stored files within stated limits, and keep track of their format versions.

A JSON format stores its version under the top-level key ``"version"``. A list of rows stores it in each row.
A file without that key has version 1.
"""

import codecs
import contextlib
import json
import os
import re
import stat
from collections.abc import Iterable, Mapping
from typing import Any

from ..verdicts import BadInput
from . import validate
from .atomic_write import StrPath, save_file

MIB = 2**20
MAX_BYTES = 16 * MIB
MAX_NOTEBOOK_BYTES = 256 * MIB  # saved outputs can be large
MAX_DEPTH = 64
MAX_DIGITS = 100  # of an integer, so that it always converts to a float
ENCODINGS = ["utf-8", "windows-1252"]  # of a text without a byte order mark
COMPRESSED = re.compile(rb"PK\x03\x04|\x1f\x8b|BZh\d1AY&SY|\xfd7zXZ|\x28\xb5\x2f\xfd")  # zip, gzip, bzip2, xz, zstd
WIDE_CHARACTERS = re.compile(r"(?:[^\0]\0{1,3}){3}")  # UTF-16 or UTF-32, read one byte at a time


class FileTooLarge(BadInput):
    """A file that exceeds the size limit of its reader."""


class NewerVersion(BadInput):
    """A file written by a newer ringlab. It is neither read nor overwritten."""


def read_bytes(path: StrPath, what: str = "file", *, max_bytes: int = MAX_BYTES) -> bytes:
    """Read a file or pipe of at most `max_bytes`. Raises `FileTooLarge`, or `OSError` if it cannot be read."""
    with open(validate.place(path), "rb") as file:
        info = os.fstat(file.fileno())
        if not stat.S_ISREG(info.st_mode) or info.st_size <= max_bytes:
            content = bytearray()  # in blocks, because read(n) allocates n bytes in advance
            while len(content) <= max_bytes and (block := file.read(MIB)):
                content += block
            if len(content) <= max_bytes:
                return bytes(content)
    raise FileTooLarge(
        f"{path} is too large: the limit for a {what} is {max_bytes / MIB:g} MiB", "check that this is the right file"
    )


def decode(content: bytes, source: object = "it") -> str:
    """Decode UTF-8, Windows-1252, or UTF-16 or UTF-32 with a byte order mark. Anything else is a `BadInput`."""
    from bs4 import UnicodeDammit

    if content in (b"", codecs.BOM_UTF8):
        return ""
    if COMPRESSED.match(content):
        raise BadInput(f"{source} is compressed, not text", "unpack an archive first, or save a workbook as CSV")
    found = UnicodeDammit(content, user_encodings=ENCODINGS)
    text, marked = found.unicode_markup or "", found.detector.sniffed_encoding
    is_guess = found.original_encoding not in ([marked] if marked else ENCODINGS)
    if is_guess or found.contains_replacement_characters or WIDE_CHARACTERS.search(text, 0, 1000):
        problem = f"{source} is damaged, or is not text in UTF-8, Windows-1252, or UTF-16 with a byte order mark"
        raise BadInput(problem, "save it as UTF-8")
    return text


def read_text(path: StrPath, what: str = "file", *, max_bytes: int = MAX_BYTES, verbatim: bool = False) -> str:
    """Read and `decode` a text file, with line endings normalized unless `verbatim`. Every failure is a `BadInput`."""
    try:
        text = decode(read_bytes(path, what, max_bytes=max_bytes), path)
    except OSError as error:
        raise BadInput(f"{path} cannot be read: {error.strerror or type(error).__name__}") from None
    return text if verbatim else text.replace("\r\n", "\n").replace("\r", "\n")


def parse_json(text: str, source: object, what: str = "JSON file", *, max_depth: int = MAX_DEPTH) -> Any:
    """Parse JSON with limits on nesting and integer size. A `BadInput` says "`source` is not a valid `what`"."""
    too_deep = f"it is nested more than {max_depth} levels deep"
    try:
        data = json.loads(text, parse_int=_parse_int)
    except RecursionError:
        reason = too_deep
    except MemoryError:
        raise FileTooLarge(f"{source} is too large to read with the memory that is free") from None
    except ValueError as error:
        reason = str(error) if text.strip() else "it is empty"
    else:
        if _depth(data) <= max_depth:
            return data
        reason = too_deep
    raise BadInput(f"{source} is not a valid {what}: {reason}")


def read_json(path: StrPath, what: str, *, version: int | None = None, max_bytes: int = MAX_BYTES) -> Any:
    """Read a JSON file.

    Parameters
    ----------
    path
        The file.
    what
        The name of the format for messages, such as ``"trace"``.
    version
        The newest format version that the caller understands. None for a format that is not ours.
    max_bytes
        The size limit.

    Raises
    ------
    BadInput
        If the file is unreadable, malformed, too large (`FileTooLarge`) or too new (`NewerVersion`).
    """
    data = parse_json(read_text(path, what, max_bytes=max_bytes), path, what)
    if version is not None:
        check_version(data, path, what, version)
    return data


def check_version(data: object, source: object, what: str, version: int) -> int:
    """Return the format version of parsed JSON. Raises `NewerVersion` above `version`, `BadInput` if it is invalid."""
    data = data[0] if isinstance(data, list) and data else data
    found = data.get("version", 1) if isinstance(data, dict) else 1
    if type(found) is not int or found < 1:
        raise BadInput(f"{source} is not a valid {what}: its version is {validate.shown(found)}")
    if found > version:
        raise NewerVersion(
            f"{source} was written by a newer ringlab: {what} format version {found}, and this one reads {version}",
            "upgrade ringlab to use it; the file has not been changed",
        )
    return found


def refuse_newer(path: StrPath, what: str, version: int, *, max_bytes: int = MAX_BYTES) -> None:
    """Raise `NewerVersion` if `path` is a JSON file with a version above `version`. Call this before overwriting."""
    if os.path.isfile(validate.place(path)):
        try:
            read_json(path, what, version=version, max_bytes=max_bytes)
        except NewerVersion:
            raise
        except BadInput:  # very large, JSON Lines, or not ours at all; in ours the version comes first
            with contextlib.suppress(OSError), open(path, "rb") as file:
                if first := re.match(rb'[\s\[]*{\s*"version":\s*([1-9]\d*)\b', file.read(100)):
                    check_version({"version": int(first[1])}, path, what, version)


def save_json(path: StrPath, data: Mapping[str, Any], what: str, *, version: int, **options: Any) -> None:
    """Save `data` and its `version` atomically, unless a newer ringlab wrote the file. `options` go to `json.dumps`."""
    refuse_newer(path, what, version)
    options.setdefault("indent", 1)
    save_file(path, json.dumps({"version": version, **data}, **options) + "\n")


def save_rows(path: StrPath, rows: Iterable[Mapping[str, Any]], what: str, *, version: int) -> None:
    """Like `save_json`, for a format that is a list of objects."""
    refuse_newer(path, what, version)
    save_file(path, json.dumps([{"version": version, **row} for row in rows], indent=1, ensure_ascii=False) + "\n")


def _parse_int(digits: str) -> int:
    if len(digits) > MAX_DIGITS:
        raise ValueError(f"it contains an integer of more than {MAX_DIGITS} digits")
    return int(digits)


def _depth(data: object) -> int:
    depth = 0
    level = [data] if isinstance(data, (list, dict)) else []
    while level:
        depth += 1
        children = (node.values() if isinstance(node, dict) else node for node in level)
        level = [child for group in children for child in group if isinstance(child, (list, dict))]
    return depth
