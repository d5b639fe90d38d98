"""The timeline of a program with regions and collectives."""

import numpy as np
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput


@pytest.fixture(scope="module")
def result():
    def program(comm):
        for bucket in range(2):
            with comm.region("<b>layer</b>"):
                comm.sleep(3)
            comm.iallreduce(np.ones(4), name=f"bucket {bucket}")

    return rl.launch(program, 2, "virtual", network=rl.Network(1, 0))


def edges(figure, name):
    (series,) = [series for series in figure.data if series.get("name") == name]
    return list(zip(series["x"][::6], series["x"][1::6], strict=True))


def test_bars_lie_at_the_simulated_times_and_names_stay_text(result):
    figure = rl.timeline(result)
    assert edges(figure, "&lt;b&gt;layer&lt;/b&gt;") == [(0, 3), (3, 6)] * 2
    assert edges(figure, "all-reduce") == [(3, 5), (6, 8)] * 2
    assert "rank 1, 6 to 8 s: collective 2, bucket 1" in figure.in_words()
    assert "<b>" not in str(figure._repr_mimebundle_())


def test_a_window_clips_the_bars(result):
    assert edges(rl.timeline(result, start=4, end=7), "all-reduce") == [(0, 1), (2, 3)] * 2
    with pytest.raises(BadInput, match="nothing between"):
        rl.timeline(result, start=9)
    assert "8 messages" in repr(rl.timeline(result, view="messages"))


def test_instant_sends_and_receives_differ_in_their_outlines():
    def program(comm):
        with comm.region("optimizer"):
            comm.sleep(2)
        comm.send(np.ones(1), 1) if comm.rank == 0 else comm.recv(0)
        comm.sleep(98)
        with comm.region("forward"):
            comm.sleep(1)

    figure = rl.timeline(rl.launch(program, 2, "virtual", network=rl.Network(0, 0)))
    outlines = {series["name"]: series["line"]["color"] for series in figure.data if "name" in series}
    assert outlines["send"] != outlines["recv"]
    assert "O" not in [label["text"] for label in figure.layout["annotations"]]
