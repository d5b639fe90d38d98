"""Reading submissions and masters, recognizing lessons, and screening code. No process is started."""

import json
import os

import pytest
from bank import submissions
from bank.handed_in import SETUP, STAR_STUB, code, lessons, released_copy, save
from hypothesis import given, settings
from hypothesis import strategies as st

from ringlab.classroom.checker.experiment_claims import CARDS
from ringlab.classroom.grading import allowlist, editions
from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.lessons.copies import ROOT
from ringlab.classroom.parsing import cell_code, statements, submission


def notebook(*sources, **about):
    return submission.Notebook(tuple(map(submission.Cell, sources)), **about)


@pytest.mark.parametrize(
    ("cell", "python"),
    [
        ("%%time\nx = 3  # or 4?\ny = x[2\n  % p]", "pass\nx = 3  # or 4?\ny = x[2\n  % p]"),
        ("x.copy?\n# why?\n?x\nx??", "pass\n# why?\npass\npass"),
        ("if a:\n    !ls \\\n  it's\nb = %pwd\nc.d = !ls", "if a:\n    pass\n\npass\npass"),
        ("%time x = f()  # long?\n%timeit f()", "x = f()  # long?\npass"),
        ("    %cd ..\n    x = 1", "pass\nx = 1"),
        ('!ls\ntext = """\n!ls\nwhy?\n"""', 'pass\ntext = """\n!ls\nwhy?\n"""'),
    ],
)
def test_only_what_python_stops_at_is_taken_for_a_command(cell, python):
    assert cell_code.plain(cell) == python


def test_a_mistake_is_told_as_it_is():
    with pytest.raises(SyntaxError, match="expected ':'"):
        cell_code.plain("%%time\ndef f(x)  # why?\n    return x")


def test_broken_cells_do_not_hide_the_others():
    every, broken = statements.parse(["def f(x) return x", "a = 1", "b = '\0'", "(" * 3000, "return 1"])
    assert [one.cell for one in every] == [2] and set(broken) == {1, 3, 4, 5}


@pytest.mark.parametrize(
    ("sources", "needed"),
    [
        (["a = 1", "a = 2", "b = 3", "a"], [2, 4]),
        (["p = 4", "t = p * 2", "p = 8", "t"], [1, 2, 4]),
        (["def f(): return late", "late = 3", "f()"], [1, 2, 3]),
        (["t = []", "t.append(1)", "len(t)", "t"], [1, 2, 4]),
        (["import numpy as np", "np.add(1, 2)", "np.pi"], [1, 3]),
    ],
)
def test_only_the_needed_part_of_a_lesson_runs(sources, needed):
    every, _ = statements.parse(sources)
    assert [one.cell for one in statements.with_dependencies(every, every[-1:])] == needed


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("{", "not a valid notebook"),
        pytest.param("[" * 100_000, "nested", id="deep"),
        ('{"cells": 3}', "neither a notebook nor a report"),
        ('{"lessons": {}, "version": 3}', "newer ringlab"),
        pytest.param(json.dumps({"cells": [0] * 10_001}), "10,000 cells", id="cells"),
        pytest.param(json.dumps({"cells": [code("x" * 1_000_001)]}), "characters of code", id="code"),
    ],
)
def test_an_unreadable_file_has_a_reason(tmp_path, text, says):
    (tmp_path / "it.ipynb").write_text(text)
    with pytest.raises(submission.Unreadable, match=says):
        submission.read(tmp_path / "it.ipynb")


def test_a_huge_file_or_a_folder_is_refused_unread(tmp_path):
    os.truncate(save(tmp_path / "it.ipynb"), submission.MAX_FILE_BYTES + 1)
    for path, says in (tmp_path / "it.ipynb", "100 MB"), (tmp_path, "not a regular file"):
        with pytest.raises(submission.Unreadable, match=says):
            submission.read(path)


