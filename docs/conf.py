"""Sphinx settings: sphinx-build docs build/docs. The site, including search and formulas, needs no network."""

import sys
from pathlib import Path
from typing import Any

from docutils import nodes
from latex2mathml.converter import convert

from ringlab import __version__

sys.path.insert(0, str(Path(__file__).parent))

project = "ringlab"
version = release = __version__
html_title = f"{project} {version}"
html_theme = "furo"
html_show_copyright = False
html_math_renderer = "mathml"
html_static_path = ["_site/static"]
html_css_files = ["manual.css"]
html_js_files = ["figures.js", ("search.js", {"defer": "defer"})]
html_use_index = False  # the reference has its own
html_copy_source = False
templates_path = ["_site/templates"]
smartquotes = False  # curly quotes and dashes would break strings and flags that are copied
extensions = ["myst_parser", "_site.live", "_site.navigation"]
myst_enable_extensions = ["dollarmath"]
myst_heading_anchors = 4


def visit_math(writer: Any, node: Any) -> None:
    writer.body.append(convert(node.astext(), display="inline" if isinstance(node, nodes.math) else "block"))
    raise nodes.SkipNode


def setup(app: Any) -> None:
    app.add_html_math_renderer("mathml", (visit_math, None), (visit_math, None))
