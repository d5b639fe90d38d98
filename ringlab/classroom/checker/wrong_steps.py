"""The first wrong step of a collective, as the student's line, its index and the values that it had."""

import ast
import itertools
from dataclasses import replace
from typing import Any

from ...trace._expressions import code_of, evaluate, is_number
from ...trace._values import kind_of, shown
from ...utils.wording import plural
from ..feedback import phrases
from ..feedback.causes import lost_value
from ..feedback.dataflow import Dataflow, written_in
from ..feedback.execution import JUMPS, Execution, Rank, Step, names_in
from ..feedback.phrases import code, line_of, sentence
from ..feedback.step_notes import Account, Focus
from ..feedback.waits import peer_in
from . import ring_mistakes
from .finding import Finding
from .hint_texts import FAMILIES
from .observed_steps import Seen
from .recorded_messages import Note, chunk_indices, event_at, storing_step
from .ring_indices import wrong_index
from .ring_messages import wrong_forwarding
from .round_counts import nested_phases, too_many_rounds, wrong_count

ARITHMETIC = ("divided", "mean_not_sum", "weighed", "subtracted", "floor", "zeros", "strange")
INDEX_FAMILIES = ("stale_send", "stale_copy", "copies_incomplete", "misplaced", "misplaced_copy", "against", "foreign")


def explain(execution: Execution, seen: Seen, finding: Finding, what: str) -> Account | None:
    """Describe the step behind a wrong result, or behind too many messages."""
    rank = execution.ranks.get(finding.step.rank if finding.step else finding.rank or 0)
    if rank is None or not rank.finished or finding.buffers is not None:
        return None
    if finding.family == "reordered":
        return _wrong_ending(rank, finding)
    if finding.family == "returned":
        return _wrong_return(rank, finding)
    if finding.result_only:
        return _outside_the_messages(execution, rank, seen, finding, what) or only_the_result(rank, finding)
    if finding.verdict == "OVER_BOUND":
        found = too_many_rounds(rank, seen, finding)
    else:
        found = _among_the_messages(execution, rank, seen, finding, what)
    return only_the_result(rank, finding) if found and _blames_ringlab(found) else found


def only_the_result(rank: Rank, finding: Finding) -> Account:
    """Say what is wrong, and point at no line."""
    return Account(Focus(rank.main.steps[-1], wrong_step=False), [sentence(finding.text)])


def _blames_ringlab(account: Account) -> bool:
    return account.focus.wrong_step and any(one and one.delegates for one in (account.focus.step, account.source))


def _outside_the_messages(execution: Execution, rank: Rank, seen: Seen, finding: Finding, what: str) -> Account | None:
    """What the run proves about the student's own lines, if the messages are not to blame."""
    if finding.family in ("adds_too_short", "copies_too_short"):
        found = wrong_count(rank, seen, finding)
        return None if found and _blames_ringlab(found) else found
    if found := _lost_division(execution, rank, finding):
        return found
    if what == "mean" and (found := _wrong_divisor(execution, rank, seen)):
        return found
    changes = [(step, note) for step, note in rank.events("change") if not step.communicates]
    returns_chunks = rank.main.value == rank.main.steps[-1].after.get([*rank.main.parameters, ""][0])
    if finding.family in (*ARITHMETIC, "counted") and returns_chunks and len({step.node for step, _ in changes}) == 1:
        return _odd_changes(changes, rank, seen, finding, what)
    return None


def _lost_division(execution: Execution, rank: Rank, finding: Finding) -> Account | None:
    """The sum is divided after the last message, but the quotient is not kept."""
    for step in filter(phrases.divisors, rank.steps) if finding.family == "sum_not_mean" else ():
        arrays = any(kind_of(step.before.get(name)) in ("array", "list") for name in step.reads)
        if arrays and not any(one.communicates for one in rank.steps[step.index :]):
            if found := lost_value(step, Dataflow(execution)):
                return replace(found, sentences=[*found.sentences, sentence(finding.text)])
    return None