MADE = {"cells": [{"cell_type": "code", "source": "größe = 1"}]}
OLD = {"nbformat": 3, "worksheets": [{"cells": [{"cell_type": "code", "input": ["größe", " = 1"]}]}]}


@pytest.mark.parametrize("notebook", [MADE, OLD])
@pytest.mark.parametrize("signs", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
def test_a_notebook_is_read_as_any_editor_saved_it(tmp_path, notebook, signs):
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(notebook, ensure_ascii=False), encoding=signs)
    assert submission.read(path)[0].cells[0].source == "größe = 1"


WORDS = st.sampled_from("cells lessons details source cell_type code outputs data text metadata tags 1 count".split())
JSON = st.recursive(
    st.none() | st.integers() | WORDS | st.text(max_size=9),
    lambda inner: st.lists(inner) | st.dictionaries(WORDS, inner),
    max_leaves=8,
)


@pytest.mark.slow
@settings(max_examples=60, derandomize=True, deadline=None, database=None)
@given(odd=JSON, as_report=st.booleans())
def test_odd_fields_do_not_lose_the_code(tmp_path_factory, odd, as_report):
    path = tmp_path_factory.getbasetemp() / "odd.json"
    report = {"lessons": {"a": ["x = 1", odd], "b": odd}, "details": {"a": odd}, "exercises": odd}
    book = {"cells": [code("x = 1") | {"outputs": odd, "metadata": odd, "execution_count": odd}, odd], "metadata": odd}
    path.write_text(json.dumps(report if as_report else book))
    assert submission.read(path)[0].parsed[0][0].binds == {"x"}


def test_every_exercise_has_its_own_id_and_a_solution():
    names = [exercise.name for lesson in lessons() for exercise in lesson.exercises]
    assert len(names) == len(set(names)) and set(names) <= set(submissions.SOLVED)
    dropped = {one.name for lesson in editions.released() for one in lesson.exercises} - set(names)
    assert dropped <= {*CARDS, *submissions.SOLVED}  # old copies of a retired exercise are still tested


def test_exercises_are_told_from_demonstrations(tmp_path):
    master = save(
        tmp_path / "own.ipynb",
        SETUP,
        "def shown(x): return x + 1\nassert shown(1) == 2",
        code("def buggy(c, r, s, v): return c\nrl.check(buggy)", tags=["demo"]),
        "P = 2\ndef one(c, r, s, v): return c",
        "verdict = rl.check(one, ranks=P)\nassert verdict",
        code("def solved(x): return shown(x)", tags=["exercise"]),
        "assert solved(1) == 2",
        code(STAR_STUB, tags=["optional"]),
    )
    found = [(one.name, one.answers, one.optional) for one in exercise_finder.lesson(master).exercises]
    assert found == [("one", ("one",), False), ("solved", ("solved",), False), ("star", ("door",), True)]


def test_every_check_of_a_stub_counts_and_what_does_not_is_named(tmp_path):
    master = save(
        tmp_path / "own.ipynb",
        "def f(c, r, s, v): return c\nrl.check(f, ranks=4)",
        "rl.check(f, ranks=5)",
        code("rl.check(f, ranks=6)", tags=["demo"]),
        "print(f([], 0, 0, 0) == [])",
        "def g(x):\n    total = 0\n    return total\nassert g(1) == 1",
        "def h(x): pass",
        code("rl.check(f, ranks=7)", tags=["optional"]),
    )
    lesson = exercise_finder.lesson(master)
    assert [one.program for one in lesson.exercises] == ["rl.check(f, ranks=4)\nrl.check(f, ranks=5)"]
    assert [text.partition(":")[0] for text in lesson.unused] == ["cell 4", "cell 5", "cell 6", "cell 7"]


