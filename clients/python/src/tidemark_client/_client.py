"""The blocking client and the asyncio client."""

import datetime as dt
import functools
from collections.abc import AsyncGenerator, Awaitable, Callable, Coroutine, Iterable, Iterator
from types import EllipsisType
from typing import Any, Concatenate, ParamSpec, TypeVar

from ._cluster import Cluster
from ._leases import AsyncLease, Lease
from ._operations import Operations
from ._prefetch import AsyncPrefetchedIds, PrefetchedIds
from ._runtime import AsyncioRuntime, CaFile, ThreadRuntime, run_blocking, tls_context
from ._transactions import AsyncTransactionBlock, Reserve, TransactionBlock, open_request

P = ParamSpec("P")
T = TypeVar("T")


def _blocking(
    operation: Callable[Concatenate[Operations, P], Coroutine[Any, Any, T]],
) -> Callable[Concatenate["Client", P], T]:
    def method(self: "Client", /, *args: P.args, **kwargs: P.kwargs) -> T:
        return run_blocking(operation(self._operations, *args, **kwargs))

    functools.update_wrapper(method, operation)
    return method


def _blocking_iterator(
    operation: Callable[Concatenate[Operations, P], AsyncGenerator[T, None]],
) -> Callable[Concatenate["Client", P], Iterator[T]]:
    def method(self: "Client", /, *args: P.args, **kwargs: P.kwargs) -> Iterator[T]:
        items = operation(self._operations, *args, **kwargs)
        try:
            while True:
                yield run_blocking(items.__anext__())
        except StopAsyncIteration:
            return
        finally:
            run_blocking(items.aclose())

    functools.update_wrapper(method, operation)
    return method


class Client:
    """A client for one cluster. Create it once: threads and forked processes can share it.

    Up to 20 requests to a node run at once, and others wait.

    Args:
        urls: the nodes, as a list or separated by commas. Proxy variables are ignored.
        api_key: an API key or a token, or a function that returns one. The function runs on
            another thread for each call, so it should cache, and once more after a 401.
        deadline: the seconds that one call may take, with all its retries.
        ca_file: a PEM file of CAs to trust instead of the system's.
    """

    def __init__(
        self,
        urls: str | Iterable[str],
        api_key: str | Callable[[], str] | None = None,
        *,
        deadline: float = 10,
        ca_file: CaFile = None,
    ) -> None:
        self._cluster = Cluster(ThreadRuntime(tls_context(ca_file)), urls, api_key, deadline)
        self._operations = Operations(self._cluster)

    generate = _blocking(Operations.generate)
    generate_batch = _blocking(Operations.generate_batch)
    generate_for = _blocking(Operations.generate_for)
    generate_with_state = _blocking(Operations.generate_with_state)
    next_in_series = _blocking(Operations.next_in_series)
    next_in_each_series = _blocking(Operations.next_in_each_series)
    last_in_series = _blocking(Operations.last_in_series)
    delete_series = _blocking(Operations.delete_series)
    peek = _blocking(Operations.peek)
    find_transaction = _blocking(Operations.find_transaction)
    commit_transaction = _blocking(Operations.commit_transaction)
    void_transaction = _blocking(Operations.void_transaction)
    cancel_transaction = _blocking(Operations.cancel_transaction)
    find_document = _blocking(Operations.find_document)
    cancel_document = _blocking(Operations.cancel_document)
    documents = _blocking_iterator(Operations.documents)

    def transaction(
        self,
        id: str | EllipsisType | None = ...,
        reserve: Reserve = (),
        *,
        ttl: float | dt.timedelta | None = None,
        idempotency_key: str | None = None,
        keep_open_on: Iterable[type[Exception]] = (),
    ) -> TransactionBlock:
        """Returns a `with` block that commits at its end, and voids if your code fails.

        The transaction stays open after an interruption or a `TidemarkError`, and if another
        worker has opened it too. `keep_open_on` lists further exceptions that leave it open for a
        retry, such as Celery's `Retry`.

        `reserve` maps namespaces to counts, or lists `Reservation`s. `ttl` is in seconds, and is
        15 minutes by default. Without an `id`, the cluster generates one.

        The body is skipped with `AlreadyCommitted` if the transaction is committed, and with
        `RefusedError` if it is voided or cancelled. It runs again if the transaction is still
        open or has expired, so make its steps idempotent. A failed commit is never voided.
        """
        request = open_request(id, reserve, ttl, idempotency_key)
        return TransactionBlock(self._cluster, request, keep_open_on)

    def lease(
        self, name: str, ttl: float | dt.timedelta = 30, *, holder: str | None = None
    ) -> Lease:
        """Returns a `with` block that acquires a lease, keeps renewing it, and releases it.

        It fails with `ErrorCode.LEASE_HELD` if there is another holder. `ttl` is in seconds.
        `holder` is random by default. Don't reuse one: such leases release each other.
        """
        return Lease(self._cluster, name, ttl, holder)

    def prefetch(self, namespace: str, *, max_age: float = 60) -> PrefetchedIds:
        """Returns IDs that are fetched in the background. Keep the result, and call `next` on it.

        They are not ordered across processes, and are discarded after `max_age` seconds.
        If most of a batch is, IDs are fetched only on demand until they are needed more often.
        A gapless sequence can't be prefetched.
        """
        return PrefetchedIds(self._cluster, namespace, max_age)

    def close(self) -> None:
        """Closes the connections. Leases that are still held will expire."""
        run_blocking(self._cluster.close())

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncClient(Operations):
    """`Client` for asyncio. Successive event loops can share it, each with its own connections.

    A cancelled call raises `CancelledError`, as asyncio requires. Its outcome is unknown, so
    give a gapless number a ref or an idempotency key of your own, with which you can repeat it.
    """

    def __init__(
        self,
        urls: str | Iterable[str],
        api_key: str | Callable[[], str | Awaitable[str]] | None = None,
        *,
        deadline: float = 10,
        ca_file: CaFile = None,
    ) -> None:
        super().__init__(Cluster(AsyncioRuntime(tls_context(ca_file)), urls, api_key, deadline))

    def transaction(
        self,
        id: str | EllipsisType | None = ...,
        reserve: Reserve = (),
        *,
        ttl: float | dt.timedelta | None = None,
        idempotency_key: str | None = None,
        keep_open_on: Iterable[type[Exception]] = (),
    ) -> AsyncTransactionBlock:
        """Like `Client.transaction`, for `async with`. A cancellation leaves it open."""
        request = open_request(id, reserve, ttl, idempotency_key)
        return AsyncTransactionBlock(self._cluster, request, keep_open_on)

    def lease(
        self, name: str, ttl: float | dt.timedelta = 30, *, holder: str | None = None
    ) -> AsyncLease:
        """Like `Client.lease`, for `async with`."""
        return AsyncLease(self._cluster, name, ttl, holder)

    def prefetch(self, namespace: str, *, max_age: float = 60) -> AsyncPrefetchedIds:
        """Like `Client.prefetch`, for `await anext(...)`."""
        return AsyncPrefetchedIds(self._cluster, namespace, max_age)

    async def aclose(self) -> None:
        """Stops background tasks and closes the connections."""
        await self._cluster.close()

    async def __aenter__(self) -> "AsyncClient":
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()