def _among_the_messages(execution: Execution, rank: Rank, seen: Seen, finding: Finding, what: str) -> Account | None:
    if finding.step is not None and (found := nested_phases(event_at(rank, finding.step.place)[0])):
        return found
    if found := _lost_division(execution, rank, finding):
        return found
    if finding.step is not None and (found := _not_an_array(execution, rank, finding)):
        return found
    elsewhere = ring_mistakes.works_on_a_copy(seen) or _forwards_from_elsewhere(seen, rank)
    if elsewhere and what == "allreduce" and finding.family not in ("divided", "mean_not_sum"):
        return wrong_forwarding(execution, seen, rank)
    if finding.family in ("dropped", "never", "ignored") and (found := _stale_data(rank, seen)):
        return found
    if finding.family in INDEX_FAMILIES and finding.step is not None and (found := _turns_around(rank, seen, finding)):
        return found
    sent_wrong = finding.family == "dropped" and finding.step is not None and finding.step.kind == "send"
    if (
        (finding.family in INDEX_FAMILIES or sent_wrong)
        and what in ("allreduce", "mean")
        and (found := wrong_index(execution, seen))
    ):
        return found
    if finding.family in ("adds_too_short", "adds_too_long", "copies_too_short") and (
        found := wrong_count(rank, seen, finding)
    ):
        return found
    if what == "mean" and (found := _wrong_divisor(execution, rank, seen)):
        return found
    if finding.family in ARITHMETIC:
        return _wrong_arithmetic(rank, seen, finding, what)
    if finding.step is None or finding.family in ("copying_missing", "never", "too_early", "no_way", "sum_not_mean"):
        return _wrong_ending(rank, finding)
    return _wrong_message(rank, finding)


def _forwards_from_elsewhere(seen: Seen, rank: Rank) -> bool:
    """Whether a ring keeps its partial sums outside `chunks`: its first message changes none, but is added to."""
    moves = ring_mistakes.moves(seen, rank.number) if ring_mistakes.direction(seen) is not None else []
    sent = moves[1].send.parts[0] if len(moves) > 1 and moves[0].letter == "N" and moves[1].send else None
    return any(len(whose) > 1 for _, whose in sent or ())


def _not_an_array(execution: Execution, rank: Rank, finding: Finding) -> Account | None:
    """The message of the wrong step holds no array."""
    _, note = event_at(rank, finding.step.place)
    sender = execution.ranks.get(note["peer"]) if note["kind"] == "recv" else rank
    sends = sender.events("send") if sender and _has_no_array(note["value"]) else []
    for step, sent in sends:
        beside = (other["value"] for one, other in sends if one.all_loops == step.all_loops)  # it may be their label
        if all(map(_has_no_array, beside)) and (data := _data_in(step)):
            what = "the number " * is_number(sent["value"]) + phrases.value(sent["value"])
            text = f"{line_of(step)} sends {code(data[0])}, which is {what} and not one of the chunks"
            why, fix = "The receiver uses exactly what `send` is given.", "Send the chunk itself."
            return Account(
                Focus(step, data),
                [sentence(text), sentence(finding.text)],
                why,
                fix,
                step.line * (not isinstance(data[0], ast.Name)),
            )
    return None


def _stale_data(rank: Rank, seen: Seen) -> Account | None:
    """In a ring, the chunk that has just been added to is sent on with another value than it now has."""
    moves = ring_mistakes.moves(seen, rank.number) if ring_mistakes.direction(seen) is not None else []
    for before, move in itertools.pairwise(moves):
        if before.letter == "A" and move.send is not None and move.sent == before.slot:
            (step, sent), (adding, change) = event_at(rank, move.send.place), storing_step(rank, before.recv.place)
            if change and _fill(sent["value"]) not in (None, _fill(change["now"])) and (data := _data_in(step)):
                text = (
                    f"in round {move.send.round}, {line_of(step)} sends"
                    f" {code(data[0])}, which holds {_number(sent['value'])},"
                )
                text += (
                    f" but the partial sum that {line_of(adding)} has just put"
                    f" into c{before.slot} is {_number(change['now'])}"
                )
                why = "The next rank can add its input only to what it is sent."
                made = _made_before_loop(step, data[0])
                lines = [sentence(text), *(said for _, said in made)]
                source = next((origin for origin, _ in made), None)
                return Account(Focus(step, data), lines, why, "Send the partial sum on.", 0, source)
    return None


def _made_before_loop(step: Step, data: ast.expr) -> list[tuple[Step, str]]:
    """The line before a step's loop that has made the list from which the step takes its data, and a sentence."""
    loop = step.loops[-1][0] if step.loops else None
    origins = [(name.id, step.origin(name.id)) for name in names_in(data) if not is_number(step.before.get(name.id))]
    if loop and origins and origins[0][1] in loop.passes:
        origins = [(name, loop.start.origin(name)) for name in loop.start.reads]
    for name, origin in origins:
        if loop and origin and origin.index < loop.start.index and kind_of(origin.after[name]) in ("list", "array"):
            made = f"{code(name)}, which {line_of(origin)} makes before the loop"
            return [(origin, f"That value comes from {made}, so later additions do not reach it.")]
    return []


