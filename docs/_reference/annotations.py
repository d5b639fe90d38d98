"""The types that the reference shows: those in ringlab/_api.pyi, or else an entry's own annotations."""

import ast
import functools
import inspect
import re
import textwrap
from pathlib import Path

import ringlab as rl

from .entries import Entry

STUB = ast.parse(Path(rl.__file__).with_name("_api.pyi").read_text(encoding="utf-8"))
ALIASES = {
    ast.unparse(one.target): ast.unparse(one.value) for one in STUB.body if isinstance(one, ast.AnnAssign) and one.value
}
ALIASES["SupportsIndex"] = "int"  # the stub also accepts NumPy's integers


def annotations_in(node: ast.stmt) -> dict[str, str]:
    """The annotations of a class's attributes, or of a function's parameters and its "return"."""
    found: dict[str, ast.expr | None] = {}
    if isinstance(node, ast.ClassDef):
        found = {ast.unparse(one.target): one.annotation for one in node.body if isinstance(one, ast.AnnAssign)}
    elif isinstance(node, ast.FunctionDef):
        found = {one.arg: one.annotation for one in node.args.args + node.args.kwonlyargs}
        found["return"] = node.returns
    return {name: ast.unparse(annotation) for name, annotation in found.items() if annotation}


def stub_types(path: str) -> dict[str, str]:
    """A name's annotations in the stub. Of overloads, the last has all parameters and the first the usual result."""
    nodes: list[ast.stmt] = []
    body = STUB.body
    for name in path.split("."):
        nodes = [node for node in body if getattr(node, "name", "") == name]
        if not nodes:
            return {}
        body = getattr(nodes[0], "body", [])
    types = annotations_in(nodes[-1])
    if len(nodes) > 1:
        types["return"] = annotations_in(nodes[0])["return"]
    return types


def source_types(value: object) -> dict[str, str]:
    """The annotations as they are written. Their reprs would vary with the versions of Python and NumPy."""
    if isinstance(value, property):
        value = value.fget
    if isinstance(value, functools.cached_property):
        value = value.func
    if not callable(value) or not getattr(value, "__annotations__", None):
        return {}
    node = ast.parse(textwrap.dedent(inspect.getsource(value))).body[0]
    return annotations_in(node)


def types_of(entry: Entry) -> dict[str, str]:
    """The type of each parameter or attribute that has an informative one, and that of "return"."""
    types = {}
    for name, text in (source_types(entry.value) | stub_types(entry.path)).items():
        text = re.sub(r"\w+", lambda word: ALIASES.get(word[0], word[0]), text.strip("'"))
        text = re.sub(r"\b(?!go\.)[a-z_]+\.(?=\w)", "", text)
        text = re.sub(r"\[(\.\.\., )?Any\]", "", text)
        if text not in ("Any", "object", "None"):
            types[name] = text
    return types
