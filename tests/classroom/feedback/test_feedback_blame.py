"""A report never points at a call into ringlab that did its job. The wrong answers are generated."""

import itertools
import random
import re

import pytest
from bank.mistakes import CHECKS, MEAN, RING, TRAIN, define, edited, sentences

import ringlab as rl
from ringlab.classroom.checker import verdict as verdicts

ARGS = "chunks, rank, send, recv"
CALLS = [f"rl.{function.__name__}({ARGS})" for function in rl.ALGORITHMS.values()]
CALLS += [
    f"chunks = rl.ring_allreduce({ARGS})",
    f"rl.ALGORITHMS['tree']({ARGS})",
    f"rl.reduce_scatter({ARGS})\nrl.all_gather({ARGS})",
    f"rl.all_gather(rl.reduce_scatter({ARGS}), rank, send, recv)",
    f"rl.reduce({ARGS})\nrl.broadcast({ARGS})",
    "rl.ring_allreduce(recv=recv, send=send, rank=rank, chunks=chunks)",
    f"(lambda *args: rl.star_allreduce(*args))({ARGS})",
    "rl.ring_allreduce(chunks, rank, lambda x, to: send(x, to), lambda source: recv(source))",
    "def helper(parts):\n    return rl.ring_allreduce(parts, rank, send, recv)\nhelper(chunks)",
    "chunks[:] = rl.ring_allreduce([one.copy() for one in chunks], rank, send, recv)",
]
EACH = "for c in range(len(chunks)):\n    "
DIVIDE = EACH + "chunks[c] /= len(chunks)"
SLIPS = [
    EACH + f"chunks[c] {change}"
    for change in (
        *("= np.mean(chunks[c])", "= np.sum(chunks[c])", "= chunks[c][::-1].copy()", "= chunks[0]", "= chunks[c - 1]"),
        *("= chunks[c] ** 2 + 1", "= 0", "= rank", "/= 2", "//= 4", "*= 3", "-= 4", "+= 1", "*= -1", "/= rank + 1"),
        *("+= chunks[c - 1]", "= chunks[c].astype(int)", "/= size", "/= chunks"),
    )
]
SLIPS += ["chunks[0] /= len(chunks)", "chunks[rank] = 0", "chunks[0], chunks[1] = chunks[1].copy(), chunks[0].copy()"]
SLIPS += ["send(chunks[0], (rank + 1) % len(chunks))", "recv((rank - 1) % len(chunks))", "chunks.mean()"]
# What is checked, and the parts of the answer in order.
ORDERS = [("mean", "call slip"), ("mean", "slip call"), ("mean", "call divide slip"), ("mean", "slip call divide")]
ORDERS += [("mean", "call slip divide"), ("allreduce", "call slip"), ("allreduce", "slip call")]
ANSWERS = list(itertools.product(CALLS, SLIPS, ORDERS))
random.Random(0).shuffle(ANSWERS)


def assembled(call, slip, order):
    """Return the source of an answer, and the numbers of the lines of each part."""
    lines, numbers = [f"def average({ARGS}):"], {}
    for name in order.split():
        part = {"call": call, "slip": slip, "divide": DIVIDE}[name].splitlines()
        numbers[name] = set(range(len(lines) + 1, len(lines) + len(part) + 1))
        lines += [f"    {line}" for line in part]
    return "\n".join([*lines, "    return chunks\n"]), numbers


def marked(result):
    """The lines that the table marks."""
    table = result._report.table if result._report else None
    if table is None:
        return set()
    places = [place for column in table.columns for place, cell in column.cells.items() if cell.wrong]
    return {line for _, line in [*places, *filter(None, [table.guilty])]}


def named(text):
    return {int(number) for number in re.findall(r"(?i)\bline (\d+)", text)}


def replay_of(verdict, monkeypatch):
    shown = []
    monkeypatch.setattr(verdicts, "in_jupyter", lambda: True)
    monkeypatch.setattr(verdicts, "show", lambda _: None)
    monkeypatch.setattr("IPython.display.display", lambda data, raw: shown.append(data["text/html"]))
    verdict._ipython_display_()
    return "".join(shown[1:])


def assert_no_blame(call, slip, what, order, monkeypatch):
    source, numbers = assembled(call, slip, order)
    verdict = rl.check(define(source), what=what, ranks=4)
    if verdict:  # some slips cancel out, such as a reversal of equal chunks
        return
    said = "\n".join([sentences(verdict), *verdict.to_dict()["hints"]])
    pointed = named(said) | marked(verdict) | named((verdict.trace.failure or {}).get("code", ""))
    assert pointed.isdisjoint(numbers["call"]), f"{source}\n{verdict}\n{said}"
    assert "Case: " in repr(verdict), f"{source}\n{verdict}"
    if verdict.verdict == "WRONG_RESULT":
        assert not re.search(r"round \d", said) and verdict.round is None, f"{source}\n{said}"
        assert "Expected result" in repr(verdict) and "Your result" in repr(verdict), f"{source}\n{verdict}"
    if "send" not in slip:
        assert "go wrong in round" not in replay_of(verdict, monkeypatch), source


