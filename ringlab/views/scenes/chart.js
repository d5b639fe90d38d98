// The cost chart as a scene: a formula above the time against ranks or buffer size, on logarithmic axes.
// cost_chart.py lays out the same marks for stills and saved files; a browser test keeps the two equal.
//
// A view is { data, state, before }: the figure, its present values, and those of the previous curve.

import {
  QUANTITIES,
  bytes,
  costOf,
  count,
  crossingOf,
  digits,
  keysOf,
  movedTo,
  noun,
  pointsOf,
  speed,
  stopsOf,
  time,
} from "./cost_model.js";
import { NARROW, SPAN } from "./marks.js";

export const [TOP, BOTTOM] = [72, 318]; // of the plot
const TIE = 1 + 1e-9;
const TERMS = ["latency", "bandwidth"];

const text = (x, y, words, more) => ({ kind: "text", x, y, words, ...more });
const lines = (xs, ys, more) => ({
  kind: "lines",
  xs: xs.map((row) => row.map((x, i) => x - (row[i - 1] ?? 0))),
  ys,
  ...more,
});
const logScale = (ends, from, to) => (x) => from + ((to - from) * Math.log(x / ends[0])) / Math.log(ends[1] / ends[0]);

function decades(ends, most) {
  const [first, last] = [Math.ceil(Math.log10(ends[0]) - 1e-9), Math.floor(Math.log10(ends[1]) + 1e-9)];
  if (last <= first) return [0.2, 0.5, 1, 2, 5].map((factor) => factor * 10 ** first).filter((x) => ends[0] < x && x < ends[1]);
  const every = Math.ceil((last - first + 1) / most);
  return Array.from({ length: last - first + 1 }, (_, i) => first + i).flatMap((power) =>
    power % every ? [] : 10 ** power,
  );
}

const timesOf = (data, state, part, which = 0) =>
  stopsOf(data, state).map((x) => costOf(data, movedTo(state, x), which)[part]);

// The times that the y axis must hold. Given the previous range it only grows, so that curves move and axes do not.
export function rangeOf({ data, state }, previous) {
  const totals = data.schedules.flatMap((_, i) => timesOf(data, state, "total", i));
  const times = [...totals, ...pointsOf(data, state).map((point) => point[1])];
  const [low, high] = [Math.min(...times), Math.max(...times)];
  const ends = data.compare ? [] : TERMS.map((term) => timesOf(data, state, term).at(-1) / 3); // where they are named
  if (previous) return [Math.min(previous[0], low / 2, ...ends), Math.max(previous[1], high * 2)];
  return [Math.min(low / (data.compare ? 3 : 20), ...ends), high * 2];
}

// For each algorithm, whether it is the fastest at each stop.
function fastestOf({ data, state }) {
  const totals = data.schedules.map((_, i) => timesOf(data, state, "total", i));
  return totals.map((times) => times.map((seconds, k) => totals.every((other) => seconds <= TIE * other[k])));
}

function compared({ data, state }) {
  if (data.caveat) return "power of two";
  return state.against === "ranks" ? "number of ranks" : "size";
}

function finding({ data, state }) {
  const [{ name }, byRanks] = [data.schedules[0], state.against === "ranks"];
  if (byRanks && name === "ring") return "The bandwidth term levels off, but the latency term keeps growing";
  const [latency, bandwidth] = TERMS.map((term) => timesOf(data, state, term));
  const leads = latency.map((seconds, k) => seconds > bandwidth[k]);
  if (new Set(leads).size === 1)
    return `The ${TERMS[+!leads[0]]} term is the larger one at every ${compared({ data, state })} shown`;
  return byRanks ? `The time of the ${noun(name)}` : "Small buffers pay for latency, and large ones for bandwidth";
}

function comparison(view) {
  const [fastest, names] = [fastestOf(view), view.data.schedules.map(({ name }) => noun(name))];
  const [every, few, many] =
    view.state.against === "ranks"
      ? ["number of ranks", "with few ranks", "with many"]
      : ["size", "for small buffers", "for large ones"];
  const always = fastest.findIndex((row) => row.every(Boolean));
  if (always >= 0) return `Neither of the others beats the ${names[always]} at any ${compared(view)} shown`;
  const [first, last] = [0, -1].map((end) => fastest.findIndex((row) => row.at(end)));
  if (fastest[first].at(-1) || fastest[last][0]) return `Which algorithm is fastest depends on the ${every}`;
  const start = view.data.caveat ? "At powers of two, the" : "The";
  return `${start} ${names[first]} is fastest ${few}, and the ${names[last]} ${many}`;
}

