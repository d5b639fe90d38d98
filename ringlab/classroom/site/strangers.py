"""Notebooks that are not ours: a learner's, or one that somebody sent.

No script of theirs gets onto a page, nothing is loaded from outside, and folders of the machine where they ran are left
out. What our players and figures hold is data; they are made anew around it, so they still play.
"""

import base64
import json
import re
import zlib

import bleach
from bleach.css_sanitizer import CSSSanitizer
from bs4 import BeautifulSoup
from nbformat import NotebookNode

from ...views.figures.figures import MIME
from ...views.player.geometry import with_plans
from ...views.player.player import loader
from ...views.widgets.frontend import WIDGET_MIME
from ...views.widgets.stills import print_answers
from ..parsing.cell_code import statements_in
from . import instructions
from .questions import ASKED
from .recording import PANEL

MATHS = "math mi mn mo ms mtext mspace mrow mfrac msqrt mroot msub msup msubsup munder mover munderover mtable mtr mtd"
TEXT = "h1 h2 h3 h4 h5 h6 p br hr div span pre kbd samp var sub sup del s u small mark dl dt dd figure figcaption"
TABLES = "table thead tbody tfoot tr th td caption details summary img section input"
TAGS = f"a abbr b blockquote code em i li ol strong ul {TEXT} {TABLES} {MATHS} mstyle mpadded menclose mphantom".split()
ATTRIBUTES = (
    "alt aria-label aria-hidden checked class colspan data-tex disabled display height href id lspace mathvariant "
    "maxsize minsize open role rowspan rspace scope src start stretchy style title type width xmlns"
).split()
STYLES = (
    "align-items background-color border border-bottom border-color border-left border-radius border-right "
    "border-style border-top border-width color display flex flex-wrap float font font-family font-size font-style "
    "font-weight gap height image-rendering line-height margin margin-bottom margin-left margin-right margin-top "
    "max-width min-width padding text-align vertical-align white-space width"
).split()

# A home, whose name is somebody's, and other folders: /home/ann/runs/log.txt, C:\Users\Ann Lee\log.txt
BEFORE = r"""(?<![^\s"'`(=\[;>])"""
NAME = r"""(?:[^/\\\s"'<>]+(?: [^/\\\s"'<>]+)?(?=[/\\])|[^/\\\s"'<>]+)"""
HOMES = re.compile(rf"{BEFORE}(?:/home|/Users|[A-Za-z]:[/\\]+Users)[/\\]+{NAME}")
FOLDER = r"(?:[/\\]+[\w.+@~-]+(?=[/\\]))"
FOLDERS = re.compile(rf"{BEFORE}(?!\\\w)(?:~{FOLDER}*|(?:[A-Za-z]:)?{FOLDER}+)[/\\]+(?=[\w.])")
TEX = re.compile(r"(\$\$.*?\$\$|\$[^$]+\$|\\begin\{(?:(?!\n\n).)*\\end\{|\\(?:eq)?ref\{)", re.DOTALL)
MOUNTS = ("player.mountRing", "agree.mountGraph", "scene.mountScene", "curves.mountCurves")
PLAYER = re.compile(r'atob\("([\w+/=]+)"\).*?return (\w+\.mount\w+)"', re.DOTALL)
SCRIPT = re.compile(r"<script\b.*?(?:</script>|\Z)|<iframe\b", re.DOTALL | re.IGNORECASE)
PLACE = '<span class="ringlab-script-{}"></span>'  # where a player's script goes; bleach escapes "<" everywhere else
OUTDATED = "was saved by another version of ringlab and stays a still picture. Run the cell again to animate it."
DRAWING = re.compile(r"<svg\b.*?</svg>", re.DOTALL)
LARGEST = 10**7  # bytes of a player's data


def without_folders(text):
    """The text with the last name only of each absolute path."""
    return FOLDERS.sub("", HOMES.sub("~", text))


def _outside_formulas(markdown):
    r"""Like `without_folders`, but a formula such as f:\R\to\R is not taken for a path."""
    return "".join(part if index % 2 else without_folders(part) for index, part in enumerate(TEX.split(markdown)))


def strip(notebook):
    """The notebook (nbformat's kind), changed in place: without the folders of the machine that it ran on, and without
    notes of its own for our template."""
    for cell in notebook.cells:
        cell.source = (_outside_formulas if cell.cell_type == "markdown" else without_folders)(cell.source)
        cell.metadata = NotebookNode()
        print_answers(cell.get("outputs", []))
        for output in cell.get("outputs", ()):
            if _is_question(output.get("data", {})):
                output.data["text/html"] = instructions.output(output.data["text/html"])
            if "metadata" in output:
                output.metadata = NotebookNode()
            for holder in (output, output.get("data", {})):
                for kind in ("text", "evalue", "text/plain", "text/html", "text/markdown", "text/latex"):
                    if isinstance(holder.get(kind), str):
                        has_tex = kind in ("text/markdown", "text/latex")
                        holder[kind] = (_outside_formulas if has_tex else without_folders)(holder[kind])
            if "traceback" in output:
                output.traceback = [without_folders(line) for line in output.traceback]
    return notebook


