"""No checker of an elective accepts an answer that is right only if the ranks are alike, or that ignores some ranks."""

import numpy as np
import pytest
from bank.submissions import SOLVED
from lesson_definitions import answered
from sweeps import one_in

import ringlab as rl

pytestmark = pytest.mark.slow
MEAN, SHARD = "messages.mean(axis=0)", "comm.reduce_scatter(grad) / comm.size"
STEPS, REPLIES = 'comm.all_gather(np.array([step]), order="rank")', "if update is not None]"
WRONG = [  # exercise, a part of its solution, and what replaces it
    ("two_stage", MEAN, "np.median(messages, axis=0)"),
    ("two_stage", MEAN, "messages[:2].mean(axis=0)"),
    ("two_stage", MEAN, "(messages[0] + messages[-1]) / 2"),
    ("two_stage", MEAN, "messages.sum(axis=0) / 2"),
    ("two_stage", MEAN, "messages[0]"),
    ("fedavg", REPLIES, REPLIES + "[:2]"),
    ("fedavg", REPLIES, REPLIES + "[-4:]"),
    ("fedavg", REPLIES, REPLIES + "; replies = replies[:1] + replies[1:][-1:]"),
    *(("resync", "np.array([step])", f"np.array([step if comm.rank != {rank} else -1])") for rank in range(5)),
    ("resync", STEPS, STEPS + "[:4]"),
    ("tolerance", "abs(terms).sum(axis=0)", "len(terms) * abs(terms[0])"),
    ("tolerance", "abs(terms).sum(axis=0)", "len(terms) * abs(terms[-1])"),
    ("tolerance", "total - terms.sum(axis=0)", "total - len(terms) * terms[0]"),
    ("replicas", "outputs[0].tobytes()", "outputs[-1].tobytes()"),
    ("replicas", "outputs[0].tobytes()", "max(every := [y.tobytes() for y in outputs], key=every.count)"),
    ("sharded", SHARD, "comm.own(grad)"),
    ("sharded", SHARD, "comm.reduce_scatter(grad * (comm.rank < 2)) / 2"),
    ("sharded", SHARD, "comm.reduce_scatter(grad / abs(grad).sum()) * abs(grad).sum() / comm.size"),
    ("push_sum", "for src in sources]", "for src in sources][:2]"),
    ("tensor_parallel", "comm.allreduce((U * V) @ B)", "comm.size * (U * V) @ B"),
    ("tensor_parallel", "comm.allreduce((U * V) @ B)", "comm.allreduce((U * V) @ B * (comm.rank < 2))"),
]


def function_in(source):
    defined = {}
    exec(source, {"__name__": "__main__", "np": np}, defined)
    (function,) = defined.values()
    return function


def passes_grading(exercise, answer, seed):
    return all(exercise.check(answer, cases).passed for cases in exercise.fresh(np.random.default_rng(seed)).values())


@pytest.mark.parametrize(("name", "old", "new"), one_in(2, WRONG))
def test_a_wrong_answer_fails_in_the_lesson_and_in_grading(name, old, new):
    assert SOLVED[name].count(old) == 1
    exercise, answer = getattr(rl.exercises, name), function_in(SOLVED[name].replace(old, new))
    outcome = exercise.check(answer)
    assert not outcome.passed and "raised" not in outcome.text, outcome
    assert not passes_grading(exercise, answer, seed=1)


@pytest.mark.parametrize("read", ["[:1]", "[-1:]", "[:: max(1, p - 1)]", "[1:]", "[:-1]"])
def test_a_test_of_an_allreduce_must_read_every_rank(read):
    lesson = answered("16", SOLVED["mutants"], "in allreduce(inputs)", f"in allreduce(inputs){read}")
    assert "every rank" in rl.exercises.mutants.check(lesson.looks_correct).text


def test_a_test_of_an_allreduce_must_give_the_ranks_different_inputs():
    lesson = answered("16", SOLVED["mutants"], "list(rng.standard_normal((p, n)))", "[rng.standard_normal(n)] * p")
    assert "never communicates" in rl.exercises.mutants.check(lesson.looks_correct).text


def test_a_ring_that_extrapolates_from_two_ranks_is_not_a_sum():
    def ring(chunks, rank, send, recv):
        p, whole = len(chunks), {rank: np.concatenate(chunks)}
        for k in range(2 * (p - 1)):
            outgoing = whole[(rank - k) % p]
            if rank % 2 == 0:
                send(outgoing, (rank + 1) % p)
            whole[(rank - k - 1) % p] = recv((rank - 1) % p)
            if rank % 2:
                send(outgoing, (rank + 1) % p)
        return np.array_split(p * (whole[0] + whole[p - 1]) / 2, p)  # right if the inputs grow evenly with the rank

    assert "P = 3: wrong result" in rl.exercises.deadlock.check(ring).text


@pytest.mark.parametrize("owner", [0, -1])
@pytest.mark.parametrize("share", ["all", "one rank's"])
def test_the_owner_may_keep_the_second_error_in_its_own_residual(owner, share):
    def two_stage_updates(grads, rates, compress):
        residual = np.zeros(grads.shape[1:])
        for grad, rate in zip(grads, rates):
            messages = np.array([compress(x) for x in residual + rate * grad])
            residual += rate * grad - messages
            update = compress(messages.mean(axis=0))
            residual[owner] += (len(grad) if share == "all" else 1) * (messages.mean(axis=0) - update)
            yield update

    exercise = rl.exercises.two_stage
    assert (
        exercise.check(two_stage_updates).passed == passes_grading(exercise, two_stage_updates, 2) == (share == "all")
    )


def test_compressing_only_the_mean_loses_nothing_but_is_not_two_stages():
    answer = function_in(SOLVED["two_stage"].replace("compress(row)", "row"))
    assert "without the ranks' compression" in rl.exercises.two_stage.check(answer).text
