// What is said about a run: the sentence of every stop, the history of a chunk. Texts only.

import { adds, chunkName, isEmpty, landedTexts, landingsUpTo, numberText, phaseOf, recordedText, sceneAtTime, sentBy, succeeded, valueIn } from "./run.js";

/** @import { Move, Run, Scene, Stop, Terms } from "./types" */

// 12,640. (toLocaleString takes 20 ms when it is first used.)
/** @type {(n: number) => string} */
export const grouped = (n) => String(n).replace(/\B(?=(\d{3})+$)/g, ",");
/** @type {(n: number, word: string) => string} */
export const plural = (n, word) => `${grouped(n)} ${word}${n === 1 ? "" : "s"}`;
const often = (n) => (n === 2 ? "twice" : `${n} times`);
const goalText = (run) => run.goal ?? run.op;
const heldText = (run) => run.held ?? `the ${run.op}`;
const listed = (items) => [items.slice(0, -1).join(", "), items.at(-1)].filter((x) => x !== "").join(" and ");

// Microseconds, in the unit that suits them.
/** @type {(us: number) => string} */
export function micro(us) {
  if (us < 100) return `${+us.toPrecision(3)} µs`;
  if (us < 1000) return `${Math.round(us)} µs`;
  return us < 1e6 ? `${(us / 1000).toFixed(us < 1e4 ? 2 : 1)} ms` : `${(us / 1e6).toFixed(2)} s`;
}

/** @type {(run: Run, chunks: number[]) => string} */
export function chunkText(run, chunks) {
  if (!chunks.length) return "a message";
  if (chunks.length === run.C && run.C > 1) return "all chunks";
  if (chunks.length === 1) return chunkName(run, chunks[0]);
  const consecutive = chunks.at(-1) - chunks[0] === chunks.length - 1;
  const names = chunks.map((c) => chunkName(run, c));
  return consecutive ? `${names[0]}–${names.at(-1)}` : listed(names);
}

// What a message carries, in a few letters.
/** @type {(run: Run, m: Move) => string} */
export function shortName(run, { chunks, nbytes }) {
  if (!chunks.length) return `${nbytes} B`;
  if (chunks.length === run.C && run.C > 1) return "all";
  const text = chunkText(run, chunks);
  return text.includes(" ") ? `${chunks.length} chunks` : text;
}

// 64 B, 8 MB
/** @type {(n: number) => string} */
export function bytesText(n) {
  const power = Math.min(4, Math.floor(Math.log10(n || 1) / 3));
  return `${+(n / 1000 ** power).toPrecision(3)} ${["", "k", "M", "G", "T"][power]}B`;
}

// "rank 0 is counted twice", "ranks 0 and 1 are counted 3 times, rank 2 twice"
/** @type {(terms: Terms) => string} */
function repeats({ ranks, counts }) {
  const times = [...new Set(counts)].filter((n) => n > 1).sort((a, b) => b - a);
  const parts = times.slice(0, 3).map((n, i) => {
    const some = ranks.filter((r) => counts[r] === n);
    const who = some.length > 8 ? `${some.length} ranks` : `rank${some.length > 1 ? "s" : ""} ${listed(some)}`;
    return `${who}${i ? "" : ` ${some.length > 1 ? "are" : "is"}`} counted ${often(n)}`;
  });
  return parts.join(", ") + (times.length > 3 ? " and so on" : "");
}

/** @type {(run: Run, terms: Terms) => string} */
function termsWords(run, terms) {
  const { ranks } = terms;
  if (terms.complete) return "complete";
  if (!ranks.length) return "something else";
  if (terms.most > 1) return `but ${repeats(terms)}`;
  if (run.P > 8) return `${ranks.length} of ${run.P} inputs`;
  return ranks.length === 1 ? `the input of rank ${ranks[0]} only` : `the inputs of ranks ${listed(ranks)}`;
}

