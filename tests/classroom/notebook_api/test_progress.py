"""`rl.progress()`: the lessons are the register, the ledger says what became of it."""

import errno
import inspect
import json
import re
import subprocess
import sys
import threading

import pytest
from IPython.lib.pretty import pretty

import ringlab as rl
from ringlab.classroom.checker import progress_credit
from ringlab.classroom.lessons.copies import ROOT
from ringlab.classroom.lessons.exercise_finder import lessons as graded_lessons
from ringlab.classroom.notebook_api import progress
from ringlab.classroom.records import ledger
from ringlab.classroom.records.question_ids import StoredGuess
from ringlab.utils import json_files
from ringlab.verdicts import BadInput


@pytest.fixture
def kept_here(monkeypatch, tmp_path):
    """A kernel that started in tmp_path."""
    monkeypatch.setattr(ledger, "in_jupyter", lambda: True)
    monkeypatch.setattr(ledger, "_folder", [tmp_path])
    return tmp_path / ledger.FILE


def lesson(folder, name, *cells):
    cells = [{"cell_type": "markdown", "source": ["# A lesson\n", "text"]}] + [
        {"cell_type": "code", "source": text.splitlines(keepends=True)} for text in cells
    ]
    (folder / name).write_text(json.dumps({"cells": cells}), encoding="utf-8")


def test_the_cells_are_read_and_not_run(tmp_path):
    lesson(
        tmp_path,
        "03_mine.ipynb",
        "cures = rl.exercises.deadlock",
        'g = rl.predict("How  many "\n               "bytes?", [1, 2])\n1/0',
        "rl.predict('no Python', [1, 2]",
        "rl.check(my_ring); rl.check('star'); rl.check(rl.ring_allreduce)",
        "rl.exercises.star.check(star_bytes)\ncures.check(mine)",
    )
    lesson(tmp_path, "explorer.ipynb", "rl.check(another)")
    assert progress.register(tmp_path) == [
        (
            "03_mine",
            "A lesson",
            ("How many bytes?",),
            ("my_ring", "star", "deadlock"),
            (("1", "2"),),
            ("How many bytes?",),
            (),
            ("my_ring", "star", "deadlock"),
            (),
        ),
    ]


@pytest.mark.slow
def test_progress_lists_the_exercises_that_are_graded():
    asked = progress.register(ROOT / "notebooks")
    names = [name for one in asked for name in one.exercises]
    assert len(names) == len(set(names)) >= 16
    graded = [lesson for lesson in graded_lessons(ROOT / "notebooks") if lesson.name != "tour"]
    assert sorted(names) == sorted(e.name for lesson in graded for e in lesson.exercises)
    questions = [question for one in asked for question in one.questions]
    assert len(questions) == len(set(questions)) > 40


