"""The text of `trace.table(values=True)`: one line per message, followed by a key to the notation that it uses."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from ..utils.wording import plural
from ._array_text import array_texts
from ._arrivals import Arrival, arrival_of, carried, change_in_transit
from ._messages import Message, MessageIndex, Program
from ._numbers import Numbers, Sample, Step
from .events import Event, chunk_name

MAX_LINES = 500  # a ring of 16 ranks is listed in full
END_ROUNDS = 2  # rounds at each end of a longer table
FIRST_LINES = 8  # messages in each of those rounds
MAX_NAMED = 4  # chunks or arrays of one message
WIDTH = 80  # characters for the arrays of one line

KEY = {
    "reduce": "Each sum reads: the receiver's chunk + the message = its new chunk.",
    "copy": '"replaces": the message overwrites the receiver\'s chunk.',
    "other": '"had, got, now": the receiver\'s chunk, the message, and that chunk afterwards.',
    "bare": '"carries": only the message is known, not what the receiver did with it.',
    "into": '"into": the receiver put the data in a different chunk from the one it came from.',
    "rounded": '"rounded": in at least one element, the number format cannot hold the exact sum.',
    "digits": "Decimals are shortened for printing, so a rounding may not show, or the last digits may not add up.",
    "unknown": '"?": not recorded.',
    "masked": '"?": not recorded, or kept outside `chunks` and not confirmed. rl.check can still test the code.',
}


class _Line(NamedTuple):
    route: str
    chunks: str
    values: str
    in_place: bool = True  # False if the recorded message did not go into the chunks that it came from


class ValueTable:
    """Writes one table. `phase` gives the name of a round's phase, or ""."""

    def __init__(
        self, programs: Sequence[Program], numbers: Numbers | None, op: str, pieces: int, phase: Callable[[int], str]
    ) -> None:
        self._programs, self._numbers, self._op, self._pieces, self._phase = programs, numbers, op, pieces, phase
        self._used: set[str] = set()  # entries of KEY

    def paragraphs(self, messages: MessageIndex, round: int | None) -> list[str]:
        """Return a paragraph for one round or for each, and then the key."""
        rounds, limit = list(messages.rounds), MAX_LINES
        skipped: list[int] = []
        if round is not None:
            rounds = [round]
        elif messages.total > MAX_LINES:
            skipped, limit = rounds[END_ROUNDS:-END_ROUNDS], FIRST_LINES
            del rounds[END_ROUNDS:-END_ROUNDS]
        paragraphs = [self._round(one, messages.in_round(one), limit) for one in rounds]
        if skipped:
            advice = "to see one, use round=K (--round K in a terminal)"
            paragraphs.insert(END_ROUNDS, f"... {plural(len(skipped), 'more round')}; {advice}")
        if key := [text for name, text in KEY.items() if name in self._used]:
            paragraphs.append("\n".join(key))
        return paragraphs

    def _round(self, round: int, messages: list[Message], limit: int) -> str:
        if not messages:
            return f"round {round}: no messages"
        messages = sorted(messages, key=lambda message: (message.source, message.target))
        lines = [self._line(message) for message in messages[:limit]]
        head, phase = f"round {round}", self._phase(round)
        if phase and all(line.in_place for line in lines):  # a misplaced copy would count as an addition
            head += f", {phase}"
        route = max(len(line.route) for line in lines)
        chunks = max(len(line.chunks) for line in lines)
        texts = [f"{line.route:{route}}  {line.chunks:{chunks}}  {line.values}" for line in lines]
        if len(messages) > limit:
            texts.append(f"... {plural(len(messages) - limit, 'more message')}")
        return "\n".join([head, *texts])

    def _line(self, message: Message) -> _Line:
        route = f"rank {message.source} -> rank {message.target}"
        sent, received = self._step(message.source, message.sent), self._step(message.target, message.received)
        if message.received is None:
            assert message.sent is not None
            event, _ = self._programs[message.source][message.sent]
            return _Line(route, self._label(event), f"{self._bare(event, sent)}  (not received)")

        program = self._programs[message.target]
        event, _ = program[message.received]
        label, arrival = self._label(event), None
        if self._numbers and received:
            arrival = arrival_of(self._numbers, program, message.received, self._op)
        if arrival is None:
            if received:
                self._used.add("bare")
            return _Line(route, label, self._bare(event, received), in_place=not (received and received.data))

        misplaced = bool(event.chunks) and arrival.chunks != event.chunks
        if misplaced:
            self._used.add("into")
            if len(event.chunks) > len(arrival.chunks):
                label = f"a mix of {label}"
        if arrival.chunks != event.chunks:
            label += f" into {self._chunks(arrival.chunks)}"
        arrival = arrival._replace(loss=self._loss(arrival))
        notes = [arrival.loss, self._overtaken(event, message.received)]
        if sent and received:
            notes.append(change_in_transit(sent, received))
        text = self._arithmetic(arrival)
        if any(notes):
            text += f"  ({'; '.join(filter(None, notes))})"
        return _Line(route, label, text, in_place=not misplaced)

    def _texts(self, samples: Sequence[Sample]) -> list[str]:
        return array_texts(samples, WIDTH)

    def _loss(self, arrival: Arrival) -> str:
        return arrival.loss

    def _sign(self, old: str, came: str, new: str) -> str:
        return "="

    def _step(self, rank: int, place: int | None) -> Step | None:
        if self._numbers is None or place is None or rank >= len(self._numbers.ranks):
            return None
        return self._numbers.ranks[rank].steps[place]

    def _label(self, event: Event) -> str:
        if event.chunks:
            return self._chunks(event.chunks)
        return f"{plural(event.nbytes, 'byte')}"

    def _chunks(self, chunks: Sequence[int]) -> str:
        names = [chunk_name(chunk, self._pieces).removeprefix("c") for chunk in chunks]
        if len(names) == 1:
            return f"chunk {names[0]}"
        if list(chunks) == list(range(chunks[0], chunks[-1] + 1)):
            return f"chunks {names[0]}-{names[-1]}"
        if len(names) > MAX_NAMED:
            names[MAX_NAMED:] = ["..."]
        return f"chunks {','.join(names)}"

    def _bare(self, event: Event, step: Step | None) -> str:
        """The message alone."""
        samples = []
        if self._numbers and step:
            samples = carried(self._numbers, event, step)
        samples = [sample for sample in samples if sample.size] or samples[:1]  # an empty array only carries a shape
        texts = self._texts(samples[:MAX_NAMED]) or ["?"]
        if "?" in texts:
            self._used.add("unknown")
        if len(samples) > MAX_NAMED:
            texts.append("...")
        return f"carries {', '.join(texts)}"

    def _arithmetic(self, arrival: Arrival) -> str:
        old, came, new = self._texts([arrival.before, arrival.message, arrival.after])
        if arrival.action == "reduce" and self._op in ("max", "min"):
            return f"{self._op}({old}, {came}) {self._sign(old, came, new)} {new}"
        self._used |= {arrival.action, arrival.loss}
        if arrival.action == "copy":
            return f"{came} replaces {old}"
        if arrival.action == "reduce":
            if "." in f"{old}{came}{new}".replace("...", ""):
                self._used.add("digits")
            return f"{old} + {came} {self._sign(old, came, new)} {new}"
        if "?" in (old, came, new):
            self._used.add("masked")
        return f"had {old}, got {came}, now {new}"

    def _overtaken(self, event: Event, place: int) -> str:
        """A rank receives in program order, so its chunk may already include the message of a later round."""
        if not event.chunks:
            return ""
        earlier = [one for one, _ in self._programs[event.rank][:place] if one.kind == "recv"]
        rounds = [one.round for one in earlier if one.round > event.round and set(one.chunks) & set(event.chunks)]
        if rounds:
            return f"read after the message of round {max(rounds)}"
        return ""
