"""From a judgement to the Verdict that a learner reads: which finding, which lines, which notes."""

import inspect
from dataclasses import replace

from ...trace import source
from ...trace._source_text import line_of
from ...trace.traits import traits_of
from ...utils.grading_mode import is_grading
from ...utils.wording import listed
from ..feedback.explain import explain
from ..feedback.report import Lead, Report
from ..feedback.step_notes import Account
from ..file_loader.student_file import LearnerFunction
from ..harness import allowed_api
from ..harness.hint_requests import LINE
from . import failing_case, progress_credit, ring_mistakes
from .all_gather_credit import copies_of_incomplete_sums
from .buffer_aliasing import hazard
from .finding import Finding
from .hint_texts import REQUESTS
from .numeric_runs import EXTREMES
from .result_findings import for_hints
from .verdict import Milestones, Verdict, hints

UNRECORDED = ("signature", "adapter", "generator", "real_library", "blank", "not_checked", *REQUESTS)
FOLLOW = "Find the first value in the table that you did not expect, and follow its names back to where they are set."
SLOW = " If the code is only slow, give rl.check a larger timeout= (--timeout on the command line)."
IN_A_LESSON = " A lesson's exercise must pass with the default timeout."
PROMISES = {
    "allreduce": "every rank holds the sum",
    "mean": "every rank holds the mean",
    "reduce_scatter": "every rank owns one complete chunk",
    "all_gather": "every rank holds every chunk",
}


def tell(judged, record=False):
    """The Verdict of a `Check` that has judged. With `record`, one case is repeated to show what the code did."""
    record = record and not is_grading() and not source.is_builtin(judged.function)
    printed = "" if is_grading() else judged.printed
    sizes = sorted(judged.sizes)
    wrong = [ranks for ranks in judged.sizes if judged.findings.get(ranks)]
    notes = _notes(judged) if judged.grades else ()
    borrowed = _borrowed(judged)
    milestones = _milestones(judged)
    common = {
        "name": judged.name,
        "milestones": milestones,
        "grades": judged.grades,
        "notes": notes,
        "borrowed": borrowed,
        "seconds": judged.seconds,
        "confirmed": judged.real and judged.real.confirmed,
    }
    if not wrong:
        ranks = judged.sizes[0]
        lines = [f"passed with {_ranks(sizes)}: {_promise(judged)}", judged.grades[sizes[-1]].in_words()]
        dear = [grade for grade in judged.grades.values() if not grade.best]
        if dear and judged.grades[sizes[-1]].best:  # as halving, which is at its best for powers of two
            lines.append(max(dear, key=lambda grade: grade.peak / grade.bound).in_words())
        lines += [judged.real.text] if judged.real else []
        lines += [f"note: {note}" for note in notes]
        lines += _no_credit(judged)
        report = Report(lines, printed=failing_case.prints_of(judged) if record else printed) if printed else None
        return Verdict(
            ranks=ranks, lines=lines, trace=judged.seen[ranks].trace(_about(judged)), report=report, **common
        )
    ranks = max(wrong) if judged.grades else next((ranks for ranks in wrong if ranks > 1), wrong[0])
    finding = judgement = judged.findings[ranks]
    if record and (excess := _extra_rounds(judged, wrong)):
        ranks, finding = judged.sizes[0], excess
    timed_out = finding.verdict == "STALL" and finding.family != "endless"  # that family exceeds a count of messages
    report, told, reminder = replace(_as_found(judged, ranks, finding), printed=printed), finding, ""
    if judged.is_homework and finding.frames and finding.frames[0][2] == "<module>":  # the function has not started
        record = False
    if record and finding.family not in UNRECORDED and (finding.verdict != "NOT_WRITTEN" or _has_calls(judged)):
        case = failing_case.FailingCase(judged, ranks, finding)
        attempt = case.attempt(_as_found(judged, ranks, case.finding).lines[: 1 if case.plain else None])
        explained = explain(attempt, printed)
        told = case.as_shown(explained.table) if explained.table else case.finding
        if finding.verdict == "NOT_WRITTEN" and not (
            explained.account and explained.account.focus.wrong_step and explained.account.why
        ):
            explained = replace(report, printed=explained.printed)
        elif timed_out and _is_only_interrupted(finding, explained.account):
            notices = [] if explained.table else explained.lines[len(attempt.lines) :]
            explained = replace(report, lines=[*report.lines, *notices], printed=explained.printed)
        elif not explained.table and told is finding and case.plain:
            explained = replace(explained, lines=[*report.lines, *explained.lines[1:]])
        report, reminder = replace(explained, fix=""), case.reminder
        finding = told if told.result_only else finding
    if timed_out:
        reminder = SLOW + IN_A_LESSON if judged.name in (*progress_credit.ALLREDUCES, "ring_sum") else SLOW
    which = "" if finding.family == "not_checked" else _which(judged)
    more = filter(None, [which, judged.assumption and f"note: {judged.assumption}"])
    report = replace(report, lines=[*report.lines, *more, *_no_credit(judged)])
    if finding.verdict == "OVER_BOUND" != judgement.verdict:  # it is also wrong with one rank
        report = replace(report, lead=Lead("not right yet: "))
    is_stub = finding.family.startswith("not_written") and not report.table and len(report.lines) == 1
    lines = [*report.paragraphs(), *[LINE] * (not is_stub and finding.family != "adapter")]
    return Verdict(
        finding=judgement if finding.verdict == "OVER_BOUND" else finding._replace(round=told.round),
        ranks=ranks,
        lines=lines,
        report=report if report.details() else None,
        replays=_has_replay(judged.seen.get(ranks), finding),
        details=finding.details,
        hints=_hints(judged, told, report.account, reminder),
        trace=_trace(judged, ranks, told if told.exception and told.round else finding, report.account),
        **common,
    )


