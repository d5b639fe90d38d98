"""Overlap: real threads in real processes, the sums right whoever reduces, and what nothing hides.

Times are compared only where they must be in this order whatever the machine does meanwhile.
"""

import threading
import time
from dataclasses import replace
from itertools import pairwise
from types import SimpleNamespace

import numpy as np
import pytest
from plotly.graph_objects import Figure

import ringlab as rl
from ringlab.legacy.overlap import devices, one_step, reducers
from ringlab.training import handwritten, model
from ringlab.training.buckets import plan
from ringlab.verdicts import BadInput, Mismatch, RankException, machine

FOUR = plan([1000] * 4, cap=4000, first=4000)
QUICK = one_step.Waits(0.04)
LINKS = rl.Network(alpha=5e-4, beta=1e-7)


@pytest.fixture(scope="module")
def threaded():
    """One step over emulated links. Events make bucket 0 travel while bucket 1 is computed, under any load."""

    class Device(one_step.Waits):
        def prepare(self, *args):
            for bucket, gradient in enumerate(super().prepare(*args)):
                if bucket == 1:
                    Reducer.computing.set()
                    Reducer.reduced.wait()
                yield gradient

    class Reducer(reducers.REDUCERS["thread"]):
        def __init__(self, comm):
            Reducer.computing, Reducer.reduced = threading.Event(), threading.Event()

            def allreduce(array, **options):
                Reducer.computing.wait()
                comm.allreduce(array, **options)
                Reducer.reduced.set()

            super().__init__(SimpleNamespace(allreduce=allreduce))

    return replace(one_step.step(FOUR, by=Reducer, device=Device(0.2), network=LINKS), by="thread")


# -- what runs -------------------------------------------------------------------------------------------------


def test_buckets_travel_while_backward_works(threaded):
    assert threaded.verdict is None
    assert threaded.right
    for rank in range(4):
        works, sends = threaded.of(rank, "backward"), threaded.of(rank, "all-reduce")
        assert {span.thread for span in works} == {0} and {span.thread for span in sends} == {1}
        assert [span.bucket for span in works] == [span.bucket for span in sends] == [0, 1, 2, 3]
        for made, sent in zip(works, sends, strict=True):
            assert sent.start >= made.end, "no bucket leaves before it is full"
        for before, after in pairwise(sends):
            assert after.start >= before.end, "one at a time"
    assert any(sent.start < threaded.of(sent.rank, "backward")[-1].start for sent in threaded.spans if sent.thread)


def test_the_last_bucket_is_exposed_whatever_the_machine_does(threaded):
    for rank in range(4):
        over, last = threaded.of(rank, "backward")[-1], threaded.of(rank, "all-reduce")[-1]
        assert last.start >= over.end
        assert threaded.exposed(rank) >= last.end - last.start > 0
    # six messages of a quarter of the bucket, one after the other, cannot take less on links that are emulated
    assert threaded.exposed() >= 6 * (LINKS.alpha + 1000 * LINKS.beta)
    assert threaded.model().exposed == pytest.approx(6 * (LINKS.alpha + 1000 * LINKS.beta))
    assert threaded.seconds >= threaded.model().seconds


def test_sums_show_who_is_in_them(threaded):
    assert threaded.sums == (1111, 2222, 3333, 4444)
    assert repr(threaded).startswith(
        "4 buckets, 4 ranks, emulated links, emulated device: they travel while backward works, all but the last"
    )


def test_buckets_that_queue_up_are_counted(threaded):
    """Backward is over after 4 s, and each bucket takes the links 2.5 s: two have not begun by then."""
    spans = [one_step.Span(0, "backward", i, 0, i, i + 1) for i in range(4)]
    spans += [one_step.Span(0, "all-reduce", i, 1, 1 + 2.5 * i, 3.5 + 2.5 * i) for i in range(4)]
    slow = replace(threaded, ranks=1, spans=tuple(spans))
    assert "4 buckets, 1 rank, " in repr(slow)
    assert repr(slow).endswith("they travel while backward works, all but the last 2")