// "c2 on rank 0: ranks 0, 2, 3; 1 missing"
/** @type {(run: Run, held: Terms[], r: number, c: number) => string} */
export function cellWords(run, held, r, c) {
  const terms = held[r * run.C + c];
  const name = `${chunkName(run, c)} on rank ${r}`;
  if (!terms) return name;
  if (run.empty.includes(c)) return `${name}: empty, because the buffer has fewer elements than chunks`;
  if (terms.complete) return `${name}: all ${plural(run.P, "rank")}, complete`;
  if (!terms.ranks.length) return `${name}: not ${terms.unknown ? "known" : "a sum of the inputs"}`;
  const there = terms.ranks.length > 8 ? `${terms.ranks.length} ranks` : `rank${terms.ranks.length > 1 ? "s" : ""} ${terms.ranks.join(", ")}`;
  const missing = terms.counts.flatMap((n, x) => (n ? [] : [x]));
  const gone = missing.length > 8 ? `${missing.length}` : missing.join(", ");
  return `${name}: ${there}; ${gone || "none"} missing${terms.most > 1 ? `; ${repeats(terms)}` : ""}`;
}

// -- the sentence of a stop --------------------------------------------------------------------------------

// The position of the scrubber. Rounds are numbered from 0, so it counts those that are done.
/** @type {(run: Run, stop: Stop) => string} */
export function progressText(run, { kind, t }) {
  if (kind === "failed") return "stopped";
  if (run.counters) return kind;
  const count = `${t + 1} of ${plural(run.R, "round")} done`;
  return kind === "turn" ? `${phaseOf(run, t)} finished` : kind === "done" && succeeded(run) ? `✓ ${count}` : count;
}

// Where a run stands, in place of its name on a slide.
export function statusText(run, { kind, t }) {
  if (kind === "failed") return run.failure.verdict[0] + run.failure.verdict.slice(1).toLowerCase().replaceAll("_", " ");
  return { start: "Start", round: `Round ${t}`, turn: `After round ${t}`, done: `After ${plural(run.R, "round")}` }[kind];
}

// The phase as a heading, and what receivers do in it. A note on the followed chunk's numbers takes their place.
/** @type {(run: Run, scene: Scene, follow?: number | null) => string[]} */
export function phaseCaption(run, { stop, done }, follow) {
  const { kind, t } = stop ?? { kind: "round", t: done };
  const note = run.numbers.followed?.[follow]?.notes[kind === "round" ? t : kind];
  if (note) return note;
  const blamed = kind === "failed" && blamedLanding(run);
  const sum = blamed && arithmeticOf(run, blamed);
  if (sum && sum.length <= 18) return [sum, `${chunkName(run, run.failure.chunk)} on rank ${blamed.dst}`];
  if (kind === "start") return succeeded(run) ? ["all-reduce", `goal: the ${goalText(run)} on every rank`] : ["", ""];
  if (kind === "turn") return [phaseOf(run, t), "finished"];
  if (kind === "done" && succeeded(run)) return run.division ?? ["all-reduce", `every rank has ${heldText(run)}`];
  if (kind !== "round" || !phaseOf(run, t)) return ["", ""];
  return [phaseOf(run, t), `receivers ${run.phases[t] === "c" ? "overwrite" : adds(run) ? "add" : "compare"}`];
}

// The data that a rank has sent so far.
/** @type {(run: Run, scene: Scene) => string} */
export function costText(run, { done, now }) {
  const sent = sentBy(run, (m) => (now == null ? m.t < done : m.times[1] <= now));
  const most = Math.max(...sent);
  const amount = run.buffer ? `${+(most / run.buffer).toPrecision(4)} × its buffer` : bytesText(most);
  return most ? `${sent.every((n) => n === most) ? "each" : "busiest"} rank sent ${amount}` : "";
}

// "64 B per message"
/** @type {(run: Run) => string} */
export function messageSize({ moves }) {
  const largest = moves.reduce((most, m) => Math.max(most, m.nbytes), 0);
  return moves.length ? `${moves.every((m) => m.nbytes === largest) ? "" : "up to "}${bytesText(largest)} per message` : "";
}

