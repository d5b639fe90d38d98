"""Is this machine ready for the lab? `ringlab doctor` says so, or says exactly why not.

Each finding is "ok", a "note" (the lab works, and behaves so or so) or "bad" (it will not work; what to do is
said). The self-test runs in a process of its own with a deadline, so the doctor ends whatever happens.
"""

import importlib.metadata
import os
import re
import runpy
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from ringlab.classroom.lessons.copies import ROOT
from ringlab.utils import machine, shadowed_modules

SECONDS = 60  # for the self-test: four Pythons must start, perhaps on a crowded classroom server
MEMORY = 300 * 10**6  # bytes: a kernel and four ranks
SHM = 8 * 10**6  # bytes: the ranks' records, and the buffers of the lessons
DESCRIPTORS = 200  # eight ranks and a kernel
PROCESSES = 40  # four ranks, each with a few threads

SELF_TEST = """
import time
import numpy as np, ringlab
if __name__ == "__main__":
    started = time.monotonic()
    run = ringlab.run(ringlab.ring_allreduce, [np.full(8, 10.0**rank) for rank in range(4)], ranks=4)
    wrong = [out.tolist() for out in run.outputs if not np.array_equal(out, np.full(8, 1111.0))]
    print(f"wrong {wrong[0]}" if wrong or run.verdict else f"right {time.monotonic() - started:.1f}")
    ringlab.close()
"""


class Finding(NamedTuple):
    level: str  # "ok", "note" or "bad"
    name: str
    says: str
    todo: str = ""


def examine(self_test=True):
    """All findings, the cheap ones first; without the self-test it takes a few milliseconds."""
    findings = [
        python(),
        packages(),
        *_commands(),
        widgets(),
        pytorch(),
        names(),
        cores(),
        shared_memory(),
        memory(),
        descriptors(),
        processes(),
        start_method(),
    ]
    if self_test:
        ill = any(finding.level == "bad" for finding in findings)
        findings.append(Finding("note", "self-test", "left out until the above is fixed") if ill else self_tested())
    return findings


def python(version=None):
    version = tuple(version or sys.version_info)[:3]
    text = f"{'.'.join(map(str, version))} ({sys.executable})"
    if version < (3, 13):
        return Finding("bad", "Python", text, "this Python is too old: start lab.py with Python 3.15 or newer")
    return Finding("ok", "Python", text)


def packages(wanted=None):
    """Whether what pyproject.toml asks for is installed, in the ranges it gives."""
    todo = f"run `{machine.lab_command()}` again, or: pip install -c constraints.txt -e ."
    try:
        from packaging.requirements import Requirement  # JupyterLab brings it
    except ImportError:
        return Finding("bad", "packages", "not even `packaging` is installed here", todo)
    try:
        wanted = importlib.metadata.requires("ringlab") if wanted is None else wanted
    except importlib.metadata.PackageNotFoundError:
        return Finding("bad", "packages", "ringlab itself is not installed here", todo)
    needed = [need for need in map(Requirement, wanted or ()) if not need.marker or need.marker.evaluate({"extra": ""})]
    wrong = []
    for need in needed:
        try:
            version = importlib.metadata.version(need.name)
        except importlib.metadata.PackageNotFoundError:
            wrong.append(f"{need.name} is missing")
            continue
        if not need.specifier.contains(version, prereleases=True):
            wrong.append(f"{need.name} is {version}, not {need.specifier}")
    if wrong:
        return Finding("bad", "packages", "; ".join(wrong), todo)
    return Finding("ok", "packages", f"all {len(needed)}, in their ranges")


def _commands() -> list[Finding]:
    """Whether the commands in lab.py's .venv belong to it. There is no finding for any other environment."""
    # In a copied folder, `.venv/bin/ringlab` starts the original's Python, and only its own path shows the copy.
    environments = [Path(sys.prefix), Path(sys.argv[0]).absolute().parent.parent]
    ours = [one for one in environments if (one / "ringlab.json").is_file()]
    if not ours or not (ROOT / "lab.py").is_file():
        return []
    stale_commands = runpy.run_path(str(ROOT / "lab.py"))["stale_commands"]
    for environment in ours:
        if stale := stale_commands(str(environment)):
            says = f"{len(stale)} in {environment} start the Python of another folder: this one was moved or copied"
            return [Finding("bad", "commands", says, f"type in {environment.parent}: {machine.lab_command()} doctor")]
    return [Finding("ok", "commands", f"all in {ours[0]} belong to it")]


def widgets():
    """Whether JupyterLab's widget extension is of the generation that can draw what ipywidgets sends."""
    try:
        kernel, page = map(importlib.metadata.version, ("ipywidgets", "jupyterlab_widgets"))
    except importlib.metadata.PackageNotFoundError as error:
        return Finding("note", "widgets", f"{error.name} is missing: a JupyterLab started from here shows no buttons")
    said = f"ipywidgets {kernel} and jupyterlab_widgets {page}"
    colab = "COLAB_RELEASE_TAG" in os.environ  # it draws widgets itself
    if (int(kernel.split(".")[0]) >= 8) != (int(page.split(".")[0]) >= 3) and not colab:
        todo = 'pip install "ipywidgets>=8" "jupyterlab_widgets>=3", then restart JupyterLab'
        return Finding("bad", "widgets", f"{said} do not work together: predictions have no buttons", todo)
    return Finding("ok", "widgets", said)


