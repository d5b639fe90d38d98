"""Evaluate the arithmetic in a learner's source on snapshots of their variables.

Only numbers, indices, attributes and a few built-ins are understood, so none of the learner's code runs again.
"""

import ast
import copy
import operator
from collections.abc import Callable, Mapping
from typing import Any

from ..utils.wording import harmless, listed, plural
from ._values import kind_of, shown, snapshot

Variables = Mapping[str, Any]
UNKNOWN: Any = {"kind": "unknown", "text": "?"}
MAX_CODE = 100  # characters of source in a sentence
MAX_VALUES = 6  # variables named for one line

OPERATORS: dict[type, Callable[..., Any]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Mod: operator.mod,
    ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv,
    ast.USub: operator.neg,
    ast.Not: operator.not_,
    ast.Invert: lambda a: ~int(a),
    ast.BitXor: operator.xor,
    ast.BitAnd: operator.and_,
    ast.BitOr: operator.or_,
    ast.RShift: operator.rshift,
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.UAdd: operator.pos,
    ast.LShift: lambda a, b: a << b if b < 64 else UNKNOWN,
    ast.Pow: lambda a, b: a**b if abs(b) < 64 else UNKNOWN,
}
BITWISE = (ast.BitAnd, ast.BitOr, ast.BitXor, ast.LShift, ast.RShift)
ON_NUMBERS: dict[str, Callable[..., Any]] = {"range": range, "min": min, "max": max, "abs": abs, "int": int}
SAME_LENGTH = ("enumerate", "reversed", "zip", "list", "sorted")


class WithResults(dict[str, Any]):
    """Variables, and what the calls of one statement returned in a recorded run, by `span_of` the call."""

    results: dict[tuple[int | None, ...], Any]


def span_of(node: ast.expr) -> tuple[int | None, ...]:
    """Return where an expression stands in its source; this survives a copy."""
    return tuple(getattr(node, name, None) for name in ("lineno", "col_offset", "end_lineno", "end_col_offset"))


def evaluate(node: ast.AST, variables: Variables) -> Any:
    """Return a snapshot of an expression's value, or `UNKNOWN`."""
    try:
        return _evaluate(node, variables)
    except (ArithmeticError, LookupError, TypeError, ValueError, RecursionError):
        return UNKNOWN


def is_number(value: Any) -> bool:
    """Return whether a snapshot is a number or a truth value."""
    return isinstance(value, (int, float))


def code_of(node: ast.AST) -> str:
    """Return an expression as source text of bounded length."""
    text = ast.unparse(node)
    if any(sign in text for sign in ("&", "|", "^", "<<", ">>")):  # without parentheses, these read as another grouping
        for part in ast.walk(node := copy.deepcopy(node)):
            if isinstance(part, ast.BinOp) and isinstance(part.op, BITWISE):
                part.left, part.right = (
                    ast.Name(f"({code_of(one)})") if isinstance(one, ast.BinOp) else one
                    for one in (part.left, part.right)
                )
        text = ast.unparse(node)
    return str(harmless(text, MAX_CODE))


def resolved(node: ast.expr, variables: Variables) -> str:
    """Return an expression with its indices worked out, such as ``chunks[3]``."""

    class Indices(ast.NodeTransformer):
        def visit_Subscript(self, node: ast.Subscript) -> ast.AST:
            index = node.slice
            if isinstance(index, ast.Slice):
                index = ast.Slice(
                    *(part and _literal(part, variables) for part in (index.lower, index.upper, index.step))
                )
            return ast.Subscript(self.visit(node.value), _literal(index, variables), ast.Load())

    # A subscript is built anew, but anything around one would be changed in place.
    is_item = isinstance(node, ast.Subscript) and isinstance(node.value, ast.Name)
    return code_of(Indices().visit(node if is_item else copy.deepcopy(node)))


