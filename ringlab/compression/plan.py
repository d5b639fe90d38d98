"""What is compressed in a training: how, which parameters, from which step on, and what is done with the rest."""

from dataclasses import dataclass
from typing import NamedTuple

from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadInput
from .compressor import Compressor
from .lowrank import LowRank
from .sparse import top_k


class Rule(NamedTuple):
    """From `step` on, the parameters numbered in `layers` (None: all) go by `method` (None: whole)."""

    step: int
    layers: tuple | None
    method: Compressor | LowRank | None


@dataclass(frozen=True)
class Plan:
    """See `plan`."""

    training_only = True  # `rl.run` refuses it

    rules: tuple
    feedback: bool | None = None
    correct: bool = False
    mask: bool = False
    clip: float | None = None

    def method(self, step, parameter):
        """How that parameter travels in that step: the last rule that fits says it; None: whole."""
        fits = [r.method for r in self.rules if step >= r.step and (r.layers is None or parameter in r.layers)]
        return fits[-1] if fits else None

    def owes(self, method):
        """Whether what `method` does not send is sent later."""
        return not getattr(method, "fair", False) if self.feedback is None else self.feedback

    def check(self, sizes):
        """BadInput for rules that do not fit parameters of these sizes: no such number, or fewer elements than `k`."""
        for number in {number for rule in self.rules for number in rule.layers or ()}:
            if number >= len(sizes):
                raise BadInput(
                    f"layers={number} of {plural(len(sizes), 'parameter')}",
                    f"they are numbered from 0 to {len(sizes) - 1}, weights and biases apart",
                )
        for step in {rule.step for rule in self.rules}:
            for parameter, size in enumerate(sizes):
                method = self.method(step, parameter)
                if getattr(method, "k", None) and size:
                    method.count(size)
        return self


def plan(how, feedback=None, correct=False, mask=False, clip=None):
    """Configure gradient compression for `rl.training.train(compress=...)`.

    `correct`, `mask` and `clip` come from Deep Gradient Compression (Lin et al., arXiv 1712.01887), and are not meant
    for `feedback=False`.

    Parameters
    ----------
    how
        One compressor for everything, or a list of rules `(step, layers, method)`: from that step on, the parameters
        with these numbers (None for all) use that method (None for no compression). The last matching rule applies.
    feedback
        Whether to use error feedback, which adds the residual to the next gradient. It needs a method whose error is
        smaller than its input. Unbiased stochastic methods (`qsgd`, `ternary`, unbiased `random_k`) can have a larger
        error, and the residual then grows without bound. By default it is on for all other methods.
    correct
        Momentum correction: each rank applies momentum to its own gradient before compression, instead of to the sum.
    mask
        Momentum masking: reset that momentum to 0 for the elements that were just sent.
    clip
        The largest allowed gradient norm. Each of P ranks clips its own part to clip / sqrt(P), before anything is
        added to it.
    """
    if isinstance(how, (str, int, float)) or callable(how):
        raise BadInput(
            f"{validate.shown(how)} is not a compression method", "make one, as in rl.compression.top_k(0.01)"
        )
    rules = [(0, None, how)] if _is_method(how) else validate.several("how", how, "rules (step, layers, method)")
    feedback = None if feedback is None else validate.truth("feedback", feedback)
    correct, mask = validate.truth("correct", correct), validate.truth("mask", mask)
    if correct and feedback is False:
        raise BadInput("correct=True without feedback", "momentum that was not sent would be lost: leave feedback on")
    if mask and not correct:
        raise BadInput("mask=True without correct", "there is no momentum on the ranks to be masked: add correct=True")
    clip = None if clip is None else float(validate.number("clip", clip, above=0))
    return Plan(tuple(_rule(rule) for rule in rules), feedback, correct, mask, clip)


def as_plan(how):
    """The Plan of what `train` was given: a Plan, a method, rules, or None for none."""
    return how if how is None or isinstance(how, Plan) else plan(how)


def warm_up(ratios=(0.25, 0.0625, 0.015625, 0.004, 0.001), steps=12):
    """Return rules for `plan` that apply top-k with each of `ratios` for `steps` steps, and then keep the last.

    The defaults are the ratios of Deep Gradient Compression, and the steps of one epoch on 4 ranks.
    """
    steps = validate.whole("steps", steps)
    return [
        (number * steps, None, top_k(ratio))
        for number, ratio in enumerate(validate.several("ratios", ratios, "shares"))
    ]


def _is_method(how):
    return how is None or isinstance(how, (Compressor, LowRank))


def _rule(rule):
    parts = validate.several("rule", rule, "parts")
    if len(parts) != 3 or not _is_method(parts[2]):
        raise BadInput(
            f"{validate.shown(rule)} is not a rule", "give (step, layers, method), as in (0, None, top_k(0.01))"
        )
    step, layers, method = parts
    if layers is not None:
        layers = tuple(validate.whole("layers", number, 0) for number in validate.several("layers", layers, "numbers"))
    return Rule(validate.whole("step", step, 0), layers, method)
