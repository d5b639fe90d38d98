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
    "top", ["", "\n\n", "%%capture\n", "%%time\n", "\n%%time\n\n", "%%capture\n%%time\n", "# a\n\n"]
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
