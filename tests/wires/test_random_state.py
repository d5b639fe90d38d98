"""Simulated ranks draw the numbers that real ones do, even from the global generators."""

import random

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("idle", [0, 1, 300])  # collectives before the first use, across a refill of the state
def test_seeded_ranks_draw_what_real_ones_do(idle):
    def program(comm):
        for _ in range(idle):
            comm.barrier()
        np.random.seed(comm.rank)
        random.seed(comm.rank)
        drawn = []
        for _ in range(3):
            comm.barrier()
            drawn += [np.random.randn(), np.random.randint(100), random.gauss(0, 1), random.random()]
        return drawn

    assert list(rl.launch(program, 3, "virtual")) == list(rl.launch(program, 3, "pipe"))


def test_ranks_without_a_seed_draw_different_numbers():
    def program(comm):
        comm.barrier()
        return np.random.rand(), random.random()

    assert len(set(np.ravel(list(rl.launch(program, 4, "virtual"))))) == 8


def test_an_algorithm_may_agree_on_a_random_root():
    def star(chunks, rank, send, recv):
        np.random.seed(1)
        for i in range(len(chunks)):
            root = np.random.randint(len(chunks))
            if rank != root:
                send(chunks[i], root)
                chunks[i] = recv(root)
                continue
            others = [peer for peer in range(len(chunks)) if peer != rank]
            for peer in others:
                chunks[i] += recv(peer)
            for peer in others:
                send(chunks[i], peer)
        return chunks

    run = rl.run(star, wire="virtual")
    assert run.verdict is None and run.trace.provenance
    assert rl.check(star, ranks=[3, 4])


def test_pytorchs_generator_is_each_ranks_own():
    torch = pytest.importorskip("torch")

    def program(comm):
        import torch

        torch.manual_seed(comm.rank)
        comm.barrier()
        return torch.rand(1).item()

    expected = [torch.rand(1, generator=torch.Generator().manual_seed(rank)).item() for rank in range(3)]
    assert list(rl.launch(program, 3, "virtual", timeout=60)) == expected


def test_a_plan_leaves_the_generator_of_pytorch_alone():
    import torch

    before = torch.get_rng_state()
    str(rl.plan(16, 7e9, chip="A100", network="200G"))
    assert torch.equal(torch.get_rng_state(), before)