@pytest.mark.slow
def test_what_is_solved_is_written_down_and_what_is_borrowed_is_not(kept_here):
    def door(p, k):
        return 2 * (p + k - 2) / k

    def my_ring(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    assert rl.exercises.star.check(door)
    assert not rl.exercises.star.check(lambda p, k: 0)  # solved stays solved
    assert rl.check(my_ring, ranks=2)
    assert ledger.read(kept_here) == {"predictions": {}, "exercises": {"star": True}}


def test_the_table_says_what_is_open():
    asked = progress.Asked("03_mine", "03 · Mine", ("How many?", "Who?"), ("my_ring", "star"))
    none = progress.Asked("04_other", "", (), ())
    kept = {"predictions": {"Who?": {"said": "0", "right": True}, "How many?": 3}, "exercises": {"star": True}}
    shown = progress.Progress([asked, none], kept)
    assert repr(shown).splitlines() == [
        "Core path: 0 of 1 lessons done",
        "lesson     predicted        solved  to do",
        "03 · Mine  1 of 2, 1 right  1 of 2  my_ring",
        "",
        "Electives: 0 of 1 lessons done",
        "lesson     predicted        solved  to do",
        "04_other   -                -",
    ]
    assert "<td" in shown._repr_html_() and "my_ring" in shown._repr_html_()


def test_a_lesson_is_done_without_its_optional_exercises():
    def line(*solved):
        kept = {"predictions": {}, "exercises": dict.fromkeys(solved, True)}
        return next(one[2:] for one in progress.Progress(progress.lessons(), kept).lines() if one[0][:3] == "06 ")

    assert line("fit") == ("0 of 2, +1 optional", "cost, torus_cost")  # named as in the lesson's cells
    assert line("cost", "torus") == ("2 of 2", "✓ done")


def test_the_end_of_a_lesson_shows_progress_but_saves_the_same_text_for_everybody(kept_here, monkeypatch):
    monkeypatch.setattr(progress, "in_jupyter", lambda: True)
    before = rl.progress(electives=False)
    ledger.keep("exercises", "my_ring", True)
    ledger.keep("exercises", "star", True)
    for key in progress.lessons()[0].ids:  # lesson 00 has no graded exercise
        ledger.keep("predictions", key, {"said": "1", "right": False, "id": key})
    after = rl.progress(electives=False)
    assert pretty(before) == pretty(after)
    for text in (repr(after), after._repr_html_()):
        assert "Core path: 2 of 7 lessons done" in text and "Electives: 1 of" in text and "02 ·" not in text
    assert "02 ·" in pretty(rl.progress())


def test_it_can_be_taken_along_as_a_table_or_as_json(tmp_path):
    asked = progress.Asked("03_mine", "", ("How many, all told?", "Who?"), ("my_ring", "star"))
    kept = {"predictions": {"How many, all told?": {"said": "7", "right": False}}, "exercises": {"star": True}}
    shown = progress.Progress([asked], kept)
    shown.save(tmp_path / "mine.csv")
    assert (tmp_path / "mine.csv").read_text(encoding="utf-8").splitlines() == [
        "lesson,kind,what,said,right",
        '03,prediction,"How many, all told?",7,False',
        "03,prediction,Who?,,",
        "03,exercise,my_ring,,",
        "03,exercise,star,,True",
    ]
    shown.save(str(tmp_path / "mine.json"))
    (first, *_) = json.loads((tmp_path / "mine.json").read_text(encoding="utf-8"))
    assert first.pop("version") == 1
    assert first == {"lesson": "03", "kind": "prediction", "what": "How many, all told?", "said": "7", "right": False}


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("nowhere/mine.csv", "cannot be written: No such file"),
        ("mine.xlsx", "is not a .csv or .json file"),
        ("", "is not a .csv or .json file"),
        (None, "is not a file path"),
    ],
)
def test_where_it_cannot_be_saved_is_told(tmp_path, monkeypatch, name, said):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(BadInput, match=said):
        progress.Progress([], {"predictions": {}, "exercises": {}}).save(name)
    assert list(tmp_path.iterdir()) == []


def others_in(folder):
    """{name: text} of what lies beside the ledger."""
    return {path.name: path.read_text() for path in folder.iterdir() if path.name not in (ledger.FILE, json_files.LOCK)}


@pytest.mark.parametrize("content", ["", "[1]", '{"predictions": 3, "exercises": null}', "\x00", "[" * 100_000])
def test_a_damaged_ledger_counts_as_empty_and_is_mended_and_the_old_one_is_kept(kept_here, content, capsys):
    kept_here.write_text(content, encoding="utf-8")
    assert ledger.read(ledger.file()) == {"predictions": {}, "exercises": {}}
    assert ledger.keep("exercises", "star", True)
    assert ledger.read(kept_here) == {"predictions": {}, "exercises": {"star": True}}
    said = capsys.readouterr().err
    if content and content[0] != "{":
        assert others_in(kept_here.parent) == {".ringlab-progress-damaged-1.json": content}
        assert said == (
            f"Note: {kept_here} was damaged, so a new one begins. "
            "The old one is kept as .ringlab-progress-damaged-1.json.\n"
        )
    else:
        assert (others_in(kept_here.parent), said) == ({}, "")


def test_a_second_damaged_ledger_does_not_replace_the_first(kept_here):
    for content in ("one", "two"):
        kept_here.write_text(content)
        assert ledger.keep("exercises", "star", True)
    assert others_in(kept_here.parent) == {
        ".ringlab-progress-damaged-1.json": "one",
        ".ringlab-progress-damaged-2.json": "two",
    }


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_a_ledger_that_an_editor_saved_in_other_signs_is_read(kept_here, encoding):
    kept_here.write_text('{"predictions": {"Größe?": {"said": "7"}}, "exercises": {"star": true}}', encoding=encoding)
    assert ledger.keep("exercises", "bytes", True)
    assert ledger.read(kept_here) == {
        "predictions": {"Größe?": {"said": "7"}},
        "exercises": {"star": True, "bytes": True},
    }


@pytest.fixture
def failing(monkeypatch, kept_here):
    """A list of errors with which the next readings of the ledger fail."""
    errors, real = [], json_files.stored_files.read_bytes

    def unsteady(path, *args, **kwargs):
        if errors and path == kept_here:
            raise errors.pop()
        return real(path, *args, **kwargs)

    monkeypatch.setattr(json_files.stored_files, "read_bytes", unsteady)
    monkeypatch.setattr(json_files, "PAUSE", 0, raising=False)
    return errors


