"""The law of the house: a room imports only rooms before it, no files import each other in a circle."""

import ast
import re
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

import ringlab

ROOT = Path(ringlab.__file__).parent
# library -> the places that may import it; all others must work without it
GUESTS = {
    "plotly": ("views", "classroom.explorer"),
    "ipywidgets": ("views", "classroom.explorer"),
    "anywidget": ("views", "classroom.explorer"),
    "mpi4py": ("timing.bench.peer", "wires.mpi", "ranks.mpi.mpi_job", "ranks.mpi.engine"),
    # only the first of these starts processes
    "multiprocess": ("ranks", "wires.shm.segment", "classroom.lab.doctor", "classroom.exercises.pipes"),
}


def name_of(path):
    """The name of a module by its file, below ringlab: "runs.run", and "" for the face."""
    parts = path.relative_to(ROOT).with_suffix("").parts
    return ".".join(parts[:-1] if parts[-1] == "__init__" else parts)


FILES = {name_of(path): path for path in ROOT.rglob("*.py")}


def imported(source, name, is_package):
    """(line, absolute name) of all that the source of module `name` imports, late imports too."""
    here = ["ringlab", *name.split(".")] if name else ["ringlab"]
    package = here if is_package else here[:-1]
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            yield from ((node.lineno, alias.name) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            base = package[: len(package) - node.level + 1] if node.level else []
            base = ".".join([*base, *([node.module] if node.module else [])])
            for alias in node.names:
                whole = f"{base}.{alias.name}"
                yield node.lineno, whole if whole.removeprefix("ringlab.") in FILES else base


IMPORTS = {
    name: list(imported(path.read_text(encoding="utf-8"), name, path.name == "__init__.py"))
    for name, path in FILES.items()
}


def order_of(text):
    """room -> its floor, from the line "a, b < c < d, e": rooms of one floor do not know each other."""
    (line,) = re.findall(r"^ +(\w+(?:, \w+)*(?: < \w+(?:, \w+)*)+)$", text, re.MULTILINE)
    return {room: floor for floor, rooms in enumerate(line.split(" < ")) for room in rooms.split(", ")}


def upward(name, imports, floors):
    """Sentences about imports of module `name` that the order forbids."""
    room = name.partition(".")[0]
    for line, target in imports:
        top, _, below = target.partition(".")
        other = below.partition(".")[0]
        if top == "ringlab" and other != room and floors.get(other, len(floors)) >= floors[room]:
            yield f"{name}, line {line}: {room} must not import {target}"


FLOORS = order_of(ringlab.__doc__)


def test_the_order_names_every_room():
    assert set(FLOORS) == {path.parent.name for path in ROOT.glob("*/__init__.py")}


def test_a_room_imports_only_rooms_before_it():
    inside = {name: imports for name, imports in IMPORTS.items() if name.partition(".")[0] in FLOORS}
    assert [found for name, imports in inside.items() for found in upward(name, imports, FLOORS)] == []


def test_no_files_import_each_other_in_a_circle():
    graph = {
        name: {target.removeprefix("ringlab.") for _, target in imports if target.startswith("ringlab.")} - {name}
        for name, imports in IMPORTS.items()
    }
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        pytest.fail(" -> ".join(error.args[1]))


@pytest.mark.parametrize("library", GUESTS)
def test_a_library_is_known_in_its_places_only(library):
    users = [name for name, imports in IMPORTS.items() if any(f"{to}.".startswith(f"{library}.") for _, to in imports)]
    places = tuple(f"{place}." for place in GUESTS[library])
    assert users
    assert [name for name in users if not f"{name}.".startswith(places)] == []


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("from ..runs.run import run", ["ranks.x, line 1: ranks must not import ringlab.runs.run"]),
        ("def f():\n    import ringlab.views", ["ranks.x, line 2: ranks must not import ringlab.views"]),
        ("import ringlab", ["ranks.x, line 1: ranks must not import ringlab"]),
        ("from .. import wires, runs", ["ranks.x, line 1: ranks must not import ringlab.runs"]),
        ("from . import pool\nfrom ..wires.record import Record\nimport os", []),
    ],
)
def test_the_law_sees_every_way_to_import(text, found):
    assert list(upward("ranks.x", imported(text, "ranks.x", False), FLOORS)) == found