// The value of each term, below its dot and clear of the chart's other labels.
function values({ data, state }, here, y, narrow) {
  const cost = costOf(data, state);
  const ordered = TERMS.toSorted((a, b) => +cost[a].toPrecision(9) - +cost[b].toPrecision(9));
  const upper = Math.max(y(cost[ordered[1]]) + 19, TOP + 33);
  const wanted = [Math.max(y(cost[ordered[0]]) + 19, upper + 16), upper];
  const rising = state.against === "ranks" ? "latency" : "bandwidth";
  let level = BOTTOM - 7;
  return ordered.flatMap((term, i) => {
    if (y(cost[term]) > BOTTOM) return [];
    level = Math.min(wanted[i], level - 16);
    const crossed = i === 1 && term !== rising; // on the right, the rising term would run through this label
    const side = here > (crossed ? (narrow ? 0.3 : 0.15) : 0.7) * SPAN ? { dx: -13, anchor: "end" } : { dx: 13, anchor: "start" };
    return text(here, level, time(cost[term]), { ...side, colour: data.colours[term], bold: true, halo: true });
  });
}

// T = rounds × (α + β message): each symbol above its value and its name.
function formula({ data, state }, narrow, width) {
  const [cost, { rounds, message }, { latency, bandwidth }] = [costOf(data, state), data.schedules[0], data.colours];
  const left = (-56 * SPAN) / (width - 74); // a narrow one also uses the left margin
  const x = (share) => (narrow ? left + (SPAN + 15 - left) * share : 60 + 880 * share);
  const size = narrow ? 15 : 18;
  const work = data.gamma ? "send + add" : "transfer";
  const columns = [
    [0.08, "ink", "T", time(cost.total), "total"],
    [0.31, "ink", rounds, count(cost.rounds), "rounds"],
    [0.6, latency, "α", time(state.alpha), "latency"],
    [0.845, bandwidth, `${data.gamma ? "(β+γ/2)" : "β"}${message}`, time(cost.bandwidth / cost.rounds), work],
  ];
  const box = (colour, from, to) => ({
    kind: "rect",
    x: x(from),
    y: 2,
    width: x(to) - x(from),
    height: 60,
    colour,
    opacity: 0.1,
  });
  return [
    box(latency, 0.515, 0.685),
    box(bandwidth, 0.725, 0.965),
    ...columns.flatMap(([at, colour, symbol, value, name]) => [
      text(x(at), 22, symbol, { colour, size }),
      text(x(at), 41, value, { colour, bold: true }),
      text(x(at), 56, name, { colour, size: 12 }),
    ]),
    ...Object.entries({ "=": 0.17, "× (": 0.47, "+": 0.705, ")": 0.985 }).map(([sign, at]) =>
      text(x(at), 22, sign, { size }),
    ),
  ];
}

// A line for each algorithm: its name, its formula and its time.
function formulas({ data, state }, narrow) {
  const [{ latency, bandwidth }, x, dx] = [data.colours, narrow ? 0 : 200, narrow ? -56 : 0];
  const gap = 14 + (narrow ? 8 : 9) * Math.max(...data.schedules.map(({ name }) => name.length));
  return data.schedules.flatMap(({ name, rounds, message }, i) => {
    const look = { anchor: "start", size: narrow ? 12 : 14 };
    const words = [
      `${rounds} × (`,
      ["α", latency],
      " + ",
      [`β${message}`, bandwidth],
      ") = ",
      [time(costOf(data, state, i).total), "ink"],
    ];
    return [
      text(x, 17 + 20 * i, name, { dx, colour: data.hues[i], bold: true, ...look }),
      text(x, 17 + 20 * i, words, { dx: dx + gap, ...look }),
    ];
  });
}

