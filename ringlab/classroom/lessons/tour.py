"""The tour: one notebook that stands beside the course, and counts towards none of its lessons."""

TOUR = "tour"  # its lesson id, and its file's name without the suffix


def exercise_id(checker: str, function: str) -> str:
    """Return the name under which progress and grades record an answer to one of `rl.exercises`.

    That is the checker's name, unless the tour reuses the checker: its `tour_cost` is not lesson 06's `cost`.
    """
    if function == f"{TOUR}_{checker}":
        return function
    return checker
