"""The peers we measure ourselves against: which are here, how each is started, and how to get those that are not."""

import contextlib
import importlib.util
import json
import os
import select
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from ...backends.mpi import mpiexec
from ...backends.mpi.leftovers import mapped_by_job, remove
from ...utils import validate
from ...utils.debugger import without_debugger

UP_SECONDS = 120  # until all processes of a peer have met
ANSWER_SECONDS = 300  # for one measurement
LAST_WORDS_SECONDS = 5  # for the others of a peer of which one process has ended

PEERS = {  # the libraries with an all-reduce of their own, and how to install each
    "mpich": "pip install '.[mpi]'",
    "openmpi": "apt install openmpi-bin && pip install mpi4py",
    "gloo": "pip install torch",
}


def check_peers(names):
    """The names, or BadInput."""
    names = validate.several("against", names, "peers", 0)
    return [validate.choice("peer", name, PEERS, f"use some of {', '.join(PEERS)}") for name in names]


def missing(name):
    """What of the peer is not here, in words; None when all is."""
    if os.name == "nt":
        return "needs Linux or macOS"
    if name == "gloo":
        return None if importlib.util.find_spec("torch") else "PyTorch is not installed"
    if mpiexec.find(name) is None:
        return "its mpiexec is not installed"
    return None if importlib.util.find_spec("mpi4py") else "mpi4py is not installed"


class PeerJob:
    """`ranks` processes of a peer, ready to measure. `failed` says in words why it can measure no more."""

    def __init__(self, name, ranks):
        self.name, self.ranks, self.failed, self.library = name, ranks, None, name
        self._folder = tempfile.mkdtemp(prefix="ringlab-bench-")
        self._errors = open(os.path.join(self._folder, "errors"), "w+")
        for pipe in ["alive", "back", *(f"to-{rank}" for rank in range(ranks))]:
            os.mkfifo(os.path.join(self._folder, pipe))
        # read and write: so opening waits for nobody, and no end of file comes when a process leaves
        self._back = os.open(os.path.join(self._folder, "back"), os.O_RDWR | os.O_NONBLOCK)
        self._alive = os.open(os.path.join(self._folder, "alive"), os.O_RDWR)  # the peers end when this closes
        self._orders = [os.open(os.path.join(self._folder, f"to-{rank}"), os.O_RDWR) for rank in range(ranks)]
        self._rest = b""
        with without_debugger():
            self._processes = [
                subprocess.Popen(command, stdout=self._errors, stderr=self._errors, stdin=subprocess.DEVNULL, env=env)
                for command, env in self._commands()
            ]
        names = self._answers(UP_SECONDS)
        self._segments = [file for process in self._processes for file in mapped_by_job(process.pid)]
        if names:
            self.library = names[0]["name"]

    def measure(self, nbytes, count, warm):
        """(seconds of the slowest rank per all-reduce, whether all results are right), or None when it failed."""
        if self.failed:
            return None
        order = json.dumps({"nbytes": nbytes, "count": count, "warm": warm}).encode() + b"\n"
        for pipe in self._orders:
            os.write(pipe, order)
        answers = self._answers(ANSWER_SECONDS)
        if answers is None:
            return None
        return max(answer["seconds"] for answer in answers), all(answer["right"] for answer in answers)

    def close(self):
        """End the processes and take the pipes away."""
        for pipe in self._orders:
            os.write(pipe, b'{"stop": true}\n')
        for process in self._processes:
            for end in (lambda: None, process.terminate, process.kill):  # mpiexec hands a signal on to its ranks
                with contextlib.suppress(OSError):
                    end()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(10)
                    break
        remove(self._segments)
        for pipe in [self._alive, self._back, *self._orders]:
            os.close(pipe)
        self._errors.close()
        shutil.rmtree(self._folder, ignore_errors=True)

    def _commands(self):
        """(command, environment) of each process that we start."""
        us = str(Path(__file__).resolve().parents[3])
        env = {
            **os.environ,
            "OMP_NUM_THREADS": "1",
            "PYTHONPATH": os.pathsep.join([us, os.environ.get("PYTHONPATH", "")]),
        }
        program = [sys.executable, "-m", f"{__package__}.peer"]
        if self.name == "gloo":
            env["GLOO_SOCKET_IFNAME"] = os.environ.get("GLOO_SOCKET_IFNAME", "lo" if sys.platform == "linux" else "lo0")
            return [(program + ["gloo", self._folder, str(self.ranks), str(rank)], env) for rank in range(self.ranks)]
        launcher = mpiexec.Launcher((mpiexec.find(self.name),), self.name)
        program += ["mpi", self._folder, str(self.ranks)]
        return [(mpiexec.command(launcher, self.ranks, (), program, ""), env | mpiexec.environment(launcher))]

    def _answers(self, seconds):
        """One answer of every rank, in rank order; None (and `failed`) when they do not come."""
        answers, end = {}, time.monotonic() + seconds
        while len(answers) < self.ranks:
            ready = select.select([self._back], [], [], 0.2)[0]
            if ready:
                *lines, self._rest = (self._rest + os.read(self._back, 1 << 16)).split(b"\n")
                for line in lines:
                    answer = json.loads(line)
                    answers[answer["rank"]] = answer
            elif any(process.poll() is not None for process in self._processes):
                self.failed = f"ended early: {self._last_words()}"
                return None
            elif time.monotonic() > end:
                self.failed = f"did not answer within {seconds} s"
                return None
        return [answers[rank] for rank in range(self.ranks)]

    def _last_words(self):
        """The line that tells why; it may be that of a process that ends a moment after the first."""
        end = time.monotonic() + LAST_WORDS_SECONDS
        for process in self._processes:
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(max(0.0, end - time.monotonic()))
        self._errors.flush()
        self._errors.seek(0)
        lines = [line.strip() for line in self._errors.read().splitlines() if line.strip()]
        telling = [line for line in lines if "rror" in line or "mpi4py" in line]
        return (telling or lines or ["without a word"])[-1][:200]
