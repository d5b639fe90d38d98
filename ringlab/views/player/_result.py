"""What the player's last caption says about the result of a run. It reads the trace's `Assessment`."""

from typing import Any

from ...trace._assessment import SPOILED, Loss, Outputs
from ...trace.trace import Trace
from ._mean import complete_on, division

# For the collectives whose ranks do not all end with a sum: what is to happen, and what has happened.
COPIED = "Each chunk must be copied from one rank to all others.", "Each chunk was copied from one rank to all others."
PROMISES = {
    "reduce": ("One rank must end with the {goal}.", "One rank holds {held}."),
    "reduce_scatter": ("Each chunk must end complete on one rank.", "Each chunk is complete on one rank."),
    "broadcast": COPIED,
    "all_gather": COPIED,
    "gather": ("Each rank must send its chunk to the root.", "The root holds one chunk from each rank."),
    "scatter": ("The root must send one chunk to each rank.", "Each rank holds one chunk from the root."),
}


def with_result(trace: Trace, fields: dict[str, Any]) -> dict[str, Any]:
    """Add what is promised, what is held and the closing sentences to the fields of an encoded run."""
    found = trace._assessment
    ending = [fields.get("numbers", {}).get("end", "")]
    held = found.held(trace.op)
    if trace.op == "mean":  # the picture shows the sums, which are divided after the last round
        held = "a complete sum" if found.loss is Loss.ROUNDING else found.held("sum")
        fields["goal"] = "mean"
        if not trace.missing and not trace.failure:
            divided = division(trace, chunk=0, index=0, rank=min(complete_on(trace, 0), default=0))
            fields["division"] = f"mean = sum ÷ {trace.ranks}", divided.equation
            ending.insert(0, divided.sentence)
    if trace._wrong:
        fields["wrong"] = trace._wrong
    elif found.loss in SPOILED:
        fields["wrong"] = SPOILED[found.loss]
    elif held != f"the {trace.op}":
        fields["held"] = held

    if found.promise == "mean":
        fields["goal"] = "mean"
    elif found.promise in PROMISES:
        promise, kept = PROMISES[found.promise]
        fields["promise"] = promise.format(goal=trace.op)
        if "wrong" not in fields and trace.provenance and not trace.missing:
            fields["kept"] = kept.format(held=held)
            if found.promise == "all_gather" and trace._recorded is not None:  # comm.all_gather does take shards
                numbers = fields.setdefault("numbers", {})
                numbers["start"] = f"{_contributions(trace)} {numbers.get('start', '')}".strip()

    if "wrong" not in fields:
        ending.append(_error_sentence(trace))
        if found.outputs is Outputs.UNDECIDED or not found.error:
            ending.append(found.note(trace.op))
        if found.loss is Loss.ROUNDING and not found.error and trace.provenance and not _ends_complete(trace):
            ending.append("The result is rounded.")
    elif found.hidden_mistake or _ends_unknown(trace):  # otherwise the contents of the chunks tell the story
        ending = [found.note(trace.op)]
    elif not trace._wrong and not _ends_complete(trace):  # the caption would only count the complete chunks
        ending.append(found.note(trace.op))
    if any(ending):
        fields.setdefault("numbers", {})["end"] = " ".join(filter(None, ending))
    return fields


def _contributions(trace: Trace) -> str:
    """Which chunk of each rank an all-gather keeps, if they follow the order of the ranks."""
    sources = [tuple(terms or ()) for terms in trace.holds(trace.rounds - 1)[0]]
    for shift in range(trace.ranks):
        if trace.ranks > 1 and sources == [((chunk - shift) % trace.ranks,) for chunk in range(trace.ranks)]:
            which = f"(r + {shift}) mod {trace.ranks}" if shift else "r"
            return f"This phase takes whole buffers: rank r contributes only chunk {which}."
    return ""


def _ends_unknown(trace: Trace) -> bool:
    """Whether the trace cannot tell whose inputs some chunk contains at the end."""
    if not trace.provenance:
        return True
    return bool(trace._has_unknown) and any(None in held for held in trace.holds(trace.rounds - 1))


def _ends_complete(trace: Trace) -> bool:
    everyone = list(range(trace.ranks))
    return all(sorted(terms or ()) == everyone for held in trace.holds(trace.rounds - 1) for terms in held)


def _error_sentence(trace: Trace) -> str:
    text = trace._assessment.error_text(trace.op)
    return text and f"{text[0].upper()}{text[1:]}."
