"""Rules that spare the reader of any notebook a stumble: near answers, no misleading globals, and no teaching plans."""

import ast
import re
import symtable
from pathlib import Path

import nbformat
import pytest
from bank.submissions import SOLVED
from IPython.core.inputtransformer2 import TransformerManager

NOTEBOOKS = sorted((Path(__file__).parents[2] / "notebooks").glob("*.ipynb"))
each_notebook = pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: path.stem.partition("_")[0])

MOST_CELLS_BETWEEN = 3  # a paragraph, the experiment and its figure
CHECK = re.compile(r"\brl\.(?:exercises\.(\w+)\.)?check\((\w+)")
# What students type from habit in any exercise, and in one with a given parameter.
HABITS = {"p", "P", "per_host"}
HABITS_BY_PARAMETER = {"nbytes": {"S"}, "chunks": {"n", "size", "left", "right"}, "comm": {"rank", "size"}}


def far_answers(cells):
    """The predictions whose answer comes too many cells later, or under another heading."""
    asked, far = {}, []
    for index, cell in enumerate(cells):
        for name in re.findall(r"^(\w+) = rl\.predict\(", cell.source, re.M):
            asked[name] = index
        for name in re.findall(r"^(\w+)\.reveal\(", cell.source, re.M):
            between = cells[asked[name] + 1 : index]
            prose = "\n".join(one.source for one in between if one.cell_type == "markdown")
            if len(between) > MOST_CELLS_BETWEEN or re.search(r"^#+ ", prose, re.M):
                far.append(name)
    return far


def assigned_in(solution, function):
    """The variables that a solution's function sets with `=`. A student may forget any of these lines."""
    names = set()
    for definition in ast.parse(solution).body:
        if getattr(definition, "name", None) == function:
            targets = [one for node in ast.walk(definition) if isinstance(node, ast.Assign) for one in node.targets]
            variables = [node for target in targets for node in ast.walk(target) if isinstance(node, ast.Name)]
            names |= {node.id for node in variables if isinstance(node.ctx, ast.Store)}
    return names - {"_"}


def misleading_globals(cells):
    """For each exercise, the globals that would give a stale value where a likely slip should raise NameError."""
    variables, found = set(), {}
    for cell in cells:
        if cell.cell_type != "code":
            continue
        source = TransformerManager().transform_cell(cell.source)
        scope = symtable.symtable(source, "cell", "exec")
        assigned = {one.get_name() for one in scope.get_symbols() if one.is_assigned() and not one.is_namespace()}
        variables |= assigned & set(compile(source, "cell", "exec").co_names)  # not a comprehension's own
        check = CHECK.search(cell.source)
        if not check:
            continue
        solution = SOLVED.get(check[1] or check[2], "")
        for stub in scope.get_children():
            if stub.get_name() not in re.findall(r"^def (\w+)", cell.source, re.M):
                continue
            likely = HABITS | assigned_in(solution, stub.get_name())
            for parameter in stub.get_parameters():
                likely |= HABITS_BY_PARAMETER.get(parameter, set())
            if hiding := (likely & variables) - set(stub.get_locals()):
                found[stub.get_name()] = sorted(hiding)
    return found


@each_notebook
def test_an_answer_is_near_its_question(path):
    assert far_answers(nbformat.read(path, 4).cells) == []


@each_notebook
def test_no_global_hides_a_likely_mistake_in_an_exercise(path):
    assert misleading_globals(nbformat.read(path, 4).cells) == {}


@each_notebook
def test_plans_are_left_to_the_teaching_guide(path):
    text = "\n".join(cell.source for cell in nbformat.read(path, 4).cells)
    assert re.findall(r"one-week|\d+-minute (?:class|lab)", text) == []


def test_the_rules_find_what_they_are_meant_to():
    sources = [
        "guess = rl.predict('Which?', [1, 2])",
        "for p in (2, 4): buckets = []",
        "sizes = [P for P in (2, 4)]",
        "def plan_buckets(sizes, cap, first): pass\nrl.exercises.plan.check(plan_buckets)",
        "def cost(p, nbytes, alpha, beta): pass\nrl.exercises.cost.check(cost)",
        "guess.reveal(1)",
    ]
    cells = [nbformat.v4.new_code_cell(source) for source in sources]
    assert far_answers(cells) == ["guess"]
    assert misleading_globals(cells) == {"plan_buckets": ["buckets", "p"]}
