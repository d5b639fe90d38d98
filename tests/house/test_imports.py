"""Every module can be the first one that somebody imports."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

import ringlab

ROOT = Path(ringlab.__file__).parent
EACH_IN_A_FORK = """
import gc, os, sys, importlib
gc.disable()
sys.modules["rfc3987_syntax"] = None  # an optional part of jsonschema that takes seconds to import
import numpy, ringlab
for name in sys.argv[1:]:
    if os.fork() == 0:
        try:
            importlib.import_module(name)
        except BaseException as error:
            print(f"{name}: {error!r}", flush=True)
            os._exit(1)
        os._exit(0)
    os.wait()
"""


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(os, "fork"), reason="processes cannot fork here")
@pytest.mark.parametrize("files", ["__init__.py", pytest.param("*.py", marks=pytest.mark.night)])
def test_every_module_can_be_imported_first(files):
    paths = [path.relative_to(ROOT.parent).with_suffix("") for path in ROOT.rglob(files)]
    names = [".".join(path.parts).removesuffix(".__init__") for path in paths if path.name != "__main__"]
    assert {"ringlab.runs", "ringlab.classroom.grading"} <= set(names)
    done = subprocess.run([sys.executable, "-c", EACH_IN_A_FORK, *names], capture_output=True, text=True, timeout=900)
    assert done.stdout + done.stderr == ""
