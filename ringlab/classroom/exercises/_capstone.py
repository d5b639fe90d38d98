"""What the checkers of the capstone's stages share.

A stage is checked with correct versions of the earlier ones: the learner's own if they pass their checks, since later
code may rely on their details, and otherwise those of `reference`. The cases are the same in the notebook and in
`ringlab grade`, so the two agree.
"""

import functools
import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import numpy as np

from ...programs.launch import launch
from ...verdicts import RinglabError
from ...wires.network import Network
from ..feedback import recorder
from ..harness.attempt_reports import Attempt, known, program_job, register
from ..harness.outcome import Failed, Outcome, wrong
from ..harness.rank_problems import Problem, as_data
from ..harness.run_program import failure
from . import reference

Answer = Callable[..., Any]
NETWORK = Network(alpha=1e-3, beta=0.0)
TIMEOUT = 10.0
FUNCTIONS = ("ring_sum", "make_buckets", "start_bucket", "sum_gradients", "ring_bf16")  # in the order of the stages


def simulate(program: Answer, ranks: int, *args: Any, network: Any = NETWORK) -> Any:
    """Return the result of `launch` on the virtual clock, or an Outcome that describes the error."""
    register(Attempt(program_job, [(program, args, ranks, network)], ranks, TIMEOUT))
    try:
        return launch(program, ranks, "virtual", args, timeout=TIMEOUT, network=network, progress=False)
    except RinglabError as error:
        return failure(error, ranks)


def may_use(earlier: Sequence[str]) -> list[str]:
    """Return the names in ringlab that the grader lets a stage use: those that solve an earlier one."""
    return ["ringlab.ring_allreduce", *(f"ringlab.exercises.reference.{name}" for name in earlier)]


def borrowed(name: str) -> Outcome:
    """Return the outcome of a stage that ringlab's own code has solved."""
    text = f"it uses ringlab's own {name}\nThis stage earns no credit, but later ones can."
    return wrong(text, "Borrowed: ", verdict="BORROWED")


def require_own(*answers: Answer | None) -> None:
    """End a `judged` check if one of the answers is a function of ringlab."""
    for answer in answers:
        if inspect.isfunction(answer) and answer.__module__.startswith("ringlab."):
            raise Failed(borrowed(answer.__name__))


def replacements(answer: Answer, checks: Mapping[str, Callable[[Answer], object]]) -> dict[str, Answer]:
    """Return the reference version of each earlier function that fails its check, as `answer` would find it."""
    earlier, found = known().get(tuple(checks), (None, {}))
    if earlier is answer:
        return dict(found)
    found = {}
    for name, passes in checks.items():
        if not passes(functools.partial(_call, answer, dict(found), name)):
            found[name] = getattr(reference, name)
    known()[tuple(checks)] = answer, found
    return dict(found)


def using(answer: Answer, replaced: Mapping[str, Answer]) -> Answer:
    """Return `answer` with some of its global functions replaced. This changes only the ranks' copies."""
    return functools.partial(_call, answer, replaced, None)


def _call(answer: Any, replaced: Mapping[str, Answer], name: str | None, *args: Any) -> Any:
    """On a rank: replace those globals, and call the answer or its global function `name`."""
    function = answer.loaded() if hasattr(answer, "loaded") else answer  # the grader's stand-in has this method
    namespace = getattr(inspect.unwrap(getattr(function, "func", function)), "__globals__", {})
    if not namespace.get("__name__", "").startswith("ringlab."):
        namespace.update(replaced)
    return (namespace[name] if name else answer)(*args)


def counted(calls: list[int]) -> Answer:
    """Return a ring all-reduce that appends its number of elements to `calls` whenever it runs."""

    def ring(chunks: Any, rank: int, send: Answer, recv: Answer) -> Any:
        calls.append(sum(map(len, chunks)))
        return reference.ring_sum(chunks, rank, send, recv)

    return ring


def bucket_sizes(sizes: Sequence[int], cap: int) -> list[int]:
    """Return the number of elements in each bucket."""
    return [sum(sizes[i] for i in bucket) for bucket in reference.make_buckets(sizes, cap)]


