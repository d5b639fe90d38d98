"""Plain `pytest --nbval` outside the clone, where only the installed entry point brings ringlab's rules."""

import os
import re
import subprocess
import sys
from types import SimpleNamespace

import nbformat
import pytest
from _pytest.assertion.rewrite import AssertionRewriter
from nbval.plugin import get_sanitize_patterns

import _ringlab_pytest
import ringlab
from ringlab.classroom.lab import _nbval


def notebook_of(*sources):
    return nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(source) for source in sources])


def uses_ringlab(folder, source):
    return _ringlab_pytest.uses_ringlab(SimpleNamespace(nb=notebook_of("x = 1", source), path=folder / "a.ipynb"))


@pytest.mark.parametrize(
    "source",
    [
        "import ringlab",
        "import numpy as np, ringlab as rl",
        "import os; import ringlab.algorithms.ring",
        "from ringlab import (\n    run,\n)",
        "from ringlab.algorithms import *",
        "%pip install ringlab\nfiles = !ls\nimport ringlab",
        "%%time\nimport ringlab",
        "try:\n    import ringlab\nexcept ImportError:\n    !pip install ringlab",
        "rl = importlib.import_module('ringlab')",
        'rl = __import__("ringlab")',
        "pattern = '\\d'\nimport ringlab",
        "from course import rl",
        "import helpers.figures",
        "%run -i course.py",
    ],
)
def test_a_notebook_that_imports_ringlab_is_recognized(tmp_path, source):
    (tmp_path / "course.py").write_text("import ringlab as rl")
    (tmp_path / "helpers").mkdir()
    (tmp_path / "helpers" / "figures.py").write_text("import course")
    assert uses_ringlab(tmp_path, source)


@pytest.mark.parametrize(
    "source",
    [
        "# import ringlab",
        "text = '''\nimport ringlab\n'''",
        "print('ringlab')",
        "import ringlab_extras, stringlab",
        "from other import ringlab",
        "import other.ringlab",
        "import circular",
        "this is not Python (",
    ],
)
def test_a_notebook_that_only_mentions_ringlab_is_not(tmp_path, source):
    (tmp_path / "circular.py").write_text("import circular")
    assert not uses_ringlab(tmp_path, source)


def sanitized(text):
    for pattern, replacement in get_sanitize_patterns(_nbval.SANITIZER.read_text(encoding="utf-8")):
        text = re.sub(pattern, replacement, text)
    return text


@pytest.mark.parametrize(
    "text",
    ["lost process 3", "pid 3", "bits 0x3f800000", "inf at 0x7f800000", "inf at 0x7ff0000000000000", "<p>1111</p>"],
)
def test_the_sanitizer_hides_no_result(text):
    assert sanitized(text) == text


@pytest.mark.parametrize("address", ["0x7F80E19058C0", "0x104f2a3c0", "0x1a2b3c0", "0x000001F3A2B4C5D0"])
@pytest.mark.parametrize("text", ["Generator(PCG64) at {}", "[RandomState(MT19937) at {}]", "<File at {} (closed)>"])
def test_the_sanitizer_hides_the_address_in_any_repr(text, address):
    assert sanitized(text.format(address)) == text.format("ADDRESS")


def test_the_sanitizer_hides_addresses():
    first, second = ([object(), lambda: 0] for _ in range(2))
    assert repr(first) != repr(second) and sanitized(repr(first)) == sanitized(repr(second))


@pytest.mark.parametrize(
    ("source", "skipped"),
    {
        "import torch": True,
        "%matplotlib inline\nimport os, torch.distributed as dist": True,
        "from torch.nn import Linear": True,
        "try:\n    import torch\nexcept ImportError:\n    pass": False,
        "if False: import torch": False,
        "def unused():\n    from torch import nn": False,
        "script = '''\nimport torch\n'''": False,
        "%%writefile train.py\nimport torch": False,
        "# NBVAL_SKIP\nimport torch": False,
        "import torchlike": False,
    }.items(),
)
def test_only_a_notebook_that_cannot_run_without_torch_is_skipped(monkeypatch, source, skipped):
    monkeypatch.delenv("CI", raising=False)
    monkeypatch.setitem(sys.modules, "torch", None)
    notebook = SimpleNamespace(nb=notebook_of(source))
    assert _nbval._lacks_torch(notebook) == skipped
    notebook.nb.cells[0].metadata.tags = ["raises-exception"]
    assert not _nbval._lacks_torch(notebook)


def test_pytest_does_not_warn_that_ringlab_was_imported_first():
    assert AssertionRewriter.is_rewrite_disabled(ringlab.__doc__)


