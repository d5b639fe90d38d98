"""`rl.audit`: a learner's claim about an all-reduce falls with its smallest counterexample, or stands."""

from fractions import Fraction

import pytest

import ringlab as rl
from ringlab.classroom.audit import auditing
from ringlab.classroom.audit.formula import Formula
from ringlab.verdicts import BadInput

KNOWN = {"P": "P (ranks)", "S": "S"}


def holds(text, **values):
    return Formula(text, KNOWN).holds({"P": 4, "S": 10, **values})


@pytest.mark.parametrize(
    "text",
    [
        "S/P == 2.5",
        "S//P == 2 and S % P == 2",
        "0 < P <= 4",
        "not P > 4 or S == 0",
        "-P + S == 6",
        "2**P == 16 and P**-1 == 0.25",
        "S * 0.1 == 1",
        "log2(P) == 2 and sqrt(P) == 2",
        "max(P, S) - min(P, S) == abs(P - S)",
        "ceil(S/P) == 3 and floor(S/P) == 2",
        "log2(3) * 2 == log2(9) and log2(3) * 2 - log2(9) == 0",
        "floor(sqrt(P - 1)**2) == 3 and sqrt(3) * sqrt(3) % 1 == 0",
        "sqrt(S**20 + 1) > S**10",
        "log2(P) < 10**400 and (10**400)**0.5 > 1",
        "((1 + 1/3)**1000)**4 > 1",
        "P != S",
    ],
)
def test_a_formula_is_worked_out_exactly(text):
    assert holds(text)
    assert not holds(f"not ({text})")


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("", "claims nothing"),
        (7, "claims nothing"),
        ("P", "'P' is a number\ncompare it with something"),
        ("P = 4", "'P = 4' cannot be read\nwrite 'P == 4'"),
        ("P ==", "'P ==' cannot be read\nwrite it as in Python"),
        ("Q == 4", "there is no 'Q' in a run\nuse P (ranks), S"),
        ("2(P - 1) == 6", "write '2*(P - 1) == 6'"),
        ("P(2) == 6", "write 'P*(2) == 6'"),
        ("S ≤ 2·P·(P−1)", "write 'S <= 2*P*(P-1)'"),
        ("S == 2P² - 2P", "write 'S == 2*P**2 - 2*P'"),
        ("S => 2 P", "write 'S >= 2*P'"),
        ("S == 2log2(P) when P > 1", "write 'S == 2*log2(P) if P > 1'"),
        ("S == 1 if(P>2) if S > 2", "write 'S == 1 if (P>2) and S > 2'"),
        ("S == 4 for all P", "write 'S == 4'"),
        ("S <= 16 bytes if P > 1", "write 'S <= 16 if P > 1'"),
        ("every rank sends 2*P", "write it as in Python"),
        ("P == 1 if S == 1 else P == 2", "leave out the else"),
        ("+".join(["P"] * 200) + " == 4", "the claim has 404 characters\nsay it in 300"),
        ("(-P)**0.5 == 1", "cannot be worked out for some runs\nleave out those"),
        ("open('x') == 6", "\"open('x')\" cannot be worked out\nknown are min, max,"),
        ("min() == 6", "'min()' cannot be worked out\nknown are min, max,"),
        ("max(S) >= 6", "'max(S)' is of one number\nranks and chunks are tried one by one"),
        ("P.real == 4", "'P.real' is not allowed in a claim"),
        ("[P] == 4", "is not allowed in a claim"),
        ("'4' == P", "is not allowed in a claim"),
        ("P is 4", "cannot be compared so"),
        ("S/(P - 4) == 1", "divides by 0 with some runs\nleave them out"),
        ("9**9**9 > 1", "is too large for a claim"),
        ("sqrt(-P) == 1", "cannot be worked out"),
        ("P and S", "'P' is a number"),
        ("(" * 100 + "P" + ")" * 99 + " == 4", "cannot be read"),
    ],
)
def test_what_is_no_claim_is_refused_with_what_to_write(text, said):
    with pytest.raises(BadInput) as refused:
        holds(text)
    assert said in str(refused.value)


@pytest.mark.slow
@pytest.mark.parametrize(
    "claim",
    [
        "messages == 2*P*(P-1)",
        "sent == 2*S*(P-1)/P if n % P == 0",
        "seconds == 2*(P-1)*(alpha + beta*S/P) if n % P == 0",
        "owner == (chunk - 1) % P",
        "sent <= 2*S",
    ],
)
def test_what_is_true_of_the_ring_stands(claim):
    audit = rl.audit(claim, tries=20)
    assert audit and audit.run is None
    assert repr(audit).startswith(f"no counterexample in {audit.tried} runs of up to ") and repr(audit).endswith(claim)


def test_what_stands_says_how_far_it_was_tried():
    """That is all there is for "rounds < 99", which is false from 51 ranks on."""
    assert repr(rl.audit("rounds < 99", tries=0)) == "no counterexample in 50 runs of up to 5 ranks: rounds < 99"


