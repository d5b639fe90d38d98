"""Side by side: the numbers are those of the runs and of the closed forms; figures are plain, small and have a text."""

import json
from fractions import Fraction

import pytest

import ringlab as rl
from ringlab.timing import cost
from ringlab.utils.format_units import in_bytes, in_unit
from ringlab.verdicts import BadInput
from ringlab.views.figures import figures

NETWORK = rl.Network(Fraction(1, 10**6), Fraction(1, 5 * 10**10))
EXACT = ("ring", "star", "tree", "doubling", "halving", "direct", "pass_around", "torus", "hierarchical", "leader")


def test_rows_agree_with_the_closed_forms():
    found = rl.compare(EXACT, 10**6, NETWORK, 8)
    assert [row.algorithm for row in found.rows] == list(EXACT)
    for row in found.rows:
        claim = cost.cost(row.algorithm, 8, 10**6, NETWORK.alpha, NETWORK.beta)
        assert row.seconds == claim.seconds
        assert row.rounds == cost.rounds(row.algorithm, 8)
        assert row.critical_bytes == cost.critical_bytes(row.algorithm, 8, 10**6)
        assert row.port_bytes == claim.port
        assert row.latency + row.transfer == row.seconds
        assert row.measured is None


@pytest.mark.slow
def test_a_gigabyte_on_64_ranks_takes_no_memory():
    found = rl.compare(["doubling", "halving", "ring"], 10**9, NETWORK, 64)
    assert found.fastest == "halving"
    assert found["ring"].seconds == cost.seconds("ring", 64, 10**9, NETWORK.alpha, NETWORK.beta)
    assert rl.compare(["doubling", "halving", "ring"], 10**3, NETWORK, 64).fastest == "doubling"


def test_the_table_is_text():
    text = repr(rl.compare(["star", "ring"], 10**6, NETWORK, 8))
    assert text.splitlines()[0] == "8 ranks, S = 1 MB each"
    assert text.splitlines()[2].split() == ["star", "14", "14", "S", "14", "S", "294", "us"]
    assert text.splitlines()[3].split() == ["ring", "14", "1.75", "S", "3.5", "S", "49", "us"]


def test_the_table_fits_a_notebook_at_150_percent_beside_the_file_browser():
    text = repr(rl.compare(["two_way_ring", "hierarchical"], 10**8, NETWORK, 8))
    assert max(map(len, text.splitlines())) <= 57


