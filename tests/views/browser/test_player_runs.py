"""The player and every run: all algorithms, all sizes."""

import html
import itertools

import pytest
from playing import Shown, opening, traced  # noqa: F401

import ringlab as rl
from ringlab.classroom.harness.status_banner import replay
from ringlab.trace.trace import Trace
from ringlab.views.built import script
from ringlab.views.player.encoding import encode

pytestmark = pytest.mark.browser
ALGORITHMS = sorted(rl.ALGORITHMS.items())


PROBE = """([code, data]) => {
  const { readRun, narrate, historyOf } = new Function(code + "\\nreturn player")();
  const run = readRun(data);
  const sentences = [];
  for (let focus = 0; focus < run.P; focus++)
    for (let s = 0; s < run.stops.length; s++) sentences.push(narrate(run, s, focus, true));
  const histories = [];
  for (let r = 0; r < run.P; r++)
    for (let c = 0; c < run.C; c++) histories.push(historyOf(run, r, c, run.R - 1).sum);
  return [run.holds.map((held) => held.map((terms) => terms.counts)), sentences, histories];
}"""


def counts(terms, ranks):
    return [terms.count(rank) for rank in range(ranks)]


@pytest.mark.parametrize("ranks", [2, 3, 4, 5, 8])
def test_the_browser_replays_what_the_trace_holds(show, ranks):
    page = show(html="").page
    for name, algorithm in ALGORITHMS:
        trace = traced(algorithm, ranks)
        holds, sentences, histories = page.evaluate(PROBE, [script("player"), encode(trace)])
        expected = [[counts(terms, ranks) for row in trace.holds(k) for terms in row] for k in range(-1, trace.rounds)]
        assert (name, holds[0]) == (name, expected[0])
        assert (name, holds[-1]) == (name, [[1] * ranks] * (ranks * trace.nchunks))
        assert [bool(sentence) for sentence in sentences] == [True] * len(sentences)
        orders = [trace.order(chunk, rank) for rank in range(ranks) for chunk in range(trace.nchunks)]
        assert [order if " " not in order else f"({order})" for order in orders] == histories
        if name == "ring":
            assert holds == expected


def test_every_algorithm_plays_to_its_end(show):
    """One player for each on one page, stepped through all of its rounds."""
    first = show(*[rl.show(traced(algorithm)) for _, algorithm in ALGORITHMS], reduced_motion="reduce")
    for nth, (name, _) in enumerate(ALGORITHMS):
        shown = Shown(first.page, nth)
        shown.press(*["ArrowRight"] * int(shown.host.get_attribute("data-steps")))
        assert (name, shown.say().partition(":")[0]) == (name, "All-reduce complete")
        held = {shown.terms(rank, 0) for rank in range(4)}
        assert (name, held) == (name, {"0123"})


def test_many_ranks_are_a_matrix_shaded_by_count(show):
    shown = show(rl.show(traced(ranks=16, size=16)), reduced_motion="reduce")
    shown.press("ArrowRight", "ArrowRight")
    assert (shown[".cell"].count(), shown[".card"].count()) == (0, 16)
    assert shown.say().endswith("Rank 1 receives c15, the sum of 2 inputs, and adds its own: 3 of 16 inputs.")
    assert shown["path.shade"].count() == 3  # one, two and three inputs
    assert "all 16" in shown[".legend"].inner_text()
    x, y, col, row = rl.show(traced(ranks=16)).data()["plans"]["matrix"][0]["matrix"]
    shown[".stage"].click(position={"x": x + 2.5 * col, "y": y + 0.5 * row})
    assert shown.say().startswith("c0 on rank 2: ranks 0, 1, 2; 13 missing\n(rank 0 + rank 1) + rank 2")


def test_empty_chunks_are_marked_and_explain_the_uneven_traffic(show):
    run = rl.run("ring", ranks=16, size=8, wire="virtual")
    shown = show(rl.show(run))
    assert shown.say().endswith("c8–c15 are empty.")
    shown.press("End")
    full, void = (shown[css].evaluate("path => path.getBBox().height") for css in ("path.full", ".void"))
    assert full == pytest.approx(void, abs=0.1)
    least, most = min(run.sent) / 64, max(run.sent) / 64
    assert shown.say().endswith(
        f"sent {least:g} to {most:g} times their buffer; equal chunks would give {2 * 15 / 16}."
    )
    few = show(rl.show(traced(size=3)))
    few.press("End")
    assert (few[".tick"].count(), few.cell(0, 3).text_content()) == (12, "emptyc3")


@pytest.mark.parametrize(("ranks", "keys", "digits"), [(5, "", True), (6, "", False), (4, "m", False)])
def test_sentences_have_numbers_only_where_the_picture_has(show, ranks, keys, digits):
    shown = show(rl.show(traced(ranks=ranks)), reduced_motion="reduce")
    shown.press(*keys)
    start = shown.say()
    shown.press("ArrowRight")
    assert [shown[".digit"].count() > 0, "1 + 10" in start, "10 + 1 = 11" in shown.say()] == [digits] * 3


