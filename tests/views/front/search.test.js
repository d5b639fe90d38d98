import assert from "node:assert/strict";
import test from "node:test";
import { around, find, wordsOf } from "../../../ringlab/views/page/search.js";

const PARTS = [
  { title: "Rivals", text: "A ring is slow with small buffers." },
  { title: "The ring", text: "Who owns which chunk?" },
  { title: "Star", text: "Everybody asks rank 0." },
];

test("a part is found when it has all the words, those with a word in their title first", () => {
  const found = (text) => find(PARTS, wordsOf(text)).map(({ title }) => title);
  assert.deepEqual(found(" Ring "), ["The ring", "Rivals"]);
  assert.deepEqual(found("ring CHUNK"), ["The ring"]);
  assert.deepEqual(found("ring 0"), []);
});

test("punctuation around a word is left out, and quotation marks make a phrase", () => {
  const found = (text) => find(PARTS, wordsOf(text)).map(({ title }) => title);
  for (const text of ["ring?", "(ring),", '"ring', "'ring'", "`ring()`", "ring ?"]) assert.deepEqual(found(text), ["The ring", "Rivals"]);
  for (const text of ['"small  buffers"', "“Small buffers.” ring", "'small buffers'"]) assert.deepEqual(found(text), ["Rivals"]);
  assert.deepEqual(found('"buffers small"'), []);
  assert.deepEqual(wordsOf("rl.run() 0.5 all-reduce"), ["rl.run", "0.5", "all-reduce"]);
});

test("what is shown begins at a whole word before the first one that was found, and marks all of them", () => {
  const text = `${"before ".repeat(30)}f(x) and more f(x)`;
  const shown = around(text, ["f(x)"]);
  assert.match(String(shown[0][0]), /^(before ){12}$/);
  assert.deepEqual(shown.slice(1, 4), [["f(x)", true], [" and more ", false], ["f(x)", true]]);
  assert.deepEqual(around("nothing here", ["title"]), [["nothing here", false]]);
});
