"""The trace, the player and a saved copy show what a student's program really held, or nothing."""

import importlib.util
import itertools
import os
import random
import tempfile
from pathlib import Path

import numpy as np
import pytest
from sweeps import one_in

import ringlab as rl
from ringlab.views.player.encoding import encode

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning", "ignore::RuntimeWarning")

# Kept out of sys.modules, so that its functions are sent to the ranks by value.
spec = importlib.util.spec_from_file_location("student_programs", Path(__file__).with_name("student_programs.py"))
student_programs = importlib.util.module_from_spec(spec)
spec.loader.exec_module(student_programs)
PROGRAMS = student_programs.PROGRAMS

INPUTS = {
    "digits": lambda rank, size, rng: np.full(size, 10.0**rank),
    "normal": lambda rank, size, rng: rng.normal(size=size).astype(np.float32),
    "half": lambda rank, size, rng: (100 * rng.normal(size=size)).astype(np.float16),
    "zeros": lambda rank, size, rng: np.zeros(size),
    "ones": lambda rank, size, rng: np.ones(size),
    "ramp": lambda rank, size, rng: np.arange(size) + float(rank),
    "int": lambda rank, size, rng: rng.integers(-3, 4, size),
}
BASE = 32.0  # with inputs of BASE**rank, a sum spells out its contributions
FAILING = ("deadlock", "all_receive_first", "raises")


def run_noting(name, inputs, **options):
    """Return the trace, and for each rank and number of receives the buffers that the rank then held."""
    code, traits = PROGRAMS[name]
    with tempfile.TemporaryDirectory() as folder:
        notes = student_programs.Notes
        if "mpi4py" in traits:
            function = rl.interop.from_mpi4py(lambda send, recv, comm: code(send, recv, comm, notes(folder)))
        elif "torch" in traits:
            function = rl.interop.from_torch(lambda tensor: code(tensor, notes(folder)))
        else:

            def function(chunks, rank, send, recv):
                return code(chunks, rank, send, recv, notes(folder))

        try:
            run = rl.run(function, inputs, timeout=50, **options)
            trace, outputs = run.trace, run.outputs
        except rl.RinglabError as error:
            if not any(word in name for word in FAILING):
                raise
            trace, outputs = error.trace, []
        held = [notes(folder).read(rank, values) for rank, values in enumerate(inputs)]
    for mine, output in zip(held, outputs):
        mine[max(mine)].append(output.astype(float) * (len(inputs) if options.get("op") == "mean" else 1))
    return trace, held


def held_after(trace, held, rank, round):
    events = itertools.takewhile(lambda event: event.round <= round, (event for event, _ in trace.by_rank(rank)))
    return held[rank][sum(event.kind == "recv" for event in events)]


def check_values(trace, held, whole):
    recorded = ~np.ma.getmaskarray(trace.buffers(-1)[0])
    for round in range(-1, trace.rounds):
        for rank, buffer in enumerate(trace.buffers(round)):
            masked, shown = np.ma.getmaskarray(buffer), np.ma.getdata(buffer).astype(float)
            true = np.array(held_after(trace, held, rank, round))
            same = (true == shown) | (np.isnan(true) & np.isnan(shown))
            assert (masked | same.any(axis=0)).all(), f"false value on rank {rank} after round {round}"
            assert not (whole and masked[recorded].any()), f"masked value on rank {rank} after round {round}"


def check_messages(trace, held):
    for rank in range(trace.ranks):
        values = np.concatenate([[0], *itertools.chain(*held[rank].values())])  # 0 pads
        for event, _ in trace.by_rank(rank):
            if event.kind == "send":
                arrays = [event.data] if isinstance(event.data, np.ndarray) else event.data
                assert any(np.isin(np.ma.compressed(array), values).all() for array in arrays)


