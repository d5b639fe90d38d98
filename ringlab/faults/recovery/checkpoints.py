"""Checkpoints: a whole state in one file, saved so that a kill at any moment leaves the old one or the new one.

    magic, version, length of the header, length of the data, SHA-256 of both, header, data

The header and the data are plain data in the lab's own encoding, no pickle: a file from somebody else cannot run code.
A save writes a file of its own, has the disk confirm it, and only then gives it the name; a rename happens or does not.
The one before stays as `checkpoint.before`, for whoever asks for it.

This is no "gradient checkpointing", which forgets activations to save memory and computes them again in backward.
"""

import contextlib
import hashlib
import os
import re
import stat
import struct
import tempfile
from pathlib import Path

import numpy as np

from ...utils import validate
from ...utils.atomic_write import TEMPORARY_NAME, atomic_write
from ...verdicts import BadCheckpoint, BadInput
from ...wires import codec

MAGIC = b"ringlab checkpoint\n"
VERSION = 1
HEAD = struct.Struct(f"<{len(MAGIC)}sIQQ32s")
NAME, BEFORE = "checkpoint", "checkpoint.before"
LEFTOVER = re.compile(rf"checkpoint\.(\d+)\.(?:part|link)|{TEMPORARY_NAME}")


def save(folder, state):
    """Save `state`, a dict of plain data and arrays, as the checkpoint in `folder`, and return the file's path.

    Save everything that must stay consistent in one call: the weights, the optimizer state, the residuals of
    compression and the position in the data.
    """
    folder = Path(validate.place(folder, "folder"))
    if not isinstance(state, dict):
        raise BadInput(f"a state is a dict, not {validate.shown(state)}", "name its parts: {'weights': w, 'step': 7}")
    try:
        header, buffers = codec.encode(state)
    except codec.NotPlain as error:
        raise BadInput(f"a checkpoint cannot hold {error.what}", error.way) from None
    data = b"".join(buffers)
    head = HEAD.pack(MAGIC, VERSION, len(header), len(data), _digest(header, data))
    with _told_if_not_saved(folder, "the last one, if there was one, is as it was"):
        folder.mkdir(parents=True, exist_ok=True)
        _refuse_newer(folder / NAME)
        atomic_write(folder / NAME, head + header + data, mode=0o600, before_replace=lambda: _keep_the_last(folder))
    _tidy(folder)
    return folder / NAME


def check_folder(folder):
    """Make `folder` if need be, and try to write there; BadCheckpoint says now what `save` would say later."""
    with _told_if_not_saved(folder, "name a folder that you may write in, on a disk with room"):
        os.makedirs(folder, exist_ok=True)
        _refuse_newer(Path(folder, NAME))
        with tempfile.TemporaryFile(dir=folder) as file:
            file.write(b"?")


@contextlib.contextmanager
def _told_if_not_saved(folder, way):
    try:
        yield
    except OSError as error:
        raise BadCheckpoint(
            f"no checkpoint can be saved in {folder}: {error.strerror or type(error).__name__}", way
        ) from None


def load(folder, like=None, before=False):
    """Return the state that was last saved as a checkpoint.

    Parameters
    ----------
    folder
        The folder that was given to `save`.
    like
        A state with the entries that must be present. Arrays must have the same shape and dtype.
    before
        Load the previous checkpoint instead. It is never used as an automatic fallback.

    Raises
    ------
    BadCheckpoint
        If there is no usable checkpoint. The message says why.
    """
    path = Path(validate.place(folder, "folder")) / (BEFORE if validate.truth("before", before) else NAME)
    if like is not None and not isinstance(like, dict):
        raise BadInput(f"like={validate.shown(like)} is not a state", "give a dict with the parts that must be there")
    try:
        with _open(path) as file:
            state = _read(file, path)
    except OSError as error:
        raise _unreadable(path, error) from None
    except MemoryError:
        raise BadCheckpoint(f"{path} is too large for the memory that this process may use") from None
    if like is not None:
        _check_fit(state, like, path)
    return state


def exists(folder):
    """Whether there is a checkpoint, good or bad."""
    path = Path(validate.place(folder, "folder")) / NAME
    try:
        os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return False
    except OSError as error:  # it may be there, and then must not count as none
        raise _unreadable(path, error) from None
    return True


def _unreadable(path, error):
    return BadCheckpoint(
        f"{path} cannot be read: {error.strerror or type(error).__name__}", "save one first, or name its folder"
    )