def _is_only_interrupted(finding: Finding, account: Account | None) -> bool:
    """Whether a run was stopped while messages flowed, and no loop is blamed. Where ranks wait then means nothing."""
    if account is None:
        return finding.rank is None
    return not account.blames_a_loop and (finding.rank is None or account.focus.step.communicates)


def _has_replay(seen, finding):
    """Whether the player would show a mistake of the student's, and not only the work of ringlab's algorithms."""
    if finding.result_only or finding.family in ("sum_not_mean", "mean_not_sum", "divided", *REQUESTS):
        return False
    if seen is None or not any(seen.data.delegated) or finding.step is not None:
        return True
    waits_inside = (
        finding.verdict == "DEADLOCK" and len(seen.programs[finding.rank]) in seen.data.delegated[finding.rank]
    )
    return waits_inside or (finding.verdict == "UNREAD" and not finding.size)


def _promise(judged):
    promise, op = PROMISES[judged.what], judged.op
    if op in EXTREMES:
        return promise.replace("the sum", f"the {EXTREMES[op]}").replace("chunk", f"chunk of the {EXTREMES[op]}")
    return promise + (', which op="mean" then divides' if op == "mean" != judged.what else "")


def _extra_rounds(judged, wrong):
    """The Finding at the main number of ranks, if a ring that is right there has a round too many in a phase."""
    main = judged.sizes[0]
    if main not in judged.seen or (not judged.grades and wrong != [1]):
        return None
    excess = judged.excess.get(main) or judged.findings.get(main)
    if excess and ring_mistakes.direction(judged.seen[main]) and 2 * (main - 1) < judged.seen[main].rounds <= 2 * main:
        return excess
    return None


def _as_found(judged, ranks, finding):
    """The report that needs no recorded run."""
    if finding.family.startswith("not_written"):
        return Report(["nothing is sent"], lead="not written yet: ")
    lead = "not written yet: " if finding.verdict == "NOT_WRITTEN" else failing_case.lead_of(ranks, finding)
    if finding.family in ("adapter", "not_checked"):
        lead = "not checked: "
    if finding.verdict == "OVER_BOUND":
        return Report([f"with {_ranks([ranks])} {finding.text}"], lead=lead)
    quotes = finding.file or finding.verdict not in ("WRONG_RESULT", "UNREAD")
    return Report([finding.text, *(f"  {line}" for line in own_lines(judged.function, finding) if quotes)], lead=lead)


