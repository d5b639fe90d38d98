"""The exam: each question is solved again from its printed text, without ringlab, and real papers stay private."""

import importlib
import itertools
import os
import re
import shutil
import subprocess
import sys
from fractions import Fraction
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
SEED = "a seed that only this test knows"
with pytest.MonkeyPatch.context() as patch:
    patch.syspath_prepend(ROOT / "lecture")
    exam, questions = map(importlib.import_module, ("exam", "exam_questions"))


def numbers(text):
    return [int(number) for number in re.findall(r"\d+", text)]


def results(question):
    """What the solution sets in bold: numbers without their units, words and code."""
    bold = [found for part in question.parts for step in part.steps for found in re.findall(r"\*\*(.+?)\*\*", step)]
    return [item for text in bold for item in ([text.strip("`")] if "`" in text else numbers(text) or [text])]


def message(size, latency, bandwidth):
    return latency + Fraction(size * 10**6, bandwidth * 10**9) * 10**6


def ring(p, size, latency, bandwidth):
    return 2 * (p - 1) * message(Fraction(size, p), latency, bandwidth)


def solve_trace(text, a, b):
    order, first = numbers(text)[:4], numbers(text)[-4:]
    rows = [numbers(line)[1:] for line in text.splitlines() if line.startswith("| c")]
    routes = [(3 * order)[order.index(first.index(chunk)) :] for chunk in range(4)]
    for row, route in zip(rows, routes):
        sums = dict(zip(route, itertools.accumulate(row[rank] for rank in route[:3])))
        yield from (sums.get(rank, row[rank]) for rank in range(4))
    yield from [route[3] for route in routes] + [sum(row) for row in rows]


def solve_diagnose(text, a, b, c):
    lines = {int(number): code for number, code in re.findall(r"^ ?(\d+)  +(.*)", text, re.M)}
    direction = 1 if "= (rank + 1)" in lines[3] else -1

    def follow(lines):
        values = [1, 10, 100, 1000]
        for top in (4, 8):
            start, hops = numbers(a)[0] - numbers(lines[top])[0], 4 - numbers(lines[top + 1])[0]
            route = [(start + direction * hop) % 4 for hop in range(hops + 1)]
            for src, dst in itertools.pairwise(route):
                values[dst] = values[src] + values[dst] * ("+=" in lines[top + 3])
            yield from route + values

    assert lines[4] != lines[8], "both loops take the same route"
    yield from follow(lines)
    edits = [(line, f"for k in range(p - {less}):") for line in (5, 9) for less in (1, 2, 3)]
    edits += [(line, re.sub(r"\+?=", sign, lines[line])) for line in (7, 11) for sign in ("=", "+=")]
    suspects = numbers(re.search(r"Two of the lines (.*) are wrong", text)[1])
    edits += [(line, f"first = rank + {offset}") for line in (4, 8) for offset in range(4)]
    edits = [edit for edit in edits if edit[0] in suspects]
    (only_repair,) = (
        pair for pair in itertools.combinations(edits, 2) if list(follow(lines | dict(pair)))[-4:] == [1111] * 4
    )
    yield from sorted(line for line, _ in only_repair)
    yield from (code for _, code in only_repair)


def solve_traffic(text, a, b, c):
    (p, millions, width), (other, *_), (later,) = map(numbers, (text, b, c))
    size = Fraction(millions * width)
    yield from (size / p, 2 * (p - 1), 2 * (p - 1) * size / p)
    yield from ("reduce-scatter" if "the sum" in b else "all-gather", Fraction((p - 1) * other, p))
    yield from (2 * (later - 1) * size / later, (later - 1) * size)


def solve_timing(text, a, b, c):
    (p, size, *link), (_, _, worse), (buckets,) = map(numbers, (text, b, c))
    slow, chunk = (worse, link[1]) if "latency" in b else (link[0], worse), Fraction(size, p)
    yield from (message(chunk, *link), ring(p, size, *link), message(chunk, *slow), ring(p, size, *slow))
    yield from (message(chunk / buckets, *link), buckets * ring(p, Fraction(size, buckets), *link))


def solve_regime(text, a, b):
    (p, size, latency, bandwidth), (sooner, wider) = numbers(text), numbers(b)
    waiting, moving = ring(p, 0, latency, bandwidth), ring(p, size, 0, bandwidth)
    x, y = ring(p, size, sooner, bandwidth), ring(p, size, latency, wider)
    assert len({waiting, moving, x, y}) == 4
    yield from (waiting, moving, "latency-bound" if waiting > moving else "bandwidth-bound", x, y, "XY"[y < x])


def solve_unfamiliar(text, a, b, c):
    groups, members, size, latency, within, between = numbers(text)[:6]
    fast, link = (latency, within), (latency, between)
    block = Fraction(size, members if "reduce-scatter" in text else 1)
    rounds, piece = (groups - 1, block) if "whole block" in text else (2 * (groups - 1), block / groups)
    total = 2 * (members - 1) * message(block, *fast) + rounds * message(piece, *link)
    single = ring(groups * members, size, *numbers(c)[1:])
    assert total != single and rounds != members - 1 and not {rounds, members - 1} & {block, piece}
    yield from (members - 1, block, rounds, piece, message(block, *fast), message(piece, *link), total, single)
    yield "single ring" if single < total else "three-stage algorithm"


SOLVERS = solve_trace, solve_diagnose, solve_traffic, solve_timing, solve_regime, solve_unfamiliar


