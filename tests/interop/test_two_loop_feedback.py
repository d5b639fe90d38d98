"""The feedback on a ring with a loop for each phase names the right line, rank and round."""

import itertools
import re
import runpy
import textwrap

import pytest
from test_following_hints import HEADS

import ringlab as rl

RING = """{head}
    right, left = (rank + 1) % p, (rank - 1) % p
    for k in range(p - 1):
        s = (rank - k) % p
        r = (rank - k - 1) % p
{exchange}
        parts[r] += got
    for j in range(p - 1):
        s = (rank + 1 - j) % p
        r = (rank - j) % p
{exchange}
        parts[r][:] = got
    return parts
"""
EVEN_FIRST = "if rank % 2 == 0:\n    {0}\n    {1}\nelse:\n    {1}\n    {0}"
PLAIN = ("send(parts[s], right)", "got = recv(left)")
MPI = ("comm.Send(parts[s], right)", "comm.Recv(got, left)")
EXCHANGES = {
    "plain": "\n".join(PLAIN),
    "plain in turns": EVEN_FIRST.format(*PLAIN),
    "mpi4py": "got = comm.sendrecv(parts[s], right, source=left)",
    "mpi4py in turns": "got = np.zeros_like(parts[r])\n" + EVEN_FIRST.format(*MPI),
}


@pytest.fixture
def check(tmp_path):
    numbers = itertools.count()

    def checked(style, *edits, ranks=4, **options):
        library = style.split()[0]
        source = RING.format(head=HEADS[library], exchange=textwrap.indent(EXCHANGES[style], " " * 8))
        for old, new in edits:
            assert old in source
            source = source.replace(old, new)
        path = tmp_path / f"ring{next(numbers)}.py"
        path.write_text(source)
        ring = runpy.run_path(str(path), run_name="__main__")["f"]
        if library == "mpi4py":
            ring = rl.interop.from_mpi4py(ring)
        return rl.check(ring, ranks=ranks, wire="virtual", confirm=False, **options)

    return checked


def hints(verdict):
    return verdict.to_dict()["hints"]


def test_a_send_is_not_called_a_collective(check):
    verdict = check("mpi4py in turns", ("(rank - 1) % p", "(rank + 1) % p"))
    assert verdict.verdict == "DEADLOCK"
    assert "collective" not in str(verdict)
    assert hints(verdict)[0].endswith("comm.Recv(got, left)")


@pytest.mark.parametrize(
    "exchange",
    [
        "comm.Send(parts[s], right); comm.Recv(got, left)",
        "out = parts[s].copy(); sent = comm.Isend(out, right); out[:] = 0; comm.Recv(got, left); sent.Wait()",
        "comm.Isend(parts[s].copy(), right); comm.Recv(got, left)",
        "pending = comm.Irecv(got, left); comm.Send(parts[s], right)",
    ],
    ids=["blocking send", "changed buffer", "freed buffer", "no wait"],
)
def test_a_missing_table_is_not_blamed_on_deterministic_homework(check, exchange):
    verdict = check("mpi4py", (EXCHANGES["mpi4py"], f"got = np.zeros_like(parts[r]); {exchange}"))
    assert not verdict and verdict._report.table is None
    (remark,) = [line for line in verdict.lines if "no table" in line]
    assert "ringlab could not record" in remark
    assert "differently" not in str(verdict)


def test_ranks_that_all_receive_first_in_a_later_round_are_told_the_order(check):
    _, why, fix = hints(check("mpi4py in turns", ("rank % 2", "k % 2")))
    assert "circular wait" in why
    assert "send before" in fix


@pytest.mark.parametrize("style", ["plain", "plain in turns"])
@pytest.mark.parametrize("update", [" += got", "[:] = got"])
def test_an_update_with_the_index_of_the_send_is_quoted(check, style, update):
    verdict = check(style, (f"parts[r]{update}", f"parts[s]{update}"))
    assert hints(verdict)[0].endswith(f"parts[s]{update}")


def test_a_wrong_index_that_is_used_twice_is_not_called_correct(check):
    two_steps = ("got = recv(left)\n        parts[r] += got", "total = parts[r] + recv(left)\n        parts[r] = total")
    verdict = check("plain", two_steps, ("rank - k - 1", "rank - k + 1"))
    assert hints(verdict)[0].endswith("r = (rank - k + 1) % p")
    assert "is correct" not in str(verdict)


