"""Which part of ringlab each module belongs to. `python tests/house/parts.py` counts the lines of each part."""

from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2] / "ringlab"

# A part imports only from itself and the parts before it. The longest matching prefix decides.
PARTS = {
    "library": "algorithms verdicts utils trace wires ranks runs views.built views.palette views.player "
    "views.saving views.saving_formats views.saving_raster views._heading views._plotly views._renderer "
    "views._repaint views._showing",
    "backends": "backends",
    "programs": "programs interop",
    "course": "classroom compression faults numerics timing training views views.player.agree views.player.live",
    "teaching": "classroom.grading classroom.lab classroom.poll classroom.site",
    "commands": "__main__ _api commands",
}
_PREFIXES = {prefix: part for part, prefixes in PARTS.items() for prefix in prefixes.split()}
LAZY_PACKAGES = ("", "views")  # their `__init__` only lists names, and the library is reached through them


def name_of(path):
    """The name of a module by its file, below ringlab: "runs.run", and "" for the package itself."""
    parts = path.relative_to(ROOT).with_suffix("").parts
    return ".".join(parts[:-1] if parts[-1] == "__init__" else parts)


FILES = {name_of(path): path for path in ROOT.rglob("*.py")}


def part_of(name):
    """The part of a module, by its name below ringlab."""
    if name in LAZY_PACKAGES:
        return "library"
    return _PREFIXES[max((prefix for prefix in _PREFIXES if f"{name}.".startswith(f"{prefix}.")), key=len)]


def lines_in(path):
    return len(Path(path).read_bytes().splitlines())


if __name__ == "__main__":
    lines, files = Counter(), Counter()
    for name, path in FILES.items():
        lines[part_of(name)] += lines_in(path)
        files[part_of(name)] += 1
    for part in PARTS:
        print(f"{part:10}{lines[part]:7,} lines in {files[part]:3} files")
    print(f"{'total':10}{lines.total():7,} lines in {files.total():3} files")
