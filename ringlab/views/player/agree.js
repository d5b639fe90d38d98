// Ranks on a graph that come to agree: nodes coloured by their value, messages on their way, and how far apart all are.
//
// mountGraph(host, data): data has name, places ([x, y] from 0 to 1), ties ([rank, rank]), wraps (whether the picture's
// edges meet, as in a torus), mean, far (largest distance from it), rounds (how many there were) and stops, one for each
// state that is kept: { k, values, apart, off, calls: [[src, dst, came]] of the round that led to it }.

import { isForPage, keepToItself } from "../widgets/keeping.js";
import { button, makeTheme } from "./frame.js";
import { classes, html, label, svg } from "./glyphs.js";
import { clamp } from "./layout.js";
import { colourOf, inNode, left, placeOf, sentence, short } from "./gossip.js";
import { takeClicks } from "./presenting.js";
import STYLE from "./player.css";
import AGREE from "./agree.css";

const FLIGHT = 500; // milliseconds that a message is on its way
const ROUND = 800; // of a whole round
const SIZE = 380; // of the graph
const EDGE = 40;

export function mountGraph(host, data) {
  const { stops, places } = data;
  const last = stops.length - 1;
  const calm = matchMedia("(prefers-reduced-motion: reduce)");
  const state = { s: 0, playing: false, elapsed: 0 };
  const at = ([x, y]) => [EDGE + x * (SIZE - 2 * EDGE), EDGE + y * (SIZE - 2 * EDGE)];
  const radius = clamp(150 / Math.sqrt(places.length) / 2, 6, 24);

  const mail = svg("g", {});
  const nodes = places.map((place, rank) => {
    const [x, y] = at(place);
    const node = svg("g", { class: "node" }, svg("title", {}, ""), svg("circle", { cx: x, cy: y, r: radius }));
    if (radius > 17) node.append(label("", x, y + 4.5, ""));
    const aside = data.wraps ? x : x + 32 * (place[0] - 0.5); // outwards, clear of the links along the circle
    if (places.length <= 16) node.append(label("who", aside, y < SIZE / 2 ? y - radius - 5 : y + radius + 13, `rank ${rank}`));
    return node;
  });
  const ties = data.ties.map(([a, b]) => {
    const half = (from, to) => [placeOf(data, from, to, 0), placeOf(data, from, to, 0.4999)].map((p) => at(p).join(" "));
    return `M${half(a, b).join("L")}M${half(b, a).join("L")}`;
  });
  const graph = svg("svg", { class: "graph", viewBox: `0 0 ${SIZE} ${SIZE}`, role: "img" });
  graph.append(svg("path", { class: "tie", d: ties.join("") }), mail, ...nodes);
  const fall = makeFall(data);

  const parts = {
    say: html("p", { class: "say" }),
    track: html("input", { type: "range", min: 0, max: last, step: 1, value: 0, "aria-label": "Round" }),
    back: button("←", () => step(-1), { "aria-label": "Back" }),
    play: button("", toggle, { class: "play" }),
    forward: button("→", () => step(1), { "aria-label": "Forward" }),
    where: html("span", { class: "where" }),
    table: html("div", { class: "table", tabindex: 0, role: "region", "aria-label": "Table of the rounds" }),
    live: html("div", { class: "aloud", role: "status", "aria-live": "polite" }),
  };
  const details = html("details", {}, html("summary", {}, "All rounds as a table"), parts.table);
  const bar = html("div", { class: "bar" }, parts.back, parts.play, parts.forward, parts.where);
  const scenery = html("div", { class: "scenery" }, graph, fall.root);
  const frame = html("div", { class: "frame" }, scenery, parts.say, parts.track, bar, details, parts.live);
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.replaceChildren(html("style", {}, STYLE + AGREE), frame, html("slot", {}));
  Object.entries({ tabindex: 0, role: "group", "aria-label": data.name }).forEach((pair) => host.setAttribute(...pair));

  function draw(flight) {
    const { values, calls } = stops[flight < 1 ? state.s - 1 : state.s];
    nodes.forEach((node, rank) => {
      node.querySelector("circle").setAttribute("fill", colourOf((values[rank] - data.mean) / data.far));
      node.querySelector("title").textContent = `rank ${rank}: ${short(values[rank])}`;
      const number = node.querySelector("text:not(.who)");
      if (number) number.textContent = inNode(values[rank]);
    });
    const dots = flight < 1 ? stops[state.s].calls : [];
    mail.replaceChildren(
      ...dots.map(([src, dst, came]) => {
        const [cx, cy] = at(placeOf(data, src, dst, came ? flight : Math.min(flight, 0.45)));
        return svg("circle", { class: classes("mail", { lost: !came }), cx, cy, r: radius > 10 ? 6 : 3.5 });
      }),
    );
    fall.draw(state.s);
    return calls;
  }

  function tell(aloud) {
    const words = sentence(data, state.s);
    parts.say.textContent = words;
    if (aloud) parts.live.textContent = words;
    graph.setAttribute("aria-label", `${data.name}. ${words}`);
    parts.where.textContent = state.s ? `round ${stops[state.s].k} of ${data.rounds}` : "start";
    parts.track.value = state.s;
    parts.track.setAttribute("aria-valuetext", parts.where.textContent);
    parts.back.disabled = !state.s;
    parts.forward.disabled = state.s === last;
    parts.play.disabled = !last;
    parts.play.textContent = state.playing ? "❚❚ Pause" : state.s === last && last ? "↻ Replay" : "▶\uFE0E Play";
    Object.assign(host.dataset, { step: state.s, steps: last, playing: state.playing });
  }

  let pending = 0;
  let before = 0;
  function go(s, { aloud = false, jump = false } = {}) {
    const to = clamp(s, 0, last);
    const flies = !jump && !calm.matches && to === state.s + 1;
    state.s = to;
    state.elapsed = flies ? 0 : FLIGHT;
    draw(flies ? 0 : 1);
    tell(aloud);
    cancelAnimationFrame(pending);
    if (!flies && !state.playing) return;
    before = performance.now();
    pending = requestAnimationFrame(tick);
  }

  function tick(now) {
    if (!host.isConnected) return jump(state.s);
    const was = state.elapsed;
    state.elapsed += Math.min(100, now - before);
    before = now;
    if (was < FLIGHT) draw(Math.min(1, state.elapsed / FLIGHT));
    if (state.playing && state.elapsed >= ROUND) {
      if (state.s < last) return go(state.s + 1);
      state.playing = false;
      return tell();
    }
    if (state.playing || state.elapsed < FLIGHT) pending = requestAnimationFrame(tick);
  }

  function step(by) {
    state.playing = false;
    go(state.s + by, { aloud: true });
  }

  function toggle() {
    state.playing = !state.playing;
    if (state.playing) go(state.s === last ? 0 : state.s + 1, { jump: state.s === last });
    else tell();
  }

  const jump = (s) => {
    state.playing = false;
    go(s, { aloud: true, jump: true });
  };
  const keys = { ArrowRight: () => step(1), ArrowLeft: () => step(-1), " ": toggle, Home: () => jump(0), End: () => jump(last) };
  host.addEventListener("keydown", (event) => {
    if (isForPage(event) || !keys[event.key]) return;
    if (event.key === " " && root.activeElement?.matches("button, summary")) return;
    keys[event.key]();
    event.preventDefault();
  });
  parts.track.addEventListener("input", () => jump(+parts.track.value));
  details.addEventListener("toggle", () => parts.table.firstChild ?? parts.table.append(tableOf(data)));
  addEventListener("ringlab-restart", () => (state.s || state.playing) && jump(0));
  const show = (s, moving) => (moving ? step(s - state.s) : jump(s));
  takeClicks(host, { count: () => last, at: () => state.s, show }, new AbortController().signal);
  keepToItself(host);
  makeTheme(host, frame, (target, name, act) => target.addEventListener(name, act)).watch();
  draw(1);
  tell();
  return { go: jump };
}

