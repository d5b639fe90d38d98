"""A wrong first guess at the steps, cost or drift gets an error with a call that works. Every such call is run."""

import ast
import re

import numpy as np
import pytest

import ringlab as rl

GRADIENTS = np.random.default_rng(0).standard_normal((8, 16))
GUESSES = {  # and what the error must suggest
    'rl.show(run, phase="reduce_scatter")': "rl.reduce_scatter",
    'rl.live(run, phase="reduce_scatter")': "rl.reduce_scatter",
    "rl.compare(run, other)": "beside=",
    "rl.compare([run, other])": "beside=",
    'rl.compare(["ring", "tree"], 1e6, network, ranks=[2, 4])': "algorithms=",
    "rl.Network(lat=5e-6, bw=1e9)": "bandwidth=",
    'rl.curves("ring")': "algorithms=",
    'rl.curves("ring", network)': "algorithms=",
    'rl.curves("ring", network=network)': "algorithms=",
    'rl.curves("ring", network=network, size=1e8, ranks=[2, 4])': "nbytes=",
    'rl.curves("ring", network=network, x="size", ranks=16)': 'against="bytes"',
    'rl.curves(network, against="size")': 'against="bytes"',
    'rl.curves(network, against="latency")': "rl.plot(",
    'rl.curves(["ring", "tree"], nbytes=1e8)': "algorithms=",
    'rl.curves(["ring", "tree"], network=network, title="Ours")': "algorithms=",
    'rl.curves(network, ["ring", "tree"])': "algorithms=",
    'rl.curves(network, algorithm=["ring", "tree"])': "algorithms=",
    'rl.curves("ring", network=[network, network])': '{"ours": network',
    'rl.predict("ring", network=network, ranks=16, size=1e8)': "rl.cost.seconds",
    'rl.predict("ring", network)': "rl.cost.seconds",
    'rl.predict("ring")': "rl.cost.seconds",
    'rl.predict("ring", network, 16, 1e8)': "rl.cost.seconds",
    'rl.cost.seconds("ring", network, size=1e8)': "nbytes=",
    'rl.cost.seconds("ring", 8, 1e8, latency=5e-6, bandwidth=1e9)': "network=network",
    'rl.cost.crossover("ring", "tree")': "switch_point",
    'rl.cost.crossover("ring", "tree", network=network)': "switch_point",
    'rl.cost.crossover("ring", "tree", network=network, ranks=16)': "switch_point",
    'rl.cost.switch_point("tree", "ring", network=network)': "ranks=16",
    'rl.cost.switch_point("tree", "ring", nbytes=1e6, network=network)': "rl.cost.fastest",
    'rl.drift_curves(ranks=[2, 4], dtype="fp16")': "dtypes=",
    "rl.drift_curves(data=gradients)": "rl.drift_curves(gradients",
    "rl.drift_curves(run)": "rl.show_drift(inputs",
    "rl.show_drift(run)": "rl.show_drift(inputs",
    "run.inputs": "rl.show_drift(inputs",
    "rl.show_cost(network)": "rl.curves(",
}


def calls_in(message):
    """The shortest expression that starts at each `rl.name(` of a message."""
    for start in re.finditer(r"\brl\.[\w.]+\(", message):
        rest = message[start.start() :]
        for end in re.finditer(r"\)", rest):
            try:
                ast.parse(rest[: end.end()])
            except SyntaxError:
                continue
            yield rest[: end.end()]
            break


@pytest.fixture(scope="module")
def names():
    runs = {"run": rl.run("ring", wire="virtual"), "other": rl.run("tree", wire="virtual")}
    network = rl.Network(latency=5e-6, bandwidth="100 Gb/s")
    return {"rl": rl, "network": network, "gradients": GRADIENTS, "inputs": GRADIENTS[:4], **runs}


@pytest.mark.parametrize("guess", GUESSES)
def test_the_error_gives_a_call_that_works(guess, names):
    with pytest.raises((rl.BadInput, AttributeError)) as caught:
        eval(guess, names)
    calls = list(calls_in(str(caught.value)))
    assert any(GUESSES[guess] in call for call in calls), caught.value
    for call in calls:
        assert eval(call, names) is not None


def test_a_network_names_its_fields(names):
    with pytest.raises(AttributeError, match=r"network\.alpha"):
        _ = names["network"].latency
    with pytest.raises(rl.BadInput, match="beta=1 / bandwidth"):
        names["network"].but(bandwidth=1e9)