def test_a_reading_that_fails_once_loses_nothing(kept_here, failing):
    assert ledger.keep("exercises", "star", True)
    failing.append(OSError(errno.ESTALE, "Stale file handle"))
    assert ledger.keep("exercises", "bytes", True)
    assert failing == []
    assert ledger.read(kept_here)["exercises"] == {"star": True, "bytes": True}


def test_a_ledger_that_cannot_be_read_is_left_as_it_is_and_that_is_said_once(kept_here, failing, capsys):
    assert ledger.keep("exercises", "star", True)
    failing += [PermissionError(errno.EACCES, "Permission denied")] * 3 * json_files.TRIES
    assert ledger.read(kept_here) == {"predictions": {}, "exercises": {}}
    assert ledger.keep("exercises", "bytes", True) is False
    ledger.forget(kept_here.parent, exercises=["star"])
    assert failing == []
    assert json_files.read_json(kept_here)["exercises"] == {"star": True}
    assert capsys.readouterr().err == (
        f"Note: {kept_here} cannot be used now (Permission denied). What is in it stays, and nothing new is saved. "
        "Close other programs and notebooks that use it, then run this cell again.\n"
    )
    assert ledger.keep("exercises", "cost", True)
    assert json_files.read_json(kept_here)["exercises"] == {"bytes": True, "cost": True}


def test_two_notebooks_at_once_lose_nothing(kept_here, monkeypatch):
    """One reads, the other one wants to write, the first one writes."""
    write, others = json_files.write_json, []

    def write_slowly(path, value):
        if not others:
            others.append(threading.Thread(target=ledger.keep, args=("exercises", "star", True)))
            others[0].start()
            others[0].join(0.1)  # it waits for us; without the lock it is done by then
        return write(path, value)

    monkeypatch.setattr(json_files, "write_json", write_slowly)
    assert ledger.keep("exercises", "bytes", True)
    others[0].join()
    assert ledger.read(kept_here)["exercises"] == {"star": True, "bytes": True}
    assert others_in(kept_here.parent) == {}


HOLDER = """
import sys
from ringlab.utils.json_files import alone
with alone(sys.argv[1]):
    print("mine", flush=True)
    sys.stdin.read()
"""


