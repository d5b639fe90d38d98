"""What all checks share: run an answer on ranks, compare it case by case, and report the `Outcome`.

The exercises themselves are in `exercises`, and the checker of all-reduces is in `checker`.
"""
