"""Give an answer a student's harmless habits, by transforming its source. Each of `HABITS` maps source to source."""

import ast
from collections.abc import Callable, Collection

# The functions that the transformed answers call. They use nothing that the grader objects to.
HELPERS = '''
def single(x):
    """Convert every float64 in a value to float32."""
    if isinstance(x, float) or (isinstance(x, np.ndarray) and x.dtype == np.float64):
        return np.float32(x) if isinstance(x, float) else x.astype(np.float32)
    if type(x) in (list, tuple):
        items = [single(item) for item in x]
        return x if all(new is old for new, old in zip(items, x)) else type(x)(items)
    return x

def single_result(x):
    return np.float32(x) if isinstance(x, (int, np.integer)) and not isinstance(x, bool) else single(x)

def take(x):
    """Return a copy of a value, and ruin the original."""
    if isinstance(x, np.ndarray):
        kept = x.copy()
        x[...] = 77
    elif type(x) is dict:
        kept = {key: take(x.pop(key)) for key in list(x)}
    elif type(x) is list:
        kept = [take(x.pop(0)) for _ in range(len(x))]
    elif type(x) is tuple:
        kept = tuple(take(item) for item in x)
    else:
        kept = x
        if hasattr(x, "batches"):
            x.batches, x.params = take(x.batches), take(x.params)
    return kept

def show(x):
    print(list(x) if hasattr(x, "gi_running") else x)

def call_twice(function, *args, **options):
    show(function(*args, **options))
    result = function(*args, **options)
    if isinstance(result, np.ndarray):
        assert np.array_equal(result, function(*args, **options), equal_nan=True)
    else:
        show(function(*args, **options))
    return result

def call_with(others, function, *args, **options):
    for other in others(*args, **options):
        show(other)
    result = function(*args, **options)
    assert all(other is not None for other in others(*args, **options))
    return result
'''

# The pure functions that exercises and lessons supply. Given the arguments of one call, each entry makes other calls.
OTHER_CALLS = {
    "gradient": "lambda w, samples: [gradient(0 * w, s) for s in (samples[:1], [], [0, 1, 2, 3])]",
    "job.backward": "lambda comm, params, samples: [job.backward(comm, params, job.batches[0])] * (comm.rank == 0)",
    "compress": "lambda x: [compress(2 * x), compress(np.ones(2))]",
    "f": "lambda x: [f(x + 1), f(x[:1])]",
    "merge": "lambda state, Q, *others: [merge(state, 0 * Q, *others)]",
    "make_buckets": "lambda *args: [make_buckets([1, 2], 2)]",
    "rl.run": "lambda *args, **options: [rl.run('tree', [np.ones(2)] * 2, wire='virtual')]",
}


def _functions(tree: ast.Module, names: Collection[str] = ()) -> list[ast.FunctionDef]:
    return [one for one in tree.body if isinstance(one, ast.FunctionDef) and (not names or one.name in names)]


def _call(name: str, *arguments: ast.expr) -> ast.Call:
    return ast.Call(ast.Name(name, ast.Load()), list(arguments), [])


def _begin_with(function: ast.FunctionDef, template: str) -> None:
    """Insert a statement for each parameter."""
    function.body[:0] = [ast.parse(template.format(one.arg)).body[0] for one in function.args.args]


class _Printing(ast.NodeTransformer):
    def visit_Assign(self, node: ast.Assign) -> list[ast.stmt]:
        names = [one.id for one in node.targets if isinstance(one, ast.Name)]
        return [node, *(ast.parse(f"print('{name}', {name})").body[0] for name in names)]


def prints(tree: ast.Module, answers: Collection[str]) -> None:
    """Print every argument and every variable."""
    for function in _functions(tree):
        _Printing().visit(function)
        _begin_with(function, "print(f'{{{0} = }}')")


