"""A save replaces a file completely or leaves it as it was."""

import errno
import os
import stat
from concurrent.futures import ThreadPoolExecutor

import pytest
from jupyter_core.paths import is_hidden

from ringlab.utils import atomic_write as writer
from ringlab.utils.atomic_write import atomic_write, save_file
from ringlab.verdicts import BadInput


@pytest.fixture
def path(tmp_path):
    (tmp_path / "work").write_text("old")
    return tmp_path / "work"


def test_text_is_saved_as_utf8_with_its_line_endings(path):
    atomic_write(path, "α\r\nβ\n")
    assert path.read_bytes() == "α\r\nβ\n".encode()
    assert os.listdir(path.parent) == ["work"]


def test_a_saved_file_is_not_hidden_from_jupyterlab(path):
    atomic_write(path, "new")
    assert not is_hidden(path, path.parent)


@pytest.mark.parametrize("step", ["fsync", "replace"])
@pytest.mark.parametrize("error", [OSError(errno.ENOSPC, "No space left"), KeyboardInterrupt()])
def test_a_failed_save_keeps_the_old_file_and_leaves_nothing_else(path, monkeypatch, step, error):
    def fail(*arguments):
        raise error

    monkeypatch.setattr(os, step, fail)
    with pytest.raises(type(error)):
        atomic_write(path, "new")
    assert path.read_text() == "old"
    assert os.listdir(path.parent) == ["work"]


def test_a_file_that_is_briefly_in_use_is_retried(path, monkeypatch):
    def busy_once(source, target, replace=os.replace):
        monkeypatch.setattr(os, "replace", replace)
        raise PermissionError

    monkeypatch.setattr(writer, "RETRY_DELAYS", (0,))
    monkeypatch.setattr(os, "replace", busy_once)
    atomic_write(path, "new")
    assert path.read_text() == "new"


def test_simultaneous_saves_do_not_mix(path):
    texts = [letter * 100_000 for letter in "abcd"]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda text: atomic_write(path, text), texts))
    assert path.read_text() in texts


@pytest.mark.posix
def test_links_and_permissions_survive(path):
    path.chmod(0o640)
    link = path.with_name("link")
    link.symlink_to(path)
    atomic_write(link, "new")
    assert (link.is_symlink(), path.read_text(), stat.S_IMODE(path.stat().st_mode)) == (True, "new", 0o640)


@pytest.mark.posix
def test_a_pipe_is_written_directly():
    reading, writing = os.pipe()
    with open(reading, "rb") as source:
        atomic_write(f"/dev/fd/{writing}", "new")
        os.close(writing)
        assert source.read() == b"new"


@pytest.mark.parametrize("name", ["", "missing/file"])
def test_the_error_names_the_users_path(tmp_path, name):
    with pytest.raises(BadInput) as caught:
        save_file(tmp_path / name, "new")
    assert str(caught.value).startswith(f"{tmp_path / name} cannot be written: ")
