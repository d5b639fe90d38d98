"""The lecture keeps its time, its code runs, and its committed PDF and PowerPoint file hold the whole deck.

`lecture/build.py --check` tests that they are current.
"""

import ast
import importlib
import os
import re
import zipfile
from pathlib import Path

import nbformat
import numpy as np
import pytest

import ringlab as rl

LECTURE = Path(__file__).resolve().parents[2] / "lecture"
SOURCE = (LECTURE / "ring-allreduce.qmd").read_text(encoding="utf-8")
SLIDES = re.findall(r"^## (.*?) \{minutes=(\d+)[^}\n]*\}\n(.*?)(?=^## |\Z)", SOURCE, re.M | re.S)


def code_with(word):
    return next(code for code in re.findall(r"```python\n(.*?)```", SOURCE, re.S) if word in code)


@pytest.fixture
def examples(monkeypatch):
    monkeypatch.syspath_prepend(LECTURE)
    return importlib.import_module("examples")


@pytest.fixture
def numbers(examples):
    return examples.variables()


def test_both_classes_leave_5_minutes_free_and_end_with_the_homework():
    assert len(SLIDES) == SOURCE.count("\n## ")
    minutes = [int(minutes) for _, minutes, _ in SLIDES]
    short, long = (number for number, (title, _, _) in enumerate(SLIDES) if title.startswith("Homework"))
    assert sum(minutes[: short + 1]) == 50 - 5
    assert sum(minutes[: long + 1]) - minutes[short] == 80 - 5
    assert [number for number, (_, _, body) in enumerate(SLIDES) if "::: notes" not in body] == [long]


def test_a_question_before_a_click_has_its_answer_after_the_click():
    for title, _, body in SLIDES:
        assert bool(re.search(r"(?i)before\s+(you|the\s+last)\s+click[.,]", body)) <= ("\n. . .\n" in body), title


def test_every_code_block_is_run_by_a_test_below():
    tested = [code_with(word) for word in ("def reduce_scatter", "float16", "DDP", "my_ring")]
    assert re.findall(r"```.+\n((?s:.*?))```", SOURCE) == tested


def test_the_code_of_the_votes_gives_their_answers(numbers, capsys):
    exec(code_with("float16"), {})
    assert numbers["stall_vote"]["answer"].endswith(f"{float(capsys.readouterr().out):.0f}")
    names = {}
    exec(code_with("def reduce_scatter"), names)
    outputs = rl.run(names["reduce_scatter"], size=4, wire="virtual").outputs
    assert [rank for rank, chunks in enumerate(outputs) if chunks[2] == 1111] == [int(numbers["ring"]["owner"])]
    assert all(numbers[f"{name}_vote"]["source"] for name in ("owner", "crossover", "stall"))  # as in the lessons


@pytest.mark.slow
def test_the_homework_code_runs_in_lesson_03_and_passes_only_a_ring():
    [lesson] = LECTURE.parent.glob("notebooks/03_*.ipynb")
    cells = [cell.source for cell in nbformat.read(lesson, 4).cells if cell.cell_type == "code"]
    stub, call = map(ast.unparse, ast.parse(code_with("my_ring")).body)
    names = {}
    exec(f"{cells[0]}\n{stub}", names)
    assert not eval(call, names)
    assert eval(call, names | {"my_ring": rl.ALGORITHMS["ring"]})
    assert not eval(call, names | {"my_ring": rl.ALGORITHMS["star"]})


def test_the_notes_grade_every_lesson_that_is_handed_in():
    [handed_in] = re.findall(r"\*\*lessons (.*)\*\*, and hand in", SOURCE)
    assert re.findall(r"--lesson (\w+)", SOURCE) == handed_in.split(" and ")


@pytest.mark.slow
def test_the_ddp_code_takes_the_step_of_one_process():
    torch = importlib.import_module("torch") if os.environ.get("CI") else pytest.importorskip("torch")
    x, y, code = np.arange(8.0).reshape(4, 2), np.ones((4, 1)), code_with("DDP")

    def step(rank, ranks):
        model = torch.nn.Linear(2, 1, bias=False).double()
        torch.nn.init.zeros_(model.weight)
        names = {"model": model, "loss": torch.nn.MSELoss(), "optimizer": torch.optim.SGD(model.parameters(), lr=1)}
        exec(code, names | {"x": torch.tensor(x[rank::ranks]), "y": torch.tensor(y[rank::ranks])})
        return model.weight.detach().numpy()

    for weights in rl.interop.launch_torch(step, ranks=2, backend="gloo").outputs:
        np.testing.assert_allclose(weights, 2 * y.T @ x / len(x))


def test_the_commands_on_the_slides_are_those_of_the_readme():
    commands = re.findall(r"`((?:python3|py) [^`]*)`", SOURCE)
    readme = (LECTURE.parent / "README.md").read_text(encoding="utf-8")
    assert [command for command in commands if re.search(rf"{command}( +#|\n)", readme)] == commands != []


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [3, 5])
def test_the_animations_and_the_vote_follow_the_number_of_ranks(examples, monkeypatch, ranks):
    figures = importlib.import_module("figures") if os.environ.get("CI") else pytest.importorskip("figures")
    for module in (examples, figures):
        monkeypatch.setattr(module, "RANKS", ranks)
    pages = {name: len(frames) for name, (_, frames) in figures.animations().items()}
    assert pages["star"] == pages["relay"] == 1 + 2 * (ranks - 1)
    assert pages["reduce-scatter"] == pages["all-gather"] == 1 + (ranks - 1)
    numbers = examples.variables()
    assert numbers["ring"]["sum"] == "1" * ranks
    assert numbers["owner_vote"]["choices"].count("rank") == ranks


def test_the_quoted_numbers_agree_with_the_formulas_on_the_slides(numbers):
    rounds, alpha, whole = 2 * 511, 5e-6, 14e9 / 25e9
    assert numbers["large"]["ring"] == f"{rounds * (alpha + whole / 512):.1f}\u00a0s"
    assert numbers["large"]["star"] == f"{rounds * (alpha + whole) / 60:.1f}\u00a0minutes"
    assert int(numbers["crossover"]) == round(12e6 / 10e9 / 50e-6)
    assert numbers["sent"] == {"ring": f"{2 * 7 / 8}\u00a0*S*", "star": "7\u00a0*S*"}


def test_the_committed_files_have_the_same_pages_and_powerpoint_has_text_and_notes():
    with zipfile.ZipFile(LECTURE / "ring-allreduce.pptx") as package:
        parts = {name: package.read(name).decode() for name in package.namelist() if name.endswith(".xml")}
    slides = [text for name, text in parts.items() if re.fullmatch(r"ppt/slides/slide\d+\.xml", name)]
    notes = [text for name, text in parts.items() if name.startswith("ppt/notesSlides/")]
    assert len(notes) == len(slides) - 1  # all but the title slide
    assert all(" min." in text for text in notes)
    assert all("<a:t>" in text and "{{" not in text for text in slides)
    pages = re.findall(rb"/Type\s*/Page\b", (LECTURE / "ring-allreduce.pdf").read_bytes())
    assert len(pages) == len(slides) > len(SLIDES)
