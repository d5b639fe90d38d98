"""`trace.table(values=True)` is read back as a person would read it, and its arithmetic is done again."""

import copy
import os
import pickle
import random
import re
import runpy
from collections import Counter
from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.wires.dtypes import dtype_of

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning", "ignore::RuntimeWarning")

HERE = Path(__file__).parent
students = runpy.run_path(str(HERE / "test_student_programs.py"))
ARRAY = r"\[[^]]*\]|\?"
OLD, CAME, NEW = (f"(?P<{name}>{ARRAY})" for name in ("old", "came", "new"))
FORMS = {
    "sum": rf"{OLD} \+ {CAME} = {NEW}",
    "max": rf"max\({OLD}, {CAME}\) = {NEW}",
    "min": rf"min\({OLD}, {CAME}\) = {NEW}",
    "copy": rf"{NEW} replaces {OLD}",
    "other": rf"had {OLD}, got {CAME}, now {NEW}",
    "bare": r"carries .*",
}
NUMPY = {"sum": np.add, "max": np.maximum, "min": np.minimum}
DTYPES = ["fp64", "fp32", "fp16", "bf16", "e4m3", "e5m2", "int8", "uint64", "complex64"]


class Line:
    def __init__(self, round, text):
        route, self.label, self.text, *note = re.split(r"  +", text)
        self.round, self.notes = round, "".join(note).strip("()").split("; ")
        self.source, self.target = map(int, re.findall(r"\d+", route))
        (self.form,) = [name for name, form in FORMS.items() if re.fullmatch(form, self.text)]
        self.arrays = re.fullmatch(FORMS[self.form], self.text).groupdict()

    def read(self, name, dtype):
        words = [word for word in self.arrays[name].strip("[]?").split(", ") if word not in ("", "...")]
        number = {"i": int, "u": int, "c": complex}.get(dtype.kind, float)
        return np.array(list(map(number, words)), dtype)

    def elements(self, edges, pieces=1):
        """The positions in the receiver's buffer that the label names."""
        names = self.label.split()[-1]
        chunks = [int(n) * pieces + (half == "b") for n, half in re.findall(r"(\d+)([ab]?)", names)]
        if "-" in names:
            chunks = range(chunks[0], chunks[1] + 1)
        return [at for chunk in chunks for at in range(edges[chunk], edges[chunk + 1])]


def lines_of(trace):
    """Read a table, which must have a line for each message and survive saving."""
    text, lines = trace.table(values=True), []
    assert text.isascii() and rl.Trace.from_dict(trace.to_dict()).table(values=True) == text
    for row in text.splitlines():
        if head := re.match(r"round (\d+)", row):
            round = int(head[1])
        elif " -> " in row:
            lines.append(Line(round, row))
    sends = Counter((event.round, event.rank, event.peer) for event in trace.events if event.kind == "send")
    assert Counter((line.round, line.source, line.target) for line in lines) == sends
    return lines


def same(one, other):
    return np.array_equal(one, other, equal_nan=True)


def check_equation(line, dtype, message_dtype=None):
    if line.form not in NUMPY:
        return
    assert "?" not in line.text
    old, new = line.read("old", dtype), line.read("new", dtype)
    came = line.read("came", message_dtype or dtype)
    assert same(NUMPY[line.form](old, came).astype(dtype), new), line.text
    if line.form != "sum":
        return
    marks = set()
    for numbers in zip(old.tolist(), came.tolist(), new.tolist()):
        for a, b, total in ([x.real for x in numbers], [x.imag for x in numbers]):
            if not np.isfinite([float(a), float(b)]).all():
                continue
            if not np.isfinite(float(total)):
                marks.add("overflowed")
            elif Fraction(a) + Fraction(b) != Fraction(total):
                marks.add("wrapped around" if dtype.kind in "iu" else "rounded")
    printed = {"overflowed", "wrapped around", "rounded"} & set(line.notes)
    assert printed or not marks, line.text
    assert "..." in line.text or printed <= marks, line.text


def random_inputs(dtype, ranks, size, seed):
    rng = np.random.default_rng(seed)
    if dtype.kind in "iu":
        return rng.integers(np.iinfo(dtype).min, np.iinfo(dtype).max, (ranks, size), dtype)
    values = rng.normal(size=(ranks, size)) * rng.choice([0, 1e-6, 1, 1, 1, 200, 3e4], size)
    if dtype.kind == "c":
        values = values + 1j * values[::-1]
    return values.astype(dtype)


def check_builtin(name, seed):
    rng = random.Random(f"{name} {seed}")
    dtype, ranks = dtype_of(rng.choice(DTYPES)), rng.choice([2, 3, 4, 6])
    inputs = random_inputs(dtype, ranks, rng.choice([1, ranks, 2 * ranks + 1, 2500]), seed)
    op = rng.choice(["sum", "sum", "mean"] + ["max", "min"] * (dtype.kind != "c"))
    trace = rl.run(name, inputs, op=op, accumulate=dtype, wire="virtual").trace
    for line in lines_of(trace):
        check_equation(line, dtype)
        assert "?" not in line.text and "into" not in line.label
        assert line.form in (op.replace("mean", "sum"), "copy") or (name, line.form) == ("nvls", "other")


