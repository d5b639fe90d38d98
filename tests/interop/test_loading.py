"""How much of a file is executed, what counts as unsupported, and what counts as traffic."""

import pytest
from buffer_orders import adapted
from ring_variants import ALGORITHMS, HEADS, START
from test_homework import needs
from test_real_libraries import own_fork_server  # noqa: F401

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.interop.homework import mpi_api
from ringlab.interop.homework.unsupported import UnsupportedCall

pytestmark = pytest.mark.slow

EXCHANGE = "comm.Sendrecv(out, right, recvbuf=got, source=left)"
HELLO = "comm = MPI.COMM_WORLD\nprint(comm.gather(1))\n"
GUARD = "if __name__ == '__main__':\n"
DEMO = "ring(np.ones(8), np.zeros(8), MPI.COMM_WORLD)\n"


@pytest.fixture
def check(tmp_path):
    def checked(top="", hop="1", exchange=EXCHANGE, algorithm="chunked", dtype="float64", **options):
        source = HEADS["mpi4py"] + START + ALGORITHMS[algorithm].replace("EXCHANGE", exchange)
        ring = adapted(tmp_path, source.replace("rank + 1", f"rank + {hop}") + top, "mpi4py", dtype=dtype)
        return rl.check(ring, **{"ranks": 3, "wire": "virtual", "confirm": False, "seed": 0} | options)

    return checked


@pytest.mark.parametrize(
    ("top", "hop"),
    [
        (HELLO + "ONE = 1\nHOP = ONE\n", "HOP"),
        ("HOP = [1]\n" + HELLO + "print(comm.gather(HOP[0]), HOP)\nall_hops = comm.gather(HOP)\n", "HOP[0]"),
        ("S = {}\n" + GUARD + "    S['hop'] = 1\n    x = np.ones(S['hop'])\n    " + DEMO, "S['hop']"),
        ("HOP = 1\n" + DEMO + "HOP = 2\n", "HOP"),
        ("S = [1]\n" + HELLO + DEMO + "with open('log', 'w') as file:\n    np.savetxt(file, S)\n", "S[0]"),
        ("KIND = np.dtype('i1')\n" + GUARD + "    ring(np.ones(8, KIND), None, None)\n", "KIND.itemsize"),
        (HELLO + "SEED = 7\nnp.random.seed(SEED)\n", "(np.random.rand() == np.random.RandomState(7).rand())"),
        ("from multiprocessing import Process\nHOP = 1\nProcess(target=ring).start()\nHOP = 2\n", "HOP"),
        (HELLO + "HOP = min(comm.Get_size(), 1)\nfor n in (8, 9):\n    comm.Barrier()\n    " + DEMO, "HOP"),
        ("HOP = 1\n" + HELLO + DEMO + "HOP = 2\n", "HOP"),
        (HELLO + "timed = print(ring)\nHOP = 1\n", "HOP"),
        (
            "from argparse import *\np = ArgumentParser()\np.add_argument('-n', default=1)\na = p.parse_args()\n",
            "a.n",
        ),
        ("import absent_package\nHOP = []\nfor i in (1,):\n    HOP.append(i)\n", "HOP[0]"),
    ],
)
def test_the_function_gets_the_globals_of_its_first_call(check, top, hop):
    assert check(top, hop)


@pytest.mark.parametrize(
    ("top", "hop", "reason"),
    [
        (HELLO + "for HOP in (1,):\n    pass\n", "HOP", "gather"),
        ("HOP = np.zeros(1, int)\nMPI.COMM_WORLD.Bcast(HOP)\n", "HOP[0]", "Bcast"),
        ("S = [{}]\n" + HELLO + "for row in S:\n    row['hop'] = 1\n", "S[0]['hop']", "gather"),
        ("S = {}\ndef main():\n    S['hop'] = 1\n    " + DEMO + GUARD + "    main()\n", "S['hop']", "main guard"),
        ("import sys\nHOP = int(sys.argv[1])\n", "HOP", "IndexError"),
        ("HOP = 0\ntry:\n    HOP = MPI.COMM_WORLD.bcast(1)\nexcept:\n    pass\n", "HOP", "bcast"),
        ("HOP = MPI.DOUBLE_COMPLEX\n", "HOP", "DOUBLE_COMPLEX"),
    ],
)
def test_a_function_that_needs_more_is_not_checked_with_the_reason(check, top, hop, reason):
    verdict = check(top, hop)
    assert verdict.family == "not_checked" and reason in verdict.lines[0] and "line" in "".join(verdict.lines[:2])


