"""The exam's six questions, in Markdown. Each function takes a structure, draws numbers, and simulates the answers.

All structures of a question have the same parts, steps and marks, so that variants take the same work.
"""

# ruff: noqa: ISC004  (the tests count the steps, so they notice a missing comma)

import itertools
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from random import Random
from typing import Any

import exam_runs as runs

RANKS = range(4)  # of the two rings that are traced by hand
RANK_NAMES = [f"rank {rank}" for rank in RANKS]
BANDWIDTHS = (10, 20, 25, 50)  # GB/s at which 1 MB takes a multiple of 10 µs
GROUP_BANDWIDTH = 100
MARGIN = 1.1  # the least ratio of two times of which students must pick the shorter


@dataclass(frozen=True)
class Part:
    """One lettered part of a question."""

    text: str
    steps: Sequence[str]  # of the worked solution: one mark each, with the result in bold
    form: str = ""  # a table to fill in, in place of empty space


@dataclass(frozen=True)
class Question:
    title: str
    text: str
    parts: Sequence[Part]

    @property
    def marks(self) -> int:
        return sum(len(part.steps) for part in self.parts)


def table(head: Sequence[str], *rows: Sequence[object]) -> str:
    """Return a Markdown table, in which short rows end in empty cells."""
    lines = [head, [":-:"] * len(head), *([*row, *[""] * (len(head) - len(row))] for row in rows)]
    return "\n\n" + "\n".join("| " + " | ".join(map(str, line)) + " |" for line in lines) + "\n\n"


def listed(values: Iterable[object], separator: str = ", ") -> str:
    return separator.join(map(str, values))


def links(latency: int, bandwidth: int) -> str:
    return f"Every link has a latency of {latency} µs and a bandwidth of {bandwidth} GB/s."


def per_megabyte(bandwidth: int) -> int:
    return runs.whole(1000 / bandwidth)


def trace(rng: Random, order: Sequence[int], shift: int) -> Question:
    successor = [order[(order.index(rank) + 1) % 4] for rank in RANKS]
    first = [(rank + shift) % 4 for rank in RANKS]
    rows = [rng.sample(range(1, 10), 4) for _ in RANKS]
    history = runs.trace_ring(list(zip(*rows)), successor, first)
    routes = [[rank for k in range(6) for rank in RANKS if history[rank][k][0] == c] for c in RANKS]
    owners = [route[3] for route in routes]

    def value(rank: int, k: int, chunk: int) -> int:
        return int(history[rank][k][1][chunk])

    def hop(k: int, c: int) -> str:
        src, dst = routes[c][k : k + 2]
        return f"{value(src, k, c)} + {rows[c][dst]} = {value(dst, k, c)}"

    return Question(
        "Trace a ring",
        f"Four ranks run a ring all-reduce. They are wired in the order {listed([*order, order[0]], ' → ')}, and send "
        "along the arrows. Each chunk is one number. The table gives the inputs, and the chunk that each rank sends "
        "in round 0. In every later round, a rank sends the chunk that it updated in the round before."
        + table(["", *RANK_NAMES], *([f"c{c}", *rows[c]] for c in RANKS), ["sends first", *(f"c{c}" for c in first)]),
        [
            Part(
                "Give all 16 values after the first two rounds (rounds 0 and 1).",
                [
                    f"c{c} travels {listed(routes[c][:3], ' → ')}: {hop(0, c)}, then {hop(1, c)}. "
                    f"Ranks 0 to 3 hold **{listed(value(rank, 1, c) for rank in RANKS)}**."
                    for c in RANKS
                ],
                table(["", *RANK_NAMES], *([f"c{c}"] for c in RANKS)),
            ),
            Part(
                "At the end of the reduce-scatter, which rank holds each complete chunk, and what is its value?",
                [
                    f"One more hop completes c0 to c3 on ranks **{listed(owners)}**.",
                    f"The last additions are {listed(hop(2, c).partition(' =')[0] for c in RANKS)}, which give "
                    f"**{listed(value(owners[c], 2, c) for c in RANKS)}**.",
                ],
                table(["", *(f"c{c}" for c in RANKS)], ["rank"], ["value"]),
            ),
        ],
    )


# A line of the listing -> its right text, its faulty text, and why that is a fault.
# Overwriting in line 7 is left out: all values would be equal, which is easier to trace.
FAULTS = {
    5: ("p - 1", "p - 2", "a sum needs $P - 1$ hops to include every rank, and this loop stops one short"),
    9: ("p - 1", "p - 2", "a complete chunk needs $P - 1$ hops to reach the others, and this loop stops one short"),
    11: ("=", "+=", "a complete chunk already includes every input, so adding counts some of them again"),
}


