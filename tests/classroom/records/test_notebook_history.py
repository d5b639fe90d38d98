"""The lab's server keeps every version of a notebook's text that it writes, replaces or refuses."""

import asyncio
import base64
import json
import os
import random
import shutil

import nbformat
import pytest
from nbformat.sign import MemorySignatureStore, NotebookNotary
from tornado.web import HTTPError

from ringlab.classroom.grading import files
from ringlab.classroom.lab.contents_manager import HistoryContentsManager
from ringlab.classroom.records import notebook_history
from ringlab.classroom.records.notebook_history import ALWAYS_KEPT, MAX_VERSIONS, WITH_OUTPUTS, History

NAME = "lesson.ipynb"


def notebook(*sources, output=None):
    cells = [nbformat.v4.new_code_cell(source, metadata={"trusted": True}) for source in sources]
    if output:
        cells[0].outputs = [nbformat.v4.new_output("display_data", {"text/html": output})]
    return json.loads(json.dumps(nbformat.v4.new_notebook(cells=cells)))


class Lab:
    """The server's file manager, as the page calls it."""

    def __init__(self, folder, runner):
        notary = NotebookNotary(secret=b"test", store_factory=MemorySignatureStore)
        self.manager = HistoryContentsManager(root_dir=str(folder), notary=notary, delete_to_trash=False)
        self.file, self.run = folder / NAME, runner.run
        self.history = History(self.file)

    def save(self, *sources, output=None, **page):
        keys = {f"ringlab_{key}": value for key, value in page.items()}
        model = {"type": "notebook", "content": notebook(*sources, output=output)} | keys
        return self.run(self.manager.save(model, NAME))

    def sources(self, name=NAME):
        return [cell.source for cell in nbformat.read(self.file.with_name(name), 4).cells]

    def listed(self, name=NAME):
        """Newest first, as in JupyterLab's dialog."""
        return self.run(self.manager.list_checkpoints(name))[::-1]

    def restore(self, entry, name=NAME):
        self.run(self.manager.restore_checkpoint(entry["id"], name))
        return self.sources(name)

    def restorable(self, name=NAME):
        return [self.restore(entry, name) for entry in self.listed(name)]


@pytest.fixture
def lab(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "fsync", lambda _: None)
    with asyncio.Runner() as runner:
        yield Lab(tmp_path, runner)


def test_the_first_entry_undoes_a_save_and_then_the_revert(lab):
    for text in ("first", "answer", "deleted"):
        lab.save(text)
    assert lab.restore(lab.listed()[0]) == ["answer"]
    assert lab.restore(lab.listed()[0]) == ["deleted"]
    assert lab.restorable() == [["answer"], ["first"]]


@pytest.mark.parametrize(("mode", "winner"), [("replace", "mine"), ("update", "theirs"), ("keep", "theirs")])
def test_a_conflict_keeps_both_versions(lab, mode, winner):
    lab.save("base")
    lab.file.write_text(json.dumps(notebook("theirs")))
    if winner == "mine":
        assert lab.save("mine", base=["base"], mode=mode)["ringlab_conflict"]
    else:
        with pytest.raises(HTTPError, match="409"):
            lab.save("mine", base=["base"], mode=mode)
    assert lab.sources() == [winner]
    assert lab.restorable() == [list({"mine", "theirs"} - {winner}), ["base"]]


def test_outputs_empty_cells_and_line_endings_make_no_conflict_and_no_version(lab):
    lab.file.write_text(json.dumps(notebook("a\r\nb", "", output="theirs")))
    assert not lab.save("", "a\nb", "c", base=["a\nb"], mode="update")["ringlab_conflict"]
    lab.save("a\nb", "c", output="again")
    assert len(lab.listed()) == 1


def test_a_hook_that_formats_the_file_makes_no_conflict(lab):
    def upper_case(os_path, **_):
        book = nbformat.read(os_path, 4)
        book.cells[0].source = book.cells[0].source.upper()
        nbformat.write(book, os_path)

    lab.manager.register_post_save_hook(upper_case)
    base = lab.save("one", base=[])["ringlab_base"]
    assert not lab.save("two", base=base, mode="update")["ringlab_conflict"]


def test_a_version_is_dated_by_its_first_save_and_labelled_by_its_own_line(lab):
    lab.file.write_text(json.dumps(notebook("def f():\n    stub", "shared")))
    os.utime(lab.file, (1e9, 1e9))
    lab.save("def f():\n    stub\n    answer", "shared")
    lab.save("shared")
    answer, stub = lab.listed()
    assert (answer["ringlab_missing"], answer["ringlab_example"]) == (3, "answer")
    lab.restore(stub)
    lab.save("later")
    assert lab.listed()[0]["last_modified"].timestamp() == stub["last_modified"].timestamp() == 1e9


@pytest.mark.parametrize(
    ("setup", "call"),
    [
        ("import ringlab as rl", "rl.reset()"),
        ("import ringlab as lab", "lab.reset('03')"),
        ("from ringlab import reset as again", "again()"),
        ("from ringlab import *", "reset()"),
        ("again = rl.reset", "again()"),
    ],
)
def test_a_restored_version_cannot_repeat_a_reset(lab, setup, call):
    lab.save(setup, call, "meter.reset()")
    lab.save("stub")
    assert lab.restorable() == [[setup, f"# {call}", "meter.reset()"]]


