"""A report quotes the code that ran, with the line numbers that the student's editor shows."""

import re

import pytest
from bank.mistakes import ADDS_TWICE, RING, edited
from jupyter_client.manager import start_new_kernel

pytestmark = pytest.mark.slow
WRONG = edited(RING, ADDS_TWICE)


@pytest.fixture(scope="module")
def run(tmp_path_factory):
    """Run cells in a real kernel, and return what the last one prints."""
    manager, client = start_new_kernel(cwd=str(tmp_path_factory.mktemp("kernel")))

    def run(*cells):
        for cell in cells:
            messages = []
            reply = client.execute_interactive(cell, output_hook=messages.append, timeout=120)["content"]
        return "".join(one["content"].get("text", "") for one in messages) + reply.get("evalue", "")

    try:
        run("import importlib, pathlib, ringlab as rl")
        yield run
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)


@pytest.mark.parametrize(
    "top", ["", "\n\n", "%%capture\n", "%%time\n", "\n%%time\n\n", "%%capture\n%%time\n", "# a\n\n", "%%prun -q\n\n"]
)
def test_lines_are_numbered_as_in_the_gutter(run, top):
    line = 9 + top.count("\n")
    text = run(top + WRONG, "v = rl.check(my_ring, ranks=4); print(v, v.hint, v.trace.source[8])")
    assert set(re.findall(r"[Ll]ine (\d+)", text)) == {str(line)}
    assert re.search(rf"> +{line} +{re.escape(ADDS_TWICE[9])}", text) and f"({line}, '" in text
    assert f"line {line}: chunks[p]" in run(top + edited(RING, {9: "chunks[p]"}), "rl.run(my_ring)")


def test_a_check_in_the_timed_cell_itself_has_its_table(run):
    assert "line 10 adds" in run(f"%%time\n{WRONG}\nprint(rl.check(my_ring, ranks=4))")


def test_a_file_that_has_changed_is_not_quoted_until_it_is_reloaded(run):
    write, check = (
        "pathlib.Path('mine.py').write_text({!r})".format,
        "print(rl.check(mine.my_ring, ranks=4), rl.hint())",
    )
    assert "line 9 adds" in run(write(WRONG), "importlib.invalidate_caches(); import mine", check)
    assert "line 9 adds" in run(write(WRONG + "# a remark below the code\n"), check)
    stale = run(write("# a remark above it\n" + WRONG), check)
    assert "`mine.py` has changed" in stale and "send(" not in stale
    assert "line 10 adds" in run("importlib.reload(mine)", check)


def test_a_check_under_timeit_has_its_table(run):
    assert "line 10 adds" in run(f"%%timeit -n1 -r1\n{WRONG}\nprint(rl.check(my_ring, ranks=4))")


def test_blank_lines_count_without_a_history_as_under_nbval(run):
    cell = "\n\n" + edited(RING, {9: "chunks[p + 1]"})
    assert "line 11: chunks[p + 1]" in run(f"get_ipython().run_cell({cell!r}, store_history=False)", "rl.run(my_ring)")


def test_a_chart_goes_into_an_output_widget(run):
    append = "import ipywidgets; box = ipywidgets.Output(); box.append_display_data(rl.plot([1, 2], {'a': [1, 2]}))"
    assert "plotly" in run(append, "print(*box.outputs[0]['data'])")


def test_a_notebook_may_disable_its_progress_bars(run):
    cell = """
import functools, tqdm.auto, unittest.mock
from ringlab.ranks.progress import Progress
bar = tqdm.auto.tqdm
with unittest.mock.patch.object(bar, "__init__", functools.partialmethod(bar.__init__, disable=True)):
    print(Progress("a call")._open(0).disable)
"""
    assert run(cell) == "True\n"


def test_autoreloaded_code_is_quoted_from_its_file(run):
    """This test comes last, because the extension stays loaded."""

    def write(text, time):
        return f"pathlib.Path('edited.py').write_text({text!r}); os.utime('edited.py', ({time}, {time}))"

    check = "v = rl.check(edited.my_ring, ranks=4); print(v, v.trace.source[0])"
    run(
        "%load_ext autoreload\n%autoreload 2\nimport os", write(RING, 1), "importlib.invalidate_caches(); import edited"
    )
    for above in (1, 3):  # an edit in the function, and then one that only moves it
        text = run(write("# a remark\n" * above + WRONG, 10 * above), check)
        assert f"line {9 + above} adds" in text and f"({1 + above}, 'def my_ring" in text
