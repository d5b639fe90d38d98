"""What PyTorch, NumPy, mpi4py and plotting libraries call things, so that an error can name ringlab's spelling.

None of these spellings is accepted. A key lists several, which match whatever their case and underscores.
"""

from collections.abc import Callable, Collection, Mapping
from types import ModuleType
from typing import TypeVar

Class = TypeVar("Class", bound=type)

PARTIAL = "if your algorithm has that option, use functools.partial, as in partial(rl.hierarchical_allreduce, group=4)"
_SIZE = 'the size above which the ring beats the tree: rl.cost.switch_point("tree", "ring", ranks=16, network=network)'

# Calls that work, by function. An error about a call's arguments ends with them, since several may be wrong at once.
EXAMPLES = {
    "curves": 'time against ranks: rl.curves(network, algorithms=["ring", "tree"], nbytes=100e6)\n'
    'time against size, on two networks: rl.curves({"ours": network, "faster": "400G"}, against="bytes", ranks=16)\n'
    'any other curve: rl.plot([2, 8], {"ring": rl.cost.seconds("ring", [2, 8], 100e6, network=network)}, logy=True)',
    "seconds": 'a time: rl.cost.seconds("ring", ranks=16, nbytes=100e6, network=network)',
    "crossover": f"the ranks at which a ring's terms are equal: rl.cost.crossover(100e6, network=network)\n{_SIZE}",
    "switch_point": f"{_SIZE}\n"
    'the winner by ranks: rl.cost.fastest([8, 64, 512], 1e6, algorithms=["ring", "tree"], network=network)',
    "drift_curves": 'error against ranks: rl.drift_curves(gradients, ranks=[2, 4, 8], dtypes=["fp16", "fp32"])',
    "Network": 'a network: rl.Network(latency=5e-6, bandwidth="100 Gb/s")',
}
EXAMPLES["predict"] = f"rl.predict asks students a question; the cost model gives {EXAMPLES['seconds']}"

# For each group of keywords, ours in order of preference. The first that the function has is suggested.
_KEYWORDS = {
    "p np ranks world_size nprocs nproc nproc_per_node num_procs procs processes num_processes n_processes nranks "
    "num_ranks workers n_workers num_workers max_workers maxprocs nodes gpus n_gpus num_gpus devices": "ranks",
    "size sizes": "size nbytes",
    "s bytes num_bytes size_bytes message_size msg_size buffer_size": "nbytes",
    "numel count length shape elements n_elements num_elements": "size",
    "backend transport": "wire",
    "x a data values array arrays tensor tensors input inputs input_tensor input_list input_tensor_list scatter_list "
    "gradients grads obj sendobj sendbuf": "inputs data x part parts",
    "tensor buf buffer buffers": "inputs x out",
    "recvbuf output output_tensor": "out",
    "dest destination": "dst root",
    "src dst source root_rank": "root",
    "reduce_op reduction operation reduce average": "op",
    "f fn func function target algorithm algorithms algo alg method": "algorithm algorithms program f",
    "collective": "what algorithm",
    "latency": "alpha",
    "dtype dtypes datatype precision format formats": "dtype dtypes",
    "bw": "bandwidth",
    "fault faults compress compression compressor hook comm_hook": "wraps",
    "step": "round frame",
    "hostfile": "hosts",
    "random_state rng generator": "seed",
}
# Keywords that need more than a new name. The advice applies to a function that has the argument in the inner key.
_KEYWORD_ADVICE = {
    "dtype datatype precision format fp16 half acc_dtype reduce_dtype comm_dtype": {
        "accumulate": 'dtype="fp16" sends and adds in that format; wire_dtype="fp16" only sends in it',
        "wire_dtype": "wire_dtype= sets the format of the messages",
        "program": 'choose the format in the program, as in comm.allreduce(x, dtype="fp16")',
        "same_bits": 'to try one format, use rl.run(f, dtype="fp16")',
        "nbytes": "nbytes= is the number of elements times their size: 2 bytes for fp16, 4 for fp32",
    },
    "n": {
        "inputs": "ranks= is the number of ranks, and size= the number of elements per rank",
        "ranks": "ranks= is the number of ranks",
    },
    "size": {"program": "ranks= is the number of ranks", "same_bits": "ranks= lists the numbers of ranks to try"},
    "numel count": {"nbytes": "nbytes= is the number of elements times their size in bytes"},
    "nbytes bytes": {"size": "size= is the number of elements per rank, of 8 bytes each"},
    "bandwidth bw": {"beta": "use beta=1 / bandwidth, with the bandwidth in bytes per second"},
    "alpha beta latency bandwidth bw": {"network": 'use network=rl.Network(latency=5e-6, bandwidth="100 Gb/s")'},
    "inputs data tensor tensors": {
        "program": "pass data as args=(data,), and take data[comm.rank] in the program",
        "same_bits": "rl.check makes its own inputs; rl.run(f, inputs) takes yours",
    },
    "tensor buf recvbuf": {"src": "the message is returned, as in x = recv(src)"},
    "sendtag recvtag": {"src": "tag= applies to both messages"},
    "data inputs gradients grads": {"drift": "pass the gradients first, without a name"},
    "speed fps duration interval seconds_per_frame": {"beside": "choose the speed in the player, under More"},
    "phase": {
        "beside": "to play one phase, run it alone: rl.show(rl.run(rl.reduce_scatter, inputs))\n"
        "to open the player at a round: rl.show(run, round=2)"
    },
    "kwargs": {"program": "pass the arguments by position, as args=(...)"},
    "axis dim": {"inputs": "the sum is over the ranks, which are the first axis of inputs="},
    "trace verbose": {"wraps": "every run is traced: print(run.trace.table(values=True))"},
    "delay slow straggler": {"wraps": "to delay a rank, use wraps=[rl.faults.delay(rank=1, round=0, seconds=0.1)]"},
    "kill crash": {"wraps": "to kill a rank, use wraps=[rl.faults.crash(rank=1, round=0)]"},
    "servers columns": {"wraps": PARTIAL},
}
COMM_KEYWORDS = {
    "async_op": "comm.iallreduce, comm.isend and comm.irecv return a request with wait()",
    "group comm": "call it on the group's own communicator, from comm.split(color)",
    "tensor_list gather_list output_tensor_list": "the result is returned",
}

