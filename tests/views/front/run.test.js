// The recorded run and its scenes, from a ring of three ranks that hold 1, 10 and 100.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { chunkName, numberText, valueIn } from "../../../ringlab/views/player/run.js";
import { readRun, sceneAtStop, sceneAtTime } from "../../../ringlab/views/player/run.js";

const data = () => JSON.parse(readFileSync(new URL("ring_of_three.json", import.meta.url), "utf8"));
const texts = (held) => held.map((terms) => terms.text).join(" ");

test("after each round every rank holds what it received or added", () => {
  assert.deepEqual(readRun(data()).holds.map(texts), [
    "0 0 0 1 1 1 2 2 2",
    "0 0 0,2 0-1 1 1 2 1-2 2",
    "0 0-2 0,2 0-1 1 0-2 0-2 1-2 2",
    "0-2 0-2 0,2 0-1 0-2 0-2 0-2 1-2 0-2",
    "0-2 0-2 0-2 0-2 0-2 0-2 0-2 0-2 0-2",
  ]);
});

test("the player stops before, between adding and copying, and after", () => {
  const stops = readRun(data()).stops.map(({ kind, t }) => `${kind} ${t}`);
  assert.deepEqual(stops, ["start -1", "round 0", "round 1", "turn 1", "round 2", "round 3", "done 3"]);
});

test("a gradient that came in twice is told from a whole sum", () => {
  const twice = data();
  twice.terms[4] = "0x2,1-2";
  const held = readRun(twice).holds.at(-1)[0];
  assert.deepEqual([held.counts, held.most, held.complete], [[2, 1, 1], 2, false]);
});

test("a value is the sum of its terms, or their largest", () => {
  const run = readRun(data());
  const terms = run.holds[1][5 + 2]; // rank 2, chunk 1: ranks 1 and 2
  assert.equal(valueIn(run, terms, 1), 110);
  assert.equal(valueIn({ ...run, op: "max" }, terms, 1), 100);
  assert.equal(valueIn({ ...run, values: [1, [10, 20, 10], 100] }, terms, 1), 120);
});

test("in flight a chunk is still as it was; at rest the change has its sign", () => {
  const run = readRun(data());
  const [flying, rest] = [sceneAtStop(run, 2, true), sceneAtStop(run, 2, false)];
  assert.equal(texts(flying.held), texts(run.holds[1]));
  assert.deepEqual(flying.flights.map(({ move }) => move.n), [3, 4, 5]);
  assert.equal(texts(rest.held), texts(run.holds[2]));
  assert.deepEqual(rest.changed.map(({ r, c, sign }) => [r, c, sign]), [[1, 2, "+"], [2, 0, "+"], [0, 1, "+"]]);
  assert.deepEqual(sceneAtStop(run, 4, false).changed.map(({ sign }) => sign), ["=", "=", "="]);
});

test("in real time a message that nobody asked for yet queues", () => {
  const timed = data();
  timed.moves.forEach((move, n) => move.push([10 * n, 10 * n + 4, 10 * n + 6, 10 * n + 8])); // sent, left, asked, taken
  const run = readRun(timed);
  assert.deepEqual(sceneAtTime(run, 2).flights.map(({ u, waits }) => [u, waits]), [[0.5, undefined]]);
  assert.deepEqual(sceneAtTime(run, 5).queued, { 1: 1 });
  assert.deepEqual(sceneAtTime(run, 18).rounds, [0, 1, 1]);
});

test("numbers are written in full and chunks have names", () => {
  const numbers = [0, -12, 1234567, null];
  assert.deepEqual(numbers.map((x) => numberText(x)), ["0", "-12", "1234567", "?"]);
  const halves = { ...readRun(data()), C: 6 };
  assert.deepEqual([0, 5].map((c) => chunkName(halves, c)), ["c0a", "c2b"]);
});
