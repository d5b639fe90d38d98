"""In which order were the terms added? Read from a run's trace, drawn as a tree, and evaluated again.

An order is text: "((2 + 3) + 0) + 1" says that rank 2's part was added to rank 3's, that sum to rank 0's, and so on.
As data it is a rank, or a pair of orders. a + b has the same bits as b + a, so the sides of a + may be swapped; its
parentheses may not be moved.
"""

import bisect
import re
from functools import reduce

import numpy as np

from ..algorithms.chunks import bounds
from ..ranks.reduction import Dtypes
from ..trace.trace import run_of, trace_of
from ..utils import validate
from ..verdicts import BadInput
from .sums import rounded

DEEPEST = 300  # parentheses in each other; a ring of 64 ranks has 62


def orders(run, rank=None):
    """Return the order in which each chunk of a run or trace was summed, as a tuple of strings.

    `rank` selects whose copy to describe, by default that of the rank that first held the complete chunk. An order that
    the trace does not determine is 'not known'. Raises `BadInput` if the trace has no provenance.
    """
    trace = trace_of(run)
    return tuple(trace.order(chunk, rank) for chunk in range(trace.nchunks))


def chunk_of(run, element):
    """Return the chunk that holds flat index `element` of a run's buffer. Raises `BadInput` if there is none."""
    trace, n = run_of(run).trace, run.outputs[0].size
    found = validate.as_count(element)
    if found is None or not 0 <= found < n:
        raise BadInput(f"element {validate.shown(element)} is not in this run", f"elements are 0 to {n - 1}")
    return bisect.bisect(bounds(n, trace.ranks, trace.nchunks // trace.ranks), element) - 1


def parse(order):
    """Parse a summation order into a tree, in which each node is a rank or a pair (left, right) of nodes.

    >>> parse("((2 + 3) + 0) + 1")
    (((2, 3), 0), 1)
    """
    if not isinstance(order, str) or order.count("(") > DEEPEST:
        raise _no_order(order)
    tokens = re.findall(r"[0-9]+|\S", order)[::-1]

    def term():
        token = tokens.pop() if tokens else ""
        if token.isdecimal() and token.isascii():
            return int(token)
        if token != "(":
            raise _no_order(order)
        inner = total()
        if not tokens or tokens.pop() != ")":
            raise _no_order(order)
        return inner

    def total():
        left = term()
        while tokens and tokens[-1] == "+":
            tokens.pop()
            left = (left, term())
        return left

    tree = total()
    if tokens:
        raise _no_order(order)
    return tree


def _no_order(order):
    return BadInput(f"{validate.shown(order)} is not a summation order", "an order is written like '((2 + 3) + 0) + 1'")


def tree_of(order):
    """An order, as text or as data, as what `parse` gives; BadInput when it is none."""
    return parse(order) if isinstance(order, str) else _tree(order, order, DEEPEST)


def _tree(part, order, deepest):
    rank = validate.as_whole(part)
    if rank is not None and rank >= 0:
        return rank
    if not isinstance(part, (tuple, list)) or len(part) != 2 or not deepest:
        raise _no_order(order)
    return tuple(_tree(side, order, deepest - 1) for side in part)


def evaluate(order, terms, dtype=None):
    """Sum `terms`, one array per rank, in the given order. The bits are those of a run that uses this order.

    Without `dtype`, this matches a run without `accumulate=`, which adds low-precision inputs in float32 and rounds the
    sum back. With it, the terms are rounded to `dtype`, and the additions and the result use it too.

    >>> float(evaluate("(0 + 1) + 2", [np.float32(1e8), np.float32(-1e8), np.float32(1)]))
    1.0
    """
    (arrays, result), order = _summands(terms, dtype), tree_of(order)
    if max(leaves(order)) >= len(arrays):
        raise BadInput(
            f"the order names rank {max(leaves(order))}, and there are {len(arrays)} terms", "give one per rank"
        )

    def total(tree):
        return arrays[tree] if isinstance(tree, int) else total(tree[0]) + total(tree[1])

    with np.errstate(all="ignore"):
        return total(order).astype(result)


def _summands(terms, dtype):
    """The terms as they are added, and the dtype of their sum; without a `dtype` as a run has them."""
    arrays = rounded(terms, dtype)
    if dtype is not None:
        return arrays, arrays[0].dtype
    first, *others = dict.fromkeys(array.dtype for array in arrays)
    kinds = Dtypes.of(reduce(lambda a, b: (np.empty(0, a) + np.empty(0, b)).dtype, others, first))
    return rounded(arrays, kinds.sum), kinds.result


def depth(order):
    """The number of additions on the longest path from a term to the sum, each of which can round that term.

    >>> depth("((0 + 1) + 2) + 3"), depth("(0 + 1) + (2 + 3)")
    (3, 2)
    """

    def deep(tree):
        return 0 if isinstance(tree, int) else 1 + max(deep(tree[0]), deep(tree[1]))

    return deep(tree_of(order))


def leaves(order):
    """The ranks of an order from left to right, as a list."""
    tree = parse(order) if isinstance(order, str) else order
    return [tree] if isinstance(tree, int) else leaves(tree[0]) + leaves(tree[1])


def sketch(order, terms=None, dtype=None):
    """Draw a summation order as a text tree. With `terms`, one number per rank, also show every partial sum.

    >>> print(sketch("(0 + 1) + 2", [1e8, -1e8, 1], "float32"))
    + = 1
    ├─ + = 0
    │  ├─ rank 0: 100000000
    │  └─ rank 1: -100000000
    └─ rank 2: 1
    """
    numbers = None if terms is None else _summands(terms, dtype)[0]
    if numbers is not None and any(number.ndim or number.dtype.kind == "c" for number in numbers):
        raise BadInput("a sketch has room for one real number per rank", "give the terms of one element")

    def lines(tree):
        leaf = isinstance(tree, int)
        value = "" if numbers is None else f"{float(evaluate(tree, numbers, numbers[0].dtype)):.9g}"
        if leaf:
            return [f"rank {tree}: {value}" if value else f"rank {tree}"]
        first, second = lines(tree[0]), lines(tree[1])
        head = [f"+ = {value}" if value else "+"]
        head += ["├─ " + first[0], *("│  " + line for line in first[1:])]
        return head + ["└─ " + second[0], *("   " + line for line in second[1:])]

    return "\n".join(lines(tree_of(order)))