def test_a_notebook_that_was_killed_while_it_wrote_lets_in_the_others_one_by_one(kept_here, monkeypatch, capsys):
    monkeypatch.setattr(json_files, "PATIENCE", 0, raising=False)
    command = [sys.executable, "-c", HOLDER, str(kept_here.parent)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        assert holder.stdout.readline() == "mine\n"
        assert ledger.keep("exercises", "star", True) is False
        assert "(another notebook does not let go of it)" in capsys.readouterr().err
        holder.kill()
    with json_files.alone(kept_here.parent), pytest.raises(TimeoutError), json_files.alone(kept_here.parent):
        pass
    assert ledger.keep("exercises", "star", True)
    assert ledger.read(kept_here)["exercises"] == {"star": True}


def test_where_nothing_can_be_locked_nobody_waits(kept_here, monkeypatch):
    def refuse(*args):
        raise OSError(errno.ENOLCK, "No locks available")

    system = json_files.msvcrt if sys.platform == "win32" else json_files.fcntl
    monkeypatch.setattr(system, "locking" if sys.platform == "win32" else "flock", refuse)
    assert ledger.keep("exercises", "star", True)
    assert ledger.read(kept_here)["exercises"] == {"star": True}


def test_a_folder_that_cannot_be_written_to_is_no_error(kept_here, monkeypatch, capsys):
    def refuse(*args, **kwargs):
        raise PermissionError(13, "Permission denied")

    monkeypatch.setattr(json_files, "atomic_write", refuse)
    for name, solved in [("star", True), ("star", False), ("cost", True)]:
        assert ledger.keep("exercises", name, solved) is False
    ledger.forget(kept_here.parent, exercises=["cost"])
    assert [name for *_, solved in rl.progress().rows for name in solved] == ["star"]
    assert capsys.readouterr().err.count(f"cannot be saved in {kept_here.parent},") == 1


def test_a_missing_folder_is_made_once_its_parent_exists(kept_here, monkeypatch, capsys):
    folder = kept_here.parent / "drive" / "course"
    monkeypatch.setenv("RINGLAB_PROGRESS_DIR", str(folder))
    assert not ledger.keep("exercises", "star", True)
    assert str(folder) in capsys.readouterr().err
    folder.parent.mkdir()
    assert ledger.keep("exercises", "cost", True)
    assert json_files.read_json(folder / ledger.FILE)["exercises"] == {"star": True, "cost": True}


def ring_called(name, extra_rounds=0):
    def ring(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(2 * p - 2 + extra_rounds):
            send(chunks[(rank - k) % p], (rank + 1) % p)
            c, got = (rank - k - 1) % p, recv((rank - 1) % p)
            chunks[c] = chunks[c] + got if k < p - 1 else got
        return chunks

    ring.__name__ = name
    return ring


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ring", "options", "counts"),
    [
        (ring_called("my_ring"), {}, True),  # as the first release's lesson calls it
        (ring_called("my_ring", extra_rounds=1), {}, False),
        (ring_called("my_ring"), {"ranks": 2, "at_most": "ring"}, False),
        (ring_called("my_ring"), {"what": "reduce_scatter"}, False),
        (ring_called("my_ring"), {"op": "max"}, False),
        (ring_called("my_ring"), {"wire": "virtual"}, False),
        (ring_called("my_ring"), {"timeout": 60}, False),
        (ring_called("my_allreduce"), {"ranks": 8, "at_most": "ring"}, False),
        (ring_called("torus"), {"ranks": 2}, False),
        (ring_called("in_a_teachers_own_lesson"), {"ranks": 2}, True),
    ],
)
def test_a_weaker_check_solves_nothing(kept_here, ring, options, counts):
    assert rl.check(ring, **options)
    assert ledger.read(kept_here)["exercises"] == ({ring.__name__: True} if counts else {})


@pytest.mark.slow
def test_a_compressor_counts_only_with_the_lessons_limit(kept_here):
    def compress(x):
        return (x * 20).round().clip(-127, 127).astype("int8")

    for limit, solved in [(0.5, {}), (0.25, {"compress": True})]:
        assert rl.check((compress, lambda x: x / 20), at_most={"bytes": limit})
        assert ledger.read(kept_here)["exercises"] == solved


@pytest.mark.slow
def test_a_learners_own_questions_solve_nothing(kept_here):
    assert rl.exercises.bf16_wire.check(lambda: None, lambda: None, (None, False))
    assert ledger.read(kept_here)["exercises"] == {}


def test_progress_demands_what_the_lessons_checks_do():
    found = {}
    for path in (ROOT / "notebooks").glob("*.ipynb"):
        for cell in json.loads(path.read_bytes())["cells"]:
            if cell["cell_type"] == "code" and "demo" not in cell["metadata"].get("tags", ()):
                for name, rest in re.findall(r"(?m)^rl\.check\(\(?(\w+)(?:, \w+\))?,?(.*)\)$", "".join(cell["source"])):
                    found[name] = eval(f"dict({rest})")
    assert found.pop(progress_credit.COMPRESSOR) == {"at_most": {"bytes": progress_credit.COMPRESSED_SHARE}}
    defaults = inspect.signature(rl.check).parameters
    assert defaults["timeout"].default == progress_credit.TIMEOUT
    for name, options in found.items():
        ranks = (options.pop("ranks"),) if "ranks" in options else defaults["ranks"].default
        assert progress_credit.ALLREDUCES[name] == (ranks, *options.values())


def test_nothing_is_kept_in_the_masters_nor_outside_a_notebook(kept_here, monkeypatch):
    monkeypatch.setattr(ledger, "_folder", [ROOT / "notebooks"])
    assert ledger.file() is None
    assert ledger.keep("exercises", "star", True) is False
    monkeypatch.undo()
    assert ledger.file() is None


@pytest.mark.parametrize("ids", [("22-1", "22-2"), ("22-1", "Which?"), ("Which?", "22-1")])
def test_questions_with_the_same_words_keep_their_own_guesses(tmp_path, monkeypatch, ids):
    monkeypatch.setattr(ledger, "file", lambda: tmp_path / ledger.FILE)
    for said in (["ring", "tree"], ["star", "ring"]):  # the second guesses replace the first
        for key, label in zip(ids, said, strict=True):
            ledger.keep_guess(key, StoredGuess("Which?", label, None, 0), has_reader=True)
        assert [(ledger.read_guess(key).text, ledger.read_guess(key).said) for key in ids] == [
            ("Which?", x) for x in said
        ]
        assert len(ledger.read(tmp_path / ledger.FILE)["predictions"]) == 2
    ledger.forget(tmp_path, predictions=[ids[0]])
    assert [ledger.read_guess(key) is None for key in ids] == [True, False]
