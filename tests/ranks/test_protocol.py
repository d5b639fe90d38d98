"""mypy checks both sides against `protocol.py`. These tests check the sockets between them."""

import sys
from typing import get_args, get_type_hints

import pytest

import ringlab as rl
from ringlab.ranks import protocol
from ringlab.ranks.channel import Channel
from ringlab.ranks.serialization.shipping import ANY, OURS
from ringlab.ranks.supervision.watchdog import Watchdog


def by_tag(union, key):
    return {get_args(get_type_hints(kind)[key])[0]: kind for kind in get_args(union)}


def assert_declared(message, kind):
    assert kind.__required_keys__ <= message.keys() <= get_type_hints(kind).keys()


@pytest.fixture
def messages(monkeypatch):
    """Every message that the caller sends or receives, except GO."""
    seen, queue, receive = [], Channel.queue, Channel.receive

    def note(message):
        if message not in (None, protocol.GO):
            seen.append(message)
        return message

    monkeypatch.setattr(Channel, "queue", lambda self, message: queue(self, note(message)))
    monkeypatch.setattr(Channel, "receive", lambda self: note(receive(self)))
    return seen


@pytest.mark.posix
def test_every_message_has_exactly_the_declared_keys(messages):
    with rl.World(2) as world:
        world.run("ring", wire="shm")
        world.run(lambda chunks, rank, send, recv: chunks, wire="virtual")
        for wire in ("pipe", "virtual"):
            with pytest.raises(rl.verdicts.RankException):
                world.launch(lambda comm: 1 / 0, wire=wire)
            with pytest.raises(rl.verdicts.RankExited):
                world.launch(lambda comm: sys.exit(3), wire=wire)

    kinds = by_tag(protocol.Command, "do") | by_tag(protocol.Reply, "say") | by_tag(protocol.Task, "kind")
    values = [message["value"] for message in messages if message.get("say") == "done"]
    simulated = [value for value in values if isinstance(value, dict) and "programs" in value]
    tasks = [message["task"] for message in messages if "task" in message]
    failures = [value["failure"] for value in simulated if value["failure"]]
    assert (len(simulated), len(failures)) == (3, 2)
    for value in simulated:
        assert_declared(value, protocol.Simulated)
    tags = set()
    for message in messages + tasks + failures:
        tags.add(tag := message.get("do") or message.get("say") or message["kind"])
        assert_declared(message, kinds[tag])
        for frame in message.get("frames", ()):
            assert_declared(frame, protocol.Snapshot)
    assert tags == kinds.keys() - {"revoke", "failed", "dropped"}


def test_a_worker_refuses_an_unknown_command():
    with rl.World(1) as world:
        group = world.ready()
        order = {"do": "dance", "number": -1}
        group.ranks[0].channel.queue(order)
        with pytest.raises(rl.verdicts.NoResource, match="'dance'"):
            group.launcher.replies([0], order, 30)
        assert world.run("ring", [[2]]).outputs == [2]


def test_a_users_code_in_any_part_of_a_task_is_noticed(messages):
    class Noisy(rl.Network):
        def seconds(self, *arguments):
            sys.setrecursionlimit(500)
            return 0

    for network in (rl.Network(0, 0), Noisy(0, 0)):
        rl.run("ring", ranks=2, network=network)
    assert [message["origin"] for message in messages if message.get("do") == "call"] == [OURS, OURS, ANY, ANY]


def test_a_run_takes_as_long_as_its_slowest_rank(messages):
    run = rl.run("star", ranks=3)
    nanoseconds = [message["end"] - message["start"] for message in messages if message.get("say") == "done"]
    assert len(nanoseconds) == 3
    assert run.seconds == max(nanoseconds) / 1e9


def test_the_deadline_does_not_count_the_time_for_loading(monkeypatch):
    start_deadline = Watchdog.start_deadline

    def after_slow_loading(watchdog):
        watchdog._watch.seconds += 1000
        start_deadline(watchdog)
        watchdog.check_records({0, 1})  # even if the run ends before the first regular check

    monkeypatch.setattr(Watchdog, "start_deadline", after_slow_loading)
    assert rl.run("ring", ranks=2, timeout=2000, deadline=500).verdict is None


def test_a_call_that_fails_before_go_has_no_trace():
    class Unloadable:
        def __reduce__(self):
            return int, ("not a number",)

        def wrap(self, rank, send, recv, clock):
            return send, recv

    with rl.World(2) as world:
        world.run("ring")  # leaves events in the record
        with pytest.raises(rl.verdicts.RankException, match="not a number") as caught:
            world.run("ring", wraps=[Unloadable()])
    assert caught.value.trace is None


NOTING_BACKEND = """
from ringlab.ranks.backend import backend_of

class Noting(type(backend_of("pipe"))):
    def open(self, rank, *arguments):
        def note(word):
            with open(f"{__file__}.{rank}", "a") as file:
                print(word, file=file)

        wire = super().open(rank, *arguments)
        begin = wire.begin
        wire.begin = lambda *call: (note("begin"), begin(*call))
        wire.end = lambda: note("end")
        return wire
"""


def test_a_wire_is_told_that_a_call_has_ended_before_the_next_begins(tmp_path, monkeypatch):
    (tmp_path / "noting_backend.py").write_text(NOTING_BACKEND)
    monkeypatch.syspath_prepend(tmp_path)
    with rl.World(2, "noting_backend:Noting") as world:
        world.run("ring")
        world.run("ring")
    for rank in range(2):
        assert (tmp_path / f"noting_backend.py.{rank}").read_text().split()[:3] == ["begin", "end", "begin"]
