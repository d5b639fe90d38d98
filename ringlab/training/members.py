"""What a member of a training does that goes on when ranks die: one step at a time, and the state stays on the rank.

A step counts when all members have answered. Until then each keeps the state before it, so that a step whose ring broke
is done again from there, with the same images, by whoever is left.
"""

from dataclasses import replace

import numpy as np

from ..faults.recovery import checkpoints
from ..ranks.worker.pristine import guarded
from ..trace.source import is_builtin
from ..verdicts import BadCheckpoint
from .compressed import inherited
from .step import evaluate, train_step

# On a rank: "recipe", and "states": how many steps are in it -> (weights, velocity, what compression has left to send)
_mine: dict = {}


def enter(comm, recipe, version, state, source, newcomers):
    """Know the recipe, and the state after `version` steps: it is `state`, or newcomers get it from rank `source`.

    state: (weights, velocity, what compression has left, of each rank that there was).
    """
    if state is None and comm.rank in newcomers:
        state = comm.recv(source)
    elif state is None:
        state = _mine["states"][version]
        weights, velocity, left = state
        for peer in newcomers if comm.rank == source else ():
            comm.send((weights, velocity, left and inherited([left], 1, 2)), peer)  # the debts stay here
    else:
        weights, velocity, lefts = state
        state = weights, velocity, inherited(lefts, comm.rank, comm.size)
    model = [guarded(function, is_builtin(function)) for function in recipe.model]
    _mine.update(recipe=replace(recipe, model=model), states={version: state})


def step(comm, version, epoch, position, rate, faults=(), starts=None):
    """One step from the state after `version` steps: (the images that this rank took, seconds spent compressing).

    faults: to order, for this step.  starts: per rank the rounds of its events, where foretold.
    """
    comm.wrap(faults, starts and starts[comm.rank])
    before = _mine["states"][version]
    taken, after, coding = advance(comm, _mine["recipe"], before, epoch, position, rate)
    _mine["states"] = {version: before, version + 1: after}
    return taken, coding


def advance(comm, config, state, epoch, position, rate):
    """(the images that this rank took, the next state, seconds spent compressing), from `position` in the epoch.

    The ranks take turns from there, as many images each as they take in a training without faults.
    """
    order = config.order(epoch)[position : position + config.batch * config.accumulate * comm.size]
    taken = order[comm.rank :: comm.size]
    return taken, *train_step(comm, config, state, taken, len(order), rate)


def measure(comm, version):
    """Rank 0's (loss on the images trained on, accuracy on the others); None on the other ranks."""
    return None if comm.rank else evaluate(_mine["recipe"], _mine["states"][version][0])


def save(comm, version, folder, about):
    """Rank 0 saves the state after `version` steps and all that is known `about` it, as one set; or says why not."""
    weights, velocity, left = _mine["states"][version]
    if comm.rank and left:
        comm.send(left, 0)
    if comm.rank == 0:
        lefts = [left, *(comm.recv(peer) for peer in range(1, comm.size))] if left else []
        state = {"weights": weights, "velocity": velocity, "left": lefts}
        try:
            checkpoints.save(folder, {**about, "steps": version, **state})
        except BadCheckpoint as error:
            return error.lines[0]
    return ""


def weights_of(comm, version):
    """This rank's weights."""
    return _mine["states"][version][0]


def replay(comm, recipe, state, steps):
    """This rank's state after these steps, (epoch, position, rate) each, which nothing disturbs."""
    state = *state[:2], inherited(state[2], comm.rank, comm.size)
    for epoch, position, rate in steps:
        _, state, _ = advance(comm, recipe, state, epoch, position, rate)
    return np.array(state[0]), np.array(state[1]), state[2]
