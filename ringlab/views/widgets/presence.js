// The last child of the box that frontend.Output displays. While a kernel is connected it shows that box and hides the
// static copy in the output before it; otherwise it does the reverse.

import { hear } from "./hearing.js";
import { keepInView } from "./in_view.js";
import { guardPlainOutputs, keepToItself } from "./keeping.js";
import { adaptPage } from "./adapting.js";
import { giveKeys } from "./sliders.js";

const POLL_MS = 500; // no event covers all the ways in which front ends lose a kernel
const DISCONNECTED = "These controls are not connected to a kernel. Run this cell again.";

// The number fields of Colab's widget manager swallow Enter, and would otherwise send their value only on losing focus.
function commitOnEnter({ key, target }) {
  if (key === "Enter" && target.type === "number") target.dispatchEvent(new Event("change", { bubbles: true }));
}

async function render({ model, el }) {
  const whole = await hear(model);
  const still = `.ringlab-still-${model.get("still")}`; // unique only within its cell
  const scope = `ringlab-cell-${model.get("own")}`;
  const style = document.createElement("style");
  const note = document.createElement("p");
  note.style.cssText = "margin: 0 4px; max-width: 720px; color: var(--jp-content-font-color1, inherit)";
  el.append(style, note);
  let release = null;

  function update() {
    const live = Boolean(whole?.comm_live && whole.comm && !whole.comm.jsServicesComm?.isDisposed);
    if (style.textContent && live === el.classList.contains("ringlab-live")) return;
    el.classList.toggle("ringlab-live", live);
    note.textContent = live ? model.get("note") : DISCONNECTED;
    // The rules are part of this view, so they end with it.
    style.textContent = live
      ? `.${scope} :is(${still}, .jp-OutputArea-child:has(${still})) { display: none !important; }`
      : `.ringlab-box-${model.get("own")} > :not(:last-child) { display: none !important; }`;
  }

  const attached = new ResizeObserver(() => {
    const box = el.closest(".ringlab-box");
    if (release || !box?.isConnected) return;
    release = keepToItself(box);
    box.addEventListener("keydown", commitOnEnter, true);
    if (box.firstElementChild.matches(".widget-vbox")) keepInView(box); // controls above their chart
    let cell = box.parentElement;
    while (cell && !cell.querySelector(still)) cell = cell.parentElement;
    if (cell) cell.classList.add(scope);
    else model.send("apart"); // it is in another frame, which our rules cannot reach
  });
  attached.observe(el);
  const timer = setInterval(update, POLL_MS);
  update();
  giveKeys();
  guardPlainOutputs();
  adaptPage();
  return () => {
    clearInterval(timer);
    attached.disconnect();
    release?.();
  };
}

export default { render };
