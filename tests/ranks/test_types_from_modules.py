"""A named type from the user's module is copied to the ranks. If that fails, they import it."""

import importlib
import sys

import pytest
from test_annotations import RUN, run_script

import ringlab as rl

MODULE = """
import os, threading, typing
import numpy as np
import ringlab as rl
{store}
{handle}
SCALE = 1
def ring(chunks, rank, send, recv, store: Handle = None):
    return [SCALE * chunk for chunk in rl.ring_allreduce(chunks, rank, send, recv)]
def program(comm, store: Handle = None):
    import {name} as own
    return own.SCALE, SCALE, os.sep
def behind(comm):
    return (getattr(Handle, "__supertype__", None) or Handle.__value__).__name__
"""
STORES = {
    "plain": "class Store: ...",
    "lock": "class Store:\n    shared = threading.Lock()",
    "large": "class Store:\n    table = np.zeros(2**21 + 1)",
}
HANDLES = ["Handle = typing.NewType('Handle', Store)", "type Handle = Store"]
INPUTS = [[1, 2], [3, 4]]


@pytest.fixture(params=HANDLES)
def module_with(request, tmp_path, monkeypatch):
    name = tmp_path.name
    monkeypatch.syspath_prepend(tmp_path)

    def imported(store):
        (tmp_path / f"{name}.py").write_text(MODULE.format(store=STORES[store], handle=request.param, name=name))
        importlib.invalidate_caches()
        return importlib.import_module(name)

    yield imported
    del sys.modules[name]


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
@pytest.mark.parametrize("store", STORES)
def test_a_function_runs_with_its_type_and_its_current_variables(module_with, store, wire):
    module = module_with(store)
    assert rl.run(module.ring, INPUTS, wire=wire).outputs[0].tolist() == [4, 6]
    assert rl.launch(module.behind, ranks=2, wire=wire)[0] == "Store"
    module.SCALE = 3
    assert tuple(rl.launch(module.program, ranks=2, wire=wire)[0][:2]) == (3, 3)


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_a_type_that_can_be_copied_needs_no_file(module_with, tmp_path, wire):
    module = module_with("plain")
    (tmp_path / f"{module.__name__}.py").write_text("def half_typed(")
    assert rl.launch(module.behind, ranks=2, wire=wire)[0] == "Store"


def test_a_type_that_can_be_neither_copied_nor_imported_is_refused(module_with, tmp_path):
    module = module_with("lock")
    (tmp_path / f"{module.__name__}.py").unlink()
    with pytest.raises(rl.BadInput, match="lock"):
        rl.run(module.ring, INPUTS)


@pytest.mark.parametrize("handle", HANDLES)
def test_a_type_is_imported_if_a_rank_cannot_rebuild_its_class(tmp_path, handle):
    store = "class Base:\n    def __init_subclass__(cls, key): ...\nclass Store(Base, key=1): ..."
    (tmp_path / "own.py").write_text(MODULE.format(store=store, handle=handle, name="own"))
    programs = """
own.SCALE = 3
for wire in ("pipe", "virtual"):
    assert tuple(rl.launch(own.program, ranks=2, wire=wire)[0][:2]) == (3, 3)
"""
    run_script(tmp_path, "import own\nring = own.ring\n" + RUN + programs)


def test_a_program_runs_if_its_argument_can_be_pickled_only_once(module_with):
    class Model:
        def __init__(self):
            self.cache, self.weight = {}, 3

        def __getstate__(self):
            del self.cache
            return vars(self)

    handle = module_with("plain").Handle

    def program(comm, model):
        return f"{handle.__name__} {model.weight}"

    assert list(rl.launch(program, ranks=2, args=(Model(),))) == ["Handle 3"] * 2
