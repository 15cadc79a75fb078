"""The conformance driver for `Client`, or with --async for `AsyncClient`."""

import asyncio
import datetime as dt
import inspect
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from itertools import chain, islice, repeat
from typing import Any

import tidemark_client as tidemark
from tidemark_client.testing import AsyncFakeClient, FakeClient

ASYNC = "--async" in sys.argv
KINDS: dict[type[Exception], str] = {
    tidemark.RefusedError: "refused",
    tidemark.UnavailableError: "unavailable",
    tidemark.OutcomeUnknownError: "unknown",
}

Json = dict[str, Any]


class BodyError(Exception):
    pass


class BodyInterrupted(Exception):
    pass


async def read() -> Any:
    # On a thread, so that the loop keeps renewing leases.
    line = await asyncio.to_thread(sys.stdin.readline)
    return json.loads(line) if line else None


def write(message: Json) -> None:
    print(json.dumps(message), flush=True)


async def resolve(result: Any) -> Any:
    return await result if inspect.isawaitable(result) else result


async def enter(stack: AsyncExitStack, block: Any) -> Any:
    return await stack.enter_async_context(block) if ASYNC else stack.enter_context(block)


def pick(request: Json, *names: str) -> Json:
    return {name: request[name] for name in names if name in request}


def transaction_json(found: tidemark.Transaction) -> Json:
    return {
        "id": found.id,
        "state": found.state,
        "ids": found.ids,
        "reason": found.reason or "",
        "expires": found.expires_at is not None,
    }


def document_json(found: tidemark.Document) -> Json:
    names = "id", "ref", "state", "reason", "corrects", "corrects_namespace"
    return {name: getattr(found, name) or "" for name in names} | {
        "corrected_by": found.corrected_by
    }


def with_dates(fields: Json) -> Json:
    return {
        name: dt.date.fromisoformat(value) if name.endswith("date") else value
        for name, value in fields.items()
    }


