"""The transactions of the fake node."""

import itertools
from dataclasses import dataclass
from typing import Any

from ._fake_counters import FakeCounters
from ._fake_register import FakeRegister, instant, mark_cancelled, repeats
from ._fake_requests import (
    LABEL,
    Json,
    Refusal,
    check_compensation,
    check_form,
    read_item,
    require,
    ttl_seconds,
)

_ITEMS_MAX = 16
_COMPENSATIONS_MAX = 16


@dataclass
class RecordedCompensation:
    """A registered webhook. It is `due` if a real cluster would send it."""

    id: str
    transaction: str
    url: str
    body: Any
    due: bool = False


class FakeTransactions:
    """Holds the latest attempt of each transaction in the shape of its response."""

    def __init__(self, counters: FakeCounters, register: FakeRegister) -> None:
        self.compensations: list[RecordedCompensation] = []
        self._counters = counters
        self._register = register
        self._latest: dict[str, Json] = {}
        self._attempts = itertools.count(1)

    def expire_overdue(self) -> None:
        now = instant()
        for found in self._open():
            if found["expires_at"] <= now:
                self._abort(found, "expired", None)

    def pending(self) -> list[Json]:
        return [item for found in self._open() for item in found["reserved"]]

    def open(self, id: str, body: Json) -> Json:
        ttl = ttl_seconds(body, days_max=30)
        items = [read_item(each, 1_000) for each in body.get("reserve", [])]
        require(len(items) <= _ITEMS_MAX, f"a transaction has at most {_ITEMS_MAX} items")
        for item in items:
            if "series" in item:
                check_form("series", item["series"], LABEL)
        for item in items:
            self._counters.check_item(item)
        if id in self._latest and self._latest[id]["state"] != "expired":
            return _join(self._latest[id], items)
        for i, item in enumerate(items):
            self._register.check_corrects(item, self.pending() + items[:i])
        for item in items:
            item["ids"] = self._register.take(item) if item["number_at"] == "reserve" else None
        self._latest[id] = {
            "id": id,
            "state": "open",
            "attempt": str(next(self._attempts)),
            "expires_at": instant(ttl),
            "reserved": items,
            "reopened": id in self._latest,
        }
        return self._latest[id]

    def find(self, id: str, *states: str) -> Json:
        """Returns the transaction, which must be in one of `states` if any are given."""
        found = self._latest.get(id)
        if found is None:
            raise Refusal(404, "transaction_not_found", f"there is no transaction {id}")
        if states and found["state"] not in states:
            raise Refusal(409, "transaction_ended", f"transaction {id} is {found['state']}")
        return found

    def commit(self, id: str, attempt: str | None) -> Json:
        found = self._own(id, attempt, "open", "committed")
        if found["state"] == "open":
            found.update(state="committed", expires_at=None)
            for item in found["reserved"]:
                item["ids"] = item["ids"] or self._register.take(item)
                self._register.record(item, item["ids"], id)
        return found

    def void(self, id: str, attempt: str | None, reason: str | None, unless_shared: bool) -> Json:
        if attempt is None:  # A void may precede the opening.
            early: Json = {"id": id, "state": "voided", "reason": reason, "reserved": []}
            self._latest.setdefault(id, early)
        found = self._own(id, attempt, "open", "expired", "voided")
        if found["state"] != "voided" and not (unless_shared and found.get("shared")):
            self._abort(found, "voided", reason)
        return found

    def cancel(self, id: str, reason: str | None) -> Json:
        found = mark_cancelled(self.find(id, "committed", "cancelled"), reason)
        for item in found["reserved"]:
            for number in item["ids"]:
                mark_cancelled(self._register.by_id(item["namespace"], number), reason)
        return found

    def cancel_document(self, document: Json, reason: str | None) -> Json:
        if (id := document["transaction"]) and document["state"] != "cancelled":
            if sum(item["count"] for item in self._latest[id]["reserved"]) > 1:
                raise Refusal(409, "part_of_transaction", f"cancel transaction {id} instead")
            self.cancel(id, reason)
        return mark_cancelled(document, reason)

    def add_compensation(self, id: str, attempt: str | None, url: str, body: object) -> Json:
        check_compensation(url, body)
        self._own(id, attempt, "open")
        # Those of earlier attempts are due.
        own = [each for each in self.compensations if each.transaction == id and not each.due]
        for each in own:
            if (each.url, each.body) == (url, body):
                return {"id": each.id}
        if len(own) == _COMPENSATIONS_MAX:
            detail = f"a transaction has up to {_COMPENSATIONS_MAX} compensations"
            raise Refusal(429, "limit_reached", detail)
        added = RecordedCompensation(f"cp_{next(self._attempts)}", id, url, body)
        self.compensations.append(added)
        return {"id": added.id}

    def _open(self) -> list[Json]:
        return [found for found in self._latest.values() if found["state"] == "open"]

    def _own(self, id: str, attempt: str | None, *states: str) -> Json:
        """Returns the latest attempt. The request must name it, unless it is the first."""
        if attempt is not None:
            check_form("attempt", attempt, "[1-9][0-9]{0,17}")
        found = self.find(id, *states)
        if attempt != found.get("attempt") if attempt else found.get("reopened"):
            detail = f"transaction {id} was reopened; send the attempt of your own opening"
            raise Refusal(409, "transaction_ended", detail)
        return found

    def _abort(self, found: Json, state: str, reason: str | None) -> None:
        found.update(state=state, reason=reason, expires_at=None)
        for compensation in self.compensations:
            compensation.due |= compensation.transaction == found["id"]


def _join(found: Json, items: list[Json]) -> Json:
    if "attempt" not in found:
        raise Refusal(409, "transaction_ended", f"transaction {found['id']} is voided")
    if len(found["reserved"]) != len(items) or not all(
        repeats(first, retry, "namespace", "count", "number_at", "series")
        for first, retry in zip(found["reserved"], items, strict=True)
    ):
        raise Refusal(422, "idempotency_key_reused", f"{found['id']} has other reservations")
    found["shared"] = True
    return found
