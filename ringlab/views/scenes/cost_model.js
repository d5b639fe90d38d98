// The numbers of the cost chart. Python supplies the coefficients of α, β and γ for every rank count
// (figures/cost_model.py), so no algorithm's formula is repeated here.
//
// A state is { against, alpha, rate, p, size }: the x axis, the link, and the selected point.

// The time of one of data.schedules in a state, and its parts.
export function costOf(data, { alpha, rate, p, size }, which = 0) {
  const [rounds, sent, added] = data.schedules[which].coefficients[data.ranks.indexOf(p)];
  const [latency, bandwidth] = [rounds * alpha, size * (sent / rate + added * data.gamma)];
  return { rounds, latency, bandwidth, total: latency + bandwidth };
}

// Three significant digits.
export function digits(x) {
  const scale = 10 ** (2 - Math.floor(Math.log10(x)));
  const rounded = Math.floor(x * scale + 0.500001) / scale;
  if (rounded >= 1e6 || rounded < 1e-3) return rounded.toExponential(2);
  return rounded.toLocaleString("en-US", { maximumSignificantDigits: 3 });
}
const inUnits = (names, smallest) => (x) => {
  if (!x) return "0";
  const step = Math.max(0, Math.min(Math.floor(Math.log10((x / smallest) * 1.0005) / 3), names.length - 1));
  return `${digits(x / smallest / 1000 ** step)} ${names[step]}`;
};
export const count = (x) => Math.round(x).toLocaleString("en-US");
export const time = inUnits(["ns", "µs", "ms", "s"], 1e-9);
export const bytes = inUnits(["B", "kB", "MB", "GB", "TB", "PB"], 1);
export const noun = (name) => (/^(ring|tree|star|torus)$/.test(name) ? name : `${name.replaceAll("_", " ")} all-reduce`);
export const speed = (rate) => `${bytes(rate)}/s`;

// The quantities of a state: where they can stop in the data, and how they are written.
export const QUANTITIES = {
  alpha: { stops: "alphas", name: "Latency α", symbol: "α", format: time },
  rate: { stops: "rates", name: "Bandwidth 1/β", symbol: "1/β", format: speed },
  size: { stops: "sizes", name: "Buffer size S", symbol: "S", format: bytes },
  p: { stops: "ranks", name: "Ranks P", symbol: "P", format: count },
};

// The quantity on the x axis, and the one that is held fixed.
export const keysOf = ({ against }) => (against === "ranks" ? ["p", "size"] : ["size", "p"]);
export const stopsOf = (data, state) => data[QUANTITIES[keysOf(state)[0]].stops];
export const movedTo = (state, x) => ({ ...state, [keysOf(state)[0]]: x });

export function nearest(stops, x) {
  const distance = (stop) => Math.abs(Math.log(stop / x));
  return stops.reduce((best, stop) => (distance(stop) < distance(best) ? stop : best));
}

// Where the two terms, or in a comparison the first two algorithms, change places for the last time: [x, the index of
// the larger term or faster algorithm on each side]. x is interpolated between stops, and is 0 if there is no such place.
/** @returns {[number, number[]]} */
export function crossingOf(data, state) {
  const stops = stopsOf(data, state);
  const leads = stops.map((stop) => {
    const [own, rival] = [0, +data.compare].map((which) => costOf(data, movedTo(state, stop), which));
    return Math.log(data.compare ? rival.total / own.total : own.latency / own.bandwidth);
  });
  const i = leads.findLastIndex((lead) => lead * leads.at(-1) < -1e-12);
  if (i < 0) return [0, []];
  return [
    stops[i] * (stops[i + 1] / stops[i]) ** (leads[i] / (leads[i] - leads[i + 1])),
    leads[i] > 0 ? [0, 1] : [1, 0],
  ];
}

// The measurements that lie on the curve of a state, as [x, seconds].
export function pointsOf(data, state) {
  const [along, fixed] = keysOf(state);
  const points = data.points.map(([p, size, seconds]) => ({ p, size, seconds }));
  return points.filter((point) => point[fixed] === state[fixed]).map((point) => [point[along], point.seconds]);
}
