// Light or dark: what the system says, until the reader says otherwise. Players and figures ask for JupyterLab's mark.

import { keep, recall } from "./memory.js";

const system = matchMedia("(prefers-color-scheme: dark)");
const chosen = () => (matchMedia("(forced-colors: active)").matches ? null : recall("theme")); // a contrast theme wins
const isDark = () => (chosen() ?? (system.matches ? "dark" : "light")) === "dark";

export function paint() {
  document.body.dataset.jpThemeLight = `${!isDark()}`;
  const button = document.getElementById("theme");
  if (button) button.textContent = isDark() ? "Light" : "Dark";
}

export function listen() {
  system.addEventListener("change", paint);
  document.getElementById("theme").addEventListener("click", () => {
    keep("theme", isDark() ? "light" : "dark");
    paint();
  });
  paint();
}