def test_nothing_else_runs_after_the_stop(check, tmp_path):
    assert check(HELLO + f"log = open({str(tmp_path / 'results.csv')!r}, 'w')\n")
    assert not (tmp_path / "results.csv").exists()


def test_a_top_level_that_never_ends_is_not_checked(check):
    assert check("while True:\n    pass\n", timeout=0.5).family == "not_checked"


def test_each_rank_has_its_own_neighbours_and_their_seed(check, tmp_path):
    helper = "import numpy as np\nfrom mpi4py import MPI\nnp.random.seed(0)\nME = MPI.COMM_WORLD.rank\n"
    (tmp_path / "common.py").write_text(helper, encoding="utf-8")
    hop = "common.ME - rank + (np.random.rand() == np.random.RandomState(0).rand())"
    assert check("import common\n", hop, ranks=(2, 3))


@pytest.mark.parametrize(
    ("call", "family"),
    [("MPI.Request.Waitany([])", "not_checked"), ("comm.Allreduce(out, got)", "raised"), ("comm.SendRecv()", "raised")],
)
def test_only_a_call_that_a_right_answer_could_make_is_not_checked(check, call, family):
    assert check(exchange=call).family == family


@pytest.mark.parametrize(
    "name", ["Mprobe", "Create_graph", "Bsend_init", "Ibcast", "Allgatherv", "iprobe", "Bsend", "Split"]
)
def test_a_call_of_the_real_library_is_not_taken_for_a_typing_mistake(name):
    with pytest.raises(UnsupportedCall):
        getattr(mpi_api.COMM_WORLD, name)


def test_freeing_a_request_after_its_wait_fails(check):
    exchange = "r = comm.Isend(out, right); comm.Recv(got, left); r.Wait(); r.{}()"
    assert check(exchange=exchange.format("free"))
    assert check(exchange=exchange.format("Free")).verdict == "EXCEPTION"


def test_homework_that_receives_first_is_told_to_use_a_non_blocking_send(check):
    verdict = check(exchange="comm.Recv(got, left); comm.Send(out, right)")
    assert "non-blocking" in verdict.to_dict()["hints"][2]


@pytest.mark.parametrize("dtype", ["float32", "float64"])
@pytest.mark.parametrize(("algorithm", "traffic"), [("chunked", 2 * (4 - 1) / 4), ("whole", 4 - 1)])
@pytest.mark.parametrize(
    "exchange",
    [
        "got = comm.sendrecv({'step': k, 'data': out}, right, source=left)['data']",
        "got = np.frombuffer(comm.sendrecv(out.tobytes(), right, source=left), out.dtype)",
        "comm.Sendrecv([out, MPI.BYTE], right, recvbuf=[got, MPI.BYTE], source=left)",
    ],
)
def test_labels_are_free_and_data_counts_in_full(check, exchange, algorithm, traffic, dtype):
    assert check(exchange=exchange, algorithm=algorithm, dtype=dtype, ranks=4).grades[4].sent == (traffic,) * 4


@pytest.mark.parametrize("is_racy", [False, True])
def test_a_global_scratch_buffer_neither_causes_nor_hides_a_race(is_racy):
    source = """\
import numpy as np
SCRATCH = {}
def ring(send, recv, comm):
    recv[:], out = send, send.copy()
    got = SCRATCH.setdefault(send.size, send.copy())
    for _ in range(comm.size - 1):
        got[:] = out
        request = comm.Irecv(got, (comm.rank - 1) % comm.size)
        comm.Send(got.copy() if is_racy else out, (comm.rank + 1) % comm.size)
        request.Wait()
        recv += got
        out = got.copy()
"""
    names = {"__name__": "__main__", "is_racy": is_racy}
    exec(source, names)
    verdict = rl.check(rl.interop.from_mpi4py(names["ring"]), ranks=3, confirm=False, seed=0)
    assert verdict.passed != is_racy


