"""The benches: what they measure is checked, what they say is right, and what is missing is named."""

import contextlib
import importlib.util
import json
import os
import subprocess
import sys

import numpy as np
import psutil
import pytest
from processes import in_a_small_container, nothing_left_in_shared_memory, survivors

import ringlab as rl
from ringlab import verdicts
from ringlab.__main__ import main
from ringlab.commands.bench import interaction
from ringlab.timing.bench import former, ours, peers, rows, stopwatch
from ringlab.timing.bench import table as tables
from ringlab.utils import format_units, machine
from ringlab.wires.transfer import COPY, allowed_by

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="the shm wire is not for Windows")


# ---- the measurement -------------------------------------------------------------------------------------------


@pytest.mark.parametrize("ranks", [1, 2, 3, 8, 64])
@pytest.mark.parametrize("length", [1, 7, 8, 1000])
def test_sums_in_place_are_checked_exactly(ranks, length):
    count = min(20, stopwatch.most_repeats(ranks))
    buffers = [np.empty(length, np.float32) for _ in range(ranks)]
    for rank, x in enumerate(buffers):
        stopwatch.fill(x, rank)
    for _ in range(count):
        total = sum(buffers)
        for x in buffers:
            x[:] = total
    assert all(stopwatch.is_right(x, ranks, count) for x in buffers)
    assert np.isfinite(buffers[0]).all()
    for wrong in (buffers[0] * 1.01, buffers[0] / 2, np.full(length, np.nan, np.float32), np.zeros(length, np.float32)):
        assert not stopwatch.is_right(wrong.astype(np.float32), ranks, count)
    last = buffers[0].copy()
    last[-1] += last[-1] / 8
    assert not stopwatch.is_right(last, ranks, count)


def test_a_measurement_counts_and_times_what_it_says():
    calls = []

    def allreduce(x):
        calls.append(x.copy())
        x *= 2

    seconds, right = stopwatch.measure(np.empty(16, np.float32), allreduce, lambda: calls.append("barrier"), 0, 2, 5, 3)
    kinds = ["barrier" if isinstance(call, str) else float(call.sum()) for call in calls]
    assert kinds == [0, 0, 0, "barrier", 72, 144, 288, 576, 1152]
    assert seconds > 0
    assert not right, "1 + 1 where 1 + 2 was due"


@pytest.mark.parametrize("ranks", [2, 3, 8])
def test_more_sums_in_a_row_than_fit_into_float32_are_checked_too(ranks):
    def sums(wrong_at):
        done = []

        def allreduce(x):
            done.append(None)
            x *= ranks if len(done) > 1 else ranks * (ranks + 1) / 2  # rank 0 begins with 1, the others with more
            if len(done) == wrong_at:
                x[3] *= 1.01

        return allreduce

    x = np.empty(64, np.float32)
    assert stopwatch.measure(x, sums(None), lambda: None, 0, ranks, 1000, warm=0)[1]
    assert np.isfinite(x).all()
    assert not stopwatch.measure(x, sums(5), lambda: None, 0, ranks, 1000, warm=0)[1], "a wrong sum stays wrong"


def test_quick_all_reduces_are_measured_many_at_once():
    assert [stopwatch.in_a_row(3, seconds) for seconds in (None, 1.0, 1e-4, 1e-9)] == [3, 3, 200, 5000]


def test_every_timed_message_is_written_to_the_record():
    """6,000 events of each rank, for which a record has no room: none of them may be only counted."""

    def program(comm):
        from ringlab.wires.record import own_block

        _, right = ours.one_allreduce(comm, 64, 1000, 500, False, "ring")
        return right, tuple(own_block().copy_events()[1])

    assert rl.launch(program, 2, wire="shm") == [(True, (0, 0, 0, 0))] * 2


