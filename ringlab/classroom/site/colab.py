"""The Colab edition: the lessons without outputs, each with a set-up cell, Colab's folding and absolute links."""

import json
import re
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import jinja2

from ...verdicts import BadInput
from ..lab import saved_outputs
from ..lessons import copies
from ..lessons.core_path import is_core
from ..lessons.links import CODE_OR_LINK, SIBLING
from ..lessons.tour import TOUR
from ..parsing.encoded_answers import encode_answers
from . import pages, writing
from .addresses import GitHubFolder, Source

SETUP = Path(__file__).with_name("colab_setup.py.j2")
EDITION = "colab"  # in a notebook's metadata
INDEX, MARK = "README.md", "<!-- Written by ringlab export --colab -->"
SAVING = (
    "**Run the set-up cell below first**: it installs ringlab, which every new runtime needs.\n\n"
    "Keep your work with *File > Save a copy in Drive*. To hand it in, use *File > Download > Download .ipynb*."
)


def export(paths: Sequence[Path], folder: Path, source: Source, published: GitHubFolder | None) -> list[Path]:
    """Write the Colab edition of some notebooks, and return the files that were written.

    `published` is where `folder` will be on GitHub. Without it, links between lessons become plain text.
    """
    if folder.exists() and not folder.is_dir():
        raise BadInput(f"{folder} is a file", "name a folder for the notebooks: -o colab")
    lessons = {path.name for path in (*copies.masters_folder().glob("*.ipynb"), *paths)}

    def link(target: str) -> str | None:
        name = unquote(target.partition("#")[0]).removeprefix("./")  # Colab has no anchors for headings
        if name in lessons:
            return published.link(name) if published else None
        if SIBLING.fullmatch(target) and not (copies.masters_folder() / name).exists():  # a dropped lesson
            return None
        if source.project and name.startswith("../"):
            return source.project.link(name.removeprefix("../"))
        anchor = "".join(target.partition("#")[1:]) if name.endswith(".md") else ""  # a page opens on GitHub
        return source.project.child("notebooks").link(name) + anchor if source.project else None

    books = {path.name: notebook(path, source, link) for path in paths}
    texts = {name: json.dumps(book, indent=1, ensure_ascii=False) + "\n" for name, book in books.items()}
    if published and len(paths) > 1:
        texts[INDEX] = _index(books, published)
    return writing.write(folder, texts)


def place_in_project(folder: Path) -> str:
    """Return the path that `folder` will have in the teacher's project: its path in this clone, or else its name."""
    folder = folder.resolve()
    for root in (folder, *folder.parents):
        if (root / "pyproject.toml").is_file() and (root / "notebooks").is_dir():
            return "/".join(folder.relative_to(root).parts)
    return folder.name


def notebook(path: Path, source: Source, link: Callable[[str], str | None]) -> dict[str, Any]:
    """Return one notebook for Colab. `link` gives the absolute address for a relative one, or None."""

    def absolute(found: re.Match[str]) -> str:
        text, target = found.groups()
        if target is None or re.match(r"[a-z]+:|#", target):
            return found[0]
        return f"[{text}]({address})" if (address := link(target)) else text

    book: dict[str, Any] = copies.without_outputs(pages.read(path))
    cells = book["cells"]
    encode_answers(cells)
    for cell in cells:
        if cell["cell_type"] == "markdown":
            cell["source"] = CODE_OR_LINK.sub(absolute, cell["source"])
        elif cell["cell_type"] == "code":
            _fold(cell)
    cells[:0] = [
        {"cell_type": "markdown", "id": "colab-saving", "metadata": {}, "source": SAVING},
        {
            "cell_type": "code",
            "id": "colab-setup",
            "metadata": {"cellView": "form"},
            "source": setup_code(source),
            "execution_count": None,
            "outputs": [],
        },
    ]
    for number, cell in enumerate(cells):
        cell["metadata"]["id"] = cell.setdefault("id", f"cell-{number}")  # Colab reads it from the metadata
        cell["source"] = cell["source"].splitlines(keepends=True)
    book["nbformat_minor"] = 5
    book["metadata"] |= {"kernelspec": saved_outputs.KERNEL, "colab": {"provenance": [], "toc_visible": True}}
    book["metadata"].setdefault("ringlab", {}).update(edition=EDITION, checksum=writing.BLANK)
    return book


def setup_code(source: Source) -> str:
    """Return the set-up cell. The address is a string literal in an argument list, so no shell ever reads it."""
    return str(jinja2.Template(SETUP.read_text(encoding="utf-8")).render(address=ascii(source.requirement)))


def _fold(cell: dict[str, Any]) -> None:
    """Colab hides the code of a form, and shows its title instead."""
    titles = [saved_outputs.FOLDED[tag] for tag in cell["metadata"].get("tags", ()) if tag in saved_outputs.FOLDED]
    if titles or cell["metadata"].get("jupyter", {}).get("source_hidden"):
        source = cell["source"]
        if not source.startswith("#"):
            source = f"{titles[0] if titles else '# Run this cell'}\n{source}"
        cell["source"] = re.sub(r"\A#\s*(?:@title\s*)?", "# @title ", source)
        cell["metadata"]["cellView"] = "form"


def _index(books: dict[str, dict[str, Any]], published: GitHubFolder) -> str:
    lines = [MARK, "# ringlab in Colab"]
    tour = f"{TOUR}.ipynb"
    if tour in books:
        lines += ["", f"[The tour]({published.link(tour)}) covers the ring's steps, cost and drift in one lab."]
    headings = {True: "Core path", False: "Electives"} if any(map(is_core, books)) else {False: "Lessons"}
    for core, heading in headings.items():
        if not any(is_core(name) == core for name in books.keys() - {tour}):
            continue
        lines += ["", f"## {heading}", ""]
        for name, book in books.items():
            prose = (line for cell in book["cells"] if cell["cell_type"] == "markdown" for line in cell["source"])
            title = next((line[2:].strip() for line in prose if line.startswith("# ")), name)
            lines += [f"- [{title}]({published.link(name)})"] * (is_core(name) == core and name != tour)
    return "\n".join([*lines, ""])
