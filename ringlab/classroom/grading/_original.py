"""Tell a copy of a teacher's adaptation from a copy of the lesson that it was made from."""

from ..lessons.exercise_finder import Lesson
from ._evidence import MIN_MATCHES, Evidence

NEARLY_ALL = 0.9


def is_original(evidence: Evidence, original: Lesson, master: Lesson) -> bool:
    """Whether the notebook has what `master` cut from `original`, and nothing that it added."""
    if master.shipped_as or not evidence.resembles(original) or _has_addition(evidence, original, master):
        return False
    added = functions(master) - functions(original)
    cut = evidence.solved_copy(original) - master.fingerprints - functions(master)
    present = cut & (evidence.code | evidence.defined)
    if cut and 2 * len(present) <= len(cut):
        return False
    if master.name == original.name:
        # Students may have begun before the lesson was edited in place. Its worked examples still earn nothing.
        return bool(added & evidence.defined)
    if added:
        return True
    # Without a new exercise, cells that were pasted back in look just like the original, so any doubt is a tie.
    if len(cut) < MIN_MATCHES and cut.isdisjoint(functions(original)):
        return False
    if evidence.has_name_of(master) or not _keeps_order(evidence, original):
        return False
    return len(present) >= NEARLY_ALL * len(cut)


def functions(lesson: Lesson) -> set[str]:
    """Return the names of the functions that students write."""
    return {name for exercise in lesson.exercises for name in exercise.answers}


def _keeps_order(evidence: Evidence, original: Lesson) -> bool:
    """Whether the original's statements stand in their original order, as far as that is known."""
    shared = evidence.code.intersection(original.order)
    found = dict.fromkeys(one.fingerprint for one in evidence.notebook.parsed[0] if one.fingerprint in shared)
    return list(found) == sorted(shared, key=original.order.index)


def _has_addition(evidence: Evidence, original: Lesson, master: Lesson) -> bool:
    """Whether the notebook has the master's own id, one of its own statements, or an answer to a new exercise."""
    if evidence.has_id_of(master) and not evidence.has_id_of(original):
        return True
    if evidence.code & (master.fingerprints - original.fingerprints):
        return True
    for name in evidence.defined & (functions(master) - functions(original)):
        definitions = {one.fingerprint for one in evidence.notebook.parsed[0] if name in one.binds}
        is_worked_example = definitions and definitions <= original.fingerprints
        if not is_worked_example:
            return True
    return False
