"""Notebook cells as plain Python: magics, shell commands and pasted prompts are removed, and line numbers kept."""

import ast
import re
import warnings

INDENT, PROMPTS = re.compile(r"\n*([ \t]*)"), re.compile(r"^[ \t]*(?:>>>|\.\.\.)(?: |$)", re.M)
TIMED = re.compile(r"(\s*(?:\w[\w, ]*=\s*)?)%time\s+(?=[\w(\[])")  # what follows is Python
ONLY_HERE = re.compile(r"\s*[%!?]|[^#'\"=]+=\s*[%!]|[^#'\"]*[\w*]\?\??\s*$")  # %magics, !commands, x = !ls, help?


def statements_in(source: str) -> list[ast.stmt]:
    """Return the top-level statements of a cell without its magics, or none if the cell is not Python."""
    try:
        with warnings.catch_warnings(action="ignore"):  # invalid escape sequences and the like
            body = parsed(source).body
    except SyntaxError:
        return []
    return [statement for statement in body if not isinstance(statement, ast.Pass)]


def nodes_in(source: str) -> list[ast.AST]:
    """Return every node of a cell's statements, breadth first."""
    return list(ast.walk(ast.Module(statements_in(source), [])))


def parsed(source: str) -> ast.Module:
    """The ast.Module of a cell as `plain` reads it; SyntaxError."""
    return _read(source)[1]


def plain(source: str) -> str:
    """A cell as Python, with as many lines: `pass` stands for what only notebooks understand; SyntaxError.

    A cell may be indented as a whole, or have the prompts of copied examples.
    """
    return _read(source)[0]


def _read(source: str) -> tuple[str, ast.Module]:
    while True:
        try:
            return source, ast.parse(source)
        except SyntaxError as error:  # only there: elsewhere `% p` goes on with a line, and `# why?` is a comment
            mended = _mended(source, error.lineno or 0)
            if mended == source:
                raise
            source = mended
        except (ValueError, RecursionError, MemoryError) as error:  # zero bytes, or brackets without end
            raise SyntaxError(str(error) or "nested too deeply") from None


def _mended(source: str, number: int) -> str:
    """The same without what may have stopped Python at that line; unchanged when it is a true mistake."""
    lines = source.split("\n")
    while 1 < number <= len(lines) and lines[number - 2].endswith("\\"):  # where it begins
        number -= 1
    line = lines[number - 1] if 0 < number <= len(lines) else ""
    if line.lstrip().startswith(">>>"):
        return PROMPTS.sub("", source)
    if TIMED.match(line):
        lines[number - 1] = TIMED.sub(r"\1", line, count=1)
    elif ONLY_HERE.match(line):
        lines[number - 1] = f"{INDENT.findall(line)[0]}pass"
        while line.endswith("\\") and number < len(lines):  # a command goes on
            line, lines[number] = lines[number], ""
            number += 1
    else:
        indent = INDENT.findall(source)[0]
        lines = [line.removeprefix(indent) for line in lines]
    return "\n".join(lines)