def pytest_in(folder, *words):
    """Run pytest in a folder without settings. Returns {file: outcome} for each file's last test."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("RINGLAB_", "PYTEST_"))}
    command = [sys.executable, "-m", "pytest", "-v", "--color=no", "-p", "no:cacheprovider", *words]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=300)
    outcomes = dict(re.findall(r"^(\w+)\S*::.* (PASSED|FAILED|ERROR)", done.stdout, re.M))
    assert outcomes, done.stdout + done.stderr
    return outcomes


def save(path, source, text, html):
    """A notebook whose one cell runs `source` and shows new HTML, with `text` and `html` as its saved outputs."""
    notebook = notebook_of(f"{source}\ndisplay({{'text/html': 'new'}}, raw=True)")
    notebook.cells[0].execution_count = 1
    notebook.cells[0].outputs = [
        nbformat.v4.new_output("stream", name="stdout", text=f"{text}\n"),
        nbformat.v4.new_output("display_data", data={"text/html": html}),
    ]
    nbformat.write(notebook, path)


@pytest.mark.slow
def test_the_rules_reach_only_the_notebooks_that_use_ringlab(tmp_path):
    progress = "import os; print(os.environ.get('RINGLAB_PROGRESS'))"
    save(
        tmp_path / "a_ours.ipynb",
        f"import ringlab\n{progress}; print('<a at 0x7f0001>')",
        "off\n<a at 0x7f0002>",
        "old",
    )
    save(tmp_path / "b_changed.ipynb", "import ringlab\nprint(1111)", "1112", "new")
    save(tmp_path / "c_other.ipynb", f"{progress}; print(len(In))", "None\n1", "new")
    save(tmp_path / "d_other_html.ipynb", "print(1)", "1", "old")
    save(tmp_path / "e_other_text.ipynb", "print('<a at 0x7f0001>')", "<a at 0x7f0002>", "new")
    outcomes = pytest_in(tmp_path, "--nbval", "--nbval-current-env")
    assert [name for name, outcome in outcomes.items() if outcome == "PASSED"] == ["a_ours", "c_other"]
    assert list(outcomes.values()).count("FAILED") == 3


@pytest.mark.slow
def test_the_named_plugin_still_reaches_every_notebook(tmp_path):
    save(tmp_path / "ours.ipynb", "import ringlab\nprint(1)", "1", "old")
    save(tmp_path / "other.ipynb", "print(1)", "1", "old")
    outcomes = pytest_in(tmp_path, "--nbval", "-p", "ringlab.classroom.lab.outputs")
    assert outcomes == {"ours": "PASSED", "other": "PASSED"}


@pytest.mark.slow
def test_another_projects_tests_do_not_import_ringlab(tmp_path):
    check = "import sys\ndef test_it():\n    assert '_ringlab_pytest' in sys.modules and 'ringlab' not in sys.modules"
    (tmp_path / "test_other.py").write_text(check)
    assert pytest_in(tmp_path, "--nbval") == {"test_other": "PASSED"}


@pytest.mark.parametrize(
    ("value", "is_bar"),
    [
        ('<progress aria-hidden="true" value="0" max="3"></progress> rl.cost.bytes_per_rank:   0% 0/3 [00:00…', True),
        ("slow on 2 ranks: 0 events [00:00, ? events/s]')", True),
        ("long" * 15 + " on 8 virtual ranks: 12 steps [00:00, …", True),
        ("Waiting for the import of libraries: 15 s')", True),
        ("<b>1111</b> on 4 ranks')", False),
    ],
)
def test_the_bars_that_ipywidgets_7_saves_are_recognized(value, is_bar):
    assert bool(_nbval.BAR.fullmatch(f"HTML(value='{value}")) == is_bar


@pytest.mark.slow
def test_saved_progress_bars_are_ignored_and_nothing_else(tmp_path):
    def shown(text):
        return nbformat.v4.new_output("display_data", data={"text/plain": text})

    def widget(text):
        view = {"application/vnd.jupyter.widget-view+json": {"model_id": "1", "version_major": 2, "version_minor": 0}}
        return nbformat.v4.new_output("display_data", data={"text/plain": text, **view})

    one, two, three = (nbformat.v4.new_output("stream", name="stdout", text=f"{n}\n") for n in (1, 2, 3))
    trainer = widget("  0%|          | 0/2 [00:00<?, ?epoch/s]")
    ours = widget("HTML(value='ring on 4 ranks: 7 events [00:00, ? events/s]')")
    own_bar = "from tqdm.notebook import tqdm\ntqdm(total={}, unit='epoch').close()"
    cells = [
        ("import ringlab\nprint(1); print(2)", [one, shown(""), ours, two], "PASSED"),
        ("print(1); print(2)", [one, shown(""), ours, three], "FAILED"),
        ("display({'text/plain': ''}, raw=True)", [shown(""), shown("")], "PASSED"),
        (own_bar.format(2), [shown(""), trainer], "PASSED"),
        (own_bar.format(3), [trainer], "FAILED"),
        ("pass", [trainer], "FAILED"),
        ("pass", [widget("IntSlider(value=3)")], "FAILED"),
        ("display(2)", [shown(""), shown("1")], "FAILED"),
    ]
    notebook = notebook_of(*(source for source, _, _ in cells))
    for cell, (_, outputs, _) in zip(notebook.cells, cells):
        cell.execution_count, cell.outputs = 1, outputs
    nbformat.write(notebook, tmp_path / "bars.ipynb")
    command = [sys.executable, "-m", "pytest", "-v", "--color=no", "-p", "no:cacheprovider", "--nbval"]
    said = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=300).stdout
    assert re.findall(r"::Cell \d+ (PASSED|FAILED)", said) == [outcome for _, _, outcome in cells], said
