"""Links between lessons, in a course from which a teacher has dropped some."""

import re
from pathlib import Path
from urllib.parse import unquote

CODE_OR_LINK = re.compile(r"```.*?```|`[^`\n]*`|\$\$.*?\$\$|\$[^$\n]*\$|(?<!!)\[([^\[\]]*)\]\(([^\s()]+)\)", re.DOTALL)
SIBLING = re.compile(r"(?:\./)?([^/:#]+\.(?:ipynb|md))(?:#.*)?")


def without_dead_links(markdown: str, folder: Path) -> str:
    """Turn each link to a notebook or page that `folder` does not have into plain text."""

    def replace(found: re.Match[str]) -> str:
        sibling = SIBLING.fullmatch(found[2] or "")
        if sibling and not (folder / unquote(sibling[1])).exists():
            return found[1]
        return found[0]

    return CODE_OR_LINK.sub(replace, markdown)