def test_growth_with_ranks_in_whatever_order_they_were_measured():
    times = {8: 24.0, 2: 3.0, 4: 6.0}
    found = [rows.Row("shm", p, 4096, "private", t, 0, 1, 1, 1, "auto", True, False) for p, t in times.items()]
    assert former.growth_with_ranks(found)[1:] == ["  4 KiB shm private: 1.00 to 4 ranks, 2.00 to 8 ranks"]
    assert former.growth_with_ranks(found[:1]) == []


def test_a_bench_of_no_algorithm_is_refused():
    with pytest.raises(rl.verdicts.BadInput, match="algorithms is empty"):
        rows.compare([], ranks=2, sizes=256)


@pytest.mark.parametrize("more", ["", "--wires mpi --against none", "--wires mpi,pipe --hosts hosts --against none"])
def test_sizes_that_cannot_fit_are_refused_before_any_rank_starts(monkeypatch, capsys, more):
    monkeypatch.setenv("RINGLAB_MPIEXEC", "true")
    monkeypatch.setattr(machine, "free_memory", lambda: 8 * 10**9)
    monkeypatch.setattr(rows, "_with_ranks", lambda *_: ([], [], []))
    assert main(f"bench --ranks 1,2 --sizes 4KiB,2GB {more}".split()) == 0
    monkeypatch.setattr(rows, "_with_ranks", lambda *_: pytest.fail("ranks were started"))
    assert main(f"bench --ranks 1,2 --sizes 4KiB,1000GiB {more}".split()) == 1
    assert f"need {4 * 1000 * 2**30 / 1e9:,.1f} GB of memory, 8.0 GB are free" in capsys.readouterr().err


def test_ratios_are_those_of_each_turn():
    """The machine was slow in the second and third turn; the medians, 8 and 10, would say 0.8."""
    ours = rows.Row("shm", 2, 256, "private", 8.0, 0.0, 1.0, 1.0, None, "auto", True, False, turns=(2.0, 8.0, 12.0))
    theirs = ours._replace(who="mpich", algorithm="mpich", seconds=10.0, turns=(4.0, 16.0, 10.0))
    assert ours.over(theirs) == 0.5
    assert ours._replace(turns=(8.0,)).over(theirs) == 0.8
    assert " 0.50" in str(rows.Table([ours, theirs]))


def test_sizes():
    assert [rows.parse_size(text) for text in ("256", "4KB", "4KiB", "64MB", "64 MiB", "1gb", 1001)] == [
        256,
        4000,
        4096,
        64 * 10**6,
        64 * 2**20,
        10**9,
        1000,
    ]
    for text in ("", "MB", "-4", "4.5KB", "4XB", "KB4"):
        with pytest.raises(verdicts.BadInput, match="is not a valid number of bytes"):
            rows.parse_size(text)


# ---- ours ------------------------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def table():
    return rows.compare("ring", ranks=[2, 3], sizes=[256, "300KB"], turns=2)


@pytest.mark.slow
def test_rows_for_both_wires_and_both_kinds_of_buffers(table):
    assert [(row.who, row.ranks, row.nbytes, row.buffers) for row in table] == [
        (who, ranks, nbytes, buffers)
        for ranks in (2, 3)
        for nbytes in (256, 300_000)
        for who in ("shm", "pipe")
        for buffers in ("resident", "private")
    ]
    assert all(row.right and row.seconds > 0 and row.spread >= 0 for row in table)


@pytest.mark.slow
def test_bandwidths_and_the_share_of_the_limit(table):
    row = table.row("shm", 3, 300_000, "resident")
    assert row.algbw == pytest.approx(300_000 / row.seconds)
    assert row.busbw == pytest.approx(row.algbw * 4 / 3)
    assert 0 < row.limit_share
    note = next(note for note in table.notes if note.startswith("3 ranks, 300 kB: no ring takes less than"))
    assert "here, where memory copies" in note


@pytest.mark.parametrize(("ranks", "size"), [(1, 256), (2, 0)])
def test_what_moves_nothing_has_no_limit(ranks, size):
    assert rows.compare(ranks=ranks, sizes=size, wires="shm", turns=1).notes == []


