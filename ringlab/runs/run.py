"""`rl.run`: one all-reduce, from inputs to a `Run`."""

import contextvars
import dataclasses

import numpy as np

from ..algorithms.chunks import bounds
from ..ranks import number_warnings
from ..ranks.backend import backend_of
from ..ranks.reduction import accumulate_dtype, buffer_of, check_dtype_alone, check_op, choose_dtypes, result_of
from ..trace import source
from ..trace.provenance import Provenance
from ..verdicts import BadInput, RinglabError, WrongResult, given
from ..verdicts.door import door
from ..wires import ENGINES
from ..wires.choice import AUTO, choose
from ..wires.network import need, of
from . import post_mortem
from ._network_notes import warn_of_bandwidth, warn_without_gamma
from ._recorded import Logs
from ._summary import summarize
from .arguments import asked_or_of, check_call, check_inputs, check_options, check_size, check_world, resolve
from .foreign_code import adapter_advice
from .postconditions import check_promise, promise_of, promises_mean
from .probe import MAX_RANKS, pieces_of, probe_of
from .real import run_real
from .result import Run
from .spec import Outcome, RunSpec
from .warm import shared_world
from .wraps import check_compressed, check_rounds, check_wraps

AT_ONCE = 4  # times the inputs that a run holds at least, in buffers, ranks, messages and results; 6 were measured
_recording = contextvars.ContextVar("recording", default=True)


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
    *,
    dtype=None,
) -> Run:
    """Run one all-reduce and return a `Run` with its outputs and trace.

    A wrong sum does not raise; see `run.verdict`. A run that cannot finish raises a `RinglabError`, whose `trace` shows
    what happened until then.

    Parameters
    ----------
    algorithm
        A function `f(chunks, rank, send, recv)`, a name from `rl.ALGORITHMS`, or "auto" to choose by the cost model.
    inputs
        One array or tensor per rank, all of one shape and dtype. They are not modified. By default rank r holds 10^r,
        or 1 if there are over 300 ranks. Plain lists may mix integers and floats.
    ranks, size
        The number of ranks (4) and of elements per rank (8), if there are no `inputs`.
    wire
        The transport: "pipe" (default), "shm", "pipe-blocking", "virtual" (simulated time) or "mpi"; or "module:Class"
        for a `Backend` of your own.
    op
        "sum", "mean", "max" or "min".
    network
        A `Network`, or a name such as "400G". The virtual wire simulates it; the others emulate its delays.
        Without one, the virtual wire's time counts rounds.
    eager
        Sends of more than this many bytes block until they are received. With 0, all sends block.
    timeout
        Seconds that a rank may go without sending or receiving while others wait for it.
    wraps
        A list of wrappers of `(send, recv)`: faults such as `rl.faults.crash`, or compressors such as
        `rl.compression.top_k`.
    wire_dtype
        The dtype of the messages. By default, that of the sums.
    accumulate
        The dtype of the sums. By default float32 for 16- and 8-bit floats, otherwise that of the inputs.
    adopt
        With a narrower `wire_dtype`, a sender keeps the rounded values it sent, so that the replicas stay equal.
    world
        A `World` whose processes do the run. Its size and wire become the defaults.
    deadline
        Seconds for the whole run. By default, only code that seems to send without end is stopped; see
        *Reliability and security* in the manual.
    hosts
        For wire="mpi", a hostfile or a list of hosts.
    engines
        An ipyparallel client whose engines were started by MPI, to use as the ranks.
    dtype
        The format in which to send and add, such as "fp16" or "bf16"; `run.error` is the resulting error. It gives the
        same bits as `accumulate`, without the warning that sums will round. An overflow still warns. Inputs may be
        integers. To send in one format and add in another, use `wire_dtype` and `accumulate` instead.

    Returns
    -------
    Run
        The outputs, their error, the bytes sent, the time and the trace.

    Examples
    --------
    >>> run("ring", [[1, 2], [10, 20]], wire="virtual").outputs[0]
    array([11, 22])
    """
    if dtype is not None:
        check_dtype_alone(accumulate, wire_dtype)
    auto = isinstance(algorithm, str) and algorithm == AUTO
    function = resolve("ring" if auto else algorithm)
    if not source.is_builtin(function) and (advice := adapter_advice(function)):
        raise BadInput(advice)
    check_call(function, 4, "(chunks, rank, send, recv)")
    if network is not None:
        network = need(network)
    launcher = None if engines is None else backend_of(ENGINES)
    views = launcher.hosts(engines, 0) if launcher else ()
    if views:
        ranks, wire = len(views) if inputs is None else ranks, launcher.carrier
    wanted, wire = asked_or_of(world, ranks, wire)
    backend = backend_of(wire)
    if backend.simulated:
        warn_of_bandwidth(of(network))
    else:
        warn_without_gamma(network)
    limits = given.limits(check_options(wire, timeout), deadline)
    arrays = check_inputs(inputs, wanted, 8 if size is None else size, backend.simulated, dtype)
    if inputs is None and hasattr(function, "input_dtype"):  # a homework adapter
        per_chunk = 1 if function.scalar_chunks else 2
        length = per_chunk * len(arrays) if size is None and function.divisible else arrays[0].size
        arrays = [np.resize(array, length).astype(function.input_dtype) for array in arrays]
    check_size(arrays, ranks, size, world)
    check_op(op)
    check_promise(function, op)
    ranks = len(arrays)
    check_world(world, ranks, virtual=backend.simulated)
    if engines is None and (hosts is not None or not backend.local):
        world = world or shared_world(ranks, wire, hosts)
    wraps = check_wraps(wraps, ranks)
    given.room(AT_ONCE * ranks * arrays[0].nbytes, f"{ranks} ranks with {arrays[0].nbytes / 1e6:,.0f} MB each")
    arrays, dtypes, sum_argument = choose_dtypes(arrays, op, dtype, accumulate, wire_dtype)
    if op in ("sum", "mean") and dtype is None:
        number_warnings.on_options(dtypes.sum, accumulate_dtype(arrays[0].dtype, op))
    choice = _choice(ranks, arrays[0].size * dtypes.wire.itemsize, backend, network) if auto else None
    function = choice.function if choice else function
    buffers = [buffer_of(array, dtypes.sum) for array in arrays]
    lossy = check_compressed(function, wraps, buffers, op, dtypes.cast and dtypes.wire.name)
    spec = RunSpec(
        function, arrays, buffers, dtypes, wire, limits, op, wraps, adopt, network, eager, world, views, choice, lossy
    )
    record = None
    if _recording.get():
        record = buffers[0].size, ranks, pieces_of(function)
    spec = dataclasses.replace(spec, record=record, sum_argument=sum_argument, default_inputs=inputs is None)
    probe = probe_of(function, ranks, limits)
    outcome = execute(spec, probe)
    result = report(spec, probe, outcome)
    summed = op in ("sum", "mean") and promise_of(function) == "allreduce"
    if summed and result.verdict is None:
        explicit = accumulate is not None and getattr(function, "sends_partial_sums", True)
        number_warnings.on_narrow_wire(arrays, outcome.returned[0], dtypes.wire, explicit)
    return result