// "6 rounds of 1.01 µs"
/** @type {(run: Run) => string} */
export function roundsText(run) {
  const even = run.clock === "virtual" && run.moves.every((m) => m.nbytes === run.moves[0].nbytes);
  return `${plural(run.R, "round")} of ${even ? "" : "on average "}${micro(run.span / run.R)}`;
}

// `aloud`: as it is read out, always with the sender. `follow`: the only chunk to speak of.
/** @type {(run: Run, s: number, focus: number, aloud?: boolean, follow?: number | null) => string} */
export function narrate(run, s, focus, aloud, follow) {
  if (run.look === "blocks") return narrateBriefly(run, run.stops[s]);
  return `${narrateStop(run, s, focus, aloud, follow)} ${roundingAt(run, run.stops[s], focus, follow) ?? ""}`.trim();
}

// What overflowed or else was rounded at a stop, on the rank that is described or else on another.
/** @type {(run: Run, stop: Stop, focus: number, follow?: number | null) => string | undefined} */
function roundingAt(run, { kind, t }, focus, follow) {
  const { numbers } = run;
  const end = (succeeded(run) && numbers.followed?.[follow]?.end) || numbers.end;
  if (kind !== "round") return { start: numbers.start, done: end }[kind];
  const all = (numbers.roundings ?? []).filter(([round, , c]) => round === t && c === (follow ?? c));
  const overflows = all.filter((rounding) => rounding[4]);
  const found = overflows.length ? overflows : all;
  return (found.find(([, r]) => follow == null && r === focus) ?? found[0])?.[3];
}

/** @type {typeof narrate} */
function narrateStop(run, s, focus, aloud, follow) {
  const { kind, t } = run.stops[s];
  const followed = follow != null && narrateChunk(run, run.stops[s], follow);
  if (followed) return followed;
  if (kind === "round") return narrateRound(run, t, focus, aloud);
  if (kind === "turn") return narrateTurn(run, t);
  if (kind === "done") return narrateDone(run);
  if (kind === "failed") return narrateFailure(run);
  return narrateStart(run);
}

/** @type {(run: Run) => string} */
function narrateStart(run) {
  if (run.counters) {
    const [rounds, messages, bytes] = run.counters;
    const sent = `${plural(messages, "message")}, ${plural(bytes, "byte")}`;
    return `${plural(run.P, "rank")} are too many to draw: ${plural(rounds, "round")}, ${sent} were counted.`;
  }
  if (run.P === 1) return `One rank: its input is already the ${run.promise ? "result" : goalText(run)}.`;
  if (!run.known) return "This run records messages, but not which ranks contributed to them.";
  const each = `Each of the ${run.P} ranks (processes) has a buffer`;
  if (run.moves.length && run.moves.every((m) => m.chunks.length === run.C) && run.look !== "shades") return `${each}. ${keyOf(run, "buffer")}`;
  const cut = `${each} of ${plural(run.C, run.C > run.P ? "half chunk" : "chunk")}.`;
  if (!run.empty.length) return `${cut} ${keyOf(run, "chunk")}`.trim();
  return `${cut} It has too few elements to fill them, so ${chunkText(run, run.empty)} ${run.empty.length > 1 ? "are" : "is"} empty.`;
}

// How to read the picture as it is drawn. `what`: the thing that a row stands for.
/** @type {(run: Run, what: string) => string} */
function keyOf({ look, P, masked, promise }, what) {
  if (masked) return masked;
  const inputs = Array.from({ length: P }, (_, r) => 10 ** r);
  if (look === "digits") return promise ?? `Every ${what} must end as ${inputs.join(" + ")} = ${"1".repeat(P)}.`;
  const noun = what === "buffer" ? what : "chunk";
  if (look === "first") return `Colours show whose inputs a ${noun} contains, and the number is its first element.`;
  if (look === "shades") return `The more ranks' inputs a ${noun} contains, the stronger its shade.`;
  return `A ${noun} has a coloured segment for each rank whose input it contains.`;
}

