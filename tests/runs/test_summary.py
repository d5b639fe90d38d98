"""What a run's summary and `ringlab run` say about rounding, formats and mistakes that the inputs hide."""

import itertools
import json
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.views.player.encoding import encode
from ringlab.wires.dtypes import dtype_of

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

FILE = """
def ring(chunks, rank, send, recv, way=1, shift=0, adds=1, pack=lambda x: x):
    p = len(chunks)
    for step in range(2 * p - 2):
        send(pack(chunks[(rank - step) % p]), (rank + way) % p)
        if step < adds * (p - 1):
            chunks[(rank - step - 1 + shift) % p] += recv((rank - way) % p)
        else:
            chunks[(rank - step - 1 + shift) % p] = recv((rank - way) % p)
    return chunks

def leftwards(chunks, rank, send, recv):
    return ring(chunks, rank, send, recv, way=-1)

def idle(chunks, rank, send, recv):
    return chunks

def stuck(chunks, rank, send, recv):
    ring(chunks, rank, send, recv)
    recv((rank - 1) % len(chunks))

def homework(send, recv, comm):
    pass
"""


def ring_with(**options):
    names = {}
    exec(FILE, names)
    ring = names["ring"]
    return lambda chunks, rank, send, recv: ring(chunks, rank, send, recv, **options)


def printed_error(text):
    return float(re.search(r"typical error .*?([\d.]+)%", text)[1]) / 100


@pytest.mark.parametrize("name", ["fp16", "bf16", "e4m3", "e5m2"])
@pytest.mark.parametrize("where", ["inputs", "accumulate", "wire_dtype"])
def test_the_typical_error_is_a_ratio_of_norms(name, where):
    cases = [("ring", "sum", (3, 200, 201)), ("pass_around", "sum", (5, 9)), ("tree", "mean", (7, 30))]
    for algorithm, op, shape in cases:
        inputs, options = np.random.default_rng(0).normal(size=shape).astype(np.float32), {where: name}
        if where == "inputs":
            inputs, options = inputs.astype(dtype_of(name)), {}
        run = rl.run(algorithm, inputs, op=op, wire="virtual", **options)
        exact = getattr(np, op)(inputs.astype(float), axis=0)
        error = max(np.linalg.norm(output.astype(float) - exact) for output in run.outputs) / np.linalg.norm(exact)
        assert printed_error(str(run)) == pytest.approx(float(f"{error:.2g}"))
        assert f"added in {run.accumulate.name}" in str(run) and run.wire_dtype.name in str(run)


@pytest.mark.parametrize(
    ("inputs", "words"),
    [
        ([1.0, 2.0], "every rank holds the sum"),
        ([[], []], "every rank holds the sum"),
        ([2048.0, 1.0], "every rank holds a rounded sum, typical error 0.049%"),
        ([1e-200, 1e-200], "every rank holds a rounded sum, typical error 100%"),
        ([2048.0, 1.0, -2048.0, -1.0], "every rank holds a rounded sum, but the exact sum is 0"),
    ],
)
def test_the_wording(inputs, words):
    assert rl.run("ring", inputs, accumulate="fp16", wire="virtual").words == f"{words} (sent and added in float16)"


@pytest.mark.parametrize("value", [6e4, np.nan, np.inf])
@pytest.mark.parametrize("accumulate", [None, "fp16"])
def test_a_result_that_is_not_finite_has_no_typical_error(value, accumulate):
    run = rl.run("ring", np.float16([[value, 1], [value, 2]]), accumulate=accumulate, wire="virtual")
    assert "typical error" not in str(run) and f"added in {run.accumulate.name}" in str(run)


@pytest.mark.parametrize("name", ["fp16", "bf16", "e4m3", "e5m2"])
def test_the_advice_keeps_the_inputs_narrow(name):
    inputs = np.ones((2, 4), dtype_of(name))
    for accumulate, wire_dtype in itertools.product([None, name], [None, name, "fp32", "fp64"]):
        options = {"accumulate": accumulate, "wire_dtype": wire_dtype, "wire": "virtual"}
        for _ in range(2):  # a wire_dtype that equals the default shows only once the sums are narrow
            options |= dict(re.findall(r'(\w+)="(\w+)"', str(rl.run("ring", inputs, **options))))
        run = rl.run("ring", inputs, **options)
        assert run.sent[0] == inputs[0].nbytes and run.accumulate == inputs.dtype and "=" not in str(run)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("name", ["fp16", "bf16", "e4m3", "e5m2"])
def test_the_advice_on_a_plain_call_leads_to_no_warning(name):
    inputs = np.ones((2, 4), dtype_of(name))
    advised = dict(re.findall(r'(\w+)="(\w+)"', str(rl.run("ring", inputs, wire="virtual"))))
    assert rl.run("ring", inputs, wire="virtual", **advised).accumulate == inputs.dtype


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_code_that_casts_is_described_by_what_it_sent(wire):
    inputs = np.ones((3, 3), np.float16)
    assert "sent and added in float32" in str(rl.run(ring_with(), inputs, wire=wire))
    casting = ring_with(pack=lambda x: x.astype("float16"))
    assert "passed to the code in float32 and sent in float16" in str(rl.run(casting, inputs, wire=wire))


