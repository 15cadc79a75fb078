"""Transactions as `with` blocks."""

import datetime as dt
import uuid
import warnings
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from types import EllipsisType

from . import _wire as wire
from ._cluster import Cluster, log
from ._enums import ErrorCode, TransactionState
from ._errors import AlreadyCommitted, RefusedError, TidemarkError
from ._forks import current_process
from ._interruptions import causes, is_interruption
from ._models import Reservation, Transaction
from ._runtime import run_blocking

Reserve = Mapping[str, int] | Iterable[Reservation]


def open_request(
    id: str | EllipsisType | None,
    reserve: Reserve,
    ttl: float | dt.timedelta | None,
    idempotency_key: str | None,
) -> wire.Request:
    if isinstance(reserve, Mapping):
        items = [Reservation(str(namespace), count) for namespace, count in reserve.items()]
    else:
        items = list(reserve)
    body = wire.body(
        reserve=[wire.fields(asdict(item)) for item in items] or None,
        ttl=None if ttl is None else wire.ttl(ttl),
    )
    if id is None and idempotency_key is None:
        warnings.warn(
            "the transaction's id is None, so every run takes new numbers; "
            "pass the order's ID, or omit the argument",
            RuntimeWarning,
            stacklevel=3,
        )
    if id is None or isinstance(id, EllipsisType):
        key = str(uuid.uuid4()) if idempotency_key is None else idempotency_key
        return wire.Request("POST", "/v1/transactions", body, key)
    if idempotency_key is not None:
        raise ValueError("give a transaction an id or an idempotency_key, not both")
    return wire.Request("PUT", wire.path("/v1/transactions/{}", id), body)


async def end_transaction(cluster: Cluster, id: str, action: str, **fields: object) -> Transaction:
    path = wire.path("/v1/transactions/{}/{}", id, action)
    return await cluster.call(wire.Request("POST", path, wire.body(**fields)), wire.transaction)


class _Block:
    def __init__(
        self, cluster: Cluster, request: wire.Request, keep_open_on: Iterable[type[Exception]] = ()
    ) -> None:
        self._cluster = cluster
        self._request = request
        self._keep_open_on: tuple[type[Exception], ...] = (TidemarkError, *keep_open_on)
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
        assigned = [bool(item.ids) for item in self.transaction.reserved]
        # Reading early is sound if the assigned IDs are already at their final positions.
        sound = not assigned or (assigned[0] and assigned == sorted(assigned, reverse=True))
        if self.state is TransactionState.OPEN and not sound:
            warnings.warn(
                "ids lacks the numbers that the commit assigns; read it after the block",
                RuntimeWarning,
                stacklevel=2,
            )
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
        if isinstance(body, bytes | bytearray | memoryview):
            body = bytes(body).decode()
        request = wire.Request(
            "POST",
            wire.path("/v1/transactions/{}/compensations", self.id),
            wire.body(url=url, body=body, attempt=self.transaction.attempt),
        )
        return await self._cluster.call(request, lambda response: wire.text(response["id"]))

    async def _exit(self, error: BaseException | None) -> None:
        if error is None:
            self._transaction = await end_transaction(
                self._cluster, self.id, "commit", attempt=self.transaction.attempt
            )
        # A forked child's exit must not void.
        elif self._process == current_process() and self._is_application_failure(error):
            # The exception's message may hold personal data.
            reason = f"the block raised {type(error).__name__}"
            await self._cluster.runtime.shield(self._void_unless_shared(reason))
            if isinstance(error, AlreadyCommitted):
                # The caller's handler would conclude that this transaction is committed.
                raise RuntimeError(f"{self.id} was aborted by an inner block's AlreadyCommitted")

    async def _void_unless_shared(self, reason: str) -> None:
        request = wire.Request(
            "POST",
            wire.path("/v1/transactions/{}/void", self.id),
            wire.body(attempt=self.transaction.attempt, reason=reason),
            headers={"Tidemark-Void": "unless-shared"},
        )
        try:
            self._transaction = await self._cluster.call(request, wire.transaction)
        except TidemarkError as error:
            log.warning("couldn't void transaction %s; if open, it will expire: %s", self.id, error)

    def _is_application_failure(self, error: BaseException) -> bool:
        return not any(
            isinstance(each, self._keep_open_on) or is_interruption(each) for each in causes(error)
        )


class TransactionBlock(_Block):
    """The result of `Client.transaction`."""

    def __enter__(self) -> "TransactionBlock":
        run_blocking(self._open())
        return self

    def __exit__(self, kind: object, error: BaseException | None, *_: object) -> None:
        run_blocking(self._exit(error))

    def add_compensation(self, url: str, body: object = None) -> str:
        """Registers the webhook that undoes a step, and returns its ID. Call it before the step.

        `body` is any JSON value. A string, or bytes in UTF-8, is sent verbatim.
        """
        return run_blocking(self._add_compensation(url, body))


class AsyncTransactionBlock(_Block):
    """The result of `AsyncClient.transaction`."""

    async def __aenter__(self) -> "AsyncTransactionBlock":
        await self._open()
        return self

    async def __aexit__(self, kind: object, error: BaseException | None, *_: object) -> None:
        await self._exit(error)

    async def add_compensation(self, url: str, body: object = None) -> str:
        """See `TransactionBlock.add_compensation`."""
        return await self._add_compensation(url, body)
