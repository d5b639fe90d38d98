// The parts of a player's page: headings and pictures, the key, the sentence, and one row of controls.

import { button } from "./frame.js";
import { classes, element, html } from "./glyphs.js";
import { makeScrubber } from "./scrubber.js";
import { plural } from "./words.js";
import STYLE from "./player.css";
import STAGE from "./stage.css";

const KEYS = [
  ["← →", "one round back, forward"],
  ["Space", "play, pause"],
  ["Home End", "first, last"],
  ["↑ ↓", "the rank that is described"],
  ["P", "next change of phase"],
  ["F", "follow the next chunk"],
  ["M", "buffers or matrix"],
  ["T", "rounds or as it happened"],
  ["Enter", "history of a chunk, then arrows"],
  ["0 to 9", "answer a quiz with that chunk"],
  ["Esc", "close, then leave"],
  ["?", "these keys"],
];

// Builds the page inside the host's shadow root, which keeps the notebook's styles out. acts: step, toggle, seek.
export function makeParts(host, runs, stages, acts, slide) {
  const key = ([name, what]) => html("li", {}, html("kbd", {}, name), ` ${what}`);
  const parts = {
    headings: runs.map(({ name }) => ({
      name: html("b", {}, name),
      doing: html("span", { class: "doing" }),
      where: html("span", { class: "where" }),
    })),
    legend: html("div", { class: "legend" }),
    say: html("p", { class: "say" }),
    answers: html("div", { class: "answers", role: "group", "aria-label": "The chunk that you send", hidden: "" }),
    code: html("p", { class: "code" }),
    scrubber: makeScrubber(acts.seek, slide),
    back: button("←", () => acts.step(-1), { "aria-label": "Back" }),
    play: button("", acts.toggle, { class: "play" }),
    forward: button("→", () => acts.step(1), { "aria-label": "Forward" }),
    more: button("More", () => openPanel(parts), { class: "more", "aria-expanded": "false" }),
    panel: html("div", { class: "panel", hidden: "" }),
    keys: html("ul", { class: "keys", hidden: "" }, ...KEYS.map(key)),
    table: html("div", { class: "table", tabindex: 0, role: "region", "aria-label": "Table of the rounds" }),
    tip: html("div", { class: "tip", hidden: "" }),
    live: html("div", { class: "aloud", role: "status", "aria-live": "polite" }),
  };
  const { headings, legend, say, code, scrubber, back, play, forward, more, panel, keys, table, tip, live } = parts;
  const caption = (i) => html("figcaption", {}, ...Object.values(headings[i]));
  const figures = stages.map((stage, i) => html("figure", {}, caption(i), stage.root));
  parts.scenery = html("div", { class: classes("scenery", { two: runs.length > 1 }) }, ...figures, tip);
  parts.details = html("details", {}, html("summary", {}, "All rounds as a table"), table);
  const race = runs.length > 1 && runs.every((run) => run.timed); // its time bars belong to the picture
  const bar = html("div", { class: "bar" }, back, play, forward, race ? null : scrubber.root, more);
  parts.frame = html("div", { class: "frame" }, parts.scenery, legend, race ? scrubber.root : null, say, parts.answers, code, bar, panel, keys, live);
  parts.root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  // The slot holds the still picture that was there before: it is what gets printed.
  parts.root.replaceChildren(html("style", {}, STYLE + STAGE), parts.frame, html("slot", {}));
  const title = `Player: ${runs.map((run) => run.name).join(" beside ")}, ${plural(runs[0].P, "rank")}`;
  element(host, { tabindex: 0, role: "group", "aria-label": title }, []);
  return parts;
}

export function openPanel({ panel, more }) {
  panel.hidden = !panel.hidden;
  more.setAttribute("aria-expanded", `${!panel.hidden}`);
}
