"""A failed check shows the student's code with its values, and names a cause only when the run proves it."""

import re
import sys
import types

import numpy as np
import pytest
from bank.mistakes import (
    ADDS_TWICE,
    BUCKETS,
    CHECKS,
    GATHER,
    MEAN,
    MISTAKES,
    RING,
    TRAIN,
    check,
    define,
    edited,
    marked_lines,
    sentences,
)
from bank.restyling import assert_same_cause
from bs4 import BeautifulSoup
from sweeps import one_in

import ringlab as rl
from ringlab.classroom.exercises import pipes
from ringlab.classroom.feedback import report


@pytest.mark.parametrize(("source", "edits", "facts", "guilty"), one_in(2, MISTAKES))
def test_a_mistake_is_told_with_its_place_and_its_values(source, edits, facts, guilty):
    result = check(source, edits)
    assert not result
    assert [fact for fact in facts if fact not in sentences(result)] == [], sentences(result)
    assert marked_lines(result) == ([guilty] if guilty else [])
    assert not re.search("Traceback|BdbQuit|STALL|MISMATCH|EXCEPTION|fresh rank|plain data|err.full", repr(result))
    assert result._report.example and result._report.table
    assert_same_cause(result, edited(source, edits), lambda text: CHECKS[source](define(text)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "edits", "facts", "guilty"), [one for one in MISTAKES if one.values[0] == RING][::4]
)
def test_recording_changes_no_verdict(source, edits, facts, guilty):
    recorded, plain = check(source, edits), check(source, edits, seed=0)
    fields = ("verdict", "family", "ranks", "rank", "round", "chunk", "credit")
    assert [getattr(recorded, name) for name in fields] == [getattr(plain, name) for name in fields]


@pytest.mark.slow
@pytest.mark.parametrize("line", [4, 5, 6, 7, 8, 9])
def test_the_formula_in_the_last_hint_repairs_the_marked_line(line):
    formula = re.compile(r"\(rank [^)]*\) % p|range\([^)]*\)")
    wrong = formula.sub("range(p - 2)" if line in (4, 7) else "(rank + k + 2) % p", RING.splitlines()[line - 1].strip())
    result = check(RING, {line: wrong})
    (advice,) = formula.findall(result.to_dict()["hints"][2])
    assert marked_lines(result) == [line]
    assert check(RING, {line: formula.sub(advice, wrong)})


@pytest.mark.slow
def test_the_case_has_small_inputs_and_both_results():
    example = check(MEAN, {6: "return total / comm.size"})._report.example
    total = 3 * np.array([2, 0.5]) + 2 * np.array([10, 4.5])
    assert "grad=[2, 0.5], count=3" in example.call and "grad=[10, 4.5], count=2" in example.call
    assert np.allclose([example.expected, example.actual], [total / 5, total / 2])
    assert example.rows()[-1] == ("First difference", "item `[0]` is `13`, not `5.2`")


@pytest.mark.slow
def test_chunks_start_unequal_if_equal_ones_would_hide_the_mistake():
    example = check(RING, {10: "return list(chunks)[::-1]"})._report.example
    assert example.expected == [1111 * (c + 1) for c in range(4)] == example.actual[::-1]


@pytest.mark.slow
def test_only_a_line_that_has_to_change_is_red():
    named = check(RING, {6: "into = (rank - k) % p\nchunks[into] += recv(left)"})._report.html()
    rows = BeautifulSoup(named, "html.parser").select("tbody tr")
    assert [number for number, row in enumerate(rows, 1) if report.RED in str(row)] == [6]
    unproven = check(RING, {7: "for i in range(p - 1):"})._report.html()
    assert report.RED not in unproven and "dashed" in unproven


@pytest.mark.slow
def test_an_exception_that_only_the_repeat_raises_is_not_reported():
    traced = "import sys\nif sys.gettrace():\n    raise KeyError\n"
    for result in (check(MEAN, {6: traced + "return total"}), check(RING, ADDS_TWICE | {10: traced + "return chunks"})):
        assert not result and "KeyError" not in repr(result) and "Expected result" in repr(result)


@pytest.mark.slow
def test_a_repeat_that_sends_other_messages_is_not_shown():
    swaps = "import sys\nright, left = [(rank + 1) % p, (rank - 1) % p][:: -1 if sys.gettrace() else 1]"
    assert check(RING, ADDS_TWICE | {3: swaps})._report.table is None


