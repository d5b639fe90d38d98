"""Training that sends less: the same replicas, fewer bytes, and each piece of what keeps it learning."""

import numpy as np
import pytest

import ringlab as rl
from ringlab import compression
from ringlab.training.compressed import Exchange, clipped
from ringlab.verdicts import BadInput, WrongResult


class Alone:
    """A comm of one rank."""

    rank, size = 0, 1

    def allreduce(self, x, algorithm):
        return x.copy()

    send = recv = None


def train(compress, epochs=2, **settings):
    return rl.training.train(wire="virtual", epochs=epochs, compress=compress, progress=False, **settings)


# ---- one exchange ----------------------------------------------------------------------------------------------------


def test_momentum_is_corrected_by_having_it_before_compression():
    """Lin et al. 2018, section 3.2, written out: u = m u + g; v = v + u; the largest of v goes out."""
    plan = compression.plan(compression.top_k(k=1), correct=True)
    exchange = Exchange(Alone(), plan, momentum=0.5)
    gradient, sent = [np.array([4.0, 3.0])], []
    for _ in range(3):
        sent.append(exchange.direction([np.zeros(2)], gradient)[0].tolist())
    # u: (4, 3), (6, 4.5), (7, 5.25);  v: (4, 3), (6, 7.5), (13, 5.25)
    assert sent == [[4, 0], [0, 7.5], [13, 0]]
    assert exchange.state["owed"][0].tolist() == [0, 5.25]


def test_masking_starts_momentum_again_where_something_was_sent():
    plan = compression.plan(compression.top_k(k=1), correct=True, mask=True)
    exchange = Exchange(Alone(), plan, momentum=0.5)
    sent = [exchange.direction([np.zeros(2)], [np.array([4.0, 3.0])])[0].tolist() for _ in range(3)]
    # u: (4, 3) -> (0, 3); (4, 4.5) -> (4, 0); (6, 3) -> (0, 3);  v: (4, 3), (4, 7.5), (10, 3)
    assert sent == [[4, 0], [0, 7.5], [10, 0]]
    assert exchange.state["speed"][0].tolist() == [0, 3]


def test_without_correction_momentum_comes_after_the_sum():
    exchange = Exchange(Alone(), compression.plan(compression.top_k(k=1)), momentum=0.5)
    way = exchange.direction([np.array([2.0, 2.0])], [np.array([4.0, 3.0])])
    assert way[0].tolist() == [5, 1]


def test_what_is_right_in_the_mean_owes_nothing_and_pays_older_debts_once():
    """The largest of (4, 3) first; then both by a method that draws lots, and only the second parameter keeps on."""
    largest, drawn = compression.top_k(k=1), compression.random_k(k=2, unbiased=True)
    exchange = Exchange(Alone(), compression.plan([(0, None, largest), (1, [0], drawn)]))
    sent = [[x.tolist() for x in exchange.sums([np.array([4.0, 3.0])] * 2)] for _ in range(3)]
    assert sent == [[[4, 0], [4, 0]], [[4, 6], [0, 6]], [[4, 3], [8, 0]]]
    assert {name: owed.tolist() for name, owed in exchange.state["owed"].items()} == {1: [0, 3]}


@pytest.mark.parametrize(
    ("method", "owes"),
    [
        (compression.random_k(0.5, unbiased=True), False),
        (compression.int8(stochastic=True), False),
        (compression.qsgd(), False),
        (compression.ternary(), False),
        (compression.random_k(0.5), True),
        (compression.int8(), True),
        (compression.sign(), True),
        (compression.low_rank(1), True),
    ],
    ids=repr,
)
def test_only_errors_that_shrink_are_fed_back_unless_it_is_asked_for(method, owes):
    said = [compression.plan(method, feedback).owes(method) for feedback in (None, True, False)]
    assert said == [owes, True, False]


