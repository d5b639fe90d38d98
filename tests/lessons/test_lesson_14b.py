"""Lesson 14b: federated averaging. The code in its cells, its conclusions and its exercise."""

import numpy as np
import pytest
from lesson_definitions import definitions

import ringlab as rl

# ---- the code in the cells ------------------------------------------------------------------------------------------


@pytest.mark.parametrize("steps", [1, 7, 200])
def test_fedavg_converges_to_the_derived_fixed_point(steps):
    a, m = np.array([3.0, 0.5]), np.array([-2.0, 5.0])
    limit = definitions("14b", a=a, m=m).fedavg_limit(steps, 0.1)
    assert limit == pytest.approx(np.average(m, weights=1 - (1 - 0.1 * a) ** steps))
    assert (limit == pytest.approx(np.average(m, weights=a))) == (steps == 1)


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "lr"), [(1, 0.1), (2, 0.5)])
def test_local_steps_hurt_only_on_non_iid_data_and_still_save_rounds(seed, lr):
    model, (images, labels) = rl.training.model, rl.training.digits()
    lesson = definitions("14b", model=model, images=images, labels=labels, initial=model.start((64, 32, 10), seed))

    def losses(client_of):
        parts = [np.flatnonzero(client_of == r) for r in range(5)]
        return [rl.launch(lesson.fedavg, 6, args=(parts, h, lr, seed))[-1] for h in (1, 20)]

    synchronous, local = losses(np.arange(len(labels)) % 5)
    assert local[-1] < 1.3 * synchronous[-1]
    synchronous, local = losses(labels // 2)
    assert 2 * synchronous[-1] < local[-1] < synchronous[len(local) - 1]
