"""An answer whose statements each rank executes itself, as in `ringlab check`."""

import sys
import uuid
from collections.abc import Sequence
from types import ModuleType
from typing import NoReturn

import numpy as np

from ...interop.homework.unsupported import NeedsTopLevel, stop
from ..judge import _needs, _top_level
from ..judge.learnerfile import LearnerFunction
from .honest import CALLS
from .replay import HOOK


class FileFunction(LearnerFunction):
    """The function `name` among screened statements. It travels inside a parcel, so only locked ranks call it.

    `hidden` are all the names that the submission binds.
    """

    def __init__(self, sources: Sequence[_needs.Source], name: str, hidden: set[str]) -> None:
        super().__init__(uuid.uuid4().hex, name, "", (1, 1))  # the path tells it from any that a rank has loaded
        self.plan = _needs.plan(sources, name)
        self._hidden = CALLS & hidden

    def _load(self) -> dict[str, object]:
        module = sys.modules[self.path] = ModuleType(self.path)  # `dataclass` looks it up
        names = vars(module)
        names |= {"np": np, "rl": sys.modules["ringlab"], "display": print, HOOK: lambda *_: stop("runs a check")}
        # The screen takes such a name for the student's own if any statement binds it, even one that is left out.
        names |= dict.fromkeys(self._hidden, _hidden)
        _top_level.execute(self.plan, names)
        return names


def _hidden(*args: object, **options: object) -> NoReturn:
    raise NeedsTopLevel("it uses a built-in function that the grader does not allow")
