"""Sphinx settings: sphinx-build docs build/docs. The site, including search and formulas, needs no network."""

from typing import Any

from docutils import nodes
from latex2mathml.converter import convert

project = html_title = "ringlab"
html_theme = "furo"
html_show_copyright = False
html_math_renderer = "mathml"
extensions = ["myst_parser"]
myst_enable_extensions = ["dollarmath"]
myst_heading_anchors = 4


def visit_math(writer: Any, node: Any) -> None:
    writer.body.append(convert(node.astext(), display="inline" if isinstance(node, nodes.math) else "block"))
    raise nodes.SkipNode


def link_changelog(app: object, page: str, source: list[str]) -> None:
    """The changelog lies outside this folder, so the site offers it as a file."""
    source[0] = source[0].replace("](../CHANGELOG.md)", "](path:../CHANGELOG.md)")


def setup(app: Any) -> None:
    app.connect("source-read", link_changelog)
    app.add_html_math_renderer("mathml", (visit_math, None), (visit_math, None))
