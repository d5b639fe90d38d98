"""The animations of the first lessons on a small laptop, in JupyterLab with the file list open."""

import harness
import pytest
from playwright.sync_api import expect
from test_lessons import IN_A_LOW_WINDOW, run_and_check

pytestmark = pytest.mark.browser

LAPTOPS = ({"width": 1280, "height": 600}, {"width": 1366, "height": 650})
LARGE = {"width": 1920, "height": 1000}

# Goes through all steps of an animation. Gives by how many pixels it is ever taller than the notebook's window, from
# the top of its title to the bottom of its frame.
EXCESS = """async (frame) => {
  const host = frame.getRootNode().host;
  const drawn = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const heights = [];
  async function measure() {
    await drawn();
    const title = host.previousElementSibling ?? host;
    heights.push(frame.getBoundingClientRect().bottom - title.getBoundingClientRect().top);
  }
  host.scrollIntoView();
  await drawn();
  await measure();
  const slider = frame.querySelector('[aria-label="Step"], [role="slider"], input[type="range"]');
  const press = (key) => slider.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, composed: true }));
  if (slider.matches('[aria-label="Step"]')) {
    for (let step = 0; step <= slider.max; step++) {
      slider.value = step;
      slider.dispatchEvent(new Event("input"));
      await measure();
    }
  } else {
    press("Home");
    for (let step = 0; step < 14; step++) {
      await measure();
      press(slider.matches(".selected") ? "PageUp" : "ArrowRight");
    }
    press("End");
    await measure();
  }
  return Math.max(...heights) - host.closest(".jp-WindowedPanel-outer").clientHeight;
}"""


@pytest.mark.parametrize(("name", "count"), IN_A_LOW_WINDOW.items())
def test_every_step_of_every_animation_fits_a_small_laptop(lab, server, name, count):
    lab.set_viewport_size(LAPTOPS[0])
    run_and_check(harness.Lesson(lab, server, name).open())
    expect(lab.locator(".jp-FileBrowser")).to_be_visible()
    frames = lab.locator(".jp-RenderedHTML .frame")
    expect(frames).to_have_count(count)
    for size in LAPTOPS:
        lab.set_viewport_size(size)
        notebook = "document.querySelector('.jp-WindowedPanel-outer').getBoundingClientRect()"
        lab.wait_for_function(f"{notebook}.bottom > innerHeight - 40 && {notebook}.bottom < innerHeight")
        excesses = [frame.evaluate(EXCESS) for frame in frames.all()]
        assert max(excesses) <= 0, (size, excesses)

    lab.set_viewport_size(LARGE)
    for frame in frames.all():
        frame.scroll_into_view_if_needed()
        expect(frame).to_have_class("frame on-jupyter")