def test_homework_that_adds_in_the_all_gather_is_told_to_write_in_place(check):
    assert "[:] =" in hints(check("mpi4py", ("[:] = got", " += got")))[-1]
    assert not check("mpi4py", ("[:] = got", " = got")).passed
    assert check("mpi4py").passed


@pytest.mark.parametrize("rank", [1, 2, 3])
def test_the_headline_and_the_table_show_the_rank_that_does_not_add(check, rank):
    verdict = check("mpi4py", ("parts[r] += got", f"if rank != {rank}:\n            parts[r] += got"))
    assert f"rank {rank}" in verdict.lines[0]
    assert re.findall(r"code did on rank (\d)", str(verdict)) == [str(rank)]


@pytest.mark.parametrize("header", ["for j in range(P - 1)", "while j < p"])
def test_an_error_in_the_second_header_renumbers_no_round(check, header):
    verdict = check("mpi4py", ("for j in range(p - 1)", header))
    assert re.findall(r"round (\d):.* k = (\d)", str(verdict)) == [("0", "0"), ("1", "1"), ("2", "2")]
    assert verdict.round == 2


@pytest.mark.parametrize("style", ["plain", "plain in turns", "mpi4py in turns"])
def test_the_replay_names_the_round_of_the_verdict(check, monkeypatch, style):
    verdict = check(style, ("[:] = got", " += got"))
    assert (verdict.round, verdict.trace.failure["round"]) == (3, 3)
    outputs = []
    monkeypatch.setattr("ringlab.classroom.checker.verdict.in_jupyter", lambda: True)
    monkeypatch.setattr("IPython.display.display", lambda output, **options: outputs.append(output))
    verdict._ipython_display_()
    heading = re.search(r"<summary.*?</summary>", outputs[-1]["text/html"])[0]
    assert re.findall(r"round (\d+)", heading) == ["3"]


MISTAKES = {
    "stores too soon": ("parts[r] += got", "parts[r][:] = got"),
    "adds too long": ("[:] = got", " += got"),
    "fixed index": ("(rank - k) % p", "rank"),
    "stale counter": ("- j)", "- k)"),
    "typo in the all-gather": ("[:] = got", "[:] = gott"),
}


@pytest.mark.parametrize("mistake", MISTAKES.values(), ids=MISTAKES)
@pytest.mark.parametrize(("library", "ranks", "seed"), [("plain", 3, None), ("plain", 4, 1), ("mpi4py", 4, None)])
def test_taking_turns_changes_no_round_of_a_report(check, library, ranks, seed, mistake):
    def rounds(verdict):
        columns = re.findall(r"(?m)^  round (\d+):", str(verdict))
        return verdict.round, verdict.trace.failure["round"], verdict.trace.rounds, columns, verdict.credit

    together = check(library, mistake, ranks=ranks, seed=seed)
    in_turns = check(f"{library} in turns", mistake, ranks=ranks, seed=seed)
    assert rounds(in_turns) == rounds(together)


def test_the_replay_of_ranks_that_take_turns_has_each_rounds_sums(check):
    together, in_turns = (check(style, MISTAKES["adds too long"]).trace for style in ("plain", "plain in turns"))
    for round in range(4):
        assert in_turns.holds(round) == together.holds(round)


def test_a_failure_on_unequal_chunks_has_the_same_rounds(check):
    uneven = ("[:] = got", "[:] = got\n        assert j < 1 or len(parts[0]) == len(parts[-1])")
    together, in_turns = (check(style, uneven) for style in ("plain", "plain in turns"))
    assert in_turns.verdict == "EXCEPTION"
    assert re.findall(r"(?m)^  round (\d+):", str(in_turns)) == list("01234")
    assert in_turns.round == together.round


def test_the_cost_of_taking_turns_counts_every_turn(check):
    verdict = check("plain in turns", at_most={"rounds": 6})
    assert verdict.verdict == "OVER_BOUND"
    assert verdict.grades[4].rounds == verdict.trace.rounds == 12


def test_a_chain_keeps_a_round_for_each_hop():
    def chain(parts, rank, send, recv):
        if rank > 0:
            parts[0] += recv(rank - 1)
        send(parts[0], (rank + 1) % 4)
        if rank == 0:
            parts[0] += recv(3)

    verdict = rl.check(chain, ranks=4, wire="virtual")
    assert [event.round for event in verdict.trace.events if event.kind == "send"] == [0, 1, 2, 3]
