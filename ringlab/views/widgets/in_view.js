// Jupyter holds the next cell in place while an output grows, which pushes the output's start out of the window.

import { isFirst } from "./keeping.js";

const MARGIN = 8;
const INPUTS = ["keydown", "pointerdown", "wheel"];
const MOVED_ON = "ringlab-moved-on"; // kept on the window, because every output brings its own copy of this script

const runsCells = ({ type, key, shiftKey, ctrlKey, metaKey, altKey, target }) =>
  type === "keydown"
    ? key === "Enter" && (shiftKey || ctrlKey || metaKey || altKey)
    : type === "pointerdown" && Boolean(target.closest?.("[data-command*=run]"));

// Whether the student has done anything else, such as scrolling, since they last ran a cell.
function hasMovedOn() {
  const note = (event) => (window[MOVED_ON] = !runsCells(event));
  if (isFirst("inputs")) for (const type of INPUTS) addEventListener(type, note, { capture: true, passive: true });
  return window[MOVED_ON];
}

// The cell of an output, if the student may just have run it with Ctrl+Enter or Shift+Enter.
export const currentCell = (node) => node?.closest(".jp-Cell:is(.jp-mod-active,:has(+.jp-mod-active))");

// Shows `start`, and as much as fits of the rest of its cell, until the student does something. The first output of a
// cell stays in charge, unless a later one is `urgent`: a failed check, whose code also stays in view as far as it fits.
// An output that replaces an earlier one, as in a loop that redraws a chart, leaves a student who has moved on alone.
export function keepInView(start, urgent = false) {
  const cell = currentCell(start);
  const scroller = cell?.closest(".jp-WindowedPanel-outer");
  if (!scroller || (cell.ringlabStart?.isConnected && !urgent)) return;
  if (hasMovedOn() && cell.ringlabStart) return;
  cell.ringlabStart = start;
  const observer = new ResizeObserver(() => {
    const [view, first, whole] = [scroller, start, cell].map((node) => node.getBoundingClientRect());
    if (!first.height || whole.bottom < view.top - 5 * MARGIN || whole.top > view.bottom) return; // reading elsewhere
    const toCode = urgent ? Math.min(0, whole.top - view.top) : 0;
    scroller.scrollTop += Math.min(first.top - view.top - MARGIN, Math.max(toCode, whole.bottom - view.bottom));
  });
  observer.observe(cell);
  for (const type of INPUTS) addEventListener(type, () => observer.disconnect(), { capture: true, once: true });
}

// Shows the replay of a check when it is unfolded. Its player finds its height only afterwards.
export function showOpenedReplay({ target }) {
  if (!target.matches(".ringlab-replay[open]")) return;
  const observer = new ResizeObserver(() => target.scrollIntoView({ block: "nearest" }));
  observer.observe(target);
  for (const type of INPUTS) addEventListener(type, () => observer.disconnect(), { capture: true, once: true });
}

// For a figure with its title. One inside a widget is mounted again at every change, and must not move the page.
export const keepFigureInView = (host) => host.closest(".jupyter-widgets") || keepInView(host.closest(".jp-RenderedHTML"));
