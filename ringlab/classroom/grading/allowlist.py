"""Screen a student's statements before they run.

Code that has ringlab do the work is BORROWED. Code that reaches for files, the operating system or the interpreter's
internals is for the teacher to LOOK at, since a check's expected values could be found that way. Such a statement is
not executed, and it affects the grade only if the answer depends on it.
"""

import ast
import importlib.util
import sys
from collections.abc import Collection, Sequence
from typing import NamedTuple

from .. import exercises
from ..checker.experiment_claims import CARDS
from ..harness.allowed_api import EXPERIMENT, SOLUTIONS, allowed_in
from ..harness.allowed_api import RUN as RUN
from ..lessons import exercise_finder
from ..parsing import statements
from ..parsing.statements import Statement

ALLOWED = frozenset(
    "__future__ abc array bisect cmath collections contextlib copy dataclasses decimal enum fractions functools "
    "graphlib heapq itertools json math ml_dtypes numbers numpy operator pprint queue random re statistics string "
    "struct textwrap time typing warnings zlib scipy.linalg scipy.optimize scipy.special scipy.stats "
    "sys.stderr sys.stdout sys.maxsize sys.float_info sys.version_info sys.getsizeof "
    "logging.debug logging.info logging.warning logging.error logging.exception logging.getLogger "
    "logging.basicConfig logging.DEBUG logging.INFO logging.WARNING logging.ERROR "
    "numpy.testing.assert_allclose numpy.testing.assert_almost_equal numpy.testing.assert_array_almost_equal "
    "numpy.testing.assert_array_equal numpy.testing.assert_equal numpy.testing.assert_array_less "
    "numpy.testing.assert_ numpy.testing.assert_approx_equal numpy.testing.assert_array_max_ulp "
    "numpy.testing.assert_array_almost_equal_nulp "
    "ringlab.__version__ ringlab.training.model".split()
)
LIBRARIES = frozenset(name.partition(".")[0] for name in ALLOWED)
MAY_USE = {f"{exercise_finder.ALLREDUCE_CHECK}:{card}": EXPERIMENT for card in CARDS}
CALLS = frozenset("__import__ compile delattr eval exec getattr globals locals open setattr vars".split())
INSIDES = frozenset(
    "ForwardRef builtins code codecs ctypes ctypeslib f2py f_back f_builtins f_globals f_locals frame fromfile gc "
    "genfromtxt get_type_hints gi_frame importlib inspect io load loadtxt memmap modules multiprocess open os pathlib "
    "pickle posix save savetxt savez setprofile settrace signal socket subprocess sys tb_frame testing threading "
    "tofile types attrgetter methodcaller Formatter get_field".split()  # the last ones reach anything by a text
)
EVERYDAY_WORDS = frozenset("code frame load open save signal types".split())  # fine as one's own attribute names
HARMLESS = frozenset(
    "__init__ __post_init__ __name__ __qualname__ __doc__ __len__ __call__ __version__ __debug__ __annotations__ "
    "_asdict _fields _make _replace".split()
)


class Doubt(NamedTuple):
    """Why a statement is not executed, and where it is."""

    verdict: str  # BORROWED or LOOK
    text: str
    cell: int
    line: int


def may_use(exercise: exercise_finder.Exercise) -> frozenset[str]:
    """Return the dotted names that an exercise allows beyond `ALLOWED`."""
    names = {
        *exercise.wrappers,
        *(name.removeprefix(exercise_finder.ADAPTERS) for name in exercise.wrappers),
    }  # and its library
    for checker in exercise.checkers:
        names.update(MAY_USE.get(checker, ()))
        if checker.startswith(exercise_finder.EXERCISES):
            names.update(allowed_in(getattr(exercises, checker.split(".")[2])))
    return frozenset(names)


def is_allowed(dotted: str, allowed: Collection[str]) -> bool:
    """Whether a dotted name is one of the `allowed`, or an ordinary part of one."""
    parts = dotted.split(".")
    return any(
        ".".join(parts[:length]) in allowed and not any(map(_is_internal, parts[length:]))
        for length in range(1, len(parts) + 1)
    )


def may_import(dotted: str, allowed: Collection[str]) -> bool:
    """A module can be imported if part of it is allowed; each use of it is screened."""
    return is_allowed(dotted, allowed) or any(name.startswith(f"{dotted}.") for name in allowed)