def test_gradients_are_shortened_together():
    one, other = clipped([np.array([3.0]), np.array([[0.0, 4.0]])], 2.5)
    assert (one.tolist(), other.tolist()) == ([1.5], [[0, 2]])
    assert clipped([np.array([3.0])], 3)[0].tolist() == [3]
    exchange = Exchange(Alone(), compression.plan(None, clip=1))
    assert exchange.direction([np.zeros(2)], [np.array([30.0, 40.0])])[0] == pytest.approx([0.6, 0.8])


def test_an_exchange_goes_on_from_what_another_left():
    plan = compression.plan([(0, [0], compression.top_k(k=1)), (0, [1], compression.low_rank(1))], correct=True)
    gradients = [[np.array([4.0, 3 * n]), np.outer([1.0, n, 2, 5], np.arange(5.0)) + np.eye(4, 5)] for n in range(4)]
    whole = Exchange(Alone(), plan, 0.9)
    wanted = [whole.direction(g, g) for g in gradients]
    left = None
    for gradient, right in zip(gradients, wanted, strict=True):
        exchange = Exchange(Alone(), plan, 0.9, left=left)
        for found, sure in zip(exchange.direction(gradient, gradient), right, strict=True):
            np.testing.assert_array_equal(found, sure)
        left = exchange.state


def program(comm, plan):
    """Five steps of two parameters; (what all sent, what this rank owes, all its gradients)."""
    exchange, sums, mine = Exchange(comm, plan), 0, 0
    for step in range(5):
        gradients = [np.round(9 * np.sin(np.arange(n) * (comm.rank + 1.3) + step)) for n in (7, 40)]
        gradients[1] = gradients[1].reshape(8, 5)
        sent = exchange.sums(gradients)
        sums = sums + np.concatenate([x.ravel() for x in sent])
        mine = mine + np.concatenate([x.ravel() for x in gradients])
    return sums, np.concatenate([exchange.state["owed"][i].ravel() for i in range(2)]), mine


@pytest.mark.slow
@pytest.mark.parametrize(
    "method",
    [None, compression.top_k(0.1), compression.sign(), compression.qsgd(3), compression.low_rank(1)],
    ids=repr,
)
def test_what_all_ranks_sent_and_owe_are_all_gradients(method):
    returned = rl.launch(program, 4, args=(compression.plan(method, feedback=True),))
    sums, owed, gradients = zip(*returned, strict=True)
    assert len({x.tobytes() for x in sums}) == 1
    np.testing.assert_allclose(sums[0] + sum(owed), sum(gradients), atol=1e-11)


def test_low_rank_rides_the_ring_twice_with_the_numbers_that_it_counts():
    """Two rings, of n r + a vector of 7 numbers, and of m r: 2 (P - 1) / P of each, 8 bytes a number."""
    returned = rl.launch(program, 4, args=(compression.plan(compression.low_rank(1)),))
    assert sum(returned.sent) == 5 * 2 * 3 * (7 + 8 + 5) * 8
    assert sum(returned.messages) == 5 * 2 * 4 * 6


# ---- going downhill --------------------------------------------------------------------------------------------------


# ---- the digits ------------------------------------------------------------------------------------------------------


