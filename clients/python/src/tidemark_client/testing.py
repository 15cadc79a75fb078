"""Clients for an application's tests. They keep their state in memory and use no network."""

import ssl
from collections.abc import Iterable
from concurrent.futures import Future

import httpx

from ._client import AsyncClient, Client
from ._cluster import Cluster
from ._fake_counters import FakeCounters
from ._fake_node import FakeNode
from ._fake_transactions import RecordedCompensation
from ._operations import Operations
from ._runtime import AsyncioRuntime, ThreadRuntime, Work

__all__ = ["AsyncFakeClient", "FakeClient", "RecordedCompensation"]

_URL = "http://fake.invalid"
_DEADLINE_SECONDS = 10


class _InMemory:
    def __init__(self, counters: FakeCounters) -> None:
        self.node = FakeNode(counters)

    def send(self, request: httpx.Request, patience: float, seconds: float) -> Work:
        work = Work()
        work.future = Future()
        work.future.set_result(self.node.respond(request))
        return work


class _ThreadRuntime(_InMemory, ThreadRuntime):
    def __init__(self, counters: FakeCounters) -> None:
        _InMemory.__init__(self, counters)
        ThreadRuntime.__init__(self, ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


class _AsyncioRuntime(_InMemory, AsyncioRuntime):
    def __init__(self, counters: FakeCounters) -> None:
        _InMemory.__init__(self, counters)
        AsyncioRuntime.__init__(self, ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


class FakeClient(Client):
    """A `Client` with an empty cluster of its own.

    Every namespace exists and counts "1", "2", ..., except `default`, which returns UUIDs.
    If its first request has a series, each series counts separately, as in "berlin-1".
    There are no other templates, no periods, permissions or quotas. Transactions and leases expire
    by the wall clock.

    Args:
        unprinted_series: the namespaces that have unprinted series.
        timestamps: the namespaces of the kind `timestamp`.
    """

    def __init__(
        self, *, unprinted_series: Iterable[str] = (), timestamps: Iterable[str] = ()
    ) -> None:
        runtime = _ThreadRuntime(FakeCounters(unprinted_series, timestamps))
        self._node = runtime.node
        self._cluster = Cluster(runtime, _URL, None, _DEADLINE_SECONDS)
        self._operations = Operations(self._cluster)

    @property
    def compensations(self) -> list[RecordedCompensation]:
        """The webhooks that were registered, in order. None is ever sent."""
        return self._node.compensations()

    def __enter__(self) -> "FakeClient":
        return self


class AsyncFakeClient(AsyncClient):
    """`FakeClient` for asyncio."""

    def __init__(
        self, *, unprinted_series: Iterable[str] = (), timestamps: Iterable[str] = ()
    ) -> None:
        runtime = _AsyncioRuntime(FakeCounters(unprinted_series, timestamps))
        self._node = runtime.node
        self._cluster = Cluster(runtime, _URL, None, _DEADLINE_SECONDS)

    @property
    def compensations(self) -> list[RecordedCompensation]:
        """The webhooks that were registered, in order. None is ever sent."""
        return self._node.compensations()

    async def __aenter__(self) -> "AsyncFakeClient":
        return self
