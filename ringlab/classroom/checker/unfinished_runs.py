"""Code that did not get to the end of an all-reduce: not written, raised, blocked, returned early or something else."""

from ...interop.homework.unsupported import NeedsTopLevel, cannot_run
from ...ranks.worker.traces_left import LIBRARIES
from ...utils.wording import listed, plural
from ...verdicts._reasons import NESTED_RANKS
from ...wires.wait_for_graph import Wait, deadlock
from .finding import Finding
from .hint_texts import FAMILIES, since
from .observed_steps import Seen
from .ring_mistakes import is_undated

OPEN_BLANK = ("Ellipsis", "ellipsis")
NOT_STORED = (
    "No message reaches the result: the array that a rank is given to fill, or a single array that it returns.",
    "Follow each message into the result. `x[:] = y` and `x[:] += y` change an array, but `x = y` does not.",
)
LOST = ("An input is missing from a sum.", f"Accumulate partial sums, and store complete ones. {NOT_STORED[1]}")
OVERWRITE = "In the all-gather, overwrite the chunk instead of adding. `x[:] = y` changes an array; `x = y` does not."
IGNORED = "a {}, which is ignored: the result is the array that the function fills, or one array that it returns"
ONE_ARRAY = (FAMILIES["no_result"][0], "Return the result alone, as one array, or store it, as in recv[:] = result.")
NO_INPUT = ("No input is ever sent.", "Send chunks of an array that holds the input, as after recv[:] = send.")


def unfinished(seen):
    """The Finding of code that has nothing written yet, raised, exited, went on for ever, or was blocked; or None."""
    ended = seen.ended
    if ended is None:
        return None
    if ended["kind"] == "deadlock":
        return _blocked(seen)
    if ended["kind"] == "blocked":  # found by a homework adapter
        rank, given_up = ended["rank"], ended["family"] == "unfinished_send"
        where = f"Look at this call on rank {rank}." if given_up else f"Rank {rank} is left waiting."
        place = {"file": ended["file"], "line": ended["line"], "where": where}
        return Finding(ended["verdict"], ended["family"], ended["text"], rank, **place)
    return _raised(seen)


def not_written(seen):
    """Whether this is a stub: it sends nothing, changes nothing and returns its chunks or nothing."""
    if seen.ranks == 1 or not seen.silent or not seen.untouched:
        return False
    if seen.ended is not None:
        return seen.ended.get("type") == "NotImplementedError"
    return all(what in ("chunks", "None", "a ellipsis", "a NotImplementedType") for what in seen.returned) or (
        seen.final[0] is not None and all(seen.weights[0][c] == [1] + [0] * (seen.ranks - 1) for c in range(seen.ranks))
    )


def returned_wrong(seen):
    """The Finding of code that returned no chunks on some rank, or None."""
    for rank, part in enumerate(seen.final):
        if part is None:
            what = seen.returned[rank]
            family = "generator" if what in ("a generator", "a coroutine", "a async_generator") else "returned"
            return Finding(
                "WRONG_RESULT",
                family,
                f"rank {rank} returns {what}, not its chunks",
                rank=rank,
                where=f"Look at what the function returns on rank {rank}.",
                fill={"returned": what},
            )
    return None


def without_result(seen: Seen, found: Finding, caveat: str) -> Finding:
    """Correct `found` for homework, which may give no array of the right length, or give back its inputs."""
    sends_zeros = all(step.parts and all(part in ((), []) for part in step.parts) for step in seen.steps)
    inputs = [[((chunk, (rank,)),) for chunk in range(seen.ranks)] for rank in range(seen.ranks)]
    if (ignored := ignored_return(seen)) and (None in seen.final or seen.held == inputs):
        state = "An output array is all zeros" if None in seen.final else _only_its_input(seen)
        text, where = f"it returns {ignored}. {state}{caveat}", "Look at what the function returns."
        return Finding("WRONG_RESULT", "no_result", text, found.rank, where=where, advice=ONE_ARRAY)
    if None not in seen.final:
        if found.family == "strange" or is_undated(seen, found.step):  # a constant can go unseen for some rounds
            found = _in_the_result(found)
        if found.step is not None and found.step.kind == "recv":  # the run sees homework only at its messages
            found = found._replace(where=f"{found.where} The mistake shows after this call, which may be correct.")
        if found.family in ("dropped", "ignored"):
            found = found._replace(advice=LOST)
        if found.family == "added_in_copying":
            found = found._replace(advice=(FAMILIES[found.family][0], OVERWRITE))
        if sends_zeros and not any(seen.final[0]):
            found = found._replace(advice=NO_INPUT)
        if seen.untouched or seen.held != inputs:
            return found
        return found._replace(text=f"{found.text}. {_only_its_input(seen)}{caveat}", advice=NOT_STORED)
    rank = seen.final.index(None)
    advice = "return all the chunks as one array as long as the input, or only store them, as in recv[:] = result"
    text = f"rank {rank}'s result is missing or has the wrong length: {advice}{caveat}"
    if seen.returned[rank] != "an array":
        text = f"rank {rank}'s output array is all zeros, but must hold the result, as after recv[:] = result{caveat}"
        if sends_zeros:
            return Finding("WRONG_RESULT", "no_result", text, rank, where="Look at what is sent.", advice=NO_INPUT)
    return Finding("WRONG_RESULT", "no_result", text, rank, where=f"Look at how the function ends on rank {rank}.")


