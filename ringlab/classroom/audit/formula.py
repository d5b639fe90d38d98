"""A claim as text, such as "messages == 2*P*(P-1)", worked out on numbers, exactly, and without running it as code.

Known are numbers, names, + - * / // % **, comparisons (also chained), and, or, not, and the functions in FUNCTIONS.
"""

import ast
import math
import operator
import warnings
from contextlib import suppress
from fractions import Fraction

from ...utils import validate
from ...verdicts import BadInput
from . import reckoning
from .notation import in_python

LONGEST = 300  # characters of a claim
EXAMPLE = 'as in "messages == 2*P*(P-1)"'

FUNCTIONS = {
    "min": lambda *numbers: min(numbers),
    "max": lambda *numbers: max(numbers),
    "abs": abs,
    "ceil": math.ceil,
    "floor": math.floor,
    "log2": reckoning.log2,
    "sqrt": reckoning.sqrt,
}
SUMS = {
    ast.Add: reckoning.add,
    ast.Sub: reckoning.subtract,
    ast.Mult: reckoning.multiply,
    ast.Div: reckoning.divide,
    ast.Pow: reckoning.power,
    ast.FloorDiv: operator.floordiv,
    ast.Mod: operator.mod,
}
ORDERS = {ast.Lt: operator.lt, ast.LtE: operator.le, ast.Gt: operator.gt, ast.GtE: operator.ge}


class Formula:
    """A claim, and the condition after its `if`, ready to be worked out. names: those that are in it."""

    def __init__(self, text, known):
        """known: what may be in it, name -> how a message tells of it."""
        if not isinstance(text, str) or not text.strip():
            raise BadInput(f"claim={validate.shown(text)} claims nothing", f"give text, {EXAMPLE}")
        self.text = " ".join(text.split())
        if len(self.text) > LONGEST:
            raise BadInput(f"the claim has {len(self.text)} characters", f"say it in {LONGEST}, or in several claims")
        _written_in_python(self.text, known)
        claim, _, condition = self.text.partition(" if ")
        self.claim, self.condition = _parsed(claim), _parsed(condition) if condition else None
        found = [node for part in (self.claim, self.condition) if part is not None for node in ast.walk(part)]
        called = {id(node.func) for node in found if isinstance(node, ast.Call)}
        self.names = {node.id for node in found if isinstance(node, ast.Name) and id(node) not in called}
        if unknown := sorted(self.names - set(known)):
            raise BadInput(f"there is no {unknown[0]!r} in a run", f"use {', '.join(known.values())}")

    def concerns(self, values):
        """Whether the condition holds; it does when there is none."""
        return self.condition is None or _truth(_value(self.condition, values), self.condition)

    def may_concern(self, values):
        """The same with some of the values: a part of the condition that needs others is left to them."""
        joined = isinstance(self.condition, ast.BoolOp) and isinstance(self.condition.op, ast.And)
        for part in self.condition.values if joined else [self.condition] if self.condition else []:
            with suppress(KeyError, BadInput):
                if not _truth(_value(part, values), part):
                    return False
        return True

    def holds(self, values):
        """Whether the claim is true of `values`, a dict by name."""
        return _truth(_value(self.claim, values), self.claim)

    def sides(self, values):
        """What both sides come to, [("messages", 12), ("3 * P", 9)]; of several comparisons, what the names are."""
        if not isinstance(self.claim, ast.Compare):
            return [(name, values[name]) for name in sorted(self.names)]
        parts = [self.claim.left, *self.claim.comparators]
        return [(ast.unparse(part), _value(part, values)) for part in parts if not isinstance(part, ast.Constant)]


def _written_in_python(text, known):
    """BadInput with the text to write, where it is written as on paper."""
    meant = in_python(text, known)
    if meant != text and all(_tree(part) for part in meant.split(" if ", 1)):
        raise BadInput(f"{text!r} cannot be read", f"write {meant!r}")


