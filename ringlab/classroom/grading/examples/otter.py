"""Lesson 03's exercise in otter-grader: save this as tests/my_ring.py, and `grader.check("my_ring")` asks it."""

OK_FORMAT = True

# `borrowed` names the built-in algorithms that ran. The lambda makes it cover `my_ring = rl.ring_allreduce` too.
CASE = """\
>>> import ringlab as rl
>>> verdict = rl.check(lambda *args: my_ring(*args), at_most="ring", {})
>>> verdict.passed and not verdict.borrowed
True"""

test = {
    "name": "my_ring",
    "points": [1, 2],
    "suites": [
        {
            "type": "doctest",
            "cases": [
                {"code": CASE.format("ranks=4"), "hidden": False},
                {"code": CASE.format("seed=2026"), "hidden": True},
            ],
        }
    ],
}
