"""The still picture is a frame of the live player: the same shapes in the same places and colours."""

import base64
import itertools
import math
import re

import numpy as np
import pytest
from playing import killed, opening, traced  # noqa: F401

import ringlab as rl
from ringlab.views.built import script

pytestmark = pytest.mark.browser

# Every rank, link, segment, cell and digit under `root`, as [kind, x, y, width, height] within its stage.
SHAPES = """(root) => {
  for (const use of root.querySelectorAll("use")) {
    const copy = root.querySelector(use.getAttribute("href")).cloneNode(true);
    copy.setAttribute("transform", `translate(${use.getAttribute("x")} ${use.getAttribute("y")})`);
    use.replaceWith(copy);
  }
  const stage = root.querySelector(".stage");
  const found = [];
  const add = (kind, node, { x, y, width, height }) => {
    const m = stage.getScreenCTM().inverse().multiply(node.getScreenCTM());
    found.push([kind, m.a * x + m.e, m.d * y + m.f, m.a * width, m.d * height]);
  };
  for (const node of stage.querySelectorAll("rect, path, text")) {
    const { fill, fillOpacity } = getComputedStyle(node);
    if (node.matches("text.digit, .zero, .number, .name, .title")) {
      const digits = node.matches(".digit, .zero") ? [...node.textContent] : [node.textContent];
      const at = (i) => ({ x: node.x.baseVal[i].value, y: node.y.baseVal[0].value, width: 0, height: 0 });
      digits.forEach((text, i) => add(text, node, at(i)));
    } else if (node.matches(".box, .group, .block, .pill > rect, rect.pill, .void, .bar, .tick, .slot, .shade, " +
                            ".twice, .line, .mail, [class^=r]")) {
      const kind = node.matches(".slot, .shade, .twice, [class^=r]") ? `${fill} ${fillOpacity}` : "shape";
      const d = node.getAttribute("d");
      if (!d) add(kind, node, node.getBBox());
      for (const part of d?.match(/M[^M]+/g) ?? []) {
        node.setAttribute("d", part);
        add(kind, node, node.getBBox());
      }
    }
  }
  return found;
}"""


