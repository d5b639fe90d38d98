"""Launchers of MPI: found, told what to start and where, and understood when they fail."""

import os

import pytest

from ringlab.backends.mpi import mpi_group, mpiexec
from ringlab.backends.mpi.mpiexec import Host, Launcher
from ringlab.verdicts import BadInput, NoResource, StartupFailed

PROGRAM = ["python", "-m", "it"]


@pytest.fixture
def launchers(tmp_path, monkeypatch):
    """A machine with an Open MPI called mpiexec, an MPICH called mpiexec.hydra, and a Slurm."""
    if os.name == "nt":
        pytest.skip("MPI jobs need Linux or macOS")
    for name, says in (
        ("mpiexec", "mpiexec (OpenRTE) 4.1.4"),
        ("mpiexec.hydra", "HYDRA build details: Version: 5.0"),
        ("srun", "slurm 23.11.4"),
    ):
        path = tmp_path / name
        path.write_text(f"#!/bin/sh\necho '{says}'\n")
        path.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:/bin:/usr/bin")
    monkeypatch.delenv(mpiexec.OWN, raising=False)
    monkeypatch.setattr(mpiexec.sys, "executable", str(tmp_path / "bin" / "python"))
    mpiexec.find.cache_clear()
    yield tmp_path
    mpiexec.find.cache_clear()


def test_launchers_are_told_apart(launchers):
    assert mpiexec.find("openmpi") == str(launchers / "mpiexec")
    assert mpiexec.find("mpich") == str(launchers / "mpiexec.hydra")
    assert mpiexec.find("slurm") == str(launchers / "srun")


def test_the_users_own_launcher_comes_first(launchers, monkeypatch):
    assert mpiexec.chosen() == Launcher((str(launchers / "mpiexec.hydra"),), "mpich")
    monkeypatch.setenv(mpiexec.OWN, "srun --mpi=pmix -p 'my queue'")
    assert mpiexec.chosen() == Launcher((str(launchers / "srun"), "--mpi=pmix", "-p", "my queue"), "slurm")
    monkeypatch.setenv(mpiexec.OWN, f"env A=1 {launchers}/mpiexec -v")
    assert mpiexec.chosen().kind == "openmpi"
    monkeypatch.setenv(mpiexec.OWN, "nosuch -x")
    with pytest.raises(NoResource, match="there is no nosuch here, which --launcher or RINGLAB_MPIEXEC names"):
        mpiexec.chosen()


def test_without_a_launcher_the_command_that_installs_one_is_told(monkeypatch):
    monkeypatch.delenv(mpiexec.OWN, raising=False)
    monkeypatch.setattr(mpiexec, "find", lambda kind: None)
    with pytest.raises(NoResource) as caught:
        mpiexec.chosen()
    assert caught.value.lines == ("no MPI launcher is installed (mpiexec, srun)", mpiexec.INSTALL)
    assert "pip install '.[mpi]'" in mpiexec.INSTALL


@pytest.mark.parametrize(
    ("kind", "options", "file"),
    [
        ("mpich", ["-n", "3", "-f", "hosts"], "a:2\nb\n"),
        (
            "openmpi",
            ["-n", "3", "--oversubscribe", "--bind-to", "none", "-x", "PATH", "-x", "MPI4PY_MPIABI"]
            + ["--hostfile", "hosts"],
            "a slots=2\nb\n",
        ),
        ("slurm", ["-n", "3", "--overcommit", "--kill-on-bad-exit=0", "--nodes=2", "--nodelist", "a,b"], None),
    ],
)
def test_each_launcher_is_told_in_its_own_words(tmp_path, monkeypatch, kind, options, file):
    for name in ("LD_LIBRARY_PATH", "PYTHONPATH", "MPI4PY_LIBMPI", "MPI4PY_MPIABI"):
        monkeypatch.delenv(name, raising=False)
    words = mpiexec.command(Launcher(("run", "-v"), kind), 3, (Host("a", 2), Host("b")), PROGRAM, str(tmp_path))
    path = str(tmp_path / "hosts")
    assert words == ["run", "-v", *(path if word == "hosts" else word for word in options), *PROGRAM]
    assert file is None or (tmp_path / "hosts").read_text() == file


