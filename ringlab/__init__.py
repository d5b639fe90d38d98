"""A ring all-reduce you can watch: run it on real processes, trace every chunk, and animate it.

    import ringlab as rl
    run = rl.run(rl.ring_allreduce)        # four processes; rank r starts with 10**r
    print(run)                             # 24 messages, 384 bytes, every rank holds the sum
    print(run.trace.table(values=True))    # rank 0 -> rank 1  chunk 0  [10, 10] + [1, 1] = [11, 11]
    rl.show(run)                           # in a notebook: the animation

Start with these names. Each has its own page, such as help(rl.run).

    run              Run one all-reduce, built in or your own.
    ring_allreduce   The ring, a plain function over send and recv.
    ALGORITHMS       All built-in all-reduces, by name.
    Run              The result of a run: outputs, byte counts, time and trace.
    Trace            Every message of a run, by round.
    show             Animate a run.
    explore          One panel of controls for the steps, time and drift of an all-reduce.
    cost             Closed forms for the time, rounds and bytes, such as cost.seconds.
    curves           Draw the cost model: time against ranks and buffer size.
    show_drift       Animate the rounding error of a sum in low precision.
    load             Read a saved trace.
    check            Test your algorithm, and find its first mistake.
    Network          Latency and bandwidth, to simulate or emulate.
    launch           Run any program on every rank.
    Comm             The communicator that such a program receives.
    World            Worker processes whose lifetime you control.
    RinglabError     The base class of Deadlock, RankKilled, BadInput and the other errors.

The course adds figures, exercises and models, such as rl.timeline, rl.numerics and rl.training. docs/api.md
is the reference, and docs/architecture.md explains the source. Each name is imported when it is first used.

PYTEST_DONT_REWRITE (this marker lets a program import ringlab before it starts pytest)
"""

# This comes first, because it reports a learner's file that hides a standard module.
from .utils import shadowed_modules  # noqa: F401

# isort: split
from . import algorithms, verdicts
from .algorithms import bugs as bugs
from .utils import import_aliases, lazy_exports
from .verdicts import tracebacks

__version__ = "0.25.0"

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
__dir__ = lazy_exports.hidden_from_help(__dir__)
lazy_exports.complete_public_names(algorithms)
lazy_exports.complete_public_names(verdicts)
import_aliases.install()
tracebacks.install()
