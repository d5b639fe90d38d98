"""The kernel's side of an MPI job: a group whose ranks a launcher has started, here or on other machines.

To a supervisor it looks like any other `Group`. Its lines are files (`slates.py`), its record is a copy, and a
look at it is a round of question and answer: what it shows of all ranks was true at one moment between two looks.
"""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from ...ranks._deadline import Deadline, process_tree
from ...ranks.interfaces import Group
from ...ranks.launching.launcher import reporting_os_errors
from ...ranks.launching.process import RANK_ENVIRONMENT, folder
from ...ranks.supervision import reports
from ...utils.interrupts import held_back
from ...utils.wording import plural
from ...verdicts import RankKilled, StartupFailed
from ...wires.record import Record
from . import leftovers, mpiexec
from .far import PAUSE, FarRank
from .slates import Slate

FOLDER = "RINGLAB_MPI_FOLDER"  # the environment variable for a folder that all hosts share
UP_SECONDS = 120  # for a job to come up: a cluster's disks are slow
SILENT_SECONDS = 30.0  # after which a host that shows nothing is lost
END_SECONDS = 3.0  # for each way to end a job


class MpiGroup(Group):
    """`size` ranks of one MPI job. hosts: of `mpiexec.hosts_of`."""

    def __init__(self, size, hosts=()):
        super().__init__(size)
        self._hosts, self._job, self._folder = hosts, None, None
        self._look, self._record = 0, None
        self._stop, self._kills = False, []
        self._rank_hosts: list[str] = []  # unlike `ranks`, this outlasts the job

    def start(self):
        """Start the job and wait until its ranks are up."""
        with held_back(), reporting_os_errors():
            self._start_all()
        self._wait_until_up()
        self._rank_hosts = [rank.about["host"] for rank in self.ranks]

    def _start_all(self):
        launcher = mpiexec.chosen()
        self._record = Record(self.size)
        self.blocks = self._record.blocks
        self._folder = os.path.abspath(tempfile.mkdtemp(prefix="ringlab-mpi-", dir=_place(launcher, self._hosts)))
        self._orders = Slate(os.path.join(self._folder, "orders"))
        self.ranks = [FarRank(rank, self.size, self._folder, self._order, self.kill_rank) for rank in range(self.size)]
        self._order()
        words = command(launcher, self.size, self._hosts, self._folder)
        env = {**os.environ, **RANK_ENVIRONMENT, **mpiexec.environment(launcher)}
        env["PYTHONPATH"] = _python_path()
        self._said = open(os.path.join(self._folder, "said"), "w+b")
        self._job = subprocess.Popen(
            words,
            stdin=subprocess.PIPE,
            stdout=self._said,
            stderr=self._said,
            env=env,
            cwd=folder(),
            start_new_session=True,  # Ctrl-C is for us
        )
        with contextlib.suppress(OSError):  # it has ended already, and is about to be asked why
            os.write(self._job.stdin.fileno(), b"\n")  # rank 0 hears the end of this pipe when the kernel is gone

    def _wait_until_up(self):
        deadline = Deadline(UP_SECONDS, lambda: process_tree(self._job.pid), importing=True)
        waiting = set(range(self.size))
        while True:
            for rank in sorted(waiting):
                one = self.ranks[rank]
                one.look()
                one.fetch()
                message = one.channel.receive()
                if message is not None and message["say"] != "ack":
                    raise StartupFailed(f"rank {rank} cannot start: {message['text'][:200]}", rank=rank)
                if message is not None:
                    waiting.discard(rank)
            if not waiting:
                return
            ended, said = not self.running, self._words_said()
            if ended or self.cancelled or mpiexec.REFUSED.search(said):
                raise mpiexec.translated(said, self.size)
            self.pending = "".join(mpiexec.PENDING.findall(said))
            if deadline.expired():
                head = f"{plural(len(waiting), 'rank')} of {self.size} did not come up within {UP_SECONDS} s"
                if self.pending:
                    head = f"the job was still pending after {UP_SECONDS} s, so it was cancelled"
                lines = said.strip().splitlines()
                raise StartupFailed(head, *lines[-1:], "err.full() has what the launcher said", details=lines)
            time.sleep(PAUSE * 10)

    def _words_said(self):
        return os.pread(self._said.fileno(), 2**20, 0).decode("utf-8", "replace")

    @property
    def usable(self):
        """Whether all ranks are there, alive, and at rest."""
        if self.retired or not self.running:
            return False
        self._see()
        return super().usable

    @property
    def folder(self):
        """Where its files are: all ranks see it."""
        return self._folder

    @property
    def running(self):
        """Whether the launcher has not ended."""
        return self._job is not None and self._job.poll() is None

    def fate(self):
        """The verdict when the launcher has ended all ranks at once, and none is known to have begun with it."""
        if self.running or any(rank.exitcode is not None for rank in self.ranks):
            return None
        lines = [line.strip() for line in self._words_said().splitlines() if line.strip(" =-*")]
        marks = ("MPI_Abort", "MPI_ABORT", "Killed", "Error:")
        telling = [line for line in lines if any(mark in line for mark in marks)]
        head = "the MPI job was ended by its launcher, and all ranks with it"
        return RankKilled(head, *telling[:1], reports.UNCHANGED, details=lines)

    def poll(self, seconds):
        """Hear from all ranks, at least once."""
        end = time.monotonic() + seconds
        while not self._see() and time.monotonic() < end:
            time.sleep(PAUSE)

    def _see(self):
        """One look at all ranks: what they show now is younger than this call."""
        self._look += 1
        self._order()
        late, looks = list(self.ranks), 0
        while late := [rank for rank in late if not rank.look(self._look)]:
            looks += 1  # and not seconds: on a machine that stood still, nobody is late
            if looks * PAUSE > SILENT_SECONDS or not self.running:
                for rank in late:
                    rank.lost()
                break
            time.sleep(PAUSE)
        self.clock_error = max(rank.about["clock"][1] if rank.offset else 0 for rank in self.ranks) / 1e9
        for rank in self.ranks:
            rank.copy(self.blocks[rank.number])
        found = [rank.fetch() for rank in self.ranks]
        return any(found)

    def _order(self):
        """Say what is wanted of the keepers; who is not there any more is found by the next look."""
        if self._folder is None:
            return
        orders = {
            "kernel": [os.getpid(), os.uname().nodename],
            "look": self._look,
            "stop": self._stop,
            "kill": self._kills,
            "letters": [rank.channel.sent for rank in self.ranks],
            "asked": [rank.asked for rank in self.ranks],
        }
        with contextlib.suppress(FileNotFoundError):
            self._orders.write(orders)

    def kill(self):
        """Have all ranks killed, now; from any thread."""
        self._stop = True
        self._order()

    def kill_rank(self, number):
        """Have one rank killed."""
        self._kills = [*self._kills, number]
        self._order()

    def end(self):
        """End the job and take its files away."""
        with held_back():
            if self._job is not None:
                self.kill()
                self._end_job()
                self._said.close()
            for rank in self.ranks:  # whoever should have tidied up may have been killed
                leftovers.remove(rank.left)
            self.ranks = []
            if self._folder is not None:
                shutil.rmtree(self._folder, ignore_errors=True)
                self._folder = None
            if self.blocks:
                self.blocks = []
                self._record.close()

    def _end_job(self):
        """The ranks end when they are told so, and the launcher after them; else by force."""
        job = self._job
        for way in (None, signal.SIGTERM, signal.SIGKILL):
            if way is not None:
                with contextlib.suppress(OSError):
                    os.killpg(job.pid, way)
            with contextlib.suppress(subprocess.TimeoutExpired):
                job.wait(END_SECONDS)
                break
        with contextlib.suppress(OSError):
            job.stdin.close()

    def forget(self):
        """In a forked process: the job is our parent's."""
        if self._job is not None:
            self._job.stdin.close()
            self._job.returncode = 0  # or it would be waited for
        self._folder, self._job, self.ranks = None, None, []
        self.end()


