// Gossip in words, colours and places: what agree.js shows.

import { clamp } from "./layout.js";

const [COLD, EVEN, WARM] = [[91, 155, 234], [238, 238, 242], [247, 183, 51]];

// From cold through pale to warm; share goes from -1 to 1.
export function colourOf(share) {
  const end = share < 0 ? COLD : WARM;
  const part = clamp(Math.abs(share), 0, 1);
  return `rgb(${EVEN.map((pale, i) => Math.round(pale + part * (end[i] - pale))).join(" ")})`;
}

// Three digits, without an exponent where that is short enough.
export const short = (x) => (x !== 0 && Math.abs(x) < 1e-3 ? x.toExponential(0) : String(+x.toPrecision(3)));

// As it fits into a node.
export const inNode = (x) => (Math.abs(x) < 10 ? String(+x.toFixed(2)) : short(x));

// What is left of the first distance, in words.
export function left(off) {
  return off < 1e-12 ? "none" : off >= 0.01 ? `${+(100 * off).toPrecision(2)} %` : `${short(off)}`;
}

// What is said of a state.
export function sentence(data, s) {
  const { k, values, apart, off, calls } = data.stops[s];
  const [least, most] = [Math.min(...values), Math.max(...values)].map(short);
  const held = least === most ? `Every rank holds ${least}` : `Values range from ${least} to ${most}`;
  if (!s) return `At the start: ${held.toLowerCase()}; the mean is ${short(data.mean)}.`;
  const lost = calls.filter(([, , came]) => !came).length;
  const astray = off > 1e-3 && apart < 1e-3 ? ` They agree, but not on the mean, which is ${short(data.mean)}.` : "";
  const without = lost ? ` ${lost} of ${calls.length} messages were lost.` : "";
  return `After round ${k}: ${held.toLowerCase()}; ${left(off)} of the initial error remains.${without}${astray}`;
}

// The place of a message at t from 0 to 1; in a torus it takes the short way, over the edge of the picture.
export function placeOf(data, src, dst, t) {
  const [from, to] = [data.places[src], data.places[dst]];
  const way = from.map((x, i) => {
    const d = to[i] - x;
    return data.wraps && Math.abs(d) > data.wraps[i] / 2 + 1e-6 ? d - Math.sign(d) * data.wraps[i] : d;
  });
  return t < 0.5 ? from.map((x, i) => x + way[i] * t) : to.map((x, i) => x - way[i] * (1 - t));
}
