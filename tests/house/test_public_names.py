"""Every public name loads, and editors and tab completion see it."""

import inspect
import re
from pathlib import Path

import jedi
import pytest

import ringlab as rl

ROOT = Path(rl.__file__).parent
LAZY_PACKAGES = [rl, rl.views, rl.faults, rl.training, rl.overlap, rl.bench, rl.exercises]


def offered(script):
    return {completion.name for completion in script.complete() if not completion.name.startswith("_")}


def editor(code):
    project, environment = jedi.Project(ROOT.parent), jedi.InterpreterEnvironment()
    return jedi.Script(f"import ringlab as rl\n{code}", project=project, environment=environment)


@pytest.mark.parametrize("package", LAZY_PACKAGES, ids=lambda package: package.__name__)
def test_listed_names_load_and_others_raise_attribute_error(package):
    assert all(getattr(package, name) is not None for name in package.__all__)
    assert dir(package) == package.__all__
    with pytest.raises(AttributeError, match=f"module '{package.__name__}' has no attribute 'ring_of_fire'"):
        package.ring_of_fire  # noqa: B018


@pytest.mark.parametrize("package", [rl.views, rl.algorithms], ids=["views", "algorithms"])
def test_views_and_algorithms_have_short_names(package):
    assert [name for name in package.__all__ if getattr(rl, name, None) is not getattr(package, name)] == []


def test_every_exercise_is_exported():
    files = Path(rl.exercises.__file__).parent.glob("*.py")
    exercises = {path.stem for path in files if re.search(r"^def check\(", path.read_text(encoding="utf-8"), re.M)}
    assert exercises <= set(rl.exercises.__all__)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["rl", "rl.cost", "rl.sharding", "rl.faults", "rl.scaling"])
def test_tab_completion_offers_exactly_the_public_names(name):
    public = set(eval(name).__all__)
    assert offered(jedi.Interpreter(f"{name}.", [{"rl": rl}])) == public
    assert offered(editor(f"{name}.")) >= public


@pytest.mark.slow
@pytest.mark.parametrize("name", ["rl.run", "rl.check", "rl.show", "rl.cost.busbw", "rl.faults.crash"])
def test_editors_see_signatures(name):
    (signature,) = editor(f"{name}(").get_signatures()
    assert signature.params[0].name == next(iter(inspect.signature(eval(name)).parameters))