def substituted(node: ast.expr, variables: Variables) -> str:
    """Return arithmetic with numbers in place of its names, and with the parentheses that Python assumes around %."""

    class Numbers(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> Any:
            if isinstance(node, ast.NamedExpr):
                return self.visit(node.value)
            if isinstance(node, (ast.Name, ast.Attribute, ast.Subscript)) or ast.unparse(node).startswith("len("):
                value = evaluate(node, variables)
                if is_number(value) and not isinstance(node, (ast.BinOp, ast.Compare)):
                    text = f"{value:.6g}" if type(value) is float and len(repr(value)) > 7 else repr(value)
                    return ast.Name(text if value >= 0 else f"({text})")
            self.generic_visit(node)
            for argument in node.args if isinstance(node, ast.Call) else ():
                if isinstance(argument, ast.Name):
                    argument.id = argument.id.strip("()")
            if isinstance(node, ast.BinOp) and isinstance(node.op, (ast.Add, ast.Sub)) and is_modulo(node.right):
                node.right = ast.Name(f"({ast.unparse(node.right)})")
            return node

    return code_of(Numbers().visit(copy.deepcopy(node)))


def is_modulo(node: ast.AST) -> bool:
    """Return whether the last operation of an expression is %."""
    return isinstance(node, ast.BinOp) and isinstance(node.op, ast.Mod)


def values_in_words(variables: Variables, code: str = "") -> str:
    """Describe the variables of a line: "rank = 3, k = 0 and comm.size = 4". `code` says which attributes it reads."""
    parts = []
    for name, value in variables.items():
        attrs = value.get("attrs", {}) if kind_of(value) == "object" else {}
        used = {f"{name}.{attr}": one for attr, one in attrs.items() if f"{name}.{attr}" in code}
        for label, one in (used or {name: value}).items():
            if kind_of(one) not in ("function", "module") and shown(one) != "a Comm":
                text = repr(one) if isinstance(one, float) and one.is_integer() else shown(one)
                parts.append(f"{label} {'is' if text.startswith(('a ', 'an ', 'the ')) else '='} {text}")
    return str(listed(parts[:MAX_VALUES])) if parts else ""


def out_of_range(node: ast.AST, variables: Variables) -> str:
    """Describe an index that does not exist, as in "chunks[4], but chunks has 4 items"; "" if that is not the case."""
    if not isinstance(node, ast.Subscript):
        return ""
    whole, index = evaluate(node.value, variables), evaluate(node.slice, variables)
    if type(index) is not int or kind_of(whole) not in ("list", "tuple", "array") or "len" not in whole:
        return ""
    if -whole["len"] <= index < whole["len"]:
        return ""
    has = f"has {plural(whole['len'], 'item')}, numbered 0 to {whole['len'] - 1}" if whole["len"] else "is empty"
    return f"`{resolved(node, variables)}`, but `{resolved(node.value, variables)}` {has}"


def _literal(node: ast.expr, variables: Variables) -> ast.expr:
    value = evaluate(node, variables)
    return ast.Name(repr(value)) if is_number(value) else node


def _evaluate(node: ast.AST, variables: Variables) -> Any:
    def numbers(*nodes: ast.AST) -> list[Any]:
        values = [_evaluate(one, variables) for one in nodes]
        if not all(map(is_number, values)):
            raise TypeError
        return values

    match node:
        case ast.Call() if isinstance(variables, WithResults) and span_of(node) in variables.results:
            return variables.results[span_of(node)]
        case ast.Constant(value):
            return snapshot(value)
        case ast.Name(name):
            return variables[name]
        case ast.NamedExpr(_, value):
            return _evaluate(value, variables)
        case ast.Attribute(value, attr):
            return _evaluate(value, variables)["attrs"][attr]
        case ast.UnaryOp(op, operand):
            return OPERATORS[type(op)](*numbers(operand))
        case ast.BinOp(left, op, right) | ast.Compare(left, [op], [right]):
            value = OPERATORS[type(op)](*numbers(left, right))
            return value if value is UNKNOWN else snapshot(value)
        case ast.Compare(left, ops, rights):
            values = numbers(left, *rights)
            return all(OPERATORS[type(op)](a, b) for op, a, b in zip(ops, values, values[1:]))
        case ast.IfExp(test, body, orelse):
            return _evaluate(body if numbers(test)[0] else orelse, variables)
        case ast.BoolOp(op, [*first, last]):
            decisive = (one for node in first if bool(one := numbers(node)[0]) == isinstance(op, ast.Or))
            return found if (found := next(decisive, None)) is not None else _evaluate(last, variables)
        case ast.Subscript(value, index):
            whole = _evaluate(value, variables)
            if kind_of(whole) == "dict":
                return whole["entries"][shown(_evaluate(index, variables))]
            if (
                isinstance(index, ast.Slice)
                and kind_of(whole) in ("list", "array")
                and whole["len"] == len(whole["items"])
            ):
                items = whole["items"][
                    slice(*(end and numbers(end)[0] for end in (index.lower, index.upper, index.step)))
                ]
                part = {"text": f"[{', '.join(map(shown, items))}]", "len": len(items), "items": items}
                return whole | part | {"attrs": {}, "fractions": any(is_number(one) and one % 1 for one in items)}
            return whole["items"][range(whole["len"])[numbers(index)[0]]]
        case ast.Call(ast.Name(name), [_, *_] as args, []) if name not in variables:
            if name in ON_NUMBERS:
                return snapshot(ON_NUMBERS[name](*numbers(*args)))
            lengths = [_evaluate(one, variables)["len"] for one in args[: None if name == "zip" else 1]]
            if name == "len":
                return lengths[0]
            if name in SAME_LENGTH:
                return {"kind": "iterator", "text": plural(min(lengths), "item"), "len": min(lengths)}
    return UNKNOWN