// For a picture that shows only the sizes of messages.
/** @type {(run: Run, stop: Stop) => string} */
function narrateBriefly(run, { kind, t }) {
  if (run.counters) return narrateStart(run);
  if (kind === "failed") return narrateFailure(run);
  if (kind === "start") return `${plural(run.P, "rank")}${run.buffer ? ` with ${bytesText(run.buffer)} each` : ""}.`;
  if (kind === "round") return `${roundName(run, t)} ${plural(run.rounds[t].moves.length, "message")}.`;
  return `${succeeded(run) ? "Complete" : "Ends"} after ${plural(run.R, "round")} and ${plural(run.moves.length, "message")}.${run.known ? outcome(run) : ""}`;
}

// One chunk's story; nothing where the story of the whole run applies.
/** @type {(run: Run, stop: Stop, c: number) => string | undefined} */
function narrateChunk(run, { kind, t }, c) {
  const name = chunkName(run, c);
  const holders = [...new Array(run.P).keys()].filter((r) => run.holds[t + 1][r * run.C + c].complete);
  const carries = (m) => m.chunks.includes(c);
  if (kind === "start" && run.empty.includes(c)) return `${name} is empty: the buffer has fewer elements than chunks.`;
  if (kind === "start") return `Each of the ${run.P} ranks (processes) has its own ${name}. ${keyOf(run, name)}`;
  if (kind === "turn" && holders.length === 1)
    return `Rank ${holders[0]} now holds the complete ${name}. The ${phaseOf(run, t + 1)} copies it to the other ranks.`;
  if (kind === "done" && succeeded(run) && run.numbers.followed?.[c].end) return `Every rank holds the complete ${name}.`;
  if (kind === "done" && succeeded(run))
    return `Every rank holds the complete ${name}, after ${plural(run.moves.filter(carries).length, "hop")}. The other chunks were completed in the same ${plural(run.R, "round")}.`;
  if (kind !== "round") return;
  const [m] = run.rounds[t].landings.filter(carries);
  const told = m && narrateLanding(run, alone(m, c), true);
  return `${roundName(run, t)} ${told ?? `No rank receives ${name}.`}`;
}

// A message as if it carried chunk c only.
/** @type {(m: Move, c: number) => Move} */
function alone(m, c) {
  if (!m.chunks.includes(c)) return m;
  const land = { ...m.land, changes: m.land.changes.filter((x) => x.c === c) };
  return { ...m, chunks: [c], terms: [m.terms[m.chunks.indexOf(c)]], land };
}

const roundName = (run, t) => `Round ${t}${phaseOf(run, t) ? `, ${phaseOf(run, t)}` : ""}.`;

// Whether in round t everybody sends on what came in the round before.
/** @type {(run: Run, t: number) => boolean} */
const goesOn = (run, t) =>
  run.rounds[t].moves.every((m) =>
    run.rounds[t - 1].landings.some((x) => x.dst === m.src && x.chunks.join() === m.chunks.join()),
  );

/** @type {(run: Run, t: number, focus: number, aloud?: boolean) => string} */
function narrateRound(run, t, focus, aloud) {
  const { moves, landings } = run.rounds[t];
  const parts = [roundName(run, t)];
  if (run.P > 1 && moves.length === run.P && !run.numbers.roundings) {
    const own = (m) => m.chunks.length === 1 && m.chunks[0] === m.src;
    if (t === 0 && moves.every(own)) parts.push("Rank r sends chunk r.");
    const single = moves.every((m) => m.chunks.length === 1);
    if (t === 1 && single && goesOn(run, t)) parts.push("Each rank forwards its latest chunk.");
  }
  const got = landings.filter((m) => m.dst === focus);
  const sent = moves.filter((m) => m.src === focus);
  const given = run.numbers.landings && landings.find((m) => m.src === focus);
  if (got.length) parts.push(...got.slice(0, 2).map((m) => narrateLanding(run, m, aloud)));
  else if (given) parts.push(narrateLanding(run, given, true));
  else if (sent.length)
    parts.push(`Rank ${focus} sends ${listed(sent.map((m) => `${carried(run, m)} to rank ${m.dst}`))}.`);
  else if (landings.length) parts.push(narrateLanding(run, landings[0], true));
  else parts.push(`Rank ${focus} is idle.`);
  return parts.join(" ");
}

