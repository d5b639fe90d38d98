"""A harmless habit changes no verdict and no mark, unless the exercise's statement forbids it."""

import io
import json
import re
import time
import tomllib
from pathlib import Path

import numpy as np
import pytest
from bank import assumptions, habits, later_mistakes, slips
from bank.habits import allowed, with_habits
from bank.handed_in import lessons
from bank.submissions import SOLVED, notebook
from sweeps import one_in

import ringlab as rl
from ringlab.classroom.checker.experiment_claims import CARDS
from ringlab.classroom.grading import checks, worker
from ringlab.classroom.grading.assignment import Assignment
from ringlab.classroom.harness.call_function import ask
from ringlab.classroom.harness.heartbeat import MOST_PRINTS, first_prints_only
from ringlab.classroom.harness.tolerance import is_close

EXERCISES = {exercise.name: exercise for lesson in lessons() for exercise in lesson.exercises}
RELEASED = tomllib.loads((Path(__file__).parents[2] / "compatibility" / "answers.toml").read_text(encoding="utf-8"))
RETIRED = sorted((RELEASED.keys() - EXERCISES.keys()) & {*CARDS, *rl.exercises.__all__})
IMPORTS = "import itertools, math, threading\nimport ml_dtypes, numpy as np, ringlab as rl\n"
LESSON_HELPERS = re.compile(r"(?m)^def (?:sendrecv|merge|all_to_all)\(.*\n(?:(?: .*)?\n)+")
CALLED_OFTEN = ("compress", "quantize")  # thousands of assertions take too long for every run
UPDATE = "        w = w - learning_rate * comm.allreduce(grad)\n"


def edited(name, *edits):
    source = SOLVED[name]
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert old in source
        source = source.replace(old, new)
    return source


def defined(name, source):
    """Run an answer after the functions that its lesson supplies."""
    cells = notebook(EXERCISES[name].lesson.split("_")[0])["cells"]
    code = "".join("".join(cell["source"]) + "\n" for cell in cells if cell["cell_type"] == "code")
    namespace = {"__name__": "__main__"}
    exec(IMPORTS + "".join(LESSON_HELPERS.findall(code)) + source, namespace)
    return namespace


def in_lesson(name, source):
    return eval(EXERCISES[name].program.splitlines()[-1], defined(name, source))


def quick(name):
    slow = [habits.asserts] if name in CALLED_OFTEN else []
    return [habit for habit in allowed(name) if habit not in slow]


def graded(folder, name, source):
    """The parts of a mark that a habit must not change."""
    made = notebook(EXERCISES[name].lesson.split("_")[0], source)
    (path := folder / "ada.ipynb").write_text(json.dumps(made), encoding="utf-8")
    (mark,) = worker.judge(path, lessons(), 0, Assignment(weights={name: 1}))
    return (mark.share, mark.verdict, mark.flagged), mark


def habitual(name, source, chosen=None):
    return with_habits(source, EXERCISES[name].answers, allowed(name) if chosen is None else chosen)


def variants(name, source):
    """The answer with each habit that applies to it."""
    found = {habitual(name, source, [habit]): habit.__name__ for habit in allowed(name)}
    found.pop(habitual(name, source, []), None)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("name", one_in(3, EXERCISES))
def test_a_solution_with_all_habits_passes_the_check_and_the_extra_inputs(name, monkeypatch):
    monkeypatch.setenv("RINGLAB_GRADING", "on")
    namespace = defined(name, habitual(name, SOLVED[name], quick(name)))
    answers = {answer: namespace[answer] for answer in EXERCISES[name].answers}
    result = checks.Run(EXERCISES[name], 0, None).result(answers)
    assert (result.share, result.verdict, result.flag) == (1, "PASSED", ""), result.text


@pytest.mark.night
@pytest.mark.parametrize("name", EXERCISES)
def test_a_notebook_with_all_habits_earns_full_marks(name, tmp_path):
    summary, mark = graded(tmp_path, name, habitual(name, SOLVED[name]))
    assert summary == (1, "PASSED", False), mark


@pytest.mark.slow
@pytest.mark.parametrize("name", ["compress", "quantize"])
def test_a_check_that_calls_an_answer_thousands_of_times_formats_few_of_its_prints(name):
    counting = """
class Counted:
    times = 0
    def __str__(self):
        Counted.times += 1
        assert Counted.times < 1000
        return "seen"
"""
    source = re.sub(r"(def \w+\(.*\):\n)", r"\1    print(Counted())\n", SOLVED[name])
    assert in_lesson(name, counting + source)


def test_the_first_prints_are_shown_and_a_file_gets_all(capsys):
    before, file, x = (print, np.get_printoptions()), io.StringIO(), np.array([0.5, 1, 2])
    with first_prints_only():
        for _ in range(2 * MOST_PRINTS):
            print(x)
            print("line", file=file)
    *shown, note = capsys.readouterr().out.splitlines()
    assert shown == [str(x)] * MOST_PRINTS and "skips" in note
    assert file.getvalue().count("line") == 2 * MOST_PRINTS
    assert (print, np.get_printoptions()) == before


