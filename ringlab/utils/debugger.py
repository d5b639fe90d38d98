"""Starting processes while a debugger is attached to this one."""

import contextlib
import sys


def without_debugger() -> contextlib.AbstractContextManager[None]:
    """Keep the debugger out of the processes that this thread starts in a `with` block. Blocks do not nest.

    debugpy, which JupyterLab and VS Code use, rewrites the command of every new Python process so that it waits for a
    debug client. JupyterLab never attaches one.
    """
    return getattr(sys.modules.get("pydevd"), "skip_subprocess_arg_patch", contextlib.nullcontext)()
