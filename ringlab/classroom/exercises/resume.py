"""Capstone stage 6: `train(comm, job, checkpoint, save)` matches one process, and resumes on fewer ranks.

A killed run leaves nothing behind but its latest checkpoint. Resuming from every checkpoint of a complete run, and
again from those of the resumed run, therefore covers kills at any moment.
"""

import copy
import itertools
import math
from collections.abc import Iterator
from dataclasses import dataclass, replace
from types import SimpleNamespace
from typing import Any

import numpy as np

from ...utils.wording import plural
from ..feedback import recorder
from ..feedback.example import Example, Words, literal
from ..harness.attempt_reports import choose, point_to
from ..harness.failure import NOT_RIGHT
from ..harness.outcome import Failed, Outcome, judged, not_written
from ..harness.rank_problems import Mistakes, Problem, as_data
from . import _capstone, overlap
from ._capstone import Answer

EARLIER = _capstone.FUNCTIONS
MAY_USE = _capstone.may_use(EARLIER)
SECONDS = 0.010  # per gradient


@dataclass(frozen=True)
class Job:
    """A small training run, in which every weight is pulled towards a multiple of the samples' mean target."""

    ranks: int
    shapes: tuple[tuple[int, ...], ...]
    cap: int
    steps: int
    batch_size: int
    save_every: int
    learning_rate: float
    momentum: float
    seed: int = 0
    small: bool = False  # with batches of 4, in which a sample is its own target

    def data(self) -> tuple[Any, Any]:
        """Return the batches and each sample's target. A batch may repeat a sample, and shares none with another."""
        if self.small:
            batches = np.add.outer(10 * np.arange(self.steps), [1, 4, 10, 25])
            return batches, np.arange(batches.max() + 1, dtype=np.float32)
        rng = np.random.default_rng(self.seed)
        batches = rng.permutation(self.steps * self.batch_size).reshape(self.steps, -1)
        batches[:, -1] = batches[:, 0]
        return batches, 10 * rng.standard_normal(batches.size).astype(np.float32)

    def weights(self, means: Any = None, scale: float = 1.0, forgets: Any = ()) -> list[Any]:
        """Return the weights after SGD on these mean targets, with the velocity reset before the steps `forgets`."""
        batches, targets = self.data()
        params = [param.astype(float) for param in _capstone._gradients_of(self.shapes, [0], self.small)]
        for number, w in enumerate(params, 1):
            velocity = 0
            for step, mean in enumerate(targets[batches].mean(axis=1) if means is None else means):
                velocity = self.momentum * velocity * (step not in forgets) + scale * (w - number * mean)
                w -= self.learning_rate * velocity
        return params


JOBS = (
    Job(4, ((4, 3), (3,), (3, 2), (2,)), cap=12, steps=8, batch_size=10, save_every=3, learning_rate=0.2, momentum=0.7),
    Job(3, ((5,), (2, 2), (3,), (7,), (1,)), 8, steps=9, batch_size=7, save_every=4, learning_rate=0.1, momentum=0.5),
    Job(6, ((2, 9), (4,), (4,)), cap=5, steps=4, batch_size=18, save_every=2, learning_rate=0.3, momentum=0.9),
)
_SMALL = tuple(Job(3, ((3,), (2,)), 3, steps, 4, 2, 0.1, 0.5, small=True) for steps in (1, 2, 3, 5))
MILESTONES: dict[str, tuple[int, bool]] = {"training": (0, False), "resuming": (0, True)}


@judged
def check(ring_sum: Answer | None = None, train: Any = None, questions: tuple[int, bool] = (0, True)) -> Outcome:
    """Train three small jobs, and resume each from its checkpoints on fewer ranks. `ring_sum` is not needed."""
    seed, resuming = questions
    trainer = _capstone.using(
        train, _capstone.replacements(train, overlap.BUILDS_ON | {"sum_gradients": overlap.examine})
    )
    runs, mistakes = {}, Mistakes()
    for job in (replace(job, seed=seed) for job in choose(JOBS, _SMALL)):
        run = runs[job] = _capstone.simulate(_train, job.ranks, trainer, job, None)
        if isinstance(run, Outcome):
            fix = "This job has its own model. `job.backward` yields one gradient per array of `job.params`, "
            point_to(example=Example(_describe(job), job.weights(), what="weights"), fix=fix + "the last one first.")
            return run
        if (
            problem := _diagnose_shape(run, job)
            or _diagnose_weights(run, job, mistakes)
            or _diagnose_communication(run, job)
        ):
            outcome = problem.outcome(_describe(job))
            stub = "train(comm, job, checkpoint, save) gives None"
            return not_written(stub, train) if run[0]["params"] is None else outcome
    for job, run in runs.items():
        if resuming and job.steps > job.save_every:
            _check_checkpoints(run, trainer, job, len(_steps(run[0])) - job.steps)
    return Outcome(True, "passed: your ranks match one process, and so do fewer ranks that resume from any checkpoint")