def adds_always(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(2 * p - 2):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    return chunks


def with_values():
    return rl.run("ring", [np.arange(3) * x for x in (0.123456, -2e-5, 3e7)], wire="virtual")


def gradients():
    return rl.run("ring", np.random.default_rng(0).normal(0, 1e-4, (8, 1000)), op="mean", wire="virtual")


def rounded(algorithm="ring", size=10):
    inputs = np.random.default_rng(0).uniform(1, 9, (4, size)).astype(np.float32)
    return rl.run(algorithm, inputs, wire="virtual", wire_dtype="fp16")


@pytest.mark.parametrize(
    "make",
    [
        lambda: rl.show(traced()),
        lambda: rl.show(traced(), follow=1),
        lambda: rl.show(traced(ranks=8), ask=2),
        lambda: rl.show(traced("doubling", 8)),
        lambda: rl.show(traced("hierarchical", 6)),
        lambda: rl.show(traced(ranks=12)),
        lambda: rl.show(traced("rabenseifner", 16)),
        lambda: rl.show(traced(adds_always)),
        lambda: rl.show(with_values()),
        lambda: rl.show(rounded(size=99)),
        lambda: rl.show(rounded("doubling", 5)),
        lambda: rl.show(traced("hierarchical", 8), round=1),
        lambda: rl.show(traced(ranks=12, size=12), follow=3),
        lambda: rl.show(rounded("tree", 4), follow=2),
        lambda: rl.show(gradients()),
        lambda: rl.show(gradients(), follow=0, round=0),
        lambda: rl.show(gradients(), follow=0, round=2),
        lambda: rl.show(rl.run("ring", [np.full(12, 0.1)] * 12, wire="virtual"), follow=1),
    ],
)
def test_the_still_is_a_frame_of_the_player(show, make):
    player = make()
    svg = base64.b64decode(re.search(r"base64,([^\"]+)", player._repr_html_())[1]).decode()
    shown = show(player, html=player._repr_html_() + f'<div id="still">{svg}</div>', clock=True)
    if flying := re.search(r"round (\d+), ", svg):
        # Frames come every 16 ms of the page's clock, so one of them is exactly half way through the 1600 ms.
        shown.page.clock.run_for(shown.page.evaluate("16 - performance.now() % 16"))
        shown.press(*["ArrowRight"] * (int(flying[1]) + 1))
        shown.page.clock.run_for(800)
    elif "at the start" not in svg and player.round is None:
        shown.press("End")
    live, still = shown[".frame"].evaluate(SHAPES), shown.page.locator("#still").evaluate(SHAPES)
    assert len(live) == len(still) > 30
    for kind, *box in live:
        twin = next((shape for shape in still if shape[0] == kind and math.dist(shape[1:], box) < 1.5), None)
        assert twin, f"the still has no {kind} at {box}"
        still.remove(twin)


SENTENCES = """([code, data, options]) => {
  const { readRun, narrate, lookOf, pickPlan } = new Function(code + "\\nreturn player")();
  const run = readRun(data);
  run.look = lookOf(pickPlan(run, 900, options));
  return run.stops.map((_, s) => narrate(run, s, options.focus ?? Math.min(1, run.P - 1), false, options.follow));
}"""


def on_a_copy(algorithm):
    return lambda chunks, rank, send, recv: algorithm([chunk.copy() for chunk in chunks], rank, send, recv)


def test_a_saved_animation_has_the_sentences_of_the_player(show):
    page = show(html="").page
    players = [rl.show(traced(name, 3)) for name in rl.ALGORITHMS] + [rl.show(traced(ranks=10))]
    players += [rl.show(traced(name, ranks), follow=2) for name in ("ring", "rabenseifner") for ranks in (4, 6)]
    players += [rl.show(rounded(name), follow=2) for name in ("ring", "doubling")]
    for name, ranks, op in itertools.product(("ring", "tree", "halving"), (4, 12), ("mean", "max")):
        run = rl.run(name, np.random.default_rng(0).normal(0, 1e-4, (ranks, 50)), op=op, wire="virtual")
        players += [rl.show(run), rl.show(run, follow=1)]
    collectives = rl.broadcast, rl.all_gather, rl.reduce, rl.reduce_scatter, rl.exponential_gossip
    for collective, ranks, follow in itertools.product(collectives, (1, 4), (None, 0)):
        players.append(rl.show(rl.run(collective, ranks=ranks, wire="virtual"), follow=follow))
    others = (
        traced(adds_always),
        rl.check(adds_always, ranks=4),
        killed(traced(), 2, 1),
        traced(op="max"),
        with_values(),
        rounded(),
        rounded(size=2000),
        traced(on_a_copy(rl.algorithms.bugs.mixed_numbering)),
        traced(on_a_copy(rl.algorithms.bugs.mixed_numbering), 10),
        traced(on_a_copy(rl.pass_around_allreduce)),
    )
    for player in (*players, *map(rl.show, others), rl.show(traced(ranks=1))):
        live = page.evaluate(SENTENCES, [script("player"), player.data(), player.options()])
        assert player._playback.sentences == live


def test_a_followed_chunk_has_the_same_notes_and_code_when_saved(show):
    def both_ways(chunks, rank, send, recv):
        send(chunks[(rank + 1) % 3], (rank + 1) % 3)
        send(chunks[(rank - 1) % 3], (rank - 1) % 3)
        chunks[rank] += recv((rank - 1) % 3)
        chunks[rank] += recv((rank + 1) % 3)
        for k in range(2):
            send(chunks[(rank - k) % 3], (rank + 1) % 3)
            chunks[(rank - k - 1) % 3] = recv((rank - 1) % 3)
        return chunks

    inputs = [np.full(3, value, np.float32) for value in (2**24, 0.5, 0.25)]
    player = rl.show(rl.run(both_ways, inputs, wire="virtual"), follow=0)
    shown, quoted = show(player, reduced_motion="reduce"), []
    for step in range(1, len(player._playback.stops)):
        shown.press("ArrowRight")
        svg, code = player._svg_at(player._frame_time(step)), shown[".code"].text_content()
        assert all(f">{text}<" in svg for text in shown[".caption text, .pill text"].all_text_contents())
        assert re.findall(r"line \d+", code) == re.findall(r"line \d+", svg)
        quoted += [eval(index) for index in re.findall(r"send\(chunks\[([-+%() \d]+)\]", code)]
    assert len(quoted) >= 3 and set(quoted) == {0}
    assert "16777216.75" in shown[".caption"].text_content()


def test_the_headings_of_two_networks_fit_on_a_slide(show):
    networks = rl.Network(latency=5e-6, bandwidth="100 Gb/s"), "400G"
    first, second = (rl.run("ring", size=500, wire="virtual", network=one) for one in networks)
    slide = rl.show(first, beside=second, times=True)._for_slide()
    page = show(html=slide._svg_at(0)).page
    headings = page.locator("text.heading")
    picture, left, right = (one.bounding_box() for one in (page.locator("svg"), *headings.all()[:2]))
    assert left["x"] + left["width"] < right["x"]
    assert right["x"] + right["width"] < picture["x"] + picture["width"]
    assert [re.search(r"([\d.]+) GB/s", text)[1] for text in headings.all_text_contents()] == ["12.5", "50"] * 2


def test_a_caption_never_breaks_a_number_at_its_exponent(show):
    lines = show(rl.show(gradients(), round=3))[".say"].evaluate("""say => {
        say.style.width = "1px";
        return [...say.querySelectorAll("span span")].map((number) => number.getClientRects().length);
    }""")
    assert lines == [1, 1, 1]
