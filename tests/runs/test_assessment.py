"""Whatever a run says about its result is true: generated runs against sums that NumPy forms in float64."""

import functools
import itertools
import random
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.views.player.captions import Captions
from ringlab.views.player.encoding import encode
from ringlab.views.player.scene import Replay
from ringlab.wires.dtypes import dtype_of

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning", "ignore::RuntimeWarning")

SHORT = ("fp16", "bf16", "e4m3", "e5m2")
INPUTS = {
    "powers of ten": lambda rng, shape: 10.0 ** (np.indices(shape)[0] % 9),
    "ones": lambda rng, shape: np.ones(shape),
    "positive": lambda rng, shape: rng.uniform(1, 2, shape),
    "signed": lambda rng, shape: rng.normal(size=shape),
    "tiny": lambda rng, shape: 1e-4 * rng.normal(size=shape),
    "large": lambda rng, shape: rng.uniform(1e4, 3e4, shape),
}
MISTAKES = {
    "never adds": {"adds": 0},
    "always adds": {"adds": 2},
    "gathers off by one": {"late": 1},
    "sends leftwards": {"way": -1},
    "stops early": {"skips": 1},
}


def ring(chunks, rank, send, recv, adds=1, late=0, way=1, skips=0, finish=lambda chunks: chunks, pack=lambda x: x):
    p = len(chunks)
    for step in range(2 * p - 2 - skips):
        c = rank - step - late * (step >= p - 1)
        send(pack(chunks[c % p]), (rank + way) % p)
        if step < adds * (p - 1):
            chunks[(c - 1) % p] += recv((rank - way) % p)
        else:
            chunks[(c - 1) % p] = recv((rank - way) % p)
    return finish(chunks)


def ring_with(**options):
    return functools.partial(ring, **options)


def averages(chunks):
    return [chunk / len(chunks) for chunk in chunks]


ALGORITHMS = {"ring": "ring", "star": "star", "own": ring, "bug": rl.bugs.mixed_numbering}
ALGORITHMS |= {name: ring_with(**options) for name, options in MISTAKES.items()}


def error_of(run, exact):
    with np.errstate(all="ignore"):
        return max(np.linalg.norm(output.astype(float) - exact) for output in run.outputs) / np.linalg.norm(exact)


def last_caption(trace, follow=None):
    replay = Replay(encode(trace))
    return Captions(replay, {}, 1, follow).sentence(replay.stops[-1])


def check(name, ranks, form, kind, op="sum", where="accumulate", seed=0):
    inputs = INPUTS[kind](np.random.default_rng(seed), (ranks, 2 * ranks)).astype(np.float32)
    run = rl.run(ALGORITHMS[name], inputs, op=op, wire="virtual", **{where: form})
    case, said = (name, ranks, form, kind, op, where, seed, run), run.words
    exact = getattr(np, op)(inputs.astype(float), axis=0)
    is_right = name in ("ring", "star", "own") or (name == "always adds" and op in ("max", "min"))
    is_known = name in ("ring", "star") or run._probe is not None
    claims = said.startswith(("every rank holds", "ranks hold")) and "not the sum" not in said
    finite, error = np.isfinite(run.outputs).all(), error_of(run, exact)

    assert said.startswith("the outputs overflowed") == (not finite) or "in some orders" in said, case
    assert finite or "hold" not in said, case
    if is_right:
        assert run.verdict is None and not run._assessment.failed, case
        assert claims or not finite or (not is_known and "rl.check" in said), case
    elif is_known:
        assert run._assessment.failed and not claims, case
        assert (run.verdict is None) == ("hide the mistake" in said), case
        assert run.verdict is not None or error <= 0.05, case
    elif claims and op in ("sum", "mean"):
        assert error < 1e-4, case
    elif not claims:
        assert run.verdict is not None or "rl.check" in said, case
    if said.startswith(f"every rank holds the {op}") and "not the sum" not in said:
        assert error < 1e-6 or (form not in SHORT and error < 1e-3), case
    if said.startswith("every rank holds the mean, not the sum"):
        assert error_of(run, exact / ranks) <= 0.05, case
    if printed := re.search(r"typical error ([\d.]+)%", said):
        assert float(printed[1]) / 100 == pytest.approx(error, rel=0.05), case
    elif claims and form in SHORT:
        assert error == 0, case
    if ranks <= 8:
        caption = last_caption(run.trace)
        unqualified = "gives the mean" if op == "mean" else f"holds the {op}."
        assert (unqualified in caption) == (claims and "round" not in said and name != "always adds"), (
            case,
            caption,
        )
        assert run.trace.table(values=True).endswith("overflowed.") == (not finite), case


