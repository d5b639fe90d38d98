// A ring of living processes: each rank is the button that kills it. The others close the ring, the loss goes on.

import { hear } from "./hearing.js";
import { keepToItself } from "./keeping.js";

const [WIDTH, HEIGHT] = [420, 260];
const [LEFT, TOP, RIGHT, BOTTOM] = [52, 20, 16, 42];
const [RING_WIDTH, RING_HEIGHT] = [360, 260]; // as in killing.css

// Where the `number`-th of `count` cards stands on the ring, in percent: clockwise from the top.
export function place(number, count) {
  const angle = (2 * Math.PI * number) / count - Math.PI / 2;
  return [50 + 34 * Math.cos(angle), 50 + 36 * Math.sin(angle)];
}

// Round values from 0 up to `end` or just beyond.
export function ticks(end) {
  const power = 10 ** Math.floor(Math.log10(end / 6));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => end / size <= 6);
  return Array.from({ length: Math.ceil(end / step) + 1 }, (_, i) => +(i * step).toPrecision(6));
}

export function label({ rank, original }) {
  return `rank ${rank}${original === rank ? "" : original === null ? " (new)" : ` (was ${original})`}`;
}

// The links of the ring as pairs of positions in `cards`. They bypass the dead.
export function links(cards) {
  const ring = cards.filter((card) => card.alive).sort((a, b) => a.rank - b.rank).map((card) => cards.indexOf(card));
  return ring.length < 2 ? [] : ring.map((from, i) => [from, ring[(i + 1) % ring.length]]);
}

function arrow(ends, count) {
  const [[x, y], [toX, toY]] = ends.map((at) => place(at, count)).map(([a, b]) => [(a * RING_WIDTH) / 100, (b * RING_HEIGHT) / 100]);
  const [length, degrees] = [Math.hypot(toX - x, toY - y), (180 / Math.PI) * Math.atan2(toY - y, toX - x)];
  // Drawn a little off centre, so that the two links of a ring of two stay apart.
  return `<path class="ringlab-link" transform="translate(${x} ${y}) rotate(${degrees})" d="M0 -7H${length}M${length / 2 - 4} -12l9 5l-9 5"/>`;
}

// The loss by step as an SVG path, with the scales and ticks of its axes.
export function curve(all, last) {
  const points = all.filter(([, loss]) => Number.isFinite(loss));
  const across = ticks(last > 1 ? Math.max(last, 5) : 100);
  const up = ticks(Math.max(0, ...points.map(([, loss]) => loss)) || 2.5);
  const x = (step) => LEFT + ((WIDTH - LEFT - RIGHT) * step) / across.at(-1);
  const y = (loss) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - loss / up.at(-1));
  const path = points.map(([step, loss], i) => `${i ? "L" : "M"}${x(step).toFixed(1)} ${y(loss).toFixed(1)}`).join("");
  return { path, x, y, across, up };
}

function drawn(points, deaths, last) {
  const { path, x, y, across, up } = curve(points, last);
  const [bottom, right] = [HEIGHT - BOTTOM, WIDTH - RIGHT];
  return [
    ...up.map((loss) => `<path class="ringlab-grid" d="M${LEFT} ${y(loss)}H${right}"/>
      <text x="${LEFT - 6}" y="${y(loss) + 4}" text-anchor="end">${loss}</text>`),
    ...across.map((step) => `<path class="ringlab-axis" d="M${x(step)} ${bottom}v4"/>
      <text x="${x(step)}" y="${bottom + 17}" text-anchor="middle">${step}</text>`),
    ...deaths.map((step) => `<path class="ringlab-death" d="M${x(step)} ${TOP}V${bottom}"/><text x="${x(step)}" y="${TOP - 4}">\u2717</text>`),
    `<path class="ringlab-axis" fill="none" d="M${LEFT} ${TOP}V${bottom}H${right}"/>
    <text x="${(LEFT + right) / 2}" y="${HEIGHT - 6}" text-anchor="middle">training step</text>
    <text transform="translate(14 ${(TOP + bottom) / 2}) rotate(-90)" text-anchor="middle">training loss</text>
    <path class="ringlab-loss" d="${path}"/>`,
  ].join("");
}

