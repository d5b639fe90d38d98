// The frame around one or several figures: their tabs, the theme, and the width.
//
// data is { figures, first }, from animation.py. kinds[figure.kind](figure, parts) fills in the parts of the frame, and
// gives { draw(width), stop(), clicks }, the last for takeClicks in presenting.js.

import { button, makeTheme, windowHeight } from "../player/frame.js";
import { html, svg } from "../player/glyphs.js";
import { fillSlide, takeClicks } from "../player/presenting.js";
import { keepFigureInView } from "../widgets/in_view.js";
import { keepToItself } from "../widgets/keeping.js";
import CONTROLS from "./controls.css";
import STYLE from "./figures.css";
import { SLIDE, drawScene, layoutWidth, onSlide, phrases } from "./marks.js";

const MARGIN = 8; // pixels that a figure leaves free in its window
const SAVINGS = ["tight", "no-source", "no-subtitle", "no-key"]; // classes that lower a frame, the least missed first

// Only what changes is written, so that a screen reader does not repeat it.
export function write(node, words) {
  const next = html("span", {}, ...phrases(words, html, "b"));
  if (node.textContent !== next.textContent) node.replaceChildren(next);
}

export const playLabel = (playing) => (playing ? "❚❚ Pause" : "▶\uFE0E Play");
export const reducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

// Calls advance(seconds) on every frame until it gives false or `node` leaves the page. Gives a function that stops it.
export function everyFrame(node, advance, ended) {
  let before = performance.now();
  let request = requestAnimationFrame(function tick() {
    const seconds = Math.min(0.1, (performance.now() - before) / 1000); // a hidden tab does not skip ahead
    before = performance.now();
    if (advance(seconds) && node.isConnected) request = requestAnimationFrame(tick);
    else ended();
  });
  return () => cancelAnimationFrame(request);
}

export function menu(name, choices, chosen, choose) {
  const select = html("select", { "aria-label": name }, ...choices.map((words) => html("option", {}, `${words}`)));
  select.selectedIndex = chosen;
  select.addEventListener("change", () => choose(select.selectedIndex));
  return html("label", { class: "menu" }, `${name}`, select);
}

// Applies savings until the frame is no taller than `room`, and gives whether it is.
function lowerTo(frame, room) {
  for (const name of SAVINGS) if (frame.offsetHeight > room) frame.classList.add(name);
  return frame.offsetHeight <= room;
}

// Replaces what the host shows, and gives a function that ends it.
export function mountFigures(host, { figures, first }, kinds, { slide = false } = {}) {
  const [body, ended] = [html("div", {}), new AbortController()];
  const tabs = figures.map(({ name }, i) => button(`${name}`, () => open(i)));
  const nav =
    figures.length > 1 ? html("div", { class: "tabs", role: "group", "aria-label": "Figure" }, ...tabs) : null;
  const frame = html("div", { class: "frame" }, nav, body);
  let [width, figure, clicker] = [0, null, null];
  let [fittedTo, fits] = ["", false];
  let used = false; // until then captions are silent, or a screen reader would read them all out while the page loads
  for (const type of ["pointerdown", "keydown", "click", "input", "change"])
    frame.addEventListener(type, () => (used = true), true);

  function open(index) {
    figure?.stop();
    const picture = svg("svg", { class: "picture", role: "img" });
    const parts = {
      title: html("p", { class: "title" }),
      subtitle: html("p", { class: "subtitle" }),
      key: html("p", { class: "short-key", "aria-hidden": "true" }),
      stage: html("div", { class: "stage" }, picture),
      caption: html("p", { class: "say", role: "status" }),
      controls: html("div", { class: "bar" }),
    };
    parts.title.addEventListener("pointerenter", () => {
      parts.title.title = frame.classList.contains("no-subtitle") ? parts.subtitle.textContent : "";
    });
    body.replaceChildren(...Object.values(parts));
    tabs.forEach((tab, i) => tab.setAttribute("aria-pressed", i === index));
    const paint = (scene, pixels) => drawScene(picture, slide ? onSlide(scene) : scene, pixels);
    function say(words, playing) {
      parts.caption.setAttribute("aria-live", used && !playing ? "polite" : "off");
      write(parts.caption, words);
    }
    figure = kinds[figures[index].kind](figures[index], { ...parts, picture, paint, say, slide });
    figure.draw(width || (slide ? SLIDE : 826));
    clicker?.abort();
    clicker = new AbortController();
    takeClicks(host, figure.clicks, clicker.signal);
    fittedTo = "";
    fitHeight();
  }

  // In a low window, text goes so that the title and the controls are seen together. It comes back only with another
  // window or tab, not while a caption changes, and it stays where the reader would have to scroll anyway.
  function fitHeight() {
    if (slide || !body.clientWidth) return;
    const room = windowHeight(host) - MARGIN;
    if (fittedTo !== (fittedTo = `${body.clientWidth} ${room}`)) {
      frame.classList.remove(...SAVINGS);
      fits = lowerTo(frame, room);
      if (!fits) frame.classList.remove(...SAVINGS);
    } else if (fits) lowerTo(frame, room);
  }

  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.replaceChildren(html("style", {}, CONTROLS, STYLE), frame, html("slot", {}));
  if (slide) fillSlide(host, frame, SLIDE, ended.signal);
  try {
    open(first);
  } catch (error) {
    root.replaceChildren(html("slot", {})); // the still stays
    throw error;
  }
  const release = keepToItself(host);
  keepFigureInView(host);
  const theme = makeTheme(host, frame, (target, type, act) =>
    target.addEventListener(type, act, { signal: ended.signal }),
  );
  function fit() {
    if (!body.clientWidth) return;
    theme.watch();
    if (width !== (width = layoutWidth(body.clientWidth))) figure.draw(width);
    fitHeight();
  }
  // On the next frame, because drawing changes the height of what is observed.
  const resized = new ResizeObserver(() => requestAnimationFrame(fit));
  resized.observe(body);
  addEventListener("resize", () => requestAnimationFrame(fit), { signal: ended.signal });
  function restart() {
    used = false;
    open(first);
  }
  addEventListener("ringlab-restart", restart, { signal: ended.signal });
  theme.watch();
  fit();
  return () => {
    figure.stop();
    ended.abort();
    clicker.abort();
    release();
    theme.leave();
    resized.disconnect();
  };
}