def _turns_around(rank: Rank, seen: Seen, finding: Finding) -> Account | None:
    """The first wrong round is also the first in which a ring's messages go the other way."""
    sends = [(step, note) for step, note in rank.events("send") if "event" in note]
    for (_, before), (step, note) in itertools.pairwise(sends):
        if note["peer"] != before["peer"]:
            round, ranks = seen.programs[rank.number][note["event"]].round, seen.ranks
            neighbours = {before["peer"], note["peer"]} == {(rank.number + 1) % ranks, (rank.number - 1) % ranks}
            if not neighbours or round != finding.step.round or round != ranks - 1:
                return None
            suspects = peer_in(step, "send")
            if step.frame.caller and suspects and (passed := phrases.argument_for(code_of(suspects[0]), step)):
                step, suspects = step.frame.caller, [passed]
            to = f"rank {note['peer']}" + "".join(f" ({code(node)})" for node in suspects)
            text = f"from round {round} on, {line_of(step)} makes rank {rank.number} send to {to}, where it has sent to"
            text += f" rank {before['peer']} so far, and the chunk indices do not fit that direction"
            why = "Which chunk arrives in a round depends on the direction of the messages."
            fix = "Send in one direction in both phases."
            return Account(Focus(step, suspects), [sentence(text), sentence(finding.text)], why, fix)
    return None


def _has_no_array(message: Any) -> bool:
    """Whether a message certainly holds no chunk. Bytes or a list of numbers may be one."""
    return message is None or is_number(message)


def _data_in(step: Step) -> list[ast.expr]:
    return [node.args[0] for node in step.parts if isinstance(node, ast.Call) and len(node.args) == 2][:1]


def _wrong_message(rank: Rank, finding: Finding) -> Account | None:
    """What the step of the finding sent, or what it did with the message that it received."""
    step, note = event_at(rank, finding.step.place)
    when = f"in round {finding.step.round}"
    if finding.family == "wrong_neighbour":
        suspects = peer_in(step, "send")
        to = "itself" if note["peer"] == rank.number else f"rank {note['peer']}, which is not its neighbour"
        text = sentence(f"on {line_of(step)}, rank {rank.number} sends to {to}")
        return Account(
            Focus(step, suspects),
            [text, *phrases.working(step, suspects)],
            "",
            "Send to the next rank, and receive from the previous one.",
        )
    if note["kind"] == "send":
        data = _data_in(step)
        text = (
            f"{when}, {line_of(step)} sends"
            f" {phrases.in_a_list(map(code, data)) + ', which holds ' if data else ''}{_number(note['value'])}"
        )
        if finding.family == "sent_as_it_came":
            text += f": the array as rank {rank.number} received it, without its own input"
        suspects = phrases.indices(step) or data
        more = [sentence(finding.text)] * (finding.family != "sent_as_it_came")
        return Account(Focus(step, suspects), [sentence(text), *phrases.working(step, suspects), *more])
    storing, change = storing_step(rank, finding.step.place)
    if change is None:
        text = f"{when}, {line_of(step)} receives {_number(note['value'])}, but no chunk of rank {rank.number} changes"
        later = (one for one in step.frame.steps if one.index > step.index and one.loops == step.loops)
        tests = [
            one for one in later if isinstance(one.node, ast.If) and storing is step and _may_skip(one, step.binds)
        ]
        facts = [sentence(phrases.condition(one)) for one in tests[:1]]
        why = "Only an assignment to an item of `chunks`, or a change in place, reaches the chunks."
        return Account(Focus(storing), [sentence(text), *facts], why)
    if found := _overwritten(rank, storing, change, note["value"]):
        return found
    was, came, now = (_number(one) for one in (change["was"], note["value"], change["now"]))
    chunk, values = f"c{change['slot']}", f"it had {was}, received {came} and is now {now}"
    guilty, is_plain_change = finding.family in ("added_in_copying", "overwrote_in_adding"), False
    if (
        finding.family in ("added_in_copying", "twice", "counted", "adds_too_long")
        and now != came
        and not _is_neither_sum_nor_copy(change, note["value"])
    ):
        storing = _maker(storing) if _maker(storing).loops == storing.loops else storing
        text = f"{when}, {line_of(storing)} adds to {chunk} a sum that already includes what it holds: {values}"
    elif finding.family in ("overwrote_in_adding", "adding_missing", "dropped", "adds_too_short") and now == came:
        text = f"{when}, {line_of(storing)} overwrites {chunk}, so rank {rank.number}'s own input is lost: {values}"
    else:
        text, guilty = f"{when}, {line_of(storing)} changes {chunk} on rank {rank.number}: {values}", False
        is_plain_change = True
    lines, suspects = [sentence(text)], chunk_indices(storing, change["slot"])
    if choices := _deciding_tests(storing, rank):
        lines, guilty = lines + choices, False
    if is_plain_change and _is_neither_sum_nor_copy(change, note["value"]):
        maker, total = _maker(storing), _fill(change["was"]) + _fill(note["value"])
        source = getattr(maker.node, "value", None)
        computes = f": on {line_of(maker)}, {code(maker.node)} computes something else" * (source is not None)
        if maker.loops != storing.loops and maker.frame is storing.frame:
            computes = f": it is left over from {line_of(maker)}"
        lines.append(sentence(f"that is neither the sum of the two, {shown(total)}, nor the received value{computes}"))
        if isinstance(source, ast.Call) and is_number(single := evaluate(source, maker.before)):
            lines.append(f"{code(source.func)} gives the single number {shown(single)}, and not an array.")
        else:
            lines += phrases.working(maker, _other_operands(maker))
        why = "A round either adds the received chunk, element by element, or stores it."
        return Account(Focus(maker), lines, why, f"Check what {line_of(maker)} computes from the two arrays.")
    fix = (
        FAMILIES[finding.family][1]
        * (guilty or finding.family in ("twice", "dropped", "foreign"))
        * (not storing.frame.caller)
    )
    if is_plain_change:
        lines += [*phrases.working(storing, _other_operands(storing) or suspects), sentence(finding.text)]
    return Account(
        Focus(storing, suspects),
        lines,
        fix=fix,
        guilty=storing.line * (guilty and not storing.frame.caller),
    )


