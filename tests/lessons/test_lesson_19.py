"""The capstone: feedback at each stage, credit per stage, and a finished trainer that survives a real kill."""

import json
import textwrap
from functools import partial
from types import SimpleNamespace

import numpy as np
import pytest
from bank import submissions
from bank.capstone import STAGES
from lesson_definitions import NOTEBOOKS, answered, definitions
from sweeps import one_in

import ringlab as rl
from ringlab.classroom.exercises import _capstone
from ringlab.classroom.grading import editions, worker
from ringlab.classroom.lessons import exercise_finder
from ringlab.verdicts import BadInput

pytestmark = pytest.mark.slow
solved = partial(answered, "19", "".join(STAGES.values()), seconds_per_element=1e-6)


def check(stage, lesson):
    """Run the last line of the stage's cell, which is its check."""
    cells = ("".join(cell["source"]) for cell in submissions.notebook("19")["cells"])
    (line,) = (text.splitlines()[-1] for text in cells if f"rl.exercises.{stage}.check(" in text)
    return eval(line, vars(lesson))


def ring(body):
    """An edit that replaces the schedule of `ring_sum`."""
    return (
        "    p = len(chunks)\n",
        f"    p = len(chunks)\n{textwrap.indent(textwrap.dedent(body), '    ')}\n    return chunks\n",
    )


ANTICLOCKWISE = (
    "    p = len(chunks)\n",
    (
        "    p, rank, out, into = len(chunks), -rank, send, recv\n"
        "    send, recv = lambda x, to: out(x, -to % p), lambda source: into(-source % p)\n"
    ),
)
THERE_AND_BACK = ring("""
    for k in range(p - 1):
        send(chunks[(rank - k - 1) % p], (rank + 1) % p)
        chunks[(rank - k - 2) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank + k) % p], (rank - 1) % p)
        chunks[(rank + k + 1) % p] = recv((rank + 1) % p)""")
ALL_TO_ALL = ring("""
    for k in range(1, p):
        send(chunks[(rank + k) % p], (rank + k) % p)
        chunks[rank] += recv((rank - k) % p)
    for k in range(1, p):
        send(chunks[rank], (rank + k) % p)
        chunks[(rank - k) % p] = recv((rank - k) % p)""")
ONE_CHUNK_AT_A_TIME = ring("""
    for c in range(p):
        for k in range(2 * (p - 1)):
            if rank == (c + k) % p:
                send(chunks[c], (rank + 1) % p)
            if rank == (c + k + 1) % p:
                chunks[c] = recv((rank - 1) % p) + (chunks[c] if k < p - 1 else 0)""")
