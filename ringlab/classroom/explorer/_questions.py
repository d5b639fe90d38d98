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
        "time. But it has 11 significant bits instead of 24, so the error is thousands of times as large. "
        "fp16 also has a narrow range, so training needs loss scaling: it multiplies the loss to keep small "
        "gradients from becoming 0. bf16 is coarser but has fp32's range, which is why it is often preferred "
        "(lesson 09).",
    ),
    Question(
        "Do twice the ranks take twice as long? Drag the ranks.",
        Setting(),
        "ranks",
        "Not for a large model. A ring of P ranks needs 2(P − 1) rounds, but sends only 1/P of the buffer in each, so "
        "no rank ever sends twice its buffer. Only the latency, paid once per round, keeps growing (lesson 06). "
        "The plain tree sends the whole buffer at each of its levels, one level after another. NCCL, NVIDIA's library "
        "for GPUs, streams chunks through all levels at once, so more levels add only latency (lesson 15).",
    ),
    Question(
        "When does a tree beat the ring? Choose fewer parameters.",
        Setting(ranks=1024, network=Network.preset("InfiniBand NDR")),
        "size",
        "Every round costs one latency, however little it carries. On 1,024 ranks the ring needs 2,046 rounds and the "
        "plain tree 20, so the tree wins for small buffers. It sends the whole buffer in each round, so it loses for "
        "large ones (lesson 06). NVIDIA's library NCCL has a ring and a faster, pipelined tree, and chooses by the "
        "size of the buffer and the cluster (lesson 15).",
    ),
    Question(
        "Do faster links always help? Choose the 400G network.",
        Setting(ranks=256, size=10_000, network=Network.preset("100G")),
        "network",
        "Four times the bandwidth shortens only the transfers. With a small buffer on many ranks, the ring spends "
        "nearly all its time on latency: it is latency-bound, and needs fewer rounds or a lower latency (lesson 06). "
        "The ideal networks all have 1 µs. Between real nodes, the NCCL library expects 3 to 14 µs per round.",
    ),
    Question(
        "In bf16, does the order of additions matter? Drag the ranks.",
        Setting(dtype="bf16"),
        "ranks",
        "This question uses bf16, where rounding is easy to see. Every addition is rounded, and the larger the sum, "
        "the larger the error. The ring adds one input at a time to a growing sum, so most of its sums are large. "
        "The tree adds in pairs, so most are small. On many ranks, the ring's sum grows so large that adding a small "
        "input no longer changes it, and the error climbs faster (lesson 09).",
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
