"""Which outputs of a lesson ask for a guess, and which cell answers them.

A notebook is read, never run: `g = rl.predict(...)` shows a question, a later `g.reveal(...)` prints the answer.
"""

import ast
import re

import nbformat

from ...views.widgets.stills import print_answers
from ..notebook_api import claims
from ..parsing.cell_code import nodes_in, statements_in

ASKED = re.compile(r"(.+?)  \[(.+)\]", re.DOTALL)  # a question as text, see `predicting.Prediction`
ANSWER = re.compile(r"^Answer: (.*)$", re.MULTILINE)
BLOCK_OR_HEADING = re.compile(r"^```.*?^```|^~~~.*?^~~~|<details.*?</details>|^(#{2,3} )", re.MULTILINE | re.DOTALL)


def connect(cells):
    """Give a question's output `metadata.question`, and the cell that answers it `metadata.answers`, a list of numbers.

    cells: nbformat's, changed in place. A question that nobody answers stays what it was. Code that only asks is marked
    for nbconvert to leave out: the question itself stands there.
    """
    open_, number = {}, 0  # name of a variable -> the output that asks
    for cell in (cell for cell in cells if cell.cell_type == "code"):
        told = _told(cell.source)
        print_answers(cell.outputs)
        shown = [output for output in cell.outputs if ASKED.fullmatch(output.get("data", {}).get("text/plain", ""))]
        said = "".join(output.get("text", "") for output in cell.outputs)
        asked, answers = iter(shown), iter(ANSWER.findall(said))
        for name, asks in told:
            if asks:
                open_[name] = next(asked, None)
            elif (answer := next(answers, None)) is not None and open_.get(name) is not None:
                number += 1
                output = open_.pop(name)
                output.metadata["question"] = {"number": number, **_question(output.data["text/plain"], answer)}
                cell.metadata.setdefault("answers", []).append(number)
        only_asks = told and len(shown) == sum(asks for _, asks in told) == len(statements_in(cell.source))
        answers_itself = any(asks and (name, False) in told[at:] for at, (name, asks) in enumerate(told))
        if only_asks or answers_itself or "answer" in cell.metadata.get("tags", ()):
            cell.metadata["transient"] = {"remove_source": True}


def sections(cell):
    """A Markdown cell split before each heading, so that a link to one does not uncover the answer above it."""
    if cell.cell_type != "markdown":
        return [cell]
    cuts = [found.start() for found in BLOCK_OR_HEADING.finditer(cell.source) if found[1] and found.start()]
    parts = []
    for start, end in zip([0, *cuts], [*cuts, None]):
        parts.append(nbformat.NotebookNode(cell, source=cell.source[start:end]))
        if start and "id" in cell:
            parts[-1].id = f"{cell.id[:50]}-at-{start}"
    return parts


def _question(text, answer):
    """What a page has to know of a question, besides its number."""
    question, labels = ASKED.fullmatch(text).groups()
    if " | " not in labels:  # "a number of rounds": the guess is typed
        return {"question": question, "answer": answer, "typed": labels}
    labels = labels.split(" | ")
    right = labels.index(answer) if answer in labels else -1
    return {"question": question, "answer": answer, "labels": labels, "right": right}


def survey(text):
    """What a page has to know of the sentences that `rl.claims("before")` and `("after")` show; None of other texts."""
    title, *texts = text.split("\n")
    when = title.partition(" the course: ")[0].lower()
    if when not in claims.WHEN:
        return None
    texts = [line.partition(". ")[2] for line in texts]
    return {"when": when, "title": title, "texts": texts, "choices": claims.ANSWERS}


def _told(source):
    """(name of a variable, whether it gets a prediction or reveals its answer) in the order of the text."""
    nodes = [node for node in nodes_in(source) if isinstance(node, (ast.Assign, ast.Call))]
    found = []
    for node in sorted(nodes, key=lambda node: (node.lineno, node.col_offset)):
        match node:
            case ast.Assign([ast.Name(name)], ast.Call(ast.Attribute(ast.Name("rl"), "predict"))):
                found.append((name, True))
            case ast.Call(ast.Attribute(ast.Name(name), "reveal")):
                found.append((name, False))
    return found
