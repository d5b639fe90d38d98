"""What the source of a homework function says about its parameters, as a check on guesses from their positions."""

import ast
import functools
import textwrap
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from ...trace.source import source_lines

# Calls whose positional arguments from this index on are counts or ranks.
NUMBERS_FROM = {"range": 0, "log2": 0, "chunk": -1, "tensor_split": -1, "array_split": -1}
NUMBERS_FROM |= dict.fromkeys(("send", "recv", "isend", "irecv", "Send", "Recv", "Isend", "Irecv"), 1)
NUMBER_KEYWORDS = ("src", "dst", "source", "dest", "root", "tag", "chunks")


class Usage(NamedTuple):
    """The names that are used only as numbers or flags, as arrays or other objects, and as the divisor of `%`."""

    numbers: set[str]
    objects: set[str]
    moduli: set[str]


def usage_in(function: Callable[..., Any]) -> Usage:
    """Read a function's source. All three sets are empty if it has none."""
    nodes = list(ast.walk(_definition(function)))
    owners = [node.value for node in nodes if isinstance(node, (ast.Attribute, ast.Subscript))]
    owners += [node.func for node in nodes if isinstance(node, ast.Call)]
    objects = {node.id for node in owners if isinstance(node, ast.Name)}
    assigned = {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
    numbers = {name for node in nodes for number in _numbers(node) for name in _operands(number)}
    divisors = [node.right for node in nodes if isinstance(node, ast.BinOp) and isinstance(node.op, ast.Mod)]
    moduli = {name for node in divisors for name in _operands(node)}
    return Usage(numbers - objects - assigned, objects, moduli - assigned)


def _definition(function: Any) -> ast.AST:
    while isinstance(function, functools.partial):
        function = function.func
    try:
        lines = (text + "\n" for _, text in function.source()) if hasattr(function, "in_file") else ()
        node = ast.parse(textwrap.dedent("".join(lines) or "".join(source_lines(function)[0]))).body[0]
    except (OSError, TypeError, SyntaxError, IndexError):
        return ast.Pass()
    return node if isinstance(node, ast.FunctionDef) else ast.Pass()


def _numbers(node: ast.AST) -> Iterator[ast.AST | None]:
    """Yield the parts of `node` that only make sense as numbers or flags."""
    if isinstance(node, ast.arg) and getattr(node.annotation, "id", "") in ("int", "float", "bool"):
        yield ast.Name(node.arg)
    elif isinstance(node, ast.BinOp) and isinstance(node.op, (ast.Mod, ast.FloorDiv, ast.Div, ast.RShift)):
        if not isinstance(getattr(node.left, "value", None), str):  # "%" also formats text
            yield node.right
    elif isinstance(node, ast.AugAssign) and isinstance(node.op, (ast.Div, ast.FloorDiv)):
        yield node.value
    elif isinstance(node, ast.Slice):
        yield from (node.lower, node.upper, node.step)
    elif isinstance(node, ast.Compare) and any(type(getattr(one, "value", None)) is int for one in node.comparators):
        yield node.left
    elif isinstance(node, (ast.If, ast.IfExp)):
        yield node.test
    elif isinstance(node, ast.Call):
        name = str(getattr(node.func, "attr", None) or getattr(node.func, "id", ""))
        yield from node.args[NUMBERS_FROM.get(name, len(node.args)) :]
        yield from (keyword.value for keyword in node.keywords if keyword.arg in NUMBER_KEYWORDS)


def _operands(node: ast.AST | None) -> Iterator[str]:
    """Yield the names in a piece of arithmetic, but not those in its calls, attributes or subscripts."""
    if isinstance(node, ast.Name):
        yield node.id
    elif isinstance(node, (ast.BinOp, ast.UnaryOp)):
        for child in ast.iter_child_nodes(node):
            yield from _operands(child)