// Where the two terms, or the first two algorithms, change places, and what leads on either side.
function crossing({ data, state }, x, narrow) {
  const [at, leaders] = crossingOf(data, state);
  const edge = at ? x(at) : -1;
  if (edge <= 0 || edge >= SPAN) return [];
  const { symbol, format } = QUANTITIES[keysOf(state)[0]];
  const [own, rival] = fastestOf({ data, state });
  const beaten = data.compare && own.some((fastest, k) => !fastest && !rival[k]); // by the third
  const side = (which, room, dx, anchor) => {
    const [words, colour] = data.compare
      ? [`${data.schedules[which].name} ${beaten ? `beats ${data.schedules[1 - which].name}` : "wins"}`, data.hues[which]]
      : [`${TERMS[which]}-bound`, data.colours[TERMS[which]]];
    if (room <= (narrow ? 1.9 : 1) * Math.max(200, 14 * words.length)) return [];
    return [text(edge, TOP + 16, words, { dx, anchor, colour, halo: true, size: narrow ? 12 : 13 })];
  };
  const flip = edge > (data.compare || narrow ? 0.5 : 0.75) * SPAN;
  const words = data.compare ? `${symbol} ≈ ${format(+at.toPrecision(2))}` : `equal at ${symbol}* = ${format(at)}`;
  return [
    lines([[edge, edge]], [TOP, BOTTOM], { dash: [2, 3] }),
    ...side(leaders[0], edge, -6, "end"),
    ...side(leaders[1], SPAN - edge, 6, "start"),
    text(edge, BOTTOM - 7, words, { dx: flip ? -6 : 6, anchor: flip ? "end" : "start", halo: true }),
  ];
}

// Names at the right ends of their curves, moved apart; on a narrow screen, in a row below the chart.
function names(curves, y, narrow) {
  const look = ({ colour }) => ({ colour, anchor: "start", bold: true, size: narrow ? 12 : 13 });
  if (narrow)
    return [
      text(
        SPAN / 2,
        BOTTOM + 50,
        curves.flatMap(({ name, colour }) => [[name, colour], "  "]),
        { dx: -24, size: 12 },
      ),
    ];
  const ends = curves
    .map((curve) => ({ curve, at: Math.min(Math.max(y(curve.times.at(-1)), TOP), BOTTOM) }))
    .sort((a, b) => a.at - b.at);
  for (let i = 1; i < ends.length; i++) ends[i].at = Math.max(ends[i].at, ends[i - 1].at + 15);
  return ends.map(({ curve, at }) => text(SPAN, at + 4, curve.name, { dx: 8, ...look(curve) }));
}

function caption({ data, state }) {
  if (!data.compare) {
    const { latency, total } = costOf(data, state);
    const share = latency / total;
    if (Math.abs(share - 0.5) < 0.049)
      return [["Balanced. ", "ink"], "The latency term and the bandwidth term are about equal."];
    const regime = share > 0.5 ? "latency" : "bandwidth";
    const percent = Math.floor(100 * Math.max(share, 1 - share) + 0.500001);
    const said = `The ${regime} term is ${percent < 100 ? `${percent}%` : "almost all"} of the time. ${data.captions[regime]}`;
    return [[`${regime[0].toUpperCase()}${regime.slice(1)}-bound. `, data.colours[regime]], said.trim()];
  }
  const [best, next] = data.schedules
    .map(({ name }, i) => ({ name: noun(name), ...costOf(data, state, i) }))
    .sort((a, b) => a.total - b.total);
  if (next.total < 1.01 * best.total) return `The ${best.name} and the ${next.name} are tied here.`;
  const why = best.rounds < next.rounds ? "it needs fewer rounds" : "its messages are smaller";
  return `The ${best.name} is fastest here, because ${why}. The ${next.name} takes ${digits(next.total / best.total)} times as long.`;
}

function subtitle({ data, state }, brief = false) {
  const ratios = pointsOf(data, state).map(([x, seconds]) => seconds / costOf(data, movedTo(state, x)).total);
  const spread = () => [...new Set([Math.min(...ratios), Math.max(...ratios)].map(digits))].join(" to ");
  const link = data.compare ? `; α = ${time(state.alpha)}, 1/β = ${speed(state.rate)}` : "";
  const what = !data.compare && data.schedules[0].name === "ring" ? "Ring all-reduce" : "All-reduce";
  const measured = ratios.length ? ` Dots are measured times: ${spread()} × the prediction.` : "";
  const dots = data.compare ? " Dots are measured times." : measured;
  if (brief) return `P = ${count(state.p)} ranks, S = ${bytes(state.size)}${link}.${dots}`;
  return `${what} on P = ${count(state.p)} ranks, buffer size S = ${bytes(state.size)}${link}.${measured}`;
}

