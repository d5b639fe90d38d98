"""How nbval compares a lesson's outputs: a pytest plugin, which does nothing unless nbval is on.

    pytest --nbval notebooks                                 in a clone, where pyproject.toml names the plugin
    pytest --nbval -p ringlab.classroom.lab.outputs FOLDER   anywhere else

Text is compared, character by character. Pictures are not: HTML (the player) and plotly figures are drawn
from a run whose text stands beside them, and editing the player must not break the lessons. A process that is still
there when all kernels have ended fails the run (where there is a /proc to see it in).
"""

import importlib.util
import os
import re
import sys
from pathlib import Path

import nbval.kernel
import pytest

from ...commands.faultstorm import leftovers
from ...verdicts import machine

NOT_COMPARED = (
    "text/html",
    "image/svg+xml",
    "application/vnd.plotly.v1+json",
    "application/vnd.jupyter.widget-view+json",
)

MARK = "RINGLAB_NBVAL"  # kernels inherit it, and so does all that they start
PATIENCE = 5.0  # seconds that processes may take to end

# nbval's plugin is loaded next and imports jsonschema, which would compile a grammar for seconds and never use it.
sys.modules.setdefault("rfc3987_syntax", None)


def pytest_collectstart(collector):
    if hasattr(collector, "skip_compare"):
        collector.skip_compare = (*collector.skip_compare, *NOT_COMPARED)


def pytest_collection_modifyitems(items):
    """Skip notebooks that import PyTorch where it is not installed. In CI they fail instead."""
    cells = [item for item in items if hasattr(item, "cell")]
    needs_torch = {item.parent for item in cells if re.search(r"^\s*(import|from) torch\b", item.cell.source, re.M)}
    if needs_torch and not os.environ.get("CI") and importlib.util.find_spec("torch") is None:
        for item in cells:
            if item.parent in needs_torch:
                item.add_marker(pytest.mark.skip(reason=f"needs PyTorch: {machine.lab_command()} install torch"))


def _start_kernel(start=nbval.kernel.start_new_kernel, **options):
    """A kernel that does not come up gets a second try; no cell has run by then.

    Jupyter picks its ports before the kernel binds them, so one that starts beside it may take them meanwhile.
    Cells enter the kernel's history, as in Jupyter, because ringlab takes their line numbers from there.
    """
    options["extra_arguments"] = [*options.get("extra_arguments", ()), "--HistoryManager.hist_file=:memory:"]
    try:
        manager, client = start(**options)
    except RuntimeError:
        manager, client = start(**options)
    execute = client.execute
    client.execute = lambda code, **how: execute(code, **how | {"store_history": True})
    return manager, client


@pytest.hookimpl(trylast=True)  # after nbval has checked its own options
def pytest_configure(config):
    if not _uses_nbval(config):
        return
    options = config.option
    options.nbval_sanitize_with = options.nbval_sanitize_with or str(Path(__file__).with_name("nbval_sanitize.cfg"))
    options.nbval_current_env = not options.nbval_kernel_name  # not some other "python3" kernel in the home folder
    os.environ["RINGLAB_PROGRESS"] = "off"  # kernels inherit it: on a slow machine bars would be outputs nobody saved
    nbval.kernel.start_new_kernel = _start_kernel
    if not _is_worker(config):
        os.environ[MARK] = str(os.getpid())


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session):
    if _is_worker(session.config) or not _uses_nbval(session.config):
        return
    left = leftovers.commands(leftovers.wait_for_none(MARK, os.environ[MARK], PATIENCE))
    if left:
        print(f"\n\nthe notebooks have ended and left {len(left)} behind:", *left, sep="\n    ")
        session.exitstatus = session.exitstatus or 1


def _uses_nbval(config):
    return config.getoption("nbval", False) or config.getoption("nbval_lax", False)


def _is_worker(config):
    """Whether this is one of the processes that pytest-xdist lets check; the first one looks at the end."""
    return hasattr(config, "workerinput")
