"""Logs as people have them are read correctly or refused with the cause, and never misread."""

import contextlib
import gzip
import json
from itertools import permutations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from nccl_logs import PROGRAMS, SIZES, rank_lines, run, seconds, table

import ringlab as rl
from ringlab.timing.logs import section
from ringlab.verdicts import BadInput

SEEDED = settings(max_examples=60, derandomize=True, deadline=None, database=None)
PREFIXES = ["", "[1,0]<stdout>:", "  0: ", "[0] ", "gpu-01: ", "[pod/job-0/main] ", "> ", "2025-01-02T03:04:05.678Z "]
NOISE = [
    "",
    "7f0:70:70 [0] NCCL INFO AllReduce: opCount 1 count 8 datatype 7\n7f1:74:74 [0] NCCL INFO 8 Bytes -> Algo 1\n",
    "\n[2025-01-02 03:04:05] 7f0:70:71 [0] misc/socket.cc:50 NCCL WARN retrying\n",
    "NCCL version 2.23.4+cuda12.6\n",
    "[1,0]<stdout>:",
]
OSU = (
    "# OSU MPI-CUDA {} Latency Test v7.4\n# Datatype: MPI_INT.\n# Size  Avg Latency(us)  Min Latency(us)  Iterations\n"
)
OSU += "4  12.50  9.00  1000\n1024  20.00  18.00  1000\n"


@pytest.fixture(scope="module")
def read(tmp_path_factory):
    path = tmp_path_factory.mktemp("logs") / "job.out"

    def read(text, encoding="utf-8", **options):
        path.write_bytes(text.encode(encoding))
        return rl.read_nccl(path, **options)

    return read


def assert_is(log, collective="allreduce", ranks=16, per_host=4, wrong=(0, None)):
    assert (log.collective, log.ranks, log.per_host, log.bad) == (collective, ranks, per_host, ())
    assert [row.nbytes for row in log.rows] == SIZES
    assert [row.seconds for row in log.rows] == pytest.approx([seconds(size) for size in SIZES], rel=0.01)
    assert all(row.wrong in wrong for row in log.rows)


def as_json(time_key="time"):
    def half(size):
        algbw = size / seconds(size) / 1e9
        return {
            time_key: 1e6 * seconds(size) if time_key == "time" else 7.5,
            "alg_bw": algbw,
            "bus_bw": algbw * 30 / 16,
        }

    config = {"nthreads": 2, "ngpus": 2, "devices": [{"rank": 4 * i, "hostname": f"n{i}"} for i in range(4)]}
    results = [{"size": size, "root": "    -1", "out_of_place": None, "in_place": half(size)} for size in SIZES]
    return json.dumps({"version": 3, "args": ["./all_reduce_perf"], "config": config, "results": results})


@SEEDED
@given(
    collective=st.sampled_from(list(PROGRAMS)),
    ranks=st.sampled_from([4, 12, 64]),
    options=st.sets(st.sampled_from(["-C 1", "-I 1", "-S 1", "-c 0", "-O 0", "-A 1"])),
    prefix=st.sampled_from(PREFIXES),
    noise=st.sampled_from(NOISE),
    saved=st.sampled_from([("\n", "utf-8"), ("\r\n", "utf-8-sig"), ("\r\n", "utf-16")]),
)
def test_any_mix_of_options_launchers_and_debug_output(read, collective, ranks, options, prefix, noise, saved):
    lines = run(collective, ranks, named=True, options=options, noise=noise).splitlines()
    assert_is(read(saved[0].join(prefix + line for line in lines), saved[1]), collective, ranks)


@pytest.mark.parametrize("ranks", [2, 16])
@pytest.mark.parametrize("collective", [name for name in PROGRAMS if name not in ("gather", "scatter")])
def test_an_unnamed_collective_is_recognized_by_its_columns(read, collective, ranks):
    assert_is(read(run(collective, ranks, 2)), collective, ranks, 2)


def test_an_ambiguous_table_is_settled_by_the_user_or_an_echoed_command(read):
    with pytest.raises(BadInput, match="could be from gather or scatter"):
        read(run("scatter"))
    with pytest.raises(BadInput, match="could be from all_gather or all_to_all"):
        read(run("all_to_all", options=["-c 0"]))
    assert_is(read(run("scatter"), collective="scatter"), "scatter")
    assert_is(read("+ srun /opt/my_perf/scatter_perf_mpi -b 8\n" + run("scatter")), "scatter")
    assert_is(read("built all_reduce_perf\n" + run("all_gather")), "all_gather")


@pytest.mark.parametrize("named", [True, False])
def test_one_of_several_programs_is_chosen(read, named):
    others = run("all_gather", named=named) + run("reduce_scatter", named=named)
    assert_is(read(others + run(named=named)))
    assert_is(read(others + run(named=named), collective="reduce_scatter"), "reduce_scatter")
    with pytest.raises(BadInput, match="has runs of all_gather and reduce_scatter"):
        read(others)
    with pytest.raises(BadInput, match="not allreduce"):
        read(others, collective="allreduce")


