"""A learner's copy does not spell out its answers, gives the same ones as its master, and is graded alike."""

import ast
import json
from types import SimpleNamespace

import nbformat
import pytest
from hypothesis import given
from hypothesis import strategies as st
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook

import ringlab as rl
from ringlab.__main__ import main
from ringlab.classroom.lab import saved_outputs
from ringlab.classroom.lessons import copies
from ringlab.classroom.parsing import cell_code, statements
from ringlab.classroom.parsing.encoded_answers import decode, encode_answers
from ringlab.classroom.site import colab
from ringlab.classroom.site.addresses import Source

ASK = "g = rl.predict('Which?', [1, 2])"
LESSONS = sorted(copies.masters_folder().glob("*.ipynb"))
SIMPLE = st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.booleans() | st.text()
LITERALS = SIMPLE | st.lists(SIMPLE, max_size=3) | st.tuples(SIMPLE, SIMPLE)


def encoded(source, tags=()):
    cells = [new_code_cell(ASK), new_code_cell(source, metadata={"tags": list(tags)})]
    encode_answers(cells)
    return cells[1].source


def code_of(notebook):
    return ["".join(cell["source"]) for cell in notebook["cells"] if cell["cell_type"] == "code"]


def reveals(notebook):
    calls = [node for source in code_of(notebook) for node in cell_code.nodes_in(source) if isinstance(node, ast.Call)]
    return [call for call in calls if getattr(call.func, "attr", "") == "reveal"]


@given(
    LITERALS,
    st.sampled_from(
        [
            "g.reveal(%s)",
            "g.reveal(value=%s)",
            "g.reveal(\n    %s,\n)",
            "note = 'µ→'; g.reveal(%s); note = 'é'  # after",
            "%%pip --version\r\nif g:\r\n    g.reveal(%s)\r\n",
            "%%time g.reveal(%s)",
            "    g.reveal(%s)",
            "rl.predict('Which?', [1, 2]).reveal(%s)",
        ]
    ),
)
def test_any_literal_in_any_layout_is_hidden_and_comes_back(value, layout):
    calls = []
    g = SimpleNamespace(reveal=lambda **given: calls.append(given))
    source = encoded(layout % repr(value))
    exec(cell_code.plain(source), {"g": g, "rl": SimpleNamespace(predict=lambda *_: g)})
    ((name, text),) = calls[0].items()
    assert (name, repr(decode(text))) == ("encoded", repr(value))
    assert source == layout.replace("value=", "") % f'encoded="{text}"'
    assert encoded(source) == source


@pytest.mark.parametrize(
    "source", ["g.reveal(2 * P)", "door.reveal(1)", "print('g.reveal(1)')  # g.reveal(1)", "g.reveal(1", "g.reveal()"]
)
def test_other_code_stays(source):
    assert encoded(source) == source


def test_every_answer_of_a_cell_is_encoded_and_a_tag_vouches_for_its_variable():
    assert encoded("g.reveal(1); g.reveal(2)") == 'g.reveal(encoded="MQ=="); g.reveal(encoded="Mg==")'
    assert encoded("held[0].reveal(1)", ["answer"]) == 'held[0].reveal(encoded="MQ==")'


@pytest.mark.parametrize("master", LESSONS, ids=lambda path: path.stem)
def test_copies_of_the_lessons(master, tmp_path):
    original = json.loads(master.read_bytes())
    copy = json.loads(copies.new_copy(master.stem, folder=tmp_path).read_bytes())
    answers = [ast.literal_eval(call.args[0]) for call in reveals(original)]
    for notebook in (copy, colab.notebook(master, Source("ringlab.whl", None), lambda _: None)):
        assert [decode(call.keywords[0].value.value) for call in reveals(notebook)] == answers
    theirs, ours = ([one.fingerprint for one in statements.parse(code_of(book))[0]] for book in (copy, original))
    assert theirs == ours


def test_a_teachers_own_notebook_is_handed_out_and_needs_its_master_no_more(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    cells = [new_markdown_cell("# Quiz"), new_code_cell("g = rl.predict('Who?', ['me', 'you'])\ng.reveal('you')")]
    nbformat.write(new_notebook(cells=cells), tmp_path / "quiz.ipynb")
    assert main(["new-copy", str(tmp_path / "quiz.ipynb")]) == 0
    (tmp_path / "quiz.ipynb").unlink()
    copy = nbformat.read(tmp_path / "quiz-2.ipynb", as_version=4)
    assert "reveal('you')" not in copy.cells[1].source
    exec(copy.cells[1].source, {"rl": rl})
    assert capsys.readouterr().out.endswith("Answer: you\n")
    assert (
        saved_outputs.stamped(copy, "quiz").cells[1].source == cells[1].source
    )  # refreshed, it is a readable master again


@pytest.mark.parametrize("arguments", [{}, {"value": 1, "encoded": "MQ=="}, {"encoded": "M"}, {"encoded": 1}])
def test_a_missing_or_damaged_answer_is_refused(arguments):
    with pytest.raises(rl.BadInput, match="answer"):
        rl.predict("Which?", [1, 2]).reveal(**arguments)
