// The key under the picture, for marks that neither the picture nor its sentence explains.

import { html } from "./glyphs.js";

/** @import { Plan, Run } from "./types" */

const item = (...kids) => html("span", {}, ...kids);
const swatch = (cls) => html("i", { class: cls });

/** @type {(runs: Run[], plan: Plan) => HTMLElement[]} */
export function legendOf(runs, plan) {
  const [{ P, known, moves, op, empty }] = runs;
  const items = [];
  if (plan.block) {
    items.push(item(swatch("block"), "message, with an area in proportion to its bytes"));
    if (known) items.push(item(swatch("full round"), `rank that has the ${op === "mean" ? "sum" : op}`));
  } else if (!plan.rows) {
    if (known) items.push(item("inputs in a chunk: 1", ...(P > 2 ? [swatch("ramp"), `${P - 1}`] : [swatch("ramp one")])));
    if (known) items.push(item(swatch("full"), `all ${P}`));
    if (moves.length) items.push(item(swatch("mail"), "message"));
    if (empty.length && plan.places) items.push(item(swatch("mail empty"), "empty message"));
  }
  if (!plan.rows && runs.some((run) => run.doubled)) items.push(item(swatch("twice"), "counted more than once"));
  if (runs.some((run) => run.failure && (run.failure.waiting.length || run.moves.some((m) => !m.land))))
    items.push(item(swatch("dotted"), "never received"));
  return items;
}
