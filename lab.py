"""Open the lab: python3 lab.py

    python3 lab.py                    make .venv (once), make your copies of the lessons, start JupyterLab
    python3 lab.py tour               the same, but open the tour: the ring's steps, cost and drift in one notebook
    python3 lab.py explore            the same, but open the explorer: an all-reduce with interactive controls
    python3 lab.py --wheels DIR       the same without network, from a folder of wheels
    python3 lab.py wheels DIR         make such a folder, on a machine with network, same system, same Python
    python3 lab.py test               run the quick tests (--full: all that CI runs; --night: long ones too)
    python3 lab.py install EXTRA      add optional packages: torch (the PyTorch lesson), media (PNG, GIF, MP4), mpi,
                                      docs (to build the manual) or test (all that the tests need)
    python3 lab.py doctor             say whether this machine is ready, and if not, exactly why
    python3 lab.py refresh [LESSON]   run the lessons in notebooks/ again and save their outputs
    python3 lab.py screenshots [DIR]  pictures of each lesson, in light and dark

Anything else goes to JupyterLab: python3 lab.py --port 9000 --no-browser

This file needs a Python and nothing else; it makes .venv and hands over to the package inside it. A Python
too old for the lab must still be able to read it, in order to say so: no syntax newer than Python 2.7 here.
"""

# This file has no #! line: the py launcher on Windows would follow it to whatever python3 is on PATH.

from __future__ import print_function

import contextlib
import errno
import hashlib
import io
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time

NEEDS = (3, 15)
DISK = 600 * 10**6  # bytes: .venv takes 430 MB with the test extras, pip unpacks the wheels beside it
HERE = os.path.dirname(os.path.abspath(__file__))
VENV = os.path.join(HERE, ".venv")
VISIBLE = "venv"  # the folder beside .venv that it links to; see link_venv
ASIDE = VENV + ".tmp"  # an older .venv, until the new one is complete; git ignores it
BEGUN = "made-by-lab.py.txt"  # the first file in a .venv of ours
CONSTRAINTS = os.path.join(HERE, "constraints.txt")
NOTEBOOKS = {"tour": "tour.ipynb", "explore": "explorer.ipynb"}  # the commands that open one

# What pip says when it reached no package index, as a pattern over its whole output.
NO_NETWORK = re.compile(
    "NewConnectionError|ConnectTimeoutError|ReadTimeoutError|NameResolutionError|ProxyError|SSLError"
    "|Connection (refused|reset|aborted|broken)|[Nn]etwork is unreachable|[Nn]ame resolution"
    "|getaddrinfo failed|Max retries exceeded"
)
NO_SPACE = re.compile(r"No space left on device|Disk quota exceeded|not enough space on the disk|\[Errno (28|122)\]")

# Where an installed command names its Python. pip goes through sh if the path is long or has a space. On Windows, the
# line stands between a launcher program and a zip file.
SCRIPT_HEAD = re.compile(b"\\A#!(?:/bin/sh\n'''exec' ([^\n]+) \"\\$0\" \"\\$@\"\n' '''|([^\n]+))(?=\n)")
LAUNCHER_LINE = re.compile(b'#!("?(?:[A-Za-z]:|\\\\)\\\\[^\r\n"]+"?)(?=[\r\n]+PK)')
OUR_PYTHON = re.compile(b"(.*[/\\\\][.]?venv[/\\\\](?:bin|Scripts))[/\\\\](python[\\w.]*)$")
WRITE_ACTIVATION_SCRIPTS = """
import os, sys, venv
builder = venv.EnvBuilder(prompt=".venv")
context = builder.ensure_directories(os.path.realpath(sys.argv[1]))  # it refuses a link
context.env_dir = sys.argv[1]
builder.setup_scripts(context)
"""


class Stop(Exception):
    """The lab cannot start: `what` is wrong, in one sentence, and what `todo` about it."""

    def __init__(self, what, todo):
        Exception.__init__(self, what)
        self.what, self.todo = what, todo


