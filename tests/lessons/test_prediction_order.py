"""Each prediction reads: question, result, answer, explanation. Also in an editor that folds no code."""

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass

import nbformat
import pytest
from lesson_definitions import NOTEBOOKS


@dataclass(frozen=True)
class Prediction:
    id: str
    answer: str
    experiment: list[nbformat.NotebookNode]  # the cells between the question and the answer
    following: nbformat.NotebookNode


def predictions() -> Iterator[Prediction]:
    for path in sorted(NOTEBOOKS.glob("*.ipynb")):
        cells = nbformat.read(path, 4).cells
        questions = [at for at, cell in enumerate(cells) if "question" in cell.metadata.get("tags", ())]
        answers = [at for at, cell in enumerate(cells) if "answer" in cell.metadata.get("tags", ())]
        for first, last in zip(questions, answers, strict=True):
            (name,) = re.findall(r'id="(.+?)"', cells[first].source)
            (answer,) = re.findall(r'\.reveal\("?(.+?)"?\)', cells[last].source)
            yield Prediction(name, answer, cells[first + 1 : last], cells[last + 1])


PREDICTIONS = {one.id: one for one in predictions()}
each_prediction = pytest.mark.parametrize("prediction", PREDICTIONS.values(), ids=PREDICTIONS)

# Words by which a title compares or concludes. One that only names what is plotted needs none of them.
FINDING = re.compile(
    r"\b(only|more|less|most|faster|fastest|slower|slow|while|until|like|close|both|can|gives?|helps?|stops?|wait"
    r"|doubles|halves|hides|approaches|keeps)\b",
    re.IGNORECASE,
)
# A single digit or word also occurs in sentences on other things.
COMMON = re.compile(r"\d(\.0)?|[\w-]*[a-z][\w-]*", re.IGNORECASE)
# What gives an answer away without quoting it.
TELLING = {
    "04-11": "exactly as long",
    "07-1": "then 2, 4 and 8",
    "10-4": "expose all",
    "10-2": "always exposed",
    "11-3": "= 20",
    "11-4": "62 ranks",
    "11b-2": "a quarter",
    "12b-2": "180 instead",
    "13b-1": "three remaining",
    "16-13": "Each miss",
    "17-12": "three ring phases",
    "18-13": "however wide",
    "19-2": "holds 1112",
    "20-3": "large enough block",
    "21-1": "exactly the time",
    "21-2": "multiplied by",
}


def titles(source: str) -> Iterator[str]:
    """The literal text in the first line of each `title`, and in the titles that the lessons' own helpers are given."""
    for node in ast.walk(ast.parse(source)):
        values = []
        if isinstance(node, ast.keyword) and node.arg == "title":
            values = [node.value]
        elif isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "title":
            values = [node.value]
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("animate", "plot_errors"):
            values = node.args
        for value in values:
            yield ast.unparse(value).partition("\\n")[0]


def open_text(source: str) -> str:
    """The text up to the next heading, without its folds."""
    section = re.split(r"^#+ ", source, flags=re.MULTILINE)[0]
    return re.sub(r"<details>.*?</details>", "", section, flags=re.DOTALL)


@each_prediction
def test_a_result_is_shown_before_the_answer(prediction):
    assert any(cell.get("outputs") for cell in prediction.experiment)


@each_prediction
def test_text_follows_the_answer(prediction):
    assert prediction.following.cell_type == "markdown"


@each_prediction
def test_the_titles_of_the_result_state_no_finding(prediction):
    code = [cell.source for cell in prediction.experiment if cell.cell_type == "code"]
    assert [title for source in code for title in titles(source) if FINDING.search(title)] == []


@pytest.mark.parametrize("name", [name for name, one in PREDICTIONS.items() if not COMMON.fullmatch(one.answer)])
def test_open_text_does_not_quote_the_answer(name):
    prediction = PREDICTIONS[name]
    for cell in (*prediction.experiment, prediction.following):
        if cell.cell_type == "markdown":
            prose = re.sub(r"\$\$.*?\$\$|\$.*?\$", "", open_text(cell.source), flags=re.DOTALL)
            assert not re.search(rf"(?<![\w.]){re.escape(prediction.answer)}(?!\w)", prose)


@pytest.mark.parametrize(("name", "words"), TELLING.items())
def test_a_telling_sentence_is_folded(name, words):
    explanation = PREDICTIONS[name].following.source
    assert words in explanation
    assert words not in open_text(explanation)