FINAL_ROUNDING = "        chunks[i] = narrow(chunks[i]).astype(np.float32)"
ROUNDS_OWN_CHUNK = ("for i in range(len(chunks)):", "for i in [rank]:")  # right if rank r completes chunk r
WEIGHT = "len(mine) / len(batch) * grad"
BOUND = "p * 2.0**-8 * magnitude"
START = "request = comm.iallreduce(flat, algorithm=algorithm)"
SAVE_IF = "comm.rank == 0 and (step + 1) % job.save_every == 0"
ALGORITHM_OF_BUCKET = "for _ in bucket], algorithm))"
BROKEN = {  # one mistake in each stage that others build on
    "ring_sum": ("] += recv", "] = recv"),
    "bucketing": ("+ size > cap", "+ size >= cap", "part.reshape(grad.shape)", "part"),
    "overlap": ("    finishes = []", "    finishes, grads = [], iter(list(grads))"),
}
RIGHT = [
    ("ring_sum", ANTICLOCKWISE),
    ("ring_sum", THERE_AND_BACK),
    ("ring_sum", ("        send(chunks[(rank - k) % p],", "        send(chunks[(rank - k) % p].copy(),")),
    ("bucketing", ("    return buckets", "    return (range(b[0], b[-1] + 1) for b in buckets)")),
    ("bucketing", ("    return buckets", "    return tuple(map(np.array, buckets))")),
    ("bucketing", ("algorithm=algorithm)", "algorithm=algorithm, out=flat)")),
    ("overlap", ("[next(grads) for _ in bucket]", "[grad for _, grad in zip(bucket, grads)]")),
    ("overlap", ("    return [total for finish in finishes for total in finish()]",
                 "    return tuple(sum([finish() for finish in finishes[::-1]][::-1], []))")),
    ("overlap", ("def start_bucket(comm, grads, algorithm)", "def start_bucket(comm, grads, algorithm, label=None)",
                 ALGORITHM_OF_BUCKET, "for _ in bucket], algorithm, label=bucket))")),
    ("bf16_wire", (BOUND, "((1 + 2.0**-8) ** p - 1) * magnitude + 1e-38", *ANTICLOCKWISE)),
    ("bf16_wire", (BOUND, "p / (256 - p) * magnitude", "send(narrow(x), to)", "send(narrow(x).view(np.uint16), to)",
                   "recv(source).astype", "recv(source).view(ml_dtypes.bfloat16).astype")),
    ("bf16_wire", (BOUND, "(p + 1) / 256 * magnitude", FINAL_ROUNDING, "        pass",
                   "send(narrow(x), to)", "(np.copyto(x, narrow(x)), send(narrow(x), to))")),
    ("bf16_wire", (*THERE_AND_BACK, *ROUNDS_OWN_CHUNK)),
    ("bf16_wire", ("send(narrow(x), to)", "send((rank, narrow(x)), to)", "recv(source).", "recv(source)[1].")),
    ("bf16_wire", (*THERE_AND_BACK, *ROUNDS_OWN_CHUNK, "(rank - k - 2)", "(rank - k)")),  # its ring is broken
    ("step_time", ("    return done", "    sizes.clear()\n    return np.float32(done)")),
    ("step_time", ("(alpha + beta * nbytes / p)", "(alpha + beta * itemsize * np.ceil(nbytes / itemsize / p))")),
    ("resume", (WEIGHT, "len(mine) * grad", "v + grad", "v + grad / comm.allreduce(np.array([len(mine)]))[0]")),
    ("resume", ("batch[comm.rank :: comm.size]", "np.array_split(batch, comm.size)[comm.rank].tolist()",
                SAVE_IF, f"{SAVE_IF} or comm.rank == 0 and step + 1 == len(job.batches)")),
    ("resume", (SAVE_IF, "False", "        batch = job", ("        if comm.rank == 0 and step % job.save_every == 0:\n"
                "            save(dict(step=step, params=params, velocity=velocity))\n        batch = job"))),
    ("resume", ("reversed(params)]", "job.backward(comm, params, job.batches[0])]",  # a trial, and a count summed once
                "    for step in", "    n = comm.allreduce(np.ones(1), algorithm=job.algorithm)[0]\n    for step in",
                ":: comm.size", ":: int(n)")),
    ("resume", ("        grads = (", ("        counts = np.eye(comm.size)[comm.rank] * len(mine)\n"  # one for each rank
                "        n = int(comm.allreduce(counts, algorithm=job.algorithm).sum())\n        grads = ("),
                "/ len(batch)", "/ n")),
    ("resume", ("    for step in", ("    trial = job.backward(comm, params, job.batches[-1])\n"  # a whole warm-up step
                "    sum_gradients(comm, trial, sizes, job.cap, job.algorithm)\n    for step in"))),
]  # fmt: skip
WRONG = [
    ("ring_sum", BROKEN["ring_sum"], "not right yet"),
    ("ring_sum", ALL_TO_ALL, "2 neighbours"),
    ("ring_sum", ONE_CHUNK_AT_A_TIME, "a ring takes 14"),
    ("ring_sum", ring("rl.ring_allreduce(chunks, rank, send, recv)"), "no credit"),
    ("bucketing", ("+ size > cap", "+ size >= cap"), "fits in the bucket before"),
    ("bucketing", ("+ size > cap", ">= cap"), "exceeds the cap"),
    ("bucketing", ("+ size > cap", "+ size > cap or len(buckets[-1]) == 8"), "fits in the bucket before"),
    ("bucketing", ("buckets = []", "buckets = [[]]"), "very first gradient"),
    ("bucketing", ("    return buckets", "    return buckets[:-1]"), "from 2 on are in no bucket"),
    ("bucketing", ("append(i)", "append(size)", "sizes[j]", "j"), "indices"),
    ("bucketing", ("    return finish\n", "    return finish()\n"), "not a function"),
    ("bucketing", (", algorithm=algorithm", ""), "never ran"),
    ("bucketing", (START, f"{START}\n    request.wait()"), "blocks"),
    ("bucketing", (START, "", "request.wait()", "comm.allreduce(flat, algorithm=algorithm)"), "only when `finish`"),
    ("bucketing", ("grad.ravel()", "grad"), "same number of dimensions"),
    ("bucketing", ("grad.ravel()", "grad.ravel('K')"), "wrong places"),
    ("bucketing", ("grad.ravel()", "grad.ravel().astype('f2').astype('f4')"), "Element 1 is"),
    ("bucketing", ("part.reshape(grad.shape)", "part"), "but are flat"),
    ("bucketing", ("request.wait()", "(request.wait(), flat)[1]"), "rank's own gradients"),
    ("bucketing", ("iallreduce(flat,", "iallreduce(flat, 'mean',"), "means"),
    ("bucketing", ("iallreduce(flat,", "iallreduce(flat * 3, 'mean',"), "on 2 ranks"),
    ("bucketing", ("iallreduce(flat,", "iallreduce(flat.astype(float),"), "float64"),
    ("overlap", BROKEN["overlap"], "Nothing overlaps"),
    ("overlap", (ALGORITHM_OF_BUCKET, f"{ALGORITHM_OF_BUCKET}\n        finishes[-1]()"), "backward pass waited"),
    ("overlap", (ALGORITHM_OF_BUCKET, f"{ALGORITHM_OF_BUCKET}\n        [f() for f in finishes[:-1]]"), "slow network"),
    ("overlap", ("[next(grads) for _ in bucket]", "[grads[i] for i in bucket]"), "not subscriptable"),
    ("overlap", ("[total for finish in finishes for total in finish()]", "[f() for f in finishes]"), "one flat list"),
    ("overlap", ("for total in finish()]", "for total in [np.concatenate(finish(), axis=None)]]"), "whole buckets"),
    ("overlap", ("make_buckets(sizes, cap):\n        fin", "make_buckets(sizes, 30):\n        fin"), "cap of 12"),
    ("overlap", ("    finishes = []", ("    import itertools\n    finishes = []\n"
                 "    grads = (a for a, _ in itertools.pairwise(itertools.chain(grads, [0])))")), "next gradient"),
    ("bf16_wire", (FINAL_ROUNDING, "        pass"), "not a bf16 number"),
    ("bf16_wire", (*ALL_TO_ALL, "def ring_sum", "def direct", "    ring_sum(", "    direct("), "not a ring"),
    ("bf16_wire", ROUNDS_OWN_CHUNK, "not a bf16 number"),
    ("bf16_wire", ("send(narrow(x), to)", "send(narrow(x).astype(np.float32), to)"), "2 times the bytes"),
    ("bf16_wire", ("ml_dtypes.bfloat16", "np.float16"), "range of fp16"),
    ("bf16_wire", ("x.astype(ml_dtypes.bfloat16)", "(x.view('u4') >> 16).astype('u2').view(ml_dtypes.bfloat16)"),
     "nearest"),
    ("bf16_wire", (BOUND, "(p - 1) * 2.0**-8 * magnitude"), "one rounding short"),
    ("bf16_wire", (BOUND, "3 * p**0.5 * 2.0**-8 * magnitude"), "With 10 ranks"),
    ("bf16_wire", (BOUND, "min(p, 32) * 2.0**-8 * magnitude"), "With 37 ranks"),
    ("bf16_wire", (BOUND, "magnitude"), "worst error is only"),
    ("bf16_wire", (BOUND, "2 * (p - 1) * 2.0**-8 * magnitude"), "again is exact"),
    ("bf16_wire", (BOUND, "p * 2.0**-11 * magnitude"), "is 0.5 u A"),
    ("bf16_wire", (BOUND, "p * 2.0**-8"), "absolute error"),
    ("bf16_wire", (BOUND, "p * 2.0**-8 * magnitude**2"), "not proportional"),
    ("step_time", ("2 * (p - 1) * (alpha", "(p - 1) * (alpha"), "in 6 rounds"),
    ("step_time", ("2 * (p - 1) * (alpha", "(p + 2) * (alpha"), "in 2 rounds"),
    ("step_time", ("nbytes / p", "nbytes"), "of 600 bytes"),
    ("step_time", ("(alpha + beta", "max(alpha, beta"), "takes 0.0132 s"),
    ("step_time", ("itemsize * sum", "4 * sum"), "of 300 bytes"),
    ("step_time", ("sum(sizes[i] for i in bucket)", "cap"), "[600], [0], 1800"),
    ("step_time", ("    return done", "    return done - sum(seconds)"), "from 0.05 to 0.056 s"),
    ("step_time", ("max(ready, done)", "ready"), "from 0.006 to 0.012 s"),
    ("step_time", ("max(ready, done)", "max(sum(seconds), done)"), "from 0.03 to 0.03204 s"),
    ("step_time", ("bucket[-1] + 1", "bucket[0] + 1"), "from 0.03 to 0.078 s"),
    ("resume", (WEIGHT, "grad / comm.size"), "differ in size"),
    ("resume", (WEIGHT, "grad"), "without weights"),
    ("resume", (WEIGHT, "len(mine) * grad"), "by its number of samples"),
    ("resume", (WEIGHT, f"{WEIGHT} / comm.size"), "by the number of ranks"),
    ("resume", ("len(batch) * grad", "10 * grad"), "the final weights differ"),
    ("resume", ("job.momentum", "0.7"), "the final weights differ"),
    ("resume", ("job.learning_rate", "0.2"), "the final weights differ"),
    ("resume", ("job.cap", "12"), "makes buckets of"),
    ("resume", ("v[:] =", "v ="), "every step with a velocity of zero"),
    ("resume", ("sums[::-1]", "sums"), "could not be broadcast"),
    ("resume", ("for w in reversed(params)", "for w in params"), "order of arrival"),
    ("resume", ("sum_gradients(comm, grads, sizes, job", "sum_gradients(comm, iter(list(grads)), sizes, job"),
     "overlaps"),
    ("resume", ("[w.size for w in reversed(params)]", "[10, 1280, 128, 16384, 128]"), "StopIteration"),
    ("resume", ("job.backward(comm, params, mine)", "model.gradients(params, np.ones((len(mine), 64)), mine % 10)",
                "    state = ", "    model = rl.training.model\n    state = "), "matmul"),
    ("resume", ("sum_gradients(comm, grads, sizes, job", "sum_gradients(comm, [*grads], sizes, job"), "iterator"),
    ("resume", ("job.algorithm", "ring_sum"), "never ran"),
    ("resume", ("job.batches[step]", "np.unique(job.batches[step])"), "exactly one rank"),
    ("resume", ("comm.rank :: comm.size", "comm.rank :: state.setdefault('p', comm.size)",
                "save({", "save({'p': state['p'], "), "exactly one rank"),
    ("resume", ("comm.rank == 0 and ", ""), "other than 0"),
    ("resume", (SAVE_IF, "False"), "does not call `save`"),
    ("resume", (SAVE_IF, "comm.rank == 0"), "must be after [3, 6]"),
    ("resume", ("(step + 1) % job.save_every", "step % job.save_every"), "after steps [1, 4, 7]"),
    ("resume", ("% job.save_every", "% 3"), "must be after [4, 8]"),
    ("resume", (SAVE_IF, f"{SAVE_IF} and not checkpoint"), "after resuming at step 3"),
    ("resume", ('"step": step + 1', '"step": step + 1 - state["step"]'), "resuming again"),
    ("resume", ('"step": step + 1', '"step": step'), "[2, 3, 4, 5, 6, 7] instead of [3,"),
    ("resume", ("checkpoint or {", "{"), "batches [0, 1,"),
    ("resume", ('state["velocity"]', "[0 * w for w in job.params]"), "resuming with a velocity of zero"),
]  # fmt: skip


