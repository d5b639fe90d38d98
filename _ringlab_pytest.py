"""The pytest plugin that installing ringlab registers: nbval applies ringlab's rules to notebooks that use ringlab.

Every pytest run in the environment loads this file. It therefore lies outside the package, and imports ringlab only
once nbval has collected such a notebook. `-p no:ringlab` turns it off.
"""

from __future__ import annotations

import ast
import re
import warnings
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from nbval.plugin import IPyNbFile

FOR_ALL_NOTEBOOKS = "ringlab.classroom.lab.outputs"  # the plugin that applies the same rules without asking
IMPORTING_CALL = re.compile(r"""(?:.*\.)?(?:import_module|__import__|importorskip)\(['"](\w+)""")
RUN_MAGIC = re.compile(r"get_ipython\(\)\.run_line_magic\('run', '(?:-\w+ )*(\w+)\.py\b")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if not (config.getoption("nbval", False) or config.getoption("nbval_lax", False)):
        return
    if config.pluginmanager.has_plugin(FOR_ALL_NOTEBOOKS):
        return
    from nbval.plugin import IPyNbFile

    for parent in dict.fromkeys(item.parent for item in items):
        if isinstance(parent, IPyNbFile) and uses_ringlab(parent):
            from ringlab.classroom.lab._nbval import apply_rules

            apply_rules(parent, items)


def uses_ringlab(notebook: IPyNbFile) -> bool:
    """Whether a cell imports ringlab, directly or through Python files beside the notebook."""
    sources = [cell.source for cell in notebook.nb.cells if cell.cell_type == "code"]
    seen: set[str] = set()
    while sources:
        names = set(imported_names(sources.pop())) - seen
        if "ringlab" in names:
            return True
        seen |= names
        for name in names:
            sources.extend(local_sources(notebook.path.parent, name))
    return False


def local_sources(folder: Path, name: str) -> Iterator[str]:
    """The source of the module or package `name`, if it lies in `folder`."""
    for path in (folder / f"{name}.py", *folder.glob(f"{name}/*.py")):
        try:
            yield path.read_text(encoding="utf-8", errors="replace")
        except OSError:
            continue


def imported_names(source: str) -> Iterator[str]:
    """The top-level modules that a cell or a file imports. Code that does not parse imports nothing."""
    from IPython.core.inputtransformer2 import TransformerManager

    source = re.sub(r"\A\s*%%.*", "", source)  # IPython would turn the body of a cell magic into a string
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(TransformerManager().transform_cell(source))
    except (SyntaxError, ValueError, RuntimeError):
        return
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name.partition(".")[0] for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module and node.level == 0:
            yield node.module.partition(".")[0]
        elif isinstance(node, ast.Call) and node.args and isinstance(node.args[0], ast.Constant):
            call = ast.unparse(node)
            if found := IMPORTING_CALL.match(call) or RUN_MAGIC.match(call):
                yield found[1]