def _has_calls(judged):
    """Whether a function that sends nothing may be more than a stub."""
    code = getattr(inspect.unwrap(judged.function), "__code__", None)
    return code is None or bool(set(code.co_names) - {"NotImplementedError"})


def _place(finding, account):
    """The file and line to look at. If only the result is known to be wrong, no line is better than another."""
    if account is None or not account.sentences:
        return finding.file, finding.line
    step = account.source or account.focus.step
    return step.frame.file, account.guilty or step.line * bool(account.focus.wrong_step or account.source)


def _hints(judged, finding, account, reminder):
    """The hints of the recorded run, or else the family's. Those prescribe a change only to a line that needs one."""
    file, line = _place(finding, account)
    quoted = source_line(judged.function, line, file)
    where, why, fix = hints(for_hints(finding), quoted)
    if account is None or not account.sentences:
        return where, why, fix + reminder
    unproven = finding.verdict == "WRONG_RESULT" and account.focus.wrong_step and not account.guilty
    why, fix = account.why or why, account.fix or (FOLLOW if unproven else fix)
    if not account.focus.wrong_step and account.why:
        where = f"Look at what rank {account.focus.step.rank} returns."
    if quoted and line != finding.line:
        same_round = finding.step and any(one.line == finding.line for one in account.focus.step.inputs())
        where = f"Look at {quoted}"
        if same_round and not account.source:
            where = f"Look at round {finding.step.round} on rank {finding.step.rank}. L{quoted[1:]}"
    return where, why.replace("`", ""), fix.replace("`", "") + reminder


def own_lines(function, finding):
    """The learner's own lines that a finding points to: of an exception its last three frames."""
    if len(finding.frames) > 1:
        return [f"in {name}, {source_line(function, line, file)}" for file, line, name in finding.frames[-3:]]
    return [source_line(function, finding.line, finding.file)] if finding.line else []


def source_line(function, line, file=None):
    """'line 5: send(...)', 'line 5' when there is no text to show, '' for line 0.  file: by default the function's."""
    if not line:
        return ""
    own = traits_of(function).path or source.file_of(function) or ""
    in_memory = file in (None, own) and isinstance(inspect.unwrap(function), LearnerFunction)
    text = (in_memory and dict(_source(function) or ()).get(line)) or line_of(file or own, line)
    place = f"line {line}" + (source.of_file(file) if file and file != own else "")
    return f"{place}: {text.strip()}" if text.strip() else place


def _which(judged):
    """'right with 1 and 2 ranks, wrong with 3 and 5: odd numbers'; '' when there is nothing to tell apart."""
    right = sorted(ranks for ranks, finding in judged.findings.items() if finding is None)
    wrong = sorted(ranks for ranks, finding in judged.findings.items() if finding is not None)
    if judged.grades or not [ranks for ranks in right if ranks > 2]:  # most mistakes do not show with 2
        return ""
    pattern = f": {judged.pattern}" if judged.pattern else ""
    if over := sorted(judged.excess):
        example = f"With {_ranks(over[-1:])} {judged.excess[over[-1]].text}"
        return f"wrong with {_ranks(wrong)}{pattern}, and over the limit with {listed(over)}. {example}"
    return f"right with {_ranks(right)}, wrong with {listed(wrong)}{pattern}"


def _milestones(judged):
    """How far it came at the main number of ranks, and at how many numbers of ranks it is right."""
    main = judged.sizes[0]
    whole = 0 if judged.op in EXTREMES else main * (main - 1)  # marks count additions only
    adds = 0 if judged.what == "all_gather" else whole
    copies = 0 if judged.what == "reduce_scatter" else whole
    sizes = [ranks for ranks in judged.sizes if ranks > 1] or judged.sizes
    refuted = judged.real and judged.real.confirmed is False
    right = 0 if refuted else sum(bool(judged.grades) or judged.findings.get(ranks, True) is None for ranks in sizes)
    if main in judged.marked:
        added, copied = adds, copies
    elif main in judged.seen:
        added, copied = judged.seen[main].useful(judged.what, judged.shift)
        copied += copies_of_incomplete_sums(judged.seen[main]) if adds else 0
    else:
        added = copied = 0
    return Milestones((min(added, adds), adds), (min(copied, copies), copies), (right, len(sizes)))


