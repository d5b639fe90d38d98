"""The settings of a PyTorch launch that its ranks need."""

from dataclasses import dataclass

OWN_RANKS = "the script starts its own ranks, whose messages ringlab cannot trace"


@dataclass(frozen=True)
class TorchConfig:
    """See `launch_torch` for `backend`, `wire` and `regions`."""

    backend: str
    wire: str
    regions: bool
    initialize: bool  # whether to create the default group; a script does that itself
    folder: str = ""  # temporary, for the rendezvous files


def check_timeout(timeout: object) -> None:
    """Refuse an integer as the argument of a handle's `wait`, as PyTorch does."""
    if isinstance(timeout, int):
        raise TypeError(f"wait() takes a timedelta, as in wait(datetime.timedelta(seconds={timeout}))")
