"""A cell gives the same result when a student runs it again, whichever cells have run in between."""

import copy

import nbformat
import pytest
from bench_memory import solved_cells
from cell_globals import readers_and_writers
from lesson_definitions import NOTEBOOKS
from nbclient import NotebookClient

MASTERS = {path.stem.partition("_")[0]: path for path in sorted(NOTEBOOKS.glob("*.ipynb"))}
ALLOWED = {
    "03b": {"sendrecv": "The second version repairs the deadlock. The text says how to see it again."},
    "19": {"job": "The final run sets job.algorithm before it uses the job, and no other cell reads that."},
}
IN_CI = {"01", "11"}
MEASURED = {"l17-26"}  # cells that draw measured times, besides those whose output nbval ignores
PLOTLY = "application/vnd.plotly.v1+json"


def unstable_globals(cells):
    """Return the globals that break the rule: what a cell takes from another is written by just one, earlier cell."""
    readers, writers = readers_and_writers(cells)
    return {
        name: f"read by cells {sorted(reading)}, written by cells {sorted(writers[name])}"
        for name, reading in readers.items()
        if len(writers[name]) > 1 or any(cell >= min(reading) for cell in writers[name])
    }


@pytest.mark.parametrize("lesson", MASTERS)
def test_no_cell_reads_a_global_that_another_cell_rebinds(lesson):
    cells = enumerate(nbformat.read(MASTERS[lesson], 4).cells)
    found = unstable_globals({number: cell.source for number, cell in cells if cell.cell_type == "code"})
    assert found.keys() == ALLOWED.get(lesson, {}).keys(), found


@pytest.mark.parametrize(
    "cells",
    [
        ["x = 1", "print(x)", "x = 2"],
        ["x = 1", "x = 2", "print(x)"],
        ["x = 1", "x += 1"],
        ["x = 1", "print(x)", "del x"],
        ["x = 1", "print(x)", "for y, x in pairs: pass"],
        ["x = 1", "print(x)", "with open(path) as x: pass"],
        ["x = 1", "print(x)", "try: pass\nexcept OSError as x: pass"],
        ["from a import x", "x()", "from b import x"],
        ["def x(): pass", "x()", "def x(): pass"],
        ["x = 1", "def f(y=x): pass", "x = 2"],
        ["x = 1\ndef f(): return g()\ndef g(): return x", "launch(f)", "x = 2"],
        ["x = 1\ndef f(): return x\ng = partial(f)", "g()", "x = 2"],
        ["x = 1\nclass A:\n    def get(self): return x\na = A()", "a.get()", "x = 2"],
        ["x = 1", "[x for y in ys]", "x = 2"],
        ["x = [1]", "print(x)", "x[0] = 2"],
        ["x = []", "x.append(1)"],
        ["x = default_rng(0)", "x.integers(9)"],
        ["print(x)", "x = 1"],  # as when a cell hides a built-in name
    ],
)
def test_an_unstable_global_is_found(cells):
    assert unstable_globals(dict(enumerate(cells))).keys() == {"x"}


@pytest.mark.parametrize(
    "cells",
    [
        ["x = 1\nprint(x)", "for x in xs: print(x)"],
        ["x = 1", "with quiet():\n    x = 2\n    print(x)"],
        ["x = 1", "print(x)", "[x for x in xs], {x: 1 for x in xs}\ndef f(x): x += 1"],
        ["import x", "x.append(a, b)", "import y, x"],
        ["def f(): return x", "x = 1\nf()", "x = 2\nf()"],
    ],
)
def test_a_name_may_be_reused_where_no_value_passes_between_cells(cells):
    assert unstable_globals(dict(enumerate(cells))) == {}


def has_figure(cell):
    displayed = [output.data for output in cell.outputs if "data" in output]
    return any(PLOTLY in data or tag in data.get("text/html", "") for data in displayed for tag in ("<img", "<svg"))


def shown(cell):
    """Return what a cell prints, and the text and the Plotly data of what it displays."""
    printed = "".join(output.text for output in cell.outputs if output.get("name") == "stdout")
    displayed = [output.data for output in cell.outputs if "text/plain" in output.get("data", {})]
    return printed, [(data["text/plain"], data.get(PLOTLY)) for data in displayed]


@pytest.mark.slow
@pytest.mark.parametrize(
    "lesson", [name if name in IN_CI else pytest.param(name, marks=pytest.mark.night) for name in MASTERS]
)
def test_every_figure_is_the_same_when_it_is_drawn_again_in_a_solved_lesson(lesson, tmp_path, monkeypatch):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setenv("RINGLAB_PROGRESS", "off")
    notebook = nbformat.read(MASTERS[lesson], 4)
    notebook.cells = [cell for cell in notebook.cells if cell.cell_type == "code"]
    saved = {cell.id for cell in notebook.cells if has_figure(cell)}
    for cell, solved in zip(notebook.cells, solved_cells(MASTERS[lesson]), strict=True):
        cell.source = solved.source
    client = NotebookClient(notebook, timeout=600)
    with client.setup_kernel(cwd=tmp_path):
        for number, cell in enumerate(notebook.cells):
            client.execute_cell(cell, number)
        figures = [(number, cell) for number, cell in enumerate(notebook.cells) if has_figure(cell)]
        assert saved <= {cell.id for _, cell in figures}
        for number, cell in reversed(figures):
            again = client.execute_cell(copy.deepcopy(cell), number)
            if cell.id not in MEASURED and "nbval-ignore-output" not in cell.metadata.get("tags", ()):
                assert shown(again) == shown(cell), cell.id
