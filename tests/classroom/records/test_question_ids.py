"""Guesses survive the rewording of a lesson, and course records from a newer version are left alone."""

import json

import pytest

import ringlab as rl
from ringlab.classroom.lessons import copies
from ringlab.classroom.notebook_api import claims, predictions, progress
from ringlab.classroom.poll import gathering
from ringlab.classroom.records import ledger, vote_codes
from ringlab.classroom.records.question_ids import released
from ringlab.utils import json_files


@pytest.fixture
def record(monkeypatch, tmp_path):
    monkeypatch.setattr(ledger, "in_jupyter", lambda: True)
    monkeypatch.setattr(ledger, "_folder", [tmp_path])
    monkeypatch.setattr(predictions, "_answered", {})
    return tmp_path / ledger.FILE


def test_a_guess_follows_its_id_when_question_and_choices_are_reworded(record):
    rl.predict("Who?", ["left", "right"], id="neighbour").guess = "right"
    reworded = rl.predict("Which neighbour?", ["previous", "next"], id="neighbour")
    assert reworded.guess == "next"
    reworded.guess = "previous"
    assert [entry["said"] for entry in ledger.read(record)["predictions"].values()] == ["previous"]
    ledger.forget(record.parent, predictions=["neighbour"])
    assert ledger.read(record)["predictions"] == {}


def test_every_released_guess_is_exported_and_counted_in_a_class():
    current, everything = progress.lessons(), progress.lessons(retired=True)
    for old in released().values():
        said = old.choices[1] if old.choices else "7"
        kept = {"predictions": {old.text: {"said": said, "right": True}}, "exercises": {}}
        assert [row[2:] for row in progress.Progress(current, kept).entries() if row[3]] == [(old.text, said, True)]
        guess = vote_codes.read_code(old.id + ("B" if old.choices else "=7"), everything)
        assert gathering.seat_from({"seat": "a", **kept}, everything).said == {guess.question: guess.said}


def test_a_reused_id_has_as_many_choices_as_before():
    now = {key: labels for asked in progress.lessons() for key, labels in zip(asked.keys, asked.choices)}
    assert [old for old in released().values() if len(now.get(old.id, old.choices)) != len(old.choices)] == []


def test_a_copy_without_an_index_is_outdated_until_the_new_version_is_fetched(record):
    folder = record.parent
    copy = folder / copies.FIRST
    copy.write_text(json.dumps({"cells": [{"cell_type": "markdown", "source": "# An older text"}]}))
    assert "ringlab new-copy 00" in repr(rl.progress())
    copies.new_copy("00", folder=folder)
    assert copies.outdated(folder=folder) == []
    assert "An older text" in copy.read_text()


@pytest.mark.parametrize("name", [ledger.FILE, claims.FILE, copies.WRITTEN, "seat-a.json"])
def test_a_newer_record_is_neither_read_nor_overwritten(tmp_path, name, capsys):
    path, text = tmp_path / name, '{"version": 2, "seat": "a"}'
    path.write_text(text)
    assert json_files.read_json(path) == {}
    assert not json_files.change_json(path, lambda found: {"a": 1})
    assert not json_files.write_json(path, {"a": 1})
    assert gathering.gather(tmp_path, []).seats == []
    assert path.read_text() == text
    assert capsys.readouterr().err.count("newer ringlab") == 1


def test_an_oversized_record_is_refused_and_kept(record, capsys):
    record.write_bytes(b" " * (json_files.MAX_BYTES + 1))
    assert not ledger.keep("exercises", "star", True)
    assert "too large" in capsys.readouterr().err
    assert record.stat().st_size == json_files.MAX_BYTES + 1
