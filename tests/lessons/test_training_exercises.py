"""The case-by-case exercises of lessons 08 to 14b: their solutions pass, and typical mistakes are diagnosed."""

import numpy as np
import pytest
from bank.handed_in import lessons, released_copy, save
from bank.submissions import SOLVED

import ringlab as rl
from ringlab.classroom.grading import worker

ROUNDING = "np.floor(x / spacing + rng.random(x.shape))"
BROADCAST = "comm.broadcast(w, root=int(steps.argmax()))"
VARIANTS = [  # exercise, a part of its solution, what replaces it, and the expected feedback
    ("quantize", ROUNDING, "np.sign(x) * (abs(x / spacing) // 1 + rng.binomial(1, abs(x / spacing) % 1))", "passed"),
    ("quantize", ROUNDING, "np.rint(x / spacing)", "Every call gave the same result"),
    ("quantize", ROUNDING, "x / spacing", "two nearest multiples"),
    ("quantize", "rng.random(x.shape)", "rng.random(x.shape) ** 2", "is biased"),
    ("quantize", "np.abs(x).max()", "x.max()", "two nearest multiples"),
    ("quantize", "or 1.0", "or np.nan", "returned [nan, nan]"),
    ("launch_order", "while", "if", "the buckets to launch are [0, 1, 2]"),
    ("launch_order", "return result", "return sum(result, [])", "one list for each entry"),
    ("launch_order", "return result", "yield from map(tuple, result)", "passed"),
    ("accumulation", "np.ceil", "np.floor", "below the target"),
    ("accumulation", " - 2 / 3", "", "Fewer are enough"),
    ("accumulation", "max(1,", "max(0,", "at least one"),
    ("job_size", "4 * restart", "0", "on restarts"),
    ("job_size", "int(", "float(", "passed"),
    ("fedavg", "weights + ", "", "mean update"),
    ("fedavg", "weights + ", "weights - ", "not a gradient"),
    ("fedavg", "[(update, count)", "[(update, 1)", "number of samples"),
    ("fedavg", "sum(count for _, count in replies)", "sum(counts)", "clients that replied"),
    ("fedavg", "max(1,", "max(0,", "ZeroDivisionError"),
    ("tolerance", "depth * u", "4 * depth * u", "passed"),
    ("tolerance", "terms = terms.astype(np.float64)", "depth *= 2", "passed"),
    ("tolerance", "len(terms) - 1", "np.ceil(np.log2(len(terms)))", "each small term is rounded away"),
    ("tolerance", "abs(terms).sum(axis=0)", "abs(total)", "terms that cancel"),
    ("tolerance", "abs(terms).sum(axis=0)", "abs(terms).sum(axis=0).max()", "has small terms"),
    ("tolerance", "np.finfo(total.dtype)", "np.finfo(np.float32)", "in float16 returned"),
    ("tolerance", "~(error <= bound)", "error > bound", "is NaN"),
    ("tolerance", "~(error <= bound)", "error <= bound", "lists the correct elements"),
    ("tolerance", "np.flatnonzero", "", "list of indices"),
    ("best_buckets", "finish(0, 0)", "np.float32(finish(0, 0))", "passed"),
    ("best_buckets", " - ready[-1]", "", "after the backward pass"),
    ("best_buckets", "max(free, ready[end - 1])", "ready[end - 1]", "no division is that fast"),
    ("best_buckets", "min(times, default=free)", "times[0] if times else free", "one division exposes only"),
    ("best_batch", "np.geomspace(10, 1e7, 5000)", "np.arange(1, 100_000)", "passed"),
    ("best_batch", "return tokens", "return gpus * tokens", "global batch"),
    ("best_batch", "np.maximum", "np.add", "without overlap"),
    ("best_batch", "2 * tokens / flops + ", "", "hides all communication"),
    ("best_batch", "np.maximum(4 * tokens / flops, 4 / bandwidth)", "4 / bandwidth", "above the compute-bound"),
    ("peak_memory", "/ ranks", "// ranks", "passed"),
    ("peak_memory", "reducing + filling", "filling", "without overlap"),
    ("peak_memory", "reversed(layers)", "layers", "from the last layer"),
    ("peak_memory", "sum(layers) / ranks + ", "", "without the shards"),
    ("peak_memory", ">= cap", "> cap", "too high"),
    ("two_stage", "return updates", "return np.array(updates)", "passed"),
    ("two_stage", "owner - updates[-1]", "0", "without error feedback at the owner"),
    ("two_stage", "residuals - messages", "0", "without error feedback on the ranks"),
    ("two_stage", "compress(owner)", "owner", "without the owner's compression"),
    ("two_stage", "messages.mean", "messages.sum", "not their mean"),
    ("two_stage", "rate * grad", "grad", "without the learning rate"),
    ("two_stage", "np.array([compress(row) for row in residuals])", "compress(residuals)", "takes one vector"),
    ("low_rank", "(error, columns) for", "(error, tuple(map(float, columns))) for", "passed"),
    ("low_rank", "sigma**2", "sigma", "is possible"),
    ("low_rank", "c * (n + m)", "c * n", "over the budget"),
    ("low_rank", "cost <= budget", "cost < budget", "is possible"),
    ("async_checkpoint", "tau = max(write,", "tau = pause + max(write,", "passed"),
    ("async_checkpoint", "max(write,", "max(0,", "before this one has been written"),
    ("async_checkpoint", "2 * pause", "2 * (pause + write)", "`pause + write`"),
    ("async_checkpoint", "tau / 2 + write", "tau / 2", "before it is written"),
    ("async_checkpoint", "tau / 2 + write", "tau / 2 + write / 2", "half written"),
    ("resync", "int(steps.argmax())", "int(np.flatnonzero(steps == steps.max())[-1])", "passed"),
    (
        "resync",
        BROADCAST,
        "comm.allreduce(w if step == steps.max() else np.full(w.shape, -np.inf), op='max')",
        "passed",
    ),
    ("resync", "int(steps.argmax())", "0", "NaN"),
    ("resync", "steps.argmax()", "(steps >= 0).argmax()", "not its weights"),
    ("resync", "steps.max(),", "step,", "not the newest"),
    ("resync", BROADCAST, "comm.allreduce(np.nan_to_num(w) * (step == steps.max()))", "newest copies"),
    ("resync", BROADCAST, "comm.allreduce(np.nan_to_num(w)) / (steps >= 0).sum()", "last bits"),
]


