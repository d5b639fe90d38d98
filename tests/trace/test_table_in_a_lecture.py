"""`table(chunk=)`, and the table of values as a notebook displays it."""

import html
import pickle
import re

import numpy as np
import pytest

import ringlab as rl


def trace_of(inputs=None, algorithm="ring", **options):
    return rl.run(algorithm, inputs, wire="virtual", **options).trace


def displayed(table):
    return html.unescape(re.sub(r"<[^>]*>", "", table._repr_html_()))


def messages(text):
    return [" ".join(line.split()) for line in text.splitlines() if line.startswith("rank")]


def first_elements(text):
    return re.findall(r"\[ *([^],]+)", text)


@pytest.mark.parametrize("algorithm", [*rl.ALGORITHMS, "reduce_scatter", "all_gather"])
def test_chunk_keeps_the_messages_that_carry_it(algorithm):
    trace = trace_of(algorithm=algorithm)
    loaded = rl.Trace.from_dict(trace.to_dict())
    for chunk in (0, trace.nchunks - 1):
        for round in (None, *range(-1, trace.rounds)):
            kept = [event for event in trace.events if chunk in event.chunks and round in (None, event.round)]
            routes = sorted((event.round, event.peer, event.rank) for event in kept if event.kind == "recv")
            table = trace.table(round, values=True, chunk=chunk)
            assert re.findall(r"rank (\d) -> rank (\d)", table) == [(str(src), str(dst)) for _, src, dst in routes]
            assert set(messages(table)) <= set(messages(trace.table(round, values=True)))
            assert displayed(loaded.table(round, values=True, chunk=chunk)) == displayed(table)
            rows = re.findall(r"^(?:sends|gets).*", loaded.table(round, chunk=chunk), re.MULTILINE)
            assert "".join(rows).count(" c") == len(kept)


def test_one_chunk_of_a_long_table_is_listed_in_full():
    assert len(messages(trace_of(ranks=20, size=20).table(chunk=3, values=True))) == 2 * 19


@pytest.mark.parametrize("chunk", [-1, 4, 0.5, "c0", True, [0]])
def test_a_bad_chunk_is_refused(chunk):
    with pytest.raises(rl.BadInput, match="chunks are 0 to 3"):
        trace_of().table(chunk=chunk)


def test_chunk_needs_a_trace_that_knows_its_chunks():
    with pytest.raises(rl.BadInput, match="64 ranks"):
        trace_of(ranks=65).table(chunk=0)


@pytest.mark.parametrize("dtype", ["fp64", "fp32", "bf16"])
@pytest.mark.parametrize("scale", [1e-12, 1e-4, 1, 1e6, 1e20])
@pytest.mark.parametrize(("algorithm", "shape"), [("ring", (4, 8)), ("ring", (8, 1000)), ("tree", (16, 100))])
def test_displayed_values_fit_and_are_those_of_the_plain_text(algorithm, shape, scale, dtype):
    table = trace_of(np.random.default_rng(0).normal(0, scale, shape), algorithm, dtype=dtype).table(values=True)
    page = displayed(table)
    assert max(len(line.partition("  (")[0]) for line in page.splitlines()) <= 96
    short, full = (np.array(first_elements(text), float) for text in (page, table))
    assert np.allclose(short, full, rtol=5e-3, atol=1e-3 * scale)
    assert np.array_equal(np.sign(short), np.sign(full))
    assert "0.000" not in page
    if dtype == "bf16":
        assert np.allclose(short, full, rtol=5e-4, atol=0)
        assert page.count("(rounded") == table.count("(rounded")
    else:
        assert "(rounded" not in page


@pytest.mark.parametrize(
    ("inputs", "dtype", "line"),
    [
        ([0.2, 0.1], "fp64", "[0.1] + [0.2] = [0.3]"),
        ([0.2, 0.5], "fp16", "[0.5] + [0.19995] ≈ [0.7002] (rounded)"),
        ([1.00012345, -1], "fp64", "[ -1] + [ 1.0001] ≈ [ 1.2345e-4]"),
        ([1, 2048], "fp16", "[2048] + [1] ≈ [2048] (rounded)"),
        ([1e-8, 1], "fp32", "[1] + [1e-8] ≈ [1] (rounded)"),
        ([3, 2**24], "fp32", "[16777216] + [3] ≈ [16777220] (rounded)"),
    ],
)
def test_only_roundings_that_matter_are_marked(inputs, dtype, line):
    table = trace_of(np.reshape(inputs, (2, 1)), dtype=dtype).table(0, values=True, chunk=0)
    assert messages(displayed(table))[0].endswith(line)


def test_a_small_example_keeps_all_its_elements():
    table = trace_of(100 * np.arange(1, 9).reshape(2, 4), "star").table(values=True)
    assert "[600, 800, 1000, 1200]" in displayed(table)


def test_small_integers_look_as_they_print():
    table = trace_of().table(values=True)
    assert displayed(table) == table == displayed(pickle.loads(pickle.dumps(table)))


@pytest.mark.parametrize("options", [{}, {"round": 5}, {"chunk": 0}])
def test_the_table_of_a_mean_names_its_division(options):
    page = displayed(trace_of(op="mean").table(values=True, **options))
    assert page.count("sums divided by 4") == 1 and "mean" not in page
