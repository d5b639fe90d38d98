"""lab.py: one clear sentence and what to do for each foreseeable trouble, and nothing done twice. No network needed."""

import ast
import collections
import errno
import http.server
import importlib.util
import json
import os
import shutil
import socket
import subprocess
import sys
import textwrap
import threading
import types
import venv
from pathlib import Path

import pytest
from sweeps import weekly
from traitlets.config.loader import KVArgParseConfigLoader

from ringlab.classroom.lab import start
from ringlab.commands import lab as lab_command

ROOT = Path(__file__).parents[3]


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """lab.py as a module, with an empty folder for its home."""
    spec = importlib.util.spec_from_file_location("lab", ROOT / "lab.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    for name in ("constraints.txt", "pyproject.toml"):
        (tmp_path / name).write_text("x==1\n")
    monkeypatch.setattr(module, "HERE", str(tmp_path))
    monkeypatch.setattr(module, "VENV", str(tmp_path / ".venv"))
    monkeypatch.setattr(module, "ASIDE", str(tmp_path / ".venv.tmp"))
    monkeypatch.setattr(module, "CONSTRAINTS", str(tmp_path / "constraints.txt"))
    return module


@pytest.fixture
def spoken(capsys):
    """What lab.py, or what it starts, refused: (the sentence, what to do), checked for its shape."""

    def read():
        lines = capsys.readouterr().err.splitlines()
        assert len(lines) == 2, lines
        who, _, what = lines[0].partition(": ")
        assert who in ("lab.py", "ringlab")
        assert lines[0].endswith(".")
        assert lines[1].startswith("        What to do: ")
        return what, lines[1].removeprefix("        What to do: ").replace("py lab.py", "python3 lab.py")

    return read


# ---- the Python ------------------------------------------------------------------------------------------------------


def test_a_python_of_2010_can_read_lab_py():
    """Else its user would see a SyntaxError and not the sentence."""
    newer = (
        *(ast.JoinedStr, ast.NamedExpr, ast.AnnAssign, ast.AsyncFunctionDef, ast.Await, ast.Match, ast.TryStar),
        *(ast.Nonlocal, ast.YieldFrom, ast.MatMult),
    )
    for node in ast.walk(ast.parse((ROOT / "lab.py").read_text(), feature_version=(3, 6))):
        assert not isinstance(node, newer), ast.unparse(node)
        if isinstance(node, ast.FunctionDef):
            arguments = node.args
            assert not (node.returns or arguments.kwonlyargs or arguments.posonlyargs), node.name
            assert not any(argument.annotation for argument in arguments.args), node.name
        if isinstance(node, ast.Raise):
            assert node.cause is None, "raise ... from is Python 3"
        if isinstance(node, ast.Call):
            assert all(keyword.arg for keyword in node.keywords), ast.unparse(node)
            stars = [word for word in node.args if isinstance(word, ast.Starred)]
            assert not stars or (stars == node.args[-1:] and not node.keywords), ast.unparse(node)
        if isinstance(node, (ast.List, ast.Tuple, ast.Set)):
            assert not any(isinstance(part, ast.Starred) for part in node.elts), ast.unparse(node)
        if isinstance(node, ast.Dict):
            assert None not in node.keys, ast.unparse(node)
    (ROOT / "lab.py").read_bytes().decode("ascii")  # Python 2 refuses anything else without a coding line


def test_lab_py_imports_only_what_every_python_has():
    tree = ast.parse((ROOT / "lab.py").read_text())
    imported = {name.name for node in ast.walk(tree) if isinstance(node, ast.Import) for name in node.names}
    assert imported <= sys.stdlib_module_names


@pytest.mark.parametrize("version", [(2, 7, 18), (3, 6, 15), (3, 14, 8)])
def test_too_old_a_python_is_told_so(lab, spoken, monkeypatch, version):
    monkeypatch.setattr(
        lab, "sys", types.SimpleNamespace(platform=sys.platform, version_info=version, stderr=sys.stderr)
    )
    monkeypatch.setattr(lab, "answers", lambda python, code="": False)
    assert lab.main([]) == 1
    what, todo = spoken()
    assert what == f"This is Python {version[0]}.{version[1]}, and the lab needs 3.15 or newer."
    assert "install a newer Python" in todo


@pytest.mark.posix
@pytest.mark.parametrize(
    ("old", "new", "command"),
    [
        (["python3"], ["python3.15", "python3.16"], "python3.16"),
        (["python3.9", "python3.16"], ["python3.15", "python3.17-config"], "python3.15"),
        ([], ["python3.99", "python3.100"], "python3.100"),
        (["python3"], ["python"], "python"),
        (["python3"], ["python3"], '"{}/python3"'),
    ],
)
def test_a_newer_python_on_the_machine_is_named(lab, spoken, monkeypatch, tmp_path, old, new, command):
    first, second = tmp_path / "system", tmp_path / "my programs"
    for folder, names, program in ((first, old, shutil.which("false")), (second, new, sys.executable)):
        folder.mkdir()
        for name in names:
            (folder / name).symlink_to(os.path.realpath(program))
    monkeypatch.setenv("PATH", f"{first}:{tmp_path / 'missing'}:{second}")
    monkeypatch.setattr(
        lab, "sys", types.SimpleNamespace(platform=sys.platform, version_info=(3, 9, 2), stderr=sys.stderr)
    )
    assert lab.main(["test"]) == 1
    assert f"type: {command.format(second)} lab.py" in spoken()[1]


def test_the_py_launcher_finds_no_shebang_to_follow():
    assert not (ROOT / "lab.py").read_bytes().startswith(b"#!")


def test_a_name_that_does_not_run_is_no_python(lab, tmp_path, monkeypatch):
    shim = tmp_path / "python3.13"
    shim.write_text("#!/bin/sh\nexit 127\n")
    shim.chmod(0o755)
    assert not lab.answers(str(shim))
    assert not lab.answers(str(tmp_path / "nothing"))
    assert lab.answers(sys.executable)


# ---- setting up ------------------------------------------------------------------------------------------------------


def test_no_venv_module(lab, spoken, monkeypatch):
    monkeypatch.setitem(sys.modules, "ensurepip", None)  # as on Debian without python3-venv
    assert lab.main([]) == 1
    what, todo = spoken()
    assert "cannot make virtual environments" in what
    assert "apt install python3-venv" in todo


def free(nbytes):
    return lambda path: collections.namedtuple("Usage", "total used free")(10**12, 10**12 - nbytes, nbytes)


def test_a_full_disk_is_seen_before_anything_is_made(lab, spoken, monkeypatch, tmp_path):
    monkeypatch.setattr(lab.shutil, "disk_usage", free(12 * 10**6))
    assert lab.main([]) == 1
    what, todo = spoken()
    assert what == "The disk is full: the lab needs 600 MB beside lab.py and 12 MB are free."
    assert "free some space" in todo
    assert not (tmp_path / ".venv").exists()


@pytest.mark.parametrize("number", [errno.ENOSPC, errno.EDQUOT])
def test_a_disk_that_fills_meanwhile(lab, spoken, monkeypatch, number):
    def fills(*_):
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(lab, "make_venv", fills)
    assert lab.main([]) == 1
    assert spoken()[0].startswith("The disk is full")


def test_another_fault_of_the_system_is_not_hidden(lab, monkeypatch):
    def breaks(*_):
        raise OSError(errno.EIO, "I/O error")

    monkeypatch.setattr(lab, "make_venv", breaks)
    with pytest.raises(OSError, match="I/O error"):
        lab.main([])


# The end of what pip said in each case, as pip 23 and pip 26 say it.
PIP_SAYS = {
    "no network": """
WARNING: Retrying (Retry(total=0)) after connection broken by 'NewConnectionError('<pip._vendor.urllib3.connection
.HTTPSConnection object>: Failed to establish a new connection: [Errno -3] Temporary failure in name resolution')'
ERROR: Could not find a version that satisfies the requirement setuptools (from versions: none)
ERROR: No matching distribution found for setuptools""",
    "refused": """
WARNING: Retrying (Retry(total=4)) after connection broken by 'NewConnectionError("HTTPConnection(host='localhost',
port=9): Failed to establish a new connection: [Errno 111] Connection refused")'
ERROR: No matching distribution found for setuptools""",
    "pin not found": """
ERROR: Cannot install setuptools because these package versions have conflicting dependencies.

The conflict is caused by:
    The user requested setuptools
    The user requested (constraint) setuptools==84.2.1

ERROR: ResolutionImpossible: for help visit pip's pages""",
    "no build tool": """
Collecting pillow>=10.1 (from ringlab==0.15.0)
  Downloading pillow-13.0.0-cp315-cp315-manylinux_2_28_x86_64.whl (7.2 MB)
Collecting resvg<0.3,>=0.2 (from ringlab==0.15.0)
  Downloading resvg-0.2.0.tar.gz (215 kB)
ERROR: Exception:
pip._vendor.pyproject_hooks._impl.BackendUnavailable: Cannot import 'maturin'""",
    "no compiler": """
  Using cached argon2-cffi-bindings-21.2.0.tar.gz (1.8 MB)
  error: subprocess-exited-with-error
  ERROR: Failed building wheel for argon2-cffi-bindings""",
    "no wheel of the pin": """
The conflict is caused by:
    ringlab[quick,torch] 0.15.0 depends on torch>=2.11; extra == "torch"
    The user requested (constraint) torch==2.13.0""",
    "no wheel at all": """
ERROR: Could not find a version that satisfies the requirement torch>=2.11; extra == "torch" (from versions: none)
ERROR: No matching distribution found for torch>=2.11; extra == "torch"
""",
    "extra without network": """
WARNING: Retrying (Retry(total=0)) after connection broken by 'NewConnectionError'
ERROR: No matching distribution found for av>=18""",
    "disk": """
Installing collected packages: plotly
ERROR: Could not install packages due to an OSError: [Errno 28] No space left on device""",
    "quota": "ERROR: Could not install packages due to an OSError: [Errno 122] Disk quota exceeded: '/home/a/x'",
    "other": """
  Getting requirements to build editable: finished with status 'error'
ERROR: Some build failed
hint: see above""",
}


@pytest.mark.parametrize(
    ("said", "what", "todo"),
    [
        ("no network", "there is no network", "--wheels DIR"),
        ("refused", "there is no network", "--wheels DIR"),
        ("pin not found", "there is no network", "--wheels DIR"),
        ("extra without network", "there is no network", "--wheels DIR"),
        ("no build tool", "of resvg for", "Python 3.15"),
        ("no compiler", "of argon2-cffi-bindings for", "Python 3.15"),
        ("no wheel of the pin", "of torch for", "Python 3.15"),
        ("no wheel at all", "of torch for", "Python 3.15"),
        ("disk", "The disk is full", "free some space"),
        ("quota", "The disk is full", "free some space"),
        ("other", "pip could not install the packages: ERROR: Some build failed", "pip.log"),
    ],
)
def test_what_pip_says_becomes_one_sentence(lab, said, what, todo):
    stop = lab.pip_failed(PIP_SAYS[said], None)
    assert what in stop.what
    assert todo in stop.todo
    assert ("index" in stop.what) == ("network" in what or said.startswith("no wheel"))
    assert "delete" not in stop.todo.partition(";")[0]


@pytest.mark.slow
@pytest.mark.parametrize("status", [200, 403, 404, 503])
def test_an_index_that_lists_nothing_is_named_before_a_missing_wheel(lab, tmp_path, status):
    """Real pip asks an index that shows a login page or refuses. It prints what it prints for a missing wheel."""
    if not importlib.util.find_spec("pip") and not os.environ.get("CI"):
        pytest.skip("uv's environments have no pip")

    class Index(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(status)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(b"<html>Please log in</html>")

    environment = {name: value for name, value in os.environ.items() if not name.startswith("PIP_")}
    environment |= {"PIP_CONFIG_FILE": os.devnull, "no_proxy": "127.0.0.1"}
    with http.server.HTTPServer(("127.0.0.1", 0), Index) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "--no-cache-dir", "--retries", "0"]
        pip += ["download", "-i", f"http://127.0.0.1:{server.server_port}/", "-c", "constraints.txt", "x"]
        done = subprocess.run(pip, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=120)
        server.shutdown()
    stop = lab.pip_failed(done.stdout + done.stderr, None)
    assert stop.what.index("index") < stop.what.index("no wheel") < stop.what.index(" x ")
    assert stop.todo.index("connection") < stop.todo.index("Python 3.15")
    assert "delete" not in stop.todo


def test_pips_hint_about_long_paths_is_passed_on(lab):
    if not importlib.util.find_spec("pip") and not os.environ.get("CI"):
        pytest.skip("uv's environments have no pip")
    code = """
        import pip._internal.commands.install as install
        install.WINDOWS = True
        error = FileNotFoundError(2, "No such file or directory", "folder/" * 40)
        print("ERROR:", install.create_os_error_message(error, False, False))
    """
    stop = lab.pip_failed(subprocess.check_output([sys.executable, "-c", textwrap.dedent(code)], text=True), None)
    assert stop.what.endswith("enable-long-paths")
    assert "short path" in stop.todo


def test_a_wheel_that_is_missing_from_the_folder_is_named(lab):
    said = "ERROR: Could not find a version that satisfies the requirement plotly>=6.3 (from versions: none)\n"
    stop = lab.pip_failed(said + "ERROR: No matching distribution found for plotly>=6.3", "/media/stick")
    assert stop.what == "The folder of wheels has no plotly>=6.3 for this system and Python."
    assert "lab.py wheels DIR" in stop.todo
    stop = lab.pip_failed(PIP_SAYS["pin not found"], "/media/stick")
    assert stop.what == "The folder of wheels has no setuptools==84.2.1 for this system and Python."


def test_a_folder_of_wheels_that_is_not_there(lab, spoken):
    assert lab.main(["--wheels", "nowhere"]) == 1
    assert spoken()[0] == "The folder of wheels 'nowhere' is not there."


@pytest.mark.parametrize("words", [["--wheels", "DIR", "test", "-x"], ["test", "--wheels=DIR", "-x"]])
def test_the_folder_of_wheels_may_stand_anywhere(lab, tmp_path, words):
    folder, rest = lab.take_wheels([word.replace("DIR", str(tmp_path)) for word in words])
    assert (folder, rest) == (str(tmp_path), ["test", "-x"])


# ---- a second start --------------------------------------------------------------------------------------------------


@pytest.fixture
def made(lab, tmp_path, monkeypatch):
    """lab.py with a .venv that was completed for the lab, not for the tests, and a list of what is done to it."""
    venv.create(lab.VENV, symlinks=os.name != "nt")
    for name in ("pip", "ringlab"):
        packages(lab).joinpath(f"{name}.py").write_text("")
    (tmp_path / ".venv" / "ringlab.json").write_text(json.dumps({"made_of": lab.wanted(), "extras": [""]}))
    lab.done = []
    monkeypatch.setattr(lab, "install", lambda what, wheels, title: lab.done.append(what[-1]))
    monkeypatch.setattr(lab, "compile_some", lambda: None)
    monkeypatch.setattr(lab.shutil, "disk_usage", free(10**10))
    return lab


def packages(lab):
    """The folder of the packages in .venv."""
    (found,) = Path(lab.VENV).rglob("site-packages")
    return found


@pytest.mark.parametrize("version", [(2, 7, 18), (3, 99, 0)])
def test_a_complete_venv_is_left_alone_whatever_python_starts_it(made, monkeypatch, version):
    text = ".".join(map(str, version))
    monkeypatch.setattr(made, "sys", types.SimpleNamespace(platform=sys.platform, version_info=version, version=text))
    made.ensure("", None)
    assert made.done == []


def test_an_older_venv_and_the_students_work_stay_until_a_new_enough_python_starts(made, tmp_path, monkeypatch, capsys):
    work = tmp_path / "my-lessons" / "tour.ipynb"
    work.parent.mkdir()
    work.write_text("answers")
    monkeypatch.setattr(made, "NEEDS", (3, 99))
    assert made.main([]) == 1
    assert "3.99" in capsys.readouterr().err
    assert made.done == [] and made.stored_stamp(made.VENV)

    monkeypatch.setattr(made, "check_python", lambda version: None)
    made.ensure("", None)
    assert "replaced" in capsys.readouterr().out
    assert made.done == ["setuptools", "."]
    assert work.read_text() == "answers"


def test_what_the_tests_need_is_added(made):
    made.ensure("test", None)
    made.ensure("test", None)
    assert made.done == ["setuptools", ".[test]"]


def test_an_extra_is_added_once_and_earlier_ones_are_kept(made, tmp_path, spoken):
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    for name in ("torch", "test", "torch"):
        assert made.main(["install", name]) == 0
    assert made.done == ["setuptools", ".[torch]", "setuptools", ".[test,torch]"]
    assert made.main(["install", "pytorch"]) == 1
    assert "test, torch" in spoken()[0]


def test_a_second_set_up_waits_for_the_first_and_repeats_nothing(made, monkeypatch):
    waiting = threading.Event()
    second = threading.Thread(target=made.ensure, args=("test", None))
    monkeypatch.setattr(made, "time", types.SimpleNamespace(time=made.time.time, sleep=lambda _: waiting.set()))
    monkeypatch.setattr(made, "compile_some", lambda: second.start() or waiting.wait(30))
    made.ensure("test", None)
    second.join()
    assert waiting.is_set()
    assert made.done == ["setuptools", ".[test]"]


@pytest.mark.parametrize("change", ["constraints.txt", "pyproject.toml", "the folder"])
def test_a_venv_made_of_something_else_is_completed(made, monkeypatch, tmp_path, change):
    monkeypatch.setattr(made, "make_venv", lambda: pytest.fail("made anew"))
    if change == "the folder":
        monkeypatch.setattr(made, "HERE", str(shutil.copytree(tmp_path, tmp_path / "moved", symlinks=True)))
    else:
        (tmp_path / change).write_text("x==2\n")
    made.ensure("", None)
    assert made.done == ["setuptools", "."]


@pytest.mark.parametrize("change", ["no stamp", "half a stamp", "no Python", "another Python"])
def test_a_venv_that_cannot_work_is_made_anew(made, tmp_path, change):
    if change == "no Python":
        Path(made.venv_python()).unlink()
    elif change == "another Python":  # the system's was renewed: it looks for packages in a folder of its own
        packages(made).rename(tmp_path / "those of the old one")
    else:
        (tmp_path / ".venv" / "ringlab.json").write_text('{"made' if change == "half a stamp" else "")
    assert made.read_stamp() == {}


@pytest.mark.slow
def test_half_a_pip_is_no_pip(made):
    """Ctrl-C while .venv was being made."""
    Path(made.stamp_path(made.VENV)).rename(Path(made.VENV, made.BEGUN))
    made.ensure("", None)
    assert (packages(made) / "pip" / "_internal").exists()
    assert not (packages(made) / "pip.py").exists()


@pytest.mark.slow
def test_a_new_venv_names_the_extras_that_the_old_one_had(made, tmp_path, capsys):
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    made.ensure("media,torch", None)
    Path(made.venv_python()).unlink()
    made.ensure("", None)
    assert "lab.py install media torch" in capsys.readouterr().out


@pytest.mark.parametrize("name", [".venv", ".venv.tmp"])
def test_a_folder_that_lab_py_did_not_make_is_left_alone(made, tmp_path, name):
    """Such as the .venv of `uv venv`."""
    Path(made.stamp_path(made.VENV)).unlink()
    Path(made.VENV).rename(tmp_path / name)
    before = sorted((tmp_path / name).rglob("*"))
    with pytest.raises(made.Stop, match="is in the way"):
        made.ensure("", None)
    assert sorted((tmp_path / name).rglob("*")) == before


@pytest.mark.posix
def test_an_older_venv_comes_back_when_no_new_one_can_be_made(made, monkeypatch):
    """Its Python was away for a while: a module that was not loaded, a disk that was not there."""
    python = Path(made.venv_python())
    python.rename(python.with_name("away"))
    monkeypatch.setattr(sys, "executable", shutil.which("false"))
    with pytest.raises(made.Stop, match="it said nothing"):
        made.ensure("", None)
    (aside,) = Path(made.ASIDE).rglob("away")
    aside.rename(aside.with_name(python.name))
    made.ensure("", None)
    assert made.done == []
    assert not Path(made.ASIDE).exists()


@pytest.mark.posix
def test_no_pth_file_lies_below_a_dot_folder(made, tmp_path):
    """There, iCloud would hide it, and Python would skip it."""
    (packages(made) / "editable.pth").write_text("import sys; sys.seen = True\n")
    made.ensure("test", None)
    assert packages(made).resolve().relative_to(tmp_path.resolve()).parts[0] == "venv"
    assert made.answers(str(tmp_path / ".venv/bin/python"), "import sys; sys.seen")


@pytest.mark.posix
@pytest.mark.slow
@pytest.mark.parametrize("gone", [".venv", weekly("venv"), weekly("venv/bin/python")])
def test_a_linked_venv_is_made_anew_whichever_part_is_gone(made, tmp_path, gone):
    made.ensure("test", None)
    (tmp_path / gone).rename(tmp_path / "trash")
    made.ensure("", None)
    assert made.read_stamp() and not (packages(made) / "pip.py").exists()
    assert Path(made.VENV).is_symlink() and not os.path.lexists(made.ASIDE)


@pytest.mark.posix
def test_a_linked_venv_comes_back_when_pip_fails_in_its_successor(made, tmp_path):
    shutil.copytree(made.VENV, made.ASIDE, symlinks=True)
    Path(made.stamp_path(made.VENV)).rename(Path(made.VENV, made.BEGUN))
    made.link_venv()
    made.ensure("", None)
    assert made.done == [] and (tmp_path / "venv" / "ringlab.json").exists()


def test_a_users_own_venv_folder_is_left_alone(made, tmp_path):
    (tmp_path / "venv" / "mine").mkdir(parents=True)
    made.ensure("test", None)
    assert os.listdir(tmp_path / "venv") == ["mine"] and made.read_stamp()


def test_a_drive_without_links_keeps_the_plain_folder(made, tmp_path, monkeypatch):
    def refuse(*_):
        raise PermissionError

    monkeypatch.setattr(made.os, "symlink", refuse)
    made.ensure("test", None)
    assert made.read_stamp() and not (tmp_path / "venv").exists()


# ---- a lab that somebody keeps for all -------------------------------------------------------------------------------


@pytest.fixture
def common(made, monkeypatch):
    """The same lab for somebody who may not write there."""
    monkeypatch.setattr(made.os, "access", lambda path, mode: False)
    monkeypatch.setattr(made, "run", lambda *arguments: 7)
    return made


def test_a_common_lab_is_used_as_it_is(common, tmp_path):
    (tmp_path / "constraints.txt").write_text("x==2\n")
    assert common.main([]) == 7
    assert common.done == []


@pytest.mark.parametrize(("words", "todo"), [([], "python3 lab.py doctor"), (["test"], "python3 lab.py test")])
def test_a_common_lab_that_lacks_something_names_who_can_help(common, spoken, words, todo):
    if not words:
        Path(common.stamp_path(common.VENV)).unlink()
    assert common.main(words) == 1
    assert spoken() == (
        f"The lab in {common.HERE} is not complete, and you may not write there.",
        f"ask the owner of that folder to type there, once: {todo}",
    )
    assert common.done == []


def test_wheels_are_for_the_python_that_asks(made, monkeypatch, spoken, tmp_path):
    monkeypatch.setattr(made.sys, "version_info", (3, 99, 0))
    monkeypatch.setattr(made, "pip", lambda *_: pytest.fail("made wheels for another Python"))
    assert made.main(["wheels", str(tmp_path)]) == 1
    assert spoken()[0] == "This is Python 3.99, and the wheels would be for another one, that of .venv."


# ---- handing over ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("words", "extra", "handed"),
    [
        ([], "", ["-P", "-m", "ringlab", "lab"]),
        (["--port", "9000", "--no-browser"], "", ["-P", "-m", "ringlab", "lab", "--port", "9000", "--no-browser"]),
        (["doctor", "--quiet"], "", ["-P", "-m", "ringlab", "doctor", "--quiet"]),
        (["refresh", "03"], "", ["-P", "-m", "ringlab.commands.refresh", "03"]),
        (["test"], "quick", ["-u", os.path.join("HERE", "tests", "run.py")]),
        (["test", "-k", "ring"], "test", ["-u", os.path.join("HERE", "tests", "run.py"), "-k", "ring"]),
        (["test", "--full"], "test,torch", ["-u", os.path.join("HERE", "tests", "run.py"), "--full"]),
        (["explore"], "", ["-P", "-m", "ringlab", "lab", "--LabApp.default_url=/lab/tree/explorer.ipynb"]),
        (["tour"], "", ["-P", "-m", "ringlab", "lab", "--LabApp.default_url=/lab/tree/tour.ipynb"]),
        (["screenshots"], "test", [os.path.join("HERE", "tests", "views", "browser", "screenshots.py")]),
    ],
)
def test_each_command_gets_what_it_needs(lab, monkeypatch, words, extra, handed):
    calls = []
    monkeypatch.setattr(lab, "HERE", "HERE")
    monkeypatch.setattr(lab, "extras", lambda: ["mpi", "test", "torch"])
    monkeypatch.setattr(lab, "ensure", lambda extra, wheels: calls.append(extra))
    monkeypatch.setattr(lab, "run", lambda *arguments: calls.append(list(arguments)) or 7)
    assert lab.main(words) == 7
    assert calls == [extra, handed]


