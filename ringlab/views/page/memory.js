// What a reader chose on these pages. The browser keeps it; where it keeps nothing, it lasts as long as the page.

const chosen = new Map();
let byClass = null; // what is chosen during a projection, which goes on when its view is left
let place = { step: 0, isLeft: false };

// A projection starts with an empty memory of its own, since the reader's guesses would show the answers.
// One that goes on after a reload has its earlier `choices`.
export function setProjecting(on, choices = []) {
  byClass = on ? new Map(choices) : null;
  history.scrollRestoration = on ? "manual" : "auto"; // a projection scrolls to its step itself
  if (!on) keepProjection();
}

// The projection that was under way when the page was reloaded, as { step, isLeft, choices }, or null.
export const recallProjection = () => history.state?.projection ?? null;

// The page's entry in the history survives a reload, but a new visit starts without it.
export function keepProjection(change = {}) {
  place = { ...place, ...change };
  const projection = byClass && { ...place, choices: [...byClass] };
  if (JSON.stringify(projection) === JSON.stringify(recallProjection())) return;
  try {
    history.replaceState({ projection }, "");
  } catch {
    // browsers limit how often this may be done
  }
}

export function recall(key) {
  if (byClass) return byClass.get(key) ?? null;
  try {
    return localStorage.getItem(`ringlab ${key}`) ?? chosen.get(key) ?? null;
  } catch {
    return chosen.get(key) ?? null;
  }
}

// value: null to forget it. What is chosen outside the projector view is also the reader's own.
export function keep(key, value) {
  (byClass ?? chosen).set(key, value);
  if (byClass) keepProjection();
  if (byClass && !place.isLeft) return;
  try {
    if (value === null) localStorage.removeItem(`ringlab ${key}`);
    else localStorage.setItem(`ringlab ${key}`, value);
  } catch {
    // a private window, or no room
  }
}
