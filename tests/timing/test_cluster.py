"""The model of NCCL, against the virtual wire, hand calculations and published times; and its fit to logs."""

import json
from dataclasses import replace
from fractions import Fraction
from functools import partial

import numpy as np
import pytest
from nccl_logs import run

import ringlab as rl
from ringlab.__main__ import main
from ringlab.timing import channels
from ringlab.timing.cluster import Cluster, Link, fastest
from ringlab.timing.cluster_fit import DEFAULT, Errors

SIZES = [2**k for k in range(3, 33)]
TRUTH = replace(DEFAULT, per_host=4, network=Link((8e-6, 20e-6, 40e-6), (2e-9, 1e-10, 8e-11), ring_factor=2))


def write(path, ranks, time=None, sizes=SIZES):
    path.write_text(run(ranks=ranks, sizes=sizes, time=time or partial(TRUTH.seconds, ranks)))
    return str(path)


@pytest.mark.parametrize(
    ("ranks", "per_host", "count"), [(8, 4, 1), (8, 4, 2), (12, 4, 4), (6, 3, 3), (4, 4, 2), (3, 1, 1)]
)
@pytest.mark.parametrize("between", [(10, 20), (1, 1)], ids=["network-bound", "host-bound"])
def test_parallel_rings_on_the_virtual_wire_take_the_time_of_the_formula(ranks, per_host, count, between):
    arguments = ranks, Fraction(9600), rl.Network(1, 1, groups=(per_host, *between)), count
    assert channels.simulated(*arguments) == channels.seconds(*arguments)


def test_parallel_rings_sum_uneven_chunks():
    inputs = np.random.default_rng(0).integers(100, size=(6, 47))

    def program(comm):
        chunks = np.array_split(inputs[comm.rank].copy(), 6)
        return np.concatenate(channels.multi_ring_allreduce(chunks, comm.rank, comm.send, comm.recv, 3, 3))

    assert all((total == inputs.sum(axis=0)).all() for total in rl.launch(program, ranks=6, wire="virtual"))


@pytest.mark.parametrize("nics", [1, 2, 4])
def test_the_cluster_model_agrees_with_parallel_rings_on_the_virtual_wire(nics):
    cluster = Cluster(Link((1e-6,) * 3, (1e-12,) * 3, 0), Link((1e-6,) * 3, (1e-9,) * 3, 0), 4, nics)
    simulated = channels.simulated(12, 1e6, rl.Network(1e-6, 1e-12, groups=(4, 1e-6, 1e-9)), nics)
    assert cluster.candidates(12, 1e6)["ring Simple"] == pytest.approx(simulated)


def test_the_tree_term_is_the_best_choice_of_pipeline_chunks():
    cluster = Cluster(DEFAULT.inside, Link((1e-5,) * 3, (1e-9,) * 3, 0), per_host=1)
    chunks, depth = np.arange(1, 5000), 2
    assert cluster.candidates(2, 1e6)["tree LL"] == pytest.approx(
        min((depth + chunks) * (1e-5 + 1e-3 / chunks)), rel=1e-3
    )


def test_the_fit_to_a_real_log_beats_a_straight_line():
    log, fit = rl.read_nccl(rl.A100), rl.fit_cluster(rl.A100)
    assert fit.errors[0].median < 1.1 < Errors.of(1 + np.array(log.fit().residuals), 1).median
    assert 1 / fit.cluster.inside.beta[-1] == pytest.approx(235e9, rel=0.05)  # the published peak busbw
    assert not fit.warnings


def test_a_noisy_small_run_recovers_the_cluster_that_made_it(tmp_path):
    noise = dict(zip(SIZES, np.random.default_rng(1).lognormal(0, 0.1, len(SIZES)), strict=True))
    fit = rl.fit_cluster(write(tmp_path / "log", 32, lambda size: noise[size] * TRUTH.seconds(32, size)))
    assert fit.cluster.network.alpha[0] == pytest.approx(8e-6, rel=0.15)
    assert Errors.of(fit.seconds(2048, SIZES), TRUTH.seconds(2048, SIZES)).worst < 1.4


def test_a_late_protocol_switch_is_found_and_not_extrapolated(tmp_path):
    def time(size):
        return fastest(TRUTH.candidates(16, size), "LL" if size <= 2**21 else None)

    fit = rl.fit_cluster(write(tmp_path / "log", 16, time))
    assert fit.switches[16, 4][0] == 2**21
    assert "2 MiB takes" in repr(fit)
    assert (np.diff(fit.seconds(64, SIZES)) > 0).all()


def test_a_poor_fit_and_a_narrow_sweep_are_reported(tmp_path):
    erratic = rl.fit_cluster(
        write(tmp_path / "log", 16, lambda size: (1 + size.bit_length() % 3 * 4) * TRUTH.seconds(16, size))
    )
    assert erratic.poor and "warning: poor fit to log" in repr(erratic)
    assert "latencies are largely" in repr(rl.fit_cluster(write(tmp_path / "log", 16, sizes=[2**30])))
    assert "bandwidth is uncertain" in repr(rl.fit_cluster(write(tmp_path / "log", 16, sizes=SIZES[:14])))


def test_the_command_fits_several_logs_and_tests_on_another(tmp_path, capsys):
    *logs, large = (write(tmp_path / f"{ranks}.log", ranks) for ranks in (4, 16, 32, 256))
    saved, page = tmp_path / "fit.json", tmp_path / "fit.html"
    assert main(["fit", *logs, "--against", large, "--json", str(saved), "--plot", str(page)]) == 0
    content = json.loads(saved.read_text())
    assert (content["version"], content["poor"], [one["ranks"] for one in content["runs"]]) == (1, False, [4, 16, 32])
    assert content["against"][0]["worst"] < 1.2
    assert "32 ranks" in page.read_text(encoding="utf-8")

    saved.write_text('{"version": 99}')
    assert main(["fit", *logs, "--json", str(saved)]) == 1
    assert "newer ringlab" in capsys.readouterr().err and saved.read_text() == '{"version": 99}'
