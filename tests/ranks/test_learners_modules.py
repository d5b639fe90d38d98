"""Functions of a learner's files run on the ranks as the kernel has them, whatever the files hold by now."""

import functools
import importlib
import sys
import textwrap

import pytest

import ringlab as rl
from ringlab.verdicts import BadInput, RankException

FACTORS = """
import functools
import threading

import more_factors

lock = threading.Lock()
table = b"x" * 17 * 2**20
scale = 1
calls = 0

def ring(chunks, rank, send, recv):
    chunks = more_factors.rl.ring_allreduce(chunks, rank, send, recv)
    for i in range(len(chunks)):
        chunks[i] *= scale * more_factors.SCALE
    return chunks

def program(comm):
    return [scale, more_factors.SCALE, comm.rank]

def count():
    global calls
    calls += 1

def fails(comm):
    return divide(comm.rank)

def divide(rank):
    return 1 // rank

@functools.cache
def fibonacci(n):
    return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)
"""
MORE = """
import ringlab as rl
import factors

SCALE = 1

def scale_now():
    return SCALE * factors.scale
"""


@pytest.fixture
def files(tmp_path, monkeypatch):
    """Two files that import each other, loaded: (their folder, factors, more_factors)."""
    (tmp_path / "factors.py").write_text(FACTORS, encoding="utf-8")
    (tmp_path / "more_factors.py").write_text(MORE, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    yield tmp_path, importlib.import_module("factors"), importlib.import_module("more_factors")
    for name in ("factors", "more_factors"):
        sys.modules.pop(name)


def test_ranks_use_the_values_that_the_kernel_has(files):
    _, factors, more_factors = files
    factors.scale, more_factors.SCALE = 100, 3
    assert rl.run(factors.ring).outputs[2][0] == 1111 * 300
    assert rl.launch(factors.program, ranks=2) == [[100, 3, 0], [100, 3, 1]]
    assert rl.launch(lambda comm: more_factors.scale_now() + comm.rank, ranks=2) == [300, 301]


@pytest.mark.parametrize("edit", ["\nscale = 7\n", "\ndef half_typed(:\n"])
def test_a_file_that_is_being_edited_changes_nothing_before_it_is_loaded_again(files, edit):
    folder, factors, _ = files
    (folder / "factors.py").write_text(FACTORS + edit, encoding="utf-8")
    assert rl.launch(factors.program, ranks=2) == [[1, 1, 0], [1, 1, 1]]


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_what_a_rank_sets_in_a_module_its_functions_see(files, wire):
    _, factors, more_factors = files

    def program(comm):
        factors.count()
        factors.count()
        factors.scale = comm.rank + 7
        return factors.calls, more_factors.scale_now()

    assert rl.launch(program, ranks=2, wire=wire) == [(2, 7), (2, 8)]
    assert (factors.calls, factors.scale) == (0, 1)


def test_a_module_that_is_handed_on_has_what_the_code_may_mean(files):
    _, _, more_factors = files
    modules = [more_factors]
    assert rl.launch(lambda comm: getattr(modules[0], "SC" + "ALE") + modules[0].scale_now(), ranks=2) == [2, 2]


def test_what_cannot_travel_of_a_module_is_named_when_it_is_used(files):
    _, factors, _ = files
    with pytest.raises(BadInput, match=r"^the function uses 'factors.lock', a lock, which cannot be sent"):
        rl.launch(lambda comm: factors.lock.acquire())
    with pytest.raises(BadInput, match=r"^the function carries 17 MiB to every rank, 'factors.table' alone 17 MiB"):
        rl.run(lambda chunks, rank, send, recv: len(factors.table))


def test_a_verdict_quotes_the_line_of_the_file_that_failed_as_it_was_loaded(files):
    folder, factors, _ = files
    for text in (FACTORS, FACTORS.replace("1 // rank", "15 // rank")):
        (folder / "factors.py").write_text(text, encoding="utf-8")
        importlib.reload(factors)
        with pytest.raises(RankException) as caught:
            rl.launch(factors.fails, ranks=2)
        number = 1 + text.splitlines().index("def divide(rank):") + 1
        assert caught.value.lines[1] == f"in divide, line {number}: {text.splitlines()[number - 1].strip()}"
        assert f'File "{folder / "factors.py"}", line {number}, in divide' in caught.value.full()


def test_functions_that_remember_their_results_travel_without_them(files):
    _, factors, _ = files

    @functools.lru_cache(maxsize=7)
    def program(comm):
        return factors.fibonacci(30) + comm.rank, program.cache_info().maxsize

    assert rl.launch(program, ranks=2) == [(832040, 7), (832041, 7)]


NOTEBOOK = """
    def lists(comm):
        !ls
    def times(comm):
        %time 5
    def shows(comm):
        display(500 + comm.rank)
"""


@pytest.mark.parametrize(("name", "uses"), [("lists", "get_ipython"), ("times", "get_ipython")])
def test_a_function_that_needs_the_notebook_is_told_so(name, uses):
    from IPython.core.interactiveshell import InteractiveShell

    shell = InteractiveShell()
    shell.run_cell(textwrap.dedent(NOTEBOOK))
    with shell.builtin_trap, pytest.raises(BadInput) as caught:
        rl.launch(shell.user_ns[name])
    assert str(caught.value) == f"{name} uses {uses}, and ranks have no notebook\nleave out lines with ! and %"


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
@pytest.mark.parametrize("imports", ["", "from IPython.display import display"])
def test_display_prints_on_a_rank(imports, wire, capsys):
    from IPython.core.interactiveshell import InteractiveShell

    shell = InteractiveShell()
    shell.run_cell(imports + textwrap.dedent(NOTEBOOK))
    with shell.builtin_trap:
        rl.launch(shell.user_ns["shows"], ranks=2, wire=wire)
    printed = capsys.readouterr().out
    assert "500" in printed and "501" in printed
    assert shell.user_ns.get("display") is not print


def test_a_users_own_display_is_not_replaced():
    from IPython.core.interactiveshell import InteractiveShell

    shell = InteractiveShell()
    shell.run_cell("def display(x): return 2 * x\ndef shows(comm): return display(500 + comm.rank)")
    with shell.builtin_trap:
        assert rl.launch(shell.user_ns["shows"], ranks=2) == [1000, 1002]


def test_a_world_in_a_function_is_named_as_its_author_writes_it():
    with rl.World(ranks=1) as world, pytest.raises(BadInput) as caught:
        rl.launch(lambda comm: world.run("ring"))
    assert str(caught.value) == (
        "the function uses 'world', and ranks cannot start ranks\nuse comm.allreduce there, or rl.run here"
    )
