"""What all calls of one collective have in common: which function does it, in which numbers, and what it may do."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from ... import algorithms
from ...algorithms.chunks import ADDERS
from ...trace import source
from ...verdicts import BadInput, given
from ...wires.choice import AUTO, Choice, choose, in_segments
from ...wires.doings import Call
from .reduction import Dtypes, check_op


class Plan(NamedTuple):
    """How arrays of one shape and dtype are reduced.

    given, dtype, final: of the arrays, the sums, and the result.  adder: class of arrays whose `+` is the operation.
    ours: whether the function is one of ours.  lends: whether its chunks may be lent.  reads: whether it reads at once
    what it receives.  wraps: whether a sum may be too large for its integers.  repeats: whether it can be replayed,
    being one of our all-reduces, where memory is shared.  choice: of algorithm="auto".  segment: elements that the
    function is given at a time; 0 for all.
    """

    function: Callable
    op: str
    given: np.dtype
    dtype: np.dtype
    final: np.dtype
    adder: type
    ours: bool
    lends: bool
    reads: bool
    wraps: bool
    repeats: bool
    call: Call
    choice: Choice | None
    segment: int

    @classmethod
    def of(cls, ranks, endpoint, array, op, algorithm, what=""):
        """The Plan for arrays like this one. what: the collective, when it is no all-reduce."""
        choice = None
        if isinstance(algorithm, str) and algorithm == AUTO:
            nbytes = array.size * Dtypes.of(array.dtype, check_op(op)).sum.itemsize
            choice = (endpoint.can_lend and in_segments(ranks, nbytes)) or choose(ranks, nbytes, endpoint.costs)
            algorithm = choice.name
        function = algorithms.ALGORITHMS.get(algorithm) if isinstance(algorithm, str) else algorithm
        if not callable(function):
            names = ", ".join(algorithms.ALGORITHMS)
            raise BadInput(f"algorithm {given.shown(algorithm)} is not known", f"use a function, or one of {names}")
        _, dtype, _, final = Dtypes.of(array.dtype, check_op(op))
        ours = source.is_builtin(function)
        lends = endpoint.can_lend and source.lends(function)
        reads = lends or (ours and getattr(function, "reads_at_once", False))
        wraps = dtype.kind in "iu" and op in ("sum", "mean") and dtype.itemsize == array.dtype.itemsize
        known = any(function is one for one in algorithms.ALGORITHMS.values())
        segment = choice.segment // dtype.itemsize if choice else 0
        text = f"{what or op} of {array.dtype} {array.shape}" + " in segments" * bool(segment)
        return cls(
            function=function,
            op=op,
            given=array.dtype,
            dtype=dtype,
            final=final,
            adder=ADDERS[op],
            ours=ours,
            lends=lends,
            reads=reads,
            wraps=wraps,
            repeats=known and reads and endpoint.can_lend,
            call=Call.of(text, None if what else function),
            choice=choice,
            segment=segment,
        )