@pytest.mark.skipif(os.name == "nt", reason="there lab.py stays, and starts a process")
@pytest.mark.skipif(os.name == "nt", reason="a process cannot become another there")
def test_paths_mean_what_they_mean_where_lab_py_is_started(lab, monkeypatch, tmp_path):
    folders = []

    def become(program, command):
        folders.append(Path.cwd())
        raise SystemExit

    monkeypatch.setattr(lab.os, "execv", become)
    monkeypatch.chdir(tmp_path.parent)
    with pytest.raises(SystemExit):
        lab.run("-m", "ringlab", "lab", "03_mine.ipynb")
    assert folders == [tmp_path.parent]


def test_a_slip_is_no_address_of_jupyterlab(lab, spoken, monkeypatch):
    monkeypatch.setattr(lab, "ensure", lambda extra, wheels: pytest.fail("set up for a slip"))
    assert lab.main(["nonsense"]) == 1
    assert spoken() == ("There is no command 'nonsense'.", "see them all: python3 lab.py --help")


def test_the_help_names_every_command(lab, capsys):
    assert lab.main(["--help"]) == 0
    said = capsys.readouterr().out
    words = ("test", "tour", "explore", "doctor", "refresh", "wheels", "screenshots", "--wheels")
    assert all(f"lab.py {word}" in said for word in words)
    extras = said.partition("install EXTRA")[2].partition("lab.py")[0]
    assert all(name in extras for name in ("torch", "media", "mpi", "docs", "test"))


