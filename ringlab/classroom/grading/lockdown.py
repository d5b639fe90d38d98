"""What a learner's code may no longer do in the process that runs it, once `lock` was called there.

Linux only, and without any right that a teacher would need: a filter on system calls (seccomp) and limits on files
(Landlock), which a process can put on itself and never take off. No network, no new process, no signal to another one,
nothing on disk changed, and nothing read there but Python and its libraries. The tools are the system's, so patched
Python changes nothing. What is left to it: its share of a core, and of memory.
"""

import contextlib
import ctypes
import errno
import os
import platform
import struct
import subprocess
import sys

from ...trace.source import PACKAGE
from ...utils.best_effort import open_error_log

# Name and number on x86_64 and on aarch64; - where there is no such call.
REFUSED = """
socket 41 198  connect 42 203  bind 49 200  listen 50 201  accept 43 202  accept4 288 242
io_uring_setup 425 425
fork 57 -  vfork 58 -  execve 59 221  execveat 322 281  ptrace 101 117  tkill 200 130  rt_sigqueueinfo 129 138
rt_tgsigqueueinfo 297 240  pidfd_open 434 434  pidfd_send_signal 424 424  pidfd_getfd 438 438
process_vm_readv 310 270  process_vm_writev 311 271  unshare 272 97  setns 308 268
creat 85 -  open_by_handle_at 304 265  truncate 76 45  rename 82 -  renameat 264 38  renameat2 316 276
unlink 87 -  unlinkat 263 35  rmdir 84 -  mkdir 83 -  mkdirat 258 34  mknod 133 -  mknodat 259 33  link 86 -
linkat 265 37  symlink 88 -  symlinkat 266 36  chmod 90 -  fchmod 91 52  fchmodat 268 53  fchmodat2 452 452
chown 92 -  fchown 93 55  lchown 94 -  fchownat 260 54  utime 132 -  utimes 235 -  futimesat 261 -
utimensat 280 88  setxattr 188 5  lsetxattr 189 6  fsetxattr 190 7  removexattr 197 14  lremovexattr 198 15
fremovexattr 199 16
mount 165 40  umount2 166 39  pivot_root 155 41  chroot 161 51  fsopen 430 430  move_mount 429 429
open_tree 428 428  mount_setattr 442 442  reboot 169 142  sethostname 170 161  setdomainname 171 162
init_module 175 105  swapoff 168 225  finit_module 313 273  delete_module 176 106  kexec_load 246 104
acct 163 89  settimeofday 164 170  clock_settime 227 112  clock_adjtime 305 266  adjtimex 159 171  bpf 321 280
perf_event_open 298 241  userfaultfd 323 282  keyctl 250 219
"""
UNKNOWN = "clone3 435 435  openat2 437 437"  # what they ask for cannot be seen; C falls back to the older ones
MACHINES = {"x86_64": (0, 0xC000003E), "aarch64": (1, 0xC00000B7)}  # column above, and what the kernel calls it

LOAD, EQUAL, LARGER, ANY_BIT, ANSWER = 0x20, 0x15, 0x35, 0x45, 0x06  # the filter's instructions
ALLOW, KILL, REFUSE = 0x7FFF0000, 0x80000000, 0x00050000  # its answers; REFUSE + errno
CALL, ARCHITECTURE, ARGUMENTS = 0, 4, 16  # where it finds them, each argument in two halves
WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
THREAD = 0x10000  # CLONE_THREAD
NO_NEW_PRIVILEGES, SET_FILTER, ALL_THREADS = 38, 1, 1
SECCOMP = (317, 277)
MAKE_RULES, ADD_RULE, USE_RULES = 444, 445, 446  # Landlock's calls, the same everywhere
BELOW, READING = 1, 4 | 8  # a rule on a folder and all in it; files and lists of them
READABLE = ("/usr", "/lib", "/lib64", "/etc/ld.so.cache", "/etc/localtime", "/dev/null", "/dev/urandom")
PROBE = """
import os, socket
from ringlab.classroom.grading.lockdown import lock
lock()
for attempt in (socket.socket, lambda: os.listdir("/")):  # one for seccomp, and one for Landlock
    try:
        attempt()
    except PermissionError:
        print("refused")
"""
_locked: list = []
_also_readable: list[str] = []


def available():
    """Whether `lock` knows this system."""
    return sys.platform == "linux" and platform.machine() in MACHINES


