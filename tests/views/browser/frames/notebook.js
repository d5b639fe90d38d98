// A notebook page that gives every output a sandboxed frame of its own. framed.py provides `kernel` and `settings`.

/* global kernel, settings */

const states = new Map(); // comm id -> the widget's latest state
const displays = new Map(); // display id -> what shows a bundle in its frame
const finished = new Map(); // message id -> { promise, resolve }

function completion(id) {
  if (!finished.has(id)) finished.set(id, Promise.withResolvers());
  return finished.get(id);
}

let outputs = 0;

function addFrame(cell, bundle) {
  const frame = document.createElement("iframe");
  if ("application/vnd.jupyter.widget-view+json" in bundle) frame.className = "view";
  else if (bundle["text/html"]?.includes("ringlab-still")) frame.className = "copy";
  frame.sandbox = "allow-scripts";
  frame.style.cssText = "border: 0; display: block; width: 900px; height: 40px";
  frame.srcdoc = `<!doctype html><body style="margin: 4px; font: 14px sans-serif"><script>${settings.frame}</script>`;
  const loaded = new Promise((resolve) => (frame.onload = resolve));
  cell.append(frame);
  return loaded.then(() => frame);
}

function addOutput(cell, bundle) {
  if (!settings.host || !cell.loaded) cell.loaded = addFrame(cell, bundle);
  const [loaded, place] = [cell.loaded, { slot: (outputs += 1), theme: settings.host?.theme }];
  const show = (next) => loaded.then((frame) => frame.contentWindow?.postMessage({ bundle: next, ...place }, "*"));
  show(bundle);
  return show;
}

function receive({ type, parent, content }) {
  const cell = document.getElementById(parent);
  const display = content.transient?.display_id;
  if (type === "comm_open") states.set(content.comm_id, content.data.state);
  else if (type === "comm_msg") {
    if (content.data.method === "update") Object.assign(states.get(content.comm_id), content.data.state);
    for (let at = 0; at < frames.length; at += 1) frames[at].postMessage({ comm: content.comm_id, data: content.data }, "*");
  } else if (type === "update_display_data") displays.get(display)?.(content.data);
  else if (type === "status" && content.execution_state === "idle") completion(parent).resolve();
  else if (cell && ["display_data", "execute_result", "stream", "error"].includes(type)) {
    if (type === "error") cell.dataset.error = `${content.ename}: ${content.evalue}`;
    const show = addOutput(cell, content.data ?? { "text/plain": content.text ?? cell.dataset.error });
    if (display) displays.set(display, show);
  }
}

addEventListener("message", async ({ source, data: request }) => {
  const reply = (value) => source.postMessage({ ticket: request.ticket, reply: value }, "*");
  if ("height" in request) {
    const frame = [...document.querySelectorAll("iframe")].find((one) => one.contentWindow === source);
    if (frame) frame.style.height = `${Math.ceil(request.height)}px`;
  } else if (request.scripts) reply(settings.scripts);
  else if (request.plotly) reply(settings.plotly);
  else if (request.state) reply(states.get(request.state));
  else {
    if (request.data.method === "update") Object.assign(states.get(request.comm), request.data.state);
    await completion(await kernel("comm_msg", { comm_id: request.comm, data: request.data })).promise;
    reply(true);
  }
});

let sending = Promise.resolve(); // a cell must be in the page before its first output is read

window.run = async (code) => {
  const cell = document.body.appendChild(document.createElement("section"));
  const request = { code, silent: false, store_history: true, allow_stdin: true };
  sending = kernel("execute_request", request).then((id) => (cell.id = id));
  completion(await sending).promise.then(() => (cell.dataset.done = ""));
  return cell.id;
};

(async function poll() {
  const messages = await kernel();
  await sending;
  messages.forEach(receive);
  setTimeout(poll, 20);
})();
