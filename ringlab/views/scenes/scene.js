// Plays the scenes of scene.py without a kernel. A figure has one scene for each combination of its menus' choices.

import { button } from "../player/frame.js";
import { html } from "../player/glyphs.js";
import { everyFrame, menu, mountFigures, playLabel, reducedMotion, write } from "./figures.js";

export function playScenes({ menus, scenes }, { title, subtitle, key, picture, paint, say, caption, controls }) {
  const chosen = menus.map(({ first }) => first);
  let scene, drawing, width, time, goal, cancel;
  let [untouched, detailed] = [true, false];
  const stepNow = () =>
    Math.max(
      0,
      scene.steps.findLastIndex(({ begin }) => begin < time),
    );
  const last = () => scene.steps.length - 1;

  function show() {
    const step = scene.steps[stepNow()];
    drawing.moveTo(reducedMotion() ? step.end : time);
    write(title, step.title ?? scene.title);
    say(detailed ? step.detail : step.caption, cancel);
    caption.classList.toggle("detail", detailed);
    slider.value = stepNow();
    slider.setAttribute("aria-valuetext", step.label);
    write(play, playLabel(cancel));
    write(bits, detailed ? "Hide the bits" : "Show the bits");
    if (scene.toggle) write(toggle, scene.toggle[+(stepNow() === last())]);
  }

  function stop() {
    cancel?.();
    cancel = null;
  }

  // Goes to the end of a step: at once or, given a time to start from, by playing forwards or backwards.
  function go(index, from) {
    stop();
    untouched = false;
    const { end } = scene.steps[Math.max(0, Math.min(index, last()))];
    [time, goal] = [from ?? end, end];
    const advance = (seconds) => {
      time = end > time ? Math.min(end, time + seconds) : Math.max(end, time - 2 * seconds);
      show();
      return time !== end;
    };
    if (time !== end) cancel = everyFrame(picture, advance, () => (stop(), show()));
    show();
  }

  // Play stops before a step that has a button of its own, so that the reader can still press that button.
  function playOrPause() {
    if (cancel) {
      stop();
      return show();
    }
    const final = scene.toggle ? scene.opens : last();
    if (untouched || [final, last()].some((index) => time === scene.steps[index].end)) go(final, 0);
    else go(Math.max(final, stepNow()), time);
  }

  function forward(index) {
    const { begin } = scene.steps[Math.min(index, last())];
    go(index, index > last() || reducedMotion() ? undefined : begin);
  }

  function choose() {
    stop();
    scene = scenes[chosen.reduce((index, choice, i) => index * menus[i].choices.length + choice, 0)];
    [time, untouched, slider.max] = [scene.steps[scene.opens].end, true, last()];
    write(subtitle, scene.subtitle);
    write(key, scene.key ?? "");
    toggle.hidden = !scene.toggle;
    bits.hidden = !scene.steps[0].detail;
  }

  function draw(pixels) {
    width = pixels;
    drawing = paint(scene, width);
    show();
  }

  const play = button("", playOrPause, { class: "play" });
  const slider = html("input", { type: "range", min: 0, "aria-label": "Step" });
  slider.addEventListener("input", () => go(+slider.value));
  const toggle = button("", () => (stepNow() < last() ? forward(last()) : go(scene.opens, time)), { class: "toggle" });
  const bits = button("", () => ((detailed = !detailed), show()), { class: "toggle" });
  const choosers = menus.map(({ name, choices, first }, i) =>
    menu(name, choices, first, (choice) => ((chosen[i] = choice), choose(), draw(width))),
  );
  const steppers = [
    button("←", () => go(stepNow() - 1), { "aria-label": "Back" }),
    button("→", () => forward(stepNow() + 1), { "aria-label": "Forward" }),
  ];
  // Several menus leave no room for the step buttons. The slider's arrow keys do the same.
  const [back, next] = menus.length > 1 ? [] : steppers;
  controls.append(...[back, play, next, slider, toggle, bits, ...choosers].filter(Boolean));
  choose();

  // A click plays on to the next step that is worth a pause. Until the figure is touched, the first one is next.
  const pauses = () => scene.steps.filter(({ clicked }, i) => clicked || [0, scene.opens, last()].includes(i));
  const clicks = {
    count: () => pauses().length - 1,
    at() {
      const now = untouched ? 0 : cancel ? goal : time;
      const next = pauses().findIndex(({ end }) => end >= now);
      return pauses()[next].end === now ? next : next - 0.5;
    },
    show(count, moving) {
      const [before, step] = [count - 1, count].map((i) => scene.steps.indexOf(pauses()[i] ?? pauses().at(-1)));
      go(step, moving && !reducedMotion() ? scene.steps[Math.min(before + 1, step)].begin : undefined);
    },
  };
  return { draw, stop, clicks };
}

export const mountScene = (host, data, options) => mountFigures(host, data, { scenes: playScenes }, options);
