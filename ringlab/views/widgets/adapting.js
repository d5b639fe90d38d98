// What charts and widgets need from any page that shows them: its colours, enough room, and a swipe that scrolls.

import { followTheme, pageTheme } from "../player/host.js";
import EDITORS from "./editors.css";
import STYLE from "./plotly.css";
import { isFirst } from "./keeping.js";

function markTheme() {
  const { program, dark } = pageTheme();
  if (program === "editor") document.body.dataset.ringlabTheme = dark ? "dark" : "light";
}

export function adaptPage() {
  if (!isFirst("charts")) return;
  document.head.appendChild(document.createElement("style")).append(STYLE, EDITORS);
  followTheme(markTheme, (target, type, act) => target.addEventListener(type, act)).watch();
  markTheme();
  // On a chart that can be zoomed, Plotly would take the touch for that.
  const plots = ":is(.figure,.jp-Notebook:has([class*=ringlab-])) .draglayer";
  const zooms = (node) => node.closest(plots) && node.closest(".js-plotly-plot").layout.dragmode !== false;
  addEventListener("touchstart", (event) => zooms(event.target) && event.stopPropagation(), true);
}