def test_the_device_waits_as_long_as_it_says_and_uses_no_core(threaded):
    for rank in range(4):
        assert threaded.backward(rank) >= 0.2
        spans = threaded.of(rank, "backward")
        assert sum(span.end - span.start for span in spans[:2]) >= 0.1  # half of the bytes, half of the time
    assert threaded.cpu > 0


def test_the_table_has_the_model_beside_what_was_measured(threaded):
    lines = threaded.table(rank=2).split("\n")
    assert lines[0] == "rank 2, times in ms"
    assert lines[1].split() == ["bucket", "MiB", "ready", "start", "end", "model:", "start,", "end"]
    assert [line.split()[0] for line in lines[2:6]] == ["0", "1", "2", "3"]
    assert lines[2].split()[-2:] == ["50.0", "53.6"]
    assert lines[5].endswith("<- full only when backward is over")
    assert lines[6].startswith(f"backward worked {1e3 * threaded.backward(2):.1f} ms")
    assert lines[6].endswith("(model 3.6)")


@pytest.mark.parametrize("wire", ["pipe", "shm"])
def test_reducing_on_the_thread_that_computes_is_found_out(wire):
    step = one_step.step(FOUR, by="same thread", device=QUICK, wire=wire)
    assert step.right
    assert step.verdict == "FAKE_OVERLAP"
    assert repr(step).endswith("fake overlap, backward stands still while they travel (on one thread)")
    for rank in range(4):
        reducing = sum(span.end - span.start for span in step.of(rank, "all-reduce"))
        assert step.exposed(rank) >= reducing, "all of it is exposed"


def test_reducing_afterwards_overlaps_nothing():
    step = one_step.step(FOUR, by="afterwards", device=QUICK)
    assert (step.right, step.verdict) == (True, "NO_OVERLAP")
    assert step.model() is None
    assert "model" not in step.table()


@pytest.mark.parametrize("ranks", [1, 2, 3, 8])
def test_any_number_of_ranks(ranks):
    step = one_step.step(FOUR, ranks, device=QUICK)
    assert step.right
    assert step.sums[0] == {1: 1, 2: 11, 3: 111, 8: 36}[ranks]


def test_a_reducer_of_ones_own_is_timed_and_judged_like_ours():
    class Mine:
        """Looks busy with threads, and waits for each."""

        def __init__(self, comm):
            self.comm = comm

        def ready(self, bucket, array):
            work = threading.Thread(
                target=self.comm.allreduce, args=(array,), kwargs={"out": array}, name="ringlab mine"
            )
            work.start()
            work.join()

        def finish(self):
            pass

    step = one_step.step(FOUR, by=Mine, device=QUICK)
    assert (step.by, step.right) == ("Mine", True)
    assert {span.thread for span in step.of(0, "all-reduce")} == {1}, "on threads of its own"
    assert step.verdict == "FAKE_OVERLAP"
    assert repr(step).endswith("fake overlap, backward stands still while they travel")
    assert step.exposed() >= sum(span.end - span.start for span in step.of(step.slowest, "all-reduce"))


def test_a_reducer_that_forgets_a_bucket_gives_wrong_sums():
    class Forgets(reducers.Afterwards):
        def ready(self, bucket, array):
            if bucket:
                super().ready(bucket, array)

    step = one_step.step(FOUR, by=Forgets, device=QUICK)
    assert (step.verdict, step.sums[:2]) == ("WRONG_RESULT", (1, 2222))
    assert "WRONG" in repr(step)


def test_what_goes_wrong_on_the_thread_is_told():
    class Breaks(reducers.AsReady):
        def _work(self):
            try:
                raise ZeroDivisionError("on the thread")
            except ZeroDivisionError as error:
                self._error = error

    with pytest.raises(RankException, match="ZeroDivisionError: on the thread"):
        one_step.step(FOUR, 2, by=Breaks, device=QUICK)


# -- the order of calls ----------------------------------------------------------------------------------------

SWAPPED = {1: [1, 0, 2, 3]}


def test_another_order_on_one_rank_is_a_mismatch_that_names_the_bucket():
    with pytest.raises(Mismatch, match=r"rank 1 in its 3rd \(bucket 1, sum of float32 \(1000,\)\)"):
        one_step.step(FOUR, by="as ready", device=QUICK, order=SWAPPED)


