"""A correct function runs on ranks whatever its annotations, and those that can be evaluated arrive."""

import subprocess
import sys
import textwrap

import pytest

from ringlab.trace import source

PRELUDE = """
import abc, dataclasses, functools, threading, typing
from typing import TYPE_CHECKING
import numpy as np
import ringlab as rl

if TYPE_CHECKING:
    from nowhere import Missing

unrelated = threading.Lock()
"""
RING = "def ring(chunks: {}, rank: int, send, recv): return rl.ring_allreduce(chunks, rank, send, recv)\n"
PROBED = "def ring(chunks, rank, send, recv):\n    assert {}\n    return rl.ring_allreduce(chunks, rank, send, recv)\n"
METHOD = "class Ring(abc.ABC):\n    def go(self, chunks: {}, *rest): return rl.ring_allreduce(chunks, *rest)\n"
WRAPPER = """
class Wrapper:
    def __init__(self, f): functools.update_wrapper(self, f)
    def __call__(self, *args): return self.__wrapped__(*args)
"""
DECORATOR = """
def logged{}(f):
    @functools.wraps(f)
    def called(*args, **options): return f(*args, **options)
    def outer(*args: P.args, **options: P.kwargs): return called(*args, **options)
    return outer
@logged
"""
CASES = {  # by the minor version of the first Python that runs them
    13: {
        "new type": "Rank = typing.NewType('Rank', int)\n" + RING.format("list[Rank]"),
        "variadic": "Ts = typing.TypeVarTuple('Ts')\n" + RING.format("tuple[*Ts]"),
        "decorator": "P = typing.ParamSpec('P')" + DECORATOR.format("") + RING.format("list"),
        "wrapped method": METHOD.format("list") + WRAPPER + "ring = Wrapper(Ring().go)",
        "quoted": RING.format("typing.Optional['Missing']"),
        "library's alias": "import numpy.typing as npt\n" + RING.format("npt.NDArray[np.float32]"),
        "hints": "def f(x: list[int]) -> str: ...\n"
        + PROBED.format("typing.get_type_hints(f) == {'x': list[int], 'return': str}"),
        "named tuple": "class Pair(typing.NamedTuple):\n    a: int\n    b: str = ''\n"
        + PROBED.format("Pair(1) == (1, '') and Pair.__new__.__annotations__['a'] is int"),
        "fields": "@dataclasses.dataclass\nclass A:\n    x: int\n"
        + PROBED.format("dataclasses.fields(A(1))[0].type is int"),
        "alias": "type Parts = list[np.ndarray]\n" + RING.format("Parts"),
        "recursive alias": "type Tree[T] = T | list[Tree[T]]\ntype A = list[B]\ntype B = set[A]\n"
        + PROBED.format("Tree[int].__origin__ is Tree and A.__value__.startswith('list[')"),
        "alias in its classes": "type Shape = Dot | Box\nclass Dot:\n    def f(self, x: Shape): ...\n"
        "class Box:\n    def f(self, x: Shape): ...\n" + PROBED.format("Shape.__value__ == Dot | Box"),
        "alias in its class": "type Both = tuple[Leaf, Leaf]\nclass Leaf:\n    def f(self, x: 'Both'): ...\n"
        "Leaf.f.__annotations__ = {'x': Both}\n" + PROBED.format("Both.__value__ == tuple[Leaf, Leaf]"),
        "recursive alias of a lock": "class Locked:\n    lock = unrelated\ntype Nest = Locked | list[Nest]\n"
        + RING.format("Nest"),
        "alias of a missing name": "type Parts = list[Missing]\n" + RING.format("Parts"),
        "generic": RING.replace("ring(", "ring[T: Missing, *Ts](").format("tuple[T, *Ts]"),
        "generic class": "class Box[T, **P]:\n    def get(self, x: T) -> T: return x\n" + PROBED.format("Box().get(1)"),
        "generic decorator": DECORATOR.format("[**P]") + RING.format("list"),
    },
    14: {
        "missing": RING.format("list[Missing[np.float32]] | None"),
        "no type": RING.format("'list' | None"),
        "missing attribute": RING.format("np.nothing"),
        "defaults": "def f(x: Missing, y: int = 1, *, z=2): return y + z\n"
        + PROBED.format("f(0) == 3 and f.__name__ == 'f'"),
        "closure": "def make(y):\n    def f(x: Missing): return x + y\n    return f\nf = make(2)\n"
        + PROBED.format("f(1) == 3"),
        "partial": METHOD.format("Missing") + "ring = functools.partial(Ring.go, Ring())",
        "wrapped missing": METHOD.format("Missing") + WRAPPER + "ring = Wrapper(Ring().go)",
        "cached": "@functools.cache\ndef f(x: Missing): return x\n" + PROBED.format("f(1)"),
        "linked": "@dataclasses.dataclass\nclass Node:\n    data: Missing\n    right: Node | None = None\n"
        + PROBED.format("Node(1, Node(2)).right.data == 2"),
        "linked tuple": "class Link(typing.NamedTuple):\n    data: Missing\n    right: Link | None = None\n"
        + PROBED.format("Link(1, Link(2)).right.data == 2"),
    },
}
RUN_ON_ONE = "assert list(rl.run(ring, [[1, 2, 3]]).outputs[0]) == [1, 2, 3]"
RUN = "assert [list(one) for one in rl.run(ring, [[1, 2, 3], [4, 5, 6]]).outputs] == [[5, 7, 9]] * 2"


