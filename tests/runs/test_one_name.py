"""Every public call names the number of ranks `ranks` and a list of algorithms `algorithms`. Former names work too."""

import inspect
import json
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl

RELEASED = json.loads((Path(__file__).parents[1] / "compatibility/releases/95df580/api.json").read_bytes())["names"]
NEW_NAMES = {"p": "ranks", "names": "algorithms"}
# Here `names` labels curves or tensors, and not algorithms.
LABELS = {"Bucket", "budget", "paths", "time_spent", "curves", "step"}
VALUES = {
    "ranks": 4,
    "algorithms": ["star", "ring"],
    "algorithm": "ring",
    "few": "tree",
    "many": "ring",
    "collective": "allreduce",
    "nbytes": 1000,
    "alpha": 1e-6,
    "beta": 1e-9,
    "seconds": 2,
    "d": 0.1,
    "steps": 2,
}
EXTRAS = {"winners": {"ranks": [2, 4]}, "who_can_run": {"network": "400G"}}


def public_calls(owner, path=""):
    """(path, callable) for all that is exported by the package, its modules and their classes."""
    for name in getattr(owner, "__all__", vars(owner)):
        thing = getattr(owner, name, None)
        if name.startswith("_") or name == "exercises":  # their arguments are those of the students' functions
            continue
        ours = getattr(thing, "__module__", "") or ""
        if (inspect.isfunction(thing) or inspect.isclass(thing)) and ours.startswith("ringlab"):
            yield path + name, thing
            if inspect.isclass(thing):
                yield from public_calls(thing, f"{path}{name}.")
        elif inspect.ismodule(thing) and owner is rl:
            yield from public_calls(thing, f"{name}.")


def test_no_public_signature_has_another_name():
    others = {"p", "P", "world_size", "nranks", "n_ranks", "num_ranks", "workers", "names", "algos", "methods"}
    found = {}
    for path, thing in public_calls(rl):
        if inspect.isfunction(thing) and path.rpartition(".")[2] not in LABELS:
            found[path] = others & set(inspect.signature(thing).parameters)
    assert {"cost.seconds", "compression.saving", "Comm.allreduce"} <= found.keys()
    assert {path: names for path, names in found.items() if names} == {}


RENAMED = [
    (path, former)
    for path, words in RELEASED.items()
    for former in NEW_NAMES
    if former in (words or "").replace("=", "").split() and path.rpartition(".")[2] not in LABELS
]


@pytest.mark.parametrize(("path", "former"), RENAMED)
def test_a_former_name_gives_the_same_result_and_both_are_refused(path, former):
    function = rl
    for name in path.split("."):
        function = getattr(function, name)
    parameters = inspect.signature(function).parameters
    new = NEW_NAMES[former]
    arguments = {name: VALUES[name] for name in parameters if name in VALUES} | EXTRAS.get(function.__name__, {})
    others = {name: value for name, value in arguments.items() if name != new}
    assert str(function(**others, **{former: VALUES[new]})) == str(function(**arguments))

    with pytest.raises(rl.BadInput, match=f"{new}.*{former}="):
        function(**arguments, **{former: VALUES[new]})
    positions = list(parameters)[: list(parameters).index(new) + 1]
    with pytest.raises(rl.BadInput, match=f"{new}.*{former}="):
        function(*map(arguments.get, positions), **{former: VALUES[new]})


def test_the_former_name_takes_arrays():
    assert rl.cost.rounds("ring", p=[2, 8]).tolist() == [2, 14]


@pytest.mark.parametrize("op", ["sum", "mean"])
@pytest.mark.parametrize("dtype", ["fp16", "bf16", "fp32", np.float16])
@pytest.mark.parametrize(
    "inputs",
    [
        np.random.default_rng(0).normal(size=(4, 9)),
        np.random.default_rng(1).normal(size=(3, 5)).astype(np.float32),
        [[2048], [1], [1], [1]],
        [[2048, 3], [0.1, 1]],
    ],
    ids=["float64", "float32", "integers", "mixed"],
)
def test_a_communicator_takes_dtype_as_a_run_does(inputs, dtype, op):
    def program(comm):
        x = inputs[comm.rank]
        return comm.allreduce(x, op, dtype=dtype), comm.iallreduce(x, op, dtype=dtype).wait()

    run = rl.run("ring", inputs, op=op, dtype=dtype, wire="virtual")
    for results, expected in zip(rl.launch(program, len(inputs), "virtual"), run.outputs, strict=True):
        for result in results:
            np.testing.assert_array_equal(result, expected, strict=True)


@pytest.mark.parametrize(("inputs", "fact"), [([1, 100_000], "rank 1's input 100000"), ([60_000, 10_000], "in a sum")])
def test_a_communicator_says_what_overflows(inputs, fact):
    with pytest.warns(rl.Overflow, match=fact):
        results = rl.launch(lambda comm: comm.allreduce(inputs[comm.rank], dtype="fp16"), 2)
    assert np.isinf(results[0])


@pytest.mark.parametrize("other", ["accumulate", "wire_dtype"])
def test_a_communicator_refuses_dtype_with_what_it_replaces(other):
    with pytest.raises(rl.RinglabError, match="dtype= cannot be combined"):
        rl.launch(lambda comm: comm.allreduce(1.0, dtype="fp16", **{other: "fp32"}), 2, "virtual")
