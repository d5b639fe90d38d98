// Which program shows our outputs, and whether its theme is dark. Nothing else asks the page.
//
// Only JupyterLab's --jp-* colours can be trusted. The widget managers of VS Code and Colab define them too, but with
// light values in every theme. So there, text and its background both come from the course's palette.

const [FORCED, DARK] = ["(forced-colors: active)", "(prefers-color-scheme: dark)"];

function declared() {
  const { jpThemeLight } = document.body.dataset;
  if (jpThemeLight) return ["jupyter", jpThemeLight === "false"]; // our exported pages say the same
  const { className } = document.body;
  if (/vscode-(light|high-contrast-light)/.test(className)) return ["editor", false];
  if (/vscode-(dark|high-contrast)/.test(className)) return ["editor", true];
  const colab = document.documentElement.getAttribute("theme");
  if (colab === "light" || colab === "dark") return ["editor", colab === "dark"];
  return [colab ? "editor" : "other", matchMedia(DARK).matches]; // Colab's "adaptive" follows the system too
}

// { program, dark }. The program is "jupyter", "editor" for VS Code and Colab, or "other".
export function pageTheme() {
  const [program, dark] = declared();
  return { program, dark: matchMedia(FORCED).matches ? matchMedia(DARK).matches : dark }; // a contrast theme wins
}

// Calls changed() whenever the theme may have changed. Gives { watch, leave }, to start and stop watching the page.
export function followTheme(changed, listen) {
  const observer = new MutationObserver(changed);
  function watch() {
    observer.observe(document.body, { attributeFilter: ["data-jp-theme-light", "class"] });
    observer.observe(document.documentElement, { attributeFilter: ["theme"] });
  }
  for (const query of [FORCED, DARK]) listen(matchMedia(query), "change", changed);
  return { watch, leave: () => observer.disconnect() };
}
