"""Identifiers for the errors that other parts of ringlab react to, so that none of them has to read a message."""

from typing import TypeVar

NESTED_RANKS = "nested_ranks"  # code on a rank starts ranks, or uses a `World`
UNSENDABLE = "unsendable"  # a function, or a value that it uses, cannot be sent to the ranks
NOT_PLAIN = "not_plain"  # a message or a result is not plain data
NO_SUCH_RANK = "no_such_rank"  # the peer of a message is out of range
NOT_A_RANK = "not_a_rank"  # the peer of a message is not a number
REASONS = (NESTED_RANKS, UNSENDABLE, NOT_PLAIN, NO_SUCH_RANK, NOT_A_RANK)
KEY = "_ringlab_reason"  # unlike `reason`, no exception of the user's has this attribute

Error = TypeVar("Error", bound=BaseException)


def with_reason(error: Error, reason: str | None) -> Error:
    """Attach one of the `REASONS` to an exception of any class."""
    vars(error)[KEY] = reason
    return error


def reason_of(error: BaseException) -> str | None:
    """Return the reason attached to an exception, without running any code of its class."""
    reason = vars(BaseException)["__dict__"].__get__(error).get(KEY)
    return reason if type(reason) is str and reason in REASONS else None
