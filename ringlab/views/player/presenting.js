// A figure in a presentation: its size on a slide, and the clicker that steps it.

import { html } from "./glyphs.js";

const PAGES = { PageDown: 1, PageUp: -1 };
const ARROWS = { ArrowRight: 1, ArrowLeft: -1 };

// Lays out the frame `width` pixels wide, and scales it to the host.
export function fillSlide(host, frame, width, signal) {
  frame.classList.add("slide");
  frame.style.width = `${width}px`;
  frame.before(host.querySelector("template")?.content.cloneNode(true) ?? ""); // presenting.css
  const resized = new ResizeObserver(() => (frame.style.transform = `scale(${host.clientWidth / width})`));
  resized.observe(host);
  signal.addEventListener("abort", () => resized.disconnect());
}

// reveal.js shows a slide's fragments before it moves on, whether it is driven by keys, swipes or the speaker view.
// So the figure adds an empty fragment for each click, and follows the number that are visible.
function followFragments(host, slide, figure, signal) {
  const fragments = Array.from({ length: figure.count() }, () => html("span", { class: "fragment", hidden: "" }));
  const numbered = [...slide.querySelectorAll(".fragment[data-fragment-index]")];
  const later = numbered.filter((node) => host.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING);
  if (later.length) {
    const first = Math.min(...later.map((node) => +node.dataset.fragmentIndex));
    for (const { dataset } of numbered)
      if (+dataset.fragmentIndex >= first) dataset.fragmentIndex = +dataset.fragmentIndex + fragments.length;
    fragments.forEach((node, i) => (node.dataset.fragmentIndex = `${first + i}`));
  }
  for (const node of fragments) node.classList.toggle("visible", !!slide.closest("section.past"));
  host.before(...fragments);

  let shown = null;
  function follow() {
    const clicks = fragments.filter((node) => node.classList.contains("visible")).length;
    if (clicks !== shown) figure.show(clicks, shown === clicks - 1 && slide.classList.contains("present"));
    shown = clicks;
  }
  const changed = new MutationObserver(follow);
  for (const node of fragments) changed.observe(node, { attributeFilter: ["class"] });
  signal.addEventListener("abort", () => (changed.disconnect(), fragments.forEach((node) => node.remove())));
  if (fragments.length) follow();
}

// Lets a clicker step a figure in reveal.js, in Projector view, and on a page that is one saved slide.
// figure: count() clicks lead to its end, of which at() are behind it; show(clicks, moving) goes there.
export function takeClicks(host, figure, signal) {
  const slide = host.closest(".reveal .slides section");
  function click(event, by) {
    const to = by > 0 ? Math.floor(figure.at()) + 1 : Math.ceil(figure.at()) - 1;
    if (to < 0 || to > figure.count()) return;
    event.preventDefault();
    figure.show(to, by > 0);
  }

  // A figure with the focus keeps its keys to itself, but reveal.js must hear those of a clicker.
  function passOn(event) {
    const sliding = event.composedPath()[0].matches("input, select, .selected");
    if (!(slide && (PAGES[event.key] || (!sliding && ARROWS[event.key])))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    document.body.dispatchEvent(new KeyboardEvent("keydown", event));
  }

  host.toggleAttribute("data-clicker", true);
  host.addEventListener("ringlab-click", (event) => click(event, event.detail), { signal });
  host.addEventListener("keydown", passOn, { capture: true, signal });
  if (slide) followFragments(host, slide, figure, signal);
  else if (host.parentNode === document.body && host.shadowRoot.querySelector(".slide")) {
    const press = (keys) => (event) => keys[event.key] && click(event, keys[event.key]);
    addEventListener("keydown", press(PAGES), { capture: true, signal });
    addEventListener("keydown", press(ARROWS), { signal });
  }
}