def _notes(judged):
    """What to know about code whose result is right."""
    names = listed([f"rl.{name}" for name in _borrowed(judged)])
    notes = [f"the work was done by {names}, which your function calls"] if names else []
    for ranks in judged.sizes if judged.traits.lends is not None else ():  # for anybody else, `send` copies
        found = hazard(judged.seen[ranks])
        if found is not None:
            notes.append(f"with {ranks} ranks, {found.in_words()}")
            break
    for ranks, finding in judged.drifting.items():
        notes.append(
            f"with {ranks} ranks, {finding.text}: they add in different orders. In training, the replicas would drift"
        )
        break
    seen = judged.seen[judged.sizes[0]]
    elsewhere = any(what != "chunks" for what in seen.returned)
    if judged.what in ("allreduce", "mean") and elsewhere and seen.held != seen.final:
        notes.append("the result is in what you return and not in `chunks`: the caller's own input did not change")
    return tuple(notes)


def _borrowed(judged):
    """Names of our own algorithms that sent for the learner's function, at any number of ranks."""
    if source.is_builtin(judged.function):
        return ()
    return sorted({name for seen in judged.seen.values() for name in seen.data.borrowed})


def _no_credit(judged):
    """The warning for an answer to an exercise that the grader would call BORROWED."""
    if (judged.what, judged.op) != ("allreduce", "sum"):  # lesson 00's warm-up is meant to call the ring
        return []
    if source.is_builtin(judged.function):
        is_answer = allowed_api.is_bound_to(judged.function, progress_credit.ALLREDUCES)
    else:
        limits = [at_most for _, at_most in progress_credit.ALLREDUCES.values()]
        is_answer = judged.name in progress_credit.ALLREDUCES or judged.at_most in limits
    return allowed_api.warning({*_borrowed(judged), *allowed_api.collectives_in(judged.function)} if is_answer else ())


def _trace(judged, ranks, finding, account):
    """The run up to the wrong step, marked; None when nothing was seen."""
    seen = judged.seen.get(ranks)
    if seen is None or finding.verdict == "NOT_WRITTEN" or finding.family == "not_checked":
        return None
    file, line = _place(finding, account)
    stops_there = finding.verdict not in ("WRONG_RESULT", "UNREAD") and line == finding.line
    proven = stops_there or (account and account.guilty)
    failure = {
        "verdict": finding.verdict,
        "rank": finding.rank,
        "round": finding.round,
        "chunk": finding.chunk,
        "text": f"{finding.text[0].upper()}{finding.text[1:]}.",
        "waiting": list(finding.waiting),
        "code": source_line(judged.function, line, file) if proven else "",
    }
    if finding.verdict == "OVER_BOUND" or finding.family in ("real_library", *REQUESTS):
        return seen.trace(_about(judged))
    if finding.run is not None:
        trace = finding.run.trace
        trace.failure = failure
        return trace
    until = finding.round if finding.verdict == "WRONG_RESULT" else None
    if until is not None and until < seen.rounds - 1 and f"round {until}" not in finding.text:
        failure["text"] = f"In the end, {finding.text}."  # it describes later buffers than those that are drawn
    if finding.size:  # it broke off on real processes: of what the marks foretold, the rounds before
        until = None if finding.round is None else finding.round - 1
    return seen.trace(_about(judged), until=until, failure=failure)


def _about(judged):
    return {"algorithm": judged.name, "source": _source(judged.function), "op": judged.op}


def _source(function):
    inner = inspect.unwrap(function)
    return inner.source() if isinstance(inner, LearnerFunction) else source.source_of(function)


def _ranks(numbers):
    return f"{listed(numbers)} rank{'' if list(numbers) == [1] else 's'}"
