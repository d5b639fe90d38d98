// A still scene as a widget, which Python can replace (widgets/mounted.py). It takes its size and colours from the page.

import { svg } from "../player/glyphs.js";
import { hear } from "../widgets/hearing.js";
import { drawScene } from "./marks.js";

const BASELINE = 4; // pixels from the middle of a line of text

// The scene at another height. Text and dots keep their size.
function stretched(scene, height) {
  const scale = (y) => (y * height) / scene.height;
  function stretch(mark) {
    if (mark.kind === "lines") return { ...mark, ys: mark.ys.map(scale) };
    if (mark.kind === "text") return { ...mark, y: scale(mark.y - BASELINE) + BASELINE };
    return { ...mark, y: scale(mark.y), height: scale(mark.height ?? 0) };
  }
  return { ...scene, height, marks: scene.marks.map(stretch) };
}

export default {
  initialize: ({ model }) => void hear(model),
  render({ model, el }) {
    function draw() {
      const scene = model.get("data");
      if (!scene.marks) {
        el.style.minHeight = "";
        return el.replaceChildren();
      }
      const picture = svg("svg", { role: "img", width: "100%", height: "100%" });
      picture.style.cssText = "position: absolute; inset: 0; overflow: visible; stroke-linejoin: round";
      el.style.cssText = `position: relative; min-height: ${0.8 * scene.height}px`;
      drawScene(picture, stretched(scene, el.clientHeight || scene.height), el.clientWidth || 300).moveTo(0);
      el.replaceChildren(picture);
    }
    const resized = new ResizeObserver(draw);
    resized.observe(el);
    model.on("change:data", draw);
    draw();
    return () => {
      model.off("change:data", draw);
      resized.disconnect();
    };
  },
};
