// Keys and clicks that stay in an output, and keys that do not.

// Shortcuts of the page and of the browser, function keys, and Shift+Enter, which goes on to the next cell.
// Ctrl+Backspace and Ctrl+Shift+M would merge cells.
// A number field gives up only those that run or save. JupyterLab would take its focus as soon as Ctrl goes down.
export function isForPage({ key, ctrlKey, metaKey, altKey, shiftKey, target }) {
  if (target?.matches?.(".ringlab-number") && !/^(Enter|s|F\d+)$/.test(key)) return false;
  return ctrlKey || metaKey || altKey ? !/^(Backspace|M)$/.test(key) : /^F\d/.test(key) || (key === "Enter" && shiftKey);
}

// Safari focuses a clicked control only if it has a tabindex, and would otherwise focus the cell around it.
function makeFocusable(event) {
  const control = event.composedPath().find((node) => node.matches?.("button, input, select, summary, a[href]"));
  if (control && !control.hasAttribute("tabindex")) control.tabIndex = 0;
}

// Shift+Enter must not press the focused control. In VS Code, a control that keeps the focus also keeps its cell selected.
function yieldToShiftEnter(event) {
  if (event.key !== "Enter" || !event.shiftKey) return;
  if (event.type === "keypress") event.preventDefault();
  else if (document.body.matches("[class*=vscode-]")) event.composedPath()[0].blur();
}

// JupyterLab's command mode also hears keys pressed in outputs (D D deletes the cell), and a click in an output would
// select its cell, so that Shift+Enter ran it again instead of going on. Gives a function that ends it.
export function keepToItself(el) {
  const ended = new AbortController();
  const { signal } = ended;
  const on = (name, act, capture = false) => el.addEventListener(name, act, { signal, capture });
  const guard = (event) => el.toggleAttribute("data-lm-suppress-shortcuts", !isForPage(event));
  el.toggleAttribute("data-lm-suppress-shortcuts", true);
  // Before JupyterLab's own listener; only while something in here has the focus, so that outputs can be forgotten.
  // Captured, because a widget inside this one stops the event from bubbling.
  const watch = () => window.addEventListener("keydown", guard, { capture: true, signal });
  on("focusin", watch, true);
  if (el.matches(":focus-within")) watch();
  on("focusout", () => window.removeEventListener("keydown", guard, true));
  on("pointerdown", makeFocusable, true);
  for (const name of ["keydown", "keypress"]) on(name, yieldToShiftEnter, true);
  for (const name of ["mousedown", "focusin"]) on(name, (event) => event.stopPropagation());
  for (const name of ["keydown", "keypress", "keyup"])
    on(name, (event) => isForPage(event) || event.stopPropagation());
  return () => ended.abort();
}

// True the first time that any of our scripts on this page asks with this name.
export const isFirst = (name) => !window[`ringlab-${name}`] && (window[`ringlab-${name}`] = true);

// The same for a table that scrolls, a folded answer or a slider of ipywidgets, in notebooks that show our outputs.
export function guardPlainOutputs() {
  function guard(event) {
    const { target, key } = event;
    if (target.matches?.("summary")) yieldToShiftEnter(event);
    const outputs = ".jp-Notebook:has([class*=ringlab-]) :is(.jp-RenderedHTMLCommon,.jp-OutputArea) *";
    if (!target.matches?.(outputs)) return;
    target.toggleAttribute("data-lm-suppress-shortcuts", !isForPage(event));
    if (key === "Escape" && !target.shadowRoot) target.closest(".jp-Cell").focus();
  }
  if (isFirst("keys")) addEventListener("keydown", guard, true);
}
