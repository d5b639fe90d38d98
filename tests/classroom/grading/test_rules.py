"""The grader agrees with the check, and a bug never raises the credit, on generated homework."""

import itertools
import random

import pytest
from bank.handed_in import SETUP, save
from ring_variants import ALGORITHMS, HEADS, START

import ringlab as rl
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.classroom.grading import worker
from ringlab.classroom.lessons import exercise_finder

pytestmark = pytest.mark.slow

EXCHANGE = "comm.Sendrecv(out, right, recvbuf=got, source=left)"
RING = HEADS["mpi4py"] + START + ALGORITHMS["chunked"].replace("EXCHANGE", EXCHANGE)
RANKS = "comm = MPI.COMM_WORLD\nME, P = comm.rank, comm.size\n"
DEMO = "x = np.ones(8)\nring(x, x.copy(), MPI.COMM_WORLD)\n"
BEFORE = ["", "import os, sys\n", "import absent_package\n", "print(MPI.COMM_WORLD.gather(1))\n", "1 / 0\n"]
SETTINGS = [
    RANKS,
    "def setup():\n    global ME, P\n    ME, P = MPI.COMM_WORLD.rank, MPI.COMM_WORLD.size\nsetup()\n",
    "ME, P = 0, 1\nif __name__ == '__main__':\n    " + RANKS.replace("\n", "\n    ") + "pass\n",
    RANKS + "P = comm.bcast(P)\n",
    RANKS + "P = eval('P')\n",
]
AFTER = ["", DEMO, DEMO + "P = 0\nraise SystemExit\n"]
BUGS = {
    "one rank": ("    result[:] = data\n", "    result[:] = data * (size > 1)\n"),
    "three ranks": ("    parts =", "    result *= size != 3\n    parts ="),
    "uneven": ("split(result, size)", "split(result[: len(result) // size * size], size)"),
    "short": ("2 * size - 2", "2 * size - 3"),
    "costly": (
        "        got = blank(into)\n",
        "        got = blank(into)\n        comm.sendrecv(data, right, source=left)\n",
    ),
}


def checked(path, source, **options):
    path.write_text(source, encoding="utf-8")
    ring = rl.interop.from_mpi4py(LearnerFunction.read(str(path), "ring"))
    return rl.check(ring, wire="virtual", confirm=False, seed=0, **options)


def graded(path):
    cells = (
        SETUP,
        "def ring(data, result, comm):\n    return None",
        "assert rl.check(rl.interop.from_mpi4py(ring), ranks=3)",
    )
    (mark,) = worker.judge(path, exercise_finder.lessons(save(path.with_name("hw.ipynb"), *cells)))
    return mark


@pytest.mark.parametrize("seed", [*range(5), *(pytest.param(one, marks=pytest.mark.night) for one in range(5, 60))])
def test_the_grader_gives_the_verdict_of_the_check_or_a_review(tmp_path, seed):
    rng, setting = random.Random(seed), SETTINGS[seed % len(SETTINGS)]
    ring = RING.replace("comm.rank, comm.size", "ME, P").replace(*rng.choice([("", ""), ("", ""), BUGS["short"]]))
    source = ring + rng.choice(BEFORE) + setting + rng.choice(AFTER)
    verdict, mark = checked(tmp_path / "ada.py", source, ranks=3), graded(tmp_path / "ada.py")
    if verdict.family == "not_checked" or "eval" in source:
        assert mark.verdict == "LOOK"
    else:
        assert (mark.verdict, mark.share) == (verdict.verdict or "PASSED", verdict.credit)


def test_a_notebook_with_a_global_rank_gets_its_grade(tmp_path):
    ring = RING.replace("comm.rank, comm.size", "ME, P")
    assert graded(save(tmp_path / "ada.ipynb", SETUP, ring, RANKS, DEMO)).verdict == "PASSED"


def test_a_definition_that_is_left_out_does_not_uncover_a_built_in(tmp_path):
    ring = RING.replace("comm.rank, comm.size", "comm.rank, eval('comm.size')")
    (tmp_path / "ada.py").write_text(ring + "if False:\n    eval = None\n", encoding="utf-8")
    assert graded(tmp_path / "ada.py").verdict == "LOOK"


@pytest.mark.parametrize("op", ["sum", "max"])
@pytest.mark.parametrize("seed", [0, *(pytest.param(one, marks=pytest.mark.night) for one in range(1, 20))])
def test_adding_a_bug_never_raises_the_credit(tmp_path, op, seed):
    source = RING.replace("into + got", "np.maximum(into, got)") if op == "max" else RING
    credits = [1.0]
    for bug in random.Random(seed).sample(sorted(BUGS), 4):
        source = source.replace(*BUGS[bug])
        credits.append(checked(tmp_path / "ada.py", source, ranks=(1, 2, 3, 4), op=op, at_most="ring").credit)
    assert credits[1] < 1
    assert all(later <= earlier for earlier, later in itertools.pairwise(credits)), credits


def test_a_wrong_maximum_keeps_the_share_of_rank_counts_that_pass(tmp_path):
    source = RING.replace("into + got", "np.maximum(into, got)").replace(*BUGS["three ranks"])
    assert checked(tmp_path / "ada.py", source, ranks=(2, 3), op="max").credit == 1 / 2
