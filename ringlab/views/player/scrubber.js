// The scrubber: a block per round, under the names of the phases. In real time, a lane per run on one time axis.

import { onDrag } from "./frame.js";
import { classes, element, html, label, path, svg } from "./glyphs.js";
import { clamp } from "./layout.js";
import { phaseOf } from "./run.js";
import { micro, roundsText } from "./words.js";

const EDGE = 12;

// `seek(u)` is called with the place of the pointer, 0..1.
export function makeScrubber(seek, slide) {
  const [lane, thick] = slide ? [34, 13] : [48, 24]; // heights of a run's bar with its title, and without
  const root = html("div", { class: "track", role: "slider", tabindex: 0, "aria-label": "Round" });
  let [left, right] = [EDGE, EDGE]; // the margins of the axis
  let snap = (u) => u; // from a place on the axis to a share of the stops
  const width = () => Math.max(160, root.clientWidth);
  const scale = (end) => {
    const step = (width() - left - right) / end;
    return (value) => left + step * value;
  };
  // A block leaves a gap to the next one, if it is wide enough.
  const block = (from, to, y) => `M${from} ${y}H${to - Math.min(2, (to - from) / 4)}`;

  function show(kids, now, last, words) {
    root.replaceChildren(svg("svg", { "aria-hidden": "true" }, ...kids));
    element(root, { "aria-valuemin": 0, "aria-valuemax": last, "aria-valuenow": now, "aria-valuetext": words }, []);
  }

  // stops: of the run; at: where the player stands; last: the last stop that can be seen yet.
  function drawStops(stops, run, at, last, words, flying) {
    [left, right] = [EDGE, EDGE];
    root.style.height = "";
    let along = 0; // a stop that is no round takes little room
    const places = stops.map(({ kind }) => (along += kind === "round" ? 1 : kind === "start" ? 0 : 0.12 + run.R / 40));
    const unit = scale(along);
    const x = (s) => unit(places[s]);
    snap = (u) => {
      const distances = places.map((place) => Math.abs(place - u * along));
      return distances.indexOf(Math.min(...distances)) / (stops.length - 1);
    };
    const every = Math.ceil(28 / (unit(1) - unit(0))); // every how many rounds there is room for a number
    const blocks = { "rail past": "", rail: "", "rail locked": "" };
    const texts = [];
    const spans = []; // of equal phase
    stops.forEach(({ kind, t }, s) => {
      if (kind !== "round") return;
      const [from, to, name] = [x(s - 1), x(s), phaseOf(run, t)];
      blocks[s <= at - +flying ? "rail past" : s > last ? "rail locked" : "rail"] += block(from, to, 24);
      if (t % every === 0) texts.push(label(classes("", { here: s === at }), (from + to) / 2, 44, to - from > 52 ? `round ${t}` : t));
      if (spans.at(-1)?.name === name && spans.at(-1)?.to === from) spans.at(-1).to = to;
      else spans.push({ name, from, to });
    });
    for (const { name, from, to } of spans)
      if (name && to - from > 6.4 * name.length)
        texts.push(label(classes("", { here: from < x(at) && x(at) <= to }), (from + to) / 2, 12, name));
    const thumb = svg("circle", { class: "thumb", cx: flying ? (x(at - 1) + x(at)) / 2 : x(at), cy: 24, r: 9 });
    show([...Object.keys(blocks).map((cls) => path(cls, blocks[cls])), ...texts, thumb], at, last, words);
  }

  // A bar per run, with a segment per round. It fills as the clock advances.
  function drawTime(runs, now, span, words) {
    [left, right] = [2, 76];
    const x = scale(span);
    snap = (u) => u;
    const lanes = runs.map((run, i) => {
      const y = lane * (i + 1) - thick / 2 - 2;
      let [all, past, from] = ["", "", 0];
      for (const { moves } of run.rounds) {
        const to = moves.reduce((end, { times }) => Math.max(end, times[3] ?? times[1]), from);
        all += block(x(from), x(to), y);
        if (from < now) past += to <= now ? block(x(from), x(to), y) : `M${x(from)} ${y}H${x(now)}`;
        from = to;
      }
      const letters = width() > 600 ? 48 : 24;
      const name = run.name.length > letters ? `${run.name.slice(0, letters - 1).replace(/, [^,]*$/, ", ")}…` : run.name;
      const title = label("lane", left, y - thick / 2 - 6, runs.length > 1 ? `${name}: ${roundsText(run)}` : roundsText(run));
      const total = label("lane total", x(run.span) + 6, y + 5, micro(run.span));
      return svg("g", { color: run.colour }, title, path("time", all), path("time past", past), total);
    });
    const simulated = runs.filter(({ clock }) => clock === "virtual").length;
    const clock = simulated === runs.length ? "simulated" : simulated ? "mixed clocks" : "measured";
    const bottom = lane * runs.length + (slide ? 0 : 4);
    const reading = label("here", clamp(x(now), 70, width() - 70), bottom + 14, `${micro(now)} (${clock})`);
    const hand = runs.map((_, i) => `M${x(now)} ${lane * (i + 1) - thick - 4}v${thick + 6}`).join("");
    root.style.height = `${bottom + 20}px`;
    show([...lanes, reading, path("hand", hand)], now, span, words);
  }

  function follow(event) {
    const box = root.getBoundingClientRect();
    seek(snap(clamp((((event.clientX - box.left) * width()) / box.width - left) / (width() - left - right), 0, 1)));
  }
  onDrag(root, follow);

  return { root, drawStops, drawTime };
}