def diagnose(rng: Random, line: int, direction: int) -> Question:
    """Every variant has one fault of `FAULTS` and one wrong index, since an index is much harder to find."""
    ahead, behind = ("+", "-")[::direction]
    while True:
        start, wrong = rng.choices((1, 2, 3), k=2)
        owned = (start + direction) % 4
        other_start = (wrong - direction) % 4  # either loop's index can be changed to fit the other's
        if wrong not in (start, owned):  # with equal offsets, both loops would take the same route
            break
    right = ["def ring(chunks, rank, send, recv):", "    p = len(chunks)"]
    right += [f"    dst, src = (rank {ahead} 1) % p, (rank {behind} 1) % p"]
    for offset, operator in ((start, "+="), (owned, "=")):
        right += [
            f"    first = rank + {offset}",
            "    for k in range(p - 1):",
            f"        send(chunks[(first {behind} k) % p], dst)",
            f"        chunks[(first {behind} k {behind} 1) % p] {operator} recv(src)",
        ]
    right += ["    return chunks"]
    good, bad, reason = FAULTS[line]
    faulty = right.copy()
    faulty[line - 1], faulty[7] = right[line - 1].replace(good, bad), f"    first = rank + {wrong}"
    chunk = rng.choice(RANKS)
    early, halfway = runs.run_listing([*faulty[:7], faulty[-1]], 4, chunk)
    senders, final = runs.run_listing(faulty, 4, chunk)

    def follow(text: str, senders: list[int], offset: int, update: str, values: list[int]) -> Part:
        route = listed([*senders, (senders[-1] + direction) % 4], " → ")
        return Part(
            text,
            [
                f"c{chunk} starts where `(rank + {offset}) % 4` is {chunk}. Its {len(senders)} hops are **{route}**.",
                f"Each receiver {'adds' if '+=' in update else 'overwrites'}, "
                f"so ranks 0 to 3 hold **{listed(values)}**.",
            ],
            table(["route (as in a → b → …)", *RANK_NAMES], ["&nbsp;"]),
        )

    listing = "\n".join(f"{number:2}  {text}" for number, text in enumerate(faulty, 1))
    return Question(
        "Diagnose a faulty ring",
        "This function should be a ring all-reduce, with $P - 1$ rounds in each phase. It has two faults, and can be "
        "repaired by changing two of the lines 4, 5, 8, 9 and 11."
        f"\n\n```python\n{listing}\n```\n\n"
        "In (a) and (b), four ranks run this code with both faults in it. "
        "Each chunk is one number. At the start, every chunk is 1 on rank 0, "
        "10 on rank 1, 100 on rank 2 and 1000 on rank 3. A chunk's *route* lists the ranks that it visits, "
        "from its first sender to its last receiver.",
        [
            follow(
                f"Give the route of c{chunk} in the first loop, and its value on each rank after that loop.",
                early,
                start,
                faulty[6],
                halfway,
            ),
            follow(
                f"Give the route of c{chunk} in the second loop, and its value on each rank when the function returns.",
                senders[len(early) :],
                wrong,
                faulty[10],
                final,
            ),
            Part(
                "Name two lines to change, and rewrite them so that the function is right on four ranks.",
                [
                    f"Change line **{line}**, and either line 4 or line 8. Any other repair that "
                    "makes the function right on four ranks also earns all three marks, whichever lines it changes.",
                    f"In line {line}, {reason}. Write **`{right[line - 1].strip()}`**",
                    "The second loop must start with the chunk that the first completes. That is chunk "
                    f"`first {behind} 3`, modulo 4, with the `first` of line 4. "
                    f"So write **`first = rank + {other_start}`** in line 4, or **`{right[7].strip()}`** in line 8, "
                    "or anything equal modulo 4.",
                ],
            ),
        ],
    )


JOBS = {
    "reduce-scatter": "Every rank has another array of {} MB. Rank 0 needs only chunk c0 of the sum of these "
    "arrays, the next rank only the next chunk, and so on.",
    "all-gather": "Another array of {} MB in total is split into $P$ equal chunks, one on each rank. Every rank needs "
    "the whole array.",
}