@pytest.mark.slow
@pytest.mark.parametrize("name", RETIRED)
def test_an_answer_in_an_old_copy_passes_with_all_habits(name):
    entry = RELEASED[name][-1]
    namespace = {"__name__": "__main__"}
    answers = re.findall(r"(?m)^def (\w+)", entry["answer"])
    exec(IMPORTS + with_habits(entry["answer"], answers, quick(name)) + entry["check"], namespace)
    if module := getattr(rl.exercises, name, None):
        for questions in module.fresh(np.random.default_rng(0)).values():
            assert module.check(namespace[answers[-1]], questions)


@pytest.mark.night
@pytest.mark.parametrize(
    ("name", "edits"), [*((name, ()) for name in EXERCISES), *((name, edits) for name, *edits in assumptions.RIGHT)]
)
def test_a_correct_answer_passes_with_each_habit(name, edits):
    for source, habit in variants(name, edited(name, *edits)).items():
        outcome = in_lesson(name, source)
        assert outcome, f"{habit}: {outcome!r}"


@pytest.mark.night
@pytest.mark.parametrize(
    ("name", "old", "new"), [row[:3] for row in (*assumptions.WRONG, *slips.SLIPS, *later_mistakes.MISTAKES)]
)
def test_a_wrong_answer_keeps_its_mark_with_all_habits(name, old, new, tmp_path):
    source = edited(name, old, new)
    (share, *_), _ = graded(tmp_path, name, source)
    chosen = quick(name)
    if new == "np.round":  # this wrong formula rounds exactly 1.5, so float32 changes what it returns
        chosen = [habit for habit in chosen if habit not in habits.FLOAT32]
    (with_all, *_), mark = graded(tmp_path, name, habitual(name, source, chosen))
    assert with_all == share < 1, mark


def test_the_transformed_answers_do_have_the_habits(capsys):
    namespace, calls, sizes, x = {"np": np}, [], [[1], [2]], np.array([0.1])
    source = "def answer(sizes, x, compress):\n    y = compress(x)\n    return y * len(sizes)"
    exec(with_habits(source, ["answer"], habits.HABITS), namespace)
    result = namespace["answer"](sizes, x, lambda x: calls.append(x) or x)
    assert result.dtype == np.float32 and result == np.float32(0.2)
    assert sizes == [] and x != 0.1
    assert len(calls) > 3 and len({call.tobytes() for call in calls}) == 3
    assert "y [0.1]" in capsys.readouterr().out


@pytest.mark.slow
def test_no_two_arguments_or_calls_share_an_object():
    def uses_up(lists, table):
        table["x"] += 1
        return [one.pop() for one in lists], table.pop("x")[0]

    row = [1, 2]
    question = [row, row], {"x": np.zeros(1)}
    assert ask(uses_up, [question, question]) == [[[2, 2], 1]] * 2


@pytest.mark.slow
def test_the_time_limit_is_for_one_call_and_not_for_all():
    def slowly(number):
        end = time.process_time() + 0.05
        while time.process_time() < end:
            pass
        return number

    assert ask(slowly, [(number,) for number in range(30)], timeout=1.0) == list(range(30))


@pytest.mark.parametrize("scale", [1e-9, 1, 1e9])
def test_the_tolerance_lies_between_float32_and_16_bits(scale):
    terms = np.random.default_rng(0).standard_normal((8, 100))
    expected = terms.sum(axis=0)
    assert is_close(np.float32(scale * terms).sum(axis=0), scale * expected)
    assert not is_close(scale * np.float16(expected).astype(float), scale * expected)


@pytest.mark.parametrize("result", [None, "1", [1, "nan"], [1, np.nan], [[1], [1, 2]], [True, True], [1], 1])
def test_only_numbers_of_the_right_shape_are_close(result):
    assert not is_close(result, [1, 1])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["my_ring", "ring_sum"])
def test_where_precision_counts_the_report_shows_the_digits(name):
    report = repr(in_lesson(name, habitual(name, SOLVED[name], [habits.float32_throughout])))
    got, right = map(float, re.search(r"is ([\d.]+); the sum is ([\d.]+): precision was lost", report).groups())
    assert 0 < abs(got - right) < 1e-6 * right


