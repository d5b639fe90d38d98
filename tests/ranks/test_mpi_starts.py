"""Starting MPI jobs elsewhere, with scripts for ssh and Slurm. tests/platforms/slurm.py has the real ones."""

import importlib.util
import json
import os
import signal
import socket
import subprocess
import sys
import threading
from pathlib import Path

import psutil
import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.backends.mpi import mpi_group, mpiexec
from ringlab.backends.mpi.hostfile import Host, hosts_of, spread
from ringlab.timing.bench import rows
from ringlab.utils import machine, validate
from ringlab.verdicts import Closed, NoResource, StartupFailed

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="the stand-ins are written for Linux")
QUEUED = "srun: job 7 queued and waiting for resources"
# Runs the command here, in a new environment as sshd does. The hosts lack the folder "local".
SSH = """
while [ "${1#-}" != "$1" ]; do shift; done
here=$(dirname "$0")
echo "$1" >> "$here/reached"; shift
mv "$here/local" "$here/hidden" 2> /dev/null
cd /
exec env -i PATH=/usr/bin:/bin HOME="$HOME" sh -c "$*"
"""


def script(path: Path, text: str) -> str:
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)
    return str(path)


def installed(kind: str) -> str:
    path = mpiexec.find(kind)
    if not (path and importlib.util.find_spec("mpi4py")) and not os.environ.get("CI"):
        pytest.skip(f"{kind} or mpi4py is not installed")
    assert path, f"{kind} is not installed, and CI promises it"
    return path


@pytest.fixture(autouse=True)
def shared(tmp_path, monkeypatch):
    """The folder for the jobs' files, in which nothing may be left."""
    folder = tmp_path / "common"
    folder.mkdir()
    monkeypatch.setenv(mpi_group.FOLDER, str(folder))
    yield folder
    rl.close()
    assert list(folder.iterdir()) == []


@pytest.fixture
def reached(tmp_path, monkeypatch):
    """Replaces ssh for both launchers. Returns the file that lists the hosts which it was asked for."""
    ssh = script(tmp_path / "ssh", SSH)
    settings = {"HYDRA_LAUNCHER": "ssh", "HYDRA_LAUNCHER_EXEC": ssh, "HYDRA_IFACE": "lo", "OMPI_MCA_plm_rsh_agent": ssh}
    settings |= {"OMPI_MCA_oob_tcp_if_include": "lo", "OMPI_MCA_btl_tcp_if_include": "lo"}
    for name, value in (settings | {mpiexec.OWN: installed("mpich")}).items():
        monkeypatch.setenv(name, value)
    return tmp_path / "reached"


@pytest.fixture
def srun(tmp_path, monkeypatch):
    """Makes a launcher that runs some lines of shell. It is Slurm's, and leaves its process id in a file."""
    monkeypatch.setattr(mpi_group, "END_SECONDS", 0.2)

    def make(lines):
        version = '[ "$1" = --version ] && echo slurm 22.05.8 && exit'
        monkeypatch.setenv(mpiexec.OWN, script(tmp_path / "srun", f"{version}\necho $$ > {tmp_path}/pid\n{lines}"))
        return tmp_path / "pid"

    return make


@pytest.mark.parametrize(
    ("lines", "ranks", "expected"),
    [
        (["a:4", "b:4"], 2, {"a": 1, "b": 1}),
        (["a:4", "b:4"], 5, {"a": 3, "b": 2}),
        (["a:1", "b:4", "c"], 6, {"a": 1, "b": 3, "c": 2}),
        (["a", "a", "b", "b"], 2, {"a": 1, "b": 1}),
        (["a:1", "a:1", "b:1"], 3, {"a": 2, "b": 1}),
        (["n[1-9]"], 2, {"n1": 1, "n2": 1}),
        (["a:4"], 2, {"a": 2}),
    ],
)
def test_ranks_are_spread_over_the_hosts_within_their_slots(lines, ranks, expected):
    assert spread(hosts_of(lines, ranks), ranks) == tuple(Host(*pair) for pair in expected.items())


