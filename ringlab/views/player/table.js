// The table of all rounds: all that the picture shows, as text.

import { html } from "./glyphs.js";
import { chunkName, phaseOf } from "./run.js";
import { chunkText } from "./words.js";

/** @import { Change, Run, Terms } from "./types" */

// "0··3", as in trace.table(): the text twin of a glyph.
/** @type {(run: Run, terms: Terms) => string} */
function glyphText(run, terms) {
  if (terms.unknown) return "?";
  const times = terms.most > 1 ? `×${terms.most}` : "";
  const slots = terms.counts.map((n, r) => (n ? r : "·")).join("");
  return `${run.P > 8 ? `${terms.ranks.length} of ${run.P}` : slots}${times}${terms.complete ? "*" : ""}`;
}

/** @type {(run: Run, chunks: number[], terms: Terms[] | null) => string} */
function partsText(run, chunks, terms) {
  if (!terms?.length) return chunkText(run, chunks);
  if (terms.every((x) => x.text === terms[0].text)) return `${chunkText(run, chunks)} ${glyphText(run, terms[0])}`;
  return chunks.map((c, i) => `${chunkName(run, c)} ${glyphText(run, terms[i])}`).join(", ");
}

/** @type {(run: Run, changes: Change[]) => string} */
const heldText = (run, changes) =>
  partsText(
    run,
    changes.map((x) => x.c),
    changes.map((x) => x.after),
  );

// `known`: how many rounds are shown.
/** @type {(run: Run, known: number) => HTMLElement} */
export function tableOf(run, known) {
  const ranks = Array.from({ length: run.P }, (_, r) => r);
  const lines = (round, r) => [
    ...round.moves.filter((m) => m.src === r).map((m) => `sends ${partsText(run, m.chunks, m.terms)} to ${m.dst}`),
    ...round.landings
      .filter((m) => m.dst === r)
      .flatMap(({ chunks, terms, land: { changes } }) => [
        `receives ${partsText(run, chunks, terms)}`,
        ...(changes.length ? [`holds ${heldText(run, changes)}`] : []),
      ]),
  ];
  const head = ["round", ...ranks.map((r) => `rank ${r}`)].map((words) => html("th", { scope: "col" }, words));
  const rows = run.rounds.slice(0, known).map((round, t) => {
    const phase = phaseOf(run, t);
    const cells = ranks.map((r) => html("td", {}, lines(round, r).join("\n")));
    return html("tr", {}, html("th", { scope: "row" }, `${t}${phase ? `, ${phase}` : ""}`), ...cells);
  });
  return html("table", {}, html("thead", {}, html("tr", {}, ...head)), html("tbody", {}, ...rows));
}
