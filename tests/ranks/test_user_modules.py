"""A program that uses the user's modules gives on a rank what it gives in the calling process."""

import importlib
import pickle
import sys
import types

import numpy as np
import pytest

import ringlab as rl
from ringlab.utils import machine

FILES = {
    "shop/__init__.py": "from .models import Config\nVERSION = 3\n",
    "shop/models.py": """
import dataclasses, enum, threading
lock = threading.Lock()
SCALE = 1

@dataclasses.dataclass
class Config:
    width: int = 8
    class Inner:
        depth = 2

class Wide(Config):
    def scaled(self):
        return SCALE * self.width

class Mode(enum.Enum):
    TRAIN = 1

def relu(x):
    return max(x, 0)

def build(name):
    return globals()[name]()
""",
    "loose/part.py": "class Part:\n    size = 4\n",  # a namespace package
    "site-packages/toylib/__init__.py": "from . import flags\n",
    "site-packages/toylib/flags.py": "import sys\non=1\nsys.modules[__name__].__class__ = type('M', (type(sys),), {})",
}
PROGRAMS = [
    "return again(shop.models.Config(5)) == shop.Config(5)",
    "return again(config).width, again(inner).depth",
    "return again(models.relu)(3), again(models.Mode.TRAIN) is models.Mode.TRAIN",
    "return again(loose.part.Part()).size",
    "from shop.models import Config, lock; return isinstance(config, Config), lock.locked()",
    "import shop.models; return shop.VERSION, shop.models.Config is type(config)",
    "wide = pickle.loads(checkpoint); return isinstance(wide, models.Config), wide.scaled(), models.SCALE",
    "return models.build(name).width",
    "return models.__dict__[name]().width",
    "return getattr(models, name)().scaled(), hasattr(models, 'absent'), name in dir(models)",
    "return again(InScript()).size",
    "return toylib.flags.on",
]


@pytest.fixture
def script(tmp_path, monkeypatch):
    """The namespace of a script that has imported FILES."""
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.syspath_prepend(tmp_path / "site-packages")
    main, models = types.ModuleType("__main__"), importlib.import_module("shop.models")
    monkeypatch.setitem(sys.modules, "__main__", main)
    exec("import pickle, shop, loose.part, toylib\nagain = lambda x: pickle.loads(pickle.dumps(x))", vars(main))
    exec("class InScript:\n    size = 6", vars(main))
    models.SCALE = 10
    vars(main).update(models=models, config=models.Config(3), inner=models.Config.Inner(), name="Wide")
    main.checkpoint = pickle.dumps(models.Wide(2))
    yield vars(main)
    for name in [name for name in sys.modules if name.partition(".")[0] in ("shop", "loose", "toylib")]:
        del sys.modules[name]


@pytest.fixture(scope="module", params=[None, "spawn"])
def world(request):
    with rl.World(1, start=request.param) as world:
        yield world


@pytest.mark.slow
@pytest.mark.parametrize("body", PROGRAMS)
def test_same_result_as_in_a_script(script, world, body):
    exec(f"def program(comm):\n    {body}", script)
    assert world.launch(script["program"]) == [script["program"](None)]


@pytest.mark.parametrize("body", [body for body in PROGRAMS if "relu" not in body])  # each has its own functions
def test_same_result_on_virtual_ranks(script, body):
    exec(f"def program(comm):\n    {body}", script)
    assert rl.launch(script["program"], 2, "virtual") == [script["program"](None)] * 2


@pytest.mark.slow
def test_modules_are_gone_in_the_next_call(script, world):
    config = script["config"]
    assert world.launch(lambda comm: config.width and "shop" in sys.modules) == [True]
    assert world.launch(lambda comm: "shop" in sys.modules) == [False]


def test_module_that_raises_for_every_attribute(world):
    def program(comm):
        class Missing(types.ModuleType):
            def __getattribute__(self, name):
                raise ImportError("install the extra")

        sys.modules.update({"an_extra": Missing("an_extra"), "not_a_module": 5})
        return 7

    assert world.launch(program) == [7]
    world.replace()


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_large_arguments_are_limited_by_memory(wire, monkeypatch):
    weights = np.ones(3 * 2**20)
    assert rl.launch(lambda comm, x: x.sum(), 2, wire, args=(weights,)) == [weights.size] * 2
    monkeypatch.setattr(machine, "free_memory", lambda: 2 * weights.nbytes)
    with pytest.raises(rl.verdicts.BadInput, match="argument 0 carries 24 MiB to every rank"):
        rl.launch(lambda comm, x: x.sum(), 2, wire, args=(weights,))