def run_script(tmp_path, text):
    """Run the text as `__main__`, whose names the ranks do not have."""
    path = tmp_path / "homework.py"
    path.write_text(f"{PRELUDE}\nif __name__ == '__main__':\n{textwrap.indent(text, '    ')}", encoding="utf-8")
    done = subprocess.run([sys.executable, path], capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stdout + done.stderr


def test_annotated_functions_run(tmp_path):
    cases = [case for minor in CASES if sys.version_info >= (3, minor) for case in CASES[minor].items()]
    run_script(tmp_path, "\n".join(f"print({name!r})\n{text}\n{RUN_ON_ONE}" for name, text in cases))


@pytest.mark.skipif(sys.version_info < (3, 14), reason="earlier Pythons evaluate annotations at once")
@pytest.mark.parametrize("hint", ["Missing", "'Missing' | None"])
def test_the_checker_and_the_adapters_take_any_annotation(tmp_path, hint):
    homework = f"""
assert rl.check(ring, ranks=2).passed
def allreduce(send: Missing, recv: Missing, comm: {hint}) -> Missing:
    other = 1 - comm.Get_rank()
    comm.Sendrecv(send, dest=other, recvbuf=recv, source=other)
    recv += send
ring = rl.interop.from_mpi4py(allreduce)
"""
    run_script(tmp_path, RING.format(hint) + homework + RUN)


def test_an_annotation_that_cannot_travel_is_named(tmp_path):
    attempt = """
try:
    rl.run(ring, ranks=2)
except rl.BadInput as error:
    assert "ring.__annotations__['chunks']" in str(error), error
else:
    raise AssertionError("a lock has travelled")
"""
    run_script(tmp_path, RING.format("typing.Annotated[list, unrelated]") + attempt)


def test_homework_may_format_a_string_in_an_annotation(tmp_path):
    homework = """
N = 3
def allreduce(send: typing.Annotated[np.ndarray, f"{N} floats"], recv, comm):
    comm.Sendrecv(send, dest=1 - comm.rank, recvbuf=recv, source=1 - comm.rank)
    recv += send
ring = rl.interop.from_mpi4py(allreduce)
"""
    run_script(tmp_path, homework + RUN)


def test_a_copy_without_annotations_keeps_its_closure(monkeypatch):
    offset = 2

    def shifted(x: int):
        return x + offset

    # Before Python 3.14, reading a function's annotations cannot fail.
    monkeypatch.setattr(source, "evaluated", lambda evaluate, otherwise: otherwise)
    copy = source.evaluable(shifted)
    assert (copy.__annotations__, copy(1)) == ({}, 3)
