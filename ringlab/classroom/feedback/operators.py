"""Notes on operations that beginners misread. Each needs the recorded values that show the misreading."""

import ast
import re
from typing import Any, NamedTuple

from ...trace._expressions import UNKNOWN, code_of, evaluate, is_modulo, is_number, substituted
from ...trace._values import kind_of, shown
from ...verdicts._reasons import NO_SUCH_RANK
from .dataflow import base_of
from .execution import Step, is_array
from .operand_errors import value_of
from .phrases import arithmetic, code, line_of, value


class Note(NamedTuple):
    """`text` follows "On line 4,". `certain` says that this line has to change."""

    text: str
    fix: str
    certain: bool = True


def note_on(node: ast.AST, step: Step, error: str, reason: str | None = None) -> Note | None:
    """Return the note on one part of a step that feeds the wrong value. `error` is the text of the failure."""
    held = step.before
    match node:
        case ast.BinOp(left, ast.BitXor(), right) if _means_a_power(left, right, step, error):
            text = f"`^` is exclusive or, not a power: {arithmetic(node, step) or code(node)}"
            return Note(text, "A power is written with `**`.", False)
        case ast.BinOp(ast.Constant(1), ast.FloorDiv()) if evaluate(node, held) == 0:
            return Note(f"`//` rounds down: {code(node)} is {substituted(node, held)} = 0", "Divide with `/`.")
        case ast.BinOp(_, ast.Add() | ast.Sub(), ast.BinOp(right=modulus) as right) if is_modulo(right):
            result, size = evaluate(node, held), evaluate(modulus, held)
            if is_number(result) and is_number(size) and _is_refused(result, size, error, reason):
                text = f"Python applies `%` first: {code(node)} is {substituted(node, held)} = {shown(result)}"
                return Note(text, "Put the whole sum in parentheses before the `%`.")
        case ast.BinOp(left, ast.Add(), ast.List([item])) if any(map(is_array, _terms(left, step))):
            text = f"{code(node)} adds {code(item)} to every element of the array, and does not make it longer"
            return Note(text, "`+` joins two lists. To append to an array, use `np.append`.")
        case ast.Compare(_, [ast.Eq() | ast.NotEq()], [ast.Attribute(attr="nan")]):
            return Note(f"{code(node)} cannot find NaN, which equals nothing, not even itself", "Use `np.isnan`.")
        case ast.Assign([target], source) if step.targets:
            return _on_assignment(target, source, step, error)
    return None


def _on_assignment(target: ast.expr, source: ast.expr, step: Step, error: str) -> Note | None:
    rest = step.frame.lines[step.line - 1].encode()[target.end_col_offset :].decode(errors="replace")
    old, name = evaluate(target, step.before), base_of(target)
    new = step.after.get(name, UNKNOWN)
    if (
        (sign := re.match(r"\s+=([+-])\s", rest))
        and old is not UNKNOWN
        and old != 0
        and name not in code_of(source).split()
    ):
        text = f"`={sign[1]}` is `=` followed by a sign, so {code(target)} is replaced and its old value is lost"
        return Note(text, f"Write `{sign[1]}=`.")
    if isinstance(source, ast.Tuple) and len(source.elts) == 1 and step.node.end_lineno == step.line:
        if "Error" in error and step.frame.lines[step.line - 1].encode()[: source.end_col_offset].endswith(b","):
            return Note(f"the comma at the end makes {code(target)} a tuple, {value(new)}", "Remove the comma.")
    if new is None and "None" in error and isinstance(source, ast.Call) and not step.callees:
        users = (one for one in step.frame.steps if name in one.reads and one.origin(name) is step)
        if any(one.raised or isinstance(one.node, ast.Return) or one.communicates for one in users):
            return Note(f"{code(source.func)} returns None, so {code(name)} becomes None", "Do not assign that result.")
    stored = evaluate(target, step.before | {name: new})
    stored = stored if is_array(stored) else evaluate(getattr(target, "value", target), step.before | {name: new})
    if is_array(stored) and stored["dtype"][0] in "iu" and isinstance(target, ast.Subscript):
        if any(is_array(one) and one.get("fractions") for one in _terms(source, step)) or _is_fraction(source, step):
            made = f", made on {line_of(origin)}" if (origin := step.origin(name)) else ""
            text = f"every fraction is cut off, because it is stored in an array of integers: {code(name)}{made}"
            return Note(text, f"An array keeps its dtype. Give {code(name)} a float dtype.", False)
    return None


def _means_a_power(left: ast.expr, right: ast.expr, step: Step, error: str) -> bool:
    """`rank ^ 1` is a partner in a hypercube, but these have no use as exclusive or."""
    refused = bool(step.raised) and ("for ^: 'float'" in error or "'bitwise_xor' not supported" in error)
    return refused or code_of(left) in ("2", "10") or code_of(right).startswith("-")


def _is_refused(result: float, size: float, error: str, reason: str | None) -> bool:
    """A negative index is valid, but a negative rank is not."""
    return ("IndexError" in error and result >= size) or (reason == NO_SUCH_RANK and not 0 <= result < size)


def _is_fraction(node: ast.expr, step: Step) -> bool:
    held: Any = value_of(node, step)
    return kind_of(held) == "number" and held % 1 > 0


def _terms(node: ast.expr, step: Step) -> list[Any]:
    """The values that plain arithmetic combines."""
    if isinstance(node, ast.BinOp) and isinstance(node.op, (ast.Add, ast.Sub, ast.Mult, ast.Div)):
        return _terms(node.left, step) + _terms(node.right, step)
    return [value_of(node, step)]