@pytest.mark.parametrize(
    ("claim", "text"),
    [
        ("sent == 2*S*(P-1)/P", "3 ranks with 1 number each, rank 0: sent is 16, 2 * S * (P - 1) / P is 32/3"),
        ("owner == chunk", "2 ranks with 1 number each, chunk 0: owner is 1, chunk is 0"),
        ("rounds < 12", "7 ranks with 1 number each: rounds is 12"),
        ("n < 100", "1 rank with 100 numbers each: n is 100"),
        ("sends == 2 or P < 2", "3 ranks with 1 number each, rank 0: P is 3, sends is 4"),
    ],
)
def test_what_is_false_falls_with_its_smallest_run(claim, text):
    """Those with 7 ranks and with 100 numbers are found among the large runs, and made smaller."""
    audit = rl.audit(claim)
    assert not audit
    assert repr(audit) == f"refuted: {claim}\n{text}"
    assert audit.run.ranks == int(text.split()[0])


def test_the_smallest_run_is_played_in_a_notebook():
    audit = rl.audit("rounds == 1")
    assert "1 rank with 1 number each: rounds is 0" in audit._repr_html_()
    assert "ringlab-player" in audit._repr_html_()
    assert "ringlab-player" not in rl.audit("rounds < 99", tries=0)._repr_html_()


@pytest.mark.slow
def test_a_claim_can_be_about_any_algorithm_or_ones_own():
    assert rl.audit("bytes >= 2*(P-1)*S", "any", tries=0)
    assert "star, 2 ranks" in repr(rl.audit("messages == 2*P*(P-1)", "star"))

    def quiet(chunks, rank, send, recv):
        return chunks

    audit = rl.audit("messages == 0", quiet, tries=0)
    assert audit and audit.tried == 50


@pytest.mark.slow
def test_what_is_no_all_reduce_says_nothing_about_all_reduces():
    """Half a ring sends less than lesson 04 allows; that does not refute lesson 04."""

    def half(chunks, rank, send, recv):
        return rl.reduce_scatter(chunks, rank, send, recv)

    why = "but half is not an all-reduce: 2 ranks with 1 number each do not end with the sum. rl.check says why"
    refuted, stands = rl.audit("bytes >= 2*(P-1)*S", half, tries=0), rl.audit("bytes == (P-1)*S", half, tries=0)
    assert repr(refuted).split("\n")[2] == repr(stands).split("\n")[1] == why
    assert "no all-reduce" not in repr(rl.audit("bytes < (P-1)*S", rl.ring_allreduce, tries=0))


def test_a_function_that_fails_says_with_how_many_ranks():
    def late(chunks, rank, send, recv):
        if len(chunks) == 3:
            raise ValueError("three")
        return rl.ring_allreduce(chunks, rank, send, recv)

    with pytest.raises(rl.verdicts.RankException) as failed:
        rl.audit("rounds < 99", late, tries=0)
    assert str(failed.value).endswith("so it was with 3 ranks and 1 number each")


def test_a_slow_function_is_tried_less(monkeypatch):
    monkeypatch.setattr(auditing, "PATIENCE", 0)
    audit = rl.audit("rounds < 99", rl.ring_allreduce)
    assert audit and audit.tried == 1


def test_an_owner_that_is_nobody_is_like_no_number():
    audit = rl.audit("owner == 0", lambda chunks, rank, send, recv: chunks, tries=0)
    assert "2 ranks with 1 number each, chunk 0: owner is None" in repr(audit)


def test_a_condition_that_leaves_nothing_is_refused():
    with pytest.raises(BadInput, match="no run was left"):
        rl.audit("rounds == 1 if P > 99", tries=0)


@pytest.mark.parametrize(
    ("claim", "runs"),
    [
        ("messages == 112 if P == 8 and n == 64", 1),
        ("sent == 896 if n == 64 and P == 8 and rank < 4", 1),
        ("rounds == 6 if P == 4 and n > 10", 20),
        ("seconds > rounds*alpha if P > 1", 60),
    ],
)
def test_a_condition_gets_the_runs_that_it_asks_for(claim, runs):
    assert rl.audit(claim, tries=20).tried == runs


def test_what_a_condition_rules_out_by_its_first_part_is_not_worked_out():
    assert rl.audit("messages > 4 if messages > 4 and 4 % (P - 2) == 0", tries=20)


@pytest.mark.slow
def test_what_costs_nothing_is_tried_where_a_condition_asks_for_it():
    assert rl.audit("seconds == rounds*alpha if beta == 0")
    assert not rl.audit("seconds == rounds if beta == 0")


def test_a_claim_on_time_falls_where_bytes_cost_next_to_nothing():
    """Halving has 4 messages in a row where a ring has 6."""
    said = repr(rl.audit("seconds >= 2*(P-1)*alpha", "halving"))
    assert "halving, 4 ranks with 1 number each, beta 0.0" in said


def test_prices_that_a_counterexample_needs_are_told():
    """With alpha = beta = 1 and few numbers a ring takes less."""
    said = repr(rl.audit("seconds < 3000"))
    assert "beta" in said and Fraction(said.split("seconds is ")[1]) >= 3000
