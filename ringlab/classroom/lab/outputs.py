"""A pytest plugin that applies ringlab's rules for nbval to every notebook. It does nothing unless nbval is on.

    pytest --nbval notebooks                                 in a clone, where pyproject.toml names the plugin
    pytest --nbval -p ringlab.classroom.lab.outputs FOLDER   anywhere else

Without it, `_ringlab_pytest` applies the same rules (`_nbval.py`) to the notebooks that import ringlab. With it, a
process that is still there when all kernels have ended also fails the run (where there is a /proc to see it in).
"""

import os
import sys

import pytest

from ...utils import leaked_resources
from ._nbval import apply_rules

MARK = "RINGLAB_NBVAL"  # kernels inherit it, and so does all that they start
PATIENCE = 5.0  # seconds that processes may take to end

# nbval's plugin is loaded next and imports jsonschema, which would compile a grammar for seconds and never use it.
sys.modules.setdefault("rfc3987_syntax", None)


def pytest_collection_modifyitems(items):
    for notebook in dict.fromkeys(item.parent for item in items if hasattr(item.parent, "skip_compare")):
        apply_rules(notebook, items)


def pytest_configure(config):
    if _uses_nbval(config) and not _is_worker(config):
        os.environ[MARK] = str(os.getpid())


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session):
    if _is_worker(session.config) or not _uses_nbval(session.config):
        return
    left = leaked_resources.commands(leaked_resources.wait_for_none(MARK, os.environ[MARK], PATIENCE))
    if left:
        print(f"\n\nthe notebooks have ended and left {len(left)} behind:", *left, sep="\n    ")
        session.exitstatus = session.exitstatus or 1


def _uses_nbval(config):
    return config.getoption("nbval", False) or config.getoption("nbval_lax", False)


def _is_worker(config):
    """Whether this is one of the processes that pytest-xdist lets check; the first one looks at the end."""
    return hasattr(config, "workerinput")