def test_without_names_equal_shapes_are_mixed_up_in_silence():
    step = one_step.step(FOUR, by="as ready", device=QUICK, order=SWAPPED, names=False)
    assert step.verdict == "WRONG_RESULT"
    assert step.sums == (1121, 2212, 3333, 4444)


def test_without_names_other_shapes_are_still_found():
    uneven = plan([1000, 1000, 500, 1000], cap=2000, first=2000)
    with pytest.raises(Mismatch):
        one_step.step(uneven, by="as ready", device=QUICK, order=SWAPPED, names=False)


def test_calling_in_the_order_of_the_plan_makes_any_order_right():
    step = one_step.step(FOUR, device=QUICK, order={1: [1, 0, 2, 3], 3: [3, 2, 1, 0]})
    assert step.right
    sent = [span.start for span in step.of(3, "all-reduce")]
    assert min(sent) >= max(span.end for span in step.of(3, "backward")), "the first of the plan came last"


def rows(step, rank):
    """The cells of the table's rows, without the model's."""
    return [line.split()[:5] for line in step.table(rank).split("\n")[2:-1]]


REVERSED = {0: [3, 2, 1, 0], 1: [3, 2, 1, 0]}


@pytest.mark.parametrize("by", ["as ready", "same thread", "afterwards"])
def test_times_belong_to_the_bucket_that_travelled(by):
    step = one_step.step(FOUR, 2, by, QUICK, order=REVERSED)
    for rank in range(2):
        assert [span.bucket for span in step.of(rank, "all-reduce")] == [3, 2, 1, 0]
        assert [row[0] for row in rows(step, rank)] == ["0", "1", "2", "3"]
        for _, _, ready, start, end in rows(step, rank):
            assert float(ready) <= float(start) <= float(end)
    assert step.table().split("\n")[2].endswith("<- full only when backward is over")


def test_buckets_in_another_order_are_not_those_of_the_model():
    step = one_step.step(FOUR, 2, device=QUICK, network=LINKS, order=REVERSED)
    assert (step.model(), step.slowed) == (None, False)
    assert [span.bucket for span in step.of(0, "all-reduce")] == [0, 1, 2, 3]
    assert step.late() == 4


class InHalves(reducers.Afterwards):
    """Two all-reduces for each bucket, the last bucket first."""

    def finish(self):
        for _, array in reversed(self._waiting):
            for half in (array[:500], array[500:]):
                half[:] = self.comm.allreduce(half)


class ByCopies(reducers.Afterwards):
    """Of each bucket a copy travels, and the sum comes back into it."""

    def finish(self):
        for _, array in reversed(self._waiting):
            self.comm.allreduce(array.copy(), out=array)


class Fused(reducers.Afterwards):
    """One all-reduce for all of them."""

    def __init__(self, comm):
        super().__init__(comm)
        comm.allreduce(np.ones(1))  # before there is any bucket

    def finish(self):
        arrays = [array for _, array in self._waiting]
        for array, total in zip(arrays, np.split(self.comm.allreduce(np.concatenate(arrays)), 4), strict=True):
            array[:] = total


@pytest.mark.parametrize(
    ("by", "buckets", "late"), [(InHalves, [3, 3, 2, 2, 1, 1, 0, 0], 4), (ByCopies, [3, 2, 1, 0], 4), (Fused, [3], 1)]
)
def test_a_reducer_may_call_as_often_as_it_likes(by, buckets, late):
    step = one_step.step(FOUR, 2, by, QUICK)
    assert step.right
    assert [span.bucket for span in step.of(1, "all-reduce")] == buckets
    assert [row[3] == "-" for row in rows(step, 1)] == [number not in buckets for number in range(4)]
    assert step.late() == late
    assert len(step.gantt().data) == len(step.gantt(step).data) == 3


# -- a backward that computes ----------------------------------------------------------------------------------

SMALL = one_step.Computes((64, 48, 48, 10), images=32)