function canvas(width, height, parent) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  made.setAttribute("viewBox", `0 0 ${width} ${height}`);
  parent.append(made);
  return made;
}

function element(name, className, parent) {
  const made = document.createElement(name);
  made.className = className;
  parent?.append(made);
  return made;
}

function render({ model, el }) {
  el.classList.add("ringlab-team");
  const release = keepToItself(el);
  const bar = element("div", "ringlab-controls", el);
  const start = Object.assign(element("button", "", bar), { type: "button", textContent: "Start" });
  const summary = element("span", "", bar);
  start.addEventListener("click", () => {
    if (model.get("running")) return;
    summary.textContent = "Starting the processes\u2026";
    model.set("starts", model.get("starts") + 1);
    model.save_changes();
  });
  const both = element("div", "ringlab-both", el);
  const ring = element("div", "ringlab-ring", both);
  ring.setAttribute("role", "group");
  ring.setAttribute("aria-label", "The ring: press a rank to kill its process");
  const arrows = canvas(RING_WIDTH, RING_HEIGHT, ring);
  arrows.setAttribute("aria-hidden", "true");
  const picture = canvas(WIDTH, HEIGHT, both);
  picture.setAttribute("role", "img");
  const status = element("p", "ringlab-heard", el);
  status.setAttribute("role", "status");
  const log = element("ol", "ringlab-log", el);
  log.tabIndex = 0;
  log.setAttribute("aria-label", "Event log");
  const cards = new Map(); // place of a process -> its button

  function card(process) {
    if (cards.has(process)) return cards.get(process);
    const button = element("button", "", ring);
    button.type = "button";
    button.addEventListener("click", () => {
      if (button.getAttribute("aria-disabled") === "true") return;
      button.setAttribute("aria-disabled", "true");
      model.set("kill", [process, model.get("kill")[1] + 1]);
      model.save_changes();
    });
    cards.set(process, button);
    return button;
  }

  function drawRing() {
    const [all, running] = [model.get("cards"), model.get("running")];
    for (const [process, button] of cards) button.hidden = !all.some((one) => one.process === process);
    all.forEach((one, position) => {
      const button = card(one.process);
      const [left, top] = place(position, all.length);
      button.style.left = `${left}%`;
      button.style.top = `${top}%`;
      button.replaceChildren();
      element("strong", "", button).textContent = label(one);
      element("small", "", button).textContent = !one.alive ? "\u2717 dead" : running ? "kill" : "";
      button.classList.toggle("ringlab-dead", !one.alive);
      button.setAttribute("aria-label", !one.alive ? `${label(one)}, dead` : running ? `Kill ${label(one)}` : label(one));
      button.setAttribute("aria-disabled", !(running && one.alive));
    });
    arrows.innerHTML = links(all).map((ends) => arrow(ends, all.length)).join("");
    const alive = all.filter((one) => one.alive).length;
    start.setAttribute("aria-disabled", running);
    summary.textContent = running
      ? `Training on ${alive} ${alive === 1 ? "rank" : "ranks"}. Press a rank to kill its process.`
      : "No processes are running.";
  }

  function drawCurve() {
    const points = model.get("losses");
    picture.innerHTML = drawn(points, model.get("deaths"), model.get("steps"));
    const [step, loss] = points.at(-1) ?? [0, 0];
    picture.setAttribute("aria-label", points.length ? `The loss after ${step} steps: ${loss.toFixed(3)}` : "No loss yet");
  }

  function drawLog() {
    const lines = model.get("lines");
    status.textContent = lines.at(-1) ?? "";
    log.replaceChildren(...lines.map((line) => Object.assign(document.createElement("li"), { textContent: line })));
    log.hidden = !lines.length;
    drawRing(); // a start that fails, or a restart with the same ranks, changes only the log
    log.scrollTop = log.scrollHeight;
  }

  const heard = { cards: drawRing, running: drawRing, losses: drawCurve, deaths: drawCurve, steps: drawCurve, lines: drawLog };
  for (const name in heard) model.on(`change:${name}`, heard[name]);
  for (const draw of [drawRing, drawCurve, drawLog]) draw();
  return () => {
    release();
    for (const name in heard) model.off(`change:${name}`, heard[name]);
  };
}

export default { initialize: ({ model }) => void hear(model), render };
