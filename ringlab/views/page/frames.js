// Lets the clicker step through the frames of a plotly figure, even before the figure has been drawn.

import { takeClicks } from "../player/presenting.js";

const AT_ONCE = { mode: "immediate", frame: { duration: 0, redraw: true }, transition: { duration: 0 } };

// Gives the function that is to be called with the plot each time that it has been drawn anew.
export function stepFrames(holder) {
  const json = holder.querySelector("script").textContent;
  if (!json.includes('"frames":[{')) return () => {};
  const { frames, layout } = JSON.parse(json);
  const { Plotly } = /** @type {any} */ (window);
  const slider = layout.sliders?.find(({ steps }) => steps?.[0]?.method === "animate");
  const opening = Math.min(slider?.active ?? 0, frames.length - 1);
  // A figure that opens on a later frame goes to its first one with the first click.
  const sequence = opening ? [opening, ...frames.keys()] : [...frames.keys()];
  const calm = matchMedia("(prefers-reduced-motion: reduce)");
  let clicks = 0;
  let plot = null;
  let byReader = false; // the figure's own controls have been used since the last click

  function show(count, moving) {
    [clicks, byReader] = [count, false];
    const frame = frames[sequence[clicks]];
    const own = moving && !calm.matches ? slider?.steps[sequence[clicks]]?.args?.[1] : null;
    const options = { ...(own ?? AT_ONCE), mode: "immediate" };
    if (plot) Plotly.animate(plot, [frame.name ?? frame], options).catch(() => {}); // the next click interrupts it
  }

  function follow({ name }) {
    const index = frames.findIndex((frame) => frame.name === name);
    if (byReader && index >= 0) clicks = sequence.lastIndexOf(index);
  }

  const figure = { count: () => sequence.length - 1, at: () => clicks, show };
  takeClicks(holder.querySelector(".still"), figure, new AbortController().signal);
  for (const type of ["pointerdown", "keydown"]) holder.addEventListener(type, () => (byReader = true), true);
  addEventListener("ringlab-restart", () => (clicks = 0));
  return (drawn) => {
    plot = drawn;
    plot.on("plotly_animatingframe", follow);
    if (clicks) show(clicks, false);
  };
}
