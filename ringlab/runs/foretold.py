"""What a run will do, foretold by its probe: made once, where it can do no harm."""

import contextlib
import functools

from ..ranks.serialization.shipping import ship
from ..ranks.supervision.reports import Story
from ..ranks.supervision.supervisor import Supervisor
from ..ranks.worker.handlers import alone
from ..ranks.worker.rank import serving
from ..trace import source
from ..verdicts import RinglabError, given
from .probe import MAX_RANKS, play_probe, run_probe
from .warm import single_world


def pieces_of(function):
    """Into how many pieces an algorithm cuts its chunks; its trace follows the pieces."""
    return getattr(function, "pieces", 1)


@functools.lru_cache(256)
def _builtin_probe(function, ranks):
    return run_probe(function, ranks)


_known: dict = {}  # (id of a function, ranks) -> its probe, while somebody holds it


@contextlib.contextmanager
def knowing(function, probe):
    """Within this, the function's probe at `probe["ranks"]` ranks is as given, and not made again for each run."""
    key = id(function), probe["ranks"]
    _known[key] = probe
    try:
        yield
    finally:
        _known.pop(key, None)


def probe_of(function, ranks, world=None, limits=None):
    """The probe of `function` at `ranks`, or None when it cannot be made.

    Our own algorithms are probed here, once. Any other code is probed in a rank process, where it can do no harm, and
    which this may be; when that fails, the run itself will tell why.
    """
    function = getattr(function, "marked", function)  # what compresses could not be read
    if ranks * pieces_of(function) > MAX_RANKS:
        return None
    if source.is_builtin(function):
        return _builtin_probe(function, ranks)
    if (id(function), ranks) in _known:
        return _known[id(function), ranks]
    if serving:
        try:
            return run_probe(function, ranks)
        except Exception:
            return None
    world = single_world()  # the next crew of the others need not wait for it
    try:
        command = alone(play_probe, ship(function), ranks=ranks)
        whole = min(3.0, limits.whole / 3) if limits else 3.0
        limits, story = given.Limits(1.0, whole, strict=True), Story(None, function=function)
        replies, _ = Supervisor(world, 1, limits, story, virtual=ranks).call([command])
    except RinglabError:
        return None
    return replies[0]["value"]
