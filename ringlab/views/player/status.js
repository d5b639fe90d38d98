// How far a run has come: the phase at the centre of the ring, and a legend and two meters around the matrix.

import { label, svg } from "./glyphs.js";
import { adds, phaseOf, succeeded } from "./run.js";
import { grouped, plural } from "./words.js";

/** @import { Plan, Run, Scene } from "./types" */

// A heading and a line of detail for the centre of the ring.
/** @type {(run: Run, scene: Scene) => string[]} */
export function phaseCaption(run, { stop: { kind, t } }) {
  if (kind === "start") return [plural(run.P, "rank"), "send clockwise"];
  if (kind === "turn") return [phaseOf(run, t), "finished"];
  if (kind === "done" && succeeded(run)) return ["all-reduce", "complete"];
  if (kind !== "round" || !phaseOf(run, t)) return [];
  return [phaseOf(run, t), `receivers ${run.phases[t] === "c" ? "overwrite" : adds(run) ? "add" : "compare"}`];
}

// [name, amount so far, total] of each meter.
/** @type {(run: Run, scene: Scene, focus: number) => [string, number, number][]} */
export function meters(run, { held, done }, focus) {
  const sentBefore = (t) => run.moves.reduce((sum, m) => sum + (m.src === focus && m.t < t ? m.nbytes : 0), 0);
  return [
    ["complete chunks", held.filter((terms) => terms.complete).length, held.length],
    [`bytes sent by rank ${focus}`, sentBefore(done), sentBefore(run.R)],
  ];
}

// Each part is drawn only where the layout leaves room for it.
/** @type {(run: Run, plan: Plan, scene: Scene, view: { focus: number, asValue: boolean }) => SVGElement[]} */
export function statusGlyphs(run, plan, scene, { focus, asValue }) {
  if (!scene.stop || !plan.ringW || !run.known) return [];
  const { cx, cy, x0, y0 } = plan;
  const parts = [];
  const [heading, detail] = phaseCaption(run, scene);
  if (heading && run.neighbours && 2 * plan.rx - plan.card.w > 130) {
    parts.push(label("phase", cx, cy - 1, heading), label("detail", cx, cy + 17, detail));
    if (scene.stop.kind === "done" && plan.ry > 85) {
      const tick = svg("path", { d: `M${cx - 7} ${cy - 38}l5 5l9 -10` });
      parts.push(svg("g", { class: "finished" }, svg("circle", { cx, cy: cy - 38, r: 15 }), tick));
    }
  }
  const width = plan.width - x0 - 8;
  if (y0 < 72 || width < 340 || plan.kind !== "slots") return parts;
  const legend = asValue ? "First value of each chunk" : "One square per contributing rank";
  parts.push(label("detail left", x0, y0 - 42, `${legend}; ✓ = complete`));
  meters(run, scene, focus).forEach(([name, amount, total], i) => {
    const y = plan.rowY(run.C) + 20 + 19 * i;
    const length = Math.max(0, width - 170 - 14 * grouped(run.buffer ?? 1e6).length - 22);
    const bar = (cls, share) => svg("rect", { class: cls, x: x0 + 135, y: y - 8, width: length * share, height: 8, rx: 4 });
    parts.push(label("detail left", x0, y, name), bar("meter", 1), bar("meter level", amount / (total || 1)));
    parts.push(label("detail left", x0 + 143 + length, y, `${grouped(amount)} of ${grouped(total)}`));
  });
  return parts;
}