def test_a_reader_who_has_seen_enough_gets_no_traceback():
    reads, writes = os.pipe()
    os.close(reads)
    done = subprocess.run(
        [sys.executable, ROOT / "lab.py", "--help"], stdout=writes, stderr=subprocess.PIPE, timeout=60
    )
    os.close(writes)
    assert done.stderr == b""


def lab_in(folder, *words, **settings):
    """Run lab.py as a user does, in a folder that holds what it reads, with pip's settings under control."""
    for name in ("lab.py", "pyproject.toml", "constraints.txt", "LICENSE"):
        shutil.copy(ROOT / name, folder)
    env = {key: value for key, value in os.environ.items() if not key.startswith("PIP_")}
    env |= {"PIP_CONFIG_FILE": os.devnull, "PIP_RETRIES": "0", "PIP_TIMEOUT": "2", **settings}
    return subprocess.run(
        [sys.executable, "lab.py", *words], cwd=folder, env=env, capture_output=True, text=True, timeout=120
    )


@pytest.mark.slow
def test_no_network_with_the_real_pip(tmp_path):
    with socket.socket() as nobody:  # bound but not listening: connections are refused
        nobody.bind(("127.0.0.1", 0))
        done = lab_in(tmp_path, PIP_INDEX_URL=f"http://127.0.0.1:{nobody.getsockname()[1]}/simple")
    assert done.returncode == 1
    assert "could not be fetched: there is no network" in done.stderr
    assert len(done.stderr.splitlines()) == 2
    assert not (tmp_path / ".venv" / "ringlab.json").exists(), "an unfinished .venv must not count as made"


