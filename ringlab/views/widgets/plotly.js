// What Plotly's charts need from any page that shows them: its colours, enough room, and a swipe that scrolls.

import STYLE from "./plotly.css";
import { isFirst } from "./keeping.js";

export function adaptCharts() {
  if (!isFirst("charts")) return;
  document.head.appendChild(document.createElement("style")).append(STYLE);
  // On a chart that can be zoomed, Plotly would take the touch for that.
  const plots = ":is(.figure,.jp-Notebook:has([class*=ringlab-])) .draglayer";
  const zooms = (node) => node.closest(plots) && node.closest(".js-plotly-plot").layout.dragmode !== false;
  addEventListener("touchstart", (event) => zooms(event.target) && event.stopPropagation(), true);
}
