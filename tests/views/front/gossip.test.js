// What is said of gossip, and where its messages are.

import assert from "node:assert/strict";
import test from "node:test";
import { colourOf, left, placeOf, sentence, short } from "../../../ringlab/views/player/gossip.js";

const stop = (k, values, off, apart = off, calls = []) => ({ k, values, off, apart, calls });
const data = { mean: 1, stops: [stop(0, [0, 2], 1), stop(1, [0.5, 1.5], 0.5), stop(2, [1, 1], 0)] };

test("every state has its sentence", () => {
  assert.equal(sentence(data, 0), "At the start: values range from 0 to 2; the mean is 1.");
  assert.equal(sentence(data, 1), "After round 1: values range from 0.5 to 1.5; 50 % of the initial error remains.");
  assert.equal(sentence(data, 2), "After round 2: every rank holds 1; none of the initial error remains.");
});

test("lost messages and a wrong mean are told", () => {
  const wrong = { mean: 1, stops: [data.stops[0], stop(9, [1.2, 1.2], 0.2, 1e-9, [[0, 1, 1], [1, 0, 0]])] };
  const said = sentence(wrong, 1);
  assert.match(said, /1 of 2 messages were lost\./);
  assert.match(said, /They agree, but not on the mean, which is 1\./);
});

test("numbers stay short", () => {
  assert.deepEqual([0, 1 / 3, 12345, 1e-9].map(short), ["0", "0.333", "12300", "1e-9"]);
  assert.deepEqual([1, 0.123, 0.001, 0].map(left), ["100 %", "12 %", "0.001", "none"]);
});

test("a colour goes from cold through pale to warm", () => {
  assert.deepEqual([-1, 0, 5].map(colourOf), ["rgb(91 155 234)", "rgb(238 238 242)", "rgb(247 183 51)"]);
});

test("a message goes from its sender to its receiver, in a torus over the edge", () => {
  const row = { places: [[0, 0], [0.5, 0], [1, 0]], wraps: [1.5, 2] };
  assert.deepEqual([0, 0.25, 1].map((t) => placeOf(row, 0, 1, t)[0]), [0, 0.125, 0.5]);
  assert.deepEqual([0, 0.25, 0.75, 1].map((t) => placeOf(row, 0, 2, t)[0]), [0, -0.125, 1.125, 1]);
  assert.equal(placeOf({ ...row, wraps: null }, 0, 2, 0.25)[0], 0.25);
});
