"""Notice homework that takes its rank from a global variable, which only a file that each rank loads can do."""

import inspect
from types import FunctionType

from ..harness.allowed_api import _variables


def global_rank_note(function: object) -> str:
    """Return a note that names the globals from which a function, or one of its helpers, may take a rank or a size."""
    from ...interop.homework.calling import ROLES, _role_of  # other checks need not import the adapters

    found: dict[str, int] = {}
    pending, seen = [function], set()
    while pending:
        helper = pending.pop()
        if not isinstance(helper, FunctionType) or helper in seen or str(helper.__module__).startswith("ringlab."):
            continue
        seen.add(helper)
        pending.append(inspect.unwrap(helper))
        for name, value in _variables(helper).items():
            pending.append(value)
            if type(value) is int and name in helper.__globals__ and _role_of(name, ROLES) in ("rank", "size"):
                found[name] = value
    if not found:
        return ""
    values = " and ".join(f"the global `{name}` is {value}" for name, value in sorted(found.items()))
    advice = "Ask for the rank and the size inside the function, or check its file with `ringlab check`"
    return f"{values} on every rank here. {advice}"
