// The cost model under four sliders: time against ranks and against buffer size. It needs no kernel.
//
// mountCost(host, data): data comes from figures/cost_panel.py. Python supplies the coefficients of α, β and γ for
// every rank count, so no algorithm's formula is repeated here.

import { keepToItself } from "../widgets/keeping.js";
import STYLE from "./cost.css";
import { button, makeTheme } from "./frame.js";
import { html, label, svg } from "./glyphs.js";
import { clamp, mix } from "./layout.js";

const [WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [420, 310, 62, 404, 28, 266];
const CURVES = { total: "total", latency: "latency term", bandwidth: "bandwidth term" };
const GAP = 13; // from a curve to the middle of its name
const HEADROOM = 0.11; // above the highest curve, for the names of the regimes: a share of the height below it
const CROSSOVER = 95; // the width of its label

const digits = (x) => x.toLocaleString("en-US", { maximumSignificantDigits: 3 });
const count = (x) => x.toLocaleString("en-US");
const inUnits = (names, smallest) => (x) => {
  const step = clamp(Math.floor(Math.log10((x / smallest) * 1.0005) / 3), 0, names.length - 1);
  return `${digits(x / smallest / 1000 ** step)} ${names[step]}`;
};
const time = inUnits(["ns", "µs", "ms", "s"], 1e-9);
const bytes = inUnits(["B", "kB", "MB", "GB", "TB"], 1);
const logScale = (span, from, to) => (x) => mix(from, to, Math.log(x / span[0]) / Math.log(span[1] / span[0]));

function decades([low, high], most) {
  const [first, last] = [Math.ceil(Math.log10(low) - 1e-9), Math.floor(Math.log10(high) + 1e-9)];
  const every = Math.ceil((last - first + 1) / most);
  const powers = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  return powers.filter((power) => power % every === 0).map((power) => 10 ** power);
}

function grid(view, span, range, x, y) {
  const parts = [label("heading", (LEFT + RIGHT) / 2, 15, view.heading)];
  for (const at of decades(span, 6))
    parts.push(
      svg("path", { class: "grid", d: `M${x(at)} ${TOP}V${BOTTOM}` }),
      label("", x(at), BOTTOM + 17, view.format(at)),
    );
  for (const at of decades(range, 9))
    parts.push(
      svg("path", { class: "grid", d: `M${LEFT} ${y(at)}H${RIGHT}` }),
      label("end", LEFT - 6, y(at) + 4, time(at)),
    );
  const turned = { transform: `translate(11 ${(TOP + BOTTOM) / 2}) rotate(-90)` };
  return [...parts, label("", (LEFT + RIGHT) / 2, HEIGHT - 6, view.axis), label("", 0, 0, "time", turned)];
}

// The two regimes as tinted areas, and the crossover between them.
function regimes({ crossover, symbol, format, order }, x) {
  if (!crossover) return [];
  const edge = clamp(x(crossover), LEFT, RIGHT);
  const parts = [[LEFT, edge], [edge, RIGHT]].flatMap(([from, to], i) => [
    svg("rect", { class: `regime ${order[i]}`, x: from, y: TOP, width: to - from, height: BOTTOM - TOP }),
    to - from > 104 ? label("", (from + to) / 2, TOP + 15, `${order[i]}-bound`) : null,
  ]);
  if (edge === LEFT || edge === RIGHT) return parts;
  const flip = edge > RIGHT - CROSSOVER;
  const text = `${symbol} = ${format(crossover)}`;
  return [
    ...parts,
    svg("path", { class: "crossover", d: `M${edge} ${TOP}V${BOTTOM}` }),
    label(`name ${flip ? "end" : "start"}`, edge + (flip ? -5 : 5), BOTTOM - 7, text),
  ];
}

// Points every few pixels along a polyline.
function sampled(corners) {
  return corners.slice(1).flatMap(([x1, y1], i) => {
    const [x0, y0] = corners[i];
    const steps = Math.ceil((x1 - x0) / 4);
    return Array.from({ length: steps }, (_, k) => [mix(x0, x1, k / steps), mix(y0, y1, k / steps)]);
  });
}

// The distance from the nearest of `points` to the segment between two ends.
function distance(points, ends) {
  const [[x0, y0], [x1, y1]] = ends;
  const [dx, dy] = [x1 - x0, y1 - y0];
  const squares = points.map(([x, y]) => {
    const along = clamp(((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy), 0, 1);
    return (x - x0 - along * dx) ** 2 + (y - y0 - along * dy) ** 2;
  });
  return Math.sqrt(Math.min(...squares));
}

// Each name runs along its own curve, on the stretch that is farthest from the others. Level text beside a sloping
// curve would read as the name of the level curve next to it.
function curveLabels(curves, marks) {
  const lines = Object.values(curves).map(sampled);
  const taken = [...marks];
  const inside = ([x, y]) => x > LEFT + 6 && x < RIGHT - 6 && y > TOP + 28 && y < BOTTOM - 8;
  return Object.keys(curves).map((key, own) => {
    const [line, others] = [lines[own], lines.filter((_, other) => other !== own).flat()];
    const width = 7.6 * CURVES[key].length;
    let best = null;
    for (const [i, [x, y]] of line.entries()) {
      const end = line.find(([a, b], k) => k > i && Math.hypot(a - x, b - y) >= width);
      if (!end) continue;
      const angle = Math.atan2(end[1] - y, end[0] - x);
      for (const side of key === "total" ? [-GAP] : [GAP, -GAP]) {
        const ends = [[x, y], end].map(([a, b]) => [a - side * Math.sin(angle), b + side * Math.cos(angle)]);
        if (!ends.every(inside)) continue;
        const clearance = distance(others, ends);
        const overlap = Math.max(0, GAP - 1 - Math.min(clearance, distance(line, ends), distance(taken, ends) - 4));
        const score = Math.min(clearance, 60) - 100 * overlap;
        if (!best || score > best.score) best = { score, ends, angle };
      }
    }
    if (!best) return null; // the curve is outside the chart
    taken.push(...sampled(best.ends));
    const [x, y] = [0, 1].map((axis) => mix(best.ends[0][axis], best.ends[1][axis], 0.5));
    const transform = `translate(${x} ${y}) rotate(${(best.angle * 180) / Math.PI})`;
    return label(`name ${key}`, 0, 4, CURVES[key], { transform });
  });
}

function chart(view, range) {
  const span = [view.stops[0], view.stops.at(-1)];
  const [x, y] = [logScale(span, LEFT, RIGHT), logScale(range, BOTTOM, TOP)];
  const corners = (key) => view.stops.map((at) => [x(at), y(view.cost(at)[key])]);
  const curves = Object.fromEntries(Object.keys(CURVES).map((key) => [key, corners(key)]));
  const lines = Object.keys(curves).map((key) => svg("polyline", { class: key, points: curves[key].join(" ") }));
  const box = { x: LEFT, y: TOP, width: RIGHT - LEFT, height: BOTTOM - TOP };
  const point = ([at, seconds]) =>
    svg("path", { class: "measured", d: `M${x(at)} ${y(seconds) - 5}l5 5-5 5-5-5z` }, svg("title", {}, time(seconds)));
  const selected = [view.selected, view.cost(view.selected).total];
  const marks = [...view.points, selected].map(([at, seconds]) => [x(at), y(seconds)]);
  if (view.crossover) {
    const edge = x(view.crossover);
    const from = edge > RIGHT - CROSSOVER ? edge - CROSSOVER : edge;
    marks.push(...sampled([[from, BOTTOM - 11], [from + CROSSOVER, BOTTOM - 11]]));
  }
  return svg(
    "svg",
    { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": view.heading },
    ...grid(view, span, range, x, y),
    ...regimes(view, x),
    svg("svg", { ...box, viewBox: Object.values(box).join(" ") }, ...lines), // clips them
    ...curveLabels(curves, marks),
    ...view.points.map(point),
    svg("circle", { class: "selected", cx: x(selected[0]), cy: y(selected[1]), r: 7 }),
  );
}

function slider(name, stops, initial, format, redraw) {
  const start = stops.indexOf(initial);
  const input = html("input", { type: "range", min: 0, max: stops.length - 1, value: start, "aria-label": name });
  const shown = html("b", {});
  input.addEventListener("input", redraw);
  return {
    node: html("label", {}, html("span", {}, `${name} `, shown), input),
    reset: () => (input.value = start),
    read() {
      shown.textContent = format(stops[input.value]);
      input.setAttribute("aria-valuetext", shown.textContent);
      return stops[input.value];
    },
  };
}

function summary(now, gamma, ratios) {
  const regime = now.latency > now.bandwidth ? "latency-bound" : "bandwidth-bound";
  const reduction = gamma ? ", with additions" : "";
  const terms = ` = ${time(now.latency)} (latency term) + ${time(now.bandwidth)} (bandwidth term${reduction}): `;
  const parts = ["○ ", html("b", {}, `T = ${time(now.total)}`), terms, html("b", {}, regime), "."];
  if (!ratios.length) return parts;
  const spread = `${digits(Math.min(...ratios))} to ${digits(Math.max(...ratios))}`;
  return [...parts, html("br", {}), html("span", { class: "measured" }, "◆"), ` Measured: ${spread} times the model.`];
}

export function mountCost(host, data) {
  const { ranks, sizes, coefficients, gamma, points } = data;
  const around = (value) => Array.from({ length: 81 }, (_, i) => value * 10 ** ((i - 40) / 20));
  const sliders = [
    slider("Latency α", around(data.alpha), data.alpha, time, draw),
    slider("Bandwidth 1/β", around(1 / data.beta), 1 / data.beta, (rate) => `${bytes(rate)}/s`, draw),
    slider("Buffer size S", sizes, data.size, bytes, draw),
    slider("Ranks P", ranks, data.p, count, draw),
  ];
  const [charts, status] = [html("div", { class: "charts" }), html("p", { role: "status" })];
  let range; // of the time axes: it only grows, so that the curves move rather than the axes

  function draw() {
    const [alpha, rate, size, p] = sliders.map((one) => one.read());
    function cost(atRanks, atSize) {
      const [rounds, sent, added] = coefficients[ranks.indexOf(atRanks)];
      const [latency, bandwidth] = [rounds * alpha, atSize * (sent / rate + added * gamma)];
      return { latency, bandwidth, total: latency + bandwidth };
    }
    const now = cost(p, size);
    const byRanks = {
      heading: `${data.algorithm}: time against ranks, S = ${bytes(size)}`,
      axis: "ranks P",
      symbol: "P*",
      format: digits,
      order: ["bandwidth", "latency"],
      stops: ranks,
      selected: p,
      cost: (at) => cost(at, size),
      crossover: data.algorithm === "ring" ? (p * now.bandwidth) / now.latency : 0, // its ratio falls as 1/P
      points: points.filter((point) => point[1] === size).map((point) => [point[0], point[2]]),
    };
    const bySize = {
      heading: `${data.algorithm}: time against size, P = ${count(p)}`,
      axis: "buffer size per rank S",
      symbol: "S*",
      format: bytes,
      order: ["latency", "bandwidth"],
      stops: sizes,
      selected: size,
      cost: (at) => cost(p, at),
      crossover: (size * now.latency) / now.bandwidth,
      points: points.filter((point) => point[0] === p).map((point) => [point[1], point[2]]),
    };
    const views = data.against === "ranks" ? [byRanks, bySize] : [bySize, byRanks];
    const totals = views.flatMap((view) => view.stops.map((at) => view.cost(at).total));
    totals.push(...points.map((point) => point[2]));
    const [low, high] = [Math.min(...totals), Math.max(...totals)];
    const bottom = range ? Math.min(range[0], low / 10) : low / 100;
    range = [bottom, Math.max(range?.[1] ?? high * 5, high * (high / bottom) ** HEADROOM)];
    charts.replaceChildren(...views.map((view) => chart(view, range)));
    const ratios = points.map(([atRanks, atSize, seconds]) => seconds / cost(atRanks, atSize).total);
    status.replaceChildren(...summary(now, gamma, ratios));
  }

  const reset = button("Reset", () => {
    sliders.forEach((one) => one.reset());
    range = undefined;
    draw();
  });
  const controls = html("div", { class: "controls" }, ...sliders.map((one) => one.node), reset);
  const table = html("pre", { tabindex: 0 }, data.table);
  const details = html("details", {}, html("summary", {}, "Initial values as a table"), table);
  const frame = html("div", { class: "frame" }, charts, controls, status, details);
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.replaceChildren(html("style", {}, STYLE), frame, html("slot", {}));
  keepToItself(host);
  makeTheme(host, frame, (target, name, act) => target.addEventListener(name, act)).watch();
  draw();
}