def test_the_ring_moves_5_times_p_minus_1_buffers_through_memory():
    from ringlab.timing.bench.ours import limit_seconds

    assert limit_seconds(4, 1000, copy=1.0, add=1.0) == 5 * 3 * 1000


def test_the_table_reads_like_nccl_tests(table):
    lines = str(table).splitlines()
    assert lines[0].startswith("2 ranks on ")
    assert lines[1].split() == ["size", "who", "buffers", "time", "±", "algbw", "busbw", "of", "limit"]
    assert lines[2].split()[:4] == ["256", "B", "shm", "resident"]


def test_times_that_scatter_say_that_the_machine_was_busy():
    quiet = rows.Row("shm", 2, 256, "resident", 1.0, 0.5, 256.0, 256.0, 0.5, "ring_allreduce", True, False)
    lines = str(rows.Table([quiet, quiet._replace(who="pipe", spread=13.4)])).splitlines()
    assert [line.split()[6] for line in lines[2:4]] == ["25%", "busy"]
    assert lines[4].strip().startswith("busy: the turns differ by more than half their time")
    assert "busy" not in str(rows.Table([quiet]))


@pytest.mark.slow
def test_more_ranks_than_cores_are_called_oversubscribed(monkeypatch):
    monkeypatch.setattr(machine, "cpus", lambda: 1.5)
    found = rows.compare(ranks=2, sizes=256, wires=["shm"], turns=1)
    assert found[0].oversubscribed
    assert str(found).splitlines()[0] == "2 ranks on 1.5 cores, float32, sum, in place: oversubscribed"


@pytest.mark.slow
def test_your_own_ring_in_the_table():
    def my_ring(chunks, rank, send, recv):
        p = len(chunks)
        for k in range(p - 1):
            send(chunks[(rank - k) % p], (rank + 1) % p)
            chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
        for k in range(p - 1):
            send(chunks[(rank - k + 1) % p], (rank + 1) % p)
            chunks[(rank - k) % p] = recv((rank - 1) % p)
        return chunks

    found = rl.bench.compare(["ring", my_ring], ranks=2, sizes="64KiB", wires=["shm"], turns=1)
    assert [row.algorithm for row in found] == ["ring_allreduce"] * 2 + ["my_ring"] * 2
    assert all(row.right for row in found)
    assert str(found).splitlines()[1].endswith("algorithm")
    assert (
        found._repr_html_()
        == f'<pre style="margin: 0; font-size: 12px; white-space: pre; overflow-x: auto">{found}</pre>'
    )


@pytest.mark.slow
def test_a_learners_ring_has_a_name_and_is_not_taken_for_a_built_in():
    table = rows.compare("own_ring", ranks=3, sizes="4KiB", wires="pipe", turns=1)
    assert {(row.algorithm, row.right) for row in table} == {("own_ring", True)}
    assert allowed_by(ours.own_ring) == COPY


def test_a_wrong_result_is_marked():
    found = rows.compare(rl.bugs.mixed_numbering, ranks=2, sizes=4096, wires=["shm"], turns=1)
    assert not any(row.right for row in found)
    assert "WRONG" in str(found)


@pytest.mark.parametrize(
    ("options", "says"),
    [
        ({"ranks": 0}, "out of range"),
        ({"wires": ["virtual"]}, "wire='virtual' is not known"),
        ({"against": ["nccl"]}, "peer='nccl' is not known"),
        ({"algorithms": "rings"}, "algorithm 'rings' is not known"),
        ({"sizes": "big"}, "size 'big'"),
    ],
)
def test_nonsense_is_refused(options, says):
    with pytest.raises(verdicts.BadInput, match=says):
        rows.compare(**options)


# ---- peers -----------------------------------------------------------------------------------------------------


