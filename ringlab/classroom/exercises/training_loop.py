"""`train_replica(comm, w, batches, gradient, learning_rate)`: data-parallel SGD that matches one process."""

import functools
import itertools
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import numpy as np

from ...utils.wording import plural
from ..feedback import phrases
from ..feedback.example import Example, Words, call_of, literal
from ..feedback.recorder import note
from ..feedback.rerun import capturing_prints
from ..harness import step_locators
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.tolerance import TOLERANCE, close_elements, is_close
from ._capstone import simulate
from ._unused_calls import includes_even_shards, unused_calls

Calls = list[tuple[Any, list[int]]]  # the weights and the samples of each call of `gradient`

FEATURES = np.random.default_rng(0).standard_normal((100, 5))


class _Model:
    """Least squares on random features."""

    rule = "that of a least-squares model"

    def gradient(self, w: Any, samples: Sequence[int]) -> Any:
        x = FEATURES[list(samples)]
        return x.T @ (x @ w - 1) / len(x) if len(x) else np.full(np.shape(w), np.nan)

    def start(self, rank: int) -> Any:
        return np.random.default_rng(rank + 1).standard_normal(FEATURES.shape[1])

    def samples(self, ranks: int) -> Any:
        return np.random.default_rng(ranks).permutation(len(FEATURES))

    def descend(self, batches: Any, rate: float) -> list[Any]:
        """The weights of one process, before each step and after the last."""
        weights = [self.start(0)]
        for batch in batches:
            weights.append(weights[-1] - rate * self.gradient(weights[-1], batch))
        return weights


class _SmallModel(_Model):
    """One that can be trained by hand."""

    rule = "`w - mean(samples)`"

    def gradient(self, w: Any, samples: Sequence[int]) -> Any:
        return np.float64(w) - np.mean(list(samples)) if len(samples) else np.full(np.shape(w), np.nan)

    def start(self, rank: int) -> Any:
        return np.array([10.0, 30.0, 60.0]) + 10 * rank

    def samples(self, ranks: int) -> Any:
        return np.array([8, 1, 6, 11, 2, 14, 4, 9, 5])


class _CountingModel(_SmallModel):
    """Its batches begin with sample 0."""

    def samples(self, ranks: int) -> Any:
        return np.arange(9)


class _RepeatingModel(_SmallModel):
    """Its samples are drawn with replacement."""

    def samples(self, ranks: int) -> Any:
        return np.array([8, 1, 8, 3])


class _InDtypeOfWeights(_Model):
    """Another model, whose gradients have the dtype of `w` instead of float64."""

    def __init__(self, model: _Model) -> None:
        self._model = model

    def gradient(self, w: Any, samples: Sequence[int]) -> Any:
        return self._model.gradient(w, samples).astype(np.result_type(np.asarray(w), np.float32))

    def start(self, rank: int) -> Any:
        return self._model.start(rank)


CASES = (  # model, ranks, batch sizes, learning rate, whether the ranks start alike, and what is new in this case
    (_SmallModel(), 3, (6, 3), 0.1, True, "3 ranks share the batches evenly"),
    (_SmallModel(), 2, (3, 5), 0.2, True, "the batches do not divide evenly"),
    (_SmallModel(), 3, (3, 2), 0.1, True, "the last batch has fewer samples than there are ranks"),
    (_SmallModel(), 2, (2, 2), 0.1, False, "every rank starts from different weights"),
    (_CountingModel(), 2, (2, 1, 3), 0.1, True, "one shard holds only sample 0, and one batch only one sample"),
    (_SmallModel(), 1, (3,), 0.1, True, "there is only one rank"),
    (_RepeatingModel(), 2, (4,), 0.1, True, "a batch holds the same sample twice"),
    (_Model(), 4, (8, 8, 8), 0.03, True, "4 ranks share batches of 8"),
    (_Model(), 3, (7, 11, 5), 0.2, True, "the batches do not divide evenly"),
    (_Model(), 5, (2, 12, 9, 31), 0.05, False, "5 ranks share batches of 2 to 31 samples"),
)


