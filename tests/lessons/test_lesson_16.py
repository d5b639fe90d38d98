"""Lesson 16: its exercises, and the experiments that were its exercises in earlier releases."""

import numpy as np
import pytest
from bank import experiments
from bank.submissions import SOLVED
from lesson_definitions import answered

import ringlab as rl
from ringlab.classroom.checker.experiment_claims import CARDS

RANDOM, CLOSE = "rng.standard_normal((p, n))", "np.allclose(y, sum(inputs), rtol=0, atol=1e-12)"


@pytest.mark.parametrize(
    ("edits", "said"),
    [
        ((), "passed"),
        ((RANDOM, "rng.integers(-(2**40), 2**40, (p, n))", CLOSE, "(y == sum(inputs)).all()"), "passed"),
        (("return False", "raise AssertionError"), "passed"),
        (("return False", "return True"), "0 of 9"),
        (("return True", "return False"), "does not return True"),
        ((CLOSE, "np.array_equal(y, sum(inputs))"), "another order of addition"),
        (("atol=1e-12", "atol=1e-5"), "sends float32"),
        ((RANDOM, "rng.random((p, n))"), "not positive"),
        (("range(1, 9)", "(2, 4, 8)"), "left over"),
        (("(1, 7, 7, 20)", "(1, 7, 20)"), "reuses its buffer"),
        (("(1, 7, 7, 20)", "(9, 9, 20)"), "chunk is empty"),
        (("(1, 7, 7, 20)", "(p, p, 2 * p)"), "forgets the rest"),
        (("in allreduce(inputs)", "in allreduce(inputs)[:1]"), "every rank"),
        (("allreduce(inputs)", "allreduce(inputs[0])"), "one per rank"),
    ],
)
def test_a_test_must_vary_everything_and_compare_fairly(edits, said):
    assert said in rl.exercises.mutants.check(answered("16", SOLVED["mutants"], *edits).looks_correct).text


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        (lambda p: [2**29, 2**29, -(2**30), 1] + [1] * (p - 4), "passed"),
        (lambda p: np.float32([3, -1, -2, 2**-30] + [2**-30] * (p - 4)), "passed"),
        (lambda p: [1] * p, "tree gives the exact sum too"),
        (lambda p: [1] * p, "ring_wins(4) "),
        (lambda p: [2**30] + [1] * (p - 1), "not their exact sum"),
        (lambda p: [2**30, 0, -(2**30), 1], "zero"),
        (lambda p: [2**29, 2**29, -(2**30), 1], "list of 5 numbers"),
        (lambda p: [1e39] * p, "none larger"),
        (lambda p: [2e38] * p, "ring overflows"),
    ],
)
def test_a_counterexample_is_run_on_the_ring_and_the_tree(answer, said):
    assert said in rl.exercises.counterexample.check(answer).text


def experiment(name, mended=False):
    """The function of that name in the lesson, as a learner finds it or mends it."""
    names = {"__name__": "__main__", "rl": rl, "np": np}
    exec(experiments.source(name, mended), names)
    return names[name]


def test_two_of_eight_claims_stand_as_printed():
    assert [card.found for card in CARDS.values()] == [14, 4, 30, 4, 1, 7, 16, 1]
    assert [name for name, card in CARDS.items() if card.found == card.printed] == ["messages", "repeat"]


@pytest.mark.slow
@pytest.mark.parametrize("name", CARDS)
def test_an_experiment_passes_when_its_flaw_is_mended(name):
    flawed = rl.check(experiment(name), what=name)
    # A flawed experiment confirms a false claim, or contradicts a true one by measuring something else.
    contradicting = {"messages": "480, and 30 is claimed", "repeat": "2, and 1 is claimed"}
    gives = contradicting.get(name, f"{CARDS[name].printed}, as claimed")
    assert not flawed and flawed.lines[0].startswith(f"not yet: it gives {gives}. ")
    mended = rl.check(experiment(name, mended=True), what=name)
    assert mended and str(mended).startswith(f"passed: it gives {CARDS[name].found:g}, ")
    assert ("the claim stands" in str(mended)) == (name in contradicting)


