"""Run this checkout on Linux with the limits of macOS: spawn, no /proc, 256 open files, refused memory limits.

.venv/bin/python tests/platforms/macos.py smoke            doctor, grade and lesson 00
.venv/bin/python tests/platforms/macos.py lessons [NN...]  lessons under nbval; all by default; without AVX
.venv/bin/python tests/platforms/macos.py tests [ARGS...]  `lab.py test`: the quick tier by default
.venv/bin/python tests/platforms/macos.py commands         doctor, run, check, export, grade and the lab server
.venv/bin/python tests/platforms/macos.py python ARGS...   Python with any arguments
"""

import os
import platform
import resource
import shutil
import site
import subprocess
import sys
import tempfile
import venv
from pathlib import Path

from common import COMMANDS, ROOT, lessons

IS_SIMULATED = """
import os, ringlab.ranks.pool
assert ringlab.ranks.pool.START == "spawn" and not os.path.exists("/proc"), "the simulation is not active"
"""
# Other BLAS kernels and no AVX change the last bits of `@` and `exp`. No saved output may depend on those.
OLDER_PROCESSOR = {"OPENBLAS_CORETYPE": "Nehalem", "NPY_DISABLE_CPU_FEATURES": "X86_V3 X86_V4 AVX512_ICL AVX512_SPR"}
HAS_NO_AVX = """
from numpy.lib.introspect import opt_func_info
assert opt_func_info("^exp$")["exp"]["ff"]["current"].startswith("baseline"), "NumPy still uses AVX"
"""


def simulated_python(folder):
    """Make an environment over this one's packages. Unlike a variable, it reaches every process that we start."""
    venv.create(folder, symlinks=True)
    (packages,) = folder.glob("lib/*/site-packages")
    shutil.copy(Path(__file__).with_name("macos_limits.py"), packages)
    (packages / "macos.pth").write_text(f"import macos_limits, site; site.addsitedir({site.getsitepackages()[0]!r})\n")
    for name in ("share", "etc"):
        (folder / name).symlink_to(Path(sys.prefix, name))
    return folder / "bin/python"


def main(action="--help", *arguments):
    match action:
        case "smoke":
            runs = [[COMMANDS, "doctor", "grade"], lessons("00", *arguments)]
        case "lessons":
            runs = [lessons(*arguments)]
            if platform.machine() == "x86_64":
                os.environ.update(OLDER_PROCESSOR)
                runs.insert(0, ["-c", HAS_NO_AVX])
        case "tests":
            runs = [["tests/run.py", *arguments]]
        case "commands":
            runs = [[COMMANDS, *arguments]]
        case "python":
            runs = [arguments]
        case _:
            sys.exit(__doc__)
    if action != "python":
        os.chdir(ROOT)
    resource.setrlimit(resource.RLIMIT_NOFILE, (256, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    with tempfile.TemporaryDirectory() as folder:
        python = simulated_python(Path(folder))
        subprocess.run([python, "-c", IS_SIMULATED], check=True)
        return max(abs(subprocess.call([python, *run])) for run in runs)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
