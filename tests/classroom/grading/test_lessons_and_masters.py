"""Whatever --lesson and --masters are combined, every assigned lesson counts or the command is refused."""

import itertools
import shutil

import pytest
from bank.handed_in import SETUP, rows, save
from sweeps import each_once

from ringlab import __main__
from ringlab.classroom.grading import batch, worker
from ringlab.classroom.lessons import copies
from ringlab.classroom.lessons.exercise_finder import lessons

(RING,) = copies.ROOT.glob("notebooks/03_*.ipynb")
(COST,) = copies.ROOT.glob("notebooks/06_*.ipynb")
(START,) = copies.ROOT.glob("notebooks/00_*.ipynb")
HOMEWORK = SETUP, "def rounds(p):\n    return None", "assert rounds(4) == 6"
NAMES = {"03": RING.stem, "06": COST.stem, "homework": "homework"}
ASSIGNED = [*itertools.permutations(NAMES, 1), *itertools.permutations(["03", "homework"]), tuple(NAMES)]
PLACES = {"alone": [], "beside one lesson": [RING], "beside the lessons": [RING, COST], "in the course": [RING, COST]}


@pytest.fixture
def grade(tmp_path, monkeypatch, capsys):
    """Runs the command on a folder with `handed_in`. Every answer is wrong, and none is executed."""

    def in_this_process(paths, masters, seed, jobs, memory, assignment, tick, neighbours):
        return {path: list(worker.judge(path, lessons(masters), seed, assignment)) for path in paths}

    def run(handed_in, *words):
        (tmp_path / "in" / "ada").mkdir(parents=True, exist_ok=True)
        for path in handed_in:
            shutil.copy(path, tmp_path / "in" / "ada")
        status = __main__.main(["grade", "in", "--csv", "grades.csv", "--decisions", "decisions.csv", *map(str, words)])
        return status, "".join(capsys.readouterr())

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(batch, "grade", in_this_process)
    monkeypatch.setattr(
        worker, "_best_mark", lambda _, __, one, *rest: (worker._mark(one, 0, "WRONG", "no"), frozenset())
    )
    return run


def counted():
    return {row["lesson"] for row in rows("grades.csv") if row["of"]}


@pytest.mark.slow
@pytest.mark.parametrize(("place", "given"), each_once(PLACES, ["notebook", "folder", "nothing"]))
def test_every_assigned_lesson_counts_or_the_command_is_refused(grade, tmp_path, monkeypatch, place, given):
    master = save(tmp_path / "own" / "homework.ipynb", *HOMEWORK)
    for path in PLACES[place]:
        shutil.copy(path, master.parent)
    course = master.parent
    if place != "in the course":
        (course := tmp_path / "course").mkdir()
        for path in (RING, COST):
            shutil.copy(path, course)
    monkeypatch.setattr(copies, "masters_folder", lambda: course)
    masters = {"notebook": master, "folder": master.parent, "nothing": course}[given]
    available = {lesson.name for lesson in lessons(masters)}
    for words in ASSIGNED:
        options = [f"--lesson={word}" for word in words] + [f"--masters={masters}"] * (given != "nothing")
        status, text = grade([RING, COST, master], *options)
        wanted = {NAMES[word] for word in words}
        if wanted <= available:
            assert (status, counted()) == (0, wanted), (options, text)
        else:
            assert status == 1 and any(word in text for word in words if NAMES[word] not in available), (options, text)
            assert "--masters" in text or masters == course


@pytest.mark.parametrize(
    ("files", "options", "named"),
    [
        ({"a": HOMEWORK, "b": HOMEWORK}, "--masters own/a.ipynb --masters own/b.ipynb", "--masters"),
        ({"homework_03": HOMEWORK}, "--masters own --lesson 03 --lesson homework", "homework_03"),
        ({"a": HOMEWORK, "untested": HOMEWORK[:2]}, "--masters own --lesson a --lesson untested", "untested"),
    ],
)
def test_other_ways_to_lose_a_lesson_are_refused(grade, tmp_path, files, options, named):
    paths = [save(tmp_path / "own" / f"{name}.ipynb", *cells) for name, cells in files.items()]
    status, text = grade(paths, *options.split())
    assert status == 1 and named in text


@pytest.mark.slow
@pytest.mark.parametrize(("options", "idle"), [("--lesson 00", START), ("--lesson 06 --exercise my_ring", COST)])
def test_an_assigned_lesson_that_is_worth_nothing_is_named(grade, options, idle):
    status, text = grade([RING], "--lesson", "03", *options.split())
    assert (status, counted()) == (0, {RING.stem})
    assert idle.stem in text


@pytest.mark.slow
@pytest.mark.parametrize("upload", [START, COST, copies.ROOT / "notebooks" / "tour.ipynb"], ids=lambda path: path.stem)
@pytest.mark.parametrize("options", ["--masters homework.ipynb", "--lesson 03"])
def test_a_wrong_upload_is_named_in_the_verdict_and_the_decisions(grade, tmp_path, upload, options):
    save(tmp_path / "homework.ipynb", *HOMEWORK)
    status, text = grade([shutil.copy(upload, tmp_path / "upload.ipynb")], *options.split())
    (verdict,), (decision,) = rows("grades.csv"), rows("decisions.csv")
    assert (status, verdict["total"]) == (0, "")
    assert all(upload.stem in place for place in (text, verdict["text"], decision["reason"]))
