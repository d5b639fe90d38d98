// The recorded run, unpacked, and its scenes: what is held and what is under way at one moment.
//
// Nothing here knows a schedule. A run is a list of messages and of what they changed on their receivers.

/** @import { Change, Move, Rows, Run, Scene, Stop, Terms } from "./types" */

// "0-2,5x2" -> ranks 0, 1, 2 once and rank 5 twice.
/** @type {(text: string, P: number) => Terms} */
function readTerms(text, P) {
  const counts = new Array(P).fill(0);
  if (text === "?") return { text, counts, ranks: [], most: 0, complete: false, unknown: true };
  for (const part of text ? text.split(",") : []) {
    const [, from, to, times] = part.match(/^(\d+)(?:-(\d+))?(?:x(\d+))?$/);
    for (let r = +from; r <= +(to ?? from); r++) counts[r] = +(times ?? 1);
  }
  const ranks = counts.flatMap((n, r) => (n ? [r] : []));
  const most = Math.max(0, ...counts);
  return { text, counts, ranks, most, complete: ranks.length === P && most === 1 };
}

// How a chunk changed: "=" the message replaced it, "+" the message was added, "~" anything else.
/** @type {(before: Terms, message: Terms | undefined, after: Terms) => Change["sign"]} */
function signOf(before, message, after) {
  if (!message || before.unknown) return "~";
  if (after.text === message.text) return "=";
  return after.counts.every((n, r) => n === before.counts[r] + message.counts[r]) ? "+" : "~";
}

/** @type {(move: any[], n: number, terms: Terms[]) => Move} */
function readMove([src, dst, t, chunks, ids, nbytes, line, landing, times], n, terms) {
  let land = null;
  if (landing) {
    const [at, seq, taker, changes] = landing;
    land = { t: at, seq, line: taker, changes: changes.map(([c, id]) => ({ c, after: terms[id] })) };
  }
  return { n, src, dst, t, chunks, nbytes, line, times, land, terms: ids && ids.map((id) => terms[id]) };
}

// Whether receivers add; else they keep the larger or the smaller number.
/** @type {(run: { op: string }) => boolean} */
export const adds = ({ op }) => op !== "max" && op !== "min";

/** @type {(data: any) => Run} */
export function readRun(data) {
  const { P, R } = data;
  const terms = data.terms.map((text) => readTerms(text, P));
  const moves = data.moves.map((move, n) => readMove(move, n, terms));
  const rounds = Array.from({ length: R }, () => ({ moves: [], landings: [], edits: [] }));
  for (const m of moves) {
    rounds[m.t].moves.push(m);
    if (m.land) rounds[m.land.t].landings.push(m);
  }
  for (const [t, r, c, id] of data.edits) rounds[t].edits.push([r, c, terms[id]]);
  const run = {
    ...data,
    moves,
    rounds,
    known: data.init != null, // whose gradients the chunks hold
    neighbours: P > 1 && moves.every((m) => m.dst === (m.src + 1) % P),
    doubled: terms.some(({ most }) => most > 1),
    empty: data.empty ?? [],
    numbers: data.numbers ?? {},
    look: "values",
    timed: moves.length > 0 && moves.every((m) => m.times),
  };
  run.holds = replay(run, run.known ? data.init.map((id) => terms[id]) : []);
  // The round in which copying begins, of a run that first adds and then copies.
  run.turn = /^a+c+v*$/.test(data.phases) ? data.phases.indexOf("c") : -1;
  run.stops = stopsOf(run);
  if (run.timed) {
    run.byLanding = moves.filter((m) => m.land).sort((a, b) => a.times[3] - b.times[3]);
    run.span = moves.reduce((end, { times }) => Math.max(end, times[1], times[3] ?? 0), 0);
    run.timed = run.span > 0;
  }
  return run;
}

// holds[t + 1][r * C + c] is what rank r holds of chunk c after round t; holds[0] is the start.
/** @type {(run: Run, start: Terms[]) => Terms[][]} */
function replay(run, start) {
  const holds = [start];
  for (const { landings, edits } of run.rounds) {
    const held = holds.at(-1).slice();
    landings.sort((a, b) => a.land.seq - b.land.seq);
    for (const m of landings) {
      for (const change of m.land.changes) {
        const cell = m.dst * run.C + change.c;
        change.before = held[cell];
        change.sign = signOf(held[cell], m.terms?.[m.chunks.indexOf(change.c)], change.after);
        held[cell] = change.after;
      }
    }
    for (const [r, c, after] of edits) held[r * run.C + c] = after;
    holds.push(held);
  }
  return holds;
}

// Where the player can stand: before all, after each round, between adding and copying, and at the end.
/** @type {(run: Run) => Stop[]} */
function stopsOf(run) {
  /** @type {Stop[]} */
  const stops = [{ kind: "start", t: -1 }];
  for (let t = 0; t < run.R; t++) {
    if (t === run.turn) stops.push({ kind: "turn", t: t - 1 });
    stops.push({ kind: "round", t });
  }
  return [...stops, { kind: run.failure ? "failed" : "done", t: run.R - 1 }];
}

// Whether a message carries only chunks without elements.
/** @type {(run: Run, m: Move) => boolean} */
export const isEmpty = (run, m) => m.chunks.length > 0 && m.chunks.every((c) => run.empty.includes(c));

// The recorded numbers in a row of a card after `done` rounds.
/** @type {(run: Run, r: number, c: number, done: number, rows: Partial<Rows>) => string} */
export function recordedText(run, r, c, done, { labels, first = 0 }) {
  const cells = run.numbers.cells.slice(r * run.C, (r + 1) * run.C);
  const states = (labels || first ? [cells[c]] : cells).map((cell) => cell.findLast(([since]) => since <= done));
  return states.map((state) => state[1 + first]).filter(Boolean).join(", ");
}

