// One element's sum on its way round a ring, rank by rank, and the bits that it loses.
//
// mountWalk(host, data): the drawing is the still picture in the host, which Python made (figures/walk.py); this only
// says what each part of it shows. data has frames, one for each rank: { said, bits, heard }; start, the first that is
// shown; table; phone, a narrower drawing; and, where the second format's line is too flat to be seen, zoom, the words of a switch for it.

import { keepToItself } from "../widgets/keeping.js";
import { button, makeTheme } from "./frame.js";
import { html } from "./glyphs.js";
import { clamp } from "./layout.js";
import STYLE from "../scenes/controls.css";
import WALK from "./walk.css";

const KINDS = { " ": "none", i: "lost", o: "lost" }; // of bits; all others are kept
const SIGNS = { " ": "", i: "1", o: "0" };
const [SLOW, FAST, FIRST] = [1100, 320, 8]; // milliseconds of a step; the first ranks slowly, to be read
const NARROW = 480; // pixels below which the wide drawing's text would be too small
const LONGEST = 20_000; // milliseconds for all the fast steps together

// What an <img> shows, as text.
function drawingOf(picture) {
  const bytes = atob(picture.src.split(",")[1]);
  return new TextDecoder().decode(Uint8Array.from(bytes, (c) => c.charCodeAt(0)));
}

// The text may come from anybody's notebook, so only shapes are kept, and nothing that acts or loads.
function shapesOf(text) {
  const root = new DOMParser().parseFromString(text, "text/html").querySelector("svg");
  for (const node of [root, ...root.querySelectorAll("*")]) {
    if (!/^(svg|style|g|defs|clipPath|rect|path|circle|line|polyline|text|tspan)$/.test(node.localName)) node.remove();
    for (const name of node.getAttributeNames()) if (/^on|href/.test(name)) node.removeAttribute(name);
  }
  return root;
}

export function mountWalk(host, { frames, start, zoom, table, phone }) {
  const last = frames.length - 1;
  const drawing = html("div", { class: "drawing" });
  const wide = drawingOf(host.querySelector("img"));
  const all = (selector) => [...drawing.querySelectorAll(selector)];

  const play = button("", toggle, { class: "play" });
  const slider = html("input", { type: "range", min: 0, max: last, "aria-label": "ranks that the sum has passed" });
  const box = html("input", { type: "checkbox" });
  const words = html("p", { class: "say" });
  const bar = html("div", { class: "bar" });
  bar.append(
    button("←", () => step(-1), { "aria-label": "Back" }),
    play,
  );
  bar.append(
    button("→", () => step(1), { "aria-label": "Forward" }),
    slider,
  );
  if (zoom) bar.append(html("label", {}, box, ` ${zoom}`));
  const details = html("details", {}, html("summary", {}, "The same as a table"), html("pre", { tabindex: 0 }, table));
  const frame = html("div", { class: "frame" }, drawing, bar, words, details);
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.replaceChildren(html("style", {}, STYLE + WALK), frame, html("slot", {}));

  let [now, timer, curveWidth] = [start, 0, 0];

  function redraw() {
    drawing.replaceChildren(shapesOf(drawing.clientWidth && drawing.clientWidth < NARROW ? phone : wide));
    curveWidth = +all(".shown")[0].getAttribute("width");
    if (box.checked) {
      for (const line of all("[data-small]")) line.setAttribute("transform", line.getAttribute("data-small"));
      for (const name of all("[data-magnified]")) name.textContent = name.getAttribute("data-magnified");
    }
    show(now, false);
  }

  function show(rank, aloud = true) {
    now = clamp(rank, 0, last);
    const { said, bits, heard } = frames[now];
    all(".who")[0].textContent = `rank ${now}`;
    all(".shown")[0].setAttribute("width", `${2 + ((curveWidth - 4) * (now + 1)) / frames.length}`);
    all(".said").forEach((caption, i) => (caption.textContent = said[i]));
    all(".bits").forEach((row, i) => [...row.children].forEach((cell, place) => showBit(cell, bits[i][place])));
    slider.value = now;
    slider.setAttribute("aria-valuetext", `rank ${now}`);
    words.setAttribute("aria-live", aloud ? "polite" : "off");
    words.textContent = heard;
  }

  function showBit(cell, sign) {
    cell.setAttribute("class", KINDS[sign] ?? "kept");
    cell.lastChild.textContent = SIGNS[sign] ?? sign;
  }

  function stop() {
    clearTimeout(timer);
    timer = 0;
    play.textContent = "▶\uFE0E Play";
  }

  function goOn() {
    if (!host.isConnected || now === last) return stop();
    show(now + 1, false);
    timer = setTimeout(goOn, now < FIRST ? SLOW : Math.min(FAST, LONGEST / last));
  }

  function toggle() {
    if (timer) return stop();
    play.textContent = "❚❚ Pause";
    if (now === last) show(0, false);
    timer = setTimeout(goOn, 300);
  }

  function jump(rank) {
    stop();
    show(rank);
  }

  const step = (by) => jump(now + by);
  slider.addEventListener("input", () => jump(+slider.value));
  box.addEventListener("change", redraw);
  new ResizeObserver(redraw).observe(bar);
  keepToItself(host);
  makeTheme(host, frame, (target, name, act) => target.addEventListener(name, act)).watch();
  stop();
  redraw();
}
