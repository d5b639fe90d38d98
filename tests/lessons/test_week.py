"""The one-week plan in docs/teaching.md fits its times, and a student can follow it through the lessons."""

import builtins
import re
import runpy
import symtable
from pathlib import Path

import nbformat
import pytest
from IPython.core.inputtransformer2 import TransformerManager

ROOT = Path(__file__).resolve().parents[2]
PLAN = (ROOT / "docs" / "teaching.md").read_text(encoding="utf-8").split("\n## One week")[1].split("\n## ")[0]
DAYS = [[field.strip() for field in row.split("|")] for row in re.findall(r"^\|(.*)\|$", PLAN, re.M)[2:]]
# A sitting is a lesson, or its part "until" or "from" a heading, with its minutes.
SITTINGS = [
    (*re.fullmatch(r"(\w+)(?: (until|from) \*(.*)\*)?", part).groups(), int(minutes))
    for _, _, lessons, times, _ in DAYS
    if lessons
    for part, minutes in zip(lessons.split(", "), times.split("+"), strict=True)
]
ORDER = list(dict.fromkeys(lesson for lesson, *_ in SITTINGS))
TIMES = runpy.run_path(str(ROOT / "tools" / "lesson_times.py"))


def cells_of(lesson):
    [path] = ROOT.glob(f"notebooks/{lesson}_*.ipynb")
    return nbformat.read(path, 4).cells


def planned(lesson, side, heading):
    """The code cells of a sitting. One that resumes a lesson has a new kernel, and starts with the imports."""
    headings, code = [""], []
    for cell in cells_of(lesson):
        if cell.cell_type == "markdown":
            headings += re.findall(r"^## (.*)", cell.source, re.M)
        elif "optional" not in cell.metadata.get("tags", ()) and not headings[-1].startswith("Optional"):
            if not code or not side or (heading in headings) == (side == "from"):
                code.append(cell)
    assert not side or heading in headings
    return code


def globals_read(scope):
    read = {name.get_name() for name in scope.get_symbols() if name.is_referenced() and name.is_global()}
    return read.union(*map(globals_read, scope.get_children()))


def test_each_class_has_5_minutes_to_spare():
    classes = [(int(length), times) for when, _, _, times, _ in DAYS for length in re.findall(r"(\d+) minutes", when)]
    assert len(classes) == 3
    assert all(sum(map(int, times.split("+"))) + 5 <= length for length, times in classes)


@pytest.mark.parametrize("path", TIMES["LESSONS"], ids=lambda path: path.stem.partition("_")[0])
def test_a_lesson_states_the_time_that_the_method_gives(path):
    stated = int(re.search(r"Estimated time\D*(\d+)", nbformat.read(path, 4).cells[0].source)[1])
    assert stated == pytest.approx(sum(TIMES["minutes_by_section"](path).values()), abs=5)


@pytest.mark.parametrize(("lesson", "side", "heading", "minutes"), [sitting for sitting in SITTINGS if sitting[1]])
def test_the_plan_gives_a_part_of_a_lesson_the_time_of_its_sections(lesson, side, heading, minutes):
    [path] = ROOT.glob(f"notebooks/{lesson}_*.ipynb")
    sections = TIMES["minutes_by_section"](path)
    split, times = list(sections).index(heading), list(sections.values())
    assert minutes == pytest.approx(sum(times[:split] if side == "until" else times[split:]), abs=5)


@pytest.mark.parametrize("lesson", ORDER)
def test_the_plan_gives_a_lesson_its_estimated_time(lesson):
    estimate = re.search(r"Estimated time\D*(\d+)", cells_of(lesson)[0].source)[1]
    assert sum(minutes for name, _, _, minutes in SITTINGS if name == lesson) == int(estimate)


@pytest.mark.parametrize(("lesson", "side", "heading"), [sitting[:3] for sitting in SITTINGS])
def test_no_planned_cell_needs_a_skipped_one(lesson, side, heading):
    defined, read = {*dir(builtins), "display", "get_ipython"}, set()
    for cell in planned(lesson, side, heading):
        scope = symtable.symtable(TransformerManager().transform_cell(cell.source), lesson, "exec")
        defined |= {name.get_name() for name in scope.get_symbols() if name.is_assigned() or name.is_imported()}
        read |= globals_read(scope)
    assert read - defined == set()
