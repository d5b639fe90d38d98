"""The run that opens docs/grading.md, and decisions when a homework shares an exercise's name with its lesson."""

import json
import re
import zipfile
from pathlib import Path

import pytest
from bank.handed_in import code, rows, save

from ringlab import __main__
from ringlab.classroom.lessons.copies import ROOT

pytestmark = pytest.mark.slow
LESSON = ROOT / "notebooks" / "03_the_ring_step_by_step.ipynb"
STUB = "def my_ring(chunks, rank, send, recv):\n    return chunks"
RING = """def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank + 1 - k) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks"""
LOGGING = RING.replace("    p = ", "    open(f'rank{rank}.log', 'w').close()\n    p = ")
ROUNDS = "2 * (p - 1)"
GRADEBOOK = """\
Student,ID,SIS Login ID,Section,Quiz (6),Rings (7)
    Points Possible,,,,5.00,10.00
"Park, Ada",101,ada,A,4,
"Ruiz, Bob",102,bob,A,5,
"Sato, Kim",103,kim,A,3,
"""


def copy_of_lesson(path, ring=STUB, rounds=None):
    """Lesson 03 with this ring. With `rounds`, it is the homework of docs/adapting.md."""
    cells = [cell for cell in json.loads(LESSON.read_bytes())["cells"] if cell["cell_type"] == "code"]
    cells = [code("".join(one["source"]).replace(STUB, ring), tags=one["metadata"].get("tags", ())) for one in cells]
    if rounds:
        cells = [cell for cell in cells if not cell["source"].startswith("def contributors")]
        cells += [f"def rounds(p):\n    return {rounds}", "assert rounds(4) == 6"]
    return save(Path(path), *cells)


@pytest.fixture
def grade(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RINGLAB_PROGRESS", "off")

    def run(command):
        assert __main__.main(command.split()[1:]) == 0
        return capsys.readouterr().out

    return run


def test_the_worked_run_prints_what_the_page_shows(grade):
    page = (ROOT / "docs" / "grading.md").read_text(encoding="utf-8")
    first, decided, second = re.findall(r"```(?:console|text)\n(.*?)```", page, re.S)[:3]
    command, _, first = first.removeprefix("$ ").replace("\\\n", "").partition("\n")
    copy_of_lesson("homework.ipynb", rounds="None")
    Path("gradebook.csv").write_text(GRADEBOOK, encoding="utf-8")
    with zipfile.ZipFile("submissions.zip", "w") as archive:
        for name, ring in {"parkada_101_1": RING, "ruizbob_LATE_102_2": RING, "satokim_103_3": LOGGING}.items():
            archive.write(copy_of_lesson("answer.ipynb", ring, ROUNDS), f"{name}_homework.ipynb")
    assert grade(command) == first
    assert [row["Rings (7)"] for row in rows("gradebook.csv")[1:]] == ["10", "9", ""]
    (added,) = rows("decisions.csv")
    Path("decisions.csv").write_text(decided, encoding="utf-8")
    assert rows("decisions.csv")[0] == added | {"points": "0.5"}
    assert grade(command).startswith(f"{second}\n")
    assert [row["Rings (7)"] for row in rows("gradebook.csv")[1:]] == ["10", "10", "7.5"]


def test_the_graders_row_for_a_shared_name_changes_one_mark(grade):
    copy_of_lesson(f"masters/{LESSON.name}")
    copy_of_lesson("masters/homework.ipynb", rounds="None")
    copy_of_lesson(f"in/ada/{LESSON.name}", RING)
    copy_of_lesson("in/ada/homework.ipynb", LOGGING, ROUNDS)
    command = "ringlab grade in --masters masters --lesson 03 --lesson homework --decisions d.csv --csv g.csv"
    assert "Not used" not in grade(command)
    table = Path("d.csv").read_text(encoding="utf-8")
    Path("d.csv").write_text(table.replace("homework/my_ring,,", "homework/my_ring,0,"), encoding="utf-8")
    assert "ada  2 of 3" in grade(command)