def traffic(rng: Random, phase: str, grows: bool) -> Question:
    few = rng.choice([3, 4, 5, 6])
    p, later = (few, 2 * few) if grows else (2 * few, few)
    factors = [(a, b) for a, b in itertools.permutations(range(2, 7), 2) if b != 2 * a]  # or (a) and (b) would agree
    size, other = (20 * few * factor for factor in rng.choice(factors))
    width = rng.choice([2, 4])
    ring, second = runs.count(runs.RING, p, size), runs.count(runs.PHASES[phase], p, other)
    resized, star = runs.count(runs.RING, later, size), runs.count(runs.STAR, later, size)

    def product(counts: runs.Counts) -> str:
        return f"{counts.rounds} × {counts.message} = **{counts.sent} MB**"

    return Question(
        "Count rounds and bytes",
        f"A model is trained on $P$ = {p} ranks. Each rank's gradient has {size // width} million numbers "
        f"of {width} bytes each.",
        [
            Part(
                "A ring all-reduce sums the gradients. How large is one message, how many rounds are there, and how "
                "many MB does each rank send in all?",
                [
                    f"$S$ = {size // width} × {width} = {size} MB, so a message has {size} / {p} = "
                    f"**{ring.message} MB**.",
                    f"There are 2 × ({p} − 1) = **{ring.rounds}** rounds.",
                    f"Each rank sends {product(ring)}.",
                ],
            ),
            Part(
                f"{JOBS[phase].format(other)} Which phase of the ring does this and no more? How many MB does each "
                "rank send in it?",
                [
                    f"This is the **{phase}** on its own.",
                    f"It takes $P - 1$ rounds with chunks of {other} / {p} MB, so a rank sends {product(second)}.",
                ],
            ),
            Part(
                f"The same model is now trained on {later} ranks. Each has a full gradient. "
                "In one all-reduce of the gradients, how many MB does "
                "each rank of a ring send? How many would the root of a star send? Do not count what is received.",
                [
                    f"$S$ is unchanged, so chunks have {size} / {later} MB, and a rank sends {product(resized)}.",
                    f"The root sends the whole sum to every other rank: {later - 1} × {size} = **{star.sent} MB**.",
                ],
            ),
        ],
    )


