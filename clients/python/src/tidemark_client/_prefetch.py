"""IDs that are fetched before they are needed."""

import math
import threading
import time
from collections import deque
from collections.abc import AsyncIterator, Iterator, Sequence
from dataclasses import dataclass, field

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
class _Batch:
    age: Stopwatch
    size: int
    ids: deque[str]


@dataclass
class _Refill:
    done: Event = field(init=False)
    waiters: int = 0
    error: Exception | None = None


@dataclass
class _LatestRefill:
    refill: _Refill | None = None

    def running(self) -> _Refill | None:
        return None if self.refill is None or self.refill.done.is_set() else self.refill


@dataclass
class _QuietPeriod:
    """Begins when a batch expires mostly unused, and counts the IDs that callers need."""

    age: Stopwatch = field(default_factory=Stopwatch)
    fetched: int = 0
    # This time doesn't count, or callers of a distant node could never take IDs fast enough.
    fetching_seconds: float = 0


class _Buffer:
    """The IDs of one process. No one awaits under the lock.

    One refill runs at a time on each event loop, because another loop may never run again.
    """

    def __init__(self, cluster: Cluster, namespace: str, max_age: float) -> None:
        self._cluster = cluster
        self._namespace = namespace
        self._max_age = max_age
        self._lock = threading.Lock()
        self._batches: deque[_Batch] = deque()
        self._batch_size = _BATCH_MIN
        self._filled_at = -math.inf
        self._latest = cluster.runtime.local(_LatestRefill)
        self._quiet: _QuietPeriod | None = None
        self._cancelled = False  # Whether the last refill was.

    async def take(self) -> str:
        end = time.monotonic() + self._cluster.deadline
        # A refill that began before this call has an earlier deadline, which may be long past if
        # the process was frozen. Its error counts only if there is no time for another refill.
        with self._lock:
            inherited = self._latest.get().running()
        while isinstance(result := self._poll(), _Refill):
            if time.monotonic() >= end:
                if inherited is not None and inherited.error is not None:
                    raise inherited.error
                detail = f"no ID of {self._namespace} arrived before the deadline"
                raise UnavailableError(ErrorCode.NO_ANSWER, detail)
            await result.done.wait(end + _GRACE_SECONDS - time.monotonic())
            if result.error is not None and result is not inherited:
                raise result.error
        return result

    def _poll(self) -> str | _Refill:
        with self._lock:
            self._discard_expired()
            if not self._batches:
                refill = self._start_refill()
                refill.waiters += 1
                return refill
            low = sum(len(batch.ids) for batch in self._batches) <= self._batch_size // 2
            # If each loop ends before its refill, fetching ahead would burn a batch for every ID.
            if low and self._quiet is None and not self._cancelled:
                self._start_refill()
            ids = self._batches[0].ids
            if len(ids) == 1:
                self._batches.popleft()
            return ids.popleft()

    def _discard_expired(self) -> None:
        while self._batches and self._batches[0].age.seconds() > self._max_age:
            batch = self._batches.popleft()
            if 2 * len(batch.ids) > batch.size:
                self._quiet = _QuietPeriod()

    def _start_refill(self) -> _Refill:
        latest = self._latest.get()
        refill = latest.running()
        if refill is None:
            refill = _Refill()
            refill.done = self._cluster.runtime.spawn(self._fill(refill))
            latest.refill = refill
        return refill

    async def _fill(self, refill: _Refill) -> None:
        # An eager task starts inside spawn(), whose caller still holds the lock.
        await self._cluster.runtime.sleep(0)
        with self._lock:
            count = self._next_count(refill.waiters)
        age = Stopwatch()
        try:
            ids = await self._fetch_up_to(count)
        except Exception as error:
            refill.error = error
            return
        except BaseException:
            self._cancelled = True
            raise
        with self._lock:
            self._cancelled = False
            self._batch_size = max(len(ids), _BATCH_MIN)
            self._filled_at = time.monotonic()
            self._batches.append(_Batch(age, len(ids), deque(ids)))
            if self._quiet is not None:
                self._quiet.fetched += len(ids)
                self._quiet.fetching_seconds += age.seconds()

    def _next_count(self, waiters: int) -> int:
        if self._quiet is None:
            if time.monotonic() - self._filled_at < min(_BATCH_SECONDS, self._max_age):
                return min(2 * self._batch_size, _BATCH_MAX)
            return max(self._batch_size // 2, _BATCH_MIN)
        if self._quiet.age.seconds() - self._quiet.fetching_seconds > self._max_age:
            self._quiet = _QuietPeriod()
        # Demand has returned once callers would have used up the smallest batch in time.
        if self._quiet.fetched + waiters < _BATCH_MIN:
            return max(waiters, 1)
        self._quiet = None
        return _BATCH_MIN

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