def root(ranks=8):
    star = rl.run("star", ranks=ranks, wire="virtual")
    return (star.sent[0] + star.received[0]) / 64


@pytest.mark.parametrize(
    ("function", "said"),
    [
        (root, "passed: it gives 14, and refutes the 2"),
        (lambda: root(5), "not yet: it gives 8, and 2 is claimed. Does it measure the quantity in the claim?"),
        (lambda: None, "gives None"),
        (lambda: 14, "not yet: it gives 14 without running anything"),
        (lambda: rl.run("star").rounds, 'not yet: it runs on a rank: keep wire="virtual"'),
        (lambda: root() - 12, "not yet: it gives 2, as claimed"),  # and another number where another algorithm runs
        (lambda: root(0), "not yet: it raised BadInput"),
        (lambda: str(root()), "not yet: it gives 14.0, and 2 is claimed"),
        (lambda ranks: root(ranks), "does not take that"),
    ],
)
def test_what_the_judge_says_of_an_experiment(function, said):
    assert said in str(rl.check(function, what="root"))


def ring(*names):
    inputs = [np.full(3, x, np.float32) for x in (1e8, 1, -1e8, 1)]
    return rl.numerics.count_replicas([rl.run(name, inputs, wire="virtual").outputs[0] for name in names])


def messages():
    return rl.run("ring", ranks=16, wire="virtual").messages[0] and 30


def own_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(2 * (p - 1)):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        at, came = (rank - k - 1) % p, recv((rank - 1) % p)
        chunks[at] = came if k >= p - 1 else chunks[at] + came
    return chunks


def own_opening():
    trace = rl.run(own_ring, wire="virtual").trace
    return sum(trace.owner(e.chunks[0]) == e.rank for e in trace.events if e.kind == "send" and e.round == 3)


def growth(dtype):
    errors = {row.p: row.rms for row in rl.numerics.saved_drift().curve("ring", dtype)}
    return errors[1024] / errors[64]


@pytest.mark.parametrize(
    ("function", "what", "said"),
    [
        (lambda: rl.run(own_ring, ranks=16, wire="virtual").messages[0], "messages", "passed: it gives 30"),
        (lambda: max(rl.run(own_ring, ranks=p, wire="virtual").messages[0] for p in (4, 16)), "messages", "passed"),
        (own_opening, "opening", "passed: it gives 4"),
        (lambda: growth("fp32"), "bounded", "passed: it gives 4"),
        (lambda: rl.compression.saving(0.001, 64), "sparse", "passed: it gives 16"),
    ],
)
def test_an_experiment_may_run_a_ring_of_ones_own_and_need_not_round(function, what, said):
    assert said in str(rl.check(function, what=what))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("function", "what", "said"),
    [
        (lambda: growth("fp16"), "bounded", "also when the checker substitutes"),
        (lambda: ring("ring"), "repeat", "not yet: it gives 1, as claimed. Would it give anything else"),
        (lambda: ring("ring", "ring"), "repeat", "passed"),
        (messages, "messages", "not yet: it gives 30, as claimed. Would it give anything else"),
        (lambda: root() and 14, "root", "not yet: it gives 14 also when the checker substitutes"),
        (lambda: root(3) and root(), "root", "passed"),
        (lambda: rl.run(algorithm="ring", ranks=16, wire="virtual").rounds, "messages", "passed"),
    ],
)
def test_an_experiment_that_could_not_come_out_otherwise_does_not_pass(function, what, said):
    assert said in str(rl.check(function, what=what))


def test_its_hints_lead_to_the_flaw():
    verdict = rl.check(lambda: root(2), what="root")
    assert [verdict.hint.count("\n") for _ in range(3)] == [0, 1, 2]
    assert verdict.hint.endswith("Take as many ranks as the claim speaks of: 8.")


def test_a_claim_that_is_not_there_is_refused_with_those_that_are():
    with pytest.raises(rl.verdicts.BadInput, match=r"all_gather, root, opening, .*repeat"):
        rl.check(root, what="rot")


def test_what_is_no_function_is_refused():
    with pytest.raises(rl.verdicts.BadInput, match="give an experiment without arguments"):
        rl.check("ring", what="root")
