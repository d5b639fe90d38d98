// A still scene as a widget, which Python can replace (widgets/mounted.py). It inherits its colours from the page.

import { svg } from "../player/glyphs.js";
import { hear } from "../widgets/hearing.js";
import { drawScene } from "./marks.js";

export default {
  initialize: ({ model }) => void hear(model),
  render({ model, el }) {
    function draw() {
      const scene = model.get("data");
      if (!scene.marks) return el.replaceChildren();
      const picture = svg("svg", { role: "img", width: "100%", height: scene.height });
      picture.style.cssText = "display: block; overflow: visible; stroke-linejoin: round";
      drawScene(picture, scene, el.clientWidth || 300).moveTo(0);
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
