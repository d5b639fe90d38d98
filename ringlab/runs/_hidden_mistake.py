"""Code whose outputs are right for the inputs of a run, although its dry run shows that it is no all-reduce.

The default inputs are equal in every chunk, so a ring that adds chunk 0 to chunk 2 still ends with 1111 everywhere.
"""

from ..trace.provenance import Provenance


def hidden_mistake(probe: Provenance | None, op: str) -> str:
    """Describe what the dry run returned, or return "" if that is correct or cannot be read."""
    if probe is None:
        return ""
    everyone = tuple(range(probe.ranks))
    incomplete, mistake = 0, "omits or repeats inputs"
    for returned in probe.final:
        for chunk, contents in enumerate(returned or ()):
            if contents is None or (not contents and op == "min"):  # the minimum of one-hot vectors is zero
                return ""
            if contents == ((chunk, everyone),):
                continue
            if any(source != chunk for source, _ in contents):
                mistake = "mixes up chunks"
            elif op in ("max", "min") and set(dict(contents).get(chunk, ())) == set(everyone):
                continue  # repeating an input does not change an extreme
            incomplete += 1
    if not incomplete or None in probe.final or not _reads_every_message(probe):
        return ""
    total = probe.ranks * probe.chunks
    return (
        f"the code {mistake} ({total - incomplete} of {total} chunks complete); "
        "these inputs hide the mistake, so use rl.check"
    )


def _reads_every_message(probe: Provenance) -> bool:
    """Code that is written for one length or dtype sends unreadable messages in the dry run, and may be correct."""
    return all(
        contents is not None
        for rank, kinds in enumerate(probe.kinds)
        for place in range(len(kinds))
        for contents, _, _ in probe.layout(rank, place)
    )
