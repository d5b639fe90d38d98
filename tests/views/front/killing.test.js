// The living ring: where its cards stand, and its curve.

import assert from "node:assert/strict";
import { test } from "node:test";
import { curve, label, links, place, ticks } from "../../../ringlab/views/widgets/killing.js";

test("ranks stand clockwise from the top, wherever they have come from", () => {
  const rounded = (number, count) => place(number, count).map(Math.round);
  assert.deepEqual([0, 1, 2, 3].map((rank) => rounded(rank, 4)), [[50, 14], [84, 50], [50, 86], [16, 50]]);
  assert.deepEqual(rounded(1, 2), [50, 86]);
  assert.deepEqual(rounded(0, 1), [50, 14]);
});

test("the curve begins at the left and reaches the right with the last step", () => {
  const { path, x, up } = curve([[0, 2], [10, 1], [20, 0]], 20);
  assert.equal(path, "M52.0 20.0L228.0 119.0L404.0 218.0");
  assert.equal(x(20), 404);
  assert.deepEqual(up, [0, 0.5, 1, 1.5, 2]);
  assert.deepEqual(ticks(240), [0, 50, 100, 150, 200, 250]);
  assert.equal(curve([], 0).path, "");
});

test("the ring bypasses a dead rank, and a renumbered rank shows its original number", () => {
  const cards = [0, 1, 2, 2].map((rank, original) => ({ rank, original, alive: original !== 2 }));
  assert.deepEqual(links(cards), [[0, 1], [1, 3], [3, 0]]);
  assert.deepEqual(links(cards.slice(0, 1)), []);
  assert.deepEqual(cards.map(label), ["rank 0", "rank 1", "rank 2", "rank 2 (was 3)"]);
  assert.equal(label({ rank: 1, original: null }), "rank 1 (new)");
});
