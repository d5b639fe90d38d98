"""The page of one's own notebook has no buttons, so it gives each answer and asks for no guess."""

import nbclient
import nbformat
import pytest
from bs4 import BeautifulSoup
from made_notebooks import code, written

from ringlab.classroom.site import pages, strangers

QUESTIONS = [("choices=[7, 14]", "14"), ("number='rounds'", "21"), ("order=['a', 'b']", "['b', 'a']")]


@pytest.mark.slow
def test_a_page_saved_after_run_all_has_the_answers_and_no_instructions(tmp_path, capsys):
    sources = ["import ringlab as rl"]
    for number, (kind, answer) in enumerate(QUESTIONS):
        sources += [f"g = rl.predict('Waiting {number}?', {kind})", f"g.reveal({answer})"]
        sources += [f"g = rl.predict('Guessed {number}?', {kind})\ng.guess = {answer}"]
    notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(source) for source in sources])
    client = nbclient.NotebookClient(notebook, timeout=120)
    client.on_notebook_start = lambda notebook: setattr(client.kc, "allow_stdin", True)
    client.execute(cwd=str(tmp_path))
    assert "Make a guess above" in str(notebook.cells)

    page = BeautifulSoup(pages.alone(written(tmp_path / "talk.ipynb", *notebook.cells), stranger=True), "html.parser")
    text = page.main.get_text()
    for fact in ("Answer: 14", "Answer: 21", "Answer: b, a", "You said 14.", "You said 21.", "You said b, a."):
        assert fact in text
    for instruction in ("Make a guess", "your guess", "Run this cell", "rl.guess"):
        assert instruction not in text
    warnings = capsys.readouterr().out
    assert "prediction" in warnings and "rl.show" not in warnings


def test_a_table_that_ends_in_a_list_is_not_taken_for_a_question():
    table = {"text/plain": "   chunks\n0  [1, 2]", "text/html": "<table><tr><td>[1, 2]</td></tr></table>"}
    assert list(strangers.static_parts(nbformat.v4.new_notebook(cells=[code("frame", table)]))) == []
