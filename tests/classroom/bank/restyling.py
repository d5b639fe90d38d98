"""Rewrite an answer without changing what it does: add harmless lines, rename its variables and join statements."""

import ast
import re

from .mistakes import marked_lines, sentences

SIMPLE = (ast.Assign, ast.AugAssign, ast.Expr, ast.Return, ast.Break, ast.Continue)
SUFFIX = "_q"
AT_THE_TOP = """\
spare = np.arange(3.0) * 2
spare.sum()
spare / 2
whole = np.zeros(3, int)
whole[:] = spare / 4
bits = 2 ^ 3
bits =+ 1 // 2
def uncalled(): return None
for once in range(3): break
for never in range(0): abs(once)
nothing = [].sort()
try: spare.missing
except Exception: pass""".splitlines()


def restyled(source):
    """Return the new source, and the new number of each old line."""
    tree, lines = ast.parse(source), source.splitlines()
    nodes = list(ast.walk(tree))
    fixed = {one.arg for one in nodes if isinstance(one, ast.arg)}
    fixed |= {name for one in nodes if isinstance(one, (ast.Global, ast.Nonlocal)) for name in one.names}
    functions = [one for one in tree.body if isinstance(one, ast.FunctionDef)]
    fixed |= {x.id for one in tree.body if one not in functions for x in ast.walk(one) if isinstance(x, ast.Name)}
    names = [one for one in nodes if isinstance(one, ast.Name)]
    local = {one.id for one in names if isinstance(one.ctx, ast.Store)} - fixed - {"_"}
    for one in sorted((one for one in names if one.id in local), key=lambda one: -one.end_col_offset):
        text = lines[one.lineno - 1]
        lines[one.lineno - 1] = text[: one.end_col_offset] + SUFFIX + text[one.end_col_offset :]
    joined, added = set(), {}
    for block in (one.body for one in nodes if isinstance(one, (ast.FunctionDef, ast.For, ast.While, ast.If))):
        for first, second in zip(block[::2], block[1::2]):
            if isinstance(first, SIMPLE) and isinstance(second, SIMPLE) and second.lineno == first.end_lineno + 1:
                joined |= {second.lineno} if "#" not in lines[first.end_lineno - 1] else set()
    for function in (one for one in functions[-1:] if one.body[0].lineno > one.lineno):
        given = [f"kept = [{one.arg}]" for one in function.args.args]
        added[function.body[0].lineno] = [*AT_THE_TOP, *given]
    for loop in (one for one in nodes if isinstance(one, (ast.For, ast.While)) and one.body[0].lineno > one.lineno):
        added[loop.body[0].lineno] = ["odd = 2 ^ 1"]
    new, numbers = [], {}
    for number, text in enumerate(lines, 1):
        new += [text[: len(text) - len(text.lstrip())] + one for one in added.get(number, ())]
        if number in joined:
            new[-1] += "; " + text.strip()
        else:
            new.append(text)
        numbers[number] = len(new)
    return "\n".join(new) + "\n", numbers


def assert_same_cause(result, source, check):
    """The report on the restyled answer opens with the same sentence, marks the same line and cites no added one."""
    text, numbers = restyled(source)
    again = check(text)
    cited = re.compile(r"(?<=[Ll]ine )\d+\b(?! of `)")
    expected = cited.sub(lambda number: str(numbers[int(number[0])]), sentences(result).splitlines()[0])
    without_code = re.compile(r", `[^`]*`(?= raised)|on (?=line)")  # a long expression is not quoted
    said = sentences(again).replace(SUFFIX, "")
    assert without_code.sub("", said.splitlines()[0]) == without_code.sub("", expected), text
    assert marked_lines(again) == [numbers[line] for line in marked_lines(result)], said
    assert set(map(int, cited.findall(said))) <= set(numbers.values()), said