@needs("torch")
def test_a_torchrun_script_finds_its_rank_in_the_environment(tmp_path):
    exchange = "w = isend(out, (int(os.environ['RANK']) + 1) % P); dist.recv(got, left); w.wait()"
    source = HEADS["torch"] + START + ALGORITHMS["chunked"].replace("EXCHANGE", exchange)
    ring = adapted(tmp_path, source + "import os\nP = int(os.environ['WORLD_SIZE'])\n", "torch")
    assert rl.check(ring, ranks=3, wire="virtual", confirm=False)


@pytest.mark.parametrize(
    "write",
    [
        "log = open('results.csv', 'w')",
        "os.remove('results.csv')",
        "pathlib.Path('results.csv').rename('old.csv')",
        "os.makedirs('plots/today')",
        "os.system('echo > results.csv')",
        "with open('options.json', 'w') as file:\n    json.dump(S, file)",
        "import careless",
        "atexit.register(os.remove, 'results.csv')",
    ],
)
def test_loading_changes_nothing_on_disk_and_the_function_still_gets_its_globals(check, tmp_path, write):
    (tmp_path / "results.csv").write_text("100,0.1\n", encoding="utf-8")
    (tmp_path / "careless.py").write_text("open('results.csv', 'w')\n", encoding="utf-8")
    start = f"import atexit, json, os, pathlib\nos.chdir({str(tmp_path)!r})\nS = []\n"
    assert check(f"{start}{write}\nfor n in (1,):\n    S.append(n)\n", "S[0]")
    assert sorted(path.name for path in tmp_path.iterdir()) == ["answer.py", "careless.py", "results.csv"]
    assert (tmp_path / "results.csv").read_text(encoding="utf-8") == "100,0.1\n"


def test_a_library_below_the_files_folder_is_imported_once(check, tmp_path):
    (tmp_path / "lib" / "fragile-1.0.dist-info").mkdir(parents=True)
    once = "import sys\nassert not hasattr(sys, 'has_fragile')\nsys.has_fragile = ONE = 1\n"
    (tmp_path / "lib" / "fragile.py").write_text(once, encoding="utf-8")
    assert check(f"import sys\nsys.path.append({str(tmp_path / 'lib')!r})\nimport fragile\n", "fragile.ONE")


@pytest.mark.parametrize("order", ["s = comm.Isend(out, right); r = comm.Irecv(got, left)", None])
def test_a_buffer_that_is_read_before_its_wait_is_named_as_the_cause(check, order):
    posts = order or "r = comm.Irecv(got, left); s = comm.Isend(out, right)"
    assert check(exchange=f"{posts}; got = got.copy(); r.Wait(); s.Wait()").family == "pending_receive"


def test_a_scaled_input_is_not_said_to_equal_the_input(check):
    scaled = "plain = ring\ndef ring(data, result, comm):\n    plain(data, data.copy(), comm)\n    result[:] = data{}\n"
    assert "equals its own input" in str(check(scaled.format("")))
    assert "equals its own input" not in str(check(scaled.format(" / comm.size"), what="mean"))


def test_a_global_rank_is_named_if_the_file_is_not_loaded_on_each_rank():
    source = HEADS["mpi4py"].replace("rank, size = comm.rank,", "size =") + START + ALGORITHMS["whole"]
    names = {"__name__": "__main__", "rank": 0}
    exec(source.replace("EXCHANGE", EXCHANGE).replace("from mpi4py import MPI", ""), names)
    verdict = rl.check(rl.interop.from_mpi4py(names["ring"]), ranks=3, confirm=False, seed=0)
    assert not verdict and "global `rank` is 0" in str(verdict)


@pytest.mark.parametrize("name", ["total", "Team.total"])
def test_a_method_is_called_a_method(tmp_path, name):
    (tmp_path / "answer.py").write_text("class Team:\n    def total(self, data): ...\n", encoding="utf-8")
    with pytest.raises(rl.verdicts.BadInput, match="method of the class Team"):
        LearnerFunction.read(str(tmp_path / "answer.py"), name)