@pytest.mark.slow
@pytest.mark.parametrize("seed", [None, 0])
def test_a_passing_check_shows_what_any_of_its_runs_printed(seed):
    result = check(RING, {2: "p = len(chunks)\nprint('odd' if p % 2 else 'even', p)"}, ranks=(3, 4), seed=seed)
    assert result and "] odd 3" in repr(result) and "] even 4" in repr(result)


def test_escape_codes_are_spelt_out():
    result = check(BUCKETS, {9: "print(chr(27) + '[2J')\nreturn chr(27) + '[31m'"})
    assert "\x1b" not in repr(result) + result.text and "] \\x1b[2J" in repr(result)
    assert rl.exercises.Outcome(False, "\x1b[31m").text == "\\x1b[31m"


@pytest.mark.slow
@pytest.mark.parametrize(
    "harmless",
    [
        "try:\n    p = sizes[0]\nexcept NameError:\n    p = len(chunks)",
        "p = len(chunks)\npartner = rank ^ 1",
        "p = len(chunks)\norder = np.zeros(p, int)\norder[0] = p / 2",
        "def size(items):\n    items = list(items)\n    return len(items)\np = size(chunks)",
        "p = len(chunks)\nsaved = [c.copy() for c in chunks]",
        "p = len(chunks)\nfor i in range(2):\n    for i in range(3):\n        pass",
        "p = len(chunks)\nsign = 1\nsign =-1",
        "p = len(chunks)\nif rank == 0 or rank:\n    pass",
    ],
)
def test_code_that_only_looks_suspicious_is_not_blamed(harmless):
    line = 9 + harmless.count("\n")
    assert marked_lines(check(RING, {2: harmless} | ADDS_TWICE)) == [line]


def test_the_table_has_the_values_of_each_round():
    lines = repr(check(RING, ADDS_TWICE)).splitlines()
    rounds = dict(line.strip().split(": ", 1) for line in lines if line.startswith("  round "))
    assert list(rounds) == [f"round {k}" for k in range(6)]
    for k in range(3):  # rank 0 receives the sum of the k + 1 ranks before it
        total = 1 + sum(10 ** (3 - j) for j in range(k + 1))
        assert f"[4] k = {k}" in rounds[f"round {k}"]
        assert rounds[f"round {k}"].endswith(f"[6] chunks[{3 - k}] is now {total}")
    assert rounds["round 3"].endswith("[9] chunks[0] is now 1112 <-- here")


def test_html_has_the_same_facts_and_values_stay_text():
    result = check(RING, ADDS_TWICE | {2: "p, tag = len(chunks), '<img src=x>'\nprint('<script>$x$</script>')"})
    page = BeautifulSoup(result._report.html(), "html.parser")
    assert not page.select("img, script")
    assert result._report.lines[0].replace("`", "") in page.get_text()
    assert "'<img src=x>'" in page.get_text() and "[rank 3] <script>$x$</script>" in page.pre.get_text()
    assert [cell.get_text(" ") for cell in page.select("td[title]")] == ["chunks[0] is now 1112"]


@pytest.mark.slow
@pytest.mark.parametrize("passes", [True, False])
@pytest.mark.parametrize(
    ("source", "line", "rank", "wrong"),
    [
        (RING, 2, "rank", ADDS_TWICE),
        (MEAN, 4, "comm.rank", {6: "return total"}),
        (TRAIN, 2, "comm.rank", {6: "w = w - grad"}),
        (GATHER, 2, "rank", {3: "parts[rank] = 2 * x"}),
    ],
    ids=["ring", "mean", "training", "all-gather"],
)
def test_prints_are_shown_by_rank(source, line, rank, wrong, passes):
    printing = {line: f"print('I am', {rank})\n{source.splitlines()[line - 1].strip()}"}
    result = check(source, printing | ({} if passes else wrong))
    printed = re.findall(r"\[rank (\d+)\] I am (\d+)", repr(result))
    assert bool(result) == passes
    assert ("1", "1") in printed and all(label == own for label, own in printed)
    assert passes or len(printed) == len(set(printed)), "only the failing case is shown"


