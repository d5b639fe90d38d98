"""Stand-ins for mpi4py's `Status` and requests."""

import pickle  # nosec B403
from collections.abc import Callable, Sequence
from typing import Any

from .launch_environment import export_rank
from .mailbox import Transfer, current
from .mpi_buffers import DATATYPES, Datatype, to_numpy_dtype
from .mpi_names import PartialObject

# MPICH and Open MPI swap the values -1 and -2 of the first and last, so neither number is portable.
ANY_SOURCE, ANY_TAG, PROC_NULL = -101, -1, -102
NO_MESSAGE = Transfer(False, PROC_NULL, ANY_TAG)  # what a call with PROC_NULL transfers


class Status(PartialObject):
    """The source, tag and size of a received message."""

    source, tag, count = ANY_SOURCE, ANY_TAG, 0

    def Get_source(self) -> int:
        return self.source

    def Get_tag(self) -> int:
        return self.tag

    def Get_count(self, datatype: Datatype = DATATYPES["BYTE"]) -> int:
        return self.count // to_numpy_dtype(datatype).itemsize

    def Get_elements(self, datatype: Datatype) -> int:
        return self.Get_count(datatype)


def fill_status(status: Status | None, message: Transfer) -> None:
    """Describe a message in the status that the caller has given, if any."""
    if status is None:
        return
    if not isinstance(status, Status):
        raise TypeError(f"status must be an MPI.Status, not {type(status).__name__}")
    status.source, status.tag = message.peer, message.tag or 0
    status.count = _pickled_size(message.value) if message.pickled else getattr(message.value, "nbytes", 0)


def _pickled_size(value: object) -> int:
    return len(pickle.dumps(value, pickle.HIGHEST_PROTOCOL))


class Request(PartialObject):
    """The handle of a non-blocking call. The first test finds it unfinished, and the second waits for it.

    As in mpi4py, it keeps the buffer of a send alive. `_room` limits the size of a pickled message, and `_send` is the
    other half of an exchange.
    """

    def __init__(self, transfer: Transfer | None = None, buffer: Any = None) -> None:
        self._transfer, self._buffer, self._tested = transfer, buffer, False
        self._room: int | None = None
        self._send: Request | None = None
        self._is_freed = False

    def __bool__(self) -> bool:
        return self._transfer is not None or bool(self._send)

    def __eq__(self, other: object) -> bool:
        return self is other or (isinstance(other, Request) and not self and not other)

    def wait(self, status: Status | None = None) -> Any:
        value = self._complete(status)
        if self._send is not None:
            self._send.wait()
        return value

    def _complete(self, status: Status | None) -> Any:
        transfer, self._transfer, self._is_freed = self._transfer, None, True
        if transfer is None:
            return None
        if transfer is NO_MESSAGE:
            fill_status(status, transfer)
            return None
        value = current().wait(transfer)
        export_rank()
        self._buffer = None
        if self._room is not None and (needed := _pickled_size(value)) > self._room:
            advice = "use recv(source=...), which needs no buffer, or Irecv, or give a larger buffer"
            raise ValueError(f"message truncated: the buffer has {self._room} bytes, but {needed} arrived; {advice}")
        fill_status(status, transfer)
        return None if transfer.sending or transfer.buffer is not None else value

    def Wait(self, status: Status | None = None) -> bool:
        self.wait(status)
        return True

    def test(self, status: Status | None = None) -> tuple[bool, Any]:
        return (True, self.wait(status)) if self._is_ready() else (False, None)

    def Test(self, status: Status | None = None) -> bool:
        return self.test(status)[0]

    def _is_ready(self) -> bool:
        ready, self._tested = self._tested or self._transfer in (None, NO_MESSAGE), True
        return ready

    def free(self) -> None:
        if self._transfer is not None and self._transfer is not NO_MESSAGE:
            current().free(self._transfer)
        self._transfer, self._buffer, self._is_freed = None, None, True

    def Free(self) -> None:
        if self._is_freed:
            raise RuntimeError("this request is already freed, as by its wait, so Free() is an error in MPI")
        self.free()

    @staticmethod
    def waitall(requests: Sequence["Request"], statuses: Sequence[Status] | None = None) -> list[Any]:
        requests = _listed(requests)
        if statuses is None:
            return [request.wait() for request in requests]
        filled = [*statuses, *(Status() for _ in range(len(statuses), len(requests)))]
        if isinstance(statuses, list):
            statuses[:] = filled
        return [request.wait(status) for request, status in zip(requests, filled)]

    @staticmethod
    def Waitall(requests: Sequence["Request"], statuses: Sequence[Status] | None = None) -> bool:
        Request.waitall(requests, statuses)
        return True

    @staticmethod
    def testall(requests: Sequence["Request"], statuses: Sequence[Status] | None = None) -> tuple[bool, Any]:
        ready = [request._is_ready() for request in _listed(requests)]
        return (True, Request.waitall(requests, statuses)) if all(ready) else (False, None)

    @staticmethod
    def Testall(requests: Sequence["Request"], statuses: Sequence[Status] | None = None) -> bool:
        return Request.testall(requests, statuses)[0]


class Prequest(Request):
    """A persistent request, which makes the same non-blocking call each time that it is started."""

    def __init__(self, post: Callable[[], Request]) -> None:
        super().__init__()
        self._post: Callable[[], Request] | None = post

    def __bool__(self) -> bool:
        return self._post is not None

    def Start(self) -> None:
        if self._post is None or self._transfer is not None:
            raise RuntimeError("a persistent request cannot be started while it is active, or after it is freed")
        request = self._post()
        self._transfer, self._buffer, self._tested = request._transfer, request._buffer, False

    @staticmethod
    def Startall(requests: Sequence["Prequest"]) -> None:
        for request in _listed(requests):
            request.Start()

    def free(self) -> None:
        super().free()
        self._post = None

    def Free(self) -> None:
        self._is_freed = not self
        super().Free()


def _listed[Kind: Request](requests: Sequence[Kind]) -> list[Kind]:
    """Read the requests by index, as mpi4py does."""
    try:
        listed = [requests[index] for index in range(len(requests))]
    except TypeError as error:
        raise TypeError(f"expected a list of requests: {error}") from None
    if not all(isinstance(request, Request) for request in listed):
        raise TypeError("expected a list of requests")
    return listed
