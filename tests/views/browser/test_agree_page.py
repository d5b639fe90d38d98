"""The player of gossip in a browser: keys, mouse, table."""

import pytest
from playing import opening  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.browser


def test_it_steps_by_keys_and_by_mouse(show):
    run = rl.gossip.run("one_peer", inputs=[0, 1, 2, 3, 4, 5, 6, 7])
    shown = show(run.show())
    assert shown.say() == "At the start: values range from 0 to 7; the mean is 3.5."
    shown.press("ArrowRight")
    assert shown.say().startswith("After round 1: values range from 0.5 to 6.5;")
    shown.button("Forward").click()
    shown.press("End")
    assert shown.say() == "After round 3: every rank holds 3.5; none of the initial error remains."
    assert shown.button("Forward").is_disabled()
    shown.press("Home")
    assert shown.step() == 0
    shown["summary"].click()
    shown["tr"].nth(4).wait_for()
    assert shown["tr"].count() == 5


def test_it_plays_to_the_end(show):
    shown = show(rl.gossip.run("one_peer").show(), clock=True)
    shown.press(" ")
    shown.page.clock.run_for(5000)
    assert (shown.step(), shown.host.get_attribute("data-playing")) == (3, "false")


def test_graph_and_play_are_seen_at_once(show):
    """On a projector, and in the width that a notebook has at 150 % zoom."""
    shown = show(rl.gossip.run("neighbours", rl.gossip.ring(8)).show())
    for width, most in ((800, 560), (450, 470)):
        shown.page.set_viewport_size({"width": width, "height": 800})
        assert shown.host.bounding_box()["height"] <= most
