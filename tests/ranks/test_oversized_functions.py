"""A function that carries too much is refused, and the search for its large variable always ends."""

import gc
import importlib
import itertools
import random
import re
import sys
import weakref
from types import SimpleNamespace

import numpy as np
import pytest

import ringlab as rl
from ringlab.ranks.serialization import shipping

RECURSIVE = "def helper(n=1):\n    return helper(n - 1) if n else weights"
MUTUAL = "def helper():\n    return other()\ndef other():\n    return helper, weights"
WITH_SUPER = "class helper:\n    def __init__(self):\n        super().__init__()\n        self.first = weights[0]"
RING = """
import ringlab as rl
def ring(chunks, rank, send, recv):
    helper()
    return rl.ring_allreduce(chunks, rank, send, recv)
"""


@pytest.fixture(autouse=True)
def bounded_search(monkeypatch):
    """Make an endless search fail, by counting the objects that it weighs."""
    weigh, calls = shipping._weight, itertools.count()

    def counted(thing):
        assert next(calls) < 200
        return weigh(thing)

    monkeypatch.setattr(shipping, "_weight", counted)


def ring_with(source):
    variables = {"__name__": "__main__", "np": np}
    exec(source + RING, variables)
    return variables["ring"]


def blamed(function):
    with pytest.raises(rl.BadInput, match=r"carries .* to every rank") as refusal:
        rl.run(function, ranks=2)
    named = re.search("'(.*)' alone", str(refusal.value))
    return named and named[1]


@pytest.mark.parametrize("helper", [RECURSIVE, MUTUAL, WITH_SUPER], ids=["recursive", "mutual", "super"])
def test_a_large_array_is_named_beside_a_cycle(helper):
    assert blamed(ring_with(f"weights = np.zeros(2**21 + 1)\n{helper}")) == "weights"


def test_a_cycle_is_not_blamed_for_other_data():
    assert blamed(ring_with(f"weights = bytes(2**24 + 1)\n{RECURSIVE}")) is None


@pytest.mark.parametrize("seed", range(60))
def test_in_a_graph_with_cycles_only_the_large_array_is_named(seed, monkeypatch):
    monkeypatch.setattr(shipping, "HEAVIEST", 2**16)
    rng = random.Random(seed)
    nodes = [SimpleNamespace(small=np.zeros(2)) for _ in range(rng.choice([1, 2, 3, 8, 40]))]
    for node, following in zip(nodes, nodes[1:] + nodes[:1]):
        links = [following, *rng.choices(nodes, k=rng.randrange(3))]
        rng.shuffle(links)
        for number, link in enumerate(links):
            setattr(node, f"link{number}", link)
    root, owner = nodes[0], rng.choice(nodes)
    owner.large = np.zeros(2**14)

    path = blamed(lambda chunks, rank, send, recv: root)
    if path or owner is root:
        assert eval(path, {"root": root}) is owner.large


@pytest.mark.parametrize(("length", "expected"), [(3, "head.next.next.next"), (40, None)])
def test_the_search_follows_only_a_short_chain(length, expected, monkeypatch):
    monkeypatch.setattr(shipping, "HEAVIEST", 2**16)
    head = np.zeros(2**14)
    for _ in range(length):
        head = SimpleNamespace(next=head)
    assert blamed(lambda chunks, rank, send, recv: head) == expected


def test_the_search_frees_each_copy_without_a_garbage_collection(request):
    copies, alive = [], []

    class Copying:
        """Like a tensor, it copies its data whenever it is pickled."""

        def __reduce__(self):
            alive.append(sum(copy() is not None for copy in copies))
            data = np.zeros(2**21 + 1)
            copies.append(weakref.ref(data))
            return np.asarray, (data,)

    loader = SimpleNamespace(dataset=SimpleNamespace(data=Copying()))
    request.addfinalizer(gc.enable)
    gc.disable()
    assert blamed(lambda chunks, rank, send, recv: loader) == "loader.dataset.data"
    assert len(copies) > 3
    assert max(alive) == 1, "only the copy in the pickle that is being refused"


LARGE_TYPE = """
import typing
class Data:
    table = bytes(2**24 + 1)
Shard = typing.NewType("Shard", Data)
class helper:
    def __init__(self, shard: Shard = None):
        super().__init__()
"""


def test_a_large_type_beside_a_cycle_is_imported(tmp_path, monkeypatch, request):
    (tmp_path / "large_type.py").write_text(LARGE_TYPE + RING)
    monkeypatch.syspath_prepend(tmp_path)
    module = importlib.import_module("large_type")
    request.addfinalizer(lambda: sys.modules.pop("large_type"))
    assert rl.run(module.ring, [[1, 2], [3, 4]]).outputs[0].tolist() == [4, 6]
