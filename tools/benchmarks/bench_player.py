"""Measure the animations' frame times in Chromium: `.venv/bin/python tools/benchmarks/bench_player.py`.

Each case is played at 850 px for a few seconds. The browser's frame rate limit is off, so the time from one animation
frame to the next is the time that the frame took, including layout and painting, rather than the display's interval.
"""

import statistics
import sys
from pathlib import Path

sys.path += [str(Path(__file__).parents[2] / "tests" / folder) for folder in ("views/browser", "ranks")]

import harness
from playing import traced
from playwright.sync_api import sync_playwright

import ringlab as rl

SECONDS = 4
UNLIMITED = ["--disable-frame-rate-limit", "--disable-gpu-vsync"]

# Plays, and gives the milliseconds of each frame in which something moved.
PLAY = """(seconds) => new Promise((done) => {
  const root = document.querySelector("[class^=ringlab-]").shadowRoot;
  // A pixel that blinks, because Chromium waits for the display after a frame in which nothing was painted.
  const pixel = document.body.appendChild(document.createElement("div"));
  pixel.style.cssText = "position: fixed; top: 0; width: 1px; height: 1px; background: black";
  const start = performance.now(), times = [];
  let [before, changed] = [start, 0];
  const changes = new MutationObserver(() => (changed = 1));
  changes.observe(root.querySelector(".picture") ?? root, { subtree: true, attributes: true, childList: true });
  requestAnimationFrame(function frame() {
    const now = performance.now();
    if (root.querySelector(".parcel, .picture") && changed) times.push(now - before);
    [before, changed, pixel.hidden] = [now, 0, !pixel.hidden];
    if (now - start < 1000 * seconds) requestAnimationFrame(frame);
    else done(times);
  });
  root.querySelector(".play").click(); // last, so that each interval holds one frame's script and its painting
})"""


def ring(ranks):
    return rl.show(traced(ranks=ranks, size=ranks))


def race(ranks):
    tree, ring = (traced(name, ranks, size=ranks, network=rl.Network(1e-6, 1e-9)) for name in ("tree", "ring"))
    return rl.show(tree, beside=ring, times=True)


def drift(view):
    return lambda ranks: rl.show_drift(ranks=ranks, view=view)


def cost(view):
    return lambda ranks: rl.curves(rl.Network(50e-6, 1e-10), ranks=ranks, nbytes=12e6, view=view)


CASES = [
    *((f"drift, {view}", drift(view), 64, 17) for view in ("rounding", "spread", "order")),
    *((f"cost, {view}", cost(view), 12, 17) for view in ("rounds", "curves", "compare")),
    ("ring", ring, 8, 17),
    ("tree beside ring", race, 8, 17),
    ("ring", ring, 64, 33),
    ("tree beside ring", race, 64, 33),
]


def main():
    print(f"{'case':<18}{'ranks':>6}{'frames':>8}{'median':>10}{'95th pct':>10}{'budget':>9}")
    slow = False
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=harness.chromium_path(), args=[*harness.FLAGS, *UNLIMITED])
        for name, make, ranks, budget in CASES:
            page = browser.new_page(viewport={"width": 866, "height": 768})
            page.set_content(make(ranks)._repr_html_())
            page.wait_for_selector("[data-steps], .picture")
            times = page.evaluate(PLAY, SECONDS)
            page.close()
            median, high = statistics.median(times), statistics.quantiles(times, n=20)[-1]
            print(f"{name:<18}{ranks:>6}{len(times):>8}{median:>7.1f} ms{high:>7.1f} ms{budget:>6} ms", flush=True)
            slow |= median >= budget
    return int(slow)


if __name__ == "__main__":
    sys.exit(main())