def test_no_call_of_the_students_is_evaluated_twice(tmp_path):
    log = tmp_path / "calls"
    index = f"def index(i):\n    open({str(log)!r}, 'a').write('x')\n    return i % p"
    edits = ADDS_TWICE | {2: f"p = len(chunks)\n{index}", 5: "send(chunks[index(rank - k)], right)"}
    check(RING, edits, seed=0)
    without = log.stat().st_size
    assert "What your code did" in repr(check(RING, edits))
    assert log.stat().st_size - 2 * without == 4 * 3  # one more run of 4 ranks and 3 rounds


def test_no_method_of_the_students_classes_runs():
    spy = "class Spy(list):\n    def __repr__(self): print('CALLED')\n    __len__ = __iter__ = __repr__\nspy = Spy()"
    text = repr(check(RING, ADDS_TWICE | {2: f"p = len(chunks)\n{spy}"}))
    assert "spy is a Spy" in text and "] CALLED" not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edits", "ranks", "says"),
    [
        ({2: "p = len(chunks)\nfor i in range(20000): print(i, 'x' * 500)"}, 4, "more lines"),
        ({2: "p, big, many = len(chunks), np.arange(5_000_000), list(range(10**5))"}, 4, "5,000,000 elements"),
        ({2: "p = len(chunks)\nprint(rank)"}, 24, "16 more ranks"),
        ({2: "p = len(chunks)\n" + "\n".join(f"x{i} = {i}" for i in range(200))}, 4, "lines of code are not shown"),
        ({2: "p = 0\nwhile p < 9:\n    p *= 2"}, 4, "does not end"),
    ],
    ids=["prints", "arrays", "ranks", "lines", "endless"],
)
def test_the_report_is_bounded(edits, ranks, says):
    text = repr(check(RING, ADDS_TWICE | edits, ranks=ranks, timeout=2.0 if says == "does not end" else 30.0))
    assert says in text
    assert len(text.splitlines()) < 45 + report.MAX_PRINTED and len(text) < 15_000


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "edits", "says"),
    [
        (RING, {2: "return my_ring(chunks, rank, send, recv)"}, "RecursionError"),
        (MEAN, {4: "return weighted_mean(comm, grad, count)"}, "RecursionError"),
        (RING, {7: "for chunks[0][0] in range(p - 1):"}, "where the ring needs `chunks[1]`"),
    ],
    ids=["recursive ring", "recursive mean", "no counter"],
)
def test_unusual_control_flow_gets_a_table(source, edits, says):
    result = check(source, edits)
    assert says in sentences(result) and result._report.table and len(repr(result)) < 3000


def test_a_function_without_source_gets_the_symptom_and_its_prints():
    result = rl.check(define(RING, ADDS_TWICE | {2: "p = len(chunks)\nprint('p is', p)"}, has_source=False), ranks=4)
    assert "rank 0's input is in c0 twice" in result.lines[0]
    assert "[rank 2] p is 4" in repr(result) and "What your code did" not in repr(result)


def test_the_player_marks_a_line_only_when_it_is_the_cause():
    assert check(RING, ADDS_TWICE).trace.failure["code"] == f"line 9: {ADDS_TWICE[9]}"
    assert check(RING, {10: "pass"}).trace.failure["code"] == ""


@pytest.mark.slow
def test_a_blocked_send_is_located(monkeypatch):
    monkeypatch.setattr(pipes, "TIMEOUT", 3.0)
    exchange = "right.send_bytes(parts[rank - k].tobytes())\nparts[rank - k - 1] = np.frombuffer(left.recv_bytes())"
    assert "no rank gets past line 5" in sentences(check(GATHER, {5: exchange}))


@pytest.mark.parametrize("wire", ["pipe", "virtual", pytest.param("shm", marks=pytest.mark.posix)])
def test_run_names_the_values_on_the_line_that_raised(wire):
    with pytest.raises(rl.verdicts.RankException) as caught:
        rl.run(define(RING, {8: "send(data=chunks[rank + 1 - k], to=right)", 9: "recv(source=left)"}), wire=wire)
    _, place, values, *_ = caught.value.lines
    assert place.startswith("in my_ring, line 8")
    assert "rank = 3, k = 0 and right = 0" in values and "asks for chunks[4]" in values