def gradients(shapes: Sequence[Any], factor: int) -> list[Any]:
    """Return distinct signed numbers times `factor`, whose sums are exact in float32 but in no shorter format."""
    sizes = [int(np.prod(shape)) for shape in shapes]
    index = np.arange(1, sum(sizes) + 1)
    flat = (factor * (-1) ** index * (index + 2.0**-9)).astype(np.float32)
    parts = [part.reshape(shape) for part, shape in zip(np.split(flat, np.cumsum(sizes)[:-1]), shapes)]
    return [np.asfortranarray(part) if number % 2 else part for number, part in enumerate(parts)]  # as a transpose is


def _gradients_of(shapes: Sequence[Any], ranks: Sequence[int], small: bool) -> list[Any]:
    """Return the sum of these ranks' gradients. In a small case, rank r has 1, 2, 3, ... times 10**r."""
    if small:
        return [np.floor(abs(grad)) * sum(10**rank for rank in ranks) for grad in gradients(shapes, 1)]
    return gradients(shapes, sum(rank + 1 for rank in ranks))


def _describe_gradients(grads: str, ranks: int, small: bool) -> str:
    return f"{grads} on rank 0 of {ranks}, and {'10**r' if small else 'r + 1'} times those values on rank r."


def backward(comm: Any, grads: Sequence[Any], seconds: Sequence[float]) -> Iterator[Any]:
    """Yield each gradient after its computation time, which is recorded as a region."""
    for grad, duration in zip(grads, seconds):
        with comm.region("gradient"):
            comm.sleep(duration)
        recorder.note("gradient")
        yield grad


def ready_times(run: Any, rank: int) -> list[float]:
    """Return the times at which `backward` yielded a gradient on one rank."""
    return sorted(region.end for region in run.trace.regions if (region.rank, region.name) == (rank, "gradient"))


def _compare_sums(sums: Any, shapes: Sequence[Any], comm: Any, buckets: Sequence[int], small: bool) -> Problem | None:
    total = _gradients_of(shapes, range(comm.size), small)

    def problem(text: str, fix: str = "") -> Problem:
        return Problem(text, as_data(total), as_data(sums), f"sums on rank {comm.rank}", comm.rank, fix)

    if not isinstance(sums, (list, tuple)) or not all(isinstance(one, np.ndarray) for one in sums):
        return problem("the result is not a list of arrays\nIt must be one flat list, with one array per gradient.")
    if len(sums) != len(total):
        hint = "\nThe sizes are those of whole buckets." * ([one.size for one in sums] == list(buckets))
        return problem(f"{len(total)} gradients went in, {len(sums)} came out{hint}")
    if (got := [one.shape for one in sums]) != (expected := [one.shape for one in total]):
        hint = "\nThose are the right shapes in another order." * (sorted(got) == sorted(expected))
        hint = hint or "\nThe arrays have the right sizes, but are flat." * (got == [(one.size,) for one in total])
        return problem(f"the shapes are {got} instead of {expected}{hint}")
    if dtypes := {one.dtype.name for one in sums} - {"float32"}:
        return Problem(f"the sums are {min(dtypes)}, unlike the gradients", "float32", min(dtypes), "dtype", comm.rank)
    flat, right = np.concatenate(sums, axis=None), np.concatenate(total, axis=None)
    if (close := np.isclose(flat, right, rtol=1e-6)).all():
        return None
    own = np.concatenate(_gradients_of(shapes, [comm.rank], small), axis=None)
    evidence = {
        "They equal this rank's own gradients.": (flat, own),
        "They equal the means.": (flat, right / comm.size),
        "They are the right numbers in the wrong places.": (np.sort(flat), np.sort(right)),
    }
    hints = (f"\n{hint}" for hint, (got, guess) in evidence.items() if np.allclose(got, guess, rtol=1e-6))
    first = int(np.argmin(close))
    hint = next(hints, f"\nElement {first} is {flat[first]:.7g} instead of {right[first]:.7g}." * (not small))
    fix = "An all-reduce does not change its input: `wait()` returns the sums, in the order of that flat array."
    return problem(f"the values are not the sums over all ranks{hint}", fix)
