"""An answer in another style, with one mistake: the report is about the mistake, and not about the style."""

import numpy as np
import pytest
from bank.mistakes import GATHER, MEAN, RING, check, define, marked_lines, sentences

import ringlab as rl
from ringlab.classroom.harness.call_function import ask

pytestmark = pytest.mark.slow
NO_SECOND_LOOP = {7: "", 8: "", 9: ""}
ROTATED = {
    2: "p = len(chunks); chunks[:] = chunks[rank:] + chunks[:rank]",
    5: "send(chunks[-k], right)",
    6: "chunks[-k - 1] += recv(left)",
    8: "send(chunks[1 - k], right)",
    9: "chunks[-k] = recv(left)",
    10: "return chunks[-rank:] + chunks[:-rank]",
}
# The edits that make the style, the mistake, what the report says, and what it must not say.
STYLES = {
    "keeps the result of send": (
        RING, {5: "request = send(chunks[rank - k], right)"}, {10: "pass"}, "without reaching a `return`", "request",
    ),
    "sends a dict": (
        RING, {5: "send({'x': chunks[rank - k]}, right)", 6: "chunks[rank - k - 1] += recv(left)['x']"},
        {6: "chunks[rank - k - 1] = recv(left)['x']"}, "line 6 changes", "line 5",
    ),
    "sends the index first": (
        RING, {5: "send(rank - k, right); send(chunks[rank - k], right)", 6: "i = recv(left); chunks[i] += recv(left)"},
        {6: "i = recv(left); chunks[i] = recv(left)"}, "line 6", "not one of the chunks",
    ),
    "sends bytes": (
        RING, {5: "send(chunks[rank - k].tobytes(), right)",
               6: "chunks[rank - k - 1] += np.frombuffer(recv(left), chunks[0].dtype)"},
        {6: "chunks[rank - k - 1] = np.frombuffer(recv(left), chunks[0].dtype)"}, "line 6", "line 5",
    ),
    "indexes another list": (
        RING, {6: "c = chunks[rank - k - 1]; peers = [left, right]; c += recv(peers[0])"},
        {8: "send(chunks[(rank - k) % p], right)"}, "line 8 sends `chunks[0]`", "original",
    ),
    "sums in place": (MEAN, {}, {5: "n = count; comm.allreduce(n)"}, "line 5 discards", "line 4"),
    "rotates": (RING, ROTATED, {8: "send(chunks[(rank + 1 - k) % p], right)"}, "sends original chunk 3", "chunks[3]"),
    "counts within a phase": (
        RING,
        {4: "for s in range(2 * p - 2):\n    k = s % (p - 1)", 5: "send(chunks[(rank - s) % p], right)",
         6: "i, x = (rank - s - 1) % p, recv(left)\nchunks[i] = chunks[i] + x if s < p - 1 else x", **NO_SECOND_LOOP},
        {5: "send(chunks[(rank - k) % p], right)"}, "line 6 sends `chunks[0]`", "wraps",
    ),
    "passes whole arrays": (
        RING,
        {2: "p = len(chunks); total = x = np.concatenate(chunks)", 5: "send(x, right)",
         6: "x = recv(left); total = total + x", 10: "return total", **NO_SECOND_LOOP},
        {6: "total = x = recv(left)"}, "not the expected result", "takes 6 rounds",
    ),
    "handles NaN": (MEAN, {}, {6: "return total / n if count else grad"}, "rank 1 does not get", "NaN"),
}  # fmt: skip


@pytest.mark.parametrize("name", STYLES)
def test_the_style_is_not_blamed(name):
    source, style, mistake, says, never = STYLES[name]
    options = {"at_most": None} if source == RING else {}
    assert check(source, style, **options)
    result = check(source, style | mistake, **options)
    assert says in sentences(result) and never not in sentences(result)
    assert set(marked_lines(result)) <= set(mistake)


def test_a_rotated_ring_gets_no_formula_for_an_unrotated_one():
    hint = check(RING, ROTATED | {8: "send(chunks[-k], right)"}).to_dict()["hints"][2]
    assert "original chunk 1" in hint and "%" not in hint


def test_an_unused_count_is_not_the_cause_of_a_wrong_sum():
    said = sentences(check(MEAN, {4: "total = comm.allreduce(grad); active = comm.allreduce(int(count > 0))"}))
    assert "none weighted" in said and "active" not in said


def test_an_empty_loop_follows_the_wrong_step():
    edits = {4: "for extra in range(4, p):\n    chunks[0] += recv(extra)\nfor k in range(p - 1):"}
    lines = sentences(check(RING, edits | {6: "chunks[rank - k - 1] = recv(left)"})).splitlines()
    assert "line 8 overwrites" in lines[0] and "runs 0 times" in lines[1]


def test_a_relay_is_not_held_to_the_rounds_of_a_ring():
    edits = {5: "right.send(x); left.recv(); break"}
    edits[6] = "if rank == 1: right.send(x)\nif rank == 2: left.recv()\nreturn x"
    said = sentences(check(GATHER, edits))
    assert "returns the arrays of rank 0" in said and "needs 3" not in said


def test_a_scale_that_ignores_negative_elements_fails_in_the_notebook_as_in_grading():
    source = """def safe_mean(grads):
    scale = 60000 / len(grads) / float(np.abs(grads).max())
    total = rl.run("ring", [scale * g.astype(float) for g in grads], wire_dtype="fp16").outputs[0]
    return total / scale / len(grads)"""
    assert rl.exercises.precision.check(define(source))
    assert "-inf" in sentences(rl.exercises.precision.check(define(source.replace("np.abs", "np.array"))))


def test_a_cost_may_be_a_float32():
    assert rl.exercises.cost.check(lambda p, n, alpha, beta: np.float32(2 * (p - 1) * (alpha + beta * n / p)))


def test_a_timeout_on_the_small_case_does_not_replace_the_judged_failure(monkeypatch):
    def impatient(answer, cases):
        return ask(answer, cases, 1.0 if cases is rl.exercises.step_time._SMALL else 60.0)

    monkeypatch.setattr("ringlab.classroom.harness.case_checks.ask", impatient)
    answer = define("def step_time(sizes, seconds, cap, p, alpha, *_):\n    while alpha > 0.5: pass\n    return 1")
    assert rl.exercises.step_time.check(step_time=answer)._report.example.actual == 1