// The curve beside the graph: what is left of the distance to the mean, on a log axis.
function makeFall({ stops, rounds }) {
  const [W, H, L, B] = [300, 300, 52, 40];
  const floor = Math.min(-1, ...stops.map(({ off }) => Math.max(-16, Math.floor(Math.log10(Math.max(off, 1e-16))))));
  const x = (k) => L + (k / Math.max(1, rounds)) * (W - L - 14);
  const y = (off) => 26 + (Math.max(floor, Math.log10(Math.max(off, 1e-16))) / floor) * (H - B - 26);
  const points = stops.map(({ k, off }) => `${x(k).toFixed(1)} ${y(off).toFixed(1)}`);
  const every = Math.ceil(-floor / 4);
  const ticks = Array.from({ length: Math.floor(-floor / every) + 1 }, (_, i) => -i * every);
  const root = svg("svg", { class: "fall", viewBox: `0 0 ${W} ${H}`, "aria-hidden": "true" });
  const past = svg("path", { class: "curve past" });
  const now = svg("circle", { class: "now", r: 6 });
  const spread = (s, name, dx, dy) => { // what the error means at that round, in the numbers that the nodes show
    const { k, off, values } = stops[s];
    const [low, high] = [Math.min(...values), Math.max(...values)].map(inNode);
    const range = low === high ? `all values ≈ ${low}` : `values ${low} to ${high}`;
    const lines = [`round ${k}:`, range].map((text, i) => label(name, x(k) + dx, y(off) + dy + 14 * i, text));
    return [svg("circle", { class: "stop", cx: x(k), cy: y(off), r: 3.5 }), ...lines];
  };
  const early = stops.findIndex(({ k }) => k >= rounds / 8);
  const [first, final] = [early, stops.length - 1].map((s) => y(stops[s].off));
  const marks = final - first > 60 && first > 45 ? [...spread(early, "note", 14, -18), ...spread(stops.length - 1, "note tick", -26, 2)] : [];
  root.append(
    label("", W / 2, 13, "consensus error"),
    ...ticks.map((power) => label("tick", L - 6, y(10 ** power) + 4, power < -4 ? `1e${power}` : (10 ** power).toFixed(-power))),
    svg("path", { class: "axis", d: ticks.map((power) => `M${L} ${y(10 ** power)}H${W - 14}`).join("") }),
    label("", L, H - 18, "0"),
    label("", W - 18, H - 18, `${rounds}`),
    label("", (W + L) / 2, H - 18, "rounds"),
    svg("path", { class: "curve", d: `M${points.join("L")}` }),
    past,
    ...marks,
    now,
  );
  function draw(s) {
    past.setAttribute("d", `M${points.slice(0, s + 1).join("L")}`);
    const [cx, cy] = points[s].split(" ");
    now.setAttribute("cx", cx);
    now.setAttribute("cy", cy);
  }
  return { root, draw };
}

function tableOf({ stops }) {
  const few = stops[0].values.length <= 8;
  const names = few ? stops[0].values.map((_, rank) => `rank ${rank}`) : ["minimum", "maximum"];
  const row = (cells, tag) => html("tr", {}, html("th", {}, cells[0]), ...cells.slice(1).map((cell) => html(tag, {}, cell)));
  const rows = stops.map(({ k, values, off }) => {
    const shown = few ? values : [Math.min(...values), Math.max(...values)];
    return row([k ? `round ${k}` : "start", left(off), ...shown.map(short)], "td");
  });
  return html("table", {}, row(["", "error", ...names], "th"), ...rows);
}