@judged
def check(train_replica: Answer) -> Outcome:
    """Train a least-squares model in cases of rising difficulty, and compare every replica with one process."""
    for model, ranks, sizes, rate, alike, what in CASES:
        batches = np.split(model.samples(ranks), np.cumsum(sizes))[:-1]
        arguments = model, train_replica, batches, rate, alike
        run = simulate(_replica, ranks, *arguments)
        if isinstance(run, Outcome) and run._failure.verdict == "MISMATCH":
            # The statement does not give the dtype of a gradient at float32 weights, so a loop may assume either.
            arguments = _InDtypeOfWeights(model), *arguments[1:]
            with capturing_prints():
                run = simulate(_replica, ranks, *arguments)
        are_shards = True
        if not isinstance(run, Outcome) and _may_have_unused_calls(run, batches):
            run, are_shards = _without_unused_calls(run, *arguments)
        call = call_of("train_replica", w=model.start(0), batches=batches, learning_rate=rate)
        call += f" on {plural(ranks, 'rank')}, where `gradient(w, samples)` is {model.rule}"
        call += f". Rank 1 is given `w={literal(model.start(1))}`" * (not alike)
        example = Example(call, model.descend(batches, rate)[-1], tolerance=TOLERANCE)
        point_to(needs=range(5), unit="step", example=example)
        if isinstance(run, Outcome):
            outcome = Outcome(False, f"{run.text}\nIn this case {what}.")
            outcome._failure = replace(run._failure, lines=[*run._failure.lines, f"In this case {what}."])
            return outcome
        if run[0][0] is None:
            return not_written("train_replica(comm, w, batches, gradient, learning_rate) gives None", train_replica)
        if problem := _diagnose(model, run, batches, rate, are_shards):
            rank = next((r for r, (w, _) in enumerate(run) if not _close(w, example.expected)), None)
            if rank is None:
                used = [[samples for _, samples in calls] for _, calls in run]
                label = "shards, by rank and step" if are_shards else "samples, by rank and call of `gradient`"
                point_to(example=Example(call, Words("each sample once, shared evenly"), used, label))
            else:
                point_to(example=replace(example, actual=run[rank][0], what=f"result on rank {rank}"))
            return wrong(f"when {what}, {problem}")
    return Outcome(True, "passed: the ranks share the work, and every replica ends where one process does")


def _replica(
    comm: Any,
    model: _Model,
    train_replica: Answer,
    batches: Any,
    rate: float,
    alike: bool,
    unused: Sequence[set[int]] = (),
) -> tuple[Any, Calls]:
    """On a rank: the result, and the calls of `gradient` apart from those whose numbers are in this rank's `unused`."""
    calls: Calls = []
    numbers = itertools.count()

    def gradient(w: Any, samples: Sequence[int]) -> Any:
        if np.asarray(samples).size and np.asarray(samples).dtype.kind not in "iu":
            raise TypeError("gradient(w, samples) takes the weights first, and then sample indices, which are integers")
        result = model.gradient(w, samples)
        if unused and next(numbers) in unused[comm.rank]:
            return result
        note("gradient", number=len(calls), samples=len(samples))
        calls.append((np.array(w), [int(sample) for sample in samples]))
        return result

    return train_replica(
        comm, model.start(0 if alike else comm.rank), [b.copy() for b in batches], gradient, rate
    ), calls


def _may_have_unused_calls(run: Any, batches: Any) -> bool:
    """Whether a rank calls `gradient` more often than there are steps, or the ranks give it too many samples."""
    samples = sum(len(shard) for _, calls in run for _, shard in calls)
    return samples > sum(map(len, batches)) or any(len(calls) > len(batches) for _, calls in run)


def _without_unused_calls(
    run: Any, model: _Model, train_replica: Answer, batches: Any, rate: float, alike: bool
) -> tuple[Any, bool]:
    """Return the run with only the calls that reach its result, and whether its calls can be judged as the shards."""
    arguments = model, train_replica, batches, rate, alike
    right = model.descend(batches, rate)[-1]
    is_right = all(_close(w, right) for w, _ in run)
    given = [sample for _, calls in run for _, samples in calls for sample in samples]
    if is_right and sorted(given) == sorted(np.concatenate(batches)):  # every sample was needed
        return run, True
    unused = unused_calls([len(calls) for _, calls in run], *arguments)
    if unused is None:
        return run, False
    if not any(unused):
        return run, True
    with capturing_prints():  # the student has the first run's
        run = simulate(_replica, len(run), *arguments, unused)
    if isinstance(run, Outcome) or is_right:
        return run, True
    # A wrong loop may also lose the gradient of a shard, so its remaining calls count only if no step lacks one.
    return run, all(len(calls) == len(batches) for _, calls in run)


