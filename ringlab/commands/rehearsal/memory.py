"""Memory of all processes of a rehearsal together, looked at now and then. Nothing where there is no /proc."""

import contextlib
import re
import threading

from ...utils import leaked_resources

EVERY = 3.0  # seconds between two looks: each walks through the pages of some hundred processes


def together(mark, value):
    """Bytes of all processes whose environment says `mark`=`value`; what several share counts once."""
    total = 0
    for pid in leaked_resources.processes(mark, value):
        with contextlib.suppress(OSError), open(f"/proc/{pid}/smaps_rollup") as file:
            found = re.search(r"^Pss:\s+(\d+) kB", file.read(), re.MULTILINE)
            total += 1024 * int(found[1]) if found else 0
    return total


class Peak:
    """The largest of many looks, while the block lasts: `with Peak(mark, value) as peak: ...; peak.bytes`."""

    def __init__(self, mark, value, every=EVERY):
        self.bytes, self._every = 0, every
        self._asked, self._over = (mark, value), threading.Event()
        self._thread = threading.Thread(target=self._watch, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *error):
        self._over.set()
        self._thread.join()

    def look(self):
        """Look now."""
        self.bytes = max(self.bytes, together(*self._asked))

    def _watch(self):
        while not self._over.wait(self._every):
            self.look()
