"""`_api.pyi` agrees with the code, and a type checker finds the installed package from any folder."""

import subprocess
import sys

import pytest
from sweeps import weekly

import ringlab as rl
from ringlab import _api

# These would take a minute to analyse, and the stub does not depend on them.
SKIPPED = "torch IPython ipykernel plotly nbconvert nbformat pytest _pytest jupyter_client PIL matplotlib av".split()
SCRIPT = """
from typing import assert_type
import numpy as np
import ringlab as rl

run = rl.run("ring", np.ones((4, 8)), ranks=np.int64(4), dtype="fp16")
assert_type(run.error, float)
assert_type(run.outputs[0].nbytes, int)
assert_type(run.trace.events[0], rl.Event)
assert_type(rl.show(run), rl.Player)
assert_type(rl.live(rl.load("run.json")).steps, int)
assert_type(rl.check("ring"), rl.Verdict)
assert_type(rl.curves(ranks=range(2, 9)).text, str)
rl.run("ring", ranks="4")  # type: ignore[arg-type]
"""


def test_the_stub_describes_the_objects_that_users_get():
    names = [name for name in vars(_api) if name[0].isalpha()]
    assert names and all(getattr(_api, name) is getattr(rl, name) for name in names)
    script = f"import sys; from ringlab import {', '.join(names)}; assert 'ringlab._api' not in sys.modules"
    subprocess.run([sys.executable, "-c", script], check=True)


@pytest.mark.slow
@pytest.mark.parametrize("command", ["mypy user.py", weekly("mypy.stubtest ringlab._api --mypy-config-file mypy.ini")])
def test_the_types_hold_in_another_folder(command, tmp_path, monkeypatch):
    monkeypatch.delenv("PYTHONPATH", raising=False)
    skipped = ",".join(f"{name}.*" for name in SKIPPED)
    settings = ["[mypy]", "warn_unused_ignores = True", "[mypy-ringlab.*]", "ignore_errors = True"]
    settings += [f"[mypy-{skipped}]", "follow_imports = skip", "follow_imports_for_stubs = True"]
    (tmp_path / "mypy.ini").write_text("\n".join(settings))
    (tmp_path / "user.py").write_text(SCRIPT)
    done = subprocess.run([sys.executable, "-m", *command.split()], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
