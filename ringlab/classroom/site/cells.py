"""nbconvert with our template: the cells of a notebook as HTML.

Formulas become MathML and keep their TeX, and figures of plotly keep their data beside their still picture: the page's
script draws both. Links to lessons lead to their pages.
"""

import functools
import html
import json
import re
from pathlib import Path
from typing import ClassVar
from urllib.parse import unquote

import jinja2
from nbconvert.exporters import HTMLExporter
from nbconvert.filters.markdown_mistune import IPythonRenderer, MarkdownWithMath

from ...views.figures.figures import MIME
from ..lab import saved_outputs
from . import explorer, instructions, questions, recording, strangers
from ._plain_text import plain_text
from .formulas import Formulas

HERE = Path(__file__).parent
SOLUTIONS = "solutions.md"
PRIORITY = ["text/html", "text/markdown", "image/svg+xml", "text/latex", "image/png", "image/jpeg", "text/plain"]
IMAGE = re.compile(r"""(<img[^>]*\ssrc=["'])([^"':]+)""")  # that lies beside the notebook
# A heading such as "Steps" must not take the id of one of the page's controls.
_PAGE_IDS = {
    name
    for template in ("page.html.j2", "lesson.html.j2")
    for name in re.findall(r' id="([\w-]+)"', (HERE / template).read_text(encoding="utf-8"))
}
_NOTEBOOK_SCRIPT = re.compile(r'<script class="ringlab-notebook">.*?</script>', re.DOTALL)


class Renderer(IPythonRenderer):
    """Markdown as HTML.

    headings: a list that gets (level, anchor, text) of each.  pages: {name of a notebook's file: address of its page}.
    The address of a page of the manual is "" if the book has no manual, and so is that of the solutions for a
    lesson that is exported alone.
    lesson: whether to adapt its instructions to a page.
    """

    def __init__(self, headings, pages, formulas, lesson=False, **options):
        super().__init__(escape=False, exclude_anchor_links=True, embed_images=True, **options)
        self.headings, self.pages, self.formulas, self.lesson = headings, pages, formulas, lesson

    def paragraph(self, text):
        text = self.block_text(text)
        return super().paragraph(text) if text.strip() else ""

    def block_text(self, text):
        return instructions.prose(text) if self.lesson else text

    def inline_html(self, html):
        """Tags as they stand; nbconvert would close each at once while it looks for pictures."""
        return IMAGE.sub(lambda found: found[1] + (self._src_to_base64(found[2]) or found[2]), html)

    block_html = inline_html

    def _embed_image_or_attachment(self, src):
        name = src.removeprefix("attachment:")  # one that is gone is no reason to have no page
        return "" if name != src and name not in self.attachments else super()._embed_image_or_attachment(src)

    def heading(self, text, level, **attributes):
        letters = html.unescape(re.sub("<[^>]+>", "", text))
        anchor = "-".join(re.findall(r"\w+", letters.lower())) or "part"
        if anchor in _PAGE_IDS or any(anchor == other for _, other, _ in self.headings):
            anchor = f"{anchor}-{len(self.headings)}"
        self.headings.append((level, anchor, plain_text(text)))
        return f'<h{level} id="{anchor}">{text}</h{level}>\n'

    def link(self, text, url, title=None):
        name, mark, anchor = url.partition("#")
        file = re.sub(r"^(\.\.?/)*(notebooks/|docs/)?", "", unquote(name))
        if page := self.pages.get(file):
            return super().link(text, page + mark + anchor, title)
        if file in self.pages and file == SOLUTIONS:
            return f"{text} (<code>{SOLUTIONS}</code>, beside the lessons in the lab)"
        if file in self.pages:
            return f"{text} (<code>docs/{html.escape(file)}</code> in the repository)"
        return super().link(text, url, title) if ":" in name or not name else text

    def block_math(self, body):
        return self.formulas.formula(body, "block")

    def inline_math(self, body):
        return self.formulas.formula(body, "inline")

    def latex_environment(self, name, body):
        return self.formulas.formula(rf"\begin{{{name}}}{body}\end{{{name}}}", "block")


class Compiled(jinja2.BytecodeCache):
    """The compiled templates, shared by all exporters: compiling them takes longer than rendering a lesson."""

    buckets: ClassVar[dict[str, bytes]] = {}

    def load_bytecode(self, bucket: jinja2.bccache.Bucket) -> None:
        bucket.bytecode_from_string(self.buckets.get(bucket.key, b""))

    def dump_bytecode(self, bucket: jinja2.bccache.Bucket) -> None:
        self.buckets[bucket.key] = bucket.bytecode_to_string()


