"""Thin aliases for import paths, methods and constructor calls of earlier releases. New code uses none of them."""

import functools
import importlib
import re
import select
import sys
from collections.abc import Callable
from importlib.machinery import ModuleSpec
from types import ModuleType, SimpleNamespace
from typing import Any, TypeVar

MOVED_MODULES = {
    "ringlab.bench": "ringlab.timing.bench",
    "ringlab.buckets": "ringlab.training.buckets",
    "ringlab.bugs": "ringlab.algorithms.bugs",
    "ringlab.classroom.exercises.feedback": "ringlab.legacy.exercises.feedback",
    "ringlab.classroom.exercises.interval": "ringlab.legacy.exercises.interval",
    "ringlab.classroom.exercises.retry": "ringlab.legacy.exercises.retry",
    "ringlab.classroom.exercises.bits": "ringlab.legacy.exercises.bits",
    "ringlab.classroom.exercises.exposed": "ringlab.legacy.exercises.exposed",
    "ringlab.classroom.exercises.threshold": "ringlab.legacy.exercises.threshold",
    "ringlab.classroom.exercises.zero": "ringlab.legacy.exercises.zero",
    "ringlab.classroom.explorer.state": "ringlab.legacy.exploration",
    "ringlab.cost": "ringlab.timing.cost",
    "ringlab.exercises": "ringlab.classroom.exercises",
    "ringlab.overlap": "ringlab.training.overlap",
    "ringlab.ranks.communicator": "ringlab.programs.communicator",
    "ringlab.ranks.team": "ringlab.programs.team",
    "ringlab.runs.launch": "ringlab.programs.launch",
    "ringlab.runs.world": "ringlab.programs.world",
    "ringlab.scaling": "ringlab.training.scaling",
    "ringlab.sharding": "ringlab.training.sharding",
    "ringlab.views.figures.drift_grid": "ringlab.legacy.figures.drift_grid",
    "ringlab.wires.compression": "ringlab.compression",
}

# Public names that live in `ringlab.legacy`, by the package that exports them: "module:name", or a module itself.
LEGACY = {
    "ringlab": (
        "cards:card forecasting:forecast figures.barcodes:barcodes figures.ruler:ruler figures.sent:sent_curve "
        "figures.walk:running_sum figures.writes:writes figures.drift_grid:drift_grid"
    ),
    "ringlab.classroom.exercises": (
        "exercises.bits exercises.exposed exercises.feedback exercises.interval exercises.retry "
        "exercises.threshold exercises.zero"
    ),
    "ringlab.faults": (
        "deadlines:deadlines intervals:daly intervals:intervals intervals:waste intervals:young witness:witness"
    ),
    "ringlab.numerics": (
        "averages:in_precision averages:mean_of averages:scaled averages:unscaled layouts:Changes "
        "layouts:Regrouped layouts:changed_bits layouts:regrouped"
    ),
    "ringlab.training": (
        "averaging:digit_gradients averaging:digits_figure averaging:seesaw_figure comparing:recoveries "
        "descent:descend descent:three_slopes descent:valley"
    ),
    "ringlab.training.federated": "reaching:reach reaching:sites reaching:who_can_run",
    "ringlab.training.overlap": (
        "overlap.one_step:Computes overlap.one_step:Step overlap.one_step:Waits overlap.one_step:compare "
        "overlap.one_step:step"
    ),
    "ringlab.views": (
        "figures.barcodes:barcodes figures.ruler:ruler figures.sent:sent_curve figures.walk:running_sum "
        "figures.writes:writes figures.drift_grid:drift_grid"
    ),
}
# Public names that only older lessons use, but whose files hold current code too.
_FIGURES = "budget filling hop_curves link_map paths skyline time_spent ulp_map"
_ALSO_OLDER = {"ringlab": f"{_FIGURES} routes", "ringlab.views": _FIGURES, "ringlab.numerics": "hop_errors"}


def legacy_names(package: str) -> dict[str, str]:
    """Each name that a package exports from `ringlab.legacy`, and its place there for `pkgutil.resolve_name`."""
    return {re.split("[.:]", place)[-1]: f"ringlab.legacy.{place}" for place in LEGACY.get(package, "").split()}


