"""`rl.check((compress, decompress))`: a way to send less, judged on real ranks that keep what was not sent.

Four ranks compress their gradients by it for many steps, with error feedback, and hand round their last messages. All
must come to the same sums; what is owed must not outgrow the gradients; every element must be sent some time; decoded
values must have the right magnitude; and it must be fewer bytes. The gradients are float32, have both signs, and one
has more elements than a byte has numbers.
"""

import functools
import itertools

import numpy as np

from ...compression.gathering import hand_round
from ...compression.memory import Memory
from ...compression.own import own
from ...programs.launch import launch
from ...utils import validate
from ...utils.grading_mode import is_grading
from ...verdicts import BadInput, RinglabError
from ...wires.codec import copied, numbers_in
from ..feedback.example import Example, Words, literal
from ..feedback.report import Report
from ..feedback.rerun import capturing_prints
from ..harness import attempt_reports
from ..harness.call_function import Raised, ask
from ..harness.case_checks import is_vector
from ..harness.failure import Failure, exception_of
from ..harness.heartbeat import first_prints_only, heartbeat
from ..harness.hint_requests import LINE, remembered
from .decoder_scale import is_misscaled, wrong_factor
from .finding import Finding
from .verdict import Milestones, Verdict

RANKS, SIZES = 4, (16, 260, 1)
BESIDE = 16  # bytes: a scale and an offset for each array, which count for much in short ones only
STEPS = 400  # so that the largest of 260 can be sent alone, and all have their turn
SHARED = 40  # messages of the last steps, which all ranks get and decompress
MAGNITUDES = (0.25, 5, 20, 100)  # of vectors that are smaller and larger than the gradients
WORDS = {  # family -> (what is wrong with it, how to mend it)
    "pair_unwritten": (
        "compress turns an array into a message, and decompress turns the message back into an array.",
        "Start with `return x` and `return message`, which is correct but saves nothing. Then shrink the message.",
    ),
    "pair_ended": ("The round trip did not return an array.", "Try it alone: decompress(compress(np.arange(16.0)))."),
    "pair_differs": (
        "The ranks decoded the same message differently.",
        "decompress must depend only on its message, not on random numbers, the clock or this rank's state.",
    ),
    "pair_grows": (
        "The compression error is larger than the input, so the residual grows in every step.",
        "Does each element keep its sign and index? int8 ends at 127, and unsigned types cannot be negative.",
    ),
    "pair_lost": (
        "The messages and the residual do not add up to the gradients: some values are NaN or infinite.",
        "Look for a division by 0, or for values that overflow their type.",
    ),
    "pair_never": (
        "A dropped element should grow in the residual until it is sent. This one keeps growing.",
        "Can every element be selected, whatever its sign and position? And does every index and value fit its type?",
    ),
    "pair_scale": (
        "Error feedback can make up for wrong magnitudes over time, but each message should approximate its input.",
        "decompress has to undo what compress does to the values, apart from the rounding.",
    ),
    "pair_direction": (
        "Gradients can have any scale, and the decoded vector must have a positive dot product with the input.",
        "Does the format assume a range of values? Send a scale with the message, or clip what does not fit.",
    ),
    "pair_bytes": (
        "Send fewer elements, or fewer bits per element. Indices and scales count towards the size.",
        "The size of a message is the sum of `nbytes` over its arrays, so it depends on their lengths and dtypes.",
    ),
}


def check_pair(pair, at_most, timeout, seed=None):
    """The Verdict on functions (compress, decompress). at_most: {"bytes": share of the plain array's bytes}."""
    if len(pair) != 2:
        raise BadInput(f"{len(pair)} functions", "give a pair: (compress, decompress)")
    method = own(*pair)
    if at_most is not None and (not isinstance(at_most, dict) or set(at_most) != {"bytes"}):
        raise BadInput(f"at_most={validate.shown(at_most)} does not go with a pair", 'give a share, as {"bytes": 0.25}')
    most = validate.number("at_most", at_most["bytes"], above=0) if at_most else 1
    name = " and ".join(getattr(function, "__name__", "a function") for function in pair)
    try:
        with capturing_prints() as printed:
            returned = launch(_try, RANKS, args=(method, (seed or 0) % 1000), timeout=timeout, progress=False)
    except RinglabError as error:
        found = Finding(error.verdict, "pair_ended", error.lines[0], error.rank, where=error.lines[0], error=error)
        return _verdict(name, found, error.lines[:3], printed, error.details, _report(method, found, most, timeout))
    found, share = _look(returned)
    if found is None and share >= 1:
        found = Finding(
            "OVER_BOUND", "pair_bytes", f"a message has {share:.2f} times the bytes of the original array, on average"
        )
    elif found is None and share > most + BESIDE * len(SIZES) / (4 * sum(SIZES)):
        found = Finding(
            "OVER_BOUND",
            "pair_bytes",
            f"a message has {share:.2f} of the original bytes, {most:g} are allowed on average",
        )
    if found is None:
        lines = ["passed with 4 ranks: every element is eventually sent, and all ranks decode the same sums"]
        return _verdict(name, None, [*lines, f"a message has {share:.2g} of the original bytes"], printed)
    start = {"NOT_WRITTEN": "", "OVER_BOUND": "correct, but over the limit: "}.get(found.verdict, f"{found.verdict}: ")
    return _verdict(name, found, [start + found.text, LINE], printed, (), _report(method, found, most, timeout))