def works():
    """Whether this system confines a process, tried by one of its own: old kernels and some containers do not."""
    done = subprocess.run([sys.executable, "-P", "-c", PROBE], capture_output=True, text=True, check=False)
    return available() and done.stdout.split()[-2:] == ["refused", "refused"]


def lock():
    """Refuse all that is listed above, in this process and for good. OSError when the system does not let us."""
    if _locked or not available():
        return
    open_error_log()
    column, architecture = MACHINES[platform.machine()]
    program = b"".join(struct.pack("HBBI", *step) for step in _filter(column, architecture))
    steps = ctypes.create_string_buffer(program, len(program))
    head = ctypes.create_string_buffer(struct.pack("HxxxxxxP", len(program) // 8, ctypes.addressof(steps)))
    system = ctypes.CDLL(None, use_errno=True)
    refused = system.prctl(NO_NEW_PRIVILEGES, 1, 0, 0, 0)
    _read_libraries_only(system)
    if refused or system.syscall(SECCOMP[column], SET_FILTER, ALL_THREADS, head):
        raise OSError(ctypes.get_errno(), "this system does not let a process limit itself")
    _locked.append(True)


def allow_reading(files: list[str]) -> None:
    """Let this process still read `files`, and list their folders, once it is locked."""
    _also_readable.extend(files)


def lock_if_possible() -> None:
    """Call `lock`. Where the system refuses, the command goes on only with ``--trusted``."""
    with contextlib.suppress(OSError):
        lock()


def _read_libraries_only(system):
    """Refuse to read anything else; where Linux is older than 5.13, or has this switched off, nothing happens."""
    reading = ctypes.create_string_buffer(struct.pack("Q", READING))
    rules = system.syscall(MAKE_RULES, reading, 8, 0)
    if rules < 0:
        return
    folders = {*READABLE, PACKAGE, *(os.path.realpath(folder) for folder in (sys.prefix, sys.base_prefix))}
    folders |= {os.path.realpath(path) for path in sys.path if "site-packages" in path or "dist-packages" in path}
    places = [(path, READING if os.path.isdir(path) else READING & 4) for path in (*folders, *_also_readable)]
    places += [(os.path.dirname(file), READING & 8) for file in _also_readable]  # for imports
    for path, allowed in (one for one in places if os.path.exists(one[0])):
        place = os.open(path, os.O_PATH)
        system.syscall(ADD_RULE, rules, BELOW, ctypes.create_string_buffer(struct.pack("=Qi", allowed, place)), 0)
        os.close(place)
    system.syscall(USE_RULES, rules, 0)
    os.close(rules)


def _filter(column, architecture):
    """The steps (instruction, how many to skip when true, when false, constant) of the filter."""
    refuse, unknown = (ANSWER, 0, 0, REFUSE + errno.EPERM), (ANSWER, 0, 0, REFUSE + errno.ENOSYS)
    steps = [(LOAD, 0, 0, ARCHITECTURE), (EQUAL, 1, 0, architecture), (ANSWER, 0, 0, KILL), (LOAD, 0, 0, CALL)]
    if column == 0:
        steps += [(LARGER, 0, 1, 0x40000000), refuse]  # the same calls by other numbers
    for calls, answer in ((REFUSED, refuse), (UNKNOWN, unknown)):
        for number in calls.split()[1 + column :: 3]:
            if number != "-":
                steps += [(EQUAL, 0, 1, int(number)), answer]

    def look(pair, argument, *test):
        """For one call: go through `test` with an argument loaded, and allow what it did not refuse."""
        if pair[column] is not None:
            inside = [(LOAD, 0, 0, ARGUMENTS + 8 * argument), *test, (ANSWER, 0, 0, ALLOW)]
            steps.extend([(EQUAL, 0, len(inside), pair[column]), *inside])

    writes = (ANY_BIT, 0, 1, WRITES), (ANSWER, 0, 0, REFUSE + errno.EACCES)
    look((2, None), 1, *writes)  # open
    look((257, 56), 2, *writes)  # openat
    look((56, 220), 0, (ANY_BIT, 1, 0, THREAD), refuse)  # clone: threads, and no processes
    for pair in ((62, 129), (234, 131)):  # kill, tgkill: itself, and nobody else
        look(pair, 0, (EQUAL, 1, 0, os.getpid()), refuse)
    look((302, 261), 2, (EQUAL, 1, 0, 0), refuse)  # prlimit64: may read its limits, not set them
    return [*steps, (ANSWER, 0, 0, ALLOW)]