@pytest.mark.parametrize(("stage", "edits"), RIGHT)
def test_unusual_right_answers_pass(stage, edits):
    outcome = check(stage, solved(*edits))
    assert outcome, outcome


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize(("stage", "edits", "hint"), one_in(2, WRONG))
def test_a_natural_mistake_gets_its_own_hint(monkeypatch, stage, edits, hint):
    monkeypatch.setattr(_capstone, "replacements", lambda *_: {})  # the earlier stages are correct: save checking them
    outcome = check(stage, solved(*edits))
    assert not outcome and hint in getattr(outcome, "text", repr(outcome)), outcome


@pytest.mark.parametrize(
    ("stage", "edits"),
    [
        ("bucketing", (START, "request = comm.iallreduce(flat, algorithm=algorithm); own = flat",
                       "np.split(request.wait(),", "np.split(0 * request.wait() + comm.size * own,")),
        ("overlap", ("[next(grads) for _ in bucket]", "[next(grads) * (comm.rank == 0) * comm.size for _ in bucket]")),
        ("bf16_wire", ("def narrow(x):", "for c in chunks: c *= len(chunks) * (rank == 0)\n    def narrow(x):")),
        ("resume", (WEIGHT, "(comm.rank == 0) * grad")),
    ],
)  # fmt: skip
def test_what_is_right_only_for_identical_ranks_fails(monkeypatch, stage, edits):
    monkeypatch.setattr(_capstone, "replacements", lambda *_: {})
    outcome = check(stage, solved(*edits))
    assert not outcome and "raised" not in outcome.text, outcome