@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize("seeds", [range(4), pytest.param(range(4, 24), marks=pytest.mark.night)])
def test_every_equation_holds(name, seeds):
    for seed in seeds:
        check_builtin(name, seed)


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_the_lines_lead_from_the_inputs_to_the_sum(name):
    inputs = np.random.default_rng(0).integers(1, 9, (4, 4))
    trace = rl.run(name, inputs, wire="virtual").trace
    pieces = trace.nchunks // 4
    edges = [-(-chunk // pieces) for chunk in range(trace.nchunks + 1)]
    held = inputs.copy()
    for line in lines_of(trace):
        held[line.target, line.elements(edges, pieces)] += line.read("new", held.dtype) - line.read("old", held.dtype)
    assert (held == inputs.sum(axis=0)).all()


def test_the_wording():
    trace = rl.run("ring", [[1, 2048], [4, 1]], accumulate="fp16").trace
    assert trace.table(values=True).splitlines() == [
        "round 0, reduce-scatter",
        "rank 0 -> rank 1  chunk 0  [4] + [1] = [5]",
        "rank 1 -> rank 0  chunk 1  [2048] + [1] = [2048]  (rounded)",
        "",
        "round 1, all-gather",
        "rank 0 -> rank 1  chunk 1  [2048] replaces [1]",
        "rank 1 -> rank 0  chunk 0  [5] replaces [1]",
        "",
        "Each sum reads: the receiver's chunk + the message = its new chunk.",
        '"replaces": the message overwrites the receiver\'s chunk.',
        '"rounded": in at least one element, the number format cannot hold the exact sum.',
    ]
    assert trace.table(1, values=True).startswith("round 1, all-gather\n")
    with pytest.raises(rl.BadInput, match="round 2 is not in this run"):
        trace.table(2, values=True)


@pytest.mark.parametrize("dtype", ["fp16", "bf16", "e5m2"])
def test_a_narrow_wire_is_named(dtype):
    inputs = np.random.default_rng(0).random((3, 3), np.float32)
    lines = lines_of(rl.run("ring", inputs, wire="virtual", wire_dtype=dtype).trace)
    for line in lines:
        check_equation(line, inputs.dtype)
    assert lines[0].read("came", inputs.dtype) == inputs[0, :1].astype(dtype_of(dtype))
    assert f"message rounded to {dtype_of(dtype).name}" in lines[0].notes


@pytest.mark.parametrize(
    ("name", "arguments"),
    [("int8", ()), ("sign", ()), ("ternary", ()), ("qsgd", (4,)), ("top_k", (0.5,)), ("random_k", (0.5,))],
)
def test_compressed_messages(name, arguments):
    compressor = getattr(rl.compression, name)(*arguments)
    inputs = np.random.default_rng(0).normal(size=(3, 6)).astype(np.float32)
    lines = lines_of(rl.run("ring", inputs, wire="virtual", wraps=[compressor]).trace)
    for line in lines:
        check_equation(line, inputs.dtype)
    assert lines[0].form == "sum" and "message changed in transit" in lines[0].notes
    gathered = rl.run(rl.compression.gathered(compressor), inputs, wire="virtual").trace
    assert {line.form for line in lines_of(gathered)} == {"bare"}, "indices and codes are not chunks"


def check_student(name, seed):
    if "torch" in students["PROGRAMS"][name][1] and not os.environ.get("CI"):
        pytest.importorskip("torch")
    kind, ranks, size, op = students["drawn"](name, seed).values()
    rng = np.random.default_rng(seed)
    inputs = [students["INPUTS"][kind](rank, size, rng) for rank in range(ranks)]
    dtype = inputs[0].dtype
    trace, held = students["run_noting"](name, inputs, wire="virtual", op=op, accumulate=dtype)
    for line in lines_of(trace):
        check_equation(line, dtype, np.dtype("f2") if "half_messages" in name else None)
        if "whole" in students["PROGRAMS"][name][1]:
            assert line.form not in ("other", "bare") and not trace._assessment.hidden_mistake, line.text
        if line.form == "bare":
            continue
        receives = [(event.peer, event.round) for event, _ in trace.by_rank(line.target) if event.kind == "recv"]
        count, elements = receives.index((line.source, line.round)), line.elements(trace._recorded.numbers.edges)
        for side, buffers in (("old", held[line.target][count]), ("new", held[line.target][count + 1])):
            shown = line.read(side, dtype)
            assert any(same(buffer[elements[: len(shown)]].astype(dtype), shown) for buffer in buffers), line.text


@pytest.mark.slow
@pytest.mark.parametrize("name", list(students["PROGRAMS"])[::5])
def test_a_line_shows_what_the_students_program_noted(name):
    check_student(name, seed=1)


@pytest.mark.night
@pytest.mark.parametrize("name", students["PROGRAMS"])
def test_every_students_program(name):
    for seed in (2, 3):
        check_student(name, seed)


def test_a_masked_value_points_to_the_checker():
    trace, _ = students["run_noting"]("scaled_copy", [np.full(3, 10.0**rank) for rank in range(3)], wire="virtual")
    assert lines_of(trace)[0].text == "had ?, got [4], now ?"
    assert "rl.check" in trace.table(values=True)


def test_chunk_also_selects_among_messages_that_were_never_received():
    def sends_and_fails(chunks, rank, send, recv):
        send(chunks[rank], (rank + 1) % 3)
        recv((rank + 1) % 3)

    with pytest.raises(rl.RinglabError) as caught:
        rl.run(sends_and_fails, ranks=3, wire="virtual")
    trace = caught.value.trace
    assert trace.table(values=True).count("not received") == 3
    for chunk in range(3):
        assert re.findall(r"chunk (\d).*not received", trace.table(chunk=chunk, values=True)) == [str(chunk)]


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["crash", "fail", "drop"])
def test_a_failed_run(fault):
    with pytest.raises(rl.RinglabError) as caught:
        rl.run("ring", ranks=3, wraps=[getattr(rl.faults, fault)(rank=2, round=1)])
    trace = caught.value.trace
    lines = lines_of(trace)
    for line in lines:
        check_equation(line, np.dtype(float))
    assert sum("not received" not in line.notes for line in lines) == sum(e.kind == "recv" for e in trace.events) > 0
    assert trace.table(values=True).endswith(f"The run failed. {trace.failure['text']}")


def test_a_launched_program_has_no_values():
    def program(comm):
        for tag in (1, 2):
            comm.send(np.ones(tag), (comm.rank + 1) % 3, tag=tag)
        comm.allreduce(np.ones(6))
        for tag in (2, 1):
            comm.recv((comm.rank - 1) % 3, tag=tag)

    trace = rl.launch(program, ranks=3).trace
    for one in (trace, trace.collective(0)):
        assert {(line.text, *line.notes) for line in lines_of(one)} == {("carries ?", "")}


def test_the_traces_of_every_release():
    forms = set()
    for path in HERE.parent.glob("compatibility/releases/*/trace-*.json"):
        trace = rl.load(path)
        for line in lines_of(trace):
            forms.add(line.form)
            if trace._recorded is None:
                assert line.text == "carries ?"
            else:
                check_equation(line, trace.buffers(-1)[0].dtype)
    assert {"sum", "copy", "bare"} <= forms


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [17, 65])
def test_a_long_table_says_what_it_leaves_out(ranks):
    trace = rl.run("ring", ranks=ranks, size=1000, wire="virtual").trace
    text = trace.table(values=True)
    assert len(text.splitlines()) < 60 and max(map(len, text.splitlines())) < 140
    assert f"... {2 * (ranks - 1) - 4} more rounds" in text and f"... {ranks - 8} more messages" in text
    assert trace.table(5, values=True).count(" -> ") == ranks


