// Runs after the banner of a check. If the student has just run the cell, it shows and announces the verdict.

import { currentCell, keepInView, showOpenedReplay } from "./in_view.js";
import { guardPlainOutputs, isFirst } from "./keeping.js";
import { adaptPage } from "./adapting.js";

// Screen readers announce a change in a live region, but often not a region that arrives with its text.
function announce(banner) {
  const region = document.body.appendChild(document.createElement("div"));
  region.setAttribute("aria-live", "polite");
  region.style.cssText = "position:fixed;top:0;clip-path:inset(50%)";
  const sentence = () => banner.parentNode?.querySelector("p")?.textContent ?? "";
  setTimeout(() => region.append(`${banner.textContent}. ${sentence()}`), 300);
  setTimeout(() => region.remove(), 20000);
}

adaptPage();
guardPlainOutputs();
if (isFirst("replays")) addEventListener("toggle", showOpenedReplay, true);
const banner = document.currentScript?.previousElementSibling;
if (currentCell(banner)) {
  announce(banner);
  keepInView(banner, banner.textContent.includes("Failed"));
}
