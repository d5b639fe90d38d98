"""Import paths that match the public names: `import ringlab.cost` gives the same module as `rl.cost`."""

import importlib
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType

SHORT_PATHS = {
    "ringlab.bench": "ringlab.timing.bench",
    "ringlab.buckets": "ringlab.training.buckets",
    "ringlab.bugs": "ringlab.algorithms.bugs",
    "ringlab.cost": "ringlab.timing.cost",
    "ringlab.exercises": "ringlab.classroom.exercises",
    "ringlab.overlap": "ringlab.training.overlap",
    "ringlab.scaling": "ringlab.training.scaling",
    "ringlab.sharding": "ringlab.training.sharding",
}


class ShortImports:
    """An import hook for `SHORT_PATHS` and their submodules."""

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        for short, full in SHORT_PATHS.items():
            if name == short or name.startswith(f"{short}."):
                return ModuleSpec(name, self, loader_state=full + name.removeprefix(short))  # type: ignore[arg-type]
        return None

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, placeholder: ModuleType) -> None:
        assert placeholder.__spec__
        sys.modules[placeholder.__name__] = importlib.import_module(placeholder.__spec__.loader_state)


_HOOK = ShortImports()


def install() -> None:
    """Put the hook first in line, or Python would find ringlab.exercises.star itself and load a second copy."""
    if _HOOK not in sys.meta_path:
        sys.meta_path.insert(0, _HOOK)
