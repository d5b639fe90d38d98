// The controls of the cost chart: the draggable point, Play, the sliders and the menu of links. They need no kernel.

import { button, onDrag } from "../player/frame.js";
import { element, html } from "../player/glyphs.js";
import { BOTTOM, TOP, chartScene, rangeOf } from "./chart.js";
import { QUANTITIES, costOf, keysOf, nearest, stopsOf, time } from "./cost_model.js";
import { everyFrame, menu, mountFigures, playLabel, reducedMotion, write } from "./figures.js";
import { SPAN } from "./marks.js";
import { playScenes } from "./scene.js";

const STEPS = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -8,
  PageUp: 8,
  Home: -1e9,
  End: 1e9,
};

// A labelled slider over the stops of one quantity. change(values, fresh) is told whether a new gesture has begun.
function slider(data, key, change) {
  const { name, format } = QUANTITIES[key];
  const stops = data[QUANTITIES[key].stops];
  const input = html("input", { type: "range", min: 0, max: stops.length - 1, "aria-label": name });
  const shown = html("span", {});
  let moving = false; // a run of arrow keys is one gesture, as a drag is
  for (const type of ["pointerdown", "blur"]) input.addEventListener(type, () => (moving = false));
  input.addEventListener("input", () => {
    change({ [key]: stops[input.value] }, !moving);
    moving = true;
  });
  function show(state) {
    input.value = stops.indexOf(state[key]);
    write(shown, [
      `${name} `,
      [format(state[key]), { alpha: data.colours.latency, rate: data.colours.bandwidth }[key] ?? "ink"],
    ]);
    input.setAttribute("aria-valuetext", format(state[key]));
  }
  return { node: html("label", { class: "slider" }, shown, input), show };
}

function playChart(data, { title, subtitle, stage, picture, paint, slide, say, controls }) {
  const { against, alpha, rate, p, size } = data;
  const view = { data, state: { against, alpha, rate, p, size }, before: null };
  const [[along, fixed], stops] = [keysOf(view.state), stopsOf(data, view.state)];
  let width, range, scene, cancel, paused;
  let hinting = !slide;

  function draw(pixels = width) {
    width = pixels;
    range = rangeOf(view, range);
    scene = chartScene(view, range, width);
    const [x, y] = scene.selected;
    const anchor = x < 60 ? "start" : x > SPAN - 60 ? "end" : "middle";
    const isLowest = data.compare && costOf(data, view.state).total <= costOf(data, view.state, 1).total;
    const hint = {
      kind: "text",
      x,
      y: y + (isLowest ? 27 : -24), // away from the other curves
      words: "← drag →",
      anchor,
      colour: "soft",
      halo: true,
    };
    const { moveTo, left, scale, top } = paint({ ...scene, marks: [...scene.marks, ...(hinting ? [hint] : [])] }, width);
    moveTo(0);
    const share = (part, whole) => `${(100 * part) / whole}%`;
    const [across, down] = [share(SPAN * scale, width), share(BOTTOM - TOP, top + scene.height)];
    plot.style.cssText = `left:${share(left, width)};top:${share(top + TOP, top + scene.height)};width:${across};height:${down}`;
    handle.style.cssText = `left:${share(x, SPAN)};top:${share(y - TOP, BOTTOM - TOP)}`;
    const said = `${QUANTITIES[along].format(view.state[along])}; ${time(costOf(data, view.state).total)}`;
    element(handle, { "aria-valuenow": stops.indexOf(view.state[along]), "aria-valuetext": said }, []);
    write(title, scene.title);
    write(subtitle, scene.subtitle);
    say(scene.caption, cancel);
    write(play, playLabel(cancel));
    for (const one of sliders) one.show(view.state);
  }

  function moveTo(x) {
    view.state = { ...view.state, [along]: x };
    hinting = false;
    draw();
  }

  function change(values, fresh) {
    if (fresh && !data.compare) view.before = view.state;
    view.state = { ...view.state, ...values };
    draw();
  }

  function stop() {
    cancel?.();
    cancel = paused = null;
  }

  // The point sweeps the axis; with reduced motion it jumps by factors of four.
  function playOrPause() {
    if (cancel) {
      stop();
      paused = true;
      return draw();
    }
    const octaves = Math.log2(stops.at(-1) / stops[0]);
    let at = paused ? Math.log2(view.state[along] / stops[0]) : 0;
    const advance = (seconds) => {
      at += (octaves * seconds) / data.sweep;
      const x = nearest(stops, stops[0] * 2 ** (reducedMotion() && at < octaves ? 2 * Math.floor(at / 2) : at));
      if (x !== view.state[along]) moveTo(x);
      return at < octaves;
    };
    cancel = everyFrame(picture, advance, () => (stop(), draw()));
    moveTo(paused ? view.state[along] : stops[0]);
  }

  function grab(x) {
    stop();
    handle.focus({ preventScroll: true });
    moveTo(x);
  }

  function point(event) {
    const box = plot.getBoundingClientRect();
    grab(nearest(stops, scene.valueAt((SPAN * (event.clientX - box.left)) / box.width)));
  }

  function press(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || !(event.key in STEPS || event.key === " ")) return;
    event.preventDefault();
    if (event.key === " ") return playOrPause();
    grab(stops[Math.min(Math.max(stops.indexOf(view.state[along]) + STEPS[event.key], 0), stops.length - 1)]);
  }

  function linkChooser() {
    const links = [{ name: "as given", alpha, rate, source: "" }, ...data.links];
    const source = html("p", { class: "source" });
    function choose(i) {
      range = undefined;
      write(source, links[i].source);
      controls.querySelector(".menu").title = links[i].source; // a low window has no room for the line
      change({ alpha: links[i].alpha, rate: links[i].rate }, true);
    }
    return [
      menu(
        "link",
        links.map(({ name }) => name),
        0,
        choose,
      ),
      source,
    ];
  }

  const limits = { "aria-valuemin": 0, "aria-valuemax": stops.length - 1 };
  const handle = html("div", {
    class: "selected",
    role: "slider",
    tabindex: 0,
    "aria-label": QUANTITIES[along].name,
    ...limits,
  });
  const plot = html("div", { class: "plot" }, handle);
  onDrag(plot, point);
  plot.addEventListener("mousedown", (event) => event.preventDefault()); // would move the focus and select text
  handle.addEventListener("keydown", press);
  const play = button("", playOrPause, { class: "play" });
  const sliders = (data.compare ? [fixed] : ["alpha", "rate", fixed]).map((key) => slider(data, key, change));
  stage.append(plot);
  controls.append(play, ...sliders.map(({ node }) => node), ...(data.compare ? linkChooser() : []));

  // One click sweeps the axis, and a click back returns to the given point.
  const [given, end] = [view.state[along], stops.at(-1)];
  let swept = false;
  function show(count, moving) {
    stop();
    swept = count > 0;
    if (moving) playOrPause();
    else moveTo(swept ? end : given);
  }
  return { draw, stop, clicks: { count: () => 1, at: () => +swept, show } };
}

export const mountCurves = (host, data, options) =>
  mountFigures(host, data, { scenes: playScenes, chart: playChart }, options);
