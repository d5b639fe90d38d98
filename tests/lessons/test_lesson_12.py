"""What lesson 12 says, computed; its exercise, with right answers and wrong ones; and pairs that `rl.check` judges."""

import os
import re
from copy import deepcopy

import numpy as np
import pytest
from lesson_definitions import assign, definitions
from sweeps import one_in, weekly

import ringlab as rl
from ringlab import compression


def test_in_a_sum_over_256_ranks_hardly_a_zero_is_left():
    few = [compression.random_k(0.01).sent(np.ones(10_000), rank) for rank in range(256)]
    total = rl.run("star", few, wire="virtual").outputs[0]
    assert total.sum() == 256 * 100
    assert np.mean(total != 0) == pytest.approx(compression.density(0.01, 256), abs=0.01)
    assert round(100 * compression.density(0.01, 256), 1) == 92.4


def test_a_message_shrinks_five_hundred_times_and_the_ranks_bytes_do_not():
    plain = np.ones(10_000, np.float32)
    message = compression.top_k(0.001).compress(plain)
    assert plain.nbytes / sum(part.nbytes for part in message) == 500
    assert [round(compression.saving(0.001, p), 2) for p in (4, 64, 1024)] == [250, 15.62, 0.98]


def times_fewer(method, ranks, dtype):
    """Bytes of a plain ring beside those of messages that are handed round, counted in runs."""
    inputs = [np.sin(np.arange(250.0 * max(ranks, 16)) + rank).astype(dtype) for rank in range(ranks)]
    plain, few = (rl.run(f, inputs, wire="virtual") for f in ("ring", compression.gathered(method)))
    return sum(plain.sent) / sum(few.sent)


def test_a_sixteenth_is_that_of_four_ranks_and_64_bits():
    """2 (P - 1) / P of the buffer beside P - 1 messages: 2 / P times the bits of a number, by those that are left."""
    for ranks, dtype, times in ((4, "f8", 16), (8, "f8", 8), (2, "f8", 32), (4, "f4", 8), (8, "f4", 4)):
        assert times_fewer(compression.ternary(), ranks, dtype) == pytest.approx(times, rel=0.03)


