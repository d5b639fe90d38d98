"""Answers to predictions that cannot be read at a glance, for learners' copies. Some editors show every cell's code.

`guess.reveal(14)` becomes `guess.reveal(encoded="MTQ=")`: the literal in Base64, which is no secret.
"""

import ast
import base64
import re
from typing import Any

from ...verdicts import BadInput
from . import cell_code

ENCODED_CALL = re.compile(r"""\.reveal\(encoded=["']([\w+/=]+)["']\)""")


def decode(encoded: str) -> object:
    """Return the value that the argument `encoded` of `reveal` stands for."""
    try:
        return ast.literal_eval(base64.b64decode(encoded, validate=True).decode())
    except (ValueError, TypeError, SyntaxError):
        raise BadInput("the encoded answer is damaged", "copy this cell from a fresh copy of the lesson") from None


def readable(source: str) -> str:
    """Return code with its encoded answers written out. A damaged one stays as it is."""

    def written_out(call: re.Match[str]) -> str:
        try:
            return f".reveal({decode(call[1])!r})"
        except BadInput:
            return call[0]

    return ENCODED_CALL.sub(written_out, source)


def encode_answers(cells: list[dict[str, Any]]) -> None:
    """Encode, in place, each literal answer that is given to a prediction's variable or in a cell tagged `answer`."""
    predictions: set[str] = set()
    for cell in cells:
        source = "".join(cell["source"])
        if cell["cell_type"] != "code" or not re.search("predict|reveal", source):
            continue
        answers: list[ast.expr | ast.keyword] = []
        is_tagged = "answer" in cell["metadata"].get("tags", ())
        for node in cell_code.nodes_in(source):
            match node:
                case ast.Assign([target, *_], value) | ast.AnnAssign(target, _, ast.Call() as value) if _asks(value):
                    predictions.add(ast.unparse(target))
                case ast.Call(ast.Attribute(owner, "reveal"), args, named) if len(args) + len(named) == 1:
                    if is_tagged or _asks(owner) or ast.unparse(owner) in predictions:
                        answers += args or [word for word in named if word.arg == "value"]
        for argument in sorted(answers, key=lambda node: (node.lineno, node.col_offset), reverse=True):
            source = _with_encoded(source, argument)
        if answers:
            cell["source"] = source if isinstance(cell["source"], str) else source.splitlines(keepends=True)


def _asks(node: ast.expr) -> bool:
    return isinstance(node, ast.Call) and ast.unparse(node.func).rpartition(".")[2] == "predict"


def _with_encoded(source: str, argument: ast.expr | ast.keyword) -> str:
    value = argument.value if isinstance(argument, ast.keyword) else argument
    try:
        ast.literal_eval(value)
    except (ValueError, TypeError):  # a computed answer
        return source
    encoded = base64.b64encode(ast.unparse(value).encode())
    # The parser saw each line without a leading magic or indentation, so columns are counted from the end.
    lines = source.encode().splitlines(keepends=True)
    parsed = cell_code.plain(source).encode().splitlines(keepends=True)
    first, last = argument.lineno - 1, (argument.end_lineno or 0) - 1
    before = lines[first][: argument.col_offset - len(parsed[first])]
    after = lines[last][(argument.end_col_offset or 0) + len(lines[last]) - len(parsed[last]) :]
    lines[first : last + 1] = [before, b'encoded="', encoded, b'"', after]
    return b"".join(lines).decode()
