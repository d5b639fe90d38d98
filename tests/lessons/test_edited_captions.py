"""When a reader edits a lesson, its captions follow the data, and the answer to a prediction stays right."""

import pytest
from edited_lessons import run_edited

pytestmark = pytest.mark.slow

# The lesson, the edits, the text at which to stop, what must be said, and what would now be false.
CASES = [
    ("00", {"range(4)": "range(5)", "ask=0": "ask=2"}, "sizes = np", ["Answer: 768"], ["1111", "4 ranks", "rank 0"]),
    (
        "01",
        {"ranks=4": "ranks=5", "(128)": "(160)", "range(6)": "range(1)", "(1, 2, 4, 8)": "(2, 5)"},
        "## Scaling the",
        ["one process: True", "furthest on 2 ranks", f"5 ranks: {1536 // 160} steps per epoch"],
        ["over six", "four"],
    ),
    (
        "02",
        {"ranks=4": "ranks=5", "ranks=8": "ranks=3", "alpha=0": "alpha=1e-3", "[2, 4, 8, 10]": "[2, 5]"},
        "## In practice",
        [f"On 5 ranks, the star takes {(1 + 1) / (1 + 1 / 5):.3g} times", "Answer: 7/3", "Answer: 8", "Answer: 3.5 S"],
        ["1111", "levels off"],
    ),
    ("03", {"range(4)": "range(5)"}, "## Why it works", ["c4     10001     10011     10111     11111"], ["six"]),
    (
        "04",
        {"16, 64]": "12]", "ranks=4": "ranks=5", "range(4)": "range(5)"},
        "To turn bytes",
        ["Answer: rank 1", "5 ranks + switch"],
        ["64 ranks", "four"],
    ),
    (
        "05",
        {"2**21": "100", "alpha=1,": "alpha=5e-6,", "(2, 4, 8)": "(3, 5)"},
        "## In practice",
        ["800 bytes: finished", "first: 5 sub-rounds", "Answer: 8", "sub-rounds: 1\n"],
        ["8 sub-rounds"],
    ),
    (
        "07",
        {"= 1e-6": "= 50e-6", "RANKS = 64": "RANKS = 48", "100, 1e9": "100, 1e4"},
        "It is a tie",
        ["With 1,000,000 bytes, the tree wins", "on 48 ranks"],  # 6 * (50 + 80) < 14 * (50 + 10)
        [" 1 µs", "on 64 ranks"],
    ),
    ("08", {"1e8, -1e8, 1]": "1e4, -1e4, 3]"}, "## What changes", ["+ = 3", ": 1 0 0"], ["1e8"]),
    (
        "09",
        {"rl.show_drift": "dict", "* 5000": "* 1000", "range(1, 11)": "range(1, 3)", "), 1024": "), 101"},
        "## Does it matter",
        ["bf16: 256", "fp16: 1000", "Answer: 2048", "ring's error grows as √P", "Answer: 50%"],
        ["1,024 ranks"],
    ),
    (
        "19",
        {"ranks=4": "ranks=2", "element = 1e-6": "element = 2e-6"},
        "## Stage 1",
        [f"{1 - 85.3 / (85.3 + 8 * 2 + 17.1):.0%} of the step"],  # ms of computation, latency and transfer
        ["4 ranks"],
    ),
]


@pytest.mark.parametrize(("lesson", "edits", "until", "true", "false"), CASES, ids=[case[0] for case in CASES])
def test_the_words_follow_an_edit(lesson, edits, until, true, false):
    said = run_edited(lesson, edits, until)
    assert [words for words in true if words not in said] == [], said
    assert [words for words in false if words in said] == [], said