def test_peers_that_are_not_here_are_named_with_the_command_that_installs_them(monkeypatch):
    monkeypatch.setattr(peers.mpiexec, "find", lambda name: None if name == "mpich" else "/usr/bin/mpiexec")
    monkeypatch.setattr(peers.importlib.util, "find_spec", lambda name: None)
    found = rows.compare(ranks=2, sizes=256, wires=["shm"], against=["mpich", "openmpi", "gloo"], turns=1)
    assert found.notes[:3] == [
        "mpich is not measured, its mpiexec is not installed: pip install '.[mpi]'",
        "openmpi is not measured, mpi4py is not installed: apt install openmpi-bin && pip install mpi4py",
        "gloo is not measured, PyTorch is not installed: pip install torch",
    ]
    assert len(found) == 2


class FakePeer(peers.PeerJob):
    """Processes of a Python program in the place of a peer's."""

    program = ""

    def _commands(self):
        head = f"import sys; sys.path[:] = {sys.path!r}; folder, ranks = {self._folder!r}, {self.ranks}\n"
        return [([sys.executable, "-c", f"{head}rank = {rank}\n{self.program}"], None) for rank in range(self.ranks)]


class GoodPeer(FakePeer):
    program = """
import numpy as np
from ringlab.timing.bench.peer import serve
from ringlab.timing.bench.stopwatch import fill
def allreduce(x):
    if x.any():
        others = [np.empty_like(x) for _ in range(ranks)]
        for other, rank in zip(others, range(ranks)):
            fill(other, rank)
        x[:] = sum(others) * ranks ** calls.pop()
calls = [2, 1, 0]
serve(folder, ranks, rank, allreduce, lambda: None, "a peer")
"""


class WrongPeer(FakePeer):
    program = (
        'from ringlab.timing.bench import peer\npeer.serve(folder, ranks, rank, lambda x: None, lambda: None, "a peer")'
    )


class DeadPeer(FakePeer):
    program = 'raise SystemExit("mpi4py does not belong to this mpiexec" if rank else 0)'


@pytest.mark.slow
def test_a_peer_measures_what_it_is_told_and_is_checked_as_we_are():
    job = GoodPeer("mpich", 2)
    try:
        assert (job.failed, job.library) == (None, "a peer")
        seconds, right = job.measure(4096, 3, 2)
        assert seconds > 0
        assert right
    finally:
        job.close()
    job = WrongPeer("mpich", 2)
    try:
        assert job.measure(4096, 3, 2)[1] is False
    finally:
        job.close()
    assert not any(process.poll() is None for process in job._processes)


def test_a_peer_that_dies_is_a_note_and_not_an_end(monkeypatch):
    monkeypatch.setattr(peers, "PeerJob", DeadPeer)
    monkeypatch.setattr(peers, "missing", lambda name: None)
    found = rows.compare(ranks=2, sizes=256, wires=["shm"], against=["mpich"], turns=1)
    assert len(found) == 2
    assert "mpich with 2 ranks ended early: mpi4py does not belong to this mpiexec" in found.notes


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mpich", "openmpi", "gloo"])
@pytest.mark.parametrize("ranks", [[2], pytest.param([2, 4], marks=pytest.mark.night)], ids=str)
def test_side_by_side_with(name, ranks):
    if peers.missing(name):
        reason = f"{name}: {peers.missing(name)}"
        # PyTorch is no dependency of the lab, and Windows has no wheels of MPICH; else CI has both MPIs
        assert name == "gloo" or sys.platform == "win32" or (name == "openmpi" and not os.environ.get("CI")), reason
        pytest.skip(reason)
    with nothing_left_in_shared_memory():
        found = rows.compare(ranks=ranks, sizes=[256, "1MiB"], wires=["shm"], against=[name], turns=2)
    theirs = [row for row in found if row.who == name]
    assert len(theirs) == 2 * len(ranks)
    assert all(row.right and row.buffers == "private" for row in theirs)
    assert f"/ {name}" in str(found)


