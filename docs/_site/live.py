"""A Sphinx extension for live figures.

An image after `<!-- live -->` stands for the last expression of the Python block above it. A checkout shows the image,
and the built site the figure itself. The page's earlier blocks run first.

The blocks run in the current folder, so they must not write files. A temporary folder would not do: the processes that
they start stay in it, and Windows cannot remove a process's working folder.
"""

import ast
import io
import re
import warnings
from collections.abc import Iterator
from contextlib import redirect_stdout
from typing import TYPE_CHECKING

from ringlab.classroom.explorer.panel import Explorer
from ringlab.classroom.site.explorer import NOTE, _questions_html

if TYPE_CHECKING:
    from sphinx.application import Sphinx

CODE = r"(?<!<!-- not run -->\n)^```python\n(?P<code>.*?)^```"
IMAGE = r"^<!-- live -->\n!\[[^\n]*\]\((?P<image>\S+)\)$"
PARTS = re.compile(f"{CODE}|{IMAGE}", re.S | re.M)


def run_block(code: str, names: dict[str, object]) -> object:
    """Run a block as a notebook does, and return the value of its last expression."""
    block = ast.parse(code)
    result: ast.expr = ast.Constant(None, lineno=1, col_offset=0)
    if isinstance(block.body[-1], ast.Expr):
        result = block.body[-1].value
        block.body.pop()
    with redirect_stdout(io.StringIO()), warnings.catch_warnings():
        exec(compile(block, "example", "exec"), names)
        return eval(compile(ast.Expression(result), "example", "eval"), names)


def figures(page: str) -> Iterator[tuple[re.Match[str], object]]:
    """Each marked image of a page, with its figure."""
    parts = list(PARTS.finditer(page))
    while parts and not parts[-1]["image"]:  # blocks after the last figure need not run
        parts.pop()
    names: dict[str, object] = {}
    figure = None
    for part in parts:
        if part["image"]:
            yield part, figure
        else:
            figure = run_block(part["code"], names)


def html_of(figure: object) -> str:
    if isinstance(figure, Explorer):  # the full panel needs a kernel
        return f"{_questions_html()}<p>{NOTE}</p>"
    return figure._repr_html_()


def embed(app: "Sphinx", name: str, source: list[str]) -> None:
    for image, figure in figures(source[0]):
        raw = f'~~~~{{raw}} html\n<div class="live-figure">{html_of(figure)}</div>\n~~~~'
        source[0] = source[0].replace(image[0], raw)


def setup(app: "Sphinx") -> None:
    app.connect("source-read", embed)
