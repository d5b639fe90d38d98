"""Lesson 18: the tensor-parallel block in its cells, and the feedback of its exercise."""

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl
from ringlab.training import model


@pytest.mark.parametrize("t", range(1, 9))
def test_gradients_and_communication_volume(t):
    rng = np.random.default_rng(t)
    params = [array + rng.normal(0, 0.1, array.shape) for array in model.start((8, 3 * t, 8, 5 * t, 8, 10))]
    args = params, rng.normal(size=(6, 8)), rng.integers(10, size=6)
    result = rl.launch(definitions("18").gradient_errors, t, "virtual", args=args)
    assert np.max(result.outputs) < 1e-12
    assert sum(result.sent) == 4 * 2 * (t - 1) * args[1].nbytes


def answer(variant=""):
    def gated_block(comm, x, a, c, b, bias, dy):
        u, v, dh = x @ a, x @ c, dy @ b.T
        y, first, second = (u * v) @ b, (dh * v) @ a.T, (dh * u) @ c.T
        if variant == "fused":
            return comm.allreduce(np.stack([y + bias / comm.size, first + second]))
        if variant == "early bias":
            return comm.allreduce(y + bias), comm.allreduce(first + second)
        y = (y if variant == "local forward" else comm.allreduce(y)) + bias
        if variant == "three all-reduces":
            return y, comm.allreduce(first) + comm.allreduce(second)
        dx = first + second * (variant != "one branch")
        return y, dx if variant == "local backward" else comm.allreduce(dx)

    return gated_block


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variant", "feedback"),
    [
        ("", "passed"),
        ("fused", "passed"),
        ("early bias", "bias added once per rank"),
        ("local forward", "`Y` is wrong\nIt equals the result of this rank's"),
        ("local backward", "`dX` is wrong\nIt equals the result of this rank's"),
        ("one branch", "through `A` alone"),
        ("three all-reduces", "192 bytes, where two all-reduces send 128"),
    ],
)
def test_the_exercise_names_the_mistake(variant, feedback):
    outcome = rl.exercises.tensor_parallel.check(answer(variant))
    assert feedback in outcome.text and outcome.passed == (feedback == "passed")