def sweep(ranks, count, seed):
    draw = random.Random(seed)
    for number in range(count):
        name, form = draw.choice(list(ALGORITHMS)), draw.choice([*SHORT, *SHORT, "fp32"])
        op = draw.choice(["sum", "sum", "sum", "mean", "max", "min"])
        where = draw.choice(["accumulate", "accumulate", "wire_dtype"])
        check(name, draw.choice(ranks), form, draw.choice(list(INPUTS)), op, where, number)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ranks", "count"),
    [
        ((3, 4, 8), 80),
        ((65,), 10),
        pytest.param((3, 5, 12, 20, 65), 60, marks=pytest.mark.night),
        pytest.param((3, 4, 8, 16, 33, 64, 65, 100), 1000, marks=pytest.mark.night),
    ],
)
def test_every_summary_is_true(ranks, count):
    sweep(ranks, count, seed=count)


@pytest.mark.parametrize("algorithm", ["ring", rl.reduce_scatter, rl.reduce, rl.exponential_gossip])
@pytest.mark.parametrize("form", ["fp16", "e4m3"])
def test_an_overflow_comes_first_in_every_collective(algorithm, form):
    run = rl.run(algorithm, ranks=8, accumulate=form, wire="virtual")
    assert not np.isfinite(run.outputs).all()
    assert run.words.startswith("the outputs overflowed") and "hold" not in run.words


@pytest.mark.parametrize("op", ["sum", "max"])
def test_an_overflow_of_untraced_code_points_to_the_checker(op):
    check("sends leftwards", 65, "e4m3", "large", op, "wire_dtype")


def test_an_overflow_in_the_conversion_of_wide_outputs():
    run = rl.run("ring", np.full((2, 2), 3e38, np.float32), accumulate="fp64", wire="virtual")
    assert run.words.startswith("the outputs overflowed") and run.verdict is None


@pytest.mark.parametrize("divisor", [0.0, np.nan])
def test_what_the_code_makes_undefined_is_no_overflow(divisor):
    run = rl.run(ring_with(finish=lambda chunks: [chunk / divisor for chunk in chunks]), wire="virtual")
    assert run.verdict is not None and "overflow" not in run.words


@pytest.mark.parametrize("algorithm", ["ring", ring, functools.partial(rl.parameter_server_allreduce, servers=1)])
def test_stagnation_is_not_blamed_on_the_code(algorithm):
    run = rl.run(algorithm, np.ones((16, 16)), accumulate="e5m2", wire="virtual")
    assert run.outputs[0][0] == 8 and run.verdict is None
    assert run.words.startswith("every rank holds a rounded sum, typical error 50%")


@pytest.mark.slow
@pytest.mark.parametrize("form", SHORT)
@pytest.mark.parametrize("ranks", [4, 16, 65])
def test_a_maximum_is_no_rounded_sum_although_it_adds_zeros_and_ones(ranks, form):
    def keeps_the_larger(chunks, rank, send, recv):
        for step in range(2 * ranks - 2):
            send(chunks[(rank - step) % ranks], (rank + 1) % ranks)
            c = (rank - step - 1) % ranks
            chunks[c] = np.maximum(chunks[c], recv((rank - 1) % ranks))
        return chunks

    inputs = np.random.default_rng(0).uniform(1, 2, (ranks, ranks))
    run = rl.run(keeps_the_larger, inputs, accumulate=form, wire="virtual")
    assert run.verdict is not None and "hold" not in run.words


