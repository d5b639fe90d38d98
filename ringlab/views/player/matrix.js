// Many ranks: a column per rank and a row per chunk, shaded by how many ranks have contributed.

import { label, makeMemory, path, svg } from "./glyphs.js";
import { boxPath, cellBox, mix, smooth, stretches } from "./layout.js";
import { chunkName } from "./run.js";

/** @import { Plan, Run, Terms, View } from "./types" */

// The class and the opacity of a chunk's cell. At most 16 shades, so that neighbouring cells can share a rectangle.
/** @type {(terms: Terms[], P: number) => [string, number]} of one chunk, or on average of a rank's buffer */
export function shadeOf(terms, P) {
  if (terms.some(({ unknown }) => unknown)) return ["shade", 0];
  if (terms.some(({ most }) => most > 1)) return ["shade twice", 1];
  if (terms.every(({ complete }) => complete)) return ["shade full", 1];
  const count = terms.reduce((sum, { ranks }) => sum + ranks.length, 0) / terms.length;
  return ["shade", (14 + 5 * Math.floor((14 * Math.max(0, count - 1)) / Math.max(1, P - 2))) / 100];
}

/** @type {(run: Run, plan: Plan, layers: Record<string, SVGElement>) => View} */
export function makeMatrix(run, plan, layers) {
  const { P, C } = run;
  const [x0, y0, col, row] = plan.matrix;
  const changed = makeMemory();
  const every = (room, step) => 2 ** Math.max(0, Math.ceil(Math.log2(room / step)));
  const column = (x, [first, count]) => boxPath([x, y0 + first * row, col, count * row]);

  layers.names.append(label("axis", x0 + (P * col) / 2, 12, "rank (a column is one rank's buffer)"));
  for (let r = 0; r < P; r += every(18, col))
    layers.names.append(label("axis", x0 + (r + 0.5) * col, y0 - 7, r, { "data-hit": `rank ${r}` }));
  const names = svg("g", {});
  let grid = "";
  for (let r = 1; r < P && col >= 9; r++) grid += `M${x0 + r * col} ${y0}v${C * row}`;
  for (let c = 1; c < C && row >= 9; c++) grid += `M${x0} ${y0 + c * row}h${P * col}`;

  const drawn = (c, follow) => (follow == null || c === follow) && !run.empty.includes(c);

  // The names of the rows, and a word across each stretch of empty ones.
  function rowNames(follow) {
    const all = Array.from({ length: C }, (_, c) => c);
    const named = follow == null ? all.filter((c) => c % every(14, row) === 0) : [follow];
    const empty = stretches(run.empty.filter((c) => follow == null || c === follow)).flatMap(([first, count]) => [
      path("void", boxPath([x0, y0 + first * row, P * col, count * row])),
      count * row >= 12 ? label("detail", x0 + (P * col) / 2, y0 + (first + count / 2) * row + 4, "empty: no elements") : [],
    ]);
    return [...named.map((c) => label("name", x0 - 6, y0 + (c + 0.5) * row + 4, chunkName(run, c))), ...empty.flat()];
  }

  function drawCells(held, follow) {
    const shades = new Map(); // of each set of terms
    const paths = {};
    for (let r = 0; r < P; r++) {
      const chunks = {};
      for (let c = 0; c < C; c++) {
        if (!drawn(c, follow)) continue;
        const terms = held[r * C + c];
        if (!shades.has(terms)) shades.set(terms, shadeOf([terms], P).join());
        (chunks[shades.get(terms)] ??= []).push(c);
      }
      for (const shade in chunks)
        paths[shade] = (paths[shade] ?? "") + stretches(chunks[shade]).map((some) => column(x0 + r * col, some)).join("");
    }
    const shaded = Object.keys(paths).map((shade) => {
      const [cls, opacity] = shade.split(",");
      return path(cls, paths[shade], { "fill-opacity": opacity });
    });
    layers.cells.replaceChildren(...shaded, path("grid", grid), names);
  }

  function draw(scene, { follow }) {
    const other = changed("follow", follow);
    if (other) names.replaceChildren(...rowNames(follow));
    if (changed("cells", scene.held) || other) drawCells(scene.held, follow);
    if (!changed("marks", [scene.stop?.kind, scene.done, scene.changed.length, follow].join())) return;
    const fresh = Array.from({ length: P }, () => []);
    for (const { r, c } of scene.changed) if (drawn(c, follow)) fresh[r].push(c);
    const outlines = fresh.flatMap((chunks, r) => stretches(chunks).map((some) => column(x0 + r * col, some)));
    layers.marks.replaceChildren(path("fresh", outlines.join("")));
    const { rank, chunk } = scene.failure ?? {};
    if (rank != null && chunk != null) layers.marks.append(path("wrong", boxPath(cellBox(plan, rank, chunk))));
  }

  // All messages are one path of dots, or of lines where they carry several chunks. They slide from the sender's column
  // to the receiver's; the one that closes a ring leaves at one edge and comes back at the other.
  function parcels({ flights }, { follow }) {
    const node = path("parcel mail", "", { "stroke-width": Math.min(8, 2 + 0.25 * col).toFixed(1) });
    const parts = flights.map(({ move }) => stretches(move.chunks.filter((c) => drawn(c, follow))));
    function marks({ move: { src, dst } }, i, u) {
      const wraps = run.shape === "ring" && P > 2 && Math.abs(dst - src) === P - 1;
      const x = x0 + ((mix(src, wraps ? dst + Math.sign(src - dst) * P : dst, smooth(u)) + 0.5 + P) % P) * col;
      return parts[i].map(([first, count]) => `M${x.toFixed(1)} ${(y0 + (first + 0.5) * row).toFixed(1)}v${(count - 1) * row}`).join("");
    }
    const all = (us) => node.setAttribute("d", flights.map((flight, i) => marks(flight, i, us[i])).join(""));
    return flights.length ? [{ node, all }] : [];
  }

  return { draw, parcels };
}
