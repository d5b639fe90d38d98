// Formulas are set by KaTeX. One that it cannot read keeps the MathML that the page came with.

export function typeset() {
  const { katex } = /** @type {any} */ (window);
  if (!katex) return;
  for (const place of document.querySelectorAll("[data-tex]")) {
    const options = { displayMode: place.classList.contains("display"), strict: false, maxSize: 50 };
    const tex = place.getAttribute("data-tex");
    // Equations that stand side by side are set one by one, so that a narrow screen can stack them. A \qquad inside
    // braces or an environment gives parts that KaTeX refuses, and the formula is then set whole.
    const apart = options.displayMode && !tex.includes("\\tag") ? [tex.split(/\\qquad\b/)] : [];
    for (const parts of [...apart, [tex]]) {
      try {
        place.innerHTML = parts.map((part) => katex.renderToString(part, options)).join("");
        break;
      } catch {
        continue;
      }
    }
  }
}
