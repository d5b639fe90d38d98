"""The kernel's side of the fork server: how it is started and asked for ranks, and what the kernel holds of each."""

import contextlib
import errno
import json
import os
import socket
import subprocess
import sys
import threading

from ...utils.debugger import without_debugger
from ...verdicts import Interrupted, StartupFailed
from ...wires.pipe import ready
from ...wires.segment import nameless_file
from .._deadline import Deadline
from ..progress import _Waiting
from . import FATE, HEAD
from .process import here, identity, pair

PACKAGE = os.path.abspath(os.path.join(__file__, *[os.pardir] * 4))  # where ringlab itself is found

# The server starts with Python's own paths, so that a learner's file called random.py takes no module's place; what
# else this process can import comes after those. ringlab itself is this process's copy, even if another is installed.
START = """
import gc, importlib.machinery, importlib.util, sys
gc.disable()  # until everything is imported: there is little to collect yet
sys.path += [path for path in sys.argv[4:] if path not in sys.path]
spec = importlib.machinery.PathFinder.find_spec("ringlab", sys.argv[-1:])
if spec and "ringlab" not in sys.modules:
    spec.loader.exec_module(sys.modules.setdefault("ringlab", importlib.util.module_from_spec(spec)))
from ringlab.ranks.launching import forkserver
forkserver.main()
"""
ANSWER_SECONDS = 60  # after which a server that takes no request is killed
IMPORT_SECONDS = 180  # that `preload` waits without any progress: one large shared library can take minutes to read
POLL_SECONDS = 0.05
starting = threading.Lock()  # held while any worker starts: spawning changes os.environ, forking needs the server
_servers: list["Server"] = []  # the one fork server of this process, once there is one


class Forked:
    """The kernel's handle of a rank that the server has forked: what `multiprocess.Process` is for a spawned one."""

    def __init__(self, server, fate):
        self._server, self._fate = server, fate
        self._said = b""
        self._ended = False
        self._reading = threading.Lock()

    @property
    def pid(self):
        """Its process number; OSError when the system refused to start it."""
        if not self._listen(FATE.size, seconds=10):
            raise OSError(0, "the fork server is gone")
        (pid,) = FATE.unpack(self._said[: FATE.size])
        if pid < 0:
            raise OSError(-pid, os.strerror(-pid))
        return pid

    @property
    def alive(self):
        """Whether it has not ended yet."""
        return not self._listen(2 * FATE.size) and not self._ended

    @property
    def exitcode(self):
        """Its exit code, or minus the signal that ended it; None while it runs, and when nobody knows."""
        return FATE.unpack(self._said[FATE.size :])[0] if self._listen(2 * FATE.size) else None

    def pids(self):
        """The processes that a wait for this one depends on: the server, and the rank once it is forked."""
        if self._has_said(FATE.size):
            return [self._server.pid, max(0, FATE.unpack_from(self._said)[0])]
        return [self._server.pid]

    def join(self, seconds):
        """Wait at most so long for its end."""
        self._listen(2 * FATE.size, seconds)

    def kill(self):
        """End it, and what it has started."""
        with contextlib.suppress(OSError):
            if self.alive:
                self._server.ask({"kill": self.pid})

    def give_up(self):
        """If the server has still not forked this rank, kill the server and return True."""
        if stuck := not self._listen(FATE.size):
            self._server.kill()
        return stuck

    def close(self):
        """Let go of the line to the server."""
        if self._fate >= 0:
            os.close(self._fate)
            self._fate = -1

    forget = close  # in a forked process, too

    def _listen(self, size, seconds=0.0):
        """Whether the server has said `size` bytes about it, within so many seconds; threads may ask at once."""
        if not seconds:
            return self._has_said(size)
        deadline = Deadline(seconds, self.pids)
        while not self._has_said(size):
            if self._ended or self._fate < 0 or deadline.expired():
                return False
            ready([self._fate], (), min(seconds, POLL_SECONDS))
        return True

    def _has_said(self, size):
        """The same, now."""
        with self._reading:
            while len(self._said) < size and not self._ended and self._fate >= 0 and ready([self._fate], (), 0):
                heard = os.read(self._fate, 2 * FATE.size - len(self._said))
                self._said += heard
                self._ended = not heard or len(self._said) == 2 * FATE.size
            return len(self._said) >= size


inherit_stderr = False  # whether ranks write to this process's descriptor 2; set it before the server starts


