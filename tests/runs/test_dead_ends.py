"""What a newcomer from PyTorch, NumPy or mpi4py tries either works or is told ringlab's spelling."""

import functools
import itertools
import operator
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.utils import name_suggestions

run = functools.partial(rl.run, "ring", wire="virtual")
X = np.ones(4)


@pytest.mark.parametrize("keyword", ["world_size", "nprocs", "P", "num_workers", "n_ranks"])
@pytest.mark.parametrize(
    ("function", "ours"),
    [
        *((function, "ranks") for function in (rl.run, rl.launch, rl.check, rl.curves, rl.show_drift, rl.World)),
        *((function, "ranks") for function in (rl.cost.seconds, rl.cost.rounds, rl.cost.busbw, rl.cost.fastest)),
    ],
)
def test_the_number_of_ranks(function, keyword, ours):
    with pytest.raises(rl.BadInput, match=f"do you mean {ours}="):
        function(**{keyword: 4})


@pytest.mark.parametrize(
    ("call", "advice"),
    [
        (lambda: run(half=True), 'dtype="fp16" sends'),
        (lambda: run(tensors=[X]), "mean inputs="),
        (lambda: run(backend="gloo"), "mean wire="),
        (lambda: run(op="AVG"), 'op="mean"'),
        (lambda: run(op=np.maximum), 'op="max"'),
        (lambda: run(op=operator.add), 'op="sum"'),
        (lambda: run(op=np.prod), "use one of sum"),
        (lambda: run(wraps=[rl.compression.int8]), "wraps=[rl.compression.int8()]"),
        (lambda: run(wraps=rl.faults.crash), "wraps=[rl.faults.crash(rank, round)]"),
        (lambda: run().trace.table(step=1), "mean round="),
        (lambda: rl.launch(fn=print), "mean program="),
        (lambda: rl.check("ring", inputs=[X]), "rl.run(f, inputs)"),
        (lambda: rl.cost.seconds("ring", 8, size=1), "mean nbytes="),
        (lambda: rl.cost.seconds("ring", 8, 1, 1e-6, bandwidth=1e9), "beta=1 / bandwidth"),
        (lambda: rl.cost.cost("ring", np.arange(2, 5), 1, 1, 1), "rl.cost.seconds takes arrays"),
        (lambda: rl.show(run(), speed=2), "under More"),
        (lambda: rl.curves(alpha=1e-6), "network=rl.Network("),
        (lambda: rl.curves(points=[run()]), "run.seconds"),
    ],
)
def test_keywords_and_values(call, advice):
    with pytest.raises(rl.BadInput, match=re.escape(advice)):
        call()


@pytest.mark.parametrize(
    ("owner", "name", "advice"),
    [
        (lambda: rl, "all_reduce", 'rl.run("ring", inputs)'),
        (lambda: rl, "ring_all_reduce", "rl.ring_allreduce"),
        (lambda: rl, "COMM_WORLD", "rl.launch"),
        (lambda: rl, "get_world_size", "comm.size"),
        (lambda: rl.cost, "time", "rl.cost.seconds"),
        (run, "result", "run.outputs"),
        (rl.curves, "savefig", 'save("name.svg")'),
        (rl.curves, "update_layout", "to_plotly()"),
    ],
)
def test_names_are_no_aliases(owner, name, advice):
    with pytest.raises(AttributeError, match=re.escape(advice)):
        getattr(owner(), name)


@pytest.mark.parametrize(
    ("program", "advice"),
    [
        (lambda comm: comm.all_reduce(X), "comm.allreduce(x)"),
        (lambda comm: comm.Get_rank(), "comm.rank"),
        (lambda comm: comm.Bcast(X), "comm.broadcast"),
        (lambda comm: comm.allreduce(X, async_op=True), "comm.iallreduce"),
        (lambda comm: comm.allreduce(X, X), "out="),
        (lambda comm: comm.allreduce(X, "product"), 'op="prod"'),
        (lambda comm: comm.barrier(group=None), "comm.split"),
        (lambda comm: comm.broadcast(X, src=0), "mean root="),
        (lambda comm: comm.send(X, dest=0), "mean dst="),
        (lambda comm: comm.recv(X, src=0), "comm.recv(src, tag, out)"),
        (lambda comm: comm.all_gather([X, X], X), "the result is returned"),
        (lambda comm: comm.reduce_scatter(X, [X, X]), "the result is returned"),
    ],
)
def test_the_communicator(program, advice):
    with pytest.raises(rl.RankException, match=re.escape(advice)):
        rl.launch(program, 2, "virtual")


def test_a_users_function_with_the_name_of_a_method_keeps_its_error():
    def broadcast(x):
        return x

    with pytest.raises(rl.RankException, match=r"keyword argument 'src'\n"):
        rl.launch(lambda comm: broadcast(src=0), 1, "virtual")


def test_all_advice_names_what_exists():
    text = str([value for name, value in vars(name_suggestions).items() if name.isupper()])
    owners = {"rl": rl, "comm": rl.Comm, "run": run(), "trace": run().trace}
    mentioned = set(re.findall(r'(?<![".\w])(rl|comm|run|trace)\.(\w[\w.]*)', text))
    assert len(mentioned) > 30
    for owner, path in mentioned - {("comm", "rank"), ("comm", "size")}:
        operator.attrgetter(path)(owners[owner])


@pytest.mark.parametrize(
    "inputs",
    [*itertools.product([[1, 2], (0.5, 3), [1j, 2], range(2)], repeat=2), [1, 0.5], [X, [1, 2, 3, 4]]],
    ids=str,
)
def test_plain_lists_are_promoted_as_by_numpy(inputs):
    np.testing.assert_array_equal(run(inputs).outputs[0], np.sum(inputs, axis=0), strict=True)


@pytest.mark.parametrize("inputs", [[X, X.astype(int)], [X.astype("float16"), list(X)], [[2**63 + 1], [1]]])
def test_arrays_and_large_integers_are_not_converted(inputs):
    with pytest.raises(rl.Mismatch):
        run(inputs)


@pytest.mark.parametrize(
    "make",
    [
        lambda: rl.buckets.timeline([1e6] * 1000, 0.3, 64, 1e-5, 1e-10),
        lambda: rl.buckets.plan([10] * 1000)[0],
        lambda: rl.Network(slow=dict.fromkeys(range(1000), 2)),
        lambda: rl.curves(ranks=range(2, 20), against="bytes"),
        rl.numerics.saved_drift,
    ],
)
def test_a_large_object_has_a_short_repr(make):
    assert len(repr(make())) < 2000


def test_an_abbreviated_table_keeps_whole_rows_and_prints_in_full():
    chart = rl.curves(ranks=range(2, 20), against="bytes")
    assert str(chart) == chart.text
    assert set(repr(chart).splitlines()) - set(chart.text.splitlines()) == {"... (abbreviated; print() shows all) ..."}


def test_a_bucket_timeline_gives_its_exposed_time():
    # Each all-reduce takes two messages of 1 s, and the first bucket is ready at 0.5 s.
    assert repr(rl.buckets.timeline([8, 8], 1, 2, 1, 0)) == "2 buckets: 4.5 s, 3.5 s exposed"


def test_an_error_with_advice_still_names_its_module():
    """The grader reads that to tell a master's mistake from a student's."""
    for module, name in ((rl, "allreduce"), (rl.cost, "time")):
        with pytest.raises(AttributeError, match="; use ") as caught:
            getattr(module, name)
        assert caught.value.obj is module