def test_labels_of_crossing_arrows_do_not_overlap(show):
    shown = show(rl.show(traced("hierarchical", 8), round=1))
    boxes = [pill.bounding_box() for pill in shown[".pill rect"].all()]
    assert len(boxes) == 8
    for a, b in itertools.combinations(boxes, 2):
        assert abs(a["x"] - b["x"]) >= min(a["width"], b["width"]) or abs(a["y"] - b["y"]) >= a["height"]


def test_half_chunks_are_called_by_their_chunk(show):
    shown = show(rl.show(traced(rl.two_way_ring_allreduce)), reduced_motion="reduce")
    assert shown.say().startswith("Each of the 4 ranks (processes) has a buffer of 8 half chunks.")
    assert shown[".cell .name"].all_text_contents()[:3] == ["c0a", "c0b", "c1a"]
    shown.press("ArrowRight")
    assert "Rank 1 receives c0a from rank 0" in shown.say()
    shown['[data-hit="cell 1 0"]'].first.hover()
    assert shown[".tip"].inner_text() == "c0a on rank 1: ranks 0, 1; 2, 3 missing"


def test_a_sum_that_the_trace_cannot_see_is_a_question_mark(show):
    def on_a_copy(chunks, rank, send, recv):
        return rl.algorithms.bugs.mixed_numbering([chunk.copy() for chunk in chunks], rank, send, recv)

    shown = show(rl.show(traced(on_a_copy)), reduced_motion="reduce")
    assert "cannot see all of this code's sums" in shown.say()
    shown.press("ArrowRight", "ArrowRight", "ArrowRight")
    assert shown.say() == "Round 2. Rank 1 receives c2."
    assert shown[".cell .zero"].all_text_contents() == ["?"] * 16
    shown['[data-hit="cell 1 0"]'].first.click()
    assert shown.say() == "c0 on rank 1: not known"


def test_what_is_not_known_is_said(show):
    trace = traced(ranks=3)
    programs = [[(event._replace(terms=None, chunks=()), ()) for event, _ in trace.by_rank(rank)] for rank in range(3)]
    shown = show(rl.show(Trace(programs, 3, trace.rounds, "ring_allreduce")))
    assert shown.say() == "This run records messages, but not which ranks contributed to them."
    shown.press("ArrowRight")
    assert "Rank 1 receives a message" in shown.say()
    many = show(rl.show(traced(rl.star_allreduce, 80)))
    assert many.say().startswith("80 ranks are too many to draw: ")
    many.press("End")
    assert many.say() == "80 ranks are too many to draw: 158 rounds, 158 messages, 10,112 bytes were counted."


# What VS Code does with an HTML output: the scripts in it stay inert, and a copy of each `innerText` runs at its end.
AS_VS_CODE = """html => {
  const output = document.querySelector("main").appendChild(document.createElement("div"));
  output.innerHTML = html;
  for (const { innerText: text } of [...output.querySelectorAll("script")])
    output.appendChild(Object.assign(document.createElement("script"), { text })).remove();
}"""


def test_it_starts_where_scripts_are_run_as_copies(show):
    page = show(html="").page
    ring, star = (rl.show(traced(name))._repr_html_() for name in ("ring", "star"))
    page.evaluate(AS_VS_CODE, ring + star + ring + "<p>More text.</p>")
    page.wait_for_function("document.querySelectorAll('[data-steps]').length == 3")
    names = [Shown(page, nth).host.get_attribute("aria-label").split()[1] for nth in range(3)]
    assert names == ["ring_allreduce,", "star_allreduce,", "ring_allreduce,"]


def test_a_folded_replay_starts_where_scripts_are_run_as_copies(show):
    page = show(html="").page
    folded = [replay(traced(), 3), replay(traced("star"), None), replay(traced(), 3)]
    page.evaluate(AS_VS_CODE, "".join(folded))
    page.wait_for_function("document.querySelectorAll('details > [data-steps]').length == 3")
    for summary in page.locator(".ringlab-replay > summary").all():
        summary.click()
    assert [Shown(page, nth).say().startswith("Round 3") for nth in range(3)] == [True, False, True]


def test_it_plays_alone_in_a_sandboxed_frame(show):
    output = html.escape(rl.show(traced(), round=1)._repr_html_())
    page = show(html=f'<iframe sandbox="allow-scripts" width="850" height="650" srcdoc="{output}"></iframe>').page
    frame = page.frame_locator("iframe")
    frame.locator('[data-step="2"]').press("ArrowRight")
    assert frame.locator(".say").inner_text().startswith("Round 2")
