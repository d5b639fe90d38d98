"""What a function needs from the top level of its file. The check and the grader both ask here; nothing is executed."""

import __future__

import ast
import builtins
import dis
import functools
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from types import CodeType

FLAGS = ast.PyCF_ALLOW_TOP_LEVEL_AWAIT | __future__.annotations.compiler_flag
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
IMPORTS = (ast.Import, ast.ImportFrom)
DEFINITIONS = (*FUNCTIONS, *IMPORTS, ast.ClassDef)
ASSIGNMENTS = (ast.Assign, ast.AnnAssign, ast.AugAssign)
GUARDS = ("__name__ == '__main__'", "'__main__' == __name__")
READERS = ("dump", "dumps", "save", "savetxt", "savez", "write", "writerow", "writerows")  # these fill no argument
Links = Mapping[str, set[str]]


@dataclass(frozen=True)
class Source:
    """A top-level statement. `place` is as in "line 7", and a `refusal` says why it must not be executed."""

    node: ast.stmt
    code: CodeType
    place: str
    guarded: bool
    refusal: str = ""


@dataclass(frozen=True)
class Step:
    """A top-level statement, and what it means for one function. The sets hold global names."""

    code: CodeType
    place: str
    refusal: str
    guarded: bool  # it is inside the main guard
    defines: bool  # it is an import, a def or a class
    essential: bool  # it is executed even after the file's own run has been stopped
    wanted: bool  # it may affect what the function needs, so it is still executed after a write
    late: bool  # it follows the function's last definition
    tests: bool  # it appears to call that function
    reads: set[str]
    binds: set[str]  # "*" stands for the names of a star import
    writes: set[str]  # whose objects it may change in place


@dataclass(frozen=True)
class Plan:
    """The statements of a file, and the globals that its `function` uses when it is called."""

    function: str
    steps: list[Step]
    needs: set[str]
    bound_once: set[str]  # if one of these exists, it has its final value
    helpers: Links  # the globals that each function, class or table of functions uses

    def needs_of(self, name: str) -> set[str]:
        """Return a global name, and those that are read when its value is used."""
        return _closure({name}, self.helpers)


def plan(sources: Sequence[Source], function: str) -> Plan:
    """Work out what `function` needs, and what each statement may do to that."""
    return _plan(sources, _File(sources, function))


def module_plan(sources: Sequence[Source]) -> Plan:
    """Plan a module that the file imports. Any of its names may be needed, and its main guard is false."""
    sources = [source for source in sources if not source.guarded]
    file = _File(sources, "")
    file.wanted = {name for source in sources for name in bound_by(source.code)}
    return _plan(sources, file)


def sources_of(text: str, path: str, where: str = "") -> list[Source]:
    """Return the top-level statements of a file. `where` follows each line number, as in "line 7 of helpers.py"."""
    parts = [part for whole in ast.parse(text, path).body for part in split(whole)]
    return [Source(node, compiled(node, path), f"line {node.lineno}{where}", guarded) for node, guarded in parts]


def _plan(sources: Sequence[Source], file: "_File") -> Plan:
    function = file.function
    last = max((index for index, one in enumerate(sources) if function in bound_by(one.code)), default=0)
    steps = [file.step(source, late=index > last) for index, source in enumerate(sources)]
    counts = Counter(name for one in sources for name in _names(one.code, "STORE_NAME", "STORE_GLOBAL"))
    return Plan(function, steps, file.needs, {name for name, count in counts.items() if count == 1}, file.helpers)


