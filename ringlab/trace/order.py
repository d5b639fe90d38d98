"""The order in which the terms of a chunk were added, told from the events of a run."""

from collections import defaultdict, deque

UNKNOWN = "not known"


def sums(programs, chunks):
    """For each of `chunks`, per rank, the sum that it holds after the whole run, parenthesised as it was added.

    programs: per rank the (event, changes) pairs of a trace that knows whose terms its messages carry.
    """
    ranks = range(len(programs))
    texts = {chunk: [str(rank) for rank in ranks] for chunk in chunks}
    held = {chunk: [(rank,) for rank in ranks] for chunk in chunks}
    came = defaultdict(list)  # by rank and chunk, the (terms, expression) received, the latest first
    on_the_way = defaultdict(deque)  # (src, dst) -> the expressions in each message not yet received, by chunk
    for event, changes in _causal(programs):
        rank = event.rank
        carried = {chunk: terms for chunk, terms in zip(event.chunks, event.terms, strict=True) if chunk in texts}
        if event.kind == "send":
            mine = {chunk: [(held[chunk][rank], texts[chunk][rank]), *came[rank, chunk]] for chunk in carried}
            on_the_way[rank, event.peer].append({chunk: _expression(mine[chunk], carried[chunk]) for chunk in carried})
        else:
            expressions = on_the_way[event.peer, rank].popleft()
            for chunk, terms in carried.items():
                came[rank, chunk].insert(0, (terms, expressions.get(chunk) or UNKNOWN))
                if terms == held[chunk][rank] and expressions.get(chunk) != texts[chunk][rank]:
                    texts[chunk][rank] = UNKNOWN  # it may have been copied: that changes no terms
        for chunk, after in changes:
            if chunk in texts:
                texts[chunk][rank] = _changed(texts[chunk][rank], held[chunk][rank], after, came[rank, chunk])
                held[chunk][rank] = after or ()
    return {chunk: [text[1:-1] if text.startswith("(") else text for text in texts[chunk]] for chunk in chunks}


def _changed(text, before, after, came):
    """The expression of a chunk whose terms change, by a copy of something that `came` or by its addition."""
    if after is None:
        return UNKNOWN
    if (copied := _expression(came, after)) is not None:
        return copied
    added = _expression(came, _less(after, before))
    return UNKNOWN if added is None or UNKNOWN in (added, text) else f"({added} + {text})"


def _causal(programs):
    """All (event, changes) pairs, each rank in program order and every receive after its send."""
    left = [list(reversed(program)) for program in programs]
    sent = {}
    moved = True
    while moved:
        moved = False
        for rank, program in enumerate(left):
            while program:
                event = program[-1][0]
                if event.kind == "recv":
                    if not sent.get((event.peer, rank)):
                        break
                    sent[event.peer, rank] -= 1
                else:
                    sent[rank, event.peer] = sent.get((rank, event.peer), 0) + 1
                yield program.pop()
                moved = True


def _expression(known, terms):
    """The expression of these terms among (terms, expression) pairs, the first that fits; None when there is none."""
    return next((expression for held, expression in known if held == terms), None)


def _less(terms, others):
    """The terms that are left when `others` are taken away, or None when some of those are not there."""
    left = list(terms)
    for term in others:
        if term not in left:
            return None
        left.remove(term)
    return tuple(left)