const carried = (run, m) => chunkText(run, m.chunks).replace("all chunks", "a buffer");
const VERBS = { "+": "adds", "=": "copies", "~": "changes" };

/** @type {(run: Run, m: Move, withSender?: boolean) => string} */
function narrateLanding(run, m, withSender) {
  const { changes } = m.land;
  const from = withSender || !run.neighbours ? ` from rank ${m.src}` : "";
  const gets = `Rank ${m.dst} receives ${carried(run, m)}${from}`;
  if (!run.known) return `${gets}.`;
  if (isEmpty(run, m)) return `${gets}, a message without elements.`;
  if (!changes.length && !m.chunks.length) return `${gets} that holds no chunk.`;
  if (run.unseen?.includes(`${m.dst} ${m.land.seq}`)) return run.masked ? `${gets}.` : `${gets}; the trace does not show whether it is used.`;
  if (!changes.length) return `${gets}; nothing changes.`;
  const [{ c, after, sign }] = changes;
  if (changes.some((x) => x.sign !== sign || x.after.text !== after.text)) return `${gets}.`;
  if (!m.chunks.includes(c)) return `${gets} and changes ${chunkText(run, changes.map((x) => x.c))} with it.`;
  const result = termsWords(run, after);
  const sum = arithmeticOf(run, m);
  if (sum) return `${gets}: ${sum}${sign === "=" && after.complete ? "" : `, ${result.replace(/^(?=\d)/, "with ")}`}.`;
  if (run.P > 8 && adds(run) && sign === "+" && after.most === 1)
    return `${gets}, the sum of ${plural(m.terms[m.chunks.indexOf(c)].ranks.length, "input")}, and adds its own: ${result}.`;
  const verb = sign === "+" && !adds(run) ? "compares" : VERBS[sign];
  return `${gets} and ${verb} ${changes.length > 1 && m.chunks.length < run.C ? "them" : "it"}${after.most > 1 ? "," : ":"} ${result}.`;
}

const showsNumbers = (run) => !!run.numbers.cells || (!!run.values && (run.look === "digits" || run.look === "values"));
const operand = (text) => (text.startsWith("-") ? `(${text})` : text);

// "10 + 1 = 11", if the picture shows these numbers, they are short enough to read, and their digits show the change.
/** @type {(run: Run, m: Move) => string | undefined} */
function arithmeticOf(run, m) {
  const { chunks, terms, land: { changes } } = m;
  const [{ c, before, after, sign } = {}] = /** @type {any[]} */ (changes);
  if (run.numbers.landings && sign !== "~") return landedTexts(run, m, c)[1];
  if (changes.length !== 1 || sign === "~" || !showsNumbers(run)) return;
  const [old, came, now] = [before, terms[chunks.indexOf(c)], after].map((some) => numberText(valueIn(run, some, c)));
  const unchanged = now === old || (sign === "+" && now === came);
  if ((unchanged && adds(run)) || old.length + came.length > 17) return;
  if (sign === "=") return `${came} replaces ${old}`;
  return adds(run) ? `${old} + ${operand(came)} = ${now}` : `${run.op}(${old}, ${came}) = ${now}`;
}

// The message that last changed the chunk which a check blames, reduced to that chunk.
/** @type {(run: Run) => Move | undefined} */
function blamedLanding(run) {
  const { rank, round, chunk } = run.failure;
  const m = chunk != null && round != null && lastChange(run, rank, chunk, round);
  return m && m.land.t === round ? alone(m, chunk) : undefined;
}

