"""When a model's gradients become ready, if the backward pass does not produce them at a constant rate."""

from fractions import Fraction

from ..numerics._record import gpt2_record
from .parameters import Parameter


def ready_fractions(model: object, parameters: list[Parameter]) -> dict[str, Fraction] | None:
    """Return the fraction of the backward pass after which each gradient can be sent, or None for a constant rate."""
    fractions = {}
    if isinstance(model, str) and model == "gpt2-small":
        measured, latest = gpt2_record().ready, 0.0
        for parameter in reversed(parameters):
            latest = max(latest, measured[parameter.name])  # buckets are launched in order
            fractions[parameter.name] = Fraction(latest)
        return fractions
    embedding = parameters[0]
    if not embedding.tied or not embedding.elements:
        return None
    total = sum(parameter.elements for parameter in parameters)
    done = embedding.elements  # its work as the output layer; the lookup at the input costs almost nothing
    for parameter in reversed(parameters):
        done = min(done + parameter.elements, total)
        fractions[parameter.name] = Fraction(done, total)
    return fractions
