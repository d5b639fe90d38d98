"""A pytest plugin that leaves out the tests of the quick tier, which the full tier runs in a part of their own.

That part lacks the optional packages. So a file that can skip anything stays, and none of its tests is lost.
"""

from tests.run import ENGINE, FIGURES, ONLY_IN_FULL, ROOT


def repeated_files():
    in_full = [ROOT / "tests" / name for name in ONLY_IN_FULL.split()]
    files = {path for folder in (*ENGINE, *FIGURES) for path in (ROOT / folder).glob("test_*.py")}
    return {path for path in files - set(in_full) if b"skip" not in path.read_bytes()}


def pytest_collection_modifyitems(items):
    repeated = repeated_files()
    items[:] = [item for item in items if item.path not in repeated or item.get_closest_marker("slow")]
