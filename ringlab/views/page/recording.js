// Replays a recorded training run in the lab's own kill panel. It opens at the end of the run.

import panel from "../widgets/killing.js";
import { modelOf } from "./model.js";

const SPEED = 4; // times as fast as it happened
const TICK = 100; // milliseconds

export function replay(place) {
  const frames = JSON.parse(place.dataset.recording);
  const end = frames.at(-1).seconds;
  const at = (seconds) => Object.assign({}, frames[0], ...frames.filter((frame) => frame.seconds <= seconds));
  const { model, change } = modelOf({ ...at(end), running: false }, () => {});
  const [bar, clock, el] = ["div", "span", "div"].map((name) => document.createElement(name));
  const button = document.createElement("button");
  const slider = document.createElement("input");
  let timer = null;

  function show(seconds) {
    slider.value = `${seconds}`;
    clock.textContent = `${seconds.toFixed(0)} of ${end.toFixed(0)} s, at ${SPEED}\u00d7`;
    change(at(seconds));
  }

  function play(on) {
    clearInterval(timer);
    timer = on ? setInterval(advance, TICK) : null;
    button.textContent = on ? "Pause" : "Play the recording";
  }

  function advance() {
    const next = Math.min(end, slider.valueAsNumber + (SPEED * TICK) / 1000);
    show(next);
    if (next === end || !place.isConnected) play(false);
  }

  bar.className = "playback";
  button.type = "button";
  Object.assign(slider, { type: "range", min: 0, max: end, step: 0.1, ariaLabel: "Time in the recording, in seconds" });
  button.addEventListener("click", () => {
    if (slider.valueAsNumber >= end) show(0);
    play(timer === null);
  });
  slider.addEventListener("input", () => show(slider.valueAsNumber));
  bar.append(button, slider, clock);
  place.replaceChildren(bar, el);
  panel.render({ model, el });
  el.querySelector(".ringlab-controls").remove();
  el.querySelector(".ringlab-ring").toggleAttribute("inert", true); // the event log says the same in words
  function restart() {
    play(false);
    show(end);
  }
  addEventListener("ringlab-restart", restart);
  restart();
}
