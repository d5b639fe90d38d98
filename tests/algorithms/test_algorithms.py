"""The rivals: right for any number of ranks and any size, on every wire, and doing what their heads promise."""

import ast
import inspect
import os

import numpy as np
import pytest

import ringlab as rl
from ringlab import algorithms


def inputs_of(ranks, size):
    """Whole numbers that differ by rank and by place, so that a misplaced chunk shows."""
    return [np.arange(float(size)) * (rank + 1) + 1000 * rank for rank in range(ranks)]


@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize(
    "ranks",
    [
        *range(1, 9),
        pytest.param(12, marks=pytest.mark.slow),
        *(pytest.param(p, marks=pytest.mark.night) for p in (9, 10, 11, 13, 14, 15, 16)),
    ],
)
def test_every_rank_holds_the_sum(name, ranks):
    for size in sorted({0, 1, ranks - 1, ranks, ranks + 1, 50}):
        inputs = inputs_of(ranks, size)
        run = rl.run(name, inputs, wire="virtual")
        assert run.verdict is None
        for output in run.outputs:
            np.testing.assert_array_equal(output, sum(inputs))


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
@pytest.mark.parametrize(("ranks", "size", "wire"), [(3, 10, "pipe"), (4, 10, "pipe"), (4, 50_000, "shm")])
def test_real_processes_do_the_same(name, ranks, size, wire):
    if wire == "shm" and os.name == "nt":
        pytest.skip("no shared memory wire here")
    inputs = inputs_of(ranks, size)
    real, virtual = rl.run(name, inputs, wire=wire), rl.run(name, inputs, wire="virtual")
    for output in real.outputs:
        np.testing.assert_array_equal(output, sum(inputs))
    assert real.trace.provenance
    assert (real.messages, real.sent, real.received) == (virtual.messages, virtual.sent, virtual.received)
    assert [event[:8] for event in real.trace.events] == [event[:8] for event in virtual.trace.events]


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_the_player_shows_it_and_the_judge_passes_it(name):
    run = rl.run(name, ranks=4, size=16, wire="virtual")
    assert "<script>" in rl.show(run)._repr_html_()
    assert run.trace.state(run.trace.rounds - 1).count("0123*") == 4 * run.trace.nchunks
    if name != "pass_around":  # whose replicas differ in their last bits, which the judge says
        assert rl.check(name, ranks=(1, 3, 4)).passed


@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_maximum_and_minimum(name):
    inputs = [np.roll(np.arange(7.0), rank) for rank in range(6)]
    for op, reduce in (("max", np.max), ("min", np.min)):
        run = rl.run(name, inputs, wire="virtual", op=op)
        for output in run.outputs:
            np.testing.assert_array_equal(output, reduce(inputs, axis=0))


@pytest.mark.parametrize(
    "module",
    [
        m
        for m in vars(algorithms).values()
        if inspect.ismodule(m)
        and m.__name__.startswith("ringlab")  # pytest adds modules when it rewrites a package
        and m.__name__.split(".")[-1] not in ("_copies", "_messages", "bugs", "chunks", "movement")
    ],
    ids=lambda module: module.__name__,
)
def test_an_algorithm_imports_nothing_and_says_what_it_does(module):
    tree = ast.parse(inspect.getsource(module))
    assert not [node for node in ast.walk(tree) if isinstance(node, (ast.Import, ast.ImportFrom))]
    assert "imports nothing" in ast.get_docstring(tree)
    written = {node.name for node in tree.body if isinstance(node, ast.FunctionDef)}
    offered = [getattr(module, name) for name in algorithms.__all__ if name in written]  # the others help them
    assert offered
    for function in offered:
        assert list(inspect.signature(function).parameters)[:4] == ["chunks", "rank", "send", "recv"]
        assert isinstance(function.lends, bool)
        assert function.__doc__


@pytest.mark.parametrize(
    ("name", "rounds", "factor"),
    [
        ("star", 14, 7),
        ("tree", 6, 3),
        ("doubling", 3, 3),
        ("halving", 6, 1.75),
        ("ring", 14, 1.75),
        ("direct", 14, 1.75),
    ],
)
def test_rounds_and_bytes_at_8_ranks_are_those_of_the_table(name, rounds, factor):
    run = rl.run(name, ranks=8, size=8, wire="virtual")
    assert run.rounds == rounds
    assert max(run.sent) == factor * 64


