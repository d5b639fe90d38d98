"""Line numbers for functions that `%autoreload` has patched.

IPython compiles an edited function on its own, from `ast.unparse`, and leaves a function that has only moved as it was.
Either way the code is current, but its positions are not those of the file.
"""

import ast
import functools
import linecache
import sys
import warnings
from types import CodeType


def relocated(code: CodeType) -> CodeType:
    """Return the same function as its file now compiles it, or `code` itself if the file has no such function."""
    file = code.co_filename
    if "IPython.extensions.autoreload" not in sys.modules or not file.endswith(".py"):
        return code
    linecache.checkcache(file)
    matches = _functions("".join(linecache.getlines(file)), file).get(_without_positions(code), [code])
    return code if code in matches else matches[0]


@functools.lru_cache(32)
def compiled(source: str, file: str = "") -> frozenset[CodeType]:
    """Return all the code objects of a source. They compare by their instructions, names and positions."""
    try:
        with warnings.catch_warnings(action="ignore"):
            found = [compile(source, file, "exec", dont_inherit=True)]
    except (SyntaxError, ValueError, RecursionError):
        return frozenset()
    for code in found:  # grows as it goes
        found += [part for part in code.co_consts if isinstance(part, CodeType)]
    return frozenset(found)


@functools.lru_cache(32)
def _functions(source: str, file: str) -> dict[CodeType, list[CodeType]]:
    """Return a file's code objects by their instructions, both as imported and as IPython would compile them."""
    codes = sorted(compiled(source, file), key=lambda code: code.co_firstlineno)
    if not codes:
        return {}
    with warnings.catch_warnings(action="ignore"):
        nodes = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef)]
    texts = {}
    for node in nodes:
        first_line = min((one.lineno for one in node.decorator_list), default=node.lineno)
        texts[node.name, first_line] = ast.unparse(node)
    found: dict[CodeType, list[CodeType]] = {}
    for code in codes:
        alone = compiled(texts.get((code.co_name, code.co_firstlineno), ""))
        for form in (code, *alone):
            if (form.co_name, form.co_freevars) == (code.co_name, code.co_freevars):
                found.setdefault(_without_positions(form), []).append(code)
    return found


def _without_positions(code: CodeType) -> CodeType:
    constants = tuple(_without_positions(one) if isinstance(one, CodeType) else one for one in code.co_consts)
    return code.replace(co_firstlineno=1, co_linetable=b"", co_consts=constants)
