"""`rl.audit("messages == 2*P*(P-1)")`: a claim about an all-reduce, tried on many runs until one refutes it.

All runs are on the virtual wire. Small ones come first, in the order of their size, so the first that refutes the claim
is the smallest. Then come large ones at random; when one of those refutes it, everything that it does not need is taken
away, as hypothesis does.
"""

import math
import os
import random
from fractions import Fraction
from html import escape
from itertools import islice
from typing import NamedTuple

from ...algorithms import ALGORITHMS
from ...ranks._deadline import Deadline, process_tree
from ...runs.run import run
from ...utils import validate
from ...utils.entry_point import door
from ...utils.wording import plural
from ...verdicts import BadInput, RinglabError
from ...views.widgets.frontend import in_jupyter
from ...views.widgets.stills import paragraphs
from .entries import find
from .formula import Formula
from .reckoning import written

OF_A_RUN = {  # name in a claim -> what it is in a run
    "P": lambda run, case: case.P,
    "n": lambda run, case: case.n,
    "S": lambda run, case: 8 * case.n,
    "messages": lambda run, case: sum(run.messages),
    "bytes": lambda run, case: sum(run.sent),
    "rounds": lambda run, case: run.rounds,
    "seconds": lambda run, case: run.seconds,
    "alpha": lambda run, case: case.alpha,
    "beta": lambda run, case: case.beta,
}
OF_A_RANK = {
    "rank": lambda run, rank: rank,
    "sends": lambda run, rank: run.messages[rank],
    "sent": lambda run, rank: run.sent[rank],
    "received": lambda run, rank: run.received[rank],
}
OF_A_CHUNK = {"chunk": lambda run, chunk: chunk, "owner": lambda run, chunk: run.trace.owner(chunk)}
NAMES = {name: name for name in (*OF_A_RUN, *OF_A_RANK, *OF_A_CHUNK)} | {  # as a message tells of them
    "P": "P (ranks)",
    "n": "n (numbers in each buffer)",
    "S": "S (its bytes)",
    "seconds": "seconds (of all ranks)",
    "received": "received (of each rank)",
    "owner": "owner (of each chunk)",
}
BEFORE = ("P", "n", "S", "alpha", "beta")  # those that need no run
SMALL, MOST_RANKS, MOST_NUMBERS = 5, 16, 300
OWN = (8, 10)  # a function of the learner's runs in a process: fewer ranks, and so many times fewer large runs
PATIENCE = 20.0  # seconds for all runs of such a function


class Case(NamedTuple):
    """One run to be tried: of which algorithm, with P ranks of n numbers, alpha and beta of the network."""

    algorithm: object
    P: int
    n: int
    alpha: object = 1
    beta: object = 1

    def run(self):
        """The Run."""
        from ...wires.network import Network

        network = Network(self.alpha, self.beta)
        return run(self.algorithm, ranks=self.P, size=self.n, wire="virtual", network=network)


class Audit:
    """What became of a claim. stands: bool.  tried: how many runs.  run: the smallest that refutes it, or None.

    Its text says which run that is, and what both sides of the claim come to there; in a notebook it is also played.
    """

    def __init__(self, formula, tried, found=None, wrong=None):
        """tried: the number of ranks of each run.  wrong: (case, run) in which an algorithm left no sum, so that it
        tells nothing of all-reduces.
        """
        self.claim, self.tried, self.stands = formula.text, len(tried), found is None
        runs = f"{plural(len(tried), 'run')} of up to {plural(max(tried), 'rank')}"
        self.run, self._text = None, f"no counterexample in {runs}: {formula.text}"
        if found is not None:
            case, self.run, values = found
            self._text = f"refuted: {formula.text}\n{_where(case, self.run, values)}: {_sides(formula, values)}"
            wrong = (case, self.run) if self.run.verdict is not None else None
        if wrong is not None:
            name, where = wrong[1].algorithm, f"{plural(wrong[0].P, 'rank')} with {plural(wrong[0].n, 'number')} each"
            self._text += f"\nbut {name} is not an all-reduce: {where} do not end with the sum. rl.check says why"

    def __bool__(self):
        return self.stands

    def __repr__(self):
        return self._text

    def _repr_html_(self):
        told = paragraphs(*map(escape, self._text.split("\n")))
        if self.run is None:
            return told
        from ...views.player.player import show

        return told + show(self.run)._repr_html_()


@door
def audit(claim, algorithm="ring", tries=100, seed=0):
    """Test a claim about an all-reduce on many simulated runs, and report the smallest counterexample.

    Parameters
    ----------
    claim
        A comparison in Python syntax, optionally followed by `if` and a condition. It may use `P` (ranks), `n` and `S`
        (elements and bytes per rank), `messages` and `bytes` (totals), `rounds`, `seconds`, `alpha` and `beta`. With
        `rank`, `sends`, `sent` or `received` it must hold for every rank; with `chunk` or `owner`, for every chunk.
        The key of a common misconception, such as "retry", shows that entry's experiment instead.
    algorithm
        A name from `rl.ALGORITHMS`, your own function, or "any" for all built-in algorithms.
    tries
        The number of large random cases that follow the small ones.
    seed
        The seed for their sizes and networks.

    Returns
    -------
    Audit
        True if no run refutes the claim, as is its `stands`. `tried` counts the runs, and `run` is the smallest
        counterexample, or None.

    Examples
    --------
    >>> audit("messages == 2*P*(P-1)").stands
    True
    >>> audit("sent == 2*S*(P-1)/P")
    refuted: sent == 2*S*(P-1)/P
    3 ranks with 1 number each, rank 0: sent is 16, 2 * S * (P - 1) / P is 32/3
    """
    if isinstance(claim, str) and (entry := find(claim)):
        return Filed(entry)
    formula, tries, seed = (
        Formula(claim, NAMES),
        validate.whole("tries", tries, 0, 10_000),
        validate.whole("seed", seed, 0),
    )
    algorithms = [*ALGORITHMS] if isinstance(algorithm, str) and algorithm == "any" else [algorithm]
    tried, wrong, own = [], None, not isinstance(algorithms[0], str)
    deadline = Deadline(PATIENCE, lambda: process_tree(os.getpid()))
    for case in _cases(formula, algorithms, tries, random.Random(seed)):  # nosec B311
        found, done = _refuted(formula, case, len(algorithms) > 1)
        if found is not None:
            return Audit(formula, [*tried, case.P], _smallest(formula, found))
        tried += [case.P] * (done is not None)
        if wrong is None and done is not None and done.verdict is not None:
            wrong = case, done
        if own and tried and deadline.expired():
            break
    if not tried:
        ranks = OWN[0] if own else MOST_RANKS
        most = f"runs have up to {ranks} ranks with {MOST_NUMBERS} numbers each, and alpha and beta below 100"
        raise BadInput(f"no run was left by {formula.text!r}", f"{most}: ask less of them after the if")
    return Audit(formula, tried, wrong=wrong)