def check_contributions(trace, name, size, whole):
    spelled, held = run_noting(name, [np.full(size, BASE**rank) for rank in range(trace.ranks)], wire="virtual")
    edges = trace._recorded.numbers.edges
    for round, rank in itertools.product(range(-1, trace.rounds), range(trace.ranks)):
        true = held_after(spelled, held, rank, round)
        for terms, (begin, end) in zip(trace.holds(round)[rank], itertools.pairwise(edges)):
            if terms is None:
                assert not whole
                continue
            total = sum(BASE**term for term in terms)
            assert any((one[begin:end] == total).all() for one in true), f"false terms on rank {rank} in round {round}"


def check_player(trace, held):
    for index, states in enumerate(encode(trace).get("numbers", {}).get("cells", ())):
        for done, _, first, short in states:
            if first and not first.endswith(("?", "∞", "NaN")):
                element = trace._recorded.numbers.edges[index % trace.nchunks]
                true = [one[element] for one in held_after(trace, held, index // trace.nchunks, done - 1)]
                assert np.isclose(true, float(first), rtol=2e-3).any(), f"the player shows {first}"
                assert np.isclose(true, float(short), rtol=6e-3).any(), f"the player shows {short}"


def check_saved(trace):
    with tempfile.TemporaryDirectory() as folder:
        trace.save(Path(folder, "trace.json"))
        loaded = rl.load(Path(folder, "trace.json"))
    assert [repr(event.data) for event in loaded.events] == [repr(event.data) for event in trace.events]
    for round in range(-1, trace.rounds):
        before, after = ([buffer.tolist() for buffer in one.buffers(round)] for one in (trace, loaded))
        assert repr(before) == repr(after)
        assert not trace.provenance or loaded.holds(round) == trace.holds(round)


def check(name, kind, ranks, size, wire="virtual", op="sum"):
    traits, rng = PROGRAMS[name][1], np.random.default_rng(0)
    inputs = [INPUTS[kind](rank, size, rng) for rank in range(ranks)]
    trace, held = run_noting(name, inputs, wire=wire, op=op, accumulate="fp16" if kind == "half" else None)
    check_values(trace, held, "whole" in traits)
    check_player(trace, held)
    check_saved(trace)
    if "whole" in traits:
        check_messages(trace, held)
    if trace.provenance and op != "max" and not {"lossy", "mixes"} & set(traits):
        check_contributions(trace, name, size, "whole" in traits)
    return trace


def drawn(name, seed):
    """Return the arguments of `check` for a random run of a program."""
    traits, rng = PROGRAMS[name][1], random.Random(f"{name} {seed}")
    kind = rng.choice([kind for kind in INPUTS if kind != "int" or "float" not in traits])
    ranks = rng.choice([2, 3, 4, 5, 8])
    size = rng.choice([ranks, 2 * ranks, 2 * ranks + 1, 3 * ranks - 1, 2400, 2403])
    if "even" in traits:
        size -= size % ranks
    ops = ["sum"] * 4
    if not {"mpi4py", "torch"} & set(traits):
        ops += ["mean"] * (kind != "int") + ["max"] * ("whole" in traits)
    return {"kind": kind, "ranks": ranks, "size": size, "op": rng.choice(ops)}


@pytest.mark.slow
@pytest.mark.parametrize("name", one_in(3, PROGRAMS))
def test_a_program_is_shown_as_it_ran(name):
    if "torch" in PROGRAMS[name][1] and not os.environ.get("CI"):
        pytest.importorskip("torch")
    check(name, **drawn(name, seed=0))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["one_variable", "gather_off_list", "padded", "tree_flat", "mpi_nonblocking"])
def test_a_program_on_real_processes(name):
    check(name, "normal", ranks=3, size=9 if "even" in PROGRAMS[name][1] else 8, wire="pipe")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["remainder_lost", "mpi_remainder_lost"])
def test_a_lost_remainder_is_not_shown_as_summed(name):
    assert check(name, "digits", ranks=3, size=9).state(3).count("012*") == 9
    assert not check(name, "digits", ranks=3, size=8).provenance
    assert not check(name, "digits", ranks=3, size=2402).provenance


@pytest.mark.parametrize("name", ["always_adds_chunks", "short_list", "half_messages_chunks", "mpi_always_adds"])
def test_uneven_chunks_otherwise_keep_their_contributions(name):
    assert check(name, "ramp", ranks=3, size=8).provenance
