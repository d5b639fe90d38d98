"""A pytest plugin that leaves out the tests that the quick tier has just run, as its JUnit report lists them.

The quick tier lacks the optional packages. What it has skipped, or has not even collected, runs here with them.
So a test that needs such a package must skip without it, rather than check less.
"""

from xml.etree import ElementTree

import pytest

from tests.run import QUICK_REPORT


def run_by_the_quick_tier() -> set[tuple[str | None, str | None]]:
    if not QUICK_REPORT.exists():
        return set()
    cases = ElementTree.parse(QUICK_REPORT).iter("testcase")
    return {(case.get("classname"), case.get("name")) for case in cases if case.find("skipped") is None}


def junit_names(item: pytest.Item) -> tuple[str, str]:
    """For example, ("tests.runs.test_run", "test_sum[4]") for tests/runs/test_run.py::test_sum[4]."""
    parent = item.nodeid.removesuffix(f"::{item.name}")
    classname = parent.replace(".py", "").replace("/", ".").replace("::", ".")
    return classname, item.name


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    done = run_by_the_quick_tier()
    items[:] = [item for item in items if junit_names(item) not in done]