def _only_its_input(seen: Seen) -> str:
    """Describe results that have nothing from other ranks. They may still be scaled."""
    factors = {chunk[rank] for rank, chunks in enumerate(seen.weights) for chunk in chunks or ()}
    if factors == {1}:
        return "Every rank's result equals its own input"
    return "Every rank's result is computed from its own input alone"


def _in_the_result(found: Finding) -> Finding:
    """Return a finding without its round and its line."""
    if found.family == "misplaced_copy":  # the chunk that changed does not hold the message
        found = found._replace(advice=LOST)
    text = found.text.removesuffix(since(found.round)).replace(f"in round {found.round}", "in the result")
    return found._replace(text=text, round=None, line=0, step=None, where=f"Look at the result on rank {found.rank}.")


def unread(seen):
    """The Finding of messages that nobody received, or None."""
    if not seen.unread:
        return None
    (src, dst), count = next(iter(seen.unread.items()))
    sends = [step for step in seen.programs[src] if step.kind == "send" and step.peer == dst]
    took = len(sends) - count
    step = sends[took]
    everybody = {dst for _, dst in seen.unread} == set(range(seen.ranks))
    shorter = len(seen.programs[dst]) < max(len(mine) for mine in seen.programs)
    taken = f"received {took}" if took else "received none"
    family = "left_early" if shorter and not everybody else "unread"
    text = f"rank {src} sent {plural(len(sends), 'message')} to rank {dst}, which {taken}"
    if seen.is_delegated(step):  # the one that is left over need not be the one too many
        where = f"Compare the sends of rank {src} with the receives of rank {dst}."
        return Finding("UNREAD", family, text, rank=dst, where=where, result_only=True)
    where = f"Look at what rank {src} sends in round {step.round}."
    return Finding("UNREAD", family, text, rank=dst, round=step.round, line=step.line, where=where)


def last_line(seen, rank):
    """Line of the last call that a rank made; 0 when it made none."""
    return seen.programs[rank][-1].line if seen.programs[rank] else 0


def round_of(seen, rank):
    """The round in which a rank is after its last event."""
    if not seen.programs[rank]:
        return 0
    last = seen.programs[rank][-1]
    return last.round + any(step.kind == "recv" and step.round == last.round for step in seen.programs[rank])


def moment(seen, round):
    """('in round 2', 2), or ('after round 5', 5) where the run has no such round because it ended before."""
    if round and round >= seen.rounds:
        return f"after round {seen.rounds - 1}", seen.rounds - 1
    return f"in round {round}", round


def _raised(seen):
    ended = seen.ended
    rank, frames = ended["rank"], own_frames(ended["stack"])
    line = line_in_own_file(frames)
    place, round = moment(seen, round_of(seen, rank))
    if round and round > seen.programs[rank][-1].round:  # after a receive, the next round need not have begun
        place, round = f"after its receive in round {round - 1}", round - 1
    where = f"Rank {rank} stops {place}."
    common = {"rank": rank, "round": round, "line": line, "where": where}
    if ended["kind"] == "exit":
        return Finding("EXITED", "exited", f"{place} rank {rank} exited with code {ended['code']}", **common)
    if ended["kind"] == "endless":
        common["line"] = last_line(seen, rank)
        return Finding("STALL", "endless", f"rank {rank} never stops sending and receiving", **common)
    text = ended["text"].splitlines()[0][:160] if ended["text"] else ""
    error = f"{ended['type']}: {text}" if text else ended["type"]
    if found := not_checked(ended["type"], ended["text"].partition("\n")[0][:400], rank, line):
        return found
    if _is_blank(ended):
        return Finding("NOT_WRITTEN", "blank", "a blank has not been filled in", **common)
    common |= {"exception": ended["type"], "message": ended["text"]}
    fill = {"error": error, "mend": mend(ended["type"], ended["reason"])}
    text = f"{place} rank {rank} raised {error}"
    if ended["instead"] and not ended["ours"]:
        did, *advice = ended["instead"]
        text, fill = f"{place} rank {rank} {did}", {"error": did, "mend": "; ".join(advice) or fill["mend"]}
    return Finding("EXCEPTION", "raised", text, fill=fill, frames=frames, details=tuple(ended["traceback"]), **common)