/** @type {(run: Run, t: number) => string} */
function narrateTurn(run, t) {
  const held = run.holds[t + 1];
  const owned = new Array(run.P).fill(0); // complete chunks per rank
  held.forEach((terms, i) => (owned[Math.floor(i / run.C)] += terms.complete ? 1 : 0));
  const all = owned.reduce((a, b) => a + b, 0);
  let where = `${all} of ${held.length} chunks are complete`;
  if (held.some((terms) => terms.unknown)) where = `at least ${where}`;
  else if (owned.every((n) => n === 1)) where = "one complete chunk per rank";
  else if (all === run.C && owned.includes(all)) where = `rank ${owned.indexOf(all)} holds the whole ${adds(run) ? "sum" : run.op}`;
  const same = run.neighbours && goesOn(run, t + 1);
  const next = same ? "forwards chunks in the same way, but receivers overwrite" : "distributes the result";
  return `The ${phaseOf(run, t)} phase is finished: ${where}. The ${phaseOf(run, t + 1)} ${next}.`;
}

/** @type {(run: Run) => string} */
function narrateDone(run) {
  if (run.counters) return narrateStart(run);
  if (run.missing)
    return `Only the start of the run was recorded: ${plural(run.moves.length, "message")}. ${grouped(run.missing)} more events were not kept.`;
  if (!run.moves.length) return "Done: nothing had to be sent.";
  const bytes = run.moves.reduce((sum, m) => sum + m.nbytes, 0);
  const [{ nbytes }] = run.moves;
  const each = run.moves.every((m) => m.nbytes === nbytes) ? ` × ${grouped(nbytes)} =` : ",";
  const total = `${plural(run.moves.length, "message")}${each} ${plural(bytes, "byte")}`;
  const head = succeeded(run) ? `All-reduce complete: every rank holds ${heldText(run)}. In total` : "Done:";
  return `${head} ${total}.${traffic(run, bytes)}${run.known ? outcome(run) : ""}`;
}

// How much the ranks sent, if not all the same, and why if the sizes of the chunks are the only reason.
/** @type {(run: Run, bytes: number) => string} */
function traffic(run, bytes) {
  const sent = sentBy(run, () => true);
  const chunks = new Array(run.P).fill(0);
  for (const m of run.moves) chunks[m.src] += m.chunks.length;
  if (!run.buffer) return "";
  const [least, most, mean] = [Math.min(...sent), Math.max(...sent), bytes / run.P].map((n) => +(n / run.buffer).toPrecision(4));
  if (least === most) return "";
  const range = `sent ${least} to ${most} times their buffer`;
  if (new Set(chunks).size > 1) return ` Ranks ${range}.`;
  const why = run.empty.length ? `With ${plural(run.empty.length, "empty chunk")}` : "With chunks of unequal size";
  return ` ${why}, ranks ${range}; equal chunks would give ${mean}.`;
}

// What is wrong or unfinished at the end, in words; empty when every chunk is complete everywhere.
/** @type {(run: Run) => string} */
function outcome(run) {
  const held = run.holds.at(-1);
  if (held.some((terms) => terms.unknown)) return "";
  if (run.kept) return ` ${run.kept}`;
  const complete = held.filter((terms) => terms.complete).length;
  const [{ most }] = held;
  if (most > 1 && held.every((terms) => terms.counts.every((n) => n === most)))
    return ` Every input was counted ${often(most)}.`;
  if (held.some((terms) => terms.most > 1)) return " Some inputs were counted more than once.";
  if (complete < held.length) return ` ${complete} of ${held.length} chunks are complete.`;
  return run.wrong ? ` Every input was counted once, but ${run.wrong}.` : "";
}

const FATES = { KILLED: "died", EXITED: "exited", STALL: "stalled" };

/** @type {(run: Run) => string} */
function narrateFailure(run) {
  const { rank, round, verdict, text, waiting } = run.failure;
  const waits = ([who, peer]) => `rank ${who} waits for rank ${peer}`;
  if (verdict === "DEADLOCK" && waiting.length)
    return `Deadlock: ${waiting.slice(0, 4).map(waits).join(", ")}${waiting.length > 4 ? " and so on" : ""}.`;
  const reason = text.split("\n")[0].replace(/^C(?=\d)/, "c");
  const blamed = run.look !== "blocks" && blamedLanding(run);
  const repeated = blamed && blamed.land.changes[0].after.most > 1; // then the arithmetic says it all
  if (blamed) return `Round ${round}. ${narrateLanding(run, blamed, true)}${repeated ? "" : `\n${reason}`}`;
  const waiter = rank == null ? null : waiting.find(([, peer]) => peer === rank);
  const what = waiter?.[2] == null ? "a message" : chunkName(run, waiter[2]);
  const whoWaits = waiter && `Rank ${waiter[0]} waits for ${what} from`;
  if (!FATES[verdict] || rank == null) return waiter ? `${reason} ${whoWaits} rank ${rank}.` : reason;
  const fate = FATES[verdict] + (round == null ? "" : ` in round ${round}`);
  return waiter ? `${whoWaits} rank ${rank}, which ${fate}.` : `Rank ${rank} ${fate}.`;
}

