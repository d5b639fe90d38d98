// plotly's figures, each drawn when it comes near the window. Until then, and on paper, stands its still picture.

import { adaptPage } from "../widgets/adapting.js";
import { giveKeys } from "../widgets/sliders.js";
import { stepFrames } from "./frames.js";

const SETTINGS = { displayModeBar: false };

const TITLE = { key: "text", letter: 8.6, line: 20 }; // pixels of a letter and of a line
const SUBTITLE = { key: "subtitle.text", letter: 7, line: 17 };
const LINE = 18; // of a legend
const SMALL = 5.8; // of a letter in a map's cell
const AXIS = 60; // left of a map
const NARROW = 560; // below this width, labels beside the lines would take the plot's room

// What the words in a map's cells need side by side.
function cells({ text }) {
  if (!Array.isArray(text?.[0])) return 0;
  const longest = Math.max(...text.flat().map((word) => `${word ?? ""}`.length));
  return AXIS + text[0].length * (SMALL * longest + 4);
}

// What a figure needs, in pixels: where a phone is narrower, it is scaled down. Panels, timelines and long names need more.
function least(data, { xaxis, legend }) {
  const isWide = xaxis?.domain?.[1] < 0.9 || legend?.valign || data.some((trace) => trace.base && trace.text);
  return Math.min(880, Math.max(...data.map(cells), isWide ? 640 : 0));
}

// Break a title, and those that frames and sliders put in its place, to fit `width`. Gives the pixels that it gains.
function rewrap({ layout, frames }, width, kind) {
  const holderIn = (title) => (kind === TITLE ? title : title?.subtitle);
  const steps = (layout.sliders ?? []).flatMap((slider) => slider.steps ?? []);
  const titles = [
    ...[layout, ...frames.map((frame) => frame.layout)].map((one) => [holderIn(one?.title), "text"]),
    ...steps.map((step) => [step.args?.[1], `title.${kind.key}`]),
  ].filter(([holder, key]) => typeof holder?.[key] === "string");
  const letters = Math.max(10, Math.floor(width / kind.letter));
  const lines = () => titles.flatMap(([holder, key]) => holder[key].split("<br>"));
  const most = () => Math.max(1, ...titles.map(([holder, key]) => holder[key].split("<br>").length));
  if (lines().every((line) => line.length <= letters)) return 0;
  const before = most();
  const line = new RegExp(`\\S.{0,${letters - 1}}(?=\\s|$)|\\S+`, "g");
  for (const [holder, key] of titles) holder[key] = (holder[key].replaceAll("<br>", " ").match(line) ?? []).join("<br>");
  return kind.line * Math.max(0, most() - before);
}

// On a phone the title gets more lines, and the labels at the ends of `rl.plot`'s lines become a legend below, with
// their notes.
function narrow(figure, width) {
  const { data, layout } = figure;
  const gained = rewrap(figure, width - 8, TITLE) + rewrap(figure, width - 8, SUBTITLE);
  const height = layout.height ?? 450;
  const font = { ...layout.title?.font, size: 14 };
  if (layout.title?.text) Object.assign(layout.title, { x: 0.01, xanchor: "left", xref: "container", font });
  if (gained && layout.title?.yref === "container") layout.title.pad = { ...layout.title.pad, t: 22 };
  if (layout.legend?.yref === "container") layout.legend.y = (layout.legend.y * height) / (height + gained);
  layout.margin = { ...layout.margin, t: (layout.margin?.t ?? 100) + gained };
  layout.height = height + gained;
  const names = new Set(data.map((trace) => trace.name));
  const labels = (layout.annotations ?? []).filter((label) => label.standoff && names.has(label.text));
  if (!labels.length) return;
  const notes = layout.annotations.filter((note) => !labels.includes(note) && note.name && names.has(note.name));
  layout.annotations = layout.annotations.filter((one) => !labels.includes(one) && !notes.includes(one));
  layout.height += LINE * (names.size + notes.length);
  for (const trace of data) {
    trace.showlegend = !!trace.name && names.delete(trace.name);
    const lines = notes.filter(({ name }) => name === trace.name).map(({ text }) => text);
    if (trace.showlegend) trace.name = [trace.name, ...lines].join("<br>");
  }
  layout.legend = { orientation: "h", xref: "container", x: 0, yref: "container", y: 0, yanchor: "bottom", maxheight: 1 };
  layout.showlegend = true;
  layout.margin.r = 16;
}

// Scale a plot down to the room that it has. The margins give back the space that a transform would leave taken.
function shrink(place, width, room) {
  const scale = room / width;
  const margin = `0 ${room - width}px ${(scale - 1) * place.offsetHeight}px 0`;
  const look = { width: `${width}px`, margin, transform: `scale(${scale})`, transformOrigin: "0 0" };
  for (const [name, value] of Object.entries(look)) place.style[name] = scale < 1 ? value : "";
}

// Draw a figure, and again whenever its width changes, or a projection puts its sliders back.
function plot(holder, onDrawn) {
  const place = Object.assign(document.createElement("div"), { className: "plot" });
  const { Plotly } = /** @type {any} */ (window);
  let drawn = 0;
  holder.prepend(place);
  function redraw() {
    const width = holder.clientWidth;
    if (!width || width === drawn) return;
    drawn = width;
    const figure = JSON.parse(holder.querySelector("script").textContent);
    if (width < NARROW) narrow(figure, width);
    figure.layout.width = Math.max(width, least(figure.data, figure.layout));
    requestAnimationFrame(async () => {
      shrink(place, width, width); // plotly measures what it draws
      await Plotly.newPlot(place, { ...figure, config: SETTINGS });
      shrink(place, figure.layout.width, width);
      holder.classList.add("drawn");
      onDrawn(place);
    });
  }
  new ResizeObserver(redraw).observe(holder);
  addEventListener("ringlab-restart", () => {
    drawn = 0;
    requestAnimationFrame(redraw);
  });
}

export function draw() {
  if (!("Plotly" in window)) return;
  giveKeys();
  adaptPage();
  const holders = [...document.querySelectorAll(".figure")];
  const whenDrawn = new Map(holders.map((holder) => [holder, stepFrames(holder)]));
  const near = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (!isIntersecting) continue;
        near.unobserve(target);
        plot(target, whenDrawn.get(target));
      }
    },
    { rootMargin: "800px" },
  );
  for (const holder of holders) near.observe(holder);
}
