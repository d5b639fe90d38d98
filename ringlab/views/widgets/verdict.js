// Runs after the banner of a check. If the student has just run the cell, it shows and announces the verdict.

import { guardPlainOutputs } from "./keeping.js";

const MARGIN = 8;

// Jupyter holds the next cell in place while an output grows, which pushes the output's start out of the window. The
// hints and the replay arrive later, so this goes on until the student does something.
function keepInView(banner, cell, scroller) {
  const observer = new ResizeObserver(() => {
    const [view, first, whole] = [scroller, banner, cell].map((node) => node.getBoundingClientRect());
    if (!first.height || whole.bottom < view.top - 5 * MARGIN || whole.top > view.bottom) return; // reading elsewhere
    scroller.scrollTop += Math.min(first.top - view.top - MARGIN, Math.max(0, whole.bottom - view.bottom));
  });
  observer.observe(cell);
  for (const type of ["keydown", "pointerdown", "wheel"])
    addEventListener(type, () => observer.disconnect(), { capture: true, once: true });
}

// Screen readers announce a change in a live region, but often not a region that arrives with its text.
function announce(banner) {
  const region = document.body.appendChild(document.createElement("div"));
  region.setAttribute("aria-live", "polite");
  region.style.cssText = "position:fixed;top:0;clip-path:inset(50%)";
  const sentence = () => banner.parentNode?.querySelector("p")?.textContent ?? "";
  setTimeout(() => region.append(`${banner.textContent}. ${sentence()}`), 300);
  setTimeout(() => region.remove(), 20000);
}

guardPlainOutputs();
const banner = document.currentScript?.previousElementSibling;
const cell = banner?.closest(".jp-Cell:is(.jp-mod-active,:has(+.jp-mod-active))");
if (cell) {
  announce(banner);
  const scroller = cell.closest(".jp-WindowedPanel-outer");
  if (scroller) keepInView(banner, cell, scroller);
}
