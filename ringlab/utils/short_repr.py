"""Shorten the repr of an object whose text grows with its data."""

LONGEST = 4000  # characters that are shown whole
HEAD, TAIL = 1200, 500  # characters kept of a longer text


def abbreviated(text: str, rest: str = "print() shows all") -> str:
    """Return `text`, or its beginning and end if it is very long. `rest` says where to find what is left out."""
    if len(text) <= LONGEST:
        return text
    head, tail = text[:HEAD], text[-TAIL:]
    separator = " "  # never cut inside a number
    if "\n" in head and "\n" in tail:
        separator = "\n"
    head, tail = head.rpartition(separator)[0], tail.partition(separator)[2]
    return separator.join([head, f"... (abbreviated; {rest}) ...", tail])
