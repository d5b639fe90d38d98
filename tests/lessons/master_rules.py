"""The rules for ringlab's own notebooks: those for any master, a size limit, and no outside addresses."""

import json
import re

from ringlab.classroom.lab import saved_outputs

LARGEST = 450_000  # bytes of a master: what a reader of a diff, and a page, can bear
# Addresses that a page might ask for: not this machine, no namespace of SVG, not what plotly only saves.
OUTSIDE = re.compile(r"(?:https?|wss?|ftp)://(?!localhost\b|127\.0\.0\.1\b|www\.w3\.org/|plot\.ly\b)[^\s\"'<>)\\]+")
PICTURE = re.compile(r"!\[[^\]]*\]\(\s*https?://|<(?:img|script|iframe|link)[^>]*https?://", re.IGNORECASE)


def problems(notebook, size=0):
    found = []
    if size > LARGEST:
        found.append(f"it has {size:,} bytes, more than {LARGEST:,}")
    for number, cell in enumerate(notebook["cells"]):
        source, where = "".join(cell["source"]), f"cell {number}"
        if cell["cell_type"] != "code":
            found += [f"{where} shows something from an outside address"] * bool(PICTURE.search(source))
            continue
        for part, text in (("code", source), ("output", json.dumps(cell["outputs"]))):
            found += [f"{where} names an outside address in its {part}: {address}" for address in OUTSIDE.findall(text)]
    return found + saved_outputs._nbval_problems(notebook)
