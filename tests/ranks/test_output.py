"""What ranks print appears in the cell, by rank, with its beginning and its end; and it never costs a result."""

import io
import sys

import pytest

import ringlab as rl
from ringlab import verdicts
from ringlab.ranks.output import show_prints

WIRES = ("pipe", "virtual")  # a process for each rank, and one that plays them all


def printed(capsys, program, ranks=1, wire="pipe"):
    rl.launch(program, ranks=ranks, wire=wire)
    return capsys.readouterr().out.splitlines()


@pytest.mark.parametrize("wire", WIRES)
def test_prints_appear_by_rank_with_their_first_and_last_lines(capsys, wire):
    def talks(comm):
        print("hello", comm.rank)
        comm.barrier()  # so that virtual ranks take turns
        for i in range(1000 * comm.rank):
            print(i)
        print("THE ANSWER IS", 42 + comm.rank)

    lines = printed(capsys, talks, 2, wire)
    assert lines[:5] == [
        "[rank 0] hello 0",
        "[rank 0] THE ANSWER IS 42",
        "[rank 1] hello 1",
        "[rank 1] 0",
        "[rank 1] 1",
    ]
    assert lines[2 + 99 : 2 + 102] == ["[rank 1] 98", "[rank 1] ... and 802 more lines", "[rank 1] 901"]
    assert lines[-2:] == ["[rank 1] 999", "[rank 1] THE ANSWER IS 43"]
    assert len(lines) == 2 + 200 + 1


@pytest.mark.parametrize("wire", WIRES)
def test_the_end_shows_however_much_was_printed_before(capsys, wire):
    def talks(comm):
        for i in range(400):
            print(i, "x" * 1000)
        print("z" * 300_000)
        print("THE ANSWER IS 42", end="")

    lines = printed(capsys, talks, wire=wire)
    assert lines[0] == "[rank 0] 0 " + "x" * 1000
    assert len(lines) == 24 + 1 + 1  # 24 lines are in the first 24 KiB
    assert lines[-2:] == ["[rank 0] ... and 377 more lines", "[rank 0] THE ANSWER IS 42"]


@pytest.mark.slow
def test_a_thousand_virtual_ranks_are_all_counted(capsys):
    def talks(comm):
        for _ in range(30):
            print("x")

    lines = printed(capsys, talks, 1000, "virtual")
    for rank in (0, 500, 999):
        mine = [line.partition("] ")[2] for line in lines if line.startswith(f"[rank {rank}] ")]
        assert sum(1 if line == "x" else int(line.split()[2]) for line in mine) == 30
        assert mine[0] == mine[-1] == "x"


def test_of_one_endless_line_both_ends_are_shown_and_bytes_are_counted(capsys):
    def talks(comm):
        print("a" + "ü" * 99_999 + "z", end="")

    first, more, last = printed(capsys, talks)
    assert (first[:12], last[-2:]) == ("[rank 0] aüü", "üz")
    assert more == "[rank 0] ... and 151 kB more"
    assert set(first[10:]) == {"ü"}  # no half of a character
    assert set(last[9:-1]) == {"ü"}


def test_a_bar_is_shown_in_its_last_state(capsys):
    def bar(comm):
        for i in range(50_001):
            print(f"\r{i / 500:.0f} %", end="")
        print()
        for i in range(50_001):
            print(f"{i / 500:.0f} percent", end="\r")

    assert printed(capsys, bar) == ["[rank 0] 100 %", "[rank 0] 100 percent"]


def test_a_rank_has_a_standard_output_like_any_other(capsys):
    def uses(comm):
        import logging

        sys.stdout.buffer.write(b"bytes\n")
        print("halves \ud800", file=sys.stderr, flush=True)
        logging.StreamHandler(sys.stderr).emit(logging.makeLogRecord({"msg": "logged"}))
        try:
            sys.stdout.fileno()
        except io.UnsupportedOperation:
            return sys.stdout.encoding, sys.stdout.isatty()

    assert list(rl.launch(uses, ranks=1)) == [("utf-8", False)]
    assert capsys.readouterr().out.splitlines() == ["[rank 0] bytes", "[rank 0] halves \\ud800", "[rank 0] logged"]


def test_a_rank_may_close_or_replace_its_output(capsys):
    def closes(comm):
        print("before")
        if comm.rank:
            sys.stdout.close()
        else:
            sys.stdout = None
        return comm.allreduce(comm.rank + 1.0)

    assert list(rl.launch(closes, ranks=2)) == [3, 3]
    assert capsys.readouterr().out.splitlines() == ["[rank 0] before", "[rank 1] before"]


def says(comm):
    print("café")
    return comm.rank


def test_an_output_that_knows_few_characters_gets_the_others_spelt_out(monkeypatch):
    ascii_only = io.TextIOWrapper(io.BytesIO(), encoding="ascii", newline="\n", write_through=True)
    monkeypatch.setattr(sys, "stdout", ascii_only)
    assert list(rl.launch(says, ranks=1)) == [0]
    assert ascii_only.buffer.getvalue() == b"[rank 0] caf\\xe9\n"


@pytest.mark.parametrize("output", ["closed", None, 5])
def test_an_output_that_is_closed_or_none_costs_no_result(monkeypatch, output):
    if output == "closed":
        output = io.StringIO()
        output.close()
    monkeypatch.setattr(sys, "stdout", output)
    assert list(rl.launch(says, ranks=2)) == [0, 1]


class Changing:
    """A record's prints that are read while the rank makes room in them: half of a gap, then all of it."""

    def __init__(self, *reads):
        self._reads = list(reads)

    def copy_prints(self):
        return self._reads.pop(0) if len(self._reads) > 1 else self._reads[0]


def test_prints_are_read_again_when_they_were_just_changing(capsys):
    show_prints([Changing(b"begin\n\x1c12,", b"begin\n\x1c12,345,1\x1dend\n")], virtual=0)
    assert capsys.readouterr().out.splitlines() == ["[rank 0] begin", "[rank 0] ... and 12 more lines", "[rank 0] end"]
    show_prints([Changing(b"begin\n\x1c12,")], virtual=0)  # the rank died in that moment
    assert capsys.readouterr().out == ""


@pytest.mark.slow
def test_a_rank_that_only_prints_is_stalled(capsys):
    def chatters(comm):
        while comm.rank:
            print("still here")
        return comm.recv(1)

    with pytest.raises(verdicts.Stall, match="rank 1 made no progress"):
        rl.launch(chatters, ranks=2, timeout=1)
    assert "[rank 1] still here" in capsys.readouterr().out
