"""The Python blocks of a page of the manual.

As a script, `python manual_blocks.py PAGE RESULT` runs them in order, as the cells of a notebook, and saves what each
one printed as a JSON list.
"""

import contextlib
import io
import json
import re
import sys
import types
from pathlib import Path

BLOCK = re.compile(r"(?<!<!-- not run -->\n)^```python\n(.*?)^```\n(?:\n```text\n(.*?)^```)?", re.S | re.M)


def blocks(page):
    """(code, the output that the page shows below it) of each block that is meant to run."""
    return BLOCK.findall(page.read_text(encoding="utf-8"))


def run(page):
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    for number, (code, _) in enumerate(blocks(page)):
        cell = Path(f"example{number or ''}.py").resolve()
        cell.write_text(code, encoding="utf-8")
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            exec(compile(code, str(cell), "exec"), vars(main))
        yield printed.getvalue()


if __name__ == "__main__":
    this_script = sys.modules["__main__"]  # keeps its globals alive
    Path(sys.argv[2]).write_text(json.dumps(list(run(Path(sys.argv[1])))), encoding="utf-8")
