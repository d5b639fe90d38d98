"""Adapt what a lesson asks of its reader to a page, which has no kernel.

Sentences about operating a notebook are left out. Other sentences that need a kernel are labelled "In the lab", and
a cell that only makes sense with one gets a note.
"""

import re
from collections.abc import Iterator

from nbformat import NotebookNode

OPERATING = re.compile(
    r"shift\s*[-+]\s*enter|trust (?:the |this )?notebook|rl\.(?:hint|guess)\(|\bbutton\b.*\bhints?\b|\bhints? button"
    r"|code is (?:collapsed|folded)",
    re.IGNORECASE,
)
NEEDS_KERNEL = re.compile(
    r"^(?:Re-?run|Execute|Edit|Uncomment)\b|^Run (?:(?:the|this|that|these|it|them|your)\b|[\w.]+\()"
    r"|^Try\b.*\w[(=]|^Try it\b|^Afterwards, try\b|\b(?:[Pp]ress|[Cc]lick) Start\b|^Press play, or drag\b"
    r"|\b(?:[Rr]e-?)?[Rr]un (?:the|this|that|these|both|each|all)\b[\w ]{0,20} cells?\b|[Rr]estart the kernel"
    r"|^(?:Add|Change|Set|Try|Replace|Remove|Call)\b.*\b(?:re-?run|run (?:it )?again)\b"
)
RUN_AGAIN = re.compile(r"\brun (?:this|the|the answer) cell\b|^Make a guess to see", re.IGNORECASE)
LABEL = '<span class="in-lab">In the lab:</span> '

TAG = re.compile(r"(<script\b.*?</script>|<style\b.*?</style>|<[^>]*>)", re.DOTALL)
VOID = re.compile(r"<(?:br|img|hr|input|wbr|!--)|.*/>$", re.DOTALL)
SENTENCE_END = re.compile(r"(?<=[.?!]\s)(?=[^a-z])|(?<=[.?!]\s)\Z")
NUMBER = re.compile(r"<strong>[^<]*[.:]</strong>\s*")  # of a problem, or a run-in heading
TYPED = re.compile(r'<p class="ringlab-typed">.*?</p>', re.DOTALL)

UNWRITTEN = "not written yet"  # how the check of an untouched exercise begins
UNSOLVED = re.compile(r"^not (?:written |right )?yet\b|rl\.hint\(\)")
WIDGET = re.compile(
    r"^[^#\n]*(?:\brl\.(?:live|explore|progress|join_class)\(|sliders=True|\b(?:ipy)?widgets\.[A-Zi])", re.M
)
IMPORT = re.compile(r"^(?:from [\w.]+ )?import [^;\n]*", re.MULTILINE)
EXERCISE_NOTE = "This exercise needs the lab, where you edit the code, have it checked and get hints."
WIDGET_NOTE = "This cell is interactive, and needs the lab."
MEASURED_NOTE = "This was measured on another machine. Measuring your own needs the lab."


def prose(html: str) -> str:
    """Return the HTML of a paragraph or list item as a page should word it."""
    kept = []
    for sentence in _sentences(html):
        lead = found[0] if (found := NUMBER.match(sentence)) else ""
        rest = sentence.removeprefix(lead)
        words = TAG.sub("", rest).strip()
        if OPERATING.search(words):
            rest = ""
        elif NEEDS_KERNEL.search(words) and "in the lab" not in words.lower():
            rest = LABEL + rest
        kept.append(lead + rest)
    return "".join(kept)


def _sentences(html: str) -> Iterator[str]:
    """Split between sentences, but never inside an element."""
    sentence, depth = "", 0
    for index, piece in enumerate(TAG.split(html)):
        if index % 2 and not VOID.match(piece) and not piece.startswith(("<script", "<style")):
            depth += -1 if piece.startswith("</") else 1
        first, *others = [piece] if index % 2 or depth else SENTENCE_END.split(piece)
        sentence += first
        for part in others:
            yield sentence
            sentence = part
    yield sentence


def output(html: str) -> str:
    """Return the HTML of an output without its advice to run, trust or type something."""

    def without_advice(text: str) -> str:
        parts = SENTENCE_END.split(text)
        return "".join(part for part in parts if not OPERATING.search(part) and not RUN_AGAIN.search(part))

    def in_tag(tag: str) -> str:
        return re.sub(r'(?<= alt=")[^"]*', lambda alt: without_advice(alt[0]), tag) if tag.startswith("<img") else tag

    pieces = TAG.split(TYPED.sub("", html))
    return "".join(
        in_tag(piece) if index % 2 else "".join(map(without_advice, piece.splitlines(keepends=True)))
        for index, piece in enumerate(pieces)
    )


def is_interactive(source: str) -> bool:
    """Whether code makes a widget. Importing ipywidgets does not."""
    return bool(WIDGET.search(IMPORT.sub("", source)))


def without_progress(cells: list[NotebookNode]) -> list[NotebookNode]:
    """Return the cells without the table of the reader's progress, which only the lab can fill in, and its heading."""
    kept: list[NotebookNode] = []
    for cell in cells:
        if "progress" not in cell.metadata.get("tags", ()):
            kept.append(cell)
        elif kept and kept[-1].cell_type == "markdown":
            kept[-1].source = re.sub(r"(?s)(?:\A|\n)## Your progress\b.*", "", kept[-1].source)
    return kept


def annotate(cell: NotebookNode) -> None:
    """Give a code cell that needs the lab `metadata.note`, and remove the outputs that are useless without it.

    `metadata.imports` says whether the cell only imports, in which case it is folded.
    """
    cell.metadata["imports"] = not cell.outputs and not IMPORT.sub("", cell.source).strip()
    texts = [one.get("data", {}).get("text/plain", "") for one in cell.outputs]
    if any(map(UNSOLVED.search, texts)) or {"exercise", "optional"} & set(cell.metadata.get("tags", ())):
        cell.metadata["note"] = EXERCISE_NOTE
        if any(text.startswith(UNWRITTEN) for text in texts):
            cell.outputs = [one for one in cell.outputs if not _is_empty_verdict(one.get("data", {}))]
    elif is_interactive(cell.source):
        cell.metadata["note"] = WIDGET_NOTE
        cell.outputs = [one for one in cell.outputs if set(one.get("data", {})) != {"text/plain"}]
    elif "nbval-ignore-output" in cell.metadata.get("tags", ()) and cell.outputs:
        cell.metadata["note"] = MEASURED_NOTE


def _is_empty_verdict(data: dict[str, str]) -> bool:
    """Whether an output is the report, or the banner, of an exercise that nobody has begun."""
    return data.get("text/plain", "").startswith(UNWRITTEN) or "ringlab-status" in data.get("text/html", "")
