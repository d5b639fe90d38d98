"""`ringlab class FOLDER`: what a class guessed, before the answer, and who is where."""

import contextlib
import os
import sys
import time
from pathlib import Path
from typing import NamedTuple

from ..classroom.lessons.copies import copies_folder
from ..classroom.notebook_api import progress
from ..classroom.poll import showing
from ..classroom.poll._wordings import unify
from ..classroom.poll.gathering import _stored_votes, gather, read_plain, vote_files
from ..classroom.records.vote_codes import question_called
from ..utils.json_files import write_whole
from ..verdicts import BadInput

EVERY = 2  # seconds between two looks


class _FolderState(NamedTuple):
    """Which folder a path leads to, and the files with votes in it."""

    identity: tuple[int, int]
    files: frozenset[str]

    @classmethod
    def of(cls, folder: str | None) -> "_FolderState":
        if folder is None:
            return cls((0, 0), frozenset())
        files = frozenset(vote_files(folder))
        status = os.stat(folder)  # after the listing, so that a drive that went away meanwhile is noticed
        return cls((status.st_dev, status.st_ino), files)

    def is_stand_in_for(self, counted: "_FolderState") -> bool:
        """Whether this is another folder that lacks some of the votes. A drive may come back under a new identity."""
        return self.identity != counted.identity and not self.files >= counted.files


def add_arguments(parser):
    parser.epilog = "Learners join with rl.join_class(FOLDER). Codes are also read from its .txt and .sbv files."
    parser.add_argument("folder", nargs="?", help="the shared class folder")
    parser.add_argument("--question", metavar="03-2", help="lesson and question (default: the one being answered)")
    parser.add_argument("--codes", nargs="+", default=[], metavar="CODE", help="predictions as codes: 03-2B 03-2A")
    parser.add_argument("--page", metavar="FILE.html", help="also write a page for the projector")
    parser.add_argument("--watch", action="store_true", help="refresh every two seconds until Ctrl-C")


def command(options):
    """Show the class once, or until Ctrl-C. Gives the exit code."""
    if options.folder is None and not options.codes:
        raise BadInput("whose guesses?", "name the class's folder, or give codes: ringlab class --codes 03-1B 03-1A")
    if options.folder is not None and not Path(options.folder or "?").is_dir():
        raise BadInput(f"there is no folder {options.folder!r}", "make one that the whole class can write to")
    lessons, before = _with_own_questions(progress.lessons(retired=True)), None
    counted = None
    while True:
        trouble = ""
        try:
            newest = look(options, lessons)
            found = _FolderState.of(options.folder)
            if counted and found.is_stand_in_for(counted):
                trouble = "another folder is in the place of the class's, as when a drive is not mounted"
                text = f"{options.folder}: {trouble}, so the counts are stale. To count this one, start again."
            else:
                shown, counted_at, counted = newest, time.time(), found
                text = showing.in_text(shown, _bar())
        except OSError as error:
            trouble = "the class's folder cannot be read"
            text = f"{options.folder} cannot be read: {error.strerror}"
            if before is None:
                raise BadInput(text, "make one that the whole class can write to") from None
            text += ", so the counts are stale; looking again every two seconds"  # a network drive comes back
        if options.page:
            page = showing.as_page(shown, EVERY if options.watch else None, counted_at, trouble)
            _write_page(options.page, page, first=before is None)
        if text != before:
            print(text, end="\n\n" if options.watch else "\n", flush=True)
        if not options.watch:
            return 0
        before = text
        time.sleep(EVERY)


def _with_own_questions(lessons: list[progress.Asked]) -> list[progress.Asked]:
    """Add the new questions in the teacher's own notebooks, where docs/adapting.md leaves a master."""
    lessons = list(lessons)
    for path in sorted(copies_folder().glob("[!.]*.ipynb")):
        known = {key for asked in lessons for key in asked.keys}
        with contextlib.suppress(OSError, ValueError, LookupError, TypeError, AttributeError):  # a damaged notebook
            asked = progress.asked_in(path)
            if new := [row for row in zip(asked.keys, asked.questions, asked.choices) if row[0] not in known]:
                ids, questions, choices = zip(*new)
                lessons.append(asked._replace(questions=questions, exercises=(), choices=choices, ids=ids))
    return lessons


def _write_page(path: str, page: str, first: bool) -> None:
    """Write the page, but never over another kind of file. After the first time, a drive may be away for a while."""
    if os.path.isfile(path):
        old, unreadable = read_plain(os.path.realpath(path))
        if unreadable and not first:
            return
        if unreadable or (old and not showing.PAGE.fullmatch(old)):
            raise BadInput(f"{path} would be overwritten, and is not a poll's page", "name another file with --page")
    if not write_whole(path, page) and first:
        raise BadInput(f"{path} cannot be written", "name a file in a folder of yours")


def look(options, lessons):
    """The View of the folder as it is now."""
    lessons, warnings = unify(lessons, _stored_votes(options.folder))
    gathered = gather(options.folder, lessons, options.codes)
    question = named(options.question, lessons) if options.question else gathered.current
    shown = showing.view(gathered, lessons, question)
    if warning := warnings.get(question):
        return shown._replace(summary=f"{shown.summary}.\n{warning}")
    return shown


def named(text, lessons):
    """The question that "03-2" names."""
    number, _, place = text.partition("-")
    if place.isdecimal() and (called := question_called(number, place, lessons)):
        return called[0]
    raise BadInput(f"there is no question {text}", f"give an id such as 03-2, from the lessons or {copies_folder()}")


def _bar():
    """What bars are made of: some terminals have no blocks."""
    try:
        "█".encode(sys.stdout.encoding or "ascii")
    except (UnicodeEncodeError, LookupError):
        return "#"
    return "█"