/** @type {(run: Run, now: number) => string} */
export function narrateTime(run, now) {
  if (now >= run.span) return `As it happened: over after ${micro(run.span)}.`;
  const { rounds, flights } = sceneAtTime(run, now);
  const [first, slowest] = [Math.max(...rounds), Math.min(...rounds)];
  const behind = `Rank ${rounds.indexOf(slowest)} is ${plural(first - slowest, "round")} behind`;
  const ranks = first > slowest ? `${behind} rank ${rounds.indexOf(first)}.` : "All ranks are in the same round.";
  return `As it happened, after ${micro(now)}: ${plural(flights.length, "message")} under way. ${ranks}`;
}

// Two runs on one clock: what distinguishes them, and who has finished.
/** @type {(runs: Run[], now: number) => string} */
export function narrateRace(runs, now) {
  const [first, second] = runs.toSorted((a, b) => a.span - b.span);
  const largest = (run) => run.moves.reduce((most, m) => Math.max(most, m.nbytes), 0);
  const ends = (run) => `${run.name} ${succeeded(run) ? "finishes" : "stops"} after ${micro(run.span)}`;
  const alike = first.P === second.P && first.buffer && first.buffer === second.buffer;
  const task = alike ? `, each on ${plural(first.P, "rank")} with ${bytesText(first.buffer)} per rank` : "";
  if (now < first.span) return `Two runs on one clock${task}.\nEach segment of a bar is one round.`;
  if (now < second.span) return `${ends(first)}.\n${second.name} is still running.`;
  const factor = +(second.span / first.span).toPrecision(2);
  if (!runs.every(succeeded) || factor === 1) return `${ends(first)}.\n${ends(second)}.`;
  // A reason is given only where the two runs trade rounds against message size.
  const [rounds, sizes] = [`${first.R} against ${second.R}`, `${bytesText(largest(first))} against ${bytesText(largest(second))}`];
  let why = "";
  if (first.R < second.R && largest(first) > largest(second))
    why = `Each round has a fixed delay (latency), so fewer rounds win: ${rounds}.`;
  if (first.R > second.R && largest(first) < largest(second))
    why = `Large messages take long to send (bandwidth), so smaller ones win: ${sizes}.`;
  return `${ends(first)}, ${factor} times as fast as ${second.name}.\n${why}`.trim();
}

// -- what is under a pointer ----------------------------------------------------------------------------------

/** @type {(run: Run, m: Move) => string} */
export function moveWords(run, m) {
  const clock = m.times ? `, ${micro(m.times[0])} to ${micro(m.times[3] ?? m.times[1])}` : "";
  const what = `${chunkText(run, m.chunks)} from rank ${m.src} to rank ${m.dst}`;
  const [numbers] = m.chunks.length === 1 ? landedTexts(run, m, m.chunks[0]) : [""];
  return `Round ${m.t}: ${what}, ${plural(m.nbytes, "byte")}${clock}${numbers && `: [${numbers}]`}.`;
}

// Two lines: what a rank has sent and taken in up to round t.
/** @type {(run: Run, r: number, t: number) => string[]} */
export function rankWords(run, r, t) {
  const bytes = (moves) => moves.reduce((sum, m) => sum + m.nbytes, 0);
  const count = (moves) => `${plural(moves.length, "message")}, ${plural(bytes(moves), "byte")}`;
  const sent = run.moves.filter((m) => m.src === r && m.t <= t);
  const taken = landingsUpTo(run, t).filter((m) => m.dst === r);
  return [`Rank ${r} so far: sent ${count(sent)};`, `received ${count(taken)}.`];
}