def _report(method, found, most, timeout):
    """The Report on the first of some round trips that shows the finding, or None if none does."""
    if is_grading() or found.verdict not in ("WRONG_RESULT", "OVER_BOUND", "EXCEPTION"):
        return None
    cases = [(size, None) for size in (4, *sorted(SIZES))]
    if found.family == "pair_bytes":  # in a short message, a scale counts for too much
        cases = cases[-1:]
    elif found.fill:
        cases.append((found.fill["size"], found.fill["element"]))
    with attempt_reports.collecting() as attempts, capturing_prints():
        results = ask(functools.partial(_round_trip, method), cases, timeout)
        for index, result in enumerate(results or ()):
            if example := _example(found, most, result, *cases[index]):
                attempt_reports.point_to(case=index, example=example)
                failure = Failure(lines=[found.text])
                if isinstance(result, Raised):
                    lines = [f"the round trip raised {result.text}"]
                    failure = Failure("EXCEPTION", lines=lines, exception=result.exception)
                return attempt_reports.report_on(failure, attempts.last, "")
    return None


def _vector(size, spike):
    x = np.resize(np.array([2, -1.5, -1, 0.5], np.float32), size)
    return x if spike is None else np.float32(np.arange(size) == spike) * (-8 if spike % 2 else 8)


def _round_trip(method, *case):
    message = copied(method.squeeze(_vector(*case)))
    return numbers_in(message), method.expand(message)


def _example(found, most, result, size, spike):
    """The Example of a round trip, if it goes wrong in the way that was found."""
    x = _vector(size, spike)
    held = f"`{literal(x[:4])}`" + f" repeated {size // 4} times" * (size > 4)
    held = held if spike is None else f"{size} zeros, except that `x[{spike}]` is {x[spike]:g}"
    call, near = f"`decompress(compress(x))`, where `x` is {held}", Words(f"an approximation of `x`, of length {size}")
    if isinstance(result, Raised):
        return result.exception[0] == exception_of(found.error)[0] and Example(call, near)
    nbytes, decoded = result
    if found.family == "pair_bytes":
        limit = int(min(most * x.nbytes, x.nbytes - 1))
        return nbytes > limit and Example(call, Words(f"at most {limit}"), nbytes, "bytes in the message")
    if not is_vector(decoded, size):
        return found.family in ("pair_ended", "pair_lost") and Example(call, near, decoded)
    useless = np.linalg.norm(decoded - x) >= np.linalg.norm(x) or (decoded * x < 0).any()
    if spike is not None:
        return decoded[spike] / x[spike] <= 0 and Example(
            call, Words(f"about {x[spike]:g}"), decoded[spike], f"element {spike}"
        )
    shows = {"pair_grows": useless, "pair_never": is_misscaled(x, np.array(decoded, float))}
    shows["pair_scale"] = not np.allclose(decoded, x, rtol=0.02)
    return shows.get(found.family) and Example(call, near, decoded)


def _verdict(name, found, lines, printed, details=(), report=None):
    if report:
        lines = [lines[0], *(line for line in report.lines if found.text.lower() not in line.lower()), LINE]
    elif printed.getvalue() and not is_grading():
        report = Report([line for line in lines if line != LINE], printed=printed.getvalue())
    what = (found.where or f"{found.text[0].upper()}{found.text[1:]}.", *WORDS[found.family]) if found else ()
    verdict = Verdict(
        name=name,
        milestones=Milestones((0, 0), (0, 0), (0, 0)),
        finding=found,
        ranks=RANKS,
        lines=lines,
        details=details,
        hints=what,
        report=report,
    )
    return remembered(verdict)


