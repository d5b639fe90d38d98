"""A function in a learner's file, which runs on the ranks only: here its text is read and looked at, never executed."""

import ast
import functools
import importlib.machinery
import importlib.util
import inspect
import os
import random
import re
import shutil
import sys
import tempfile
import types
import weakref

import cloudpickle
import numpy as np
from cloudpickle import dumps

from ...interop.homework.launch_environment import PROCESS
from ...runs.arguments import check_plain
from ...runs.rank_copies import simulated_rank
from ...utils.stored_files import read_bytes
from ...verdicts import BadInput
from ..parsing import dependencies
from . import sibling_modules, top_level

NO_FUNCTIONS = {ast.ClassDef: "a class", ast.Import: "a module"}


class LearnerFunction:
    """`name` in the file `path`, as a callable for the ranks; there the file is executed once per process.

    text: of the file.  lines: (first, last) line of its definition.  signature: when it is a function, else None.
    """

    learners = True  # for `shipping`: though the class is ours, what it runs is not
    in_file = True  # for the adapters: each `Process` executes the file separately, as the ranks of an MPI job do
    numba_cache = ""  # a scratch folder, since the file alone could not read what it caches under the module's name

    def __init__(self, path, name, text, lines, signature=None) -> None:
        self.path, self.__name__, self.text, self.lines = path, name, text, lines
        if signature is not None:
            self.__signature__ = signature

    @classmethod
    def read(cls, path, name):
        """The function, or BadInput when the file cannot be read, is no Python, or does not define the name."""
        text = _text_of(path)
        try:
            tree = ast.parse(text, path)
            code = compile(tree, path, "exec")
        except SyntaxError as error:
            line = (error.text or "").strip()
            where = f", line {error.lineno}" if error.lineno else ""
            raise BadInput(f"{path}{where}: {error.msg}", *([line] if line else [])) from None
        except (ValueError, RecursionError, MemoryError) as error:  # zero bytes, or brackets without end
            raise BadInput(f"{path} is not valid Python: {str(error) or 'it is nested too deeply'}") from None
        defined = _top_level_names(tree)
        node = defined.get(name)
        if node is None and (owner := _class_with_method(tree, name)):
            method = name.rpartition(".")[2]
            advice = f"add a function to the file that creates a {owner} and calls its {method}, and check that"
            raise BadInput(f"{method} in {path} is a method of the class {owner}, not a function", advice)
        what = next((what for kind, what in NO_FUNCTIONS.items() if isinstance(node, kind)), None)
        if node is None or what or isinstance(getattr(node, "value", None), ast.Constant):
            known = ", ".join(sorted(key for key, node in defined.items() if _is_function(node)))
            no = (
                f"{name} in {path} is {what or 'a value'}, not a function"
                if node
                else f"{path} has no function {name!r}"
            )
            raise BadInput(no, f"it has {known}" if known else "it has none at all")
        signature = signature_of(node.args) if _is_function(node) else None
        if signature is not None:
            bodies = (part for part in code.co_consts if isinstance(part, types.CodeType) and part.co_name == name)
            check_plain(name, [0, *(body.co_flags for body in bodies)][-1])  # 0: code that is never reached is left out
        function = cls(path, name, text, (node.lineno, node.end_lineno), signature)
        function.numba_cache = tempfile.mkdtemp(prefix="ringlab-")
        weakref.finalize(function, shutil.rmtree, function.numba_cache, ignore_errors=True)
        return function

    def __call__(self, *args, **options):
        key = self.path, self.text, self.__name__, PROCESS.get() or simulated_rank()
        if key in _loaded:
            names, generators = _loaded[key]
            for restore, state in generators:
                restore(state)
        else:
            before = _generators()
            names = self._load()
            generators = [now for old, now in zip(before, _generators()) if dumps(old[1]) != dumps(now[1])]
            _loaded[key] = names, generators
        return names[self.__name__](*args, **options)

    def source(self):
        """List of (line number, text) of its definition."""
        first, last = self.lines
        return [(first + i, text) for i, text in enumerate(self.text.splitlines()[first - 1 : last])]

    def _load(self):
        """On a rank: execute the file, without arguments, and return its globals."""
        names, folder = vars(_new_module(self.path)), os.path.dirname(self.path)
        os.environ["NUMBA_CACHE_DIR"] = self.numba_cache
        if config := sys.modules.get("numba.core.config"):
            config.reload_config()
        sys.argv = [self.path]
        with sibling_modules.importable_from(folder):
            top_level.execute(_plan(self.text, self.path, self.__name__), names)
        return names


