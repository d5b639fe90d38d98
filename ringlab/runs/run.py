"""`rl.run`: one all-reduce, from inputs to a `Run`."""

import functools

from ..algorithms.chunks import bounds
from ..ranks.communicator import number_warnings
from ..ranks.communicator.reduction import Dtypes, accumulate_dtype, buffer_of, check_fit, check_op, result_of
from ..trace import source
from ..verdicts import RinglabError, WrongResult, given
from ..verdicts.door import door
from ..wires.choice import AUTO, REAL, choose
from ..wires.network import of
from . import post_mortem
from .arguments import asked_or_of, check_call, check_inputs, check_options, check_size, check_world, resolve
from .compressed import check_compressed, judge_compressed
from .engines import check_engines, run_on
from .foretold import pieces_of, probe_of
from .postconditions import check_promise, judge_outputs, promises_mean
from .probe import MAX_RANKS, followed
from .real import run_real
from .result import Run
from .sandbox import run_virtual
from .warm import shared_world
from .wraps import check_rounds, check_wraps, never_struck

AT_ONCE = 4  # times the inputs that a run holds at least, in buffers, ranks, messages and results; 6 were measured


@door
def run(
    algorithm,
    inputs=None,
    ranks=None,
    size=None,
    wire=None,
    op="sum",
    network=None,
    eager=None,
    timeout=10.0,
    wraps=(),
    wire_dtype=None,
    accumulate=None,
    adopt=True,
    world=None,
    deadline=None,
    hosts=None,
    engines=None,
):
    """Run one all-reduce between `ranks` processes (or virtual ranks) and return a `Run`.

    algorithm: a name from `rl.ALGORITHMS` or any function `f(chunks, rank, send, recv)`, also from a notebook cell;
    "auto" takes what should be quickest for the size, by `network` where one is given: `run.choice` says why.
    inputs: one array of numbers per rank, all of one shape and dtype; they are never changed. Without them rank r
    holds 10**r in `size` elements (8), on 4 `ranks`.  wire: "pipe" (the default), "shm" (shared memory: built-in
    algorithms lend instead of copying), "pipe-blocking" (sends that wait while the pipe is full), "virtual", "mpi"
    (ranks started by MPI's launcher).  hosts: for "mpi", where they run: a file with a line per host, or a list.
    engines: instead, an ipyparallel client whose engines MPI has started; they are the ranks.
    world: a `rl.World` whose ranks do it; its number of ranks and its wire are then the defaults.
    op: "sum", "mean", "max", "min".  network: a Network: simulated on the virtual wire, on real ones its delays are
    emulated.  eager: sends above this many bytes wait for their receiver (0: all, also empty ones; None: none).
    timeout: longest time in seconds that a rank which others wait for may show no event.  deadline: longest time for
    the whole run, however busy it is (by default 3 times `timeout`, and an hour from a timeout of 60 s on, and only for
    code that makes more messages than its probe foretold).
    wraps: faults and other wrappers of `(send, recv)`.  accumulate: dtype in which sums are formed (by default float32
    for 16- and 8-bit floats, else the inputs' own).  wire_dtype: dtype in which messages travel (by default that of the
    sums).  adopt: when that is narrower, a sender keeps what its receivers see; without it replicas differ.

    Raises a `ringlab.verdicts.RinglabError` when the call cannot finish; its `trace` is what happened until then. A
    wrong sum does not raise: see `run.verdict`.
    """
    auto = isinstance(algorithm, str) and algorithm == AUTO
    function = resolve("ring" if auto else algorithm)
    check_call(function, 4, "(chunks, rank, send, recv)")
    if engines is not None:
        views = check_engines(engines)
        ranks, wire = len(views) if inputs is None else ranks, "mpi"
    wanted, wire = asked_or_of(world, ranks, wire)
    limits = given.limits(check_options(wire, timeout), deadline)
    arrays = check_inputs(inputs, wanted, 8 if size is None else size, virtual=wire == "virtual")
    check_size(arrays, ranks, size, world)
    check_op(op)
    check_promise(function, op)
    ranks = len(arrays)
    check_world(world, ranks, virtual=wire == "virtual")
    if engines is None and (hosts is not None or wire == "mpi"):
        world = world or shared_world(ranks, wire, hosts)
    wraps = check_wraps(wraps, ranks)
    given.room(AT_ONCE * ranks * arrays[0].nbytes, f"{ranks} ranks with {arrays[0].nbytes / 1e6:,.0f} MB each")
    dtypes = Dtypes.of(arrays[0].dtype, op, accumulate, wire_dtype)
    for chosen, argument in ((dtypes.sum, "accumulate"), (dtypes.wire, "wire_dtype")):
        check_fit(arrays, chosen, argument, op)
    if op in ("sum", "mean"):
        number_warnings.on_options(dtypes.sum, accumulate_dtype(arrays[0].dtype, op))
    choice = _choice(ranks, arrays[0].size * dtypes.wire.itemsize, wire, network) if auto else None
    function = resolve(choice.name) if choice else function
    buffers = [buffer_of(array, dtypes.sum) for array in arrays]
    compressed = check_compressed(function, wraps, buffers, op, dtypes.cast and dtypes.wire.name)
    values = _first_values(buffers, ranks, pieces_of(function))
    clock = "virtual" if wire == "virtual" else "real"
    play = _virtual if wire == "virtual" else run_real if engines is None else functools.partial(run_on, views)
    try:
        returned, programs, probe, seconds, more = play(
            function,
            buffers,
            op,
            wire,
            limits,
            wraps=wraps,
            wire_dtype=dtypes.cast,
            adopt=adopt,
            world=world,
            network=network,
            eager=eager,
        )
    except RinglabError as error:
        post_mortem.keep(error, function, ranks, op=op, values=values, clock=clock)
        raise
    if promises_mean(function) and not followed(probe):
        probe = None  # shares of numbers, which marks cannot follow
    flat = [_flat_result(value, rank, buffers[rank].size) for rank, value in enumerate(returned)]
    outputs = [result_of(value, arrays[0].shape, dtypes.result, op, ranks) for value in flat]
    words, verdict = judge_outputs(function, arrays, buffers, flat, op, probe, dtypes.wire)
    if compressed:
        words, verdict = judge_compressed(words, verdict, function, buffers, outputs, op, probe)
    lost = number_warnings.on_numbers(arrays, outputs, flat, op, dtypes.sum, dtypes.wire) + never_struck(
        wraps, probe, programs, clock == "virtual"
    )
    judged = (f"{words} ({'; '.join(lost)})" if lost else words), verdict
    ended = _first_values(flat, ranks, pieces_of(function)) if values else None
    about = {"op": op, "values": values, "ended": ended, "source": source.source_of(function), "clock": clock}
    if wire == "mpi" and engines is None:
        about["clock_error"] = world.clock_error
    name = source.name_of(function)
    return Run(name, outputs, programs, probe, judged, seconds, wire, about, more, network, dtypes, choice)


