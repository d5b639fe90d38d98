"""A pytest plugin that fails a test or a notebook cell if best-effort code has raised during it, in any process."""

import contextlib
import os
import tempfile

import pytest

from ringlab.utils.best_effort import ERROR_LOG

LOG = pytest.StashKey()


def pytest_configure(config):
    descriptor, path = tempfile.mkstemp(prefix="hidden-errors-")
    log = config.stash[LOG] = os.fdopen(descriptor, "rb", buffering=0)
    environment = pytest.MonkeyPatch()
    environment.setenv(ERROR_LOG, path)

    def remove():
        environment.undo()
        log.close()
        with contextlib.suppress(PermissionError):  # on Windows, while a writer has it open
            os.unlink(path)

    config.add_cleanup(remove)


def new_errors(config):
    return config.stash[LOG].read().decode(errors="replace")


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item):
    report = yield
    if errors := new_errors(item.config):
        report.longrepr = f"ringlab hid these errors from its user:\n\n{errors}\n{report.longreprtext}"
        report.outcome = "failed"
        vars(report).pop("wasxfail", None)
    return report


@pytest.fixture
def hidden_errors(pytestconfig):
    """hidden_errors(): the tracebacks logged so far, which then no longer fail the test."""
    return lambda: new_errors(pytestconfig)