def test_the_command_can_be_shown_before_there_is_a_job(launchers):
    words = mpi_group.command(mpiexec.chosen(), 4)
    assert words[:3] == [str(launchers / "mpiexec.hydra"), "-n", "4"]
    assert words[-4:] == ["-m", "ringlab.backends.mpi.mpi_job", "FOLDER", "4"]


def test_hosts_come_in_a_file_or_a_list(tmp_path):
    file = tmp_path / "hosts"
    file.write_text("# ours\n\nnode1 slots=4   # the new one\nnode2:2\nnode3\n")
    assert mpiexec.hosts_of(file, 64) == (Host("node1", 4), Host("node2", 2), Host("node3"))
    assert mpiexec.hosts_of(["a", "b:2"], 9) == (Host("a"), Host("b", 2))
    assert mpiexec.hosts_of(None, 4) == ()


@pytest.mark.parametrize(
    ("hosts", "says"),
    [
        ("nosuch", "nosuch cannot be read: No such file or directory"),
        ([], "hosts is empty"),
        (["", "# none"], "hosts names no host"),
        (["a slots=0"], "hosts has 'a slots=0' in line 1:"),
        (["a", "b c"], "hosts has 'b c' in line 2:"),
        (["-x"], "hosts has '-x' in line 1:"),
        ([3], "hosts has 3 in line 1: expected text"),
        (["a:2", "b:1"], "hosts has room for 3 ranks, and 4 are asked for"),
        (7, "hosts=7 is not a list"),
    ],
)
def test_hosts_that_cannot_be(hosts, says):
    with pytest.raises(BadInput) as caught:
        mpiexec.hosts_of(hosts, 4)
    assert caught.value.lines[0].startswith(says)


@pytest.mark.parametrize(
    ("said", "kind", "line"),
    [
        (
            "----\nThere are not enough slots available in the system to satisfy the 8\nslots that were requested",
            NoResource,
            "the launcher has not enough slots (8 asked for)",
        ),
        (
            "srun: error: Unable to create step for job 7: More processors requested than permitted",
            NoResource,
            "Slurm has not given so many tasks (8 asked for)",
        ),
        (
            "ssh: Could not resolve hostname node9: Name or service not known\nmpiexec: it fails",
            StartupFailed,
            "a host does not answer: ssh: Could not resolve hostname node9: Name or service not known",
        ),
        ("ringlab: this MPI is odd; use another", StartupFailed, "this MPI is odd"),
        ("", StartupFailed, "the MPI job did not start"),
    ],
)
def test_what_a_launcher_says_is_translated(said, kind, line):
    found = mpiexec.translated(said, 8)
    assert type(found) is kind
    assert found.lines[0] == line
    assert len(found.lines) > 1
    assert os.linesep not in found.lines[1]


HARMLESS = [
    "** WARNING: connection is not using a post-quantum key exchange algorithm.\n** The server may need an upgrade.",
    "Warning: Permanently added 'node1' (ED25519) to the list of known hosts.",
    "Warning: remote port forwarding failed for listen port 52698: Connection refused",
    "bash: warning: setlocale: LC_ALL: cannot change locale (en_US.UTF-8)",
    "locale: Cannot set LC_ALL to default locale: No such file or directory",
    "X11 forwarding request failed on channel 0",
    "mesg: ttyname failed: Inappropriate ioctl for device",
    "stdin: is not a tty",
    "Could not chdir to home directory /home/ada: No such file or directory",
    f"{'-' * 74}\nWARNING: There was an error initializing\nan OpenFabrics device.\n{'-' * 74}",
]
CAUSES = [
    "bash: line 1: orted: command not found",
    "bash: line 1: /env/bin/hydra_pmi_proxy: No such file or directory",
    "Host key verification failed.",
    "ssh: connect to host x11-terminal port 22: Connection refused",
]


@pytest.mark.parametrize("warning", HARMLESS)
@pytest.mark.parametrize("cause", CAUSES)
def test_a_harmless_warning_does_not_displace_the_cause(warning, cause):
    for said in (f"{warning}\n{cause}\n", f"{cause}\n{warning}\n"):
        error = mpiexec.translated(said, 2)
        assert cause in str(error)
        assert error.lines == mpiexec.translated(cause, 2).lines


@pytest.mark.parametrize("warning", HARMLESS)
def test_a_warning_alone_is_kept_but_not_given_as_the_cause(warning):
    error = mpiexec.translated(warning, 2)
    assert error.lines == mpiexec.translated("", 2).lines
    assert warning.strip("-\n") in error.full()