def _may_skip(test: Step, names: list[str]) -> bool:
    return any(isinstance(node, JUMPS) or getattr(node, "id", "") in names for node in ast.walk(test.node))


def _deciding_tests(step: Step, rank: Rank) -> list[str]:
    """Say what the test came to that chooses between adding and storing: in a step, or in its slice and its pass."""
    for choice in (node.test for node in step.parts if isinstance(node, ast.IfExp)):
        return phrases.working(step, [choice])
    chosen = {phrases.condition_of(one) for one in step.inputs() if one.frame is step.frame}
    for test in reversed(step.frame.steps[: step.frame.steps.index(step)]):
        if isinstance(test.node, ast.If) and test.loops == step.loops:
            arrays = {name for name in step.reads if kind_of(step.before.get(name)) == "array"}
            if (test in chosen or arrays & written_in(test.node)) and test.reads != rank.main.parameters[1:2]:
                return [sentence(phrases.condition(test)), *phrases.working(test, names_in(test.node.test))[:1]]
    return []


def _overwritten(rank: Rank, adding: Step, change: dict[str, Any], message: Any) -> Account | None:
    """In one pass, a chunk is added to and then replaced by the message."""
    for step, later in rank.events("change"):
        same = step.loops == adding.loops and step.node is not adding.node and later["slot"] == change["slot"]
        if same and later["was"] == change["now"] != message == later["now"]:
            text = f"{line_of(adding)} makes c{change['slot']} {_number(change['now'])}, but {line_of(step)} also runs"
            text += f" in that round, and overwrites it with the received {_number(message)}"
            why, fix = "A round either adds the received chunk or stores it.", "Let only one of the two lines run."
            return Account(Focus(step), [sentence(text)], why, fix)
    return None


def _maker(step: Step) -> Step:
    """The step that computes what an assignment stores, if that only copies a variable or a helper's result."""
    while isinstance(step.node, (ast.Assign, ast.Return)):
        source = step.node.value
        ends = [frame.steps[-1] for frame in step.callees if frame.call is source and frame.returned]
        earlier = step.origin(source.id) if isinstance(source, ast.Name) else next(iter(ends), None)
        if earlier is None or isinstance(earlier.node, ast.For):
            break
        step = earlier
    return step


