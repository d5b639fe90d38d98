"""A check judges the function: not its file's top level, not a lucky timing, and not what is installed here."""

import gc
import os

import pytest
from buffer_orders import LIBRARIES, adapted
from ring_variants import ALGORITHMS, HEADS, START
from sweeps import one_in
from test_homework import needs
from test_real_libraries import own_fork_server  # noqa: F401

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.classroom.records import ledger

pytestmark = pytest.mark.slow

ALIASES = {
    "mpi4py": """\
comm = MPI.COMM_WORLD
isend, irecv, barrier, total, lib = comm.Isend, comm.Irecv, comm.Barrier, lambda x: comm.Allreduce(MPI.IN_PLACE, x), np
ME, P, rest, end = comm.rank, comm.size, [comm], MPI.Finalize
""",
    "torch": """\
dist.init_process_group("gloo")
barrier, total, lib = dist.barrier, dist.all_reduce, torch
ME, P, rest, end = dist.get_rank(), dist.get_world_size(), [], dist.destroy_process_group
""",
}
EXCHANGE = "s, r = isend(out, right), irecv(got, left); s.wait(); r.wait()"
DEMO = "x, y = lib.ones(16), lib.zeros(16)\nring(x, y, *rest)\n"
TOP_LEVELS = {
    "assertion": DEMO + "ok = y[0] == 4\nprint(ok)\nassert ok\nbarrier()\nend()\nraise SystemExit\n",
    "collective": "z = lib.ones(2)\ntotal(z)\nif z[0] != P:\n    raise SystemExit(1)\n",
    "messages": "z = lib.zeros(1)\njobs = [isend(z + 1, (ME + 1) % P), irecv(z, (ME - 1) % P)]\njobs[1].wait()\n",
    "helpers": "def go():\n    global z\n    z = total(lib.ones(1))\ndef show():\n    assert z\ngo()\nshow()\n",
    "arguments": "import sys\ndef main():\n    ring(lib.ones(int(sys.argv[99])))\nmain()\n",
}


@pytest.fixture(params=LIBRARIES)
def library(request):
    return request.param


def source_of(library, exchange=EXCHANGE, algorithm="chunked"):
    return HEADS[library] + START + ALGORITHMS[algorithm].replace("EXCHANGE", exchange) + ALIASES[library]


@pytest.fixture
def check(tmp_path, library):
    def checked(source, adapter=(), **options):
        ring = adapted(tmp_path, source, library, **dict(adapter))
        return rl.check(ring, **{"ranks": 3, "wire": "virtual", "confirm": False} | options)

    return checked


@pytest.mark.parametrize("top", one_in(2, TOP_LEVELS))
def test_the_top_level_adds_no_traffic_and_no_output(check, library, top):
    verdict = check(source_of(library) + TOP_LEVELS[top], ranks=(1, 4), at_most="ring")
    assert verdict and verdict.grades[4].sent == (2 * (4 - 1) / 4,) * 4, verdict
    assert "[rank" not in str(verdict)


def test_a_wrong_function_gets_the_same_report_without_a_guard(check, library):
    source = source_of(library, algorithm="one step short")
    guarded, unguarded = check(source), check(source + TOP_LEVELS["assertion"] + TOP_LEVELS["helpers"])
    assert guarded.verdict == "WRONG_RESULT" and unguarded.to_dict() == guarded.to_dict()


@needs("mpi4py")
@pytest.mark.posix
def test_the_real_library_skips_the_same_statements(check, library):
    source = source_of(library).replace("(rank - 1) % size", "(mine - 1) % size")
    source += "def setup():\n    barrier()\n    return ME\nmine = setup()\nif ME == 0:\n    total(lib.ones(1))\n"
    assert check(source + TOP_LEVELS["messages"] + TOP_LEVELS["assertion"], ranks=2, confirm=True).confirmed


@pytest.mark.parametrize("library", ["mpi4py"])
@pytest.mark.parametrize("before", ["", "N = None\n"])
def test_a_function_that_needs_a_skipped_statement_is_not_checked(check, library, before):
    verdict = check(source_of(library).replace("2 * size", "2 * N") + before + "N = comm.bcast(P)\n")
    assert verdict.family == "not_checked" and "`N`" in verdict.lines[0]