@pytest.mark.parametrize("by", ["thread", "afterwards"])
def test_a_numpy_backward_gives_the_sum_of_all_ranks_gradients(by):
    buckets = plan(SMALL.shapes, cap=8000, first=2000)
    step = one_step.step(buckets, by=by, device=SMALL)
    assert step.right
    assert len(buckets) > 2
    assert "numpy backward" in repr(step)


def test_a_numpy_backward_makes_the_gradients_of_the_model_from_the_last_layer_on():
    params = [p.astype(np.float32) for p in devices.starting(SMALL.layers)]
    images, labels = handwritten.digits()
    mine = np.arange(1, 1 + 32 * 3, 3)
    found = list(SMALL.prepare(1, 3, [], []))
    wanted = model.gradients(params, images[mine].astype(np.float32), labels[mine])
    assert [part.shape for part in found] == [shape for _, shape in reversed(SMALL.shapes)]
    for part, gradient in zip(found, reversed(wanted), strict=True):
        np.testing.assert_array_equal(part, gradient)
        assert part.dtype == np.float32


def test_a_comparison_says_what_the_thread_hid():
    compared = one_step.compare(FOUR, 2, one_step.Waits(0.05), repeats=1)
    assert [one.by for one in compared] == ["afterwards", "same thread", "thread"]
    lines = compared.table().split("\n")
    assert [line.split("  ")[0] for line in lines[1:4]] == ["afterwards", "same thread", "thread"]
    ways = {one.by: one for one in compared}
    gained = ways["afterwards"].seconds - ways["thread"].seconds
    assert compared.gain == pytest.approx(gained / ways["afterwards"].exposed())
    assert lines[4].startswith("the thread made the step ")


def test_a_comparison_says_how_much_shorter_the_thread_made_the_step(monkeypatch):
    compared = one_step.Comparison()
    for gain, words in ((0.04, "no shorter"), (0.86, "shorter by 86 % of what was exposed afterwards")):
        monkeypatch.setattr(one_step.Comparison, "gain", gain)
        assert compared.gain_in_words().split("\n")[0] == f"the thread made the step {words}"


@pytest.mark.parametrize("by", ["thread", "afterwards"])
def test_a_thread_saves_none_of_the_processor_time_of_the_backward_pass(by):
    class Busy(one_step.Waits):
        def prepare(self, *args):
            end = time.process_time() + 0.02
            while time.process_time() < end:
                pass
            yield from super().prepare(*args)

    step = one_step.step(FOUR, 2, by, Busy(0))
    assert step.cpu >= 2 * 0.02
    assert step.least == step.cpu / machine.cpus()


def test_a_comparison_of_other_ways_says_no_more_than_it_knows():
    compared = one_step.compare(FOUR, 2, one_step.Waits(0.01), ways=("same thread", "thread"), repeats=1)
    assert len(compared.table().split("\n")) == 3
    with pytest.raises(BadInput, match="over 'afterwards', and here are same thread, thread"):
        _ = compared.gain
    with pytest.raises(BadInput, match="repeats=0"):
        one_step.compare(FOUR, repeats=0)


def test_a_rank_that_is_none_has_no_times(threaded):
    for ask in (threaded.table, threaded.exposed, threaded.backward):
        with pytest.raises(BadInput, match="rank=9 is out of range\nuse a whole number from 0 to 3"):
            ask(9)


def test_a_step_that_other_programs_held_up_is_taken_again():
    def quickest(*steps):
        left = iter([SimpleNamespace(seconds=seconds, slowed=seconds > 5, right=right) for seconds, right in steps])
        return one_step._quietest(lambda: next(left)).seconds, len(list(left))

    assert quickest((5, True), (4, True)) == (5, 1), "a quiet one is enough"
    assert quickest((9, True), (4, True), (3, True)) == (4, 1)
    assert quickest((9, True), (8, True), (9, True), (1, True)) == (8, 1), "on a busy machine it ends, too"
    assert quickest((9, False), (4, True)) == (9, 1), "wrong sums are shown, not tried away"