def test_the_warm_up_shows_the_two_results(monkeypatch):
    assert_no_blame(CALLS[0], SLIPS[0], "mean", "call slip", monkeypatch)
    verdict = rl.check(define(assembled(CALLS[0], SLIPS[0], "call slip")[0]), what="mean", ranks=4)
    assert sentences(verdict) == "not right yet, with 4 ranks: the result is not the mean over all ranks."


@pytest.mark.slow
@pytest.mark.parametrize("change", ["+= 1", "**= 2", "= chunks[c] ** 2 / 4 + 1"])
def test_a_result_is_called_a_multiple_of_the_sum_only_if_its_numbers_are(change):
    source, _ = assembled(CALLS[0], f"{EACH}chunks[c] {change}", "call slip")
    verdict = rl.check(define(source), what="mean", ranks=4)
    assert not verdict and "holds" not in sentences(verdict), verdict


@pytest.mark.slow
@pytest.mark.parametrize("count", [20, pytest.param(1500, marks=pytest.mark.night)])
def test_a_slip_before_or_after_a_built_in_algorithm_is_not_blamed_on_it(count, monkeypatch):
    for call, slip, (what, order) in ANSWERS[:count]:
        assert_no_blame(call, slip, what, order, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "data"),
    [("parameter_server", "chunks[0]"), ("two_way_ring", "chunks[0]"), ("tree", "rank"), ("ring", "None")],
)
def test_a_stray_message_that_makes_a_built_in_algorithm_raise_is_named(name, data):
    source, numbers = assembled(f"rl.{name}_allreduce({ARGS})", f"send({data}, (rank + 1) % len(chunks))", "slip call")
    verdict = rl.check(define(source), ranks=4)
    said = "\n".join([sentences(verdict), *verdict.to_dict()["hints"]])
    assert verdict.verdict == "EXCEPTION" and named(said) | marked(verdict) == numbers["slip"], verdict


@pytest.mark.slow
def test_wrong_arguments_of_a_built_in_algorithm_are_still_blamed_on_its_call():
    exchange = "send(rank, (rank + 1) % len(chunks))\nrecv((rank - 1) % len(chunks))"
    source, numbers = assembled("rl.ring_allreduce(chunks, rank, recv, send)", exchange, "slip call")
    assert named(sentences(rl.check(define(source), ranks=4))) == numbers["call"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "loop",
    [
        "total = 0\nfor i in shard:\n    total = GRADIENT",
        "total = 0\nfor i in shard:\n    total, last = GRADIENT, i",
        "total = 0\nfor i in shard:\n    one = GRADIENT\n    total = one",
        "for i in shard:\n    total = 0\n    total += GRADIENT",
        "for i in shard:\n    total = 0\n    total = total + GRADIENT",
    ],
)
def test_a_total_that_loses_its_terms_is_not_blamed_on_the_allreduce_after_its_loop(loop):
    edits = {5: loop.replace("GRADIENT", "gradient(w, np.array([i]))")}
    edits[6] = "w = w - learning_rate * comm.allreduce(total) / len(batch)"
    outcome = CHECKS[TRAIN](define(TRAIN, edits))
    assert not outcome and 6 + loop.count("\n") not in named(sentences(outcome)) | marked(outcome), outcome


LABELLED = """\
def my_ring(chunks, rank, send, recv):
    p, i = len(chunks), rank
    for k in range(2 * p - 2):
        send({pack}, (rank + 1) % p)
        {unpack}
        if k < p - 1:
            chunks[i] += got
        else:
            {store}
    return chunks
"""


@pytest.mark.slow
@pytest.mark.parametrize("store", ["pass", "chunks[i] += got", "chunks[i] = got / 2", "chunks[i] -= got"])
@pytest.mark.parametrize(
    ("pack", "unpack"),
    [
        ("(i, chunks[i])", "i, got = recv((rank - 1) % p)"),
        ("[chunks[i], i]", "got, i = recv((rank - 1) % p)"),
        ("dict(i=i, data=chunks[i])", "i, got = recv((rank - 1) % p).values()"),
    ],
)
def test_a_label_on_a_message_gets_no_correct_line_blamed(pack, unpack, store):
    verdict = CHECKS[RING](define(LABELLED.format(pack=pack, unpack=unpack, store=store)))
    assert not verdict and (named(verdict._report.lines[0]) | marked(verdict)).isdisjoint({4, 7}), verdict


