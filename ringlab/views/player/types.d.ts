// What the modules hand each other, for who reads them and for `npm run types`.

/** Whose gradients are in a sum. `counts[r]`: how often rank r is in; `most`: the highest of them. */
export interface Terms {
  text: string;
  counts: number[];
  ranks: number[];
  most: number;
  complete: boolean;
  unknown?: boolean; // the trace cannot see this sum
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
  code?: string[]; // of a failed check: the lines that it blames
  text: string;
  waiting: number[][]; // [who, for whom, for which chunk]
}

/** What is shown of a chunk's numbers while it is followed; made by _followed.py. */
export interface Followed {
  carried: Record<string, string>; // the value of each message, by its receiver's "rank place"
  notes: Record<string, string[]>; // by round, or "done": a heading and the line below it
  end: string; // the last sentence of a run that succeeded
}

/** The numbers that the ranks recorded, as texts; made by _numbers.py. */
export interface Numbers {
  cells?: [done: number, elements: string, first: string, short: string][][]; // the states of each rank and chunk
  landings?: Record<string, string[]>; // by "rank place chunk": what came, and the arithmetic
  roundings?: [round: number, rank: number, chunk: number, sentence: string, overflowed: boolean][];
  start?: string; // what happened to the numbers before the first message
  end?: string; // and after the last
  followed?: Followed[]; // by chunk
}

/** A run of P ranks, C chunks and R rounds, unpacked by `readRun` from what encoding.py wrote. */
export interface Run {
  name: string;
  P: number;
  C: number;
  R: number;
  op: string;
  division?: string[]; // the heading and the equation that end a mean
  phases: string; // a letter per round: a adding, c copying, m mixed, v moving
  phaseNames?: Record<string, string>;
  moves: Move[];
  rounds: Round[];
  holds: Terms[][]; // after round t: holds[t + 1][rank * C + chunk]
  stops: Stop[];
  turn: number;
  known: boolean;
  neighbours: boolean;
  doubled: boolean; // some rank is counted twice somewhere
  shape: string | null; // see topology.py
  plans: { buffers: (Plan | null)[]; matrix: Plan[]; single?: Plan[] }; // by page width, the widest first
  clock?: string;
  latest?: { count: number; held: Terms[]; rounds: number[] };
  look: "digits" | "values" | "first" | "segments" | "shades" | "blocks"; // of the plan in use
  empty: number[]; // chunks without elements
  colour?: string; // of a run beside another
  timed: boolean;
  values: (number | number[])[] | null;
  numbers: Numbers;
  masked?: string; // what to say if some sums are not known
  unseen?: string[]; // "rank place" of the receives whose effect is not known
  buffer: number | null;
  source: [line: number, text: string][] | null;
  failure: Failure | null;
  counters?: [rounds: number, messages: number, bytes: number];
  missing?: number;
  wrong?: string; // what Python says of a result that is wrong
  held?: string; // such as "a rounded sum", if the ranks do not end with the exact result
  goal?: string; // what is computed, if not `op`: gossip gives the mean
  promise?: string; // a sentence on what must happen, if not every rank is to end with the result
  kept?: string; // a sentence that says that it has happened
  byLanding?: Move[];
  span?: number;
}

/** What is held and under way at one moment. `rounds`: the round that each rank is in, in real time only. */
export interface Scene {
  held: Terms[];
  moves: Move[];
  flights: { move: Move; u: number; waits?: boolean }[];
  changed: (Change & { r: number })[];
  queued: Record<number, number>;
  failure: Failure | null;
  rounds?: number[];
  now?: number; // in real time only
  stop?: Stop; // absent while real time runs
  done: number; // rounds whose messages have arrived
}

export type Point = number[]; // x, y
export type Box = number[]; // x, y, width, height
export type Curve = [start: Point, control: Point, end: Point];

/** The rows of a card: `count` bars of one `seg` per rank, each `tall`, one every `pitch`. A single row is the chunk that is
 * followed or, without labels, a whole buffer. */
export interface Rows {
  left: number;
  top: number;
  seg: number;
  count: number;
  pitch: number;
  tall: number;
  labels: boolean; // rows have names and marks
  digits: number; // font size of the digits of the sum in the segments, or 0
  inputs: boolean; // the title says what the rank started with
  value: number; // width of the column of values, or 0
  first?: number; // of recorded numbers: 1 if only the first element of a row fits, 2 if only with fewer digits
  font?: number; // size of these numbers, if they are enlarged
  shrink: number; // scale of a message between two cards
}

/** Where everything of a stage stands, in pixels; made by geometry.py. Ranks are cards if it has `rows`, else dots. */
export interface Plan {
  w: number;
  h: number;
  places?: Point[]; // the centre of each rank
  card?: Point; // its size
  links?: number[][]; // from, to, whether it is one-way, then the three points of its curve
  labels?: [number, number, string][]; // the round of each link, shown at rest
  groups?: Box[];
  centre?: Point | null; // room for the name of the phase, or for a note on the followed chunk
  squeeze?: string; // the transform with which the longest note fits
  rows?: Rows;
  matrix?: Box; // its first cell
  block?: number; // messages are squares, whose side is this times the square root of their bytes
}

/** A part of the picture. A parcel moves one message with `at`, or all of them with `all`. */
export interface View {
  draw(scene: Scene, view: any): void;
  parcels(scene: Scene, view: any): { node: SVGElement; at?(u: number): void; all?(us: number[]): void }[];
}