@pytest.mark.slow
def test_an_empty_folder_of_wheels_with_the_real_pip(tmp_path):
    (tmp_path / "wheels").mkdir()
    done = lab_in(tmp_path, "--wheels", "wheels")
    assert done.returncode == 1
    assert "The folder of wheels has no setuptools" in done.stderr


# ---- JupyterLab ------------------------------------------------------------------------------------------------------


@pytest.fixture
def taken():
    """A port on which something listens."""
    with socket.socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        yield other.getsockname()[1]


@pytest.mark.parametrize(("words", "opened"), [(["tour"], "tour.ipynb"), ([], "00_start_here.ipynb")])
def test_the_lab_opens_the_tour_on_request(monkeypatch, tmp_path, words, opened):
    def serve(argv, folder):
        config = KVArgParseConfigLoader(argv, aliases={"port": "ServerApp.port"}).load_config()
        return config.LabApp.get("default_url", start.settings(folder)["LabApp"]["default_url"])

    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setattr(start, "serve", serve)
    assert lab_command.command(types.SimpleNamespace(jupyterlab=[*words, "--port=0"])) == f"/lab/tree/{opened}"


def test_a_busy_port(taken, spoken, monkeypatch, tmp_path):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setattr(start.copies, "make", lambda folder: [])
    monkeypatch.setattr(start, "serve", lambda argv, folder: pytest.fail("started on a busy port"))
    assert lab_command.command(types.SimpleNamespace(jupyterlab=["--port", str(taken), "--no-browser"])) == 1
    what, todo = spoken()
    assert what == f"Port {taken} is taken, perhaps by a lab that runs already."
    other = int(todo.rsplit(" ", 1)[1])
    command = lab_command.typed().replace("py lab.py", "python3 lab.py")  # as `spoken` does
    assert f"another port: {command} --port" in todo
    assert other != taken
    assert not lab_command.is_busy(other)


