"""What a newcomer is likely to type gets a result, or advice that works."""

import functools

import numpy as np
import pytest
from sweeps import each_once

import ringlab as rl
from ringlab.__main__ import COMMANDS, main, parsed

RESULTS = {
    "flat list": lambda chunks: [x for chunk in chunks for x in chunk.tolist()],
    "flat tuple of NumPy scalars": lambda chunks: tuple(x for chunk in chunks for x in chunk),
    "list of lists": lambda chunks: [chunk.tolist() for chunk in chunks],
    "lists and arrays": lambda chunks: [chunks[0].tolist(), *chunks[1:]],
}
SCRIPT = """import ringlab as rl

def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank - k + 1) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks

def main():
    print(rl.run(my_ring))

"""
GUARD = 'if __name__ == "__main__":'


def returning(convert):
    def algorithm(chunks, rank, send, recv):
        p = len(chunks)
        for step in range(2 * p - 2):
            send(chunks[(rank - step) % p], (rank + 1) % p)
            c, came = (rank - step - 1) % p, recv((rank - 1) % p)
            chunks[c] = chunks[c] + came if step < p - 1 else came
        return convert(chunks)

    return algorithm


@pytest.mark.parametrize("wire", ["virtual", "pipe"])
@pytest.mark.parametrize("form", RESULTS)
def test_a_result_in_lists_is_accepted(form, wire):
    for size, dtype in ((7, "f8"), (3, "f4"), (2, "i8"), (0, "f8")):
        inputs = np.arange(3 * size, dtype=dtype).reshape(3, size)
        run = rl.run(returning(RESULTS[form]), inputs, wire=wire)
        assert run.words == "every rank holds the sum" and run.outputs[1].dtype == dtype
        assert run.outputs[1].tolist() == inputs.sum(axis=0).tolist()


@pytest.mark.slow
@pytest.mark.parametrize("form", RESULTS)
def test_the_checker_and_a_communicator_accept_it_too(form):
    algorithm = returning(RESULTS[form])
    assert rl.check(algorithm).passed
    sums = rl.launch(lambda comm: comm.allreduce(np.arange(2), algorithm=algorithm).tolist(), 3)
    assert sums == [[0, 3]] * 3


@pytest.mark.parametrize("value", [["a", "b"], [None, None], [1, [2]], [{}], [[[1], [2, 3]]]])
def test_a_list_of_something_else_is_refused(value):
    with pytest.raises(rl.WrongResult, match="returned list"):
        rl.run(lambda *_: value, wire="virtual")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "command"),
    each_once(
        ["print(rl.run(my_ring))", "main()", "rl.check(my_ring)", "rl.launch(print)"],
        ["run", "run --wire virtual", "check"],
    ),
)
def test_a_script_needs_no_main_guard(command, line, tmp_path):
    script = tmp_path / "homework.py"
    for ending in (line, f"{GUARD}\n    {line}"):
        script.write_text(SCRIPT + ending, encoding="utf-8")
        assert main([*command.split(), f"{script}:my_ring"]) == 0
    script.write_text(SCRIPT.replace("+= recv", "-= recv") + line, encoding="utf-8")
    assert main([*command.split(), f"{script}:my_ring"]) == 1


def error_of(line, capsys):
    with pytest.raises(SystemExit, match="2"):
        parsed(line.split())
    return capsys.readouterr().err.partition("error:")[2]


@pytest.mark.parametrize("command", ["", "bench virtual", *(name for name in COMMANDS if name != "lab")])
@pytest.mark.parametrize("words", ["--bogus mean", "-z 3", "--bogus", "--bogus=1"])
def test_an_unknown_option_is_named(command, words, capsys):
    assert words.replace("=", " ").split()[0] in error_of(f"{command} {words}", capsys)


@pytest.mark.parametrize(
    ("line", "blamed"),
    [
        ("run --ran x", "--ranks"),
        ("run --round -1 --size x", "--size"),
        ("run -oa.svg rong", "rong"),
        ("torchrun --ranks x train.py --lr 1", "--ranks"),
        ("bench --quick rong --turns 1", "rong"),
    ],
)
def test_other_mistakes_are_not_blamed_on_an_option(line, blamed, capsys):
    error = error_of(line, capsys)
    assert blamed in error and "unrecognized" not in error


@pytest.mark.parametrize("keyword", ["group", "args", "kwargs", "shift", "servers"])
def test_an_option_of_the_algorithm_points_to_partial(keyword):
    with pytest.raises(rl.BadInput, match=r"functools\.partial"):
        rl.run("hierarchical", **{keyword: 4})
    assert rl.run(functools.partial(rl.hierarchical_allreduce, group=4), ranks=8, wire="virtual").verdict is None


@pytest.mark.parametrize("keyword", ["rounding", "title", "group", "servers"])
def test_the_advice_to_use_partial_states_its_condition(keyword):
    with pytest.raises(rl.BadInput, match=r"if your algorithm has that option.*functools\.partial"):
        rl.run("ring", **{keyword: 2})


def test_a_function_with_further_parameters_points_to_partial():
    with pytest.raises(rl.BadInput, match=r"functools\.partial"):
        rl.run(lambda chunks, rank, send, recv, scale: chunks)