# Each message waits in the buffer that is to receive the next one.
RACE = """\
n, m, got = len(into), len(out), blank(data); got[:m] = out
        r = irecv(got, left)
        s = isend(copy(got[:m]) if {when} else out, right); r.wait(); s.wait(); got = got[:n]"""
TASKS = {
    "sum": ({}, "", ""),
    "min": ({"op": "min"}, "into + got", "lib.minimum(into, got)"),
    "mean": ({"what": "mean"}, "else got\n", "else got\n    result /= size\n"),
    "reduce_scatter": ({"what": "reduce_scatter"}, "2 * size - 2", "size - 1"),
    "all_gather": ({"what": "all_gather"}, "2 * size - 2", "size - 1, 2 * size - 2"),
}


@pytest.mark.parametrize("library", ["mpi4py"])
@pytest.mark.parametrize("task", TASKS)
def test_reading_a_pending_receive_fails_in_every_task(check, library, task):
    options, old, new = TASKS[task]
    safe, racy = (source_of(library, RACE.format(when=when)).replace(old, new) for when in (False, True))
    assert check(safe, **options)
    assert check(racy, **options).family == "pending_receive"


@pytest.mark.parametrize("rank", range(3))
def test_a_race_on_one_rank_in_one_round_is_found_with_its_line(check, library, rank):
    verdict = check(source_of(library, RACE.format(when=f"(rank, k) == ({rank}, 3)")), {"scalar_chunks": rank == 2})
    assert (verdict.family, verdict.rank) == ("pending_receive", rank) and verdict.credit < 1
    assert verdict.lines[1].endswith("r = irecv(got, left)")


TWO_MESSAGES = """\
r = irecv(got, left, tag=1)
        jobs = [irecv(blank(data), left, tag=2), isend(out, right, tag=1), isend(data, right, tag=2)]
        [job.wait() for job in jobs]; """


@pytest.mark.parametrize(
    ("ending", "family"), [("r.wait()", None), ("got = copy(got); r.wait()", "pending_receive"), ("", "never_waited")]
)
def test_a_later_message_does_not_complete_a_receive(check, library, ending, family):
    verdict = check(source_of(library, TWO_MESSAGES + ending))
    assert verdict.family == family and (verdict or verdict.lines[1].endswith("tag=1)"))


SENDS_ARE_KEPT = "kept.append(isend(copy(out), right))\n        irecv(got, left).wait()"


def ending_with(library, ending):
    return source_of(library, SENDS_ARE_KEPT).replace("else got\n", f"else got\n    {ending}\n")


def test_a_send_that_is_never_waited_for_fails_with_its_line(check, library):
    assert check(ending_with(library, "[job.wait() for job in kept]"))
    verdict = check(ending_with(library, "[job.wait() for job in kept[1:]]; barrier()"))
    assert verdict.family == "never_waited" and "isend(copy(out), right)" in verdict.lines[1]


@pytest.mark.parametrize("library", ["mpi4py"])
@pytest.mark.parametrize(
    ("ending", "passes"),
    [
        ("barrier(); [job.Free() for job in kept]", True),
        ("[any(iter(job.Test, True)) for job in kept]", True),
        ("while not MPI.Request.Testall(kept): pass", True),
        ("barrier(); [job.Test() for job in kept]", False),
    ],
)
def test_free_and_a_successful_test_complete_a_send(check, library, ending, passes):
    assert check(ending_with(library, ending)).passed == passes


@pytest.mark.parametrize("library", ["mpi4py"])
@pytest.mark.parametrize(("algorithm", "traffic"), [("chunked", 2 * (4 - 1) / 4), ("whole", 4 - 1)])
@pytest.mark.parametrize(
    ("message", "got"),
    [("out.tolist()", "np.array(m)"), ("(k, out)", "m[1]"), ("out.tobytes()", "np.frombuffer(m, 'f4')")],
)
def test_scalar_chunks_count_in_any_form(check, library, algorithm, traffic, message, got):
    source = source_of(library, f"m = comm.sendrecv({message}, right, source=left); got = {got}", algorithm)
    assert check(source, {"scalar_chunks": True, "dtype": "float32"}, ranks=4).grades[4].sent == (traffic,) * 4


