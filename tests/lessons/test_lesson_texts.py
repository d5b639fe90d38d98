"""Properties of the course as a whole: stable ids, working links, and a small vocabulary of library names."""

import json
import re
from pathlib import Path

import pytest
from derived_answers import DERIVATIONS, with_check

import ringlab as rl
from ringlab.classroom.lessons.core_path import CORE_PATH, is_core
from ringlab.classroom.notebook_api import progress

ROOT = Path(__file__).parents[2]
LESSONS = sorted((ROOT / "notebooks").glob("[0-9]*.ipynb"))
each_lesson = pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem.partition("_")[0])
TOUR = ROOT / "notebooks" / "tour.ipynb"
each_with_tour = pytest.mark.parametrize("path", [*LESSONS, TOUR], ids=lambda path: path.stem.partition("_")[0])


def notebook(path):
    return json.loads(path.read_text(encoding="utf-8"))


def text(path, kind):
    return "\n".join("".join(cell["source"]) for cell in notebook(path)["cells"] if cell["cell_type"] == kind)


@each_with_tour
def test_the_lesson_and_its_questions_have_ids(path):
    asked = progress.asked_in(path)
    assert notebook(path)["metadata"]["ringlab"]["lesson"] == asked.number
    assert asked.ids and asked.ids == asked.codes


def test_question_ids_are_unique_and_answered_in_the_teaching_notes():
    ids = [key for asked in progress.lessons() for key in asked.ids]
    notes = (ROOT / "docs" / "lesson-notes.md").read_text(encoding="utf-8")
    assert len(ids) == len(set(ids))
    assert [key for key in ids if not re.search(rf"\b{key}\b", notes)] == []


@each_with_tour
def test_quiz_code_is_folded(path):
    for cell in notebook(path)["cells"]:
        if cell["cell_type"] == "code" and re.search(r"rl\.predict\(|\.reveal\(", "".join(cell["source"])):
            assert cell["metadata"]["jupyter"]["source_hidden"]


@each_with_tour
def test_each_prediction_has_its_own_variable(path):
    """With a shared one, an answer cell would mark whichever question ran last."""
    code = text(path, "code")
    asked = re.findall(r"^(\w+) = rl\.predict\(", code, re.MULTILINE)
    assert len(set(asked)) == code.count("rl.predict(")
    assert sorted(re.findall(r"(\w+)\.reveal\(", code)) == sorted(asked)
    assert [name for name in asked if len(re.findall(rf"\b{name} = ", code)) > 1] == []


@each_with_tour
def test_each_answer_is_a_literal_that_nbval_derives(path):
    """An answer that reads the lesson's variables would follow the student's edits."""
    code = text(path, "code")
    literal = re.findall(r"""^(\w+)\.reveal\((?:[\d.]+|"[^"]*")\)$""", code, re.MULTILINE)
    assert len(literal) == code.count(".reveal(")
    assert sorted(literal) == sorted(DERIVATIONS[path.stem.partition("_")[0]])


def test_an_answer_that_the_experiment_contradicts_fails():
    names = {"guess_1": rl.predict("Which mean?", [4.0, 6.0]), "mean_of_means": 6.0}
    with pytest.raises(AssertionError, match="the experiment gives 6"):
        exec(with_check("guess_1.reveal(4.0)", "01"), names)


@pytest.mark.parametrize("path", [path for path in LESSONS if is_core(path.name)], ids=CORE_PATH)
def test_a_core_lesson_ends_with_progress_and_the_next_core_lesson(path):
    table, last = ("".join(cell["source"]) for cell in notebook(path)["cells"][-2:])
    assert table == "rl.progress(electives=False)"
    following = CORE_PATH[CORE_PATH.index(path.name.partition("_")[0]) + 1 :]
    assert not following or re.match(rf"Next: \[.*?\]\({following[0]}_", last)


@each_with_tour
def test_links_work_in_a_learners_folder_and_lead_to_the_next_lesson(path):
    links = set(re.findall(r"\]\((?!https?:)([\w./]+\.(?:ipynb|md|png))", text(path, "markdown")))
    assert [link for link in links if ".." in link or not (path.parent / link).exists()] == []
    assert path in (LESSONS[-1], TOUR) or LESSONS[LESSONS.index(path) + 1].name in links


@each_lesson
def test_the_list_of_lessons_gives_the_same_estimated_time(path):
    minutes = re.search(r"Estimated time\D*(\d+)", text(path, "markdown"))[1]
    assert re.search(rf"{path.name}.*\b{minutes}\b", (ROOT / "docs" / "lessons.md").read_text(encoding="utf-8"))


def test_the_course_uses_few_library_names():
    names = {name for path in LESSONS for name in re.findall(r"\brl(?:\.\w+)+", text(path, "code"))}
    names = {name for name in names if not re.fullmatch(r"rl\.exercises\.\w+\.check", name)}  # one per exercise
    assert len(names) <= 80, sorted(names)