def _diagnose(model: _Model, run: Any, batches: Any, rate: float, are_shards: bool) -> str | None:
    replicas, calls = zip(*run)
    for rank, w in enumerate(replicas):
        if not isinstance(w, np.ndarray) or w.shape != model.start(0).shape:
            point_to(rank=rank)
            return f"rank {rank} does not return an array like `w`\nEvery rank must return its final weights."
    if are_shards and (problem := _diagnose_shards(calls, [batch.tolist() for batch in batches])):
        return problem
    weights = model.descend(batches, rate)
    if not np.isfinite(replicas).all():
        empty = any(not samples for mine in calls for _, samples in mine)
        return "the weights are not finite" + "\nThe gradient of an empty shard is NaN." * empty
    if all(_close(w, weights[-1]) for w in replicas):
        return None if are_shards else _diagnose_calls(calls, batches)
    if are_shards and (problem := _diagnose_steps(model, run, batches, weights, rate)):
        return problem
    if not all(_close(w, replicas[0]) for w in replicas):
        return "the replicas end with different weights\nThey must start equal, and then take the same steps."
    w = next(w for w in replicas if not _close(w, weights[-1]))
    index, name = _first_wrong(w, weights[-1])
    return f"{name} ends at {w[index]:.6g}, but one process with rank 0's start gets {weights[-1][index]:.6g}"


def _first_wrong(w: Any, right: Any) -> tuple[int, str]:
    """Return the index of the first wrong weight, and what to call it."""
    index = int(close_elements(w, right).argmin()) if np.shape(w) == right.shape else 0
    return index, f"weight {index}" if index else "the first weight"


def _diagnose_calls(calls: Sequence[Calls], batches: Any) -> str | None:
    """Check the sharing of the work as far as that is possible if any of the calls may be unused."""
    for batch in batches:
        if not includes_even_shards([[samples for _, samples in mine] for mine in calls], batch.tolist()):
            return f"the calls of `gradient` do not divide batch {batch.tolist()} evenly among the ranks"
    return None


def _diagnose_shards(calls: Sequence[Calls], batches: list[list[int]]) -> str | None:
    """Check that every sample goes to `gradient` once, and that the shards of a batch differ by at most one."""
    used = [[sample for _, samples in mine for sample in samples] for mine in calls]
    if not any(used):
        point_to(locate=functools.partial(step_locators.at_shard, 0))
        return "`gradient` is never given a sample"
    for number, batch in enumerate(batches):
        shards = [[sample for sample in mine if sample in batch] for mine in used]
        if all(len(mine) == len(batches) for mine in calls):  # then each call belongs to one step
            shards = [mine[number][1] for mine in calls]
        taken = [sample for shard in shards for sample in shard]
        sizes = list(map(len, shards))
        if sorted(taken) == sorted(batch) and max(sizes) - min(sizes) <= 1:
            continue
        point_to(locate=functools.partial(step_locators.at_shard, number))
        given = [mine[number][1] for mine in calls if number < len(mine)]
        if not given:
            point_to(locate=functools.partial(step_locators.at_loop_of, "gradient"))
            return f"`gradient` is called for only {number} of the {len(batches)} batches"
        strangers = [sample for samples in given for sample in samples if sample not in batch]
        if any(len(mine) < len(batches) for mine in calls):  # after a skipped step, a call may be for a later batch
            later = {sample for one in batches[number + 1 :] for sample in one}
            if later.intersection(strangers):
                point_to(locate=None)
            strangers = [sample for sample in strangers if sample not in later]
        if strangers:
            other = next((i for i, one in enumerate(batches) if set(strangers) <= set(one)), None)
            whose = "are not in it" if other is None else f"belong to batch {other}"
            if sorted(sample for samples in given for sample in samples) == list(range(len(batch))):
                whose = "are positions within the batch, and not the sample indices that it holds"
            return (
                f"batch {number} is {batch}, but in step {number} rank 0 takes"
                f" {given[0]}: {phrases.in_a_list(strangers)} {whose}"
            )
        split = f"the ranks split batch {batch} into {shards}"
        if shared := [rank for rank, mine in enumerate(shards) if rank and set(mine) & set(shards[rank - 1])]:
            point_to(rank=shared[0])
        if unfair := [rank for rank, size in enumerate(sizes) if abs(size - len(batch) / len(shards)) >= 1]:
            point_to(rank=unfair[0])
        if missing := [sample for sample in batch if sample not in taken]:
            split += f", so the shards of ranks {shared[0] - 1} and {shared[0]} overlap" if shared else ""
            return f"{split}\nNo rank gets {phrases.in_a_list(missing)}, but each sample must go to exactly one."
        if dropped := list(Counter(batch) - Counter(taken)):
            return f"{split}\nSample {dropped[0]} must be used as often as it occurs in the batch."
        if repeated := [sample for sample in batch if taken.count(sample) > batch.count(sample)]:
            count = plural(taken.count(repeated[0]), "time")
            return f"{split}\nSample {repeated[0]} is used {count}, but each sample must go to exactly one rank."
        by_value = all(sample % len(shards) == rank for rank, mine in enumerate(shards) for sample in mine)
        if by_value and taken != batch:  # consecutive slices can match by chance
            return (
                f"{split}\nThe samples are dealt out by their values, not by their positions, so the shards are uneven."
            )
        return f"the shards have {sizes} samples\nShare the work as evenly as possible."
    return None