def test_who_has_no_lab_py_is_not_sent_to_it(monkeypatch, tmp_path):
    monkeypatch.setattr(start.copies, "ROOT", tmp_path)
    monkeypatch.setattr(sys, "prefix", str(tmp_path / ".venv"))
    assert lab_command.typed() == ("py lab.py" if os.name == "nt" else "python3 lab.py")
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "conda"))
    assert lab_command.typed() == "ringlab lab"


@pytest.mark.parametrize(("number", "said"), [(errno.ENOSPC, "the disk is full"), (errno.EACCES, "Permission denied")])
def test_copies_that_cannot_be_made(spoken, monkeypatch, tmp_path, number, said):
    def fails(folder):
        raise OSError(number, os.strerror(number))

    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    monkeypatch.setattr(start.copies, "make", fails)
    assert lab_command.command(types.SimpleNamespace(jupyterlab=[])) == 1
    what, todo = spoken()
    assert what == f"Your copies of the lessons cannot be made in {tmp_path}: {said}."
    assert "set RINGLAB_LESSONS to another folder" in todo


@pytest.mark.parametrize(
    ("words", "port"),
    [
        ([], start.PORT),
        (["--port", "9000"], 9000),
        (["--no-browser", "--port=9001"], 9001),
        (["--ServerApp.port=9002"], 9002),
        (["--port=0"], 0),
    ],
)
def test_the_port_that_is_asked_for(words, port):
    assert lab_command.port_of(words) == port


