"""A judge process: grades one submission after another, without ever executing a student's code itself.

It reads one JSON line per file from standard input, and writes one line per mark and then ``{}``. Whatever a notebook
printed or patched has no effect, and if a submission brings this process down, the next one gets a new one.
"""

import contextlib
import dataclasses
import json
import os
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ... import __version__
from ...runs.warm import shared_world, single_world
from ...utils.best_effort import log_error
from ...verdicts import NoResource, StartupFailed
from ..lessons import exercise_finder
from ..lessons.exercise_finder import Exercise, Lesson
from ..parsing import statements, submission
from ..parsing.submission import Notebook
from . import _unknown, allowlist, checks, editions, joint_run
from ._evidence import Evidence
from .answer import Version
from .assignment import Assignment
from .marks import NOT_IN_COPY, Mark, _as_sentences, short
from .versions import Versions, earlier_stages

MAX_CASE = 1500  # characters of the note on a flagged answer
SOLVED = "the progress file says that it was solved"


def judge(
    path: str | Path,
    known: Sequence[Lesson],
    seed: int = 0,
    assignment: Assignment | None = None,
    neighbours: Mapping[str, str] | None = None,
) -> Iterator[Mark]:
    """Yield the marks of one file: at least one, whatever is in it. `known` are the current masters.

    `neighbours` are the paths of the student's own modules, by name.
    """
    assignment = assignment or Assignment()
    try:
        notebooks = [dataclasses.replace(one, neighbours=neighbours or {}) for one in submission.read(path)]
    except submission.Unreadable as error:
        unrelated = isinstance(error, submission.NotANotebook) and ".ipynb" not in Path(path).name.lower()
        yield Mark.of_file("SKIPPED" if unrelated else "UNREADABLE", str(error))
        return
    graded: set[str] = set()
    recognized, originals = [], []
    for notebook in notebooks:
        evidence = Evidence(notebook, known)
        candidates = editions._candidates(evidence, known, assignment.lessons)
        if len(candidates) > 1 and any(assignment.counts(one) for lesson in candidates for one in lesson.exercises):
            names = " or ".join(lesson.name for lesson in candidates)
            graded.add("")
            yield Mark.of_file("LOOK", f"it could be a copy of {names}; choose one with --lesson or --masters")
        elif candidates:
            edition = candidates[0]
            recognized.append(edition.name)
            marks = list(_judge_copy(notebook, edition, known, seed, assignment))
            for mark in _with_unknown_answers(marks, notebook, edition, known, assignment):
                graded.add(mark.exercise)
                yield mark._replace(pasted=mark.pasted and evidence.is_copy_of(edition))
        elif evidence.resembles(shipped := editions._closest_shipped(evidence)):
            originals.append(shipped.name)
    yield from _unsaved(notebooks, known, assignment, graded)
    if not graded and recognized:
        yield Mark.of_file("NOT_SET", f"it is {', '.join(recognized)}, in which no exercise was assigned")
    elif not graded and originals:
        yield Mark.of_file(
            "NO_LESSON", f"it looks like ringlab's {', '.join(originals)}, not the notebook that you set"
        )
    elif not graded:
        yield Mark.of_file("NO_LESSON", "it is not a copy of any lesson that is being graded")


def _unsaved(
    notebooks: Sequence[Notebook], known: Sequence[Lesson], assignment: Assignment, graded: set[str]
) -> Iterator[Mark]:
    """Flag assigned exercises that a report's progress file has as solved, but none of its notebooks has at all."""
    solved = {name for notebook in notebooks for name in notebook.solved} - graded
    for exercise in (one for lesson in known if lesson.name in assignment.lessons for one in lesson.exercises):
        if exercise.name in solved and assignment.counts(exercise):
            mark = _mark(exercise, 0.0, "MISSING", "the report has no notebook with this exercise")
            yield mark._replace(note=SOLVED, disputed=True)


def _judge_copy(
    notebook: Notebook, edition: Lesson, known: Sequence[Lesson], seed: int, assignment: Assignment
) -> Iterator[Mark]:
    today = {(one.lesson, one.name): one for lesson in known for one in lesson.exercises}
    present = {(one.lesson, one.name): one for one in editions.exercises_in(notebook, edition, known)}
    due = {
        key: one for key, one in present.items() if assignment.counts(one) and assignment.counts(today.get(key, one))
    }
    original = {one.name for one in edition.exercises}
    covered = {edition.name, *(lesson for lesson, name in present if name in original)}
    if not any(lesson == edition.name and name in original for lesson, name in due):
        # All that this copy required has since become optional.
        due |= {key: one for key, one in present.items() if one.lesson == edition.name and assignment.counts(one)}
    for key, exercise in list(due.items()):
        mark, passed = _best_mark(notebook, edition, exercise, seed, assignment.allow)
        pasted = exercise.name not in original
        if pasted and exercise.lesson in covered and mark.verdict != "PASSED":
            del due[key], present[key]  # trying out a newer exercise in an older copy costs nothing
        else:
            yield _compare_with_saved_check(mark, notebook, edition, exercise, passed)._replace(pasted=pasted)
    for key, exercise in today.items():
        if exercise.lesson in covered and key not in due and assignment.counts(exercise):
            state = "is optional in" if key in present else "is not in"
            yield _mark(exercise, 0.0, NOT_IN_COPY, f"{exercise.name} {state} this older copy and does not count")