@pytest.mark.slow
@pytest.mark.linux
@pytest.mark.parametrize("name", ["mpich", "openmpi"])
def test_a_peer_that_is_killed_leaves_nothing_in_shared_memory(name):
    if peers.missing(name) and not os.environ.get("CI"):
        pytest.skip(peers.missing(name))
    with nothing_left_in_shared_memory(), contextlib.closing(peers.PeerJob(name, 2)) as job:
        assert job.failed is None and job._segments
        launcher = psutil.Process(job._processes[0].pid)
        for process in [launcher, *launcher.children(recursive=True)]:
            with contextlib.suppress(psutil.NoSuchProcess):
                process.kill()


@pytest.mark.slow
@pytest.mark.linux
@pytest.mark.parametrize("name", ["mpich", "gloo"])
def test_peers_end_with_a_parent_that_is_killed_while_they_start(name, tmp_path):
    if peers.missing(name) and not os.environ.get("CI"):
        pytest.skip(peers.missing(name))
    program = f"""
from ringlab.timing.bench import peers
peers.PeerJob._answers = lambda job, seconds: (print("started", flush=True), input())
peers.PeerJob({name!r}, 2)
"""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(
        [sys.executable, "-c", program], env=os.environ | {"TMPDIR": str(tmp_path)}, **pipes
    ) as parent:
        assert parent.stdout.readline() == b"started\n"
        family = psutil.Process(parent.pid).children(recursive=True)
        parent.kill()
    assert family
    assert not survivors(family, seconds=60)
    assert not list(tmp_path.glob("ringlab-bench-*"))


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no wheels of MPICH")
def test_mpis_own_all_reduce_is_measured_in_the_job_of_the_mpi_wire():
    found = rows.compare(ranks=2, sizes=["4KiB", "1MiB"], wires=["mpi"], turns=1)
    names = ["mpi", "MPI_Allreduce", *(["torch.distributed"] if importlib.util.find_spec("torch") else [])]
    assert [row.who for row in found] == names * 2
    assert all(row.right and row.buffers == "private" for row in found)
    assert "/ MPI_Allreduce" in str(found)


# ---- the command -----------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_command_prints_saves_and_draws(tmp_path, capsys):
    rows, drawing = tmp_path / "rows.json", tmp_path / "plot.html"
    arguments = "bench --ranks 2 --sizes 256,4KB --wires shm,pipe --against none --turns 1".split()
    assert main([*arguments, "--json", str(rows), "--plot", str(drawing)]) == 0
    out = capsys.readouterr().out
    assert "2 ranks on" in out
    saved = json.loads(rows.read_text())
    keys = {"who", "ranks", "nbytes", "buffers", "seconds", "spread", "algbw", "busbw", "limit_share"}
    assert len(saved) == 8
    assert keys <= set(saved[0])
    html = drawing.read_text()
    assert "shm, resident" in html
    assert '<script src="http' not in html
    assert "cdn.plot.ly/plotly" not in html


def test_the_command_says_what_it_cannot_read(capsys):
    assert main("bench --ranks two --against none".split()) == 1
    assert "--ranks two is not a list of integers" in capsys.readouterr().err
    assert main("bench --sizes huge --against none".split()) == 1
    assert "size 'huge' is not a valid number of bytes" in capsys.readouterr().err
    assert main("bench --turns 0".split()) == 1


@pytest.mark.slow
def test_a_container_with_64_megabytes_measures_what_fits():
    out = in_a_small_container(
        """
        from ringlab import bench
        print(bench.compare(ranks=2, sizes=["256KiB", "64MiB"], wires=["shm"], turns=1))
        """.replace("'", '"'),
        64,
    )
    assert [line.split()[:4] for line in out[2:4]] == [
        ["256", "KiB", "shm", "resident"],
        ["256", "KiB", "shm", "private"],
    ]
    assert any(line.startswith("shm with 2 ranks of 64 MiB: rank ") and "are needed" in line for line in out)


def test_words_for_numbers():
    assert format_units.size_text(3 * 2**20) == "3 MiB"
    assert format_units.time_text(0.00042) == "420 us"
    assert [format_units.in_unit(value, format_units.BYTES, 3) for value in (999_960, 1.5e12)] == ["1 MB", "1,500 GB"]
    assert format_units.rate_text(12.3e9) == "12.3 GB/s"