def pytorch():
    try:
        return Finding("ok", "PyTorch", importlib.metadata.version("torch"))
    except importlib.metadata.PackageNotFoundError:
        from_lab_py = os.path.isfile(os.path.join(os.path.dirname(sys.prefix), "lab.py"))
        install = f"{machine.lab_command()} install torch" if from_lab_py else "pip install torch"
        return Finding("note", "PyTorch", f"not installed; lesson 17 and `ringlab torchrun` need it: {install}")


def names(folders=None):
    """Whether a file here takes the place of one of Python's own modules; ranks look here first."""
    if said := shadowed_modules.sentence(folders):
        return Finding("bad", "names of files", *said)
    return Finding("ok", "names of files", "none here hides a module of Python's own")


def cores(root=machine.ROOT):
    """Fewer cores than ranks is no fault: the ranks take turns, and the doctor says so."""
    have, granted = machine.cores(), machine.quota(root)
    said = f"{have}, " + ("no quota" if granted is None else f"of which a quota grants {granted:g}")
    if machine.cpus(root) < 4:
        return Finding("note", "cores", f"{said}: four ranks take turns, so measured times are longer than on four")
    return Finding("ok", "cores", said)


def shared_memory(root=machine.ROOT):
    free = machine.free_shm(root)
    if free is None:
        return Finding("ok", "shared memory", "this system sets no limit of its own")
    said = f"{megabytes(free)} free in /dev/shm"
    if free < SHM:
        todo = f"give it {megabytes(SHM)} or more (Docker: --shm-size=256m), or remove what was left in /dev/shm"
        return Finding("bad", "shared memory", said, todo)
    if free < 64 * 10**6:
        return Finding("note", "shared memory", f"{said}: enough for the lessons, not for buffers of many MB")
    return Finding("ok", "shared memory", said)


def memory(root=machine.ROOT):
    free = machine.free_memory(root)
    if free is None:
        return Finding("ok", "memory", "not reported by this system")
    if free < MEMORY:
        todo = f"close something, or give the container more: a kernel and four ranks take {megabytes(MEMORY)}"
        return Finding("bad", "memory", f"{megabytes(free)} free", todo)
    return Finding("ok", "memory", f"{megabytes(free)} free")


def descriptors(left=None):
    left = machine.descriptors_left(hard=True) if left is None else left  # starting ranks raises the soft limit
    if left is not None and left < DESCRIPTORS:
        todo = "raise the hard limit on open files (ulimit -Hn) to 1024 or more, or ask your administrator to"
        return Finding("bad", "open files", f"{left} more may be opened", todo)
    return Finding("ok", "open files", "no limit" if left is None else f"{left:,} more may be opened")


def processes(root=machine.ROOT):
    left = machine.pids_left(root)
    if left is not None and left < PROCESSES:
        todo = f"end other kernels, or give the container more (Docker: --pids-limit): the lab needs {PROCESSES}"
        return Finding("bad", "processes", f"{left} more may be started", todo)
    return Finding("ok", "processes", "no quota" if left is None else f"{left:,} more may be started")


def start_method():
    """How ranks start here: from a fork server on Linux, as new interpreters ("spawn") elsewhere."""
    try:
        import multiprocess

        from ringlab.ranks.pool import START
    except ImportError:
        return Finding("note", "start method", "not checked, because a package is missing")
    if "spawn" not in multiprocess.get_all_start_methods():
        return Finding("bad", "start method", "this Python cannot spawn processes", "use the Python of python.org")
    return Finding("ok", "start method", START)


def self_tested(code=SELF_TEST, seconds=SECONDS):
    """Four real ranks sum by the ring, in a process that is ended after `seconds`."""
    todo = "please report this with the text above"
    command = [sys.executable, "-P", "-c", code]  # -P: not the package, but a clone of that name, may be in here
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=seconds, stdin=subprocess.DEVNULL)
    except subprocess.TimeoutExpired:
        busy = "if the machine is busy, try again; if not, a security program may be holding new processes up"
        return Finding("bad", "self-test", f"four ranks did not finish within {seconds} s", busy)
    except OSError as error:
        return Finding("bad", "self-test", f"no process could be started: {error.strerror or error}", todo)
    if right := re.search(r"^right (\S+)$", done.stdout, re.MULTILINE):
        return Finding("ok", "self-test", f"4 ranks summed by the ring, {right[1]} s from a cold start")
    if wrong := re.search(r"^wrong .*$", done.stdout, re.MULTILINE):
        return Finding("bad", "self-test", f"four ranks gave a wrong sum: {wrong[0][6:]}", todo)
    lines = [line.strip() for line in done.stderr.splitlines() if line.strip()]
    reason = lines[-1] if lines else f"it ended with code {done.returncode} and said nothing"
    return Finding("bad", "self-test", f"four ranks could not run: {reason}", todo)


def megabytes(nbytes):
    return f"{nbytes / 10**6:,.0f} MB"


def report(findings, quiet=False):
    """The findings as text; when quiet, only what is bad ("" when nothing is)."""
    bad = [finding for finding in findings if finding.level == "bad"]
    if quiet and not bad:
        return ""
    lines = ["This machine is not ready for the lab:"] if quiet else []
    for level, name, says, todo in bad if quiet else findings:
        mark = {"ok": "  ", "note": "- ", "bad": "! "}[level]
        lines.append(f"{mark}{name:<15} {says}")
        lines += [f"{'':17} What to do: {todo}"] if todo else []
    if not quiet:
        lines.append(f"Not ready: {', '.join(finding.name for finding in bad)}." if bad else "This machine is ready.")
    return "\n".join(lines)