class _File:
    """How the global names of a file depend on each other."""

    def __init__(self, sources: Sequence[Source], function: str) -> None:
        self.function = function
        self.helpers = _helpers(sources, function)
        self.aliases = _aliases(sources)
        self.sets: Links = defaultdict(set)  # name of a def or class -> what it binds with `global`
        self.fills: Links = defaultdict(set)  # name of a def or class -> what it changes in place
        uses: Links = defaultdict(set)  # name -> the globals that its definitions and assignments read
        for source in sources:
            nodes, used = list(ast.walk(source.node)), used_by(source.code)
            if isinstance(source.node, DEFINITIONS) or _assigns(source.node):
                for name in _targets(source):
                    uses[name].update(used)
            if isinstance(source.node, (*FUNCTIONS, ast.ClassDef)):
                self.sets[source.node.name].update(*(node.names for node in nodes if isinstance(node, ast.Global)))
                self.fills[source.node.name].update(_written(nodes, self.aliases) & used)
        self.needs = _closure({function}, self.helpers)  # what the function reads when it is called
        self.wanted = _closure(self.needs, uses)  # and what those values are computed from
        self.own_state = _linked(self.needs, self.sets) | _linked(self.needs, self.fills)  # its counters and caches

    def step(self, source: Source, late: bool) -> Step:
        """Describe a statement. What it does includes what the functions that it calls may do."""
        node, reads = source.node, used_by(source.code)
        defines = isinstance(node, DEFINITIONS)
        called = _closure(reads, self.helpers) if _calls(source) and not defines else set()
        tests = late and self.function in called
        ignored = self.own_state if tests else set()
        binds = _linked(called, self.sets) - ignored
        if isinstance(node, ast.ImportFrom) and node.names[0].name == "*":
            binds.add("*")
        if not (tests and _assigns(node)):  # the function's result cannot be one of its needs
            binds |= bound_by(source.code)
        writes = _written(list(executed_nodes(node)), self.aliases) | _linked(called, self.fills)
        is_wanted = not tests and not self.wanted.isdisjoint(binds | _targets(source))
        essential = (defines and not source.guarded) or (is_wanted and (defines or _assigns(node)))
        return Step(
            code=source.code,
            place=source.place,
            refusal=source.refusal,
            guarded=source.guarded,
            defines=defines,
            essential=essential,
            wanted=is_wanted or (not tests and not self.wanted.isdisjoint(writes)),
            late=late,
            tests=tests,
            reads=reads | called,
            binds=binds,
            writes=writes - ignored,
        )


def split(node: ast.stmt, guarded: bool = False) -> list[tuple[ast.stmt, bool]]:
    """Return a statement for each imported name and each part of a main guard, and whether it is in such a guard."""
    match node:
        case ast.Import(names):
            return [(ast.copy_location(ast.Import([name]), node), guarded) for name in names]
        case ast.ImportFrom(module, names, level):
            return [(ast.copy_location(ast.ImportFrom(module, [name], level), node), guarded) for name in names]
        case ast.If(test, body) if ast.unparse(test) in GUARDS:
            return [part for inner in body for part in split(inner, True)]
    return [(node, guarded)]


def compiled(node: ast.stmt, file: str) -> CodeType:
    """Compile one statement. Its annotations are not evaluated."""
    code: CodeType = compile(ast.fix_missing_locations(ast.Module([node], [])), file, "exec", FLAGS)
    return code


def code_objects(code: CodeType) -> Iterator[CodeType]:
    """Yield `code` and all the code nested in it."""
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from code_objects(constant)


def executed_nodes(node: ast.AST) -> Iterator[ast.AST]:
    """Walk a statement without entering function bodies."""
    yield node
    if not isinstance(node, (*FUNCTIONS, ast.Lambda)):
        for child in ast.iter_child_nodes(node):
            yield from executed_nodes(child)


def used_by(code: CodeType) -> set[str]:
    """Return the globals that a statement and its functions read."""
    return set(_names(code, "LOAD_NAME", "LOAD_GLOBAL", "LOAD_FROM_DICT_OR_GLOBALS"))


def bound_by(code: CodeType) -> set[str]:
    """Return the globals that a statement itself binds."""
    return {one.argval for one in dis.get_instructions(code) if one.opname in ("STORE_NAME", "STORE_GLOBAL")}


@functools.lru_cache(1024)
def _names(code: CodeType, *operations: str) -> list[str]:
    return [one.argval for part in code_objects(code) for one in dis.get_instructions(part) if one.opname in operations]


