// The explorer's questions without a kernel. classroom/explorer/_guided.py lists what the panel shows in each state,
// and the panel's own scripts and style sheet show it. Nothing is computed here.

import { button } from "../player/frame.js";
import { html } from "../player/glyphs.js";
import live from "../player/live.js";
import mounted from "../scenes/mounted.js";
import explorer from "../widgets/explorer.js";
import STYLE from "./guided.css";

const div = (classes, ...children) => html("div", { class: classes }, ...children);

// Renders a widget's script in `el`. Gives tell(values, name), which changes its model and reports a change of `name`.
function renderWidget(widget, el, state) {
  const listeners = {};
  const model = {
    get: (name) => state[name],
    set: () => {},
    save_changes: () => {},
    on: (event, listener) => (listeners[event] = listener),
  };
  widget.render({ model, el });
  return (values, name) => {
    Object.assign(state, values);
    listeners[`change:${name}`]();
  };
}

// For each kind of slot in the layout: given its node, a function that shows new contents there.
const SLOTS = {
  html: (node) => (text) => (node.innerHTML = text),
  scene(node) {
    const tell = renderWidget(mounted, node, { data: {} });
    return (data) => tell({ data }, "data");
  },
  player(node) {
    const el = div(null);
    let tell = null;
    return (run) => {
      node.replaceChildren(...(run ? [el] : []));
      if (run && tell) tell(run, "data");
      else if (run) tell = renderWidget(live, el, { ...run });
    };
  },
};

// Builds the boxes of a layout, and appends to `slots` the function that fills each slot.
function build({ classes, children = [], kind }, slots) {
  const node = div(classes, ...children.map((child) => build(child, slots)));
  if (kind) slots.push(SLOTS[kind](node));
  return node;
}

function setPressed(toggle, pressed) {
  toggle.classList.toggle("mod-active", pressed);
  toggle.setAttribute("aria-pressed", pressed);
}

function toggleButton(words, toggled) {
  const toggle = button(words, () => {
    const pressed = toggle.ariaPressed !== "true";
    setPressed(toggle, pressed);
    toggled(pressed);
  });
  setPressed(toggle, false);
  return toggle;
}

// For each kind of the explorer's controls: its nodes. They call choose(index).
const CONTROLS = {
  Dropdown(name, labels, first, choose) {
    const select = html("select", { "aria-label": name }, ...labels.map((label) => html("option", {}, label)));
    select.selectedIndex = first;
    select.addEventListener("change", () => choose(select.selectedIndex));
    return [select];
  },
  SelectionSlider(name, labels, first, choose) {
    const limits = { min: 0, max: labels.length - 1, value: first };
    const slider = html("input", { type: "range", ...limits, "aria-label": name, "aria-valuetext": labels[first] });
    const readout = html("b", { class: "readout" }, labels[first]);
    slider.addEventListener("input", () => {
      readout.textContent = slider.ariaValueText = labels[slider.value];
      choose(+slider.value);
    });
    return [slider, readout];
  },
  ToggleButtons(name, labels, first, choose) {
    const press = (index) => buttons.forEach((one, i) => setPressed(one, i === index));
    const buttons = labels.map((label, index) => button(label, () => (press(index), choose(index))));
    press(first);
    return [html("div", { role: "group", "aria-label": name }, ...buttons)];
  },
};

function labelled(classes, name, ...nodes) {
  return div(`jupyter-widgets widget-inline-hbox ${classes}`, html("span", { class: "widget-label" }, name), ...nodes);
}

// The bar's places: a control for the setting that the question moves, and plain text for the others.
function barOf({ settings, states, start }, choose) {
  const labels = states.map(({ label }) => label);
  function nodeOf({ classes, name, label, control }) {
    if (!control) return labelled(`${classes} fixed`, name, html("span", {}, label));
    return labelled(`${classes} widget-dropdown`, name, ...CONTROLS[control](name, labels, start, choose));
  }
  return settings.map((place) => div("place", ...place.map(nodeOf)));
}

export function mountGuided(host, { layout, questions, parts }, { style }) {
  const slots = [];
  let shown = []; // for each slot, the index of its part
  let loaded = false; // screen readers are told of changes only

  function show({ contents, why, code, spoken }) {
    contents.forEach((part, i) => part === shown[i] || slots[i](parts[part])); // the same run keeps its place
    shown = contents;
    explanation.firstChild.textContent = parts[why];
    tellCode({ code }, "code");
    if (loaded) tellCode({ spoken }, "spoken");
  }

  function ask(index) {
    const question = questions[index];
    asked.textContent = question.text;
    explanation.hidden = true;
    setPressed(why, false);
    bar.replaceChildren(...barOf(question, (choice) => show(question.states[choice])));
    show(question.states[question.start]);
  }

  function explain(pressed) {
    explanation.hidden = !pressed;
    if (pressed) tellCode({ spoken: explanation.textContent }, "spoken");
  }

  const texts = questions.map(({ text }) => text);
  const asked = html("span", { class: "asked", "aria-hidden": "true" });
  const menu = labelled("widget-dropdown", "Question", asked, ...CONTROLS.Dropdown("Question", texts, 0, ask));
  const why = toggleButton("Explain", explain);
  const explanation = div("ringlab-message", html("p", {}));
  const [bar, code] = [div("ringlab-controls"), div(null)];
  const python = toggleButton("Python code", (pressed) => tellCode({ shown: pressed }, "shown"));
  const rows = [div("ringlab-ask", menu, why), explanation, bar, build(layout, slots), div("ringlab-actions", python)];
  const root = host.attachShadow({ mode: "open" });
  root.append(html("style", {}, style, STYLE), div("ringlab-explorer", ...rows, code), html("slot", {}));
  const tellCode = renderWidget(explorer, code, { code: "", spoken: "", shown: false });
  function restart() {
    loaded = false;
    menu.querySelector("select").selectedIndex = 0;
    ask(0);
    loaded = true;
  }
  addEventListener("ringlab-restart", restart);
  restart();
}
