"""Data-parallel training on real handwritten digits.

    config.py, step.py                   the settings of a training run, and one step of SGD on a rank
    loop.py, model.py, handwritten.py    `rl.training.train`: every rank with its own images; the model; the digits
    elastic.py, course.py, members.py    the same when ranks die: `train(on_failure=...)`
    kept.py, fingerprint.py              its checkpoints, and whether one belongs to it
    watching.py                          a picture with kill buttons
    buckets.py, shapes.py, overlap/      which gradients travel together, and what hides behind the backward pass
    compressed.py                        sending less of a gradient
    scaling.py, sharding.py              more devices: throughput, and who keeps which part of the state
    planning/                            the same for thousands of devices, computed: `rl.plan`
    gossip/, federated/, routes/         without a ring: any graph, sites that only call out, all on one scale

No framework is needed: gradients are numpy arrays.
"""

from ..utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