def not_checked(kind: str, message: str, rank: int | None, line: int) -> Finding | None:
    """The Finding of an exception of this type if it shows only that the code cannot run here, and else None."""
    if not cannot_run(kind):
        return None
    text, mend = message, "Use only the supported calls, or test this version on the real library."
    if kind == NeedsTopLevel.__name__:
        mend = "Compute that value inside the function, or in a plain assignment near the top of the file."
    elif "'mpi4py." in message:
        text = "of mpi4py's modules, only MPI and util.dtlib are supported"
    elif kind == ModuleNotFoundError.__name__:
        text = f"it imports a module that is not available here ({message})"
        mend = "Install the package, and check again. Import a file of your own at the top, not inside a function."
    where = "Look at what the code needs."
    return Finding("EXCEPTION", "not_checked", text, rank, line=line, where=where, fill={"mend": mend}, exception=kind)


def ignored_return(seen: Seen) -> str:
    """Describe the container in which homework returns numbers that are not taken for its result; else ''."""
    kinds = (what.split()[1] for what in seen.returned if what.startswith("a "))
    return next((IGNORED.format(kind) for kind in kinds), "")


def own_frames(stack):
    """The (file, line, function) entries of a stack that are the learner's own, libraries left out."""
    return tuple(tuple(frame) for frame in stack if not frame[0].startswith(LIBRARIES))


def line_in_own_file(frames):
    """The last line of the learner's `own_frames` that is in the file of the judged function, the first one; else 0."""
    return next((line for file, line, _ in reversed(frames) if file == frames[0][0]), 0)


def _is_blank(ended):
    """Whether the error is a `___` or a `...` that has not been filled in."""
    text = ended["text"]
    if ended["type"] == "NameError":
        name = text.split("'")[1] if text.count("'") >= 2 else ""
        return bool(name) and not name.strip("_")
    if text.startswith("only integers, slices"):  # NumPy lists `...` among the valid indices
        return False
    return ended["type"] in ("TypeError", "IndexError") and any(word in text for word in OPEN_BLANK)


def mend(kind, reason):
    """The last hint for an exception, where its type alone says what to do."""
    if reason == NESTED_RANKS:
        return "Every rank runs this line. Call rl.run and rl.check outside the function."
    if kind == "MemoryError":
        return "Look for an array that keeps growing."
    if kind == "RecursionError":
        return "The recursion never reaches a base case."
    return "Compare the values on that line with what the operation needs. print() shows any other value."


def _blocked(seen):
    """The Finding of a deadlock: who waits for whom, and what kind of mistake makes them."""
    cycle = seen.ended["cycle"]
    first, peer = cycle[0]
    sent = _sent_to(seen, peer, first)
    lying = [src for src, dst in seen.unread if dst == first and src != peer]
    elsewhere = [dst for src, dst in seen.unread if src == peer and dst != first]
    if first == peer:
        family, text = "waits_for_itself", f"rank {first} waits for a message from itself"
    elif peer in seen.finished:
        family = "peer_finished"
        after = f" after sending {plural(sent, 'message')} to it" if sent else ""
        text = f"rank {first} waits for a message from rank {peer}, which has returned{after}"
    else:
        text = f"deadlock, {in_a_circle(cycle)}"
        if lying:
            family = "waits_for_another"
        elif elsewhere:
            family = "sent_elsewhere"
        elif all(_sent_to(seen, src, dst) == 0 for dst, src in cycle):
            family = "nobody_sends"
        else:
            family = "one_receive_too_many"
    waits = {
        rank: Wait(rank, pending[0], False, pending[1], len(seen.programs[rank]), round_of(seen, rank))
        for rank, pending in enumerate(seen.pending)
        if pending
    }
    place, round = moment(seen, max(waits[rank].round for rank, _ in cycle))
    where = f"Rank {first} is left waiting for {f'rank {peer}' if first != peer else 'itself'} {place}."
    if family == "waits_for_another":
        where += f" A message from rank {listed(lying)} to it was never received."
    if family == "sent_elsewhere":
        where += f" Rank {peer} has sent to rank {listed(elsewhere)}, where it was never received."
    return Finding(
        "DEADLOCK",
        family,
        text,
        rank=first,
        round=round,
        line=seen.pending[first][1],
        where=where,
        waiting=tuple((rank, pending[0], None) for rank, pending in enumerate(seen.pending) if pending),
        error=deadlock(waits, seen.finished),
    )


def in_a_circle(cycle, shown=8):
    """'rank 0 waits for rank 1, 1 for 2, 2 for 0'.

    >>> in_a_circle([(0, 1), (1, 0)])
    'rank 0 waits for rank 1, 1 for 0'
    """
    (first, peer), *others = cycle[:shown]
    words = [f"rank {first} waits for rank {peer}", *(f"{rank} for {after}" for rank, after in others)]
    return ", ".join(words) + (", and so on" if len(cycle) > shown else "")


def _sent_to(seen, src, dst):
    return sum(step.kind == "send" and step.peer == dst for step in seen.programs[src])
