"""The simulator as a transport."""

from contextlib import ExitStack

from ..ranks.backend import Backend, Links
from ..trace.provenance import Provenance
from ..verdicts import RinglabError
from ..wires.network import of
from .sandbox import run_virtual
from .spec import Outcome, RunSpec


def _execute(spec: RunSpec, probe: Provenance | None) -> Outcome:
    network = of(spec.network, spec.eager).check(spec.ranks)
    options = {"op": spec.op, "wire_dtype": spec.dtypes.cast, "adopt": spec.adopt, "world": spec.world}
    logs: list[object] = []
    options |= {"record": spec.record, "logs": logs}
    try:
        returned, programs, seconds = run_virtual(
            spec.function, spec.buffers, network, probe, spec.limits, spec.wraps, **options
        )
    except RinglabError as error:
        vars(error)["_value_logs"] = logs
        raise
    return Outcome(returned, programs, seconds, logs=logs)


class Virtual(Backend):
    """`wire="virtual"`: all ranks run in one process, so there is nothing to connect."""

    simulated = True
    execute = staticmethod(_execute)

    def link(self, size: int, temporary: ExitStack) -> Links:
        return Links()
