"""Many submissions on all cores, each with a judge that reads it; whatever one of them does, the others go on."""

import contextlib
import dataclasses
import json
import os
import queue
import subprocess
import sys
import tempfile
import threading

from ...ranks._deadline import Deadline, process_tree
from ...utils import machine
from ...utils.grading_mode import GRADING
from ...verdicts import StartupFailed
from .assignment import Assignment
from .marks import Mark, short

START = 60  # seconds that a judge may take to begin: a busy machine, a cold disk
PATIENCE = 300  # seconds for one exercise. The checks end endless loops themselves, in about ten
ALL = 1800  # seconds for one submission, which may have many of them


class Stopped(KeyboardInterrupt):
    """Ctrl-C, with what was graded by then: {path: tuple of Marks}."""

    def __init__(self, graded):
        super().__init__()
        self.graded = graded


class _Judge:
    """One judging process, and a thread that reads what it says."""

    def __init__(self, about):
        with tempfile.TemporaryFile() as errors:  # the judge stops writing there before it reads a submission
            said = self._start(about, errors)
            self.ready = said == {}
            if not self.ready:
                self.close(0)
                errors.seek(0)
                last = errors.read().decode(errors="replace").strip().rpartition("\n")[2]
                cause = said["error"] if said else f"{last or 'its process did not respond'}; try `ringlab doctor`"
                raise StartupFailed(f"the grader could not start: {short(cause)}")

    def _start(self, about, errors):
        # a group of its own, so that all of it can be ended; no terminal
        self._process = subprocess.Popen(
            [sys.executable, "-P", "-m", "ringlab.classroom.grading.worker"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            start_new_session=True,
            env={**os.environ, "RINGLAB_PROGRESS": "off", "RINGLAB_CONFIRM": "off", "MPLBACKEND": "agg"}
            | {GRADING: "on"},
        )
        self._said = queue.Queue()
        threading.Thread(target=self._listen, daemon=True).start()
        self._ask(about)
        return self._next(Deadline(START, self._pids, importing=True))

    def marks(self, order):
        """The Marks of one submission. The last says so when it came to no end; then this judge is of no more use."""
        self._ask(order)
        submission = Deadline(ALL, self._pids)
        while True:
            exercise = Deadline(PATIENCE, self._pids)
            said = self._next(submission, exercise)
            if said is None:
                slow = submission.expired() or exercise.expired()
                limit = ALL if submission.expired() else PATIENCE
                why = f"grading timed out after {limit:.0f} s" if slow else "grading crashed, perhaps out of memory"
                yield Mark("", "", 0.0, "TOO_LONG" if slow else "KILLED", why)
                self.close(0)
            if not said:
                return
            yield Mark(**said)

    def close(self, patience=5):
        """End it, and all that it has started: by itself within `patience` seconds, or by force."""
        self.ready = False
        with contextlib.suppress(OSError):  # it is gone already
            self._process.stdin.close()
        try:
            self._process.wait(patience)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def kill(self):
        """End it now, from any thread; its ranks end with it."""
        self._process.kill()

    def _ask(self, thing):
        try:
            self._process.stdin.write(json.dumps(thing).encode() + b"\n")
            self._process.stdin.flush()
        except OSError:  # it is gone, and so `_next` will say
            pass

    def _listen(self):
        for line in self._process.stdout:
            self._said.put(line)
        self._said.put(b"null")

    def _pids(self):
        return process_tree(self._process.pid)

    def _next(self, *deadlines):
        """What it says next: a dict; None when it is gone, or silent for too long."""
        while not any(deadline.expired() for deadline in deadlines):
            with contextlib.suppress(queue.Empty):
                return json.loads(self._said.get(timeout=0.1))
        return None


def grade(paths, masters, seed, jobs=None, memory=10**9, assignment=None, progress=lambda done: None, neighbours=None):
    """{path: tuple of Marks}, in the order of `paths`. jobs: judges at a time, as many as there are cores if None.

    masters: the folder of the lessons.  memory: bytes for each process of a judge.  assignment: what counts.
    neighbours: for some paths, the paths of the student's own modules by name.
    progress(1) is called after each submission. Raises Stopped for Ctrl-C, and StartupFailed if no judge ever starts.
    """
    waiting, found, judges = queue.SimpleQueue(), {}, []
    for path in paths:
        waiting.put(path)
    chosen = dataclasses.asdict(assignment or Assignment())
    about = {"masters": os.path.abspath(masters), "memory": memory, "assignment": chosen}
    failures = []

    def work():
        judge = None
        while True:
            try:
                path = waiting.get_nowait()
            except queue.Empty:
                break
            if judge is None or not judge.ready:
                try:
                    judge = _Judge(about)
                except (StartupFailed, OSError) as error:
                    failures.append(error)
                    waiting.put(path)  # another judge may still take it
                    return
                judges.append(judge)
            modules = {name: os.path.abspath(file) for name, file in (neighbours or {}).get(path, {}).items()}
            found[path] = tuple(judge.marks({"path": os.path.abspath(path), "seed": seed, "neighbours": modules}))
            progress(1)
        if judge is not None and judge.ready:
            judge.close()

    count = min(jobs or machine.cores(), len(paths))
    workers = [threading.Thread(target=work, daemon=True) for _ in range(count)]
    for worker in workers:
        worker.start()
    try:
        for worker in workers:
            while worker.is_alive():
                worker.join(0.2)  # so that Ctrl-C is heard
    except BaseException as error:
        graded = {path: found[path] for path in paths if path in found}  # before the judges' ends are marks as well
        with contextlib.suppress(queue.Empty):  # or their threads would go on with the next submission
            while True:
                waiting.get_nowait()
        for judge in judges:
            judge.kill()
        if isinstance(error, KeyboardInterrupt):
            raise Stopped(graded) from None
        raise
    if failures and not found:
        raise failures[0]
    missed = Mark.of_file("NOT_JUDGED", str(failures[0]) if failures else "the grader stopped before this file")
    return {path: found.get(path, (missed,)) for path in paths}