def function_in(source):
    defined = {}
    exec(source, {"__name__": "__main__", "np": np}, defined)
    (function,) = defined.values()
    return function


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({name for name, *_ in VARIANTS}))
def test_the_solution_passes_the_lessons_cases_and_fresh_ones(name):
    exercise = getattr(rl.exercises, name)
    drawn = [cases for seed in range(3) for cases in exercise.fresh(np.random.default_rng(seed)).values()]
    outcome = exercise.check(
        function_in(SOLVED[name]), [case for cases in (exercise.QUESTIONS, *drawn) for case in cases]
    )
    assert outcome.passed, outcome


@pytest.mark.slow
@pytest.mark.parametrize(("name", "old", "new", "feedback"), VARIANTS)
def test_a_variant_of_the_solution_gets_its_feedback(name, old, new, feedback):
    assert old in SOLVED[name]
    outcome = getattr(rl.exercises, name).check(function_in(SOLVED[name].replace(old, new)))
    assert feedback in f"{outcome.text}\n{outcome!r}"
    assert outcome.passed == (feedback == "passed")


@pytest.mark.slow
@pytest.mark.parametrize("rescaled", [True, False])
def test_residuals_may_be_kept_as_gradients_if_they_are_rescaled_with_the_rate(rescaled):
    def updates(grads, rates, compress):
        residuals = np.zeros((len(grads[0]) + 1, grads.shape[2]))
        for t, grad in enumerate(grads):
            residuals *= rates[t - 1] / rates[t] if rescaled else 1
            for r, own in enumerate(grad):
                message = compress(own + residuals[r])
                residuals[r] += own - message
                residuals[-1] += message / len(grad)
            message = compress(residuals[-1])
            residuals[-1] -= message
            yield rates[t] * message

    assert ("passed" if rescaled else "rate of a later step") in repr(rl.exercises.two_stage.check(updates))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lesson", "retired", "new"), [("12", ["feedback"], "two_stage"), ("13", ["retry", "interval"], "async_checkpoint")]
)
def test_an_old_copy_is_graded_on_the_exercises_that_it_has(tmp_path, lesson, retired, new):
    path = save(tmp_path / "ada.ipynb", *released_copy("2b18e07", lesson), *(SOLVED[name] for name in retired))
    verdicts = {mark.exercise: mark.verdict for mark in worker.judge(path, lessons())}
    assert [verdicts[name] for name in (*retired, new)] == ["LOOK"] * len(retired) + ["NOT_IN_COPY"]
