"""The top-level statements of a notebook and the names that they use. Code is compiled here, never executed."""

import ast
import functools
import hashlib
import warnings
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from types import CodeType

from . import cell_code, dependencies
from .dependencies import DEFINITIONS as DEFINITIONS
from .dependencies import FUNCTIONS as FUNCTIONS
from .dependencies import IMPORTS as IMPORTS
from .dependencies import code_objects as code_objects
from .dependencies import executed_nodes as executed_nodes
from .encoded_answers import readable

Aliases = dict[str, set[str]]  # name -> the dotted names that it stands for anywhere in the notebook


@dataclass(frozen=True, eq=False)
class Statement:
    """A statement of cell number `cell` (from 1), with the global names that it and its functions bind and use."""

    cell: int
    node: ast.stmt
    code: CodeType
    binds: frozenset[str]
    uses: frozenset[str]
    fingerprint: str  # independent of comments and layout
    guarded: bool = False  # it is inside a main guard

    @classmethod
    def of(cls, node: ast.stmt, cell: int, guarded: bool = False) -> "Statement":
        """Compile a statement. Its file name is "cell 16", so that errors refer to lines of that cell."""
        code = dependencies.compiled(node, f"cell {cell}")
        text = readable(ast.unparse(node))  # a copy's answer cell is its master's
        text = text.replace('"', "'")  # Python versions quote f-strings differently
        digest = hashlib.sha256(text.encode("utf-8", "replace")).hexdigest()[:16]
        return cls(
            cell,
            node,
            code,
            frozenset(dependencies.bound_by(code)),
            frozenset(dependencies.used_by(code)),
            digest,
            guarded,
        )

    @functools.cached_property
    def imports(self) -> tuple[tuple[str, str], ...]:
        """What `imported` yields for every import in it, including those in functions."""
        return tuple(pair for node in ast.walk(self.node) for pair in imported(node))

    @functools.cached_property
    def modifies(self) -> frozenset[str]:
        """The names of objects that it appears to change in place, as ``x[0] = 1`` and ``x.append(1)`` do."""
        return frozenset(dependencies.receivers(executed_nodes(self.node)))


def parse(sources: Iterable[str]) -> tuple[list[Statement], dict[int, SyntaxError]]:
    """Return the statements of all cells, and the error of each cell that is not valid Python."""
    found: list[Statement] = []
    broken = {}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # invalid escape sequences and the like
        for cell, source in enumerate(sources, 1):
            try:
                parts = [part for node in cell_code.parsed(source).body for part in dependencies.split(node)]
                found += [Statement.of(node, cell, guarded) for node, guarded in parts]
            except SyntaxError as error:
                broken[cell] = error
            except (RecursionError, ValueError):
                broken[cell] = SyntaxError("it is nested too deeply, or has too large a number")
    return found, broken


def imported(node: ast.AST) -> Iterator[tuple[str, str]]:
    """Yield each name that an import binds, with the dotted name that it stands for."""
    if isinstance(node, ast.Import):
        for alias in node.names:
            package = alias.name.partition(".")[0]
            yield (alias.asname, alias.name) if alias.asname else (package, package)
    elif isinstance(node, ast.ImportFrom):
        for alias in node.names:
            yield alias.asname or alias.name, f"{node.module}.{alias.name}"


def aliases(statements: Iterable[Statement]) -> Aliases:
    """Collect the names bound by imports and by assignments such as ``cures = rl.exercises.deadlock``."""
    found: Aliases = {"rl": {"ringlab"}}  # even if the cell that imports it was deleted
    for statement in statements:
        for name, target in statement.imports:
            found.setdefault(name, set()).add(target)
        match statement.node:
            case ast.Assign([ast.Name(name)], value) if targets := resolve(value, found):
                found.setdefault(name, set()).add(min(targets))
            case ast.ImportFrom("ringlab", [ast.alias("*")]):
                for name in ("check", "exercises", "run", "launch", "World"):
                    found.setdefault(name, set()).add(f"ringlab.{name}")
    return found


def resolve(node: ast.AST, known: Aliases) -> set[str]:
    """Return what an expression such as ``rl.check`` may stand for: ``{"ringlab.check"}``."""
    if isinstance(node, ast.Attribute):
        return {f"{base}.{node.attr}" for base in resolve(node.value, known)}
    return known.get(node.id, set()) if isinstance(node, ast.Name) else set()


def with_dependencies(
    statements: Sequence[Statement], wanted: Iterable[Statement], leaves: Collection[Statement] = ()
) -> list[Statement]:
    """Return `wanted` and the statements that set up the names they use, in notebook order.

    This selects the parts of a *lesson* that have to run. What the `leaves` use is not followed.
    """
    position = {statement: index for index, statement in enumerate(statements)}
    modules = aliases(statements).keys()
    writers: dict[str, list[Statement]] = {}
    for statement in statements:
        for name in statement.binds | statement.modifies.difference(modules):
            writers.setdefault(name, []).append(statement)
    chosen = set(wanted)
    pending = [(name, position[statement]) for statement in chosen for name in statement.uses]
    seen = set()
    while pending:
        name, before = request = pending.pop()
        if request in seen:
            continue
        seen.add(request)
        every = writers.get(name, [])
        for writer in [one for one in reversed(every) if position[one] < before] or every:
            chosen.add(writer)
            if writer not in leaves:
                # A function looks up its globals when it is called, not when it is defined.
                deferred = any(isinstance(constant, CodeType) for constant in writer.code.co_consts)
                moments = {position[writer], before} if deferred else {position[writer]}
                pending += [(used, moment) for used in writer.uses for moment in moments]
            if name in writer.binds and isinstance(writer.node, (*DEFINITIONS, ast.Assign)):
                break
    return sorted(chosen, key=position.__getitem__)