def test_a_two_way_ring_is_a_ring():
    assert rl.exercises.ring_sum.check(definitions("04").two_way_ring)


def test_no_cause_is_named_without_evidence():
    outcome = check("bucketing", solved("    return finish\n", "    grads.clear()\n    return finish\n"))
    assert outcome.text.endswith("13 gradients went in, 0 came out")


def test_later_stages_pass_although_the_earlier_ones_are_wrong():
    for stage, before in (("overlap", 2), ("bf16_wire", 3), ("step_time", 3), ("resume", 3)):
        lesson = solved(*(text for edits in list(BROKEN.values())[:before] for text in edits))
        functions = dict(vars(lesson))
        assert check(stage, lesson), stage
        assert all(getattr(lesson, name) is function for name, function in functions.items())


def test_a_reference_function_earns_no_credit_in_its_own_stage():
    lesson = solved()
    vars(lesson).update({name: getattr(rl.exercises.reference, name) for name in _capstone.FUNCTIONS})
    assert all("no credit" in repr(check(stage, lesson)) for stage in list(STAGES)[:4])
    assert check("resume", lesson)


def graded(notebook, tmp_path):
    path = tmp_path / "19_capstone.ipynb"
    path.write_text(json.dumps(notebook), encoding="utf-8")
    return {
        mark.exercise: mark.share for mark in worker.judge(path, exercise_finder.lessons(NOTEBOOKS / path.name), seed=7)
    }


