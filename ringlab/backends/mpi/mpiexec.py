"""MPI's launchers: which are here, how each is told what to start, and what their last words mean."""

import functools
import os
import re
import shlex
import shutil
import subprocess
import sys
from typing import NamedTuple

from ...verdicts import NoResource, StartupFailed
from .hostfile import Host as Host
from .hostfile import hosts_of as hosts_of

OWN = "RINGLAB_MPIEXEC"  # the environment variable for a launcher of one's own, such as "srun --mpi=pmix"
WORDS = ("mpiexec", "mpiexec.hydra", "mpiexec.mpich", "mpiexec.openmpi", "mpirun", "mpirun.openmpi")
MARKS = {  # what a launcher says of itself
    "mpich": ("HYDRA", "mpich", "Intel(R) MPI"),
    "openmpi": ("Open MPI", "OpenRTE", "PRTE"),
    "slurm": ("slurm",),
}
EXPORTED = ("PATH", "LD_LIBRARY_PATH", "PYTHONPATH", "MPI4PY_LIBMPI", "MPI4PY_MPIABI")  # by Open MPI, on request
INSTALL = "install one: pip install '.[mpi]' in the folder of ringlab"


class Launcher(NamedTuple):
    """How ranks are started. words: its path, and options.  kind: "mpich", "openmpi", "slurm", or "" for others."""

    words: tuple
    kind: str


@functools.cache
def find(kind):
    """Path of the launcher of a kind of MPI, or None; one that belongs to this Python comes first."""
    folders = [os.path.dirname(sys.executable), *os.environ.get("PATH", "").split(os.pathsep)]
    for folder in folders:
        for word in ("srun",) if kind == "slurm" else WORDS:
            path = shutil.which(word, path=folder) if folder else None
            if path and kind_of(path) == kind:
                return path
    return None


@functools.cache
def kind_of(path):
    """Whose launcher this is, by what it says of itself; "" when it does not tell."""
    try:
        done = subprocess.run([path, "--version"], capture_output=True, text=True, timeout=20)
    except (OSError, subprocess.TimeoutExpired):
        return ""
    said = done.stdout + done.stderr
    return next((kind for kind, marks in MARKS.items() if any(mark in said for mark in marks)), "")


def chosen():
    """The Launcher that starts our ranks: the user's own, else the first that is here. NoResource without any."""
    own = os.environ.get(OWN, "").strip()
    if own:
        words = shlex.split(own)
        path = shutil.which(words[0])
        if path is None:
            raise NoResource(
                f"there is no {words[0]} here, which --launcher or {OWN} names",
                "name the launcher of your MPI, or none",
            )
        launcher = Launcher((os.path.abspath(path), *words[1:]), "")  # MPICH tells other hosts this path
        return launcher._replace(kind=kind_of(_mpiexec_in(launcher)))
    for kind in MARKS:
        path = find(kind)
        if path is not None:
            return Launcher((path,), kind)
    raise NoResource("no MPI launcher is installed (mpiexec, srun)", INSTALL)


def _mpiexec_in(launcher):
    """MPI's own word in a launcher: it may stand behind another, as in `nice mpiexec`."""
    known = [word for word in launcher.words if os.path.basename(word) in (*WORDS, "srun")]
    return shutil.which(known[0]) or known[0] if known else launcher.words[0]


def library(launcher):
    """The environment that tells mpi4py, whose wheels can do with any MPI, to take the one of this launcher.

    What the user has said of that holds.
    """
    if launcher.kind not in ("mpich", "openmpi") or {"MPI4PY_LIBMPI", "MPI4PY_MPIABI"} & os.environ.keys():
        return {}
    prefixes = [os.path.dirname(os.path.dirname(os.path.abspath(_mpiexec_in(launcher))))]
    if launcher.kind == "mpich":
        prefixes.append(sys.prefix)  # that of the wheels, which a script of the user's may start
    for folder in [os.path.join(prefix, "lib") for prefix in prefixes]:
        if os.path.isdir(folder) and any(file.startswith("libmpi.") for file in os.listdir(folder)):
            return {"MPI4PY_LIBMPI": folder}  # on LD_LIBRARY_PATH, it would give ssh a conda environment's OpenSSL
    return {"MPI4PY_MPIABI": launcher.kind}


def environment(launcher):
    """What the ranks of a launcher need beside that: root may start them, where we are root, as in a container."""
    env = library(launcher)
    if "SLURM_JOB_ID" in os.environ:  # an idle job keeps its cores, and Slurm would make the next one wait for them
        env["SLURM_OVERLAP"] = "1"
    if launcher.kind == "openmpi":
        env |= {"OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1"}
    return env


