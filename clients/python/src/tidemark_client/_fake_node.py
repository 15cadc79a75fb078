"""The part of the HTTP API that the client uses, in memory."""

import datetime as dt
import itertools
import json
import re
import threading
import uuid
from collections import defaultdict
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote

import httpx

from ._fake_counters import FakeCounters, Json, Refusal
from ._runtime import Response

_COUNT_MAX = 10_000
_ITEMS_MAX = 16
_DOCUMENT_FIELDS = ("ref", "series", "date", "corrects", "corrects_namespace")


@dataclass
class RecordedCompensation:
    """A registered webhook. It is `due` if a real cluster would send it."""

    id: str
    transaction: str
    url: str
    body: Any
    due: bool = False


class FakeNode:
    """Serves one request at a time. Its records have the shape of the responses."""

    def __init__(self, counters: FakeCounters) -> None:
        self.compensations: list[RecordedCompensation] = []
        self._lock = threading.Lock()
        self._counters = counters
        self._documents: dict[str, dict[str, Json]] = defaultdict(dict)
        self._refs: dict[tuple[str, str], Json] = {}
        self._keys: dict[str, tuple[Json, Json]] = {}
        self._transactions: dict[str, Json] = {}
        self._leases: dict[str, Json] = {}
        self._tokens = itertools.count(1)

    def respond(self, request: httpx.Request) -> Response:
        with self._lock:
            try:
                status, body = 200, self._route(request)
            except Refusal as refusal:
                status, body = refusal.status, refusal.problem
            return Response(status, httpx.Headers(), json.dumps(body).encode())

    def _route(self, request: httpx.Request) -> Json:
        path = request.url.raw_path.decode().partition("?")[0]
        body = json.loads(request.content or "{}")
        key = request.headers.get("Idempotency-Key", "")
        match [request.method, *map(unquote, path.split("/")[2:])]:
            case ["POST", "generate"]:
                return self._generate_for(body) if "ref" in body else self._generate(body, key)
            case ["GET", "namespaces", name, "counter"]:
                return self._counters.counter(name)
            case ["POST", "namespaces", name, "series", "read"]:
                return self._counters.read(name, body["series"])
            case ["POST", "namespaces", name, "series", "delete"]:
                return self._counters.delete(name, body["series"])
            case ["GET", "namespaces", name, "refs", ref]:
                return self._by_ref(name, ref)
            case ["POST", "namespaces", name, "refs", ref, "cancel"]:
                return self._cancel_document(self._by_ref(name, ref), body)
            case ["POST", "namespaces", name, "documents", "cancel"]:
                return self._cancel_document(self._by_id(name, body["id"]), body)
            case ["GET", "namespaces", name, "documents"]:
                return self._list(name, dict(request.url.params))
            case ["POST", "transactions"]:
                return self._open("tx_" + uuid.uuid5(uuid.NAMESPACE_OID, key).hex, body)
            case ["PUT", "transactions", id]:
                return self._open(id, body)
            case ["GET", "transactions", id]:
                return self._transaction(id, body)
            case ["POST", "transactions", id, "commit"]:
                return self._commit(id, body)
            case ["POST", "transactions", id, "void"]:
                return self._void(id, body, "Tidemark-Void" in request.headers)
            case ["POST", "transactions", id, "cancel"]:
                return self._cancel(id, body)
            case ["POST", "transactions", id, "compensations"]:
                return self._add_compensation(id, body)
            case ["PUT", "leases", name]:
                return self._acquire(name, body)
            case ["DELETE", "leases", name]:
                return self._release(name, request.url.params["token"])
        raise NotImplementedError(f"the fake doesn't support {request.method} {path}")

    def _check(self, item: Json, is_document: bool) -> None:
        self._counters.check(item["namespace"], item.get("series", ""))
        if is_document and self._counters.is_unprinted(item["namespace"]):
            raise Refusal(422, "wrong_kind", "unprinted series have no refs, dates or transactions")
        if "date" in item and self._counters.is_timestamp(item["namespace"]):
            raise Refusal(422, "wrong_kind", "a timestamp has no date")
        if not 1 <= item.get("count", 1) <= _COUNT_MAX:
            raise Refusal(422, "request_invalid", f"count must be from 1 to {_COUNT_MAX}")
        self._corrected(item)

    def _take(self, item: Json) -> list[str]:
        name, series = item["namespace"], item.get("series", "")
        if isinstance(series, list):
            return self._counters.next_in_each(name, series)
        self._check(item, is_document=not item.keys().isdisjoint({"ref", "date", "corrects"}))
        return [self._counters.next(name, series) for _ in range(item.get("count", 1))]

    def _corrected(self, item: Json) -> Json | None:
        name = item.get("corrects_namespace") or item["namespace"]
        return self._by_id(name, item["corrects"]) if "corrects" in item else None

    def _register(self, item: Json, ids: list[str], transaction: str | None = None) -> None:
        now = _instant()
        for id in ids:
            self._documents[item["namespace"]][id] = {
                "id": id,
                "state": "issued",
                "transaction": transaction,
                "date": now[:10],
                "issued_at": now,
                "corrected_by": [],
                **{name: item[name] for name in _DOCUMENT_FIELDS if name in item},
            }
        if corrected := self._corrected(item):
            corrected["corrected_by"] += ids

    def _generate(self, body: Json, key: str) -> Json:
        if not key:
            return {"ids": self._take(body)}
        if key not in self._keys:
            if self._counters.is_timestamp(body["namespace"]) and body.get("count", 1) > 100:
                raise Refusal(422, "not_repeatable", "a key covers up to 100 timestamps")
            ids = self._take(body)
            if not self._counters.is_unprinted(body["namespace"]):
                self._register(body, ids)
            self._keys[key] = body, {"ids": ids}
        first, response = self._keys[key]
        if first != body:
            raise Refusal(422, "idempotency_key_reused", "the key belongs to another request")
        return response

    def _generate_for(self, body: Json) -> Json:
        name, ref = body["namespace"], body["ref"]
        if (name, ref) not in self._refs:
            ids = self._take(body)
            self._register(body, ids)
            self._refs[name, ref] = self._by_id(name, ids[0])
        if not _repeats(self._refs[name, ref], body, "series"):
            raise Refusal(409, "ref_conflict", f"{ref} has another series or corrects another ID")
        return self._refs[name, ref]

    def _by_ref(self, name: str, ref: str) -> Json:
        if (name, ref) not in self._refs:
            raise Refusal(404, "ref_not_found", f"{name} has no ref {ref}")
        return self._refs[name, ref]

    def _by_id(self, name: str, id: str) -> Json:
        if id not in self._documents[name]:
            raise Refusal(404, "document_not_found", f"{name} has no document {id}")
        return self._documents[name][id]

    def _cancel_document(self, document: Json, body: Json) -> Json:
        if id := document["transaction"]:
            if sum(len(item["ids"]) for item in self._transactions[id]["reserved"]) > 1:
                raise Refusal(409, "part_of_transaction", f"cancel transaction {id} instead")
            self._cancel(id, body)
        _mark_cancelled(document, body)
        return document

    def _list(self, name: str, query: Json) -> Json:
        if "period" in query:
            raise NotImplementedError("the fake has no periods; filter by date")
        found = [
            document
            for document in self._documents[name].values()
            if all(document.get(each) == query[each] for each in query.keys() & {"series", "state"})
            and query.get("from", "") <= document["date"] <= query.get("to", document["date"])
        ]
        return {"documents": found[::-1] if query.get("order") == "newest" else found}

    def _open(self, id: str, body: Json) -> Json:
        if not re.fullmatch(r"[A-Za-z0-9._-]{1,64}", id):
            detail = "a transaction's ID has 1 to 64 letters, digits, dots, dashes or underscores"
            raise Refusal(422, "request_invalid", detail)
        items: list[Json] = body.get("reserve", [])
        if existing := self._transactions.get(id):
            first = existing.get("requested", items)
            if len(first) != len(items) or not all(
                _repeats(old, new, "namespace", "count", "number_at", "series")
                for old, new in zip(first, items, strict=True)
            ):
                raise Refusal(422, "idempotency_key_reused", f"{id} has other reservations")
            existing["shared"] = True
            return existing
        if len(items) > _ITEMS_MAX:
            raise Refusal(422, "request_invalid", f"a transaction has at most {_ITEMS_MAX} items")
        for item in items:
            self._check(item, is_document=True)
        self._transactions[id] = {
            "id": id,
            "state": "open",
            "attempt": str(next(self._tokens)),
            "expires_at": _instant(int(body.get("ttl", "900s")[:-1])),
            "requested": items,
            "reserved": [
                {**item, "ids": self._take(item) if item.get("number_at") == "reserve" else None}
                for item in items
            ],
        }
        return self._transactions[id]

    def _transaction(self, id: str, body: Json, *states: str) -> Json:
        """Returns the transaction, which must be in one of `states` if any are given."""
        found = self._transactions.get(id)
        if found is None:
            raise Refusal(404, "transaction_not_found", f"there is no transaction {id}")
        if body.get("attempt") not in (None, found.get("attempt")):
            raise Refusal(409, "transaction_ended", f"that attempt of {id} has ended")
        if states and found["state"] not in states:
            raise Refusal(409, "transaction_ended", f"transaction {id} is {found['state']}")
        return found

    def _commit(self, id: str, body: Json) -> Json:
        found = self._transaction(id, body, "open", "committed")
        if found["state"] == "open":
            found["state"] = "committed"
            for item in found["reserved"]:
                item["ids"] = item["ids"] or self._take(item)
                self._register(item, item["ids"], id)
        return found

    def _void(self, id: str, body: Json, unless_shared: bool) -> Json:
        if "attempt" not in body:
            self._transactions.setdefault(id, {"id": id, "state": "open", "reserved": []})
        found = self._transaction(id, body, "open", "voided")
        if found["state"] == "open" and not (unless_shared and found.get("shared")):
            found.update(state="voided", reason=body.get("reason"))
            for compensation in self.compensations:
                compensation.due |= compensation.transaction == id
        return found

    def _cancel(self, id: str, body: Json) -> Json:
        found = self._transaction(id, body, "committed", "cancelled")
        _mark_cancelled(found, body)
        for item in found["reserved"]:
            for number in item["ids"]:
                _mark_cancelled(self._by_id(item["namespace"], number), body)
        return found

    def _add_compensation(self, id: str, body: Json) -> Json:
        self._transaction(id, body, "open")
        fields = id, body["url"], body.get("body")
        for each in self.compensations:
            if (each.transaction, each.url, each.body) == fields:
                return {"id": each.id}
        self.compensations.append(RecordedCompensation(f"cp_{next(self._tokens)}", *fields))
        return {"id": self.compensations[-1].id}

    def _acquire(self, name: str, body: Json) -> Json:
        lease = self._leases.setdefault(name, {**body, "token": str(next(self._tokens))})
        if lease["holder"] != body["holder"]:
            raise Refusal(409, "lease_held", f"lease {name} has another holder")
        return {**lease, "ttl_remaining_millis": 1000 * int(body["ttl"][:-1])}

    def _release(self, name: str, token: str) -> Json:
        released = self._leases.get(name, {}).get("token") == token
        if released:
            del self._leases[name]
        return {"released": released}


def _repeats(first: Json, retry: Json, *names: str) -> bool:
    """A retry may have another date, and may leave out what the document corrects."""
    same = all(first.get(name) == retry.get(name) for name in names)
    return same and retry.get("corrects") in (None, first.get("corrects"))


def _mark_cancelled(record: Json, body: Json) -> None:
    if record["state"] != "cancelled":
        record.update(state="cancelled", reason=body.get("reason"), cancelled_at=_instant())


def _instant(seconds_ahead: int = 0) -> str:
    time = dt.datetime.now(dt.timezone.utc) + dt.timedelta(seconds=seconds_ahead)
    return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ")