def test_a_fit_reaches_both_hosts_and_names_where_it_really_ran(reached, tmp_path, capsys):
    (tmp_path / "hosts").write_text("127.0.0.2 slots=4\n127.0.0.3 slots=4\n")
    assert main(["fit", "--wire", "mpi", "--hosts", str(tmp_path / "hosts"), "--seconds", "0", "--json"]) == 0
    assert sorted(reached.read_text().split()) == ["127.0.0.2", "127.0.0.3"]
    printed = capsys.readouterr()
    source = f"measured on {socket.gethostname()}: wire mpi, 2 ranks"
    assert source in printed.err.splitlines()
    assert json.loads(printed.out)["source"] == source


@pytest.mark.slow
def test_a_bench_on_other_hosts_takes_neither_cores_nor_memory_from_this_one(reached, monkeypatch):
    monkeypatch.setattr("ringlab.timing.bench.ours.OurJob.natives", lambda job: {})
    monkeypatch.setattr(machine, "cpus", lambda: 1.0)
    options = {"ranks": 2, "sizes": 4096, "turns": 1, "hosts": ["127.0.0.2:2"]}
    mixed = rows.compare(wires=["mpi", "pipe"], **options)
    head = f"2 ranks on {socket.gethostname()}, float32, sum, in place"
    assert str(mixed).splitlines()[0] == f"{head}; but pipe on this machine's 1 cores: oversubscribed"
    facts = {(row.who, row.oversubscribed, row.limit_share is not None) for row in mixed}
    assert facts == {("mpi", False, False), ("pipe", True, True)}
    monkeypatch.setattr(validate, "room", lambda *_: pytest.fail("this machine's memory was asked about"))
    alone = rows.compare(wires=["mpi"], **options)
    assert str(alone).splitlines()[0] == head
    assert alone.notes == []


def test_open_mpi_tells_other_hosts_which_library_to_load(reached, monkeypatch):
    monkeypatch.setenv(mpiexec.OWN, installed("openmpi"))
    assert rl.run("ring", ranks=2, wire="mpi", hosts=["127.0.0.2:2"]).verdict is None
    assert reached.exists()


def test_open_mpi_tells_other_hosts_where_python_finds_modules(reached, tmp_path, monkeypatch):
    monkeypatch.setenv(mpiexec.OWN, installed("openmpi"))
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    (tmp_path / "sitecustomize.py").write_text("import sys\nsys.saw_the_path = True\n")  # read when Python starts
    seen = rl.launch(lambda comm: hasattr(sys, "saw_the_path"), 2, "mpi", hosts=["127.0.0.2:2"])
    assert seen == [True, True]


def test_ssh_gets_the_users_library_path_and_not_the_mpis(reached, tmp_path, monkeypatch):
    script(tmp_path / "ssh", f'echo "$LD_LIBRARY_PATH" > {tmp_path}/libraries\n{SSH}')
    monkeypatch.setenv("LD_LIBRARY_PATH", "/my/own")
    assert rl.run("ring", ranks=2, wire="mpi", hosts=["127.0.0.2:2"]).verdict is None
    assert (tmp_path / "libraries").read_text() == "/my/own\n"


def test_a_job_runs_despite_warnings_from_ssh_and_names_its_hosts(reached, tmp_path, capsys):
    warnings = [
        "ssh: /env/lib/libcrypto.so.3: no version information available (required by ssh)",
        "ssh: Symbol 'stderr' has different size in shared object, consider re-linking",
        "Warning: Permanently added 'node1' (ED25519) to the list of known hosts.",
    ]
    script(tmp_path / "ssh", "".join(f'echo "{line}" >&2\n' for line in warnings) + SSH)
    (tmp_path / "hosts").write_text("127.0.0.2 slots=4\n127.0.0.3 slots=4\n")
    assert main(["run", "--wire", "mpi", "--hosts", str(tmp_path / "hosts"), "--ranks", "2"]) == 0
    assert f"{socket.gethostname()} (2 ranks)" in capsys.readouterr().out
    assert reached.read_text().split() == ["127.0.0.2"]  # one job, and only the first host