def asserts(tree: ast.Module, answers: Collection[str]) -> None:
    """Assert something true of every argument, in Python's way and in NumPy's."""
    for function in _functions(tree):
        _begin_with(function, "assert {0} is not Ellipsis, 'missing'")
        _begin_with(function, "isinstance({0}, np.ndarray) and np.testing.assert_array_equal({0}, {0}.copy())")


def uses_up_arguments(tree: ast.Module, answers: Collection[str]) -> None:
    """Empty the lists and dicts that it is given, and overwrite the arrays."""
    for function in _functions(tree, answers):
        _begin_with(function, "{0} = take({0})")


class _Calling(ast.NodeTransformer):
    def __init__(self, with_others: bool) -> None:
        self._with_others = with_others

    def visit_Call(self, node: ast.Call) -> ast.expr:
        self.generic_visit(node)
        name = ast.unparse(node.func)
        if name not in OTHER_CALLS:
            return node
        if self._with_others:
            others = ast.parse(OTHER_CALLS[name], mode="eval").body
            return ast.Call(ast.Name("call_with"), [others, node.func, *node.args], node.keywords)
        return ast.Call(ast.Name("call_twice"), [node.func, *node.args], node.keywords)


def calls_again(tree: ast.Module, answers: Collection[str]) -> None:
    """Repeat each call of a pure function, in a print before it and in an assertion after it."""
    _Calling(with_others=False).visit(tree)


def calls_with_other_arguments(tree: ast.Module, answers: Collection[str]) -> None:
    """Try each pure function on other arguments too."""
    _Calling(with_others=True).visit(tree)


def float32_inputs(tree: ast.Module, answers: Collection[str]) -> None:
    """Convert the arguments first."""
    for function in _functions(tree, answers):
        _begin_with(function, "{0} = single({0})")


class _Rounding(ast.NodeTransformer):
    def visit_BinOp(self, node: ast.BinOp) -> ast.expr:
        return _call("single", self.generic_visit(node))

    def visit_Call(self, node: ast.Call) -> ast.expr:
        self.generic_visit(node)
        if ast.unparse(node.func).startswith(("comm.", "send")):
            node.args[:1] = [_call("single", first) for first in node.args[:1]]
        return _call("single", node)


def float32_throughout(tree: ast.Module, answers: Collection[str]) -> None:
    """Keep every intermediate value, buffer and message in float32."""
    for function in _functions(tree):
        function.body = [_Rounding().visit(statement) for statement in function.body]
    float32_inputs(tree, answers)


def float32_results(tree: ast.Module, answers: Collection[str]) -> None:
    """Convert the result, even a whole number."""
    for function in _functions(tree, answers):
        inner = [one for one in ast.walk(function) if isinstance(one, ast.FunctionDef) and one is not function]
        others = {node for one in inner for node in ast.walk(one)}
        for node in ast.walk(function):
            if isinstance(node, ast.Return) and node.value and node not in others:
                node.value = _call("single_result", node.value)


Habit = Callable[[ast.Module, Collection[str]], None]
FLOAT32: list[Habit] = [float32_inputs, float32_throughout, float32_results]
HABITS: list[Habit] = [calls_with_other_arguments, calls_again, *FLOAT32, uses_up_arguments, asserts, prints]

# What the statements rule out, by exercise.
FORBIDDEN: dict[str, list[Habit]] = {
    "precision": [uses_up_arguments],
    **dict.fromkeys(["mutants", "tolerance"], FLOAT32),
    **dict.fromkeys(["my_ring", "own_ring", "tour_ring", "my_allreduce", "ring_sum"], FLOAT32),
}


def allowed(exercise: str) -> list[Habit]:
    """Return the habits that an exercise's statement allows."""
    return [habit for habit in HABITS if habit not in FORBIDDEN.get(exercise, ())]


def with_habits(source: str, answers: Collection[str], habits: Collection[Habit]) -> str:
    """Return the source with these habits. `answers` names the functions that the check calls."""
    tree = ast.parse(source)
    for habit in habits:
        habit(tree, answers)
    return HELPERS + ast.unparse(tree) + "\n"
