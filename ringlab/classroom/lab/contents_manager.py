"""The lab's server keeps every version of a notebook's text that it writes, replaces or refuses.

JupyterLab shows the versions as checkpoints, under File > Revert Notebook to Checkpoint. A save from the lab's page
(extensions/ringlab-autosave) has two more keys:

ringlab_base  the cells' texts in the file when the page last read or wrote it. If they differ now, that is a conflict.
ringlab_mode  "replace" writes the file, "update" writes it unless there is a conflict, and "keep" never does.
              A save that is only kept is answered with status 409.

If the history cannot be written, only a save without a conflict goes ahead, and its answer says so.
"""

import asyncio
import contextlib
import json
import os
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import nbformat
from jupyter_server.services.contents.filecheckpoints import AsyncFileCheckpoints
from jupyter_server.services.contents.largefilemanager import AsyncLargeFileManager
from tornado.web import HTTPError
from traitlets import default

from ...utils.atomic_write import atomic_write
from ..parsing.reset_calls import disarm_notebook
from ..records.notebook_history import History, Json, Snapshot, lines_of, normalized

OLD_CHECKPOINT = "checkpoint"  # the id of the single checkpoint that a plain Jupyter server makes


def _is_notebook(path: str) -> bool:
    return path.strip("/").endswith(".ipynb")


class _CheckpointsOfOtherFiles(AsyncFileCheckpoints):
    """Since it lists none for a notebook, the server neither moves nor deletes a notebook's old checkpoint."""

    async def list_checkpoints(self, path: str) -> Any:
        if _is_notebook(path):
            return []
        return await super().list_checkpoints(path)


class HistoryContentsManager(AsyncLargeFileManager):
    """Jupyter's own file manager, with a history for each notebook. The history's files are handled in threads."""

    def __init__(self, **settings: Any) -> None:
        super().__init__(**settings)
        self._turn = asyncio.Lock()

    @default("checkpoints_class")
    def _checkpoints_class_default(self) -> type[AsyncFileCheckpoints]:
        return _CheckpointsOfOtherFiles

    def _history(self, path: str) -> History:
        return History(Path(self._get_os_path(path.strip("/"))))

    async def save(self, model: Json, path: str = "") -> Any:
        if not _is_notebook(path):
            return await super().save(model, path)
        history = self._history(path)
        async with self._turn:
            outcome: Json = {}
            if model.get("chunk") in (None, 1):  # a large upload comes in chunks 1, 2, ..., -1
                with self.perm_to_403(history.file):
                    outcome = await asyncio.to_thread(_keep_or_refuse, history, model)
            saved = await super().save(model, path)
            is_as_sent = model["type"] == "notebook" and not self._has_hooks()
            if not is_as_sent and model.get("chunk") in (None, -1):
                written = await asyncio.to_thread(_try_to_keep_file, history)
                if written:
                    outcome["ringlab_base"] = written.sources
            if "ringlab_base" in model:
                saved |= outcome
            return saved

    def _has_hooks(self) -> bool:
        """Whether the user has configured something, such as a formatter, that may change what is saved."""
        return any((self.pre_save_hook, self.post_save_hook, self._pre_save_hooks, self._post_save_hooks))

    async def _save_notebook(self, os_path: str, nb: Any, capture_validation_error: Json | None = None) -> None:
        """Jupyter writes in place, so that a reader, or a second server, could meet half a file."""
        if not os.access(os.path.dirname(os_path), os.W_OK):  # then there is no other way
            await super()._save_notebook(os_path, nb, capture_validation_error)
            return
        text = await asyncio.to_thread(nbformat.writes, nb, capture_validation_error=capture_validation_error)
        with self.perm_to_403(os_path):
            await asyncio.to_thread(atomic_write, os_path, f"{text}\n")

    async def list_checkpoints(self, path: str) -> Any:
        if not _is_notebook(path):
            return await super().list_checkpoints(path)
        async with self._turn:
            return await asyncio.to_thread(_checkpoints, self._history(path))

    async def create_checkpoint(self, path: str) -> Any:
        if not _is_notebook(path):
            return await super().create_checkpoint(path)
        return {"id": "saved", "last_modified": datetime.now(UTC)}  # what is saved has been kept already

    async def restore_checkpoint(self, checkpoint_id: str, path: str) -> None:
        if not _is_notebook(path):
            await super().restore_checkpoint(checkpoint_id, path)
            return
        history = self._history(path)
        async with self._turn:
            with self.perm_to_403(history.file):
                await asyncio.to_thread(_restore, history, checkpoint_id)

    async def rename(self, old_path: str, new_path: str) -> None:
        async with self._turn:
            await super().rename(old_path, new_path)
            if _is_notebook(old_path) and _is_notebook(new_path):
                with contextlib.suppress(OSError):  # then the versions stay under the old name
                    await asyncio.to_thread(self._history(old_path).move_to, self._history(new_path))

    async def delete(self, path: str) -> None:
        """The history stays, for the next notebook of this name. Save As deletes the file that it overwrites."""
        async with self._turn:
            if _is_notebook(path):
                await asyncio.to_thread(_try_to_keep_file, self._history(path))
            await super().delete(path)


