"""Simulated runs on more ranks than a dry run takes."""

import tracemalloc

import numpy as np
import pytest

import ringlab as rl
from ringlab.runs import in_step
from ringlab.utils import machine, validate


@pytest.mark.parametrize(("algorithm", "options"), [("tree", {}), ("ring", {}), ("ring", {"wire_dtype": "fp32"})])
def test_a_simulation_whose_chunks_cannot_fit_is_refused(algorithm, options, monkeypatch):
    monkeypatch.setattr(machine, "free_memory", lambda: 10**8)
    with pytest.raises(rl.NoResource, match="4096 simulated ranks"):
        rl.run(algorithm, ranks=4096, wire="virtual", **options)


@pytest.mark.slow
@pytest.mark.parametrize("algorithm", ["ring", "tree", "hierarchical", rl.reduce, rl.broadcast])
def test_a_simulation_is_not_refused_the_memory_that_it_was_seen_to_use(algorithm, monkeypatch):
    tracemalloc.start()
    try:
        rl.run(algorithm, ranks=128, wire="virtual")
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    monkeypatch.setattr(validate, "SMALL", 0)
    monkeypatch.setattr(machine, "free_memory", lambda: peak)
    assert rl.run(algorithm, ranks=128, wire="virtual").verdict is None


@pytest.mark.slow
def test_the_default_deadline_stops_only_an_endless_ring(monkeypatch):
    def ring(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    def endless(chunks, rank, send, recv):
        while True:
            ring(chunks, rank, send, recv)

    with pytest.raises(rl.Stall):
        rl.run(ring, ranks=128, wire="virtual", deadline=1e-3)
    monkeypatch.setattr(validate, "limits", lambda timeout, deadline: validate.Limits(timeout, 1e-3))
    assert rl.run(ring, np.ones((128, 1)), wire="virtual").outputs[0] == 128
    with pytest.raises(rl.Stall):
        rl.run(endless, ranks=65, wire="virtual")


def test_the_ring_keeps_a_few_bytes_per_message():
    rl.run("ring", ranks=65, wire="virtual")  # for the imports
    tracemalloc.start()
    try:
        run = rl.run("ring", ranks=512, wire="virtual")
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 20 * sum(run.messages)
    assert sum(run.sent) == sum(run.received) == 2 * 511 * 64


@pytest.mark.parametrize("size", [8, 20_000])
def test_smaller_arrays_are_advised_only_if_they_are_large(size, monkeypatch):
    def exhausts(chunks, rank, send, recv, *more):
        np.empty(2**60, np.uint8)

    monkeypatch.setattr(in_step, "play", exhausts)
    for algorithm, kind in (("ring", rl.NoResource), (exhausts, rl.RankException)):
        with pytest.raises(kind, match="fewer ranks") as caught:
            rl.run(algorithm, ranks=65, size=size, wire="virtual")
        assert ("smaller arrays" in str(caught.value)) == (size > 8)
