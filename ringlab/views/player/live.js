// The player as a widget: the same mountRing, with its step and its focus rank shared with Python.

import { hear } from "../widgets/hearing.js";
import { mountRing } from "./player.js";

export default {
  initialize: ({ model }) => void hear(model),
  render({ model, el }) {
    const host = document.createElement("div");
    host.className = "ringlab-player";
    const heading = document.createElement("div");
    el.replaceChildren(heading, host);
    let player = null;

    function mount() {
      player?.leave();
      heading.innerHTML = model.get("_heading"); // escaped by Python
      heading.hidden = !heading.innerHTML; // or it would take a row of the explorer's grid
      player = mountRing(host, model.get("data"), { ...model.get("options"), focus: model.get("focus") });
      player.go(model.get("step"));
      player.on(({ s, focus }) => {
        if (s === model.get("step") && focus === model.get("focus")) return;
        model.set({ step: s, focus });
        model.save_changes();
      });
    }
    const goes = () => player.go(model.get("step"));
    const looks = () => player.focus(model.get("focus"));
    const heard = { "change:data": mount, "change:step": goes, "change:focus": looks };
    mount();
    for (const name in heard) model.on(name, heard[name]);
    return () => {
      for (const name in heard) model.off(name, heard[name]);
      player.leave();
    };
  },
};