def test_each_mistake_costs_only_its_own_part_of_a_stage(tmp_path):
    cells = {**STAGES, "ring_sum": STAGES["ring_sum"].replace(*ALL_TO_ALL)}
    cells["bucketing"] = cells["bucketing"].replace("+ size > cap", "+ size >= cap")
    cells["overlap"] = ""  # still the stub, and borrowed in a cell of its own
    cells["bf16_wire"] = cells["bf16_wire"].replace(FINAL_ROUNDING, "        pass")
    cells["resume"] = cells["resume"].replace('"step": step + 1', '"step": step')
    notebook = submissions.notebook("19", *filter(None, cells.values()))
    place = next(i for i, cell in enumerate(notebook["cells"]) if cell["id"] == "capstone-overlap")
    borrowing = "sum_gradients = rl.exercises.reference.sum_gradients"
    notebook["cells"].insert(place + 1, {"cell_type": "code", "metadata": {}, "source": borrowing})
    assert graded(notebook, tmp_path) == dict(zip(STAGES, [0.75, 0.5, 0, 0.5, 1, 0.5]))


def test_a_released_copy_is_graded_stage_by_stage_too(tmp_path):
    """Its checks take the earlier stages as arguments. Here stage 1 is still the stub, and stage 2 does not parse."""
    (edition,) = (one for one in editions.released() if (one.release, one.id) == ("8efe893", "19"))
    notebook = submissions.notebook("19", *list(STAGES.values())[1:])
    cells = [cell for cell in notebook["cells"] if cell["id"].startswith("capstone-")]
    for cell, exercise in zip(cells, edition.exercises, strict=True):
        answer = "".join(cell["source"]).splitlines()[:-1]
        cell["source"] = "\n".join([*answer, exercise.program.splitlines()[-1]]).replace("return buckets", "return (")
    assert graded(notebook, tmp_path) == dict(zip(STAGES, [0, 0, 1, 1, 1, 1]))


