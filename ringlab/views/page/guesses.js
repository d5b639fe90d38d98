// Predictions on a page without a kernel. The page holds the answers already, so a lesson stands still at a question
// until somebody has guessed, or says that they would rather read on.

import guess from "../widgets/guess.js";
import { keep, recall } from "./memory.js";
import { modelOf } from "./model.js";

// What is hidden like this can still be found by the browser's own search, which then shows it.
const hide = (node, hidden) => (hidden ? node.setAttribute("hidden", "until-found") : node.removeAttribute("hidden"));

// A question with a button for each choice, as in the lab.
// say(text) hears the guess. Gives the function that shows the answer to a guess, or to none ("").
// Given null, that function asks again.
function withButtons(place, { question, labels, right, answer }, say) {
  const state = { question, labels, guess: -1, right: -1, answer: "", urged: false };
  const { model, change } = modelOf(state, ({ choice }) => say(labels[choice]));
  guess.render({ model, el: place });
  return (text) => change(text === null ? { guess: -1, right: -1, answer: "" } : { guess: labels.indexOf(text), right, answer });
}

// A question whose answer is typed: a number, or an order of many things. `typed` says which.
function withField(place, { question, typed, answer }, say) {
  const [form, label, status] = ["form", "label", "p"].map((name) => document.createElement(name));
  const field = document.createElement("input");
  const button = document.createElement("button");
  form.className = "ringlab-guess typed";
  field.className = "ringlab-number";
  label.textContent = question;
  Object.assign(field, { autocomplete: "off", placeholder: typed });
  button.textContent = "That is my guess";
  status.setAttribute("role", "status");
  label.append(field);
  form.append(label, button, status);
  place.append(form);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (field.value.trim() && !button.disabled) say(field.value.trim());
  });
  return (text) => {
    const answered = text !== null;
    Object.assign(field, { value: text ?? "", readOnly: answered });
    button.disabled = answered;
    status.textContent = answered ? `${text ? `You said ${text}` : "No guess this time"}. The answer: ${answer}.` : "";
  };
}

// Makes all questions live. Gives { open, stopAt, restore }: open() shows the whole lesson, and stopAt(node) goes back
// to withholding, except up to that node. restore() shows the guesses that are in memory.
export function ask(main) {
  const cells = [...main.querySelectorAll(":scope > .cell")];
  const waiting = new Map(); // number of a question -> what shows its answer, until it is answered
  const questions = []; // { place, told, reveal }
  const gates = new Map(); // number of a question -> the notice that stands in for what it withholds
  const entries = new Set(); // cells that the reader has jumped to
  let free = false;
  let lastSeen = null; // the step at which a projection was left

  const isSeen = (node) =>
    lastSeen && (lastSeen.contains(node) || lastSeen.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_PRECEDING);
  const isAnswerSeen = (number) =>
    cells.some((cell) => cell.dataset.answers?.split(" ").includes(number) && isSeen(cell.querySelector(".outputs > :last-child") ?? cell));

  const openQuestions = (node) =>
    [...node.querySelectorAll("[data-question]")].map((place) => place.dataset.number).filter((number) => waiting.has(number));

  function gateOf(number) {
    if (gates.has(number)) return gates.get(number);
    const gate = Object.assign(document.createElement("div"), { className: "gate" });
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Skip this question" });
    gate.append("Answer the question above to continue.", button);
    button.addEventListener("click", () => {
      const place = main.querySelector(`[data-number="${number}"]`);
      answer(number, "");
      show();
      place.tabIndex = -1;
      place.focus();
    });
    return gates.set(number, gate).get(number);
  }

  // An unanswered question withholds everything after it, including the later outputs of its own cell.
  // What a class has seen stays in view, so a question that it has passed withholds only the rest.
  function show() {
    let closed = false;
    let passed = null; // the number of such a question
    let above = null; // the last cell in view
    function close(number) {
      above.append(gateOf(number));
      [closed, passed] = [true, null];
    }
    for (const gate of gates.values()) gate.remove();
    for (const cell of cells) {
      if (passed && !isSeen(cell)) close(passed);
      closed &&= !entries.has(cell);
      hide(cell, closed);
      if (closed) continue;
      above = cell;
      for (const output of cell.querySelectorAll(":scope > .outputs > *")) {
        if (passed && !isSeen(output)) close(passed);
        hide(output, closed);
        const { number } = output.dataset;
        if (closed || free || !waiting.has(number)) continue;
        if (!isSeen(output)) close(number);
        else if (!isAnswerSeen(number)) passed ??= number;
      }
    }
  }

  function answer(number, text) {
    waiting.get(number)(text);
    waiting.delete(number);
  }

  function open() {
    [free, lastSeen] = [true, null];
    entries.clear();
    show();
  }

  function stopAt(node) {
    [free, lastSeen] = [false, node];
    show();
  }

  function readFrom(node) {
    const cell = node.closest(".cell");
    if (!cell) return;
    const start = cells.indexOf(cell);
    // A jump to between a question and its answer passes over that question.
    const answeredLater = cells.slice(start).flatMap((later) => later.dataset.answers?.split(" ") ?? []);
    for (const number of cells.slice(0, start).flatMap(openQuestions)) if (answeredLater.includes(number)) answer(number, "");
    entries.add(cell);
    free = false;
    show();
  }

  for (const place of main.querySelectorAll("[data-question]")) {
    const told = JSON.parse(place.dataset.question);
    const number = place.dataset.number;
    const say = (text) => {
      keep(told.question, text);
      answer(number, text);
      show();
    };
    place.replaceChildren();
    questions.push({ place, told, reveal: (told.typed ? withField : withButtons)(place, told, say) });
  }

  function restore() {
    for (const { place, told, reveal } of questions) {
      const before = recall(told.question);
      const answered = before !== null && (told.typed || told.labels.includes(before));
      place.querySelector("[role=status]").ariaLive = answered ? "off" : null; // an earlier visit's guess is no news
      waiting.set(place.dataset.number, reveal);
      if (answered) answer(place.dataset.number, before);
      else reveal(null);
    }
  }

  const again = document.getElementById("again"); // for the next reader at the same machine
  again.hidden = questions.length === 0;
  again.addEventListener("click", () => {
    for (const { told } of questions) keep(told.question, null);
    location.reload();
  });

  // Whoever looks for something further down gets there.
  const target = () => location.hash.length > 1 && document.getElementById(decodeURIComponent(location.hash.slice(1)));
  function follow() {
    const wanted = target();
    if (!wanted || !wanted.closest("[hidden]")) return;
    readFrom(wanted);
    wanted.scrollIntoView();
  }
  document.addEventListener("beforematch", (event) => readFrom(event.target));
  addEventListener("hashchange", follow);
  restore();
  show();
  follow();
  return { open, stopAt, restore };
}
