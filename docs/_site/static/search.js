// Searching for a public name lists its entry first.
if (typeof Search !== "undefined") {
  // Sphinx finds a heading only by half of its letters or more, so "class rl.Trace" is also listed as "Trace".
  const headings = Search._index?.alltitles ?? {};
  for (const [heading, places] of Object.entries(headings)) {
    const name = /^(?:class )?[\w.]+\.(\w+)$/.exec(heading)?.[1];
    if (name && 2 * name.length < heading.length) headings[name] = [...(headings[name] ?? []), ...places];
  }

  // By itself, Sphinx gives a matching heading the same score as a page that only shares a word with the query.
  const query = new URLSearchParams(location.search).get("q")?.trim() ?? "";
  Scorer.score = ([page, title, , , score, , kind]) => {
    if (kind !== "title") return score;
    if (!page.startsWith("api/")) return score + 10;
    const name = title.split(" > ").at(-1).replace(/^class /, "");
    if (name === `rl.${query}`) return 100;
    return `.${name}`.endsWith(`.${query}`) ? 90 : score + 10;
  };
}
