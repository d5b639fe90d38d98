"""What Git knows about a folder of lessons, such as one that a teacher publishes with nbgitpuller."""

import os
import re
import subprocess
from pathlib import Path

HAS_RUN = re.compile(rb'"execution_count": *\d')  # in a notebook's file


def is_in_repository(folder: Path) -> bool:
    return any(os.path.exists(one / ".git") for one in (folder, *folder.resolve().parents))


def tracked(folder: Path) -> set[str]:
    """The files that Git tracks in a folder, as relative paths with forward slashes."""
    return set(os.fsdecode(_git(folder, "ls-files", "-z")).split("\0"))


def published(path: Path) -> bytes:
    """A notebook as it was last published, or b"" if it never was.

    That is its newest version in the upstream branch, since nbgitpuller commits the student's work to the local one.
    A version in which cells have run is skipped if the user committed it: a student may keep their own work in Git.
    """
    folder = path.parent
    upstream = _git(folder, "rev-parse", "--verify", "--quiet", "@{upstream}").decode().strip()
    user = _git(folder, "config", "user.email").strip()
    for line in _git(folder, "log", "--format=%H %ae", upstream or "HEAD", "--", path.name).splitlines():
        commit, _, author = line.partition(b" ")
        content = _git(folder, "cat-file", "blob", f"{commit.decode()}:./{path.name}")
        is_own = not upstream or author == user
        if content and not (is_own and HAS_RUN.search(content)):
            return content
    return b""


def _git(folder: Path, *arguments: str) -> bytes:
    """The output of a Git command, or b"" if it fails."""
    if not is_in_repository(folder):  # without its developer tools, macOS would offer to install them
        return b""
    try:
        command = ["git", "--literal-pathspecs", *arguments]
        return subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return b""