def test_bytes_and_times_of_a_training_are_those_of_its_messages():
    """96 gradients of 17,226 numbers and a count, 6 rounds each; on 10 Mbit/s a byte takes 0.8 us."""
    network = rl.Network(alpha=0, beta=8e-7)
    dense = train(None, network=network)
    steps = dense.steps
    assert dense.sent[-1] == steps * 6 * 17_227 * 8 + 2 * 6 * 8  # and once an epoch, how many steps it has
    assert dense.times[-1] == pytest.approx(dense.sent[-1] / 4 * 8e-7, rel=0.01)
    assert dense.coding == (0, 0)
    few = train(compression.top_k(0.01), network=network)
    places = sum(-(-size // 100) for size in (8192, 128, 8192, 64, 640, 10))
    assert few.sent[-1] - steps * 4 * 3 * places * 12 < 2000  # and how many images each step has
    assert 0 < few.coding[0] < few.coding[1]


def test_without_loss_compression_changes_nothing():
    plain, whole = train(None), train(compression.top_k(1))
    assert whole.replicas == plain.replicas == 1
    np.testing.assert_allclose(whole.weights, plain.weights, atol=1e-12)


@pytest.mark.parametrize("average", ["images", "ranks", "none"])
def test_averages_mean_the_same_compressed_or_not(average):
    settings = {"average": average, "shares": [1, 2, 3, 4], "rate": 0.01, "epochs": 1}
    np.testing.assert_allclose(
        train(compression.top_k(1), **settings).weights, train(None, **settings).weights, atol=1e-11
    )


@pytest.mark.parametrize("method", [compression.qsgd(), compression.random_k(0.1, unbiased=True)], ids=repr)
def test_methods_with_large_errors_learn_as_they_come(method):
    """With a memory their losses were 293 and NaN; a guess among ten digits has ln 10."""
    assert train(method).loss < 1 < np.log(10)


@pytest.mark.slow
def test_real_ranks_end_with_the_same_bits_as_virtual_ones():
    for method in (compression.top_k(0.01), compression.low_rank(2)):
        real = rl.training.train(epochs=2, compress=method, progress=False)
        virtual = train(method)
        assert real.replicas == virtual.replicas == 1
        assert real.sent == virtual.sent
        np.testing.assert_array_equal(real.weights, virtual.weights)


@pytest.mark.slow
def test_a_memory_makes_the_difference():
    """One number in a thousand, and matrices as one column times one row."""
    for method in (compression.top_k(0.001), compression.low_rank(1)):
        with_it, without = (train(compression.plan(method, feedback=f), epochs=8) for f in (True, False))
        assert with_it.sent == without.sent
        assert with_it.loss < without.loss / 2


def test_replicas_that_would_drift_end_the_training():
    import os

    drifting = compression.own(lambda x: x, lambda message: message * (1 + os.getpid() % 97 / 1e6))
    with pytest.raises(WrongResult, match=r"rank \d's weights differ from rank 0's, first in parameter 0"):
        rl.training.train(ranks=3, epochs=1, compress=drifting, progress=False)


@pytest.mark.parametrize(
    "compress",
    [compression.low_rank(1), compression.plan([(0, [0, 2], compression.int8())])],
    ids=["factors", "the others whole"],
)
def test_nobody_is_blamed_for_the_order_in_which_an_algorithm_adds(compress):
    """As without compression; and what goes round as codes is added in one order, whatever the algorithm."""
    assert train(compress, epochs=1, ranks=3, algorithm="pass_around").replicas == 3
    assert train(compression.int8(), epochs=1, ranks=3, algorithm="pass_around").replicas == 1


@pytest.mark.parametrize(
    ("compress", "said"),
    [
        ("top_k", "'top_k' is not a compression method\nmake one"),
        (compression.top_k(k=11), "k=11 of 10 elements"),
        ([(3, [5, 6], compression.sign())], "layers=6 of 6 parameters\nthey are numbered from 0 to 5"),
    ],
)
def test_what_is_no_way_to_compress_is_told(compress, said):
    with pytest.raises(BadInput, match=said):
        train(compress)


def test_low_rank_trains_the_layers_below_a_zero_initialized_layer():
    model = rl.training.model
    start = model.start((64, 16, 16, 10))
    start[-2][:] = 0  # the first gradient of every earlier layer is zero
    own = {"model": (model.scores, model.gradients), "params": start}
    run = rl.training.train(2, "virtual", epochs=1, compress=compression.low_rank(1), progress=False, **own)
    for before, after in zip(start, model.unflatten(run.weights, start), strict=True):
        assert np.abs(after - before).max() > 1e-3