@pytest.mark.parametrize("grader", ["ringlab", "nbgrader", "otter"])
def test_no_value_and_no_print_leaves_an_autograder(grader, monkeypatch, capsys):
    if grader == "otter":
        monkeypatch.setitem(
            sys.modules, "otter", types.SimpleNamespace(Notebook=type("N", (), {"_grading_mode": True}))
        )
    else:
        monkeypatch.setenv(
            *{"ringlab": ("RINGLAB_GRADING", "on"), "nbgrader": ("NBGRADER_EXECUTION", "autograde")}[grader]
        )
    secret = {2: "p, secret = len(chunks), 6 * 7007\nprint(secret)"}
    said = [repr(check(RING, secret | ADDS_TWICE)), repr(check(MEAN, {4: "secret = 6 * 7007\ntotal = [][secret]"}))]
    assert "42042" not in "".join(said) + capsys.readouterr().out
    with pytest.raises(rl.verdicts.RankException) as caught:
        rl.run(define(RING, {2: "secret = 6 * 7007\nchunks[secret]"}))
    assert "42042" not in caught.value.full()


@pytest.mark.slow
def test_hints_prescribe_no_range_from_zero_to_a_loop_that_counts_from_one():
    shifted = {8: "send(chunks[(rank + 2 - k) % p], right)", 9: "chunks[(rank + 1 - k) % p] = recv(left)"}
    hints = check(RING, {7: "for k in range(1, p - 1):"} | shifted).to_dict()["hints"]
    assert "range(p - 1)" not in " ".join(hints) and "Make that loop run" in hints[-1]


@pytest.mark.slow
@pytest.mark.parametrize(("start", "test", "missed", "line"), [(1, "i < n", 0, 3), (0, "i < n - 1", 3, 4)])
def test_a_missed_chunk_is_traced_to_the_end_of_the_loop_that_misses_it(start, test, missed, line):
    source = "def average(chunks, rank, send, recv):\n    n = len(rl.ring_allreduce(chunks, rank, send, recv))\n"
    source += f"    i = {start}\n    while {test}:\n        chunks[i] /= n\n        i += 1\n    return chunks\n"
    result = rl.check(define(source), what="mean", ranks=4)
    assert f"line 5 never changes `chunks[{missed}]`" in sentences(result)
    assert f"line {line}:" in result.to_dict()["hints"][0].lower()


@pytest.mark.slow
@pytest.mark.parametrize(("divisor", "says"), [("rank + 1", "which is 1 on rank 0"), ("4 - rank", "is 3 on rank 1")])
def test_a_wrong_divisor_is_named_on_a_rank_where_it_is_wrong(divisor, says):
    source = "def average(chunks, rank, send, recv):\n    rl.ring_allreduce(chunks, rank, send, recv)\n"
    source += f"    return [chunk / ({divisor}) for chunk in chunks]\n"
    text = sentences(rl.check(define(source), what="mean", ranks=4))
    assert f"line 3 divides by `{divisor}`" in text and says in text


def test_the_first_exercise_passes_without_a_warning():
    def average(chunks, rank, send, recv):
        rl.ring_allreduce(chunks, rank, send, recv)
        for chunk in chunks:
            chunk /= len(chunks)
        return chunks

    verdict = rl.check(average, what="mean", ranks=4)
    assert verdict and not [note for note in verdict.notes if "race" in note]


@pytest.mark.slow
def test_the_capstone_accepts_a_ring_whose_odd_ranks_receive_first():
    swap = "def swap(x):\n    got = recv(left) if rank % 2 else None\n    send(x, right)\n"
    swap += "    return got if rank % 2 else recv(left)\np = len(chunks)"
    edits = {2: swap, 5: "pass", 6: "chunks[rank - k - 1] += swap(chunks[rank - k])"}
    edits |= {8: "pass", 9: "chunks[rank - k] = swap(chunks[(rank + 1 - k) % p])"}
    assert rl.exercises.ring_sum.check(define(RING, edits))


@pytest.mark.slow
def test_a_valid_negative_index_on_the_wrong_line_is_no_cause():
    result = check(MEAN, {4: "total = comm.allreduce([grad, grad][0 - 1 % 2])"})
    assert not result and result._report.table
    assert "applies `%` first" not in sentences(result)
