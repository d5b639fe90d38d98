"""What this machine lets a process have: cores, CPU quota, shared memory, memory, descriptors, processes.

Containers hide their limits from `os.cpu_count()`; they stand in cgroup files, of version 1 or 2. `root` is
the place of `/`, so that a test can lay out a machine of its own. None means: no limit, or none that this
system tells. Nothing is started or changed here.
"""

import math
import os
import sys
from pathlib import Path

ROOT = Path("/")


def lab_command() -> str:
    """What a user types to run lab.py on this system."""
    return "py lab.py" if sys.platform == "win32" else "python3 lab.py"


def cores():
    """Cores that this process may run on, at least 1 (affinity counts: taskset, Docker's cpuset)."""
    return os.process_cpu_count() or 1


def quota(root=ROOT):
    """CPUs' worth of time that the container grants, as a float such as 1.5; None without a quota.

    cgroup v2: cpu.max holds "quota period" or "max period". v1: cpu.cfs_quota_us holds -1 for no quota.
    """
    granted = []
    for folder in cgroup_folders("cpu", root):
        words = read(folder / "cpu.max").split() or [
            read(folder / "cpu.cfs_quota_us").strip(),
            read(folder / "cpu.cfs_period_us").strip(),
        ]
        if len(words) == 2 and all(word.isdigit() for word in words) and int(words[1]) > 0:
            granted.append(int(words[0]) / int(words[1]))
    return min(granted, default=None)


def cpus(root=ROOT):
    """Cores that ranks can really keep busy at once: the smaller of `cores` and `quota`, as a float."""
    granted = quota(root)
    return float(cores()) if granted is None else min(float(cores()), granted)


def free_shm(root=ROOT):
    """Bytes free in /dev/shm, where shared memory lives on Linux; None on systems without that folder."""
    try:
        space = os.statvfs(Path(root) / "dev/shm")
    except (OSError, AttributeError):
        return None
    return space.f_bavail * space.f_frsize


def longest_file():
    """Bytes that a file may have, which shared memory is as well: what `ulimit -f` says."""
    try:
        import resource

        limit, _ = resource.getrlimit(resource.RLIMIT_FSIZE)
    except (ImportError, OSError, ValueError):
        return math.inf
    return math.inf if limit == resource.RLIM_INFINITY else limit


def total_shm(root=ROOT):
    """Bytes of /dev/shm in all, free or not; None without that folder, or when it has no limit of its own."""
    try:
        space = os.statvfs(Path(root) / "dev/shm")
    except (OSError, AttributeError):
        return None
    return space.f_blocks * space.f_frsize or None


def free_memory(root=ROOT):
    """Bytes of memory that can still be had: by the system's account, or less where a cgroup limits it."""
    if sys.platform != "linux" and root == ROOT:
        import psutil

        # These systems compress or page out idle memory on demand, so "available" understates what can be had.
        memory = psutil.virtual_memory()
        return max(memory.available, memory.total // 4)
    left = [
        int(line.split()[1]) * 1024
        for line in read(Path(root) / "proc/meminfo").splitlines()
        if line.startswith("MemAvailable:")
    ]
    for folder in cgroup_folders("memory", root):
        for limit, used in (
            ("memory.max", "memory.current"),
            ("memory.limit_in_bytes", "memory.usage_in_bytes"),
        ):
            left += remaining(folder, limit, used, _file_cache(folder))
    return min(left, default=None)


def _file_cache(folder: Path) -> int:
    """Bytes of cached files in a cgroup and its descendants. They count as used, but Linux frees them on demand.

    The counters "file" and "cache" would include shared memory, which is on neither of the two lists read here.
    In version 1, only the "total_" counters include descendants. See "memory.stat" in the kernel's cgroup guides.
    """
    counters = {}
    for line in read(folder / "memory.stat").splitlines():
        name, _, value = line.partition(" ")
        if value.isdecimal():
            counters[name] = int(value)
    return sum(counters.get(f"total_{name}", counters.get(name, 0)) for name in ("active_file", "inactive_file"))


def memory_under_ulimit() -> dict[str, int]:
    """Bytes that this process may still allocate under each limit that is set, by its flag of `ulimit`. Linux only."""
    pages = read("/proc/self/statm").split()
    if sys.platform != "linux" or not pages:
        return {}
    import resource

    left = {}
    for flag, kind, used in (("-v", resource.RLIMIT_AS, pages[0]), ("-d", resource.RLIMIT_DATA, pages[5])):
        limit, _ = resource.getrlimit(kind)
        if limit != resource.RLIM_INFINITY:
            left[flag] = max(0, limit - int(used) * resource.getpagesize())
    return left


def pids_left(root=ROOT):
    """Processes and threads that the container may still start; None without a limit."""
    left = [
        number for folder in cgroup_folders("pids", root) for number in remaining(folder, "pids.max", "pids.current")
    ]
    return min(left, default=None)


def descriptors_left(hard=False):
    """File descriptors that this process may still open (its soft or hard limit less those open); None on Windows."""
    try:
        import resource

        limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1 if hard else 0]
        return max(0, limit - len(os.listdir("/dev/fd"))) if limit != resource.RLIM_INFINITY else None
    except (ImportError, OSError):
        return None


# ---- cgroups -----------------------------------------------------------------------------------------------


def cgroup_folders(controller, root=ROOT):
    """Every cgroup folder whose limits bind this process for `controller` ("cpu", "memory", "pids").

    A limit may stand at any level above the process, so all levels count. /proc/self/cgroup names the lowest;
    in a container that name may be the host's, not visible there: then the top folder, the container's own.
    """
    top, folders = Path(root) / "sys/fs/cgroup", []
    for line in read(Path(root) / "proc/self/cgroup").splitlines():
        number, controllers, path = ([*line.split(":", 2), "", ""])[:3]
        if number == "0" and not controllers:
            mounts = [top, top / "unified"]
        elif controller in controllers.split(","):
            mounts = [top / controller, top / controllers]
        else:
            continue
        for mount in mounts:
            lowest = mount / path.strip("/")
            folders += [level for level in (lowest, *lowest.parents) if level.is_relative_to(mount) and level.is_dir()]
    return list(dict.fromkeys(folders))


def remaining(folder, limit, used, reclaimable=0):
    """[limit less what is used], never below 0, of one cgroup folder; [] where no limit stands."""
    most, now = read(folder / limit).strip(), read(folder / used).strip()
    if not (most.isdigit() and now.isdigit()):
        return []
    held = max(0, int(now) - reclaimable)  # the two counters are not read at the same moment
    return [max(0, int(most) - held)]


def read(path):
    """The text of a small file, "" when it cannot be read."""
    try:
        return Path(path).read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""