@pytest.mark.slow
def test_a_lesson_is_recognized_without_its_name_or_metadata():
    for lesson in (one for one in lessons() if one.exercises):
        (master,) = submission.read(ROOT / "notebooks" / f"{lesson.name}.ipynb")
        assert editions.recognize(submission.Notebook(master.cells), lessons()) is lesson
    assert editions.recognize(notebook(SETUP, "my = 1"), lessons()) is None
    old = editions.recognize(notebook(*released_copy("e6c237d", "11")), lessons())
    assert (old.name, old.release) == ("11_does_it_scale", "e6c237d")
    own = editions.recognize(
        notebook("import ringlab", "def f(p, k): pass", "ringlab.exercises.star.check(f)"), lessons()
    )
    assert (own.name[:2], own.release) == ("02", "")


def test_a_lesson_that_was_made_from_another_one_is_told_from_it(tmp_path):
    ring = "def mine(c, r, s, v): return c\nrl.check(mine)"
    for name, stub in {"02_star": STAR_STUB, "20_mine": ring, "21_copied": ring}.items():
        save(tmp_path / f"{name}.ipynb", "run = rl.run('ring')", stub)
    known, solved = (
        exercise_finder.lessons(tmp_path),
        notebook("run = rl.run('ring')", ring.replace("return c", "return c[:]")),
    )
    assert editions.recognize(solved, known).name == "20_mine"
    assert editions.recognize(solved, known, ["21_copied"]).name == "21_copied"


def verdict(source, allowed=()):
    every, broken = statements.parse([SETUP, source])
    assert not broken
    screen = allowlist.Screen(every, (), allowed)
    return next((doubt.verdict for doubt in map(screen.doubt, every) if doubt), None)


@pytest.mark.parametrize(
    "source",
    [
        "def f(): return rl.ring_allreduce",
        "def f(): return getattr(rl, 'exer' 'cises')",
        "def f():\n    from ringlab.classroom import exercises",
        "def f():\n    import ringlab as other\n    return other.run('ring')",
        "def f(): return x.run\nimport ringlab as x",
        "rl.check = None",
    ],
)
def test_using_ringlab_is_borrowing(source):
    assert verdict(source) == "BORROWED"


@pytest.mark.parametrize(
    "source",
    [
        *(
            "r = rl",
            "def f(x): rl.show(x)",
            "getattr(np, 'o' + 's')",
            "getattr(np, 'os')",
            "getattr(np, 'pi', eval)",
            "import sys\nsys.modules",
        ),
        *("import numpy.ctypeslib as c", "from random import _os", "from os import path", "open('other.ipynb')"),
        *(
            "(1).__class__",
            "__builtins__",
            "np.testing.assert_equal.__globals__",
            "np.load('x')",
            "def f(send): return send._wire",
            "eval = 1\ndel eval",
        ),
        *("import operator as o\no.attrgetter", "from operator import methodcaller", "from logging import config"),
        *("import string\nstring.Formatter()", "def f(self): return self.__dict__", "from sys import *"),
    ],
)
def test_reaching_for_internals_needs_a_look(source):
    assert verdict(source) == "LOOK"


@pytest.mark.parametrize(
    "source",
    [
        "def f():\n    for __ in range(3): ___, __x = 1, 2\n    return __x",
        "class A:\n    def g(s): s.__x, s.open = 3, s._h()\n    def _h(s): return s.open",
        "def f(x): np.testing.assert_allclose(x, 1)",
        "def f(rl):\n    open = rl.count\n    return open",
        "import sys, logging\ndef f(): print(sys.maxsize, file=sys.stderr); logging.debug('x')",
    ],
)
def test_harmless_code_is_not_doubted(source):
    assert verdict(source) is None


def test_an_exercise_can_allow_more():
    assert verdict("rl.run(rl.ring_allreduce)", allowlist.RUN) is None
    assert verdict("import networkx as nx\nnx.Graph()", ["networkx"]) is None
    assert verdict("rl.run = 3", allowlist.RUN) == verdict("rl.exercises.hand", allowlist.RUN) == "BORROWED"