// -- the history of a chunk ----------------------------------------------------------------------------------

// The last message up to round t that changed chunk c on rank r.
/** @type {(run: Run, r: number, c: number, t: number) => Move | undefined} */
export function lastChange(run, r, c, t) {
  const found = landingsUpTo(run, t).filter((m) => m.dst === r && m.land.changes.some((x) => x.c === c));
  return found.at(-1);
}

// How the sum in chunk c of rank r after round t was made, "((2 + 3) + 0)", and the ranks it came by.
// `input(rank)` gives what to write for the input of a rank.
/** @type {(run: Run, r: number, c: number, t: number, input?: (rank: number) => string) => { sum: string, path: number[] }} */
export function historyOf(run, r, c, t, input = String) {
  const made = run.holds[0].slice(0, run.P).map((_, rank) => ({ sum: input(rank), path: [rank] }));
  const joined = (a, b) => (adds(run) ? `(${a} + ${b})` : `${run.op}(${a}, ${b})`);
  // Per rank, how it came by terms that it has seen: what it sends may be a parcel that it did not keep.
  const known = made.map((own, rank) => ({ [run.holds[0][rank * run.C + c].text]: own }));
  const under = {}; // way of the messages that are on their way
  for (const { moves, landings } of run.rounds.slice(0, t + 1)) {
    const text = (m) => m.terms[m.chunks.indexOf(c)].text;
    for (const m of moves) if (m.chunks.includes(c)) under[m.n] = known[m.src][text(m)];
    for (const m of landings) {
      const came = under[m.n] && { sum: under[m.n].sum, path: [...under[m.n].path, m.dst] };
      if (came) known[m.dst][text(m)] = came;
      for (const { sign, after } of m.land.changes.filter((x) => x.c === c)) {
        const { sum: own } = made[m.dst];
        if (!came || sign === "~") made[m.dst] = { sum: termsWords(run, after), path: [m.dst] };
        else made[m.dst] = sign === "+" ? { sum: joined(came.sum, own), path: came.path } : came;
        known[m.dst][after.text] = made[m.dst];
      }
    }
  }
  return made[r];
}

// Two lines about a chunk, and its path on the ring. `until`: later rounds are not told.
/** @type {(run: Run, r: number, c: number, t: number, until: number) => { lines: string[], path: number[] }} */
export function historyWords(run, r, c, t, until) {
  const terms = run.holds[t + 1][r * run.C + c];
  const recorded = run.numbers.cells && !terms.unknown ? `. It holds [${recordedText(run, r, c, t + 1, { labels: true })}].` : "";
  const first = cellWords(run, run.holds[t + 1], r, c) + recorded;
  if (run.masked) return { lines: [first], path: [r] };
  const numbers = showsNumbers(run) && valueIn(run, terms, c) != null;
  const input = (rank) => (numbers ? operand(numberText(valueIn(run, run.holds[0][rank * run.C + c], c))) : `rank ${rank}`);
  const { sum, path } = historyOf(run, r, c, t, input);
  const bare = adds(run) && sum.includes(" + ") ? sum.slice(1, -1) : sum;
  const result = numbers && terms.ranks.length > 1 && sum.includes("(") ? ` = ${numberText(valueIn(run, terms, c))}` : "";
  const made = terms.ranks.length > 8 || run.empty.includes(c) ? "It came" : `${bare}${result},`;
  const way = path.length > 12 ? [...path.slice(0, 4), "…", ...path.slice(-4)] : path;
  const next = run.moves.find((m) => m.src === r && m.t > t && m.t < until && m.chunks.includes(c));
  const later = t < until - 1 ? "It is not forwarded from here." : "";
  const used = next ? `Next: sent to rank ${next.dst} in round ${next.t}.` : later;
  const came = path.length > 1 ? `${made} via rank ${way.join(" → ")}.` : "Nothing has arrived here yet.";
  return { lines: [first, `${came} ${used}`.trim()], path };
}