def command(launcher, ranks, hosts=(), place="FOLDER"):
    """The words that start the job."""
    program = [sys.executable, "-P", "-m", "ringlab.backends.mpi.mpi_job", place, str(ranks)]
    if launcher.kind == "mpich" and _place(launcher, hosts) and "-wdir" not in launcher.words:
        program = ["-wdir", "/", *program]  # or every host must have our working folder; a call enters it if it can
    return mpiexec.command(launcher, ranks, hosts, program, place)


def _place(launcher, hosts):
    """Where the job's files are: None for this machine's usual place, or a folder that other hosts see, too."""
    if os.environ.get(FOLDER):
        return os.environ[FOLDER]
    far = hosts or launcher.kind == "slurm" or int(os.environ.get("SLURM_JOB_NUM_NODES") or 1) > 1
    return folder() if far else None


def _python_path():
    """The PYTHONPATH with which a rank imports this copy of ringlab, whatever else is installed."""
    ours = Path(__file__).resolve().parents[3]
    paths = [str(ours), *os.environ.get("PYTHONPATH", "").split(os.pathsep)]
    if any(file.stem in sys.stdlib_module_names for file in ours.glob("*.py")):  # a learner's random.py in the clone
        paths.insert(0, os.path.dirname(os.__file__))
    return os.pathsep.join(os.path.abspath(path) for path in paths if path)
