"""Run this checkout with Windows CPython under Wine, on x86-64 Linux.

    .venv/bin/python tests/platforms/wine.py smoke            the README example
    .venv/bin/python tests/platforms/wine.py lessons [NN...]  lessons under nbval; all by default
    .venv/bin/python tests/platforms/wine.py tests [ARGS...]  pytest; the quick tests by default
    .venv/bin/python tests/platforms/wine.py commands         doctor, run, check, export, grade and the lab server
    .venv/bin/python tests/platforms/wine.py python ARGS...   python.exe with any arguments

It needs Wine (Debian: wine, wine64), GNU ld and micromamba. The first run puts Python, the pinned packages and a Wine
prefix in ~/.cache/ringlab/wine, or in $RINGLAB_WINE_CACHE. All checkouts share them.
"""

import contextlib
import fcntl
import hashlib
import os
import platform
import shutil
import subprocess
import sys
import threading
import tomllib
from pathlib import Path

from common import COMMANDS, NOT_APPLICABLE, ROOT, UV, lessons, readme_example, require

CACHE = Path(os.environ.get("RINGLAB_WINE_CACHE", Path.home() / ".cache/ringlab/wine")).resolve()
PYTHON, PREFIX = CACHE / "python", CACHE / "prefix"
VERSION = "3.14"  # as in environment.yml: this Python comes from conda-forge too
PACKAGES = PYTHON / "Lib/site-packages"
VENV = CACHE / f"venv-{hashlib.sha256(bytes(ROOT)).hexdigest()[:8]}"
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
WINE = shutil.which("/usr/lib/wine/wine64") or "wine"  # Debian's wrapper script asks for 32-bit Wine
SERVER = shutil.which("/usr/lib/wine/wineserver64") or "wineserver"
# Wine 8 aborts in CopyFile2, and in a WMI query that does not time out first. Without them, shutil and platform fall
# back on older calls.
WORKAROUNDS = "import _winapi, sys; vars(_winapi).pop('CopyFile2', None); sys.modules['_wmi'] = None\n"


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


def wine(*command, utf8=False):
    """Run a Windows program and return its exit code."""
    # CI=1 would demand MPI, Chromium and PyTorch, which this Python does not have.
    inherited = {name: value for name, value in os.environ.items() if name != "CI" and not name.startswith("PYTHON")}
    environment = inherited | {
        "LC_ALL": "C.UTF-8",  # for file names; Python itself sees code page 1252
        "PYTHONUTF8": str(int(utf8)),
        "WINEPREFIX": str(PREFIX),
        "WINEDEBUG": "-all",
        # NumPy needs crealf from the real C runtime. The mount manager makes every stat() a slow remote call.
        "WINEDLLOVERRIDES": "mscoree=;mshtml=;winedbg.exe=;winemenubuilder.exe=;mountmgr.sys=;ucrtbase=n,b",
        "WINEPATH": ";".join(map(windows_path, [VENV / "Scripts", PYTHON, PYTHON / "Library/bin"])),
        "JUPYTER_PATH": windows_path(PACKAGES / "share/jupyter"),
        "JUPYTERLAB_DIR": windows_path(PACKAGES / "share/jupyter/lab"),
        "PYTHONPYCACHEPREFIX": windows_path(CACHE / "bytecode"),  # Linux must not load bytecode with Windows paths
    }
    # Under Wine, Python starts only if its output is a pipe or a console.
    process = subprocess.Popen(
        [WINE, *command], env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    )

    def forward():
        while block := os.read(process.stdout.fileno(), 65536):
            os.write(1, block.decode("utf-8" if utf8 else "cp1252", "replace").replace("\r\n", "\n").encode())

    reader = threading.Thread(target=forward, daemon=True)
    reader.start()
    code = process.wait()
    reader.join(1)  # Wine's own services keep the pipe open
    return code


