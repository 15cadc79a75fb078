"""Clients for an application's tests. They keep their state in memory and use no network."""

import ssl
from concurrent.futures import Future

import httpx

from ._client import AsyncClient, Client
from ._cluster import Cluster
from ._fake_node import FakeNode, RecordedCompensation
from ._operations import Operations
from ._runtime import AsyncioRuntime, ThreadRuntime, Work

__all__ = ["AsyncFakeClient", "FakeClient", "RecordedCompensation"]

_URL = "http://fake.invalid"
_DEADLINE_SECONDS = 10


class _InMemory:
    def __init__(self) -> None:
        self.node = FakeNode()

    def send(self, request: httpx.Request, patience: float, seconds: float) -> Work:
        work = Work()
        work.future = Future()
        work.future.set_result(self.node.respond(request))
        return work


class _ThreadRuntime(_InMemory, ThreadRuntime):
    def __init__(self) -> None:
        _InMemory.__init__(self)
        ThreadRuntime.__init__(self, ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


class _AsyncioRuntime(_InMemory, AsyncioRuntime):
    def __init__(self) -> None:
        _InMemory.__init__(self)
        AsyncioRuntime.__init__(self, ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


class FakeClient(Client):
    """A `Client` with an empty cluster of its own.

    Every namespace exists and counts "1", "2", ..., except `default`, which returns UUIDs.
    There are no templates, periods, permissions or limits, and nothing expires.

    Attributes:
        compensations: the webhooks that were registered, in order. None is ever sent.
    """

    def __init__(self) -> None:
        runtime = _ThreadRuntime()
        self.compensations = runtime.node.compensations
        self._cluster = Cluster(runtime, _URL, None, _DEADLINE_SECONDS)
        self._operations = Operations(self._cluster)

    def __enter__(self) -> "FakeClient":
        return self


class AsyncFakeClient(AsyncClient):
    """`FakeClient` for asyncio."""

    def __init__(self) -> None:
        runtime = _AsyncioRuntime()
        self.compensations = runtime.node.compensations
        self._cluster = Cluster(runtime, _URL, None, _DEADLINE_SECONDS)

    async def __aenter__(self) -> "AsyncFakeClient":
        return self
