// The explorer's Python with its Copy button, and what ipywidgets lacks in the panel around it: the course's colours,
// a live region, and names and states for screen readers.

import COLOURS from "../built/frame-colours.css";
import { button, makeTheme } from "../player/frame.js";
import { element, html } from "../player/glyphs.js";
import PLAYER from "./explorer_player.css";
import { hear } from "./hearing.js";
import { currentCell } from "./in_view.js";

const compact = new CSSStyleSheet();
compact.replaceSync(PLAYER);

function adapt(panel) {
  const player = panel.querySelector(".ringlab-player")?.shadowRoot;
  if (player && !player.adoptedStyleSheets.length) player.adoptedStyleSheets = [compact];
  for (const toggle of panel.querySelectorAll(".widget-toggle-button"))
    toggle.setAttribute("aria-pressed", toggle.classList.contains("mod-active"));
  const [handle, readout] = [".noUi-handle", ".widget-readout"].map((part) => panel.querySelector(part));
  if (!handle || !readout) return;
  readout.contentEditable = "false"; // it would silently refuse any number that is not a stop of the slider
  if (handle.ariaValueText !== readout.textContent || !handle.ariaLabel)
    element(handle, { "aria-label": "Ranks", "aria-valuetext": readout.textContent }, []);
}

// The panel fills the window, and replaces a taller static copy, so Jupyter may have scrolled past all of it.
function bringIntoView(panel) {
  const cell = currentCell(panel);
  if (!cell) return;
  const settling = new ResizeObserver(() => {
    panel.scrollIntoView({ block: "nearest" });
    panel.firstElementChild?.scrollIntoView({ block: "nearest" });
  });
  settling.observe(cell);
  for (const type of ["keydown", "pointerdown", "wheel"])
    addEventListener(type, () => settling.disconnect(), { capture: true, once: true });
}

function adopt(panel, signal) {
  const theme = makeTheme(panel, panel, (target, type, act) => target.addEventListener(type, act, { signal }));
  const changes = new MutationObserver(() => adapt(panel));
  changes.observe(panel, { subtree: true, childList: true, attributeFilter: ["class", "aria-valuetext"] });
  // The page holds the next cell in place, so a panel that grows would push the control in use out of the window.
  const inUse = () => panel.querySelector(":is(.ringlab-ask, .ringlab-controls):focus-within");
  const grown = new ResizeObserver(() => requestAnimationFrame(() => inUse()?.scrollIntoView({ block: "nearest" })));
  grown.observe(panel);
  signal.addEventListener("abort", () => (changes.disconnect(), grown.disconnect(), theme.leave()));
  adapt(panel);
  bringIntoView(panel);
  return theme;
}

function render({ model, el }) {
  const code = html("pre", { hidden: "" });
  const spoken = html("div", { class: "ringlab-spoken", role: "status" });
  const copy = button("Copy", copyCode, { hidden: "" });
  el.classList.add("ringlab-code");
  el.append(html("style", {}, COLOURS.replaceAll(".frame", ".ringlab-explorer")), copy, code, spoken);

  function toggleCode() {
    code.hidden = copy.hidden = !model.get("shown");
    code.scrollIntoView({ block: "nearest" });
  }

  async function copyCode() {
    try {
      await navigator.clipboard.writeText(code.textContent);
    } catch {
      getSelection().selectAllChildren(code); // where the page may not use the clipboard, a selection can be copied
      if (!document.execCommand("copy")) return;
    }
    copy.textContent = spoken.textContent = "Copied";
  }

  function show() {
    code.textContent = model.get("code");
    copy.textContent = "Copy";
  }

  function speak() {
    spoken.textContent = model.get("spoken");
    const measured = el.previousElementSibling?.querySelector("p");
    if (measured?.textContent === spoken.textContent) measured.scrollIntoView({ block: "nearest" });
  }

  const ended = new AbortController();
  let theme = null;
  const attached = new ResizeObserver(() => {
    const panel = el.closest(".ringlab-explorer");
    if (!panel?.isConnected) return;
    theme ??= adopt(panel, ended.signal);
    theme.watch();
  });
  attached.observe(el);
  const heard = { "change:code": show, "change:spoken": speak, "change:shown": toggleCode };
  for (const name in heard) model.on(name, heard[name]);
  show();
  toggleCode();
  return () => {
    ended.abort();
    attached.disconnect();
    for (const name in heard) model.off(name, heard[name]);
  };
}

export default { initialize: ({ model }) => void hear(model), render };