def command(launcher, ranks, hosts, program, folder):
    """The words that start `program` on so many ranks. A launcher of another kind is told by -n and a hosts file.

    folder: where the launcher's own hosts file is written, if there are hosts.
    """
    options = ["-n", str(ranks)]
    if launcher.kind == "openmpi":
        options += ["--oversubscribe", "--bind-to", "none"]  # ranks may be more than cores, and take one themselves
        defined = os.environ | library(launcher)
        options += [word for name in EXPORTED if name in defined for word in ("-x", name)]
    if launcher.kind == "slurm":
        options += ["--overcommit", "--kill-on-bad-exit=0"]
        if hosts:
            names = list(dict.fromkeys(host.name for host in hosts))[:ranks]
            options += [f"--nodes={len(names)}", "--nodelist", ",".join(names)]  # or it adds the allocation's others
    elif hosts:
        mark = " slots=" if launcher.kind == "openmpi" else ":"
        lines = [host.name + (f"{mark}{host.slots}" if host.slots else "") for host in hosts]
        path = os.path.join(folder, "hosts")
        if os.path.isdir(folder):
            with open(path, "w", encoding="utf-8") as file:
                file.write("\n".join(lines) + "\n")
        options += ["--hostfile" if launcher.kind == "openmpi" else "-f", path]
    return [*launcher.words, *options, *program]


SAYINGS = {  # what a launcher says: the kind of verdict, its sentence, what to do
    "not enough slots": (NoResource, "the launcher has not enough slots", "raise slots= of the hosts"),
    "More processors requested": (NoResource, "Slurm has not given so many tasks", "ask it for more, with --ntasks"),
    "Unable to create step": (NoResource, "Slurm has refused these ranks", "check hosts= and the allocation's size"),
    "running as root": (StartupFailed, "Open MPI does not start as root", "set OMPI_ALLOW_RUN_AS_ROOT=1"),
}
UNREACHED = ("Could not resolve hostname", "No route to host", "Connection refused", "Permission denied (", "timed out")
TELLING = ("error", "not ", "unable", "fail", "mismatch", "unreachable", "connection reset", "connection closed")
# Warnings, and remarks on what a job does not need: a locale, a terminal, a display or a home directory.
HARMLESS = re.compile(
    r"(?i:warning:)|^\*\* |set .* locale|not a (tty|terminal)|Inappropriate ioctl|X11 forwarding|chdir to home"
)
SSH_FAILED = r"ssh: (?:connect to|Could not|.*(?:error|not found))"  # its loader's warnings begin with "ssh: " too
REFUSED = re.compile(rf"^(?:srun: error: Unable to |{SSH_FAILED}).*\n", re.M)  # MPICH's launcher may go on waiting
PENDING = re.compile(r"^srun: .*(?:queued and waiting|step creation \w+ disabled).*(?=\s*\Z)", re.M)  # last line
BOX = re.compile(r"^-{20,}\n(.*?)\n-{20,}$", re.M | re.S)  # around one message of Open MPI's, over several lines


def translated(said, ranks):
    """The verdict for a launcher that has ended before its ranks were up, from all that it `said`."""
    lines = [line.strip() for line in said.splitlines() if line.strip(" =-*")]
    ours = [line.partition("ringlab: ")[2] for line in lines if "ringlab: " in line]
    if ours:
        head, _, way = ours[0].partition("; ")
        return StartupFailed(head, *([way] if way else []), details=lines)
    for mark, (kind, sentence, way) in SAYINGS.items():
        if mark in said:
            head = f"{sentence} ({ranks} asked for)" if kind is NoResource else sentence
            return kind(head, next(line for line in lines if mark in line), way, details=lines)
    unreached = [line for line in lines if any(mark in line for mark in UNREACHED) and not HARMLESS.search(line)]
    if unreached:
        return StartupFailed(
            f"a host does not answer: {unreached[0][:200]}", "look at the names in hosts=", details=lines
        )
    unwrapped = BOX.sub(lambda box: " ".join(box[1].split()), said).splitlines()
    serious = [line for line in unwrapped if line.strip(" =-*") and not HARMLESS.search(line)]
    telling = [line for line in serious if any(word in line.lower() for word in TELLING)]
    reason = (telling or serious or ["its launcher gave no reason"])[0].strip()[:200]
    return StartupFailed("the MPI job did not start", reason, "err.full() has all that was said", details=lines)