def main(argv):
    """Do what the arguments say and give the exit code. Each foreseeable trouble is a Stop."""
    try:
        wheels, argv = take_wheels(argv)
        command = argv[0] if argv else ""
        if command in ("-h", "--help", "help"):
            print(__doc__)
            sys.stdout.flush()
            return 0
        if command == "test":
            full = any(word.split("=")[0] in ("--full", "--night", "--part") for word in argv)
            some = "test" if argv[1:] and argv[1:] != ["--list"] else "quick"
            ensure(",".join(name for name in extras() if name not in ("mpi", "graders")) if full else some, wheels)
            return run("-u", os.path.join(HERE, "tests", "run.py"), *argv[1:])
        if command == "install":
            if not argv[1:] or not set(argv[1:]) <= set(extras()):
                raise Stop(
                    "`lab.py install` takes one of: %s." % ", ".join(extras()), "type: python3 lab.py install torch"
                )
            ensure(",".join(argv[1:]), wheels)
            print("Installed: %s. Restart any running kernel to use it." % ", ".join(argv[1:]))
            return 0
        if command == "refresh":
            ensure("", wheels)
            return run_module("ringlab.commands.refresh", *argv[1:])
        if command in NOTEBOOKS:
            ensure("", wheels)
            return run_module("ringlab", "lab", "--LabApp.default_url=/lab/tree/" + NOTEBOOKS[command], *argv[1:])
        if command == "doctor":
            ensure("", wheels)
            return run_module("ringlab", "doctor", *argv[1:])
        if command == "screenshots":
            ensure("test", wheels)
            return run(os.path.join(HERE, "tests", "views", "browser", "screenshots.py"), *argv[1:])
        if command == "wheels":
            ensure("", None)
            return make_wheels(argv[1:])
        if command and not command.startswith("-") and not os.path.exists(command):
            raise Stop("There is no command %r." % command, "see them all: python3 lab.py --help")
        ensure("", wheels)
        return run_module("ringlab", "lab", *argv)
    except Stop as stop:
        return refuse(stop)
    except KeyboardInterrupt:
        print("\nlab.py: stopped. Type the same command to go on.", file=sys.stderr)
        return 130
    except EnvironmentError as error:
        if error.errno in (errno.ENOSPC, getattr(errno, "EDQUOT", None)):
            return refuse(full_disk())
        closed_pipe = errno.EINVAL if os.name == "nt" and not error.filename else errno.EPIPE
        if error.errno in (errno.EPIPE, closed_pipe):  # whoever reads our output has seen enough
            os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # else Python complains when it ends
            return 1
        raise


def refuse(stop):
    todo = stop.todo.replace("python3 lab.py", "py lab.py") if os.name == "nt" else stop.todo
    print("lab.py: %s\n        What to do: %s" % (stop.what, todo), file=sys.stderr)
    return 1


# ---- the Python that runs this file ------------------------------------------------------------------------


def check_python(version):
    """Stop when `version` is too old, naming a newer Python if this machine has one."""
    if tuple(version[:2]) >= NEEDS:
        return
    newer = newer_python()
    todo = "install a newer Python (python.org has one for every system) and start lab.py with it."
    if newer:
        todo = "this machine has a newer one, so type: %s lab.py" % newer
    if stored_stamp(VENV):
        todo += "\n        That replaces .venv. Your notebooks and your progress are kept."
    raise Stop("This is Python %d.%d, and the lab needs %d.%d or newer." % (tuple(version[:2]) + NEEDS), todo)


def newer_python():
    """What to type for a Python on PATH that is new enough, or None. The highest version in a name comes first."""
    new_enough = "import sys; sys.exit(sys.version_info[:2] < %r)" % (NEEDS,)
    if os.name == "nt" and answers("py", new_enough, ["-3"]):
        return "py -3"
    found, seen = [], set()
    for folder in os.environ.get("PATH", "").split(os.pathsep):
        try:
            names = sorted(os.listdir(folder), reverse=True)
        except EnvironmentError:
            continue
        for name in names:
            match = re.match(r"python(?:3(?:\.(\d+))?)?(?:\.exe)?$", name)
            if match:
                command = os.path.join(folder, name) if name in seen else name  # an earlier folder hides this one
                found.append((int(match.group(1) or 0), command))
                seen.add(name)
    for _, command in sorted(found, key=lambda one: -one[0]):
        if answers(command, new_enough):
            return '"%s"' % command if " " in command else command
    return None