class Exporter(HTMLExporter):
    """HTML of the cells, without a page around them. stranger: the notebook is not ours, see strangers.py."""

    def __init__(self, pages, formulas, stranger=False, lesson=False):
        super().__init__(template_name="classic", extra_template_paths=[str(HERE)], template_file="cells.html.j2")
        self.exclude_input_prompt = self.exclude_output_prompt = True
        self.config.NbConvertBase.display_data_priority = PRIORITY
        self.sanitize_html = stranger
        self.pages, self.headings, self.formulas, self.lesson = pages, [], formulas, lesson
        self.environment.bytecode_cache = Compiled()

    def default_filters(self):
        yield from super().default_filters()
        yield "clean_html", strangers.cleaned
        yield "markdown2html", self.markdown2html
        yield "clean_output", strangers.cleaned_output

    @jinja2.pass_context
    def markdown2html(self, context, source):
        path = context.get("resources", {}).get("metadata", {}).get("path", "")
        attachments = context.get("cell", {}).get("attachments", {})
        renderer = Renderer(self.headings, self.pages, self.formulas, self.lesson, path=path, attachments=attachments)
        return self.formulas.linked(MarkdownWithMath(renderer=renderer).render(source))


def body(notebook, folder, pages, stranger=False, colab=""):
    """(HTML of the cells, headings, warnings) of a notebook (nbformat's kind, changed).

    folder: where its pictures are.  colab: its address in Colab, if it has one.
    """
    for cell in notebook.cells:
        for data in (output.get("data", {}) for output in cell.get("outputs", ())):
            if isinstance(data.get("text/html"), str):
                data["text/html"] = _NOTEBOOK_SCRIPT.sub("", data["text/html"])
    warnings = list(strangers.static_parts(notebook)) if stranger else []
    saved_outputs.cleaned(notebook)
    code = [cell for cell in notebook.cells if cell.cell_type == "code"]
    if stranger:
        strangers.strip(notebook)
    else:
        notebook.cells = instructions.without_progress(notebook.cells)
        questions.connect(notebook.cells)
        notebook.cells = [part for cell in notebook.cells for part in questions.sections(cell)]
        for cell in code:
            instructions.annotate(cell)
            recording.substitute(cell)
            explorer.substitute(cell)
    for cell in notebook.cells:
        for output in cell.get("outputs", ()):
            _prepare(output, stranger)
        if "outputs" in cell:  # without those that no page can show
            cell.outputs = [one for one in cell.outputs if "data" not in one or set(PRIORITY) & set(one.data)]
    formulas = None
    for _ in range(2):  # as in LaTeX, a second pass resolves forward references
        formulas = Formulas(formulas)
        exporter = Exporter(pages, formulas, stranger, lesson=bool(code) and not stranger)
        made, _ = exporter.from_notebook_node(notebook, {"metadata": {"path": str(folder)}, "colab": colab})
        if not formulas.problems:
            break
    for _, anchor, text in exporter.headings:  # Jupyter's anchor for a heading keeps its capitals and punctuation
        made = made.replace(f'href="#{text.replace(" ", "-")}"', f'href="#{anchor}"')
    return made, exporter.headings, warnings + [f"{problem}." for problem in dict.fromkeys(formulas.problems)]


def overwritten(text):
    r"""What is left of a printed text, as a notebook shows it: after a carriage return a line is written over.

    >>> overwritten("1 %\r50 %\r100 %\nno end\r")
    '100 %\nno end'
    """
    lines = [line.split("\r") for line in text.split("\n")]
    return "\n".join(functools.reduce(lambda old, new: new + old[len(new) :], line) for line in lines)


def _prepare(output, stranger):
    """Say what the template has to know of an output."""
    if output.output_type == "stream":
        output.text = overwritten(output.text)
    data = output.get("data", {})
    if isinstance(data.get(MIME), dict):
        parts = {"data": data[MIME].get("data") or [], "layout": data[MIME].get("layout") or {}}
        parts["frames"] = data[MIME].get("frames") or []
        figure = json.dumps(parts, separators=(",", ":"))
        figure = strangers.without_folders(figure) if stranger else figure
        output.metadata["figure"] = figure.replace("<", "\\u003c")  # no text in it ends the script that holds it
        data.setdefault("text/html", "<p>A figure.</p>")
    if "text/html" in data:
        data["text/html"] = instructions.output(data["text/html"])
    if not stranger and (survey := questions.survey(data.get("text/plain", ""))):
        output.metadata["survey"] = survey