def test_in_the_labs_terminals_the_command_is_ours(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "/somewhere")
    first, *rest = start.environment(tmp_path)["PATH"].split(os.pathsep)
    assert (Path(first), rest) == (Path(sys.executable).parent, ["/somewhere"])


def test_in_the_labs_terminals_the_lessons_are_where_they_are_here(tmp_path):
    assert start.environment(tmp_path)["RINGLAB_LESSONS"] == str(tmp_path)


def test_the_looks_are_where_jupyterlab_reads_them_and_stay_the_learners(tmp_path):
    place = tmp_path / ".jupyter" / "custom" / "custom.css"
    start.page_css(tmp_path)
    rules = place.read_text()
    assert "--jp-sidebar-min-width" in rules and ".js-plotly-plot text" in rules
    place.write_text("body { color: red }")
    start.page_css(tmp_path)
    assert place.read_text() == "body { color: red }"


def test_a_request_of_the_last_moment_does_not_keep_the_lab_from_ending():
    code = """
        import anyio.to_thread, asyncio
        from ringlab.classroom.lab.start import end_tasks
        loop = asyncio.new_event_loop()
        async def request():
            await anyio.to_thread.run_sync(int)  # a thread that lives as long as this task
            loop.stop()
            await asyncio.Event().wait()
        task = loop.create_task(request())
        loop.run_forever()
        end_tasks(loop)
        print("over")
    """
    done = subprocess.run([sys.executable, "-c", textwrap.dedent(code)], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stdout) == (0, "over\n"), done.stderr
