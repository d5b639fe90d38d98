"""For PYTHONSTARTUP on a hub: run `_kernel.py` in each kernel, and leave no name in the learner's namespace."""

import os
import runpy
import sys

if __name__ == "__main__" and "ipykernel" in sys.modules:
    runpy.run_path(os.path.join(os.path.dirname(__file__), os.pardir, "_kernel.py"), run_name="__kernel__")
del os, runpy, sys