def _train(comm: Any, train: Answer, job: Job, checkpoint: Any) -> dict[str, Any]:
    """Run on each rank, and log the backward passes, the checkpoints and the all-reduces."""
    log: dict[str, Any] = {"passes": [], "saves": [], "calls": []}
    (batches, targets), yielded = job.data(), itertools.count()

    def backward(comm: Any, params: Any, samples: Any) -> Iterator[Any]:
        recorder.note("backward")
        shard = [int(sample) for sample in samples]
        this = {"number": len(log["passes"]), "shard": shard, "gradients": []}
        log["passes"].append(this)
        grads = [param - number * targets[shard].mean() for number, param in enumerate(params, 1)]
        return numbered(_capstone.backward(comm, grads[::-1], [SECONDS] * len(grads)), this)

    def numbered(grads: Iterator[Any], this: dict[str, Any]) -> Iterator[Any]:
        this["first_call"] = len(log["calls"])
        for grad in grads:
            this["gradients"].append(next(yielded))
            yield grad

    def save(state: Any) -> None:
        recorder.note("save")
        log["saves"].append((len(_steps(log)), copy.deepcopy(state)))

    given = SimpleNamespace(batches=batches, backward=backward, cap=job.cap, algorithm=_capstone.counted(log["calls"]))
    vars(given).update(learning_rate=job.learning_rate, momentum=job.momentum, save_every=job.save_every)
    given.params = _capstone._gradients_of(job.shapes, [0], job.small)
    return log | {"params": train(comm, given, copy.deepcopy(checkpoint), save)}


def _steps(log: dict[str, Any]) -> list[dict[str, Any]]:
    """Return a rank's backward passes that all-reduces follow, with the sizes of those as "buckets".

    Any other pass is a trial, and an all-reduce of one element is a count of samples. The exercise allows both.
    A pass is lazy, so it counts from its first gradient and not from the call of `job.backward`.
    A pass that repeats the one before it is left out. Repeats of the first pass stay, and count as a warm-up.
    """
    passes = sorted((one for one in log["passes"] if one["gradients"]), key=lambda one: one["gradients"][0])
    ends = [one["first_call"] for one in passes[1:]] + [None]
    buckets = ([n for n in log["calls"][one["first_call"] : end] if n > 1] for one, end in zip(passes, ends))
    reduced = [one | {"buckets": sizes} for one, sizes in zip(passes, buckets) if sizes]
    groups = [list(same) for _, same in itertools.groupby(reduced, lambda one: one["shard"])]
    return groups[0] + [same[0] for same in groups[1:]] if groups else []


def _describe(job: Job, ranks: int = 0, checkpoint: Any = None) -> str:
    settings = ", ".join(f"`{key}={getattr(job, key)}`" for key in ("learning_rate", "momentum", "cap", "save_every"))
    text = f"`train` on {plural(ranks or job.ranks, 'rank')}, for a job with {settings}, "
    if not job.small:
        return f"{text}parameters of shapes {list(job.shapes)} and {job.steps} batches of {job.batch_size} samples."
    text += (
        f"`params={literal(_capstone._gradients_of(job.shapes, [0], True))}` and `batches={literal(job.data()[0])}`. "
    )
    text += "The gradient of `params[i]` is `params[i] - (i + 1) * mean(samples)`."
    if isinstance(checkpoint, dict):
        items = ", ".join(f"{literal(key)}: {literal(value)}" for key, value in checkpoint.items())
        text += f" It resumes from your checkpoint `{{{items}}}`."
    return text


def _flat(params: Any) -> Any:
    return np.concatenate(params, axis=None)


def _differing_rank(run: Any, expected: list[Any]) -> int | None:
    close = [np.allclose(_flat(rank["params"]), _flat(expected), rtol=1e-4, atol=1e-3) for rank in run]
    return None if all(close) else close.index(False)


def _wrong_weights(text: str, run: Any, job: Job, rank: int, fix: str = "") -> Problem:
    return Problem(text, job.weights(), as_data(run[rank]["params"]), f"weights on rank {rank}", rank, fix, 1e-4)


def _diagnose_shape(run: Any, job: Job) -> Problem | None:
    for rank, params in enumerate(log["params"] for log in run):
        if not isinstance(params, (list, tuple)) or tuple(getattr(one, "shape", None) for one in params) != job.shapes:
            text = f"the result of rank {rank} is not a list of arrays with the shapes of `job.params`"
            return _wrong_weights(text, run, job, rank)
    return None