@pytest.fixture(scope="module")
def papers():
    """Twelve variants of one seed, which cover every structure, and 20 other seeds."""
    return [questions.paper(SEED, variant) for variant in range(12)] + [questions.paper(str(n)) for n in range(20)]


@pytest.mark.slow
def test_the_simulated_answers_are_those_of_the_formulas(papers):
    for paper in papers:
        for question, solve in zip(paper, SOLVERS, strict=True):
            assert results(question) == list(solve(question.text, *(part.text for part in question.parts))), question


@pytest.mark.slow
def test_the_printed_arithmetic_is_right(papers):
    for paper in papers:
        sums = re.findall(r"(\d[\d ()]*[×+−/][\d ×+−/()]+) = \**(\d+)", exam.document(paper, solutions=True))
        assert len(sums) > 25
        for left, right in sums:
            assert eval(left.replace("×", "*").replace("−", "-")) == int(right), left


@pytest.mark.slow
def test_papers_differ_but_have_the_same_steps_and_hold_no_solution(papers):
    assert len({exam.fingerprint(paper) for paper in papers}) == len(papers)
    (steps,) = {tuple(len(part.steps) for question in paper for part in question.parts) for paper in papers}
    assert sum(steps) == 40
    for paper in papers:
        text = exam.document(paper, solutions=False)
        assert not any(step in text for question in paper for part in question.parts for step in part.steps)


@pytest.mark.slow
def test_no_rule_of_thumb_gives_the_verdicts(papers):
    guesses, winners = [], set()
    for *_, regime, unfamiliar in papers:
        (*_, latency, bandwidth), (sooner, wider) = numbers(regime.text), numbers(regime.parts[1].text)
        waiting, moving, _, x, y, _ = results(regime)
        larger_term, larger_factor = waiting > moving, latency / sooner > wider / bandwidth
        ring_wins = results(unfamiliar)[-1] == "single ring"
        guesses.append((larger_term, x < y, larger_term == (x < y), larger_factor == (x < y), ring_wins))
        winners.add(("reduce-scatter" in unfamiliar.text, "whole block" in unfamiliar.text, ring_wins))
    assert all(0.25 <= sum(right) / len(papers) <= 0.75 for right in zip(*guesses))
    assert len(winners) == 8, "each of the four algorithms both wins and loses"


def test_four_consecutive_variants_share_no_structure():
    for question, first in itertools.product(questions.QUESTIONS, range(23)):
        assert len({questions.structure(question, SEED, first + step) for step in range(4)}) == 4


def test_the_first_three_variants_share_no_structure_with_the_practice_paper():
    for question, seed, variant in itertools.product(questions.QUESTIONS, "abcdefgh", range(3)):
        assert questions.structure(question, seed, variant) != questions.structure(question, exam.PRACTICE_SEED, 0)


@pytest.mark.parametrize("inside", questions.INSIDE)
@pytest.mark.parametrize("across", questions.ACROSS)
def test_the_algorithms_of_question_6_are_allreduces(inside, across):
    runs = questions.runs
    run = runs.launch(runs.two_level(3, 4, inside, across), 12, 24, runs.network(1, 1))
    assert [output.tolist() for output in run.outputs] == [[sum(range(1, 13)) * i for i in range(24)]] * 12


def test_the_committed_practice_paper_is_current():
    fingerprint = exam.fingerprint(questions.paper(exam.PRACTICE_SEED)).encode()
    stale = [path.name for path in exam.PRACTICE if fingerprint not in path.read_bytes()]
    assert not stale, "run `python lecture/exam.py --practice`"


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ([], "seed is missing"),
        (["--seed", " "], "seed is missing"),
        (["--seed", SEED, "--practice"], "takes neither"),
        (["--seed", SEED, "--variants", "0"], "from 1 to 26"),
    ],
)
def test_bad_arguments_are_explained(arguments, said, capsys):
    with pytest.raises(SystemExit):
        exam.parse(arguments)
    assert said in capsys.readouterr().err


def test_a_weak_seed_and_a_missing_quarto_are_explained(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("QUARTO", str(tmp_path / "quarto"))
    assert exam.main(["--seed", "2027"]) == exam.TOOL_MISSING
    out, err = capsys.readouterr()
    assert "Install Quarto" in out and "could guess" in err


@pytest.mark.slow
@pytest.mark.skipif(not (os.environ.get("QUARTO") or shutil.which("quarto")), reason="needs Quarto, as in .ci/run")
def test_a_real_paper_leaves_nothing_that_git_would_add(tmp_path):
    def run(*command):
        return subprocess.run(command, cwd=tmp_path, check=True, stdout=subprocess.PIPE).stdout

    def committable():
        run("git", "add", "--all")
        return run("git", "write-tree")

    shutil.copytree(ROOT / "lecture", tmp_path / "lecture")
    shutil.copy(ROOT / ".gitignore", tmp_path)
    run("git", "init", "--quiet")
    before = committable()
    printed = run(sys.executable, "lecture/exam.py", "--seed", SEED)
    assert {path.name for path in tmp_path.iterdir()} == {".git", ".gitignore", "lecture", "exams"}
    paper, solutions = sorted(tmp_path.glob("exams/*/*.pdf"))
    label = f"Variant A-{exam.fingerprint(questions.paper(SEED))[:6]}"
    for path in (paper, solutions):
        assert label.encode() in path.read_bytes() and SEED.encode() not in path.read_bytes() + printed
        shutil.copy(path, tmp_path / "lecture")
    assert committable() == before
