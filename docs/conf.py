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


def setup(app: Any) -> None:
    app.add_html_math_renderer("mathml", (visit_math, None), (visit_math, None))
