"""Harmless rewrites of a solution, as students make them. Each leaves a notebook in which the check passes."""

import ast
import random
import re

BUILTIN_NAMES = ["next", "bytes", "open", "filter", "id", "input", "compile", "vars", "helper", "_step"]
SCRATCH = [
    "np.append(undefined_thing, 3)",
    "np.add(run.outputs[0], 1)",
    "import os, sys, numpy as np\nprint(os.getcwd(), file=sys.stderr)",
    "%timeit 1 + 1\n!ls\nnp.sum?",
    "this is not Python",
    "trial = rl.run('ring', ranks=3)\nrl.show(trial)",
    "raise SystemExit",
    "from google.colab import drive\ndrive.mount('/content/drive')",
    "import matplotlib.pyplot as plt\nplt.plot([1, 2])",
    "for i in range(3):\n    print(i / (i - 1))",
    "rl.check('ring')",
]
# Ways to make {name} out of the solution {inner}. `{call}` passes its parameters on.
INDIRECTIONS = [
    ["def {name}({call}):\n    return {inner}({call})"],
    ["{name} = lambda {call}: {inner}({call})"],
    ["{name} = {inner}"],
    ["TABLE = {{}}", "TABLE.update(go={inner})", "def {name}({call}):\n    return TABLE['go']({call})"],
    ["BOX = [[]]\nview = BOX[0]\nview += [{inner}]", "def {name}({call}):\n    return BOX[0][0]({call})"],
    [
        "class Solver:\n    def __init__(s): s._f = {inner}\n    def solve(s, {call}): return s._f({call})",
        "def {name}({call}):\n    return Solver().solve({call})",
    ],
    [
        "import functools, logging, sys",
        (
            "def logged(f):\n    @functools.wraps(f)\n    def g(*a):\n        logging.debug('call')\n"
            "        print(end='', file=sys.stderr)\n        return f(*a)\n    return g"
        ),
        "@logged\ndef {name}({call}):\n    return {inner}({call})",
    ],
    [
        "from dataclasses import dataclass\n@dataclass\nclass Plan:\n    load: object",
        "def prepare():\n    global PLAN\n    PLAN = Plan({inner})\nprepare()",
        "def {name}({call}):\n    return PLAN.load({call})",
    ],
]


def _renamed(source, old, new):
    return re.sub(rf"(?<![\w.'\"]){old}(?![\w'\"=])", new, source)


def rewrite(exercise, solution, seed):
    """The cells that replace the exercise's cell. The last statement of `exercise.program` is its check."""
    rng = random.Random(f"{exercise.name} {seed}")
    name, check = exercise.answers[0], exercise.program.rpartition("\n")[2]
    if rng.random() < 0.4:
        solution, check, name = _renamed(solution, name, "attempt2"), _renamed(check, name, "attempt2"), "attempt2"
    nodes = ast.parse(solution).body
    cells = [ast.unparse(node) for node in nodes]
    if rng.random() < 0.8:
        inner = rng.choice([word for word in BUILTIN_NAMES if not re.search(rf"\b{word}\b", solution)])
        (function,) = (node for node in nodes if getattr(node, "name", "") == name)
        call = ", ".join(argument.arg for argument in function.args.args)
        cells = [_renamed(cell, name, inner) for cell in cells]
        cells += [cell.format(name=name, inner=inner, call=call) for cell in rng.choice(INDIRECTIONS)]
        check += rng.choice(["", f"\n{inner} = 3"])  # the helper's name is reused afterwards
    first, _, rest = check.partition("\n")
    cells.append(rng.choice(["{}", "print({})", "verdict = {}", "assert {}", "%time {}"]).format(first) + f"\n{rest}")
    if rng.random() < 0.3:
        cells = ["\n".join(cells)]
    for text in rng.sample(SCRATCH, rng.randrange(4)):
        cells.insert(rng.randrange(len(cells) + 1), text)
    if rng.random() < 0.4:
        cells.insert(0, exercise.stub)
    made = [{"cell_type": "code", "source": text, "execution_count": 1000 + i} for i, text in enumerate(cells)]
    if rng.random() < 0.3:  # moved around after they were run
        rng.shuffle(made)
    return made
