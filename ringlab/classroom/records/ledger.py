"""What a learner predicted and solved, in one small JSON file beside their notebooks.

A file that is damaged counts as empty, and is kept under another name. A folder that cannot be written to is no error:
one note says so, and the entries last as long as the kernel. Outside a notebook, and in any clone's folder of
masters, nothing is kept.
"""

import contextlib
import os
from functools import partial
from pathlib import Path

from ...utils.json_files import change_json, note_once, read_json
from ...views.widgets.frontend import in_jupyter
from ..lessons.copies import ROOT
from . import shared_votes
from .question_ids import StoredGuess, guesses_by_id, question_id

FILE = ".ringlab-progress.json"
KINDS = ("predictions", "exercises")  # question -> {"said": a choice, "right": bool or None}; name -> whether solved
SKIPPED = "skipped"  # the entry, under its id, of a question whose answer was shown without a guess
NOT_KEPT = (
    "Guesses and progress are not kept in notebooks/, and the outputs saved here show the answers. For personal copies "
    "of the lessons, run python3 lab.py, or run ringlab new-copy and open them in the folder that it names."
)

_folder: list = []  # where this kernel started, once it is known
_unsaved: dict = {}  # path -> the changes that could not be written there yet, each a function of its contents
_unseen: set = set()  # (path, id) of skips in a run without a reader, such as nbval's: they end with the kernel
_noticed: list = []  # not empty once NOT_KEPT has been shown


def file():
    """The Path of the ledger, or None where nothing is kept."""
    if not in_jupyter():
        return None
    if chosen := os.environ.get("RINGLAB_PROGRESS_DIR"):  # on Colab, the notebook's own folder ends with the runtime
        return Path(chosen).expanduser().absolute() / FILE
    if not _folder:
        with contextlib.suppress(OSError):  # the folder is gone
            _folder.append(Path.cwd())  # things stay where the notebook started, even after a chdir
    return _folder[0] / FILE if _folder and not _holds_masters(_folder[0]) else None


def _holds_masters(folder: Path) -> bool:
    """Whether this is notebooks/ in the installed clone, or in another one, which has the package beside it."""
    if folder == ROOT / "notebooks":
        return True
    return folder.name == "notebooks" and os.path.isfile(folder.parent / "ringlab" / "__init__.py")


def notice():
    """The first time it is called in the folder of the masters, a sentence that says nothing is kept; otherwise ""."""
    if _noticed or not in_jupyter() or file() is not None or not _folder:
        return ""
    _noticed.append(True)
    return NOT_KEPT


def read(path):
    """{"predictions": {...}, "exercises": {...}} from `path` (None: empty). A skipped question is no prediction."""
    entries = _current(path)
    entries["predictions"] = {key: entry for key, entry in entries["predictions"].items() if entry != SKIPPED}
    return entries


def read_guess(question: str) -> StoredGuess | None:
    """What is stored for the question with this id. If it was skipped, that is a late guess that says None."""
    predictions = _current(file())["predictions"]
    guess = guesses_by_id(predictions).get(question)
    if guess is None and (predictions.get(question) == SKIPPED or (file(), question) in _unseen):
        return StoredGuess(question, None, None, None, late=True)
    return guess


def keep_guess(question: str, guess: StoredGuess, has_reader: bool) -> None:
    """Store what `read_guess` is to return for the question with this id."""
    if guess.said is None:
        if has_reader:
            keep("predictions", question, SKIPPED)
        else:
            _unseen.add((file(), question))
        return
    entry = {"said": guess.said, "right": guess.right}
    if guess.late:
        entry["late"] = True
    if question != guess.text:
        entry |= {"id": question, "choice": guess.position}
    keep("predictions", guess.text, entry)


def _current(path):
    if path is not None and path == file():
        shared_votes.resume(path.parent, partial(read, path))
    return _entries(_applied(_unsaved.get(path, ()), read_json(path)) if path is not None else {})


def _applied(changes, found):
    for change in changes:
        found = change(found)
    return found


def _change(path, change):
    """Apply a change to the file, after any that are still unsaved; gives whether it could be written."""
    changes = [*_unsaved.pop(path, ()), change]
    if not (saved := change_json(path, partial(_applied, changes))):
        _unsaved.setdefault(path, []).extend(changes)
    return saved


def _entries(found):
    return {kind: found[kind] if isinstance(found.get(kind), dict) else {} for kind in KINDS}


def keep(kind, key, value):
    """Write one entry down; gives whether it could be. Other kernels' entries stay, and what is solved stays solved.

    A class that the learner joined is told.
    """
    path = file()
    if path is None:
        return False
    before, stored_as = None, key

    def enter(found):
        nonlocal before, stored_as
        entries, entry = _entries(found)[kind], value
        before, stored_as = entries.get(key), key
        if kind == "predictions":  # a new guess replaces one made under another wording
            same = question_id(key, value)
            entries = {text: entry for text, entry in entries.items() if question_id(text, entry) != same}
            if key in entries and isinstance(value, dict):  # another question has the same words
                stored_as, entry = f"{key} [{same}]", value | {"id": same, "text": key}
        return found | _entries(found) | {kind: entries | {stored_as: before is True or entry}}

    with contextlib.suppress(OSError):  # not its parents: they may be a drive that has yet to be mounted
        path.parent.mkdir(exist_ok=True)
    if not _change(path, enter):
        note_once(
            path,
            f"Your progress cannot be saved in {path.parent}, so it lasts only until this kernel stops. "
            "Make sure that this folder exists, is writable and has free space.",
        )
        return False
    if before is not True and value != SKIPPED:
        shared_votes.tell(path.parent, partial(read, path), (kind, stored_as))
    return True


def forget(folder, **keys):
    """Take entries out of the ledger in `folder`: forget(folder, exercises=["star"]). None there is no error."""

    def leave_out(found):
        left = {kind: entries for kind, entries in _entries(found).items() if kind in found}
        for kind in left:
            left[kind] = {
                key: value for key, value in left[kind].items() if question_id(key, value) not in keys.get(kind, ())
            }
        return found | left

    _unseen.clear()
    _change(Path(folder) / FILE, leave_out)