def _diagnose_steps(model: _Model, run: Any, batches: Any, weights: list[Any], rate: float) -> str | None:
    """Find the first weights that are wrong, among those that each rank passes to `gradient` and returns."""
    if any(len(calls) != len(batches) for _, calls in run):
        return None
    seen = [[*(w for w, _ in calls), result] for result, calls in run]
    for step, right in enumerate(weights):
        rank = next((rank for rank, mine in enumerate(seen) if not _close(mine[step], right)), None)
        if rank is None:
            continue
        if step == 0:
            point_to(rank=rank, event=("gradient", 0))
            own = "its own initial weights" if _close(seen[rank][0], model.start(rank)) else "other weights"
            return f"rank {rank} computes its first gradient at {own}, not at rank 0's initial weights"
        before, w = weights[step - 1], seen[rank][step]
        known = {
            "the gradient of the last batch": model.gradient(before, batches[-1]),
            "the initial weights": weights[0],
        }
        known |= {
            "the weights from before the last step": before,
            "its own last gradient": model.gradient(before, run[rank][1][-1][1]),
        }
        if step == len(batches) and (name := next((name for name, one in known.items() if _close(w, one)), "")):
            point_to(rank=rank)
            return f"rank {rank} returns {name}, not its final weights"
        if _close(w, weights[0]):
            point_to(rank=rank, event=("gradient", step))
            return f"in step {step}, `gradient` is given the initial weights again"
        point_to(rank=rank, locate=functools.partial(step_locators.at_update, step - 1))
        shards = [calls[step - 1][1] for _, calls in run]
        index, name = _first_wrong(w, right)
        text = f"step {step - 1} takes {name} on rank {rank} from {before[index]:.6g} to {np.ravel(w)[index]:.6g}"
        return f"{text}, but one process gets {right[index]:.6g}{_name_the_step(model, before, w, shards, rank, rate)}"
    return None


def _name_the_step(model: _Model, before: Any, after: Any, shards: list[list[int]], rank: int, rate: float) -> str:
    """Say, on a new line, which update gives exactly these weights; "" if none of the usual quantities does."""
    means = [model.gradient(before, shard) for shard in shards if shard]
    mean = model.gradient(before, [sample for shard in shards for sample in shard])
    directions = {
        "the mean gradient": mean,
        "this rank's own gradient, without the other ranks'": model.gradient(before, shards[rank]),
        "the mean of the ranks' gradients, each weighted equally although the shards differ in size": np.mean(means, 0),
    }
    for (name, direction), keeps in ((pair, keeps) for keeps in (1, 0) for pair in directions.items()):
        factor = (
            float(np.ravel(keeps * before - after)[0] / direction[0]) if np.shape(after) == before.shape else np.nan
        )
        if _close(after, keeps * before - factor * direction):
            times = "`learning_rate`" if np.isclose(abs(factor), rate) else f"{abs(factor):.4g}"
            if not keeps:
                return f"\nThe new weights are only {'-' * (factor > 0)}{times} times {name}: the old weights are gone."
            against = f", where `learning_rate` is {rate}" * (not np.isclose(abs(factor), rate))
            summed = " That is the sum of the ranks' gradients, not their mean." * bool(
                np.isclose(factor, rate * len(means)) and len(means) > 1
            )
            return (
                f"\nThis step {'subtracts' if factor > 0 else 'adds'} {times} times {name}{against}.{summed}"
                if factor
                else "\nThis step changes nothing."
            )
    return ""


def _close(one: Any, other: Any) -> bool:
    return isinstance(one, np.ndarray) and is_close(one, other)