// The recorded numbers of chunk c in a message, and the receiver's arithmetic.
/** @type {(run: Run, m: Move, c: number) => string[]} */
export const landedTexts = (run, m, c) => run.numbers.landings?.[`${m.dst} ${m.land?.seq} ${c}`] ?? ["", ""];

// The value of the followed chunk in a message.
/** @type {(run: Run, m: Move, follow: number | null) => string | undefined} */
export const carriedText = (run, m, follow) => run.numbers.followed?.[follow]?.carried[`${m.dst} ${m.land?.seq}`];

// The sum of the inputs in these terms: for digits, and for traces without recorded numbers.
/** @type {(run: Run, terms: Terms | undefined, c: number) => number | null} */
export function valueIn(run, terms, c) {
  if (!run.values || !terms?.ranks.length) return null;
  const inputs = terms.ranks.map((r) => (Array.isArray(run.values[r]) ? run.values[r][c] : run.values[r]));
  if (!adds(run)) return Math[run.op](...inputs);
  return inputs.reduce((sum, x, i) => sum + terms.counts[terms.ranks[i]] * x, 0);
}

export const numberText = (x) => String(x ?? "?");

// "c2"; of an algorithm that works on half chunks "c2a" and "c2b".
/** @type {(run: Run, c: number) => string} */
export function chunkName(run, c) {
  const pieces = run.C / run.P;
  return pieces > 1 ? `c${Math.floor(c / pieces)}${"abcdefgh"[c % pieces]}` : `c${c}`;
}

// The standard name of the phase that round t belongs to, if it has one.
/** @type {(run: Run, t: number) => string | undefined} */
export const phaseOf = (run, t) => run.phaseNames?.[run.phases[t]];

// Whether the run ended as an all-reduce should: every chunk complete on every rank.
/** @type {(run: Run) => boolean} */
export const succeeded = (run) =>
  run.known && !run.failure && !run.wrong && !run.missing && run.holds.at(-1).every((terms) => terms.complete);

// -- scenes ------------------------------------------------------------------------------------------------

// Stop number `s`, at rest or (`flying`) with its messages at `u` of their way.
/** @type {(run: Run, s: number, flying: boolean, u?: number) => Scene} */
export function sceneAtStop(run, s, flying, u = 0) {
  const { kind, t } = run.stops[s];
  const round = run.rounds[t] ?? { moves: [], landings: [] };
  const done = flying ? t - 1 : t;
  const shown = kind === "round" || kind === "failed";
  return {
    stop: run.stops[s],
    done: done + 1,
    held: run.holds[done + 1],
    moves: shown ? round.moves : [],
    flights: flying ? round.moves.map((move) => ({ move, u })) : [],
    changed: shown && !flying ? round.landings.flatMap((m) => m.land.changes.map((x) => ({ r: m.dst, ...x }))) : [],
    queued: run.moves.reduce((all, m) => {
      if (m.t <= done && (m.land ? m.land.t > done : m.t < done)) all[m.dst] = (all[m.dst] ?? 0) + 1;
      return all;
    }, {}),
    failure: kind === "failed" ? run.failure : null,
  };
}

/** @type {(run: Run, t: number) => Move[]} */
export const landingsUpTo = (run, t) => run.rounds.slice(0, t + 1).flatMap((round) => round.landings);

// Bytes that each rank has sent, counting the messages that pass the test.
/** @type {(run: Run, counts: (move: Move) => boolean) => number[]} */
export function sentBy(run, counts) {
  const sent = new Array(run.P).fill(0);
  for (const m of run.moves) if (counts(m)) sent[m.src] += m.nbytes;
  return sent;
}

// What is held once `count` messages have been taken. The latest answer is kept, since most frames ask for it again.
/** @type {(run: Run, count: number) => { count: number, held: Terms[], rounds: number[] }} */
function afterLandings(run, count) {
  if (run.latest?.count === count) return run.latest;
  const held = run.holds[0].slice();
  const rounds = new Array(run.P).fill(0); // the round that each rank is in
  for (const m of run.byLanding.slice(0, count)) {
    rounds[m.dst] = Math.max(rounds[m.dst], m.land.t + 1);
    for (const x of m.land.changes) held[m.dst * run.C + x.c] = x.after;
  }
  return (run.latest = { count, held, rounds });
}

// The moment `now`, in microseconds of the recorded run. A message leaves when its send begins; when the receiver
// asks for it only later, it queues before the receiver from the end of the send until the receive ends.
/** @type {(run: Run, now: number) => Scene} */
export function sceneAtTime(run, now) {
  if (now >= run.span) return { ...sceneAtStop(run, run.stops.length - 1, false), now };
  const { held, rounds } = afterLandings(run, run.byLanding.findLastIndex((m) => m.times[3] <= now) + 1);
  const flights = [];
  /** @type {Scene["queued"]} */
  const queued = {};
  for (const m of run.moves) {
    const [sent, left, asked, got] = m.times;
    if (sent > now || (got != null && got <= now)) continue;
    const arrives = asked != null && asked <= left ? got : left;
    if (now < arrives) {
      flights.push({ move: m, u: (now - sent) / (arrives - sent) });
    } else {
      queued[m.dst] = (queued[m.dst] ?? 0) + 1;
      flights.push({ move: m, u: 0.9 - 0.12 * Math.min(6, queued[m.dst]), waits: true });
    }
  }
  const moves = flights.map((x) => x.move);
  const done = moves.reduce((first, m) => Math.min(first, m.t), Math.max(...rounds));
  return { held, flights, queued, rounds, moves, now, done, changed: [], failure: null };
}