def timing(rng: Random, degraded: str, buckets: int) -> Question:
    p, chunk = rng.choice([4, 5, 7, 8]), buckets * rng.choice([2, 3])
    latency, bandwidth = rng.choice([10, 20, 30, 40]), rng.choice(BANDWIDTHS)
    size, rate, src = p * chunk, per_megabyte(bandwidth), rng.randrange(p - 1)
    slow = (10 * latency, bandwidth) if degraded == "latency" else (latency, bandwidth // 5)
    change = f"latency rises to {slow[0]} µs" if degraded == "latency" else f"bandwidth falls to {slow[1]} GB/s"
    network, counts = runs.network(latency, bandwidth), runs.count(runs.RING, p, size)
    rounds, total = counts.rounds, runs.time([runs.RING], p, size, network)
    slowed = runs.time([runs.RING], p, size, runs.network(latency, bandwidth, (src, *slow)))
    split = runs.time([runs.RING] * buckets, p, size // buckets, network)
    short = split // (buckets * rounds)
    return Question(
        "Predict the time",
        f"A ring of {p} ranks, wired in rank order, runs an all-reduce. Each rank has an array of {size} MB. "
        f"{links(latency, bandwidth)}",
        [
            Part(
                "How long does one round take, and how long does the all-reduce take?",
                [
                    f"A message has {size} / {p} = {counts.message} MB. "
                    f"1 MB takes {rate} µs, so a round takes {latency} + {chunk} × {rate} = **{total // rounds} µs**.",
                    f"The all-reduce takes $2(P - 1)$ rounds: {rounds} × {total // rounds} = **{total} µs**.",
                ],
            ),
            Part(
                f"The link from rank {src} to rank {src + 1} develops a fault: its {change}. Nothing else changes. "
                "How long does the all-reduce take now?",
                [
                    f"A message on that link takes {slow[0]} + {chunk} × {per_megabyte(slow[1])} = "
                    f"**{slowed // rounds} µs**.",
                    f"Every round waits for that link: {rounds} × {slowed // rounds} = **{slowed} µs**.",
                ],
            ),
            Part(
                f"The link is repaired. Each array is now cut into {buckets} equal buckets. The ring all-reduces one "
                "bucket at a time, as if it were the array, and finishes it before starting the next. "
                "What is the total time for all buckets?",
                [
                    f"A bucket has {size // buckets} MB and a message {chunk // buckets} MB, so a round takes "
                    f"{latency} + {chunk // buckets} × {rate} = **{short} µs**.",
                    f"The total is {buckets} × {rounds} × {short} = **{split} µs**. "
                    f"The extra {split - total} µs are all latency.",
                ],
            ),
        ],
    )


def unequal_shards(rng: Random) -> Part:
    while True:
        counts, gradients = rng.sample([10, 20, 30, 40], 4), rng.sample(range(1, 10), 4)
        weighted = [count * gradient for count, gradient in zip(counts, gradients)]
        if sum(weighted) % 100 == 0 and sum(gradients) % 4 == 0 and sum(weighted) / 100 != sum(gradients) / 4:
            break
    total, mean = runs.ring_sums(weighted)[0], runs.ring_sums(gradients)[0] / 4
    products = listed((f"{count} × {gradient}" for count, gradient in zip(counts, gradients)), " + ")
    return Part(
        f"Ranks 0 to 3 have {listed(counts)} samples. Each differentiates the mean loss of its own samples, and for "
        f"one weight they get {listed(gradients)}. They all-reduce these gradients and divide by 4, which gives "
        f"{mean:.0f}. What gradient would one process get from the mean loss of all the samples? "
        "Why do the two differ?",
        [
            f"The sum over all samples is {products} = {total:.0f}, so the gradient is **{total / 100:.0f}**.",
            "Dividing by 4 gives every rank the same weight, so a sample on a rank with few samples counts for more. "
            "One process gives every sample the same weight. Saying only that the shards differ earns no mark.",
        ],
    )


# A proposed repair -> its text, its arguments for `ring_sums` and the reason why it works or fails.
REPAIRS: dict[str, tuple[str, dict[str, Any], str]] = {
    "add in fp32": (
        "The ranks add in fp32, but all messages are still fp16.",
        {"adds": "float32"},
        "Each partial sum is rounded to fp16 when it is sent, so the same error arises at every hop.",
    ),
    "reduce in fp32": (
        "The reduce-scatter adds and sends in fp32, but the all-gather's messages are still fp16.",
        {"adds": "float32", "sends": "float32"},
        "No partial sum is rounded. Only the complete sum is converted, and it is a multiple of 16, which fp16 holds.",
    ),
    "divide": (
        "Each rank divides its input by 4, and multiplies the result by 4, all in fp16. The division is exact.",
        {"scale": 4},
        "The spacing shrinks by the same factor as the inputs, from 16 to 4, so every addition rounds as before.",
    ),
    "subtract": (
        "The rank with the large input subtracts 16000 from it, and each rank adds 16000 to the result, all in fp16.",
        {"offset": 16000},
        "The partial sums stay below 2048, where fp16 holds every integer, and the result is a multiple of 16.",
    ),
}
GAP = 16  # between fp16 numbers from 16384 to 32768


def explain(rng: Random, rounds: str, *repairs: str) -> Question:
    """Each small input is rounded the same way when it meets the large one, but their sum needs no rounding."""
    candidates = {"down": range(1, GAP // 2), "up": range(GAP // 2 + 1, GAP)}[rounds]
    small = rng.choice([three for three in itertools.permutations(candidates, 3) if sum(three) % GAP == 0])
    large, first = rng.randrange(16400, 18000, 400), rng.choice(RANKS)
    last = (first + 1) % 4  # the chunk that meets the large input last
    inputs = [[large, *small][(rank - first) % 4] for rank in RANKS]
    fp16: dict[str, Any] = {"adds": "float16", "sends": "float16", "gathers": "float16"}
    sums = runs.ring_sums(inputs, **fp16)
    one, other = sorted([first, last])
    proposals, verdicts = [], []
    for numeral, repair in zip(("i", "ii"), repairs):
        text, options, reason = REPAIRS[repair]
        works = runs.ring_sums(inputs, **(fp16 | options)) == [sum(inputs)] * 4
        proposals.append(f"({numeral}) {text}")
        verdicts.append(f"Change ({numeral}): **{'yes' if works else 'no'}**. {reason}")
    return Question(
        "Explain a wrong result",
        "Four ranks run a correct ring all-reduce in the order 0 → 1 → 2 → 3 → 0. Chunk c0 is first sent by rank 0, "
        "c1 by rank 1, and so on. Give each reason in one or two sentences.",
        [
            unequal_shards(rng),
            Part(
                "Another job adds and sends in fp16, which rounds every result to the nearest number that it can hold. "
                "It holds every integer up to 2048, the multiples of 2 from there to 4096, of 4 up to 8192, "
                "of 8 up to 16384, and of 16 up to 32768. Each chunk is one number. "
                f"Ranks 0 to 3 start with {listed(inputs)}, respectively, in every chunk. "
                f"What are the final c{one} and c{other}? Why do they differ from each other?",
                [
                    f"c{one} is **{sums[one]:.0f}** and c{other} is **{sums[other]:.0f}**.",
                    f"The order differs. c{first} starts at {large}, where fp16 numbers are {GAP} apart, so each "
                    f"addition rounds {rounds}. c{last} first adds the small inputs exactly, "
                    f"{listed(small, ' + ')} = {sum(small)}, and needs no rounding. "
                    "The mark needs both the order and the rounding of a large partial sum.",
                ],
            ),
            Part(
                "Would each of these changes, on its own, give the exact sum in both chunks of (b)? "
                "Say why or why not.\n\n" + "\n".join(proposals),
                verdicts,
            ),
        ],
    )


# How a group works -> stage 1, who takes part in stage 2, stage 3, and the reasons for stage 1's rounds and size.
INSIDE = {
    "ring": (
        "Each group runs a ring reduce-scatter, which leaves each member with one chunk of the group's sum. Call that "
        "chunk the member's *block*.",
        "The ranks whose blocks cover the same part of the array, one from each group, form a team. All teams "
        "work at the same time, and each does the following.",
        "Each group runs a ring all-gather of its members' blocks, one block per message.",
        "Stage 1 is one phase of a ring of {members}",
        "A message is one chunk: {size} / {members} =",
    ),
    "chain": (
        "In each group, the first member sends its whole array to the second in one message. That one adds its own "
        "and sends the result on, and so on, until the last member has the group's sum, called its *block*.",
        "The last members of all groups form one ring, while the other ranks wait.",
        "In each group, the last member's result travels back from member to member, in one message per hop.",
        "Stage 1 passes along a chain of {members}, one hop after another",
        "A message is a whole array of",
    ),
    "star": (
        "In each group, the other members take turns to send their whole array to the last member, one message at a "
        "time. It adds them to its own, which gives the group's sum, called its *block*.",
        "The last members of all groups form one ring, while the other ranks wait.",
        "In each group, the last member sends its result to each of the other members, one message at a time.",
        "In stage 1, all but one of the {members} members send, one after another",
        "A message is a whole array of",
    ),
}
ACROSS = {
    "ring": (
        "The ring runs an ordinary ring all-reduce on its blocks, cutting each block into one piece per rank of "
        "that ring.",
        "The all-reduce cuts a block into {groups} pieces",
        "the ring has two phases of {groups} − 1 rounds",
    ),
    "chain": (
        "The first rank sends its whole block to the second, which adds its own and sends the result on, and so on, "
        "until the last rank has the sum. The sum then travels back from rank to rank, in one message per hop.",
        "Blocks travel whole",
        "the sum takes {groups} − 1 hops in each direction",
    ),
    "star": (
        "The other ranks take turns to send their whole block straight to the last rank, one message at a time. "
        "It adds them to its own, and then sends the sum to each of them, one message at a time.",
        "Blocks travel whole",
        "the last rank receives {groups} − 1 messages and sends as many",
    ),
}


def unfamiliar(rng: Random, ring_level: str, other: str) -> Question:
    """One level is a ring and the other sends whole arrays, so every variant takes one division and one doubling."""
    inside, across = {"inside": ("ring", other), "across": (other, "ring")}[ring_level]
    ring_wins = rng.choice([True, False])
    while True:
        groups, members = rng.sample([3, 4, 5], 2)
        p, stages = groups * members, runs.two_level(groups, members, inside, across)
        size, latency, bandwidth = p * rng.choice([1, 2]), rng.choice([50, 100, 200]), rng.choice([10, 20, 25])
        one, two = (runs.count(stage, p, size) for stage in stages[:2])
        if one.rounds == two.rounds or {one.rounds, two.rounds} & {one.message, two.message}:
            continue  # a number in the wrong cell would earn a mark
        total = runs.time(stages, p, size, runs.grouped_network(p, members, latency, GROUP_BANDWIDTH, bandwidth))
        low, high = (total / 1.5, total / MARGIN) if ring_wins else (total * MARGIN, total * 1.5)
        rivals = [
            link
            for link in itertools.product((10, 20, 30, 50, 100, 200), BANDWIDTHS)
            if low <= 2 * (p - 1) * (link[0] + size // p * per_megabyte(link[1])) <= high
        ]
        if rivals:
            break
    rival = rng.choice(rivals)
    ring = runs.time([runs.RING], p, size, runs.network(*rival))
    (first, who, last, why, what), (how, why_size, why_rounds) = INSIDE[inside], ACROSS[across]
    fast, rate = per_megabyte(GROUP_BANDWIDTH), per_megabyte(bandwidth)
    outer, inner = latency + fast * one.message, latency + rate * two.message
    return Question(
        "Cost another algorithm",
        f"There are {groups} groups of {members} ranks, and each rank has an array of {size} MB. Every pair of ranks "
        f"has a link of its own, with a latency of {latency} µs. Its bandwidth is {GROUP_BANDWIDTH} GB/s if the two "
        f"are in the same group, and {bandwidth} GB/s otherwise. Links do not share bandwidth.\n\n"
        "This all-reduce has three stages. The groups work at the same time, and "
        f"a stage starts when the previous one has ended.\n\n1. {first}\n2. {who} {how}\n3. {last}",
        [
            Part(
                "For stages 1 and 2, give the number of rounds and the size of one message. "
                "Messages that travel at the same time count as one round, even if some ranks are idle.",
                [
                    f"{why.format(members=members)}: **{one.rounds}** rounds.",
                    f"{what.format(members=members, size=size)} **{one.message} MB**.",
                    f"In stage 2, {why_rounds.format(groups=groups)}, which makes **{two.rounds}** rounds.",
                    f"{why_size.format(groups=groups)}, so a message in stage 2 has **{two.message} MB**.",
                ],
                table(["", "stage 1", "stage 2"], ["rounds"], ["MB per message"]),
            ),
            Part(
                "How long does this all-reduce take, from the start of stage 1 to the end of stage 3?",
                [
                    f"1 MB takes {fast} µs within a group and {rate} µs between groups. "
                    f"A round takes {latency} + {one.message} × {fast} = **{outer} µs** in "
                    f"stages 1 and 3, and {latency} + {two.message} × {rate} = **{inner} µs** in stage 2.",
                    "Stage 3 has as many rounds as stage 1, so the total is "
                    f"2 × {one.rounds} × {outer} + {two.rounds} × {inner} = **{total} µs**.",
                ],
            ),
            Part(
                f"On a different network, a single ring of {p} ranks all-reduces the same arrays. {links(*rival)} "
                "How long does it take? Which is faster, this ring or the three-stage algorithm of (b)?",
                [
                    f"A message has {size} / {p} = {size // p} MB, so the ring takes "
                    f"2 × {p - 1} × ({rival[0]} + {size // p} × {per_megabyte(rival[1])}) = **{ring} µs**.",
                    f"The **{'single ring' if ring < total else 'three-stage algorithm'}** is faster.",
                ],
            ),
        ],
    )


# Each question, and the choices that make up its structure. The lecture's own ring would be easier, and never occurs.
QUESTIONS: dict[Callable[..., Question], tuple[Iterable[Any], ...]] = {
    trace: ([(0, 1, 3, 2), (0, 2, 1, 3), (0, 2, 3, 1), (0, 3, 1, 2)], [1, 2, 3]),
    diagnose: (FAULTS, [1, -1]),
    traffic: (JOBS, [True, False]),
    timing: (["latency", "bandwidth"], [2, 3, 4]),
    explain: (["down", "up"], ["add in fp32", "reduce in fp32"], ["divide", "subtract"]),
    unfamiliar: (["inside", "across"], ["chain", "star"]),
}


def structure(question: Callable[..., Question], seed: str, variant: int) -> tuple[Any, ...]:
    """Deal the structures out, so that a seed's variants repeat one only after all have been used.

    The empty seed is the practice paper's. Students have seen its structures, so other seeds use those last.
    """
    structures = list(itertools.product(*QUESTIONS[question]))
    Random(f"{question.__name__} {seed}").shuffle(structures)
    if seed:
        practised = structure(question, "", 0)
        structures.sort(key=lambda one: one == practised)
    return structures[variant % len(structures)]


def paper(seed: str, variant: int = 0) -> list[Question]:
    """Return the questions of one variant."""
    return [one(Random(f"{variant} {one.__name__} {seed}"), *structure(one, seed, variant)) for one in QUESTIONS]
