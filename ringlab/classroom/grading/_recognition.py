"""The rule that chooses a submission's master. docs/grading.md gives its usual results.

1. The candidates are the masters that the notebook *fits*: it has one of their exercises, or half of their code.
2. An adaptation drops out if the notebook is its original: it has what the teacher cut, and nothing that the teacher
   added. If any of the rest was assigned, the others drop out.
3. The rest are compared in pairs, by what only one of the two has. If exactly one is never ruled out, it is the master.
4. Otherwise the submission goes to review.

A hand-out keeps the lesson id, and often the file name, of the lesson that it was adapted from. So those never count
against an adaptation, and they never overrule the exercises or the code. If the teacher only cut, a hand-out with the
cut cells pasted back in their places is the lesson again, unless it has the hand-out's file name or id.
"""

from collections.abc import Collection, Sequence, Set

from ..lessons.exercise_finder import Lesson
from ._evidence import MIN_MATCHES, Evidence
from ._original import functions, is_original


def choose(
    evidence: Evidence, masters: Sequence[Lesson], assigned: Collection[str], shipped: Sequence[Lesson] = ()
) -> list[Lesson]:
    """Return the notebook's master. Several mean that it needs review, and none that it is a copy of none.

    `shipped` are further lessons that a master may have been adapted from.
    """
    candidates = _fitting(evidence, masters)
    candidates = _without_adaptations(evidence, candidates, [*candidates, *shipped])
    candidates = _assigned(candidates, assigned)
    left = [one for one in candidates if not _is_ruled_out(evidence, one, candidates)]
    return left or candidates


def _fitting(evidence: Evidence, masters: Sequence[Lesson]) -> list[Lesson]:
    fitting = [one for one in masters if evidence.answered(one) or evidence.resembles(one)]
    if fitting:
        return fitting
    # Little is left of this notebook, or it is a script whose functions have names of their own.
    return [one for one in masters if evidence.matches(one) or evidence.has_label_of(one) or evidence.has_check_of(one)]


def _without_adaptations(evidence: Evidence, candidates: list[Lesson], originals: list[Lesson]) -> list[Lesson]:
    return [one for one in candidates if not any(is_original(evidence, original, one) for original in originals)]


def _assigned(candidates: list[Lesson], assigned: Collection[str]) -> list[Lesson]:
    return [one for one in candidates if one.name in assigned] or candidates


def _is_ruled_out(evidence: Evidence, master: Lesson, candidates: Sequence[Lesson]) -> bool:
    for rival in candidates:
        for rules_out in (_by_exercises, _by_other_code, _as_pasted_in):
            if rival is not master and rules_out(evidence, master, rival):
                return True
    return False


def _by_exercises(evidence: Evidence, master: Lesson, rival: Lesson) -> bool:
    only_master = functions(master) - functions(rival)
    only_rival = functions(rival) - functions(master)
    return _favours(evidence.defined, only_rival, over=only_master)


def _by_other_code(evidence: Evidence, master: Lesson, rival: Lesson) -> bool:
    only_master = evidence.given_code(master) - rival.fingerprints
    only_rival = evidence.given_code(rival) - master.fingerprints
    if len(only_master | only_rival) < MIN_MATCHES:  # a scratch cell could make that difference
        return False
    return _favours(evidence.code, only_rival, over=only_master)


def _as_pasted_in(evidence: Evidence, master: Lesson, rival: Lesson) -> bool:
    """Whether the id or the file name says that the notebook began as `rival`, of which `master` is no adaptation."""
    by_id = evidence.has_id_of(rival) and not evidence.has_id_of(master)
    if not by_id and not evidence.has_name_of(rival):
        return False
    if not evidence.resembles(rival) or not functions(rival) <= evidence.defined:
        return False
    if master.shipped_as:  # an unedited lesson is nobody's adaptation
        return True
    from_rival = rival.fingerprints & evidence.code
    return 2 * len(from_rival & master.fingerprints) < len(from_rival)


def _favours(found: Set[str], own: Set[str], over: Set[str]) -> bool:
    """Whether the notebook has most of `own` and lacks most of `over`. One of the two may be empty."""
    has_own = 2 * len(own & found) > len(own)
    lacks_other = 2 * len(over & found) < len(over)
    if not own:
        return lacks_other
    if not over:
        return has_own
    return has_own and lacks_other
