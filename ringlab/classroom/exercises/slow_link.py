"""`find_slow_link(samples)`: which link of a cluster is slower than it should be.

samples: {(src, dst): microseconds of the same message, sent five times}. Four ranks share a host. Links between hosts
are slow by nature, any message may be late once, and one link is always slower than others of its kind. Judged on
clusters that the learner has not seen. The times are made from seeds; no cluster was measured.
"""

from statistics import median

from ...numerics.seeded import random_bits
from ..feedback.example import Example, literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import results_of
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, wrong
from ..harness.run_program import require_signature

PER_HOST, TURNS = 4, 5
INSIDE, BETWEEN, SICK, LATE = 10, 100, 4, 900  # microseconds, times as long, microseconds
CASES = (  # hosts, the slow link, the one that is late once, seed, and any other constants of `samples`
    (2, (5, 6), (1, 2), 1),
    (3, (0, 1), (9, 10), 2),
    (4, (11, 12), (5, 6), 3),
    (2, (2, 3), (7, 0), 4),
    (4, (13, 14), (3, 4), 5),
    (2, (3, 4), (0, 1), 6),  # one of only two links between hosts
    (2, (7, 0), (3, 4), 7, 40, 120),
    (3, (1, 2), (4, 5), 8, 3, 900),  # its excess is less than the noise between hosts
    (2, (6, 7), (6, 7), 9, 30, 90, 12),  # slower than the links between hosts
    (3, (4, 5), (0, 1), 10, 200, 5000, 2.5),
    (5, (19, 0), (9, 10), 11, 5, 20, 2.5),
)


def samples(hosts=2, sick=(1, 2), late=(5, 6), seed=0, inside=INSIDE, between=BETWEEN, slowdown=SICK):
    """The times of a ring's links through so many hosts: `sick` is slow every time, `late` once."""
    ranks = PER_HOST * hosts
    links = [(rank, (rank + 1) % ranks) for rank in range(ranks)]
    found = {}
    for link, draws in zip(links, random_bits(seed, (ranks, TURNS)).tolist()):
        usual = between if link[0] // PER_HOST != link[1] // PER_HOST else inside
        usual *= slowdown if link == sick else 1
        found[link] = [round(usual * (1 + draw % 1000 / 5000)) for draw in draws]
        if link == late:
            found[link][seed % TURNS] = LATE * between // BETWEEN
    return found


def fresh(rng):
    """Questions that can flag a graded answer, by milestone."""

    def case(end):
        hosts = int(rng.integers(2, 5))
        ranks, sick = PER_HOST * hosts, PER_HOST * int(rng.integers(hosts)) + end
        late = (sick + int(rng.integers(1, ranks))) % ranks
        return hosts, (sick, (sick + 1) % ranks), (late, (late + 1) % ranks), int(rng.integers(6, 10**6))

    inside = [case(int(rng.integers(PER_HOST - 1))) for _ in range(3)]
    return {"a link inside a host": inside, "a link between hosts": [case(PER_HOST - 1) for _ in range(3)]}


MILESTONES = split(CASES, "a link inside a host", lambda hosts, sick, *_: sick[1] % PER_HOST, "a link between hosts")


@judged
def check(find_slow_link, questions=CASES):
    """An Outcome: whether the slow link is found in clusters of 8 to 20 ranks, be it inside a host or between two."""
    require_signature(find_slow_link, "samples")
    clusters = [samples(*case) for case in questions]
    labels = [f"with {PER_HOST * hosts} ranks it" for hosts, *_ in questions]

    def example(result, cluster):
        sick = questions[clusters.index(cluster)][1]
        return Example(
            f"`find_slow_link({cluster})`", tuple(sick), tuple(result) if isinstance(result, list) else result
        )

    cases = [(cluster,) for cluster in clusters]
    answers = results_of("find_slow_link(samples)", find_slow_link, cases, listed(find_slow_link), labels, example)
    for said, cluster, (hosts, sick, *_) in zip(answers, clusters, questions):
        where = f"{PER_HOST * hosts} ranks"
        if said != list(sick):
            fix = (
                "The slow link is slower in every timing than the others of its kind: within a host, or between hosts."
            )
            point_to(example=example(said, cluster), fix=fix)
            return wrong(_wrong(said, sick, cluster, where))
    return Outcome(True, f"passed: found the slow link in {len(clusters)} of {len(clusters)} new clusters")


def _wrong(said, sick, cluster, where):
    """What is wrong, and what to look at: the link was late once, slow by nature, or the answer is no link."""
    link = next((link for link in cluster if said == list(link)), None)
    if link is None:
        back = said == list(sick[::-1])
        hint = (
            "The direction is reversed: a link goes from its first rank to its second."
            if back
            else "The links are the keys of `samples`."
        )
        text = f"with {where} your function returns {literal(said)}, which is not one of the links\n{hint}"
        return Diagnosis(text, f"the result is not one of the links\n{hint}")
    times = cluster[link]
    if max(times) > 2 * median(times):
        hint = "Only one of its messages was delayed."
    elif link[1] % PER_HOST == 0:
        hint = "That is normal for a link between hosts."
    else:
        hint = "That is normal for a link within a host."
    took = f"took {', '.join(map(str, times))} us\n{hint}"
    return Diagnosis(f"with {where} your function returns {link}, which {took}", f"your link {took}")
