"""Estimate how long each lesson takes: python tools/lesson_times.py

The rates are assumptions, and docs/teaching.md states them. Optional sections and exercises are left out.
"""

import re
from collections import Counter
from pathlib import Path

import nbformat
from nbformat import NotebookNode

NOTEBOOKS = Path(__file__).resolve().parents[1] / "notebooks"
LESSONS = sorted(path for path in NOTEBOOKS.glob("*.ipynb") if path.stem not in ("explorer", "recipes"))
MINUTES = {
    "word": 1 / 130,
    "line of code": 1 / 10,
    "equation": 1.5,
    "figure": 2,
    "prediction": 1,
    "problem": 4,
    "warm-up": 5,
    "exercise": 10,
    "stage": 20,
}
DISPLAYED = re.compile(r"\$\$.*?\$\$", re.DOTALL)
INLINE = re.compile(r"\$[^$]*\$")
CHECK = re.compile(r"^(rl\.check|rl\.exercises\.\w+\.check)\(", re.MULTILINE)


def count_text(text: str) -> Counter[str]:
    prose = INLINE.sub("x", DISPLAYED.sub("", text))
    return Counter(
        word=len(prose.split()), equation=len(DISPLAYED.findall(text)), problem=text.count("<summary>Solution")
    )


def is_figure(output: NotebookNode) -> bool:
    data = output.get("data", {})
    if any("plotly" in kind or kind.startswith("image/") for kind in data):
        return True
    return re.search(r"<svg|<img", data.get("text/html", "")) is not None


def count_code(cell: NotebookNode, exercise: str) -> Counter[str]:
    """Count what a code cell asks of the reader. A check counts as one `exercise`, whatever its report shows."""
    tags = cell.metadata.get("tags", ())
    if "optional" in tags or "answer" in tags:
        return Counter()
    if "question" in tags:
        return Counter(prediction=1)
    if CHECK.search(cell.source):
        return Counter([exercise])
    counts = Counter(figure=sum(map(is_figure, cell.outputs)))
    if not cell.metadata.get("jupyter", {}).get("source_hidden"):
        counts["line of code"] = sum(bool(line.strip()) for line in cell.source.splitlines())
    return counts


def minutes_by_section(path: Path) -> dict[str, float]:
    """Return the minutes of each section that is not optional, by its heading. The introduction's heading is ""."""
    exercise = {"00": "warm-up", "19": "stage"}.get(path.name.partition("_")[0], "exercise")
    heading = ""
    sections: dict[str, Counter[str]] = {heading: Counter()}
    for cell in nbformat.read(path, 4).cells:
        if cell.cell_type == "code":
            sections[heading] += count_code(cell, exercise)
            continue
        for passage in re.split(r"^(?=## )", cell.source, flags=re.MULTILINE):
            if passage.startswith("## "):
                heading = passage.partition("\n")[0].removeprefix("## ")
            sections.setdefault(heading, Counter()).update(count_text(passage))
    return {
        heading: sum(MINUTES[kind] * number for kind, number in counts.items())
        for heading, counts in sections.items()
        if "optional" not in heading.lower() and heading != "References"
    }


if __name__ == "__main__":
    for lesson in LESSONS:
        print(f"{lesson.stem:36}{sum(minutes_by_section(lesson).values()):4.0f} minutes")