def answers(python, code="", options=()):
    """Whether `python` is there and runs `code` (version managers leave names that do not run).

    -I: files in the folder where lab.py was started do not count as modules.
    """
    try:
        with open(os.devnull, "w") as nowhere:
            return subprocess.call([python] + list(options) + ["-I", "-c", code], stdout=nowhere, stderr=nowhere) == 0
    except EnvironmentError:
        return False


def take_wheels(argv):
    """(folder of wheels or None, the other arguments)."""
    rest, folder = [], None
    words = iter(argv)
    for word in words:
        if word == "--wheels" or word.startswith("--wheels="):
            folder = word[9:] if "=" in word else next(words, "")
            if not os.path.isdir(folder):
                raise Stop(
                    "The folder of wheels %r is not there." % folder,
                    "name the folder that `python3 lab.py wheels DIR` made: python3 lab.py --wheels DIR",
                )
            folder = os.path.abspath(folder)
        else:
            rest.append(word)
    return folder, rest


# ---- .venv -------------------------------------------------------------------------------------------------


def venv_python():
    """Path of the Python inside .venv."""
    return os.path.join(VENV, *(("Scripts", "python.exe") if os.name == "nt" else ("bin", "python")))


def stamp_path(venv):
    """The file that is written when `venv` is complete, and never before."""
    return os.path.join(venv, "ringlab.json")


def wanted():
    """What .venv is made of, as one text: when it changes, pip runs again (-e records the folder, too)."""
    digest = hashlib.sha256()
    for path in (CONSTRAINTS, os.path.join(HERE, "pyproject.toml")):
        with io.open(path, "rb") as file:
            digest.update(file.read())
    return "%s %s" % (digest.hexdigest(), HERE)


def stored_stamp(venv):
    """What the stamp in `venv` says, or {} if it has none."""
    try:
        with io.open(stamp_path(venv), encoding="utf-8") as file:
            return json.load(file)
    except (EnvironmentError, ValueError):
        return {}


def read_stamp():
    """What a complete .venv is made of, and its extras ("", "test"). {} for one that must be made anew.

    That is one which was never completed, or whose Python is gone, too old, or another one now, without our packages.
    """
    stamp = stored_stamp(VENV)
    if not stamp:
        return {}
    works = answers(venv_python(), "import pip, sys; sys.exit(sys.version_info[:2] < %r)" % (NEEDS,))
    return stamp if works else {}


def extras():
    """The names of the optional dependency groups in pyproject.toml."""
    with io.open(os.path.join(HERE, "pyproject.toml"), encoding="utf-8") as file:
        table = file.read().partition("[project.optional-dependencies]")[2].partition("\n[")[0]
    return sorted(re.findall(r"^([\w-]+) = ", table, re.MULTILINE))


def ensure(extra, wheels):
    """Make .venv, or complete it; nothing when it is ready (about 50 ms), whatever Python runs this.

    `extra` names optional dependency groups, separated by commas.
    """
    with setup_lock():
        put_back()
        stamp = read_stamp()
        installed = set(stamp.get("extras", ()))
        has_extra = set(extra.split(",")) <= installed.union(["quick"] if "test" in installed else [])
        if has_extra and stamp["made_of"] == wanted() and not stale_commands(VENV):
            return
        if os.access(VENV if stamp else HERE, os.W_OK):
            set_up(extra, wheels, stamp)
        elif not (has_extra and answers(venv_python(), "import ringlab")):  # one that is only out of date still works
            raise not_ours(extra)