@pytest.mark.slow
@pytest.mark.parametrize(
    "header", ["for k in range(P - 1):", "for k, _ in enumerate(P):", "while P:", "for k in range(k):"]
)
def test_an_undefined_name_in_the_header_of_a_loop_is_located(header):
    assert "line 4 uses `" in sentences(CHECKS[RING](define(RING, {4: header})))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edits", "call", "own"),
    [
        ({4: "for k in range(p - 2):", 7: f"rl.all_gather({ARGS})", 8: "<", 9: "<"}, 7, 4),
        ({6: "chunks[(rank - k - 1) % p] = recv(left)", 7: f"rl.all_gather({ARGS})", 8: "<", 9: "<"}, 7, 6),
        ({4: f"rl.reduce_scatter({ARGS})", 5: "<", 6: "<", 9: "chunks[(rank - k) % p] += recv(left)"}, 4, 9),
    ],
)
def test_the_students_own_phase_is_still_explained_beside_a_built_in_one(edits, call, own):
    verdict = CHECKS[RING](define(RING, edits))
    pointed = named(sentences(verdict)) | marked(verdict)
    assert own in pointed and call not in pointed, verdict


@pytest.mark.slow
def test_a_slip_after_the_students_own_ring_is_not_blamed_on_its_last_round():
    verdict = rl.check(define(RING, {10: f"{SLIPS[0]}\nreturn chunks"}), what="mean", ranks=4)
    assert not verdict and verdict.round is None and (named(sentences(verdict)) | marked(verdict)) <= {10, 11}


WEIGHTED = edited(MEAN, {4: "mine = grad * count\ntotal = comm.allreduce(mine)"})  # the collectives are on 5 and 6


@pytest.mark.slow
@pytest.mark.parametrize(
    "edits",
    [
        *({2: test} for test in ("if count < 0:", "if count != 0:")),
        *({3: fill} for fill in ("grad = grad * 0", "grad *= 0", "pass")),
        *({4: f"mine = {mine}"} for mine in ("grad", "grad + count", "grad * comm.size", "grad * count * 2")),
        *(
            {7: f"return {result}"}
            for result in ("total", "mine / n", "grad / n", "total / count", "total * n", "grad")
        ),
    ],
    ids=str,
)
def test_a_slip_before_or_after_a_collective_is_not_blamed_on_it(edits):
    outcome = CHECKS[MEAN](define(WEIGHTED, edits))
    assert not outcome
    assert (named(sentences(outcome)) | marked(outcome)).isdisjoint({5, 6}), outcome


@pytest.mark.slow
@pytest.mark.parametrize("edits", [{3: "pass"}, {2: "if grad[0] == np.nan:"}, {6: "return total / n * 2"}], ids=str)
def test_nor_is_it_blamed_if_its_argument_is_an_expression(edits):
    outcome = CHECKS[MEAN](define(MEAN, edits))
    assert not outcome
    assert (named(sentences(outcome)) | marked(outcome)).isdisjoint({4, 5}), outcome


@pytest.mark.slow
@pytest.mark.parametrize("call", CALLS[:3])
@pytest.mark.parametrize("slip", ["chunks = [one[: rank + 1] for one in chunks]", "chunks = chunks[0][0]"])
def test_an_error_inside_a_built_in_algorithm_is_not_blamed_on_passing_it_functions(call, slip):
    verdict = rl.check(define(assembled(call, slip, "slip call")[0]), what="mean", ranks=4)
    assert not verdict and "never called" not in sentences(verdict), verdict


@pytest.mark.slow
def test_a_function_that_lacks_its_parentheses_is_still_named():
    verdict = rl.check(define(assembled(CALLS[0], "len(recv)", "call slip")[0]), what="mean", ranks=4)
    assert "`recv` is a function that is used as a value" in sentences(verdict)


@pytest.mark.slow
def test_results_that_differ_in_precision_do_not_look_the_same():
    slip = EACH + "chunks[c] = np.float32(chunks[c]) / len(chunks)"
    report = repr(rl.check(define(assembled(CALLS[0], slip, "call slip")[0]), what="mean", ranks=4))
    expected, actual = re.findall(r"(?m)^(?:Expected|Your) result.*?: (.*)", report)
    assert expected != actual and "in a single element" in report, report


@pytest.mark.slow
def test_a_result_that_is_not_chunks_is_not_shown_as_a_bare_type():
    source, _ = assembled(CALLS[0], "chunks = [str(one) for one in chunks]", "call slip")
    assert "something other than the chunks (list)" in repr(rl.check(define(source), what="mean", ranks=4))


@pytest.mark.slow
def test_a_list_of_too_few_numbers_is_shown_with_its_values():
    source, _ = assembled(CALLS[0], "chunks = [one.mean() for one in chunks]", "call slip")
    report = repr(rl.check(define(source), what="mean", ranks=4))
    expected, actual = re.findall(r"(?m)^(?:Expected|Your) result.*?: (.*)", report)
    assert (expected.count("277.75"), actual.count("1111")) == (8, 4)
