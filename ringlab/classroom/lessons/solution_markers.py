"""Recognize a master for nbgrader or otter. Only that tool can remove its solutions and hidden tests."""

import json
import re
from pathlib import Path

OTTER = re.compile(
    r"^\W*(?i:# *(ASSIGNMENT CONFIG|BEGIN (QUESTION|TESTS)))\s*$|^ *# *HIDDEN *$|\S +# ?SOLUTION( NO PROMPT)? *$", re.M
)
REGION = re.compile(r"^\W*BEGIN (SOLUTION|HIDDEN TESTS|MARK SCHEME)\b", re.M)  # both tools know the first


class MarkedMaster(ValueError):
    """A notebook has solutions or hidden tests that a copy would keep."""


def refuse_marked(master: Path) -> None:
    """Raise a MarkedMaster that names the right command, if the notebook has either tool's marks."""
    cells = json.loads(master.read_bytes())["cells"]
    text = "\n".join("".join(cell["source"]) for cell in cells)
    roles = [(cell.get("metadata") or {}).get("nbgrader") or {} for cell in cells]
    if any(role.get("solution") and "checksum" not in role for role in roles):  # a released copy has checksums
        remedy = "`nbgrader generate_assignment`"
    elif OTTER.search(text):
        remedy = "`otter assign`"
    elif REGION.search(text):
        remedy = "`nbgrader generate_assignment` or `otter assign`"
    else:
        return
    raise MarkedMaster(f"{master.name} has marked solutions or hidden tests, which a copy would keep: use {remedy}")
