"""A learner who joins a class while its drive is away is seen once the drive is back."""

import json
import os
import shutil
import time

import pytest

import ringlab as rl
from ringlab.classroom.records import ledger, shared_votes


@pytest.fixture
def look_again(tmp_path, monkeypatch):
    """Ann joins the folder "class" and votes. The function is one round of the thread that watches that folder."""
    own, place = tmp_path / "ann", tmp_path / "class"
    for folder in (own, place):
        folder.mkdir()
    watches = []
    monkeypatch.setattr(ledger, "in_jupyter", lambda: True)
    monkeypatch.setattr(ledger, "_folder", [own])
    monkeypatch.setattr(shared_votes, "_catch_up", lambda *_: None)
    monkeypatch.setattr(shared_votes, "_watch", lambda *arguments: watches.append(arguments))
    rl.join_class(place, seat="7B")
    ledger.keep("predictions", "Who?", {"said": "1", "right": None})
    assert shared_votes.settled(30) and (place / "seat-7B.json").exists()

    def look():
        shared_votes._send_if_behind(*watches[0], has_failed=False)
        assert shared_votes.settled(30)

    return look


def test_a_seat_taken_in_an_empty_mount_point_moves_to_the_drive(tmp_path, look_again):
    place, drive = tmp_path / "class", tmp_path / "drive"
    drive.mkdir()
    shutil.rmtree(place)
    drive.rename(place)
    look_again()
    seat = place / "seat-7B.json"
    assert json.loads(seat.read_text("utf-8"))["predictions"]["Who?"]["said"] == "1"
    seat.unlink()  # by the teacher
    look_again()
    assert not seat.exists()


def test_last_weeks_votes_stay_out_of_a_new_folder_of_the_same_name(tmp_path, look_again):
    place = tmp_path / "class"
    last_week = time.time() - 7 * 86400
    os.utime(tmp_path / "ann" / shared_votes.MEMBERSHIP, (last_week, last_week))
    place.rename(tmp_path / "last week")
    place.mkdir()
    look_again()
    assert list(place.iterdir()) == []
