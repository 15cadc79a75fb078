"""Transactions as `with` blocks."""

import datetime as dt
import uuid
from collections.abc import Iterable, Mapping
from dataclasses import asdict

from . import _wire as wire
from ._cluster import Cluster, log
from ._enums import ErrorCode, TransactionState
from ._errors import AlreadyCommitted, RefusedError, TidemarkError
from ._forks import current_process
from ._models import Reservation, Transaction
from ._runtime import run_blocking

Reserve = Mapping[str, int] | Iterable[Reservation]


def open_request(
    id: str | None, reserve: Reserve, ttl: float | dt.timedelta | None, idempotency_key: str | None
) -> wire.Request:
    if isinstance(reserve, Mapping):
        items = [Reservation(str(namespace), count) for namespace, count in reserve.items()]
    else:
        items = list(reserve)
    body = wire.body(
        reserve=[wire.fields(asdict(item)) for item in items] or None,
        ttl=None if ttl is None else wire.ttl(ttl),
    )
    if id is None:
        key = str(uuid.uuid4()) if idempotency_key is None else idempotency_key
        return wire.Request("POST", "/v1/transactions", body, key)
    if idempotency_key is not None:
        raise ValueError("give a transaction an id or an idempotency_key, not both")
    return wire.Request("PUT", wire.path("/v1/transactions/{}", id), body)


async def end_transaction(cluster: Cluster, id: str, action: str, **fields: object) -> Transaction:
    path = wire.path("/v1/transactions/{}/{}", id, action)
    return await cluster.call(wire.Request("POST", path, wire.body(**fields)), wire.transaction)


class _Block:
    def __init__(self, cluster: Cluster, request: wire.Request) -> None:
        self._cluster = cluster
        self._request = request
        self._transaction: Transaction | None = None
        self._process: tuple[int, int] | None = None

    @property
    def transaction(self) -> Transaction:
        """The transaction as it was last reported."""
        if self._transaction is None:
            raise RuntimeError("the transaction is not open yet; use it in a with statement")
        return self._transaction

    @property
    def id(self) -> str:
        """The ID of the transaction."""
        return self.transaction.id

    @property
    def state(self) -> TransactionState:
        """The last known state."""
        return self.transaction.state

    @property
    def ids(self) -> list[str]:
        """The reserved IDs. By default the commit assigns them, so read them after the block."""
        return self.transaction.ids

    async def _open(self) -> None:
        self._process = current_process()
        self._transaction = await self._cluster.call(self._request, wire.transaction)
        if self.state is TransactionState.COMMITTED:
            raise AlreadyCommitted(self.transaction)
        if self.state is not TransactionState.OPEN:
            detail = f"transaction {self.id} is {self.state}"
            raise RefusedError(ErrorCode.TRANSACTION_ENDED, detail)

    async def _add_compensation(self, url: str, body: object) -> str:
        request = wire.Request(
            "POST",
            wire.path("/v1/transactions/{}/compensations", self.id),
            wire.body(url=url, body=body, attempt=self.transaction.attempt),
        )
        return await self._cluster.call(request, lambda response: wire.text(response["id"]))

    async def _exit(self, raised: type[BaseException] | None) -> None:
        if raised is None:
            await self._end("commit")
        elif self._process == current_process():  # A forked child's exit must not void.
            # The exception's message may hold personal data.
            await self._cluster.runtime.shield(self._void(f"the block raised {raised.__name__}"))
            if issubclass(raised, AlreadyCommitted):
                # The caller's handler would conclude that this transaction is committed.
                raise RuntimeError(f"{self.id} was aborted by an inner block's AlreadyCommitted")

    async def _void(self, reason: str) -> None:
        try:
            await self._end("void", reason)
        except TidemarkError as error:
            log.warning("couldn't void transaction %s; if open, it will expire: %s", self.id, error)

    async def _end(self, action: str, reason: str | None = None) -> None:
        self._transaction = await end_transaction(
            self._cluster, self.id, action, attempt=self.transaction.attempt, reason=reason
        )


class TransactionBlock(_Block):
    """The result of `Client.transaction`."""

    def __enter__(self) -> "TransactionBlock":
        run_blocking(self._open())
        return self

    def __exit__(self, raised: type[BaseException] | None, *_: object) -> None:
        run_blocking(self._exit(raised))

    def add_compensation(self, url: str, body: object = None) -> str:
        """Registers the webhook that undoes a step, and returns its ID. Call it before the step.

        `body` is any JSON value. A string is sent verbatim.
        """
        return run_blocking(self._add_compensation(url, body))


class AsyncTransactionBlock(_Block):
    """The result of `AsyncClient.transaction`."""

    async def __aenter__(self) -> "AsyncTransactionBlock":
        await self._open()
        return self

    async def __aexit__(self, raised: type[BaseException] | None, *_: object) -> None:
        await self._exit(raised)

    async def add_compensation(self, url: str, body: object = None) -> str:
        """See `TransactionBlock.add_compensation`."""
        return await self._add_compensation(url, body)
