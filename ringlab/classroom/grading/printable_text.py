"""The text of a submission, as the grader prints it."""


def printable(text: str) -> str:
    """The same text with signs that no reader sees written out: they could steer a terminal, or fit in no file."""
    return "".join(sign if sign.isprintable() else f"\\x{ord(sign):02x}" for sign in text)
