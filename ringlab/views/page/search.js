// The search in the header. The words of all pages come as a script: a page from a folder may not fetch anything.

const MOST = 30;
const ROOM = 90; // letters around the first word that was found
const PHRASE_OR_WORD = /["“”„«»]([^"“”„«»]*)["“”„«»]|\S+/g;
const PUNCTUATION = /^["'`“”„‘’«»¿¡([]+|["'`“”„‘’«».,;:!?…()[\]]+$/g; // around a word; that inside it, as in rl.run, counts

// What stands in quotation marks is one word.
export const wordsOf = (text) =>
  [...text.toLowerCase().matchAll(PHRASE_OR_WORD)]
    .map(([word, phrase]) => (phrase ?? word).trim().replace(/\s+/g, " ").replace(PUNCTUATION, ""))
    .filter(Boolean);

// Parts of pages, { page, anchor, title, text, folded }, that have all the words; those with a word in their title
// first, and then those that use the words most often. What is folded is searched, but never shown.
export function find(parts, words) {
  const has = (text, word) => text.toLowerCase().includes(word);
  const found = parts.filter(({ title, text, folded = "" }) => words.every((word) => has(`${title} ${text} ${folded}`, word)));
  const weight = ({ title }) => words.filter((word) => has(title, word)).length;
  const uses = ({ text }) => words.reduce((sum, word) => sum + text.toLowerCase().split(word).length, 0);
  return found.sort((a, b) => weight(b) - weight(a) || uses(b) - uses(a));
}

// What stands around the first of the words, as [text, whether it is one of them] pairs.
export function around(text, words) {
  const places = words.map((word) => text.toLowerCase().indexOf(word)).filter((place) => place >= 0);
  const from = Math.max(0, Math.min(...places, text.length) - ROOM);
  const begin = from && text.indexOf(" ", from) + 1;
  const whole = text.slice(begin);
  const piece = whole.length > 3 * ROOM ? whole.slice(0, 3 * ROOM).replace(/\s\S*$/, " …") : whole;
  const marks = new RegExp(`(${words.map((word) => word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&")).join("|")})`, "giu");
  return piece.split(marks).map((part, number) => [part, number % 2 === 1]);
}

export function listen() {
  const field = /** @type {HTMLInputElement} */ (document.getElementById("search"));
  if (!field) return;
  const results = document.getElementById("results");
  let parts = null; // until the first search has loaded them
  const list = document.getElementById("found");
  const said = document.getElementById("count");

  function item({ page, anchor, title, text }, words) {
    const [entry, link, piece] = ["li", "a", "p"].map((name) => document.createElement(name));
    /** @type {HTMLAnchorElement} */ (link).href = `${page}#${anchor}`;
    link.textContent = title;
    for (const [part, marked] of around(text, words)) {
      const node = document.createElement(marked ? "mark" : "span");
      node.textContent = String(part);
      piece.append(node);
    }
    entry.append(link, piece);
    return entry;
  }

  function load() {
    const script = Object.assign(document.createElement("script"), { src: "assets/search.js" });
    script.addEventListener("load", () => {
      parts = /** @type {any} */ (window).ringlabParts;
      look();
    });
    document.head.append(script);
  }

  function look() {
    const words = wordsOf(field.value);
    results.hidden = !words.length || !parts;
    if (results.hidden) return;
    const found = find(parts, words);
    list.replaceChildren(...found.slice(0, MOST).map((part) => item(part, words)));
    const more = found.length > MOST ? `, the first ${MOST} shown` : "";
    said.textContent = `${found.length || "No"} ${found.length === 1 ? "result" : "results"}${more}`;
  }

  // The arrow keys lead from the field through the results.
  function move(event) {
    const stops = [field, ...list.querySelectorAll("a")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops[stops.indexOf(event.target) + step]?.focus();
    else if (event.key === "Escape") {
      field.focus();
      results.hidden = true;
    } else if (event.key === "Enter" && event.target === field) look();
    else return;
    event.preventDefault();
  }

  const leave = ({ target }) => (results.hidden ||= !field.form.contains(target));
  field.addEventListener("focus", load, { once: true });
  for (const name of ["input", "focus"]) field.addEventListener(name, look);
  field.form.addEventListener("keydown", move);
  field.form.addEventListener("submit", (event) => event.preventDefault());
  for (const name of ["pointerdown", "focusin"]) addEventListener(name, leave);
  list.addEventListener("click", () => (results.hidden = true));
  field.value = new URLSearchParams(location.search).get("q") ?? "";
  if (field.value) field.focus();
}
