"""The part of the HTTP API that the client uses, in memory."""

import itertools
import json
import threading
import time
import uuid
from urllib.parse import unquote

import httpx

from ._fake_counters import FakeCounters
from ._fake_register import FakeRegister
from ._fake_requests import (
    KEY,
    LABEL,
    NAME,
    Json,
    Refusal,
    check_form,
    check_text,
    printed_id,
    require,
    ttl_seconds,
    unsupported,
)
from ._fake_transactions import FakeTransactions, RecordedCompensation
from ._runtime import Response


class FakeNode:
    """Serves one request at a time."""

    def __init__(self, counters: FakeCounters) -> None:
        self._lock = threading.Lock()
        self._counters = counters
        self._register = FakeRegister(counters)
        self._transactions = FakeTransactions(counters, self._register)
        self._leases: dict[str, Json] = {}
        self._tokens = itertools.count(1)

    def compensations(self) -> list[RecordedCompensation]:
        with self._lock:
            self._transactions.expire_overdue()
            return self._transactions.compensations

    def respond(self, request: httpx.Request) -> Response:
        with self._lock:
            self._transactions.expire_overdue()
            try:
                status, body = 200, self._route(request)
            except Refusal as refusal:
                status, body = refusal.status, refusal.problem
            return Response(status, httpx.Headers(), json.dumps(body).encode())

    def _route(self, request: httpx.Request) -> Json:
        path = request.url.raw_path.decode().partition("?")[0]
        collection, *rest = map(unquote, path.split("/")[2:])
        body = json.loads(request.content or "{}")
        key = request.headers.get("Idempotency-Key", "")
        attempt, reason = body.get("attempt"), body.get("reason") or None
        if rest and "/" in rest[0]:
            raise Refusal(404, "path_not_found", "a name can't contain a slash")
        if rest:
            check_form("the name", rest[0], LABEL if collection == "transactions" else NAME)
        check_text(body, "reason")
        require(not (reason and reason.isspace()), "reason must not be blank")
        register, transactions = self._register, self._transactions
        match [request.method, collection, *rest]:
            case ["POST", "generate"]:
                return register.generate(body, key, transactions.pending())
            case ["GET", "namespaces", name, "counter"]:
                return self._counters.counter(name)
            case ["POST", "namespaces", name, "series", "read"]:
                return self._counters.read(name, body["series"])
            case ["POST", "namespaces", name, "series", "delete"]:
                return self._counters.delete(name, body["series"])
            case ["GET", "namespaces", name, "refs", ref]:
                return register.by_ref(name, ref)
            case ["POST", "namespaces", name, "refs", ref, "cancel"]:
                return transactions.cancel_document(register.by_ref(name, ref), reason)
            case ["POST", "namespaces", name, "documents", "cancel"]:
                document = register.by_id(name, printed_id("id", body["id"]))
                return transactions.cancel_document(document, reason)
            case ["GET", "namespaces", name, "documents"]:
                return register.page(name, dict(request.url.params))
            case ["POST", "transactions"]:
                check_form("Idempotency-Key", key, KEY)
                return transactions.open("tx_" + uuid.uuid5(uuid.NAMESPACE_OID, key).hex, body)
            case ["PUT", "transactions", id]:
                return transactions.open(id, body)
            case ["GET", "transactions", id]:
                return transactions.find(id)
            case ["POST", "transactions", id, "commit"]:
                return transactions.commit(id, attempt)
            case ["POST", "transactions", id, "void"]:
                return transactions.void(id, attempt, reason, "Tidemark-Void" in request.headers)
            case ["POST", "transactions", id, "cancel"]:
                return transactions.cancel(id, reason)
            case ["POST", "transactions", id, "compensations"]:
                return transactions.add_compensation(id, attempt, body["url"], body.get("body"))
            case ["PUT", "leases", name]:
                return self._acquire(name, body)
            case ["DELETE", "leases", name]:
                return self._release(name, request.url.params["token"])
        raise unsupported(f"{request.method} {path}")

    def _acquire(self, name: str, body: Json) -> Json:
        ttl = ttl_seconds(body, days_max=1)
        check_form("holder", body["holder"], r"[^\x00-\x1f\x7f-\x9f]+")
        check_text(body, "holder")
        lease = self._leases.get(name)
        if lease is None or lease["end"] <= time.time():
            lease = self._leases[name] = {**body, "token": str(next(self._tokens))}
        if lease["holder"] != body["holder"]:
            raise Refusal(409, "lease_held", f"lease {name} has another holder")
        lease["end"] = time.time() + ttl
        return {"token": lease["token"], "ttl_remaining_millis": 1000 * ttl}

    def _release(self, name: str, token: str) -> Json:
        released = self._leases.get(name, {}).get("token") == token
        if released:
            del self._leases[name]
        return {"released": released}
