"""The panel of routes: what is ticked is run once, and what it shows is what ran."""

import pytest

import ringlab as rl
from ringlab.training.routes.comparing import routes


@pytest.fixture(scope="module")
def panel():
    return rl.compare_routes("100G", steps=2)


def choose(panel, names, **menus):
    """Set the menus and tick these routes, as one does by hand."""
    for menu, value in menus.items():
        getattr(panel, f"_{menu}").value = value
    for name, tick in panel._ticks.items():
        tick.value = name in names


def test_it_begins_with_four_routes(panel):
    assert [row.route for row in panel.routes.rows] == ["star", "ring", "one_peer", "federated"]
    assert repr(panel) == "panel: one training by 9 routes"


def test_the_checkboxes_are_labelled_like_the_curves(panel):
    labels = [box.description for box in panel._ticks.values()]
    assert {"two-way ring", "one-peer gossip", "FedAvg"} <= set(labels)
    assert not any("_" in label for label in labels)


def test_ticks_and_knobs_choose_what_is_shown(panel):
    choose(panel, ["ring", "gossip"], network="home upload", data="by class", axis="bytes")
    (ring, gossip), found = (
        panel.routes.rows,
        routes(["ring", "gossip"], steps=2, network=rl.Network.preset("home upload"), data="by class"),
    )
    assert (ring, gossip) == tuple(found.rows)
    (shown,) = panel._picture.outputs
    assert shown["data"]["text/plain"] == repr(found)
    assert "bytes through the busiest port" in panel.still() or "<img" in panel.still()


def test_what_was_run_is_not_run_again(panel, monkeypatch):
    choose(panel, ["ring"], network="100G", data="shuffled")
    monkeypatch.setattr("ringlab.classroom.explorer.routes.routes", None)
    choose(panel, ["star", "ring"], axis="time")
    assert [row.route for row in panel.routes.rows] == ["star", "ring"]


def test_nothing_ticked_is_told(panel):
    choose(panel, [])
    assert (panel.routes.rows, panel._picture.outputs) == ([], ())
    assert panel.still().startswith('<p class="ringlab-typed">')  # no picture, only the call to type
    assert "Select at least one method" in panel._said.value


def test_an_unknown_network_is_told():
    with pytest.raises(rl.verdicts.BadInput, match="network 'moon' is not known"):
        rl.compare_routes("moon")