def _diagnose_shards(steps: list[Any], batches: Any) -> Problem | None:
    """`steps` has each rank's backward pass for each of `batches`."""
    for passes, batch in zip(zip(*steps), batches.tolist()):
        shards = [one["shard"] for one in passes]
        if (used := sorted(itertools.chain(*shards))) != sorted(batch):
            text = f"in the step for batch {batch}, the ranks take {shards}\nEach entry must go to exactly one rank."
            return Problem(
                text, sorted(batch), used, "samples of all ranks", event=("backward", passes[0]["number"]), argument=2
            )
    return None


def _diagnose_weights(run: Any, job: Job, mistakes: Mistakes) -> Problem | None:
    rank, steps = _differing_rank(run, job.weights()), [_steps(log) for log in run]
    if min(map(len, steps)) < job.steps:
        steps = [log["passes"] for log in run]
    for number, own in enumerate(steps):
        if len(own) < job.steps:
            text = (
                f"rank {number} calls `job.backward` {plural(len(own), 'time')} in a job of {plural(job.steps, 'step')}"
            )
            return Problem(text, job.steps, len(own), "backward passes", number)
    steps = [own[-job.steps :] for own in steps]  # any others are a warm-up
    if problem := _diagnose_shards(steps, job.data()[0]):
        return problem
    mistakes.add([_flat(log["params"]) for log in run], _mistakes, job, steps)
    if rank is None:
        return None
    text = f"on {job.ranks} ranks, the final weights differ from those of one process{mistakes.sentence(1e-3)}"
    fix = "The gradient of a batch weights each rank's mean by its share of the samples. The update is `train_alone`'s."
    return _wrong_weights(text, run, job, rank, fix)


def _mistakes(job: Job, steps: list[Any]) -> dict[str, Any]:
    targets = job.data()[1]
    means = [
        np.mean([targets[one["shard"]].mean() if one["shard"] else np.nan for one in step]) for step in zip(*steps)
    ]
    weights = {
        "giving every rank's gradient the same weight, although the shards differ in size": job.weights(means),
        "adding the ranks' gradients without weights": job.weights(means, job.ranks),
        "multiplying the batch's gradient by its number of samples": job.weights(scale=job.batch_size),
        "dividing the batch's gradient by the number of ranks": job.weights(scale=1 / job.ranks),
        "starting every step with a velocity of zero": job.weights(forgets=range(job.steps)),
    }
    return {f"They equal the result of {text}.": _flat(value) for text, value in weights.items()}


def _diagnose_communication(run: Any, job: Job) -> Problem | None:
    steps, sizes = _steps(run[0])[-job.steps :], [math.prod(shape) for shape in reversed(job.shapes)]
    with_count = (sizes, [1, *sizes], [*sizes, 1])  # the number of samples may travel with the gradients
    allowed = [[n for n in _capstone.bucket_sizes(one, job.cap) if n > 1] for one in with_count]
    lead, calls = "the weights are correct, but", steps[0]["buckets"] if len(steps) == job.steps else run[0]["calls"]
    if len(steps) < job.steps or not any(_includes(calls, buckets) for buckets in allowed):
        text = f"gets {calls} elements{' in a step' * (len(steps) == job.steps)}" if calls else "never ran"
        rule = f"\nIn the order of arrival the sizes are {sizes}, and `job.cap` makes buckets of {allowed[0]}."
        return Problem(
            f"{lead} `job.algorithm` {text}{rule * bool(calls)}",
            allowed[0],
            calls,
            "elements per run of `job.algorithm`",
        )
    numbers = steps[0]["gradients"]
    ready, starts = 1e3 * np.array(_capstone.ready_times(run, 0))[numbers], _starts_on_rank_0(run)
    if (start := min((one for one in starts if one > ready[0] - 1e-3), default=math.inf)) > ready[-1] - 1e-3:
        text = f"{lead} no all-reduce overlaps with the backward pass"
        fix = "`job.backward` is lazy: a gradient is computed when it is first asked for, also by a list or a loop."
        expected = Words(f"before the last gradient, which arrives at {ready[-1]:.4g} ms")
        return Problem(
            text, expected, Words(f"at {start:.4g} ms"), "first all-reduce", 0, fix, event=("gradient", numbers[-1])
        )
    if (gaps := np.diff(ready)).max() > 1e3 * SECONDS + 1e-3:
        text = f"{lead} the backward pass waits for communication between two gradients"
        return Problem(
            text,
            [1e3 * SECONDS] * len(gaps),
            gaps,
            "ms between gradients",
            event=("gradient", numbers[gaps.argmax() + 1]),
        )
    return None


