"""Two hosts on one machine: network namespaces with names and clocks of their own, and a cable to be shaped or cut.

Not every kernel can delay packets (`tc ... netem`), so the cable is a process of ours: it reads packets at one end, and
writes each to the other when it would have arrived. Run as a program it is that process.
"""

import collections
import contextlib
import os
import shlex
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

import pytest

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
MTU = 65000
NAMES = ("hosta", "hostb")
# What starts a command on a "host", instead of ssh: ssh's options, the host, the words. Its clock is hours off.
SHELL = """#!/bin/sh
while [ "${1#-}" != "$1" ]; do shift; done
host=$1; shift
case $host in *a) off=1000;; *) off=9000;; esac
exec ip netns exec $host-%s unshare --uts --time --monotonic $off --fork --kill-child sh -c "hostname $host; $*"
"""


def carry(delay, rate, *ends):
    """Carry packets between the devices of two namespaces: `rate` bytes per second each way, `delay` seconds long."""
    a, b = (_device(namespace, number) for number, namespace in enumerate(ends))
    for source, target in ((a, b), (b, a)):
        threading.Thread(target=_one_way, args=(source, target, delay, rate), daemon=True).start()
    print("up", flush=True)
    sys.stdin.read()  # until whoever started us is gone


def _device(namespace, number):
    import fcntl  # not on Windows, where this file must still be importable

    fd = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(fd, TUNSETIFF, struct.pack("16sH", f"rl{os.getpid()}{'ab'[number]}".encode(), IFF_TUN | IFF_NO_PI))
    mine, other = f"10.77.0.{number + 1}", f"10.77.0.{2 - number}"
    _ip("link", "set", f"rl{os.getpid()}{'ab'[number]}", "netns", namespace)
    _ip("-n", namespace, "link", "set", f"rl{os.getpid()}{'ab'[number]}", "name", "cable")
    _ip("-n", namespace, "addr", "add", mine, "peer", other, "dev", "cable")
    for device in ("lo", "cable"):
        _ip("-n", namespace, "link", "set", device, "mtu", str(MTU), "up")
    return fd


def _one_way(source, target, delay, rate):
    waiting, ready = collections.deque(), threading.Semaphore(0)

    def read():
        free = 0.0
        while True:
            packet = os.read(source, MTU + 100)
            free = max(time.monotonic(), free) + len(packet) / rate
            waiting.append((free + delay, packet))
            ready.release()

    threading.Thread(target=read, daemon=True).start()
    while True:
        ready.acquire()
        due, packet = waiting.popleft()
        time.sleep(max(0.0, due - time.monotonic()))
        os.write(target, packet)


def _ip(*words):
    subprocess.run(["ip", *words], check=True, capture_output=True)


class TwoHosts:
    """Two hosts, NAMES, joined by one cable; launcher: the words that start MPI jobs there."""

    def __init__(self, mpiexec, delay, rate):
        if sys.platform != "linux" or os.geteuid() != 0 or not os.path.exists("/dev/net/tun") or not shutil.which("ip"):
            pytest.skip("two hosts on one machine need Linux, root, /dev/net/tun and iproute2")
        self._mark = str(os.getpid())
        self._spaces = [f"{name}-{self._mark}" for name in NAMES]
        self._folder = tempfile.mkdtemp()
        shell = Path(self._folder, "shell")
        shell.write_text(SHELL % self._mark)
        shell.chmod(0o755)
        for space in self._spaces:
            _ip("netns", "add", space)
        words = [sys.executable, __file__, str(delay), str(rate), *self._spaces]
        self._cable = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self._cable.stdout.readline() == b"up\n"
        self.launcher = (
            f"ip netns exec {self._spaces[0]} {shlex.quote(mpiexec)} -iface cable -launcher ssh -launcher-exec {shell}"
        )

    def cut(self):
        """Nothing gets through any more, and nobody is told."""
        self._cable.send_signal(signal.SIGSTOP)

    def close(self):
        """Take them away."""
        self._cable.kill()
        self._cable.communicate()
        for space in self._spaces:
            with contextlib.suppress(subprocess.CalledProcessError):
                _ip("netns", "del", space)
        shutil.rmtree(self._folder)


if __name__ == "__main__":
    carry(float(sys.argv[1]), float(sys.argv[2]), *sys.argv[3:])
