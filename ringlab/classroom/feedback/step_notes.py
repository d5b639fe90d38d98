"""What can be said about a recorded run, and which step it is about."""

import ast
from collections.abc import Sequence
from dataclasses import dataclass

from .execution import Step


@dataclass(frozen=True)
class Focus:
    """The step at which a wrong value first shows, and the expressions there whose values are in question.

    `wrong_step` is False if all that is known is that the result is wrong. `also` could equally be at fault.
    """

    step: Step
    suspects: Sequence[ast.expr] = ()
    wrong_step: bool = True
    also: "Focus | None" = None


@dataclass(frozen=True)
class Account:
    """Sentences about a step. `why` and `fix` are the second and third hints.

    `source` is the step that made the value in question, if that is another one. `guilty` is a line of that step's
    function that has to change, or 0 if several could. `has_symptom` says that the checker's sentence is not needed.
    `is_aside` marks a fact that may be harmless, and so follows the symptom.
    """

    focus: Focus
    sentences: list[str]
    why: str = ""
    fix: str = ""
    guilty: int = 0
    source: Step | None = None
    has_symptom: bool = False
    is_aside: bool = False
    blames_a_loop: bool = False