# ---- interaction -----------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_figures_a_learner_feels(monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(interaction, "TRACED_BYTES", 10**5)
    monkeypatch.setattr(interaction, "EXPLORER_RANKS", (2,))
    monkeypatch.setattr(interaction, "notebook_starts", lambda times: [1.0, 2.0, 3.0])
    assert main(["bench", "interaction", "--turns", "2", "--json", str(tmp_path / "figures.json")]) == 0
    rows = {row["what"]: row for row in json.loads((tmp_path / "figures.json").read_text())}
    assert rows["import ringlab, beyond numpy"]["value"] > 0
    assert rows["first call of rl.run, 4 ranks"]["value"] > 0
    for wire in ("pipe", "shm"):
        assert rows[f"warm call of rl.run, 8 ranks, {wire}"]["value"] > 0
    assert 1000 < rows["rl.show of a run, HTML"]["value"] < 10**6
    assert 0 < rows["explorer: numbers, slowest"]["value"] < rows["explorer: figures, slowest"]["value"]
    assert rows["notebook: kernel up and ringlab imported"]["value"] == 2
    assert "first call of rl.run" in capsys.readouterr().out
    rl.close()


def test_the_record_is_compared_with_the_same_ring_without_it():
    shares = interaction.trace_overhead(3, nbytes=10**5)
    assert len(shares) == 3
    assert all(-1 < share < np.inf for share in shares)


# ---- beside former ones ----------------------------------------------------------------------------------------


def _row(who, nbytes, seconds, ranks=2, algorithm="ring_allreduce"):
    facts = {"spread": 0, "algbw": 0, "busbw": 0, "limit_share": None, "right": True, "oversubscribed": False}
    return rows.Row(
        who=who, ranks=ranks, nbytes=nbytes, buffers="private", seconds=seconds, algorithm=algorithm, **facts
    )


def test_rows_beside_former_ones(tmp_path):
    then = [_row("shm", 4096, 20e-6), _row("mpich", 4096, 4e-6, algorithm="mpich"), _row("shm", 2**20, 1e-3)]
    tables.save(then, tmp_path / "then.json")
    # twice as slow, on a machine on which all is twice as slow; and a size that was not measured then
    now = [_row("shm", 4096, 40e-6), _row("mpich", 4096, 8e-6, algorithm="mpich"), _row("shm", 2**24, 1e-3)]
    _, ours, peer = former.changes(now, former.read(tmp_path / "then.json"))
    assert ours.split() == "2 ranks 4 KiB shm private 20 us -> 40 us 2.00 1.00 / mpich".split()
    assert peer.split() == "2 ranks 4 KiB mpich private 4 us -> 8 us 2.00".split()
    assert former.changes(now, {}) == ["the former bench has no row of the same ranks, size and wire"]


def test_growth_with_size():
    found = former.growth([_row("shm", 100, 1e-6), _row("shm", 10_000, 1e-5), _row("shm", 100_000, 1e-4)])
    assert found[1] == "  2 ranks shm private: 0.50 to 10 kB, 1.00 to 100 kB"
    assert former.growth([_row("shm", 100, 1e-6)]) == []
    both = [
        _row("shm", nbytes, nbytes / 1e9, algorithm=name) for name in ("ring_allreduce", "auto") for nbytes in (1, 10)
    ]
    assert former.growth(both)[2] == "  2 ranks shm private auto: 1.00 to 10 B"


@pytest.mark.parametrize("text", ["[]", "{}", "[1]", '[{"who": "shm"}]'])
def test_a_file_without_rows(tmp_path, text):
    (tmp_path / "none.json").write_text(text)
    with pytest.raises(verdicts.BadInput, match=r"none.json has no rows of a bench\nsave some: ringlab bench --json"):
        former.read(tmp_path / "none.json")