def _unrecorded(*arguments, **options) -> Run:
    """`run` without the recording of values, which would add to a measured time."""
    token = _recording.set(False)
    try:
        return run(*arguments, **options)
    finally:
        _recording.reset(token)


def execute(spec: RunSpec, probe: Provenance | None) -> Outcome:
    """Carry out a run on its wire. `probe` is its dry run, which tells in which round each event belongs."""
    check_rounds(spec.wraps, probe)
    executor = backend_of(ENGINES if spec.engines else spec.wire).execute or run_real
    try:
        outcome = executor(spec, probe)
    except RinglabError as error:
        logs = Logs.of(spec, vars(error).pop("_value_logs", ()))
        post_mortem.keep(error, spec.function, spec.ranks, logs=logs, **_about(spec))
        raise
    for rank, value in enumerate(outcome.returned):
        if isinstance(value, dict):
            advice = "an all-reduce returns `chunks`: end the function with `return chunks`"
            raise WrongResult(f"rank {rank} returned {value['returned']}, not its chunks", advice, rank=rank)
    return outcome


def report(spec: RunSpec, probe: Provenance | None, outcome: Outcome) -> Run:
    """Compare an outcome with what the algorithm promises, and present it as a `Run`."""
    function, op, dtypes, flat = spec.function, spec.op, spec.dtypes, outcome.returned
    if promises_mean(function) and probe and not probe.followed:
        probe = None  # shares of numbers, which marks cannot follow
    outputs = [result_of(value, spec.inputs[0].shape, dtypes.result, op, spec.ranks) for value in flat]
    assessment, words, verdict = summarize(spec, probe, outcome, outputs)
    about = _about(spec) | {"source": source.source_of(function)}
    about["ended"] = _first_values(flat, spec.ranks, pieces_of(function)) if about["values"] else None
    about["logs"] = Logs.of(spec, outcome.logs, flat, outputs)
    about["assessment"] = dataclasses.replace(assessment, promise=promise_of(function))
    if assessment.failed:
        about["wrong"] = words
    if not backend_of(spec.wire).local and spec.world is not None:
        about["clock_error"] = spec.world.clock_error
    settings = {"wire": spec.wire, "network": spec.network, "dtypes": dtypes, "choice": spec.choice, "about": about}
    name = source.name_of(function)
    return Run(name, outputs, outcome.programs, probe, (words, verdict), outcome.seconds, more=outcome.more, **settings)


def _about(spec: RunSpec) -> dict:
    values = _first_values(spec.buffers, spec.ranks, pieces_of(spec.function))
    return {"op": spec.op, "values": values, "clock": "virtual" if backend_of(spec.wire).simulated else "real"}


def _choice(ranks, nbytes, backend, network):
    """What to take for "auto": by the network where there is one, else by what the wire costs."""
    modelled = backend.simulated or network is not None
    return choose(ranks, nbytes, of(network) if modelled else backend.costs)


def _first_values(buffers, ranks, pieces):
    """values[r][c]: the first element of chunk c on rank r, for drawing; None when there are no plain numbers."""
    size = buffers[0].size
    if size < ranks * pieces or ranks > MAX_RANKS:
        return None
    if any(buffer.size != size or buffer.dtype.kind not in "iuf" for buffer in buffers):
        return None
    offsets = bounds(size, ranks, pieces)[:-1]
    return [[float(buffer[offset]) for offset in offsets] for buffer in buffers]
