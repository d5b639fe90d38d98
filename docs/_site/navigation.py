"""A Sphinx extension that fits the pages of a checkout to the built site, so that they can stay plain Markdown."""

import re
from pathlib import Path

from docutils import nodes
from sphinx.addnodes import download_reference
from sphinx.application import Sphinx

TOP_LEVEL = {"changelog": "CHANGELOG.md", "contributing": "CONTRIBUTING.md"}  # pages whose text is outside docs/


def adapt_source(app: Sphinx, name: str, source: list[str]) -> None:
    """Take in the top-level pages, and put the reference's topics in the sidebar."""
    text = source[0]
    if name in TOP_LEVEL:
        path = Path(app.srcdir).parent / TOP_LEVEL[name]
        app.env.note_dependency(path)
        text = path.read_text(encoding="utf-8").replace("](docs/", "](")
    for page, file in TOP_LEVEL.items():
        text = re.sub(rf"\]\((\.\./)?{re.escape(file)}", f"]({page}.md", text)  # from docs/, or from the top level
    text = re.sub(r"\]\((\.\./notebooks/\w+\.md)\)", r"](path:\1)", text)  # a file, as the notebooks are
    if name == "api":
        topics = re.findall(r"^\| \[[^`\]]+\]\((api/\w+)\.md\)", text, re.M)
        text += "\n".join(["", "```{toctree}", ":hidden:", "", *topics, "```", ""])
    source[0] = text


def link_lessons(app: Sphinx, tree: nodes.document) -> None:
    """Beside a web book, a link to a lesson opens its page there. Otherwise it downloads the notebook."""
    book = app.config.html_context.get("book")
    if not book:
        return
    for link in list(tree.findall(download_reference)):
        target = Path(link["reftarget"])
        if target.parent.name == "notebooks":
            address = f"{book.removesuffix('index.html')}{target.stem}.html"
            link.replace_self(nodes.reference("", link.astext(), refuri=address))


def setup(app: Sphinx) -> None:
    app.connect("source-read", adapt_source)
    app.connect("doctree-read", link_lessons, priority=400)  # before Sphinx collects the downloads
