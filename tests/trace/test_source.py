"""The source that is quoted for a function is its own, or none."""

import subprocess
import sys

PROGRAM = """
from ringlab.interop import from_mpi4py
from ringlab.trace.source import source_of

for blank_lines in range(8):
    names = {"__name__": "__main__"}
    exec(compile("\\n" * blank_lines + "def ring(data, comm): return data", "cell 0", "exec"), names)
    from_mpi4py(names["ring"])  # this reads the source too
    print(source_of(names["ring"]))
"""


def test_code_without_a_file_is_not_quoted_from_the_main_program(tmp_path):
    (tmp_path / "program.py").write_text(PROGRAM, encoding="utf-8")
    printed = subprocess.check_output([sys.executable, "-m", "program"], cwd=tmp_path, text=True)
    assert printed.split() == ["None"] * 8