// Gives the scene, with the selected point and the x value at a position.
export function chartScene(view, range, width) {
  const [{ data, state, before }, narrow] = [view, width < NARROW];
  const [along, stops] = [keysOf(state)[0], stopsOf(data, state)];
  const span = [stops[0], stops.at(-1)];
  const [x, y, at] = [logScale(span, 0, SPAN), logScale(range, BOTTOM, TOP), stops.indexOf(state[along])];
  const totals = data.schedules.map(({ name }, i) => ({
    name: data.compare ? name : "total T",
    colour: data.hues[i],
    times: timesOf(data, state, "total", i),
    stroke: 3.5,
  }));
  const terms = TERMS.map((term) => ({
    name: `${term} term`,
    colour: data.colours[term],
    times: timesOf(data, state, term),
    stroke: 2,
    dash: [7, 4],
  }));
  const curves = data.compare ? totals.toReversed() : [...totals, ...terms];
  const ghost = before ? [{ name: narrow ? "··· before" : "before", colour: "soft", times: timesOf(data, before, "total"), stroke: 2, dash: [2, 4] }] : [];
  const selected = [x(stops[at]), y(totals[0].times[at])];
  const soft = { colour: "soft", size: 12 };
  let axis = `${along === "p" ? "number of ranks P" : "buffer size S"} (log scales)`;
  if (data.caveat) axis = narrow ? `P; ${data.caveat}` : `${axis}; lines are ${data.caveat}`;
  const marks = [
    ...(data.compare ? formulas(view, narrow) : formula(view, narrow, width)),
    ...decades(span, narrow ? 4 : 8).flatMap((v) => [
      lines([[x(v), x(v)]], [TOP, BOTTOM], { colour: "faint" }),
      text(x(v), BOTTOM + 15, QUANTITIES[along].format(v), soft),
    ]),
    ...decades(range, 7).flatMap((v) => [
      lines([[0, SPAN]], [y(v), y(v)], { colour: "faint" }),
      text(0, y(v) + 4, time(v), { dx: -6, anchor: "end", ...soft }),
    ]),
    text(SPAN / 2, BOTTOM + 32, axis, { colour: "soft" }),
    ...(narrow ? [] : [text(0, (TOP + BOTTOM) / 2, "time", { dx: -66, upright: true, colour: "soft" })]),
    ...[...ghost, ...curves].map(({ colour, times, stroke, dash }) =>
      lines([stops.map(x)], times.map(y), { colour, stroke, dash, clip: [TOP, BOTTOM] }),
    ),
    ...crossing(view, x, narrow),
    ...names([...curves, ...ghost], y, narrow),
    ...curves.flatMap(({ colour, times }) =>
      y(times[at]) <= BOTTOM ? [{ kind: "dot", x: selected[0], y: y(times[at]), r: 4, colour, outline: true }] : [],
    ),
    ...(data.compare ? [] : values(view, selected[0], y, narrow)),
    { kind: "dot", x: selected[0], y: selected[1], r: 10, stroke: 2.5 },
    ...pointsOf(data, state).map(([v, seconds]) => ({ kind: "dot", x: x(v), y: y(seconds), r: 4, outline: true })),
  ];
  const times = totals.map(({ times }, i) => `${data.schedules[i].name} ${time(times[at])}`).join(", ");
  const title = data.title ?? (data.compare ? comparison(view) : finding(view));
  return {
    title,
    subtitle: subtitle(view),
    key: subtitle(view, pointsOf(data, state).length > 0),
    caption: caption(view),
    description: `${title}. ${subtitle(view)} Time: ${times}.`,
    height: BOTTOM + (narrow ? 56 : 38),
    margins: [
      [76, Math.max(128, 9 * data.schedules[0].name.length)],
      [58, 16],
    ],
    marks,
    selected,
    valueAt: (position) => span[0] * (span[1] / span[0]) ** Math.min(Math.max(position / SPAN, 0), 1),
  };
}
