"""The calls that `AsyncClient` inherits, and that `Client` makes blocking."""

import datetime as dt
import time
import uuid
from collections.abc import AsyncGenerator, Iterable
from dataclasses import replace
from functools import partial

from . import _wire as wire
from ._cluster import Cluster
from ._enums import DocumentState, ErrorCode
from ._errors import RefusedError, TidemarkError
from ._models import Document, Generated, Transaction
from ._transactions import end_transaction


class Operations:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    async def generate(
        self,
        namespace: str,
        *,
        series: str | None = None,
        date: dt.date | None = None,
        idempotency_key: str | None = None,
    ) -> str:
        """Generates one ID. See `generate_batch`."""
        ids = await self.generate_batch(
            namespace, 1, series=series, date=date, idempotency_key=idempotency_key
        )
        return ids[0]

    async def generate_batch(
        self,
        namespace: str,
        count: int,
        *,
        series: str | None = None,
        date: dt.date | None = None,
        idempotency_key: str | None = None,
    ) -> list[str]:
        """Generates up to 10,000 IDs.

        The same `idempotency_key` returns the same IDs for a day. A gapless sequence gets a random
        key by default. If the outcome is unknown, repeat the call with the error's key.
        """
        body = wire.body(namespace=wire.text(namespace), count=count, series=series, date=date)
        request = wire.Request("POST", "/v1/generate", body, idempotency_key, plain=True)
        end = time.monotonic() + self._cluster.deadline
        try:
            return await self._cluster.call(request, wire.ids, end)
        except TidemarkError as error:
            if idempotency_key or error.code is not ErrorCode.IDEMPOTENCY_KEY_REQUIRED:
                raise
        request = replace(request, idempotency_key=str(uuid.uuid4()))
        return await self._cluster.call(request, wire.ids, end)

    async def generate_for(
        self,
        namespace: str,
        ref: str,
        *,
        series: str | None = None,
        date: dt.date | None = None,
        corrects: str | None = None,
        corrects_namespace: str | None = None,
    ) -> str:
        """Numbers a document. The same `ref` gets the same ID, even if it was cancelled.

        For a credit note, `corrects` is the ID of the invoice.
        """
        generated = await self.generate_with_state(
            namespace,
            ref,
            series=series,
            date=date,
            corrects=corrects,
            corrects_namespace=corrects_namespace,
        )
        return generated.id

    async def generate_with_state(
        self,
        namespace: str,
        ref: str,
        *,
        series: str | None = None,
        date: dt.date | None = None,
        corrects: str | None = None,
        corrects_namespace: str | None = None,
    ) -> Generated:
        """Like `generate_for`, and reports whether the document was cancelled."""
        if not ref:
            raise ValueError("ref must not be empty")
        body = wire.body(
            namespace=wire.text(namespace),
            ref=ref,
            series=series,
            date=date,
            corrects=corrects,
            corrects_namespace=corrects_namespace,
        )
        return await self._cluster.call(wire.Request("POST", "/v1/generate", body), wire.generated)

    async def next_in_series(
        self, namespace: str, series: str, *, idempotency_key: str | None = None
    ) -> str:
        """Takes the next number of an unprinted series. See `next_in_each_series`."""
        ids = await self.next_in_each_series(namespace, [series], idempotency_key=idempotency_key)
        return ids[0]

    async def next_in_each_series(
        self, namespace: str, series: Iterable[str], *, idempotency_key: str | None = None
    ) -> list[str]:
        """Takes the next number of up to 1,000 unprinted series, all or none, in the same order.

        The same `idempotency_key` returns the same numbers for a day. It is random by default, so
        retries skip none. If the outcome is unknown, repeat the call with the error's key.
        """
        names = wire.series_names(series)
        key = str(uuid.uuid4()) if idempotency_key is None else idempotency_key
        body = wire.series_body(names, namespace=wire.text(namespace))
        request = wire.Request("POST", "/v1/generate", body, key)
        return await self._cluster.call(request, partial(wire.ids_of_series, names))

    async def last_in_series(self, namespace: str, series: Iterable[str]) -> dict[str, str]:
        """Reads the last numbers of up to 1,000 unprinted series at one moment, by name.

        A series that has issued nothing or is deleted has no entry.
        """
        names = wire.series_names(series)
        path = wire.path("/v1/namespaces/{}/series/read", namespace)
        request = wire.Request("POST", path, wire.series_body(names), plain=True)
        return await self._cluster.call(request, partial(wire.last_of_series, names))

    async def delete_series(self, namespace: str, series: str) -> None:
        """Erases the name of an unprinted series, if it exists. If used again, it continues."""
        # In a path, a proxy could resolve a name such as "..", and would log it.
        path = wire.path("/v1/namespaces/{}/series/delete", namespace)
        request = wire.Request("POST", path, wire.series_body(wire.series_names([series])))
        await self._cluster.call(request, lambda response: response["deleted"])

    async def peek(self, namespace: str) -> str:
        """Reads the number that a counter would issue next, without taking it.

        It is refused with `wrong_kind` unless the namespace is a `monotonic` sequence without a
        template, a step or series, or has the kind `timestamp`.
        """
        request = wire.Request("GET", wire.path("/v1/namespaces/{}/counter", namespace))
        if value := await self._cluster.call(request, wire.next_of_counter):
            return value
        detail = f"{namespace} is not a monotonic sequence without a template, a step or series"
        raise RefusedError(ErrorCode.WRONG_KIND, detail)

    async def find_transaction(self, id: str) -> Transaction | None:
        """Looks up a transaction."""
        path = wire.path("/v1/transactions/{}", id)
        return await self._cluster.find(path, wire.transaction, ErrorCode.TRANSACTION_NOT_FOUND)

    async def commit_transaction(self, id: str, *, attempt: str | None = None) -> Transaction:
        """Commits outside a block, for example to repeat a commit whose outcome is unknown.

        Pass the `attempt` of your own opening. A reopened transaction is refused without it.
        """
        return await end_transaction(self._cluster, id, "commit", attempt=attempt)

    async def void_transaction(
        self, id: str, reason: str | None = None, *, attempt: str | None = None
    ) -> Transaction:
        """Aborts a transaction outside a block, which starts its compensations.

        Pass the `attempt` of your own opening. A reopened transaction is refused without it.
        """
        return await end_transaction(self._cluster, id, "void", attempt=attempt, reason=reason)

    async def cancel_transaction(self, id: str, reason: str | None = None) -> Transaction:
        """Cancels the documents of a committed transaction. No compensation runs."""
        return await end_transaction(self._cluster, id, "cancel", reason=reason)

    async def find_document(self, namespace: str, ref: str) -> Document | None:
        """Looks up the document of a ref."""
        path = wire.path("/v1/namespaces/{}/refs/{}", namespace, ref)
        return await self._cluster.find(path, wire.document, ErrorCode.REF_NOT_FOUND)

    async def cancel_document(
        self,
        namespace: str,
        *,
        ref: str | None = None,
        id: str | None = None,
        reason: str | None = None,
    ) -> Document:
        """Cancels a document by its `ref` or its `id`. This can't be undone."""
        if (ref is None) == (id is None):
            raise ValueError("name the document by either ref or id")
        if ref is None:
            path = wire.path("/v1/namespaces/{}/documents/cancel", namespace)
        else:
            path = wire.path("/v1/namespaces/{}/refs/{}/cancel", namespace, ref)
        request = wire.Request("POST", path, wire.body(id=id, reason=reason))
        return await self._cluster.call(request, wire.document)

    async def documents(
        self,
        namespace: str,
        *,
        period: str | None = None,
        series: str | None = None,
        state: DocumentState | None = None,
        from_date: dt.date | None = None,
        to_date: dt.date | None = None,
        newest_first: bool = False,
        page_size: int = 1000,
    ) -> AsyncGenerator[Document, None]:
        """Iterates over documents in the order of issue. Both dates are inclusive."""
        path = wire.path("/v1/namespaces/{}/documents", namespace)
        query: dict[str, object] = {
            "period": period,
            "series": series,
            "state": state,
            "from": from_date,
            "to": to_date,
            "order": "newest" if newest_first else None,
            "limit": page_size,
        }
        while True:
            request = wire.Request("GET", path + wire.query(query))
            documents, token = await self._cluster.call(request, wire.document_page)
            for document in documents:
                yield document
            if not token:
                return
            query["page_token"] = token
