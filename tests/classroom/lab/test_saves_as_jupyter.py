"""The same random requests, sent to the lab's contents manager and to Jupyter's own, leave the same files."""

import asyncio
import base64
import copy
import json
import os
import random
import stat

import nbformat
import pytest
from jupyter_server.services.contents.largefilemanager import AsyncLargeFileManager
from nbformat.sign import MemorySignatureStore, NotebookNotary
from tornado.web import HTTPError

from ringlab.classroom.lab.contents_manager import HistoryContentsManager
from ringlab.classroom.records.notebook_snapshot import Snapshot

pytestmark = pytest.mark.posix
NAMES = ["a.ipynb", "b.ipynb", "week/a.ipynb", "C.IPYNB", "notes.txt"]
WRITES = ["save", "save", "page save", "page save", "upload", "rename", "delete", "copy", "checkpoint", "restore"]
READS = ["get", "list", "keep", "old page keeps"]
OUTSIDE = ["chmod", "chown", "hard link", "symlink", "damage", "killed save", "move folder"]


def files_in(root):
    """Each file's bytes, mode, owner and links, with Jupyter's own checkpoints."""
    paths = [path for path in sorted(root.rglob("*")) if ".history" not in str(path) and not path.is_dir()]
    found = {}
    for path in paths:
        status = path.lstat()
        content = os.readlink(path) if path.is_symlink() else path.read_bytes()
        links = [str(one.relative_to(root)) for one in paths if one.lstat().st_ino == status.st_ino]
        found[str(path.relative_to(root))] = content, stat.filemode(status.st_mode), status.st_uid, status.st_gid, links
    return found, (root / "week").exists()


def change_outside(root, action, name, other, step):
    file = root / name
    match action:
        case "chmod":
            file.chmod([0o600, 0o664, 0o444][step % 3])
        case "chown":
            os.chown(file, 1000 + step, 2000 + step)  # only root can
        case "hard link":
            (root / other).hardlink_to(file)
        case "symlink" if file.is_file():
            (root / other).symlink_to(os.path.relpath(file, (root / other).parent))
        case "damage":
            file.write_text("<<<<<<< HEAD")
        case "killed save":
            file.with_name(f".~{file.name}").write_bytes(file.read_bytes())
            file.write_text('{"cells": [')
        case "move folder" if (root / "week").exists():
            (root / "week").rename(root / f"moved {step}")
        case "move folder":
            (root / "week").mkdir()


async def send(manager, action, name, other, book):
    """A request that only the lab knows is not sent to Jupyter: it must change nothing."""
    is_ours = isinstance(manager, HistoryContentsManager)
    model = {"type": "notebook", "content": copy.deepcopy(book)}
    match action:
        case "save":
            await manager.save(model, name)
        case "page save":
            await manager.save(model | {"ringlab_mode": "replace", "ringlab_base": []}, name)
        case "upload":
            data = json.dumps(book).encode()
            for chunk, part in (1, data[:50]), (-1, data[50:]):
                content = base64.b64encode(part).decode()
                await manager.save({"type": "file", "format": "base64", "content": content, "chunk": chunk}, name)
        case "rename":
            await manager.rename(name, other)
        case "delete":
            await manager.delete(name)
        case "copy":
            await manager.copy(name, other)
        case "checkpoint":
            await manager.create_checkpoint(name)
        case "restore":
            await manager.restore_checkpoint("checkpoint", name)
        case "get":
            await manager.get(name)
        case "list":
            await manager.list_checkpoints(name)
        case "keep" if is_ours:
            await manager.list_versions(name, Snapshot.of(book))
        case "old page keeps" if is_ours:
            with pytest.raises(HTTPError):
                await manager.save(model | {"ringlab_mode": "keep", "ringlab_base": []}, name)


@pytest.mark.parametrize("extension", [None, "jupytext"])
@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(seed, marks=pytest.mark.night) for seed in range(2, 20))])
def test_random_requests_leave_the_same_files_as_jupyter_does(tmp_path, monkeypatch, seed, extension):
    monkeypatch.setattr(os, "fsync", lambda _: None)
    managers = {}
    for manager in (HistoryContentsManager, AsyncLargeFileManager):
        root = tmp_path / manager.__name__
        (root / "week").mkdir(parents=True)
        if extension:
            from jupytext.async_contentsmanager import build_async_jupytext_contents_manager_class as derive

            manager = derive(manager)
        notary = NotebookNotary(secret=b"test", store_factory=MemorySignatureStore)
        managers[root] = manager(root_dir=str(root), notary=notary, delete_to_trash=False)
    chance = random.Random(seed)
    with asyncio.Runner() as runner:
        for step in range(150):
            action = chance.choice(WRITES + READS + OUTSIDE)
            name, other = chance.sample(NAMES, 2)
            cell = nbformat.v4.new_code_cell(f"x = {chance.randrange(9)}  # é\r\n", id="cell")
            outcomes = []
            for root, manager in managers.items():
                failure = None
                try:
                    change_outside(root, action, name, other, step)
                    runner.run(send(manager, action, name, other, nbformat.v4.new_notebook(cells=[cell])))
                except (HTTPError, OSError) as error:
                    failure = getattr(error, "status_code", type(error))
                outcomes.append((failure, files_in(root)))
            assert outcomes[0] == outcomes[1], (step, action, name, other)
