// The style sheets that hold colours, generated from ringlab/views/palette.py. All others use their variables.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const PALETTE = fileURLToPath(new URL("../../ringlab/views/palette.py", import.meta.url));
const DUMP = `import json, runpy, sys
print(json.dumps({name: value for name, value in runpy.run_path(sys.argv[1]).items() if name.isupper()}))`;
const python = process.platform === "win32" ? "py" : "python3";
const { _FIGURE, _PLAYER, _BOOK, GREY, PASSED, FAILED } = JSON.parse(execFileSync(python, ["-c", DUMP, PALETTE]));

function themes(light, dark, colours) {
  const pairs = Object.entries(colours);
  const variables = (some, theme) => some.map(([name, pair]) => `--${name}: ${pair[theme]};`).join(" ");
  const different = pairs.filter(([, [a, b]]) => a !== b);
  return `${light} { ${variables(pairs, 0)} }\n@media screen { ${dark} { ${variables(different, 1)} } }\n`;
}

// A frame has its own paper, except in JupyterLab (see player/host.js). The manual's pages define no --jp-* colours.
const paper = _FIGURE.paper.map((colour) => `var(--jp-layout-color0, ${colour})`);
const onJupyter = themes(".frame:where(.on-jupyter)", ".frame.dark:where(.on-jupyter)", { paper });

// A contrast theme recolours HTML but not SVG, and erases swatches and pressed buttons. So a frame opts out, and mixes
// its own greys from that theme's text and background.
const greys = Object.entries({ soft: 85, line: 60, rule: 55, faint: 30, band: 14 })
  .map(([name, share]) => `--${name}: color-mix(in srgb, CanvasText ${share}%, Canvas);`)
  .join(" ");
const forced = `@media (forced-colors: active) {
  .frame { forced-color-adjust: none; }
  .frame:not(.slide) { --ink: CanvasText; --paper: Canvas; ${greys} }
}
`;

// Plotly has no themes. Text in our charts' grey gets the page's ink, and a halo where a grid line may cross it. A direct
// label keeps its line's colour, made dark or light enough for text.
const grey = `text[style*="fill: rgb(${GREY.match(/\w\w/g).map((pair) => parseInt(pair, 16)).join(", ")})"]`;
const charts = `.js-plotly-plot { --ink: var(--jp-ui-font-color1, currentColor); --paper: var(--jp-layout-color0); --label: .75; }
[data-jp-theme-light="false"] .js-plotly-plot { --label: 1.5; }
@media (forced-colors: active) {
  :root .js-plotly-plot {
    --ink: CanvasText; --paper: Canvas; --label: .75;
    @media (prefers-color-scheme: dark) { --label: 1.5; }
  }
}
.js-plotly-plot ${grey} { fill: var(--ink) !important; }
.textpoint ${grey} { paint-order: stroke; stroke: var(--paper); stroke-width: 5px; stroke-linejoin: round; }
.annotation-text[style*="font-weight: 600"] { filter: brightness(var(--label)); }
`;

// In VS Code and Colab, widgets and charts have their own paper too. widgets/adapting.js marks the page with its theme.
const ours = `:is(.ringlab-box, .js-plotly-plot:has(${grey}))`;
const { ink, soft, faint, bad } = _FIGURE;
const { good, link, border } = _BOOK;
const inEditor = { ink, soft, faint, bad, good, link, border, paper: _FIGURE.paper, label: [0.75, 1.5], scheme: ["light", "dark"] };
const editors = themes(`[data-ringlab-theme] ${ours}`, `[data-ringlab-theme="dark"] ${ours}`, inEditor);

export const SHEETS = {
  "frame-colours.css": themes(".frame", ".frame.dark", _FIGURE) + onJupyter + forced,
  "player-colours.css": themes(".frame", ".frame.dark", _PLAYER),
  "book-colours.css": themes("body", 'body[data-jp-theme-light="false"]', { ..._FIGURE, ..._BOOK }),
  "widget-colours.css": `:root { --ringlab-passed: ${PASSED}; --ringlab-failed: ${FAILED}; }\n`,
  "chart-colours.css": charts,
  "editor-colours.css": `${editors}[data-ringlab-theme] ${ours} { background: var(--paper); }\n`,
};
