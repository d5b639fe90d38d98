// Packs the KaTeX of package.json into ringlab/views/built, for the formulas of exported pages: `npm run katex`.
// With --check nothing is written: it fails when the packed files differ from that release.

import { readFileSync, writeFileSync } from "node:fs";

const PACKAGE = new URL("../../node_modules/katex/", import.meta.url);
const BUILT = new URL("../../ringlab/views/built/", import.meta.url);
const read = (name, encoding = "utf8") => readFileSync(new URL(name, PACKAGE), encoding).trim();
const notice = `/*! KaTeX ${JSON.parse(read("package.json")).version}\n\n${read("LICENSE")}\n*/\n`;

// The fonts go into the style sheet, so that a page in a single file has them too.
const inlined = (_, font) => `src:url(data:font/woff2;base64,${read(`dist/${font}`, "base64")}) format("woff2")`;
const files = {
  "katex.js": read("dist/katex.min.js"),
  "katex.css": read("dist/katex.min.css").replace(/src:url\((fonts\/[\w-]+\.woff2)\)[^;}]*/g, inlined),
};

for (const [name, text] of Object.entries(files)) {
  const [file, wanted] = [new URL(name, BUILT), `${notice}${text}\n`];
  if (!process.argv.includes("--check")) writeFileSync(file, wanted);
  else if (readFileSync(file, "utf8") !== wanted) {
    console.error(`ringlab/views/built/${name} is not the installed KaTeX: npm run katex`);
    process.exitCode = 1;
  }
}
