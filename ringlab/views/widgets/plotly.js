// What Plotly's charts need from any page that shows them: its colours, enough room, and a swipe that scrolls.

import STYLE from "./plotly.css";
import { isFirst } from "./keeping.js";

export function adaptCharts() {
  if (!isFirst("charts")) return;
  document.head.appendChild(document.createElement("style")).append(STYLE);
  // Plotly would take the touch for a zoom. A tap still reaches it, as a mouse event, and shows the hover label.
  const plots = ":is(.figure,.jp-Notebook:has([class*=ringlab-])) .draglayer";
  addEventListener("touchstart", (/** @type {any} */ event) => event.target.closest(plots) && event.stopPropagation(), true);
}
