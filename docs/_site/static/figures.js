// The figures follow JupyterLab's theme attribute, so copy Furo's switch to it.
function followTheme() {
  const { dataset } = document.body;
  if (dataset.theme === "auto") delete dataset.jpThemeLight;
  else dataset.jpThemeLight = dataset.theme === "light";
}
new MutationObserver(followTheme).observe(document.body, { attributeFilter: ["data-theme"] });
followTheme();

// A figure changes its height when its script starts. Keep the linked heading in view until the reader takes over.
const figures = new ResizeObserver(() => document.querySelector(":target")?.scrollIntoView({ behavior: "instant" }));
for (const figure of document.querySelectorAll(".live-figure")) figures.observe(figure);
for (const input of ["wheel", "pointerdown", "keydown"]) {
  addEventListener(input, () => figures.disconnect(), { capture: true, passive: true });
}
