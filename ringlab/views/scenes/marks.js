// Draws the marks that scene.py describes, as svg.py does. The marks may come from an untrusted notebook, so they
// supply only numbers, colours and text, never tags or attribute names.

import { element, svg } from "../player/glyphs.js";

export const SPAN = 1000;
export const SLIDE = 825; // pixels across the picture for a slide, which is 2.2 times as wide as it is tall
export const NARROW = 620; // pixels below which the narrow layout is used

// The width at which a picture is laid out. Where there is less room than its layout needs, it is scaled down.
export const layoutWidth = (room) => Math.max(room, room < NARROW ? 320 : 760);
const NEUTRALS = ["ink", "soft", "line", "faint", "paper"];

const isHue = (colour) => /^#[0-9a-f]{6}$/i.test(colour);
const paint = (colour) => (isHue(colour) ? colour : `var(--${NEUTRALS.includes(colour) ? colour : "ink"})`);
const textPaint = (colour) => (isHue(colour) ? `color-mix(in srgb, ${colour} 70%, var(--ink))` : paint(colour));

// Words, some of them coloured, as nodes. make is `html` or `svg`, and tag the element for a coloured part.
export function phrases(words, make, tag) {
  return [words].flat().map((part) => {
    if (!Array.isArray(part)) return `${part}`;
    const style = `color:${textPaint(part[1])};fill:currentColor;font-weight:600`;
    return make(tag, { style, class: part[1] === "soft" ? "struck" : null }, `${part[0]}`);
  });
}

const mix = (a, b, share) => (Array.isArray(a) ? a.map((one, i) => mix(one, b[i], share)) : a + share * (b - a));

function valueAt(keys, time) {
  const found = keys.findIndex(([at]) => at > time);
  if (found <= 0) return keys.at(found)[1];
  const [[t0, v0], [t1, v1]] = [keys[found - 1], keys[found]];
  return mix(v0, v1, (time - t0) / (t1 - t0));
}

function pathOf(row, { ys, upto = Infinity, zoom = 1, about = 0 }, toPixels) {
  let [x, before, d] = [0, null, ""];
  for (let i = 0; i < row.length && i - 1 < upto; i++) {
    x += row[i];
    const point = [toPixels(about + (x - about) * zoom), +ys[i]];
    const [px, py] = i > upto ? mix(before, point, upto - i + 1) : point;
    d += `${i ? "L" : "M"}${px.toFixed(1)} ${py.toFixed(1)}`;
    before = point;
  }
  return d;
}

function styleOf({ kind, colour, stroke, fill, dash = [], outline, halo, size = 13, bold }) {
  if (kind === "text") {
    const edge = halo ? "stroke:var(--paper);stroke-width:4px;paint-order:stroke" : "";
    return `fill:${textPaint(colour)};font-size:${+size}px;font-weight:${bold ? 600 : 400};${edge}`;
  }
  if (stroke || (kind === "lines" && !fill))
    return `fill:none;stroke:${paint(colour)};stroke-width:${+(stroke ?? 1)}px;stroke-dasharray:${dash.map(Number).join(" ") || "none"}`;
  return `fill:${paint(colour)};stroke:${outline ? "var(--paper)" : "none"}`;
}

// Gives the node of a mark, and place(now), which moves it to the mark's present values.
function make(mark, toPixels, scale, width) {
  const xOf = ({ x, dx = 0 }) => toPixels(+x) + +dx;
  const [style, set] = [styleOf(mark), (node, attributes) => element(node, attributes, [])];
  if (mark.kind === "lines") {
    const groups = mark.alpha ? mark.xs.map((row) => [row]) : [mark.xs]; // translucent lines darken where they cross
    const paths = groups.map(() => svg("path", { "stroke-opacity": mark.alpha }));
    const [top, height] = mark.clip ? [mark.clip[0], mark.clip[1] - mark.clip[0]] : [];
    const clip = mark.clip && { y: top, width, height, viewBox: `0 ${top} ${width} ${height}` };
    const d = (rows, now) => rows.map((row) => pathOf(row, now, toPixels)).join("");
    return [
      svg(clip ? "svg" : "g", { style, ...clip }, ...paths),
      (now) => paths.forEach((path, i) => set(path, { d: d(groups[i], now) })),
    ];
  }
  if (mark.kind === "text") {
    const turned = mark.upright ? `rotate(-90 ${xOf(mark)} ${+mark.y})` : null;
    const look = { style, "text-anchor": mark.anchor ?? "middle", transform: turned };
    const node = svg("text", look, ...phrases(mark.words, svg, "tspan"));
    return [node, (now) => set(node, { x: xOf(now), y: now.y })];
  }
  const node = svg(mark.kind === "rect" ? "rect" : "circle", { style });
  const box = (now) => ({ x: xOf(now), y: now.y, width: now.width * scale, height: now.height });
  const disc = (now) => ({ cx: xOf(now), cy: now.y, r: now.r, "stroke-dashoffset": now.offset });
  return [node, (now) => set(node, (mark.kind === "rect" ? box : disc)(now))];
}

// The scene with larger text, under its key, as `_slide` in svg.py draws it. `top` is the room above the picture.
export function onSlide(scene) {
  const [left, right] = [scene.margins[0][0] + 14, 1.15 * scene.margins[0][1] + 6];
  const top = SLIDE / 2.2 - scene.height;
  const key = { kind: "text", x: 0, y: 14 - top, words: scene.keyLine ?? scene.key, dx: 4 - left, anchor: "start", colour: "soft" };
  const marks = [...scene.marks, key].map((mark) => ({ ...mark, size: Math.max(15, (mark.size ?? 0) + 1) }));
  return { ...scene, marks, margins: [[left, right]], top };
}

// Draws a scene into an <svg> that is `width` pixels wide. Gives moveTo(time), and the margins that were used.
export function drawScene(picture, { marks, margins, height, description, top = 0 }, width) {
  const narrow = width < NARROW;
  const [left, right] = margins[+narrow];
  const scale = (width - left - right) / SPAN;
  const drawn = marks
    .filter(({ only }) => only !== (narrow ? "wide" : "narrow"))
    .map((mark) => {
      const [node, place] = make(mark, (x) => left + x * scale, scale, width);
      return { mark, node, place, shown: null };
    });
  picture.replaceChildren(...drawn.map(({ node }) => node));
  element(picture, { viewBox: `0 ${-top} ${width} ${height + top}`, "aria-label": description }, []);

  function moveTo(time) {
    for (const one of drawn) {
      const values = Object.entries(one.mark.keys ?? {}).map(([name, keys]) => [name, valueAt(keys, time)]);
      if (one.shown === `${values}`) continue;
      one.shown = `${values}`;
      const now = { ...one.mark, ...Object.fromEntries(values) };
      one.place(now);
      one.node.style.opacity = now.opacity ?? "";
      one.node.style.display = now.opacity === 0 ? "none" : "";
    }
  }
  return { moveTo, left, scale, top };
}
