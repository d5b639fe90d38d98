// One output in a sandboxed frame. It talks to notebook.js by messages only.

const VIEW = "application/vnd.jupyter.widget-view+json";
const PLOTLY = "application/vnd.plotly.v1+json";
const slots = new Map(); // the number of an output in this frame -> its element
const inboxes = new Map(); // comm id -> { received, wake }
const replies = new Map();

function ask(request) {
  const ticket = Math.random();
  parent.postMessage({ ticket, ...request }, "*");
  return new Promise((resolve) => replies.set(ticket, resolve));
}

// VS Code does not run an output's scripts in place: it appends a copy of each to the output.
// It copies `innerText`, which is empty inside a closed <details>.
function insert(html, container) {
  const holder = container.appendChild(document.createElement("div"));
  holder.innerHTML = html;
  for (const script of holder.querySelectorAll("script"))
    holder.append(Object.assign(document.createElement("script"), { text: script.innerText }));
}

// The colours of VS Code or Colab. Colab's widget manager corrects four of the light variables, and VS Code's none.
const look = document.head.appendChild(document.createElement("style"));
window.setTheme = ({ mark, ink, paper }) => {
  const isVsCode = mark.startsWith("vscode");
  if (isVsCode) document.body.className = mark;
  else document.documentElement.setAttribute("theme", mark);
  const corrected = `--jp-widgets-color: ${ink}; --jp-ui-font-color1: ${ink};
    --jp-layout-color2: ${paper}; --jp-widgets-input-background-color: ${paper};`;
  look.textContent = `body { color: ${ink}; background: ${paper}; }
    .cell-output-ipywidget-background { background: white !important; }
    html:root { ${isVsCode ? `--vscode-editor-foreground: ${ink}; --vscode-editor-background: ${paper};` : corrected} }`;
};

async function* messages(inbox) {
  for (let next = 0; ; next += 1) {
    if (next === inbox.received.length) await new Promise((wake) => inbox.waiting.push(wake));
    yield { data: inbox.received[next] };
  }
}

const host = {
  async getModelState(id) {
    const inbox = { received: [], waiting: [] };
    inboxes.set(id, inbox);
    const state = await ask({ state: id });
    if (!state) return undefined;
    const comm = {
      send: (data) => ask({ comm: id, data }),
      messages: { [Symbol.asyncIterator]: () => messages(inbox) },
    };
    const { _model_name: modelName, _model_module: modelModule, _model_module_version: modelModuleVersion } = state;
    return { modelName, modelModule, modelModuleVersion, state, comm };
  },
  renderOutput: (output, container) => render(output.data, container),
};

async function render(bundle, container) {
  const scripts = VIEW in bundle && (await ask({ scripts: true }));
  const plotly = PLOTLY in bundle && (await ask({ plotly: true }));
  if (plotly) {
    if (!window.Plotly) new Function(plotly)();
    await window.Plotly.newPlot(container.appendChild(document.createElement("div")), bundle[PLOTLY]);
  } else if (scripts) {
    container.classList.toggle("cell-output-ipywidget-background", document.body.className.startsWith("vscode"));
    window.fetch = async () => new Response(scripts.anywidget); // the only module that a manager has to load
    const module = await import(URL.createObjectURL(new Blob([scripts.manager], { type: "text/javascript" })));
    await module.createWidgetManager(host).render(bundle[VIEW].model_id, container);
  } else if ("text/html" in bundle) insert(bundle["text/html"], container);
  else container.appendChild(document.createElement("pre")).textContent = bundle["text/plain"];
}

addEventListener("message", ({ data: message }) => {
  if ("reply" in message) replies.get(message.ticket)(message.reply);
  else if (message.bundle) {
    if (message.theme && !slots.size) window.setTheme(message.theme);
    if (!slots.has(message.slot)) slots.set(message.slot, document.body.appendChild(document.createElement("div")));
    slots.get(message.slot).replaceChildren();
    render(message.bundle, slots.get(message.slot));
  } else if (inboxes.has(message.comm)) {
    const inbox = inboxes.get(message.comm);
    inbox.received.push(message.data);
    for (const wake of inbox.waiting.splice(0)) wake();
  }
});
const resized = () => parent.postMessage({ height: document.documentElement.getBoundingClientRect().height }, "*");
new ResizeObserver(resized).observe(document.documentElement);