def _with_unknown_answers(
    marks: list[Mark], notebook: Notebook, edition: Lesson, known: Sequence[Lesson], assignment: Assignment
) -> list[Mark]:
    """Send each answer to an unknown exercise to review, along with the failed exercises that it may have replaced."""
    expected = {one.name: one for one in editions.exercises_in(notebook, edition, known)}
    passed = {name for mark in marks if mark.verdict == "PASSED" for name in expected[mark.exercise].answers}
    passed |= {name for one in expected.values() if not assignment.counts(one) for name in one.answers}
    answered: dict[str, Exercise] = {}
    for exercise in (*filter(_unknown.is_unknown, edition.exercises), *_unknown.exercises_in(notebook, edition)):
        is_typo = passed.issuperset(exercise.answers)  # the function has passed a known check, or was not assigned
        if not is_typo and _unknown.is_answered(exercise, notebook, edition):
            answered[exercise.name] = expected.get(exercise.name, exercise)
    newer = sorted(answered.keys() - expected.keys())
    result = []
    for mark in marks:
        exercise = expected.get(mark.exercise)
        if newer and exercise and mark.verdict != "PASSED" and exercise.tests.isdisjoint(notebook.fingerprints):
            mark = mark._replace(note=short(f"this copy checks {newer[0]} instead"), disputed=True)
        if mark.exercise not in answered:
            result.append(mark)
    listed = {mark.exercise for mark in marks if mark.verdict != NOT_IN_COPY}
    for name, exercise in answered.items():
        if name in listed or (name in newer and assignment.counts(exercise)):
            mark = _mark(exercise, 0.0, "LOOK", f"ringlab {__version__} has no check for the exercise {name}")
            result.append(mark._replace(unassigned=name in newer))
    return result


def _best_mark(
    notebook: Notebook, edition: Lesson, exercise: Exercise, seed: int, allow: Sequence[str]
) -> tuple[Mark, frozenset[str]]:
    """Return the mark of the best version, and the fingerprints of the master's tests that it passed."""
    if _unknown.is_unknown(exercise):  # `_with_unknown_answers` replaces this mark if there is an answer
        return _mark(exercise, 0.0, "NOT_WRITTEN", f"there is no answer to {exercise.name}"), frozenset()
    versions = Versions(notebook, edition, exercise, allowlist.may_use(exercise).union(allow), 2 * checks.TIMEOUT)
    passed: dict[Mark, frozenset[str]] = {}
    for version in versions:
        mark, tests = _check(version, notebook, edition, exercise, seed)
        if mark.verdict == "PASSED" and not mark.flagged:
            return mark, tests
        passed[mark] = tests
    marks = list(passed)
    for verdict, text, cell, line in versions.doubts:
        text = f"{text} (cell {cell})" if cell and not _is_one_file(notebook) else text
        marks.append(_mark(exercise, 0.0, verdict, text, _line(notebook, cell, line)))
    marks += _syntax_errors(notebook, exercise)
    kind = "file" if _is_one_file(notebook) else "notebook"
    marks.append(_mark(exercise, 0.0, "MISSING", f"the {kind} does not define {' and '.join(exercise.answers)}"))
    best = max(marks, key=lambda mark: (*_relevance(mark), len(passed.get(mark, ()))))
    tests = passed.get(best, frozenset())
    if versions.untried:
        best = best._replace(note=f"{versions.untried} more versions were not tried", disputed=True)
    return best, tests


def _is_one_file(notebook: Notebook) -> bool:
    """Whether it is a Python file without cells, of which messages should therefore not speak."""
    return notebook.is_script and len(notebook.cells) == 1


def _relevance(mark: Mark) -> tuple[bool, float, int]:
    """Rank failures: first what might be right, then by credit, then by how much the verdict tells."""
    telling = {"MISSING": -3, "NOT_WRITTEN": -1, "NO_PYTHON": 1, "BORROWED": 2}.get(mark.verdict, 0)
    if mark.wrong_signature or mark.verdict == "BAD_INPUT":  # another function with the same name
        telling = -2
    return mark.ungraded or mark.disputed, mark.share, telling