def test_the_history_is_bounded_and_drops_drafts_before_a_deleted_answer(lab):
    lab.save("def my_ring():\n    an_hour_of_work = 42")
    drafts = [[f"x = {number}"] for number in range(MAX_VERSIONS + 10)]
    for draft in drafts:
        lab.save(*draft)
    assert len(list(lab.history.folder.iterdir())) == MAX_VERSIONS
    newest = [list(one.read().sources) for one in lab.history.versions()[-ALWAYS_KEPT:]]
    assert newest == drafts[-ALWAYS_KEPT:]
    assert "an_hour_of_work" in lab.restore(lab.listed()[-1])[0]


def test_only_the_newest_small_versions_have_outputs_and_they_stay_trusted(lab, monkeypatch):
    monkeypatch.setattr(notebook_history, "MAX_BYTES_WITH_OUTPUTS", 2000)
    for number in range(WITH_OUTPUTS + 1):
        lab.save(f"x = {number}", output="<b>figure</b>")
    lab.save("large", output="figure" * 1000)
    has_outputs = [b"figure" in one.read().data for one in lab.history.versions()]
    assert has_outputs == [False, False, *[True] * (WITH_OUTPUTS - 1), False]
    lab.restore(lab.listed()[0])
    (cell,) = lab.run(lab.manager.get(NAME))["content"].cells
    assert cell.outputs and cell.metadata.trusted


@pytest.mark.parametrize("blocked", [".ipynb_checkpoints", f".ipynb_checkpoints/{NAME}.history"])
def test_without_a_history_only_saves_that_replace_nothing_unseen_go_ahead(lab, blocked):
    (lab.file.parent / blocked).parent.mkdir(exist_ok=True)
    (lab.file.parent / blocked).touch()  # a file in the folder's place stops even root
    lab.save("base")
    assert lab.save("mine", base=["base"], mode="update")["ringlab_problem"]
    for mode in ("replace", "update", "keep"):
        with pytest.raises(HTTPError, match="507"):
            lab.save("theirs", base=["base"], mode=mode)
    assert lab.sources() == ["mine"] and lab.listed() == []


def test_an_old_checkpoint_is_offered_and_stays_where_it_is(lab):
    lab.history.checkpoint.parent.mkdir()
    lab.history.checkpoint.write_text(old := json.dumps(notebook("old")))
    lab.save("new")
    lab.run(lab.manager.create_checkpoint(NAME))
    assert lab.restorable() == [["old"]]
    lab.run(lab.manager.delete(NAME))
    assert lab.history.checkpoint.read_text() == old


def test_the_history_follows_a_rename_and_outlasts_a_deletion(lab):
    lab.save("first")
    lab.file.write_text(json.dumps(notebook("second")))
    lab.run(lab.manager.rename(NAME, "ada.ipynb"))
    assert lab.listed() == []
    lab.run(lab.manager.delete("ada.ipynb"))
    lab.run(lab.manager.new(path="ada.ipynb"))
    assert lab.restorable("ada.ipynb") == [["second"], ["first"]]


@pytest.mark.parametrize("chunks", [[None], [1, 2, -1]])
def test_an_upload_keeps_the_file_that_it_replaces(lab, chunks):
    lab.file.write_text(json.dumps(notebook("before")))
    data = json.dumps(notebook("uploaded")).encode()
    size = len(data) // len(chunks) + 1
    for at, chunk in enumerate(chunks):
        content = base64.b64encode(data[at * size : (at + 1) * size]).decode()
        lab.run(lab.manager.save({"type": "file", "format": "base64", "content": content, "chunk": chunk}, NAME))
    assert lab.sources() == ["uploaded"] and lab.restorable() == [["before"]]


def test_damaged_files_are_kept_but_not_offered(lab):
    lab.file.write_text("<<<<<<< HEAD")
    lab.save("new")
    assert lab.listed() == []
    assert lab.history.versions()[0].read().data == b"<<<<<<< HEAD"


def test_saves_at_once_from_two_servers_leave_a_whole_notebook(lab):
    servers = [
        lab.manager,
        lab.manager,
        HistoryContentsManager(root_dir=lab.manager.root_dir, notary=lab.manager.notary),
    ]
    texts = random.Random(1).sample(["x" * 4**power for power in range(9)], 9)

    async def save_and_read(manager, text):
        await manager.save({"type": "notebook", "content": notebook(text)}, NAME)
        assert (await manager.get(NAME))["content"].cells[0].source in texts

    async def all_at_once():
        await asyncio.gather(*map(save_and_read, servers * 3, texts))

    lab.run(all_at_once())
    assert {one.read().sources for one in lab.history.versions()} == {(text,) for text in texts}


def test_a_zipped_folder_is_graded_without_its_history(lab, tmp_path_factory):
    lab.save("first")
    lab.save("second")
    scratch = tmp_path_factory.mktemp("teacher")
    archive = shutil.make_archive(scratch / "ada", "zip", lab.file.parent)
    marks = {file.place.name: file.skipped for file in files.collect([archive], scratch)}
    assert marks == {NAME: None, ".ipynb_checkpoints": files.SYSTEM_FILE}
