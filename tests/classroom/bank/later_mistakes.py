"""Wrong answers for lessons 13 to 21, as edits of their solutions, with the small case of each worked out."""

from ringlab.classroom.feedback.example import NO_RESULT

IN_WORDS = object()  # the exercise has many correct results
SUMS = [[111, 222], [[333, 444, 555], [666, 777, 888]], [999]]
WEIGHT = "len(mine) / len(batch) * grad"


def sgd(*means, momentum=(0.5, 0.5, 0.5)):
    """The capstone's small job after steps on batches with these means."""

    def final(w, factor, v=0):
        for mean, mu in zip(means, momentum):
            v = mu * v + w - factor * mean
            w -= 0.1 * v
        return w

    return [[final(w, 1) for w in (1, 2, 3)], [final(w, 2) for w in (4, 5)]]


MISTAKES = [  # exercise, old text, new text, part of the case, expected value, actual value
    ("async_checkpoint", "tau / 2 + write", "tau / 2", "pause=5, write=400, mtbf=100000", [1000, 0.014], [1000, 0.01]),
    ("job_size", "4 * restart", "0", "cost=50, life=4000000, restart=300, budget=0.13", 400, 4 * 13**2),
    ("resync", "steps.argmax()", "(steps >= 0).argmax()", "Rank 1 has `step=8`",
     (8, [90, -9, 0.1]), (8, [80, -8, 0.1])),
    ("resync", "int(steps.argmax())", "comm.rank", "Rank 3 has `step=-1`", (7, [80, -8, 0.1]), NO_RESULT),
    ("blame", "not in waits", "in waits", "[(0, 3), (1, 0), (3, 2)]", 2, 3),
    ("mixing", "range(ranks)", "range(1)", "ranks=16", IN_WORDS, [[0, 1], [0, 4]]),
    ("nat", " - set(nat)", "", "ranks=6, nat=[0, 2, 4]", IN_WORDS, [[0, r] for r in range(1, 6)]),
    ("push_sum", "(value / 2, weight / 2)", "(value, weight)", "value=20, weight=1", (10 + 75, 2.5), (10 + 150, 4.5)),
    ("push_sum", "in sources]", "in [to]]", "value=8, weight=1", (4, 0.5), NO_RESULT),
    ("fedavg", "[(update, count)", "[(update, 1)", "counts=[10, 30]", [1 + 1, 2 - 6], [1 + 2, 2 - 4]),
    ("slow_link", "sorted(times)[len(times) // 2]", "max(times)", "(1, 2): [10, 900,", (5, 6), (1, 2)),
    ("mutants", "standard_normal", "random", "`[111, 220]` instead of `[111, 218]`", False, True),
    ("counterexample", "2**29, 2**29, -(2**30)", "4, 3, 2", "p=4", IN_WORDS, [4, 3, 2, 1]),
    ("fsdp", "math.ceil", "", "shapes=[(5, 10)], p=4, reshard=True", 3 * 20 * 8, 3 * 12.5 * 8),
    ("tensor_parallel", "@ B) + b", "@ B + b)", "`b=[100, 200]`", [[6 + 6 + 100, 12 + 20 + 6 + 200]], [[312, 638]]),
    ("tensor_parallel", " + (dH * U) @ C.T", "", "`dY=[[3, 1]]`", [[20 + 58, 27 + 8]], [[10 + 10, 10 + 5 + 12]]),
    ("pipeline", "min(m, start + limit)", "start + limit", "m=3, limit=2", IN_WORDS, "F0 F1 B0 B1 F2 F3 B2 B3"),
    ("sliding_window", "< window", "<= window", "`V=[[10], [20], [40]]`", [[10], [15], [30]], [[10], [15], [70 / 3]]),
    ("sliding_window", "-(-(window - 1) // n)", "comm.size", "window of 5", 3 * 384, 6 * 384),
    ("top_k_experts", "gate[i, j, None] * ", "", "`gates=[[0.5], [0.2], [0.1]]`",
     [[105, 110], [26, 28], [25, 26]], [[210, 220], [130, 140], [250, 260]]),
    ("bucketing", "+ size > cap", "+ size >= cap", "sizes=[4, 4, 4], cap=8", [[0, 1], [2]], [[0], [1], [2]]),
    ("bucketing", "request.wait()", "flat", "10**r", SUMS, [[1, 2], [[3, 4, 5], [6, 7, 8]], [9]]),
    ("bucketing", "grad.ravel()", "grad", "10**r", SUMS, NO_RESULT),
    ("overlap", "finishes = []", "finishes, grads = [], iter(list(grads))", "`sizes=[2, 1, 3, 2, 2]` and `cap=4`",
     [20, 30, 50], [50, 50.4, 50.8]),
    ("bf16_wire", "narrow(chunks[i]).astype(np.float32)", "chunks[i]", "[[101], [103], [105]]",
     [332, 344, 356], [332, 343, 356]),
    ("bf16_wire", "return p *", "return (p - 1) *", "magnitude=[256, 2560], p=4", IN_WORDS, [3, 30]),
    ("step_time", "nbytes / p", "nbytes", "sizes=[15], seconds=[0], cap=15, p=5, alpha=0, beta=10", 8 * 120, 8 * 600),
    ("resume", WEIGHT, "grad / comm.size", "`batches=[[1, 4, 10, 25]]`", sgd(10), sgd((13 + 4 + 10) / 3)),
    ("resume", '"step": step + 1', '"step": step', "'step': 1", [2], [1, 2]),
    ("resume", 'state["velocity"]', "[0 * w for w in job.params]", "on 2 ranks",
     sgd(10, 20, 30), sgd(10, 20, 30, momentum=(0.5, 0.5, 0))),
]  # fmt: skip