@contextlib.contextmanager
def using_prefix():
    """The last user of the prefix stops its server, which ends any Windows process that is still running there."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / "users", "w") as users:
        fcntl.flock(users, fcntl.LOCK_SH)
        try:
            yield
        finally:
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(users, fcntl.LOCK_EX | fcntl.LOCK_NB)
                subprocess.run([SERVER, "-k"], env=os.environ | {"WINEPREFIX": str(PREFIX)}, check=False)


def create_prefix():
    for folder in (PYTHON, PREFIX):
        shutil.rmtree(folder, ignore_errors=True)
    channel = ["--platform", "win-64", "--override-channels", "-c", "conda-forge"]
    subprocess.run(["micromamba", "create", "-qy", "-p", PYTHON, *channel, f"python={VERSION}"], check=True)
    shutil.rmtree(PYTHON / "lib", ignore_errors=True)  # it would hide Lib
    if wine("wineboot", "-i") or wine("winecfg", "-v", "win10"):
        sys.exit("Wine could not create its prefix.")
    # Extensions written in Rust import ProcessPrng, which Wine 8 lacks. RtlGenRandom does the same job.
    library = PREFIX / "drive_c/windows/system32/bcryptprimitives.dll"
    if not library.exists():
        exports = CACHE / "bcryptprimitives.def"
        exports.write_text("EXPORTS\nProcessPrng = advapi32.SystemFunction036\n")
        subprocess.run(["as", "-o", CACHE / "empty.o", os.devnull], check=True)
        link = ["ld", "-m", "i386pep", "--shared", "-e", "0", "-o", library, exports, CACHE / "empty.o"]
        subprocess.run(link, check=True)


def install_packages():
    target = ["--python-platform", "x86_64-pc-windows-msvc", "--python-version", VERSION, "--target", PACKAGES]
    wanted = ["-c", "constraints.txt", "-r", "pyproject.toml", "--extra", "test", "setuptools"]
    subprocess.run([*UV, "pip", "install", "--only-binary", ":all:", *target, *wanted], cwd=ROOT, check=True)


def link_checkout():
    """Give this checkout a virtual environment, as users have: its python.exe is a launcher for the real one."""
    (PACKAGES / "wine.pth").write_text(WORKAROUNDS)
    options = ["--without-pip", "--system-site-packages", "--clear"]
    if wine(PYTHON / "python.exe", "-m", "venv", *options, windows_path(VENV)):
        sys.exit("Windows Python could not create a virtual environment.")
    (VENV / "Lib/site-packages/ringlab.pth").write_text(windows_path(ROOT) + "\n")
    metadata = VENV / f"Lib/site-packages/ringlab-{PROJECT['version']}.dist-info/METADATA"
    metadata.parent.mkdir()
    requirements = "".join(f"Requires-Dist: {line}\n" for line in PROJECT["dependencies"])
    metadata.write_text(f"Metadata-Version: 2.1\nName: ringlab\nVersion: {PROJECT['version']}\n{requirements}")


def set_up():
    """Run each set-up step unless it has already succeeded with the same inputs."""
    inputs = repr(PROJECT) + (ROOT / "constraints.txt").read_text()
    with open(CACHE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        for step, folder, key in [
            (create_prefix, PREFIX, VERSION),
            (install_packages, PYTHON, inputs),
            (link_checkout, VENV, inputs + WORKAROUNDS),
        ]:
            stamp = folder / "ringlab-stamp"
            if not stamp.exists() or stamp.read_text() != key:
                print(f"Wine set-up: {step.__name__.replace('_', ' ')}", flush=True)
                step()
                stamp.write_text(key)


def main(action="--help", *arguments):
    match action:
        case "smoke":
            runs = [["-c", readme_example()]]
        case "lessons":
            runs = [lessons(*arguments)]
        case "tests":
            runs = [["-m", "pytest", "-q", *arguments]]
        case "commands":
            runs = [[windows_path(COMMANDS), *arguments]]
        case "python":
            runs = [arguments]
        case _:
            sys.exit(__doc__)
    if platform.machine() != "x86_64":
        print("Windows CPython runs under Wine only on x86-64.")
        return NOT_APPLICABLE
    require(WINE, SERVER, "micromamba", "ld")
    with using_prefix():
        set_up()
        if action != "python":
            os.chdir(ROOT)
        # As in lab.py test, the tests run in UTF-8 mode. Everything else gets the code page, as users do.
        return max(abs(wine(VENV / "Scripts/python.exe", *run, utf8=action == "tests")) for run in runs)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