def test_the_grader_uses_the_cases_of_the_notebook_whatever_the_seed():
    for module in (getattr(rl.exercises, stage) for stage in list(STAGES)[1:]):
        assert not hasattr(module, "fresh")


def test_the_timeline_shows_the_rank_that_is_asked_for():
    def step(comm):
        with comm.region("work"):
            comm.sleep(comm.rank + 1.0)

    run = rl.launch(step, 3, "virtual")
    assert [(bar.rank, bar.end) for bar in rl.timeline(run, rank=1).bars] == [(1, 2.0)]
    with pytest.raises(BadInput, match="rank=3 is not in this run"):
        rl.timeline(run, rank=3)


@pytest.mark.parametrize(("seed", "victim", "message"), [(0, 2, 300), (1, 0, 230)])
def test_the_finished_trainer_survives_a_real_kill(capsys, seed, victim, message):
    model, (images, labels) = rl.training.model, rl.training.digits()
    lesson = solved(model=model, images=images.astype(np.float32), labels=labels)
    params = [array.astype(np.float32) for array in model.start((64, 32, 16, 10), seed)]
    batches = np.random.default_rng(seed).integers(1536, size=(30, 128))
    job = SimpleNamespace(params=params, batches=batches, learning_rate=0.05, momentum=0.9, cap=1000, save_every=10)
    alone, distances = lesson.train_alone(job), []
    for job.algorithm in (lesson.ring_sum, lesson.ring_bf16):
        replicas, losses = lesson.supervise(job, 4, [rl.faults.crash(rank=victim, round=message)])
        assert f"rank {victim} was killed" in capsys.readouterr().out
        final = [model.flatten(replica) for replica in replicas]
        assert len(final) == 3 and all(np.array_equal(final[0], other) for other in final)
        assert 30 < len(losses) <= 40 and losses[-1] < 0.6 * losses[0]
        distances.append(np.linalg.norm(final[0] - model.flatten(alone)) / np.linalg.norm(final[0]))
    assert distances[0] < min(1e-3, distances[1] / 3) and distances[1] < 0.03


def test_measuring_and_training_hide_a_leftover_print(capsys):
    def prints(comm, *_):
        print("leftover")
        return comm.rank

    lesson = definitions("19", naive=range(2), network=rl.Network(alpha=1e-3, beta=1e-7))
    lesson.timed_step = lesson.worker = prints
    assert list(lesson.measure(1, None)) == list(lesson.measure(1, None, "pipe")) == [0, 1]
    replicas, _ = lesson.supervise(None, 2, [])
    assert list(replicas) == [0, 1]
    assert capsys.readouterr().out == ""


def test_most_of_the_blocking_step_is_communication():
    model, (images, labels) = rl.training.model, rl.training.digits()
    params = [array.astype(np.float32) for array in model.start((64, 128, 128, 128, 10))]
    lesson = definitions("19", model=model, images=images.astype(np.float32), labels=labels, initial=params)
    lesson.seconds_per_element = 1e-6
    step = rl.launch(lesson.naive_step, 4, "virtual", network=rl.Network(alpha=1e-3, beta=1 / 10e6))
    assert step.seconds > 2 * 1e-6 * sum(array.size for array in params)


def test_the_numbers_in_the_text():
    sizes = [10, 1280, 128, 16384, 128, 16384, 128, 8192]
    step_time = solved().step_time

    def milliseconds(cap=18_000, itemsize=2, beta=1e-7):
        return 1e3 * step_time(sizes, [1e-6 * size for size in sizes], cap, 4, 1e-3, beta, itemsize)

    assert (round(milliseconds(itemsize=4)), round(milliseconds())) == (62, 54)
    assert milliseconds() < min(milliseconds(cap=1), milliseconds(cap=50_000))
    assert 0 < milliseconds(cap=9_000) - milliseconds() < 0.5
    assert [round(milliseconds(cap=cap)) for cap in (1, 9_000, 50_000)] == [61, 54, 61]
    assert 0.5 < milliseconds(beta=1e-5) / milliseconds(itemsize=4, beta=1e-5) < 0.52