@pytest.mark.parametrize("leftover", ["send(chunks[0], 1 - rank)", "os.environ['LEFT_BEHIND'] = '1'"])
def test_naming_the_hosts_starts_no_second_job_though_the_first_has_ended(reached, tmp_path, capsys, leftover):
    lines = ["import os, ringlab as rl", "def mine(chunks, rank, send, recv):"]
    lines += ["    rl.ring_allreduce(chunks, rank, send, recv)", f"    {leftover}", "    return chunks"]
    (tmp_path / "mine.py").write_text("\n".join(lines))
    (tmp_path / "hosts").write_text("127.0.0.2 slots=2\n")
    main(["run", f"{tmp_path}/mine.py:mine", "--wire", "mpi", "--hosts", str(tmp_path / "hosts"), "--ranks", "2"])
    assert f"{socket.gethostname()} (2 ranks)" in capsys.readouterr().out
    assert reached.read_text().split() == ["127.0.0.2"]


def test_the_hosts_may_come_from_a_pipe(reached, capsys):
    reading, writing = os.pipe()
    with open(writing, "w") as pipe:
        pipe.write("127.0.0.2 slots=2\n")
    with open(reading):
        assert main(["run", "--wire", "mpi", "--hosts", f"/dev/fd/{reading}", "--ranks", "2"]) == 0
    assert f"{socket.gethostname()} (2 ranks)" in capsys.readouterr().out


@pytest.mark.parametrize(
    "cause",
    [
        "Host key verification failed.",
        "OpenSSL version mismatch. Built against 30000020, you have 30600050",
        "kex_exchange_identification: read: Connection reset by peer",
        "ssh: connect to host node9 port 22: Network is unreachable",
    ],
)
def test_a_failure_of_ssh_is_reported_with_its_cause(reached, tmp_path, cause):
    script(tmp_path / "ssh", f"echo '{cause}' >&2; exit 255")
    with pytest.raises(StartupFailed) as caught:
        rl.run("ring", ranks=2, wire="mpi", hosts=["127.0.0.2:2"])
    assert cause in "\n".join(caught.value.lines[:2])


