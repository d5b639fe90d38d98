"""The examples in docstrings give what stands under them."""

import doctest
import importlib
from pathlib import Path

import pytest

import ringlab

ROOM = Path(ringlab.__file__).parent
MODULES = [path for path in sorted(ROOM.rglob("*.py")) if ">>> " in path.read_text(encoding="utf-8")]


@pytest.mark.slow
@pytest.mark.parametrize("path", MODULES, ids=lambda path: path.stem)
def test_the_examples_of_a_module(path):
    name = ".".join(["ringlab", *path.relative_to(ROOM).with_suffix("").parts]).removesuffix(".__init__")
    assert doctest.testmod(importlib.import_module(name)).failed == 0