@functools.lru_cache(maxsize=1)
def _plan(text: str, path: str, function: str) -> dependencies.Plan:
    return dependencies.plan(dependencies.sources_of(text, path), function)


def _generators() -> list[tuple]:
    """Return the setter and the state of each global random generator, which a file's top level may seed."""
    found: list[tuple] = [(random.setstate, random.getstate())]
    found.append((np.random.set_state, np.random.get_state(legacy=False)))  # noqa: NPY002
    if torch := sys.modules.get("torch"):
        found.append((lambda state: torch.set_rng_state(torch.from_numpy(state)), torch.get_rng_state().numpy()))
    return found


def _new_module(path: str) -> types.ModuleType:
    """Register an empty module for the file. Its name hides no other module, and is valid in a file name."""
    stem = os.path.splitext(os.path.basename(path))[0]
    name = re.sub(r"\W", "_", f"__checked_{stem}__")
    loader = importlib.machinery.SourceFileLoader(name, path)
    spec = importlib.machinery.ModuleSpec(name, loader, origin=path)
    module = importlib.util.module_from_spec(spec)
    module.__file__ = path
    module.__package__ = None  # as in a script
    sys.modules[name] = module  # `dataclass` and `pickle` look it up
    cloudpickle.register_pickle_by_value(module)  # no other process can import it
    return module


def _text_of(path):
    """The text of a Python file in the encoding that it declares, without a byte order mark."""
    try:
        return importlib.util.decode_source(read_bytes(path, "Python file"))
    except OSError as error:
        raise BadInput(f"{path} cannot be read: {error.strerror or type(error).__name__}") from None
    except (SyntaxError, UnicodeDecodeError):  # an encoding that there is not, or bytes that are not in it
        raise BadInput(f"{path} is not valid text in the encoding it declares", "save it as UTF-8") from None


_loaded: dict = {}  # in a rank: (path, text, name, process) -> the globals, and the generators that loading changed


def signature_of(args):
    """The inspect.Signature of a definition's arguments."""
    plain = [*args.posonlyargs, *args.args]
    required = len(plain) - len(args.defaults)
    kind = inspect.Parameter
    found = [
        kind(arg.arg, kind.POSITIONAL_OR_KEYWORD, default=kind.empty if i < required else None)
        for i, arg in enumerate(plain)
    ]
    found += [kind(args.vararg.arg, kind.VAR_POSITIONAL)] if args.vararg else []
    for arg, default in zip(args.kwonlyargs, args.kw_defaults, strict=True):
        found.append(kind(arg.arg, kind.KEYWORD_ONLY, default=kind.empty if default is None else None))
    found += [kind(args.kwarg.arg, kind.VAR_KEYWORD)] if args.kwarg else []
    return inspect.Signature(found)


def _is_function(node):
    return isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef))


def _class_with_method(tree: ast.Module, name: str) -> str:
    """Return the name of the class that has a method "total" or "Team.total", or ""."""
    for node in tree.body:
        if isinstance(node, ast.ClassDef):
            methods = [member.name for member in node.body if isinstance(member, dependencies.FUNCTIONS)]
            if name.removeprefix(f"{node.name}.") in methods:
                return node.name
    return ""


def _top_level_names(tree):
    """name -> the statement that defines it at the top of the file."""
    names: dict[str, ast.stmt] = {}
    for node in tree.body:
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
            names[node.name] = node
        elif isinstance(node, ast.Assign):
            names.update({target.id: node for target in node.targets if isinstance(target, ast.Name)})
        elif isinstance(node, (ast.Import, ast.ImportFrom)):
            names.update({(alias.asname or alias.name): node for alias in node.names})
    return names
