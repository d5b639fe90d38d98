"""Source locations: a line number together with its file and function.

A rank records a location as one integer, because it does so for every message. The low bits are the line, and the high
bits are a hash of its *site*, the function and file that the line is in. A rank writes each site to its record once. A
process that has read it from there (`learn`) can turn the integer back into a `Line` (`decode`).

Without high bits, the integer is a line in the file of the function that `rl.run` was given.
"""

import os
import zlib
from typing import Self

from .wording import harmless

LINE_BITS, HASH_BITS = 24, 28  # together they fit a float64
LINE_MASK = 2**LINE_BITS - 1
CELL_MARKS = ("ipykernel_", "ipython-input-")  # in the names of the temporary files that stand for notebook cells
LONGEST_NAME = 255

_sites: dict[int, bytes] = {}


class Line(int):
    """A line number that also has the `file` and `function` that it is in. Either is "" where it is unknown."""

    file: str
    function: str

    def __new__(cls, number: int, file: str = "", function: str = "") -> Self:
        line = super().__new__(cls, number)
        line.file, line.function = file, function
        return line


def site_of(file: str, function: str) -> bytes:
    """Return the form in which a site is recorded."""
    return f"{function}\n{file}".encode(errors="backslashreplace")


def learn(site: bytes) -> int:
    """Remember a site. Returns the high bits of its locations."""
    key: int = (zlib.crc32(site) % (2**HASH_BITS - 1) + 1) << LINE_BITS
    _sites[key] = site
    return key


def site_in(location: int) -> bytes:
    """Return the site of a recorded location, or b"" if this process does not know it."""
    return _sites.get(location & ~LINE_MASK, b"")


def decode(location: int) -> int:
    """Return a recorded location as a `Line`, or unchanged if it has no site."""
    if location <= LINE_MASK:
        return location
    function, _, file = site_in(location).decode(errors="replace").partition("\n")
    return Line(location & LINE_MASK, file, function)


def file_name(file: str) -> str:
    """Return the name to show for a source file, or "" for a notebook cell, whose file name tells the reader nothing.

    >>> file_name("/course/ring.py"), file_name("/tmp/ipykernel_7/123.py"), file_name("<stdin>")
    ('ring.py', '', '')
    """
    if file.startswith("<") or any(mark in file for mark in CELL_MARKS):
        return ""
    return str(harmless(os.path.basename(file), LONGEST_NAME))


def describe(location: int, function: str = "") -> str:
    """Return a location in words. A line of `function`, which the reader knows, needs no file.

    >>> describe(4), describe(4, "main"), describe(Line(4, "/course/util.py", "swap"), "main")
    ('line 4', 'line 4 in main', 'line 4 of util.py')
    >>> describe(Line(4, "<cell>", "swap"), "main")
    'line 4 in swap'
    """
    line = decode(location)
    if isinstance(line, Line) and not (function and line.function == function):
        if name := file_name(line.file):
            return f"line {line} of {name}"
        function = "" if line.function.startswith("<") else line.function
    return f"line {line} in {function}" if function else f"line {line}"
