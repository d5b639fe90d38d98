"""What the operands of a failing operation show to be wrong, in words that a beginner knows."""

import ast
import contextlib
import inspect
import re

import numpy as np

from ...trace._expressions import code_of, evaluate, is_modulo
from ...trace._values import kind_of
from ...verdicts._reasons import NO_SUCH_RANK, NOT_PLAIN
from . import phrases
from .execution import Step
from .phrases import code, value


def value_of(node: ast.expr, step: Step) -> object:
    """Return what an expression of a step came to. That of a call is taken from the record."""
    results = (call["result"] for call in step.calls if "result" in call and step.node_at(call["span"]) is node)
    return next(results, evaluate(node, step.before))


def in_plain_words(
    node: ast.AST | None, operands: list[ast.expr], step: Step, message: str, reason: str | None = None
) -> tuple[str, str]:
    """What the values of the operands show to be wrong, and advice. Either is "" where they show nothing."""
    values = [value_of(one, step) for one in operands]
    kinds, is_call = [kind_of(one) for one in values], isinstance(node, ast.Call)
    if "truth value of an" in message and "array" in message:
        plain = "a whole array is used as a condition, but each of its elements has a truth value of its own"
        return plain, "Test for None with `is`, for emptiness with `size`, and the values with `any()` or `all()`."
    if "'tuple' object does not support item assignment" in message and kinds[:1] == ["tuple"]:
        return "", "A tuple's items cannot be replaced. To change an array in it, write `x[i][:]` instead of `x[i]`."
    if reason == NOT_PLAIN:
        return "", "Send one array, such as a single chunk."
    if isinstance(node, ast.Call) and code_of(node.func) in ("send", "recv") and kinds[0] == "function":
        if reason != NO_SUCH_RANK:
            if kinds[-1] in ("tuple", "list") and len(node.args) == 1 + (code_of(node.func) == "send"):
                plain = f"{code(operands[-1])} is the {kinds[-1]} {value(values[-1])}, but a rank is a single number"
                return plain, "A comma after a value makes it a tuple." * (kinds[-1] == "tuple")
            swapped = len(node.args) == 2 and kinds[1:] == ["number", "array"]
            plain = f"{code(node)} has the rank first and the data second" * swapped
            return plain, "The calls are `send(data, to)` and `recv(source)`, where `to` and `source` are rank numbers."
        wraps = any(is_modulo(one) for _, one in phrases.expressions_behind(step, operands[-1:]))
        return "", "Rank numbers wrap around in a ring: after the last comes 0, and before 0 the last." * (not wraps)
    floats = [one for one, held in zip(operands, values) if isinstance(held, float)]
    if floats and re.search("integer|indices", message):
        behind = (part for _, one in phrases.expressions_behind(step, floats) for part in ast.walk(one))
        divides = any(isinstance(part, ast.Div) for part in behind)
        plain = f"{code(floats[0])} is a float where an integer is needed" + ": `/` always gives a float" * divides
        return plain, "The whole-number quotient is `//`, and the remainder is `%`." * divides
    if isinstance(node, ast.Subscript) and kinds[0] == "list" and kinds[-1] in ("array", "list", "tuple", "text"):
        plain = f"the index {code(node.slice)} is {value(values[-1])}, but an index of a list is a single whole number"
        return plain, f"Check where {code(node.slice)} gets that value."
    if isinstance(node, ast.Subscript) and kinds[0] == "function":
        return f"{code(node.value)} is a function, but has square brackets", "Call it with round brackets."
    if isinstance(node, ast.Call) and "not callable" in message and operands[0] is node.func:
        fix = (
            ("Write `*` to multiply." if node.args else "Leave out the parentheses.")
            if kinds[0] == "number"
            else "Take an item with square brackets."
        )
        return f"round brackets call {code(node.func)}, but it is not a function", fix
    if isinstance(step.node, ast.For) and "not iterable" in message and kinds == ["number"]:
        plain = f"the loop runs over {code(operands[0])}, which is a single number and not a sequence"
        return plain, f"Loop over {code(f'range({code_of(operands[0])})')}."
    if named := [one for one, kind in list(zip(operands, kinds))[is_call:] if kind == "function"]:
        if is_call and not re.search(r"(function|method)'", message):  # a function is an ordinary argument
            return "", ""
        return (
            f"{code(named[0])} is a function that is used as a value, and never called",
            "Add parentheses and its arguments.",
        )
    if isinstance(node, ast.BinOp) and "None" in kinds:
        literal = isinstance(nothing := operands[kinds.index("None")], ast.Constant)
        plain = f"{code(node)} does arithmetic with None" + f", which is what {code(nothing)} is" * (not literal)
        return plain, "To repeat a list, put `*` outside its brackets." * (literal and isinstance(node.op, ast.Mult))
    if isinstance(step.node, ast.AugAssign) and node is None and kinds[-1:] == ["None"]:
        return f"{code(step.node)} does arithmetic with None, which is what {code(step.node.value)} is", ""
    operation = node or step.node
    if isinstance(getattr(operation, "op", None), ast.Add) and "broadcast together" in message:
        plain = "`+` adds arrays element by element and does not join them, so they need the same length"
        return plain, "Check the length of each side. To join arrays, use `np.concatenate`."
    if (sizes := re.search(r"input array from shape \((\d+),\) into shape \((\d+),\)", message)) and node:
        plain = f"{sizes[1]} elements are copied into {code(node)}, which has {sizes[2]} and cannot change its length"
        return plain, "The two lengths differ. Check both, or store the array itself instead of copying into another."
    ragged = [
        (one, held) for one, held in zip(operands, values) if kind_of(held) == "list" and "inhomogeneous" in message
    ]
    for one, held in ragged:
        lengths = phrases.in_a_list(item.get("len", "?") if isinstance(item, dict) else 1 for item in held["items"])  # type: ignore[index]
        plain = (
            f"{code(one)} is a list of separate items with the lengths"
            f" {lengths}, which do not fit into one array as its rows"
        )
        return plain, "To put them one after the other, use `np.concatenate`."
    if "inhomogeneous" in message:
        plain = f"{code(node) if node else 'that line'} needs rows of one length, but its items differ in length"
        return plain, "To put them one after the other, use `np.concatenate`."
    if "'chunks'" in message and "list" in kinds:
        name = code_of(operands[kinds.index("list")])
        plain = f"{code(name)} is used as one array, but it is a list of arrays"
        return plain, f"Loop over it, and change each {code(f'{name}[i]')}."
    return "", ""


def numpy_arguments(call: ast.Call, step: Step) -> str:
    """Say which parameter of a NumPy function each positional argument is taken for."""
    match call.func:
        case ast.Attribute(module, name) if (
            kind_of(found := evaluate(module, step.before)) == "module" and found["is_numpy"]
        ):
            with contextlib.suppress(AttributeError, TypeError, ValueError):
                parameters = inspect.signature(getattr(np, name)).parameters
                pairs = [f"{code(one)} as its {code(parameter)}" for one, parameter in zip(call.args, parameters)]
                return phrases.in_a_list(pairs) if pairs else ""
    return ""