_OPERATIONS = {
    "sum add +": "sum",
    "mean avg average": "mean",
    "max maximum amax": "max",
    "min minimum amin": "min",
    "prod product multiply mul *": "prod",
    "band bitwise_and": "band",
    "bor bitwise_or": "bor",
    "bxor bitwise_xor": "bxor",
}

COMM_NAMES = {
    "rank get_rank local_rank": "comm.rank",
    "size get_size world_size get_world_size nprocs ranks": "comm.size",
    "allreduce": "comm.allreduce(x), which returns the result; out=x reduces in place",
    "iallreduce allreduce_async": "comm.iallreduce(x)",
    "reduce": "comm.reduce(x, op, root)",
    "reduce_scatter reduce_scatter_block reduce_scatter_tensor reduce_scatter_single": (
        'comm.reduce_scatter(x, order="rank")'
    ),
    "all_gather allgatherv all_gather_into_tensor all_gather_single": 'comm.all_gather(part, order="rank")',
    "all_gather_object": "comm.broadcast(comm.gather(x))",
    "broadcast bcast broadcast_object_list": "comm.broadcast(x, root)",
    "gather gatherv gather_object": "comm.gather(x, root)",
    "scatter scatterv scatter_object_list": "comm.scatter(parts, root)",
    "all_to_all alltoallv all_to_all_single": "comm.all_to_all(parts)",
    "send ssend bsend send_object_list": "comm.send(x, dst)",
    "recv receive recv_object_list": "comm.recv(src), which returns the message",
    "isend issend": "comm.isend(x, dst)",
    "irecv": "comm.irecv(src)",
    "sendrecv sendrecv_replace batch_isend_irecv": "comm.sendrecv(x, dst, src)",
    "barrier monitored_barrier": "comm.barrier()",
    "split new_group create_group dup": "comm.split(color)",
}
PACKAGE_NAMES = {
    "allreduce": 'rl.run("ring", inputs), or comm.allreduce(x) in a program for rl.launch',
    "allgather": 'rl.all_gather with rl.run, or comm.all_gather(part, order="rank") in a program for rl.launch',
    "init init_process_group spawn comm_world mpi distributed dist": "rl.launch(program, ranks=4)",
    "destroy_process_group finalize": "rl.close()",
    "reduce_op sum avg mean max min": 'op="sum", "mean", "max" or "min"',
    "float16 fp16 half bfloat16 bf16 float32 fp32 float64 fp64": 'a name or a NumPy dtype, as in dtype="fp16"',
    "simulate": 'rl.run("ring", wire="virtual", network="400G")',
    "animate visualize": "rl.show(run)",
    "drift plot_drift": "rl.show_drift() or rl.drift_curves()",
    "cost_curves cost_curve plot_cost show_cost": "rl.curves()",
} | {names: f"rl.launch(program), and in it {ours}" for names, ours in COMM_NAMES.items() if names != "allreduce"}
COST_NAMES = {
    "time predict estimate allreduce allreduce_time ring ring_time ring_allreduce tree star": (
        "rl.cost.seconds(algorithm, ranks, nbytes, alpha, beta)"
    ),
    "terms parts breakdown": 'rl.compare("ring", nbytes, network, ranks)["ring"], which has .latency and .transfer',
    "fit": "rl.measure() for this machine, or np.polyfit(sizes, seconds, 1) for beta and alpha of your own messages",
    "steps latency": "rl.cost.rounds(algorithm, ranks)",
    "bytes nbytes bytes_sent sent traffic volume": "rl.cost.bytes_per_rank(algorithm, ranks, nbytes)",
    "bandwidth bus_bandwidth": "rl.cost.algbw or rl.cost.busbw",
    "plot curve curves": "rl.curves()",
}
RUN_NAMES = {
    "result results output value values data sum total numpy": "run.outputs, which has an array for each rank",
    "steps num_steps n_steps num_rounds": "run.rounds, or run.trace.table(values=True) to see them",
    "time elapsed duration": "run.seconds",
    "bytes nbytes bytes_sent": "run.sent",
    "world_size": "run.ranks",
    "input inputs": "the arrays that you passed to rl.run, as in rl.show_drift(inputs)",
    "dtype": "run.accumulate for the sums, or run.wire_dtype for the messages",
    "ok correct": "run.verdict, which is None if the outputs are correct",
    "errors drift typical_error relative_error": "run.error for the rounding error, or run.verdict for a wrong result",
    "table history log": "run.trace.table(values=True)",
    "show plot animate": "rl.show(run)",
    "save": 'run.trace.save("run.json"), or rl.show(run).save("run.html") for the animation',
}
NETWORK_NAMES = {"latency": "network.alpha", "bandwidth": "1 / network.beta, which is in bytes per second"}
TRACE_NAMES = {
    "steps step messages": "trace.table(values=True), trace.events or trace.buffers(round)",
    "to_dataframe to_pandas to_frame to_csv": "pandas.DataFrame(trace.events)",
    "show plot animate": "rl.show(trace)",
}
TABLE_NAMES = {"plot show save savefig": "figure() for its chart, and figure().save(path) for a file"}
FIGURE_NAMES = {
    "savefig write_html write_image to_html to_image": 'save("name.svg"), which also writes .png and .html',
}
CHART_NAMES = FIGURE_NAMES | {
    "plotly fig figure to_dict update_layout update_traces update_xaxes update_yaxes add_trace add_scatter": (
        "to_plotly() for a Plotly figure"
    ),
}