def _tree(text):
    """The text as Python's syntax, or None."""
    try:
        with warnings.catch_warnings(action="ignore"):  # of "2if P", which we refuse ourselves
            return ast.parse(text.strip(), mode="eval").body
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        return None


def _parsed(text):
    tree = _tree(text)
    if tree is None:
        other = " else " in text
        advice = "leave out the else, and make it a claim of its own" if other else f"write it as in Python, {EXAMPLE}"
        raise BadInput(f"{text.strip()!r} cannot be read", advice)
    return tree


def _truth(value, node):
    if not isinstance(value, bool):
        raise BadInput(f"{ast.unparse(node)!r} is a number", 'compare it with something, as in "rounds == 2*(P-1)"')
    return value


def _value(node, values):
    """What a part of the claim comes to: an int, a Fraction or a bool."""
    match node:
        case ast.Constant(bool() | int()):
            return node.value
        case ast.Constant(float(number)) if math.isfinite(number):
            return Fraction(repr(number))  # 0.1 is a tenth
        case ast.Name(name):
            return values[name]
        case ast.UnaryOp(ast.Not(), inner):
            return not _truth(_value(inner, values), inner)
        case ast.UnaryOp(ast.USub() | ast.UAdd() as sign, inner):
            signed = operator.neg if isinstance(sign, ast.USub) else operator.pos
            return _worked_out(signed, node, _value(inner, values))
        case ast.BoolOp(kind, parts):
            found = (_truth(_value(part, values), part) for part in parts)
            return all(found) if isinstance(kind, ast.And) else any(found)
        case ast.Compare(left, orders, others):
            return _compared([_value(part, values) for part in (left, *others)], orders, node)
        case ast.BinOp(left, kind, right) if type(kind) in SUMS:
            return _worked_out(SUMS[type(kind)], node, _value(left, values), _value(right, values))
        case ast.Call(ast.Name("min" | "max" as name), [_], []):
            advice = f"ranks and chunks are tried one by one: give {name} two numbers, as in {name}(sent, received)"
            raise BadInput(f"{ast.unparse(node)!r} is of one number", advice)
        case ast.Call(ast.Name(name), [_, *_] as parts, []) if name in FUNCTIONS:
            return _worked_out(FUNCTIONS[name], node, *(_value(part, values) for part in parts))
        case ast.Call(ast.Name()):
            raise BadInput(
                f"{ast.unparse(node)!r} cannot be worked out", f"known are {', '.join(FUNCTIONS)}, of numbers"
            )
    raise BadInput(
        f"{ast.unparse(node)!r} is not allowed in a claim", "use numbers, names, + - * / // % **, == < > and or"
    )


def _worked_out(operation, node, *numbers):
    try:
        return operation(*numbers)
    except ZeroDivisionError:
        raise BadInput(f"{ast.unparse(node)!r} divides by 0 with some runs", 'leave them out: "... if P > 1"') from None
    except reckoning.TooLarge:
        raise BadInput(f"{ast.unparse(node)!r} is too large for a claim", 'ask for less: "... if S < 100"') from None
    except (ValueError, ArithmeticError, TypeError):
        advice = 'leave out those where it has no value: "... if rank > 0"'
        raise BadInput(f"{ast.unparse(node)!r} cannot be worked out for some runs", advice) from None


def _compared(numbers, orders, node):
    for a, order, b in zip(numbers, orders, numbers[1:]):
        same = reckoning.alike(a, b)
        match order:
            case ast.Eq() | ast.NotEq():
                holds = same == isinstance(order, ast.Eq)
            case ast.LtE() | ast.GtE():
                holds = same or _worked_out(ORDERS[type(order)], node, a, b)
            case ast.Lt() | ast.Gt():
                holds = not same and _worked_out(ORDERS[type(order)], node, a, b)
            case _:
                raise BadInput(f"{ast.unparse(node)!r} cannot be compared so", "use == != < <= > >=")
        if not holds:
            return False
    return True
