"""What a learner sees of a check: its status, the replay of a mistake, and messages in terms they know."""

import os
import re

import IPython.display
import pytest
from bank import right, wrong

import ringlab as rl
from ringlab.classroom.checker import verdict
from ringlab.classroom.harness import status_banner
from ringlab.views.player.player import Player


@pytest.fixture
def shown(monkeypatch):
    """shown(verdict) gives the HTML that a notebook gets before and after the verdict's own text."""

    def outputs(checked):
        bundles = []
        monkeypatch.setattr(verdict, "in_jupyter", lambda: True)
        monkeypatch.setattr(verdict, "show", lambda _: None)
        monkeypatch.setattr(IPython.display, "display", lambda bundle, raw: bundles.append(bundle))
        checked._ipython_display_()
        assert all(list(bundle) == ["text/html"] for bundle in bundles), "nbval would compare plain text"
        return [bundle["text/html"] for bundle in bundles]

    return outputs


def test_the_states_differ_in_words(shown):
    assert shown(rl.check(right.one_loop, ranks=2)) == [status_banner.banner("passed")]
    assert shown(rl.check(lambda chunks, rank, send, recv: chunks, ranks=2)) == [status_banner.banner("not attempted")]
    assert shown(rl.check("star", ranks=4, at_most="ring")) == [status_banner.banner("failed")]  # no round is wrong
    assert len({re.sub("<.*?>", "", status_banner.banner(one)) for one in status_banner.LOOKS}) == len(
        status_banner.LOOKS
    )


@pytest.mark.parametrize(
    ("formula", "expected"),
    [
        (lambda p, n, a, b: 2 * (p - 1) * (a + b * n / p), "passed"),
        (lambda p, n, a, b: a + b * n, "failed"),
        (lambda p, n, a, b: None, "not attempted"),
    ],
)
def test_an_exercise_shows_its_status(formula, expected):
    assert rl.exercises.cost.check(formula)._repr_html_().startswith(status_banner.banner(expected))


def test_a_failed_allreduce_offers_the_player_at_the_first_wrong_round(shown, monkeypatch):
    checked = rl.check(wrong.adds_in_copying, ranks=4)
    banner, replay = shown(checked)
    assert banner.startswith(status_banner.banner("failed", checked._report.lead)) and "Failed with 4" in banner
    player = Player(checked, round=3)._repr_html_()  # the first all-gather round
    assert "round 3" in replay and player.replace("<script>", "</details><script>", 1) in replay
    monkeypatch.setattr(status_banner, "LARGEST", 1000)
    assert "<code>rl.show</code>" in shown(checked)[1] and "<script" not in shown(checked)[1]


@pytest.mark.parametrize(
    ("answer", "is_about_the_end"), [(wrong.starts_from_zero, True), (wrong.always_sends_its_own, False)]
)
def test_a_replay_that_stops_early_says_when_its_caption_holds(answer, is_about_the_end):
    checked = rl.check(answer, ranks=4, wire="virtual")
    assert checked.trace.rounds < 6
    assert checked.trace.failure["text"].startswith("In the end") == is_about_the_end


def test_a_sum_that_is_not_divided_gets_no_replay_of_its_correct_rounds(shown):
    (banner,) = shown(rl.check(lambda *args: rl.ring_allreduce(*args), what="mean", ranks=2))
    assert "Failed" in banner


@pytest.mark.slow
@pytest.mark.parametrize(
    "ending",
    [
        lambda chunks, recv: chunks / len(chunks),
        lambda chunks, recv: chunks.mean(),
        lambda chunks, recv: chunks[0][0.5],
        lambda chunks, recv: recv(chunks),
        lambda chunks, recv: recv(0),
        lambda chunks, recv: os._exit(1),
    ],
)
@pytest.mark.parametrize(("algorithm", "ranks", "last"), [(rl.ring_allreduce, 4, 5), (rl.doubling_allreduce, 2, 0)])
def test_a_mistake_after_the_last_round_names_no_further_round_and_no_class_of_ours(ending, algorithm, ranks, last):
    def mine(chunks, rank, send, recv):
        algorithm(chunks, rank, send, recv)
        return ending(chunks, recv)

    checked = rl.check(mine, ranks=ranks)
    said = "\n".join([repr(checked), *checked.to_dict()["hints"]])
    assert said.startswith("not right yet") and "Chunks" not in said
    assert max(map(int, re.findall(r"round (\d+)", said)), default=last) == checked.round == last