def test_held_up_is_what_took_far_longer_than_it_needs(threaded):
    for by, needs in (("thread", 0.2036), ("afterwards", 0.2144), ("same thread", 0.2144)):
        for times, held_up in ((1.2, False), (1.3, True)):
            step = replace(threaded, by=by, spans=tuple(span._replace(end=times * needs) for span in threaded.spans))
            assert step.slowed is held_up
    assert not replace(threaded, network=None).slowed, "nobody knows how long that takes"
    busy = replace(threaded, spans=tuple(span._replace(end=span.end + 1) for span in threaded.spans))
    assert "held up by other programs" in busy.gantt(threaded).layout["title"]["text"].replace("<br>", " ")


# -- large plans, views, nonsense ------------------------------------------------------------------------------


def test_a_plan_of_gigabytes_runs_with_a_thousandth_of_its_numbers():
    buckets = plan("gpt2-small")
    step = one_step.step(buckets, 2, device=one_step.Waits(0.1), network=rl.Network(1e-5, 1e-10), shrink=1000)
    assert step.right
    assert step.network.beta == 1e-10, "as it was given"
    last = step.of(0, "all-reduce")[-1]
    assert last.end - last.start >= buckets[-1].nbytes * 1e-10 * 0.999  # 2 (P-1)/P = 1 times the bytes
    assert step.table().split("\n")[-2].split()[:2] == ["12", "168.3"]


def test_numbers_that_stand_for_many_are_as_much_slower_on_every_link():
    network = rl.Network(1, 2, links={(0, 1): (3, 4)}, groups=(2, 5, 6))
    assert one_step._slower(network, 10) == rl.Network(1, 20, links={(0, 1): (3, 40)}, groups=(2, 5, 60))


def test_the_gantt_draws_the_spans_that_were_noted(threaded):
    figure = threaded.gantt()
    assert repr(figure) == f"Gantt of {threaded!r}"
    drawn = Figure({"data": figure.data, "layout": figure.layout})  # plotly takes it
    backward, hidden, exposed = drawn.data
    assert (backward.name, exposed.name) == ("backward", "exposed all-reduce")
    assert list(backward.y) == [f"rank {rank} computes" for rank in range(4) for _ in range(4)]
    first = threaded.of(0, "backward")[0]
    assert backward.base[0] == pytest.approx(1e3 * first.start, abs=1e-3)
    assert backward.x[0] == pytest.approx(1e3 * (first.end - first.start), abs=1e-3)
    for rank in range(4):
        mine = [i for i, lane in enumerate(exposed.y) if lane == f"rank {rank} sends"]
        assert exposed.text[mine[-1]] == "3", "the tail bucket is marked"
        over = 1e3 * threaded.of(rank, "backward")[-1].end
        assert all(exposed.base[i] >= over - 1e-3 for i in mine)
        ends = [hidden.base[i] + hidden.x[i] for i, lane in enumerate(hidden.y) if lane == f"rank {rank} sends"]
        assert all(end <= over + 1e-3 for end in ends)
    assert figure._repr_mimebundle_()["text/plain"] == repr(figure)


def test_the_gantt_of_a_fake_overlap_hides_nothing():
    figure = one_step.step(FOUR, 2, by="same thread", device=QUICK).gantt()
    hidden = next(trace for trace in figure.data if trace["name"] == "hidden all-reduce")
    assert hidden["x"] == [None]


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        ({"by": "magic"}, "by='magic' is not known"),
        ({"shrink": 0}, "shrink=0"),
        ({"shrink": 1.5}, r"shrink=1\.5"),
        ({"plan": [100, 200]}, "a bucket plan"),
        ({"plan": []}, "a bucket plan"),
        ({"order": {0: [0, 1]}}, "every bucket once"),
        ({"order": {9: [0, 1, 2, 3]}}, "name ranks below 4"),
        ({"device": SMALL}, "the plan of its own shapes"),
        ({"ranks": 0}, "ranks=0"),
        ({"network": "fast", "shrink": 4}, "network='fast' is not a Network"),
    ],
)
def test_steps_that_cannot_be_are_refused(arguments, says):
    with pytest.raises(BadInput, match=says):
        one_step.step(**{"plan": FOUR, **arguments})
