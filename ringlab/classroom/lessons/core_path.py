"""The core path: the lessons that everybody takes, in their order. All other lessons are electives."""

CORE_PATH = ("00", "01", "03", "03b", "06", "09", "19")


def is_core(name: str) -> bool:
    """Whether the lesson with this file name, such as ``03b_from_scratch.ipynb``, is on the core path."""
    return name.partition("_")[0] in CORE_PATH
