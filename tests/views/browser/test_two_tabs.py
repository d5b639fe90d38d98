"""Random edits, runs, saves, reverts, resets and reloads in two tabs: every text that was saved can be restored."""

import random

import harness
import pytest
from open_notebook import IMPORT, PANEL, STUB, Notebook, sources_in, write_notebook

from ringlab.classroom.records.notebook_history import ALWAYS_KEPT, MAX_VERSIONS

pytestmark = pytest.mark.browser
RESET = "rl.reset('tour_ring')"
ACTIONS = ("edit", "edit and run", "run", "edit and save", "timer", "revert", "reset", "reload")


def text_of(sources):
    """What makes a version. A call of reset is restored as a comment."""
    return tuple(source.replace(f"# {RESET}", RESET) for source in sources if source)


class Tab(Notebook):
    """Its cells are an import, an exercise, notes, and a place for the reset."""

    def __init__(self, page, path, sent):
        super().__init__(page, path)
        self.sent = sent
        page.on("request", self.note_request)

    def note_request(self, request):
        if request.method == "PUT" and self.path.name in request.url and "/api/contents/" in request.url:
            cells = request.post_data_json["content"]["cells"]
            self.sent.append(text_of("".join(cell["source"]) for cell in cells))

    def text(self):
        return text_of(self.sources())

    def set_source(self, number, source):
        self.page.evaluate(f"([at, text]) => {PANEL}.model.sharedModel.cells[at].setSource(text)", [number, source])

    def execute(self, number):
        self.page.evaluate(f"at => {{ {PANEL}.content.activeCellIndex = at; }}", number)
        self.page.evaluate("jupyterapp.commands.execute('notebook:run-cell')")

    def is_in_file(self):
        return text_of(sources_in(self.path)) == self.text()

    def act(self, action, step, chance, checkpoints):
        """Do one thing, and check what the lesson's name then holds. Saves that are still due race with it."""
        before = self.text()
        if action.startswith("edit"):
            edits = {1: f"def tour_ring():\n    return {step}", 2: f"note = {step}"}
            self.set_source(*chance.choice(list(edits.items())))
        if action == "edit and run":
            self.execute(2)
            self.until(self.is_in_file)
        elif action == "edit and save":
            self.save()
            assert self.is_in_file()
        elif action == "run":
            self.execute(2)
        elif action == "timer":
            self.page.evaluate(f"{PANEL}.context.save()")
        elif action == "reset":
            self.set_source(3, f"{IMPORT}\n{RESET}  # {step}")
            before = self.text()
            self.execute(3)
            self.until(lambda: f"# {RESET}" in self.sources()[3] and STUB in self.sources()[1] and self.is_in_file())
        elif action == "revert" and len(checkpoints()) > 2:  # one of them may be about to become the file
            self.revert(chance.randrange(2))
        elif action == "reload":
            self.page.evaluate(f"{PANEL}.context.revert()")
        if self.text() != before and not action.startswith("edit"):
            assert before in self.sent, f"{action} discarded what the tab showed"
        assert not self.dialogs.count()


@pytest.mark.parametrize(
    ("seed", "rounds"),
    [(0, 2), *(pytest.param(seed, rounds, marks=pytest.mark.night) for seed, rounds in [(1, 8), (2, 8), (3, 25)])],
)
def test_every_saved_text_can_be_restored(lab, browser, server, seed, rounds):
    chance = random.Random(seed)
    path = server.folder / "my-lessons" / f"tour-random-{seed}.ipynb"
    write_notebook(path, IMPORT, "def tour_ring(): pass", "note = 0", "")
    sent = [text_of(sources_in(path))]
    address = f"api/contents/{path.name}/checkpoints"

    def checkpoints():
        return server.api("GET", address)

    with harness.page_of(browser, server) as second:
        second.goto(f"{server.base}lab/workspaces/second-{seed}?token={server.token}")
        second.wait_for_function("window.jupyterapp?.restored.then(() => true)")
        second.locator("#jupyterlab-splash").wait_for(state="detached")
        tabs = [Tab(page, path, sent) for page in (lab, second)]
        for tab in tabs:
            harness.open_file(tab.page, server, path.name)
        actions = [action for _ in range(rounds) for action in chance.sample(ACTIONS, len(ACTIONS))]
        for step, action in enumerate(actions, 1):
            chance.choice(tabs).act(action, step, chance, checkpoints)
        for tab in tabs:
            tab.page.evaluate(f"{PANEL}.context.revert().then(() => {PANEL}.dispose())")  # after all queued saves
            tab.page.remove_listener("request", tab.note_request)
        assert second.errors == []

    # Restoring changes the history, so each version is restored in a copy of it.
    history = path.parent / ".ipynb_checkpoints" / f"{path.name}.history"
    files = {file: file.read_bytes() for file in (path, *history.iterdir())}
    restored = {text_of(sources_in(path))}
    for checkpoint in checkpoints():
        server.api("POST", f"{address}/{checkpoint['id']}")
        restored.add(text_of(sources_in(path)))
        for file in history.iterdir():
            file.unlink()
        for file, data in files.items():
            file.write_bytes(data)
    assert len(files) - 1 <= MAX_VERSIONS
    is_full = len(files) - 1 == MAX_VERSIONS
    assert set(sent[-ALWAYS_KEPT // 2 :] if is_full else sent) <= restored  # a save keeps at most two versions
    assert list(path.parent.glob(f"{path.stem}-*")) == []