@contextlib.contextmanager
def setup_lock():
    """Let one lab.py at a time work on .venv. The system releases the lock if this process is killed."""
    try:
        file = open(VENV + ".lock", "ab")
    except EnvironmentError:  # a read-only folder, in which we set nothing up
        file = None
    try:
        if file and not try_lock(file):
            print("Another lab.py is setting up .venv; waiting for it to finish.")
            sys.stdout.flush()
            while not try_lock(file):
                time.sleep(0.1)
        yield
    finally:
        if file:
            file.close()


def try_lock(file):
    """False while another process holds the lock. True if we have it, or if this drive has no locks."""
    try:
        if sys.platform == "win32":
            import msvcrt

            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except EnvironmentError as error:
        return error.errno not in (errno.EAGAIN, errno.EACCES)
    return True


def set_up(extra, wheels, stamp):
    """Bring .venv, which says `stamp` of itself, to what is wanted, and stamp it."""
    check_python(sys.version_info)
    started = time.time()
    if shutil.disk_usage(HERE).free < DISK:
        raise full_disk()
    if not stamp:
        if stored_stamp(VENV):
            print("The Python in .venv is too old or no longer works, so .venv is replaced. Your work is kept.")
        print("Setting up the lab in .venv, once%s." % ("" if wheels else ": 80 MB to fetch, a minute or less"))
        make_venv()
    elif stale_commands(VENV):
        print("This folder was moved or copied; adjusting .venv to its new place.")
    elif stamp["made_of"] == wanted():
        print("Adding optional packages to .venv: %s." % extra)
    else:
        print("Bringing .venv up to date.")
    link_venv()
    install(["setuptools"], wheels, "Preparing")
    earlier = set(stamp.get("extras", ())).intersection(extras())  # these are kept up to date too
    names = sorted(earlier.union(extra.split(",")) - {""})
    if "torch" in extra.split(",") and sys.platform.startswith("linux"):
        print(
            "PyTorch's default build for Linux takes several GB; docs/installation.md shows how to get the CPU build."
        )
    target = ".[%s]" % ",".join(names) if names else "."
    install(["--no-build-isolation", "-e", target], wheels, "Fetching the packages")
    relocate()
    compile_some()
    with io.open(stamp_path(VENV) + ".tmp", "w", encoding="utf-8") as file:
        file.write("%s" % json.dumps({"made_of": wanted(), "extras": [""] + names}))
    os.replace(stamp_path(VENV) + ".tmp", stamp_path(VENV))
    lost = set(stored_stamp(ASIDE).get("extras", ())).intersection(extras()) - set(names)
    if lost:
        print("The old .venv had more packages. To add them: python3 lab.py install %s" % " ".join(sorted(lost)))
    if is_ours(ASIDE):
        shutil.rmtree(ASIDE, ignore_errors=True)
    print("Ready after %.0f s." % (time.time() - started))


def not_ours(extra):
    """The Stop for a lab that somebody else keeps, and has not set up."""
    return Stop(
        "The lab in %s is not complete, and you may not write there." % HERE,
        "ask the owner of that folder to type there, once: python3 lab.py %s"
        % {"": "doctor", "quick": "test"}.get(extra, "install " + extra.replace(",", " ")),
    )


def put_back():
    """Take the older .venv again when the new one was never completed: its Python may be there again."""
    if os.path.exists(stamp_path(ASIDE)) and not os.path.exists(stamp_path(VENV)) and os.access(HERE, os.W_OK):
        unlink_venv()
        if is_ours(VENV):
            shutil.rmtree(VENV, ignore_errors=True)
            os.rename(ASIDE, VENV)
            link_venv()


def link_venv():
    """Move .venv to a name without a dot and leave a link, unless that name is taken or links are unavailable.

    In an iCloud folder, macOS marks everything below a dot folder as hidden. Python skips hidden .pth files, and it
    finds ringlab through one. pip writes that file again in every set-up, so an earlier mark does not stay.
    """
    visible = os.path.join(os.path.dirname(VENV), VISIBLE)
    if os.name == "nt" or os.path.islink(VENV) or not is_ours(visible):
        return
    shutil.rmtree(visible, ignore_errors=True)  # left behind when somebody deleted the link
    try:
        os.rename(VENV, visible)
        os.symlink(VISIBLE, VENV)
    except EnvironmentError:
        if not os.path.exists(VENV):
            os.rename(visible, VENV)


