// The ranks and their links, as the plan arranges them: the arrows of a round, the phase, and what went wrong.

import { classes, label, makeMemory, path, pillGlyph, place, rect, svg } from "./glyphs.js";
import { curveOf, headPath, linePath, mix, pointOn, smooth } from "./layout.js";
import { shadeOf } from "./matrix.js";
import { carriedText, isEmpty } from "./run.js";
import { phaseCaption } from "./words.js";

/** @import { Plan, Run, Scene, View } from "./types" */

const STILL_ALIVE = ["WRONG_RESULT", "UNREAD", "DEADLOCK"]; // nobody died: something came out wrong, or waits
const SHORT_FATES = { KILLED: "died", EXITED: "exited", EXCEPTION: "error", STALL: "stalled" };

/** @type {(run: Run, scene: Scene, r: number) => { note?: string, dead?: boolean, off?: boolean }} */
function stateOf(run, { failure, queued }, r) {
  const blamed = failure?.rank === r;
  if (blamed && !STILL_ALIVE.includes(failure.verdict)) return { note: SHORT_FATES[failure.verdict] ?? "failed", dead: true };
  if (failure?.waiting.some(([who]) => who === r)) return { note: "waits" };
  if (blamed) return { note: "goes wrong", off: true };
  return queued[r] && run.P <= 16 ? { note: `${queued[r]} queued` } : {};
}

/** @type {(run: Run, plan: Plan, layers: Record<string, SVGElement>) => View} */
export function makeNetwork(run, plan, layers) {
  const { places, links, rows } = plan;
  const [w, h] = plan.card;
  const head = rows ? 10 : w > 16 ? 7 : 4;
  const changed = makeMemory();
  const curves = {};
  const curve = (src, dst) => (curves[src * run.P + dst] ??= curveOf(plan, src, dst));
  const arrow = (cls, src, dst, more) =>
    svg("g", { class: cls, ...more }, path("line", linePath(curve(src, dst))), path("head", headPath(curve(src, dst), head)));

  if (plan.squeeze) layers.caption.setAttribute("transform", plan.squeeze);
  layers.links.append(...plan.groups.map((box) => rect("group", box, 12)));
  for (const [a, b, oneWay] of links)
    layers.links.append(oneWay ? arrow("link", a, b) : svg("g", { class: "link" }, path("line", linePath(curve(a, b)))));

  function rankGlyph(r, state, shade, { focus, you }) {
    const { note, dead, off } = state;
    const [x, y] = [places[r][0] - w / 2, places[r][1] - h / 2];
    const node = svg("g", { class: classes("card", { focus: r === focus, you: r === you, dead, off }), "data-hit": `rank ${r}` });
    node.append(rect("box", [x, y, w, h], rows ? 8 : w / 2));
    if (rows) {
      node.append(rect("chip", [x + 6, y + 7, 8, 8], 2, { fill: `var(--r${r})` }));
      node.append(label("title", x + 17, y + 15, r === you && w > 100 ? `rank ${r}: you` : `rank ${r}`));
      if (rows.inputs && r !== you) node.append(label("name", x + w - 6, y + 15, `input ${10 ** r}`));
    } else {
      if (shade) node.append(rect(shade[0], [x, y, w, h], w / 2, { "fill-opacity": shade[1] }));
      if (w > 16) node.append(label(classes("dot", { light: shade?.[1] === 1 }), x + w / 2, y + h / 2 + 4, r));
    }
    if (note && (w > 16 || dead || off)) node.append(label("note", Math.max(36, x + w / 2), y + h + (rows ? 12 : 11), note));
    return node;
  }

  function draw(scene, view) {
    const shades = [changed("held", scene.held), changed("follow", view.follow)].includes(true);
    const counted = (_, c) => (view.follow == null ? run.empty.length === run.C || !run.empty.includes(c) : c === view.follow);
    places.forEach((_, r) => {
      const state = stateOf(run, scene, r);
      if (!changed(r, `${state.note} ${r === view.focus}`) && (rows || !shades)) return;
      let shade = !rows && run.known && shadeOf(scene.held.slice(r * run.C, (r + 1) * run.C).filter(counted), run.P);
      if (plan.block && shade[1] < 1) shade = null; // in a race, a rank has the result or not
      const [node, old] = [rankGlyph(r, state, shade, view), layers.cards.childNodes[r]];
      if (old) old.replaceWith(node);
      else layers.cards.append(node);
    });
    const { moves, failure } = scene;
    if (changed("arrows", `${moves.map((m) => m.n)} ${!failure} ${view.path}`)) {
      const sent = moves.map((m) => arrow(classes("arrow", { lost: failure && !m.land }), m.src, m.dst, { "data-hit": `move ${m.n}` }));
      const waits = (failure?.waiting ?? []).filter(([who, peer]) => places[who] && places[peer]);
      const way = (view.path ?? []).slice(1).map((r, i) => arrow("way", view.path[i], r));
      const rounds = (moves.length || failure ? [] : (plan.labels ?? [])).map(([x, y, text]) => label("detail note", x, y, text));
      layers.arrows.replaceChildren(...sent, ...waits.map(([who, peer]) => arrow("missing", peer, who)), ...way, ...rounds);
    }
    const [heading, detail] = phaseCaption(run, scene, view.follow);
    if (plan.centre && changed("caption", `${heading} ${detail}`)) {
      const [x, y] = plan.centre;
      layers.caption.replaceChildren(label(classes("phase", { bad: !!failure }), x, y - 2, heading), label("detail", x, y + 16, detail));
    }
  }

  // A square whose area is in proportion to the bytes of the message.
  function block({ move }) {
    const side = Math.max(2, plan.block * Math.sqrt(move.nbytes));
    const node = rect("parcel block", [-side / 2, -side / 2, side, side], 1);
    const way = curve(move.src, move.dst);
    const start = Math.min(0.45, side / 2 / Math.hypot(way[2][0] - way[0][0], way[2][1] - way[0][1])); // clear of the sender
    return { node, at: (u) => place(node, ...pointOn(way, mix(start, 1, u))) };
  }

  // Between dots, all messages are one path of small dots, and the empty ones another. A followed value rides on top.
  function parcels({ flights }, { follow }) {
    if (rows || !flights.length) return [];
    if (plan.block) return flights.map(block);
    const dot = ({ move }, u) => `M${pointOn(curve(move.src, move.dst), smooth(u)).map((z) => z.toFixed(1))}h0`;
    const paths = [...new Set(flights.map(({ move }) => isEmpty(run, move)))].map((empty) => {
      const node = path(classes("parcel mail", { empty }), "", { "stroke-width": head + 2 });
      const dots = (us) => flights.map((flight, i) => (isEmpty(run, flight.move) === empty ? dot(flight, us[i]) : ""));
      return { node, all: (us) => node.setAttribute("d", dots(us).join("")) };
    });
    const values = flights.flatMap(({ move }, i) => {
      const value = carriedText(run, move, follow);
      if (!value) return [];
      const node = pillGlyph("parcel pill", value, [0, 0]);
      return { node, all: (us) => place(node, ...pointOn(curve(move.src, move.dst), smooth(us[i]))) };
    });
    return [...paths, ...values];
  }

  return { draw, parcels };
}
