"""Write exported files without losing anybody's edits.

Each file carries a checksum of its own text. A later export replaces it only if that checksum still holds.
"""

import hashlib
import re
from collections.abc import Mapping
from pathlib import Path

from ...utils.atomic_write import atomic_write
from ...verdicts import BadInput

BLANK = "ringlab-export:" + "0" * 32  # a notebook has this in its metadata; other files get it as a comment
CHECKSUM = re.compile(rb"ringlab-export:[0-9a-f]{32}")
WITHOUT_CHECKSUM = re.compile(rb'name="generator" content="ringlab"|"edition": "colab"|Written by ringlab export')
COMMENTS = {".ipynb": "", ".js": f"\n/* {BLANK} */\n", ".css": f"\n/* {BLANK} */\n"}


def write(folder: Path, texts: Mapping[str, str]) -> list[Path]:
    """Write files into a folder, which is created if necessary, and return those that were written.

    A file that was edited, or is not an export, is kept with a warning. Raises `BadInput` if that leaves nothing to
    write, or if the folder cannot be written to.
    """
    written, kept, copied = [], [], 0
    try:
        for name, text in texts.items():
            path = folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            old = path.read_bytes() if path.exists() else b""
            if old and _sealed(old) != old.replace(b"\r\n", b"\n"):  # Git may have changed the line endings
                kept.append(path)
                continue
            if old and not CHECKSUM.search(old):  # release 0.2 wrote no checksums, so its files may have been edited
                backup = path.with_name(f"{path.name}.bak")
                if backup.exists() or not (WITHOUT_CHECKSUM.search(old) or name.startswith("assets/")):
                    kept.append(path)
                    continue
                atomic_write(backup, old)
                copied += 1
            text += COMMENTS.get(path.suffix, f"\n<!-- {BLANK} -->\n")
            atomic_write(path, _sealed(text.encode("utf-8", "replace")))
            written.append(path)
    except OSError as error:
        where = error.filename or folder
        raise BadInput(f"{where} cannot be written: {error.strerror}", "name another place with -o") from None
    names = ", ".join(map(str, kept))
    if not written:
        advice = "to keep its changes, name another place with -o; to discard them, delete it"
        raise BadInput(f"{names} would be overwritten, and is not as an export left it", advice)
    if kept:
        print(f"Warning: kept because of your edits, and not updated: {names}. Delete a file to export it anew.")
    if copied:
        print(f"Warning: an older export in {folder} may have been edited. Its files are kept as *.bak ({copied}).")
    return written


def _sealed(data: bytes) -> bytes:
    """Return the data with its checksum filled in."""
    blank = CHECKSUM.sub(BLANK.encode(), data.replace(b"\r\n", b"\n"))
    return CHECKSUM.sub(b"ringlab-export:" + hashlib.sha256(blank).hexdigest()[:32].encode(), blank)