def unlink_venv():
    """Undo link_venv, so that .venv can be replaced like any folder."""
    if os.path.islink(VENV) and os.readlink(VENV) == VISIBLE:
        visible = os.path.join(os.path.dirname(VENV), VISIBLE)
        if is_ours(visible):
            os.remove(VENV)
            if os.path.isdir(visible):
                os.rename(visible, VENV)


def is_ours(venv):
    """Whether the folder may be deleted: lab.py has made it or begun to, or there is nothing in it."""
    if os.path.exists(stamp_path(venv)) or os.path.exists(os.path.join(venv, BEGUN)):
        return True
    return not os.listdir(venv) if os.path.isdir(venv) else not os.path.lexists(venv)


def make_venv():
    """Make .venv with pip in it. One that was complete once stands aside meanwhile; a half made one is cleared."""
    no_venv = Stop(
        "This Python cannot make virtual environments: it has no venv module (or no ensurepip).",
        "install it (Debian, Ubuntu: sudo apt install python3-venv) or take the Python of python.org.",
    )
    try:
        import ensurepip  # noqa: F401
        import venv  # noqa: F401
    except ImportError:
        raise no_venv  # noqa: B904
    unlink_venv()
    for folder in (VENV, ASIDE):
        if not is_ours(folder):
            raise Stop(
                "%s is in the way. lab.py cannot tell that it made this folder, so it leaves it alone." % folder,
                "rename or delete it, then run lab.py again. To work in your own environment, type: ringlab lab",
            )
    print("Making .venv with Python %d.%d.%d" % sys.version_info[:3])
    sys.stdout.flush()
    if os.path.exists(stamp_path(VENV)):
        shutil.rmtree(ASIDE, ignore_errors=True)
        os.rename(VENV, ASIDE)
    shutil.rmtree(VENV, ignore_errors=True)
    os.makedirs(VENV, exist_ok=True)
    with io.open(os.path.join(VENV, BEGUN), "w", encoding="utf-8") as file:
        file.write("lab.py has made this folder, and may replace it.\n")
    process = subprocess.Popen([sys.executable, "-m", "venv", VENV], stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    said = process.communicate()[0].decode("utf-8", "replace")
    if process.returncode != 0:
        if NO_SPACE.search(said):
            raise full_disk()
        if "ensurepip" in said:
            raise no_venv
        raise Stop("Making .venv failed: %s" % last_line(said), "see to that, then run lab.py again.")


def install(what, wheels, title):
    """pip install `what` into .venv at the pinned versions, with one line of progress."""
    offline = ["--no-index", "--find-links", wheels] if wheels else []
    code, said = pip(["install", "--no-compile"] + offline + what, title)
    if code != 0:
        with io.open(os.path.join(VENV, "pip.log"), "w", encoding="utf-8") as file:
            file.write(said)
        raise pip_failed(said, wheels)


def pip(words, title):
    """Run .venv's pip at the pinned versions and show how far it is. Gives (exit code, all it said)."""
    command = [venv_python(), "-u", "-m", "pip", "--disable-pip-version-check", "--no-input"]
    process = subprocess.Popen(
        command + words + ["-c", CONSTRAINTS], cwd=HERE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    )
    said, packages, started, live = [], 0, time.time(), sys.stdout.isatty()
    print(title, end="" if live else "\n")
    sys.stdout.flush()
    for raw in iter(process.stdout.readline, b""):
        line = raw.decode("utf-8", "replace")
        said.append(line)
        packages += line.startswith("Collecting ")
        if line.startswith("Installing collected packages:") and "," in line:
            note = "unpacking %d packages, the longest part" % (line.count(",") + 1)
        elif packages and line.startswith("Collecting ") and (live or packages % 25 == 0):
            note = "%d packages" % packages
        else:
            continue
        line = "%s: %s (%.0f s)" % (title, note, time.time() - started)
        print("\r" + line.ljust(78) if live else "  " + line, end="" if live else "\n")
        sys.stdout.flush()
    if live:
        print()
    return process.wait(), "".join(said)


def compile_some():
    """Leave compiled files of what a start imports; compiling all, as pip would, takes five times as long.

    All of ringlab, since ranks import more of it than a start does: the first ring then runs in a third of a second.
    """
    code = (
        "import jupyterlab.labapp, ipykernel.kernelapp, ipykernel.zmqshell, ipywidgets, plotly.graph_objects, ringlab\n"
        "import compileall; compileall.compile_dir(ringlab.__path__[0], quiet=2)"
    )
    env = {key: value for key, value in os.environ.items() if key != "PYTHONDONTWRITEBYTECODE"}
    with open(os.devnull, "w") as nowhere:
        subprocess.call([venv_python(), "-P", "-c", code], stdout=nowhere, stderr=nowhere, env=env)


def pip_failed(said, wheels):
    """The Stop for what pip said."""
    # the second form: pip has another version here already, and calls the pin a conflict
    missing = re.search(r"No matching distribution found for ([^\s;]+)|\(constraint\) (\S+)", said)
    if NO_SPACE.search(said):
        return full_disk()
    long_paths = re.search(r"HINT: (.*Long Path[^\r\n]*)", said)
    if long_paths:
        return Stop(
            "pip could not install the packages, and says: %s" % long_paths.group(1),
            "move this folder to a short path, such as C:\\ringlab, delete .venv, and run lab.py again.",
        )
    if wheels and missing:
        return Stop(
            "The folder of wheels has no %s for this system and Python." % (missing.group(1) or missing.group(2)),
            "make it again with this Python version, on the same system: python3 lab.py wheels DIR",
        )
    no_wheel = "no wheel (a ready-built package) of %s for this system and the Python in .venv."
    other_python = "do without it if it is optional; or use Python %d.%d in a new copy of this folder." % NEEDS
    connect = "check the connection and run lab.py again; or use a folder of wheels: python3 lab.py --wheels DIR"
    sources = re.findall(r"([\w.-]+)-\d[\w.]*\.tar\.gz", said)
    if sources and re.search("BackendUnavailable|subprocess-exited-with-error", said):
        return Stop("pip found " + no_wheel % ", ".join(sorted(set(sources))), other_python)
    package = re.split(r"[^\w.-]", missing.group(1) or missing.group(2))[0] if missing else ""
    if NO_NETWORK.search(said) or package == "setuptools":  # its wheel fits every Python
        return Stop(
            "The packages could not be fetched: there is no network, or the package index does not answer.", connect
        )
    if package:  # pip prints the same for an index that refuses, for a login page and for a missing wheel
        return Stop(
            "Either the package index does not answer (the network may need a login), or it has " + no_wheel % package,
            connect + "\n        If the index does answer, " + other_python,
        )
    return Stop(
        "pip could not install the packages: %s" % last_line(said),
        "look into %s for the whole story; to start afresh, delete .venv." % os.path.join(".venv", "pip.log"),
    )


def last_line(said):
    """The last line that says something: pip's own errors come last."""
    lines = [line.strip() for line in said.splitlines() if line.strip()]
    errors = [line for line in lines if line.lower().startswith("error")]
    return (errors or lines or ["it said nothing"])[-1]


def full_disk():
    free = shutil.disk_usage(HERE).free // 10**6
    return Stop(
        "The disk is full: the lab needs %d MB beside lab.py and %d MB are free." % (DISK // 10**6, free),
        "free some space (or move this folder to a larger disk) and run lab.py again.",
    )


# ---- a moved or copied folder ------------------------------------------------------------------------------


def stale_commands(venv):
    """The commands in `venv` that would start the Python of another folder. `ringlab doctor` asks this too."""
    folder = os.path.join(venv, "Scripts" if os.name == "nt" else "bin")
    stale = []
    for name in sorted(os.listdir(folder)):
        path = os.path.join(folder, name)
        if os.path.islink(path) or not os.path.isfile(path) or not os.access(path, os.R_OK):
            continue
        with open(path, "rb") as file:
            python = find_python(file.read(200000))[1]  # a launcher has 110 kB
        if python and not is_same_folder(python.group(1), folder):
            stale.append(path)
    return stale


def find_python(command):
    """(the match of the line that names a command's Python, the match of OUR_PYTHON in it). Either may be None."""
    line = LAUNCHER_LINE.search(command) if command.startswith(b"MZ") else SCRIPT_HEAD.match(command)
    if not line:
        return None, None
    path = line.group(line.lastindex).strip(b"\"'").replace(b"'\"'\"'", b"'")
    return line, OUR_PYTHON.match(path)


def is_same_folder(one, other):
    try:
        return os.path.samefile(one, other)
    except EnvironmentError:
        return False


def relocate():
    """Make the commands and the activation scripts in .venv name this folder. That needs no network.

    The commands come last, since they are what tells the next start that something is left to do.
    """
    stale = stale_commands(VENV)
    if not stale:
        return
    folder = os.path.dirname(venv_python())
    for name in os.listdir(folder):
        if name.lower() in ("activate", "activate.bat", "activate.csh", "activate.fish", "activate.ps1"):
            os.remove(os.path.join(folder, name))  # a copy may share the file with its original, by a hard link
    if subprocess.call([venv_python(), "-I", "-c", WRITE_ACTIVATION_SCRIPTS, VENV]) != 0:
        raise Stop("The activation scripts in .venv could not be written.", "delete .venv, and run lab.py again.")
    for path in stale:
        with open(path, "rb") as file:
            command = file.read()
        with open(path + ".tmp", "wb") as file:
            file.write(with_python_from(folder, command))
        shutil.copymode(path, path + ".tmp")
        os.replace(path + ".tmp", path)


def with_python_from(folder, command):
    """The bytes of a command, changed so that it starts the Python in `folder`."""
    line, old = find_python(command)
    python = os.path.join(folder, os.fsdecode(old.group(2)))
    if command.startswith(b"MZ"):
        new = '#!"%s"' % python
    elif re.search(r"\s", python) or len(os.fsencode(python)) > 120:
        new = "#!/bin/sh\n'''exec' %s \"$0\" \"$@\"\n' '''" % shlex.quote(python)
    else:
        new = "#!" + python
    return command[: line.start()] + os.fsencode(new) + command[line.end() :]


# ---- handing over ------------------------------------------------------------------------------------------


def make_wheels(argv):
    """Fill a folder with a wheel of everything, tests included, for machines without network."""
    if not argv or not set(argv[1:]) <= set(extras()):
        raise Stop(
            "`lab.py wheels` needs the folder to fill, and then any extras such as torch.",
            "type: python3 lab.py wheels wheels",
        )
    same = "import sys; sys.exit(sys.version_info[:2] != %r)" % (tuple(sys.version_info[:2]),)
    if not answers(venv_python(), same):
        raise Stop(
            "This is Python %d.%d, and the wheels would be for another one, that of .venv." % sys.version_info[:2],
            "start lab.py with that one, or type the same in a fresh clone.",
        )
    folder = os.path.abspath(argv[0])
    target = ".[%s]" % ",".join(["test"] + argv[1:])
    code, said = pip(["wheel", "--no-build-isolation", "-w", folder, "setuptools", target], "Fetching")
    if code != 0:
        raise pip_failed(said, None)
    print("Carry %s and a clone to the other machine and type there: python3 lab.py --wheels DIR" % argv[0])
    return 0


def run(*arguments):
    """Run .venv's Python where lab.py was started and give its exit code; where the system can, become it."""
    command = [venv_python()] + list(arguments)
    sys.stdout.flush()
    if os.name != "nt":
        os.execv(command[0], command)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C goes to both: the child decides
    return subprocess.call(command)


def run_module(*arguments):
    """Run a module of the package; -P, since a clone called ringlab in the folder we are in would be taken for it."""
    return run("-P", "-m", *arguments)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
