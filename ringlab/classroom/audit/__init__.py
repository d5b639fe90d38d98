"""Claims, and what refutes them.

entries.py, data/    common misconceptions, each with an experiment
page.py              the same as a page, `notebooks/claims.md`
auditing.py          `rl.audit`: a learner's own claim, tried on many runs
formula.py           what such a claim says, worked out exactly
reckoning.py         its numbers, also roots and logarithms
notation.py          what is written as on paper, turned into Python to be offered
"""
