// The stage: draws the scenes of one run by a plan, and says what lies under a pointer.

import { makeBuffers } from "./buffers.js";
import { classes, makeMemory, rect, svg } from "./glyphs.js";
import { cellBox } from "./layout.js";
import { makeMatrix } from "./matrix.js";
import { makeNetwork } from "./network.js";
import { cellWords } from "./words.js";

/** @import { Plan, Run, Scene, View } from "./types" */

const LAYERS = ["links", "arrows", "caption", "blocks", "cards", "names", "cells", "marks", "pills", "choices", "parcels", "cursor"];

// draw(scene, view) with view: focus, follow (a chunk or null), cursor ([rank, chunk] or null), path (ranks or null),
// you (the rank that is asked), asking. Only what differs from the last drawing is made anew.
/** @param {Run} run */
export function makeStage(run) {
  const root = svg("svg", { class: "stage", role: "img" });
  /** @type {Record<string, SVGElement>} */
  const layers = {};
  /** @type {Plan} */
  let plan;
  /** @type {View[]} */
  let views;
  let changed, parcels;
  let flying = 0;

  /** @param {Plan} next @param {number} scale */
  function setPlan(next, scale) {
    root.style.maxWidth = `${next.w * scale}px`;
    if (next === plan) return;
    plan = next;
    root.setAttribute("viewBox", `0 0 ${plan.w} ${plan.h}`);
    root.setAttribute("class", classes("stage", { dots: !plan.rows }));
    if (plan.block) root.setAttribute("color", run.colour);
    for (const name of LAYERS) layers[name] = svg("g", { class: name });
    root.replaceChildren(...LAYERS.map((name) => layers[name]));
    const makers = [plan.places && makeNetwork, plan.rows && makeBuffers, plan.matrix && makeMatrix];
    views = makers.filter(Boolean).map((make) => make(run, plan, layers));
    changed = makeMemory();
  }

  /** @param {Scene} all */
  function draw(all, view) {
    if (!plan) return; // not on a page yet, so without a size
    const scene = view.follow == null ? all : only(all, view.follow);
    for (const part of views) part.draw(scene, view);
    const flights = scene.flights.map(({ move, waits }) => `${move.n}${waits ? "w" : ""}`);
    if (changed("held", scene.held) | changed("parcels", `${flights} ${view.follow}`)) {
      parcels = views.flatMap((part) => part.parcels(scene, view));
      layers[plan.block ? "blocks" : "parcels"].replaceChildren(...parcels.map(({ node }) => node));
    }
    flying = flights.length;
    fly(scene.flights.map(({ u }) => u));
    if (changed("choices", view.asking && scene.held)) layers.choices.replaceChildren(...(view.asking ? choices(scene, view.you) : []));
    if (changed("cursor", `${view.cursor}`))
      layers.cursor.replaceChildren(...(view.cursor && run.known ? [rect("frameof", around(...view.cursor, 2), 4)] : []));
  }

  // The scene without the messages that do not carry chunk c.
  const only = (scene, c) => ({
    ...scene,
    moves: scene.moves.filter((m) => m.chunks.includes(c)),
    flights: scene.flights.filter(({ move }) => move.chunks.includes(c)),
    changed: scene.changed.filter((change) => change.c === c),
  });

  // Move the messages of the scene that was drawn last: one number of 0..1 for all, or one for each.
  function fly(u) {
    const us = Array.isArray(u) ? u : new Array(flying).fill(u);
    parcels?.forEach((parcel, i) => (parcel.all ? parcel.all(us) : parcel.at(us[i])));
  }

  function around(r, c, margin) {
    const [x, y, w, h] = cellBox(plan, r, c);
    return [x - margin, y - margin, w + 2 * margin, h + 2 * margin];
  }

  // A button over each chunk of the rank that is asked.
  function choices({ held }, r) {
    const { rows } = plan;
    return Array.from({ length: rows?.count ?? run.C }, (_, c) => {
      const [x, y, w, h] = around(r, c, rows ? 1 : 0);
      const box = rows?.labels ? [x - rows.left + 4, y, plan.card[0] - 6, h] : [x, y, w, h];
      const about = { role: "button", tabindex: 0, "aria-label": cellWords(run, held, r, c) };
      return rect("choice", box, 4, { "data-hit": `cell ${r} ${c}`, ...about });
    });
  }

  // What lies under a pointer: { kind: "cell", r, c }, { kind: "rank", r }, { kind: "move", n } or null.
  function hit(event) {
    const node = event.target.closest("[data-hit]");
    if (node) {
      const [kind, a, b] = node.dataset.hit.split(" ");
      return kind === "cell" ? { kind, r: +a, c: +b } : kind === "rank" ? { kind, r: +a } : { kind, n: +a };
    }
    if (!plan.matrix) return null;
    const [x0, y0, col, row] = plan.matrix;
    const box = root.getBoundingClientRect();
    const scale = Math.max(plan.w / box.width, plan.h / box.height); // the picture is centred in a box of any shape
    const x = plan.w / 2 + (event.clientX - box.left - box.width / 2) * scale;
    const y = plan.h / 2 + (event.clientY - box.top - box.height / 2) * scale;
    const [r, c] = [Math.floor((x - x0) / col), Math.floor((y - y0) / row)];
    return r >= 0 && r < run.P && c >= 0 && c < run.C ? { kind: "cell", r, c } : null;
  }

  return { root, setPlan, draw, fly, hit, plan: () => plan };
}