def receivers(nodes: Iterable[ast.AST]) -> set[str]:
    """Return the names of objects that are changed in place, as by ``x[0] = 1`` and ``x.append(1)``."""
    found = set()
    for node in nodes:
        match node:
            case (
                ast.Attribute(target, _, ast.Store())
                | ast.Subscript(target, _, ast.Store())
                | ast.Expr(ast.Call(ast.Attribute(target)))
            ):
                while isinstance(target, (ast.Attribute, ast.Subscript)):
                    target = target.value
                if isinstance(target, ast.Name):
                    found.add(target.id)
    return found


def _assigns(node: ast.stmt) -> bool:
    """Whether a statement is a plain assignment. Seeding a random generator counts as one."""
    match node:
        case ast.Expr(ast.Call(ast.Attribute(_, "seed" | "manual_seed"))):
            return True
    return isinstance(node, ASSIGNMENTS)


def _targets(source: Source) -> set[str]:
    return bound_by(source.code) | receivers(executed_nodes(source.node))


def _calls(source: Source) -> bool:
    return any(isinstance(node, ast.Call) for node in executed_nodes(source.node))


def _helpers(sources: Sequence[Source], function: str) -> Links:
    """Link each function to the globals that it uses, and each table or object to the functions that it holds."""
    links: Links = defaultdict(set)
    for source in sources:
        is_lambda = isinstance(source.node, ASSIGNMENTS) and ast.Lambda in map(type, ast.walk(source.node))
        defined = {node.name for node in executed_nodes(source.node) if isinstance(node, (*FUNCTIONS, ast.ClassDef))}
        for name in _targets(source) if is_lambda else defined & bound_by(source.code):
            links[name].update(used_by(source.code))
    code = set(links)
    for source in sources:
        held = used_by(source.code) & code
        is_test = _calls(source) and function in _closure(held, links) and function not in bound_by(source.code)
        if isinstance(source.node, (*ASSIGNMENTS, ast.Expr)) and not is_test:
            for name in _targets(source):
                links[name].update(held)
    return links


def _written(nodes: Sequence[ast.AST], aliases: Links) -> set[str]:
    """Return the `receivers`, what they may be part of, and what is passed whole to a call that may fill it."""
    found = _closure(receivers(nodes), aliases)
    for node in nodes:
        match node:
            case ast.Call(ast.Name(name)) | ast.Expr(ast.Call(ast.Name(name))) if hasattr(builtins, name):
                pass
            case ast.Expr(ast.Call(ast.Attribute(_, name))) if name in READERS:
                pass
            case (ast.Call(ast.Name()) as call) | ast.Expr(ast.Call() as call):
                found |= _passed(call)
    return found


def _passed(node: ast.AST) -> set[str]:
    """Return the names whose objects an expression hands on whole or as a slice, but not an element of them."""
    match node:
        case ast.Name(name) | ast.Subscript(ast.Name(name), ast.Slice()):
            return {name}
        case ast.List(parts) | ast.Tuple(parts):
            return set().union(*map(_passed, parts))
        case ast.Call(_, arguments, keywords):
            return set().union(*map(_passed, [*arguments, *(keyword.value for keyword in keywords)]))
    return set()


def _aliases(sources: Sequence[Source]) -> Links:
    """Link each name to those that it may be part of, as after ``row = table[0]`` or ``for row in table``."""
    aliases: Links = defaultdict(set)
    for node in (node for source in sources for node in ast.walk(source.node)):
        match node:
            case ast.Assign([target, *_], value) | ast.For(target, value):
                wholes = _passed(value)
                while isinstance(value, (ast.Attribute, ast.Subscript, ast.Call)):
                    value = value.func if isinstance(value, ast.Call) else value.value
                for name in _passed(target):
                    aliases[name].update(wholes, _passed(value))
    return aliases


def _linked(names: set[str], links: Links) -> set[str]:
    return {linked for name in names for linked in links.get(name, ())}


def _closure(names: set[str], links: Links) -> set[str]:
    more = names | _linked(names, links)
    return names if more == names else _closure(more, links)
