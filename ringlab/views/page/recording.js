// Replays a recorded training run in the lab's own kill panel. It opens at the end of the run.

import { takeClicks } from "../player/presenting.js";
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
  const events = frames.filter((frame) => frame.deaths?.length).map((frame) => frame.seconds);
  const pauses = [...new Set([0, ...events, end])]; // a click plays from one to the next
  const calm = matchMedia("(prefers-reduced-motion: reduce)");
  let timer = null;
  let goal = end; // where playing stops
  let untouched = true; // it shows its end, but the clicker starts at the beginning

  function show(seconds) {
    untouched = false;
    slider.value = `${seconds}`;
    clock.textContent = `${seconds.toFixed(0)} of ${end.toFixed(0)} s, at ${SPEED}\u00d7`;
    change(at(seconds));
  }

  function play(on, until = end) {
    goal = until;
    clearInterval(timer);
    timer = on ? setInterval(advance, TICK) : null;
    button.textContent = on ? "Pause" : "Play the recording";
  }

  function advance() {
    const next = Math.min(goal, slider.valueAsNumber + (SPEED * TICK) / 1000);
    show(next);
    if (next === goal || !place.isConnected) play(false);
  }

  const clicks = {
    count: () => pauses.length - 1,
    at() {
      if (untouched) return 0;
      const now = timer === null ? slider.valueAsNumber : goal;
      const next = pauses.findIndex((pause) => pause >= now);
      return pauses[next] === now ? next : next - 0.5;
    },
    show(count, moving) {
      const plays = moving && !calm.matches;
      show(pauses[plays ? count - 1 : count]);
      play(plays, pauses[count]);
    },
  };

  bar.className = "playback";
  button.type = "button";
  Object.assign(slider, { type: "range", min: 0, max: end, step: 0.1, ariaLabel: "Time in the recording, in seconds" });
  button.addEventListener("click", () => {
    if (slider.valueAsNumber >= end) show(0);
    play(timer === null);
  });
  slider.addEventListener("input", () => {
    goal = end;
    show(slider.valueAsNumber);
  });
  bar.append(button, slider, clock);
  place.replaceChildren(bar, el);
  panel.render({ model, el });
  el.querySelector(".ringlab-controls").remove();
  el.querySelector(".ringlab-ring").toggleAttribute("inert", true); // the event log says the same in words
  function restart() {
    play(false);
    show(end);
    untouched = true;
  }
  takeClicks(place, clicks, new AbortController().signal);
  addEventListener("ringlab-restart", restart);
  restart();
}
