// What lives on a page that `ringlab export` makes. It stands first in the body, so that the page has its colours
// before anything is seen; the rest begins when all is there.

import { sidebar } from "./contents.js";
import { draw } from "./figures.js";
import { typeset } from "./formulas.js";
import { ask } from "./guesses.js";
import { keepPlayInView } from "./play.js";
import { project } from "./projector.js";
import { replay } from "./recording.js";
import * as search from "./search.js";
import { survey } from "./survey.js";
import * as theme from "./theme.js";

// What is wider than its place can be scrolled by keys, too.
function reachable() {
  for (const node of document.querySelectorAll("pre, table, .figure, .formula.display, .html, .text")) {
    if (node.scrollWidth > node.clientWidth) node.setAttribute("tabindex", "0");
    else node.removeAttribute("tabindex");
  }
}

// Printed sentences may be broken on a narrow screen, columns may not.
function breakable() {
  for (const node of document.querySelectorAll(".outputs pre")) {
    node.classList.toggle("sentences", !/\S {2,}\S/.test(node.textContent));
  }
}

theme.paint();
keepPlayInView();
addEventListener("DOMContentLoaded", () => {
  theme.listen();
  const main = document.querySelector("main.lesson");
  sidebar();
  breakable();
  typeset();
  document.querySelectorAll("[data-recording]").forEach(replay);
  if (main) {
    const restoreSurvey = survey(main);
    const { open, stopAt, restore } = ask(main);
    project(main, { open, stopAt, restore: () => (restoreSurvey(), restore()) });
  }
  search.listen();
  new ResizeObserver(reachable).observe(document.body);
});
addEventListener("load", draw);
