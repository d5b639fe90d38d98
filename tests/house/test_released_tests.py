"""The tool that runs an earlier release's tests selects those that CI no longer runs."""

import runpy
from pathlib import Path

TESTS = """
from ringlab.wires import codec, _keywords
EXPECTED = 1
def helper(): return EXPECTED
def test_unchanged(): assert codec
def test_with_a_changed_constant(): assert helper()._repr_html_()
def test_with_a_private_import(): assert _keywords and helper()
def test_with_a_private_attribute(): assert codec._name and helper()
"""


def test_changed_and_removed_tests_of_public_names_are_selected(tmp_path):
    for name, text in {"old": TESTS + "def test_removed(): pass", "new": TESTS.replace("= 1", "= 2")}.items():
        (tmp_path / name / "tests").mkdir(parents=True)
        (tmp_path / name / "tests/test_a.py").write_text(text, encoding="utf-8")
    select = runpy.run_path(str(Path(__file__).parents[2] / "tools/released_tests.py"))["select"]
    expected = ["tests/test_a.py::test_with_a_changed_constant", "tests/test_a.py::test_removed"]
    assert select(tmp_path / "old", tmp_path / "new") == expected