def _check(
    version: Version, notebook: Notebook, edition: Lesson, exercise: Exercise, seed: int
) -> tuple[Mark, frozenset[str]]:
    definition = version.definition(notebook)
    stub = _mark(exercise, 0.0, "NOT_WRITTEN", f"{version.first.__name__} is still the stub")
    if definition and definition.fingerprint in edition.fingerprints and exercise_finder.is_stub(definition.node):
        return stub, frozenset()
    for _ in range(2):
        try:
            result = joint_run.evaluate(exercise, version, seed)
            if not result.share and definition and exercise_finder.is_left_blank(definition.node, exercise.stub):
                return stub, result.passed
            line = _line(notebook, version.first.cell, result.line)
            mark = _mark(exercise, result.share, result.verdict, result.text, line)
            if result.flag and result.verdict == "PASSED":
                note = short(f"fails on another input: {result.flag}", MAX_CASE)
                mark = mark._replace(flagged=True, disputed=True, note=note)
            hidden = result.requirement not in edition.requirements and not _is_public(result.ran, notebook, exercise)
            mark = mark._replace(hidden=hidden, wrong_signature=result.wrong_signature, seeded=result.seeded)
            return mark, result.passed
        except (NoResource, StartupFailed) as error:  # this machine's fault, and perhaps only for a moment
            cause = f"{error.verdict}: {error.lines[0]}"
        except checks.CheckFailed as error:
            cause = f"the check itself failed: {error}"
            break
    return _mark(exercise, 0.0, "NOT_JUDGED", cause), frozenset()


def _is_public(ran: Sequence[statements.Statement], notebook: Notebook, exercise: Exercise) -> bool:
    """Whether the student has all of these statements, and none draws on a file or module that may be the teacher's."""
    screen = allowlist.Screen(ran, (), {"ringlab", "pytest", "unittest", *allowlist.may_use(exercise)})
    return all(one.fingerprint in notebook.fingerprints and not screen.doubt(one) for one in ran)


def _syntax_errors(notebook: Notebook, exercise: Exercise) -> Iterator[Mark]:
    """Yield a mark for each cell that does not parse and seems to hold the answer or one of its helpers."""
    every, broken = notebook.parsed
    defining = [one for one in every if not one.binds.isdisjoint(exercise.answers)]
    needed = statements.with_dependencies(every, defining) if broken else []
    missing = {name for one in needed for name in one.uses} - {name for one in every for name in one.binds}
    wanted = {*exercise.answers, *missing}.difference(earlier_stages(exercise))
    calls = [".".join(name.split(".")[-2:]).replace("ringlab", "rl") + "(" for name in exercise.checkers]
    newer = tuple(map(int, re.findall(r"\d{1,3}", notebook.python)[:2])) > sys.version_info[:2]
    for cell, error in reversed(broken.items()):
        source = notebook.cells[cell - 1].source
        defined = set(re.findall(r"\bdef +(\w+)", source))
        if defined & wanted or (defined and any(call in source for call in calls)):
            where = "the file" if _is_one_file(notebook) else f"cell {cell}"
            text = f"{where} is not valid Python {sys.version_info[0]}.{sys.version_info[1]}: {error.msg}"
            mark = _mark(exercise, 0.0, "NO_PYTHON", text, _line(notebook, cell, error.lineno or 0))
            yield mark._replace(note=short(f"written in Python {notebook.python}"), disputed=True) if newer else mark