# They all keep working, but tab completion leaves them out and the API reference lists them last.
OLDER_LESSONS = {
    package: {*legacy_names(package), *_ALSO_OLDER.get(package, "").split()} for package in (*LEGACY, *_ALSO_OLDER)
}

Class = TypeVar("Class", bound=type)
Call = tuple[tuple[Any, ...], dict[str, Any]]


class MovedModules:
    """An import hook: `import ringlab.cost` gives `ringlab.timing.cost` itself, and likewise for submodules."""

    @classmethod
    def install(cls: Any) -> None:
        # First in line, or Python would find ringlab.exercises.star itself and load a second copy.
        if cls not in sys.meta_path:
            sys.meta_path.insert(0, cls)

    @classmethod
    def find_spec(cls: Any, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        for old, new in MOVED_MODULES.items():
            if name == old or name.startswith(f"{old}."):
                return ModuleSpec(name, cls, loader_state=new + name.removeprefix(old))
        return None

    @staticmethod
    def create_module(spec: ModuleSpec) -> None:
        return None

    @staticmethod
    def exec_module(placeholder: ModuleType) -> None:
        assert placeholder.__spec__
        sys.modules[placeholder.__name__] = importlib.import_module(placeholder.__spec__.loader_state)


class WorldAliases:
    """Members of `World` that now belong to its process group."""

    @property
    def arena(self: Any) -> Any:
        """The shared memory of the shm wire. Kept for compatibility."""
        return self.ready().connect("shm")

    @property
    def record(self: Any) -> Any:
        """The shared event record of the ranks. Kept for compatibility."""
        return self.ready().launcher._record

    def poll(self: Any, seconds: float) -> bool:
        """Exchange control messages for at most `seconds`; return whether any came. Kept for compatibility."""
        with self.turn():
            group = self.ready()
            pending, _, _ = select.select([rank.channel.sock for rank in group.ranks], [], [], seconds)
            group.poll(0)
            return bool(pending)

    def start_in_background(self: Any) -> None:
        """Start the ranks, unless they are running or starting; `ready` waits for them. Kept for compatibility."""
        with self.turn():
            if self._group is None and self._starter is None and not self.closed:
                self._start_in_background()


def accepts_old_call(translate: Callable[..., Call]) -> Callable[[Class], Class]:
    """Decorate a class so that `translate` sees its constructor's arguments first."""

    def decorate(cls: Any) -> Any:
        current = cls.__init__

        @functools.wraps(current)
        def __init__(self: Any, *args: Any, **kwargs: Any) -> None:
            args, kwargs = translate(*args, **kwargs)
            current(self, *args, **kwargs)

        cls.__init__ = __init__
        return cls

    return decorate


def training_arguments(*args: Any, **kwargs: Any) -> Call:
    """`Training` once had ten fields, without `by_rank` in eighth place."""
    if len(args) + len(kwargs) != 10 or "by_rank" in kwargs:
        return args, kwargs
    return args[:7], {"by_rank": (), **dict(zip(("images", "steps", "seconds"), args[7:])), **kwargs}


def run_arguments(*args: Any, **kwargs: Any) -> Call:
    """`Run` once ended in `dropped=0, network=None, dtypes=None`, with a count of events and a pair of dtypes."""
    if "more" in kwargs or (len(args) > 8 and not isinstance(args[8], int)):
        return args, kwargs
    named = {"network": None, **dict(zip(("dropped", "network", "dtypes"), args[8:])), **kwargs}
    outputs = args[1] if len(args) > 1 else named["outputs"]
    accumulate, wire = named.get("dtypes") or (outputs[0].dtype,) * 2
    dropped = [named.pop("dropped", 0)] + [0] * (len(outputs) - 1)
    more = [SimpleNamespace(events=count, sends=0, sent=0, received=0) for count in dropped]
    return args[:8], named | {"more": more, "dtypes": SimpleNamespace(sum=accumulate, wire=wire)}
