"""Load the functions that a lesson defines, so that tests exercise the code that learners read."""

import ast
import json
import linecache
from pathlib import Path
from types import ModuleType

NOTEBOOKS = Path(__file__).parents[2] / "notebooks"


def define(module, source):
    """Run only the imports and function definitions of a cell. `inspect.getsource` works on them."""
    filename = f"<cell-{hash(source)}>"
    linecache.cache[filename] = len(source), None, (source + "\n").splitlines(keepends=True), filename
    tree = ast.parse(source)
    tree.body = [
        node for node in tree.body if isinstance(node, (ast.Import, ast.ImportFrom, ast.FunctionDef, ast.ClassDef))
    ]
    exec(compile(tree, filename, "exec"), vars(module))


def definitions(lesson, until=None, **variables):
    """A lesson's functions, up to the cell that defines `until`, with `variables` as their other globals."""
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    module = ModuleType("__main__")
    vars(module).update(variables)
    for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
        if cell["cell_type"] == "code" and until not in vars(module):
            define(module, "".join(cell["source"]))
    return module


def assign(module, lesson, *names):
    """Add the lesson's own values of these variables to `module`, by running the assignments to them in order."""
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
        if cell["cell_type"] != "code":
            continue
        for node in ast.parse("".join(cell["source"])).body:
            if isinstance(node, ast.Assign) and set(ast.unparse(node.targets[0]).strip("()").split(", ")) & set(names):
                exec(ast.unparse(node), vars(module))
    return module


def answered(lesson, source, *edits, **variables):
    """A lesson's functions and those of `source`, in which each old text of `edits` is replaced by the next."""
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    module = definitions(lesson, **variables)
    define(module, source)
    return module