def test_one_of_several_job_sizes_is_chosen(read):
    text = run(ranks=8) + run() + run(per_host=8)
    with pytest.raises(BadInput, match="8 ranks on 2 hosts, 16 ranks on 4 hosts and 16 ranks on 2 hosts"):
        read(text)
    assert_is(read(text, ranks=8), ranks=8)
    assert_is(read(text, ranks=16, per_host=8), per_host=8)
    assert len(read(run() * 2).rows) == 2 * len(SIZES)


@pytest.mark.parametrize(
    ("kept", "per_host"), [([0, 3, 4, 15], 4), ([15], 4), (range(6), 4), ([0, 1], None), ([], None)]
)
def test_a_shortened_rank_list(read, kept, per_host):
    assert_is(read(rank_lines(kept) + "...\n" + table()), per_host=per_host)


def test_a_bare_table_gives_its_rank_count(read):
    assert read(table(ranks=2)).ranks == 2  # where busbw equals algbw, as for sendrecv on any number of ranks
    assert read(table(ranks=128, sizes=[8, 16, 2**34], time=lambda size: 1e-3 + size / 200e9)).ranks == 128


def test_a_rank_count_that_busbw_contradicts_is_refused(read):
    with pytest.raises(BadInput, match=r"(?s)contradicts its rank list.*busbw implies \d+ to 1,\d+"):
        read(rank_lines(range(8)) + table(ranks=1024))
    assert read(rank_lines(range(2)) + table(ranks=1024), ranks=1024).per_host is None
    with pytest.raises(BadInput, match=r"(?s)contradicts ranks=8.*busbw implies 16"):
        read(run(), ranks=8)
    with pytest.raises(BadInput, match="no rank count explains that"):
        read("# Collective test starting: all_gather_perf\n" + run())


def test_a_contradictory_run_among_good_ones_is_skipped_with_its_reason(read):
    log = read(run() + rank_lines(range(16)) + table(ranks=8))
    assert_is(log)
    assert "skipped: the busbw column of job.out contradicts its rank list" in repr(log)


def test_a_split_job_reports_one_group(read):
    assert_is(read(rank_lines(range(32), groups=4) + table(ranks=8)), ranks=8, per_host=1)


@pytest.mark.parametrize(
    ("header", "row", "collective"),
    [
        ("size count type time algbw busbw error", "8000000 250000 float 1000.0 8.00 7.00 1e+00", "all_gather"),
        ("size count type root time algbw busbw error", "8000000 2000000 float 0 1000.0 8.00 8.00 0e+00", "broadcast"),
        ("bytes N type op time algbw busbw res", "8000000 2000000 float sum 1.000 8.00 14.00 2e-07", "allreduce"),
        ("| size (B) | time (us) | busbw (GB/s) |", "| 8000000 | 1000.0 | 14.00 |", "allreduce"),
        ("", "8000000 2000000 float sum 1000 8.00 14.00 2e-07 1000 8.00 14.00 2e-07", "allreduce"),
    ],
)
def test_older_and_edited_columns(read, header, row, collective):
    log = read(f"{rank_lines(range(8))}# {header}\n{row}\n")
    assert (log.collective, log.rows[0][:3]) == (collective, (8_000_000, 1e-3, None))


@pytest.mark.parametrize("time_key", ["time", "cpu_time"])
def test_json_lists_one_device_per_process(read, time_key):
    assert_is(read(as_json(time_key)))


def test_reports_of_rccl_tests(read):
    job = {"numCycle": 0, "name": "AllReduce", "nodes": 4, "ranks": 8, "ranksPerNode": 2, "gpusPerRank": 2}
    rows = [{**job, "size": n, "inPlace": i, "time": (2 - i) * 1e6 * seconds(n)} for n in SIZES for i in (0, 1)]
    assert_is(read(json.dumps(rows)))
    assert_is(read("\n".join(map(json.dumps, rows))))
    header = "numCycle,collective,ranks,rankspernode,gpusperrank,size,inplace,time\n"
    assert_is(read(header + "\n".join(",".join(map(json.dumps, row.values())) for row in rows)))


def test_osu(read):
    assert [row[:2] for row in read(OSU.format("Allreduce"), ranks=4).rows] == [(4, 12.5e-6), (1024, 20e-6)]
    assert read(OSU.format("All-to-All Personalized Exchange"), ranks=4).rows[-1].nbytes == 4096
    with pytest.raises(BadInput, match="does not say how many ranks"):
        read(OSU.format("Allreduce"))
    with pytest.raises(BadInput, match="use a blocking collective"):
        read(OSU.format("Non-blocking Allreduce"), ranks=4)