@pytest.mark.parametrize("ranks", [1, 2, 3, 5, 8])
def test_reduce_and_broadcast_are_operations_of_their_own(ranks):
    inputs = inputs_of(ranks, 2 * ranks + 1)
    for root in {0, ranks - 1}:

        def reduce_to(chunks, rank, send, recv, root=root):
            return rl.reduce(chunks, rank, send, recv, root)

        def broadcast_from(chunks, rank, send, recv, root=root):
            return rl.broadcast(chunks, rank, send, recv, root)

        np.testing.assert_array_equal(rl.run(reduce_to, inputs, wire="virtual").outputs[root], sum(inputs))
        for output in rl.run(broadcast_from, inputs, wire="virtual").outputs:
            np.testing.assert_array_equal(output, inputs[root])


@pytest.mark.parametrize(
    ("operation", "words"),
    [
        ("reduce", "one rank holds the sum"),
        ("broadcast", "every rank holds the same"),
        ("direct_reduce_scatter", "every chunk is complete on one rank"),
        ("direct_all_gather", "every rank holds every chunk"),
    ],
)
def test_an_operation_is_judged_by_what_it_promises(operation, words):
    run = rl.run(getattr(rl, operation), ranks=5, wire="virtual")
    assert run.verdict is None
    assert words in repr(run)


def test_a_broken_promise_is_a_verdict():
    def half_a_tree(chunks, rank, send, recv):
        if rank < 2:
            rl.reduce(chunks, rank, send, recv) if len(chunks) == 2 else None
        return chunks

    half_a_tree.postcondition = "reduce"
    assert rl.run(half_a_tree, ranks=4, wire="virtual").verdict.verdict == "WRONG_RESULT"


def test_no_rank_works_inside_both_trees():
    for ranks in range(2, 65, 2):
        first, second = (set(parents) - {None} for parents in algorithms.double_tree.trees(ranks))
        assert not first & second
    for ranks in range(3, 65, 2):
        first, second = (set(parents) - {None} for parents in algorithms.double_tree.trees(ranks))
        assert first & second == {0}


@pytest.mark.parametrize("ranks", [8, 16, pytest.param(64, marks=pytest.mark.slow)])
def test_a_double_tree_is_as_deep_as_a_tree_and_sends_at_most_two_buffers(ranks):
    for parents in algorithms.double_tree.trees(ranks):
        depths = []
        for rank in range(ranks):
            depth = 0
            while parents[rank] is not None:
                rank, depth = parents[rank], depth + 1
            depths.append(depth)
        assert max(depths) == ranks.bit_length() - 1
    run = rl.run("double_tree", ranks=ranks, size=ranks, wire="virtual")
    assert max(run.sent) == 2 * 8 * ranks
    assert min(run.sent) == 8 * ranks


@pytest.mark.parametrize("ranks", [3, 4, 5, 8])
def test_replicas_are_equal_to_the_last_bit_but_for_the_pass_around(ranks):
    inputs = [np.array([1e8, -1e8, 1.0, 0.1 * rank, 1 / (rank + 3)] * 4, np.float32)[rank:] for rank in range(ranks)]
    inputs = [x[: 20 - ranks] for x in inputs]
    for name in rl.ALGORITHMS:
        outputs = rl.run(name, inputs, wire="virtual").outputs
        same = all(output.tobytes() == outputs[0].tobytes() for output in outputs)
        assert same == (name != "pass_around")


def test_a_half_ring_is_followed_in_halves():
    trace = rl.run("two_way_ring", ranks=4, size=16, wire="virtual").trace
    assert trace.nchunks == 8
    assert [trace.phase(k) for k in range(trace.rounds)] == ["adding"] * 6 + ["copying"] * 6
    assert trace.order(0) == "((0 + 1) + 2) + 3"
    assert trace.order(1) == "((0 + 3) + 2) + 1"


def test_a_two_way_ring_loads_both_directions_alike():
    run = rl.run("two_way_ring", ranks=5, size=20, wire="virtual")
    for rank in range(5):
        ways = {1: 0, -1: 0}
        for event, _ in run.trace.by_rank(rank):
            if event.kind == "send":
                ways[1 if event.peer == (rank + 1) % 5 else -1] += event.nbytes
        assert ways[1] == ways[-1] == 4 * 160 // 5


@pytest.mark.parametrize("name", ["hierarchical", "leader", "torus"])
def test_groups_must_divide_the_ranks(name):
    def play(chunks, rank, send, recv):
        return getattr(rl, f"{name}_allreduce")(chunks, rank, send, recv, 3)

    with pytest.raises(rl.verdicts.RankException, match="4 ranks"):
        rl.run(play, ranks=4, wire="virtual")


def test_rabenseifner_sends_its_largest_message_to_the_nearest_rank():
    trace = rl.run("rabenseifner", ranks=8, size=8, wire="virtual").trace
    for rank in range(8):
        sends = [(event.peer ^ rank, event.nbytes) for event, _ in trace.by_rank(rank) if event.kind == "send"]
        assert sends == [(1, 32), (2, 16), (4, 8), (4, 8), (2, 16), (1, 32)]