def _is_neither_sum_nor_copy(change: dict[str, Any], message: Any) -> bool:
    was, came, now = _fill(change["was"]), _fill(message), _fill(change["now"])
    return all(map(is_number, (was, came, now))) and now not in (came, was + came)


def _wrong_divisor(execution: Execution, rank: Rank, seen: Seen) -> Account | None:
    """One line divides, once the last message has arrived, and not by the number of ranks."""
    for one in (rank, *execution.ranks.values()):
        found = [(step, node) for step in one.steps for node in phrases.divisors(step)]
        if len({step.node for step, _ in found}) != 1 or any(x.communicates for x in one.steps[found[0][0].index :]):
            return None
        step, node = next((pair for pair in found if evaluate(pair[1], pair[0].before) != seen.ranks), found[0])
        if (
            is_number(divisor := evaluate(node, step.before))
            and divisor != seen.ranks
            and len(phrases.divisors(step)) == 1
        ):
            held = f", which is {shown(divisor)} on rank {one.number}" * (not isinstance(node, ast.Constant))
            text = f"{line_of(step)} divides by {code(node)}{held}, but the mean is over {plural(seen.ranks, 'rank')}"
            facts = [] if isinstance(node, ast.Call) else phrases.working(step, [node])
            source = step.origin(node.id) if isinstance(node, ast.Name) else None
            for whole in (part for part in step.parts if isinstance(part, ast.BinOp) and part.right is not node):
                if getattr(whole.left, "right", None) is node and isinstance(whole.op, (ast.Add, ast.Sub)):
                    facts, source = [f"Python divides first, so {code(whole.right)} is not part of the divisor."], step
            why, fix = "The mean is the sum divided by the number of ranks.", "That number is `len(chunks)`."
            return Account(Focus(step, [node]), [sentence(text), *facts], why, fix, 0, source)
    return None


def _wrong_arithmetic(rank: Rank, seen: Seen, finding: Finding, what: str) -> Account | None:
    """The first change that neither adds nor stores a message; for a mean, the last one, unless the sum is spoilt."""
    received = None
    odd: list[tuple[Step, Note]] = []
    for step, note in rank.events("recv", "change"):
        if note["kind"] == "recv":
            received = _fill(note["value"])
            if received is None and not odd:  # as with a label: a correct addition would look odd too
                return only_the_result(rank, finding)
        elif (
            received is None
            or None in (was := _fill(note["was"]), now := _fill(note["now"]))
            or now not in (received, received + was)
        ):
            odd.append((step, note))
    if not odd:
        return _wrong_ending(rank, finding)
    if odd[0][0].communicates and finding.step is not None:
        return _wrong_message(rank, finding)
    return _odd_changes(odd, rank, seen, finding, what)


def _odd_changes(odd: list[tuple[Step, Note]], rank: Rank, seen: Seen, finding: Finding, what: str) -> Account:
    """Describe the first of some changes to chunks that neither add nor store a message."""
    step, change = odd[0]
    text = (
        f"{line_of(step)} changes c{change['slot']} on rank {rank.number} from"
        f" {_number(change['was'])} to {_number(change['now'])}"
    )
    repeats = [one for one, note in odd if one.node is step.node and note["slot"] == change["slot"]]
    operands = [node for node in _other_operands(step) if is_number(evaluate(node, step.before))]
    lines = [
        sentence(text + f", and it changes that chunk {phrases.how_often(len(repeats))} in all" * (len(repeats) > 1))
    ]
    final = [note["now"] for _, note in odd if note["slot"] == change["slot"]][-1]
    if _fill(final) is None and _fill(change["was"]) is not None and step.loops:
        text = sentence(f"{line_of(step)} changes only some elements of c{change['slot']}, which has {final['len']}")
        loop, fix = step.loops[-1][0], "Make that loop reach every element, or work on the whole chunk at once."
        return Account(
            Focus(loop.start), [text, sentence(phrases.loop_count(loop))], "Some elements are left out.", fix
        )
    lines += [*phrases.working(step, operands)]
    untouched = sorted(set(range(seen.ranks)) - {note["slot"] for _, note in odd})
    untouched = untouched if seen.useful()[0] == seen.ranks * (seen.ranks - 1) else []  # only once there are sums
    if untouched and what == "mean":
        first, last = (any(abs(slot - note["slot"]) == 1 for slot in untouched) for _, note in (odd[0], odd[-1]))
        return _uneven(step, untouched, first and not last, lines[0] if len(repeats) > 1 else "")
    if len(lines) == 1 and finding.family != "subtracted":
        lines.append(sentence(finding.text))
    return Account(Focus(step, operands), lines)