@pytest.mark.parametrize("library", ["mpi4py"])
def test_scalar_chunks_may_travel_with_an_index_in_their_array(check, library):
    exchange = "m = comm.sendrecv(np.append(out, k), right, source=left); got = m[:-1]; assert m[-1] == k"
    assert check(source_of(library, exchange), {"scalar_chunks": True})


@pytest.mark.parametrize(("returned", "name"), [("y, 0.25", "tuple"), ("{'sum': y}", "dict")])
def test_a_result_inside_a_container_is_named(check, library, returned, name):
    source = source_of(library).replace("def ring", "def inner")
    verdict = check(source + f"def ring(x):\n    y = blank(x)\n    inner(x, y, *rest)\n    return {returned}\n")
    assert f"returns a {name}" in verdict.lines[0] and "lost" not in verdict.lines[0]


@pytest.mark.parametrize("library", ["mpi4py"])
@pytest.mark.parametrize("op", ["sum", "min"])
def test_a_tuple_in_place_of_the_output_array_is_named(check, library, op):
    source = source_of(library).replace("def ring", "def inner").replace("into + got", "OP(into, got)")
    source += "def ring(x, out, comm):\n    y = blank(x)\n    inner(x, y, comm)\n    return y, 0.25\n"
    assert "returns a tuple" in str(check(source + f"OP = np.{'add' if op == 'sum' else 'minimum'}", op=op))


def test_what_is_returned_beside_a_stored_result_is_harmless(check, library):
    verdict = check(source_of(library).replace("else got\n", "else got\n    return copy(data), 0.25\n"))
    assert verdict and not verdict.notes


NATIVE = """\
{top}
def ring(chunks, rank, send, recv):
    {inside}
    send(chunks[:], 1 - rank)
    chunks[:] += recv(1 - rank)
    return chunks
"""
IMPORT = "import absent_package"


@pytest.mark.parametrize("library", ["mpi4py", None])
@pytest.mark.parametrize("where", ["top", "inside", "with numbers"])
def test_a_missing_package_is_not_a_mistake(tmp_path, monkeypatch, library, where):
    chunk = "out" if library else "chunks[0]"
    inside = {"top": "absent_package.use()", "inside": IMPORT, "with numbers": f"if len({chunk}) > 1000: {IMPORT}"}[
        where
    ]
    top = IMPORT if where == "top" else ""
    if library:
        ring = adapted(tmp_path, f"{top}\n" + source_of(library, f"{inside}\n        {EXCHANGE}"), library)
    else:
        (tmp_path / "answer.py").write_text(NATIVE.format(top=top, inside=inside))
        ring = LearnerFunction.read(str(tmp_path / "answer.py"), "ring")
    monkeypatch.setattr(ledger, "keep", lambda *args: pytest.fail("it counts as an attempt"))
    verdict = rl.check(ring, ranks=2, wire="virtual")
    assert not verdict and verdict.family == "not_checked"
    assert verdict.lines[0].startswith("not checked") and "absent_package" in verdict.lines[0]
    assert verdict.lines[1].endswith(IMPORT)


def test_ranks_keep_numbas_cache_in_a_folder_that_is_removed(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("NUMBA_CACHE_DIR", str(tmp_path))
    top = "import os; print(os.environ['NUMBA_CACHE_DIR'])"
    (tmp_path / "answer.py").write_text(NATIVE.format(top=top, inside="pass"))
    ring = LearnerFunction.read(str(tmp_path / "answer.py"), "ring")
    folder = ring.numba_cache
    rl.run(ring, ranks=2)
    assert folder in capsys.readouterr().out and os.path.isdir(folder)
    del ring
    gc.collect()
    assert not os.path.exists(folder) and os.environ["NUMBA_CACHE_DIR"] == str(tmp_path)