@pytest.mark.parametrize(("method", "even"), [("int8", 8), weekly(("ternary", 32)), weekly(("sign", 64))])
@pytest.mark.slow
def test_all_gathered_quantization_breaks_even_at_two_over_rho_ranks(method, even):
    way = getattr(compression, method)()
    assert times_fewer(way, even // 2, "f4") == pytest.approx(2, rel=0.01)
    assert 0.99 < times_fewer(way, even, "f4") < 1


def test_it_pays_on_a_slow_line_and_costs_on_a_fast_one():
    """On the fast one the plain ring's messages take a thousandth of a second: nothing can be compressed in that."""
    for network, pays in ((rl.Network(alpha=1e-4, beta=8e-7), True), (rl.Network.preset("100G"), False)):
        plain, few = (
            rl.training.train(wire="virtual", network=network, epochs=1, compress=way, progress=False)
            for way in (None, compression.top_k(0.01))
        )
        assert (few.times[-1] + few.coding[-1] < plain.times[-1]) == pays


# ---- the exercise ----------------------------------------------------------------------------------------------------


def right(grad, memory, compress):
    sent = compress(grad + memory)
    return sent, grad + memory - sent


# ---- a way of one's own ----------------------------------------------------------------------------------------------


def largest(x, share=8, kind=np.int16):
    places = np.argsort(-np.abs(x), kind="stable")[: 1 + len(x) // share]
    return [places.astype(kind), x[places], np.int16(len(x))]


def spread(message):
    places, values, size = message
    x = np.zeros(size)
    x[places] = values
    return x


def eighths(x, kind=np.int8, middle=0):
    """Each element in 8 bits, as steps up to the largest."""
    most = np.abs(x).max() or np.float32(1)
    return [np.rint(x / most * 127 + middle).astype(int).astype(kind), most]


def by_absence(x):
    """A sign each, in things that have no bytes."""
    return [[None if v < 0 else () for v in x.tolist()], np.abs(x).mean()]


def double_in_place(message):
    message *= 2
    return message


PAIRS = {
    "right": (largest, spread, None, "a message has 0.21 of the original bytes"),
    "one alone": (lambda x: largest(x, 1000), spread, None, "a message has 0.0"),
    "bits": (eighths, lambda m: m[0] * (m[1] / 127), None, "a message has 0.26 of"),
    "in place": (lambda x: (x / 2).astype(np.float16), double_in_place, None, "a message has 0.5 of"),
    "a stub": (lambda x: None, lambda m: m, "NOT_WRITTEN", "^not written yet"),
    "as it is": (lambda x: x, lambda m: m, "OVER_BOUND", "1.00 times the bytes of the original array"),
    "by absence": (
        by_absence,
        lambda m: np.where([sign is None for sign in m[0]], -m[1], m[1]),
        None,
        "a message has 0.26 of",  # a byte for each of 277 elements, and 3 means
    ),
    "without signs": (
        lambda x: np.abs(x).astype(np.float16),
        lambda m: m,
        "WRONG_RESULT",
        r"element \d*[13579] of 16: the residual outgrows the gradients",
    ),
    "unsigned": (
        lambda x: eighths(x, np.uint8),
        lambda m: m[0] * (m[1] / 127),
        "WRONG_RESULT",
        "the residual outgrows the gradients",
    ),
    "places up to 127": (lambda x: largest(x, kind=np.int8), spread, "WRONG_RESULT", "of 260: the residual outgrows"),
    "places up to 255": (lambda x: largest(x, kind=np.uint8), spread, "WRONG_RESULT", "of 260: the residual outgrows"),
    "above 0 only": (
        lambda x: np.maximum(x, 0).astype(np.float16),
        lambda m: m,
        "WRONG_RESULT",
        "element 1 of 16 is never sent",
    ),
    "never all": (
        lambda x: x[: -(-len(x) // 2)],
        lambda m: np.pad(m, (0, len(m) if len(m) > 1 else 0)),
        "WRONG_RESULT",
        "element 8 of 16 is never sent",
    ),
    "too short": (lambda x: x[:1], lambda m: m, "WRONG_RESULT", r"came back from decompress as shape \(1,\)"),
    "by its process": (
        np.float16,
        lambda m: m * (1 + os.getpid() % 97 / 1000),
        "WRONG_RESULT",
        r"rank \d decoded the same messages differently",
    ),
    "no numbers": (np.float16, lambda m: m * np.inf, "WRONG_RESULT", "messages and residual add up to "),
    "raises": (lambda x: 1 // 0, lambda m: m, "EXCEPTION", "ZeroDivisionError"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", one_in(2, PAIRS))
def test_check_judges_a_pair(name):
    compress, decompress, verdict, said = PAIRS[name]
    found = rl.check((compress, decompress), timeout=120)  # "by absence" computes for 10 s
    assert (found.passed, found.verdict) == (verdict is None, verdict), found
    assert re.search(said, repr(found), re.M), found
    if not found.passed:
        assert [len(found.hint.split("\n")) for _ in range(3)] == [1, 2, 3]


@pytest.mark.slow
def test_a_pair_may_have_to_be_shorter():
    found = rl.check((largest, spread), at_most={"bytes": 0.1})
    assert (found.verdict, found.credit) == ("OVER_BOUND", 0)
    assert "a message has 0.21 of the original bytes, 0.1 are allowed" in repr(found)


@pytest.mark.slow
@pytest.mark.parametrize("more", [(), (0.0,)])
def test_a_quarter_of_the_bytes_may_have_a_scale_and_an_offset_beside_it(more):
    pair = (lambda x: [*eighths(x), *more], lambda message: message[0] * (message[1] / 127))
    assert rl.check(pair, at_most={"bytes": 0.25})


def fifths(x):
    """The largest fifth, with places that end at 255."""
    places = np.argsort(-np.abs(x), kind="stable")[: -(-len(x) // 5)].astype(np.uint8)
    return [places, x[places], np.int16(len(x))]


@pytest.mark.slow
def test_a_place_that_does_not_fit_its_type_is_never_sent():
    found = rl.check((fifths, spread))
    assert found.family == "pair_never"
    assert [found.hint for _ in range(3)][-1].endswith("does every index and value fit its type?")


@pytest.mark.parametrize(
    ("pair", "asked", "said"),
    [
        ((largest,), {}, "1 functions"),
        ((largest, 3), {}, "decompress=3 is not a function"),
        ((largest, spread), {"at_most": "ring"}, "does not go"),
        ((largest, spread), {"ranks": (3,)}, r"ranks=\(3,\) does not go with a pair"),
        ((largest, spread), {"what": "mean"}, "what='mean' does not go with a pair"),
        ((largest, spread), {"same_bits": True}, "same_bits=True does not go with a pair"),
    ],
)
def test_a_pair_that_cannot_be_judged_is_told(pair, asked, said):
    with pytest.raises(rl.verdicts.BadInput, match=said):
        rl.check(pair, **asked)


# ---- the code in the cells ------------------------------------------------------------------------------------------


RATES = (2, 3, 4, 6, 8, 12, 16, 24, 32)  # as the lesson lists them
SEEDS = range(3)


@pytest.fixture(scope="module")
def lesson():
    return assign(
        definitions("12"), "12", "model", "images", "T_COMPUTE", "baseline", "methods", "one_bits", "finalists"
    )


def decoded(compressor, x):
    return compressor.decode(compressor.encode(x), x.size)


def summed(add, compressor, inputs):
    return rl.launch(lambda comm: add(comm, inputs[comm.rank], compressor), len(inputs), "virtual")


def losses_without_messages(lesson, compressor, lr, seed, limit=100, mu=0, target=0.1):
    """The lesson's training run in one process, which is much quicker."""
    model, compressors = lesson.model, [deepcopy(compressor) for _ in range(4)]
    initial = model.start((64, 32, 10), seed)
    w, velocity, losses = model.flatten(initial), 0, []
    params = model.unflatten(w, initial)
    for batches in np.random.default_rng(seed).integers(len(lesson.labels), size=(limit, 4, 32)):
        grads = [lesson.gradient(params, batch) for batch in batches]
        if compressor:
            grads = map(decoded, compressors, grads)
        velocity = mu * velocity + (1 - mu) * sum(grads)
        w -= lr * velocity / 4
        losses.append(model.losses(model.scores(params, lesson.images), lesson.labels).mean())
        if not target <= losses[-1] < 1e6:
            break
    return losses


def steps_needed(losses):
    return len(losses) if losses[-1] < 0.1 else np.inf


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "nbytes"), [("int8", 2410 + 4 * 10), ("one-bit + feedback", 302 + 4), ("top 1% + feedback", 24 * 8)]
)
def test_real_processes_train_on_the_compressed_messages_alone(lesson, name, nbytes):
    add, compressor, lr = lesson.methods[name]
    run = rl.launch(lesson.train, 4, "pipe", (add, compressor, lr, 1))
    np.testing.assert_allclose(run, [losses_without_messages(lesson, compressor, lr, 1)] * 4, rtol=1e-3)
    assert list(run.sent) == [3 * nbytes * len(run[0])] * 4


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_the_conclusions_on_steps_hold_for_each_seed(lesson, seed):
    steps = {
        name: steps_needed(losses_without_messages(lesson, compressor, lr, seed))
        for name, (_, compressor, lr) in lesson.methods.items()
    }
    dense = steps["uncompressed"]
    assert steps["int8"] == pytest.approx(dense, rel=0.1)
    assert 0.8 * steps["one-bit"] < steps["one-bit + feedback"] <= steps["one-bit"] < dense
    assert dense < steps["top 1% + feedback"] < 2 * dense < 100 < steps["top 1%"]


@pytest.mark.slow
@pytest.mark.night
def test_a_little_momentum_matches_one_bit_and_top_1_percent_catches_up_in_a_longer_run(lesson):
    def steps(compressor, lr, **options):
        runs = [losses_without_messages(lesson, compressor, lr, seed, 200, **options) for seed in range(6)]
        return np.mean([len(losses) for losses in runs])

    assert steps(None, 8, mu=0.5) == pytest.approx(steps(lesson.Feedback(lesson.OneBit()), 8), rel=0.1)
    assert steps(lesson.Feedback(lesson.TopK(0.01)), 6, target=0.02) < 1.2 * steps(None, 6, target=0.02)


def test_a_compressor_pays_off_where_its_drawn_time_to_the_target_is_shorter(lesson, capsys):
    outcomes = {"uncompressed": (20, 15_000, [1, 1]), "int8": (50, 2000, [1, 1])}
    drawing = definitions("12", outcomes=outcomes, finalists=lesson.finalists, T_COMPUTE=1e-3, T_CODEC=2e-4)
    assign(drawing, "12", "links")
    dense, int8 = (series for series in drawing.draw_times().data if len(series["x"]) > 2)
    assert re.findall(r"(\d+) MB/s", capsys.readouterr().out) == ["5"]  # 200 kB less, for 40 ms more
    assert np.array_equal(np.less(int8["y"], dense["y"]), np.less(dense["x"], 5))


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", SEEDS)
def test_the_conclusions_on_time_hold_for_each_seed(lesson, seed):
    methods = lesson.finalists.values()
    dense, int8, one_bit, top = (lesson.simulate(method, 1e6, seed).seconds for method in methods)
    assert one_bit < top < int8 < dense / 2.8 and one_bit < dense / 7
    runs = [lesson.simulate(method, 1e9, seed) for method in methods]
    dense, *compressed = (run.seconds / len(run[0]) for run in runs)
    assert compressed == pytest.approx([1.2 * dense] * 3, rel=0.02)


@pytest.mark.slow
@pytest.mark.night
def test_each_method_has_its_best_rate_inside_the_grid(lesson):
    for name, (_, compressor, chosen) in lesson.methods.items():
        limit = max(len(losses_without_messages(lesson, compressor, chosen, seed)) for seed in SEEDS)
        runs = {lr: [losses_without_messages(lesson, compressor, lr, seed, limit) for seed in SEEDS] for lr in RATES}
        scores = {lr: np.median([steps_needed(losses) for losses in runs[lr]]) for lr in RATES}
        if name == "top 1%":  # no rate reaches the target, so the best is the one that comes closest
            assert all(min(losses) > 0.1 for lr in RATES for losses in runs[lr])
            scores = {lr: np.median([losses[-1] for losses in runs[lr]]) for lr in RATES}
        assert scores[chosen] == min(scores.values()) < min(scores[RATES[0]], scores[RATES[-1]]), name


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("name", ["int8", "one-bit + feedback"])
def test_the_rate_of_an_all_to_all_beats_its_neighbours(lesson, name):
    add, compressor, chosen = lesson.finalists[name]
    at = RATES.index(chosen)
    lower, best, higher = (
        np.median([len(rl.launch(lesson.train, 4, args=(add, compressor, lr, seed))[0]) for seed in SEEDS])
        for lr in RATES[at - 1 : at + 2]
    )
    assert best < min(lower, higher)


@pytest.mark.parametrize("ranks", [1, 3, 4])
def test_the_two_stage_sum_loses_nothing_in_either_stage(lesson, ranks):
    grads = np.random.default_rng(ranks).normal(size=(ranks, 10, 50))
    add, fresh = lesson.two_stage_sum, [lesson.Feedback(lesson.OneBit()) for _ in range(ranks + 1)]

    def program(comm):
        mine = deepcopy(fresh)
        total = sum(add(comm, grad, mine) for grad in grads[comm.rank])
        return total, np.concatenate([c.residual for c in mine[:-1]]), mine[-1].residual

    totals, of_chunks, of_sums = zip(*rl.launch(program, ranks, "virtual"))
    assert all(np.array_equal(total, totals[0]) for total in totals)
    np.testing.assert_allclose(totals[0] + sum(of_chunks) + np.concatenate(of_sums), grads.sum(axis=(0, 1)))


def steps_on_different_digits(lesson, *method, seed=0):
    def program(comm, train):
        with np.errstate(all="ignore"):
            return train(comm, *method, seed, by_digit=True)

    return steps_needed(rl.launch(program, 4, args=(lesson.train,))[0])


@pytest.mark.slow
@pytest.mark.parametrize("seed", [3, *(pytest.param(seed, marks=pytest.mark.night) for seed in (4, 5))])
def test_on_different_digits_the_two_stage_sum_reaches_the_target_only_with_feedback(lesson, seed):
    assert steps_on_different_digits(lesson, lesson.two_stage_sum, lesson.one_bits, 6, seed=seed) < 45
    assert steps_on_different_digits(lesson, lesson.two_stage_sum, [lesson.OneBit()] * 5, 4, seed=seed) > 100


@pytest.mark.slow
@pytest.mark.night
def test_on_different_digits_one_bit_loses_its_lead_and_needs_feedback_if_it_compresses_twice(lesson):
    def best(add, compressor, rates=RATES):
        return min(steps_on_different_digits(lesson, add, compressor, lr) for lr in rates)

    dense = best(lesson.dense_ring, None, [6])
    assert dense < best(lesson.via_all_gather, lesson.OneBit()) < 60
    assert dense < best(lesson.via_all_gather, lesson.Feedback(lesson.OneBit())) < 100
    assert dense < best(lesson.two_stage_sum, lesson.one_bits, [4]) < 60
    assert best(lesson.via_all_to_all, lesson.OneBit()) > 100


@pytest.mark.slow
@pytest.mark.parametrize("seed", [3, *(pytest.param(seed, marks=pytest.mark.night) for seed in (4, 5, 6))])
def test_one_bit_copes_with_a_second_compression_or_with_different_digits(lesson, seed):
    same_images = rl.launch(lesson.train, 4, args=(lesson.via_all_to_all, lesson.OneBit(), 16, seed))
    assert steps_needed(same_images[0]) < 50
    once = steps_on_different_digits(lesson, lesson.via_all_gather, lesson.OneBit(), 24, seed=seed)
    with_feedback = steps_on_different_digits(
        lesson, lesson.via_all_gather, lesson.Feedback(lesson.OneBit()), 6, seed=seed
    )
    assert 1.4 * once < with_feedback < 100


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("by_digit", [False, True])
def test_the_table_on_feedback_has_the_best_rates(lesson, by_digit):
    def steps(add, compressor, lr):
        def program(comm, train, seed):
            with np.errstate(all="ignore"):
                return train(comm, add, compressor, lr, seed, by_digit)

        return np.median([steps_needed(rl.launch(program, 4, args=(lesson.train, seed))[0]) for seed in SEEDS])

    entries = []
    table = definitions("12", one_bits=lesson.one_bits)
    table.steps_by_seed = lambda *entry: entries.append(entry) or ""
    table.compare_feedback()
    assert len(entries) == 6
    for add, compressor, chosen, sorted_images in entries:
        if sorted_images == by_digit:
            by_rate = {lr: steps(add, compressor, lr) for lr in RATES}
            assert by_rate[chosen] == min(by_rate.values())


@pytest.mark.slow
@pytest.mark.night
def test_the_all_to_all_costs_one_bit_no_steps_without_its_second_compression(lesson):
    def first_stage_only(comm, x, compressors):
        chunks = np.array_split(x, comm.size)
        return comm.allreduce(np.concatenate([c.decode(c.encode(y), y.size) for c, y in zip(compressors, chunks)]))

    def steps(add, compressor):
        return np.mean([len(rl.launch(lesson.train, 4, args=(add, compressor, 8, seed))[0]) for seed in range(3, 10)])

    once = steps(first_stage_only, lesson.one_bits)
    assert once == pytest.approx(steps(lesson.via_all_gather, lesson.Feedback(lesson.OneBit())), abs=1.5)
    assert steps(lesson.two_stage_sum, lesson.one_bits) > once + 3


@pytest.mark.slow
@pytest.mark.night
def test_the_high_rates_fail_without_centring():
    lesson = assign(definitions("12"), "12", "model")
    lesson.images, lesson.labels = rl.training.digits()
    with np.errstate(all="ignore"):
        assert all(steps_needed(losses_without_messages(lesson, None, lr, 0)) > 100 for lr in RATES)


@pytest.mark.slow
@pytest.mark.night
@pytest.mark.parametrize("seed", [3, 4, 5])
def test_a_message_241_times_smaller_trains_but_more_slowly_than_top_1_percent(lesson, seed):
    run = lesson.simulate((lesson.via_all_gather, lesson.Feedback(lesson.TopK(0.002)), 4), 1e6, seed)
    assert steps_needed(run[0]) <= 100
    assert run.sent[0] == 3 * len(run[0]) * 9640 / 241
    top_1 = lesson.simulate(lesson.methods["top 1% + feedback"], 1e6, seed)
    fewest = min(
        steps_needed(losses_without_messages(lesson, lesson.Feedback(lesson.TopK(0.002)), lr, seed)) for lr in RATES[:5]
    )
    assert fewest / len(run[0]) * run.seconds > top_1.seconds


def test_error_feedback_loses_nothing(lesson):
    grads = np.random.default_rng(0).normal(size=(20, 300))
    for inner in (lesson.TopK(0.01), lesson.OneBit(), lesson.Int8()):
        compressor = lesson.Feedback(inner)
        sent = sum(decoded(compressor, grad) for grad in grads)
        np.testing.assert_allclose(sent + compressor.residual, grads.sum(axis=0), atol=1e-10)


@pytest.mark.parametrize("ranks", [3, 16])
def test_only_all_to_all_keeps_its_saving_as_ranks_are_added(lesson, ranks):
    inputs = np.float32(rl.numerics.gpt2_record().blocks["h.11.attn.c_proj.weight"][:ranks])
    exact = inputs.sum(axis=0)
    dense = 2 * (ranks - 1) * exact.nbytes
    for add, ratio in ((lesson.via_all_gather, ranks / 8), (lesson.via_all_to_all, 1 / 4)):
        run = summed(add, lesson.Int8(), inputs)
        assert sum(run.sent) == pytest.approx(260 / 256 * ratio * dense, rel=0.01)
        assert all(np.array_equal(output, run[0]) for output in run)
        assert np.linalg.norm(run[0] - exact) < 0.02 * np.linalg.norm(exact)
    top = summed(lesson.via_all_gather, lesson.TopK(0.1), inputs)
    assert sum(top.sent) == pytest.approx(ranks / 10 * dense, rel=0.01)


@pytest.mark.parametrize("ranks", [3, 12])
@pytest.mark.parametrize("shared", [0, 10])
def test_the_error_of_a_requantizing_ring_is_that_of_all_its_partial_sums(lesson, ranks, shared):
    rng = np.random.default_rng(ranks)
    inputs = np.float32(rng.normal(size=(ranks, 24_000)) + shared * rng.normal(size=24_000))
    run = summed(lesson.requantizing_ring, lesson.Int8(), inputs)
    assert all(np.array_equal(output, run[0]) for output in run)
    assert max(run.sent) == pytest.approx(2 * (ranks - 1) / ranks * inputs[0].size * 260 / 256, rel=0.01)
    squares = sum(k**2 for k in range(1, ranks + 1)) / ranks**2 if shared else (ranks + 1) / 2
    error = np.linalg.norm(run[0] - inputs.sum(axis=0)) / np.linalg.norm(inputs.sum(axis=0))
    once = np.linalg.norm(decoded(lesson.Int8(), inputs[0]) - inputs[0]) / np.linalg.norm(inputs[0])
    assert error == pytest.approx(once * squares**0.5, rel=0.1)


def test_an_outlier_harms_only_its_own_block(lesson):
    x = np.random.default_rng(0).uniform(-1, 1, 700).astype(np.float32)
    x[0], x[256:512] = 1000, 0
    y = decoded(lesson.Int8(), x)
    assert y[0] == pytest.approx(1000) and not y[1:512].any()
    assert np.abs(y - x)[512:].max() <= 0.5 / 127


@pytest.mark.parametrize(("ranks", "size", "density"), [(1, 5, 0.5), (3, 2, 0.5), (5, 5003, 0.04), (4, 4000, 0.5)])
def test_the_sparse_ring_gives_the_sum_with_messages_that_fill_in_as_derived(lesson, ranks, size, density):
    inputs, top = np.float32(np.random.default_rng(ranks).normal(size=(ranks, size))), lesson.TopK(density)
    run = summed(lesson.sparse_ring, top, inputs)
    np.testing.assert_allclose(run, [sum(decoded(top, x) for x in inputs)] * ranks, atol=1e-5)
    if size > 1000:
        filled = sum(1 - (1 - density) ** min(k + 1, ranks) for k in range(2 * ranks - 2))
        assert sum(run.sent) == pytest.approx(8 * size * filled, rel=0.05)


def test_the_sparse_ring_drops_partial_sums_that_cancel(lesson):
    run = summed(lesson.sparse_ring, lesson.TopK(1), np.float32([[1, 2, 3, 4], [-1, 0, -3, 1]]))
    assert [total.tolist() for total in run] == [[0, 2, 0, 5]] * 2


@pytest.mark.parametrize("size", [1, 8, 1001])
def test_packed_signs_take_one_bit_each(lesson, size):
    inputs = np.float32(np.random.default_rng(size).normal(size=(3, size)))
    run = summed(lesson.via_all_gather, lesson.OneBit(), inputs)
    np.testing.assert_allclose(run, [np.abs(inputs).mean(axis=1) @ np.sign(inputs)] * 3, atol=1e-6)
    assert list(run.sent) == [2 * (-(-size // 8) + 4)] * 3


@pytest.mark.parametrize("shared", [0, 3])
def test_a_sparse_ring_beats_the_all_gather_only_if_the_ranks_choose_the_same_elements(lesson, shared):
    rng = np.random.default_rng(0)
    inputs = np.float32(shared * rng.normal(size=8000) + rng.normal(size=(8, 8000)))
    ring, gather = (summed(add, lesson.TopK(0.01), inputs) for add in (lesson.sparse_ring, lesson.via_all_gather))
    assert (sum(ring.sent) < sum(gather.sent)) == bool(shared)
