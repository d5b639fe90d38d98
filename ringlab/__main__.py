"""The command line: `ringlab <command>`, or `python -m ringlab <command>`.

Each command is a module in `commands`, with `add_arguments(parser)` and `command(options)`, which returns the
exit code. Nothing but the chosen module is imported.
"""

import argparse
import contextlib
import importlib
import io
import os
import sys
import tempfile
from pathlib import Path

from . import __version__
from .commands._parser import Parser
from .utils import validate
from .utils.hidden_gpus import NO_GPUS
from .verdicts import Interrupted, NoResource, RinglabError, StartupFailed

GROUPS = {
    "learners": {
        "lab": ("commands.lab", "start JupyterLab with your copies of the lessons"),
        "doctor": ("commands.doctor", "check that this machine is ready"),
        "new-copy": ("commands.new_copy", "make a fresh copy of a lesson beside your own"),
        "run": ("commands.run", "run an all-reduce and print its rounds"),
        "check": ("commands.check", "test an all-reduce in a file and locate its first mistake"),
        "torchrun": ("commands.torchrun", "run an unchanged CPU torchrun script and save its trace"),
        "fit": ("commands.fit", "fit a cost model to this machine or to nccl-tests logs"),
        "plan": ("commands.plan", "estimate communication, step time and memory on a GPU cluster"),
        "report": ("commands.report", "collect your answers and predictions in one file for a teacher"),
    },
    "teachers": {
        "grade": ("commands.grade", "grade submitted notebooks and fill in a gradebook"),
        "class": ("commands.class_poll", "show a class's predictions and progress"),
        "rehearse": ("commands.rehearsal.command", "load-test a lesson with one kernel per student"),
        "export": ("commands.export", "export the lessons as an offline web book, or for Colab"),
    },
    "maintainers": {
        "bench": ("commands.bench.command", "benchmark against MPI and Gloo"),
        "faultstorm": ("commands.faultstorm.command", "inject random faults and check that each is reported correctly"),
        "recoverystorm": ("commands.recoverystorm", "kill ranks during training and check the recovery"),
    },
}
COMMANDS = {name: entry for group in GROUPS.values() for name, entry in group.items()}
FILES = ("json", "perfetto", "plot")  # options that name a file to write, in every command that has them
ON_THE_CPU = ("check", "grade", "torchrun")  # they run code that may choose a GPU, whose tensors ringlab cannot send


def main(arguments=None):
    """Run one command; the exit code."""
    if sys.stdout is None:  # closed, as by >&- or by who starts us without a window
        sys.stdout = open(os.devnull, "w", encoding="utf-8")
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace")  # a Windows of another language may have no `·`
    if arguments is None:  # jsonschema would compile a grammar for seconds, for a format that no notebook uses
        sys.modules.setdefault("rfc3987_syntax", None)
    try:
        options = parsed(sys.argv[1:] if arguments is None else list(arguments))
        validate.places_to_write(**_files(options))
        if options.command in ON_THE_CPU:
            os.environ.update(NO_GPUS)
        code = _play(options) or 0
        sys.stdout.flush()  # here, where it is told when it cannot be written
        return code
    except (RinglabError, Interrupted) as error:
        lines = [line for line in error._render_traceback_() if "err.full()" not in line]  # a terminal has no `err`
        if isinstance(error, (StartupFailed, NoResource)):  # their details are the launcher's own words
            lines += [f"    {line}" for line in dict.fromkeys(error.details) if line not in str(error)]
        print("\n".join(lines), file=sys.stderr)
        return 1
    except KeyboardInterrupt:  # Ctrl-C where no ranks were at work
        print("ringlab: stopped", file=sys.stderr)
        return 130
    except OSError as error:  # a full disk, say
        if not isinstance(error, BrokenPipeError):  # else the reader of our output has seen enough
            print(f"ringlab: {error}", file=sys.stderr)
        if arguments is None:  # Python would try to write the rest as it ends, and complain
            os.dup2(os.open(os.devnull, os.O_WRONLY), sys.__stdout__.fileno())
        return 1


def parsed(arguments):
    """What the command line says; only the module of the command that it names is imported."""
    parser = Parser(
        prog="ringlab",
        usage="ringlab [-h] [--version] COMMAND ...",
        description="\n\n".join(["A teaching lab for ring all-reduce.", *map(_listing, GROUPS)]),
        epilog="For the options of a command: ringlab COMMAND --help",
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--version", action="version", version=f"ringlab {__version__}")
    commands = parser.add_subparsers(
        dest="command", metavar="COMMAND", required=True, prog="ringlab", help=argparse.SUPPRESS
    )
    asked = next((word for word in arguments if not word.startswith("-")), None)
    for name, (module, text) in COMMANDS.items():
        command = commands.add_parser(name, description=text[0].upper() + text[1:] + ".")
        if name == asked:
            subject = importlib.import_module(f".{module}", __package__)
            subject.add_arguments(command)
            command.set_defaults(play=subject.command)
    return parser.parse_args(arguments)


def _listing(group: str) -> str:
    return "\n".join([f"for {group}:", *(f"  {name:15}{text}" for name, (_, text) in GROUPS[group].items())])


class Printed(str):
    """The path of a file that is printed in the end, and is called so."""

    def __format__(self, _):
        return "standard output"


def _play(options):
    """Do what the command does. A file called "-" is printed, and then nothing else is: the rest goes to stderr."""
    names = [name for name in FILES if getattr(options, name, None) == "-"]
    if not names:
        return options.play(options)
    with tempfile.TemporaryDirectory() as folder:
        for name in names:
            setattr(options, name, Printed(Path(folder, name)))
        with contextlib.redirect_stdout(sys.stderr):
            code = options.play(options)
        for path in (Path(folder, name) for name in names):
            sys.stdout.write(path.read_text(encoding="utf-8").rstrip("\n") + "\n" if path.exists() else "")
    return code


def _files(options):
    """The files that a command will write when it is done: it must not measure for an hour and then fail."""
    found = {f"--{name}": getattr(options, name, None) for name in FILES}
    return {name: path for name, path in found.items() if isinstance(path, str) and path != "-"}


if __name__ == "__main__":
    sys.exit(main())