def _open(path):
    if not stat.S_ISREG(os.stat(path).st_mode):  # a pipe would keep us waiting for ever
        raise BadCheckpoint(f"{path} is not a file", "name the folder that a checkpoint was saved in")
    return open(path, "rb")


def _refuse_newer(path):
    """A checkpoint from a newer ringlab is never overwritten."""
    with contextlib.suppress(FileNotFoundError), _open(path) as file:
        if file.read(len(MAGIC)) == MAGIC and (version := int.from_bytes(file.read(4), "little")) > VERSION:
            raise BadCheckpoint(
                f"{path} was written by a newer ringlab: it has format {version}, and this release writes {VERSION}",
                "upgrade ringlab or use another folder; the file has not been changed",
            )


def _read(file, path):
    """The state in an open file. Its first bytes are checked before any memory is taken for the rest."""
    raw, length = file.read(HEAD.size), os.fstat(file.fileno()).st_size
    other = f"there may be an older one: rename {BEFORE} to {NAME}"
    if raw[: len(MAGIC)] != MAGIC[: len(raw)] or not raw:
        raise BadCheckpoint(f"{path} is not a ringlab checkpoint", "its header does not match, so nothing was read")
    if len(raw) < HEAD.size:
        raise BadCheckpoint(f"{path} is cut short: {len(raw)} bytes", other)
    _, version, header_size, size, digest = HEAD.unpack(raw)
    if version != VERSION:
        raise BadCheckpoint(
            f"{path} has format {version}, and this release reads {VERSION}", "load it with the release that saved it"
        )
    whole = HEAD.size + header_size + size
    if length != whole:
        what = "cut short" if length < whole else "too long"
        raise BadCheckpoint(f"{path} is {what}: {length} bytes of {whole}", other)
    validate.room(whole, f"the contents of {path}")
    header, data = file.read(header_size), bytearray(size)
    file.readinto(data)
    if _digest(header, data) != digest:
        raise BadCheckpoint(f"{path} is damaged: its checksum is another", other)
    try:
        state = codec.decode(header, data)
    except ImportError as error:  # tensors, without PyTorch
        raise BadCheckpoint(f"{path} needs the package {error.name}", "install it to load this checkpoint") from None
    except Exception as error:  # the codec trusts its input, and another program may have written this header
        raise BadCheckpoint(f"{path} has an invalid header: {validate.shown(error)}", other) from None
    if not isinstance(state, dict):
        raise BadCheckpoint(f"{path} has an invalid header: it does not describe a dict", other)
    return state


def _check_fit(state, like, path):
    for name, wanted in like.items():
        if name not in state:
            raise BadCheckpoint(f"{path} has no {name!r}", "it was saved by another program")
        found = state[name]
        if isinstance(wanted, np.ndarray):
            kinds = [(x.dtype, x.shape) if isinstance(x, np.ndarray) else type(x).__name__ for x in (found, wanted)]
            if kinds[0] != kinds[1]:
                said = [f"{kind[0]} {kind[1]}" if isinstance(kind, tuple) else kind for kind in kinds]
                raise BadCheckpoint(
                    f"{name!r} in {path} is {said[0]}, and {said[1]} is needed", "it belongs to another model"
                )


def _digest(header, data):
    digest = hashlib.sha256(header)
    digest.update(data)
    return digest.digest()


def _keep_the_last(folder):
    """Give the last checkpoint a second name. Where a disk has no such names, there is just the last one."""
    if (folder / NAME).exists():
        link = folder / f"checkpoint.{os.getpid()}.link"
        with contextlib.suppress(OSError):
            os.link(folder / NAME, link)
            os.replace(link, folder / BEFORE)
        with contextlib.suppress(OSError):
            link.unlink()  # it is still there when both were names of one file already


def _tidy(folder):
    """Remove what killed saves have left. A name is not proof enough: the file must begin as a checkpoint does."""
    for path in folder.glob("*.*.*"):
        found = LEFTOVER.fullmatch(path.name)
        if found and not _runs(int(found[1] or found[2])):
            with contextlib.suppress(OSError):
                if path.is_file() and _begins_as_checkpoint(path, may_be_empty=bool(found[2])):
                    path.unlink()


def _begins_as_checkpoint(path, may_be_empty):
    with open(path, "rb") as file:
        start = file.read(len(MAGIC))
    return start == MAGIC or (may_be_empty and not start)


def _runs(pid):
    import psutil

    return pid < 2**31 and psutil.pid_exists(pid)