class Driver:
    """Has a method for each `op`."""

    def __init__(self, connection: AsyncExitStack) -> None:
        self.connection = connection
        self.client: Any = None
        self.sources: dict[str, Any] = {}
        self.leases: dict[str, tuple[tidemark.Lease | tidemark.AsyncLease, AsyncExitStack]] = {}

    async def connect(self, request: Json) -> None:
        await self.connection.aclose()
        self.sources.clear()
        if request.get("fake"):
            kinds = pick(request, "unprinted_series", "timestamps")
            fake = AsyncFakeClient(**kinds) if ASYNC else FakeClient(**kinds)
            self.client = await enter(self.connection, fake)
            return
        create = tidemark.AsyncClient if ASYNC else tidemark.Client
        options = pick(request, "urls", "api_key", "ca_file")
        if tokens := request.get("tokens"):
            options["api_key"] = chain(tokens, repeat(tokens[-1])).__next__
        client = create(deadline=request["deadline_ms"] / 1000, **options)
        self.client = await enter(self.connection, client)

    async def generate(self, request: Json) -> Any:
        options = pick(request, "namespace", "count", "series", "idempotency_key")
        if "count" in options:
            return await resolve(self.client.generate_batch(**options))
        return [await resolve(self.client.generate(**options))]

    async def generate_for(self, request: Json) -> Json:
        options = pick(request, "namespace", "ref", "series", "corrects", "corrects_namespace")
        if "date" in request:
            options["date"] = dt.date.fromisoformat(request["date"])
        result = await resolve(self.client.generate_with_state(**options))
        return {"id": result.id, "cancelled": result.state is tidemark.DocumentState.CANCELLED}

    async def next_in_series(self, request: Json) -> Any:
        options = pick(request, "namespace", "idempotency_key")
        return await resolve(self.client.next_in_series(series=request["name"], **options))

    async def next_in_each_series(self, request: Json) -> Any:
        options = pick(request, "namespace", "idempotency_key")
        return await resolve(self.client.next_in_each_series(series=request["names"], **options))

    async def last_in_series(self, request: Json) -> list[str | None]:
        last = await resolve(self.client.last_in_series(request["namespace"], request["names"]))
        return [last.get(name) for name in request["names"]]

    async def delete_series(self, request: Json) -> None:
        await resolve(self.client.delete_series(request["namespace"], request["name"]))

    async def peek(self, request: Json) -> Any:
        return await resolve(self.client.peek(request["namespace"]))

    async def time_of(self, request: Json) -> int:
        return round(tidemark.time_of(request["id"]).timestamp() * 1000)

    async def prefetch(self, request: Json) -> list[str]:
        name = request["namespace"]
        if name not in self.sources:
            max_age = request.get("max_age_ms", 60_000) / 1000
            self.sources[name] = self.client.prefetch(name, max_age=max_age)
        source = self.sources[name]
        counts = [request["count"]] * request["workers"]

        async def take(count: int) -> list[str]:
            return [await anext(source) for _ in range(count)]

        if ASYNC:
            batches = await asyncio.gather(*map(take, counts))
        else:
            with ThreadPoolExecutor(len(counts)) as pool:
                batches = list(pool.map(lambda count: list(islice(source, count)), counts))
        return [id for batch in batches for id in batch]

    async def transaction(self, request: Json) -> Json:
        options = pick(request, "id", "reserve", "idempotency_key")
        if "items" in request:
            options["reserve"] = [
                tidemark.Reservation(**with_dates(each)) for each in request["items"]
            ]
        if "date" in request:
            date = dt.date.fromisoformat(request["date"])
            options["reserve"] = [
                tidemark.Reservation(name, count, date=date)
                for name, count in request["reserve"].items()
            ]
        block = self.client.transaction(ttl=request.get("ttl_s"), **options)
        try:
            async with AsyncExitStack() as stack:
                tx = await enter(stack, block)
                for compensation in request.get("compensations", []):
                    raw = compensation.get("raw_body")
                    body = compensation.get("body") if raw is None else raw.encode()
                    await resolve(tx.add_compensation(compensation["url"], body))
                write({"body": tx.id})
                op = (await read())["op"]
                if op == "throw":
                    raise BodyError
                if op == "interrupt":
                    raise asyncio.CancelledError if ASYNC else KeyboardInterrupt
        except (asyncio.CancelledError, KeyboardInterrupt) as interruption:
            raise BodyInterrupted from interruption
        except tidemark.AlreadyCommitted as earlier:
            return transaction_json(earlier.transaction)
        return transaction_json(tx.transaction)

    async def get_transaction(self, request: Json) -> Json | None:
        found = await resolve(self.client.find_transaction(request["id"]))
        return transaction_json(found) if found else None

    async def commit_transaction(self, request: Json) -> Json:
        return transaction_json(await resolve(self.client.commit_transaction(request["id"])))

    async def void_transaction(self, request: Json) -> Json:
        options = pick(request, "id", "reason")
        return transaction_json(await resolve(self.client.void_transaction(**options)))

    async def cancel_transaction(self, request: Json) -> Json:
        options = pick(request, "id", "reason")
        return transaction_json(await resolve(self.client.cancel_transaction(**options)))

    async def find_document(self, request: Json) -> Json | None:
        found = await resolve(self.client.find_document(request["namespace"], request["ref"]))
        return document_json(found) if found else None

    async def cancel_document(self, request: Json) -> Json:
        options = pick(request, "namespace", "ref", "id", "reason")
        return document_json(await resolve(self.client.cancel_document(**options)))

    async def list_documents(self, request: Json) -> list[Json]:
        state = tidemark.DocumentState(request["state"]) if "state" in request else None
        options = pick(request, "namespace", "page_size", "series", "period")
        options |= {f"{name}_date": day for name, day in pick(request, "from", "to").items()}
        documents = self.client.documents(state=state, **with_dates(options))
        if ASYNC:
            return [document_json(document) async for document in documents]
        return [document_json(document) for document in documents]

    async def acquire_lease(self, request: Json) -> Json:
        stack = AsyncExitStack()
        lease = await enter(stack, self.client.lease(request["name"], request["ttl_s"]))
        self.leases[request["name"]] = lease, stack
        return {"token": str(lease.token)}

    async def lease_held(self, request: Json) -> bool:
        lease, _ = self.leases[request["name"]]
        return lease.held

    async def release_lease(self, request: Json) -> None:
        _, stack = self.leases[request["name"]]
        await stack.aclose()

    async def verify_webhook(self, request: Json) -> bool:
        try:
            tidemark.verify_webhook(request["secret"], request["headers"], request["body"])
        except (tidemark.InvalidWebhookError, ValueError):
            return False
        return True


async def main() -> None:
    async with AsyncExitStack() as connection:
        driver = Driver(connection)
        while request := await read():
            try:
                write({"ok": await getattr(driver, request["op"])(request)})
            except BodyInterrupted:
                write({"error": {"kind": "interrupted"}})
            except BodyError:
                write({"error": {"kind": "body"}})
            except NotImplementedError as error:
                write({"error": {"kind": "refused", "detail": str(error)}})
            except ValueError as error:
                write({"error": {"kind": "invalid", "detail": str(error)}})
            except tidemark.TidemarkError as error:
                kind = KINDS[type(error)]
                write({"error": {"kind": kind, "code": error.code, "detail": error.detail}})


if __name__ == "__main__":
    asyncio.run(main())
