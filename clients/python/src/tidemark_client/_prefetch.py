"""IDs that are fetched before they are needed."""

import math
import threading
import time
from collections import deque
from collections.abc import AsyncIterator, Iterator, Sequence
from dataclasses import dataclass

from . import _wire as wire
from ._cluster import Cluster
from ._enums import ErrorCode
from ._errors import TidemarkError, UnavailableError
from ._forks import PerProcess
from ._runtime import Event, run_blocking
from ._stopwatch import Stopwatch

_BATCH_MIN = 10
_BATCH_MAX = 10_000
# The batch size doubles or halves until a batch lasts about this long.
_BATCH_SECONDS = 2.0
# A refill's deadline starts just after its caller's, and its error says more than a timeout.
_GRACE_SECONDS = 0.1
_FEWER_LEFT = (ErrorCode.SEQUENCE_EXHAUSTED, ErrorCode.LIMIT_REACHED)


@dataclass
class _Refill:
    done: Event
    error: Exception | None = None


class _Buffer:
    """The IDs of one process. One refill runs at a time, and no one awaits under the lock."""

    def __init__(self, cluster: Cluster, namespace: str, max_age: float) -> None:
        self._cluster = cluster
        self._namespace = namespace
        self._max_age = max_age
        self._lock = threading.Lock()
        self._ids: deque[tuple[Stopwatch, str]] = deque()
        self._batch = _BATCH_MIN
        self._filled_at = -math.inf
        self._refill: _Refill | None = None

    async def take(self) -> str:
        end = time.monotonic() + self._cluster.deadline
        while isinstance(result := self._poll(), _Refill):
            if time.monotonic() >= end:
                detail = f"no ID of {self._namespace} arrived before the deadline"
                raise UnavailableError(ErrorCode.NO_ANSWER, detail)
            await result.done.wait(end + _GRACE_SECONDS - time.monotonic())
            if result.error is not None:
                raise result.error
        return result

    def _poll(self) -> str | _Refill:
        with self._lock:
            while self._ids and self._ids[0][0].seconds() > self._max_age:
                self._ids.popleft()
            if not self._ids:
                return self._start_refill()
            if len(self._ids) <= self._batch // 2:
                self._start_refill()
            return self._ids.popleft()[1]

    def _start_refill(self) -> _Refill:
        if self._refill is None:
            refill = _Refill(self._cluster.runtime.event())
            self._cluster.runtime.spawn(self._fill(refill))
            self._refill = refill
        return self._refill

    async def _fill(self, refill: _Refill) -> None:
        # An eager task starts inside spawn(), whose caller still holds the lock.
        await self._cluster.runtime.sleep(0)
        busy = time.monotonic() - self._filled_at < min(_BATCH_SECONDS, self._max_age)
        count = min(2 * self._batch, _BATCH_MAX) if busy else max(self._batch // 2, _BATCH_MIN)
        age = Stopwatch()
        try:
            ids = await self._fetch_up_to(count)
            with self._lock:
                self._batch = max(len(ids), _BATCH_MIN)
                self._filled_at = time.monotonic()
                self._ids.extend((age, id) for id in ids)
        except Exception as error:
            refill.error = error
        finally:
            with self._lock:
                self._refill = None
            refill.done.set()

    async def _fetch_up_to(self, count: int) -> Sequence[str]:
        """Asks for fewer IDs if the sequence or a quota doesn't have `count` left."""
        end = time.monotonic() + self._cluster.deadline
        while True:
            body = wire.body(namespace=wire.text(self._namespace), count=count)
            request = wire.Request("POST", "/v1/generate", body, plain=True)
            try:
                return await self._cluster.call(request, wire.ids, end)
            except TidemarkError as error:
                if count == 1 or error.code not in _FEWER_LEFT:
                    raise
            count //= 2


class _Source:
    def __init__(self, cluster: Cluster, namespace: str, max_age: float) -> None:
        if not max_age > 0:
            raise ValueError(f"max_age must be a positive number of seconds, not {max_age}")
        self._buffer = PerProcess(lambda: _Buffer(cluster, namespace, max_age))


class PrefetchedIds(_Source, Iterator[str]):
    """An endless iterator of IDs, which threads and forked processes can share."""

    def __next__(self) -> str:
        return run_blocking(self._buffer.get().take())


class AsyncPrefetchedIds(_Source, AsyncIterator[str]):
    """An endless iterator of IDs, which tasks can share."""

    async def __anext__(self) -> str:
        return await self._buffer.get().take()
