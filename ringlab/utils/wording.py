"""Counts and lists in words, as they stand in what we say."""

NUMBERS = {1: "once", 2: "twice"}


def harmless(text, longest):
    r"""The text with control characters and halves of characters spelt out, cut after `longest` characters.

    >>> harmless("red \x1b[31m or not", 9)
    'red \\x1b[31m ...'
    """
    shown = "".join([c if c.isprintable() or c in "\n\t" else ascii(c)[1:-1] for c in text[:longest]])
    return shown + (" ..." if len(text) > longest else "")


def times(count):
    """'twice', '3 times'.

    >>> times(2), times(5)
    ('twice', '5 times')
    """
    return NUMBERS.get(count, f"{count} times")


def listed(things, last="and"):
    """'1, 2 and 4'.

    >>> listed([1, 2, 4])
    '1, 2 and 4'
    """
    things = [str(thing) for thing in things]
    return f" {last} ".join([", ".join(things[:-1]), things[-1]] if len(things) > 1 else things)


def ranks_of(ranks):
    """'rank 2', 'ranks 1 and 3'."""
    return f"rank{'' if len(ranks) == 1 else 's'} {listed(ranks)}"


def plural(count, word):
    """'1 message', '2 messages'."""
    return f"{count} {word}{'' if count == 1 else 's'}"


def with_article(noun: str) -> str:
    """'a list', 'an int'."""
    return f"{'an' if noun[:1] in 'aeiouAEIOU' else 'a'} {noun}"


def ordinal(number):
    """'1st', '2nd', '3rd', '11th'.

    >>> [ordinal(number) for number in (1, 2, 3, 4, 11, 12, 13, 21, 112)]
    ['1st', '2nd', '3rd', '4th', '11th', '12th', '13th', '21st', '112th']
    """
    ending = "th" if number % 100 in (11, 12, 13) else {1: "st", 2: "nd", 3: "rd"}.get(number % 10, "th")
    return f"{number}{ending}"