def test_the_order_of_osu_benchmarks_changes_neither_result_nor_refusal(read):
    others = [
        "# OSU MPI Latency Test v7.5\n# Size  Avg Latency(us)\n1  2.10\n",
        "# OSU MPI Bandwidth Test v7.5\n# Size  Bandwidth (MB/s)\n1  3.40\n",
        OSU.format("Non-blocking Allreduce"),
    ]
    for other in others:
        for parts in permutations([other, OSU.format("Broadcast").replace("12.50", "3.00"), OSU.format("Allreduce")]):
            for options in ({}, {"collective": "allreduce"}):
                with pytest.raises(BadInput, match="how many ranks"):
                    read("".join(parts), **options)
                assert [row.seconds for row in read("".join(parts), ranks=4, **options).rows] == [12.5e-6, 20e-6]
        for parts in permutations([other, OSU.format("Broadcast")]):
            with pytest.raises(BadInput, match="about broadcast, not allreduce"):
                read("".join(parts), ranks=4, collective="allreduce")


def test_an_mpi_log_gets_no_advice_about_nccl(read):
    uneven = "# OSU MPI Allreduce Latency Test v7.5\n1048576  900.00\n2097152  300.00\n4194304  600.00\n"
    said = repr(rl.fit_cluster(read(uneven, ranks=4)))
    assert "3.0 times as long" in said
    assert "nccl" not in said.lower()
    for text, ranks in ((uneven, 1), (OSU.format("Broadcast"), 4)):
        with pytest.raises(BadInput) as caught:
            rl.fit_cluster(read(text, ranks=ranks))
        assert "nccl" not in str(caught.value) and "_perf" not in str(caught.value)


def test_a_log_cut_off_at_any_character_gives_no_wrong_time(read):
    text = run()
    for end in range(len(text) - 180, len(text) - 55):
        log = read(text[:end])
        assert (log.collective, log.ranks) == ("allreduce", 16)
        assert all(0.99 < row.seconds / seconds(row.nbytes) < 1.11 for row in log.rows)


@SEEDED
@given(
    text=st.sampled_from([run(ranks=4), as_json(), OSU.format("Allreduce")]),
    edits=st.lists(
        st.tuples(
            st.integers(0, 2000),
            st.integers(0, 12),
            st.sampled_from(["9" * 400, "nan", "1e999", "-", "\n", " ", "null", "[]", "*", "0"])
            | st.binary(max_size=4).map(lambda raw: raw.decode("latin-1")),
        ),
        max_size=4,
    ),
)
def test_damage_gives_a_valid_log_or_a_clear_error(read, text, edits):
    for start, length, insert in edits:
        text = text[: start % len(text)] + insert + text[start % len(text) + length :]
    with contextlib.suppress(BadInput):
        log = read(text)
        assert all(0 < row.seconds < 3600 and row.nbytes >= 0 for row in log.rows)
        assert len(log.table().splitlines()) == len(log.rows) + 1


def test_a_compressed_log_and_a_build_without_mpi_are_named(read, tmp_path):
    (tmp_path / "job.log.gz").write_bytes(gzip.compress(run().encode()))
    with pytest.raises(BadInput, match="is compressed"):
        rl.read_nccl(tmp_path / "job.log.gz")
    with pytest.raises(BadInput, match="MPI=1"):
        rl.fit_cluster(read(2 * run(ranks=1)))


def test_limits(read, tmp_path):
    for text, reason in [
        ("x" + "\n" * (section.MAX_LINES + 1), "more than 2,000,000 lines"),
        ("# Rank 0\n" * (section.MAX_RUNS + 2), "more than 5,000 runs"),
        ('{"results": [' + "0," * section.MAX_ROWS + "0]}", "more than 100,000 rows"),
        ('{"results": ' + "[" * 100_000, "nested"),
    ]:
        with pytest.raises(BadInput, match=reason):
            read(text)
    with open(tmp_path / "large", "wb") as file:
        file.truncate(section.MAX_LOG_BYTES + 1)
    with pytest.raises(BadInput, match="128 MiB"):
        rl.read_nccl(tmp_path / "large")


@pytest.mark.parametrize("columns", [13, 9, 8], ids=["whole", "one half", "no validation"])
def test_a_rank_count_never_changes_the_collective(read, columns):
    rows = [line.split() for line in table(ranks=2).splitlines() if not line.startswith("#")]
    text = "".join(" ".join(row[:columns]) + "\n" for row in rows)
    assert read(text, ranks=2).collective == "allreduce"
    for ranks in (1, 3, 16):
        with pytest.raises(BadInput, match=f"contradicts ranks={ranks}"):
            read(text, ranks=ranks)
    assert {read(table("sendrecv"), ranks=ranks).collective for ranks in (2, 16)} == {"sendrecv"}