def _cases(formula, algorithms, tries, chance):
    """Small runs in the order of their size, then `tries` large ones at random; only those that the `if` may leave."""
    small = sorted((P + n, P, n) for P in range(1, SMALL + 1) for n in range(1, 2 * SMALL + 1))
    ranks, fewer = (MOST_RANKS, 1) if isinstance(algorithms[0], str) else OWN
    sizes = [(P, n) for P in range(2, ranks + 1) for n in range(1, MOST_NUMBERS + 1)]
    sizes *= 1 + tries // len(sizes)
    chance.shuffle(sizes)

    def left(cases):
        return (case for case in cases if formula.may_concern({name: OF_A_RUN[name](None, case) for name in BEFORE}))

    yield from left(Case(algorithm, P, n) for _, P, n in small for algorithm in algorithms)
    for least in (1, 0):  # what costs nothing is tried only where the `if` asks for it
        prices = ([Fraction(chance.randrange(least, 100), 10 ** chance.randrange(4)) for _ in range(2)] for _ in sizes)
        large = left(Case(chance.choice(algorithms), *size, *both) for size, both in zip(sizes, prices, strict=True))
        if found := [*islice(large, tries // fewer)]:
            yield from found
            break


def _refuted(formula, case, any_will_do=False):
    """((case, run, values) that refute the claim, or None; the run, or None when the claim does not speak of it)."""
    try:
        done = case.run()
    except BadInput:  # an algorithm that does not know this number of ranks
        if any_will_do:
            return None, None
        raise
    except RinglabError as error:
        error.lines += (f"so it was with {plural(case.P, 'rank')} and {plural(case.n, 'number')} each",)
        raise
    values = {name: of(done, case) for name, of in OF_A_RUN.items() if name in formula.names}
    concerned = None
    for part in _parts(formula, done):
        if formula.concerns(values | part):
            concerned = done
            if not formula.holds(values | part):
                return (case, done, values | part), done
    return None, concerned


def _parts(formula, done):
    """The values that belong to one rank, to one chunk, or to both; one empty dict when the claim names neither."""
    found = [{}]
    for names, first in ((OF_A_RANK, "rank"), (OF_A_CHUNK, "chunk")):
        if used := formula.names & set(names):
            each = [{name: names[name](done, place) for name in {first, *used}} for place in range(done.ranks)]
            found = [one | other for one in found for other in each]
    return found


def _smallest(formula, found):
    """The same with everything taken away that the counterexample does not need."""
    smaller = found
    while smaller is not None:
        found, case = smaller, smaller[0]
        tries = [{name: value} for name in ("P", "n") for value in _below(getattr(case, name))]
        prices = {name: getattr(case, name) for name in ("alpha", "beta") if getattr(case, name) != 1}
        tries += [{name: whole} for name, price in prices.items() for whole in _below(max(2, math.ceil(price)))]
        refuted = (_refuted(formula, case._replace(**less), True)[0] for less in tries)
        smaller = next((one for one in refuted if one is not None), None)
    return found


def _below(number):
    """Smaller numbers from 1 up to the next one, in steps that are halved each time."""
    return sorted({1, *(number - (number >> k) for k in range(1, number.bit_length()))} - {number})


def _where(case, done, values):
    name = "" if case.algorithm == "ring" else f"{done.algorithm.removesuffix('_allreduce')}, "
    parts = [f"{word} {values[word]}" for word in ("rank", "chunk") if word in values]
    parts += [f"{word} {written(getattr(case, word))}" for word in ("alpha", "beta") if getattr(case, word) != 1]
    return ", ".join([f"{name}{plural(case.P, 'rank')} with {plural(case.n, 'number')} each", *parts])


def _sides(formula, values):
    return ", ".join(f"{text} is {written(value)}" for text, value in formula.sides(values)) or "it does not hold"


class Filed:
    """A misconception, with the experiment that tries it; in a notebook that is put into a new cell."""

    def __init__(self, entry):
        self.entry = entry

    def __repr__(self):
        code = "\n".join(f"    {line}" for line in self.entry.code.split("\n"))
        return (
            f"{self.entry.at}: {self.entry.says}\nIf that were true, this would give {self.entry.printed!r}:\n\n{code}"
        )

    def _ipython_display_(self):
        if not in_jupyter():
            print(self)
            return
        from IPython import get_ipython

        print(
            f"{self.entry.at}: {self.entry.says}\nIf that were true, the cell below would give {self.entry.printed!r}."
        )
        get_ipython().set_next_input(self.entry.code)