def _choice(ranks, nbytes, wire, network):
    """What to take for "auto": by the network where there is one, else by what our wires cost."""
    modelled = wire == "virtual" or network is not None
    return choose(ranks, nbytes, of(network) if modelled else REAL["shm" if wire == "shm" else "pipe"])


def _virtual(function, buffers, op, wire, limits, wraps, wire_dtype, adopt, world, network, eager):
    network = of(network, eager).check(len(buffers))
    probe = probe_of(function, len(buffers), world, limits)
    check_rounds(wraps, probe)
    options = {"op": op, "wire_dtype": wire_dtype, "adopt": adopt}
    ran = run_virtual(function, buffers, network, probe, limits, wraps, world, **options)
    returned, programs, seconds = ran
    return returned, programs, probe, seconds, ()


def _flat_result(value, rank, size):
    if isinstance(value, dict):
        raise WrongResult(
            f"rank {rank} returned {value['returned']}, not its chunks",
            "an all-reduce returns `chunks`: end the function with `return chunks`",
            rank=rank,
        )
    return value


def _first_values(buffers, ranks, pieces):
    """values[r][c]: the first element of chunk c on rank r, for drawing; None when there are no plain numbers."""
    size = buffers[0].size
    if size < ranks * pieces or ranks > MAX_RANKS:
        return None
    if any(buffer.size != size or buffer.dtype.kind not in "iuf" for buffer in buffers):
        return None
    offsets = bounds(size, ranks, pieces)[:-1]
    return [[float(buffer[offset]) for offset in offsets] for buffer in buffers]
