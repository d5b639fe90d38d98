"""Screen a file that each rank loads for itself, and the student's modules that it imports. Nothing is executed."""

import ast
import copy
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ..parsing import dependencies, submission
from ..parsing.statements import Statement
from . import allowlist
from .allowlist import Doubt

REFUSAL = "<refusal>"  # what is called before a statement that must not run; no file can spell this name
# What a program needs in order to start. Only a file may use these, because only it gets `_module_proxies`.
FOR_PROGRAMS = frozenset(
    "argparse.ArgumentParser argparse.ArgumentDefaultsHelpFormatter argparse.ArgumentTypeError "
    "argparse.BooleanOptionalAction argparse.Namespace argparse.RawDescriptionHelpFormatter "
    "argparse.RawTextHelpFormatter argparse.SUPPRESS datetime.date datetime.datetime datetime.timedelta gc.collect "
    "os.cpu_count os.environ os.getenv os.getpid sys.argv sys.exit traceback.print_exc".split()
)
# Private by name, but in every tutorial.
CUSTOMARY = {
    "mpi4py": ("mpi4py.MPI._typedict",),
    "torch": (
        "torch._utils._flatten_dense_tensors",
        "torch._utils._unflatten_dense_tensors",
        *(f"torch._foreach_{name}{end}" for name in ("add", "mul", "div") for end in ("", "_")),
        "torch._foreach_copy_",
    ),
}


@dataclass(frozen=True)
class Module:
    """The plan of a screened file, and the built-in functions that are hidden from it."""

    plan: dependencies.Plan
    hidden: frozenset[str]


class ScreenedFile:
    """A submission's statements, and the `neighbours` that they import, given as paths by module name.

    Attributes
    ----------
    allowed
        The dotted names of libraries that they may use.
    modules
        The neighbours that could be read, by name.
    """

    def __init__(
        self, every: Sequence[Statement], trusted: Collection[str], allowed: Collection[str], paths: Mapping[str, str]
    ) -> None:
        customary = [name for library in allowed for name in CUSTOMARY.get(library, ())]
        self.allowed = allowlist.ALLOWED.union(allowed, FOR_PROGRAMS, customary)
        libraries = {name.partition(".")[0] for name in self.allowed} | {"ringlab"}
        neighbours = {name: _statements_in(path) for name, path in paths.items() if name not in libraries}
        neighbours = {name: found for name, found in neighbours.items() if found}
        usable = {*self.allowed, *neighbours}
        for name, found in neighbours.items():
            usable.update(f"{name}.{bound}" for bound in _bound_in(found) if not bound.startswith("__"))
        self._every, self._trusted = every, trusted
        self._screen = allowlist.Screen(every, trusted, usable)
        self.modules = {name: _neighbour(name, found, usable) for name, found in neighbours.items()}

    def main(
        self, order: Sequence[Statement], function: str, several_cells: bool
    ) -> tuple[Module, dict[Statement, Doubt]]:
        """Return the submission itself as a module, and the statements of `order` that are not executed."""
        sources, refused = [], {}
        for one in order:
            cell = f" of cell {one.cell}" if several_cells else ""
            if one.fingerprint in self._trusted:
                sources.append(dependencies.Source(one.node, one.code, f"line {one.node.lineno}{cell}", one.guarded))
                continue
            source = _source(one, self._screen, f"cell {one.cell}", cell)
            sources.append(source)
            if source.refusal and (doubt := self._screen.doubt(one)):
                refused[one] = doubt
        return Module(dependencies.plan(sources, function), allowlist.CALLS & _bound_in(self._every)), refused


def _statements_in(path: str) -> list[Statement]:
    """Return nothing for a file that is not valid Python, so that importing it is refused."""
    try:
        every, broken = submission.read(path)[0].parsed
    except (submission.Unreadable, IndexError):
        return []
    return [] if broken else every


def _bound_in(every: Sequence[Statement]) -> set[str]:
    return {name for one in every for name in one.binds}


def _neighbour(name: str, every: Sequence[Statement], usable: Collection[str]) -> Module:
    screen = allowlist.Screen(every, (), usable)
    sources = [_source(one, screen, f"<{name}.py>", f" of {name}.py") for one in every]
    return Module(dependencies.module_plan(sources), allowlist.CALLS & _bound_in(every))


def _source(statement: Statement, screen: allowlist.Screen, file: str, where: str) -> dependencies.Source:
    """Refuse a statement that the screen objects to. In a function, only the offending statement is cut off."""
    place = f"line {statement.node.lineno}{where}"
    objections = screen.objections(statement)
    if any(inner is None or doubt.verdict == "BORROWED" for doubt, inner in objections):
        return dependencies.Source(statement.node, statement.code, place, statement.guarded, objections[0][0].text)
    copies: dict[int, object] = {}
    node = copy.deepcopy(statement.node, copies)
    texts = {copies[id(inner)]: f"{doubt.text} (line {doubt.line}{where})" for doubt, inner in objections}
    _CutOff(texts).visit(node)
    return dependencies.Source(node, dependencies.compiled(node, file), place, statement.guarded)


class _CutOff(ast.NodeTransformer):
    """Puts a `raise` before statements. They stay in the code, so that each name keeps the scope that was screened."""

    def __init__(self, texts: Mapping[object, str]) -> None:
        self._texts = texts

    def visit(self, node: ast.AST) -> ast.AST | list[ast.AST]:
        self.generic_visit(node)
        if node not in self._texts:
            return node
        call = ast.Call(ast.Name(REFUSAL, ast.Load()), [ast.Constant(self._texts[node])], [])
        return [ast.copy_location(ast.Raise(call), node), node]