def test_own_functions_are_compared_too():
    def mine(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    found = rl.compare([mine, "ring"], 10**6, NETWORK, 4)
    assert found["mine"].seconds == found["ring"].seconds


def test_a_switch_comes_with_a_port_per_worker():
    found = rl.compare(["ring", "switch", "nvls"], 10**8, NETWORK, 9)  # 8 workers
    assert found["switch"].port_bytes == 2 * 10**8
    assert found["nvls"].port_bytes == 2 * Fraction(10, 9) * 10**8
    assert found["ring"].seconds / found["switch"].seconds > 1.5
    in_bytes_alone = rl.compare(["ring", "nvls"], 72, rl.Network(0, 1), 9)  # 9 chunks: one is the switch's own
    assert [in_bytes_alone[name].seconds for name in ("ring", "nvls")] == [16 * 8, 19 * 8]
    two = rl.compare(["ring", "switch"], 10**8, NETWORK, 2)
    assert two["ring"].port_bytes == two["switch"].port_bytes


def test_ports_per_neighbour_halve_the_bytes_of_a_two_way_ring():
    two = {
        ports: rl.compare(["ring", "two_way_ring"], 10**9, NETWORK.but(ports=ports), 8)
        for ports in (1, "per-neighbour")
    }
    assert two[1]["two_way_ring"].transfer == two[1]["ring"].transfer
    assert two[1]["two_way_ring"].rounds == 2 * two[1]["ring"].rounds
    assert two["per-neighbour"]["two_way_ring"].transfer * 2 == two["per-neighbour"]["ring"].transfer
    assert two["per-neighbour"]["two_way_ring"].rounds == two["per-neighbour"]["ring"].rounds


@pytest.mark.slow
def test_hierarchy_wins_on_two_tiers_and_leaders_do_not():
    tiers = rl.Network(Fraction(1, 10**6), Fraction(1, 10**11), groups=(8, Fraction(1, 10**5), Fraction(1, 10**10)))

    def in_eights(chunks, rank, send, recv):
        return rl.hierarchical_allreduce(chunks, rank, send, recv, group=8)

    def leaders(chunks, rank, send, recv):
        return rl.leader_allreduce(chunks, rank, send, recv, group=8)

    found = rl.compare(["ring", in_eights, leaders], 10**6, tiers, 64)
    assert found.fastest == "in_eights"
    assert found["in_eights"].port_bytes == found["ring"].port_bytes
    assert found["in_eights"].rounds == 28
    assert found["ring"].rounds == 126
    # across: one leader moves what its 8 ranks move together
    runs = [rl.run(f, ranks=16, size=16, wire="virtual") for f in (in_eights, leaders)]
    across = [
        max(
            sum(event.nbytes for event, _ in run.trace.by_rank(rank) if event.peer // 8 != rank // 8)
            for rank in range(16)
        )
        for run in runs
    ]
    assert across[1] == 8 * across[0]


def test_real_times_are_measured_when_asked_for():
    found = rl.compare(["ring"], 8000, NETWORK, 2, wire="pipe")
    assert found["ring"].measured > 0
    assert "measured" in repr(found)


@pytest.mark.parametrize(
    "call",
    [
        lambda: rl.compare(["rnig"], 8),
        lambda: rl.compare(["ring"], -8),
        lambda: rl.compare(["ring"], 8, ranks=0),
        lambda: rl.compare(["ring"], 8, network="fast"),
        lambda: rl.winners(names=[]),
        lambda: rl.winners(smallest=0),
    ],
)
def test_nonsense_is_refused(call):
    with pytest.raises(BadInput):
        call()


# --- figures ------------------------------------------------------------------------------------------------------


def every_figure():
    return {
        "bars": rl.compare(["star", "halving", "ring"], 10**6, NETWORK, 8).figure(),
        "winners": rl.winners(),
    }


@pytest.mark.slow
def test_a_figure_is_small_plain_data_with_a_text_and_always_the_same():
    first, second = every_figure(), every_figure()
    for name, figure in first.items():
        bundle = figure._repr_mimebundle_()
        assert set(bundle) == {"text/plain", "text/html", figures.MIME}
        assert json.dumps(bundle) == json.dumps(second[name]._repr_mimebundle_())
        assert len(json.dumps(bundle)) < 30_000
        assert len(repr(figure).splitlines()) >= 3
        assert "rgba(0,0,0,0)" in json.dumps(bundle)


@pytest.mark.slow
def test_plotly_takes_our_figures():
    graphs = pytest.importorskip("plotly.graph_objects")
    for figure in every_figure().values():
        ours = figure._repr_mimebundle_()[figures.MIME]
        theirs = json.loads(graphs.Figure(ours).to_json())
        assert theirs["data"] == ours["data"]
        assert theirs["layout"]["title"] == ours["layout"]["title"]


@pytest.mark.slow
def test_making_figures_loads_no_plotly():
    import subprocess
    import sys

    code = "import sys, ringlab as rl; rl.winners(); rl.compare(['ring']).figure(); sys.exit('plotly' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code]).returncode == 0


def test_the_map_of_winners_has_stripes_at_powers_of_two():
    figure = rl.winners(names=("doubling", "halving", "ring"), tolerance=0)
    (heat,) = figure.data
    largest = dict(zip(heat["x"], heat["z"][-1], strict=True))
    assert {heat["x"][i] for i, winner in enumerate(heat["z"][-1]) if winner == 1} == {4, 8, 16, 32, 64}
    assert largest[48] == 2
    assert heat["z"][0] == [0] * len(heat["x"])


# --- cards --------------------------------------------------------------------------------------------------------


def test_numbers_are_short():
    assert in_bytes(18605) == "18.6 kB"
    assert in_unit(1.5e-9) == "1.5 ns"
    assert [in_bytes(size) for size in (999.4, 999.6, 999.6e6, 2e12)] == ["999 B", "1 kB", "1 GB", "2,000 GB"]