def test_the_working_folder_need_not_be_shared_and_paths_may_be_relative_to_it(reached, tmp_path):
    local = tmp_path / "local"
    local.mkdir()
    (local / "hosts").write_text("127.0.0.2:2\n")
    launcher = f"{os.path.relpath(installed('mpich'), local)} -f hosts"
    words = [sys.executable, "-m", "ringlab", "run", "--wire", "mpi", "--ranks", "2", "--launcher", launcher]
    env = os.environ | {mpi_group.FOLDER: "../common"}
    done = subprocess.run(words, cwd=local, env=env, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert not local.exists()


def test_a_program_runs_in_the_working_folder_where_its_host_has_it(reached, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert rl.launch(lambda comm: os.getcwd(), 2, "mpi", hosts=["127.0.0.2:2"]) == [str(tmp_path)] * 2


def test_jobs_in_one_allocation_share_its_cores(srun, monkeypatch):
    srun('echo "error: overlap=$SLURM_OVERLAP"')
    monkeypatch.setenv("SLURM_JOB_ID", "7")
    with pytest.raises(StartupFailed, match="overlap=1"):
        rl.run("ring", wire="mpi")


def test_srun_gets_each_host_once_and_no_more_hosts_than_ranks():
    words = mpiexec.command(mpiexec.Launcher(("srun",), "slurm"), 2, hosts_of(["a", "a", "b", "c"], 2), [], "")
    assert words[-3:] == ["--nodes=2", "--nodelist", "a,b"]


def test_the_terminal_shows_all_that_the_launcher_said(srun, capsys):
    srun(r"printf '%s\n' 'Fatal error, stack:' 'an outer function' 'the cause' 'the cause'")
    assert main(["run", "--wire", "mpi"]) == 1
    lines = [line.strip() for line in capsys.readouterr().err.splitlines()]
    assert lines[1:] == ["Fatal error, stack:", "an outer function", "the cause"]


def test_a_wrapped_message_of_open_mpis_is_quoted_whole():
    rule = "-" * 74
    said = (
        f"{rule}\nA node is not\npresent in the allocation:\n\n  node:  x\n{rule}\n{rule}\nAn internal error\n{rule}\n"
    )
    assert mpiexec.translated(said, 2).lines[1] == "A node is not present in the allocation: node: x"


@pytest.mark.parametrize(
    "refusal",
    [
        "srun: error: Unable to create step for job 7: Requested node configuration is not available",
        "srun: error: Unable to confirm allocation for job 7: Invalid job id specified",
        "ssh: connect to host node9 port 22: No route to host",
        "ssh: Could not resolve hostname node9: Name or service not known",
        "ssh: symbol lookup error: ssh: undefined symbol: EVP_KDF_ctrl",
        "ssh: libcrypto.so.1.1: version OPENSSL_1_1_1b not found",
    ],
)
def test_a_refusal_ends_the_wait_though_the_launcher_goes_on(srun, refusal):
    pid = srun(f"echo '{refusal}'; exec sleep 1000")
    with pytest.raises((NoResource, StartupFailed), match=refusal) as caught:
        rl.run("ring", wire="mpi")
    assert "did not come up" not in str(caught.value)
    assert not psutil.pid_exists(int(pid.read_text()))


@pytest.mark.parametrize(
    ("lines", "pending"),
    [
        ([QUEUED], True),
        (["srun: Job 7 step creation temporarily disabled, retrying (Requested nodes are busy)"], True),
        ([QUEUED, "srun: job 7 has been allocated resources"], False),
    ],
)
def test_a_job_that_is_still_queued_at_the_deadline_is_called_pending(srun, monkeypatch, lines, pending):
    said = "\n".join(lines)
    srun(f"echo '{said}'; exec sleep 1000")
    monkeypatch.setattr(mpi_group.MpiGroup, "_words_said", lambda group: f"{said}\n")
    monkeypatch.setattr(mpi_group, "UP_SECONDS", 0)
    with pytest.raises(StartupFailed) as caught:
        rl.run("ring", wire="mpi")
    assert ("pending" in caught.value.lines[0]) == pending
    assert caught.value.lines[1] == lines[-1]


@pytest.mark.parametrize("call", ["rl.run('ring', wire='mpi')", "with rl.World(2, 'mpi') as world: world.run('ring')"])
def test_a_pending_job_is_reported_and_an_interrupt_cancels_it(srun, shared, call):
    pid = srun(f"echo '{QUEUED}'; exec sleep 1000")
    code = f"""
import signal, ringlab as rl
from ringlab.backends.mpi import mpi_group
mpi_group.UP_SECONDS, mpi_group.END_SECONDS = 1000, 0.2
signal.signal(signal.SIGINT, signal.default_int_handler)
try:
    {call}
except KeyboardInterrupt:
    print("interrupted", flush=True)
    input()
"""
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with subprocess.Popen([sys.executable, "-c", code], text=True, **pipes) as kernel:
        assert kernel.stderr.readline() == f"ringlab: the job is pending ({QUEUED})\n"
        kernel.send_signal(signal.SIGINT)
        assert kernel.stdout.readline() == "interrupted\n"
        assert not psutil.pid_exists(int(pid.read_text()))
        assert list(shared.iterdir()) == []
        kernel.communicate("\n")


def test_closing_a_world_ends_a_call_that_waits_for_its_job(srun, tmp_path, monkeypatch):
    os.mkfifo(tmp_path / "started")
    pid = srun(f"echo > {tmp_path}/started; exec sleep 1000")
    monkeypatch.setattr(mpi_group, "UP_SECONDS", 1000)
    world = rl.World(2, "mpi")

    def close():
        (tmp_path / "started").read_text()
        world.close()

    closer = threading.Thread(target=close)
    closer.start()
    with pytest.raises(Closed):
        world.run("ring")
    closer.join()
    assert not psutil.pid_exists(int(pid.read_text()))