def is_among(name: str, spellings: str) -> bool:
    """Whether `name` is one of some space-separated spellings, ignoring case and inner underscores."""
    if name.startswith("_"):
        return False
    return name.lower().replace("_", "") in spellings.lower().replace("_", "").split()


def look_up(name: str, table: Mapping[str, str]) -> str:
    """The first entry of `table` whose key lists `name`, or an empty string."""
    return next((ours for spellings, ours in table.items() if is_among(name, spellings)), "")


def keyword_advice(keyword: str, arguments: Collection[str]) -> str:
    """What to write instead of `keyword` in a call of a function with these arguments, or an empty string."""
    for spellings, candidates in _KEYWORDS.items():
        for ours in candidates.split():
            if ours in arguments and is_among(keyword, spellings):
                return f"do you mean {ours}=?"
    for spellings, cases in _KEYWORD_ADVICE.items():
        for argument, advice in cases.items():
            if argument in arguments and is_among(keyword, spellings):
                return advice
    return ""


def operation_advice(op: object, known: Collection[str]) -> str:
    """What to write instead of an operation such as "avg", `np.add` or `ReduceOp.SUM`."""
    name = getattr(op, "__name__", None) or getattr(op, "name", op)
    if isinstance(name, str):
        ours = look_up(name.rpartition(".")[2], _OPERATIONS)
        if ours in known:
            return f'use one of {", ".join(known)}; do you mean op="{ours}"?'
    return f"use one of {', '.join(known)}"


def no_attribute(owner: str, name: str, table: Mapping[str, str], module: ModuleType | None = None) -> AttributeError:
    """Python's error for a missing attribute of `owner`, with our spelling if `table` has one.

    Python fills in `name` and `obj`, which the reports and the grader read, unless one of them is given.
    """
    text = f"{owner} has no attribute {name!r}"
    if ours := look_up(name, table):
        text += f"; use {ours}"
        if module:  # without `name`, Python does not add a wrong guess, such as `reduce` for `allreduce`
            return AttributeError(text, obj=module)
    return AttributeError(text)


def suggests(table: Mapping[str, str]) -> Callable[[Class], Class]:
    """Decorate a class so that the error for a missing attribute names ours.

    An editor would accept any attribute if it saw `__getattr__` in the class itself.
    """

    def missing(self: object, name: str) -> object:
        if look_up(name, table):
            raise no_attribute(f"{type(self).__name__!r} object", name, table)
        return object.__getattribute__(self, name)  # raises the original error, which may be a property's

    def decorate(cls: Class) -> Class:
        cls.__getattr__ = missing  # type: ignore[attr-defined]
        return cls

    return decorate