class Server:
    """The fork server of this process."""

    def __init__(self):
        self.loaded = set()  # names of libraries that it was asked to load
        self._lock = threading.Lock()  # one request after the other, from whatever thread
        with contextlib.ExitStack() as on_failure, contextlib.ExitStack() as cleanup, without_debugger():
            self._line, theirs = pair()
            on_failure.enter_context(self._line)
            cleanup.enter_context(theirs)
            self._line.settimeout(ANSWER_SECONDS)
            self._identity = identity(self._line.fileno())
            self._words = nameless_file()  # what it says on its way up, for `last_words`
            on_failure.callback(os.close, self._words)
            errors = _descriptor_of_errors()
            if errors != 2:
                cleanup.callback(os.close, errors)
            now = here()
            paths = [os.path.join(now["folder"], entry) for entry in now["path"]]
            numbers = [str(number) for number in (theirs.fileno(), errors, os.getpid())]
            self._process = subprocess.Popen(
                [_python(), *_flags(), "-P", "-c", START, *numbers, *paths, PACKAGE],
                stdin=subprocess.DEVNULL,
                stderr=self._words,
                pass_fds=[theirs.fileno(), errors],
                env=now["environment"],
                cwd="/",
                start_new_session=True,  # whoever ends this process's whole group leaves the ranks to the server
            )
            on_failure.pop_all()
        self.pid = self._process.pid

    def last_words(self):
        """The last line that it wrote on its way up, '' when all went well."""
        text = os.pread(self._words, 2**16, 0).decode(errors="replace")
        return ([""] + [line for line in text.splitlines() if line.strip()])[-1]

    @property
    def alive(self):
        """Whether it can be asked."""
        return self.intact and not ready([self._line.fileno()], (), 0)  # it never says anything, but ends

    @property
    def intact(self):
        """Whether the line to it is still the one that was opened for it."""
        return self._identity is not None and self._identity == identity(self._line.fileno())

    def start(self, about, lines):
        """A Forked rank; `about` and `lines` (descriptors) are what `serve` hands to `rank.forked`."""
        fate, told = os.pipe()
        try:
            self.ask(about, [told, *lines])
        except BaseException:
            os.close(fate)
            raise
        finally:
            os.close(told)
        return Forked(self, fate)

    def ask(self, request, lines=()):
        """Send a request (plain JSON) with descriptors."""
        text = json.dumps(request).encode()
        with self._lock:
            try:
                self._await_room()
                socket.send_fds(self._line, [HEAD.pack(len(text))], lines)
                while text:
                    self._await_room()
                    text = text[self._line.send(text) :]
            except TimeoutError:
                self.kill()
                raise OSError(errno.ETIMEDOUT, f"the fork server did not answer within {ANSWER_SECONDS} s") from None

    def _await_room(self):
        deadline = Deadline(ANSWER_SECONDS, lambda: [self.pid], importing=True)
        while self.intact and not ready((), [self._line], POLL_SECONDS):
            if deadline.expired():
                raise TimeoutError

    def kill(self):
        """End a server that does not answer. Its ranks die with it."""
        self._process.kill()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._process.wait(5)

    def close(self):
        """Let it end, with all its ranks."""
        self._let_go()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._process.wait(5)
        self.kill()

    def forget(self):
        """In a forked process: it serves our parent."""
        self._let_go()
        self._process.returncode = 0  # no child of ours: nothing to wait for

    def _let_go(self):
        if not self.intact:  # somebody has closed our files; the numbers may be theirs by now
            self._line.detach()
            self._words = -1
            return
        self._line.close()
        if self._words >= 0:
            os.close(self._words)
            self._words = -1


def server():
    """The fork server of this process, started when it is first needed or has died. Under `starting` only."""
    if _servers and not _servers[0].alive:
        _servers.pop().close()
    if not _servers:
        _servers.append(Server())
    return _servers[0]


def last_words():
    """What the fork server said last, if it did not come up."""
    return _servers[0].last_words() if _servers and not _servers[0].alive else ""


def load_libraries(names):
    """Have the fork server load what ranks had to import, once each, so that those to come have it."""
    for one in _servers[:1]:
        new = [name for name in names if name not in one.loaded]
        if new and one.alive:
            one.loaded.update(new)
            with contextlib.suppress(OSError):
                one.ask({"load": new})


def preload(names, what="libraries"):
    """Have the fork server import modules that are known to start no thread, and wait while it makes progress."""
    with contextlib.suppress(OSError):  # starting the ranks will report what is wrong
        done, theirs = pair()
        with done:
            with theirs, starting:
                importer = server()
                importer.ask({"preload": names}, [theirs.fileno()])
            try:
                _await_import(importer, done, what)
            except KeyboardInterrupt:
                raise Interrupted("the call was interrupted", f"the import of {what} continues") from None


def _await_import(importer, done, what):
    deadline = Deadline(IMPORT_SECONDS, lambda: [importer.pid], importing=True)
    with _Waiting(f"the import of {what}") as notice:
        while not ready([done], (), POLL_SECONDS):
            notice.tick()
            if deadline.expired():
                importer.kill()
                head = f"the import of {what} made no progress for {IMPORT_SECONDS} s"
                raise StartupFailed(head, "check that the same import finishes in a terminal, then try again")


def close_server(unless):
    """End the fork server, and with it all ranks that it has forked."""
    with starting:
        if _servers and not unless():
            _servers.pop().close()


def forget_server():
    """In a forked process: the server is our parent's."""
    global starting
    starting = threading.Lock()
    while _servers:
        _servers.pop().forget()


def _python():
    """The Python to start; a program that embeds one may not know its own."""
    return sys.executable or "/proc/self/exe"


def _flags():
    """The options that this Python was started with, such as -I."""
    return subprocess._args_from_interpreter_flags()  # type: ignore[attr-defined]


def _descriptor_of_errors():
    """Where ranks may write what does not go through Python; see `inherit_stderr`."""
    try:
        os.fstat(2)
        return os.dup(2) if inherit_stderr else 2  # in the server, 2 is the file of its last words
    except OSError:
        return os.open(os.devnull, os.O_WRONLY)