def _compare_with_saved_check(
    mark: Mark, notebook: Notebook, edition: Lesson, exercise: Exercise, agreed: frozenset[str]
) -> Mark:
    """Flag a disagreement with what the student saw. Saved output can be edited, so it never earns points.

    `agreed` are the tests that the answer passed in the grader too.
    """
    every, broken = notebook.parsed
    known = statements.aliases(every)
    failing = next((one.fingerprint for one in exercise.steps if one.fingerprint in exercise.tests - agreed), None)
    if failing and failing not in notebook.fingerprints and agreed & notebook.fingerprints:
        return mark  # the student could not see this test
    visible = [one for one in every if one.fingerprint in (exercise.tests - agreed or agreed)]
    own = {one.cell for one in visible}
    own |= {
        cell for cell in broken if any(f"def {name}(" in notebook.cells[cell - 1].source for name in exercise.answers)
    }
    # Other calls of the same check count if the student wrote both the call and the function.
    written = [one for one in every if one.fingerprint not in edition.fingerprints]
    others = {name for one in edition.exercises for name in one.answers}
    names = {name for one in written if not isinstance(one.node, statements.IMPORTS) for name in one.binds} - others
    names.update(exercise.answers)
    similar = {
        one.cell
        for one in written
        if one.uses & names and exercise.checkers & {*exercise_finder.checkers_in(one, known)}
    }
    failed = any(notebook.cells[cell - 1].passed is False for cell in own & {one.cell for one in written})
    if agreed or (mark.share and failed):
        similar = set()  # it passed an easier check, but not the real one
    saved = {cell: notebook.cells[cell - 1].passed for cell in sorted(own | similar)}
    passed = [f"the saved check in cell {cell} passed" for cell, state in saved.items() if state]
    if exercise.name in notebook.solved and False not in saved.values() and not agreed:
        passed.append(SOLVED)
    silent = {one.cell: notebook.cells[one.cell - 1] for one in visible if not exercise_finder.checkers_in(one, known)}
    if silent and mark.verdict != "NOT_WRITTEN" and all(one.count and not one.raised for one in silent.values()):
        passed.append(f"the test in cell {min(silent)} ran without an error in the notebook")  # as assertions pass
    if passed and mark.verdict not in ("PASSED", "BORROWED"):
        return mark._replace(note=passed[0], disputed=True)
    if mark.verdict == "PASSED" and not passed and False in saved.values() and checks.is_builtin(exercise):
        return mark._replace(note=mark.note or "no saved check shows a pass")
    return mark


def _mark(exercise: Exercise, share: float, verdict: str, text: str, line: str = "") -> Mark:
    return Mark(exercise.name, exercise.lesson, share, verdict, _as_sentences(text), line)


def _line(notebook: Notebook, cell: int, number: int) -> str:
    """Quote a line of `cell`, or of the other cell that the line names as its file."""
    where = f"line {number}"
    if (file := getattr(number, "file", "")) and file != f"cell {cell}":
        where += f" of {file}"
        cell = next((other for other in range(1, len(notebook.cells) + 1) if file == f"cell {other}"), 0)
    lines = notebook.cells[cell - 1].source.split("\n") if cell else []
    return short(f"{where}: {lines[number - 1].strip()}") if 0 < number <= len(lines) else ""


def main() -> None:
    """Serve until standard input ends. The first line has the settings, and is answered by ``{}`` or an error."""
    replies = os.fdopen(os.dup(1), "w", encoding="utf-8")  # a descriptor that no rank inherits
    nowhere = os.open(os.devnull, os.O_WRONLY)
    os.dup2(nowhere, 1)

    def reply(message: dict[str, Any]) -> None:
        print(json.dumps(message), file=replies, flush=True)

    settings = json.loads(sys.stdin.readline())
    assignment = Assignment(**settings["assignment"])
    try:
        known = _prepare(Path(settings["masters"]), settings["memory"], assignment)
    except Exception as error:
        reply({"error": str(error) or type(error).__name__})
        return
    os.dup2(nowhere, 2)  # from here on, a student's output could fill it
    reply({})
    for line in sys.stdin:
        order = json.loads(line)
        try:
            for mark in judge(order["path"], known, order["seed"], assignment, order["neighbours"]):
                reply(mark._asdict())
        except Exception as error:
            log_error(error)
            reply(Mark.of_file("NOT_JUDGED", f"the grader failed: {type(error).__name__}: {error}")._asdict())
        replace_used_ranks()
        reply({})


def replace_used_ranks() -> None:
    """See that no student meets what another one left behind.

    A world without a group gives its next call new ranks anyway. Replacing it again would only use up memory.
    """
    for world in (shared_world(1), single_world()):
        if world._group is not None:
            world.replace()


def _prepare(masters: Path, memory: int, assignment: Assignment) -> list[Lesson]:
    limit_memory(memory)
    folder = masters if masters.is_dir() else masters.parent
    os.chdir(folder)  # a master's code finds its modules and data as it does in a kernel
    sys.path.append(str(folder))
    known = exercise_finder.lessons(masters)
    for lesson in known:
        for exercise in filter(assignment.counts, lesson.exercises):
            checks.validate(exercise)
    return known


def limit_memory(memory: int) -> None:
    """Limit the private memory of this process and of each rank, and disable core files, where the system allows it."""
    if sys.platform == "win32":
        return
    import resource

    for limit, most in ((resource.RLIMIT_DATA, memory), (resource.RLIMIT_CORE, 0)):
        with contextlib.suppress(ValueError, OSError):  # macOS refuses a limit below what is already mapped
            _, hard = resource.getrlimit(limit)
            most = most if hard == resource.RLIM_INFINITY else min(most, hard)
            resource.setrlimit(limit, (most, most))


if __name__ == "__main__":
    main()