def _uneven(step: Step, untouched: list[int], starts_late: bool, repeated: str) -> Account:
    """A line scales only some of the chunks. Point to what decides which: its index, its `if` or its loop."""
    text = sentence(
        f"{line_of(step)} never changes {phrases.in_a_list(f'c{slot}' for slot in untouched)} on rank {step.rank}"
    )
    loop, chosen = step.loops[-1][0] if step.loops else None, phrases.condition_of(step)
    why, fix = "Some chunks are scaled and others are not.", f"Make {line_of(step)} reach every chunk exactly once."
    if repeated or loop is None:
        index = phrases.indices(step)
        unused = [name for name in (loop.passes[0].binds if loop else ()) if name not in step.reads]
        facts = phrases.working(step, index) or [
            f"Its index is {code(node)}, but the loop around it counts {code(name)}."
            for node, name in zip(index, unused)
        ]
        return Account(Focus(step, index), [text, *facts, *filter(None, [repeated])], why, fix)
    for name in (one.id for node in phrases.indices(step) for one in names_in(node) if starts_late):
        if update := phrases.updated_first(name, step):
            return Account(Focus(update), [text, phrases.too_early(name, update, step)], why, fix)
    skipped = [one for one in loop.steps if chosen and one.node is chosen.node and one.entered != chosen.entered]
    reason = phrases.condition(skipped[0]) if skipped else phrases.loop_count(loop)
    first = phrases.counter_start(loop) or loop.start
    decides = skipped[0] if skipped else first if starts_late else loop.passes[-1]
    return Account(Focus(decides), [text, sentence(reason)], why, fix)


def _wrong_ending(rank: Rank, finding: Finding) -> Account:
    last = rank.main.steps[-1]
    lines = [sentence(finding.text)]
    if finding.family == "copying_missing" and not rank.events("change")[-1][0].delegates:
        adds = rank.events("change")[-1][0]
        lines = [
            (
                f"After the last addition, on {line_of(adds)}, each rank has one"
                " complete chunk, and then returns without sending it."
            )
        ]
    chosen = phrases.condition_of(last) if isinstance(last.node, ast.Return) else None
    lines += [sentence(f"on rank {rank.number}, {phrases.condition(chosen)}")] if chosen else []
    return Account(Focus(last, wrong_step=False), lines + phrases.working(last, phrases.divisors(last))[:2])


def _wrong_return(rank: Rank, finding: Finding) -> Account:
    last = rank.main.steps[-1]
    if not isinstance(last.node, ast.Return):
        return Account(Focus(last, wrong_step=False), [sentence(finding.text)])
    what = f"{code(last.node.value)}, which is {phrases.value(rank.main.value)}" if last.node.value else "None"
    if isinstance(last.node.value, ast.Constant):
        what = code(last.node.value)
    text = sentence(f"{line_of(last)} returns {what}, but the result has to be all the chunks, in their order")
    names = [node for node in [last.node.value] if isinstance(node, ast.Name)]
    written = last.node.value is not None and code_of(last.node.value) == rank.main.parameters[0]
    fix = "Make sure that this name still refers to all the chunks there." * written
    return Account(Focus(last, names), [text, *phrases.working(last, names)], "", fix, last.line * (not names))


def _other_operands(step: Step) -> list[ast.expr]:
    """What an assignment combines its target with, apart from calls."""
    source = getattr(step.node, "value", None)
    parts = (
        [source.left, source.right] if isinstance(source, ast.BinOp) and isinstance(step.node, ast.Assign) else [source]
    )
    others = [one for one in parts if one is not None and code_of(one) not in map(code_of, step.targets)]
    return [
        one.slice if isinstance(one, ast.Subscript) else one
        for one in others
        if not isinstance(one, ast.Call) or is_number(evaluate(one, step.before))
    ]


def _fill(value: Any) -> Any:
    if kind_of(value) == "list" and value["len"] == 1:
        return _fill(value["items"][0])
    return value.get("fill") if isinstance(value, dict) else value


def _number(value: Any) -> str:
    return shown(_fill(value)) if _fill(value) is not None else phrases.value(value)