class Screen(ast.NodeVisitor):
    """The rules for one notebook. `trusted` are the fingerprints of the lesson's own statements."""

    def __init__(self, every: Sequence[Statement], trusted: Collection[str], allowed: Collection[str] = ()) -> None:
        self._allowed = ALLOWED.union(allowed)
        self._own_names = {name for one in every for name in one.binds}
        self._own_attributes = {name for one in every for name in _attributes_defined(one.node)}
        self._found: list[tuple[Doubt, ast.stmt | None]] = []
        self._enclosing: list[ast.stmt] = []  # the statements around the node that is visited
        # A rejected statement never runs, so the name that it would bind is free for other uses.
        self._aliases = statements.aliases(every)
        rejected = {one for one in every if one.fingerprint not in trusted and _is_alias(one) and self.doubt(one)}
        self._aliases = statements.aliases(one for one in every if one not in rejected)

    def doubt(self, statement: Statement) -> Doubt | None:
        """Return the first objection to a statement, if there is one."""
        return next((doubt for doubt, _ in self.objections(statement)), None)

    def objections(self, statement: Statement) -> list[tuple[Doubt, ast.stmt | None]]:
        """Return all objections to a statement. One within a function's body comes with the statement it is in."""
        imports = {name for node in ast.walk(statement.node) for name, _ in statements.imported(node)}
        self._cell, self._globals, self._found = statement.cell, statement.uses | imports, []
        self.visit(statement.node)
        return self._found

    def visit(self, node: ast.AST) -> None:
        if isinstance(node, ast.stmt):
            self._enclosing.append(node)
            super().visit(node)
            self._enclosing.pop()
        else:
            super().visit(node)

    def _object(self, node: ast.AST, what: str, verb: str = "uses", imported: bool = False) -> None:
        verdict, text = "LOOK", f"it {verb} {what}, which the grader does not allow"
        package = what.partition(".")[0]
        if imported and self._is_missing(package):
            text = (
                f"it imports {package}, which is missing: it is not installed or handed in as valid Python, "
                "and the grader does not allow imports from elsewhere"
            )
        if ".".join(what.split(".")[:2]) in SOLUTIONS:
            verdict, text = "BORROWED", f"it uses ringlab's own {what.removeprefix('ringlab.')}"
        *outer, innermost = self._enclosing
        in_function = any(isinstance(one, statements.FUNCTIONS) for one in outer)
        doubt = Doubt(verdict, text, self._cell, getattr(node, "lineno", 0))
        self._found.append((doubt, innermost if in_function else None))

    def _is_missing(self, package: str) -> bool:
        if package in sys.modules or package in sys.stdlib_module_names or may_import(package, self._allowed):
            return False
        return importlib.util.find_spec(package) is None

    def visit_Import(self, node: ast.Import) -> None:
        for alias in node.names:
            if not may_import(alias.name, self._allowed):
                self._object(node, alias.name, "imports", imported=True)

    def visit_ImportFrom(self, node: ast.ImportFrom) -> None:
        for _, dotted in statements.imported(node):
            if not may_import(dotted, self._allowed):
                self._object(node, dotted, "imports", imported=not node.level)

    def _screen_import(self, node: ast.Name | ast.Attribute) -> bool:
        """Screen a dotted name that starts with an imported name; False for any other expression."""
        root: ast.expr = node
        while isinstance(root, ast.Attribute):
            root = root.value
        if not isinstance(root, ast.Name) or root.id not in self._globals or root.id not in self._aliases:
            return False
        for dotted in sorted(statements.resolve(node, self._aliases)):
            patches = dotted.startswith(("ringlab.", "sys.")) and not isinstance(node.ctx, ast.Load)
            if patches or not is_allowed(dotted, self._allowed):
                self._object(node, dotted, imported=True)
        return True

    def visit_Attribute(self, node: ast.Attribute) -> None:
        if not self._screen_import(node):
            if _is_internal(node.attr) and node.attr not in self._own_attributes:
                self._object(node, f".{node.attr}")
            self.generic_visit(node)

    def visit_Name(self, node: ast.Name) -> None:
        if isinstance(node.ctx, ast.Del) and node.id in CALLS:  # would uncover the built-in
            self._object(node, node.id)
        elif isinstance(node.ctx, ast.Load) and node.id in self._globals and not self._screen_import(node):
            if node.id in CALLS - self._own_names or (_is_dunder(node.id) and node.id not in HARMLESS):
                self._object(node, node.id)

    def visit_ExceptHandler(self, node: ast.ExceptHandler) -> None:
        if node.name in CALLS:  # deleted when the handler ends
            self._object(node, str(node.name))
        self.generic_visit(node)

    def visit_Call(self, node: ast.Call) -> None:
        match node:
            case ast.Call(ast.Name("getattr"), [target, ast.Constant(str(name)), *default], []):
                for part in (ast.copy_location(ast.Attribute(target, name, ast.Load()), node), *default):
                    self.visit(part)
            case ast.Call(ast.Attribute(model, "modules"), [], []):  # PyTorch's; the one in `sys` cannot be called
                self.visit(model)
            case _:
                self.generic_visit(node)


def _is_alias(statement: Statement) -> bool:
    node = statement.node
    return isinstance(node, statements.IMPORTS) or (
        isinstance(node, ast.Assign) and isinstance(node.value, (ast.Name, ast.Attribute))
    )


def _is_dunder(name: str) -> bool:
    return name.startswith("__") and name.endswith("__") and name.strip("_") != ""


def _is_internal(attribute: str) -> bool:
    return (attribute.startswith("_") and attribute not in HARMLESS) or attribute in INSIDES


def _attributes_defined(statement: ast.stmt) -> set[str]:
    """The attribute names that a statement assigns, or defines in a class, and that may be the student's own."""
    names = set()
    for node in ast.walk(statement):
        if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
            names.add(node.attr)
        elif isinstance(node, ast.ClassDef):
            for member in statements.executed_nodes(node):
                match member:
                    case ast.FunctionDef(name) | ast.Name(name, ast.Store()):
                        names.add(name)
    return {name for name in names if not _is_dunder(name) and name.strip("_") not in INSIDES - EVERYDAY_WORDS}