@pytest.mark.slow
@pytest.mark.parametrize(
    "check",
    [
        "print(gradient(w, batch))",
        "if comm.rank == 0: print(gradient(w, batch), gradient(w, np.arange(50)))",
        "assert np.allclose(comm.allreduce(grad), gradient(w, batch))",
        "np.testing.assert_allclose(comm.allreduce(grad), gradient(w, batch))",
        "assert all(np.isfinite(gradient(w, [sample])).all() for sample in batch)",
    ],
)
def test_a_training_loop_may_compare_its_gradient_with_others(check):
    assert in_lesson("training_loop", edited("training_loop", UPDATE, f"        {check}\n{UPDATE}"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "edits",
    [
        ("gradient(w, shard))", "gradient(w, batch))"),
        ("batch[comm.rank :: comm.size]", "batch if comm.rank == 0 else batch[:0]"),
        ("batch[comm.rank :: comm.size]", "batch[comm.rank :: comm.size][:1]"),
        (" * len(shard) / len(batch)", " / comm.size"),
    ],
)
def test_a_wrong_training_loop_gets_the_same_diagnosis_when_it_prints_gradients(edits):
    source = edited("training_loop", *edits)
    printing = "        print(gradient(w, batch[comm.rank :: comm.size]), gradient(w, batch))\n        grad ="
    plain = in_lesson("training_loop", source)
    assert re.match("not right yet: when (3 ranks share|the batches do not divide)", plain.text)
    assert in_lesson("training_loop", source.replace("        grad =", printing)).text == plain.text


@pytest.mark.slow
def test_a_training_loop_that_shares_no_work_cannot_hide_behind_an_exact_assertion():
    exact = "        assert np.array_equal(gradient(w, batch), gradient(w, batch))\n"
    source = edited("training_loop", "gradient(w, shard))", "gradient(w, batch))", UPDATE, exact + UPDATE)
    assert "do not divide batch" in in_lesson("training_loop", source).text


@pytest.mark.slow
@pytest.mark.parametrize(("last", "passes"), [("return narrow", True), ("return (narrow + wide) / 2", False)])
def test_safe_mean_may_look_at_a_float32_allreduce_but_not_use_it(last, passes):
    compare = f"""
    wide = rl.run("ring", [np.float32(grad) for grad in grads]).outputs[0] / len(grads)
    assert np.allclose(narrow, wide, rtol=0.05, atol=1e-3)
    {last}"""
    assert in_lesson("precision", edited("precision", "return", "narrow =") + compare).passed == passes


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("mean", "    return", "    comm.allreduce(grad[1:])\n    return"),
        ("sharded", "comm.reduce_scatter(grad)", "comm.own(comm.allreduce(grad))"),
        ("tensor_parallel", "@ A.T + (dH", "@ A.T) + comm.allreduce((dH"),
        ("sliding_window", "-(-(window - 1) // n)", "comm.size"),
        ("top_k_experts", "(choices // m == rank).any(axis=1)", "np.ones(len(X), bool)"),
    ],
)
def test_float32_buys_no_extra_messages(name, old, new):
    outcome = in_lesson(name, habitual(name, edited(name, old, new), [habits.float32_throughout]))
    assert not outcome and re.search("bytes|vectors", outcome.text)


@pytest.mark.slow
def test_ranks_that_resync_in_float32_must_all_do_so():
    source = edited(
        "resync", "root=int(steps.argmax()))", "root=int(steps.argmax())).astype('f4' if comm.rank else 'f8')"
    )
    assert "another rank returns other bits" in in_lesson("resync", source).text


@pytest.mark.slow
@pytest.mark.parametrize("empty", ["gradient(w, shard)", "np.zeros_like(w)", "np.zeros(len(w))"])
def test_float32_weights_pass_whichever_dtype_an_empty_shard_contributes(empty):
    source = edited(
        "training_loop",
        *("comm.broadcast(w)", "comm.broadcast(w).astype(np.float32)"),
        *("gradient(w, shard)", f"gradient(w, shard) if len(shard) else {empty}"),
        *("w = w - learning_rate", "w -= learning_rate"),
    )
    assert in_lesson("training_loop", source)


@pytest.mark.slow
@pytest.mark.parametrize(("weight", "passes"), [("len(mine) / len(batch)", True), ("1 / comm.size", False)])
def test_a_step_of_the_capstone_may_sum_its_gradients_again(weight, passes):
    update = "        for w, v, grad in"
    again = "        print(sum_gradients(comm, job.backward(comm, params, mine), sizes, job.cap, job.algorithm))\n"
    outcome = in_lesson("resume", edited("resume", update, again + update, "len(mine) / len(batch)", weight))
    assert outcome.passed == passes
    assert passes or "giving every rank's gradient the same weight" in outcome.text


@pytest.mark.slow
@pytest.mark.parametrize("place", ["        grads = (", "        for w, v, grad in"])
@pytest.mark.parametrize(("cap", "passes"), [("job.cap", True), ("1", False)])
def test_a_step_of_the_capstone_may_sum_statistics_to_print(place, cap, passes):
    log = "        print(comm.allreduce(np.float32([len(mine), step]), algorithm=job.algorithm))\n"
    outcome = in_lesson("resume", edited("resume", place, log + place, "job.cap", cap))
    assert outcome.passed == passes
    assert passes or "makes buckets of" in outcome.text
