"""The rules by which nbval runs and compares a notebook that uses ringlab. They change nothing for other notebooks.

Text is compared, character by character. Pictures are not: HTML (the player) and plotly figures are drawn from a run
whose text stands beside them, and editing the player must not break the lessons.
"""

from __future__ import annotations

import functools
import importlib.util
import os
import re
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

import nbval.kernel
import pytest

from ...verdicts import machine

if TYPE_CHECKING:
    from jupyter_client.blocking.client import BlockingKernelClient
    from jupyter_client.manager import KernelManager
    from nbval.plugin import IPyNbFile

NOT_COMPARED = (
    "text/html",
    "image/svg+xml",
    "application/vnd.plotly.v1+json",
    "application/vnd.jupyter.widget-view+json",
)
SANITIZER = Path(__file__).with_name("nbval_sanitize.cfg")


def apply_rules(notebook: IPyNbFile, items: list[pytest.Item]) -> None:
    """Apply the rules to one collected notebook. `items` are all collected tests, its cells among them."""
    notebook.skip_compare = (*notebook.skip_compare, *NOT_COMPARED)
    notebook.setup = functools.partial(_set_up, notebook.setup, notebook.config)
    if _lacks_torch(notebook):
        skip = pytest.mark.skip(reason=f"needs PyTorch: {machine.lab_command()} install torch")
        for item in items:
            if item.parent is notebook:
                item.add_marker(skip)


def _lacks_torch(notebook: IPyNbFile) -> bool:
    """Whether the notebook imports PyTorch, which is not installed. In CI it runs anyway, and fails."""
    if os.environ.get("CI") or importlib.util.find_spec("torch") is not None:
        return False
    sources = [cell.source for cell in notebook.nb.cells if cell.cell_type == "code"]
    return any(re.search(r"^\s*(import|from) torch\b", source, re.M) for source in sources)


def _set_up(set_up: Callable[[], None], config: pytest.Config) -> None:
    """Let nbval start one notebook's kernel and read the sanitizer, with settings that last only that long."""
    options = config.option
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(options, "nbval_sanitize_with", options.nbval_sanitize_with or str(SANITIZER))
        patch.setattr(options, "nbval_current_env", not options.nbval_kernel_name)  # not some other "python3" kernel
        patch.setenv("RINGLAB_PROGRESS", "off")  # on a slow machine, bars would be outputs that nobody saved
        patch.setattr(nbval.kernel, "start_new_kernel", functools.partial(_start_kernel, nbval.kernel.start_new_kernel))
        set_up()


def _start_kernel(
    start: Callable[..., tuple[KernelManager, BlockingKernelClient]], **options: Any
) -> tuple[KernelManager, BlockingKernelClient]:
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
    client.execute = lambda code, **how: execute(code, **how | {"store_history": True})  # type: ignore[method-assign]
    return manager, client
