"""Work out, without running a notebook, which global variables each cell reads from other cells and which it writes.

Using a function counts as reading the globals in its body. A change that a function makes is not seen.
"""

import ast
import re
import symtable
from collections import defaultdict

from numpy.random import Generator

MUTATORS = {"add", "append", "clear", "extend", "fill", "insert", "pop", "remove", "sort", "update", *dir(Generator)}


def steps(body):
    """Yield statements in order, with the header of a compound statement apart from its body."""
    for node in body:
        match node:
            case ast.For():
                yield ast.Assign([node.target], node.iter, lineno=0)
                yield from steps(node.body + node.orelse)
            case ast.If() | ast.While():
                yield node.test
                yield from steps(node.body + node.orelse)
            case ast.With():
                yield ast.With(node.items, [ast.Pass()], lineno=0)
                yield from steps(node.body)
            case ast.Try():
                yield from steps(node.body + node.handlers + node.orelse + node.finalbody)
            case ast.ExceptHandler():
                if node.name:
                    yield ast.Assign([ast.Name(node.name)], node.type, lineno=0)
                yield from steps(node.body)
            case ast.AugAssign():
                yield ast.Assign([node.target], ast.BinOp(node.target, node.op, node.value), lineno=0)
            case ast.Import():
                yield from (ast.Import([alias]) for alias in node.names)
            case ast.ImportFrom():
                yield from (ast.ImportFrom(node.module, [alias], node.level) for alias in node.names)
            case _:
                yield node


class AsGenerators(ast.NodeTransformer):
    """`symtable` lists a comprehension's variables with the globals, but not a generator's."""

    def visit(self, node):
        self.generic_visit(node)
        if isinstance(node, ast.DictComp):
            return ast.GeneratorExp(ast.Tuple([node.key, node.value]), node.generators)
        if isinstance(node, ast.ListComp | ast.SetComp):
            return ast.GeneratorExp(node.elt, node.generators)
        return node


def global_symbols(table):
    yield from (symbol for symbol in table.get_symbols() if symbol.is_global())
    for child in table.get_children():
        yield from global_symbols(child)


def readers_and_writers(cells):
    """For {cell: source}, return the cells that read each name without writing it first, and those that write it."""
    readers, writers = defaultdict(set), defaultdict(set)
    behind = {}  # the globals that calling a name can read
    imports, variables = set(), set()
    for cell, source in cells.items():
        for node in steps(AsGenerators().visit(ast.parse(source)).body):
            code = ast.unparse(node)
            if code in imports:  # it binds the same object again
                continue
            if isinstance(node, ast.Import | ast.ImportFrom):
                imports.add(code)
            symbols = list(global_symbols(symtable.symtable(code, "cell", "exec")))
            used = {symbol.get_name() for symbol in symbols if symbol.is_referenced()}
            for name in read_now(node, used, behind):
                if cell not in writers[name]:
                    readers[name].add(cell)
            if not any(isinstance(part, ast.FunctionDef | ast.Lambda) for part in ast.walk(node)):
                used = reached_through(used, behind)  # a partial or a dict can hold the functions that it names
            if not isinstance(node, ast.FunctionDef | ast.ClassDef):
                for name in changed_in_place(node) & variables:
                    writers[name].add(cell)
            for symbol in symbols:
                if symbol.is_assigned() or symbol.is_imported():
                    writers[symbol.get_name()].add(cell)
                    behind[symbol.get_name()] = used
                if symbol.is_assigned():
                    variables.add(symbol.get_name())
    return readers, writers


def read_now(node, used, behind):
    """Return the globals that a statement can read while it runs. A `def` does not run its body."""
    if isinstance(node, ast.FunctionDef):
        header = ast.Tuple([node.args, *node.decorator_list])
        used = {part.id for part in ast.walk(header) if isinstance(part, ast.Name)}
    while more := reached_through(used, behind) - used:
        used = used | more
    return used


def reached_through(names, behind):
    return {name for caller in names for name in behind.get(caller, ())}


def changed_in_place(statement):
    """Return the x of `x[i] = ...`, `x.a = ...`, `x.append(...)` and `x.normal(...)`."""
    targets = []
    for node in ast.walk(statement):
        match node:
            case ast.Subscript(ctx=ast.Store() | ast.Del()) | ast.Attribute(ctx=ast.Store() | ast.Del()):
                targets.append(node)
            case ast.Call(func=ast.Attribute(attr=method)) if method in MUTATORS:
                targets.append(node.func)
    return {re.split(r"[.\[]", ast.unparse(target))[0] for target in targets}
