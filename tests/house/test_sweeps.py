"""The full and weekly tiers together run each case of a sweep once."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

SWEEP = """import pytest
@pytest.mark.sweep
@pytest.mark.parametrize("n", [*range(10), pytest.param(10, marks=pytest.mark.night)])
def test_it(n): ...
"""


@pytest.mark.slow
def test_no_case_is_lost_between_the_tiers(tmp_path):
    (tmp_path / "test_one.py").write_text(SWEEP)
    environment = os.environ | {"PYTHONPATH": str(Path(__file__).parent), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}

    def cases(marks, *files):
        command = [sys.executable, "-m", "pytest", "-q", "--collect-only", "-p", "sweeps", "-m", marks, *files]
        listed = subprocess.check_output(command, cwd=tmp_path, env=environment, text=True)
        return [int(n) for n in re.findall(r"test_it\[(\d+)\]", listed)]

    full, weekly = cases("not night"), cases("night")
    assert len(full) == 4 and sorted(full + weekly) == list(range(11))
    assert cases("not night", "test_one.py") == list(range(10))
