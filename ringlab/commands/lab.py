"""`ringlab lab`: make the missing copies of the lessons, and start JupyterLab."""

import argparse
import errno
import os
import re
import socket
import subprocess
import sys
from pathlib import Path

from ..classroom.lab import start
from ..classroom.lab.start import PORT
from ..classroom.lessons import copies
from ..classroom.lessons.tour import TOUR
from ..utils import machine

_HELP = f"""usage: ringlab lab [tour] [OPTION ...]

Start JupyterLab with your copies of ringlab's lessons, at the one you last worked on.
`ringlab lab tour` opens the tour instead: the ring's steps, cost and drift in one notebook.
Missing copies are made first, and your work is never overwritten. Stop it with Ctrl-C.

The copies are in {copies.FOLDER}/ in a clone that you can write to, and otherwise in ~/{copies.AT_HOME}.
Set RINGLAB_LESSONS to use another folder.

All options are passed on to JupyterLab, for example:
  --port N       listen on this port of 127.0.0.1 (default: {PORT})
  --no-browser   print the address without opening it
  --help-all     list JupyterLab's options"""
# What `lab.py explore` and `lab.py tour` pass.
_SHORTCUT = re.compile(r"--LabApp\.default_url=/lab/tree/((?:explorer|tour)\.ipynb)")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.prefix_chars = "\0"  # so that options are taken as words too: they are JupyterLab's
    parser.add_argument("jupyterlab", nargs="*", help="`tour` opens the tour; options such as --port go to JupyterLab")


def command(options: argparse.Namespace) -> int:
    """Make the missing copies and run JupyterLab until Ctrl-C. Gives the exit code."""
    argv = options.jupyterlab
    if argv[:1] == [TOUR]:
        argv = [f"--LabApp.default_url=/lab/tree/{TOUR}.ipynb", *argv[1:]]
    if {"-h", "--help"}.intersection(argv):
        print(_HELP)
        return 0
    if {"--help-all", "--version"}.intersection(argv):
        return subprocess.call([sys.executable, "-m", "jupyterlab", *argv])
    try:
        folder = copies.copies_folder()
        new = copies.make(folder=folder)
    except FileNotFoundError as error:
        return refuse("There are no lessons here.", str(error))
    except OSError as error:
        full = error.errno in (errno.ENOSPC, getattr(errno, "EDQUOT", None))
        wrong = "the disk is full" if full else error.strerror or str(error)
        return refuse(
            f"Your copies of the lessons cannot be made in {folder}: {wrong}.",
            f"fix that, or set RINGLAB_LESSONS to another folder; then run again: {typed()}",
        )
    if new:
        print(f"Your copies of the lessons are in {folder} ({len(new)} new); nothing overwrites your work.")
    if notice := copies.update_notice(folder):
        print(notice)
    port = port_of(argv)
    if port and is_busy(port):
        return refuse(
            f"Port {port} is taken, perhaps by a lab that runs already.",
            f"go to that one, or start this one on another port: {typed()} --port {free_port()}",
        )
    code: int = start.serve(_without_dropped(argv, folder), folder)
    return code


def _without_dropped(argv: list[str], folder: Path) -> list[str]:
    """Leave out a request to open a notebook that this course does not have, and say so."""
    kept = []
    for word in argv:
        shortcut = _SHORTCUT.fullmatch(word)
        if shortcut and not (folder / shortcut[1]).exists():
            print(f"This course has no {shortcut[1]}, so the lab opens {start._lesson_to_open(folder)}.")
        else:
            kept.append(word)
    return kept


def port_of(argv: list[str]) -> int:
    """The port that the command line asks for (0: any free one)."""
    text = " ".join(argv)
    found = re.findall(r"(?:^| )--(?:port|ServerApp\.port|LabApp\.port)[= ](\d+)", text)
    return int(found[-1]) if found else PORT


def is_busy(port: int) -> bool:
    """Whether something on this machine listens on `port`, or this user may not."""
    with socket.socket() as probe:
        if os.name != "nt":  # as the server does: a port in TIME_WAIT is free
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return True
    return False


def free_port() -> int:
    """A port that is free now, near the usual one."""
    return next(port for port in range(PORT + 1, 65536) if not is_busy(port))


def typed() -> str:
    """What starts this lab: lab.py where its .venv is ours, else the command that was installed."""
    ours = Path(sys.prefix).resolve() == (copies.ROOT / ".venv").resolve()
    return machine.lab_command() if ours else "ringlab lab"


def refuse(what: str, todo: str) -> int:
    print(f"ringlab: {what}\n        What to do: {todo}", file=sys.stderr)
    return 1