def test_the_table_of_contributions_has_a_key_only_in_html():
    trace = rl.run("ring", wire="virtual").trace
    for table in (trace.table(), trace.table(0), trace.state(0)):
        for one in (table, copy.deepcopy(table), pickle.loads(pickle.dumps(table))):
            assert "complete chunk" in one._repr_html_() and "complete" not in one


def divide_in_place(chunks):
    for chunk in chunks:
        chunk /= 3
    return chunks


ENDINGS = {
    "mean": lambda chunks: [chunk / 3 for chunk in chunks],
    "flat mean": lambda chunks: np.concatenate(chunks) / 3,
    "doubled": lambda chunks: [2 * chunk for chunk in chunks],
    "reversed": lambda chunks: chunks[::-1],
    "in place": divide_in_place,
}


@pytest.mark.parametrize("on_copy", [False, True])
@pytest.mark.parametrize("ending", ENDINGS)
def test_what_the_code_does_after_its_last_message_is_no_step(ending, on_copy):
    finish = ENDINGS[ending]

    def algorithm(chunks, rank, send, recv):
        if on_copy:
            chunks = [chunk.copy() for chunk in chunks]
        return finish(rl.ring_allreduce(chunks, rank, send, recv))

    inputs = np.array([[1.0, 2, 3], [40, 50, 60], [700, 800, 900]])
    trace = rl.run(algorithm, inputs, wire="virtual").trace
    for line, right in zip(lines_of(trace), lines_of(rl.run("ring", inputs, wire="virtual").trace), strict=True):
        assert all(array in ("?", right.arrays.get(name, right.arrays["new"])) for name, array in line.arrays.items())
        if not on_copy and ending in ("mean", "flat mean"):
            assert line.text == right.text
            assert trace.buffers(3)[0].tolist() == inputs.sum(axis=0).tolist()


def test_the_last_step_of_gossip_is_shown():
    assert "?" not in rl.run(rl.exponential_gossip, wire="virtual").trace.table(values=True)


@pytest.mark.parametrize("round", [None, 0])
def test_a_note_says_when_only_a_sample_was_recorded(round):
    for size in (8, 20_000):
        table = rl.run("ring", size=size, wire="virtual").trace.table(round, values=True)
        assert ("Only a sample" in table) == (size > 1024)
