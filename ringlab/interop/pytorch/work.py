"""The `Work` handles that the backend returns, and the order in which its collectives run."""

from collections.abc import Callable
from typing import Any

import torch

from ...programs.communicator.stream import Request, Stream
from .config import check_timeout
from .private import WorkBase


class Scheduler:
    """Runs the collectives of one rank in the order of issue.

    Attributes
    ----------
    error
        The first exception of a collective. PyTorch turns it into an opaque RuntimeError on its way through C++.
    dropped
        For each send whose handle was destroyed without a wait: a test of whether its receive was posted by then, and
        its description. A destructor can neither communicate nor raise, so the rank's next call looks at these.
    """

    def __init__(self, stream: Stream) -> None:
        self.error: BaseException | None = None
        self.dropped: list[tuple[Callable[[], bool], str]] = []
        self._stream = stream

    def check_handles(self) -> None:
        """Raise an error if the handle of a send was destroyed before its receive was posted."""
        while self.dropped and not self._stream.in_job:
            is_posted, send = self.dropped.pop(0)
            if not is_posted():
                raise RuntimeError(f"the handle of {send} was dropped without wait(); Gloo abandons such a send")

    def run(self, collective: Callable[[], object], outputs: list[Any], asynchronous: bool) -> "CollectiveWork":
        """Run or queue a collective that fills `outputs`."""
        self.check_handles()

        def job() -> None:
            try:
                collective()
            except Exception as error:
                self.error = self.error or error
                raise

        work = CollectiveWork(outputs)
        # A future's callback may issue a collective and wait for it (PowerSGD does). It runs on the stream itself, or
        # on the caller's thread if the future was already complete; either way before any collective issued later.
        if asynchronous and not self._stream.in_job:
            work.request = self._stream.submit(job, work.finish)
        else:
            job()
            work.finish(None)
        return work


class CollectiveWork(WorkBase):
    """The handle of a collective. Its future holds the list of output tensors."""

    def __init__(self, outputs: list[Any]) -> None:
        super().__init__()
        self.request: Request | None = None
        self._outputs = outputs
        self._error: BaseException | None = None
        self._promise = torch.futures.Future()
        # C++ callers take `set_exception` for a value. Only an exception in a callback makes a future fail for them.
        self._future = self._promise.then(lambda promise: promise.value())

    def finish(self, error: BaseException | None) -> None:
        """Complete the future and run its callbacks."""
        self._error = error
        if error is None:
            self._promise.set_result(self._outputs)
        else:
            self._promise.set_exception(RuntimeError(str(error)))

    def wait(self, timeout: object = None) -> bool:
        """Block until the collective has finished. The time limits are those of the launch."""
        check_timeout(timeout)
        if self.request is not None and not self._future.done():
            self.request.wait()
        if self._error is not None:
            raise self._error
        return True

    def get_future(self) -> Any:
        """Return the future of the outputs."""
        return self._future

    def is_completed(self) -> bool:
        """Return whether the collective has finished."""
        return bool(self._future.done())

    def is_success(self) -> bool:
        """Return whether no error has occurred."""
        return self._error is None

    def result(self) -> list[Any]:
        """Return the output tensors."""
        return self._outputs


class MessageWork(WorkBase):
    """The handle of a send or receive. As with Gloo, it counts as completed only after `wait`.

    `dropped` is called if the handle is destroyed before that.
    """

    def __init__(self, complete: Callable[[], int | None], dropped: Callable[[], None] | None = None) -> None:
        super().__init__()
        self._dropped = dropped
        self._complete: Callable[[], int | None] | None = complete
        self._source: int | None = None

    def wait(self, timeout: object = None) -> bool:
        """Block until the message has arrived, or for a send, until its receive has been posted."""
        check_timeout(timeout)
        if self._complete is None:
            raise RuntimeError("wait() was called twice on one send or receive; on Gloo the second call never returns")
        self._dropped = None
        self._source, self._complete = self._complete(), None
        return True

    def __del__(self) -> None:
        if self._dropped is not None:
            self._dropped()

    def is_completed(self) -> bool:
        """Return whether `wait` has returned."""
        return self._complete is None

    def source_rank(self) -> int | None:
        """Return the group rank of the sender of a completed receive."""
        return self._source