def _problem(error: OSError) -> str:
    return f"its history in .ipynb_checkpoints cannot be written ({error.strerror})"


def _try_to_keep_file(history: History) -> Snapshot | None:
    """Return what the file holds, if it can be read."""
    current = None
    with contextlib.suppress(OSError):
        current = Snapshot.read(history.file)
        history.keep_file(current)
    return current


def _keep_or_refuse(history: History, model: Json) -> Json:
    """Keep the file and the version that arrives, and raise HTTPError unless the file may be written.

    Returns what the page is to know: whether it replaces a version that it has not seen, and why nothing was kept.
    """
    current = Snapshot.read(history.file)
    arriving = None
    if model.get("type") == "notebook" and "content" in model:  # and not an upload, or a save from the text editor
        arriving = Snapshot.parse(json.dumps(model["content"]).encode(), datetime.now(UTC))
    is_same = current is not None and arriving is not None and current.sources == arriving.sources
    base = model.get("ringlab_base")
    is_known = current is None or (base is not None and current.sources == normalized(base))
    is_conflict = not is_same and not is_known
    mode = model.get("ringlab_mode", "replace")

    problem = None
    try:
        history.keep_file(current)
        if arriving:
            history.keep(arriving)
    except OSError as error:
        problem = _problem(error)
    if problem and (is_conflict or (mode == "keep" and not is_same)):
        raise HTTPError(507, f"{problem}. Use Save As.")
    if mode == "keep" or (mode == "update" and is_conflict):
        raise HTTPError(409, "Kept in the history only")
    return {"ringlab_conflict": is_conflict, "ringlab_problem": problem}


def _checkpoints(history: History) -> list[Json]:
    """Oldest first. The file's own version is left out, so that JupyterLab's first entry undoes the last change."""
    current = _try_to_keep_file(history)  # JupyterLab lists when it opens a notebook, which Git may overwrite later
    versions = [one for one in history.versions() if one.kind != "damaged"]
    entries = [(one.id, one.date, lines_of(one)) for one in versions]
    shown = {one.id for one in versions}
    in_file: set[str] = set()
    if current:
        shown.add(current.id)
        in_file.update(current.lines)
    with contextlib.suppress(OSError):
        old = Snapshot.read(history.checkpoint)
        if old and old.notebook and old.id not in shown:
            entries.insert(0, (OLD_CHECKPOINT, old.date, old.lines))

    checkpoints = []
    in_previous: set[str] = set()
    for version_id, date, lines in entries:
        missing = [line for line in lines if line not in in_file]
        missing.sort(key=in_previous.__contains__)  # what is new in a version tells it from its neighbours
        in_previous = set(lines)
        if current is None or version_id != current.id:
            summary = {"ringlab_missing": len(missing), "ringlab_example": "".join(missing[:1])[:100]}
            checkpoints.append({"id": version_id, "last_modified": date} | summary)
    return checkpoints


def _restore(history: History, checkpoint_id: str) -> None:
    found = None
    if checkpoint_id == OLD_CHECKPOINT:
        found = Snapshot.read(history.checkpoint)
    for version in history.versions():
        if version.id == checkpoint_id:
            found = version.read()
    if found is None or found.notebook is None:
        raise HTTPError(404, "that version is no longer in its history")
    disarm_notebook(found.notebook)
    text = nbformat.v4.writes(nbformat.from_dict(found.notebook))
    restored = Snapshot.parse(f"{text}\n".encode(errors="backslashreplace"), datetime.now(UTC))
    current = Snapshot.read(history.file)
    try:
        history.keep_file(current)
        history.keep(restored)
    except OSError as error:
        raise HTTPError(507, _problem(error)) from error
    atomic_write(history.file, restored.data)
