"""What Git knows about a folder of lessons, such as one that a teacher publishes with nbgitpuller."""

import os
import subprocess
from pathlib import Path

from ...verdicts import BadInput

RECIPE = {b".*", b"*-mine*.ipynb"}  # lines of a published course's .gitignore


def is_in_repository(folder: Path) -> bool:
    return any(os.path.exists(one / ".git") for one in (folder, *folder.resolve().parents))


def tracked(folder: Path) -> set[str]:
    """The files that Git tracks in a folder, as relative paths with forward slashes."""
    return set(os.fsdecode(_git(folder, "ls-files", "-z")).split("\0"))


def published(folder: Path) -> dict[str, str]:
    """The teacher's notebooks for this folder: each file's name, and the id of its contents for `read`.

    Only a clone of a course has any, and they are those at the tip of its upstream branch: nbgitpuller commits the
    student's work to the local one. A course is known by the .gitignore of the recipe in docs/teaching.md.
    Raises BadInput if Git refuses to read such a clone.
    """
    if not is_in_repository(folder):
        return {}
    course = next((one for one in (folder, *folder.resolve().parents) if _has_recipe(one)), None)
    if course is None or not is_in_repository(course):
        return {}
    _git_or_refuse(course, "rev-parse", "--git-dir")
    if not _is_recipe(_git(course, "cat-file", "blob", "@{upstream}:./.gitignore")):
        return {}
    notebooks = {}
    for entry in os.fsdecode(_git_or_refuse(folder, "ls-tree", "-z", "@{upstream}")).split("\0"):
        details, _, name = entry.partition("\t")
        if name.endswith(".ipynb"):
            notebooks[name] = details.split()[2]
    return notebooks


def read(folder: Path, object_id: str) -> bytes:
    return _git_or_refuse(folder, "cat-file", "blob", object_id)


def _has_recipe(folder: Path) -> bool:
    try:
        return _is_recipe((folder / ".gitignore").read_bytes())
    except OSError:
        return False


def _is_recipe(gitignore: bytes) -> bool:
    return RECIPE <= set(gitignore.split())


def _git_or_refuse(folder: Path, *arguments: str) -> bytes:
    try:
        return _run(folder, *arguments)
    except OSError as error:
        reason = str(error)
    except subprocess.CalledProcessError as error:
        reason = " ".join(error.stderr.decode(errors="replace").split())
    raise BadInput(f"nothing was reset, because Git cannot read your teacher's version: {reason}")


def _git(folder: Path, *arguments: str) -> bytes:
    """The output of a Git command, or b"" if it fails."""
    if not is_in_repository(folder):  # without its developer tools, macOS would offer to install them
        return b""
    try:
        return _run(folder, *arguments)
    except (OSError, subprocess.CalledProcessError):
        return b""


def _run(folder: Path, *arguments: str) -> bytes:
    command = ["git", "--literal-pathspecs", *arguments]
    return subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, check=True).stdout
