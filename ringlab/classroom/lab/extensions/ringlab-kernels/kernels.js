// A JupyterLab extension that stops the kernel of a closed notebook only if no other browser tab uses it.

(() => {
  const [TRIES, PAUSE] = [20, 250]; // the server learns a little later that this tab's own connection has ended

  async function stopIfUnused({ kernels, sessions }, session) {
    for (let tries = 0; tries < TRIES; tries++) {
      await new Promise((done) => setTimeout(done, PAUSE));
      await kernels.refreshRunning();
      const kernel = [...kernels.running()].find(({ id }) => id === session.kernel?.id);
      if (!kernel) return;
      if (!kernel.connections) return sessions.shutdown(session.id);
    }
  }

  function activate(app) {
    // JupyterLab reads the preference just after this signal.
    function onDisposed(sessionContext) {
      const { kernelPreference, session } = sessionContext;
      if (!kernelPreference.shutdownOnDispose || !session?.kernel) return;
      sessionContext.kernelPreference = { ...kernelPreference, shutdownOnDispose: false };
      stopIfUnused(app.serviceManager, session.model).catch(console.warn);
    }
    const createNew = (_, context) => void context.sessionContext.disposed.connect(onDisposed);
    app.docRegistry.addWidgetExtension("Notebook", { createNew });
  }

  const plugin = { id: "ringlab-kernels:plugin", autoStart: true, activate };
  window._JUPYTERLAB ??= {};
  window._JUPYTERLAB["ringlab-kernels"] = { init() {}, get: async () => () => ({ __esModule: true, default: plugin }) };
})();