@np.printoptions(threshold=SIZES[0])  # so that a print shows the long gradient in one line
@first_prints_only()
def _try(comm, method, first):
    """On a rank, for each size: what all said in the last steps, and what this one sent, had to send, and owes.

    After those come the result of `_reversed_at`, and the factor by which decoded values are off, or None.
    """
    if method.squeeze(np.arange(1.0, 5)) is None:
        return None
    memory, last, totals = Memory(), [], [np.zeros((3, size)) for size in SIZES]
    trips = []
    for step in range(first, first + STEPS):
        heartbeat()
        gradients = {i: _gradient(np.arange(size), comm.rank, step) for i, size in enumerate(SIZES)}
        corrected = memory.corrected(gradients)
        last = [*last[1 - SHARED :], [method.compress(x) for x in corrected.values()]]
        sent = {i: method.decompress(message) for i, message in enumerate(last[-1])}
        trips = [*trips[1 - SHARED :], np.array([corrected[1], sent[1]], float)]  # of the longest gradient
        memory.keep(corrected, sent)
        for i, total in enumerate(totals):
            total[1:] += sent[i], gradients[i]
    for messages in itertools.chain(*hand_round(last, comm.rank, comm.size, comm.send, comm.recv)):
        heartbeat()
        for total, message in zip(totals, messages, strict=True):
            total[0] += method.decompress(message)
    sums = [[*total, memory.owed.get(i, np.full(SIZES[i], np.nan))] for i, total in enumerate(totals)]
    # Also without a residual, which can grow until the inputs have the one size that a wrong decoder gets right.
    halves = (_gradient(np.arange(max(SIZES)), comm.rank, step) / 2 for step in range(8))
    plain = [np.array([x, method.decompress(method.compress(x))], float) for x in halves]
    factor = functools.partial(wrong_factor, lambda x: method.decompress(method.compress(x)), max(SIZES))
    return [*sums, _reversed_at(method), factor(*np.hstack(plain)) or factor(*np.hstack(trips))]


def _reversed_at(method):
    """The first of MAGNITUDES at which a decoded vector points away from its input, with its first values; or None."""
    for magnitude in MAGNITUDES:
        x = np.resize(np.array([magnitude, -magnitude], np.float32), max(SIZES))
        decoded = method.decompress(method.compress(x.copy()))
        if decoded.any() and not x.astype(float) @ decoded > 0:
            return magnitude, decoded[:4].tolist()
    return None


def _gradient(places, rank, step):
    """Sizes from 1 to 1.5 in the mean of all steps, every other one below 0."""
    return ((1 + places % 16 / 32) * (-1.0) ** places + np.sin(places * 1.7 + 3 * rank + step)).astype(np.float32)


def _look(returned):
    """(Finding or None, bytes of a message as a share of the plain ones)."""
    if returned[0] is None:
        return Finding("NOT_WRITTEN", "pair_unwritten", "not written yet: compress gives None"), 0
    share = sum(returned.sent) / (RANKS * (RANKS - 1) * SHARED * 4 * sum(SIZES))
    for number, size in enumerate(SIZES):
        by_rank = [mine[number] for mine in returned]
        said, sent, gradients, owed = (np.array(parts) for parts in zip(*by_rank, strict=True))
        for rank in range(RANKS):
            if not np.array_equal(said[rank], said[0], equal_nan=True):
                text = f"rank {rank} decoded the same messages differently from rank 0"
                return Finding("WRONG_RESULT", "pair_differs", text, rank), share
        whole, debts = gradients.sum(axis=0), np.abs(owed.astype(float)).sum(axis=0)
        if debts.sum() > 1.1 * np.abs(whole).sum():
            place = {"size": size, "element": int(np.argmax(debts / np.abs(whole)))}
            text = f"in a test of {STEPS} steps, element {place['element']} of {size}:"
            text += " the residual outgrows the gradients"
            return Finding("WRONG_RESULT", "pair_grows", text, fill=place), share
        found = sent.sum(axis=0) + owed.sum(axis=0)
        (wrong,) = np.nonzero(~np.isclose(found, whole, rtol=1e-3))  # of many roundings
        if len(wrong):
            text = f"element {wrong[0]} of {size}: messages and residual add up to {found[wrong[0]]:.4g}"
            return Finding("WRONG_RESULT", "pair_lost", f"{text}, the gradients {whole[wrong[0]]:.4g}"), share
        (never,) = np.nonzero(debts > 0.9 * np.abs(whole))
        if len(never):
            how = "falls behind" if sent[:, never[0]].any() else "is never sent"
            text = f"element {never[0]} of {size} {how}: after {STEPS} steps over 90% of it is still in the residual"
            return Finding("WRONG_RESULT", "pair_never", text, fill={"size": size, "element": int(never[0])}), share
    if (factor := returned[0][-1]) is not None:
        text = f"the magnitudes are wrong: on test gradients, nonzero decoded values are {factor:.3g} times the inputs"
        return Finding("WRONG_RESULT", "pair_scale", text), share
    if returned[0][-2] is not None:
        magnitude, decoded = returned[0][-2]
        text = f"a vector that alternates between {magnitude:g} and {-magnitude:g} loses its direction:"
        return Finding("WRONG_RESULT", "pair_direction", f"{text} decoded, it begins with {literal(decoded)}"), share
    return None, share
