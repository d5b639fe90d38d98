// What the modules hand each other, for who reads them and for `npm run types`.

/** Whose gradients are in a sum. `counts[r]`: how often rank r is in; `most`: the highest of them. */
export interface Terms {
  text: string;
  counts: number[];
  ranks: number[];
  most: number;
  complete: boolean;
}

/** What a message did to chunk `c` of its receiver; "+" added, "=" replaced, "~" anything else. */
export interface Change {
  c: number;
  after: Terms;
  before?: Terms;
  sign?: "+" | "=" | "~";
}

/** When a receiver took a message: in round `t`, as number `seq` of its program, in this line of the source. */
export interface Landing {
  t: number;
  seq: number;
  line: number;
  changes: Change[];
}

/** A message, sent in round `t`. `land`: null when nobody took it. `times`: sent, left, asked for, taken, in us. */
export interface Move {
  n: number;
  src: number;
  dst: number;
  t: number;
  chunks: number[];
  nbytes: number;
  line: number;
  times?: (number | null)[];
  land: Landing | null;
  terms: Terms[] | null;
}

export interface Round {
  moves: Move[];
  landings: Move[];
  edits: [rank: number, chunk: number, after: Terms][];
}

/** Where the player can stand; `t`: the last round that is over or shown. */
export interface Stop {
  kind: "start" | "round" | "turn" | "done" | "failed";
  t: number;
}

export interface Failure {
  verdict: string | null;
  rank: number | null;
  round: number | null;
  chunk?: number;
  text: string;
  waiting: number[][]; // [who, for whom, for which chunk]
}

/** A run of P ranks, C chunks and R rounds, unpacked by `readRun` from what encoding.py wrote. */
export interface Run {
  name: string;
  P: number;
  C: number;
  R: number;
  op: string;
  phases: string; // a letter per round: a adding, c copying, m mixed, v moving
  phaseNames?: Record<string, string>;
  moves: Move[];
  rounds: Round[];
  holds: Terms[][]; // after round t: holds[t + 1][rank * C + chunk]
  stops: Stop[];
  turn: number;
  known: boolean;
  neighbours: boolean;
  decimal: boolean;
  timed: boolean;
  values: (number | string | null | (number | string | null)[])[] | null;
  buffer: number | null;
  source: [line: number, text: string][] | null;
  failure: Failure | null;
  counters?: [rounds: number, messages: number, bytes: number];
  missing?: number;
  wrong?: string; // what Python says of a result that is wrong
  byLanding?: Move[];
  span?: number;
}

export interface Card {
  own?: boolean;
  chunks: number[];
  terms: Terms[];
}

/** What is held and under way at one moment. `rounds`: the round that each rank is in, in real time only. */
export interface Scene {
  held: Terms[];
  moves: Move[];
  flights: { move: Move; u: number; waits?: boolean }[];
  changed: (Change & { r: number })[];
  cards: Record<number, Card>;
  queued: Record<number, number>;
  failure: Failure | null;
  rounds?: number[];
  stop?: Stop; // absent in real time
  done?: number; // rounds whose messages have arrived
}

export type Point = [x: number, y: number];

/** One chunk's slots: `perRow` of them, each w by h, in a box. */
export interface Slots {
  boxW: number;
  boxH: number;
  perRow?: number;
  w?: number;
  h?: number;
}

/** Where everything of a stage stands, in pixels. */
export interface Plan {
  kind: "none" | "slots" | "counts" | "bars";
  alone: boolean;
  stacked: boolean;
  ghost: number;
  x0: number;
  y0: number;
  col: number;
  pitch: number;
  width: number;
  height: number;
  cell: Slots;
  face?: Slots;
  card?: { w: number; h: number };
  terse?: boolean;
  stripY?: number;
  ringW?: number;
  rx?: number;
  ry?: number;
  cx?: number;
  cy?: number;
  colX(rank: number): number;
  rowY(chunk: number): number;
  cellAt(rank: number, chunk: number): Point;
  place(rank: number): Point;
}
