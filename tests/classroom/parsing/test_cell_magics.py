"""Progress, the web export and the grader read the same code in a cell, whatever magics surround it."""

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook, new_output

from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.notebook_api import cell_order, progress
from ringlab.classroom.site import questions

ASK = 'guess = rl.predict("How many?", [1, 2])'
FORMS = ["{}", "%%time\n{}", "\n%%capture\n\n{}", "%time {}", "%pip list\n{}\n!ls", "files = !ls\n{}", "len?\n{}"]


@pytest.mark.parametrize("form", [*FORMS, "result = %time {}"])
def test_progress_and_the_grader_find_an_exercise(form, tmp_path):
    sources = ["import ringlab as rl", "def cost(p):\n    return None", form.format("rl.exercises.cost.check(cost)")]
    nbformat.write(new_notebook(cells=list(map(new_code_cell, sources))), tmp_path / "30_mine.ipynb")
    assert progress.register(tmp_path)[0].exercises == ("cost",)
    assert [exercise.name for exercise in exercise_finder.lessons(tmp_path)[0].exercises] == ["cost"]


@pytest.mark.parametrize("form", FORMS)
def test_the_export_connects_a_question_with_its_answer(form):
    ask = new_code_cell(form.format(ASK), outputs=[new_output("display_data", {"text/plain": "How many?  [1 | 2]"})])
    answer = new_code_cell(form.format("guess.reveal(2)"), outputs=[new_output("stream", text="Answer: 2\n")])
    questions.connect([ask, answer])
    assert (ask.outputs[0].metadata.question["right"], answer.metadata.answers) == (1, [1])
    assert ask.metadata.transient == {"remove_source": True}


@pytest.mark.parametrize("form", FORMS)
def test_a_cell_that_has_not_run_is_known_to_define_its_names(form):
    assert cell_order._globals_set_by(form.format(ASK)) == {"guess"}
    assert cell_order._questions_given_to("guess", form.format(ASK)) == ["How many?"]
