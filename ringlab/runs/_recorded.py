"""From the value logs of the ranks to the `Numbers` of a trace.

A rank logs each message, and a snapshot of its buffer after each event. If the code works in its buffer, the snapshots
are the values that the trace shows. `_inferred.py` decides whether it does, and supplies the values of other code.
"""

import functools

from ..trace._numbers import UNKNOWN, Array, Numbers, RankNumbers, Sample, Step, same_bits
from ._confirmed import History
from ._inferred import Inference
from ._rank_log import Parts, RankLog, RunLog


class Recorded(RunLog):
    """Decodes the logs on first use."""

    @functools.cached_property
    def numbers(self) -> Numbers:
        if self._inference.buffers_suffice:
            histories = [self._read_from_buffer(log) for log in self.rank_logs]
        else:
            histories = self._inference.histories()
        self._inference.fill_in_results(histories)
        ranks = [self._rank_numbers(log, history) for log, history in zip(self.rank_logs, histories)]
        return Numbers(self._inference.split.edges, ranks, self.sampled)

    def returned(self, rank: int) -> list[Array]:
        """The recorded elements of each chunk that a rank returned."""
        return self._inference.split.chunks(self.logs.returned[rank])

    @functools.cached_property
    def _inference(self) -> Inference:
        return Inference(self)

    def _read_from_buffer(self, log: RankLog) -> History:
        split = self._inference.split
        sampled = [chunk for chunk, at in enumerate(split.in_sample) if at.stop > at.start]  # few, with many ranks
        history: History = []
        previous = None
        for place in range(log.events):
            snapshot = log.snapshot(place)
            chunks = [] if snapshot is previous else sampled
            history.append({chunk: snapshot[split.in_snapshot[chunk]] for chunk in chunks})
            previous = snapshot
        if self.probe is not None:  # mask a sum that has not reached the buffer yet
            for update, late in zip(history, self.holdings[log.rank].late()):
                update |= dict.fromkeys(late, UNKNOWN)
        return history

    def _rank_numbers(self, log: RankLog, history: History) -> RankNumbers:
        logs, rank, split = self.logs, log.rank, self._inference.split
        start = split.chunks(logs.buffers[rank])
        held, steps = list(start), []
        for place, update in enumerate(history[: log.events]):
            changes = {}
            for chunk, values in update.items():
                if (values.size or held[chunk].size) and not same_bits(values, held[chunk]):
                    changes[chunk] = held[chunk] = values
            steps.append(Step(*self._message(log, place), changes))
        return RankNumbers(split.chunks(logs.inputs[rank]), start, split.chunks(logs.outputs[rank]), steps)

    def _message(self, log: RankLog, place: int) -> tuple[list[Sample], Parts]:
        """Return the `data` and the `parts` of an event, without bytes whose dtype is not confirmed."""
        arrays, parts = log.message(place), self._inference.parts[log.rank][place]
        reads_bytes = self._inference.confirmed is not None  # they are numbers if the sums add up that way
        if any(array.from_bytes for array in arrays):
            reads_bytes &= bool(parts) and all(chunks for chunks, _, _ in log.layout(place))
            if all(array.from_bytes for array in arrays) and not reads_bytes:
                parts = {}
        if self.logs.tapped:
            arrays = log.on_wire(place)
        return [Sample(array.head, array.size) for array in arrays if reads_bytes or not array.from_bytes], parts