def _includes(calls: list[int], buckets: list[int]) -> bool:
    """Whether the buckets are among a step's all-reduces, in order. The others may carry counts or statistics."""
    remaining = iter(calls)
    return all(size in remaining for size in buckets)


def _starts_on_rank_0(run: Any) -> list[float]:
    """When rank 0 enters each collective, in ms. A trial pass on one rank puts it behind the others."""
    starts: dict[int, float] = {}
    for event in run.trace.events:
        if event.rank == 0 and event.call is not None:
            starts[event.call] = min(1e3 * event.start, starts.get(event.call, math.inf))
    return list(starts.values())


def _check_checkpoints(run: Any, train: Answer, job: Job, warm_up: int, start: int = 0, origin: Any = None) -> None:
    """Resume from each checkpoint of a run that began at step `start` from `origin`, and check when they were taken."""
    lead, ranks, positions, again = "this job trains correctly, but ", len(run) - 1, [], []

    def wrong_saves(problem: Problem) -> Failed:
        _capstone.simulate(_train, len(run), train, job, origin)  # the report shows the latest run
        return Failed(problem.outcome(_describe(job, len(run), origin), lead))

    if any(savers := [rank for rank, log in enumerate(run) if log["saves"]]):
        text = "a rank other than 0 calls `save`\nThe replicas are identical, and two writers could corrupt the file."
        raise wrong_saves(Problem(text, [0], savers, "ranks that save", savers[-1], event=("save", 0)))
    for taken, checkpoint in run[0]["saves"]:
        done = start + max(0, taken - warm_up)
        resumed = _capstone.simulate(_train, ranks, train, job, checkpoint)
        first, problem = _diagnose_resumed(resumed, job, done, warm_up)
        if problem:
            when = f"after the backward pass of batch {done - 1}" if done else "before batch 0"
            where = (
                f"on resuming {'again ' * bool(start)}with {plural(ranks, 'rank')} from the checkpoint saved {when}, "
            )
            outcome = problem.outcome(_describe(job, ranks, checkpoint), lead + where)
            if isinstance(resumed, Outcome):
                outcome._failure = replace(resumed._failure, lead=NOT_RIGHT, lines=outcome._failure.lines)
            raise Failed(outcome)
        positions.append(first)
        again += [(resumed, first, checkpoint)] * (first > start)
    due = list(range(start + job.save_every, job.steps + 1, job.save_every))
    if [one for one in positions if start < one < job.steps] != [
        one for one in due if one < job.steps
    ]:  # either end is free
        text = f"after resuming at step {start}, " * bool(start)
        text += f"it saves after steps {positions} of {job.steps}" if positions else "it does not call `save`"
        text += f"\nWith `job.save_every` = {job.save_every}, that must be after {due}."
        raise wrong_saves(Problem(text, due, positions, "completed steps at each `save`"))
    if again and not start:
        _check_checkpoints(again[0][0], train, job, warm_up, *again[0][1:])


def _diagnose_resumed(run: Any, job: Job, done: int, warm_up: int) -> tuple[int, Problem | None]:
    """Return the batch at which a resumed run continues, and what is wrong with the run."""
    if isinstance(run, Outcome):
        return done, Problem("it fails: " + "\n".join(run._failure.lines), job.weights(), what="weights")
    if problem := _diagnose_shape(run, job):
        return done, problem
    batches, steps, rank = job.data()[0], [_steps(log)[warm_up:] for log in run], _differing_rank(run, job.weights())
    seen = [{sample for one in passes for sample in one["shard"]} for passes in zip(*steps)]
    taken = [number for samples in seen for number, batch in enumerate(batches) if samples & set(batch)]
    first, due = taken[0] if taken else job.steps, list(range(done, job.steps))
    if taken != due and (rank is not None or first < done - 1 or taken != list(range(first, job.steps))):
        text, event = (
            f"it trains on batches {taken} instead of {due}",
            ("backward", steps[0][0]["number"]) if taken else None,
        )
        fix = "A checkpoint holds the weights after some number of steps, and that number is the next batch."
        return first, Problem(text, due, taken, "batches after resuming", 0, fix, event=event)
    if (problem := _diagnose_shards(steps, batches[first:])) or rank is None:
        return first, problem
    hint = "\nThey equal the result of resuming with a velocity of zero."
    text = "the final weights differ" + hint * (_differing_rank(run, job.weights(forgets=[done])) is None)
    return first, _wrong_weights(text, run, job, rank, "The state of a run is its step, its weights and its velocity.")
