"""`python3 lab.py refresh`: run the masters, or those named, and save their outputs.

Before that, it brings the page of claims up to date; `refresh claims` does no more.
"""

import json
import os
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from ..classroom.audit import page
from ..classroom.lab import saved_outputs
from ..classroom.lessons import copies


def _names(word: str, path: Path) -> bool:
    """Whether `word` is this lesson's number, or part of its name. "03" names neither 03b nor a title with 03 in it."""
    name = Path(word).name.removesuffix(".ipynb")
    matches = copies._has_number(path.stem, name) if name.isdigit() else name in path.stem
    return matches and not copies._is_own_notebook(word, path)


def main(argv: Sequence[str] | None = None) -> int:
    """Refresh the masters named (all without a name) and check them. Gives the exit code."""
    os.environ.setdefault("JUPYTER_PREFER_ENV_PATH", "1")  # the kernel of this environment
    from nbclient.exceptions import CellExecutionError

    words = sys.argv[1:] if argv is None else list(argv)
    try:
        folder = copies.masters_folder()
    except FileNotFoundError as error:
        print(f"ringlab: {error}", file=sys.stderr)
        return 2
    if "claims" in words or (not words and (folder / page.PAGE).exists()):
        for path in page.write():
            print(f"{path.name:<45} saved")
    if words == ["claims"]:
        return 0
    chosen = [path for path in copies._notebooks(folder) if not words or any(_names(word, path) for word in words)]
    unknown = [word for word in words if word != "claims" and not any(_names(word, path) for path in chosen)]
    if unknown:
        print(f"ringlab: no master is called {' or '.join(unknown)}", file=sys.stderr)
        return 2
    failed = 0
    for path in chosen:
        started = time.monotonic()
        try:
            state = "saved" if saved_outputs.refresh(path) else "unchanged"
            wrong = saved_outputs._nbval_problems(json.loads(path.read_bytes()))
        except CellExecutionError as error:
            state, wrong = "FAILED", [str(error).strip(), saved_outputs._EXPECTED_ERROR]
        print(f"{path.name:<45} {state:<10} {time.monotonic() - started:5.1f} s", flush=True)
        for sentence in wrong:
            print(f"    {sentence}")
        failed += bool(wrong)
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
