// The text above an animation says to press Play, which stands at its foot. So the controls wait at the window's lower
// edge while the animation is partly below it, and Play brings the rest into view.

export function keepPlayInView() {
  const sticky = new CSSStyleSheet();
  sticky.replaceSync(`.frame:not(.slide) div.bar:has(.play) {
    position: sticky; bottom: 0; background: var(--paper);
  }`);

  function adopt(host) {
    const root = host.shadowRoot;
    if (!root || root.adoptedStyleSheets.includes(sticky)) return;
    root.adoptedStyleSheets.push(sticky);
    root.addEventListener("click", ({ target }) => target.closest(".play") && host.scrollIntoView({ block: "nearest" }));
  }

  // An animation gets one of these attributes when it is mounted.
  const mounted = new MutationObserver((changes) => changes.forEach(({ target }) => adopt(target)));
  mounted.observe(document.body, { subtree: true, attributeFilter: ["data-clicker", "data-steps"] });
}
