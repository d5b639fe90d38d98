"""The seams between the steps of `rl.run`: a backend's `execute`, the checker's hook, and the `Run` constructor."""

import threading

import numpy as np
import pytest

import ringlab as rl
from ringlab.classroom.exercises import precision
from ringlab.runs import run as steps
from ringlab.wires.record import RECV, SEND

BACKEND = """
from ringlab.backends import Backend
from ringlab.runs.spec import Outcome

class Instant(Backend):
    @staticmethod
    def execute(spec, probe):
        calls = map(zip, probe.kinds, probe.peers)
        programs = [[(kind, peer, 0, 8, 0.0, 1.0) for kind, peer in mine] for mine in calls]
        return Outcome([sum(spec.buffers)] * spec.ranks, programs, 1.0)
"""


def test_a_backend_may_replace_the_supervised_call(tmp_path, monkeypatch):
    (tmp_path / "instant_backend.py").write_text(BACKEND)
    monkeypatch.syspath_prepend(tmp_path)
    run = rl.run("ring", ranks=3, size=3, wire="instant_backend:Instant")
    assert (run.verdict, run.outputs[2].tolist(), run.sent, run.rounds) == (None, [111] * 3, (32,) * 3, 4)
    assert run.trace.holds(3) == rl.run("ring", ranks=3, size=3, wire="virtual").trace.holds(3)


def test_a_run_still_takes_a_mapping_for_its_trace():
    programs = [[(SEND, 1, 7, 8, 0.0, 1.0)], [(RECV, 0, 7, 8, 0.0, 1.0)]]
    about = {"op": "max", "clock": "virtual", "clock_error": 0.5, "source": [(7, "send(x, 1)")], "values": [[1], [2]]}
    trace = rl.Run("mine", [np.ones(1)] * 2, programs, None, ("done", None), 1.0, "pipe", about).trace
    assert {name: getattr(trace, name) for name in about} == about
    assert trace.algorithm == "mine"


def in_a_thread(call):
    results = []
    thread = threading.Thread(target=lambda: results.append(call()))
    thread.start()
    thread.join()
    return results[0]


WAYS = {
    "rl.run": lambda grads: rl.run("ring", grads, wire_dtype="fp16"),
    "another wire": lambda grads: rl.run("tree", grads, wire="pipe-blocking", wire_dtype="fp16"),
    "without values": lambda grads: steps._unrecorded("ring", grads, wire_dtype="fp16"),
    "a thread": lambda grads: in_a_thread(lambda: rl.run("ring", grads, wire_dtype="fp16")),
}


@pytest.mark.parametrize("way", WAYS)
def test_lesson_09s_checker_sees_every_run_of_an_answer(way, monkeypatch):
    monkeypatch.setattr(steps, "probe_of", None)  # neither a dry run nor a process may be started
    monkeypatch.setattr(steps, "run_real", None)
    grads = [np.float16([1, 2]), np.float16([10, 20])]
    run, (seen,) = precision._watched(WAYS[way], grads)
    assert (seen.wire, seen.inputs.tolist(), seen.results.tolist()) == ("float16", [[1, 2], [10, 20]], [[11, 22]] * 2)
    assert run.outputs[1].tolist() == [11, 22]


def test_the_hook_ends_with_its_block_even_after_an_error():
    def refuse(spec):
        raise LookupError(spec.ranks)

    with pytest.raises(LookupError, match="3"), steps._intercepted_by(refuse):
        rl.run("ring", ranks=3)
    assert rl.run("ring", ranks=3, wire="virtual").verdict is None