@pytest.mark.slow
@pytest.mark.parametrize("name", rl.ALGORITHMS)
def test_no_order_of_adding_is_called_wrong(name):
    draw, rng = random.Random(name), np.random.default_rng(0)
    for _ in range(8):
        ranks, where = draw.choice([2, 3, 8, 13]), draw.choice(["accumulate", "wire_dtype"])
        inputs = INPUTS[draw.choice(list(INPUTS))](rng, (ranks, 40)) * rng.lognormal(
            0, draw.choice([0, 3]), (ranks, 40)
        )
        op = draw.choice(["sum", "sum", "max"])
        run = rl.run(name, inputs, op=op, wire="virtual", **{where: draw.choice(SHORT)})
        assert run.verdict is None, (run, run.verdict)


def test_untraced_code_gets_no_claim_where_rounding_can_hide_an_input():
    inputs = np.random.default_rng(0).uniform(1, 2, (65, 65))
    run = rl.run(ring, inputs, accumulate="bf16", wire="virtual")
    assert run.verdict is None and "hold" not in run.words and "rl.check" in run.words
    assert run.trace.table(values=True).endswith("use rl.check.")
    assert rl.run(ring, inputs, accumulate="fp32", wire="virtual").words == "every rank holds the sum"


@pytest.mark.parametrize(
    ("ranks", "form"), [*itertools.product([2, 5], [*SHORT, "fp32", None]), (65, "bf16"), (65, None)]
)
def test_the_mean_is_called_the_mean(ranks, form):
    inputs = np.random.default_rng(0).uniform(1, 2, (ranks, ranks))
    run = rl.run(ring_with(finish=averages), inputs, accumulate=form, wire="virtual")
    assert run.verdict is not None and "mean, not the sum" in run.words
    assert "mean, not the sum" in run.trace.table(values=True)


@pytest.mark.parametrize(
    ("inputs", "op"), [([[1j, 2], [3, 4j]], "sum"), ([[2, 4], [6, 8]], "sum"), ([[1.0], [2]], "mean")]
)
def test_the_mean_of_other_numbers_and_a_second_division(inputs, op):
    run = rl.run(ring_with(finish=averages), inputs, op=op, wire="virtual")
    assert run.verdict is not None and ("holds the mean" in run.words) == (op == "sum")


@pytest.mark.slow
@pytest.mark.parametrize("form", ["fp16", "bf16", "fp32"])
def test_code_that_casts_is_told_about_accumulate(form):
    inputs, dtype = np.random.default_rng(0).random((4, 8)), dtype_of(form)
    sends = ring_with(pack=lambda x: x.astype(dtype))
    returns = ring_with(finish=lambda chunks: [chunk.astype(dtype) for chunk in chunks])
    for algorithm in (sends, returns):
        run = rl.run(algorithm, inputs, wire="virtual")
        assert f'accumulate="{form}"' in str(run) and f'accumulate="{form}"' in str(run.verdict)
        assert rl.run(algorithm, inputs, accumulate=form, wire="virtual").verdict is None


@pytest.mark.parametrize("follow", [None, 0])
def test_the_last_caption_gives_the_error_or_the_overflow(follow, tmp_path):
    uneven = np.array([np.full(4, value) for value in (4096, 1.5, 1.5, 1.5)])
    for scale in (1, 16):
        run = rl.run(ring, scale * uneven, accumulate=np.float16, wire="virtual")
        run.trace.save(tmp_path / "trace.json")
        for trace in (run.trace, rl.load(tmp_path / "trace.json")):
            caption = last_caption(trace, follow)
            assert "holds the sum" not in caption
            if scale == 1 and follow is not None:
                assert "4096, 4.5 below" in caption
            elif scale == 1:
                assert f"Typical error {100 * error_of(run, uneven.sum(axis=0)):.2g}%" in caption
            else:
                assert "overflowed" in caption


def test_a_file_without_an_assessment_keeps_its_verdict():
    for algorithm, hidden in ((ring_with(way=-1), True), (ring_with(adds=0), False)):
        data = rl.run(algorithm, wire="virtual").trace.to_dict()
        with pytest.raises(rl.BadInput, match="assessment"):
            rl.Trace.from_dict(data | {"assessment": {"code": 3}})
        del data["assessment"]
        found = rl.Trace.from_dict(data)._assessment
        assert found.failed and found.hidden_mistake == hidden
