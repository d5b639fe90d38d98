// The widget manager of one frame: ipywidgets' own classes behind the interface that Colab gives custom managers
// (src/api.ts in googlecolab/colab-cdn-widget-manager). As there, a model is made only when a view needs it.

import * as base from "@jupyter-widgets/base";
import { ManagerBase } from "@jupyter-widgets/base-manager";
import * as controls from "@jupyter-widgets/controls";
import VARIABLES from "@jupyter-widgets/controls/css/labvariables.css";
import LUMINO from "@jupyter-widgets/controls/css/lumino.css";
import COLOURS from "@jupyter-widgets/controls/css/materialcolors.css";
import SLIDERS from "@jupyter-widgets/controls/css/nouislider.css";
import STYLE from "@jupyter-widgets/controls/css/widgets-base.css";
import { Widget } from "@lumino/widgets";

class OutputView extends base.DOMWidgetView {
  render() {
    this.el.classList.add("jupyter-widgets", "widget-output");
    this.el.style.display = "block";
    const draw = () => {
      this.el.replaceChildren();
      for (const output of this.model.get("outputs")) this.model.widget_manager.host.renderOutput(output, this.el);
    };
    this.listenTo(this.model, "change:outputs", draw);
    draw();
  }
}

function classic(id, comm) {
  return {
    comm_id: id,
    send(data, callbacks) {
      comm.send(data).then(() => callbacks?.iopub?.status?.({ content: { execution_state: "idle" } }));
      return "";
    },
    async on_msg(handle) {
      for await (const { data } of comm.messages) handle({ content: { comm_id: id, data }, buffers: [] });
    },
    on_close() {},
    close() {},
  };
}

class Manager extends ManagerBase {
  constructor(host) {
    super();
    this.host = host;
    this.made = new Map();
    this.modules = {
      "@jupyter-widgets/base": base,
      "@jupyter-widgets/controls": controls,
      "@jupyter-widgets/output": { OutputModel: base.DOMWidgetModel, OutputView },
    };
  }

  async loadClass(name, module) {
    this.modules[module] ??= loadModule(module);
    return (await this.modules[module])[name];
  }

  get_model(id) {
    if (!this.made.has(id)) this.made.set(id, this.make(id));
    return this.made.get(id);
  }

  async make(id) {
    const found = await this.host.getModelState(id);
    if (!found) throw new Error("model not found");
    const { modelName, modelModule, modelModuleVersion, state, comm } = found;
    const names = { model_name: modelName, model_module: modelModule, model_module_version: modelModuleVersion };
    return this.new_model({ ...names, model_id: id, comm: comm && classic(id, comm) }, state);
  }

  async render(id, container) {
    const view = await this.create_view(await this.get_model(id));
    Widget.attach(view.luminoWidget, container);
  }
}

async function loadModule(name) {
  let exported;
  const source = await (await fetch(name)).text();
  new Function("define", source)((needs, factory) => (exported = factory(base)));
  return exported;
}

export function createWidgetManager(host) {
  // Both hosts' managers bundle these sheets, whose variables have their light values in every theme.
  const textContent = [COLOURS, VARIABLES, LUMINO, SLIDERS, STYLE].join("").replace(/^@import.*/gm, "");
  document.head.prepend(Object.assign(document.createElement("style"), { textContent }));
  return new Manager(host);
}