def _is_question(data: dict[str, str]) -> bool:
    return "<p><b>" in data.get("text/html", "") and bool(ASKED.fullmatch(data.get("text/plain", "")))


def cleaned(html):
    """HTML with nothing in it that acts or loads. Drawings become pictures, which cannot do either."""
    soup = BeautifulSoup(DRAWING.sub(_picture, str(html)), "html.parser")
    for node in soup.find_all(["script", "style", "iframe", "object", "template", "noscript"]):
        node.decompose()
    return bleach.clean(
        str(soup),
        tags=TAGS,
        attributes=_allowed,
        protocols=["http", "https", "mailto", "data"],
        css_sanitizer=CSSSanitizer(allowed_css_properties=STYLES),
        strip=True,
    )


def cleaned_output(html):
    """Like `cleaned`, but each of our players gets its script again."""
    scripts = []

    def place(script):
        if not PLAYER.search(script[0]):
            return script[0]
        scripts.append(player_again(script[0]) or f'<p class="lab">This figure {OUTDATED}</p>')
        return PLACE.format(len(scripts))

    html = cleaned(SCRIPT.sub(place, str(html)))
    for number, script in enumerate(scripts, 1):
        html = html.replace(PLACE.format(number), script, 1)
    return html


def _telling_line(cell: NotebookNode) -> str:
    """The line by which a reader knows a cell: the start of its last statement, or else its first line."""
    lines: list[str] = cell.source.split("\n")
    if cell.cell_type == "code" and (statements := statements_in(cell.source)):
        lines = lines[statements[-1].lineno - 1 :]
    return next((line.strip() for line in lines if re.search(r"\w", line)), "")


def static_parts(notebook):
    """Yield a sentence on each thing that moves in the notebook, but not on its page."""
    for number, cell in enumerate(notebook.cells, 1):
        line = _telling_line(cell)
        name = f"cell {number}, `{line[:40]}{'...' * (len(line) > 40)}`,"
        outputs = [output.get("data", {}) for output in cell.get("outputs", ())]
        if any(map(_is_question, outputs)):
            yield f"{name} asks for a prediction. The page shows it as text, and does not hide the answer."
        elif any(WIDGET_MIME in data for data in outputs) or (
            outputs and (instructions.is_interactive(cell.source) or PANEL.search(cell.source))
        ):
            yield f"{name} shows a widget, which needs a kernel. Use rl.show, rl.curves or rl.show_drift to animate."
        texts = [data.get("text/html", "") for data in outputs if MIME not in data]
        texts += [re.sub(r"(`+).*?\1", "", cell.source, flags=re.DOTALL)] * (cell.cell_type == "markdown")
        scripts = [script for text in texts for script in SCRIPT.findall(text)]
        if any(PLAYER.search(script) and not player_again(script) for script in scripts):
            yield f"a figure in {name} {OUTDATED}"
        if not all(map(PLAYER.search, scripts)) or any("application/javascript" in data for data in outputs):
            yield f"{name} has a script or an iframe of its own, which is left out."


def _picture(drawing):
    """An SVG drawing as a picture: scripts in there do not run, and addresses are not followed."""
    text, label = drawing[0], re.search(r'aria-label="([^"]*)"', drawing[0])
    if "xmlns=" not in text:
        text = text.replace("<svg", '<svg xmlns="http://www.w3.org/2000/svg"', 1)
    data = base64.b64encode(text.encode(errors="replace")).decode()
    return f'<img alt="{label[1] if label else "A drawing"}" src="data:image/svg+xml;base64,{data}">'


def _allowed(tag, name, value):
    if name == "src":
        return tag == "img" and value.startswith("data:image/")
    if name == "href":
        return tag == "a" and not value.startswith("data:")
    return name in ATTRIBUTES


def player_again(html):
    """The script of one of our players in this HTML, made anew: its data, our program. "" when there is none."""
    found = PLAYER.search(html)
    if not found or found[2] not in MOUNTS:
        return ""
    packed, mount = found.groups()
    try:
        text = zlib.decompressobj().decompress(base64.b64decode(packed), LARGEST)
        _, data, options = json.loads(text)
        if mount == "player.mountRing":  # a layout belongs to the program that draws it
            data, *beside = with_plans(data, *filter(None, [options.get("beside")]))
            options |= {"beside": beside[0]} if beside else {}
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, zlib.error):
        return ""
    return loader(mount, data, options)
