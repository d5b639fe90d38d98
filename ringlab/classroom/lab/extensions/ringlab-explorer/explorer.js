// A JupyterLab extension that opens the explorer with its code cell selected, so that the first click on Run starts it.

(() => {
  async function selectCode({ content: notebook, context }) {
    await context.ready;
    if (context.path.split("/").at(-1) !== "explorer.ipynb") return;
    notebook.activeCellIndex = notebook.widgets.findIndex((cell) => cell.model.type === "code");
  }

  function activate(app) {
    app.docRegistry.addWidgetExtension("Notebook", { createNew: (panel) => void selectCode(panel) });
  }

  const plugin = { id: "ringlab-explorer:plugin", autoStart: true, activate };
  window._JUPYTERLAB ??= {};
  window._JUPYTERLAB["ringlab-explorer"] = { init() {}, get: async () => () => ({ __esModule: true, default: plugin }) };
})();
