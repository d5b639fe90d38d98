"""Find the exercises in master notebooks, ours or a teacher's. Only a master's checks count, never a student's."""

import ast
import functools
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from ...verdicts import BadInput
from . import statements, submission
from .statements import Aliases, Statement

ALLREDUCE_CHECK = "ringlab.check"
EXERCISES = "ringlab.exercises."
ADAPTERS = "ringlab.interop.from_"


@dataclass(frozen=True)
class Exercise:
    """One graded exercise."""

    name: str  # its stable id, as in the student's progress file
    lesson: str  # the master's file name, without the suffix
    answers: tuple[str, ...]  # the functions that the student writes
    program: str  # the master's checks, and the statements that set them up
    optional: bool = False
    id: str = ""  # of the cell with the stub
    stub: str = ""  # the source of that cell

    @functools.cached_property
    def steps(self) -> list[Statement]:
        """The statements of `program`."""
        return statements.parse([self.program])[0]

    @functools.cached_property
    def tests(self) -> frozenset[str]:
        """The fingerprints of the statements that test the answer."""
        known = statements.aliases(self.steps)
        return frozenset(step.fingerprint for step in self.steps if _is_test(step, known))

    @functools.cached_property
    def checkers(self) -> frozenset[str]:
        """The `checker` of each check call in `program`."""
        known = statements.aliases(self.steps)
        return frozenset(name for step in self.steps for name in checkers_in(step, known))

    @functools.cached_property
    def wrappers(self) -> frozenset[str]:
        """Our functions that the answer passes through before it is checked, such as lesson 05's ``ring_of``."""
        known = statements.aliases(self.steps)
        calls = [node for step in self.steps for node in ast.walk(step.node) if isinstance(node, ast.Call)]
        names = {name for call in calls if not checker(call, known) for name in statements.resolve(call.func, known)}
        return frozenset(name for name in names if name.startswith((EXERCISES, ADAPTERS)))


@dataclass(frozen=True)
class Lesson:
    """One edition of a master."""

    name: str
    fingerprints: frozenset[str]  # of its statements
    exercises: tuple[Exercise, ...]
    id: str = ""  # from the notebook's metadata
    release: str = ""  # empty for the current edition


def masters(place: str | Path) -> list[Path]:
    """Return the notebooks in a folder, or the notebook `place` itself."""
    place = Path(place)
    return sorted(place.glob("[!.]*.ipynb")) if place.is_dir() else [place]


def lessons(place: str | Path) -> list[Lesson]:
    """Read all the `masters` in a place."""
    return [lesson(path) for path in masters(place)]


def lesson(path: Path) -> Lesson:
    """Read one master. Raises `BadInput` if it is not a notebook."""
    try:
        (notebook,) = submission.read(path)
    except ValueError as error:
        raise BadInput(f"{path} cannot be used as a master: {error}") from None
    exercises: dict[str, Exercise] = {}
    for exercise in _exercises(notebook):
        exercises.setdefault(exercise.name, exercise)
    return Lesson(path.stem, notebook.fingerprints, tuple(exercises.values()), notebook.lesson_id)


def checker(node: ast.AST, known: Aliases) -> str:
    """Return the dotted name that a check call calls, or "" for any other node.

    `rl.check` tests different things depending on ``what=``, which is therefore appended: "ringlab.check:root".
    """
    if not isinstance(node, ast.Call) or not (node.args or node.keywords):
        return ""
    name = min(statements.resolve(node.func, known), default=node.func.id if isinstance(node.func, ast.Name) else "")
    name = name.replace("ringlab.classroom.exercises.", EXERCISES)
    if name.rpartition(".")[2].partition("_")[0] != "check":
        return ""
    for keyword in node.keywords:
        match keyword:
            case ast.keyword("what", ast.Constant(str(what))) if name == ALLREDUCE_CHECK and what != "allreduce":
                return f"{name}:{what}"
    return name


def checkers_in(statement: Statement, known: Aliases) -> list[str]:
    """Return the `checker` of each check call that a statement makes."""
    return [name for node in statements.executed_nodes(statement.node) if (name := checker(node, known))]


def is_stub(node: ast.AST) -> bool:
    """Whether a function does no more than return a constant or an argument, or raise NotImplementedError."""
    if not isinstance(node, ast.FunctionDef):
        return False
    for line in node.body:
        match line:
            case ast.Pass() | ast.Expr(ast.Constant()) | ast.Return(None | ast.Constant() | ast.Name() | ast.List([])):
                pass
            case ast.Raise() if "NotImplemented" in ast.unparse(line):
                pass
            case _:
                return False
    return True


def _is_test(statement: Statement, known: Aliases) -> bool:
    return bool(checkers_in(statement, known)) or _asserts(statement)


def _asserts(statement: Statement) -> bool:
    """Whether it has an ``assert``, or a call such as ``np.testing.assert_allclose``."""
    return any(
        isinstance(node, ast.Assert)
        or (isinstance(node, ast.Call) and ast.unparse(node.func).rpartition(".")[2].startswith("assert_"))
        for node in statements.executed_nodes(statement.node)
    )


def _exercises(notebook: submission.Notebook) -> Iterator[Exercise]:
    every = [one for one in notebook.parsed[0] if not notebook.cells[one.cell - 1].disabled]
    known = statements.aliases(every)
    tags = {one: set(notebook.cells[one.cell - 1].tags) for one in every}
    tests = [one for one in every if _is_test(one, known) and "demo" not in tags[one]]
    checks = {test: found for test in tests if (found := checkers_in(test, known))}
    called = {name for names in checks.values() for name in names}

    def is_answer(one: Statement) -> bool:
        if not isinstance(one.node, ast.FunctionDef) or "demo" in tags[one] or one.binds & called:
            return False
        checked_here = any(test.cell == one.cell and one.binds & test.uses for test in checks)
        return checked_here or is_stub(one.node) or bool(tags[one] & {"exercise", "optional"})

    answers = set(filter(is_answer, every))
    groups: dict[tuple[Statement, ...], list[Statement]] = {}
    for test in tests:
        if tested := tuple(one for one in statements.with_dependencies(every, [test], answers) if one in answers):
            groups.setdefault(tested, []).append(test)
    for tested, group in groups.items():
        cell = notebook.cells[tested[-1].cell - 1]
        if any(test.cell == tested[-1].cell and test in checks for test in group):  # later calls only explore
            group = [test for test in group if test.cell == tested[-1].cell or _asserts(test)]
        names = tuple(name for one in tested for name in one.binds)
        ours = [name.split(".")[2] for test in group for name in checks.get(test, ()) if name.startswith(EXERCISES)]
        alone = (tested[0],) in groups and len(tested) > 1  # a joint test of functions that have their own tests
        steps = [one for one in statements.with_dependencies(every, group, answers) if one not in answers]
        yield Exercise(
            name=ours[0] if ours else "+".join(names) if alone else names[0],
            lesson=notebook.name,
            answers=names,
            program="\n".join(ast.unparse(step.node) for step in steps),
            optional=any("optional" in tags[one] for one in (*tested, *group)),
            id=cell.id,
            stub=cell.source,
        )