@pytest.mark.parametrize("dtype", ["float32", "float64", "int16", "int8", "complex64"])
def test_other_formats_keep_their_summary(dtype):
    inputs = (10 * np.random.default_rng(0).random((4, 8))).astype(dtype)
    assert rl.run("ring", inputs, wire="virtual").words == "every rank holds the sum"


@pytest.mark.slow
@pytest.mark.parametrize("op", ["sum", "mean", "max", "min"])
@pytest.mark.parametrize("ranks", [3, pytest.param(2, marks=pytest.mark.night)])
def test_a_mistake_is_reported_exactly_if_other_inputs_reveal_it(op, ranks):
    for way, shift, adds in itertools.product([1, -1], [0, 1], [0, 1, 2]):
        ring = ring_with(way=way, shift=shift, adds=adds)
        inputs = np.random.default_rng(0).normal(size=(ranks, 60))
        outputs = rl.run(ring, inputs, op=op, wire="virtual").outputs
        right = np.allclose(outputs, getattr(np, op)(inputs, axis=0))
        run = rl.run(ring, 0 * inputs, op=op, wire="virtual")
        assert run.verdict is None and ("every rank holds" in str(run)) == right


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [4, 17])
def test_a_ring_that_mixes_up_equal_chunks(ranks):
    run = rl.run(ring_with(way=-1), ranks=ranks, size=ranks, wire="virtual")
    assert run.words == (
        f"the code mixes up chunks (0 of {ranks**2} chunks complete); these inputs hide the mistake, so use rl.check"
    )
    for trace in (run.trace, rl.Trace.from_dict(run.trace.to_dict())):
        assert "these inputs hide a mistake" in encode(trace)["numbers"]["end"]
        assert f"chunk 0 into chunk {ranks - 2}" in trace.table(0, values=True)


@pytest.fixture
def terminal(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.py").write_text(FILE, encoding="utf-8")

    def command(line, code=0):
        assert main(["run", *line.split()]) == code
        return capsys.readouterr()

    return command


@pytest.mark.parametrize("algorithm", ["ring", "mine.py:ring"])
def test_the_terminal_shows_the_messages_and_the_result(terminal, algorithm):
    text = terminal(algorithm).out
    assert rl.run("ring").trace.table(values=True) in text and f"every rank  {[1111] * 8}" in text
    assert text.isascii() and text.endswith("4 ranks over pipe: 24 messages, 384 bytes, every rank holds the sum\n")
    assert json.loads(terminal(f"{algorithm} --json -").out)["rounds"] == 6


@pytest.mark.parametrize("name", ["fp64", "fp32", "float16", "bf16", "e4m3", "e5m2"])
def test_dtype_sends_and_adds_numbers_that_round(terminal, name):
    for ranks, size in ((2, 1), (5, 3)):
        text = terminal(f"--dtype {name} --ranks {ranks} --size {size} --wire virtual").out
        *inputs, result, exact = map(json.loads, re.findall(r"^(?:rank \d|every rank|exact sum) +(\[.*)", text, re.M))
        assert np.sum(inputs, axis=0).tolist() == exact != result
        assert "(rounded)" in text and f" {2 * (ranks - 1) * size * dtype_of(name).itemsize} bytes" in text
        if name != "fp64":
            error = np.linalg.norm(np.subtract(result, exact)) / np.linalg.norm(exact)
            assert printed_error(text) == pytest.approx(error, rel=0.05)
    text = terminal(f"--dtype {name} --ranks 128 --size 128 --wire virtual").out
    assert len(text.splitlines()) < 30 and "overflow" not in text


@pytest.mark.slow
def test_the_terminal_reports_wrong_code(terminal):
    assert "mixes up chunks" in terminal("mine.py:leftwards", code=1).out
    assert "ranks differ" in terminal("mine.py:idle --dtype fp16", code=1).out
    stuck = terminal("mine.py:stuck", code=1)
    assert "[10, 10] + [1, 1] = [11, 11]" in stuck.out and "DEADLOCK" in stuck.err


def test_the_terminal_refuses_bad_input(terminal):
    assert "ringlab check mine.py:homework" in terminal("mine.py:homework", code=1).err
    assert "has no function 'other'" in terminal("mine.py:other", code=1).err
    for line in ("--dtype int8", "--dtype fp17", "--dtype fp16 --size -1", "--dtype fp16 --ranks 0"):
        assert terminal(line, code=1).err.startswith("BAD_INPUT")
    with pytest.raises(SystemExit, match="2"):
        terminal("mine.py")
