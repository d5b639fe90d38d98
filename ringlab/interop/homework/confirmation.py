"""After homework has passed on the stand-ins, run it on real Gloo or MPI, which have the last word."""

import contextlib
import importlib.util
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import psutil

from ...ranks._deadline import Deadline, process_tree
from ...ranks.serialization.shipping import ship
from ...utils.wording import listed, plural
from ...verdicts import NoResource, RinglabError
from ..pytorch import launcher
from ..pytorch.config import TorchConfig
from . import real_rank
from .calling import Homework
from .real_rank import START_SECONDS, Job, Report
from .unsupported import cannot_run

LIBRARIES = {"torch": "Gloo", "mpi4py": "MPI"}
MAX_RANKS = 8
PRELOADED = (launcher.PRELOADED[0], real_rank.__name__)  # without what only DDP needs
LARGE_CHUNK = 2**15  # elements; far beyond the sizes that MPI libraries buffer
# Python's own paths come first, so that a student's file called random.py replaces no module.
MPI_RANK = f"import sys; sys.path += sys.argv[2:]; from {real_rank.__name__} import on_mpi; on_mpi(sys.argv[1])"
FAULTS = {
    "raised": ("EXCEPTION", "raised {}"),
    "wrong": ("WRONG_RESULT", "has {}"),
    "stuck": ("DEADLOCK", "hangs"),
    "running": ("KILLED", "or another rank crashed"),
}


class Confirmation(NamedTuple):
    """What the real library said. `confirmed` is None if it could not tell; if False, the last three say why."""

    confirmed: bool | None
    text: str
    verdict: str = ""
    ranks: int = 0
    report: Report | None = None


def confirm(
    function: Homework,
    sizes: Sequence[int],
    what: str,
    timeout: float,
    dtype: str,
    divisible: bool,
    scalar: bool,
    op: str = "sum",
) -> Confirmation:
    """Run `function` with the three smallest of `sizes` above 1, each with short and long inputs."""
    library = f"real {LIBRARIES[function.library]}"
    counts = [ranks for ranks in sorted(sizes) if 1 < ranks <= MAX_RANKS][:3]
    if not counts or what not in ("allreduce", "mean"):
        return Confirmation(None, f"not confirmed on {library}: that needs an all-reduce on 2 to {MAX_RANKS} ranks")
    for ranks in counts:
        lengths = (ranks, ranks) if scalar else tuple(ranks * chunk + (not divisible) for chunk in (2, LARGE_CHUNK))
        try:
            report = _run(Job(function, lengths * 2, dtype, what == "mean", timeout, op), ranks)
        except NoResource as error:
            return Confirmation(None, f"not confirmed on {library}: {error.lines[0]}")
        if report is not None and report.state == "slow":
            text = f"it was still running after {2 * timeout:g} s with {plural(report.length, 'element')}"
            return Confirmation(None, f"not confirmed on {library}: {text}")
        if report is not None and cannot_run(report.text.partition(":")[0]):
            return Confirmation(None, f"not confirmed on {library}: {report.text}")
        if report is not None:
            verdict, words = FAULTS[report.state]
            text = f"on {library}, rank {report.rank} {words.format(report.text)}"
            return Confirmation(False, text, verdict, ranks, report)
    inputs = "one element per rank" if scalar else "small and large messages"
    return Confirmation(True, f"confirmed on {library} with {listed(counts)} ranks and {inputs}")


def _run(job: Job, ranks: int) -> Report | None:
    """Run a job, and return the report that explains its failure, if any. Raise NoResource if it cannot start."""
    limit = START_SECONDS + 4 * job.patience + 2
    with tempfile.TemporaryDirectory(prefix="ringlab-", ignore_cleanup_errors=True) as folder:
        said = (_on_gloo if job.function.library == "torch" else _on_mpi)(job, ranks, folder, limit)
        reports = real_rank.reports(folder)
    if not reports:
        raise NoResource(f"its ranks did not start ({said[:200]})")
    if len(reports) == ranks and all(report.state == "done" for report in reports):
        return None
    # A rank that ends makes its peers fail too, so the earliest report is the cause. A rank that lost its connection
    # without any such report has seen a hang end, or a crash.
    causes = [one for one in reports if one.state in ("raised", "wrong", "slow") and not _is_consequence(one)]
    stuck = [one for one in reports if one.state == "stuck"]
    if causes or stuck:
        return min(causes or stuck, key=lambda one: (not causes and not one.line, one.time))
    return min(reports, key=lambda one: one.state != "running")._replace(state="running", file="", line=0)


def _is_consequence(report: Report) -> bool:
    return report.state == "raised" and "gloo" in report.text and "transport" in report.text


def _on_gloo(job: Job, ranks: int, folder: str, limit: float) -> str:
    config = TorchConfig("gloo", "pipe", regions=False, initialize=True)
    limits = {"timeout": limit, "deadline": None, "progress": False}
    try:
        launcher.start(real_rank.on_gloo, ranks, config, "ring", (job, folder), PRELOADED, **limits)
    except RinglabError as error:
        return str(error.lines[0])
    return ""


def _on_mpi(job: Job, ranks: int, folder: str, limit: float) -> str:
    from ...backends.mpi import leftovers, mpi_group, mpiexec

    if sys.platform == "win32" or importlib.util.find_spec("mpi4py") is None:
        raise NoResource("that needs mpi4py, on Linux or macOS")
    if (chosen := mpiexec.chosen()).kind == "slurm":
        raise NoResource("the launcher is Slurm's, which would queue a job")
    Path(folder, "job").write_bytes(ship(job, ranks=ranks))
    paths = map(os.path.abspath, sys.path)
    words = mpiexec.command(chosen, ranks, (), [sys.executable, "-P", "-c", MPI_RANK, folder, *paths], folder)
    # A process that MPI has started, or has set up itself, would otherwise pass its own job on to these ranks.
    env = {name: value for name, value in os.environ.items() if not name.startswith(("PMI_", "PMIX_", "MPI4PY_RC"))}
    env |= {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1", **mpiexec.environment(chosen)}
    env["PYTHONPATH"] = mpi_group._python_path()
    with open(os.path.join(folder, "errors"), "w+b") as errors:
        process = subprocess.Popen(
            words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=errors, env=env, start_new_session=True
        )
        try:
            deadline = Deadline(limit, lambda: process_tree(process.pid))
            while process.poll() is None:
                if deadline.expired():
                    return "the launcher did not finish in time"
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(real_rank.TICK)
        finally:
            _end(process)
            for listing in Path(folder).glob("*.segments"):
                with contextlib.suppress(ValueError):  # its rank was killed while writing it
                    leftovers.remove(json.loads(listing.read_bytes()))
        errors.seek(0)
        return str(mpiexec.translated(errors.read(2**16).decode(errors="replace"), ranks).lines[-2:][0])


def _end(process: "subprocess.Popen[bytes]") -> None:
    """End a launcher and its ranks, which may have sessions of their own."""
    if process.poll() is None:
        family = []
        with contextlib.suppress(psutil.Error):
            family = psutil.Process(process.pid).children(recursive=True)
        try:
            process.terminate()  # which lets it clean up
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(2)
        finally:
            for member in family:
                with contextlib.suppress(psutil.Error):
                    member.kill()
            process.kill()
            process.wait()
