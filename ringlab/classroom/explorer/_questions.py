"""The questions that guide a newcomer. Each starts from a setting and is answered by moving one control."""

from typing import NamedTuple

from ...wires.network import Network
from ._setting import Setting


class Question(NamedTuple):
    """`control` names the field of the setting to change."""

    text: str
    start: Setting
    control: str
    explanation: str


QUESTIONS = (
    Question(
        "What does fp16 save, and what does it cost? Click fp16.",
        Setting(),
        "dtype",
        "An fp16 number has 2 bytes instead of 4, so each rank sends half as much, and a large model takes half the "
        "time. But it has 11 significant bits instead of 24, so each rounding is 2¹³ = 8,192 times as coarse, and "
        "the inputs must be rounded too. bf16 gives up 3 more bits to keep fp32's range. "
        "Rounding matters little while it is far below the sampling noise: the amount by which the sum would differ "
        "from its average over many random batches. Lesson 09 tests this in training.",
    ),
    Question(
        "Do twice the ranks take twice as long? Drag the ranks.",
        Setting(),
        "ranks",
        "Not for a large model. A ring of P ranks needs 2(P − 1) rounds, but sends only 1/P of the buffer in each, so "
        "no rank ever sends twice its buffer. Only the latency, paid once per round, keeps growing (lesson 06). "
        "The plain tree sends the whole buffer at each of its levels, one level after another. NCCL's tree pipelines "
        "chunks through all levels at once, so its transfer time does not grow with their number (lesson 15).",
    ),
    Question(
        "When does a tree beat the ring? Choose fewer parameters.",
        Setting(ranks=1024, network=Network.preset("InfiniBand NDR")),
        "size",
        "Every round costs one latency, however little it carries. On 1,024 ranks the ring needs 2,046 rounds and the "
        "plain tree 20, so the tree wins for small buffers. It sends the whole buffer in each round, so it loses for "
        "large ones (lesson 06). NCCL's tree avoids most of that cost by pipelining chunks (lesson 15).",
    ),
    Question(
        "Does more bandwidth always help? Choose the 400G network.",
        Setting(ranks=256, size=10_000, network=Network.preset("100G")),
        "network",
        "Four times the bandwidth shortens only the transfers. With a small buffer on many ranks, the ring spends "
        "nearly all its time on latency: it is latency-bound, and needs fewer rounds or a lower latency (lesson 06). "
        "The ideal networks all have 1 µs. Between real nodes, NCCL expects 3 to 14 µs per round.",
    ),
    Question(
        "Does the order of the additions matter? Drag the ranks.",
        Setting(dtype="bf16"),
        "ranks",
        "Both algorithms make P − 1 additions, each with an error in proportion to its result. "
        "The ring adds one input at a time to a growing sum, so most of its results are large. "
        "The tree adds in pairs, so most are small. "
        "On many ranks the ring's sum also starts to swallow whole inputs, and its error climbs faster (lesson 09).",
    ),
    Question(
        "Can one link or rank hold up all the others? Choose a fault.",
        Setting(),
        "fault",
        "Every round of a ring uses every link, so the slowest sets the pace, unless the buffer is so small that only "
        "latency counts (lesson 06). A late rank delays everyone, but the sum is unchanged. After a rank is killed, "
        "the others would wait forever if a supervisor or a timeout did not stop them (lesson 13).",
    ),
)
