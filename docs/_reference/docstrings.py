"""Turn signatures and NumPy-style docstrings into Markdown."""

import doctest
import inspect
import re
import textwrap
from collections.abc import Callable, Iterator

WIDTH = 76  # characters of code that fit the built manual's column
LIST_SECTIONS = ("Parameters", "Other Parameters", "Attributes", "Returns", "Raises", "Yields", "Warns")
IMPORTS = {"Fraction(": "from fractions import Fraction", "np.": "import numpy as np", "rl.": "import ringlab as rl"}
EMPHASIS = r"(?<![\w*])\*[A-Za-z][\w ]*\w\*(?![\w*])"  # a title, or the label of a control
NAME_OUTSIDE_TEXT = re.compile(r"""("[^"\n]*"|'[^'\n]*'|#.*)|(?<![\w.])([A-Za-z]\w*)\b(?!=| = )""")


def escaped(text: str) -> str:
    """Set string values as code, and escape Markdown syntax outside code spans."""
    text = re.sub(r"``([^`]+)``", r"`\1`", text)
    text = re.sub(r'(`[^`]*`)|(?:\w+=)?"[^"`\n]*"', lambda found: found[1] or f"`{found[0]}`", text)
    return re.sub(rf"(`[^`]*`|{EMPHASIS})|[*<$\[]", lambda found: found[1] or "\\" + found[0], text)


def table(header: tuple[str, str], rows: list[tuple[str, str]]) -> str:
    lines = []
    for row in (header, ("---", "---"), *rows):
        cells = [cell.replace("|", "\\|") for cell in row]
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def first_sentence(docstring: str) -> str:
    paragraph = " ".join(docstring.partition("\n\n")[0].split())
    return escaped(re.split(r"(?<=\.)(?<! al\.) (?=[A-Z`\"])", paragraph)[0])


def parameter_text(parameter: inspect.Parameter) -> str:
    text = str(parameter.replace(annotation=parameter.empty))
    text = re.sub(r"=<function \S*<lambda> at 0x\w+>", "=...", text)
    text = re.sub(r"<(?:function |class ')([\w.]+)[^>]*>", r"\1", text)
    return re.sub(r"<[^>]* at 0x\w+>", "...", text)


def unbreakable(parameter: str) -> str:
    """A parameter that stays on one line. A default that is too long for that is left to its description."""
    if len(parameter) >= WIDTH - 4:
        return parameter.partition("=")[0] + "=..."
    return parameter.replace(" ", "\N{NO-BREAK SPACE}")


def signature(name: str, function: Callable[..., object], result: str | None = None) -> str:
    """A signature on one line or, if that is too long, wrapped between its parameters."""
    parts: list[str] = []
    for parameter in inspect.signature(function).parameters.values():
        has_star = any(part.startswith("*") for part in parts)
        if parameter.kind is parameter.KEYWORD_ONLY and not has_star:
            parts.append("*")
        if parameter.name != "self":
            parts.append(parameter_text(parameter))
    end = f") -> {result}" if result else ")"
    text = f"{name}({', '.join(parts)}{end}"
    if len(text) > WIDTH:
        lines = textwrap.wrap(", ".join(map(unbreakable, parts)), WIDTH - 4, break_on_hyphens=False)
        text = "\n    ".join([f"{name}(", *lines]).replace("\N{NO-BREAK SPACE}", " ") + f"\n{end}"
    return f"```text\n{text}\n```"


def script(code: str) -> str:
    """A block of Python with the imports that it needs."""
    imports = [line for use, line in IMPORTS.items() if use in code]
    return "\n".join(["```python", *imports, "", code.rstrip(), "```"])


def example(block: str, public: dict[str, str]) -> str:
    """A doctest as code to paste: names get their `public` paths, and results become comments."""
    code = ""
    paths = dict(public)
    for step in doctest.DocTestParser().get_examples(block):
        if imported := re.fullmatch(r"from ringlab import (\w+)\n", step.source):
            paths[imported[1]] = f"rl.{imported[1]}"
            continue
        code += NAME_OUTSIDE_TEXT.sub(lambda found: found[1] or paths.get(found[2], found[2]), step.source)
        code += textwrap.indent(step.want, "# ")
    return script(code)


def paragraphs(text: str, public: dict[str, str]) -> Iterator[str]:
    for block in re.split(r"\n\s*\n", text.strip("\n")):
        if block.lstrip().startswith(">>>"):
            yield example(block, public)
        elif block.startswith(" ") and "rl." in block:
            yield script(textwrap.dedent(block))
        elif block.startswith(" "):
            yield f"```text\n{textwrap.dedent(block)}\n```"
        elif block.strip(": "):
            yield escaped(re.sub("::$", ":", block))


def list_item(item: str, types: dict[str, str]) -> str:
    """One parameter, attribute or exception, with the paragraphs and the list that it may contain."""
    names, _, description = item.partition("\n")
    label = re.sub(r"^(\*\*?)?\w+(?=,|$)|(?<=, )\w+(?=,|$)", r"`\g<0>`", names)  # names are code, descriptions not
    kinds = [types.get(name) for name in names.split(", ")]
    if len(set(kinds)) > 1:
        for name in types:
            label = label.replace(f"`{name}`", f"`{name}` (`{types[name]}`)")
    elif kinds[0]:
        label += f" (`{kinds[0]}`)"
    parts = re.split(r"\n\s*\n|\n(?=\s*- )", description)
    text = "\n\n  ".join(escaped(" ".join(part.split())) for part in parts)
    return f"- {label}: {text}".rstrip(": ")


def blocks(docstring: str, public: dict[str, str], types: dict[str, str]) -> Iterator[str]:
    """A docstring as Markdown blocks. `public` has the paths of the names that its examples may use."""
    summary, *sections = re.split(r"^(\w[\w ]*)\n-{3,}\n", docstring, flags=re.M)
    yield from paragraphs(summary, public)
    for title, body in zip(sections[::2], sections[1::2]):
        yield f"**{title}**"
        if title in LIST_SECTIONS:
            yield "\n".join(list_item(item, types) for item in re.split(r"\n+(?=\S)", body.strip()))
        else:
            yield from paragraphs(body, public)
